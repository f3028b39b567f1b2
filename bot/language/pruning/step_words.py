"""通过, 上周就批过了, 明天再交: whether the words of a step take it, here and now (one_by_one.py)."""

import re

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import phrase
from bot.language.pruning.portions import BARE_NUMBER, OfOne

NEAR = 3
"""So many characters may stand between a step and what frames it."""
_MORE_TIME = "延期?|顺延|宽限"
_DECIDES = "同意|(?<![拿说]不)[批准](?![备评确])|驳回?|通过|(?<![不错经难])过(?![期两几来去会年节])|销号?|合格|退回?|打回|验收?"
_TAKES_A_STEP = f"签收|认领|提交|(?<![移转])[交报](?![给代告表]|{NAME})|异议|申诉|{_MORE_TIME}"
_IS_DONE = "完成|到位|[改弄做办补][完好齐]|搞定|已整?改"
IN_PART = f"(?<=[了成完])(?:一|{NUMBER})(?:成(?!员)|[大小]?半)|[了成]一?大?部分|不算完|{NUMBER}[人个本份]?中的?{NUMBER}"
"""完成了八成, 3人中2人已交"""
_IS_IN_PART = phrase(IN_PART)
A_STEP = phrase(f"{_DECIDES}|{_TAKES_A_STEP}|{_IS_DONE}")
_ITS_MATTER = phrase(
    "(?<=的)(?:延期|异议|申诉)(?:申请)?|(?:延期|异议)(?:申请)?(?=[，。 ]?[我也先就]?不?(?:同意|[批准驳压挂搁]|与否|上次|尚))"
)
"""4号的异议还需核实 objects to nothing."""
_EARLIER = "早就?|上[回次]|当初|原[先本来]|本来|之前|以前"
_NOT_NOW = (
    "再(?![交报退]一?[次回]|[延宽顺])|才[能给算可]|等(?![级批])|要不要|能不能|是否|要是|争取|还[没在]|尚[在未]|留给|莫|还[得要需](?!再?申?请?再?[延宽])|暂缓|[先暂]时?不"
    f"|(?<!分)别(?!的|批了)|先别|不[用着必急归]|不打算|倾向|自己会|没[说叫让]|[让叫请得归由](?={NAME})|晚点|回头|改天|[一待]会儿?|(?<![可不])能|离"
)
_BEFORE, _LATER = phrase(_EARLIER), phrase(_NOT_NOW)
IS_FRAMED = phrase(f"{_EARLIER}|{_NOT_NOW}")
_SENDS_IT_BACK = phrase("(?<![不别先再])[让叫][他她]们?补[^，。]{1,12}再(?:提?交|报)")
_WHETHER = phrase(r"(.)不\1|算不算")
_WILL_NOT = phrase(
    "不(?:用|需要?|想)?(?:提?交|报|延|签|提?异议|申诉|申请|退)|没有?(?:异议|[改弄做整][完好改])|[没未][^，。]{0,3}[批验签]|[没未](?:[交报]|申请)"
)
_HAS_BEEN = phrase(
    f"(?:[批准退验提签延交驳]|同意|通过|验收|签收|处理|销号)了?过(?![来去])|被退(?!回的)|已经批下|已经有结果|[提批退]的(?=[，。]|$)|(?:{PERIOD}|上礼拜)(?:就|已经?)"
)
_BY_ANOTHER = phrase(f"{NAME}(?:同志)?(?:{DAY}|{PART}|已经?|刚才?|都|也|早|就)*(?:{_DECIDES})")
_ANOTHERS_VIEW = phrase(f"{NAME}(?:同志)?(?:说|建议|提议|觉得|认为|的意[见思]是)")
IS_OF_NOW = phrase("这[回次]|今天|现在|那就|只")
_ITS_DAY = phrase(f"({DAY})(?:{PART}|{NAME}|[就再我才]|已经)*$")
_AFTER_ALL = phrase("了|直接|现在|那就")
"""不用再等了，直接批"""
PUT_OFF = phrase(
    f"{_NOT_NOW}|[先悬挂]|[存可]疑|商量|核实|另找|留给|照[原常旧]|接着|没[看想有]|不[了清知确表急下忙]|[压搁]|(?:一|{NUMBER})半|放到|酌定|要{NAME}定|不处理|与否|拿不准|{DAY}[^{PAUSE}]*[看说定]"
)


def with_a_step(said: Said, one: OfOne) -> list[str]:
    """Its clauses that have the word of one."""
    of = "的" * said.marks.plain(one.subject).endswith(("的", "那个"))
    text = _ITS_MATTER.sub("", f"{one.lead}{one.subject}{of}{one.rest}")
    return [clause for clause in CLAUSE.findall(text) if A_STEP.search(clause)]


def is_no_step(said: Said, clause: str, of: OfOne) -> bool:
    """It has been taken before, is for later, for somebody else, or not at all. A reason beside it frames nothing."""
    if _SENDS_IT_BACK.search(clause):
        return False
    *_, step = A_STEP.finditer(clause)
    rest = clause.replace(of.subject, "")
    is_denied = any(one.end() > step.start() for one in _WILL_NOT.finditer(clause))
    if is_denied or _WHETHER.search(clause) or _BY_ANOTHER.search(rest):
        return True
    if _ANOTHERS_VIEW.search(clause, 0, step.start()) and PUT_OFF.search(of.text.partition(clause)[2]):
        return True  # 2号韦娜说可以过，我还没看
    if any(_is_right_before(clause, frame, step) for frame in _LATER.finditer(clause)):
        return True
    dated = _ITS_DAY.search(clause, 0, step.start())
    is_a_day = dated is not None and not BARE_NUMBER.fullmatch(said.marks.plain(dated[1]))
    day = (said.part(dated[1]).glance(Tense.PAST) if dated and is_a_day else None) or said.today
    if re.search(_IS_DONE, clause):
        return day > said.today or _IS_IN_PART.search(clause) is not None
    is_earlier = any(_is_right_before(clause, frame, step) for frame in _BEFORE.finditer(clause))
    has_been = _HAS_BEEN.search(clause) is not None and not IS_OF_NOW.search(clause)
    is_of_another_day = day != said.today and not re.search(_MORE_TIME, step[0])
    return has_been or is_earlier or is_of_another_day or _BEFORE.search(of.lead) is not None


def _is_right_before(clause: str, frame: re.Match[str], step: re.Match[str]) -> bool:
    """不着急批, 能按时完成; not 能用了通过, 还没交退回."""
    between = clause[frame.end() : step.start()]
    return (
        frame.end() <= step.start()
        and len(between) <= NEAR
        and not A_STEP.search(between)
        and not _AFTER_ALL.search(between)
    )
