"""1号3号都改完能到几分: a question for something, whose days and numbers are its own and no card's [decision 157]."""

from bot.language.marking.marks import ANY_MARK, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ASKS_FOR_SOMETHING = phrase(
    "(?<![好十这那])几|多少|哪|谁|啥|什么|了没|有没有|如何(?=[^，。]*？)|列出|列一?下|给我看|生成|导出"
)
_MAY_BE_OF_THE_CARD = phrase(
    "^[对是好行嗯不别就]|确认|取消|算了|可以|同意|通过|退回|不[对是用要]|错|(?<![整没])改(?![完好不])|换|加|漏|去掉|删|另外|顺便|对了|先"
    f"|题目|内容|[讲学]的是|[甭别]记|地点|时间|主[题持讲]|期限|[应实]到|[都全]到|通知|一般|[较严]重|{NAME}[^哪谁几]*(?:[，。； ]|[来到在]了的)|(?:谁|哪个)说"
)
_CLAUSES = phrase("[，。；？！\n ]+")
_A_VALUE = phrase(f"^(?:{ANY_MARK.pattern}|[是在的吧个人分前内都也到来了给]|开始?|请假|缺席)*$|[室楼厅]$")
"""A clause that only names an hour, a room or a number."""


def is_an_open_question(said: Said) -> bool:
    if not _ASKS_FOR_SOMETHING.search(said.words) or said.has(_MAY_BE_OF_THE_CARD):
        return False
    told = (
        one for one in _CLAUSES.split(said.text) if one and not _ASKS_FOR_SOMETHING.search(said.plain(one))
    )
    return not any(map(_A_VALUE.search, told))
