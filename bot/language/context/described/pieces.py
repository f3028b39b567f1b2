"""The pieces that a description is made of. A clause that holds little else is none of the words that go out."""

import re
from collections.abc import Iterable
from datetime import date, timedelta
from enum import StrEnum
from typing import NamedTuple

from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase


class OrderPiece(StrEnum):
    """Each is a group of the pattern below."""

    ON_LEAVE = "on_leave"
    COMING = "coming"
    PROBATIONARY = "probationary"
    FULL = "full"
    COMMITTEE = "committee"
    LEADERS = "leaders"
    GROUP = "group"
    ORDINARY = "ordinary"
    WITHOUT_OFFICE = "without_office"
    EVERYBODY = "everybody"
    PERSON = "person"

    NO_NEED = "no_need"
    BUT_NOT = "but_not"
    LEFT_OUT = "left_out"
    OTHERS = "others"
    THEM = "them"
    TELL = "tell"
    SAY = "say"
    TO = "to"
    AND = "and_"
    AMONG = "among"
    PEOPLE = "people"
    ALL_OF_THEM = "all_of_them"
    MANNER = "manner"
    A_TASK = "a_task"
    UNKNOWN = "unknown"


SOMEBODY = frozenset(list(OrderPiece)[: list(OrderPiece).index(OrderPiece.PERSON) + 1])
BY_THE_RECORDS = frozenset({OrderPiece.ON_LEAVE, OrderPiece.COMING, OrderPiece.PROBATIONARY, OrderPiece.FULL})

_TIME = f"(?:{DAY}|{PERIOD}|这两周|明儿个?|明朝|听日)"
_WHEN = f"(?:{_TIME}个?(?:{PART}|那天|[和、跟]?{_TIME}){{0,2}}的?)?(?:{EVENT}|那次)?[都也]?"
_ASKED = "(?:有|要|已经?|提出?|申请)?"
_TAKES_LEAVE = (
    f"{_ASKED}(?:[请告][了过咗罢]?(?:{_TIME}的?{EVENT}?的?)?假|[递交写][了过]?假条|在请假名单[上里])"
)
_THOSE = "(?:[的嘅]|(?=[人者嗰]|同志|党员|那[俩两个位主]|就给谁))"
_ONCE = "(?:一?[下声]子?儿?(?![周午班个月])|一?[句条遍份]话?|一[哈记波嗓]子?|到位?)?"
_SENDS = "通知|告[诉知]|转[告达发]?|发送?|[说讲]|提醒|打扰|惊动|麻烦|管(?!是)|[算计吵烦叫喊]"
_PIECES = {
    OrderPiece.COMING: f"{_WHEN}(?:(?:没有?|[不未勿]){_TAKES_LEAVE}|(?<![没不未])(?:能|正常|照常|(?<={DAY})[要会]?)(?:[来到](?:参加|场|会)?|参[加会]){EVENT}?(?=的)){_THOSE}",
    OrderPiece.ON_LEAVE: f"{_WHEN}(?:(?:[来去到]不了|不来)、?)?(?:{_TAKES_LEAVE}(?:了|还?没批|待批|等着批)?"
    f"|(?:说了?)?(?:[来去到]不了|不能?来|不能?参加|参加不了){EVENT}?(?=的))(?:不来|来不了)?{_THOSE}",
    OrderPiece.PROBATIONARY: "预备党员|还?[在处]?于?预备期[内里]?|还?[没未]有?转正|预备(?=的|同志)",
    OrderPiece.FULL: "正式(?:党员|(?=的))|已?经?转[了过]?正了?(?=的)",
    OrderPiece.COMMITTEE: f"支委(?:班子)?|(?:支部)?(?:班子|委员)|{EVENT}的?成员",
    OrderPiece.LEADERS: "党?小?组长",
    OrderPiece.GROUP: "(?:第?[一二三四五1-5]|[我咱]们|本)党?小?组(?![长织])",
    OrderPiece.ORDINARY: "(?:普通|一般)(?:党员|同志)",
    OrderPiece.WITHOUT_OFFICE: "(?:没有?|[不无])(?:担任|当)?(?:任何|党内)?职务",
    OrderPiece.EVERYBODY: "大[家伙]伙?儿?|全支部|全体(?!支委|[正预委])|全员|所有人|整个支部",
    OrderPiece.PERSON: NAME,
    OrderPiece.NO_NEED: f"(?:[就先也都]|暂时){{0,2}}(?:(?:不[用必要消]|无需|[别甭不勿莫覅唔])[再去]?(?:[给跟和][他她]们?)?(?:{_SENDS})给?[他她]?们?"
    "|(?:不[用必]|唔使)(?=[了啦哈]|$|[a-z])|[免算](?=[了啦])|(?:[跳略]过|拉倒|[去拿剔排][掉除脱]|撇开|pass掉?)(?=[了吧哈]?(?:$|把))|不在(?:此列|内))了?"
    "|(?:本人|自己)?(?:都|已经?|早就?){0,2}(?:知道?|晓得|清楚|知[情悉]|听[到说着]|收到)[过了咗]{1,2}|已经?知[悉道]?",
    OrderPiece.BUT_NOT: "除[了开去掉咗喽]?(?!外)|[去刨扣减剔][掉去除]|不(?:含|包括|算)|[既也又]?(?:不是|[不没]当|[不没]担任)|非|排除|[跳略]过|[撇抛]开|屏蔽|过滤掉?|别带上?|(?:别|不[用必])再?[给跟]"
    f"|[去免减](?={NAME}|支委|小?组长|预备)",
    OrderPiece.LEFT_OUT: "[以之除]外|外(?![加带])",
    OrderPiece.OTHERS: "其[他它余]|剩[下余到的]|余下|[别旁](?=的|人)|另(?:外|(?=[一两那]))",
    OrderPiece.THEM: "[他她佢伊]们?[俩仨]?|人家",
    OrderPiece.TELL: "(?:通[知禀报]|[告转周]知|告诉|函告|转[告达述]|[传下触]达|知会|提醒(?!我)|问[问候]|问(?=一?下)|群发|推送|同步|艾特|私[信聊]|[叮]嘱|嘱咐|关照|禀告|招呼|吆喝|吱|喊"
    f"|[发转带捎说传甩](?:[发送过])?[给俾拨]|发(?:[一个条]{{1,2}}(?:通知|消息|信息))?(?![言展票放的])|(?:[传转告致]|[A-Za-z]{{2,8}})(?=一?下|给|$)|^[告致转](?![假正])){_ONCE}",
    OrderPiece.SAY: f"(?:[说讲]|[带捎留传递透通喊][一个句下]{{0,2}}[话言信气]儿?|捎过去|打[个声]?招呼|交代|念叨|言语|提个醒|[提带](?=一句)|[一-鿿](?=一声)){_ONCE}",
    OrderPiece.TO: "[给对向]|^[跟和同]|(?<=[你您我烦请就再想个累该])[跟和同搭]",
    OrderPiece.AND: "再?加上?|还有|以及|连同?|外[加带]|[带捎]上|同埋|[、和跟与及+➕]",
    OrderPiece.AMONG: "里[面头边向]?|当?中|内",
    OrderPiece.PEOPLE: "[的嘅者]|[们些]|同[志事学]|党员|成员|人员?|[那这]?[一两二三四五六几][个位名]|[那这]?[俩仨]|[那这][个位些]|各位?|每[个位名]|所有|全[部体]"
    "|(?:[我咱俺]们?|本)?党?支部|[那这][儿边里]",
    OrderPiece.ALL_OF_THEM: "都|[全均侪]|统统|一律|一一|个个|挨个儿?",
    OrderPiece.MANNER: "麻烦|劳[驾烦]|拜托|辛苦|受累|[帮替代给][我忙为]|我想|咱们?|[这那][句条个]?(?:话|消息|通知)|[这那][句条]|原话|(?:以上|下列)(?:内容|要求)?|范围是?|对象是?"
    "|但?凡是?|只要是|(?:不管)?是谁(?:来着)?|就是|单独|私下|悄悄|直接|赶紧|分别|顺便|一[起并道]|鉴于|能不能|可[以否]|如果方便的话|[好行中]不[好行中]"
    "|[请烦你您侬我把将就只光再也谁哪嗯那哈吧啊呀哦呗嘛啦呢了是想]",
    OrderPiece.A_TASK: f"{ANY_MARK.pattern}|[要交带写来填领看报送穿学开补到参找改做签须应没不已过]",
    OrderPiece.UNKNOWN: ".",
}
_A_PIECE = phrase("|".join(f"(?P<{name}>{source})" for name, source in _PIECES.items()))
_WEIGHS = {OrderPiece.UNKNOWN: 1, OrderPiece.A_TASK: 3}
_IS_A_WORD_HERE = phrase("党?小?组长|(?:[我咱俺]们?|本|全)党?支部|这?两周")
_TOMORROW = phrase("明[儿朝]|听日")
_THESE_TWO_WEEKS = "这两周"
FAR_AHEAD = timedelta(days=30)


