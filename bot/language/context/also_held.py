"""The meetings that a report tells of as held, whatever it was read as [decision 132]."""

import re
from collections.abc import Iterator
from datetime import date

from bot.domain.activity import Event
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.several import has_a_roll, has_no_object

_CLAUSE = phrase("[^，。；！？\n ]+")
_WAS_HELD = phrase(f"[开搞上办做弄整][了完过的]|召开|开展|举行|结束|完事|{EVENT}[和跟、]|[和跟、]{EVENT}")
_ONLY_MENTIONED = phrase(
    f"{PERIOD}|没有?[开搞上办整学组]|[还尚][没未]|取消|改[到期天]|推迟|打算|准备|筹备|本来|[要再想][开搞上办讲]|上一?[次回]|下一?[次回]"
    f"|[决议]定|定[了于]|安排|计划|拟|的(?:时间|要求)|{NAME}{EVENT}|研究|讨论|商量|合计|部署|布置|通[知过报]|传达|提[交请了]|议[题程]|主题[是：]|内容|{EVENT}的?(?:记录|材料|方案|讲稿|精神|安排|计划|事|上)"
)


def also_held(said: Said) -> Iterator[tuple[Event, date]]:
    """Each with its day. Bare study counts on a day of study alone."""
    for clause in _CLAUSE.finditer(said.text):
        if _ONLY_MENTIONED.search(clause[0]) or not (_WAS_HELD.search(clause[0]) or has_a_roll(clause[0])):
            continue
        for found in re.compile(EVENT).finditer(said.text, *clause.span()):
            event, days = said.marks.value(found[0]).event, re.findall(DAY, said.text[: found.start()])
            on = said.part("".join(days[-1:])).glance(Tense.PAST) or said.today
            is_a_session = event is not Event.FRIDAY_STUDY or (
                said.calendar.is_study_friday(on) and has_no_object(said.text[found.end() :])
            )
            if event is not None and is_a_session and on <= said.today:
                yield event, on
