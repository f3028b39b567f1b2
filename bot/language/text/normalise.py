"""One form for all the ways to type: widths, punctuation, pictures and mentions."""

import re
import unicodedata
from functools import lru_cache

from bot.language.phrase import many_ways, phrase

LONGEST = 700
"""Characters that are read; pasted minutes are shorter, and a reading must take bounded time."""

_PUNCTUATION = str.maketrans(
    {
        ",": "，", ";": "；", ":": "：", "!": "！", "?": "？", "(": "（", ")": "）", "｡": "。", "､": "、",
        "「": "“", "」": "”", "『": "“", "』": "”", "〝": "“", "〞": "”", "〔": "〔", "﹑": "、", "\t": " ", "\r": "\n",
        "\u3000": " ", "〖": "【", "〗": "】", "•": "·", "‧": "·", "∙": "·", "・": "·", "–": "-", "—": "-", "～": "~",
        "〜": "~", "−": "-", "／": "/",
    }
)  # fmt: skip
_SIMPLIFIED = str.maketrans(
    "號簽請確認週開會員學習課黨組銷補時點鐘個們幾嗎沒來題問準應實記錄動務談話費議這還誰麼兩與後過裡幫錯對說發給參遲驗檢績報謝為樓齊評級聽講讀條傳達況現數",
    "号签请确认周开会员学习课党组销补时点钟个们几吗没来题问准应实记录动务谈话费议这还谁么两与后过里帮错对说发给参迟验检绩报谢为楼齐评级听讲读条传达况现数",
)
"""Writing by finger brings traditional characters: those of our own words, which are seldom in a name."""
_PICTURE = phrase(
    "[\U0001f000-\U0001faff\u2190-\u21ff\u2300-\u23ff\u2460-\u24ff\u2600-\u2604\u2606-\u27bf\u2b00-\u2bff\ufe00-\ufe0f\u20e3"
    "\u200b-\u200f\u202a-\u202e\u2060-\u206f\ue000-\uf8ff\ufff0-\uffff\U000e0000-\U000e01ff\U000f0000-\U0010ffff"
    "\x00-\x08\x0b-\x1f\x7f-\x9f]"
)
_FACE = phrase(
    r"\[[A-Za-z\u4e00-\u9fff]{1,4}\]|\[[A-Za-z]{5,12}\]|/(?:微笑|强|抱拳|玫瑰|ok|OK|愉快|呲牙|合十)"
)
_MENTION = phrase(
    "@(?:五星小助手|五星支部助手|五星支部|五星助手|小助手|党建小助手|支部小助手|助手|机器人|小五|五星)[ \u2005]?"
    "|@[^ \u2005\n，。：@]{1,16}[ \u2005]|@[^ \u2005\n，。：@]{1,16}$"
)
_MENTIONED = phrase(
    "(?:(?<=[帮替和跟与由除])|(?<=除了)|(?<=.)(?=@[一-鿿]{2,3} (?:..)?(?:请假|缺席|没[来到]|迟到|主[持讲])(?:$|[，。； 了])))"
    "@(?!.?助手|机器人|小五|五星)([一-鿿]{2,3}) "
)
"""…，@孙涛 请假: he is spoken of, and not to."""
_COLON_IN_TIME = phrase(r"(?<=\d)：(?=\d{2})")
_BLANKS = phrase(r"[ \u00a0\u2000-\u200a\u2005]+")
_LINES = phrase(r" *\n[ \n]*")
_DOTS = phrase(r"\.{2,}|。{2,}|…+")
_A_RUN_OF_PAUSES = phrase("[，。、；？！]{7,}")
_REPEATED = phrase(r"([，、；！？~])\1+")
_LATIN_STOP = phrase(
    r"(?<=[到应实席假]\d)\.(?=[\u4e00-\u9fff])|(?<=[到应实席假]\d\d)\.(?=[\u4e00-\u9fff])|(?<![A-Za-z0-9])\.(?!\d)"
    r"|(?<=[\u4e00-\u9fff])\.(?=[\u4e00-\u9fff\n ]|$)|\.$"
)
_TICKS = "√✓✔☑✅"
_TICKED = phrase(f"(?<=[\u4e00-\u9fff])[ ]?[{_TICKS}×✗✘❌](?![今明昨]天)")
"""雷鸣√ 李强×: a list of who came, ticked off."""
_HEADS_VERDICTS = phrase("^(?:批假|请假审批)[：:，, \n]*")
_PLAIN = phrase(r"[\u4e00-\u9fff，。、；？！]*|[\u4e00-\u9fff]+(?: [\u4e00-\u9fff]+)+")
"""Nothing in it has another form; most messages are like that."""
_SLASH = phrase(r"(?<=[\u4e00-\u9fff])/|/(?=[\u4e00-\u9fff])")
"""5.18/支委会/应到5: a list; between figures it is a date."""
_ARROW = phrase(
    r"(?<=\w) ?(?:→|➡\ufe0f?|[-=]>) ?(?=[\d周下明后]|一般|较重|严重)|(?<=[室厅庭]) ?(?:→|➡\ufe0f?|[-=]>) ?(?=.{2,6}[室厅庭])"
)
"""7.15→7.22"""
_POINT = phrase(r"(?:^|(?<=[：:； ]))(\d)(?:、(?=\d)|\ufe0f?\u20e3|\.(?=\d+[号月日]))", re.MULTILINE)
"""1、27号合格: the point of a list is no part of the number behind it."""
_ANY_POINT = phrase(r"(?:^|(?<=[：:； ]))(\d)(?:[、）)]|\ufe0f?\u20e3|\.(?=\D|\d+[号月日]))", re.MULTILINE)
_STARS = phrase("(?<=报)(?:⭐\ufe0f?){1,5}")
_CIRCLED = phrase("[①-⑳]")
_AROUND_NUMBER = phrase(
    r"(?<=[到应实缺第]) (?=\d)|(?<=[年月]) (?=\d\d? ?[月日])|(?<=月) (?=\d\d? 号)|(?:(?<=第\d)|(?<=第\d\d)|(?<=^\d)|(?<=^\d\d)) (?=党?(?:小?组(?!织)|支部(?!党员|大会|委员)))|(?<=\d) (?=[人个名位号年月日天点分票条]|小时|学时(?![：\d])|钟头|周(?![^内，。]))"
)


