"""这周还有啥事没弄, 有什么要我批的吗: what the speaker himself has to do."""

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WHAT = "(?:什么|啥子?|哪些|哪几[样件个]|么子|多少)"
_DO = "(?:弄|做|办|处理|完成|搞|干|交代|了结|忙)"
_THING = "(?:事情?儿?|活儿?|任务|工作|事项|待办|东西)"
_DECIDE = "(?:审?批|批准|审核|审|点头|签字|拍板|验收|表态)"
_MINE = "(?:手头|手上|名下|我这边?|我这儿)"

_WAYS = (
    f"(?:还|都|{_MINE}|我)(?:有|剩|差|压着|欠着?)(?:下|着|了)?{_WHAT}(?:别的|其他)?{_THING}?(?:是)?我?还?(?:没有?|未|要|得|该)我?{_DO}?",
    f"还(?:有|剩)下?{_WHAT}(?:{_THING}|没)?[没吗呢呀啊]*$",
    f"有(?:没有|冇|无)?(?:{_WHAT}|别的|其他|还)*{_THING}?是?(?:要|等着?|待|需要?|得|该)着?我?(?:来|去)?(?:{_DECIDE}|{_DO})",
    f"(?:要|等着?|待|需要|该|轮到)我(?:来|去)?(?:{_DECIDE}|{_DO})的",
    f"待我?{_DECIDE}的?(?:事项|{_THING})?$",
    f"(?:我|俺)(?:现在|今天|这周|本周|这个?月|接下来)?(?:要|该|得|需要|应该)去?{_DO}(?:点|些)?{_WHAT}",
    f"(?:我|{_MINE})[^，]{{0,6}}(?:有没有|有|没|还有)[^，]{{0,4}}(?:落下|漏下|漏了|尾巴)",
    f"{_MINE}[^，]{{0,4}}(?:还有|有|还剩|压着)[^，]{{0,8}}(?:没{_DO}|{_THING})|压在{_MINE}",
    f"(?:还有|有没有)(?:别的|其他|急)?(?:活|任务|事)儿?(?:要{_DO}|没{_DO})?的?(?:吗|不|没|么|没有)?$",
    f"需要我(?:再)?{_DO}(?:点|些)?{_WHAT}|我(?:还)?有{_WHAT}{_THING}(?:吗|没有|没|不)?$",
    f"待办|必须{_DO}完的",
)
_TO_DO = phrase("|".join(_WAYS))
_CLAUSES = phrase("[，。；？！\n]+")


def to_do(said: Said) -> list[Reading]:
    """Of the time that is named where it is asked: 年底了，还有什么没弄 is about no day."""
    asked = next((clause for clause in _clauses(said) if _TO_DO.search(clause.words)), said)
    return [reading(Intent.QUERY_TODO, period=asked.span(Tense.FUTURE))]


def _clauses(said: Said) -> list[Said]:
    return [said.part(clause) for clause in _CLAUSES.split(said.text)]
