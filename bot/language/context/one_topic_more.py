"""还研究了发展党员的事; 议题再加一个：…: one thing more that a meeting dealt with."""

from bot.language.marking.marks import DAY, LENGTH
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_LEAD = "(?:(?:对了|哦|另外|还有|再?补充?一?[句下点条]|忘了?说了?|漏了一?[个条项]?)[，：。 ]*)*"
_MORE = phrase(
    f"{_LEAD}(?:(?:会[上议]|我们|那天|这次)?[还也]一?[起并]?(?:(?:研究|讨论|学习?|议|商量)了|(?P<how>通报|传达|部署|听取|审议|通过)了)"
    "|(?:议题|主题|内容)(?:再|还|里)*(?:[加补][上充]?+|增加|(?<=还)有)一?[个条项]?[，： ]*|再?[加补]一?[个条项](?:议题|内容)[，： ]*)"
    "(?:一下)?(?P<topic>[^，。；？]{2,30}?)(?:的事[儿情]?)?(?:[，。 ]+(?:帮我|给|也)*[加补记]上?一?下?去?吧?)?。?"
)
_OF_A_TIME = phrase(f"{DAY}|{LENGTH}")


def one_topic_more(said: Said) -> str:
    """Empty where the words are anything else."""
    found = _MORE.fullmatch(said.source) if not said.asks and not said.has(_OF_A_TIME) else None
    return f"{found['how'] or ''}{found['topic']}" if found else ""
