"""外面传我同意7号延期了; 老伴做了三小时志愿服务: whether a deed is meant, or only spoken of [decision 213].

The ways to mention one are past counting, so this is weighed; the weights are made by learning/earnest.py.
"""

from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed import which
from bot.language.weighed.weighing import Noticed, bearings, pieces, shown, speaks_for

TABLE = "earnest"
SHORTEST, LONGEST = 8, 80
"""Fewer characters have no room for a frame; more are a document."""
SURELY, PERHAPS = 0.45, 0.1
"""So much must speak for its being only spoken of: for nothing to be done, and for nothing to be written without a card."""
BEYOND_DOUBT = 0.9
"""And so much where he would only be asked, or may lean on the words before, which the weights have not seen."""
A_LONG_CLAUSE = 16

_SETTLES_IT = phrase("(?:(?<=[批准过退消]了)|(?<=取消|退回|通过|同意))算了(?![^，。 ])")
"""批了算了 gives nothing up, though 算了 alone does."""
_THANKS_THEM = phrase("[，。 ](?:辛苦|谢谢|感谢)[^，。 ]{0,4}。?$")
_CLAUSE = phrase("[^，。；！？~/]+")
_OF_A_DEED = phrase(
    "同意|批(?![评量])|准(?!备)|通过|销号?|[退驳打]回|自学|补|谈|志愿|党费|[改挪推调]|取消|完成|延|负责|假|[撤删]|签到|通知|转告|催|E"
)


def how_much_only_spoken_of(said: Said) -> float:
    """Of a message in its mood. Above zero more speaks for it than against it."""
    said = said.part(_THANKS_THEM.sub("", _SETTLES_IT.sub("吧", said.text)))
    return speaks_for(TABLE, noticed(said)) if SHORTEST <= len(said.source) <= LONGEST else -1.0


def noticed(said: Said) -> Noticed:
    """All its words; once more those before and behind the last word of a deed, and those that it ends with."""
    text = shown(said)[:LONGEST].replace(" ", "，")
    clauses, facts = _CLAUSE.findall(text) or [""], list(which.facts_of(said))
    words = [*pieces(f"^{text}$", 3), *bearings(text), *(f"L{one}" for one in pieces(clauses[-1], 2))]
    if deeds := list(filter(None, map(_OF_A_DEED.search, clauses))):
        last = deeds[-1]
        words += (f"<{one}" for one in pieces(f"^{last.string[: last.start()]}", 2))
        words += (f">{one}" for one in pieces(f"{last.string[last.end() :]}$", 2))
        shortest = min(A_LONG_CLAUSE, *(len(one.string) for one in deeds))
        facts += [f"shortest {shortest // 2}", f"ends with it {last.string == clauses[-1]}"]
    return list(dict.fromkeys(words)), facts