class PieceFound(NamedTuple):
    kind: OrderPiece
    text: str
    end: int


def pieces_of(clause: str) -> list[PieceFound]:
    return [
        PieceFound(OrderPiece(str(one.lastgroup)), one[0], one.end()) for one in _A_PIECE.finditer(clause)
    ]


def how_much_else(pieces: Iterable[PieceFound]) -> int:
    """People have words of their own for telling; what is to be done, and when, weighs more."""
    return sum(_WEIGHS.get(one.kind, 0) for one in pieces)


def spelt_out(said: Said) -> Said:
    """Numbers and 我们支部 are words here, and a bare 组长 is not the speaker's own."""

    def words(mark: re.Match[str]) -> str:
        plain = said.marks.plain(mark[0])
        if plain.endswith("组长") and said.text.endswith(("我", "们", "俺", "咱"), 0, mark.start()):
            return mark[0]
        return plain if re.match(NUMBER, mark[0]) or _IS_A_WORD_HERE.fullmatch(plain) else mark[0]

    return said.part(re.sub(f"{NUMBER}|{NAME}|{BRANCH}|{LENGTH}", words, said.text))


def days_in(piece: Said) -> tuple[date, date] | None:
    """The first and the last. Of a week that has begun, what is left of it."""
    today, span = piece.today, piece.aside().span(Tense.FUTURE)
    if span is None and piece.has(_TOMORROW):
        return today + timedelta(days=1), today + timedelta(days=1)
    if _THESE_TWO_WEEKS in piece.text:
        return today, today + timedelta(days=13 - today.weekday())
    if span is None:
        return (today, today + FAR_AHEAD) if "批" in piece.text else None
    first, last = date.fromisoformat(span["from"]), date.fromisoformat(span["to"])
    return today if first < today <= last else first, last
