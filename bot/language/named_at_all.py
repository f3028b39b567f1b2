"""A question that only sounds like a known one is not answered as that: its subject has to be named [decision 29]."""

from collections.abc import Mapping

from bot.language.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.phrase import phrase

_SUBJECTS: Mapping[str, str] = {
    "must_make_up": "补|落下|错过|没去|自学|在家",
    "cost_of_absence": "[假缺少旷忘会]|[没不冇][去来到参学]|[来去到]不|出[勤差]",
    "cost_of_problem": "问题|整改|[查号条销挑]|指出|[超逾]期",
    "hand_in": "心得|笔记|[汇会]报|体会|材料|总结|[写感]|本子",
    "standard": "星|标准|细则|办法|检查|查[什啥哪些]|考[核评]|满分|名额|规则|方面|百分|打分",
    "urge_inspectors": "[催提醒通知告诉说叫让喊紧快]",
    Intent.CANCEL_ITEM: "[废撤删销消掉错除免]|不[算要成是对作]|没有?这|重复",
    Intent.OPEN_INSPECTION: "^(?!.*我问的是)",
    "paying": "费|[交缴钱转]",
    Intent.WHOAMI: "(?<!人是)谁|我(?:是[哪啥什干]|[叫算]|属于|$|？)|认[识得出]|身份|信息|资料|名[字下册]|账号|用户|绑定|权限|角色|职务|系统"
    "|[哪几那边].{0,3}(?:组|支部|个)|还是|小组|转正|预备|正式|党[员龄]|组织关系|who|[吗不吧么][？?]?$",
}
_OF_ONESELF = phrase(
    "[我俺咱]|本人|自己|个人|身份|信息|资料|账号|用户|绑定|权限|角色|认[识得出]|who|^.{0,6}$"
)
_NAMED = {subject: phrase(words) for subject, words in _SUBJECTS.items()}


def names_its_subject(text: str, read: Understanding) -> bool:
    """最晚什么时候要查完 is not about making up for a study, 我的检查任务 not about who one is."""
    if len(read.readings) != 1:
        return True
    (one,) = read.readings
    if one.intent is Intent.WHOAMI and GIST not in one.slots and not _OF_ONESELF.search(text):
        return False
    words = _NAMED.get(one.slots.get(GIST, one.intent))
    return words is None or words.search(text) is not None
