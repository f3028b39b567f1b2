"""This machine's clock against the platform's: too far off, and no message is taken for fresh [program 8]."""

from bot.ground.diagnosis import Condition, Diagnosis

STEP = "本机时钟"
NOTICED_S = 30
"""Less than this nobody notices: check-ins and reminders go by the minute."""


def clock_step(ahead_s: float, allowed_s: int) -> Diagnosis:
    """`allowed_s`: beyond it messages are refused; 0 where they never are."""
    if abs(ahead_s) < NOTICED_S:
        return Diagnosis(STEP, Condition.OK, "与平台一致")
    cure = "请打开自动对时（timedatectl set-ntp true）；内网请向网管要时间服务器的地址"
    off = f"本机时钟{'快' if ahead_s > 0 else '慢'}了{_spoken(abs(ahead_s))}"
    if allowed_s and abs(ahead_s) > allowed_s:
        return Diagnosis(STEP, Condition.FAIL, f"{off}，党员发来的消息都不会办理", cure)
    return Diagnosis(STEP, Condition.WARN, f"{off}，签到和提醒的时间会不准", cure)


def _spoken(seconds: float) -> str:
    for unit, size in (("天", 86400), ("小时", 3600), ("分钟", 60)):
        if seconds >= size:
            return f"{round(seconds / size)}{unit}"
    return f"{round(seconds)}秒"
