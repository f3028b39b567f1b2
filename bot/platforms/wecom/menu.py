"""The application's menu, three by five [wecom 23]. An entry's key is a button's: it says a sentence, and the bot does what that does."""

from bot.chat import Undeliverable
from bot.ground.diagnosis import Condition, Diagnosis
from bot.ground.exchange import Json
from bot.platforms.wecom.client import WeComClient

ENTRIES = {
    "签到": {"签到": "签到", "今天学什么": "今天学什么", "近期安排": "最近有什么会", "我的记录": "我的记录", "怎么请假": "怎么请假"},
    "支部": {"我们几分": "我们几分", "谁没签到": "谁没签到", "签到码": "签到码", "整改情况": "整改情况", "还差什么会": "还有什么会没开"},
    "待办": {"待办": "还有什么要办", "怎么说": "帮助", "我是谁": "我是谁"},
}  # fmt: skip
"""Name → name of the entry → what it says."""
STEP = "应用的菜单"
NONE = 46003
"""The application has no menu."""


def menu() -> Json:
    return {
        "button": [
            {"name": name, "sub_button": [_entry(label, says) for label, says in entries.items()]}
            for name, entries in ENTRIES.items()
        ]
    }


def _entry(label: str, says: str) -> Json:
    return {"type": "click", "name": label, "key": f"say:{says}"}


async def is_there(client: WeComClient) -> bool:
    """Whether the application has a menu, ours or the unit's own."""
    try:
        return bool((await client.menu()).get("button"))
    except Undeliverable as refused:
        if refused.code == NONE:
            return False
        raise


async def diagnosed(client: WeComClient) -> Diagnosis:
    if await is_there(client):
        return Diagnosis(STEP)
    return Diagnosis(STEP, Condition.WARN, "还没有菜单，党员只能打字", "请执行 fivestar doctor --fix")
