"""不得不请假, 没有谁没交, 不是取消，是挪到周四: what is said by denying its opposite is put as a plain statement [decision 205].

Weights go by the words that are there, and would take the one that is denied.
"""

from bot.language.phrase import phrase
from bot.language.text.synonyms import FOR_OTHERS

_ENDS = "(?=[，。； ]|$)"
_TO_COME = "(?:[明后]天|下周.)(?:的?学习)?"
"""Of a day that has been, it puts a record right."""
_MAY_BE = phrase("不[是得能会可再反但仅光开上行]|没[法有一人出请缺]|非请|连|忘")
_WAYS = tuple(
    (phrase(denied), plain)
    for denied, plain in (
        # twice denied
        ("(?:不得不|没法不|不能不)(?=请个?假|取消|改期|推迟)", ""),
        ("非请假不可", "请假"),
        (f"(?:不会|不可能)不([去来]|参加)的?{_ENDS}", r"会\1"),
        ("(?<=假)我?不反对(?=。?$)", "同意"),
        ("(?<=党费)，?(?:没有?(?:谁|人|一个人?)[没不]交的?|不再有人欠了?)(?=。?$)", "都交了"),
        ("(?<=党费)连[^，。]{2,8}都(?=[交缴]了，[都全收交]*齐了)", "都"),
        ("不是没[收交]?齐，是(?=[收交]?齐了)", ""),
        # denied without a 不
        (f"(?<![别莫怕要会])给?忘[了记]{{0,2}}([去来]|参加)了?{_ENDS}", r"没\1"),
        # the one is denied, the other holds
        ("不是(?:取消|不开)了?，(?:而|只)?是(?=[挪改推延]|提前)", ""),
        (f"^({_TO_COME})请假的不是我，是([^，。他她 ]{{2,3}})(?=[，。]|$)", r"\1，\2请假"),
        (f"^({_TO_COME})请假的是([^，。不 ]{{2,3}})，?不是[^，。我 ]{{2,3}}(?=[，。]|$)", r"\1，\2请假"),
        (
            "^不是([^，。我他她 ]{2,3})(?:请假|出差)，是([^，。我他她 请假公出病]{2,3})(?=。?$)",
            r"请假的不是\1，是\2",
        ),
        (
            "^不是([^，。我他她 ]{2,3})(?:缺席|没来)，是([^，。我他她 请假公出病]{2,3})(?=。?$)",
            r"缺席的不是\1，是\2",
        ),
        ("^不是[^，。 ]{1,3}讲的，是([^，。 ]{2,3})(?=。?$)", r"主讲人改成\1"),
        ("^不是[^，。 ]{1,3}(主持|记录)的，是([^，。 ]{2,3})(?=。?$)", r"\1人改成\2"),
        (
            "^([^，。我他她 ]{2,3})(?:没有?|不是)(?:出差|请假|缺席)，[他她]?(?:来了|到会了|在(?:会?场)?)(?=。?$)",
            r"\1其实来了",
        ),
        (f"只([开上][^，。不]{{2,6}})，?不[开上][^，。了]{{1,5}}[会课日]{_ENDS}", r"\1"),
        (
            f"((?:能[去来]|能参加|没问题)，(?:但是?|不过)?(?:下个?周.|[0-9]{{1,2}}号)的?)不行{_ENDS}",
            r"\1去不了",
        ),
        ("不[但仅光]我去了，?([^，。也]{2,7})也去了", r"我和\1参加"),
    )
)


def plainly_stated(text: str) -> str:
    """Words for others go out as they were said."""
    if not _MAY_BE.search(text) or FOR_OTHERS.search(text):
        return text
    for denied, plain in _WAYS:
        text = denied.sub(plain, text)
    return text
