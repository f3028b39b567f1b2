"""四点要听证，五点半再叫我; 下午那个删了: a reminder that is on its card or has been set is moved, reworded or dropped."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from bot.language.context.his_reminders import moment, which
from bot.language.context.his_reminders.in_one_message import OwnReminder
from bot.language.context.his_reminders.moment import WHEN
from bot.language.exactly.reminding import REMIND_ME, note_of
from bot.language.marking.marks import EVENT, ITEM
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 70
SPEAKS_OF_ONE = phrase("提醒|闹钟|[叫喊]我")
MAY_CHANGE_ONE = phrase(
    "[那这一两俩][个条]|[点号天早晚周:]|礼拜|星期|[改换挪删撤]|小时|分钟|取消|去掉|不[要用必]|算了|当我|作[废罢]"
)
_IT = "(?:的?[那这]一?[个条件]事?儿?|的|[一两俩][个条])(?:提醒|闹钟)?|的?(?:提醒|闹钟)(?!我)"
_POINTS = phrase(
    f"(?:对了|那就|还有|请|麻烦|[帮给]我|把)*(?P<which>.{{0,12}}?(?:{_IT}))(?!{_IT})(?P<rest>.*)"
)
_DROPS = phrase(
    "(?:[就也都先请你]|可以|[帮给][我俺]|直接|把它|算了)*"
    "(?:删[掉除]?|取?消|当我没说|撤[掉销]?|去[掉了]|关[掉闭]?|作[废罢]|[抹划]掉?|拉倒|算|没必要|用不着|不[要用]|(?P<no_more>(?:不[要用必消需劳]|无需|别|甭|莫)[你您]?再?(?:提醒|叫|喊)[我俺]?)|不用管|(?:别|不[必用])留)[了啦吧哈啊呗叭咯哦]*"
)
_KEEPS_ONLY = phrase("只(?:保?留|要)下?(?P<which>.{2,12})")
_STAYS = phrase("(?:照旧|不[动变]|别动|留着|保留|不用[改动])[啊哈吧]?$")
_IN_OTHER_WORDS = phrase(
    f"(?:(?:事情?|事儿|内容|事项)[改换][成为]|点?儿?[改换][成为]?{REMIND_ME}(?!{WHEN})|.{{0,8}}(?:就写|内容写上?))(?P<note>.{{2,}})"
)
_IN_ITS_PLACE = phrase(
    f"你?(?:[换改][成为到](?=(?P<it>.)))?(?P<when>{WHEN}+)(?(it)(?:{REMIND_ME})?|{REMIND_ME})(?P<note>.{{2,}})"
)
_WANTS_ANOTHER = phrase(f"(?<!会){REMIND_ME}|以后|[都再]别|所有|天天|烦")
_REPLACES = phrase("换|改[成为]")
_IS_OF_OURS = phrase(f"{EVENT}|{ITEM}|^会|的会|假|签到|整改|问题|登记(?![表簿])|通知|转告")
_ASKS = phrase("几点|哪|什么|啥时|怎么|[了过][吗没]|有没有|是不是|还[有在]吗")
_IS_A_DEED = phrase("另外|顺便|自学|补完了|谈了|请个?假|销假|签个?到|转告|(?<![到的])通知|告诉")


class ReminderChange(NamedTuple):
    """The places of those that are meant; what stands `instead` of the one, nothing where they are dropped.

    No place: he wants one dropped, and calls it as none of them is called.
    """

    places: list[int]
    instead: OwnReminder | None


def changed(said: Said, standing: Sequence[OwnReminder], *, is_in_hand: bool) -> ReminderChange | None:
    """The last of them `is_in_hand` where it has just been shown. Else he must say which, or that it is a reminder."""
    is_said = SPEAKS_OF_ONE.search(said.words) is not None
    each = [one for one in moment.clauses(said) if not _STAYS.search(one) or _POINTS.match(one) is None]
    if len(said.words) > LONGEST or _ASKS.search(said.words) or _IS_A_DEED.search(said.words):
        return None
    if kept := next(filter(None, map(_KEEPS_ONLY.fullmatch, each)), None):
        stay = which.called(said.part(kept["which"]), "", standing) if is_in_hand else None
        gone = [one for one in range(len(standing)) if stay and one not in stay]
        return ReminderChange(gone, None) if gone else None
    places, rest, is_by_its_words = _those_meant(said, each, standing)
    if places is None and (is_in_hand or (is_said and len(standing) == 1 and rest != each)):
        places = [len(standing) - 1]
    if places is None or not (is_in_hand or is_said or is_by_its_words):
        return None
    if not is_said and said.has(_IS_OF_OURS) and not (is_in_hand and is_by_its_words):
        return None
    is_dropped = any(map(_DROPS.fullmatch, rest))
    if not places:
        return ReminderChange([], None) if is_dropped and len(standing) > 1 else None
    instead = _instead(said, rest, standing[places[0]], is_named=rest != each, is_dropped=is_dropped)
    if instead is not None:
        return (
            ReminderChange(places, instead) if len(places) == 1 and instead != standing[places[0]] else None
        )
    is_all = not any(_WANTS_ANOTHER.search(one) for one in rest if not _DROPS.fullmatch(one))
    is_of_it = rest != each or any(
        one["no_more"] or "当我" in one[0] for one in map(_DROPS.fullmatch, rest) if one
    )
    return ReminderChange(places, None) if is_dropped and is_all and is_of_it else None


def _those_meant(
    said: Said, each: list[str], standing: Sequence[OwnReminder]
) -> tuple[list[int] | None, list[str], bool]:
    """Their places, the clauses without the words that point at them, and whether those are words of its own."""
    for at, clause in enumerate(each):
        found = _POINTS.fullmatch(clause)
        if found is None or moment.only_when(said, clause) or moment.stays(clause):
            continue
        is_done_to_it = _DROPS.fullmatch(found["rest"]) or moment.only_when(said, found["rest"])
        if not (is_done_to_it or re.search("[那这][个条]", found["which"])):
            continue
        words = said.part(found["which"] + ("都" if found["rest"].startswith("都") else ""))
        places = which.called(words, said.marks.plain("，".join(each[:at])), standing)
        notes = [standing[one].note for one in places or ()]
        is_own = any(words.words[n : n + 2] in one for one in notes for n in range(len(words.words) - 1))
        return places, [*each[:at], found["rest"], *each[at + 1 :]], is_own
    return None, each, False


def _instead(
    said: Said, each: Sequence[str], was: OwnReminder, *, is_named: bool, is_dropped: bool
) -> OwnReminder | None:
    now, has_objected = was, is_named
    for clause in each:
        if when := moment.only_when(said, clause):
            if not (has_objected or when.is_rather) or moment.wants_one_more(list(each)):
                return None
            now = now._replace(at=when.instead_of(now.at))
        elif words := _IN_OTHER_WORDS.fullmatch(clause):
            now = now._replace(note=note_of(said.part(words["note"])) or now.note)
        elif other := _IN_ITS_PLACE.fullmatch(clause):
            if not (is_named and (is_dropped or _REPLACES.search(said.words))):
                return None
            at = moment.OnlyWhen(None, said.aside().part(other["when"])).instead_of(was.at)
            note = note_of(said.part(other["note"]))
            now = OwnReminder(at, was.note if note in was.note else note)
        else:
            has_objected = has_objected or moment.objects(clause)
    return None if now == was else now
