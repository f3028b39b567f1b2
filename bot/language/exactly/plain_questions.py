"""会议记录怎么写; 本季度参学率; 赵明远查到哪了: plain questions that were answered as another one (by_its_point.py)."""

from bot.domain.people import Role
from bot.domain.permissions import may_rank
from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

MINUTES = "what minutes hold"
_END = "[啊呀呢？?。]*$"
_A_TIME = "(?:[这本上]个?(?:月|季度|周)|[一二三四1-4]季度|今年|[0-9]{1,2}月份?)"
_A_MEETING = "(?:会议|支委会|(?:党员|支部)大会|党?小组会|党课|三会一课)"


def _of_an_indicator(said: Said) -> Reading | None:
    named = said.indicator()
    return reading(Intent.QUERY_RULE, what="indicator", indicator=named) if named else None


def _of_him(said: Said) -> Reading | None:
    return reading(Intent.WHOAMI, name=said.known()[0].name) if len(said.known()) == 1 else None


POINTS = (
    ItsPoint(
        phrase(f"^把刚才?那?[条个次]?的?{_A_MEETING}的?记录调出来。?$"),
        lambda speaker: speaker.offices,
        lambda said: reading(Intent.QUERY_MISSING, what="held", event=said.event_code(), **{GIST: "held"}),
    ),
    ItsPoint(
        phrase(
            f"^(?:请问)?{_A_MEETING}的?记录本?(?:应?该|需?要|得|都|一般)*(?:(?:怎么|咋|如何)[写记做]|[写记有包括含]*(?:哪些|什么|啥)(?:要素|内容|东西))"
            f"才?(?:规范|合格)?{_END}|^{_A_MEETING}的?记录的?要素(?:有哪些|是什么)?{_END}"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, MINUTES),
    ),
    ItsPoint(
        phrase(
            f"^(?:我们|咱们?|本)?(?:支部)?{_A_TIME}的?(?:周五学习的?)?(?:参学|到会|出勤)率是?(?:多少|怎么样)?{_END}"
        ),
        lambda speaker: speaker.offices and not speaker.roles,
        lambda said: reading(
            Intent.QUERY_MISSING,
            duty="attendance",
            period=said.span(Tense.PAST),
            event=said.event_code(),
            **{GIST: "often_away"},
        ),
    ),
    ItsPoint(
        phrase(
            f"^(?!整改|党费|问题|台账|材料)[^我你，。]{{2,4}}(?:那边|他们组?)?检?查(?:到哪[儿里]?了|得怎么样了?|完了?[没吗]|了几[个家]了?){_END}"
        ),
        may_rank,
        lambda said: (
            None if said.branch_name(default=False) else reading(Intent.QUERY_MISSING, duty="inspection")
        ),
        may_name_one=True,
    ),
    ItsPoint(
        phrase(f"^[^我咱，。]{{2,10}}满分是?(?:多少|几)分?[，？ ]?(?:(?:怎么|咋)[扣算打]分?的?)?{_END}"),
        lambda speaker: Role.INSPECTOR in speaker.roles,
        _of_an_indicator,
    ),
    ItsPoint(
        phrase(f"^我{_A_TIME}?都?(?:(?:登记?|记)了(?:哪些|几次)自学|自学了(?:几次|哪些|多少次?)){_END}"),
        anybody,
        lambda said: reading(Intent.QUERY_OWN, what="hours", period=said.span(Tense.PAST)),
    ),
    ItsPoint(
        phrase(
            f"^(?:明天|[这本下]?周五)?的?学习日?(?:(?:必须|一定|非)[要得]?(?:参加|去)|不[去来]需?要请假|需?要请假)[吗么不]{_END}"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "cannot_attend"),
    ),
    ItsPoint(
        phrase(f"^.{{2,3}}(?:好久|几时|多咱|多会儿?)能?转正{_END}"), anybody, _of_him, may_name_one=True
    ),
)
