"""不用撤销, 还没顾上谈, 女儿补完课了: the words of a deed, where it is not done, or not by anybody of the branch [talk 1, 18]."""

import re
from collections.abc import Mapping

from bot.language.intents import Intent
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_VERBS: Mapping[Intent, str] = {
    Intent.REVOKE: "撤|删|作废|取消",
    Intent.CANCEL_MEETING: "取消|撤|不[开搞上办学]|停",
    Intent.MOVE_MEETING: "[改挪推调换延]|提前",
    Intent.LEAVE: "请.{0,2}假|告假|假|[来去加到]不[了成]",
    Intent.LOG_STUDY: "学(?!习[是还都也一我])|参加|(?<!别)[看读听去]",
    Intent.MAKE_UP: "补|[看学读]了|完成",
    Intent.LOG_TALK: "[谈聊](?!心?谈?[心话]的?[，还没都])",
    Intent.LOG_ACTIVITY: "[去做搞讲交]|参加",
    Intent.MUTE: "关|停|静音|[别莫不甭勿].{0,5}(?:提醒|发|催|吵|烦|弹)",
    Intent.APPROVE: "同意|[批准]|通过|认可|可以|行",
    Intent.READ_STANDARD: "[看读阅学]|知悉",
    Intent.OBJECT_ITEM: "异议|申诉|意见|不[认服]",
    Intent.EXTEND_ITEM: "延|宽限|缓",
    Intent.VERIFY_ITEM: "通过|销|合格|过[了吧]",
    Intent.RETURN_ITEM: "退|打回|驳回|不通过|重[新做弄改]",
    Intent.ACKNOWLEDGE_ITEM: "签收|收到",
    Intent.OPEN_INSPECTION: "启动|发起|开展|开始",
    Intent.DRAW_SPOT_CHECK: "抽(?!查[先还暂就])",
    Intent.APPLY_STAR: "申报|报",
    Intent.REGRADE_ITEM: "调|改|[升降]",
    Intent.NOTIFY: "催|提醒|通知|[喊叫发]",
}
"""By which a deed is told or asked for."""
_DEEDS = {intent: phrase(verbs) for intent, verbs in _VERBS.items()}
_NOT = phrase(
    "(?:(?<![能要用可得行])不|(?<![分个特告级])别|(?<!有)没|[莫甭勿未冇无]|差点|谈不上|并非)"
    "(?:[有用要必需须准许忙就再点能得]|(?<=能)算|[急忙]着|说|作|予|敢|妄?称|着急|打算|顾得?上|来得及|给我|帮我|申请|提|[跟和找][^，。 跟和找]{1,3})*$"
)


_MEANS_TO = {
    Intent.LEAVE: phrase("^[^请]*请[了过][两三四五几2-9][回次]假[^请]*$"),
    Intent.MAKE_UP: phrase(
        "(?:想|准备|打算|计划)[^，。登记起]{0,10}补(?:上|一下|一补|起来)?(?=$|[，。？ ])"
        "|^(?!.*(?<![没未])[看学补读][完好]了).*(?:[没未][看学补读]完|[看学]了一半).*(?:[明后]天|今晚|晚上|周末|回头|回去)[^，。了]{0,6}(?:补|[看学])[^，。了]{0,3}$"
    ),
    Intent.CHECK_IN: phrase("^[^签]*(?:能|可以)(?:参加|来|去)了[^签到]*$|^[^签]*(?:双|社区)报到[^签]*$"),
}


def is_denied(said: Said, intent: Intent) -> bool:
    """Each time that the deed is named, a no stands before it; or it is only meant to be done."""
    if intent in _MEANS_TO and _MEANS_TO[intent].search(said.words):
        return True
    named = list(_DEEDS[intent].finditer(said.words)) if intent in _DEEDS else []
    return bool(named) and all(_NOT.search(said.words, 0, one.start()) for one in named)


KIN = (
    "孩子|小孩|娃|崽|伢|仔(?!细)|儿子|女儿|闺女|丫头|孙[子女娃儿]|外孙|[大二宝]宝|老[婆公伴妹弟姐哥爸妈]|儿?媳妇|爱人|婆婆|侄[子女]|外甥|邻居"
    "|我[爸妈妹弟姐哥]"
)
PARTIES = (
    "[原被]告|当事人|执行人|申请人|上诉人|嫌疑人|律师|陪审员|证人|[男女双对]方|两口子|企业|公司|物业|老赖"
)
_ONES_OWN = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_ACTIVITY})
_SOMEBODY_ELSE_DOES = phrase(
    f"(?:^(?:我家?的?|俺家?)?|[陪给])(?:{KIN})[^，。 我睡完了]{{0,10}}(?:补[课习完上了]|学了|志愿|签到|打卡|报到|开.{{0,4}}会)"
    f"|^(?:我家?的?|俺家?)?(?:{KIN})[^，。 我俺陪带和跟让叫拉睡完了]{{0,12}}[做干]了[^，。 ]{{0,6}}志愿"
)
_WITH_SOMEBODY_ELSE = phrase(f"(?:[跟和找与催]|提醒|通知)(?:一?下|那个?|[我俺]家?)?(?:{KIN}|{PARTIES})")
_OF_THE_COURT = phrase("审限|举证|执行异议|管辖|承办人|合同|用印|标的|取保|诉讼费|本院认为|工单|等保")
_A_CASE = phrase(r"[民刑行执赔][初终再申特保复异恢]\d+号")
_DECISIONS = frozenset(
    {Intent.APPROVE, Intent.REFUSE, Intent.OBJECT_ITEM, Intent.EXTEND_ITEM, Intent.RETURN_ITEM}
)
_OF_THE_BRANCH = phrase("假|补学|整改|支部|问题|党|[，。 ].*[号条项]|[号条项].{0,6}[延退异]")
_TELLS_OF_HIS_OWN = phrase(f"被?(?:{PARTIES})(?:说|讲|来电)")
_FOR_HIM = phrase("[帮给替代][他她]也?(?:签|记上|登上)")
_HE_HIMSELF = phrase("我(?:也|已经?|自己|人)?(?:[到来]了|签|在)|^签到")
_OF_PRIVATE_LIFE = phrase(
    "^(?!.*(?:[党签]|志愿|学习|自学|普法|我[到来]))(?:.*(?:健身房|私教|驾校|瑜伽)|.*(?:快递|外卖|奶茶|咖啡|盒饭|包裹)也?到了[啊啦。！]*$)"
)
_AND_I = phrase("[，。 ].*(?:[党记登]|我.*[学补到])")


def is_of_outsiders(said: Said, intent: Intent) -> bool:
    """A child's lesson is nobody's study, a word with the plaintiff no talk with a member."""
    if intent is Intent.CHECK_IN and _FOR_HIM.search(said.words) and not _HE_HIMSELF.search(said.words):
        return True
    if intent in _ONES_OWN and _OF_PRIVATE_LIFE.search(said.words) and said.event() is None:
        return True
    if intent in _ONES_OWN:
        return bool(_SOMEBODY_ELSE_DOES.search(said.words)) and not _AND_I.search(said.words)
    if intent is Intent.LEAVE:
        return bool(_TELLS_OF_HIS_OWN.match(said.words)) and said.event() is None and "我" not in said.words
    if intent in _DECISIONS:
        words = _A_CASE.sub("", said.words)
        return bool(_OF_THE_COURT.search(words)) and not _OF_THE_BRANCH.search(words)
    alone = intent in (Intent.LOG_TALK, Intent.NOTIFY) and not re.search(NAME, said.text)
    return alone and _WITH_SOMEBODY_ELSE.search(said.words) is not None
