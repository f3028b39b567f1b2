"""查一下未签收的问题; 把没批的假列出来: what is to be looked up, in the questions that would ask for it [decision 194]."""

from bot.language.phrase import phrase

LONGEST = 30
_PLEASE = "(?:请你?|麻烦你?|[帮给替]我|帮忙|你|我想|我要|想){0,3}"
_SHOW = "(?:[查看列说讲找](?:一?下|[查看列说讲找询]|出来?)|查|(?:统计|汇总|显示|了解|介绍|(?<=我)确认)(?:一?下)?|告诉我(?!们)|告知(?=[^的]{2,5}的)|列明|(?<=想)(?:知道|看))"
_SHOWN = "(?:[列找调查][出给](?:来|我)*(?:看看?)?|[列查看]一?下|[发给]+我(?:看一?[看下]?)?|告诉我|显示(?:出来|一下)|[统汇][计总](?:一下|出来))"
_REQUESTS = (
    phrase(f"{_PLEASE}{_SHOW}(?P<what>[^，。？\n]{{3,}}?)[吧啊呗。]*"),
    phrase(f"{_PLEASE}把?(?P<what>[^，。？\n]{{3,}}?)(?:给我|帮我)?{_SHOWN}[吧啊呗。]*"),
)
_ENDINGS = (
    (phrase("(.+?)的?(?:人员|人|同志|党员)?名单|(.+)的(?:人员?|同志|党员)"), ("的有谁", "有哪些")),
    (phrase("(.+?的?)(?:开始|召开)?(?:时间|日期)"), ("是什么时候",)),
    (phrase("(.+(?:组长|书记|委员|[责负联][任责系]人))"), ("是谁",)),
    (phrase("(.+?)的?(?:地点|位置)"), ("在哪里",)),
    (phrase("(.+(?:数|量|率|[得总]分|学时|时长))"), ("是多少",)),
    (phrase("(.+(?:情况|进[度展]|状态|结果))"), ("怎么样",)),
    (phrase("(.+(?:[名原]因|名字|方[式法]|规[定则]|要求|条件))"), ("是什么",)),
    (phrase("(.+)"), ("有哪些",)),
)


def as_questions(words: str) -> list[str]:
    """The likeliest first; none where it asks for nothing to be shown."""
    found = (
        next(filter(None, (one.fullmatch(words) for one in _REQUESTS)), None)
        if len(words) <= LONGEST
        else None
    )
    if found is None:
        return []
    what = found["what"]
    subject, endings = next((its, endings) for one, endings in _ENDINGS if (its := one.fullmatch(what)))
    return [*(f"{subject[subject.lastindex or 0]}{one}" for one in endings), what]


_NAMES_A_THING = phrase("的(?!.*(?:[了过批]|同意|[退驳]回|取消|改|[没不])).")


def names_a_thing(words: str) -> bool:
    """各党小组的组长; not 看下来4号没问题, which tells something."""
    return _NAMES_A_THING.search(words) is not None


_MATTERS = tuple(
    map(phrase, ("异议", "延期", "补[学课]", "学时", "党费", "谈[心话]", "志愿", "[督检]查", "签到", "组长"))
)


def keeps_to_its_matter(words: str, answer: str) -> bool:
    """Whichever of our matters he has named, the answer names too."""
    return all(one.search(answer) for one in _MATTERS if one.search(words))
