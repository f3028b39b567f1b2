"""谁要请假了，我是问明天谁请假: he was taken for something that he did not mean, and says what he did [decision 136]."""

import re
from typing import NamedTuple

from bot.language.cards.no_first import ITS_VERB
from bot.language.context.asked_along import in_full, its_subject
from bot.language.intents import Intent, Reading
from bot.language.marking import mood
from bot.language.marking.marks import ANY_MARK, DAY, PART, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import phrase
from bot.language.slots.several import has_a_roll

LONGEST = 70
_I = "[我俺](?:刚才?|其实|主要)?"
_ASKS = (
    f"(?:{_I}(?:[只就]?是|[只就])?|[只就]?是)[想要]?(?:问的是|询问|咨询|打听|问(?![了过题的])|(?<=想)(?:知道|了解)|(?<=[想就是])[看查](?:[看查]|(?=一?下)))(?:问|一?[下句声])?"
    "|想?问的是"
)
_SAYS = f"{_I}(?:(?:想?[说要找指报]|的意思)的?是|是(?:[想要]?说|告诉你|跟你说|[想要来]|让你))"
_TURN = phrase(f"(?P<asks>{_ASKS})|{_SAYS}")
_IN_CONTRAST = phrase("问的是|[我俺]是问|[说讲]的是|的意思是")
_MISTOOK = phrase(
    "(?<![我没])(?:理解|领会|[会听看弄搞整想答拿])(?:[错岔拧反偏]|得?不对)|误[会解]|岔了|(?:不是|没问?)(?:说|问)?[这那](?:个意思|意思|回事|个(?![^，。]))|答非所问|[弄整干]啥|两码事|你没(?:听?懂|明白)"
)
_IS_A_NO = phrase(
    f"{_MISTOOK.pattern}|(?<!是)不是(?![不吧]|[^，。]*[吗么嘛])|(?:^|[，。！ ])[哎唉哦啊呀你]*(?:不对|错[了啦咯])|没(?:[说让]|问(?!题))|谁[说要问让]|哪[有来]|[非勿唔][也是系]|^(?:no|停|晕|打住)",
    re.IGNORECASE,
)
_NOT = "(?:[哎唉哦啊呀先那就可]|我|俺|这个?|其实|等等)*(?:谁(?:说?要|说|让你)|还?没有?|不是?|别|甭|莫|并非)(?!(?<=不是)我?想)(?:[要说想又再让你我到用]|这个?){0,3}"
_BEHIND_IT = "(?:[了的啊呀呢啦哈假]|一个|那一步|完)*"
_DONE = {
    Intent.LOG_TALK: "[谈聊]",
    Intent.MAKE_UP: "补",
    Intent.LOG_STUDY: "自学",
    Intent.LOG_ACTIVITY: "[做去]",
    Intent.SUBMIT_ITEM: "完成?|[改弄][好完]",
    Intent.ADD_FINDING: "新的?问题|(?<=是)问题",
    Intent.LEAVE: "(?<=说)不[去来]",
    Intent.VERIFY_ITEM: "通过|销号|表态",
    Intent.RETURN_ITEM: "退|表态",
    Intent.APPROVE: "批|同意|表态",
    Intent.REFUSE: "表态",
    Intent.REVOKE: "撤",
}
_DISOWNS = {
    deed: phrase(
        f"(?:{_NOT}(?:{'|'.join(filter(None, (ITS_VERB.get(deed), _DONE.get(deed))))})){{1,2}}{_BEHIND_IT}"
    )
    for deed in {*ITS_VERB, *_DONE}
}
"""A whole clause, that speaks of nobody and nothing else."""
_ANY_NO = phrase("[不没别错岔未非莫甭]|知道|晓得|比你熟")
_LEADS = phrase("^(?:[，。！？；： ]|就?[想只]?是(?![不谁啥哪什几])|我?只?[想要]看|[我俺]只?要(?!是))+")
_THAT_WAS = phrase("(?:[那这](?:[^，。]{1,3}(?:小时|钟头)|个|次)?是).*(?:志愿|谈[心话]|补|培训|自学)")
_MAY_BE_ANOTHER = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.MAKE_UP})
MOST_CLAUSES = 4


class SetStraight(NamedTuple):
    """`no` is what he says before he turns to what he meant: one of the `rests`, the longest first.

    `asks`: that is a question; `says_he_asks`: by his own account it is no more than one.
    `turns`: with words like 我说的是.
    """

    no: str
    rests: tuple[str, ...]
    asks: bool
    says_he_asks: bool
    is_a_no: bool
    turns: bool

    @property
    def asks_it_in_full(self) -> bool:
        """您答的是学习，我问的是党员大会呢; and not 我问的是上个月的, which leans on the last question."""
        return self.asks and self.is_a_no and len(self.rests) == 1 and mood.asks(self.rests[0])

    def disowns(self, deed: Intent) -> bool:
        """A mere 不对 may be of one word of it."""
        by_its_verb = deed in _DISOWNS and any(
            _DISOWNS[deed].fullmatch(one.rstrip(PAUSE)) for one in CLAUSE.findall(self.no)
        )
        is_another_deed = (
            deed in _MAY_BE_ANOTHER and self.is_a_no and any(map(_THAT_WAS.match, self.rests[:1]))
        )
        return by_its_verb or is_another_deed or (self.says_he_asks and _MISTOOK.search(self.no) is not None)


