"""A meeting whose heads are counted part by part gets one count, before anything is weighed [decision 201]."""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise

from bot.domain.activity import Event
from bot.domain.people import Office, Person
from bot.language.marking.bands import MAY_NAME_A_BAND, Bands
from bot.language.marking.branches import OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, EVENT, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.plain_forms.by_bands import by_bands
from bot.language.plain_forms.head_sums import summed_up

LONGEST = 200
_IN_GROUPS = frozenset({Event.GROUP_MEETING, Event.FRIDAY_STUDY})
_IS_NO_REPORT = phrase("通知|转告|告诉|提醒|[？吗呢]|算不算|怎么|如果|要是|志愿|谈[心话]|党费")
_TAKES_NOTHING_BACK = phrase(f"不算我|不是[都全]|不是党员|不是{BRANCH}的")
_OF_SEVERAL_GROUPS = phrase(
    f"{EVENT}.*(?:{NUMBER}个?|各|每个?)党?小?组|(?:{NUMBER}个|[各每俩两]).?.?.?组|组.?{NUMBER}党?小?组"
)
_BOTH_HAVE_MET = phrase(f"{NUMBER}个党?小?组(?:都|分别|各)")
_A_GROUP, _OUR_GROUP = phrase(f"，第?{NUMBER}党?小?组"), phrase("(?<=，)[我咱]们党?小?组")
_BARE_COUNT = phrase(f"(?<={NUMBER}组)(?={NUMBER}[个人]+(?:[，。]|$))")
_BEGINS_ANOTHER = phrase(f"(?<=[，。；\n])(?=[^，。；\n]*{EVENT})")


def with_one_count(said: Said, members: Callable[[], Sequence[Person]]) -> Said:
    """Meeting by meeting, where it tells of several of the speaker's branch."""
    said = _each_group_by_its_number(said)
    if not said.marks.has(MarkKind.EVENT) or len(said.text) > LONGEST or not said.speaker.offices:
        return said
    if said.has(_IS_NO_REPORT) or TURNS.search(_TAKES_NOTHING_BACK.sub("", said.text)):
        return said
    if any(one not in (OWN, said.speaker.branch) for one in said.values(BRANCH)):
        return said
    cuts = [0, *(one.start() for one in _BEGINS_ANOTHER.finditer(said.text)), len(said.text)]
    text = "".join(_of_one(said.part(said.text[start:end]), members()) for start, end in pairwise(cuts))
    return said if text == said.text else said.part(text)


def _each_group_by_its_number(said: Said) -> Said:
    """两个小组都开了会，我们组8人，二组7人: one meeting each."""
    if not said.has(_BOTH_HAVE_MET) or said.speaker.group is None:
        return said
    own = said.marks.put(MarkKind.NUMBER, said.speaker.group, str(said.speaker.group))
    text = _OUR_GROUP.sub(f"{own}组", said.text) if said.has(_A_GROUP) else said.text
    return said.part(_BARE_COUNT.sub("实到", text))


def _of_one(said: Said, members: Sequence[Person]) -> str:
    named = said.event()
    if named is None or named.event is None or (said.glance(Tense.PAST) or said.today) > said.today:
        return said.text
    words = said.text.rstrip("，。；\n")
    pause = said.text[len(words) :]
    before = said.part(re.split(EVENT, words)[0]).group()
    group = (before or said.group() or said.speaker.group) if named.event is Event.GROUP_MEETING else None
    theirs = [one for one in members if group in (None, one.group)]
    bands = Bands(said.part(words), theirs)
    is_the_committee = named.event is Event.COMMITTEE_MEETING
    expected = [
        one for one in theirs if bands.is_due(one) and (one.on_committee(said.today) or not is_the_committee)
    ]
    only_leads_one = said.speaker.offices == {Office.GROUP_LEADER}
    is_of_all = named.event not in _IN_GROUPS and not (only_leads_one or before)
    if (is_of_all or (group and not said.has(_OF_SEVERAL_GROUPS))) and MAY_NAME_A_BAND.search(said.words):
        words = by_bands(bands, expected)
    return summed_up(said.part(words), expected).text + pause
