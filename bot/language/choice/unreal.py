"""承诺尚未兑现, 拟与孙涛谈话, 参会人员须签到: the deed is named, in a clause that does not say that it is so [decision 158].

Weights go by the words that are there. The few words that deny, intend, oblige or bid turn all the others round.
"""

import re
from collections.abc import Mapping

from bot.language.choice.came_to_nothing import came_to_nothing
from bot.language.intents import Intent
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.findings import FAULT, severity_of

LONGEST, ONE_CLAUSE = 40, 20
"""A longer clause is several, dictated without a pause."""
_CLAUSE = phrase("[^，。；！\n ]+")

# ---------------------------------------------------------------------- what is told as done

_TO_DO = "[去做开召上学自补谈找和跟与同参交缴收写签讲完整改兑落履提组作催筹办]"
_THEM = f"(?:{NAME}|我|大家|同志们|党员|各|第?{NUMBER}党?小?组|第?{NUMBER}{EVENT})"
_DENIED = (
    f"(?:并未|并没有?|未曾|不曾|[尚仍还暂]未|[未没]能|[无没]法|难以|不是都|来不及|没顾上|差一?点儿?就?)(?=[按如及全成]|{_TO_DO})"
    "|忘[记了]{0,2}(?=参加|补(?![登记录报签])|交|学)"
)
_INTENDED = (
    "即将(?!退休)|将要?(?=参加|于|召?开)|(?<![草模虚])拟(?!定|好|发展|提拔|任)|原计划|本来要|(?<![^我们天部])计划|打算|准备(?!好|工作|情况|$)|预计|争取|力争|答应"
    f"|(?:保证|确保)(?=[按如整补完])|(?:一定|尽快|抽空(?!.*(?:{LENGTH}|完毕))|回头再?|这就|待会儿?|(?<=我)会)(?={_TO_DO})|(?:申请|被推荐)(?=参加)|报名(?![点处并])"
)
_OBLIGED = f"(?<![无全])须(?!知|坚持)|(?<!个)务必|应当|抓紧(?!时间)|(?:[还都]得|应|需要?)(?=[去开]|补(?!缴|学内容)|参加(?!{NUMBER})|自?学(?!{NUMBER})|完成)|[有尚]待"
_UNDER_WAY = f"平时|经常|定期|天天|正在(?![参开]加?{EVENT}|上缴|读)|陆续在|还在等|接近(?=完)"
_BIDDEN = f"(?:已经?)?(?:(?:(?<![邀申聘])请(?!我|{NAME}主?讲)|[让叫](?!我代?[报说])|安排|布置|嘱咐(?!我)|动员|号召|责成|希望|建议|要求){_THEM}|(?:建议|要求)召?开|由{NAME}负责)"
_CAME_TO_NOTHING = "(?:取消|延期|改期|推迟|叫停|停办|泡汤|耽误|给忘|没来得及|没人去|暂缓(?:开展)?|还没办|收不上来|(?<=[补成])不了|提交失败|未完成|没改[好完])了?$|(?<=忘了)补了$|(?<=忘)交了$|报名了|错过了(?!.*补)"
_IN_PART = (
    "(?:[才只](?:补|完成)了(?:个开头|第?.步|.点)|[补写]了.(?:半|部分)|已经?着手了?|快(?:完成|补?学完|补完)了|该补学?了|(?<=点就)补完了)$|已?部分(?=整改|收缴|完成)"
    "|整改方案已经?[制拟]定好?了?$|离整改完成|[齐完成]后再报|(?<=[改完])[完成好](?:就提交|才能)"
)
_AHEAD = phrase(f"{_BIDDEN}|{_INTENDED}|{_OBLIGED}|{_UNDER_WAY}")
_FELL_SHORT = phrase(f"{_CAME_TO_NOTHING}|{_IN_PART}")
_IS_DENIED = phrase(f"(?:{_DENIED})(?!签)")
"""Who could not sign in was there. Their own 已 and 了 tell nothing of the deed, in all three."""
_ANY = phrase(f"{_AHEAD.pattern}|{_FELL_SHORT.pattern}|{_DENIED}|[还就尚][差欠缺]|不[足够]")
_ITS_VERB = phrase("自学|谈[心话]|[收交]齐|完成|到位|承诺(?=[力争保确])")
"""What stands behind it does not govern it: 自学三个务必."""
_IS_PAST = phrase("^(?!.*(?:原计划|本来))[^的]*(?:昨|前天|上个?(?:周|星期|礼拜))[^的]*$")
_IS_OWED = phrase(f"[还就尚][差欠缺]|不[足够]{LENGTH}")
_HAVE_NO_DAY_TO_CHECK = frozenset({Intent.LOG_DUES, Intent.LOG_ACTIVITY})
_TO_COME = phrase(
    "^[^诺差没齐时昨]*(?:(?:明天|后天)[再能]?收|(?<!一)下个?(?:周|星期|月)[再要能]?(?:去|收|参加|组织|开展))|^培训要求"
)
_MAY_BE_OWED = frozenset({Intent.LOG_ACTIVITY, Intent.LOG_TALK})
REPORTS: Mapping[Intent, re.Pattern[str]] = {
    Intent.CHECK_IN: phrase("签到|参加"),
    Intent.MAKE_UP: phrase("补"),
    Intent.LOG_STUDY: phrase(f"[学看读]|{EVENT}"),
    Intent.LOG_TALK: phrase("[谈聊]"),
    Intent.LOG_DUES: phrase("党费"),
    Intent.LOG_ACTIVITY: phrase("志愿|培训|[承践]诺|微党课|共建"),
    Intent.LOG_MEETING: phrase(EVENT),
    Intent.SUBMIT_ITEM: phrase("改|完[成毕]|到位"),
}
"""The words by which its clause is known."""
_WHAT_IT_WAS_ABOUT = phrase(
    "(?:[《“]|主题|内容|议题|题目|研究|讨论|传达|部署|商量|关于|(?<=我承诺)|(?<=承诺)[是：])[^，。； ]*"
)
_WHICH_ONE = phrase("^(?:到了的|[^了]*(?:的(?=.)|(?:按|根据).{0,6}(?:计划|要求|安排)))")
"""尚未完成的, 书记让我学的, 按计划: they tell which, or why."""
_HAS_BEEN = phrase(
    "[了啦已刚登记]|(?<![不错])过|现.{0,3}完毕|实到|到[齐会]|其[他余]|[，按].{1,3}算|[请病事]假|缺席|全到|(?<!会..)的(?![^，。； ])"
)
_NEVER_OR_SURELY, _GOES_WITH_IT = phrase("并[未没]|[未不]曾|忘了|我会"), phrase("过|忘了|的$")
"""并未谈过, 我会补上的"""

