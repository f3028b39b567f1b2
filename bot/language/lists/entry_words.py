"""The words that a list of studies, talks or services is made of, and those that make something else of it."""

import re

from bot.language.lists.pieces import of_kinds
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

STUDIES = f"自己?(?:在家里?)?(?:学习?|{EVENT})|自学|阅读|研读|通读|[学看读](?!时)|{EVENT}"
TALKS = f"谈心谈话|(?:谈|聊(?=了|过))[了过的完]*(?:{NUMBER}次|个)?[心话]?"
SERVES = "志愿(?:服务|活动|者)?(?:活动)?|义工|服务"
A_TITLE = "《[^》]{1,40}》"
ITS_DAY = f"{DAY}(?:那天|当天)?的?(?:{PART}|[早晚]|后晌|晌午)?"
OF_EACH = f"每(?:[天日晚次回人]|{PART})|天天|[各都均](?!自(?!学))|{NUMBER}人(?={LENGTH})"
LINKS = "[、+]|以及|还有|[和跟与同及]|带着?|找"
FILLS = (
    "(?:[帮给替让]我|麻烦你?|请|你|帮忙|给){0,3}(?:补?(?:登记|记录|[登录记报])|补|计入|添?加|[填抄])[一上下去个了予]*|本人|我的?|自己|分头"
    "|参[加与]|进行|开展|完成|时[长间]|用时|情况|台账|明细|如下|打卡|对象|内容|同志|一起|单独|然后|接着|后来|另外?|那[个边天]|连着|连续|抽空"
    f"|左右|大[约概]|差不多|{PART}|[的了是为有又还也再在于用花过已经先后就把个共呢哈啊吧嗯呀（）()：-]"
)

PIECES = of_kinds(
    pause=f"(?:^|(?<=[，。；： \n]))（?{NUMBER}[）.]|[，。；！~…|/【】→ \n]",
    total=f"(?:[一总]共|共计?|合计|累计|加起来)(?:自?学习?|{EVENT}|[了有是])*(?P<in_all>{LENGTH})",
    days=f"[从自]?(?P<first>{DAY})(?:(?:起|开始)?[到至~-](?P<last>{DAY})止?)?(?:那天)?的?(?:{PART}|[早晚]|后晌|晌午)?",
    nth=f"[头第前后](?:{NUMBER}天|[一二三]天|{LENGTH}(?={LENGTH}))|次日",
    period=PERIOD,
    length=f"{LENGTH}|{TIME}",
    leader=f"(?:{NAME}|(?<![帮给替让])我)(?=(?:{ITS_DAY}|分别|[是又也还刚就])*(?:[和跟与同]|找了?)(?:{NAME}|[他她]))",
    person=NAME,
    title=A_TITLE,
    in_turn="分别|依次",
    each=OF_EACH,
    talks=TALKS,
    serves=SERVES,
    studies=STUDIES,
    count=f"(?P<many>{NUMBER})(?:人次|[次回条笔场趟位人拨批]|个?(?=[，：]))",
    me="(?<![帮给替让])(?:我(?![们的帮替给来])|本人)(?:自己)?",
    link=f"(?:{LINKS})(?:[他她]|人(?=谈))?",
    does="[去做干搞]|在家[里中]?",
    fill=FILLS,
)

BY_HIMSELF = phrase("自学|自己|在家|家[里中]")
BY_ITS_NAME = phrase("自|谈.*[心话]|志愿|义工")
IS_SOMETHING_ELSE = phrase(
    "(?:跑步|游泳|打球|练[琴字车]|做饭|吃饭|睡[觉了]|开车|[值加]了?班|开了?庭|接访|调研|送材料|在家休息|堵[车了])了?(?:[0-9.一二两俩三仨四五六七八九十个半]+(?:小时|钟头|分钟))?$"
)
IS_A_TITLE = phrase(
    "[一-鿿]{0,12}(?:党章|条例|准则|法典?|精神|讲话|报告|党史|规定|细则|宣言|思想|文件|纲要|选读)"
)
NAMES_ITS_DEED = {
    "studies": phrase("自学|自己.{0,4}[学看读]|在家.{0,3}[学看读]|[学看读]了"),
    "talks": phrase("谈[了过的完]?(?:.次|个)?[心话]"),
    "serves": phrase("志愿|义工"),
}
IS_NO_LIST = phrase(
    f"{TURNS.pattern}|[吗？]|假|补(?:[学课完]|了|上.{{0,4}}学习)|[改挪换撤删]|取消|[计规]划|打算|准备|安排|预计|预约|约[了好的在]|想(?!汇报|起)"
    f"|如果|要是|[原本]来|原定|本该|应该|提醒|通知|[培集]训|党课|[开的]会|集中|{KIN}|[少多][学了]|[除差剩缺欠]|^[^共]*其中|好像|可能|大概是|还是(?!这|那本|《|[0-9一两半四三])"
    "|为准|中[间途]|去掉|扣|[别不][用要]?[记登]|不要|重复|[登记]过|这么定|报名|就够|我要|再[谈聊学去]|[没未]谈成|(?<=.)[嗯额呃哦噢]|no"
)
"""Anywhere outside a title."""
IS_NO_ENTRY = phrase("[\ue000-\uf8ff0-9]|[没未不别要得需该将他她们说让叫等半给交]|[前后]$|[之以][前后]|第|组")
"""Among the words of a row."""
DENIES_IT = phrase(
    "(?<!其他人还)(?<!别人还)(?<!其余还)[没未不]有?(?:来得及|顾上)?(?:[学看读谈聊去做]|参加|算)|[要再将][学看读谈聊去]|[他她]们?[也都]"
)
"""In a clause that has no day."""
NOT_THAT_DAY = phrase(f"(?:{DAY}[、和]?)+[一-鿿]{{0,8}}没有?(?:来得及|顾上)?(?:学|看|顾上|谈|去)[成上]?")


def names_no_session(said: Said) -> bool:
    """A bare 学习 is a verb as well."""
    return all(said.marks.plain(one) == "学习" for one in re.findall(EVENT, said.text))
