"""What is done about an item: handed in, extended, objected to, passed, sent back, acknowledged; and requests decided [talk 13]."""

import re
from collections.abc import Callable, Sequence
from datetime import date

from bot.language.intents import Intent, Reading, Values
from bot.language.marking.away import REASON
from bot.language.marking.days import Day, Tense
from bot.language.marking.items import as_days, as_items, items
from bot.language.marking.marks import DAY, ITEM, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.eves import eve
from bot.language.slots.lengths import HAS_LASTED
from bot.language.slots.whose_leave import ask_whose_request

_OBJECTS = phrase(
    "异议|不认(?!识|真|为|得)|不服|申诉|复核|不认[可同]|[与跟和同](?:事实|实际|当时)(?:的)?(?:情况)?(?:不符|不一致"
    "|不一样|有出入)|不符合?(?:事实|实际)|有(?:不同)?意见|冤枉|想不通|提出?申辩|弄错了吧|查错了"
)
_EXTENDS = phrase(
    f"延期|延长|延后|宽限|展期|延缓|(?:推迟|往后(?:推|拖|延)|[延拖]|顺延|放宽)(?:个|{LENGTH}|到|至|几天|一下|一延)"
    f"|缓(?:一)?(?:缓|下|到|{LENGTH}|几天)|[多再](?:给|宽限|延|要|缓)(?:我们|咱们?|点|些|个)*(?:时间|{LENGTH}|几天)"
    f"|晚(?:个|几天|{LENGTH}).{{0,4}}(?:交|完|报|改)|改不完|来不及.{{0,12}}(?:{DAY}|{LENGTH})"
)
_RETURNS = phrase(
    "退回|打回|驳回|退掉|退了|退给|退[^休伍役款票房]{0,3}$|发回|重新(?:整改|弄|做|报|提交|补|改|上传|交)"
    "|重[弄做改报]|不(?:予|能|给)?通过(?!的)|[没未]通过|(?<!是否)不合格|不达标|通不过|过不了"
    "|(?:材料|照片|整改|这).{0,6}不行"
    rf"|{ITEM}(?:的)?(?:还|都|就|整改|可)*(?:不行|不过关|不能过|没过|不能销)"
)
_PASSES = phrase(
    "(?:验收|审核|核查|检查|复查|现场看)(?:了|完了?|后|过了?)?[，]?(?:的)?(?:也|都|已|已经|全部|可以)*(?:通过|合格"
    "|没问题|过了|过关|完毕|到位)|(?:同意|可以|予以|准予|给予|直接|给|能|就)(?:他们|它|你们)?销(?:号|了|掉)"
    "|(?<!请)(?<!请予)(?<!请给)(?<!撤)(?<!请求)(?<!能)销(?:号|掉)(?:了|吧|处理)?(?=$|[，。；])"
    f"|{ITEM}(?:的)?(?:整改|验收|材料|也|可以|都|全|均|我看|算|就|[，、 ])*(?:通过|过了|合格|没问题|认可|OK|ok|过"
    r"|行)(?:了|吧)?(?=$|[，。；\n])|通过(?:了|吧)?(?=$|[，。；])|(?:同意|准予|可以|予以|给)(?:通过|验收)|整改合格"
    f"|合格[，]|认可(?=$|[，。了])|(?:通过|验收)(?:了|的是)?(?:{ITEM})|(?:销掉|销号){ITEM}|过关|通过了?验收"
)
_DONE = phrase(
    "整改(?:工作|任务|情况|材料)?(?:已经?|都|全部?|均|也)*(?:完成|完毕|[好完]了?|到位|结束|落实|做完|搞定"
    "|了(?=$|[，。；]))|(?:已经?|都|全部?|也|均|刚|今天|昨天)?(?:改|弄|补|做|办|搞|处理|解决|落实|修|装|贴|挂|钉|买"
    "|配|完善|纠正|整|换|签|开|上|填|建|交|归档|重做|整理|补签|补录|补齐|理)(?:[好完齐上正掉]|到位|妥当?|完毕|清楚"
    "|完成|过来)了?(?!整改)"
    "|已(?:经)?(?:全部|全都|都|均|基本)?(?:更换|换|购置|添置|购买|安装|张贴|悬挂|修复|修好|整理|归档|整改|补[签登录交]?|改|落实"
    "|解决|处理|完善|纠正|更新|公示|上墙)|完成(?:了|整改)?|搞定"
    "|(?:请|申请|麻烦|等|可以|可|求|提请|报请|来).{0,6}(?:验收|销号|复查|核查|查验)|报验收?"
    "|(?:材料|照片|记录|佐证|情况|说明).{0,6}(?:交|传|发|报|送|提交|上传)|提交|[补改弄交][了啦](?= |$|[，。；])|上传了"
)
_NOT_DONE = phrase(
    "(?:还|都|也|一直|就)?(?:没有?|未|尚未|冇)(?:能|来得及|人|全部?|怎么|开始|完全)?(?:整改|改|弄|补|完成|做|处理"
    "|落实|解决|提交|动|搞|装|贴|挂|到位)|不是.{0,8}(?:改|弄|整改)[好完]|(?:正在?|在)(?:整改|改|弄|办|做|补)|改不了"
    "|(?:准备|打算|计划|争取|马上就?|尽快|一定|保证|回头|明天|下周)(?:再|就|去|把)?(?:改|整改|弄|补|落实)"
)
_SIGNS = phrase(
    f"签收|(?:问题)?清单.{{0,6}}(?:收到|收下|接收)|收到.{{0,6}}(?:问题)?清单|已?阅收"
    f"|(?:{ITEM})(?:问题|整改|通知|清单)?[，]?(?:我们?|支部|这边)?(?:都|已经?|也)?(?:收到|知悉|已阅|知道了|认领"
    "|认了)"
)
_UNTIL = phrase(
    f"(?:延期?(?:整改|完成)?|宽限|推迟|展期|延后|延长|放宽|缓|顺延|拖|晚|后推|往后推|期限)[^，。；]{{0,4}}?(?:到"
    f"|至)[了：]?(?:本|这)?({DAY})|({DAY})(?:之?前|以前|再|完成|交|整改|改|能|才能)|(?:到|至)({DAY})"
)
_MORE_TIME = phrase(f"(?:[延缓给]|宽限)[^，。]{{0,3}}({LENGTH})")
_AT_MOST = phrase(f"最[多长]只?(?:能|可以?)延期?{LENGTH}")
"""What the rule allows, and not what he asks for."""
_UNTIL_PERIOD = phrase(rf"(?:到|至)({PERIOD})(?:底|末)?")
_FILLER = phrase(
    "^(?:请|麻烦|烦请|望|恳请|希望|谢谢|感谢|辛苦|多谢|拜托|您好|你好|领导|书记|同志|报告|老师|各位|检查组|大家|批准"
    "|同意|予以|审批|审核|审阅|知悉|查收|验收|复核|申请|复查|销号|一下|可以|来|看|了|啦|哈|吧|啊|呢|哦|的|我们?"
    "|咱们?|支部|这边|行吗?|好吗?|能否|能不能|可否|帮忙|给|过|准|核实|再|今天|现在|已|都|也|通过|整改|完成|到位"
    "|没问题|不是|不对|可|就|把|对|给人|[报交]上去|帮我|替我|登?记|报|按时|提交|退回|去|先|只好|不得不|不过|异议|有|延期|宽限|，|。|、| |？)*$"
)
_WHAT = (
    ("extension", phrase("延|宽限|缓|展期|按期(?:完成|整改)|期限")),
    ("make_up", phrase("(?<!不是)(?<!记得)(?<!回来)(?<!回头)(?<!上次[他她]没)(?<!上次没)补学|补的?课")),
    ("amend", phrase("更正|修改|改记录|更改|改动")),
    ("leave", phrase("(?<!不是)假")),
)