# ---------------------------------------------------------------------- what is to be done now

_LEFT_OPEN = (
    "并未|并没有?|没说|没来得及|忘[记了](?=审?批|验)|差一?点(?!退)|本来?想|[在再]考虑|是否|要不要|正在|看情况|别急|无权|没资格|需经|方可|有人建议"
    "|(?:[后来完楚]|过.天|明[年天])再|稍后|晚点|回头|核实后|会尽快|才能|未必能?|有望|估计能?|(?<!本)[一平][般时]都|须经|尚未|我还?没有?|(?<![接对招])待(?=(?:审?批准?|验收)$)"
)
_NOT_WANTED = "无[需须]|不[必再用持]|不得(?![不已])|勿|暂[不缓]|放弃|并无|别把|没有(?=[登记]错)"
_PERHAPS = "可能|也许|的话就"


def _behind(governs: str, verb: str) -> tuple[re.Pattern[str], re.Pattern[str]]:
    """Where its verb is so governed, and where it is at all."""
    return phrase(
        f"(?:{governs})(?:[要就着把我的不提出]|请?假|擅自|尽快|申请|书记|讨论是否){{0,5}}?(?:{verb})+|(?:{verb})(?:与否|才行|中$|失败$|的事再[议说])"
    ), phrase(verb)


