"""提交2号，3号由李娜负责; 5号通过退回6号: two problems side by side are no row where each has a verb of its own [decision 207]."""

import re

from bot.language.phrase import phrase

_WHICH = "[0-9]{1,3}号"
_HAS_ITS_OWN = f"(?={_WHICH}(?:整改完|改[好完]|由|交给|申请|延期|还[没在]|已整改)|提交{_WHICH})"
_MAY_HAVE_ONE = phrase(f"{_WHICH}.*{_WHICH}")
_WAYS = tuple(
    (phrase(said), plain)
    for said, plain in (
        (f"^提交({_WHICH})[，； ]?{_HAS_ITS_OWN}", r"\1整改完成了，"),
        (f"^([一-鿿]{{2,3}})(?<![由让不别我是谁])负责({_WHICH})[，； ]?{_HAS_ITS_OWN}", r"\2由\1负责，"),
        (
            f"^({_WHICH}(?:(?:验收)?(?:通过|销号)(?=退回{_WHICH})|(?:还没看|先放着)(?=通过{_WHICH}|{_WHICH}(?:同意|通过))))",
            r"\1，",
        ),
    )
)


def each_with_its_verb(text: str) -> str:
    for said, plain in _WAYS if _MAY_HAVE_ONE.search(text) else ():
        text = said.sub(plain, text)
    return text


_A_RULING = f"[先再]?(不批准?|不同意|驳回?|批准?|同意)({_WHICH})的?(?:延期)?[，。]?"
_RULINGS = phrase(f"(?=.*延期)(?!.*(?:[号期的]，[^再]))(?:[两三]个延期，?)?(?:{_A_RULING}){{2,}}")


def each_extension(text: str) -> str:
    """批8号不批7号 has no pause, and its 8号 would pass for a day."""
    each = re.findall(_A_RULING, text) if _RULINGS.fullmatch(text) else []
    rulings = [f"{'不' * (ruled[0] in '不驳')}同意{which}延期" for ruled, which in each]
    return "，".join(rulings) or text
