"""What a platform allows in a month, all together: the administrator hears of it before it is used up, not after."""

from datetime import date

from bot.chat import Postman, Reply
from bot.domain.people import Role
from bot.store.work import Work

WARNED_AT = (90, 70)
"""In percent of the month's allowance."""


def count(work: Work, platform: str, postman: Postman, calls: int) -> None:
    """So many more calls are made. Looked at each time that another hundredth is used."""
    out, heard = postman.limits.per_month, postman.limits.heard_per_month
    if not out:
        return
    month = work.today.replace(day=1)
    used = work.throttle.count(f"month:{platform}", month, calls)
    if used * 100 // out == (used - calls) * 100 // out:
        return
    _warn(work, postman, platform, month, "发消息、收发文件", used, out)
    _warn(work, postman, platform, month, "收消息", work.inbox.heard(platform, month), heard)


def _warn(work: Work, postman: Postman, platform: str, month: date, what: str, used: int, most: int) -> None:
    """Once for each mark that is passed; of two that are passed together the higher one."""
    percent = next((mark for mark in WARNED_AT if most and used * 100 >= mark * most), 0)
    if not percent:
        return
    words = Reply(
        f"【用量提醒】{month.month}月{what}已用{used}次，达到平台每月{most}次的{percent}%。{postman.cure('month')}"
    )
    for admin in work.people.roster().holders(Role.SYSADMIN, work.today):
        key = f"allowance:{platform}:{what}:{month}:{percent}:{admin.account}"
        work.promises.add(key, work.people.reach(admin), words)
