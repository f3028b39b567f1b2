"""What people have looked up, by the words that they call it: with nothing else said, those words ask for it [decision 214]."""

from typing import NamedTuple

from bot.domain.people import Person
from bot.language.phrase import phrase


class Lookup(NamedTuple):
    """A `subject`, its other `words`, and their question: the `usual` one, that of a `branch`, that of the `organ`."""

    subject: str
    words: str
    usual: str
    branch: str = ""
    organ: str = ""


THE_SECRETARY = phrase("书记(?=又?是|现在|叫|姓|[，、和]|$)")
_ALL_SCORES = "各支部得分排名"
_WHEN = "下一?[次回]|时间|时候|哪天|几号"
_MEETINGS = ("民主评议", "组织生活会", "支委会", "党员大会", "党小组会", "党课", "主题党日")
_HEADINGS = (
    Lookup("学时", "累计|学习|一共|总共|够|数|攒|差", "我的学时"),
    Lookup("志愿", "者|服务|活动|时长|时间|个?小时数?|次数?|钟头|[做干]", "我的志愿服务时长"),
    Lookup("待办|[没要待]我?办", "事[项情]?|手[头上]|完", "我的待办"),
    Lookup("[没未]补[学课]?", "课", "我有要补的学习吗", "谁还没补学", "全院还有谁没补学"),
    Lookup("补[学课]|要补[学课]?|补完", "待|课|任务|落下|缺|学习|用", "我有要补的学习吗"),
    Lookup("请假的?(?:人|名单)|谁请了?假", "员", "谁请假了"),
    Lookup("假", "审批|[批准]准?|下来|通过", "我的请假批了吗"),
    Lookup("[出考]勤|到会", "率|记录", "我今年的出勤情况", "我们支部今年到会率多少"),
    Lookup("党?小组(?![会长])", "所[在属]|[在属归分]|第", "我在哪个党小组"),
    Lookup(THE_SECRETARY.pattern, "姓名|名字|叫", "我们书记是谁"),
    Lookup(
        "(?:得分|分数)?排个?名|名次|得分榜|排[到在]?[第老]几|(?<=[ ，])第几$|^第几$",
        "从高到低|在|能|个",
        _ALL_SCORES,
    ),
    Lookup("扣了?分|分扣", "原因|项|为|在|被", "我们支部为什么扣分"),
    Lookup("得分|分数|(?<=[看查]下)分$|(?:几|多少)分(?!钟)", "得|总|考核", "我们支部多少分", "", _ALL_SCORES),
    Lookup("星级|几颗?星", "能|评上?|到", "我们能评几星"),
    Lookup("否决", "一票|被|触[发及]", "我们有没有一票否决", "", "哪些支部一票否决"),
    Lookup("[逾超]期(?:未整改)?", "问题|已经", "哪些问题逾期了"),
    Lookup("[没未待]有?(?:验收?|核验?)", "剩下?|问题|[条个]", "待验收的有哪些"),
    Lookup("整改", "问题|待", "我们支部的整改问题", "", "各支部整改情况怎么样"),
    Lookup("[没未]有?被?检?查", "过", "哪些支部还没检查"),
    Lookup("党费", "[这本]个?月|收缴|[交收]齐?", "这个月党费交了吗"),
    Lookup("谈[心话]", "谈|开展|完成", "我今年谈心谈话了吗", "还有谁没谈心谈话"),
    Lookup("缺项|还[缺差](?:什么|啥|哪些)", "工作|东西|材料", "我们支部还缺什么"),
    Lookup("周五学习|下一?[次回]的?学习", f"{_WHEN}|周五", "下次学习是什么时候"),
    *(Lookup(one, _WHEN, f"下次{one}是什么时候") for one in _MEETINGS),
)
A_SUBJECT = phrase("|".join(f"({one.subject})" for one in _HEADINGS))
_ITS_WORDS = tuple(phrase(f"{one.subject}|{one.words}") for one in _HEADINGS)

_LOOK = "[查看瞅瞧列说报](?:一?[下眼]|[查看瞅瞧列说询出])|(?<![检督没未])查|[先再]?看|告知|告诉我|[发给报]+我|发过来|查询|请报|提供|汇总|想(?:知道|了解)|问一?下"
WANTS_IT = phrase(_LOOK)
_POLITELY = "(?:登?记|批)[上好完]了?(?:[以之]?后)?|完了|然后|[并另]|具体|烦?请问?|麻烦|帮忙?|谢谢|[你您]好?|除了|不光|那个|就是|这[两三几][样项个]|这个|分别|一[起并块]儿?|一下"
_WHOSE = "各个?|全院|[我咱俺]们?|自己|本人|个人|本?支部|同志|人员?|今年|本年度|现[在有]|目前"
_ITS_LIST = "情况|状态|进[度展]|结果|名单|清单|明细"
_HOW_MUCH = "多少|好多|[哪几][些个位]?|怎么?样|咋样|如何|什么|啥|谁|需?要|无"
_EMPTY = phrase(
    f"{_LOOK}|{_POLITELY}|{_WHOSE}|{_ITS_LIST}|{_HOW_MUCH}|来着|[的是有没未不还尚都也又想把先再下了啦啊呀吧哈呗吗呢嗯]"
)
_ASKS_SOMETHING_ELSE = phrase(
    "^不是|不[用要](?:了?$|[查看])|我的?党费|什么是|是(?:什么|啥)(?!情况|时)|党费.*多少|多少党费|谁批|^[^下]*[会课日]的?(?:情况|都|$)"
)
_OF_ALL, _OF_OURS = (
    phrase("各个?支部|全院|[哪几].?支部|的支部"),
    phrase("[我咱俺]们|[咱本]支部|谁|名单|哪些[人同]"),
)
HIS_OWN = phrase("(?<![帮给发诉])[我俺](?![们想问])|本人|自己|个人")


def says_nothing(words: str) -> bool:
    """这三样帮我查查"""
    return not _EMPTY.sub("", words)


def as_its_question(words: str, by: Person, *, is_his: bool) -> str:
    """Empty where more is said. Without whose: of what he looks after, unless what he asked first `is_his` own."""
    at = [(one.lastindex or 1) - 1 for one in A_SUBJECT.finditer(words)]
    if not at or _ASKS_SOMETHING_ELSE.search(words) or not says_nothing(_ITS_WORDS[at[0]].sub("", words)):
        return ""
    heading = _HEADINGS[at[0]]
    is_of_one = HIS_OWN.match(heading.usual) is not None
    if _OF_ALL.search(words):
        return heading.organ or heading.usual * ("我" not in heading.usual)
    if _OF_OURS.search(words):
        return heading.branch or heading.usual * (not is_of_one)
    looked_after = (by.roles and heading.organ) or (by.offices and heading.branch)
    return looked_after if looked_after and not (is_his or HIS_OWN.search(words)) else heading.usual
