"""Items of the rectification list: 第2条, 3号问题, 第1、3条, 编号7, or in words [talk 13]."""

import re
from typing import Any

from bot.language.marking.days import Day
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART, PERIOD, MarkKind, Marks
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.phrase import many_ways, phrase

NO_PLACE = "(?!楼|线(?![上下])|法庭|审判庭|会议室|调解室)"
"""Behind 号: 1号楼 and 3号法庭 are no problems."""
_N = rf"(?:\d{{1,4}}|[{CHINESE}]{{1,3}})"
_AND = "(?:[、，]|和|跟|与|及|以及|还有)"
_MORE = rf"(?:{_AND}第?{_N}(?:[号条项])?(?!个(?!问题)|[天月日点周次名人位年分]))*"
_MATTER = "问题|整改|那[条项个]|这[条项个]"
_ACTED_ON = (
    "通过|过了|过关|可以(?:通过|过|销)|退回|退掉|驳回|打回|打[下]来|验收|销[号掉了]|申请(?:延|销|验|宽)|延[期到长后]"
    "|宽限|有异议|异议|不[认服]|签收|不合格|合格|到位|同意销|不通过|不属实|想?(?:要|再)?延到|已?知悉|认领"
    "|过(?=[，。；]|$)|(?:还|都)?没(?:有)?(?:弄|改|做|整|完|补)"
    "|(?:已经?|都|全|也|我们|今天)*(?:改|弄|做|补|整改|处理|完成|落实|解决|搞)(?:[好完]|到位|完成|了)"
    "|(?:已经?)(?:改|弄|整改|完成|签收|处理|落实|解决)|能[不否]能?(?:延|缓|宽|晚)|不行|没改|不予"
    "|(?:的)?(?:佐证)?(?:材料|照片)(?=给|发|看|呢|让|有|拿|传)|(?:还)?能不能|可不可以|可否|(?:又)?反弹|回头看|程度|责任人|由[\ue000-\uf8ff](?:同志)?(?:负责|牵头)|(?:整改)?措施|(?:登|记|写|定)错|作废|(?:应该?|改)(?:为|是|成)(?:一般|较重|严重)"
)
_ITEM = many_ways(
    rf"""
    (?:第|整改|(?<![\d月])(?=\d\d?号?[到至]\d\d?号(?:这.[个条项])?问题)|^(?=\d\d?号?到\d\d?号(?:整改|问题|都?(?:{_ACTED_ON}))))(?P<from>{_N})[条项号]?(?:到|至|[-~])第?(?P<to>{_N})(?:条|项|个问题|号(?:这.[个条项])?问题|号(?=都?(?:{_ACTED_ON})))
  | 第(?P<nth>{_N}{_MORE})(?:条|项(?!议[题程])|个(?:问题|整改)|号(?:问题|整改))(?:{_MATTER})?
  | 编号[为是：#]?(?P<coded>{_N}{_MORE})(?:号)?(?:的)?(?:{_MATTER})?
  | (?:整改|问题|清单)(?:编号|项)?[：#]?(?P<behind>{_N}(?:号)?(?:(?:{_AND}|(?<=号)){_N}号?)*)(?<=号)(?:那[条项])?
  | (?:整改|问题|(?=\#))\#?(?P<bare>\d{{1,4}}(?:[、和]\d{{1,4}})*|(?<=^问题)[{CHINESE}](?:[、和][{CHINESE}])+(?=[已都均]))(?![\d个条项处天家月日点周次名人位年分.])
  | (?P<lead>(?:退回|打回|驳回|通过|销掉|签收|同意|撤销|作废|取消)(?:了|掉)?)(?P<after>(?<!撤销|取消)(?<!(?:撤销|取消)[了掉]){_N}(?:号?[、和跟]{_N}){{1,5}}|{_N})号(?!楼|线|的?[\ue000-\uf8ff])
  | ^{_N}号(?=[下本这]?个?(?:周|星期|礼拜)[一二三四五][之前再就能]*(?:提交|验收|销号|整?改[完好]))
  | (?<=的是)(?P<stressed>{_N})号(?=，{_N}号)
  | (?<![\d月第.年周拜{CHINESE}])(?<!星期|延到|延至)(?!(?<=[这那])[俩仨]|(?<=除了){_N}号，)(?P<list>{_N}(?:号{_AND}?|{_AND})){{0,9}}(?P<number>{_N})号(?:的)?(?:(?:{_MATTER})|(?=[，、 ]?(?:都|全部?|均|也|一起|一并|可以|已经?|就|我看)*(?:{_ACTED_ON})))
  | (?:^|(?<=[，。； ]))\d\d?(?:、\d\d?)*(?=都?(?:通过|退回|打回|[过退](?:，|$)))
  | ^\d\d?(?:、\d\d?)+(?=都(?:没问题|销|合格|到位|签收|整?改[完好]))
  | (?<![\d月.年{CHINESE}])第?(?P<pair>{_N}(?:[、和 ]第?{_N}){{1,5}}?)[ ]?(?:这|那)?[两俩三四五几][条项个](?:问题|整改)?
    """,
    re.VERBOSE,
)
_EACH = phrase(_N)
_IN_A_RUN = phrase(
    f"(?<![{CHINESE}、，和跟号])(?:一二三|二三四|三四五|四五六|五六七|六七八|七八九)(?=[号条项][^{CHINESE}0-9]*$)"
)
"""四五六号 are three of them."""
_CODED = phrase(r"(?:编号)?(20\d\d-(?:[\u4e00-\u9fff]{1,2}|[Qq][1-4])-\d{1,3})号?")
"""2026-抽-03, as the office's old lists have it."""