_ALL = phrase("全部|所有|都|一起|一并|全[批准同]")


_WHOSE = phrase(f"{NAME}(?=的?(?:请?假|补学)|的[准批]了，)")
_OF_TWO_KINDS = phrase(f"({NAME}的请?假)[和、跟与]({NAME}的补学)")
_HIS_REQUEST = phrase(f"(?:{NAME}|[他她])的(请?假|补学)(?=[，。]?(?:$|不?(?:批|准|同意)|驳回))")
"""What is decided stands with the verdict, and the last such counts: 刚批了个延长审限的，李婧的请假不批."""
_HIS_DAY = phrase(f"^{NAME}(?:{DAY}|{ITEM})")
"""孙涛25号那个: a problem is not called by a person and a number."""
_OF_MORE_TIME = phrase("^[^假]*延[^假]*$")
_OF_LEAVE = phrase("(?<!不是)假")
_WHY_MORE_TIME = phrase("^[^批准意]*假了?，[^假]*号[^假，]*同意延")
"""书记请了病假，7号同意延期"""
_ON_CONDITION = phrase(
    "(?<=[准意批了])[，。 ](?:[让叫请][他她]|[过事]后|.{0,3}记得|回[来头]|顺便|提醒[他她]).*"
)
_OF_SOMEBODY = phrase(
    f"{NAME}|(?<=[\u4e00-\u9fff]{{2}})(?<!大家)(?<!他们)(?<!她们)(?<!这些)(?<!那些)(?<!所有)(?<!全部)(?<!一起)(?<!人)(?<!同志)(?<!位)的请?假"
)
"""王五和赵六的假都批了: of two whom the roster does not know, not of all."""


