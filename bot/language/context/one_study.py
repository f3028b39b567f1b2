"""11号的补了，昨天学了两小时: when and how long he made it up is no self-study of its own [decision 277]."""

from bot.language.marking.marks import DAY, EVENT, LENGTH
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 120
MAY_HAVE_MADE_UP = phrase("补")
_HAS_MADE_UP = phrase(
    f"已经?补|补(?:学|{EVENT})?(?:[也我都就已经给这么算是现]){{0,6}}(?:[做整弄]?[完好齐上过毕]|了|利索|完成)|补学[，。 ]?(?:已|我[^，。]{{0,3}}完)"
)
_IS_ANOTHER_ONE = phrase(
    "另|此外|除此|额外|顺便|还(?:自?学|[看读有想])|也(?:补|记|自学)|又自学|这是一个|；|^(?!.*(?:即|就是|学的是|这样|算是|自学的)).*自学.{0,8}[时头钟]"
)
_IS_NOT_DONE = phrase(
    "[没未不](?:有|能|用|算)?补|[想要准打][备算]?补|补[不没]|[吗么？]$|算不算|能不能|补[签记登录]"
)
_A_LENGTH = phrase(LENGTH)


def may_be_one_study(said: Said) -> bool:
    return (
        len(said.words) <= LONGEST and not said.has(_IS_NOT_DONE) and not _IS_ANOTHER_ONE.search(said.words)
    )


_ITS_SESSION = phrase(f"{DAY}(?:的|那[次回天]|{EVENT})")


def names_its_session(said: Said) -> bool:
    return said.has(_ITS_SESSION)


def has_made_up(said: Said) -> bool:
    return said.has(_HAS_MADE_UP)


def its_minutes(said: Said) -> int | None:
    """None where several lengths are named."""
    return said.minutes() if len(_A_LENGTH.findall(said.text)) <= 1 else None
