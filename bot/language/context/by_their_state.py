"""逾期的是哪两项, 我退回去的报了没有: who looks after all branches asks for some problems, not by number [decision 253].

Whatever was spoken of before, it is of all branches, unless the words name some or point at one.
"""

import re

from bot.domain.people import Role
from bot.domain.such_problems import Such
from bot.language.context.asked_along import Halves
from bot.language.exactly.whose_problem import OF_BRANCHES
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

SOME_PROBLEMS, SUCH, ISSUED_BY, BUT = "some_problems", "such", "issued_by", "but_branches"
"""What such a reading is about, and its slots."""
LONGEST = 45
_LOOK_EVERYWHERE = frozenset({Role.INSPECTOR, Role.ORGAN_OFFICE, Role.FULL_TIME_DEPUTY, Role.ORGAN_SECRETARY})
_NOT_YET = "[没未]有?(?:人|来得及|去|点)?"
_CALLED = {
    Such.OVERDUE: "(?<![没未不会要快将延])(?:逾期|超期|超时|过期)|[过超误][了过出]*(?:整改)?(?:期限|时限|截止|时间)|到期了?[还仍都]?[没未]"
    "|(?:期限|时间|日子)(?:都|已经?|早就?)*过了",
    Such.EXTENSION: "(?<![没未不])(?:申请|要求?|提了?|想|在|批|报)延|延期(?:的|申请|待批|还?[等没])|宽限|延不延|来不及|缓一缓|[往向]后[推延拖]|要时间|推迟期限",
    Such.RETURNED: "退回|打回|返工|被退|驳回(?!延|异)|[我你]退[了过]?的|验[收了]?[没未不](?:通?过|合格)|[没不]给过|重新?[弄改]的",
    Such.SUBMITTED: f"待验|(?<!不)[该要需].{{0,3}}验收?的|等.{{0,3}}验收?(?=$|[，。？的])|{_NOT_YET}验收?的|还{_NOT_YET}[验核]|[能可]以?验|就[差等]验"
    f"|[交报]上?来?了[^，。]{{0,5}}{_NOT_YET}[看验核]|(?<=，)验收的",
    Such.UNSIGNED: f"(?<![了有])(?:{_NOT_YET}|待)签收|{_NOT_YET}[签接]的|收都没收",
    Such.IN_HAND: "(?<![期了有])(?<!期[还仍都了])[没未]有?(?:提交|上报|[交报](?![了过]))(?:整改|上来|的|结果)",
}
_SUCH = {such: phrase(words) for such, words in _CALLED.items()}
_ISSUES = "下?[发达派]|录入?|提出?|查出来?|开|登记|发现|交办"
_ISSUED = phrase(
    f"(?<!不是)(?P<who>我|{NAME})(?:同志|自己|本人|经?手|之前|刚才?|{DAY}|{PERIOD}|{PART}|前)*(?:{_ISSUES})(?:[出下]去的?|的)"
    "(?=问题|那[条个项]|[是有]哪|整改|单子|$|[，。？])"
)
MAY_BE_OF_SOME = phrase(
    "[逾超过到]期|超[时过]|期限|时间|[延缓退验签交报核收]|宽限|[打驳]回|返工|支部|[发达录提出开记现办去过弄改][的那]"
)
_WANTS_THEM = phrase(
    "哪|谁家|[列调筛][一出给]|[列筛]下|清单|名单|[发报]给?我|给我[看点]|[看说][一看说下]|只看|分别|理由|原因|有没有|有[啥什吗]|啥|咋样|[的个项条些]呢|[没吗]有?[呀啊？。]*$|了[没吗]|几天|多少"
)
_ANOTHER_MATTER = phrase(
    "假|党费|补学|学习|学时|分(?!别)|星|申报|总结|计划|材料|台账|名册|报告|心得|怎么(?!样|回事)|如何|咋(?!样)|为[啥什]|能不能|可以(?!验)|规定|(?<!也)算(?!上)|最|排|率"
    "|催(?!办?[以之]?后|过|了)|提醒|通知|转告|导出|表|文件|批准|同意|[这那该]个?支部|[他她]们(?:的|有|还|那)|[里其][面中头]|(?<![没未不])通过(?=[，。了吧]|$)|几次|多久|多少天|严重|较重|一般|快到"
    "|销号|已销|改[为成]|没有?逾期(?!的)|异议|佐证|照片|谁(?!家)|这个|(?:什么|啥)意思|(?:什么|啥)叫|(?:要|需要?)(?:什么|啥)"
)
_WHAT_FOR = phrase("[，。？ ]+(?:我|咱们?)[好去要得来再]+(?:一起)?(?:催|提醒|通知|打电话)[^，。]{0,4}。?$")
_OF_THEIR_PROBLEMS = phrase("问题|整改|[报交]了[没吗]")
_OF_A_TIME = phrase(f"(?:{DAY}|{PERIOD})[前内]?(?:要|就|会)?(?:到期|逾期|退回|提交|交的)")
_ONLY_WHICH = phrase("(?:的(?:那[个件条项俩些两几]+)?(?:问题)?|也算上?|哪些.*)$")
_WHICH_BRANCHES = phrase(f"哪[些几个]+{BRANCH}")
_ALL_BUT = phrase(f"除[了开去]?(?:{BRANCH}[、和]?)+")


def asked(said: Said, usual: Understanding) -> Reading | None:
    """None where it is no such question."""
    said = said.part(_WHAT_FOR.sub("？", said.text))
    if not _may_be_one(said, usual):
        return None
    such = [one.value for one, called in _SUCH.items() if called.search(said.words)]
    issued = _ISSUED.search(said.text)
    whose = issued and (said.speaker if issued["who"] == "我" else said.marks.value(issued["who"]).person)
    but = list(said.part("".join(_ALL_BUT.findall(said.text))).values(BRANCH))
    named = [one for one in dict.fromkeys(said.values(BRANCH)) if one != ALL and one not in but]
    is_read_well = {one.intent for one in usual.readings} == {Intent.QUERY_ITEMS} and usual.asked is None
    is_of_several = len(named) > 1 and said.has(_OF_THEIR_PROBLEMS) and not is_read_well
    if not (such or whose or is_of_several) or OWN in named:
        return None
    slots = {SUCH: such, ISSUED_BY: whose.account if whose else "", OF_BRANCHES: named, BUT: but}
    told = {name: one for name, one in slots.items() if one}
    return reading(
        Intent.QUERY_ITEMS, what=SOME_PROBLEMS, branch=named[0] if len(named) == 1 else ALL, **told
    )


def is_no_deed(both: Halves | None) -> bool:
    """退回去的那件 only says which."""
    return both is None or _ONLY_WHICH.search(both.told) is not None


def _may_be_one(said: Said, usual: Understanding) -> bool:
    words = said.marks.plain(re.sub(BRANCH, "", said.text))
    if said.speaker.roles.isdisjoint(_LOOK_EVERYWHERE) or len(said.words) > LONGEST:
        return False
    if said.has(_WHICH_BRANCHES) and usual.sure is Sure.QUITE and usual.asked is None:
        return False  # that has an answer of its own
    if numbered(as_items(said)) or re.search(EVENT, said.text) or said.has(_OF_A_TIME):
        return False
    is_sure = usual.sure is Sure.QUITE and usual.asked is None and not said.in_its_mood().asks
    if (
        is_sure
        and any(one.intent in WRITES for one in usual.readings)
        and not re.search("哪|[列调]出|清单", words)
    ):
        return False
    return bool(_WANTS_THEM.search(said.words)) and not _ANOTHER_MATTER.search(words)