def decision(said: Said, intent: Intent) -> list[Reading]:
    """Whose request, and for what: a name alone is for leave, a number alone for more time."""
    if both := _OF_TWO_KINDS.search(said.text):
        each = (said.part(said.text.replace(both[0], one)) for one in both.groups())
        return [found for one in each for found in decision(one, intent)]
    told = said if _WHY_MORE_TIME.search(said.words) else said.up_to(_OF_LEAVE)
    of_it = _ON_CONDITION.sub("", told.words)  # 假同意了，回来补学: what follows is a condition
    of_it = "".join(_HIS_REQUEST.findall(said.text)[-1:]) or of_it
    what = next((code for code, words in _WHAT if words.search(of_it)), None)
    if what is None and said.has(_HIS_DAY):
        what, said = "leave", as_days(said)
    wanted = (
        items(as_items(said) if what or _OF_MORE_TIME.search(said.source) else said)
        if what in (None, "extension")
        else []
    )
    numbers: list[int | None] = [item for item in wanted if isinstance(item, int)]
    whose = "".join(_WHOSE.findall(said.text))
    people = said.named(whose or None) if whose or (re.search(NAME, said.text) and not numbers) else []
    for_all = said.has(_ALL) and not said.has(_OF_SOMEBODY)
    what = what or ("extension" if numbers else "leave" if people or for_all else None)
    if what == "leave" and not people and not for_all and not said.speaker.roles:
        ask_whose_request(said)
    if what is None:
        said.ask("请问批的是哪一件？")
    return [
        reading(
            intent,
            item=item,
            name=people[0].name if people else "all" if what == "leave" and for_all else None,
            date=said.up_to(_OF_LEAVE).day(Tense.FUTURE) if what == "leave" and "月" in of_it else None,
            what=what,
        )
        for item in numbers or [None]
    ]


_NOTHING_BUT_ITEMS = phrase(f"(?:{ITEM}|[，。；、 和跟与及]|还有|以及|问题|整改|的)*")


def _by_item(said: Said) -> list[str]:
    """1号过了，3号退回: cut before every clause that names another item, where each piece has an action of its own."""
    starts = [
        found.start() for found in re.finditer(rf"(?:^|(?<=[，。；\n ]))[^，。；\n ]*?{ITEM}", said.text)
    ]
    if len(starts) < 2:
        return [said.text]
    pieces = [said.text[a:b] for a, b in zip([0, *starts[1:]], [*starts[1:], len(said.text)], strict=True)]
    acted = [any(pattern.search(piece) for _, pattern, _ in _ACTIONS) for piece in pieces]
    if all(_NOTHING_BUT_ITEMS.fullmatch(piece) is None for piece in pieces) and (
        any(acted) or said.has(_NOT_DONE)
    ):
        return pieces
    return [said.text]


def item_action(said: Said, intent: Intent) -> list[Reading]:
    """What is known to be done about an item: which one, and what is said beside it."""
    parts = _by_item(said)
    if len(parts) < 2:
        return _done_about(said, [intent])
    alike = next((deeds for deeds in _OF_ONE_HAND if intent in deeds), ())
    found = [one for part in parts for one in _done_about(said.part(part), [*alike, intent])]
    return list({(one.intent, str(one.slots.get("item"))): one for one in found}.values())


