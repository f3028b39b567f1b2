"""哪些支部八有不齐; 哪些支部到不了四星: points of questions about what is seldom asked for (by_its_point.py)."""

import re

from bot.domain.activity import Event
from bot.domain.permissions import may_rank
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import PERIOD
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

BELOW_STAR = "below_star"
_SHORT_OF = "(?:不是(?=[四五45])|评不[上了到]|[到达够]不[了到上]|不到|不够)([三四五345])星"


def who_lost(said: Said) -> Reading | None:
    indicator = said.subjects.indicator(said.words.replace("支部", "，"), _event(said))
    return reading(Intent.QUERY_RANKING, what="who_lost", indicator=indicator) if indicator else None


def _event(said: Said) -> Event | None:
    named = said.event()
    return named.event if named is not None else None


def _short_of_a_star(said: Said) -> Reading | None:
    found = re.search(_SHORT_OF, said.words) if said.year() in (None, said.today.year) else None
    return reading(Intent.QUERY_RANKING, **{BELOW_STAR: small(found[1])}) if found else None


def _elected(said: Said) -> Reading | None:
    day = said.glance(Tense.PAST)
    is_told = day is not None and day <= said.today and not said.puts_a_question
    return reading(Intent.LOG_TERM, what="elected", date=day) if is_told else None


def _over_a_time(said: Said) -> Reading | None:
    """Of no one meeting."""
    period = said.aside().span(Tense.PAST)
    is_of_all = said.event() is None and any(one.unit != "week" for one in said.values(PERIOD))
    asked = reading(
        Intent.QUERY_MISSING, branch=said.branch_name(), duty="attendance", period=period, group=said.group()
    )
    return asked if is_of_all else None


def _who_served(said: Said) -> Reading:
    return reading(
        Intent.QUERY_MISSING, what="served", branch=said.branch_name(), period=said.aside().span(Tense.PAST)
    )


POINTS = (
    ItsPoint(
        phrase(
            "^(?!.*(?:[0-9]号|支部|星|评议|等次)).*(?:(?:程度|问题的?(?:等级|轻重))(?:一共|都)?[分有为]+哪?[几些]|问题分哪?几[档级等]"
            "|(?:(?:一般|较重|严重|轻微)(?:问题)?[和跟与、]?){2,3}是?(?:怎么|咋|如何|有什么|有啥)(?:区?分|区别|划分|界定))"
        ),
        anybody,
        by_gist(Intent.QUERY_RULE, "severities"),
    ),
    ItsPoint(
        phrase("^[^，。]{2,10}谁(?:没来过?(?:开会)?|没有?全勤)[啊呀？?]*$"),
        lambda speaker: speaker.offices,
        _over_a_time,
    ),
    ItsPoint(
        phrase("谁参加[了过]志愿服务|志愿服务都?有?谁(?:参加|去)[了过]"),
        lambda speaker: speaker.offices,
        _who_served,
    ),
    ItsPoint(
        phrase("^(?:我们|咱们?)(?:支部)?申?报[的了]是?几星"),
        lambda speaker: speaker.offices,
        lambda said: reading(Intent.QUERY_MISSING, branch=said.speaker.branch, duty="application"),
    ),
    ItsPoint(
        phrase(
            "哪[些几]?个?支部的?(?:活动室)?八有还?(?:不[齐全]|没[齐有]|有?缺)|八有(?:不[齐全]|有?缺)全?的[^，。]{0,3}哪"
        ),
        may_rank,
        who_lost,
    ),
    ItsPoint(
        phrase(f"(?:哪[些几]?个?|多少个?|几个)支部还?{_SHORT_OF}|{_SHORT_OF}的[^，。]{{0,4}}[哪几]"),
        may_rank,
        _short_of_a_star,
    ),
    ItsPoint(
        phrase("^[^，。要该]{2,18}(?:换届(?:选举)?(?:完成)?了|完成了?换届(?:选举)?了?)。?$"),
        lambda speaker: speaker.offices,
        _elected,
    ),
    ItsPoint(
        phrase(
            "微党课[^，。]{0,2}[讲上开搞][了过](?:几|多少)|谁[讲上][了过]微党课|[讲上][了过](?:几|多少)[次堂场]微党课"
        ),
        lambda speaker: speaker.offices,
        lambda said: reading(
            Intent.QUERY_MISSING,
            what="micro_lectures",
            branch=said.branch_name(),
            period=said.aside().span(Tense.PAST),
        ),
    ),
)