def meant(words: str) -> SetStraight | None:
    """None unless he turns from one thing to another in so many words, or begins with a no."""
    if len(words) > LONGEST or not (_TURN.search(words) or _IS_A_NO.search(words)) or mood.forwarded(words):
        return None
    clauses, turn = list(CLAUSE.finditer(words)), _TURN.search(words)
    noes = [one for one in clauses[:2] if _IS_A_NO.search(one[0]) and one is not clauses[-1]]
    no = words[: turn.start()] if turn else words[: noes[-1].end()] if noes else ""
    is_a_no = bool(_IS_A_NO.search(no) or (turn and _IN_CONTRAST.search(words)))
    if len(clauses) > MOST_CLAUSES or not (is_a_no or (turn and _ANY_NO.search(no))):
        return None
    begins = turn.end() if turn else len(no)
    rests = (
        _LEADS.sub("", words[at:])
        for at in (begins, *(one.start() for one in clauses if one.start() > begins))
    )
    says_so = turn is not None and turn["asks"] is not None
    asks = says_so or (turn is None and mood.ends_asking(words))
    return SetStraight(
        no, tuple(one for one in rests if len(one) > 1), asks, says_so, is_a_no, turn is not None
    )


def wordings(rest: Said, before: Said, deed: Reading) -> list[str]:
    """With the subject of what he said `before`, where it leans on that; a bare name asks the same of another thing."""
    if named := _ONLY_NAMES.fullmatch(rest.text):
        return [rest.marks.plain(f"{named[1]}呢")]
    if _ONLY_MARKS.fullmatch(rest.text):
        return []
    if rest.puts_a_question:
        return in_full(rest, before, deed)
    return (
        [its_subject(deed) + rest.words] if "item" in deed.slots and not rest.has(_A_NUMBER) else [rest.words]
    )


_ONLY_MARKS = phrase(f"(?:{ANY_MARK.pattern}|[的呢啊呀那个次，。 ])+")
_ONLY_NAMES = phrase(f"({ANY_MARK.pattern})[的呢啊呀。]*")
_A_NUMBER = phrase("号|支部")
_THE_MEETING = "(?:^|(?<=[，。！ ]))(?:[哎唉哦啊呀]|不是|这个?会|此会|会|其实|我们)*"
_IS_TO_COME = phrase(f"{_THE_MEETING}(?:还没有?|尚未)(?:召?开|[上搞办讲])[呢啊呀的]*[，。！ ]")
_HAS_BEEN = phrase(f"{_THE_MEETING}(?:已经|早就?)?召?[开上搞办][过完]了[啊呀的]*(?:[，。！ ]|$)")
_IS_OF_ANOTHER_TIME = phrase("改|等|这[次回]|下[次回]|再[开上]|上[次回]")
_WHEN = phrase(f"{DAY}(?:{PART}|{TIME})*")
_KINDS = "支委会|党?小组会|(?:支部)?(?:党员)?大会|党课|主题党日|组织生活会"
_ANOTHER_MEETING = phrase(f"(?:.{{0,6}}，)?不是支委会，?(?:我说的|开的|那|而)?是(?P<it>(?:{_KINDS})，.+)")
"""Other people are expected there, so that nothing of its roll holds."""


def may_be_of_another_meeting(words: str) -> bool:
    """A first look."""
    return _MAY_BE.search(words) is not None


_MAY_BE = phrase(f"{_IS_TO_COME.pattern}|{_HAS_BEEN.pattern}|不是")


def another_meeting(said: Said, card: Reading, day_on_it: str) -> str:
    """The whole sentence, where the meeting on a card is said to lie on the other side of today, or to be another with other people."""
    name, when = its_subject(card), _WHEN.findall(said.text)
    if said.puts_a_question or not name or card.intent not in (Intent.LOG_MEETING, Intent.PLAN_MEETING):
        return ""
    other = _ANOTHER_MEETING.fullmatch(said.source) if has_a_roll(said.text) else None
    if card.intent is Intent.LOG_MEETING and other is not None:
        return f"{'' if when else day_on_it}开了{other['it']}"
    if not when or said.event_code() not in (None, card.slots.get("event")) or said.group() is not None:
        return ""
    if _IS_OF_ANOTHER_TIME.search(said.words):
        return ""
    if card.intent is Intent.LOG_MEETING:
        is_planned = _IS_TO_COME.search(said.words) and not re.search("[登记报]", said.words)
        return said.marks.plain(f"预告：{when[-1]}开{name}") if is_planned else ""
    roll = [
        one.rstrip(PAUSE) for one in CLAUSE.findall(said.text) if has_a_roll(one) and not _WHEN.search(one)
    ]
    return (
        said.marks.plain("，".join([f"{when[-1]}开了{name}", *roll])) if _HAS_BEEN.search(said.words) else ""
    )
