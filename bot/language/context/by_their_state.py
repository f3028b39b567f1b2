"""逾期的是哪两项, 我退回去的报了没有: who looks after all branches asks for some problems, not by number [decision 253].

Whatever was spoken of before, it is of all branches, unless the words name some or point at one.
"""

import re

from bot.domain.such_problems import Such
from bot.language.exactly.whose_problem import OF_BRANCHES
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

OF_SOME, SUCH, ISSUED_BY, BUT = "of_some", "such", "issued_by", "but_branches"
"""The slots of such a question."""
LONGEST = 45
_NOT_YET = "[没未]有?(?:人|来得及|去|点)?"
_CALLED = {
    Such.OVERDUE: "(?<![没未不会要快将延])(?:逾期|超期|超时|过期)|[过超误][了过出]*(?:整改)?(?:期限|时限|截止|时间|日子)|到期了?[还仍都]?[没未]"
    "|(?:期限|时间|日子)(?:都|已经?|早就?)*过了",
    Such.EXTENSION: "(?<![没未不])(?:申请|要求?|提了?|想|在|批|报)延|延期(?:的|申请|待批|还?[等没])|宽限|延不延|来不及|缓一缓|[往向]后[推延拖]|要时间|推迟期限",
    Such.RETURNED: "退回|打回|返工|被退|驳回(?!延|异)|[我你]退[了过]?的|验[收了]?[没未不](?:通?过|合格)|[没不]给过|重新?[弄改]的",
    Such.SUBMITTED: f"待验|(?<!不)[该要需].{{0,3}}验收?的|等.{{0,3}}验收?(?=$|[，。？的])|{_NOT_YET}验收?的|还{_NOT_YET}[验核]|[能可]以?验|就[差等]验"
    f"|[交报]上?来?了[^，。]{{0,5}}{_NOT_YET}[看验核]|(?<=，)验收的",
    Such.UNSIGNED: f"(?<![了有])(?:{_NOT_YET}|待)签收|{_NOT_YET}[签接]的|收都没收",
    Such.IN_HAND: "(?<![期了有])(?<![期子][还仍都了])[没未]有?(?:提交|上报|[交报](?![了过]))(?:整改|上来|的|结果)",
}
_SUCH = {such: phrase(words) for such, words in _CALLED.items()}
_ISSUES = "下?[发达派]|录入?|提出?|查出来?|开|登记|发现|交办"
_ISSUED = phrase(
    f"(?<!不是)(?P<who>我|{NAME})(?:同志|自己|本人|经?手|之前|刚才?|{DAY}|{PERIOD}|{PART}|前)*(?:{_ISSUES})(?:[出下]去的?|的)"
    "(?=问题|那[条个项]|[是有]哪|整改|单子|$|[，。？])"
)
_WANTS_THEM = phrase(
    "哪|谁家|[列调筛][一出给]|[列筛]下|清单|名单|[发报]给?我|给我[看点]|[看说][一看说下]|只看|分别|理由|原因|有没有|有[啥什吗]|啥|咋样|[的个项条些]呢|[没吗]有?[呀啊？。]*$|了[没吗]|几天|多少"
)
_ANOTHER_MATTER = phrase(
    "假|换届|任期|党费|补学|学习|学时|分(?!别)|星|申报|总结|计划|材料|台账|名册|报告|心得|怎么(?!样|回事)|如何|咋(?!样)|为[啥什]|能不能|可以(?!验)|规定|(?<!也)算(?!上)|最|排|率"
    "|催(?!办?[以之]?后|过|了)|提醒|通知|转告|导出|表|文件|批准|同意|[这那该]个?支部|[他她]们(?:的|有|还|那)|[里其][面中头]|(?<![没未不])通过(?=[，。了吧]|$)|几次|多久|多少天|严重|较重|一般|快到"
    "|销号|已销|改[为成]|没有?逾期(?!的)|异议|佐证|照片|谁(?!家)|这个|(?:什么|啥)意思|(?:什么|啥)叫|(?:要|需要?)(?:什么|啥)"
)
_WHAT_FOR = phrase("[，。？ ]+(?:我|咱们?)[好去要得来再]+(?:一起)?(?:催|提醒|通知|打电话)[^，。]{0,4}。?$")
_OF_THEIR_PROBLEMS = phrase("问题|整改|[报交]了[没吗]")
_OF_A_TIME = phrase(f"(?:{DAY}|{PERIOD})[前内]?(?:要|就|会)?(?:到期|逾期|退回|提交|交的)")
_OF_THE_LAST_ONE = phrase(
    "[这该][条项]|^[他她]们|(?:回|延期)过(?:没有?|吗)|^驳回的呢|^(?:有没有|是不是|是否)[^，。的]{2,5}？?$|都不批|驳了"
)
_SOMETHING_MORE = phrase(f"{NAME}|{DAY}|顺便|先.*再|待办|要我[批办]|检查|率|多少(?:个|项|条)?问题")
_ALL_BUT = phrase(f"除[了开去]?(?:{BRANCH}[、和]?)+")


def may_be_one(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _WANTS_THEM.search(text) is not None


def asked(said: Said) -> Reading | None:
    """None where it is no such question."""
    said = said.part(_WHAT_FOR.sub("？", said.text))
    if _ANOTHER_MATTER.search(said.marks.plain(re.sub(BRANCH, "", said.text))) or said.has(_OF_A_TIME):
        return None
    if numbered(as_items(said)) or re.search(EVENT, said.text) or said.has(_OF_THE_LAST_ONE):
        return None
    such = [one.value for one, called in _SUCH.items() if called.search(said.words)]
    issued = _ISSUED.search(said.text)
    whose = issued and (said.speaker if issued["who"] == "我" else said.marks.value(issued["who"]).person)
    but = list(said.part("".join(_ALL_BUT.findall(said.text))).values(BRANCH))
    named = [one for one in dict.fromkeys(said.values(BRANCH)) if one != ALL and one not in but]
    if not (such or whose or (len(named) > 1 and said.has(_OF_THEIR_PROBLEMS))) or OWN in named:
        return None
    slots = {SUCH: such, ISSUED_BY: whose.account if whose else "", OF_BRANCHES: named, BUT: but}
    return reading(
        Intent.QUERY_ITEMS,
        branch=named[0] if len(named) == 1 else ALL,
        state=such[0] if such else Such.OPEN.value,
        **{name: one for name, one in slots.items() if one},
        **{OF_SOME: True},
    )


def says_more(said: Said) -> bool:
    """Than a state: it names one branch, somebody or a day, or asks something else as well."""
    rest = _ALL_BUT.sub("", _ISSUED.sub("", said.text))
    named = [one for one in said.part(rest).values(BRANCH) if one != ALL]
    return len(named) == 1 or _SOMETHING_MORE.search(rest) is not None
