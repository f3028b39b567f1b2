"""没签结对协议少几分: an indicator is known by what it is about, and a question for its rule by its form."""

from bot.domain.standard import Indicator, Standard
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.rulebook.provisions import AT_MOST, WHAT_THEN

_CALLED = tuple(
    (in_its_name, phrase(words))
    for in_its_name, words in (
        ("研究部署", "[究议].{0,6}党建|专题研究|研究部署"),
        ("一岗双责", "一岗双责|责任清单|履责"),
        ("述职", "述职"),
        ("党务干部培训", "(?:党务|新上?任|新当选|任职).*[培参]训"),
        ("人员保障", "党务干部|[干管]党务|人员保障"),
        ("换届", "换届|改选|[出空]缺|委员.{0,3}空了|班子健全|委员.{0,4}分工"),
        ("应知应会", "应知应会|微党课|交流研讨|理论学习效果"),
        ("党员发展", "发展党员|党员发展|流动党员.*联系|联系.*流动党员|送学|日常管理|关系.{0,4}[接转]"),
        ("党费", "党费"),
        ("经费", "经费"),
        ("活动室", "活动室|八有"),
        ("台账", "台账|档案|归档|会议记录|党务.?公开|要素"),
        ("先锋创绩", "先锋创绩|[承践评]诺"),
        ("共建", "结对|共建|专业服务"),
        ("志愿", "志愿|义工"),
        ("中心任务", "中心任务|绩效"),
        ("满意度", "品牌|满意度|示范岗"),
        ("到会率", "到会率|出勤率|旷会|无故缺[席勤]"),
        ("学时", "学时|学[够满]多少"),
        ("民主评议", "民主评议|评议党员|优秀"),
        ("组织生活会", "(?<!民主)生活会"),
        ("谈心", "谈过?[心话]|没谈"),
        ("党课", "党课"),
        ("主题党日", "党日"),
        ("党小组会", "小组会"),
        ("委员会会议", "支委会"),
        ("党员大会", "(?:党员|支部)大会"),
        ("周五学习", "周五学习|学习日|参学率|开展率|补完?学|学习(?:取消|停|不搞)"),
        ("整改", "整改(?:[这那]一?项|闭环)"),
    )
)
"""A piece of an indicator's name, and people's words for it; the narrower ones first."""

_FAILS = "[不没未缺漏少停断只旷空]|取消|超|多评"
_COSTS = f"扣(?:几|多少|不扣|分[吗不么])|会被?扣|[少得拿涨加丢掉给折](?:几|多少)分|{WHAT_THEN}|没分|还有分|代价|[几五四评]星|否决"
_SUPPOSES = phrase(f"(?:如果|要是|假[如设]|万一|的话|{_FAILS}|都补).*(?:{_COSTS})")
_HOW_IT_IS_SCORED = phrase(
    "(?:怎么|咋|如何|怎样|按什么)(?:扣(?![了的])|[计给算评]分|给$|考核?|折算|构成|分配|才?算达标)|(?:扣分|[评计]分|考核)(?:标准|办法|规则|要求)"
    "|分值|扣分口径|分[怎咋]么?[给算]|按什么给|考核看|折几分|里占多少|[占值](?:几|多少)分|满分是?(?:几|多少)|分别(?:几|多少)分|情况.?扣分|考些?(?:什么|啥)|分看(?:什么|啥)|比例给分|挂钩|否决项"
    f"|才[能给会]?(?:不被?[扣丢]|满分)|覆盖率.{{0,2}}怎么|扣分.*(?:{AT_MOST})|(?:一|每人?)次扣"
)
_WHAT_IT_REQUIRES = phrase(
    "要求|规定|必须|至少|最少|[次频][数次率].{0,2}有|多[久长].{0,8}一[次回]|[每年]年都?要|月月|[一每]年.{0,4}几[次回场]|要达?到(?:多[少大]|百分)|要多高|几成|学[够满]多少|要配|哪八"
    f"|(?:{AT_MOST}|比例|能占).*(?:几|多少|一半)|占一半|(?:按季|个月|季度|半年|年底).{{0,2}}(?:一[次回交]|交)|多久内|[共兼]用|[0-9]还是[0-9]"
)
ASKS_OF_STARS = phrase("星|否决|后果|影响|会怎")
ASKS_FOR_PROOF = phrase("材料|佐证|看(?:什么|啥)")


def asks_how_it_is_scored(words: str) -> bool:
    return bool(_SUPPOSES.search(words) or _HOW_IT_IS_SCORED.search(words))


def asks_what_it_requires(words: str) -> bool:
    return _WHAT_IT_REQUIRES.search(words) is not None


def indicator_in(said: Said, standard: Standard) -> Indicator | None:
    """None also where the unit's standard has no such one."""
    if written := said.by_id():
        return standard.indicator(written)
    piece = next((piece for piece, words in _CALLED if words.search(said.words)), None)
    fitting = [one for one in standard.indicators if (piece in one.name if piece else one.name in said.words)]
    return min(fitting, key=lambda one: len(one.name), default=None)
