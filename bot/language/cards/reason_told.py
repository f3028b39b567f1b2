"""理由就说那天要民主评议: the words of a reason, without those that announce it [decision 215]."""

from bot.language.marking import mood
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

_ANNOUNCED = phrase(
    "(?:(?:你?就?(?:跟[他她])?[写说])?(?:理由|原因|事由)(?:啊?就?[是为说写]|[：， ])[：，]?|主要是|(?=因为|[那当]天[要有得]))(?P<why>[^？]{4,80}?)。?"
)
_FINDS_FAULT = phrase("[没缺少]|[对看找合]不[上清到]|不[全齐符对够清规一]|有[误错]")
_IS_ABOUT_US = phrase("我|你|算了|等|再说|不[用退]|没[事有]?[了问]")


def told_as_a_reason(words: str) -> str:
    """Empty where nothing says that it is one."""
    found = _ANNOUNCED.fullmatch(words)
    return without_numbers(found["why"]) if found and not mood.asks(words) else ""


def may_be_the_reason(words: str) -> str:
    """Where one was asked for, whatever finds fault with something is."""
    is_one = _FINDS_FAULT.search(words) and not _IS_ABOUT_US.search(words) and not mood.asks(words)
    return without_numbers(words.rstrip("。")) if is_one else ""
