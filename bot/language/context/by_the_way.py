"""我怕点错了; 怎么没反应; 我先撤了; 有结果了吗: said to the bot by the way, in words that resemble a deed [decision 225].

Only whole messages are, and only while nothing waits.
"""

import re
from collections.abc import Callable
from datetime import datetime
from typing import NamedTuple

from bot.language.context import replies
from bot.language.context.second_thought import was_written
from bot.language.marking.days import WEEKDAYS
from bot.language.phrase import phrase

LONGEST = 28


class ByTheWay(NamedTuple):
    """It is answered with the sentence that we say, or as the words that it stands for; `after` holds for our last answer."""

    words: re.Pattern[str]
    we_say: str = ""
    stands_for: str = ""
    after: Callable[[str], object] = lambda _shown: True


def _whole(words: str) -> re.Pattern[str]:
    return phrase(f"(?:(?:小同志|小?助手)?[你您]好[，：]|请问|那)?(?:{words})[啊呀呢吧？。！]*")


_NEW_HERE = (
    "我(?:是新来的|是新人|是?刚(?:转?来|调来|调过来|入职|到这个支部|接手))|初次见面|新人报到"
    "|(?:我是[^，。]{2,10}，|我)?(?:初学|初次|头一[回次]|第一次)使?用"
)
_A_SLIP = "(?:[点按弄填说搞发]|操作)错了?"
_HE = "(?:[他她]|组长|[^，。我]{2,3})"
_TALK = (
    ByTheWay(
        _whole("(?:不[用要必]|别)再?(?:撤[销回]|改了)了?|不[用要必]取消|不撤了"),
        "好的，没有改动，登记的还是原来那样。",
    ),
    ByTheWay(
        _whole(f"(?:我年纪大了，)?我?(?:就|老是)?(?:怕|担心|万一){_A_SLIP}"),
        "放心，说错了回复“撤销”就行。想核对，可以问“记上了吗”。",
    ),
    ByTheWay(
        _whole("你(?:该不会|不会|会不会|是不是会|会)(?:告诉[^，。]{2,3}|跟[^，。]{2,3}说)吗?"),
        "您没让我转告的话，我不会带给别人。请假会转给批假的同志，您说的具体原因不转，只记类别。",
    ),
    ByTheWay(
        _whole("请假的?(?:原因|理由|事由)(?:保密|会公开|会发到群里)吗|其他人知道我请假吗"),
        "请假只转给批假的同志，不发到群里；支部管登记的同志能看到类别。您说的具体原因不保存。",
    ),
    ByTheWay(
        _whole(
            "(?:理由|原因)(?:可以不[写说]吗|不方便说行吗)|不[说写](?:原因|理由)能请假吗|我不想[写说](?:理由|原因)"
        ),
        "可以不说。说哪天就行，如“明天的学习请假”。",
    ),
    ByTheWay(
        _whole(
            "(?:怎么这么|[太好真]|用起来很)(?:麻烦|费劲)了?|(?:请个?假|签个?到|补个?学)(?:[太真]|这么)(?:麻烦|费劲|烦)了?"
        ),
        "给您添麻烦了。不用填表，一句话就行：“签到”“明天学习请假”“补学完了”。",
    ),
    ByTheWay(
        _whole(
            "(?:怎么|咋|点了)?没(?:反应|动静了?)|(?:是不是)?(?:卡住?|死机|你是不是坏)了吗?|还在吗|人呢|你怎么不说话"
        ),
        "在的。刚才的事要是没有收到回复，请再说一遍。",
    ),
    ByTheWay(
        _whole("(?:在吗，)?(?:我|还)?(?:有个问题|想问个(?:问题|事儿?)|想咨询一下)"),
        "您请说。",
    ),
    ByTheWay(
        _whole("你(?:是谁|是哪位|叫(?:什么(?:名字)?|啥))"),
        "我是支部助手，自动回复的。签到、请假、补学、查学时，直接说就行。",
    ),
    ByTheWay(
        _whole(
            "(?:下班了|先这样吧|我去开庭了|撤了啊)，(?:明天见|拜拜|撤了)|我先?撤了|我先下了|不打扰了|我先看看，不懂再问你"
        ),
        "好的，有事随时说。",
    ),
    ByTheWay(
        _whole("(?:太感谢了|非常感谢|(?:行了，)?谢谢你啊?(?:小助手)?)，(?:我先?去忙了|回头给你[^，。]{2,6})"),
        stands_for="谢谢",
    ),
    ByTheWay(
        _whole(f"(?:{_NEW_HERE})[^？吗假补签]{{0,18}}|我(?:是|叫).{{2,3}}，刚调过来"), stands_for="帮助"
    ),
    ByTheWay(
        _whole(
            "(?:我眼睛花，)?(?:你发?的)?字(?:太小了，)?(?:能不能|可以|能|怎么)(?:[弄调放变])?大一?[点些]?儿?吗?(?:，或者[^，。]{2,10})?"
        ),
        "字的大小我这里调不了，请在手机或聊天软件的“设置”里把字体调大。",
    ),
    ByTheWay(_whole("有问题[找问]谁|系统有问题|我有问题要反映"), stands_for="找人工"),
    ByTheWay(
        _whole("(?:过了[^，。]{2,4}|过期了)还能补吗|(?:补学来不及了|没时间补学)[怎咋]么?办|我怕补不完"),
        stands_for="补学最晚哪天",
    ),
    ByTheWay(
        _whole("举个例子|给个例子|打个比方|能不能通俗一点|说得通俗点|简短点"),
        stands_for="说简单点",
        after=bool,
    ),
    ByTheWay(_whole("好的我试试|没事了，我自己弄好了|不好意思打扰了"), "好的，有事随时说。"),
    ByTheWay(
        _whole("(?:要是|如果|万一)?(?:[^，。我]{2,3})?(?:不同意我?请假|请假被驳回了)(?:[怎咋]么?办)"),
        "不同意的话会通知您，那就照常参加。实在去不了，请当面说明，之后可以再请一次。",
    ),
    ByTheWay(
        _whole(
            "(?:假没批下来|一直没人批)[怎咋]么?办|[^，。我他她]{2,3}(?:不在|出差了|休假了)(?:的话我的假|请假找)?谁来?批假?"
        ),
        stands_for="我请假批了没，谁还能批",
    ),
    # right after a request for leave
    ByTheWay(
        _whole(
            f"到哪一步了|有(?:结果|消息)了吗|进展怎么样|{_HE}同意了[没吗]|通过了吗|(?:这样就)?可以了|要谁同意|谁来?审核?"
        ),
        stands_for="我请假批了没",
        after=replies.awaits_approval,
    ),
    ByTheWay(
        _whole(
            f"(?:要是)?{_HE}(?:不在|出差了|休假了|没看到|(?:要是)?一?直?不批)(?:[怎咋]么?办|谁来?批假?|呢)"
        ),
        stands_for="还有谁能批",
        after=replies.awaits_approval,
    ),
    ByTheWay(
        _whole(
            f"(?:(?:要是|如果|万一){_HE}?|{_HE}(?:要是|如果))(?:一直)?(?:不批|没批|不同意)(?:[怎咋]么?办|咧)?(?:，?算我?缺[席勤]吗)?"
        ),
        "批没批都会通知您。还没批的申请一直留着，可以说“催一下”。不同意的话请照常参加，实在去不了请当面说明。",
        after=replies.awaits_approval,
    ),
    ByTheWay(_whole("我?还是(?:参加|去|来)"), stands_for="不用请假了", after=replies.awaits_approval),
    # right after a verdict, or an entry
    ByTheWay(
        _whole("误批了|不该批的|批[早快]了|批错人了|我反悔了|刚才批的不算|等等，先不批"),
        stands_for="批错了",
        after=replies.is_a_verdict_given,
    ),
    ByTheWay(
        _whole(
            "还(?:要|需要|用)(?:书记|别人)(?:批|签字)吗|还用(?:我跟[他她]说|报书记)吗|书记还要签字吗|这就生效了"
        ),
        "您批了就算数，不用别人再批，也已经通知本人。",
        after=lambda shown: shown.startswith("已批准："),
    ),
    ByTheWay(
        _whole("(?:主题|地点|内容)不要了|别记(?:内容|主题|地点)"),
        "没有改动：单独去掉一项还办不到。要改请说“主题改成……”，整条不要请回复“撤销”。",
        after=lambda shown: was_written(shown) and "谈心谈话" not in shown,
    ),
    ByTheWay(
        _whole("(?:上[次回]|以前|去年)都?是[^，。]{2,10}开的?|下[次回][让请][^，。]{2,3}讲"),
        "知道了。刚才登记的没有改动。",
        after=lambda shown: replies.has_planned(shown) or replies.has_logged(shown),
    ),
    ByTheWay(_whole("(?:这[条个])?作废"), stands_for="撤销", after=was_written),
)
_ANY = phrase("|".join(one.words.pattern for one in _TALK))
_WHAT_DAY = _whole("今天是?(?:星期几|周几|礼拜几|几号|多少号|什么日期)了?|现在(?:几点了?|是?什么时间)")


def may_be_so(words: str) -> bool:
    return len(words) <= LONGEST and bool(_ANY.fullmatch(words) or _WHAT_DAY.fullmatch(words))


def by_the_way(words: str, shown: str, now: datetime) -> ByTheWay | None:
    if _WHAT_DAY.fullmatch(words):
        return ByTheWay(
            _WHAT_DAY,
            f"现在是{now.year}年{now.month}月{now.day}日，周{WEEKDAYS[now.weekday()]}，{now:%H:%M}。",
        )
    return next((one for one in _TALK if one.words.fullmatch(words) and one.after(shown)), None)
