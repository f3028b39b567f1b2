"""What a message is to what waits: as it is weighed, unless laying it over the card or reading it alone shows otherwise."""

import re

from bot.domain.activity import Event
from bot.language.cards.card_changes import by_number, only_new_values, with_changes, yes_but
from bot.language.cards.card_matters import is_another_meeting
from bot.language.cards.choosing import wanted
from bot.language.cards.in_its_word import is_to_be_said_anew, leaves_it_to_us, turns_it_down
from bot.language.cards.no_yes import holds_back, is_no_yes
from bot.language.cards.plain_answers import plainly, wants_time
from bot.language.cards.plain_yes import is_a_plain_yes, only_orders_it
from bot.language.cards.reservations import tells_what_lacks
from bot.language.cards.settling import settles
from bot.language.choice.may_i import gives_an_order
from bot.language.choice.offering import SAY_YES, only_asks
from bot.language.intents import WRITES, Intent, Settles, Understanding, Waiting
from bot.language.marking.cues import Cue
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, PART, PERIOD, TIME
from bot.language.marking.mood import denies
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.weighed.not_done import is_denied
from bot.language.weighed.talk import is_polite
from bot.language.weighed.which import facts_of


def what_it_is(text: str, said: Said, whole: Said, alone: Understanding, waiting: Waiting) -> Settles:
    """`whole` is `said` in its mood; `alone` what it would be if nothing waited."""
    if is_another_meeting(said, alone, waiting) or _is_another_fault(said, alone, waiting):
        return Settles.NEW
    if _is_to_be_put_off(alone, waiting) or _was_anothers_talk(alone, waiting):
        return Settles.NEW
    if "branch" in wanted(waiting.question) and (_ONLY_BRANCHES.fullmatch(said.text) or by_number(said)[1:]):
        return Settles.ANSWER
    if _is_still_the_colleagues(said, alone, waiting):
        return Settles.ANSWER
    if _only_tells_which(said, waiting) or (waiting.fills == "note" and said.words.startswith("因为")):
        return Settles.ANSWER
    if _is_turned_down(whole, waiting) or is_to_be_said_anew(said, waiting):
        return Settles.CANCEL
    how = plainly(settles(text, said, alone, waiting), said, waiting)
    if waiting.fills == WORDS and how is not Settles.CANCEL:
        return _to_be_passed_on(said, alone)
    match how:
        case Settles.NEW | Settles.ASIDE | Settles.AMEND if _is_no_after_all(
            how, said, whole, alone, waiting
        ):
            return Settles.CANCEL
        case Settles.CONFIRM | Settles.ASIDE if _urges_something_else(alone, waiting):
            return Settles.NEW
        case Settles.NEW | Settles.ASIDE | Settles.AMEND | Settles.CONFIRM if leaves_it_to_us(said, waiting):
            return Settles.CONFIRM
        case Settles.ASIDE if _begins_with_a_value(whole, waiting):
            return Settles.AMEND
        case Settles.NEW | Settles.ASIDE if _insists(whole, alone, waiting) or only_orders_it(whole, waiting):
            return Settles.CONFIRM
        case Settles.NEW | Settles.ASIDE if wants_time(said):
            return Settles.ASIDE
        case Settles.NEW if waiting.fills and not _stands_alone(said, alone):
            return Settles.ANSWER
        case Settles.ASIDE | Settles.CONFIRM if only_new_values(whole, waiting):
            return Settles.AMEND
        case Settles.CONFIRM if waiting.name_into and not waiting.choices:
            return Settles.ANSWER  # and no name: it is asked once more
        case Settles.CONFIRM if is_no_yes(said.words) or holds_back(said.words, waiting):
            return Settles.ASIDE
        case Settles.CONFIRM if yes_but(said, waiting) or _to_be_logged_otherwise(said, waiting):
            return Settles.AMEND
        case Settles.CONFIRM if not is_a_plain_yes(said, waiting):
            return _instead_of_a_yes(said, waiting)
        case Settles.AMEND if _asks_after_somebody(whole, alone, waiting):
            return Settles.NEW
        case Settles.AMEND if _only_mentions(said, alone, waiting):
            return Settles.ASIDE
        case Settles.ANSWER if _only_drops_a_day(said, waiting):
            return Settles.ASIDE
        case Settles.ANSWER if _says_it_again(said, alone, waiting):
            return Settles.NEW
        case Settles.ASIDE if only_asks(alone) and "addressed" not in facts_of(said):
            return Settles.NEW
    return how


_ONLY_WHICH = phrase(f"(?:{DAY}|{PERIOD}|{PART}|{EVENT}|[就是的那这个次场回期啊呀哈噻嘛，。 ])+")


