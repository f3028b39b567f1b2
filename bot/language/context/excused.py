"""于到也没在，没跟我打招呼; 陈立是我派出去的: whether somebody who was away had been excused, told in any words [decision 275]."""

from bot.language.marking.marks import DAY, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 90
_TELLS = "说|讲|请|[问言]|知会|吱|吭|报备|交代|打?[过个声]?招呼"
_WAS_AWAY = phrase(
    "[没未不冇]有?能?用?(?:[来到在去]|参加|过来|进来|出现|露|见|赶)|[来到去][不唔][了到成]|别参加|少[了个一]|漏|[走溜翘蹽梭颠跑旷]"
    "|出差|外[出地]|下乡|[派支]出?去|值班|开庭|歇|休[息年假]|放假|失联|联系不上|关机|睡过|忘了来"
)
"""是我让李娜做的记录 and 李强忘了带笔记本 are of somebody who was there."""
_IS_DENIED = phrase("(?:不是|不算|可不是|没有?)(?:溜号|旷|无故|翘|擅自)")
_IS_NOT_EXCUSED = phrase(
    f"(?:[没未不冇]有?|莫得)(?:[跟和同给向][^，。]{{1,3}}?|提前|事先)?(?:{_TELLS}|出声|批|准|同意|认|得行|答应|回(?![来家去])|接|听)(?![了不]?[来能去])"
    "|招呼[都也]|(?:一[声句点]|半[句点])[^，。]{0,4}[不没莫]|(?:[谁哪]个?|跟谁)[也都][不没]|联系不上|失联|关机|找不[到着]|不见人|不知去向|没影"
    f"|[翘溜蹽梭颠跑旷](?=[了掉号儿会课])|悄悄|偷偷|静静鸡|放(?:飞机|鸽子)|(?<!我)(?:给|自己)?忘[了得记](?![说提写加记报])|不记得|睡过|无故|擅自|自[己个]儿?[走给]|先斩后奏"
    "|事先[^，。]{0,4}不(?:知|晓)|才(?:跟我)?[说讲拿补]|根本没有|承认没|不知道为"
)
_IS_EXCUSED = phrase(
    "我(?:已经|当时|[也都就给先]){0,2}(?:[批准派放支让叫喊]|同意|答应|应承|安排|点[了头通]|允许|说[那你您他她]?(?:可以|行|好|[^，。]{0,8}(?:别|不用|歇|回去|去吧)))"
    f"|经[^，。]{{0,4}}(?:批准|同意)|已[准批]|[准批]了[他她的假]|(?:提前|事先|会前|头天|一大?早|早就|{DAY})[^，。]{{0,10}}?(?:{_TELLS}|电话|消息|微信|找我)"
    "|打[过了]招呼|问过我|[说讲]过[了的]|报备[过了]|请[过了]假"
)
_REFUSES = phrase("不(?:批|准|同意|认|得行|行)|没有?[批准同答]|根本没有|承认没")
_IS_SOMETHING_ELSE = phrase(
    f"(?<![什怎])[吗么]？?$|迟到|早退|晚[到来]|来晚|后来[又也才]?[来到]了|(?<![没不未])(?:其实|是|也)[来到]了|[应实]到(?!人员)|{NUMBER}人|主[持讲]|转告|通知[大他她]|提醒|催|确认|取消|补学|{NAME}[、和]{NAME}|只有|不是{NAME}"
)
_IS_SAID_OUTRIGHT = phrase("缺席|全勤|(?<![没未不])(?<!没有)(?<!没跟我)请了?假")


def was_excused(said: Said) -> bool | None:
    """None where it is not told, or he uses the very word."""
    if len(said.words) > LONGEST or said.has(_IS_SOMETHING_ELSE) or said.has(_IS_SAID_OUTRIGHT):
        return None
    if not said.has(_WAS_AWAY):
        return None
    text = _IS_DENIED.sub("", said.text)
    is_not, is_so = _IS_NOT_EXCUSED.search(text), _IS_EXCUSED.search(_IS_NOT_EXCUSED.sub("，", text))
    if is_not and is_so:
        return False if _REFUSES.search(text) else None
    return True if is_so else False if is_not else None
