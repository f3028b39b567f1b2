"""谁还没完成网络培训; 导出经费台账: a familiar question about something of which nothing is kept here [decision 80].

Their names hold words of ours (学习, 签, 台账), so that the weights take them for what they resemble.
"""

from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

NOT_KEPT = phrase(
    "网络(?:学习|学院|培训)|业务培训|学习强国|考试|捐款|订报|党报|工资|绩效|年假还?[剩有]|团员|团费|工会|运动会|体检|社区报到|保密协议|廉[政洁]承诺"
    "|对照检查|巡察|经费|党组会|全院大会|(?:上班|开庭)迟到"
)
_LOOKS_UP = frozenset(
    {
        Intent.QUERY_MISSING, Intent.QUERY_OWN, Intent.QUERY_STANDING, Intent.QUERY_RANKING, Intent.QUERY_CALENDAR,
        Intent.WHOAMI, Intent.EXPORT,
    }
)  # fmt: skip
_RESEMBLE = ("lateness", "cost_of_absence", "late")
_ONE_CLAUSE = phrase("[^，。；： ]+[。？]?")
_IS_BESIDE_OURS = phrase(
    "那天|那次|当天|期间|冲突|因为|的假|请假(?!扣)|算|记上|登记|巡察[组前]|迎接|包括|按工资|志愿"
)
_URGES = phrase("(?:催|提醒)一?下?.*没.*的")
_OF_EACH_BRANCH = phrase("各个?支部的?(党费|学时)(?:收缴|完成)?情况[。？]?")


def may_be_of_nothing_kept(text: str) -> bool:
    return bool(NOT_KEPT.search(text) or _OF_EACH_BRANCH.match(text))


def of_nothing_kept(said: Said, read: Understanding) -> Understanding | None:
    if (of_each := _OF_EACH_BRANCH.fullmatch(said.words)) and said.speaker.roles:
        duty = "dues" if of_each[1] == "党费" else "hours"
        return Understanding((reading(Intent.QUERY_MISSING, branch=ALL, duty=duty),))
    if (
        not NOT_KEPT.search(said.words)
        or not _ONE_CLAUSE.fullmatch(said.words)
        or _IS_BESIDE_OURS.search(said.words)
    ):
        return None
    first, *others = read.readings
    resembles = first.slots.get("what", first.slots.get("kind")) in _RESEMBLE and said.asks
    urges = first.intent is Intent.NOTIFY and _URGES.match(said.words)
    if (
        others
        or first.slots.get("what") == "own_points"
        or not (first.intent in _LOOKS_UP or resembles or urges)
    ):
        return None
    return Understanding((reading(Intent.HELP, what="beyond", **{GIST: "beyond"}),))
