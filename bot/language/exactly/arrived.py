"""给李娜那话捎到没; 老陈收到没有: whether one's own word for a colleague has gone out."""

from collections.abc import Callable

from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.marking.marks import DAY, NAME, PART
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

ARRIVED, NOTICE_ARRIVED, FOR_HIM = "word_arrived", "notice_arrived", "notices_for_him"
ANSWERED = "answered"
"""The slot that says that he waits for the other's answer."""
LONGEST = 40
_WHETHER = "(?:[捎带转送收]到|转告|发[给出]去?[他她]?)(?:了?(?:没有?|吗|冇)|了吧)[啊呀？?]*$"
_MAY_ASK = phrase(_WHETHER)
_ASKS = phrase(
    f"(?:{DAY}|{PART}|{NAME}|刚才|我?让你|[我给的那个句条话捎带， ]|[边儿]|转告|提醒|催)+{_WHETHER}"
)


_HIS_WORD = "(?:我[^，。]{0,4}的|那[句个]|转告的)(?:话|口信)"
_OF_HIS_WORD = phrase(
    f"[^，。问跟]{{0,12}}{_HIS_WORD}[^，。]{{0,5}}(?:[捎带转送收]到|转告|转给.{{1,3}})了?(?:没有?|吗)[啊呀？?]*"
    "(?:[， ]?[他她](?:是?[怎咋]么?说的|回话?了?[没吗]有?)[啊呀？?]*)?|[^，。问跟]{2,6}回(?:话|复|我)了?(?:没有?|吗)[啊呀？?]*"
)
_THE_NOTICE = "(?:(?>(?:昨天|今天|上午|下午|早上|前天|刚才?|上次|之前|我|那[个条份]|发[给出的]?|给|各?支部|书记们?|大家|他们|的|[^，。通哪谁]{1,6}的(?=通知)|[， ])*)(?<=[的个条份才])通知|通知(?=都))"
_DID_IT_REACH = phrase(
    f"{_THE_NOTICE}[， ]?(?>(?:大家|他们|书记们|都|全|已经|是不是|有没有)*)"
    "(?:(?:[送收看发]到|送达|看|回复?)了?(?:没有?|吗|吧)|(?:还?有?(?:谁|哪些(?:人|书记|支部)?|哪几个|几个人?|多少人)还?没?有?(?:[收看送]到|看|回复?(?:收到)?|读)了?))[啊呀呢？?。]*"
)
_ANY_FOR_HIM = phrase(
    "(?:最近|这[几两]天|今天|这周)?(?:有(?:没有|啥|什么|新的?)+通知(?:是?我(?:还?没看到?|漏[看掉]?了?)的?)?[吗不没么]?有?"
    "|我(?:有没有|是不是)?(?:漏[看掉]?了?|错过了?)(?:啥|什么)通知了?[吗没]?|有(?:没有)?人给我(?:带话|留言|捎话)了?[吗没]?)[啊呀？?。]*"
)


_HAS_HE_ANSWERED = phrase(
    "^(?!.*(?:假|批|延期|异议|验收|通知|大家|他们|[你谁]回|我回[复话]))(?=.*(?:[吗么没？]|没有)).*(?:回(?:话|复|信|音|我|消息)|答复)(?!“)"
    "|^[^，。]{1,4}(?:回了(?:吗|没有?)|是?[怎咋]么?(?:说|回)的?)[啊呀？?]*$"
    "|让你(?:[捎带转]|转告).*(?:[捎带转发送][到给]|发出去)[^，。]{0,4}(?:没有?|吗)[啊呀？?]*$"
)


def asks_for_an_answer(words: str) -> bool:
    """张书记回话了没有; 有回音吗"""
    return len(words) <= LONGEST and _HAS_HE_ANSWERED.search(words) is not None


def of_notices(text: str) -> Understanding | None:
    """我昨天发的通知都送到了吗; 有啥通知我没看的不."""
    words = clean(text) if len(text) <= LONGEST else ""
    what = (
        NOTICE_ARRIVED if _DID_IT_REACH.fullmatch(words) else FOR_HIM if _ANY_FOR_HIM.fullmatch(words) else ""
    )
    return Understanding((reading(Intent.QUERY_OWN, what=what, **{GIST: what}),)) if what else None


def whether_it_arrived(text: str, whole: Callable[[str], Said]) -> Understanding | None:
    is_of_his_word = len(text) <= LONGEST and _OF_HIS_WORD.fullmatch(clean(text)) is not None
    said = whole(text) if is_of_his_word or _MAY_ASK.search(text) else None
    whom = said.known() if said is not None and (is_of_his_word or _ASKS.fullmatch(said.text)) else []
    if len(whom) != 1 or said is None or whom[0] == said.speaker:
        return None
    return Understanding(
        (
            reading(
                Intent.QUERY_OWN,
                what=ARRIVED,
                account=whom[0].account,
                **{GIST: ARRIVED if is_of_his_word else None},
            ),
        )
    )
