"""One form for all the ways to type: widths, punctuation, pictures, mentions, and what dictation gets wrong.

Voice confusions [talk 19] are applied only when the result is a known term and the original no member's name.
"""

import re
import unicodedata
from collections.abc import Callable

from bot.language.phrase import phrase

LONGEST = 700
"""Characters that are read; pasted minutes are shorter, and a reading must take bounded time."""

_PUNCTUATION = str.maketrans(
    {
        ",": "，", ";": "；", ":": "：", "!": "！", "?": "？", "(": "（", ")": "）", "｡": "。", "､": "、",
        "「": "“", "」": "”", "『": "“", "』": "”", "〝": "“", "〞": "”", "〔": "〔", "﹑": "、", "\t": " ", "\r": "\n",
        "\u3000": " ", "〖": "【", "〗": "】", "•": "·", "‧": "·", "∙": "·", "・": "·", "–": "-", "—": "-", "～": "~",
        "〜": "~", "−": "-", "／": "/", "號": "号",
    }
)  # fmt: skip
_PICTURE = phrase(
    "[\U0001f000-\U0001faff\u2190-\u21ff\u2300-\u23ff\u2460-\u24ff\u2600-\u2604\u2606-\u27bf\u2b00-\u2bff\ufe00-\ufe0f\u20e3"
    "\u200b-\u200f\u202a-\u202e\u2060-\u206f\ue000-\uf8ff\ufff0-\uffff\U000e0000-\U000e01ff\U000f0000-\U0010ffff"
    "\x00-\x08\x0b-\x1f\x7f-\x9f]"
)
_FACE = phrase(r"\[[A-Za-z\u4e00-\u9fff]{1,4}\]|/(?:微笑|强|抱拳|玫瑰|ok|OK|愉快|呲牙|合十)")
_MENTION = phrase(
    "@(?:五星小助手|五星支部助手|五星支部|五星助手|小助手|党建小助手|支部小助手|助手|机器人|小五|五星)[ \u2005]?"
    "|@[^ \u2005\n，。：@]{1,16}[ \u2005]|@[^ \u2005\n，。：@]{1,16}$"
)
_COLON_IN_TIME = phrase(r"(?<=\d)：(?=\d{2})")
_BLANKS = phrase(r"[ \u00a0\u2000-\u200a\u2005]+")
_LINES = phrase(r" *\n[ \n]*")
_DOTS = phrase(r"\.{2,}|。{2,}|…+")
_REPEATED = phrase(r"([，、；！？~])\1+")
_LATIN_STOP = phrase(
    r"(?<=[到应实席假]\d)\.(?=[\u4e00-\u9fff])|(?<=[到应实席假]\d\d)\.(?=[\u4e00-\u9fff])|(?<![A-Za-z0-9])\.(?!\d)"
    r"|(?<=[\u4e00-\u9fff])\.(?=[\u4e00-\u9fff\n ]|$)|\.$"
)
_TICKS = "√✓✔☑✅"
_TICKED = phrase(f"(?<=[\u4e00-\u9fff])[ ]?[{_TICKS}×✗✘❌]")
"""雷鸣√ 李强×: a list of who came, ticked off."""
_PLAIN = phrase(r"[\u4e00-\u9fff，。、；？！]*|[\u4e00-\u9fff]+(?: [\u4e00-\u9fff]+)+")
"""Nothing in it has another form; most messages are like that."""
_SLASH = phrase(r"(?<=[\u4e00-\u9fff])/|/(?=[\u4e00-\u9fff])")
"""5.18/支委会/应到5: a list; between figures it is a date."""
_ARROW = phrase(r"(?<=\w) ?(?:→|➡\ufe0f?|[-=]>) ?(?=[\d周下明后]|一般|较重|严重)")
"""7.15→7.22"""
_POINT = phrase(r"(?:^|(?<=[：:； ]))(\d)(?:、(?=\d)|\ufe0f?\u20e3|\.(?=\d+[号月日]))", re.MULTILINE)
"""1、27号合格: the point of a list is no part of the number behind it."""
_ANY_POINT = phrase(r"(?:^|(?<=[：:； ]))(\d)(?:[、）)]|\ufe0f?\u20e3|\.(?=\D|\d+[号月日]))", re.MULTILINE)
_CIRCLED = phrase("[①-⑳]")
_AROUND_NUMBER = phrase(r"(?<=[到应实缺]) (?=\d)|(?<=\d) (?=[人个名位号月日点分票条])")


