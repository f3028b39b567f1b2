"""A roster with fewer columns than the one before says nothing about the rest: that stays as it was."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from bot.config.platforms import ACCOUNT_COLUMNS
from bot.domain.people import Branch, Person, Spell

_OF_BRANCHES = {
    "简称": "short_name", "部门": "department", "设支委会": "has_committee", "党小组数": "groups", "成立日期": "founded_on",
    "届期起": "term_from", "任期": "term_years", "上年星级": "previous_star", "最高星级": "peak_star", "持牌": "holds_plaque",
}  # fmt: skip
_OF_PEOPLE = {
    "入党日期": "joined_party_on", "免除": "exempt", "流动": "mobile", "角色": "roles", "别名": "aliases",
}  # fmt: skip
_OF_MEMBERS = {
    "党小组": "group", "党内职务": "offices", "加入支部日期": "joined_branch_on", "离开支部日期": "left_branch_on",
    "原支部": "former_branch", "任职日期": "office_from", "卸任日期": "office_until",
}  # fmt: skip
"""What somebody is in his branch, and not in the next one."""


def same_branch(now: Branch, before: Branch | None, columns: Collection[str]) -> Branch:
    return now if before is None else replace(now, **_missing(before, _OF_BRANCHES, columns))


def same_person(now: Person, before: Person | None, columns: Collection[str]) -> Person:
    if before is None:
        return now
    kept = _OF_PEOPLE | (_OF_MEMBERS if now.branch == before.branch else {})
    changed: dict[str, Any] = {
        "elsewhere": _accounts(now, before, columns),
        "exempt": _dates(now.exempt, before.exempt, "免除", columns),
        "mobile": _dates(now.mobile, before.mobile, "流动", columns),
    }
    return replace(now, **changed | _missing(before, kept, columns))


def _accounts(now: Person, before: Person, columns: Collection[str]) -> tuple[tuple[str, str], ...]:
    """On platforms for which there is no column."""
    kept = [one for one in before.elsewhere if ACCOUNT_COLUMNS[one[0]] not in columns]
    return (*now.elsewhere, *kept)


def _missing(before: object, fields: Mapping[str, str], columns: Collection[str]) -> dict[str, Any]:
    return {name: getattr(before, name) for header, name in fields.items() if header not in columns}


def _dates(now: Spell | None, before: Spell | None, header: str, columns: Collection[str]) -> Spell | None:
    """A flag that is still set keeps the dates that no column speaks of."""
    if now is None or before is None:
        return now
    return replace(now, **_missing(before, {f"{header}起": "start", f"{header}止": "end"}, columns))