_A_VERDICT = _behind(f"{_LEFT_OPEN}|支部(?:要求|希望)", "审?批准?|同意|验收|销号|[驳退]回|通过")
"""拟同意 is how a yes is written, and 无法通过 is a no."""
_OF_A_PLAN = _behind(f"{_LEFT_OPEN}|{_NOT_WANTED}|{_PERHAPS}", "取消|调整|推迟|[改延]期|变[更动]")
_TAKEN_BACK = _behind(
    f"{_LEFT_OPEN}|{_NOT_WANTED}|{_PERHAPS}", "撤[回销掉]?|删[除掉]?|销假|取消|作废|[登记]错|不用请"
)
_ORDERS = {
    **dict.fromkeys((Intent.APPROVE, Intent.REFUSE, Intent.VERIFY_ITEM, Intent.RETURN_ITEM), _A_VERDICT),
    **dict.fromkeys((Intent.CANCEL_MEETING, Intent.MOVE_MEETING), _OF_A_PLAN),
    **dict.fromkeys((Intent.REVOKE, Intent.CANCEL_ITEM), _TAKEN_BACK),
    Intent.OBJECT_ITEM: _behind(f"{_LEFT_OPEN}|{_NOT_WANTED}|不存在|没人", "异议|申诉|不同意见"),
    Intent.EXTEND_ITEM: _behind("本来?想|在考虑|不行再|无[需须]|暂不|放弃", "延期"),
    Intent.ACKNOWLEDGE_ITEM: _behind(f"{_LEFT_OPEN}|拒绝|[无没]法|待", "签收"),
    Intent.MUTE: _behind("不用|不需?要|别|无[需须]", "暂停|免打扰"),
    Intent.APPLY_STAR: _behind(f"{_LEFT_OPEN}|{_NOT_WANTED}", "申报"),
    Intent.LEAVE: (
        phrase(
            f"(?:^[^我本]*有事须(?=提前)|者[请须需应要]|[让叫]{NAME}自己).{{0,4}}请假|请假(?:[须需]书面|的事再说)"
        ),
        phrase("请假"),
    ),
}
_ONLY_ONE_DAY = {
    Intent.APPLY_STAR: phrase("^(?:我们)?明年(?:争取|力争|再|要)[^，。]*。?$"),
    Intent.REGRADE_ITEM: phrase("^[^，。]*再不[^，。]{1,4}就"),
}
_NOTHING_AFTER_ALL = phrase(
    "我?差一?点儿?就?把[^，。？]+了，(?:幸好|还好|幸亏|好在)没[有点按]?。?"
    "|谁说的?[^，。？]+[，。？](?:当然|照常?|还是?|要)+开[啊的呀]?[。！]?"
    "|[^，。；]+支部[^，。；]+，(?:这个|就)?(?:不[用必]记|别记|不算|不作为)问题了?。?"
)
"""差点就把支委会取消了，幸好没有; 谁说不开了，照开; …，不用记问题"""
_GIVEN_UP = phrase("，(?:还是|后来|现在)(?:算了|不用了)。?$")
_NO_FAULT = phrase(
    "^[^，。；]*(?:(?:并未|并无|无人?|不)(?:缺[漏席失项]?|遗漏|欠[缴交]|拖欠)|(?:(?<=齐全)，)?无[需须]整改)。?$"
)
_A_DENIAL = phrase("(?:并未|并无|[无不]).{1,3}。?$")


def is_unreal(said: Said, deed: Intent) -> bool:
    """Not where other words tell that it has been done all the same, or order something else."""
    if len(said.words) > LONGEST:
        return False
    if came_to_nothing(said, deed):
        return True
    if deed in REPORTS:
        return _has_not_been(said, deed) or (deed in _HAVE_NO_DAY_TO_CHECK and _is_still_to_come(said))
    if wants_nothing_done(said.words):
        return True
    if deed is Intent.ADD_FINDING:
        return _finds_no_fault(said)
    if deed in _ONLY_ONE_DAY and _ONLY_ONE_DAY[deed].search(said.words):
        return True
    if deed is Intent.MOVE_MEETING and moves_no_meeting(said):
        return True
    if deed not in _ORDERS or said.puts_a_question:
        return False
    (governed, verb), clauses = _ORDERS[deed], _CLAUSE.findall(_GIVEN_UP.sub("", said.text))
    words = (
        said.marks.plain(clauses[0])
        if len(clauses) == 1 and deed is not Intent.LEAVE
        else "".join(clauses[:1])
    )
    return len(clauses) == 1 and bool(governed.search(words)) and not verb.search(governed.sub("", words))


