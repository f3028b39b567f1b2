"""孙涛托刘洋请假; 陈立说他出差了; 在李娜办公室谈的: who is named, and is not the one that it is about [decision 79].

These are parts of grammar (who is asked, sent, stood in for, quoted, or talked over), the same whatever is reported.
"""

import re
from collections.abc import Callable

from bot.domain.people import Office
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_NO_NAME = f"[^，。；{NAME[1:-1]}]"
_BEGINS = "(?:^|(?<=[，。； ]))"
_HE = f"(?P<he>{NAME})(?:同志)?(?P<when>(?:{DAY}|{PART}|事先|提前|已经|刚才?)*)"
_ASKED_HIM = phrase(
    f"(?<![、和跟帮给替{NAME[1:-1]}]){_HE}(?:跟|和(?=我请过))(?P<whom>{NAME}|我)"
    "(?=(?:口头|电话|当面)?(?:请[了过]假|(?<=我)请假了)(?![^，。]*都|.*(?:俩|两人|两个|我们|一[起块])))"
)
_GRANTS_LEAVE = frozenset({Office.SECRETARY, Office.DEPUTY_SECRETARY, Office.GROUP_LEADER})
_SENDS_WORD = phrase(
    f"{_HE}(?:托(?:{NAME}|我)(?:[帮替代][他她忙]?)?(?=请.?假)|[让叫请](?:{NAME}|我)(?:[帮替代][他她]|帮忙|代为?)(?=请.?假)"
    f"|[托让叫](?:{NAME}|我)(?>(?:[带捎][了个句]*话|[跟给]我[说讲]|转告我?)(?:一声)?说?[，：]?)(?![^，。]*(?:{NAME}|我))[他她]?)"
)
_IN_ANOTHERS_PLACE = phrase(f"{_HE}(?:[替顶代]{NAME}去?(?={away.REASON})|被{NAME}(?:派|叫|抽|安排))")
_QUOTED = phrase(
    f"(?P<told>{NAME}(?:同志)?(?:{away.ABSENT}|请了?假)了?[，。 ]){NAME}(?:同志)?(?:跟我|告诉我)?[说讲]"
    f"(?=[他她][去在]?{away.REASON}了(?:[，。 ]|$))"
)
_SPEAKS = "(?:同志)?(?:在?会上|还|也|又|专门)*(?:强调|宣读|分享|传达|通报|介绍|重申|点评|解读|把请假条)"
_SPEAKS_OF_IT = phrase(
    f"{_BEGINS}{NAME}(?={_SPEAKS}(?![^，。；]*(?:没[来到]|缺席了|请假了|迟到了|[后就]走)))"
)
_KEEPS_THE_LIST = phrase(
    f"{_BEGINS}{NAME}(?:统计|汇总|核对)的(?=请假|缺席)|(?<={EVENT}，){NAME}(?=，(?:全员到齐|全到|大家都到了)。?$)"
)
"""Or stands alone, since what he said has been taken out."""
_AT_ANOTHER_TIME = phrase(
    f"{_BEGINS}{NAME}(?:同志)?(?:(?:病假|产假|休假|出差|培训)(?:刚|结束)?(?:回来|归来)(?:第一次|首次|也)?(?:参加|[来到])了?"
    f"|说[他她]?(?:(?P<day>{DAY}|{PERIOD})|下[次回])(?:{EVENT})?[要得想]请假|(?:{DAY}|{PERIOD}|上[次回])(?:请假|没来)，?这[次回]{_NO_NAME}{{0,2}}[补来到]{_NO_NAME}{{0,3}})(?=[，。； ]|$)"
)
_TALKED_OVER = phrase(
    f"(?<=研究|讨论|商量|审议)了?(?:一?下|关于|对)?{NAME}(?={_NO_NAME}{{1,12}}的(?:事|问题|党费|申请|情况))"
    f"|(?<=批评)了?{NAME}(?={PERIOD}|{DAY}|上[次回]|经常|多次|老是)"
)


def without_who_only_passes_it_on(said: Said) -> Said:
    """Of leave: it is his who asks, has it asked, or does another's work."""

    def asked(found: re.Match[str]) -> str:
        whom = said.speaker if found["whom"] == "我" else said.marks.value(found["whom"]).person
        return _he(found) if whom is not None and whom.offices & _GRANTS_LEAVE else found[0]

    ways = ((_ASKED_HIM, asked), (_SENDS_WORD, _he), (_IN_ANOTHERS_PLACE, _he_is_sent), (_QUOTED, _told))
    return _with(said, *ways)


