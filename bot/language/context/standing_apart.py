"""Whether some words of a message are a matter of their own, or belong to the one before them [decision 46]."""

from collections.abc import Sequence

from bot.language.choice.offering import shall_i
from bot.language.context.naming import Sort, Thing
from bot.language.context.stretches import LONGEST, SHORTEST, Snippet
from bot.language.exactly.addressing import TO
from bot.language.exactly.gists import GIST
from bot.language.intents import NONE_OF_THESE, WRITES, Asked, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.findings import FAULT
from bot.language.slots.nudging import WORDS

Key = tuple[object, ...]

_PLAIN_DEEDS = frozenset({Intent.GRADE, Intent.OPEN_INSPECTION, Intent.NOTIFY, Intent.CANCEL_MEETING})
"""Nobody tells these as the reason for something else."""
_TOLD = frozenset(
    {
        Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_DUES, Intent.LOG_TALK, Intent.LOG_ACTIVITY,
        Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LEAVE, Intent.ADD_FINDING, Intent.REVOKE,
    }
)  # fmt: skip
"""These may as well be why something is asked for, or what was done about it."""
_OF_THINGS = frozenset(
    {
        Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.SUBMIT_ITEM, Intent.EXTEND_ITEM,
        Intent.OBJECT_ITEM, Intent.PLAN_ITEM,
    }
)  # fmt: skip
_OF_ONE_BRANCH = frozenset(
    {Intent.QUERY_STANDING, Intent.EXPORT, Intent.GRADE, Intent.ADD_FINDING, Intent.OTHER}
)


def may_be_several(text: str, whole: Understanding) -> bool:
    """A first look, before anything is looked up."""
    first = whole.readings[0].intent if whole.readings else Intent.REFUSE_SECRET
    return SHORTEST <= len(text) + 2 <= LONGEST and "\n" not in text and first not in _AS_READ


_AS_READ = frozenset({Intent.REFUSE_SECRET, Intent.CONFIRM, Intent.CANCEL})


def key(one: Reading) -> Key:
    """What tells one matter from another."""
    slots = one.slots
    if one.intent in _OF_THINGS:
        item = slots.get("item")
        return one.intent, str(item.get("number") if isinstance(item, dict) else item or slots.get("name"))
    if one.intent is Intent.NOTIFY:
        return one.intent, slots.get("time"), str(slots.get("names")) if WORDS in slots else slots.get("what")
    if one.intent is Intent.ADD_FINDING:
        return one.intent, slots.get("branch"), slots.get("text")
    if one.intent is Intent.MAKE_UP and "name" in slots:
        return one.intent, slots["name"]
    if one.intent in _TOLD:
        return one.intent, slots.get("event"), slots.get("date")
    return one.intent, slots.get("branch"), slots.get(GIST) if one.intent is Intent.QUERY_MISSING else None


def is_more(found: Sequence[Reading], usual: Sequence[Understanding]) -> bool:
    """Something that was not found otherwise; and nothing is lost that was plainly read."""
    plain = [one for read in usual if read.asked is None for one in read.readings]
    sure = [one for read in usual if read.asked is None and read.sure is Sure.QUITE for one in read.readings]
    intents = _intents(found)
    of_things = not _OF_THINGS.isdisjoint(intents)
    lost: object = _intents(sure) - intents - {Intent.OTHER} - (_TAKEN_FOR if of_things else set())
    items = {
        key(one)[1] for one in plain if isinstance(one.slots.get("item"), int) or one.slots.get("name") == ALL
    }
    lost = lost or items - {key(one)[1] for one in found}
    if not is_unclear(usual) and set(map(key, found)) <= {
        key(one) for read in usual for one in read.readings
    }:
        return False
    has_more = len(set(map(key, found))) > len(plain) or intents - _intents(plain)
    return not lost and (of_things or bool(has_more))


_TAKEN_FOR = _OF_THINGS | {
    Intent.NOTIFY, Intent.LOG_DUES, Intent.ADD_FINDING, Intent.REVOKE, Intent.CANCEL_ITEM, Intent.QUERY_ITEMS,
}  # fmt: skip
"""What a word about a problem or a leave is easily read as."""


