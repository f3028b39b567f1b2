"""Who has others told sees all his words on the card: as a notice, or beside our own word of a meeting [decision 231]."""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.domain.people import Office, Person
from bot.language.exactly.addressees import BUT, circles_of, may_oversee, to_these
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.exactly.as_ordered import A_WORD, HIS_OWN_DEED, OUR_MATTERS, left_over
from bot.language.exactly.relaying import to_him
from bot.language.exactly.words_and_order import MAY_TELL_OTHERS, ForOthers, for_others, is_personal
from bot.language.intents import Intent, Reading, Slots, Values
from bot.language.marking.marks import DAY, EVENT, TIME
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import SEND_AT, WORDS
from bot.language.slots.telling import ANNOUNCED
from bot.language.text.secrecy import without_numbers

ENOUGH, A_POINT = 4, 3
"""So many characters make a notice; so many that our own message would not say make a point of their own."""
_NEEDS_MORE_CARE = phrase(
    "除[了外]|以外|不(?:含|包括)|不对|[说打]错|算了|提醒我|另外|对了|顺便|[，。；]还有|[，。；]再[^，。]*我|\n"
)
"""Some are left out, he puts himself right, another matter follows, or it is a paper."""
_OF_THE_MEETING = phrase(
    "[改挪推换定放延移][到在成为至]?|提前|推迟|取消|不[开搞办上]|暂停|照旧|不变|原[定来]|地[点方]|时间|主题|议题|题目|内容|主[讲持]|[由讲授议学那于请我们咱的是：《》“”、]|研究|讨论|开展|准时|开始|举行|一起|排进?去?|[和搞]"
)
_OF_HIS_BRANCH = (ALL, "group", "committee")
_IS_ELSEWHERE = phrase("[改换挪][到在]")
_UP_TO_THE_MEETING = phrase(f".*(?:{DAY}|{TIME}|{EVENT})(?:完了|[之以]?后|[的了])?")
_ON_ITS_CARD = ("place", "topic", "lecturer", "chair", "note")
_OF_REMINDING = phrase("不用提醒|已经提醒|没有重复|没有发：")
_ASKS_US = phrase("(?:[吗呢没么？]|没有|了吧)[啊呀。]*$")
_PUNCTUATION = phrase("[，。；：！？、~… \n]|同志")


Marked = Callable[[str], Said]


def to_be_told(said: Said) -> ForOthers | None:
    """Of somebody who looks after others, where he wants nothing but that they hear it."""
    if not (said.speaker.offices or may_oversee(said)) or not MAY_TELL_OTHERS.search(said.words):
        return None
    if _NEEDS_MORE_CARE.search(said.words) or _ASKS_US.search(said.words) or forwarded(said.source):
        return None
    told = for_others(said)
    if told is None or len(told.words) < (ENOUGH if told.circles and told.how == "tells" else ENOUGH + 2):
        return None
    return None if told.how == "asks" and said.in_its_mood().asks else told


def without_a_card(told: ForOthers, speaker: Person, shown: str, *, is_at_a_loss: bool) -> list[Reading]:
    """The notice, where the usual answer sends nothing. That gives way to a plain order, unless it says why nobody is reminded."""
    is_plain = told.how != "asks" and not _OF_REMINDING.search(shown.partition("“")[0])
    return _in_his_words(told, _whom(told, speaker)) if is_plain or is_at_a_loss else []


def instead_of(shown: Sequence[Reading], told: ForOthers, speaker: Person, marked: Marked) -> list[Reading]:
    """What is to stand on the card; nothing where all of it is there, or it is a matter of the speaker's own."""
    if not ANNOUNCED.isdisjoint(one.intent for one in shown):
        return _with_a_note(told, shown, marked)
    if any(WORDS in one.slots for one in shown):
        return [] if shown[1:] else _with_all_its_words(told, shown[0])
    return [] if _is_ours_to_say(told, shown, marked) else _in_his_words(told, _whom(told, speaker))


def _whom(told: ForOthers, speaker: Person) -> list[Values]:
    """Where an order names nobody: those whom he looks after."""
    if told.circles != [] or told.how != "tells":
        return told.circles or []
    if speaker.offices == {Office.GROUP_LEADER}:
        return [{TO: "group", "group": speaker.group}]
    return [{} if speaker.roles else {TO: ALL}]


def _in_his_words(told: ForOthers, circles: list[Values], notice: Slots | None = None) -> list[Reading]:
    """What else the `notice` on the card has, such as its hour, stays."""
    if not circles or not told.words:
        return []
    by_name, slots = _are_named(circles), notice or {}
    words = to_him(told.words) if by_name else without_numbers(told.words)
    spared = [] if by_name else [*dict.fromkeys((*slots.get(BUT, ()), *told.spared))]
    return [Reading(Intent.NOTIFY, to_these({**slots, WORDS: words}, circles, spared))]