def without_pictures(text: str) -> str:
    """One width and no pictures, everything else as it was typed."""
    return _PICTURE.sub("", unicodedata.normalize("NFKC", text[: 2 * LONGEST].replace("\r\n", "\n")))


def clean(text: str) -> str:
    """NFKC, Chinese punctuation, no pictures, no mentions, single blanks and line breaks."""
    text = text[: 2 * LONGEST]
    if _PLAIN.fullmatch(text):
        return text[:LONGEST]
    if _POINT.search(text) and _ANY_POINT.findall(text)[:2] == ["1", "2"]:
        text = _POINT.sub(r"\1）", text)
    text = _ARROW.sub("改为", text.replace("➕", "+"))
    text = _CIRCLED.sub(
        lambda found: (
            f"{unicodedata.normalize('NFKC', found[0])}{'）' if found.string[found.end() :][:1].isdigit() else '、'}"
        ),
        text,
    )
    if len(_TICKED.findall(text)) > 1:
        text = _TICKED.sub(lambda found: "到" if found[0] in _TICKS else "缺席", text)
    text = _PICTURE.sub("", text.replace("\r\n", "\n"))
    text = unicodedata.normalize("NFKC", text).translate(_PUNCTUATION)
    if "@" in text:
        text = _MENTION.sub(" ", text)
    text = _FACE.sub("", text)
    text = _COLON_IN_TIME.sub(":", text)
    text = _LATIN_STOP.sub("。", _DOTS.sub("…", text))
    text = _SLASH.sub("，", text)
    text = _LINES.sub("\n", _BLANKS.sub(" ", text))
    text = _AROUND_NUMBER.sub("", _REPEATED.sub(r"\1", text))
    return text.strip(" \n~")[:LONGEST]


_RESTART = phrase(
    "(?:算了|不对|错了|打错了?|说错了?|发错了?|等等|等下|哎呀?|额|呃)?[，。…、 ]{0,4}(?:重新?说|重来|重报|从头说"
    "|再说一遍|我重说|重新报|重新来|重发)[一遍下次个吧]*[，。：… ]+"
)


_COMES_TO_MIND = phrase("^[^，。]{1,8}[？！]+[哦啊对了， ]*我?想起来了[，。：！ ]+(?=.{6})")
"""还差一次？想起来了，…: the first words are said to the last answer."""


def as_restarted(text: str) -> str:
    """算了重说，支委会11月18日开的: what was said before is dropped [talk 17]."""
    text = _COMES_TO_MIND.sub("", text)
    restarts = list(_RESTART.finditer(text))
    rest = text[restarts[-1].end() :] if restarts else ""
    if restarts and re.search("撤|删|作废", text[: restarts[-1].start()]):
        return text  # the record is withdrawn first, then told again
    return rest if len(rest) > 3 else text