_OF_ONE_HAND = (
    (Intent.RETURN_ITEM, Intent.VERIFY_ITEM),
    (Intent.OBJECT_ITEM, Intent.EXTEND_ITEM, Intent.SUBMIT_ITEM, Intent.ACKNOWLEDGE_ITEM),
)
"""6号通过，7号退回: what the same person does, each with an item of its own."""


def _done_about(said: Said, deeds: Sequence[Intent]) -> list[Reading]:
    """The first of the deeds that the words name, else the last."""
    known = {deed: (pattern, more) for deed, pattern, more in _ACTIONS}
    deed = next((one for one in deeds if said.has(known[one][0])), deeds[-1])
    if len(deeds) > 1 and deed is Intent.SUBMIT_ITEM and _NOT_DONE.search(said.words):
        return []
    pattern, more = known[deed]
    return _readings(said, deed, pattern.search(said.text), more)


def _readings(
    said: Said, intent: Intent, found: re.Match[str] | None, more: Callable[[Said], Values]
) -> list[Reading]:
    wanted = items(said)
    if not wanted and intent is not Intent.ACKNOWLEDGE_ITEM:  # 签收: all that is new
        said.ask(_which_item(intent), lacks="item")
    slots = more(said)
    note = _note(said, found, told=intent is Intent.SUBMIT_ITEM)
    if note is None and intent is Intent.EXTEND_ITEM and (away := _WHO_IS_AWAY.search(said.text)):
        note = said.plain(away[0])
    lacks = _WHAT_LACKS.search(_RIGHT_BEHIND.sub("，", said.text)) if intent is Intent.RETURN_ITEM else None
    if lacks is not None and (lacking := said.plain(lacks[1] or lacks[2])) not in (note or ""):
        note = "，".join(filter(None, [lacking, note]))
    return [reading(intent, item=item, **slots, note=note) for item in wanted or [None]]


_WHAT_LACKS = phrase(
    f"{ITEM}(?:[、和]?{ITEM})*[的都也]?((?![^，。；]*(?:退|打回|通过))[^，。；\n]{{0,10}}(?:[差缺少没漏][^，。；\n]{{2,20}}|(?:不[全齐对符清]|是[^，。；\n]{{2,8}}的|有[误错])[^，。；\n]{{0,20}}))"
    f"|{ITEM}，?[让叫][他她]们?(补[^，。；\n]{{2,20}})"
)
"""2号台账上还差两个人签名，先不过: the reason stands in the clause of the number."""


_WHO_IS_AWAY = phrase(
    f"(?:有{NUMBER}?[个名位]?(?:人|同志)|{NAME})[^，。； 延]{{0,4}}(?:{REASON})[^，。； 延申]*"
)
"""In one clause with the number of the problem, it is the reason all the same."""
_RIGHT_BEHIND = phrase("先?(?=[退打]回)")


def _nothing(_said: Said) -> Values:
    return {}


_STILL_NEEDED = phrase(f"[要需得]{LENGTH}了")


def new_term(said: Said) -> Values:
    """How long, or until when; working days are counted from today."""
    found = max(_UNTIL.finditer(said.text), key=lambda one: (one[1] is not None, one.start()), default=None)
    found = None if found and not found[1] and said.has(_MORE_TIME) else found
    if found is not None:
        mark: Day = said.marks.value(found[1] or found[2] or found[3])
        return {"until": said.resolve(mark, Tense.FUTURE)}
    asked_for = said.part("".join(_MORE_TIME.findall(_AT_MOST.sub("", said.text)))).length()
    ahead = said if said.has(_STILL_NEEDED) else said.part(HAS_LASTED.sub("", said.text))
    length = asked_for or next(
        (one for one in ahead.values(LENGTH) if one.days or one.workdays or one.minutes), None
    )
    if length is not None and length.days:
        return {"days": length.days}
    if length is not None and length.workdays:
        return {"until": said.calendar.add_workdays(said.today, length.workdays)}
    period = _UNTIL_PERIOD.search(said.text)
    if period is not None:
        return {"until": said.marks.value(period[1]).span(said.today, Tense.FUTURE)[1]}
    day: date | None = said.day(Tense.FUTURE) or eve(said, said.words)
    return {"until": day} if day is not None and day >= said.today else {}