def strays(found: Sequence[Reading], usual: Sequence[Understanding], named: Sequence[str]) -> bool:
    """Whether what is wanted of named branches would be answered of another, or not at all."""
    readings = [one for read in usual for one in read.readings]
    if not all(one.slots.get("branch") in named for one in found):
        return False
    if is_unclear(usual):
        return WRITES.isdisjoint(_intents(found)) or _intents(found) != _intents(readings)
    of_another = any(one.slots.get("branch", named[0]) not in named for one in readings)
    return (
        of_another
        and {one.slots["branch"] for one in found} == set(named)
        and _intents(found) == _intents(readings)
    )


def _is_a_guess(asked: Asked) -> bool:
    """Not 整改好了，还是登记党费, where the problem has been found and the question is the right one."""
    items = (one.slots.get("item") for choice in asked.choices for one in choice.readings)
    return NONE_OF_THESE in asked.choices and not any(
        isinstance(one, dict) and "number" in one for one in items
    )


def is_unclear(usual: Sequence[Understanding]) -> bool:
    """Not understood, or only guessed at."""
    guessed = any(read.asked is not None and _is_a_guess(read.asked) for read in usual)
    return guessed or any(read.readings[:1] == (Reading(Intent.OTHER),) for read in usual)


# ---------------------------------------------------------------------- by itself

_WANTS_TO_SEE = phrase(
    "[看查列报说讲发导调捋算瞅](?:一?[下遍份]|出|给?我|看|查|说|捋|一眼)|给我|告诉?我|来一份|多少|几[分个]|啥|什么|哪|谁|吗|没有?$|不$"
)
_NOT_NOW = phrase("[别莫不甭](?:用|要|忙|着急)?再?(?:催|发|查|导|提醒)|催过|先不|不着急|不要紧|倒不")


def is_a_matter(read: Understanding, said: Said) -> bool:
    """Plainly understood, and wanted."""
    if read.asked is not None or read.parts or _NOT_NOW.search(said.words):
        return False
    return all(_is_wanted(one, read.sure, said) for one in read.readings)


_ASKS_ABOUT = {
    Intent.QUERY_STANDING: phrase(
        "[几少啥得总]分|分[数儿]|的分|多少分|[扣丢].{0,2}[哪分]|明细|哪儿?[扣丢]|咋扣"
    ),
    Intent.QUERY_ITEMS: phrase("(?:没|未|要|[啥些么个几]).{0,3}(?:整改|改|问题)|[逾超过]期|挂着|遗留"),
    Intent.QUERY_TODO: phrase("待办|要办|[啥么](?:事|活)|剩啥|没处理|等我"),
    Intent.QUERY_OWN: phrase("^(?!.*[登记]).*我.*(?:学时|假.*批|补学)|^.{0,3}学时"),
    Intent.QUERY_RANKING: phrase("排名|名次|排行"),
    Intent.QUERY_CALENDAR: phrase("(?:啥|什么|哪些)(?:安排|会|活动)|的安排"),
    Intent.QUERY_MISSING: phrase("(?:谁|哪|名单).*(?:[没未]|差)|[没未].*(?:谁|哪|名单)|进度|进展"),
    Intent.EXPORT: phrase("导"),
    Intent.OTHER: phrase("书记"),
}
"""A question among others names what it is about; else it only goes on with the one before it."""


_SUBJECTS = {Intent.QUERY_MISSING: {"event", "duty"}, Intent.OTHER: {"branch"}, Intent.EXPORT: {"document"}}


def _is_wanted(one: Reading, sure: Sure, said: Said) -> bool:
    if one.intent in _ASKS_ABOUT:
        asks = said.puts_a_question or _WANTS_TO_SEE.search(said.words) is not None
        has_one = _SUBJECTS.get(one.intent)
        named = _ASKS_ABOUT[one.intent].search(said.words) and (has_one is None or has_one & set(one.slots))
        return bool(asks and named) and (
            sure is Sure.QUITE or (sure is Sure.PROBABLY and GIST not in one.slots)
        )
    if one.intent not in _PLAIN_DEEDS | _TOLD or sure is not Sure.QUITE:
        return False
    if one.intent is Intent.ADD_FINDING:
        return tells_a_fault(one)
    if one.intent is Intent.LEAVE and "name" not in one.slots and said.text.startswith(("他", "她")):
        return False
    if one.intent in _OF_A_DAY and (not said.names_a_day() or not {"date", "from"} & set(one.slots)):
        return False
    if one.intent is Intent.NOTIFY and _OF_THE_MATTER.search(said.words) and WORDS not in one.slots:
        return False
    kind = "relay" if TO in one.slots else "remind_me" if "time" in one.slots else "urge"
    its_words = _ITS_WORDS.get(kind if one.intent is Intent.NOTIFY else one.intent)
    return its_words is None or said.has(its_words)


