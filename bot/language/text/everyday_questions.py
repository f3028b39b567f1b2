"""More questions for same_question.py: who may ask so, the words, and the words in which it is known [decision 225]."""

from collections.abc import Callable

from bot.domain.people import Person
from bot.language.text.askers import a_member, an_officer, anybody, of_the_organ

_A_STRETCH = "(?P<when>[上这本]个?(?:周|礼拜|星期|月)|[0-9]{1,2}月份?)"
_A_DAY = "(?P<when>[明后]天|[这本下]?个?(?:周|礼拜|星期)[一二三四五]|(?:[0-9]{1,2}月)?[0-9]{1,2}[号日])"
_A_MEETING = "(?P<what>支委会|党员大会|党?小组会|党课|主题党日)"
_A_PROBLEM = "(?P<which>[0-9]{1,3}号)(?:问题)?"
_OURS = "(?:[我咱]们?)?支部"
_HOW_HIGH = "(?:(?:能[上到]|过)[0-9]{2}分?了?|能拿满分)吗"
_A_BRANCH = "(?P<branch>第?[0-9一二三四五六七八九十]{1,3}党?支部)"

EVERYDAY: tuple[tuple[Callable[[Person], object], str, str], ...] = (
    # who came, and who will
    (
        an_officer,
        f"{_A_STRETCH}(?:(?:有?谁|哪些人)没(?:来|到|参加|去)|的?(?:到会|参会|签到|出勤)情况)",
        r"\g<when>每个人的到会情况",
    ),
    (
        an_officer,
        "(?P<when>明天|[这本下]周五)(?:学习)?(?:人齐[吗不]|都能?来吗|有人不来吗|有谁缺席)",
        r"\g<when>学习还有几个人能参加",
    ),
    (
        of_the_organ,
        "(?P<when>上周五|[今昨]天)全院(?:来了多少人|有?(?:多少|几个)人(?:没来(?:学习)?|缺席))",
        r"\g<when>全院到会多少人次，到会率多少",
    ),
    # what waits for him
    (
        an_officer,
        "我(?:手上|这[儿里边])?还?(?:有(?:几个)?假(?:没|要)批的?吗?|有没批的假吗|漏批谁的假了吗|压着几个假)",
        "有什么要我批的吗",
    ),
    (anybody, "请假(?:有消息了?吗|那事儿?(?:咋|怎么)样了)", "我请假批了没"),
    # what is on
    (
        anybody,
        f"{_A_DAY}(?:是?什么会|有(?:啥|什么)事儿?|有事儿?吗|干(?:什么|啥)|开(?:啥|什么)会)",
        r"\g<when>有什么会",
    ),
    (
        anybody,
        f"(?:下周.?的?)?{_A_MEETING}(?:是?在[^，。]{{1,6}}[楼室厅]吗|是(?:[上下]午|[^，。]{{1,5}}点半?)吗|改时间了吗)",
        r"\g<what>几点在哪开",
    ),
    (anybody, f"下周.?的?{_A_MEETING}(?:研究|讨论)(?:什么|啥)", r"下次\g<what>什么议题"),
    (
        anybody,
        "(?P<when>明天|周五)的?学习(?:是(?:[上下]午|[^，。]{1,5}点半?)吗|是?上午还是下午)",
        r"\g<when>学习几点",
    ),
    (an_officer, "(?:我们)?三会一课(?:都(?:完成|开)了[吗没]|落实得怎么样)", "我们还欠哪几个会"),
    (
        anybody,
        f"(?:好的。)?(?:那个?)?{_A_MEETING}我(?:一个|这种|作为)?(?:普通党员)?是?(?:不用|不需要|可以不)(?:参加|去)的?吧?",
        r"\g<what>我要参加吗",
    ),
    (
        an_officer,
        f"(?:{_A_MEETING}(?:改(?:时间|期|地点))?(?:的事)?)?(?:大家|同志们)都?(?:知道|晓得)了?[吗没]有?",
        r"\g<what>通知大家了吗",
    ),
    (
        an_officer,
        f"{_A_DAY}[^，。]{{0,20}}(?:撞了?车?|冲突)了?(?:吗|没有?)?",
        r"\g<when>有什么会",
    ),
    # problems
    (an_officer, f"{_A_PROBLEM}(?:归谁管?|谁牵头)", r"\g<which>谁负责"),
    (an_officer, f"{_A_PROBLEM}还[有剩](?:几天|多久)", r"\g<which>什么时候到期"),
    # rules
    (
        anybody,
        f"{_A_MEETING}(?:多[久长](?:时间)?开?一次|每个?(?:月|季度)都要[开有]吗|必须每月开吗|一年至少几次|是每月一次吗)",
        r"\g<what>多久开一次",
    ),
    (anybody, "多少学时算达标|每人每年多少学时|学时达标线是多少|党员每年得学多久", "学时要求是多少"),
    (anybody, "(?P<what>自学|补学)有学时吗", r"\g<what>算学时吗"),
    (
        a_member,
        "(?:忘了补学|没补学|补学(?:过期|超时)了)[怎咋]么?办|我?(?:下周.?|周末|明天|.{2}后)再?补学?(?:行吗|可以吗|来得及吗)",
        "补学最晚哪天",
    ),
    # the branch
    (anybody, f"{_OURS}{_HOW_HIGH}", "我们几分"),
    (anybody, f"{_A_BRANCH}{_HOW_HIGH}", r"\g<branch>几分"),
    (anybody, f"{_OURS}(?:一共)?有?几个(?:人|党员)", "我们支部有多少党员"),
    (anybody, "我[跟和]谁一个?组|跟我同组的有谁", "我们组都有谁"),
    (anybody, f"{_OURS}谁负责", "书记是谁"),
    (of_the_organ, f"{_A_BRANCH}(?:怎么?样|咋样)了?", r"\g<branch>什么情况"),
    (of_the_organ, "哪[些个]支部没扣分", "哪些支部扣分了"),
)
