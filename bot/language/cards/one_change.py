"""往后推一天; 再加个议题，…; 只发给支委: one change to a card, in words that can be nothing else while it waits.

By themselves they would move a meeting, extend a problem's term or ask who is on the committee.
"""

import re
from collections.abc import Callable
from datetime import date, timedelta

from bot.language.cards import bare_number
from bot.language.cards.new_values import new_time
from bot.language.cards.other_facts import SHIFT, of_another_fact
from bot.language.intents import PEOPLE, Intent, Reading, Values
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import NOT_GRAVE, severity_of
from bot.language.slots.nudging import BOTH, POST, WORDS, post_named
from bot.language.slots.room import SAID_SINCE, is_of_its_items
from bot.language.slots.terms import AT_ONCE, only_a_term
from bot.language.text.secrecy import without_numbers

EVERYBODY = "everybody"
"""The slot of a service that all who were due took part in."""
Marked = Callable[[str], Said]
_WELL = "(?:[好行嗯对，。 ]|可以|不对|不是(?=[， ])|那|还是|把)*"
_END = "(?:就行|好了)?[吧了啊哈。]*"


def with_one_change(said: Said, card: Reading, marked: Marked) -> Values | None:
    """Its slots as they then are; None where the words are none of these."""
    if said.asks:
        return None
    ways = (
        _shifted,
        of_another_fact,
        _another_day_of_the_month,
        _by_a_number,
        _reminder,
        _fault,
        _its_term,
        _topics,
        _another_was_away,
        _not_signed_in,
        _to_whom,
        _room,
        _what_a_room_has,
        _of_a_service,
        _what_was_done,
    )
    told = next(filter(None, (way(said, card) for way in ways)), None) or _in_its_words(said, card, marked)
    return (
        {name: value for name, value in {**card.slots, **told}.items() if value is not None} if told else None
    )


# ---------------------------------------------------------------------- from what the card says

_SHIFT = phrase(f"{_WELL}{SHIFT}{_END}")
_ITS_DAY = {
    Intent.PLAN_MEETING: "date", Intent.LOG_MEETING: "date", Intent.MOVE_MEETING: "to", Intent.NOTIFY: "date",
    Intent.ADD_FINDING: "due_on", Intent.EXTEND_ITEM: "until", Intent.LOG_ACTIVITY: "date",
}  # fmt: skip


def _shifted(said: Said, card: Reading) -> Values:
    """Not from today, and not from the day that was planned at first."""
    found, slot = _SHIFT.fullmatch(said.text), _ITS_DAY.get(card.intent, "")
    days = (said.marks.value(found["by"]).days or 0) * (-1 if found["sooner"] else 1) if found else 0
    if found and not days and card.intent in _ITS_DAY and (time := new_time(said, card.slots)):
        return {"time": time}
    if days and slot in card.slots:
        day = date.fromisoformat(card.slots[slot]) + timedelta(days=days)
        has_been = card.intent in (Intent.LOG_MEETING, Intent.LOG_ACTIVITY)
        return {slot: day.isoformat()} if (day <= said.today) == has_been else {}
    longer = card.slots.get("days", 0) + days if slot in ("due_on", "until") else 0
    return {"days": longer} if days and "days" in card.slots and longer > 0 else {}


_WITHOUT_COUNTS = frozenset(
    {
        Intent.PLAN_MEETING,
        Intent.MOVE_MEETING,
        Intent.NOTIFY,
        Intent.EXTEND_ITEM,
        Intent.LOG_ACTIVITY,
        Intent.LOG_STUDY,
        Intent.MAKE_UP,
    }
)
"""Of a report a number counts heads, of a fault it may name a branch."""


def _by_a_number(said: Said, card: Reading) -> Values:
    if card.intent not in _WITHOUT_COUNTS or "count" in card.slots or WORDS in card.slots:
        return {}
    return bare_number.in_its_place(said, card.slots, _ITS_DAY.get(card.intent, ""))


_NOT_THAT_DAY = phrase(f"不是(?P<old>[0-9]{{1,2}})[， ]*是(?P<new>[0-9]{{1,2}}){_END}")


