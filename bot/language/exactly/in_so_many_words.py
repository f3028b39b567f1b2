"""What is said in the very words that stand for it, whatever the rest of the sentence resembles."""

from bot.language.exactly.gists import GIST
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT, NUMBER
from bot.language.marking.mood import asks
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_GO = "(?:[要用得](?:不[要用])?|需不需要)(?:去|参加)"
_MUST_GO = phrase(
    f"(?:{EVENT}|那个?会)[^。假补]{{0,6}}(?:有我[没吗不]|我不用[去来]的?[吧吗]|我去不去|要不要我(?:去|参加)|我?还?[要用](?:去|参加)不[要用]?|我[^，。假补]{{0,2}}{_GO})|^我不是[^，。]{{2,4}}，{EVENT}[也还]{_GO}"
    f"|{EVENT}，我(?:是|一|{NUMBER})[^。假补]{{2,12}}?[也还]?{_GO}+[吗不么嘛啊]?[？。]?$"
)
_OR_NOT = phrase("(?:去|参加)不[要用]|不用[去来]的?吧")
_HAS_IT_BEEN_GRANTED = phrase("假[^，。]{0,2}[准批]了[吧吗没]")


def in_so_many_words(said: Said, read: Understanding) -> Understanding | None:
    if len(read.readings) != 1:
        return None
    return _on_paper_too(said) or _whether_he_must_go(said, read) or _whether_granted(said, read)


def _whether_he_must_go(said: Said, read: Understanding) -> Understanding | None:
    """支委会我用去不, 三点那会有我没: who is expected stands in the calendar, not in his record."""
    is_a_deed = read.asked is None and read.readings[0].intent in WRITES
    if is_a_deed or not said.has(_MUST_GO) or not (asks(said.words) or said.has(_OR_NOT)):
        return None
    past = said.glance(Tense.PAST)
    if past is not None and past < said.today and past == said.glance(Tense.FUTURE):
        return None
    today = {"from": str(said.today), "to": str(said.today)} if said.time() else None
    period = said.aside().span(Tense.FUTURE) or today
    return Understanding((reading(Intent.QUERY_CALENDAR, event=said.event_code(), period=period),))


_ON_PAPER = phrase("(?:用不用|要不要|需不需要|还[用要得])[^，。]{0,8}(?:纸|书面|写个?|交个?)[^，。]{0,3}假条")


def _on_paper_too(said: Said) -> Understanding | None:
    is_asked = said.puts_a_question and _ON_PAPER.search(said.words)
    return (
        Understanding((reading(Intent.QUERY_RULE, what="leave_on_paper", **{GIST: "leave_on_paper"}),))
        if is_asked
        else None
    )


def _whether_granted(said: Said, read: Understanding) -> Understanding | None:
    """后天的假准了吧, of somebody who grants none."""
    decides = read.readings[0].intent is Intent.APPROVE
    if (
        not decides
        or said.speaker.offices
        or said.speaker.roles
        or said.known()
        or not said.has(_HAS_IT_BEEN_GRANTED)
    ):
        return None
    return Understanding((reading(Intent.QUERY_OWN, what="leave"),))
