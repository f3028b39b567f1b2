"""昨天和孙涛谈话，他说党费是张明垫的: a deed that is whole in its first words, and a story behind it [decision 239].

The days, people and deeds of the story are none of its own, and no second matter.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from bot.language.intents import Intent, Reading, Sure, Understanding
from bot.language.marking.marks import ITEM
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

LONGEST, A_STORY, MOST_HEADS, LONGEST_HEAD = 120, 6, 4, 32
MAY_HAVE_ONE = phrase("谈|唠|自学|志愿|延|时间|整改|提交|改完|改好|已改|退回|通过|提醒我")
_ENDS_ITS_HEAD = phrase(
    "[，。：；！ ]+|(?:(?<=谈心|谈话|个话|了话|了心|小时|分钟|钟头|退回|通过|回吧)|(?<=[到至]..[号日])|(?<=月.[号日])|(?<=月..[号日])|(?<=月...[号日]))(?=[一-鿿]{6})(?![谈了吧])"
)
_ONLY_ITS_DAY = phrase(
    "就?是?(?:[今昨前]天|[上本这]?(?:周|礼拜|星期).|[0-9月]+[号日])(?:[上中下]午|晚上)?谈?(?:的事?)?(?:[，。 ]|$)"
)
_REMIND_ME = phrase("(?P<when>[^，。]{3,14}[点半分0-9]提醒我)(?P<note>[^，。： ].{3,})")
_IS_MORE = phrase(
    "[，。；！ ](?:另外|另，|对了|顺便|还有|再[帮给替]|也帮)|帮我|给我[记登查导看]|提醒我|[？吗]|(?:多少|几[次个分]|没有?|不|呢|啥|么)。?$|不对|[说记打写弄]错|错了|不是.{1,12}是|应该是"
    "|算了|[别不]用?[记登]|没[谈去]成|不在$|人没在|(?:^|[，。； ])(?:请|麻烦|你)?(?:通知|转告|告诉|催)|(?:^|[，。； ])(?:我|[今昨前]天|[上下]午|周.)[^，。]{0,3}[也还又]"
)
"""Another matter follows, he asks, puts himself right or takes it back."""
_GOES_ON_WITH_IT = {
    Intent.LOG_TALK: phrase("[找和跟与同](?![他她])[^，。]{2,8}[谈聊]|[也各][谈聊]"),
    Intent.LOG_STUDY: phrase("[又也还再].{0,4}学|一共|总共|加起来|算补|自学|补学$|请个?假$"),
    Intent.LOG_ACTIVITY: phrase(
        "一[起块]|参加的|同去|也去|[又也还再].{0,4}(?:志愿|小时)|总共|志愿服务|自学|请个?假$"
    ),
}
_OF_ANOTHER_PROBLEM = phrase(f"{ITEM}|[其另].{{0,3}}[条项个]|剩下|[那这]两")
_THEN_HE = phrase(
    "(?:主要|就是)?(?:[他她]|[聊谈讲说问][了的]|内容|主题|肯定|[请让劝][他她]|提醒[他她]|是[他她])"
)
_IN_WORDS = frozenset({Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM, Intent.RETURN_ITEM})
_NEEDS = {
    Intent.LOG_TALK: "names", Intent.LOG_STUDY: "minutes", Intent.LOG_ACTIVITY: "minutes", Intent.SUBMIT_ITEM: "item",
    Intent.EXTEND_ITEM: "until", Intent.VERIFY_ITEM: "item", Intent.RETURN_ITEM: "item",
}  # fmt: skip
_ITS_FACTS = ("date", "minutes", "until")
_ONLY_TOLD_OF = frozenset({Intent.NOTIFY, Intent.LOG_ACTIVITY, Intent.ADD_FINDING, Intent.PLAN_MEETING})
"""Without a word that leads to it, one of these beside a deed is part of its story."""


@dataclass(frozen=True, slots=True)
class DeedFirst:
    """The `deed` that its `head` tells. `is_of_him`: the story goes on of the one whom he has talked with."""

    head: str
    deed: Reading
    is_of_him: bool = False

    def is_mistaken_in(self, shown: Sequence[Reading]) -> bool:
        """Whether a card lacks the deed, has a fact of the story in it, or makes a matter of that."""
        its_own = [one for one in shown if one.intent is self.deed.intent]
        if not its_own:
            return True
        facts, others = self.deed.slots, [one for one in shown if one is not its_own[0]]
        if any(
            name in facts and str(its_own[0].slots.get(name, facts[name])) != str(facts[name])
            for name in _ITS_FACTS
        ):
            return True
        is_all_story = self.is_of_him or self.deed.intent is Intent.NOTIFY
        return any(is_all_story or one.intent in _ONLY_TOLD_OF for one in others)


def deed_first(said: Said, words: str, read: Callable[[str], Understanding]) -> DeedFirst | None:
    """None where no first words are a deed by themselves, or more follows than its story."""
    if len(words) > LONGEST or "\n" in words:
        return None
    if reminder := _REMIND_ME.fullmatch(words):
        return _a_reminder(reminder["when"], reminder["note"], read)
    for head, story in _heads(words):
        deed = _whole_by_itself(head, read) if MAY_HAVE_ONE.search(head) else None
        if deed is not None:
            return None if _is_more(deed, story, said) else _with_its_story(head, deed, story)
    return None


def _heads(words: str) -> Iterator[tuple[str, str]]:
    for end in list(_ENDS_ITS_HEAD.finditer(words, 1, LONGEST_HEAD + A_STORY))[:MOST_HEADS]:
        if len(words) - end.end() >= A_STORY and not _ONLY_ITS_DAY.match(words, end.end()):
            yield words[: end.start()], words[end.end() :].rstrip("。")


def _whole_by_itself(head: str, read: Callable[[str], Understanding]) -> Reading | None:
    """What is sent back lacks only why."""
    found = read(head)
    if len(found.readings) != 1 or _NEEDS.get(found.readings[0].intent) not in found.readings[0].slots:
        return None
    lacks_why = found.readings[0].intent is Intent.RETURN_ITEM and not (found.asked and found.asked.choices)
    return found.readings[0] if found.sure is Sure.QUITE and (found.asked is None or lacks_why) else None


def _is_more(deed: Reading, story: str, said: Said) -> bool:
    if _IS_MORE.search(f"，{story}"):
        return True
    if deed.intent in _GOES_ON_WITH_IT:
        return _GOES_ON_WITH_IT[deed.intent].search(story) is not None
    return len(_OF_ANOTHER_PROBLEM.findall(said.text)) > 1 or _ANOTHER_STEP.search(story) is not None


_ANOTHER_STEP = phrase(
    "[0-9一二三四五六七八九十]号(?:问题)?[^，。]{0,3}(?:退回|通过|提交|延|改|交给|由|让|也|还|先|措施)|(?:^|，)(?:先|还是)?(?:退回|不通过|别退)"
)


def _with_its_story(head: str, deed: Reading, story: str) -> DeedFirst:
    if deed.intent in _IN_WORDS:
        note = "，".join(filter(None, (deed.slots.get("note"), without_numbers(story))))
        deed = Reading(deed.intent, {**deed.slots, "note": note})
    return DeedFirst(
        head, deed, is_of_him=deed.intent is Intent.LOG_TALK and _THEN_HE.match(story) is not None
    )


def _a_reminder(when: str, note: str, read: Callable[[str], Understanding]) -> DeedFirst | None:
    found = read(f"{when}办事")
    is_one = [one.slots.get("what") for one in found.readings] == ["remind_me"] and found.asked is None
    if not is_one or _IS_MORE.search(note.rstrip("。").replace("没", "")):
        return None
    return DeedFirst(
        when, Reading(Intent.NOTIFY, {**found.readings[0].slots, "note": without_numbers(note.rstrip("。"))})
    )