_IN_ENGLISH = {
    "approved?": "批", "volunteer(?:ing)?": "志愿服务", "remind": "提醒", "late": "迟到", "materials?": "材料", "topic": "主题",
    "rank": "排名", "ddl|deadline": "截止", "weekend": "周末",
}  # fmt: skip
"""What the young mix in."""
_SPELLED = {
    "qiandao": "签到", "qingjia": "请假", "buxue": "补学", "zixue": "自学", "xuexi": "学习", "xiaoshi": "小时", "dangfei": "党费",
    "dangke": "党课", "zhenggai": "整改", "yanqi": "延期", "qianshou": "签收", "tongyi": "同意", "queren": "确认", "quxiao": "取消",
    "chexiao": "撤销", "bangzhu": "帮助", "shoudao": "收到", "xiexie": "谢谢", "haode": "好的", "zhuanzheng": "转正",
    "hao": "好", "xing": "行", "dui": "对", "cui": "催", "qian": "签",
}  # fmt: skip
"""Sent before the keyboard has made characters of it."""
_LETTERS = phrase("(?<![A-Za-z0-9_./@=-])[a-z]{3,10}(?![A-Za-z0-9_./@=-])")
_CONFUSIONS: tuple[tuple[str, str], ...] = (
    ("三会一客|三惠一课|三会一刻|三会议课|三会议客|三会一颗", "三会一课"),
    ("只为会|直委会|支尾会|只委会|之委会|支委汇|支伟会|知委会|支为会|支位会|指委会", "支委会"),
    ("党小祖会|党晓组会|党小组汇|党小组回|挡小组会|当小组会|党校组会", "党小组会"),
    ("小祖会", "小组会"),
    ("主题挡日|主提党日|主题当日|主题党一|主体党日|主题档日|主题党曰|主席党日", "主题党日"),
    ("党客|党科(?![学技目])|当课|档课|党刻|挡课", "党课"),
    ("雪习日|学习曰|学系日|学习一日|血习日|学习目", "学习日"),
    ("(?<=[几个多少点 ])(?:学识|学实|学石|学士)|(?:学识|学实|学石)(?=[有够是多差达]|几|多少)", "学时"),
    ("雪习|学系(?!统)|血习|穴习", "学习"),
    ("政改|整该|整盖|正改", "整改"),
    ("消号|销好|消好|肖号", "销号"),
    ("(?<=[离到是评申报够争创])(?:五心|舞星|武星|五新|午星)|(?:五心|舞星|五新)(?=支部|级|还|差|了)", "五星"),
    ("(?<=[离到是评申报够争创])(?:四心|四新|事星)|四心(?=支部|级|还|差)", "四星"),
    ("(?:英到|因到|应道|硬到|迎到|营到|英道|应倒)(?=[ ：]?[0-9一二两三四五六七八九十廿卅]|人)", "应到"),
    (
        "(?<![0-9一二三四五六七八九百廿卅])十到(?=[ ：]?[0-9一二两三四五六七八九廿卅十])"
        "|(?<=[0-9个人名])十到(?=[ ：]?[0-9一二两三四五六七八九十廿卅])",
        "实到",
    ),
    (
        "(?<![准按及到随认常知])(?:时到|识到|石到|食到|失到|是到|市到|实道)(?=[ ：]?[0-9一二两三四五六七八九十廿卅])",
        "实到",
    ),
    ("换介|换借|换界|换戒|换阶", "换届"),
    ("树职|述值|竖职|数职", "述职"),
    ("支布|之部|只部|支不(?=[几多得])|知部", "支部"),
    ("几份(?=[啊呀了吗？]*$)(?<!打印几份)(?<!导几份)", "几分"),
    ("[戳敲](?=一?下)", "催"),
    ("(?<=^[行好])8(?=[。！~ ]*$)", "吧"),
    ("(?<=[听看学读]了)个把(?=钟头|小时)", "一个"),
    ("(?<=有我)[莫没]得", "没有"),
    ("缺习|缺席席|却席|缺西", "缺席"),
    ("烈席|列习|列西|裂席", "列席"),
    ("请(?:加|驾|价|嫁)(?=[了，。 到]|$)|清假|情假|请甲", "请假"),
    ("签倒|千到|牵到|前到(?=$|[，。 ])|签道|签道了", "签到"),
    ("(?<![老小阿])崔(?=一下)", "催"),
    ("(?<=季度)督[查察]", "检查"),
    ("(?<=[的个些])问提(?![交醒示前审])", "问题"),
    ("撤消|彻销|车销", "撤销"),
    ("党废|党非(?=收|交)|党飞(?=收齐|交了|收了)|[当挡档]费", "党费"),
    ("自愿服务|志愿复务|志愿者服务", "志愿服务"),
    ("大奖堂|大讲唐|大将堂", "大讲堂"),
    ("民主平议|民主评义|民主凭议", "民主评议"),
    ("组织生活汇|组织生活回|组织生或会", "组织生活会"),
    ("补雪|补穴|(?<![宣公发分颁])布学(?![习校院生])", "补学"),
    ("延其|言期|严期|延器", "延期"),
    ("验手|验首", "验收"),
    ("咋天|夜儿个|夜来|夜个儿?", "昨天"),
    ("今个儿?(?![月星礼])", "今天"),
    ("昨个儿?", "昨天"),
    ("(?<![说证表声写注查])明个儿?(?![人月])", "明天"),
    ("(?:^|(?<=[，。 我是]))前个儿?(?![人月星礼季])", "前天"),
    ("(?:^|(?<=[，。 我是到]))后个儿?(?![人月星礼季])", "后天"),
    ("夜儿黑", "昨晚"),
    ("(?<=[天儿个一二三四五六日号])(?:黑夜|黑了|黑间|后晌黑|夜头|夜晚)", "晚上"),
    ("[琴寻噚]日", "昨天"),
    ("[琴寻噚]晚", "昨晚"),
    ("(?<![旁收])听日(?![本语程])", "明天"),
    ("昨(?=[已与同和赴为党支开评])", "昨天"),
    ("使唔使", "要不要"),
    ("唔[系係]", "不是"),
    ("唔好(?!意)", "不要"),
    ("唔(?![该，。… 唔]|$)", "不"),
    ("[咗左了]未(?=$|[，。？啊呀 ])", "了没"),
    ("(?<=[批好到交签过上])了每(?=$|[，。？ ])", "了没"),
    ("(?<=[^，。 ])了[把巴](?=$|[，。？])", "了吧"),
    ("(?<=补学|请假|签到)马(?=$|？)", "吗"),
    ("(?<=要)不学(?=的)", "补学"),
    ("(?<=谈心|谈话)不(?=[用要]不[用要])", "吗，"),
    ("撤返", "撤回"),
    ("(?<=[反错])哒", "了"),
    ("咗", "了"),
    ("睇", "看"),
    ("(?<=多少)份(?=[了啊呀？]*$)", "分"),
    ("嚟", "来"),
    ("喺", "在"),
    ("嘅", "的"),
    ("仲(?=[有未喺差欠])", "还"),
    ("(?<![这那旁身周])边个|(?<![任如])何人", "谁"),
    ("啥辰光", "什么时候"),
    ("阿拉(?![伯善])", "我们"),
    (
        "(?<![金名余总定配数份超差限全满巨小大款份税])额(?=主持|记的|讲的|[明今]儿|不在|们|参加|请个?假|[和跟也还]|是谁|到[了咧])|(?<=[给连帮替])额(?![外度头])",
        "我",
    ),
    ("(?<=[开学签补交办谈])咧(?=[\u4e00-\u9fff]{2})", "了"),
    ("以(?=参加|签到|补学|整改完)(?<![可予得难加所足]以)(?=.{2,4}$)", "已"),
    ("(?<=宽限)上(?=[一两半三])", ""),
    ("[嫑覅]", "不要"),
    ("勿(?=[对是来去了批])", "不"),
    ("搭仔", "和"),
    ("(?<!吾)侪", "都"),
    ("(?:^|(?<=[，。 ]))[格介]个?(?=月|礼拜|星期)", "这个"),
    ("(?<=(?<![0-9.月:-])(?:1[3-9]|2[0-9]|30))[-~](?=[1-3]?[0-9][号日])", "到"),
    *((f"(?<![A-Za-z])(?i:{english})(?![A-Za-z])", chinese) for english, chinese in _IN_ENGLISH.items()),
    ("(?<=[0-9一二三四五六七八九十])[和跟、](?=[0-9一二三四五六七八九十]{1,3}支部)(?<![月号日].)", "支部和"),
    ("(?<!得)不得行", "不行"),
    ("得不得(?=[扣影算被])", "会不会"),
    ("志原(?=服务|者)", "志愿"),
    ("(?<=[扣得有了差])好多(?=分|个?学时)|几多(?=[分次个天人学]|$)", "多少"),
    ("俺", "我"),
    ("冇(?=[谈交缴签补学参请批来到开改去查]|得那么)|(?<=[了信])[冇冒](?=$|[，。？ ])", "没"),
    ("(?<=[有子个的啥好久哪里])喃(?=$|[，。？ ])", "呢"),
    ("(?<=[批补登签交记])起(?=没)", "了"),
    ("(?<=[来到对完好批交])哒(?=$|[，。？ ])", "了"),
    ("(?<![什这那怎要多])么子", "什么"),
    ("(?<![如任])何解(?![决释除答])", "怎么"),
    ("(?<=[没都])拢(?![共来])", "到"),
    ("嗯[呐哪]", "嗯"),
    ("(?<![因认以作])为嘛", "为什么"),
    ("请予(?=登记|记录|撤销|更正)", "请"),
    ("没见?影[儿子]?(?![响像印])", "没来"),
    ("^确[人任]$", "确认"),
    ("(?<=号)同一$", "同意"),
    ("(?<![感假仿])冒(?=[交缴谈来到签补开去学参请写])", "没"),
    ("(?<=[哦噢啊，])伐对", "不对"),
    ("(?<=[有学讲说的])嘛(?=事|内容|会[没吗啊]|时候)", "什么"),
    ("甚(?=时候|安排|会|活动)", "什么"),
    ("阿母", "妈妈"),
    ("囝仔?", "孩子"),
    ("(?<=[我俺])同(?![意志事学时样步行情])", "和"),
    ("(?<=[0-9])赞(?=[0-9，。 ]|$)", "票赞成"),
    ("(?<=[0-9])反(?=[0-9，。 ]|$)", "票反对"),
    ("(?<=[0-9])弃(?=[0-9，。 ]|$)", "票弃权"),
    ("不是不通过，?而?是通过", "通过"),
    ("啷个|(?<![有这那一])点样(?![子式品])", "怎么"),
    ("上一?年度", "去年"),
    ("(?<![基根文])本日", "今天"),
    ("今晨", "今天早晨"),
    ("(?<=[假批报到效交开])否(?=$|[，。？])", "吗"),
    ("(?<=了)[码马](?=$|？)", "吗"),
    ("[Qq]1(?!\\d)", "一季度"),
    ("[Qq]2(?!\\d)", "二季度"),
    ("[Qq]3(?!\\d)", "三季度"),
    ("[Qq]4(?!\\d)", "四季度"),
    ("(?<=地点)[同跟和]周五学习(?:一样)?", "同上"),
    ("我?本人(?=主[持讲]|讲|记录|领学)", "我"),
    ("[啵咩](?=$|[，。？ ])", "吗"),
    (
        "除了?(?:已经?)?请[了过]?假(?:的?那[两俩三仨几]个?|的)(?:同志|人)?[以之]?外?，?(?:其[他余]的?人?)?(?=[都全]部?[到来])",
        "",
    ),
    ("原订", "原定"),
    ("何日", "哪天"),
    ("学西", "学习"),
    ("请个[价架驾]", "请个假"),
    ("(?<![0-9一二两三四五六七八九十几上])千收", "签收"),
    ("培[驯迅讯]", "培训"),
    ("(?<=到)该成", "改成"),
    ("搞掂", "搞定"),
    ("取销|取肖", "取消"),
    ("前晌|头晌|(?<=[天日])上半天", "上午"),
    ("后晌|下晌|(?<=[天日])下半天", "下午"),
    ("逗号", "，"),
    ("(?<!画上)(?<!画个)句号", "。"),
    ("元月", "1月"),
    ("(?<=[，。 ])[哦噢]，?[看查翻]了一?下，(?=是|应该是)", "不对，"),
    ("(?<=[0-9])(?<![月.:][0-9])(?<![月.:][0-9][0-9])[到至](?=[0-9]{1,2}月(?![0-9底]))", "月到"),
    ("(?<=[0-9十五])分[种中]", "分钟"),
    ("半拉(?=钟头|小时)", "半个"),
    ("(?<=[一两]个)点儿|(?<=个半)点儿", "小时"),
    ("本季(?!度)", "本季度"),
    ("提醒我了巴", "提醒我了吧"),
    ("明后(?:这?两?天|2天|两日)|明天后(?:两天|2天)", "明天和后天"),
    ("今明(?:这?两?天|2天|两日)", "今天和明天"),
)
_TEN_FOR_REAL = phrase(
    "((?:应|英|因|硬|迎)到[ ：]?[二三四五六七八九]?十[一二三四五六七八九])十到(?=[ ：]?[0-9一二两三四五六七八九十廿])"
)
"""应到十三十到十二: after a whole number 十到 is 实到."""
_VOICE = phrase("|".join(heard for heard, _ in _CONFUSIONS))
_EACH = tuple((phrase(heard), meant) for heard, meant in _CONFUSIONS)
"""Asked only where one was found: with a group for each, the search takes three times as long."""


