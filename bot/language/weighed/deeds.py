"""The words by which each matter is told, and what may be named several times in it (sifting.py)."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from bot.language.intents import Intent
from bot.language.marking.days import Tense
from bot.language.marking.marks import MarkKind
from bot.language.phrase import phrase

_K = MarkKind
_DAYS, _ITEMS = (_K.DAY, _K.EVENT), (_K.ITEM,)


@dataclass(frozen=True, slots=True)
class Deed:
    """The words by which a matter is told, and the kinds of marks that may be rivals in it."""

    words: re.Pattern[str]
    kinds: tuple[MarkKind, ...]
    tense: Tense = Tense.PAST


_AHEAD = Tense.FUTURE
DEEDS: Mapping[Intent, Deed] = {
    Intent.CHECK_IN: Deed(phrase("签|打卡|报到|参加|到[了啦场]|来了|去[了的]|听"), _DAYS),
    Intent.LOG_STUDY: Deed(phrase("[学看读]|参加"), (*_DAYS, _K.LENGTH)),
    Intent.MAKE_UP: Deed(phrase("补|看完"), (*_DAYS, _K.LENGTH)),
    Intent.LEAVE: Deed(phrase("假|[来去加到]不[了成]"), (*_DAYS, _K.NAME, _K.LENGTH, _K.PERIOD), _AHEAD),
    Intent.LOG_TALK: Deed(phrase("[谈聊唠]"), (_K.DAY, _K.NAME)),
    Intent.REVOKE: Deed(phrase("[撤删销]|作废|不用?请"), _DAYS),
    Intent.MUTE: Deed(phrase("提醒|打扰|静音|[催吵]"), (_K.DAY, _K.LENGTH, _K.PERIOD), _AHEAD),
    Intent.APPROVE: Deed(phrase("同意|[批准]"), (_K.ITEM, _K.NAME)),
    Intent.REFUSE: Deed(phrase("不同意|不[批准]|驳回"), (_K.ITEM, _K.NAME)),
    Intent.ACKNOWLEDGE_ITEM: Deed(phrase("签收|收到"), _ITEMS),
    Intent.SUBMIT_ITEM: Deed(phrase("[完好齐]|提交"), _ITEMS),
    Intent.EXTEND_ITEM: Deed(phrase("延|宽限|缓"), (_K.ITEM, _K.DAY, _K.LENGTH), _AHEAD),
    Intent.OBJECT_ITEM: Deed(phrase("异议|申诉|不[认服]"), _ITEMS),
    Intent.VERIFY_ITEM: Deed(phrase("通过|销号|合格|过了"), _ITEMS),
    Intent.RETURN_ITEM: Deed(phrase("退|打回|不通过"), _ITEMS),
    Intent.PLAN_ITEM: Deed(phrase("负责|牵头|交给|前"), (_K.ITEM, _K.DAY, _K.NAME), _AHEAD),
    Intent.REOPEN_ITEM: Deed(phrase("反弹|重开"), _ITEMS),
    Intent.REGRADE_ITEM: Deed(phrase("[改调]"), _ITEMS),
    Intent.CANCEL_ITEM: Deed(phrase("作废|[撤删]"), _ITEMS),
    Intent.LOG_MEETING: Deed(phrase("[开上搞]"), (*_DAYS, _K.LENGTH, _K.TIME, _K.BRANCH)),
    Intent.PLAN_MEETING: Deed(phrase("[开上搞定]"), (*_DAYS, _K.TIME), _AHEAD),
    Intent.MOVE_MEETING: Deed(phrase("[改挪推调]|提前"), (*_DAYS, _K.TIME), _AHEAD),
    Intent.CANCEL_MEETING: Deed(phrase("取消|不[开搞上]"), _DAYS, _AHEAD),
    Intent.LOG_ACTIVITY: Deed(phrase("志愿|共建|培训|党课|诺"), (_K.DAY, _K.LENGTH, _K.NAME, _K.NUMBER)),
    Intent.LOG_DUES: Deed(phrase("[齐差交缴]"), (_K.PERIOD, _K.NAME)),
    Intent.ADD_FINDING: Deed(phrase("整改|限"), (_K.BRANCH, _K.LENGTH, _K.DAY), _AHEAD),
    Intent.NOTIFY: Deed(phrase("催|提醒|通知|喊"), (*_DAYS, _K.NAME, _K.BRANCH), _AHEAD),
    Intent.OPEN_INSPECTION: Deed(phrase("启动|查"), (_K.PERIOD, _K.BRANCH)),
    Intent.DRAW_SPOT_CHECK: Deed(phrase("抽"), (_K.NUMBER,)),
    Intent.GRADE: Deed(phrase("[给打]"), (_K.BRANCH, _K.NUMBER)),
    Intent.APPLY_STAR: Deed(phrase("报"), (_K.NUMBER,)),
    **dict.fromkeys(
        (
            Intent.QUERY_STANDING, Intent.QUERY_GAP, Intent.QUERY_ITEMS, Intent.QUERY_MISSING, Intent.QUERY_OWN, Intent.QUERY_TERM,
            Intent.QUERY_WHAT_IF, Intent.QUERY_TODO, Intent.QUERY_REMINDERS, Intent.EXPORT,
        ),
        Deed(phrase("[几哪谁啥吗没]|多少|什么"), (_K.BRANCH, _K.PERIOD, *_DAYS, _K.ITEM)),
    ),
    Intent.QUERY_CALENDAR: Deed(phrase("[几哪啥吗]|什么"), (_K.PERIOD, *_DAYS), _AHEAD),
}  # fmt: skip