def _another_day_of_the_month(said: Said, card: Reading) -> Values:
    """不是25是28, where 25 is the day of what is planned."""
    found = _NOT_THAT_DAY.fullmatch(said.words) if card.intent is Intent.PLAN_MEETING else None
    day = date.fromisoformat(card.slots["date"]) if found and "date" in card.slots else None
    if (
        found is None
        or day is None
        or day.day != int(found["old"])
        or f"{day.day:02}:" in card.slots.get("time", "")
    ):
        return {}
    other = day + timedelta(days=int(found["new"]) - day.day)
    return {"date": other.isoformat()} if other.month == day.month and other >= said.today else {}


# ---------------------------------------------------------------------- a reminder for oneself

_WHEN = phrase(f"{_WELL}(?:改[成为到]?|换[成到]?|是)?(?P<when>(?:{DAY}|{PART})*(?:{TIME}|{DAY})){_END}")
_OF_WHAT = phrase(
    f"{_WELL}(?:(?:提醒的?)?内容(?:改[成为]|还?是|应该是|写)|内容(?:不对|[写记]?错了)[， ]?(?:应该)?是|(?:刚才)?(?:那个)?提醒写清楚一?点，|打错了[， ]?是|(?:(?:刚才)?[那这]个?提醒)?改[成为](?![提推早晚每通下上一半这请开{LENGTH[1:-1]}])|不是[^，。]{{2,12}}[， ]是)[： ]?(?P<words>.{{2,40}}?){_END}"
)
_AND_THIS = phrase(f"{_WELL}(?:还有|再加上?|顺便提醒我|也提醒我)(?P<words>.{{2,40}}?){_END}")


def _reminder(said: Said, card: Reading) -> Values:
    if card.slots.get("what") != "remind_me":
        return {}
    if when := _WHEN.fullmatch(said.text):
        day = said.part(when["when"]).glance(Tense.FUTURE)
        time = new_time(said, card.slots) or card.slots.get("time")
        return {"time": time, **({"date": day.isoformat()} if day else {})}
    found = _OF_WHAT.fullmatch(said.text) or _AND_THIS.fullmatch(said.text)
    if found is None or ("内容" not in said.words and re.search(f"{DAY}|{TIME}|{PART}", said.text)):
        return {}
    before = [card.slots["note"]] if _AND_THIS.fullmatch(said.text) and "note" in card.slots else []
    return {"note": "、".join([*before, _plain(said, found["words"])])}


def _plain(said: Said, text: str) -> str:
    return without_numbers(said.plain(text))


# ---------------------------------------------------------------------- a problem

_GRADE = "(?:一般|较重|严重)(?:问题)?"
_HOW_GRAVE = phrase(
    f"{_WELL}(?:不是{_GRADE}[， ]?而?是|{_GRADE}[改降升][成为到]?|(?:{NOT_GRAVE})[， ][算按定]?)(?P<how>{_GRADE}){_END}"
)
_A_STEP = phrase(f"{_WELL}(?:(?P<less>{NOT_GRAVE}|[降轻]一?[档级])|[升提加重]一[档级]){_END}")
_OTHER_VALUES = phrase(f"(?:(?:{BRANCH}|{_GRADE})[， ])+")
_STEPS = ("minor", "serious", "grave")
_AT_ONCE = phrase(
    f"{_WELL}(?:期限|改[成为]|[让叫要]他们|就|按)*(?:立行立改|(?:立即|立刻|马上|当场)整?改){_END}"
)
_MORE_TIME = phrase(f"(?:^|[，。 ])[那就给他们]*(?:宽限?|放宽|缓|延|推)到(?P<day>{DAY}){_END}$")
_BESIDES = phrase(
    f"{_WELL}(?:补充(?:一[下点句])?[，： ]|(?:问题|描述|内容)[里上]?[还也再要得]*(?:[写加补]上|[写注]明)[，： ]?)"
    f"(?P<words>[^，。]{{3,30}}?){_END}(?:[，。 ](?:不然|要不|否则|免得)[^，。]*。?)?"
)