_NOT_THAT_DAY = phrase(
    r"^(?:[啥咋]|什么|哪是|哪来的)(?:\d{1,2}月)?\d{1,2}[号日]?[啊呀]?[，。？ ]*(?:是|应该是|明明是)(?=.*[号天日周])"
    r"|^不是\d{1,2}[号日][！。]+(?=\d{1,2}[月号日])"
)
"""啥17号，是今天的: the day that was taken wrongly is none of what is said."""
_WHAT_DO_YOU_MEAN = phrase(
    "^(?:啥子?|什么)(?![意情时叫是事会问活])[^，。？ ]{2,16}[，。？ ]+(?:明明|应该)?是(?!不是)(?![^，。]*[吗么？啥几哪谁])"
)
"""啥子钟头二十大，是二十大报告"""
_LEFT_OUT = phrase(
    "^(?:那个|诶|哎呀?|哦|等[等下]|对了|，| )*(?:学|讲|议|开会|会上|学习|会议)?的?(?:啥|什么|内容|主题|议题|题目)(?:都|还|也|好像|咋|怎么)?(?:没|忘了?|漏了?)(?:有)?(?:给我)?(?:写|记|登|报|填)?(?:上|进去|了|啦|啊|呢|呀)*[，。：？ ]+是?(?=[^，。？]{3,}[。！]?$)"
)
"""学的啥没写上啊 四中全会精神."""


