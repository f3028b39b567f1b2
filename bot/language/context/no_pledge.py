"""支部承诺：…; 承诺的事恐怕完不成了: a pledge is spoken of, and no member's step is told."""

from bot.language.marking.said import Said
from bot.language.phrase import phrase

_OF_THE_BRANCH = phrase(
    "支部(?:[今明]年|的|公开|集体|党建)*承诺(?:事项)?(?:：|了(?:[哪啥]|什么)|是|有[哪几啥]|还有几[条件项]|，一是)"
    "|支部(?:[今明]年|的)*(?:集体|公开)承诺(?!书)|给支部[加增][^，。]{0,3}承诺"
)
_OF_MEMBERS = phrase("我在|什么时候|谁|党员|同志|[几个]人|大家|都[交签]")
_WILL_FAIL = phrase("承诺[^，。]*(?:[完做办干]不[成了完到]|兑现不了|没法(?:完成|兑现))(?!的)")


def is_the_branchs(said: Said) -> bool:
    return _OF_THE_BRANCH.search(said.words) is not None and not _OF_MEMBERS.search(
        said.words.partition("：")[0]
    )


def will_not_be_kept(said: Said) -> bool:
    return not said.puts_a_question and not said.known() and _WILL_FAIL.search(said.words) is not None
