"""明天学习请假，要准备下周的党课: days and meetings in the reason are not those that the leave is for [decision 79]."""

import re
from datetime import date, timedelta

from bot.domain.activity import Event
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_CLAUSE = phrase("[^，。；！ \n]+[，。；！ \n]*")
_PLAINLY_ASKS = phrase(
    f"我?(?:(?P<day>{DAY}){PART}?的?我?(?P<event>{EVENT})?|(?P<alone>{EVENT}))我?[想要得]?请个?假[，。；！ \n]*"
)
_ASKS_FOR_MORE = phrase(f"假|也|都|不[了成到]|赶不|一[起并直]|不对|不是|错|{NAME}")
_NO_SESSION = phrase(
    f"(?:准备|[写听]|筹备|给)(?:{DAY}|{PERIOD})?的?{EVENT}|{EVENT}的?(?:材料|课件|讲稿|踩点)"
)
_OF_HIS_WORK = phrase(f"(?<=准备){DAY}(?=的)|{DAY}(?=到期|宪法日|(?:毒品|专|[特大]{{1,2}})?案(?!件|子))")
_OF_A_THING = phrase(
    f"{DAY}(?=(?:[要得]|之?前[要得]?)交(?![接班警]|[^，。]*去)|(?:开庭|[做动])的(?:案|手术))"
)
"""下周五要交报告, 25号开庭的案子: something is due or was done then, and he is away before or after it."""
_TELLS_ITS_END = phrase(f"回|上班|出院|结束|^(?:{DAY}|{PERIOD}|[到至的那次个从起，。 ])+$")
_OF_OTHERS = phrase("爱人|老[婆公伴]|孩子|儿子|女儿|的庭|连着开庭")
_A_DAY, _A_DAY_OR_SESSION = phrase(DAY), phrase(f"{DAY}|{EVENT}")


def without_the_days_of_its_reason(said: Said) -> Said:
    """Where one clause asks for it and says for when; the words stay, for they tell the kind of reason."""
    clauses = _CLAUSE.findall(said.text)
    asking = [found for one in clauses if (found := _PLAINLY_ASKS.fullmatch(one))]
    if len(asking) != 1 or len(clauses) < 2:
        return said
    (request,) = asking
    others = [one for one in clauses if one != request[0]]
    is_of_study = request["alone"] and said.marks.value(request["alone"]).event is Event.FRIDAY_STUDY
    if any(map(_ASKS_FOR_MORE.search, others)) or not (request["day"] or is_of_study):
        return said
    return said.part(
        "".join(one if one == request[0] else _as_a_reason(said, one, request) for one in clauses)
    )


def _as_a_reason(said: Said, clause: str, request: re.Match[str]) -> str:
    def as_words(found: re.Match[str]) -> str:
        return said.marks.plain(found[0])

    days = [said.part(one).glance(Tense.FUTURE) or date.max for one in _A_DAY.findall(clause)]
    its_own = said.part(request["day"] or "").glance(Tense.FUTURE) or said.today
    is_over = bool(days) and all(day < said.today for day in days) and its_own >= said.today
    says_which = request["day"] and (request["event"] or _OF_OTHERS.search(clause))
    is_elsewhere = (
        says_which
        and len(days) > 1
        and its_own not in days
        and (its_own < min(days) or _OF_OTHERS.search(clause))
        and not _TELLS_ITS_END.search(clause)
    )
    if is_over or is_elsewhere:
        return _A_DAY_OR_SESSION.sub(as_words, clause)
    return _NO_SESSION.sub(as_words, _OF_HIS_WORK.sub(as_words, _OF_A_THING.sub(as_words, clause)))


LATELY = timedelta(days=2)
"""昨天 and 前天 are weighed well as they stand (weighed/sifting.py)."""
_MAY_BE_OF_THE_PAST = phrase(f"[补忘没起始]|到{DAY}|[至~-]|{DAY}[、和跟]?{DAY}")


def without_days_gone_by(said: Said) -> Said:
    """24号请假，号是上个月28号挂的: beside a day to come, one that is over tells the story, unless leave is asked for it."""
    days = {mark: said.part(mark).glance(Tense.FUTURE) or said.today for mark in re.findall(DAY, said.text)}
    if not days or max(days.values()) <= said.today or said.has(_MAY_BE_OF_THE_PAST):
        return said
    story = "".join(one for one in _CLAUSE.findall(said.text) if "假" not in one)
    gone = [mark for mark in days if days[mark] < said.today - LATELY and mark in story]
    return said.part(said.text.translate({ord(mark): said.marks.plain(mark) for mark in gone}))