def _with_all_its_words(told: ForOthers, notice: Reading) -> list[Reading]:
    """What he says of himself is not put back where the weights have taken it for an aside."""
    read, circles = _bare(notice.slots[WORDS]), circles_of(notice.slots)
    are_ours = read[-A_POINT:] not in _bare("".join([*told.clauses, *told.for_us]))
    if are_ours or SEND_AT in notice.slots or (told.how == "asks" and told.circles != circles):
        return []
    gone = [one for one in told.clauses if _bare(one)[-A_POINT:] not in read]
    stay_out = [
        one for one in gone if is_personal(one) or any(name in one for name in notice.slots.get(BUT, ()))
    ]
    lacks = any(one not in stay_out and len(_bare(one)) >= ENOUGH for one in gone)
    has_too_much = any(
        _bare(one)[-2 * A_POINT :] in read for one in told.for_us if len(_bare(one)) >= A_POINT
    )
    are_several = any(one.get(TO) in _OF_HIS_BRANCH for one in told.circles or ())
    if not (lacks or has_too_much or (are_several and _are_named(circles))):
        return []
    told = replace(told, clauses=[one for one in told.clauses if one not in stay_out])
    return _in_his_words(told, told.circles or circles, notice.slots)


def _are_named(circles: list[Values] | None) -> bool:
    return all(one.get(TO) == PASSED_ON for one in circles or ())


def _with_a_note(told: ForOthers, shown: Sequence[Reading], marked: Marked) -> list[Reading]:
    """Of a meeting that is planned, moved or called off: those who are expected hear it, with what our words leave out."""
    changes = [one for one in shown if one.intent in ANNOUNCED]
    are_expected = all(one.get(TO) in _OF_HIS_BRANCH for one in told.circles or ())
    if told.spared or not are_expected or len(changes) < len(shown):
        return []
    note = _bare(changes[0].slots.get("note", ""))
    clauses = [_behind_its_hour(one, changes[0], marked) for one in told.clauses]
    lost = [one for one in clauses if not is_personal(one) and _is_lost(one, changes, marked)]
    if not lost and (told.how == "asks" or all(one.slots.get("notify") for one in shown)):
        return []
    kept = [one for one in clauses if one in lost or (note and _bare(one)[-A_POINT:] in note)]
    more = {"note": without_numbers(replace(told, clauses=kept).words)} if lost else {}
    return [Reading(one.intent, {**one.slots, "notify": True, **more}) for one in changes]


def _behind_its_hour(clause: str, meeting: Reading, marked: Marked) -> str:
    """A note never tells when the meeting is: that would stay in it when the card is put right."""
    said = marked(clause)
    is_its_hour = any(one.at == meeting.slots.get("time") for one in said.values(TIME))
    if not is_its_hour and not (said.event() and re.search(f"{DAY}|{TIME}", said.text)):
        return clause
    rest = said.marks.plain(_UP_TO_THE_MEETING.sub("", said.text))
    for value in filter(None, (meeting.slots.get(name) for name in ("place", "topic"))):
        rest = rest.rpartition(value)[2]
    return rest


def _bare(words: str) -> str:
    return _PUNCTUATION.sub("", words)


def _is_lost(clause: str, readings: Sequence[Reading], marked: Marked) -> bool:
    """More is said in it than our own message would tell: of a meeting its day, place and topic."""
    values = (
        part for one in readings for name in _ON_ITS_CARD for part in one.slots.get(name, "").split("，")
    )
    for value in filter(None, values):
        clause = "" if clause.strip("，。《》") in value else clause.replace(value, "")
    words = marked(clause)
    if readings[0].intent not in ANNOUNCED:
        return left_over(words) >= A_WORD or words.has(_IS_ELSEWHERE)
    return left_over(words.part(_OF_THE_MEETING.sub("", _bare(words.text)))) >= A_POINT


def _is_ours_to_say(told: ForOthers, shown: Sequence[Reading], marked: Marked) -> bool:
    """A deed of his, or a reminder of ours that says all he does."""
    intents = {one.intent for one in shown}
    if intents != {Intent.NOTIFY}:
        is_his = _are_named(told.circles) or HIS_OWN_DEED.search(told.words) is not None
        return is_his or told.how != "tells" or Intent.NOTIFY in intents
    if shown[0].slots.get("what") == "remind_me" or (told.how != "tells" and OUR_MATTERS.search(told.words)):
        return True
    is_noted = told.how == "asks" and "note" in shown[0].slots
    return is_noted or not any(_is_lost(one, shown, marked) for one in told.clauses)