_ACTIONS: tuple[tuple[Intent, re.Pattern[str], Callable[[Said], Values]], ...] = (
    (Intent.OBJECT_ITEM, _OBJECTS, _nothing),
    (Intent.EXTEND_ITEM, _EXTENDS, new_term),
    (Intent.RETURN_ITEM, _RETURNS, _nothing),
    (Intent.VERIFY_ITEM, _PASSES, _nothing),
    (Intent.ACKNOWLEDGE_ITEM, _SIGNS, _nothing),
    (Intent.SUBMIT_ITEM, _DONE, _nothing),
)


def _note(said: Said, action: re.Match[str] | None, *, told: bool) -> str | None:
    """What is said beside the action: the other clauses, without politeness. `told`: its words tell what was done."""
    if action is None:
        return _kept(said, re.split(r"[，。；\n]", said.text))
    start = max(said.text.rfind(mark, 0, action.start()) for mark in "，。；\n") + 1
    clause = re.split(r"[，。；\n]", said.text[start:])[0]
    if told and (blank := said.text.rfind(" ", start, action.start())) >= 0:
        start = blank + 1
        clause = re.split(r"[，。；\n]", said.text[start:])[0]
    goes_on = len(clause) > action.end() - start + 1 and not re.search(ITEM, clause) and told
    rest = [said.text[start if goes_on else action.end() :], said.text[:start]]  # 换了新的 is not cut in two
    after = re.split(r"[，。；\n]", rest[0])
    before = re.split(r"[，。；\n]", rest[1])
    within = [] if goes_on else re.split(r"[，。； ]", action[0])[1:-1]  # 来不及了，两人出差，延到月底
    return _kept(said, [*before, *within, *after])


def _kept(said: Said, clauses: Sequence[str]) -> str | None:
    kept = [
        said.plain(clause)
        for clause in (_THE_TERM_FIRST.sub("", one) for one in clauses)
        if len(said.plain(clause)) > 1
        and not re.search(ITEM, clause)
        and not _FILLER.match(said.plain(clause))
        and not _is_term(clause)
        and not _GRUMBLE.search(clause)
    ]
    return _ITS_LABEL.sub("", "，".join(kept)) or None


_ITS_LABEL = phrase("^(?:理由|原因)[是：](?=..)")
_THE_TERM_FIRST = phrase(f"^ ?{DAY}吧 ")
_GRUMBLE = phrase(
    "(?:咋|怎么|为啥|凭啥|凭什么)(?:又|就|还)?给?.{0,3}(?:退|打回)|^(?:啥|什么)意思$|^我?是?说$|^我?[要想]提交$"
    f"|^(?:{DAY}|{NUMBER}号)(?:先不|先别|再[等说看]|不动|不急|留[给着]|我还?没看)"
)
"""It is said to the bot, and is no reason for whoever decides."""


def _is_term(clause: str) -> bool:
    """Not 管钥匙的下周三才回来."""
    return (
        re.fullmatch(rf"[^，。；]{{0,4}}(?:{DAY}|{LENGTH})(?![^，。；]*[回过])[^，。；]{{0,3}}", clause)
        is not None
    )


_ASKS = {
    Intent.SUBMIT_ITEM: "请问是哪一条整改完成了？请说编号，如“第2条整改完成了”。",
    Intent.EXTEND_ITEM: "请问是哪一条申请延期？请说编号，如“第2条申请延期一周”。",
    Intent.OBJECT_ITEM: "请问对哪一条有异议？请说编号，如“第2条有异议”。",
    Intent.VERIFY_ITEM: "请问是哪一条验收通过？请说编号，如“3号通过”。",
    Intent.RETURN_ITEM: "请问退回哪一条？请说编号，如“第2条退回，要补签到表”。",
    Intent.ACKNOWLEDGE_ITEM: "请问签收哪一条？请说编号，如“第1条已签收”。",
}


def _which_item(intent: Intent) -> str:
    return _ASKS[intent]


_BY_SO_MANY = phrase(f"(?:延[期长后]?|宽限|推迟)({LENGTH})")


def more_workdays(said: Said) -> int:
    """延期五个工作日 counts from the term, which the reader does not know. 0 where it is said otherwise."""
    found = (
        None
        if said.has(_UNTIL)
        else _BY_SO_MANY.search(said.text) or re.fullmatch(f"[就要再]?({LENGTH})[吧。]*", said.text)
    )
    return (said.marks.value(found[1]).workdays or 0) if found else 0
