"""还有党课和主题党日，三个一起的: further meetings at the same time, with the same people, as the one on the card."""

from collections.abc import Sequence

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.marks import EVENT, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_SOME = f"{EVENT}(?:[、和跟， ]?{EVENT})*"
_WITH_IT = f"(?:{NUMBER}[个项场]|人员?)?[也都]?(?:一[起块并]儿?|一样|同上|合并|连着)[开搞办上]?[的了吧]?"
_BESIDE = "[，。 ]*(?:(?:哦|对了|等下)[，。 ]*)?"
_ONE_MORE = phrase(
    f"{_BESIDE}(?:(?:还有|(?:同一?场|同时)?再?加上?{NUMBER}?[个场堂]?|[漏少]了个?|连带|顺便[开上搞]?个?){_SOME}(?:[，。 ]*{_WITH_IT})?"
    f"|(?:开完|会后|完了)?紧?接着[上开搞]{_SOME}(?P<by_him>，我来?讲)?"
    f"|{_SOME}(?:{_WITH_IT}|也[开搞办上]了|也?[要得]?(?:加上|算上|登上|记上)|也[要得]?(?:算|登记?))(?:[，。 ]+{_WITH_IT})?)[啊哈呢。！]*"
)
_OF_ALL = frozenset(Event) - {Event.COMMITTEE_MEETING, Event.GROUP_MEETING, Event.LECTURE_HALL}
"""The same people are due at each of them."""
_SHARED = ("date", "time", "place", "branch", "notify", "due", "present", "leave", "absent", "late")


def held_with(said: Said, shown: Sequence[Reading]) -> tuple[Reading, ...]:
    """Those that come to the plans or reports that are `shown`; none where the words say anything else."""
    known = {one.slots.get("event") for one in shown}
    alike = {one.intent for one in shown} in ({Intent.PLAN_MEETING}, {Intent.LOG_MEETING})
    found = _ONE_MORE.fullmatch(said.text)
    if not alike or len({one.slots.get("date") for one in shown}) > 1 or found is None:
        return ()
    named = dict.fromkeys(one.event for one in said.values(EVENT))
    if not known | set(named) <= _OF_ALL:
        return ()
    shared = {slot: shown[0].slots[slot] for slot in _SHARED if slot in shown[0].slots}
    shared |= {"lecturer": said.speaker.name} if found["by_him"] else {}
    return tuple(
        Reading(shown[0].intent, {"event": one.value, **shared}) for one in named if one not in known
    )