def _fault(said: Said, card: Reading) -> Values:
    if card.intent is not Intent.ADD_FINDING:
        return {}
    if how := _HOW_GRAVE.fullmatch(said.source):
        return {"severity": severity_of(how["how"])}
    if step := _A_STEP.fullmatch(said.source):
        at = _STEPS.index(card.slots.get("severity", _STEPS[0])) + (-1 if step["less"] else 1)
        return {"severity": _STEPS[at]} if 0 <= at < len(_STEPS) else {}
    more = _BESIDES.fullmatch(said.text)
    if more is None or severity_of(said.words) or re.search(f"{DAY}|{LENGTH}", said.text):
        return {}
    return {"text": f"{card.slots.get('text', '')}，{_plain(said, more['words'])}"}


def _its_term(said: Said, card: Reading) -> Values:
    """元旦前吧, 立行立改吧: softly as they are said, they are no yes to the term that is shown."""
    if card.intent is not Intent.ADD_FINDING:
        return {}
    values = _OTHER_VALUES.match(said.text)
    term = only_a_term(said.part(said.text[values.end() :]) if values else said)
    later = _MORE_TIME.search(said.text)
    term = term or (only_a_term(said.part(later["day"] + "前")) if later is not None else {})
    term = {AT_ONCE: True} if _AT_ONCE.fullmatch(said.source) else term
    beside = said.part(values[0] if values else "")
    told = reading(
        card.intent,
        branch=beside.first(BRANCH) and beside.branch_name(),
        severity=severity_of(beside.text),
        **term,
    )
    return {"days": None, "due_on": None, **told.slots} if term else {}


_SERVED = phrase(f"{_WELL}(?:[为给向]群众)?(?:提供了?|做了|有|搞了)[^，。没不]{{2,8}}{_END}")
_ALL_WENT = phrase(
    f"{_WELL}(?:参加人是)?(?:全体(?:党员)?|全员|大家|{NUMBER}个?人(?=都))都?(?:参加|去)?{_END}"
)


_OF_ALL = phrase(
    f"{_WELL}(?:不[是止只光]是?我(?:{NUMBER}个?人|自己)?[， ]?)?是?(?:全体|所有|全部|全支部)(?:党员|同志|人)?{_END}"
)


def _of_a_service(said: Said, card: Reading) -> Values:
    """为群众提供了法律咨询; 全体参加: as its card invites him to say."""
    if card.intent is not Intent.LOG_ACTIVITY:
        return {}
    if card.slots.get("activity") == "pioneer_pledge":
        return {PEOPLE: None, EVERYBODY: True} if _OF_ALL.fullmatch(said.text) else {}
    if _SERVED.fullmatch(said.words) and said.says(Cue.FOR_THE_PUBLIC):
        return {"for_public": True}
    of_those_named = PEOPLE in card.slots and "全" not in said.words
    return {PEOPLE: None, EVERYBODY: True} if _ALL_WENT.fullmatch(said.text) and not of_those_named else {}


_IS_DONE_NOW = phrase("[^，。我你先别不没]{2,20}(?:已经?|都)[^，。不没]{1,12}了。?")


def _what_was_done(said: Said, card: Reading) -> Values:
    """台账已经归档了, where the card of a rectification says nothing of it."""
    is_bare = card.intent is Intent.SUBMIT_ITEM and card.slots.get("note", "提交").startswith("提交")
    is_of_it = is_bare and _IS_DONE_NOW.fullmatch(said.words) and not re.search("号|假|确认|提交", said.words)
    return {"note": _plain(said, said.text)} if is_of_it else {}


def _what_a_room_has(said: Said, card: Reading) -> Values:
    is_of_it = card.intent is Intent.LOG_ROOM and said.first(BRANCH) is None
    if not is_of_it or not is_of_its_items(said.words, said.subjects.room):
        return {}
    return {SAID_SINCE: [*card.slots.get(SAID_SINCE, ()), said.words]}


# ---------------------------------------------------------------------- a meeting