LAST_DAY = 31
_BARE_DAYS = phrase(
    r"(?:^|(?<=我)|(?<=[，。请])|(?<=[^\d] ))(?<!到 )(\d\d?)[ 、](\d\d?)(?=(?:两天)?[， ]?(?:出差|请假)|两天)"
)
"""24 25出差"""


def _as_days(found: re.Match[str]) -> str:
    follow = int(found[1]) + 1 == int(found[2]) <= LAST_DAY
    return f"{found[1]}号{found[2]}号" if follow else found[0]


def as_meant(text: str, is_name: Callable[[str, int, int], bool]) -> str:
    """Read dictation's slips as meant. `is_name(text, start, end)`: a member's name covers those characters."""
    text = _LETTERS.sub(lambda found: _SPELLED.get(found[0], found[0]), text)
    text = _BARE_DAYS.sub(_as_days, _NOT_THAT_DAY.sub("是", _LEFT_OUT.sub("主题：", text)))
    text = _WHAT_DO_YOU_MEAN.sub("不对，是", text)

    def replace(found: re.Match[str]) -> str:
        if is_name(text, found.start(), found.end()):
            return found[0]
        return next(meant for heard, meant in _EACH if heard.match(found.string, found.start()))

    return _VOICE.sub(replace, _TEN_FOR_REAL.sub(r"\1实到", text))
