"""昨天和孙涛谈话，他说党费是张明垫的: a deed that is whole in its first words, and a story behind it [decision 239].

What follows a deed far more often puts it right, takes it back or is a second one. So it is a story only where it shows that.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from bot.language.intents import Intent, Reading, Sure, Understanding
from bot.language.marking.marks import DAY, ITEM, LENGTH, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

LONGEST, A_STORY, MOST_HEADS, LONGEST_HEAD = 120, 8, 4, 38
MAY_HAVE_ONE = phrase("谈|唠|自学|志愿|延|整改|提交|退回|通过|提醒我")
_ENDS_ITS_HEAD = phrase("[，。：；！ ]+|(?<=谈心|谈话|个话|了话|了心)(?=[他她]|就是)")
_ONLY_ITS_DAY = phrase(
    "就?是?(?:[今昨前]天|[上本这]?(?:周|礼拜|星期).|[0-9月]+[号日])(?:[上中下]午|晚上)?谈?(?:的事?)?(?:[，。 ]|$)"
)
_REMIND_ME = phrase("(?P<when>[^，。]{3,14}[点半分0-9]提醒我)(?P<note>[^，。： ].{3,})")
_ONLY_WHEN = phrase(f"^(?:{DAY}|{PART}|{TIME})+提醒我$")
_IS_MORE = phrase(
    "[，。； ](?:另外?|然后|对了|顺便|还有|再[帮给替]|也帮)|帮我|我又|都记|给我[记登查导看]|提醒我|[？吗]|(?:多少|几[次个分]|没有?|不|呢|啥|么)。?$|不对|[说记打写弄]错|错了|不是.{1,12}是|应[该为]"
    "|算了|[别不]用?[记登]|没[谈去]成|不在$|人没在|[，。； ](?:请|麻烦|你)?(?:通知|转告|告诉|催)|[，。； ](?:我|[今昨前]天|[上下]午|周.)[^，。]{0,3}[也还又]|。.*我们?"
)
"""Another matter follows, he asks, puts himself right or takes it back."""
_ANOTHER_TALK = phrase("[找和跟与同](?![他她])[^，。]{2,8}[谈聊]|[也各][谈聊]")
_THEN_HE = phrase(
    "(?:主要|就是)?(?:[他她]|[聊谈讲说问][了的]|聊|内容|主题|肯定|[请让劝][他她]|提醒[他她]|是[他她])"
)
_MAY_TAKE_IT_BACK = phrase(
    f"{LENGTH}|(?:^|[，。 ])(?:[我哦啊呃哎呸嗯不没]|等|慢|且|先|打算|准备|其实|暂|更正)|[先暂][别不缓]|还没|按.{{1,6}}记|记上|有误|笔误|岔|志愿|自学|支部要|请.?假$"
)
_ONLY_TOLD_OF = frozenset({Intent.NOTIFY, Intent.ADD_FINDING})
"""Without a word that leads to it, one of these beside a step on a problem is part of its story."""
_STEPS = {
    Intent.SUBMIT_ITEM: "item",
    Intent.EXTEND_ITEM: "until",
    Intent.VERIFY_ITEM: "item",
    Intent.RETURN_ITEM: "item",
}
_OF_HIS_DAY = {Intent.LOG_TALK: "names", Intent.LOG_STUDY: "minutes", Intent.LOG_ACTIVITY: "minutes"}
_TELLS_OR_FINDS = phrase("告|通知|[让叫催]|[说讲].?[声下]|发现|问题|毛病|一条|：|[没未缺]")


@dataclass(frozen=True, slots=True)
class DeedFirst:
    """The `deed` that its `head` tells. `is_all_story`: nothing that follows can be a matter; `may_hide_one`: it may."""

    head: str
    deed: Reading
    is_all_story: bool = False
    may_hide_one: bool = True

    def is_mistaken_on(self, card: Sequence[Reading]) -> bool:
        """It makes a matter of the story."""
        others = [one.intent for one in card if one.intent is not self.deed.intent]
        is_only_told = len(others) < len(card) and _ONLY_TOLD_OF.issuperset(others) and not self.may_hide_one
        return bool(others) and (self.is_all_story or is_only_told)


def deed_first(
    words: str, marked: Callable[[str], Said], read: Callable[[str], Understanding]
) -> DeedFirst | None:
    """None where no first words are a deed by themselves, or more may follow than its story."""
    if len(words) > LONGEST or "\n" in words:
        return None
    if reminder := _REMIND_ME.fullmatch(words):
        is_first = marked(reminder["when"]).has(_ONLY_WHEN)
        return _a_reminder(reminder["when"], reminder["note"].rstrip("。"), read) if is_first else None
    for head, story in _heads(words):
        deed = _whole_by_itself(marked(head), read(head)) if MAY_HAVE_ONE.search(head) else None
        if deed is not None:
            return None if _IS_MORE.search(f"，{story}") else _with_its_story(head, deed, marked(story))
    return None


def _heads(words: str) -> Iterator[tuple[str, str]]:
    for end in list(_ENDS_ITS_HEAD.finditer(words, 1, LONGEST_HEAD))[:MOST_HEADS]:
        if len(words) - end.end() >= A_STORY and not _ONLY_ITS_DAY.match(words, end.end()):
            yield words[: end.start()], words[end.end() :].rstrip("。")


def _whole_by_itself(head: Said, found: Understanding) -> Reading | None:
    """What is sent back lacks only why. What he has done names its day, and lies behind him."""
    deed = found.readings[0] if len(found.readings) == 1 and found.sure is Sure.QUITE else None
    if deed is None or {**_STEPS, **_OF_HIS_DAY}.get(deed.intent) not in deed.slots:
        return None
    lacks_why = deed.intent is Intent.RETURN_ITEM and not (found.asked and found.asked.choices)
    is_dated = deed.intent in _STEPS or head.names_a_day() or "刚" in head.words
    return deed if is_dated and (found.asked is None or lacks_why) else None


def _with_its_story(head: str, deed: Reading, story: Said) -> DeedFirst | None:
    if deed.intent is Intent.LOG_TALK and _ANOTHER_TALK.search(story.words):
        return None
    if deed.intent is Intent.LOG_TALK and _THEN_HE.match(story.words):
        return DeedFirst(head, deed, is_all_story=True)
    if story.has(_MAY_TAKE_IT_BACK) or (deed.intent in _STEPS and story.first(ITEM) is not None):
        return None
    if deed.intent not in _STEPS:
        return DeedFirst(head, deed)
    note = "，".join(filter(None, (deed.slots.get("note"), without_numbers(story.source))))
    with_note = Reading(deed.intent, {**deed.slots, "note": note})
    return DeedFirst(head, with_note, may_hide_one=_TELLS_OR_FINDS.search(story.words) is not None)


def _a_reminder(when: str, note: str, read: Callable[[str], Understanding]) -> DeedFirst | None:
    found = read(f"{when}办事")
    is_one = [one.slots.get("what") for one in found.readings] == ["remind_me"] and found.asked is None
    if not is_one or _IS_MORE.search(note.replace("没", "")):
        return None
    reminder = Reading(Intent.NOTIFY, {**found.readings[0].slots, "note": without_numbers(note)})
    return DeedFirst(when, reminder, is_all_story=not _ENDS_ITS_HEAD.search(note))