_MEETINGS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_MEETING})
_ONE = f"(?:一|{NUMBER})?[个项条]"
_ONE_MORE = phrase(
    f"{_WELL}(?:议题呢?[， ]?(?:再|还要?)?加上?(?:{_ONE})?|再?加上?(?:{_ONE})?议题)[，： ]?(?P<words>[^，。]{{1,30}}?){_END}"
)
_ONE_LESS = phrase(f"{_WELL}(?P<words>[^，。]{{2,20}}?)(?:[那这][个项条])?议题(?:去掉|删掉|不要){_END}")
_INSTEAD = phrase(
    f"{_WELL}(?:重复了[，。]|)(?:主题|议题|题目)(?:改[成为]|就?写(?![错得的上漏])成?|是(?!.*(?:{DAY}|{TIME}|{NAME}|我)))(?!.*(?:地点|主持))[： ]?(?P<words>[^，。]{{1,40}}?)(?:[， ](?:发|确认))?{_END}"
)
_ROOM = phrase(
    f"{_WELL}(?:房间号?(?:是|在|改[成为到]?)|[0-9]{{3,4}}[^，。]{{2,5}}[， ][改换][成到]?)(?P<room>[1-9][0-9]{{2,3}}){_END}"
)


def _topics(said: Said, card: Reading) -> Values:
    if card.intent not in _MEETINGS:
        return {}
    known = [one for one in (card.slots.get("topic"), *card.slots.get("more_topics", ())) if one]
    if more := _ONE_MORE.fullmatch(said.text):
        return {"topic": "、".join([*known, _plain(said, more["words"])]), "more_topics": []}
    if instead := _INSTEAD.fullmatch(said.text):
        return {"topic": _plain(said, instead["words"]), "more_topics": []}
    less, were = _ONE_LESS.fullmatch(said.words), "、".join(known)
    if less is None or less["words"] not in were:
        return {}
    gone = re.escape(less["words"])
    return {"topic": re.sub(f"[和、与及]{gone}|{gone}[和、与及]?", "", were) or None, "more_topics": []}


def _room(said: Said, card: Reading) -> Values:
    """房间是305 counts nobody."""
    found = _ROOM.fullmatch(said.words) if card.intent in _MEETINGS else None
    if found is None:
        return {}
    place, changed = re.subn("[0-9]{3,4}", found["room"], card.slots.get("place", ""))
    return {"place": place if changed == 1 else found["room"]}


_NOT_HE_BUT = phrase(
    f"{_WELL}(?P<old>{NAME})[改换][成为]?(?P<new>{NAME}){_END}|(?:我?[说打写记]错人?了|不对)[， ]?(?:应该)?是(?P<who>{NAME})(?P<how>请假|缺席){_END}"
)


def _another_was_away(said: Said, card: Reading) -> Values:
    """把孙涛改成张明; 说错了，是张明请假, where one is on leave."""
    found = _NOT_HE_BUT.fullmatch(said.text) if card.intent is Intent.LOG_MEETING else None
    new = said.part(found["new"] or found["who"]).known() if found else []
    if found is None or len(new) != 1:
        return {}
    away = {slot: one for slot in ("leave", "absent") if isinstance(one := card.slots.get(slot), list)}
    names = [(slot, one["name"] if slot == "leave" else one) for slot, each in away.items() for one in each]
    old = [one.name for one in said.part(found["old"] or "").known()]
    how = {"请假": "leave", "缺席": "absent"}.get(found["how"])
    meant = [(slot, name) for slot, name in names if name in old or slot == how]
    if len(meant) != 1 or any(name == new[0].name for _, name in names):
        return {}
    (slot, gone), name = meant[0], new[0].name
    if slot == "absent":
        return {slot: [name if one == gone else one for one in away[slot]]}
    return {slot: [{**one, "name": name} if one["name"] == gone else one for one in away[slot]]}


_NOT_HIM = phrase(f"{_WELL}(?P<who>{NAME})(?:还?没[到来][，。 ])?先?(?:别|不用|不要)(?:给[他她])?签到?{_END}")


def _not_signed_in(said: Said, card: Reading) -> Values:
    found = _NOT_HIM.fullmatch(said.text) if card.intent is Intent.CHECK_IN else None
    gone = {one.name for one in said.part(found["who"]).known()} if found else set()
    rest = [name for name in card.slots.get("names", ()) if name not in gone]
    return {"names": rest} if gone and rest else {}