def mark_items(text: str, marks: Marks) -> str:
    """Replace what numbers an item; the value is a tuple of numbers. A count (三条整改) is no number."""

    def replace(found: re.Match[str]) -> str:
        if found["from"]:
            first, last = small(found["from"]), small(found["to"])
            numbers = tuple(range(first, last + 1)) if 0 < first <= last < first + 20 else ()
        elif run := _IN_A_RUN.search(found[0]):
            numbers = tuple(map(small, run[0]))
        else:
            numbers = tuple(small(one) for one in _EACH.findall(found["pair"] or found[0]) if small(one))
        lead = found["lead"] or ""
        return lead + marks.put(MarkKind.ITEM, numbers, found[0][len(lead) :]) if numbers else found[0]

    text = (
        _CODED.sub(lambda found: marks.put(MarkKind.ITEM, (found[1],), found[0]), text)
        if "-" in text
        else text
    )
    return _ITEM.sub(replace, text)


_NUMBER = phrase(f"第?({_N})号")
_COUNTED = phrase(f"{NUMBER}[号#]{NO_PLACE}")
_FROM_TO = phrase(f"{NUMBER}(?:到|至|[-~—]){NUMBER}[条项号]")
_TO_A_DAY = phrase(f"(?<!第)({NUMBER})(?:到|至|[-~—])({DAY})")
_LISTED = phrase(f"{NUMBER}(?=(?:[、和跟]{NUMBER})*[、和跟]{ITEM})")
"""22、23、24号: those before the last have no word of their own."""
_NO_DAY = phrase(
    f"(?<![到至])(?<!最[多迟晚])({DAY})(?!之?前|以前|之后|以后|太[晚迟久远]|那天|就?开|就[跟和]我|[上交办]的|就[上交]|上午|下午|晚上|{EVENT}|的?学习)"
)
_ANOTHER = phrase(
    f"(?:^|(?<=[，。； ])){DAY}(?=还[得要没差]|也|来不及|先|想|[好完]了|没整?改|[得要]延|[是由让归]{NAME})"
)
"""3号改好了，5号还得一礼拜: spoken of in the same way as the item beside it."""


_INSTEAD = phrase(
    f"({ITEM}[^{DAY[1:-1]}]*(?:不对|错了|[笔手口]误|更正|抱歉|等[等下]|[哦啊]不|呸|应为|(?<![期限课会的])是)[，。： ]?是?)({DAY})(?=$|[，。； 的问整])"
)
"""3号改好了，不对，是5号: no day was named that this could take the place of."""


def _as_item(said: Said, mark: str) -> str:
    known = _NUMBER.fullmatch(said.marks.plain(mark))
    return said.marks.put(MarkKind.ITEM, (small(known[1]),), mark) if known is not None else mark


