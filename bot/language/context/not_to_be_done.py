"""支委会暂不取消, 1号不必作废: the word of a deed is there, and stands behind a no wherever it stands."""

from bot.language.intents import Intent
from bot.language.phrase import phrase

_NO = phrase(
    "(?<![能得要可用需])(?:[暂先]时?[不别]|不(?:用|必|要|宜|予|再|能|需要?)?|无[需须]|没必要|暂缓|尚未|还没有?|(?<![级分区特个类])别|甭)(?:再|给[他她]?们?)?$"
)
_ITS_WORD = {
    Intent.ACKNOWLEDGE_ITEM: phrase("签收?|收到|认领|提交"),
    Intent.SUBMIT_ITEM: phrase("提交"),
    Intent.RETURN_ITEM: phrase("[退打驳]回"),
    Intent.CANCEL_ITEM: phrase("作废|撤|删|错了"),
    Intent.CANCEL_MEETING: phrase("取消|撤|停|不[开上办搞学]"),
    Intent.OPEN_INSPECTION: phrase("启动|开[始展]"),
    Intent.REGRADE_ITEM: phrase("改[为成]|[升降调]"),
    Intent.MOVE_MEETING: phrase("改[到成在为]|推迟|提前|[挪换延调放]"),
}
_IN_ONE_CLAUSE = frozenset({Intent.REGRADE_ITEM, Intent.MOVE_MEETING, Intent.RETURN_ITEM})
"""地点不改，四点开: another clause may tell what is to be done without any word for it."""
_MAY_TURN_IT = phrase("不行|不成|不可|的话|就|[吗么？]|为[啥什]|怎么|咋")
_URGES = "(?:通知|催|提醒)"
_HE_SEES_TO_IT = phrase(
    f"(?:[好的嗯我都， ]|已经|刚才?|早就)*(?:{_URGES}过(?:他们)?了|(?<=已经){_URGES}(?:他们)?了"
    f"|(?:回头|自己|当面|打电话)+[去来再]?{_URGES}(?:一?下|催|他们)*|(?:那个)?通知先?[不别]用?发了)[吧啊。]*"
)
"""催过了; 我回头催一下: nothing is to be sent."""
_IS_NOT_HIS = phrase("[^，。 ]{2,6}不[归由是][一-鿿]{2,4}(?:管|负责)[的了。]*")
LONGEST = 40
_DO_NOTHING_YET = phrase("^[^：]*[。？][请你您]*(?:先|暂时?)(?:不要|别|不用?)操作。?$")


def bids_us_wait(words: str) -> bool:
    """A last sentence of its own, whatever deed was spoken of."""
    return _DO_NOTHING_YET.match(words) is not None


def is_not_to_be_done(words: str, deed: Intent) -> bool:
    if deed is Intent.NOTIFY:
        return _HE_SEES_TO_IT.fullmatch(words) is not None
    if deed is Intent.PLAN_ITEM:
        return _IS_NOT_HIS.fullmatch(words) is not None
    its_word = _ITS_WORD.get(deed)
    if its_word is None or len(words) > LONGEST or _MAY_TURN_IT.search(words):
        return False
    if deed in _IN_ONE_CLAUSE and any(pause in words.strip("，。") for pause in "，。； "):
        return False
    found = list(its_word.finditer(words))
    return bool(found) and all(_NO.search(words, 0, one.start()) for one in found)
