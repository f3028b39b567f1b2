"""What else is said of an item of the rectification list, in words that mean nothing else.

措施和责任人, 回头看反弹, 登错作废, 程度更正, and which item a picture belongs to.
"""

import re

from bot.language.intents import Intent, Reading, Values
from bot.language.marking.items import as_items, items, numbered
from bot.language.marking.marks import EVENT, ITEM, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.changes import without_old_values
from bot.language.slots.findings import severity_of
from bot.language.slots.materials import brought
from bot.language.slots.measures import its_plan

_PLANS = phrase(f"整改措施|(?<!整改)措施(?:是|为|：)|责任人|由{NAME}(?:同志)?(?:负责|牵头|整改|来改)")
_RELAPSES = phrase("反弹|回头看.{0,8}(?:又|没|未|缺|不|还是|仍)|(?:又|再次)(?:出现|犯)")
_CANCELS = phrase("作废|(?:登|记|写|下)错了?|(?:撤销|取消|撤掉|撤回)(?:这|那)?(?:一)?[条项个]?")
_REGRADES = phrase(
    "(?:程度|定性)?(?:应该?|改|更正|调整|升|降|写错了?)(?:是|为|成|到|算)?(?:一般|较重|较?为?严重|严重|轻微)"
    "|程度(?:是|为|：|定为)?(?:一般|较重|较?为?严重|严重|轻微)"
)
_OBJECTION = phrase("异议|申诉")
_SETTLED = phrase("(?P<no>不成立|不同意|不采纳|不予采纳|驳回|维持)|(?P<yes>成立|同意|采纳|属实)")


_STUDIED = phrase(f"{EVENT}|学|课|讲稿")


def belonging(said: Said) -> list[Reading]:
    """Which item pictures and files are of; only whoever sends them may know without a number."""
    if not numbered(said) and said.has(_STUDIED):
        return [brought(said)]
    wanted = items(said)
    if not wanted:
        said.ask("请问材料是哪一条的？请说编号。", lacks="item")
    return [reading(Intent.ATTACH, item=item) for item in wanted[:1] or [None]]


def names_an_objection(said: Said) -> bool:
    return said.has(_OBJECTION)


def objection_settled(said: Said, intent: Intent) -> list[Reading]:
    """Of which items; and why."""
    said = as_items(said)
    numbers: list[int | None] = [*numbered(said)]
    if not numbers:
        said.ask("请问是哪一条的异议？请说编号。", lacks="item")
    found = _SETTLED.search(said.text) or _OBJECTION.search(said.text)
    note = _rest(said, found) if found is not None else None
    return [reading(intent, item=item, what="objection", note=note) for item in numbers or [None]]


def _note(said: Said, found: re.Match[str]) -> Values:
    return {"note": _rest(said, found)}


def _severity(said: Said, _found: re.Match[str]) -> Values:
    """严重→较重, 不是一般，是严重: the last that is not denied."""
    named = _SEVERITY.findall(said.plain(without_old_values(said.text)))
    return {"severity": severity_of(named[-1]) if named else None}


_SEVERITY = phrase("较?为?严重|比较重|较重|偏重|一般|轻微|较轻")


def _rest(said: Said, found: re.Match[str]) -> str | None:
    """The other clauses, as a reason."""
    start = max(said.text.rfind(mark, 0, found.start()) for mark in "，。；\n") + 1
    ends = [end for mark in "，。；\n" if (end := said.text.find(mark, found.end())) >= 0]
    around = said.text[:start], said.text[min(ends) :] if ends else ""
    clauses = [
        said.plain(one)
        for text in around
        for one in re.split(r"[，。；\n]", text)
        if not re.search(ITEM, one)
    ]
    return "，".join(clause for clause in clauses if len(clause) > 1) or None


def item_matter(said: Said, intent: Intent) -> list[Reading]:
    """What is known to be said of an item; without a number it is asked which."""
    pattern, more = next((pattern, more) for one, pattern, more in _MATTERS if one is intent)
    found = pattern.search(said.text) or _NOWHERE.search(said.text)
    wanted = items(said)
    if found is None or not wanted:
        said.ask("请问是哪一条？请说编号。", lacks="item")
    slots = more(said, found) if found is not None else {}
    return [reading(intent, item=item, **slots) for item in wanted or [None]]


_NOWHERE = phrase("$")

_MATTERS = (
    (Intent.PLAN_ITEM, _PLANS, lambda said, _: its_plan(said)),
    (Intent.REOPEN_ITEM, _RELAPSES, _note),
    (Intent.REGRADE_ITEM, _REGRADES, _severity),
    (Intent.CANCEL_ITEM, _CANCELS, _note),
)
