"""上周五的学习给忘了; 加班没赶上学习: he tells that he has missed a session, and asks for nothing [decision 222]."""

from datetime import date

from bot.domain.activity import Event
from bot.language.exactly.forgot_to_sign import day_it_was
from bot.language.marking.marks import DAY
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 40
_DONE = "(?:[去来]成?|参加|赶上|顾得?上去?|来得及[去来]|能[去来]|能参加)"
_FAILED = "(?:错过|落下|耽[误搁]|[忘缺旷翘漏误溜鸽]|忘记|睡过头?)了"
_MISSED = phrase(
    f"(?:没有?{_DONE}(?:学习)?(?:也没请假|是因为[^，。]{{2,6}})?|没来得及请假|{_FAILED}(?:[去来]了?|参加)?)[啊呀的]?(?=[，。！ ]|$)"
)
_IS_MORE = phrase(
    "(?<![没及])请个?假|补|签|打卡|登记?|记[上一]|改|撤|[他她]|其实|差点|以为|不是|[全都]到|[应实]到|自学|[看学]了|谁"
)
_OF_NOTHING_ELSE = phrase(f"{DAY}我?(?:没[去来]是|[^，。]{{2,4}}没来得及请假)")
_MAKE_UP_MISSED = phrase(f"(?:那个?|我的?)?补[学课](?:的事)?我?(?:也|又|给)*(?:{_FAILED}|没去)[啊呀。！]*")


def study_missed(said: Said) -> date | None:
    """The day of it, where that is over."""
    event = said.event()
    is_of_it = event.event is Event.FRIDAY_STUDY if event else _OF_NOTHING_ELSE.match(said.text)
    is_of_it = is_of_it and len(set(said.values(DAY))) < 2
    if not is_of_it or said.puts_a_question or said.known() or len(said.words) > LONGEST:
        return None
    if not _MISSED.search(said.words) or _IS_MORE.search(said.words) or supposes(said.words):
        return None
    day = day_it_was(said)
    return day if day is not None and day < said.today else None


def has_missed_making_up(said: Said) -> bool:
    return _MAKE_UP_MISSED.fullmatch(said.words) is not None
