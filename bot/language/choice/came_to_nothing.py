"""我以为收齐了; 找他谈话了，人没在; 批了才怪: the deed's words stand in a frame that turns them round [decision 223].

unreal.py knows the words that govern a verb within its clause. These frames hold for any deed, around the whole of it.
"""

import re
from collections.abc import Mapping

from bot.language.intents import Intent
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 32
_IN_IT = "[^，。；\n ]"
_END = "[了啦吧呢啊]*[。！）]?$"
_TO_DO = "(?:去|再)?(?:[和跟找给同](?![你您])|自?学|补|[谈聊批改看]|整改|销号|验收|同意|参加|请假)"

_OF_ANY_DEED = (
    f"^{_IN_IT}*(?<![可加予难所])以为{_IN_IT}*。?$",
    f"^{_IN_IT}*(?:没空|懒得|不敢|来不及|顾不上){_TO_DO}{_IN_IT}*。?$",
    f"(?:才怪|个鬼|[，（]并没有|[，（]假的|，骗你的|，开玩笑的?|，做梦|[，？]想得美|，怎么可能){_END}",
)
_OF_A_REPORT = (
    f"^{_IN_IT}*(?<![不别至多])(?:忘[了记]*|漏|少)(?![登记报录签]){_TO_DO}(?![登记报录签]){_IN_IT}*。?$",
    f"^(?:{DAY}|{PART})*(?:别人|人家|同事们?|他们|隔壁)(?![^。]*[我咱])",
    f"(?:想|打算|计划|准备|要(?=自?[学看签]))[^，。； 了]+，(?:后来|结果|最后|想想){_IN_IT}*(?:去了|走了|没去|放弃了|算了|睡着了|停电了)。?$",
    f"，(?:我|下雨|后来|结果|临时|都|被)*(?:给忘|没去成|没赶上|睡过头|错过|取消|泡汤|黄|是别人去的){_END}|(?:泡汤|的事黄)了。?$",
)
_NOBODY_THERE = f"，(?:[他她人]|办公室)?(?:[没不]在|没人|没找到人?|扑了?个?空|白跑了?{NUMBER}?一?趟|(?<=[他她])(?:出差|休假|请假|开庭去?)了){_END}"
_ONLY_ARRANGED = f"^(?:{DAY}|{PART}|我)*(?:约好?了?|通知|想|改天|找时间|记得|抽时间)(?:[和跟找]|{NAME}来)(?![^。]*[，谈聊]了.){_IN_IT}*。?$"
_A_PART_OF_IT = (
    f"了(?:个开头|(?:一|{NUMBER})(?:点点?|小?半|部分)|几页|{NUMBER}分之.|三分之一)。?$|到(?:一|{NUMBER})半"
)
_ONLY_PROMISED = f"^{ITEM}(?:问题)?(?:一定|肯定能|准备(?!好)|等(?!{NUMBER})|已经?(?:通知|安排|提醒|要求|催)){_IN_IT}*。?$|不肯|(?<![^，。])没.成。?$|想..没.成|差点儿?就|改得差不多|失败了"
_NOT_MADE_UP = f"^补学[中去]$|^我补学$|补学一点点?$|^我?忘[了记]*补[学课]{_END}|补[学课]还?没[做弄]完{_END}"
_ONLY_OF_SIGNING = f"^已到[庭岗]$|^我?(?:担心|怕)忘[了记]*签到{_END}|^签个?到[太真好](?:麻烦|费劲){_END}"
_NO_VERDICT = (
    f"(?:销号|验收|通过|批准)(?:就|先)(?:算了|免了|别想了){_END}|(?:销号|验收|通过)(?:还早|没戏){_END}|也想(?:销号|通过)|不是我批的"
    f"|^{_IN_IT}*(?:忘[了记]*|差(?:一|{NUMBER})?点儿?就?)(?:给{ITEM})?(?:批|销号|通过){_IN_IT}*。?$"
    f"|^{PERIOD}我(?:同意|批准?)(?:[过了]{NAME}|{NAME}请假了)"
)
_NO_LEAVE = (
    f"(?:省得|差点儿?[就要]+|不好意思)请假{_END}|请不(?:了|到|成|下来)假{_END}|不得不(?:去|参加){_END}|请假{_IN_IT}{{0,4}}(?:的事[黄算]|就免)了。?$"
    f"|(?:本来|原本)要{_IN_IT}+，(?:现在(?:能|可以|没事)|后来取消|庭改期){_IN_IT}{{0,3}}了。?$"
)
_NOT_ALL_IN = f"^{_IN_IT}*(?:齐了就好|本来能收齐的|(?:核?算|开)[好完]|齐前别报){_END}|^(?:大部分|大多数|支委的){_IN_IT}*党费"

_FRAMES: Mapping[Intent, tuple[str, ...]] = {
    Intent.CHECK_IN: (*_OF_A_REPORT[1:], _ONLY_OF_SIGNING),
    Intent.LOG_STUDY: _OF_A_REPORT,
    Intent.LOG_ACTIVITY: _OF_A_REPORT,
    Intent.MAKE_UP: (*_OF_A_REPORT[1:3], _A_PART_OF_IT, _NOT_MADE_UP),
    Intent.LOG_TALK: (*_OF_A_REPORT, _NOBODY_THERE, _ONLY_ARRANGED),
    Intent.LOG_DUES: (_OF_A_REPORT[1], _NOT_ALL_IN),
    Intent.SUBMIT_ITEM: (_OF_A_REPORT[0], _A_PART_OF_IT, _ONLY_PROMISED),
    Intent.APPROVE: (_NO_VERDICT,),
    Intent.VERIFY_ITEM: (_NO_VERDICT, _NOBODY_THERE, _A_PART_OF_IT),
    Intent.LEAVE: (_NO_LEAVE,),
}
_WAYS = {deed: phrase("|".join((*_OF_ANY_DEED, *frames))) for deed, frames in _FRAMES.items()}
_HAS_BEEN_ALL_THE_SAME = phrase(f"[补记登]上|登记|记一?下|{EVENT}.*补[学完]|{LENGTH}，{_IN_IT}*{EVENT}")
_NO_MEETING_THEN = phrase("来不及[去参]|没空[去参]|顾不上[去参]|不敢[去参]")


def came_to_nothing(said: Said, deed: Intent) -> bool:
    """Of a short message that tells nothing else."""
    if deed not in _WAYS or len(said.words) > LONGEST or said.has(_HAS_BEEN_ALL_THE_SAME):
        return False
    if deed is Intent.SUBMIT_ITEM and len(re.findall(ITEM, said.text)) > 1:
        return False
    if deed is Intent.LEAVE and _NO_MEETING_THEN.search(said.words):
        return False  # that is why he asks for it
    return said.has(_WAYS[deed]) or _WAYS[deed].search(said.words) is not None