_OF_THE_MATTER = phrase("通知|转告|告诉|[跟和].{1,4}[说讲]|^.{0,2}催(?:一?下子?)?$(?<!子)")
"""Who is to hear of what was said before is a part of that."""
_OF_A_DAY = _TOLD - {Intent.LOG_DUES, Intent.MAKE_UP, Intent.REVOKE, Intent.MOVE_MEETING}
"""Without its own it would be taken for today's."""
_ITS_WORDS = {
    "relay": phrase(
        f"转告|告诉|[带捎传]个?[句话]|通知|(?:[跟和给同]|替我回)(?:{NAME}|[他她])[^，。]{{0,6}}[说讲句]"
    ),
    "remind_me": phrase("(?:提醒|叫|喊)一?下?我"),
    "urge": phrase("(?:催|提醒|敲打|督促)(?!过|一?下?[他她](?!们))"),
    Intent.OPEN_INSPECTION: phrase(
        "^(?!.*[别不没先][^，。]{0,2}[标登算查完]).*(?:[查搞看](?:完|好了|利索)|完事|完毕|结束)"
    ),
    Intent.REVOKE: phrase(f"假|{DAY}(?![^不]*[能以](?:来|去|到|参加))"),
    Intent.LOG_ACTIVITY: phrase("志愿|共建|普法|义务|社区|培训"),
    Intent.CANCEL_MEETING: phrase("取消|撤|不开"),
    Intent.GRADE: phrase(f"^(?!.*[扣丢][的了]).*(?:[给打评]|台账|{NUMBER}分$)"),
    Intent.PLAN_MEETING: phrase(f"{TIME}"),
    Intent.LOG_STUDY: phrase(f"{LENGTH}"),
    Intent.LOG_DUES: phrase("齐"),
    Intent.LOG_TALK: phrase("谈|聊"),
}
"""A few words out of many are easily taken for a deed that they do not name."""


def is_whole(one: Reading) -> bool:
    """An urging or a reminder that would have to be asked about was a part of something else."""
    if one.intent is not Intent.NOTIFY or WORDS in one.slots:
        return True
    return "time" in one.slots or "event" in one.slots or one.slots.get("what") in ("make_up", "item", "dues")


def tells_a_fault(one: Reading) -> bool:
    """What is wrong, and not only that something is."""
    words = str(one.slots.get("text", "")) if one.intent is Intent.ADD_FINDING else ""
    return len(words) > 3 and FAULT.search(words.replace("问题", "")) is not None


def opens(alone: Understanding, together: Understanding) -> bool:
    """Whether the first piece is about the same as the whole run."""
    return alone.readings[0].intent is together.readings[0].intent


_A_NEW_ONE = phrase("记[上个一下条]|登上|新问题|个问题|[又还新]查出|发现|毛病|严重|较重")


def is_plain(readings: Sequence[Reading], first: Snippet) -> bool:
    """七支部查完了，没问题: whatever of that branch waits for a word, these are none."""
    if readings[0].intent is Intent.ADD_FINDING:
        return _A_NEW_ONE.search(first.words) is not None
    return readings[0].intent not in _TOLD and readings[0].intent is not Intent.QUERY_ITEMS


_RULED_ON = {
    Sort.LEAVE: phrase("假|[批准]|同意"),
    Sort.VERIFICATION: phrase("[过销退驳行中成]|打回|合格|可以|验收|号没问题|那[条个]|整改(?!$)"),
}


def may_be_ruled(things: Sequence[Thing], text: str) -> bool:
    """李婧可以, among words about anything else, is not of her leave; nor 七支部没问题 of what that branch handed in."""
    return things[0].sort not in _RULED_ON or _RULED_ON[things[0].sort].search(text) is not None


_DONE_OR_WISHED = phrase(
    "改|[补交换贴挂]|更新|上墙|[建修][立订]了|完|好了|齐|销|验收|[延缓]|宽限|异议|不[服认对]|申诉|意见|冤|负责|[给归让派办抓]|来[弄管做]"
)


