"""How the bot read a message, for whoever wonders in the sandbox why it answered so."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from bot import wording
from bot.affairs.house import House
from bot.chat import Address
from bot.conversation import waiting
from bot.conversation.router import Router
from bot.domain.activity import Event, Reason
from bot.domain.people import Roster
from bot.language.exactly.gists import GIST
from bot.language.intents import SAID, Asked, Reading, Settles
from bot.language.understand import Reader
from bot.store import Store
from bot.store.pendings import Pending

NAMES = {
    "event": "会议", "events": "会议", "date": "日期", "from": "从", "to": "到", "due_on": "期限", "until": "直到", "time": "时间",
    "period": "期间", "minutes": "分钟", "due": "应到", "present": "实到", "observers": "列席", "leave": "请假", "absent": "缺席",
    "late": "迟到", "yes": "赞成", "no": "反对", "abstain": "弃权", "name": "姓名", "names": "姓名", "chair": "主持", "recorder": "记录",
    "lecturer": "主讲", "branch": "支部", "group": "党小组", "reason": "原因", "item": "问题", "items": "问题", "star": "星级",
    "indicator": "指标", "aspect": "方面", "severity": "程度", "topic": "内容", "place": "地点", "text": "内容", "note": "说明",
    "what": "事项", "kind": "类别", "activity": "活动", "year": "年度", "state": "状态", "points": "分数", "count": "数量", "days": "天数",
}  # fmt: skip
"""What the slots are called here; others keep their own name."""

_HOW = {
    Settles.CONFIRM: "对等着的事说“是”",
    Settles.CANCEL: "对等着的事说“不”",
    Settles.AMEND: "更正等着的事",
    Settles.ANSWER: "回答刚才的问题",
    Settles.ASIDE: "另说一句，等着的事不变",
    Settles.NEW: "另一件事",
}
_WORDS: Mapping[str, str] = {
    **{event.value: wording.event_name(event) for event in Event},
    **{reason.value: wording.REASON_NAMES[reason] or "病假" for reason in Reason},
    "all": "全部", "greeting": "问候", "thanks": "道谢", "human": "找人", "late": "晚到", "complaint": "发牢骚", "simpler": "没看懂",
    "mistake": "点错了", "wish": "祝福",
}  # fmt: skip


class Readings:
    """Reads what the bot will read, with the same words waiting; changes nothing."""

    def __init__(self, store: Store, house: House, routes: Router) -> None:
        self._store, self._house, self._routes = store, house, routes

    async def explained(self, address: Address, text: str, at: datetime) -> str:
        """A line for each thing that was said, and what would be asked back. Empty for a stranger."""
        roster, pending = await self._store.read(
            lambda work: (work.people.roster(), work.pending.get(str(address)))
        )
        return self._lines(roster, pending, address, text, at)

    def _lines(
        self, roster: Roster, pending: Pending | None, address: Address, text: str, at: datetime
    ) -> str:
        speaker = roster.at(address.platform, address.user)
        if speaker is None:
            return ""
        reader = Reader(roster, self._house.calendar, self._house.standard)
        if pending is None or pending.expires_at <= at:
            understood = reader.closely(text, speaker, at)
            return "\n".join(self._said(understood.readings, understood.asked))
        settled = reader.settle(text, speaker, at, waiting.waits(pending))
        said = [] if settled.how in (Settles.CANCEL, Settles.ASIDE) else settled.readings
        return "\n".join([_HOW[settled.how], *self._said(said, settled.asked)])

    def _said(self, readings: Sequence[Reading], asked: Asked | None) -> list[str]:
        return [*map(self._line, readings), *([f"要问：{asked.text}"] if asked is not None else [])]

    def _line(self, reading: Reading) -> str:
        route = self._routes.get(reading)
        title = route.title if route is not None else reading.intent.value
        slots = "，".join(
            f"{NAMES.get(name, name)} {in_words(value)}"
            for name, value in reading.slots.items()
            if name not in (SAID, GIST, "branches") and (name != "what" or GIST not in reading.slots)
        )
        return f"{title}：{slots}" if slots else title


def in_words(value: object) -> str:
    """A slot's value as people say it: 李强（公务）, 周五学习."""
    if isinstance(value, bool):
        return "是" if value else "否"
    if isinstance(value, Mapping):
        first, *more = map(in_words, value.values())
        return f"{first}（{'，'.join(more)}）" if more else first
    if isinstance(value, list | tuple):
        return "、".join(map(in_words, value))
    return _WORDS.get(str(value), str(value))