_MOVES = "(?:[改换挪调][到成在至]|推[到迟]|延[到后]|提前)"
_OF_SOMETHING_ELSE = phrase(
    f"(?:[的把个]庭|^庭|庭审|合议|体检|材料|空调|汇报|会见|接孩子|[一二三]庭)(?:我|也|就|已经|的?时间)*{_MOVES}"
)
_MAY_MOVE_IT, _GETS_A_DAY = phrase("[改换挪调推延顺晚早放就]|提前"), phrase(f"{EVENT}(?:{DAY}|{TIME}吧)")
_IS_OVERRULED = phrase(
    f"^(?:上个?月那次|上[次回](?![说定讲])|幸亏|还好|昨晚做梦)[^，。]*{_MOVES}|^(?:要是|万一)[^。]*考虑{_MOVES}|以为[^，。]*{_MOVES}|(?:我说不行|我没(?:同意|答应)|没采纳|发错[的了]|记岔了)。?$"
)


def moves_no_meeting(said: Said) -> bool:
    """It is something else that is moved, and nothing more; or he tells of a change that is not to be."""
    rest = _OF_SOMETHING_ELSE.sub("", said.words)
    is_all = rest != said.words and not _MAY_MOVE_IT.search(rest) and not said.has(_GETS_A_DAY)
    return is_all or _IS_OVERRULED.search(said.words) is not None


def wants_nothing_done(words: str) -> bool:
    """Though its first clause alone would be an order."""
    return _NOTHING_AFTER_ALL.fullmatch(words) is not None


def _has_not_been(said: Said, deed: Intent) -> bool:
    """By every clause that names it."""
    if not _ANY.search(said.text.rstrip("。")):
        return False
    clauses = _CLAUSE.findall(_WHAT_IT_WAS_ABOUT.sub("", said.text))
    its = [_WHICH_ONE.sub("", one) for one in clauses if REPORTS[deed].search(one)]
    others = "，".join(one for one in clauses if not REPORTS[deed].search(one))
    is_past = deed is not Intent.MAKE_UP and _IS_PAST.match(said.words) is not None
    return (
        bool(its)
        and not _HAS_BEEN.search(others)
        and all(_is_not_so(one, deed, is_past=is_past) for one in its)
    )


def _is_still_to_come(said: Said) -> bool:
    """明天收12月党费; 下周去党校培训: one clause, and nothing in it has been."""
    is_one = len(_CLAUSE.findall(said.text)) == 1
    return (
        is_one
        and _TO_COME.search(said.words) is not None
        and not _HAS_BEEN.search(said.words.replace("书记", ""))
    )


def _is_not_so(clause: str, deed: Intent, *, is_past: bool) -> bool:
    """That the dues are not all in is a report, too."""
    if len(clause) > ONE_CLAUSE:
        return False
    if deed in _MAY_BE_OWED and _IS_OWED.search(clause):
        return not _HAS_BEEN.search(clause.removesuffix("了"))
    rest = _FELL_SHORT.sub("", clause)
    verb = (REPORTS[deed] if deed is Intent.LOG_MEETING else _ITS_VERB).search(rest)
    before = 0 if is_past else verb.start() if verb else len(rest)
    rest = _AHEAD.sub(lambda found: found[0] * (found.start() >= before), rest)
    rest = rest if deed is Intent.LOG_DUES else _IS_DENIED.sub("", rest)
    return rest != clause and not _HAS_BEEN.search(
        _GOES_WITH_IT.sub("", rest) if _NEVER_OR_SURELY.search(clause) else rest
    )


def _finds_no_fault(said: Said) -> bool:
    """会议记录无缺漏, and no more."""
    is_all = said.source.rstrip("。").endswith(said.words.rstrip("。")) and said.has(_NO_FAULT)
    return is_all and not (FAULT.search(_A_DENIAL.sub("", said.text)) or severity_of(said.words))