def may_be_a_step(words: str) -> bool:
    """With a number before them, any words sound like one."""
    return _DONE_OR_WISHED.search(words) is not None


def only_whether(read: Understanding) -> bool:
    """All that would be asked is whether it is meant."""
    if read.asked is None or any(one.readings for one in read.asked.choices[:1]):
        return read.asked is not None
    return read.readings[0].intent is not Intent.OTHER and read.asked.text == shall_i(read.readings[0])


def numbered(words: str) -> str:
    """With a number for the problem that is named, whichever it is."""
    before, named, behind = words.partition("\0")
    return f"第1条{before}{behind.replace(named, '')}" if named else f"第1条{words}"


# ---------------------------------------------------------------------- its branch

_OF_OTHERS = phrase("我们|咱|俺|全院|各支部|[哪几][些几个家]*(?:支部|家)|所有|我的|我[还有]")
_THEY = phrase("[他她它]们?(?:那个)?(?:支部|家)?|[这那]家|人家")


def lacks_its_branch(read: Understanding, words: str) -> bool:
    """Whether words that name none are about a branch all the same."""
    first = read.readings[0]
    about_one = first.intent in _OF_ONE_BRANCH | {Intent.QUERY_ITEMS, Intent.QUERY_GAP}
    about_one = (
        about_one
        or first.intent is Intent.WHOAMI
        or first.slots.get("what") == "inspected"
        or _THEY.match(words) is not None
    )
    of_all = first.slots.get("state") in ("overdue", "submitted")
    return about_one and not of_all and not _OF_OTHERS.search(words)


def of_branch(words: str, branch: str) -> str:
    spelled_out, changed = _THEY.subn(branch, words, count=1)
    return spelled_out if changed else branch + words


def is_of_one_branch(one: Reading) -> bool:
    return one.intent in _OF_ONE_BRANCH and "branch" in one.slots


# ---------------------------------------------------------------------- beside the one before


def belongs(before: Sequence[Reading], readings: Sequence[Reading], first: Snippet) -> bool:
    """支委会开了，李强请假; 退回，记录还是缺: what is told without a word of leading in is of the matter before it."""
    one = readings[0]
    if one.intent is Intent.ADD_FINDING:
        is_another = first.branches and all(
            each.slots.get("branch") != one.slots.get("branch") for each in before
        )
        return not (
            is_another or (_A_NEW_ONE.search(first.words) and _intents(before) != {Intent.ADD_FINDING})
        )
    if one.intent is Intent.NOTIFY and WORDS in one.slots:
        return bool(_intents(before) & _OF_MEETINGS) and "names" not in one.slots
    if one.intent is Intent.MAKE_UP and all(
        each.intent is one.intent and "name" in each.slots for each in (*before, one)
    ):
        return key(one) in map(key, before)
    if one.intent not in _TOLD:
        alike = [each for each in before if each.intent is one.intent and one.intent in _ASKS_ABOUT]
        return not first.branches and any(_about(each) == _about(one) for each in alike)
    takes_reasons = _intents(before) & (_TOLD | _OF_THINGS) - {
        Intent.APPROVE,
        Intent.VERIFY_ITEM,
        Intent.LOG_DUES,
    }
    is_of_the_meeting = Intent.LOG_MEETING in _intents(before) and one.intent in (
        Intent.LEAVE,
        Intent.LOG_STUDY,
    )
    own_day = "date" in one.slots and one.intent is Intent.REVOKE
    return is_of_the_meeting or (bool(takes_reasons) and not first.goes_on and not own_day)


def _about(question: Reading) -> Key:
    return tuple(question.slots.get(name) for name in ("event", "duty", "what"))


_OF_MEETINGS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING, Intent.LEAVE})


def is_quoted(before: Sequence[Reading], readings: Sequence[Reading], first: Snippet) -> bool:
    """What follows the words for somebody is more of them, unless it turns to the bot again."""
    has_words = any(
        TO in one.slots or WORDS in one.slots or one.slots.get("what") == "remind_me" for one in before
    )
    return has_words and not (first.goes_on and (Intent.NOTIFY in _intents(readings) or first.is_led_in))


def _intents(readings: Sequence[Reading]) -> set[Intent]:
    return {one.intent for one in readings}
