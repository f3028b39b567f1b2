"""加上主讲人方浩; 地点写上三楼会议室: whatever verb stands beside a field's name is no part of its value [decision 222]."""

from bot.language.cards.labelled import CLAUSE
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ADDS = "(?:再?[加补添][上个]|再?加一?个|把)"
_WRITES = "(?:就?[写填]上(?![级午海半诉访网])|就?[写填]|[加补]上|为)"
_FIELDS = {
    "主讲人": "主讲人?|讲课的?人|授课人?",
    "地点": "地点|地方",
    "主题": "主题(?!党日|教育)|题目|议题|内容(?=填|[写加补]上)",
}
MAY_NAME_ONE = phrase("主讲|[讲授]课|地[点方]|[主议]题|题目|内容")
_WHO = phrase(f"{_ADDS}?(?:{_FIELDS['主讲人']})(?:{_WRITES}|[是：定])?(?P<value>{NAME})(?:同志)?吧?")
_WHAT = {
    field: phrase(
        f"(?:{_ADDS}(?:{words})(?:{_WRITES}|[是：]|[定放][在为])?|(?:{words}){_WRITES})(?P<value>[^，。 ]{{2,30}}?)吧?"
    )
    for field, words in _FIELDS.items()
    if field != "主讲人"
}
_ONE_MORE = phrase("[加补添]")
_LEADS_IN = phrase("漏了|忘了|哦|对了|还有|等等")
_IS_NO_VALUE = phrase("^(?:[错对了改换去删不没啥的]|什么|[加补写填]上)")


def in_plain_words(said: Said) -> str:
    """地点是三楼会议室. Empty unless every clause names a field and its value."""
    clauses = [one for one in CLAUSE.findall(said.text) if not _LEADS_IN.fullmatch(one)]
    plain = [_one(said, one) for one in clauses]
    return "，".join(plain) if all(plain) and not said.asks else ""


def _one(said: Said, clause: str) -> str:
    for field, way in {"主讲人": _WHO, **_WHAT}.items():
        found = way.fullmatch(clause)
        if found and not _IS_NO_VALUE.match(value := said.marks.plain(found["value"])):
            is_one_more = field == "主题" and _ONE_MORE.search(clause[: found.start("value")])
            return f"再加一个议题：{value}" if is_one_more else f"{field}是{value}"
    return ""
