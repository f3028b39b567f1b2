"""A message is read once more, without what does not stand in it. That reading counts only where it is what was to be expected."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.language.choice import twice
from bot.language.choice.offering import CARDS, shall_i
from bot.language.choice.still_to_do import GIVEN_UP, NOT_YET
from bot.language.intents import WRITES, Asked, Intent, Reading, Understanding
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE, TAKES_BACK
from bot.language.phrase import phrase
from bot.language.pruning.background import (
    without_what_is_lacking,
    without_what_is_recalled,
    without_who_is_away,
)
from bot.language.pruning.disowned import is_a_colleagues, is_disowned, is_given_up
from bot.language.pruning.idle_values import is_left_idle
from bot.language.pruning.lead_in import without_its_lead_in
from bot.language.pruning.left_aside import (
    A_PERSON,
    TOLD_APART_BY,
    TOLD_BY_ITS_NUMBER,
    one_by_name,
    still_of_them,
    without_those_only_looked_at,
    without_what_is_left_aside,
)
from bot.language.pruning.not_this_time import as_it_is_now
from bot.language.pruning.occasion import without_its_story, without_what_it_is_for
from bot.language.pruning.of_one_meeting import of_one_meeting
from bot.language.pruning.one_by_one import STEPS, each_by_its_own_words
from bot.language.pruning.only_mentioned import OF_DEEDS, Mentioned, only_agrees, only_mentioned
from bot.language.pruning.outlook import without_its_outlook
from bot.language.pruning.roll_call import but_one_of_them, each_by_name
from bot.language.pruning.second_thoughts import decided_anew, on_second_thoughts
from bot.language.pruning.slips import mended, topic_instead
from bot.language.weighed.deeds import DEEDS
from bot.language.weighed.rivals import all_named, is_in

SHORTEST, LONGEST, OF_SEVERAL_LINES = 9, 120, 36
"""A longer message is a document."""
Read = Callable[[str], Understanding]
_IN_WORDS = ("topic", "place", "text", "note")
_MAY_BE_PUT_OFF = WRITES - {Intent.LEAVE, Intent.EXTEND_ITEM, Intent.PLAN_ITEM, Intent.MUTE}
"""…，改周四 tells what is put off."""
_NAME_WHAT_IS_FALSE = frozenset(
    {
        Intent.REVOKE,
        Intent.AMEND,
        Intent.ADD_FINDING,
        Intent.CANCEL_ITEM,
        Intent.OBJECT_ITEM,
        Intent.RETURN_ITEM,
        Intent.REFUSE,
    }
)
"""…是瞎编的，退回"""
_ARE_NO_DEEDS = frozenset({Intent.REVOKE, Intent.MUTE, Intent.UNMUTE})
NOT_HIS_STUDY, MENTIONED = "not his study", "mentioned"
_ONLY_MENTIONED = {
    Mentioned.AT_ALL: {"kind": MENTIONED},
    Mentioned.IN_A_QUESTION: {},
    Mentioned.FOR_LATER: {"kind": NOT_YET},
    Mentioned.AS_NOT_COUNTING: {"kind": GIVEN_UP},
}
_SOMETHING_FOLLOWS = phrase(f"[{PAUSE}].|[不错误]|算了|等[等下会]|慢|.这[回次]")
_THE_OPPOSITE = {Intent.REFUSE: Intent.APPROVE, Intent.RETURN_ITEM: Intent.VERIFY_ITEM}
_WHICH_RECORD = phrase("[撤删]|那[条个]")
"""…撤销，我记混了，我去的是3号那次 tells why."""


def what_stands(said: Said, as_said: Understanding, read: Read) -> Understanding:
    """`as_said`: how all of its words are read."""
    deeds = _intents(as_said) & WRITES
    if Intent.LOG_STUDY in deeds and is_a_colleagues(said):
        return Understanding((Reading(Intent.OTHER, {"kind": NOT_HIS_STUDY}),))
    if any(is_disowned(said, one, in_doubt=as_said.asked is not None) for one in deeds - _NAME_WHAT_IS_FALSE):
        return Understanding((Reading(Intent.OTHER),))
    if len(as_said.readings) == 1 and deeds - CARDS - _ARE_NO_DEEDS and is_given_up(said):
        return Understanding((Reading(Intent.OTHER, {"kind": GIVEN_UP}),))
    if len(as_said.readings) == 1 and deeds & OF_DEEDS and (how := only_mentioned(said, as_said.readings[0])):
        return Understanding((Reading(Intent.OTHER, _ONLY_MENTIONED[how]),))
    if _intents(as_said) <= {Intent.APPROVE, Intent.OTHER} and only_agrees(said):
        return Understanding((Reading(Intent.OTHER, {"kind": MENTIONED}),))
    anew = on_second_thoughts(said.source, read)
    if not _SOMETHING_FOLLOWS.search(said.text) or not SHORTEST <= len(said.words) <= (
        OF_SEVERAL_LINES if "\n" in said.words else LONGEST
    ):
        return anew or each_by_its_own_words(said, as_said, read) or as_said
    tells_its_day = said.first(PERIOD) is not None and said.has_a_framed_day()  # 10月谈过，是12号
    return (
        (None if tells_its_day else _put_right(said, anew or as_said, read))
        or anew
        or decided_anew(said, read)
        or _with_another_topic(said, as_said)
        or as_it_is_now(said, as_said, read)
        or _for_what_it_asks(said, as_said, read)
        or _without_its_outlook(said, as_said, read)
        or of_one_meeting(said, as_said, read)
        or _only_asked(said, as_said, read)
        or _without_its_occasion(said, as_said, read)
        or _without_its_story(said, as_said, read)
        or _as_they_are_told_apart(said, as_said, read)
        or each_by_its_own_words(said, as_said, read)
        or _for_its_own_sake(said, as_said, read)
        or _of_the_others(said, as_said, read)
        or _with_the_idle_value(said, as_said, read)
        or _unless_taken_back(said, as_said)
    )


def _intents(read: Understanding) -> set[Intent]:
    return {one.intent for one in read.readings}


def _tells_less(anew: Understanding, as_said: Understanding) -> bool:
    """All that it holds was read anyway, and more."""
    pairs = zip(anew.readings, as_said.readings, strict=False)
    each = [
        [{(one.intent, k, str(v)) for k, v in one.slots.items() if k not in _IN_WORDS} for one in pair]
        for pair in pairs
    ]
    are_alike = [one.intent for one in anew.readings] == [one.intent for one in as_said.readings]
    holds_no_more = are_alike and all(new <= old for new, old in each)
    return holds_no_more and any(new < old for new, old in each)


def _takes_it_up_again(anew: Reading, before: Reading, as_said: Reading) -> bool:
    """Of two slips one is mended, where the weights had seen the other."""
    hard = {name: value for name, value in before.slots.items() if name not in _IN_WORDS}
    return any(
        anew.slots.get(name) == value != as_said.slots.get(name, value) for name, value in hard.items()
    )


def _put_right(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """It was a whole matter before he turned, and remains that matter: 明天的支委会，改周五 is moved."""
    found = mended(said)
    if found is None or len(found.words) >= len(said.words):
        return None
    before, anew = read(found.before).readings[0], read(found.words)
    matter, first = _intents(anew), anew.readings[0]
    if Intent.OTHER in matter or first.intent not in twice.alike(before.intent):
        return None
    if as_said.asked is None and (
        anew.asked is not None
        or not matter <= {one for intent in _intents(as_said) for one in twice.alike(intent)}
        or _tells_less(anew, as_said)
        or (len(as_said.readings) == 1 and _takes_it_up_again(first, before, as_said.readings[0]))
    ):
        return None
    last = CLAUSE.findall(found.behind)[-1:] if first.intent in _THE_OPPOSITE else []
    if any(_intents(read(one)) == {_THE_OPPOSITE[first.intent]} for one in last):
        return None  # 张明的不批，日期填反了，李婧的同意
    if first.intent is Intent.REVOKE and not _WHICH_RECORD.search(found.behind):
        return None
    is_put_off = not matter.isdisjoint(_MAY_BE_PUT_OFF) and "改" in found.behind
    is_the_same = matter == _intents(as_said) and not is_put_off
    return (
        replace(anew, stands=anew.stands or found.words, turned=True)
        if found.is_told or is_the_same
        else None
    )


def _with_the_idle_value(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """Where it cannot be put in the place of the first, it is asked."""
    matter = _intents(as_said)
    if not matter <= WRITES - CARDS or not is_left_idle(said, as_said.readings):
        return None
    found = mended(said, anyhow=True)
    anew = read(found.words) if found is not None and len(found.words) < len(said.words) else None
    if found and anew and anew.asked is None and _intents(anew) == matter and not _tells_less(anew, as_said):
        return replace(anew, stands=anew.stands or found.words, turned=True)
    if as_said.asked is not None:
        return None
    return replace(as_said, asked=Asked(shall_i(as_said.readings[0])), stands=said.words, turned=True)


def _as_they_are_told_apart(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    words = but_one_of_them(said) or each_by_name(said)
    anew = read(words) if words else None
    if not words or anew is None or not _intents(anew) <= STEPS or anew.readings == as_said.readings:
        return None
    return replace(anew, stands=anew.stands or words, turned=True)


def _for_its_own_sake(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """It remains the matter that it was, and has nothing of what led up to it."""
    words = without_its_lead_in(said)
    anew = read(words) if words else None
    if not words or anew is None or anew.asked is not None or _tells_less(anew, as_said):
        return None
    matter, before = _intents(anew), _intents(as_said)
    is_the_same = matter <= CARDS if before == {Intent.OTHER} else matter == before
    return replace(anew, stands=anew.stands or words) if is_the_same else None


def _with_another_topic(said: Said, as_said: Understanding) -> Understanding | None:
    first, *others = as_said.readings
    is_a_study = first.intent in (Intent.LOG_STUDY, Intent.MAKE_UP) and not others and "topic" in first.slots
    topic = topic_instead(said, first.slots["topic"]) if is_a_study else None
    if topic is None:
        return None
    return replace(
        as_said,
        readings=(Reading(first.intent, {**first.slots, "topic": topic.strip("《》")}),),
        stands=said.words,
        turned=True,
    )


def _only_asked(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """A question that hangs on what is recalled keeps it, unless that would be entered again."""
    found = without_what_is_recalled(said, is_no_deed=not _intents(as_said) & WRITES)
    if found is None or not (found[1] or _intents(as_said) & WRITES):
        return None
    anew = read(found[0])
    is_a_question = anew.readings[-1].intent not in WRITES | {Intent.OTHER, Intent.CONFIRM, Intent.CANCEL}
    return replace(anew, stands=anew.stands or found[0]) if is_a_question and anew.asked is None else None


def _without_its_occasion(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """It remains the question or the plan that it was."""
    matter = _intents(as_said)
    if matter == {Intent.PLAN_MEETING}:
        rest = without_what_is_lacking(said)
        words = rest.words if rest is not said else None
    else:
        words = without_who_is_away(said) if matter == {Intent.QUERY_MISSING} else None
    anew = read(words) if words else None
    is_the_same = anew is not None and _intents(anew) == matter and anew.asked is None
    return replace(anew, stands=anew.stands or words) if anew and words and is_the_same else None


_OF_A_TIME = frozenset({Intent.QUERY_OWN, Intent.QUERY_CALENDAR, Intent.QUERY_MATERIAL})


def _without_its_story(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """It remains a question about his own records or what is on, and loses only a time that was not its own."""
    words = without_its_story(said) if _intents(as_said) <= _OF_A_TIME else None
    anew = read(words) if words else None
    if not words or anew is None or anew.asked is not None:
        return None
    return replace(anew, stands=anew.stands or words) if _intents(anew) <= _OF_A_TIME else None


def _without_its_outlook(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """What is left is that deed; it is shown first."""
    words, deed = without_its_outlook(said) or ("", None)
    anew = read(words) if words else None
    if anew is None or _intents(anew) != {deed} or anew.readings == as_said.readings:
        return None
    return replace(anew, stands=words, turned=True)


def _for_what_it_asks(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    words = without_what_it_is_for(said)
    anew = read(words) if words else None
    is_plain = anew is not None and anew.asked is None and _intents(anew).isdisjoint({*WRITES, Intent.OTHER})
    return replace(anew, stands=words) if words and anew and is_plain else None


_ONLY_SEEM_DEEDS = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.UNMUTE})
"""不归我批, 明天照常提醒"""


def _takes_it_in(deed: Reading, aside: Said, *, names_a_branch: bool) -> bool:
    """都批了，高翔的先放着; 周一到周五请假，周三照常: there he makes an exception, which must not be lost."""
    if deed.intent in TOLD_BY_ITS_NUMBER | {Intent.APPROVE, Intent.REFUSE}:
        its_own = deed.slots.get("item", deed.slots.get("name", "all"))
        if its_own == "all" and aside.first(BRANCH) is not None and names_a_branch:
            return False
        return its_own == "all" or isinstance(its_own, dict) or its_own in numbered(as_items(aside))[:1]
    return "from" in deed.slots and A_PERSON.match(aside.text) is None


def _is_of_all(deed: Understanding, words: str) -> bool:
    first, *others = deed.readings
    is_a_yes = first.intent in (Intent.APPROVE, Intent.VERIFY_ITEM, Intent.ACKNOWLEDGE_ITEM) and not others
    return (
        is_a_yes
        and first.slots.get("item", first.slots.get("name", "all")) == "all"
        and _ALL.match(words) is not None
    )


_ALL = phrase("[^，。]{0,3}[都全]")


_WHAT_IT_WAS_ABOUT = phrase("(?:内容|主要|主题)[是为：]")


def _of_the_others(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    found = without_what_is_left_aside(without_those_only_looked_at(said))
    if found is None:
        return None
    words, aside = found
    anew = read(words)
    if _intents(as_said) == {Intent.LOG_TALK} and any(_WHAT_IT_WAS_ABOUT.search(one) for one in aside):
        return None
    if _intents(anew) <= _ONES_OWN and (whose := still_of_them(said, aside)):
        return replace(read(whose + words), stands=whose + words, turned=True)
    if _is_of_all(anew, words) and len(aside) == 1 and (excepted := one_by_name(said, aside[0])):
        return replace(
            anew,
            asked=Asked(shall_i(anew.readings[0])),
            stands=f"{words.rstrip(PAUSE)}，{excepted}除外",
            turned=True,
        )
    lost = (_intents(as_said) - _intents(anew)) & WRITES - _ONLY_SEEM_DEEDS
    lost -= {Intent.REVOKE} if all(map(A_PERSON.match, aside)) else set()  # 邵学军换了班，不用请了
    if (
        (anew.asked is not None and anew.asked.lacks != "item")
        or (lost and as_said.asked is None)
        or _tells_less(anew, as_said)
    ):
        return None
    of_branches = len(set(said.values(BRANCH))) > 1
    if any(
        _takes_it_in(one, said.part(each), names_a_branch=of_branches)
        for one in anew.readings
        for each in aside
    ):
        return None
    kinds = [TOLD_APART_BY.get(intent, ()) for intent in _intents(anew)]
    are_its_like = all(any(kind.match(one) for kind in each) for each in kinds for one in aside)
    may_be_of_it = Intent.VERIFY_ITEM in _intents(anew) and any(map(_HE_WILL_LOOK.match, aside))
    may_be_of_it |= any(map(_NAMES_NO_OTHER.match, aside))
    return (
        replace(anew, stands=anew.stands or words, turned=anew.turned or may_be_of_it)
        if are_its_like
        else None
    )


_ONES_OWN = frozenset({Intent.LEAVE, Intent.MAKE_UP, Intent.LOG_STUDY, Intent.CHECK_IN, Intent.REVOKE})
_HE_WILL_LOOK = phrase("我")
"""4号可以了，我明天去现场看看再定 names no other problem."""
_NAMES_NO_OTHER = phrase(f"我?(?:{DAY}|{PERIOD}|回头|改天|过两天)我?再(?:办|批|销|验收|提?交)")
"""4号通过，明天再办"""


def _unless_taken_back(said: Said, as_said: Understanding) -> Understanding:
    """…，不对，…: where nothing that follows has got into the reading, it is not written without asking."""
    first = as_said.readings[0]
    if as_said.asked is not None or first.intent not in WRITES - CARDS - {Intent.REVOKE}:
        return as_said
    if (
        _MAY_BE_RECALLED.match(said.text)
        and as_said.readings[-1].intent not in WRITES
        and not said.names_a_day()
    ):
        return replace(as_said, stands=said.words, turned=True)
    if not turns_back(said, as_said.readings):
        return as_said
    return replace(as_said, asked=Asked(shall_i(first)), stands=said.words, turned=True)


_TELL_WHY = frozenset({Intent.REFUSE, Intent.RETURN_ITEM})
_WHAT_IS_WRONG = phrase("日[期子][写填]错了。?")
"""4号退回，日期写错了"""
_MAY_BE_RECALLED = phrase("[^，。]*(?:已经|早就)[^，。]*过[^，。]{0,2}了")
"""我已经跟高翔谈过了，还有谁没谈"""


def turns_back(said: Said, readings: Sequence[Reading]) -> bool:
    """Behind the deed or one of its values, and none of them has given way to another."""
    turn, deed = TAKES_BACK.search(said.text), DEEDS.get(readings[0].intent)
    if turn is None or (
        readings[-1].intent in _TELL_WHY and _WHAT_IS_WRONG.fullmatch(said.text, turn.start())
    ):
        return False
    before, behind = said.part(said.text[: turn.start()]), said.part(said.text[turn.end() :])
    held, then = ([is_in(readings, one, said) for one in all_named(part)] for part in (before, behind))
    if not held:
        return deed is not None and deed.words.search(before.text) is not None
    return all(held) or not any(then)
