"""What can be wrong with the connection, for the administrator: the same sentences in the log, the doctor and the chat."""

from urllib.parse import urlsplit

from bot.chat import PlatformTrouble
from bot.ground.diagnosis import Condition, Diagnosis
from bot.platforms.unreachable import unreachable

CONNECTION, CREDENTIALS = "连接智能机器人", "Bot ID和Secret"
WHERE = "企业微信 → 工作台 → 智能机器人 → 本机器人"


def refused(trouble: PlatformTrouble) -> Diagnosis:
    cure = f"请核对 [wecom] bot_id 和 bot_secret（{WHERE}），改好后重启助手"
    return Diagnosis(CREDENTIALS, Condition.FAIL, "企业微信不接受 Bot ID 和 Secret", cure, str(trouble.code))


def replaced() -> Diagnosis:
    cure = "一个机器人只能连一处，请停掉其中一处，再重启助手"
    return Diagnosis(CONNECTION, Condition.FAIL, "另一个程序用同一个 Bot ID 接管了连接", cure)


def away(trouble: PlatformTrouble, socket_base: str) -> Diagnosis:
    return Diagnosis(
        CONNECTION,
        Condition.FAIL,
        *unreachable(str(trouble.code), urlsplit(socket_base).netloc),
        str(trouble.code),
    )
