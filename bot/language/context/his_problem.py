"""24号来不及; 能不能换个人; 还差一本: how the problem stands that somebody was given, in his own words [decision 118]."""

from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 60
_NEEDS_A_DECISION = phrase(
    "来不及|赶不[上及]|[弄做改干搞办完]不[完了成]|延期|宽限|[晚缓推延拖](?:[一两几]天|一?[下周]|[到至])|换[个别]?人|(?:交给|找|让)别人"
)
_IS_UNDER_WAY = phrase("还[差剩缺]|等[^，。]{0,8}(?:来?装|印|做|送|签|交|弄|改)|一半|一部分|快[好完]了")
_IS_DONE = phrase("[好完齐]了|(?:完成|搞定|到位)了|已经?[^，。]{0,3}[换改补签贴交]|[换补签贴]上?了")
_NOT_DONE = phrase("[没未不]|还|等|快|再|准备|打算|[明后]天|下周|争取|保证|一定|收到|知道|[看听]完")
_ONLY_THAT = phrase("(?:那个|这个|整改|已经?|都|我)*(?:[弄改办做][好完]|完成|搞定)了[啊哈。]*")
_OF_SOMETHING_ELSE = phrase("党费|补学|假|会|学习(?!笔记)|承诺|志愿|案")


def _may_be_of_it(said: Said) -> bool:
    """Not how it is done, and not his own share in it."""
    return len(said.words) <= LONGEST and not said.words.startswith(("怎么", "如何", "咋", "我的"))


def needs_a_decision(said: Said) -> bool:
    """More time, or somebody else: that is for who gave it to him."""
    return _may_be_of_it(said) and _NEEDS_A_DECISION.search(said.words) is not None


def is_under_way(said: Said) -> bool:
    return _may_be_of_it(said) and not said.asks and _IS_UNDER_WAY.search(said.words) is not None


def is_done(said: Said) -> bool:
    return (
        _may_be_of_it(said)
        and not said.asks
        and _IS_DONE.search(said.words) is not None
        and not _NOT_DONE.search(said.words)
    )


def names_no_other_matter(said: Said) -> bool:
    """Then it may be of the problem that he has just been given."""
    if needs_a_decision(said) or is_under_way(said):
        return not _OF_SOMETHING_ELSE.search(said.words)
    return _ONLY_THAT.fullmatch(said.words) is not None