def as_items(said: Said) -> Said:
    """2号由李娜负责: of somebody who speaks of an item, no day. 20号前 still is one, and so is any day beside a named item."""

    def number(found: re.Match[str]) -> str:
        return _as_item(said, found[0])

    def counted(found: re.Match[str]) -> str:
        first, last = (int(said.marks.value(one)) for one in (found[0][0], re.findall(NUMBER, found[0])[-1]))
        return said.marks.put(MarkKind.ITEM, tuple(range(first, min(last, first + 20) + 1)), found[0])

    def from_to(found: re.Match[str]) -> str:
        last = _NUMBER.fullmatch(said.marks.plain(found[2]))
        numbers = range(int(said.marks.value(found[1])), small(last[1]) + 1) if last is not None else ()
        return said.marks.put(MarkKind.ITEM, tuple(numbers), found[0]) if 1 < len(numbers) < 20 else found[0]

    if re.search(ITEM, said.text):
        return said.part(
            _INSTEAD.sub(lambda found: found[1] + _as_item(said, found[2]), _ANOTHER.sub(number, said.text))
        )
    said = said.part(_TO_A_DAY.sub(from_to, said.text))
    text = _COUNTED.sub(counted, _FROM_TO.sub(counted, _NO_DAY.sub(number, said.text)))
    text = _LISTED.sub(counted, text)
    return said.part(text) if text != said.text else said


def as_days(said: Said) -> Said:
    """4号那个学习我补了: of somebody who speaks of no item, a day."""

    def day(found: re.Match[str]) -> str:
        numbers = said.marks.value(found[0])
        known = _DAY_OR_ITEM.fullmatch(said.marks.plain(found[0]))
        if known is None or len(numbers) > 1 or numbers[0] > LAST_OF_A_MONTH:
            return found[0]
        return said.marks.put(MarkKind.DAY, Day(day=numbers[0]), found[0])

    text = re.sub(ITEM, day, said.text)
    return said.part(text) if text != said.text else said


_DAY_OR_ITEM = phrase(f"{_N}号(?:的|[那这][个项条])?")
LAST_OF_A_MONTH = 31


def numbered(said: Said) -> list[int]:
    """The numbers of all items named, in order, once each."""
    return list(dict.fromkeys(number for value in said.values(ITEM) for number in value))


_LED_IN = phrase(
    f"^(?:{PERIOD}|{DAY}|{PART}|[，。 ]|关于|对于?|针对|就|上次|上回|这次|检查组?|你们?|他们|领导|组里|查出来?|发现"
    f"|提出?|说|指出|反馈|列|开|下发?|给|我们|咱们?|支部|的(?!.{{0,3}}$)|那个|这个|那|这|该|整改|问题|里|中|请问"
    f"|另外|还有|您好|报告|把|将){{1,14}}"
)
_IN_WORDS = phrase(
    rf"(?P<t>[^，。；：\n]{{2,30}}?)(?:的)?(?:(?:那|这)(?:一|{NUMBER})?[条项点个](?:问题|整改|事)?|[那这]个?事[儿情]?|的单子|的问题|问题(?![清有是])|的整改"
    f"|的事[儿情]?|一[条项]|(?<=”){NUMBER}[条项])"
)
_EMPTY = phrase(
    r"^(?:[的了吧呢啊]|检查|整改|问题|清单|所有|全部|几[条项个]|[一两二三四五六七八九十\d]++[条项个]?|这个?|那个?|该|其他"
    "|剩下|我们?|咱们?|分?给我|就?是|最后|[上此本][次回]|上述|[验查]|指出|新?发?下[来发]?|新来?|书记|上面|你们?|以上|提出?|说|刚才?|[交报](?:上?来)?|前面)*$"
)


def in_words(said: Said) -> str | None:
    """What an item is about, where it has no number: 那个记录不全的问题 → 记录不全."""
    for found in _IN_WORDS.finditer(said.text):
        words = found["t"]
        led_in = _LED_IN.match(words)
        if led_in is not None and len(said.plain(words[led_in.end() :])) >= 2:
            words = words[led_in.end() :]
        text = said.plain(words)
        if len(text) >= 2 and not _EMPTY.match(text) and not re.fullmatch(f"{BRANCH}的?", words):
            return text
    return None


def items(said: Said) -> list[Any]:
    """Every item named, by number, else one by its words as `{"text": …}`; empty when none is."""
    found: list[Any] = list(numbered(said))
    if not found:
        words = in_words(said)
        if words is not None:
            found.append({"text": words})
    return found