# ---------------------------------------------------------------------- words for others

_ONLY_TO = phrase(
    f"{_WELL}[只就光]?(?:发给?|通知到?|告诉)(?:(?P<committee>支委们?|委员们?)|(?P<leaders>党?小?组长们?)|(?P<group>[^，。]{{1,5}}组)){_END}"
)
_TO_A_POST = phrase(
    f"{_WELL}(?:改?发给(?:各支部的?)?(?:..委员|党务干部)|(?:..委员|党务干部)也(?:通知|发)(?:一下)?){_END}"
)
_SPARED = phrase(
    f"{_WELL}(?P<who>[^，。]{{1,12}}?)就?(?:不用|不要|别)(?:给[他她])?(?:发|通知)(?:了，?(?:人家|[他她])[^，。]{{2,8}})?{_END}"
)


_TO_THE_SECRETARIES = phrase(f"{_WELL}[只就光](?:发给?|通知|提醒)(?:各?支部的?)?书记们?{_END}")


def only_to_their_secretaries(said: Said, card: Reading) -> Reading | None:
    """Of a card for many branches: theirs, and not the speaker's own."""
    of_many = card.slots.get("what") == "branches" or card.slots.get("branch") == ALL
    if card.intent is not Intent.NOTIFY or not of_many or not _TO_THE_SECRETARIES.fullmatch(said.words):
        return None
    return Reading(card.intent, {name: one for name, one in card.slots.items() if name not in (POST, BOTH)})


def _to_whom(said: Said, card: Reading) -> Values:
    if WORDS not in card.slots or card.slots.get("to") == "passed_on":
        return {}
    if (only := _ONLY_TO.fullmatch(said.words)) and card.slots.get("to") == "all":
        group = said.group() if only["group"] else None
        return {"to": only.lastgroup, "group": group} if group or not only["group"] else {}
    if (
        card.slots.get("what") == "notice_all"
        and _TO_A_POST.fullmatch(said.words)
        and (post := post_named(said))
    ):
        return {POST: post.value, BOTH: "也" in said.words}
    found = _SPARED.fullmatch(said.text)
    who = said.part(found["who"] if found else "")  # not who is named in the reason
    spared = [*(one.name for one in who.known()), *filter(None, [who.branch_name(default=False)])]
    return {"but": [*card.slots.get("but", ()), *spared]} if spared else {}


_AT = phrase(f"{_WELL}(?:改[成为到]?|换[成到]?)?(?P<when>(?:{DAY}|{PART}|{TIME})+)(?:之?前)?{_END}")
_WHERE = phrase(f"{_WELL}地点(?:是|在|改[成为到]?|换[成到]?)在?(?P<place>[^，。]{{2,12}}?){_END}")
_A_PLACE = phrase("(?<=[在到去])[^，。在到去]{1,8}(?:[室厅堂]|法庭)")


def _in_its_words(said: Said, card: Reading, marked: Marked) -> Values:
    """改成下午, 地点是六楼会议室: in the place of the one day, hour or room that the words have."""
    words = str(card.slots.get(WORDS, ""))
    if (where := _WHERE.fullmatch(said.words)) and len(_A_PLACE.findall(words)) == 1:
        return {WORDS: _A_PLACE.sub(lambda _: where["place"], words)}
    at = _AT.fullmatch(said.text) if words else None
    if at is None or not re.search(f"{PART}|{TIME}.*前", said.words + said.text):
        return {}
    notice = marked(words)
    old = re.findall(f"(?P<day>{DAY})?((?:{PART}|{TIME})+)", notice.text)
    if len(old) != 1 or (re.search(TIME, old[0][1]) and not re.search(TIME, at["when"])):
        return {}
    was = notice.marks.plain("".join(old[0]) if re.search(DAY, at["when"]) else old[0][1])
    before = "前" if "前" in said.text and not words.partition(was)[2].startswith(("前", "之前")) else ""
    return {WORDS: words.replace(was, said.marks.plain(at["when"]) + before, 1)}