def _only_tells_which(said: Said, waiting: Waiting) -> bool:
    """明天下午学习 announces one; asked which he means, he only names it."""
    asked = waiting.readings[0]
    is_asked = asked.intent in _OF_HIS_OWN and "date" in wanted(waiting.question)
    is_asked = is_asked and said.event_code() in (None, Event.FRIDAY_STUDY)
    return is_asked and said.names_a_day() and _ONLY_WHICH.fullmatch(said.text) is not None


def _is_still_the_colleagues(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """帮张明请假 — 哪一天？ — 明天学习请假: alone it would be his own."""
    asked, told = waiting.readings[0], alone.readings[0]
    is_of_leave = asked.intent is told.intent is Intent.LEAVE and "date" in wanted(waiting.question)
    names_nobody = "name" not in told.slots and not said.says(Cue.SPEAKER)
    return is_of_leave and "name" in asked.slots and names_nobody and alone.asked is None


def _urges_something_else(alone: Understanding, waiting: Waiting) -> bool:
    """提醒老周批假, while other words for him wait: those are not sent in its place."""
    new, card = alone.readings[0], waiting.readings[0]
    is_a_duty = new.intent is Intent.NOTIFY and new.slots.get("what") not in (None, "event")
    return is_a_duty and WORDS in card.slots and WORDS not in new.slots and not waiting.question


def _is_no_after_all(how: Settles, said: Said, whole: Said, alone: Understanding, waiting: Waiting) -> bool:
    """Not where the words are a matter of their own, or change the card."""
    if not turns_it_down(whole, waiting):
        return False
    if how is Settles.AMEND:
        return with_changes(how, said.aside(), waiting).readings == waiting.readings
    return how is Settles.ASIDE or alone.readings[0].intent in (Intent.OTHER, Intent.AMEND, Intent.REVOKE)


def _instead_of_a_yes(said: Said, waiting: Waiting) -> Settles:
    if turns_it_down(said, waiting):
        return Settles.CANCEL
    changes = with_changes(Settles.AMEND, said.aside(), waiting).readings != waiting.readings
    return Settles.AMEND if changes and not waiting.question else Settles.ASIDE


_HOLD_ON = phrase("(?:(?:等[等下一]+|慢着|哎呀?|[啊哦]不?|不对)[，。！ ]+)*(?P<first>[^，。！ ]+)")


def _begins_with_a_value(said: Said, waiting: Waiting) -> bool:
    """等下 2.5h 中间吃饭去了: the rest says why."""
    found = _HOLD_ON.match(said.text)
    if found is None or not only_new_values(said.part(found["first"]), waiting):
        return False
    names_an_hour = re.search(TIME, found["first"]) is not None and not said.puts_a_question
    return found.start("first") > 0 or (
        names_an_hour and waiting.readings[0].slots.get("what") == "remind_me"
    )


_OBJECTS = phrase("[不没别错改换漏少多加写记算咋怎应]|其实|还有")
_REPORTS = frozenset({Intent.LOG_MEETING, Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.LOG_TALK})


def _asks_after_somebody(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """党建国也请假了？ does not make him one of those who are told."""
    is_a_notice = any(one.intent is Intent.NOTIFY for one in waiting.readings)
    of_him = [(one.intent, "name" in one.slots) for one in alone.readings] == [(Intent.QUERY_MISSING, True)]
    return is_a_notice and of_him and said.words.endswith(("？", "吗"))


def _only_mentions(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """明天放假咯: talk that objects to nothing, and names a day or an hour that the card cannot take."""
    talk = [one.intent for one in alone.readings] == [Intent.OTHER] and not _OBJECTS.search(said.words)
    if not talk or not re.search(f"{DAY}|{TIME}", said.text) or len(_ELSE.findall(said.text)) < FEW_WORDS:
        return False
    now = with_changes(Settles.AMEND, said.aside(), waiting).readings
    to_come = any(one.intent in _REPORTS and one.slots.get("date", "") > str(said.today) for one in now)
    return to_come or (now == waiting.readings and not said.names_a_day() and "time" not in now[0].slots)


_OF_HIS_OWN = frozenset(
    {Intent.CHECK_IN, Intent.LEAVE, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.REVOKE, Intent.CONFIRM}
)


_TO_HIM = phrase("你?就?[跟和给][他她][说讲][，：]")


def _to_be_passed_on(said: Said, alone: Understanding) -> Settles:
    """Asked what somebody is to be told, any words are those; but not a deed of his own, or a question that has an answer."""
    if is_polite(said.words) or wants_time(said):
        return Settles.ASIDE
    his_own = alone.asked is None and any(one.intent in _OF_HIS_OWN for one in alone.readings)
    names_him = said.says(Cue.TELL_HIM) and not _TO_HIM.match(said.words)
    return Settles.NEW if his_own or names_him or (said.asks and only_asks(alone)) else Settles.ANSWER


def _to_be_logged_otherwise(said: Said, waiting: Waiting) -> bool:
    """登记刘玲践诺，11月20号完成的: who says the matter anew, with another day, has not agreed to the card."""
    if waiting.question or not said.words.startswith("登记") or not said.names_a_day():
        return False
    return with_changes(Settles.AMEND, said.aside(), waiting).readings != waiting.readings


_ONLY_BRANCHES = phrase(f"(?:就?是)?(?:{BRANCH}[、，和跟 ]?)+[啊。]*")
_PUTS_RIGHT = phrase("不对|不是|错了|应该|改[成为]|写成")


def _is_another_fault(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """Another branch and another fault: nothing of the card is left to be corrected."""
    (new, *_), shown = alone.readings, waiting.readings
    if waiting.question or any(one.intent is not Intent.ADD_FINDING for one in (new, *shown)):
        return False
    text, branch = new.slots.get("text", ""), new.slots.get("branch")
    known = any(one.slots.get("branch") in (None, branch) or one.slots.get("text") == text for one in shown)
    return bool(branch) and len(text) >= MANY_WORDS and not known and not _PUTS_RIGHT.search(said.words)


def _is_to_be_put_off(alone: Understanding, waiting: Waiting) -> bool:
    """3号给他放到1月8号: a later term is never the number of another problem to be closed."""
    closes = waiting.readings[0].intent is Intent.VERIFY_ITEM
    return closes and any(one.intent is Intent.EXTEND_ITEM and "until" in one.slots for one in alone.readings)


_SETS_IT = phrase(f"[定开搞办学就吧改放排好行议]|上课|{EVENT}|{TIME}|{PART}|[室厅楼]|可以|合适")
_ELSE = phrase("[\u4e00-\u9fff]")
FEW_WORDS, MANY_WORDS = 3, 7


def _only_drops_a_day(said: Said, waiting: Waiting) -> bool:
    """15号是我闺女生日，我想想: asked when a meeting is to be, he speaks of something else that has a day."""
    (plan, *_), text = waiting.readings, said.text
    if plan.intent is not Intent.PLAN_MEETING or "date" in plan.slots or said.first(DAY) is None:
        return False
    return len(_ELSE.findall(text)) >= MANY_WORDS and not _SETS_IT.search(text)


_NO_LEAVE_AT_ALL = phrase("我?(?:又|并)?(?:没有?|不是)(?:要|想|说要?)?请假[啦啊呀，。！ ]")


def _is_turned_down(said: Said, waiting: Waiting) -> bool:
    """不不，别撤回: a no to taking back, whatever follows."""
    meant = waiting.readings[0].intent
    if said.words.rstrip("。") == "取消" and not waiting.question:
        return True  # the word that every card asks for
    never_asked = meant is Intent.LEAVE and waiting.question and _NO_LEAVE_AT_ALL.match(said.words)
    return bool(never_asked) or (meant is Intent.REVOKE and is_denied(said, Intent.REVOKE))


_SAID_BEFORE = phrase("刚才?(?:不是|都|就)?[说讲]")


def _insists(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """刚才说的那个自学你给我登记上吧: asked whether he means it, he says it again."""
    offers = [choice.readings for choice in waiting.choices if choice.readings]
    if not (waiting.question.endswith(SAY_YES) or len(offers) == 1) or not _SAID_BEFORE.search(said.words):
        return False
    meant = (offers[0] if offers else waiting.readings)[0].intent
    again = [one.intent for one in alone.readings] == [meant] or gives_an_order(said)
    return again and not ANY_MARK.search(said.text.replace(_studied(said), "")) and not denies(said.words)


def _studied(said: Said) -> str:
    return "".join(re.findall(EVENT, said.text))


def _stands_alone(said: Said, alone: Understanding) -> bool:
    """Not 要补签到表, where a reason was asked for."""
    named = ANY_MARK.search(said.text) is not None or len(said.words) < 4
    if tells_what_lacks(said.words):
        return False
    return alone.asked is None and (named or all(one.intent not in WRITES for one in alone.readings))


def _says_it_again(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """今天的学习我看完了，两小时, where it was asked which study was made up for: the whole matter, and more than an answer."""
    if alone.asked is not None or [one.intent for one in alone.readings] != [
        one.intent for one in waiting.readings
    ]:
        return False
    answered = with_changes(Settles.ANSWER, said.aside(), waiting).readings
    if any("date" in one.slots for one in waiting.readings) and not said.names_a_day():
        return False  # on its own it would be of today
    whole = all(
        set(before.slots) <= set(now.slots)
        for before, now in zip(waiting.readings, alone.readings, strict=True)
    )
    return whole and answered != alone.readings


def _was_anothers_talk(alone: Understanding, waiting: Waiting) -> bool:
    """赵磊找郑一帆谈的: the same names as on the card, and no yes to it."""
    told, shown = alone.readings[0], waiting.readings[0]
    return told.intent is shown.intent is Intent.LOG_TALK and "by" in told.slots and "by" not in shown.slots