def without_who_is_only_named(said: Said) -> Said:
    """Of a meeting: nor is he away who speaks of leave, or whose leave is spoken of."""

    def unless_of_today(found: re.Match[str]) -> str:
        span = said.part(found["day"]).aside().span(Tense.FUTURE) if found["day"] else None
        return found[0] if span is not None and span["from"] <= str(said.today) else ""

    def unless_it_is_plain(found: re.Match[str]) -> str:
        clause = re.split("[，。； ]", found.string[found.end() :])[0]
        return _as_words(said)(found) if _OF_BEING_AWAY.search(clause) else found[0]

    return _with(
        without_who_only_passes_it_on(said),
        (_KEEPS_THE_LIST, ""),
        (_SPEAKS_OF_IT, unless_it_is_plain),
        (_AT_ANOTHER_TIME, unless_of_today),
        (_TALKED_OVER, _as_words(said)),
    )


_OF_BEING_AWAY = phrase(f"{away.LEAVE}|{away.LATE}|{away.REASON}")
_NOT_OF_THE_PARTY = phrase(
    f"^{NAME}(?:同志)?(?:跟我|告诉我)?[说讲](?=(?:{DAY}|{PART})*{NAME})|{_BEGINS}是?{NAME}(?:通知|叫|喊|安排|派)我们?(?:去|来|参加)?的(?=[，。 ]|$)"
    f"|(?:(?<=我)|(?<={NAME}))(?:[代顶]替|[替代顶]){NAME}(?=去|参加)|(?<=[望问]老党员){NAME}|^(?P<day>{DAY}?){NAME}[^，。我]{{1,6}}，(?=我[替代顶][他她])"
    f"|我(?:委托|让|请|安排)(?={NAME}[跟和找]{NAME}[^，。]*[谈聊])|[，。 ]来了{NUMBER}个?人?(?:听|咨询|看)(?=[，。 ]|$)"
)
_WHO_TOOK_THE_PAPER = phrase(f"(承诺书[^，。]{{0,8}}交)[给到]{NAME}(?:同志)?(?:那[里儿边]|手[里上])?")
_STAYED_BEHIND = phrase(
    f"(?<=[，。 ])({NAME})(?:同志)?(?:(?:本来|原本)[要想也说报][^，。]{{0,4}}[，。 ][^，。{NAME[1:-1]}]{{0,8}}没[去来][成了]?"
    "|(?:在[院庭]里|在单位|留[下院]|要)(?:值班|开庭|加班)|出差了)(?=。?$)"
)
_WHERE_OR_WHAT = phrase(
    f"(?<=[在去到]){NAME}(?=(?:同志)?的?(?:家里?|办公室)(?:[跟和找与]{NAME}|做|志愿|慰问|打扫|帮)(?!.*[他她]))"
    f"|(?<=[就为]){NAME}(?={_NO_NAME}{{0,8}}的(?:问题|事|情况)[跟和找与])"
    f"|(?<=[，。 ]){NAME}(?={_NO_NAME}{{1,8}}的(?:问题|事|情况)也?(?:顺便|一起)?[谈聊说])|(?<=[他她]向){NAME}(?=学习|请教|看齐)"
)


def only_who_took_part(said: Said) -> Said:
    """Of a service or a talk: not who told of it, stayed behind, came to listen, or in whose room it was."""
    return _with(
        said.part(_NOT_OF_THE_PARTY.sub(lambda found: found["day"] or "", said.text)),
        (_STAYED_BEHIND, r"\1没去"),
        (_WHO_TOOK_THE_PAPER, r"\1"),
        (_WHERE_OR_WHAT, _as_words(said)),
    )


_LED_BY = phrase(f"(?<={NAME})带队，(?:还有(?=我|{NAME})|(?=(?:{NAME}[、和]?)+参加))")


_AND_WHO_DID_NOT = phrase(
    f"({NAME}都?(?:参加|去)[了的]?)，(?:不含{NAME}|(?:{NAME}[、和]?){{1,4}}(?:请假|缺席|没去|(?:因故)?未能?参加)了?)。?$"
)


def without_who_did_not(said: Said) -> Said:
    """张明参加了，孙涛请假: where those who went are named, the others would only be taken for them."""
    return said.part(_AND_WHO_DID_NOT.sub(r"\1", said.text)) if said.has(_AND_WHO_DID_NOT) else said


def with_its_leader(said: Said) -> Said:
    """张华带队，还有李娜: he is one of them."""
    return said.part(_LED_BY.sub("、", said.text)) if said.has(_LED_BY) else said


def _as_words(said: Said) -> Callable[[re.Match[str]], str]:
    """A name that is no mark stays in a topic, and plays no part."""
    return lambda found: said.marks.plain(found[0])


def _told(found: re.Match[str]) -> str:
    return found["told"]


def _he(found: re.Match[str]) -> str:
    return found["he"] + found["when"]


def _he_is_sent(found: re.Match[str]) -> str:
    return _he(found) + "被派" * ("被" in found[0])


def _with(said: Said, *ways: tuple[re.Pattern[str], str | Callable[[re.Match[str]], str]]) -> Said:
    text = said.text
    for pattern, instead in ways if re.search(NAME, text) else ():
        text = pattern.sub(instead, text)
    return said if text == said.text else said.part(text)