def without_pictures(text: str) -> str:
    """One width and no pictures, everything else as it was typed."""
    return _PICTURE.sub("", unicodedata.normalize("NFKC", text[: 2 * LONGEST].replace("\r\n", "\n")))


@lru_cache(64)
def clean(text: str) -> str:
    """NFKC, Chinese punctuation, no pictures, no mentions, single blanks and line breaks."""
    text = _A_RUN_OF_PAUSES.sub(lambda run: run[0][:3], text[: 2 * LONGEST].translate(_SIMPLIFIED))
    if _PLAIN.fullmatch(text):
        return text[:LONGEST]
    if _POINT.search(text) and _ANY_POINT.findall(text)[:2] == ["1", "2"]:
        text = _POINT.sub(r"\1）", text)
    text = _STARS.sub(lambda found: f"{found[0].count('⭐')}星", text) if "⭐" in text else text
    text = _ARROW.sub("改为", text.replace("➕", "+"))
    text = _CIRCLED.sub(
        lambda found: (
            f"{' ' * ('一' <= found.string[found.start() - 1 : found.start()] <= '鿿')}{unicodedata.normalize('NFKC', found[0])}{'）' if found.string[found.end() :][:1].isdigit() else '、'}"
        ),
        text,
    )
    if len(_TICKED.findall(text)) > 1:
        yes, no = ("的假同意", "的假不同意") if _HEADS_VERDICTS.match(text) else ("到", "缺席")
        text = _TICKED.sub(lambda found: yes if found[0][-1] in _TICKS else no, _HEADS_VERDICTS.sub("", text))
    text = _PICTURE.sub("", text.replace("\r\n", "\n"))
    text = unicodedata.normalize("NFKC", text).translate(_PUNCTUATION)
    if "@" in text:
        text = _MENTION.sub(" ", _MENTIONED.sub(r"\1", text))
    text = _FACE.sub("", text)
    text = _COLON_IN_TIME.sub(":", text)
    text = _LATIN_STOP.sub("。", _DOTS.sub("…", text))
    text = _SLASH.sub("，", text)
    text = _LINES.sub("\n", _BLANKS.sub(" ", text))
    text = _AROUND_NUMBER.sub("", _REPEATED.sub(r"\1", text))
    return text.strip(" \n~")[:LONGEST]


_RESTART = many_ways(
    "(?:算了|不对|错了|打错了?|说错了?|发错了?|等等|等下|哎呀?|额|呃)?[，。…、 ]{0,4}(?<![后已并回])(?<!名单|人员)(?:重新?说|重来|重报|从头说"
    "|再说一遍|我重说|重新报|重新来|重发)[一遍下次个吧]*[，。：… ]+"
)


_COMES_TO_MIND = phrase("^[^，。]{1,8}[？！]+[哦啊对了， ]*我?想起来了[，。：！ ]+(?=.{6})")
"""还差一次？想起来了，…: the first words are said to the last answer."""
_ONE_BY_ONE = phrase(
    "(?:^|[，。？ ])(?:算了，?)?(?:都|全部?)取消[吧了]?，我(?:还是)?(?:一[件个条]一?[件个条]|分开|重新)[说报来]吧?。?$"
)


def as_restarted(text: str) -> str:
    """算了重说，支委会11月18日开的: what was said before is dropped [talk 17]."""
    text = _COMES_TO_MIND.sub("", text)
    if _ONE_BY_ONE.search(text):
        return "取消"
    restarts = list(_RESTART.finditer(text))
    rest = text[restarts[-1].end() :] if restarts else ""
    if restarts and re.search("撤|删|作废", text[: restarts[-1].start()]):
        return text  # the record is withdrawn first, then told again
    return rest if len(rest) > 3 else text
