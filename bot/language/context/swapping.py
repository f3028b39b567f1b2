"""周五能去了，下周五去不了: one session is given back, and leave is wanted of another in its place."""

from bot.language.context.plainly import CLAUSE
from bot.language.marking.marks import DAY, EVENT, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 60
_WHICH = f"(?:{DAY}|{PERIOD}|{PART}|{EVENT}|[的我那个会])"
_GIVEN_BACK = phrase(
    f"{_WHICH}+(?:又?(?:能|可以)(?:去|来|参加)|假?不用?请了|(?:假|(?<=的))(?:给我|帮我)?(?:不要|撤[回掉销]?|取消|作废))[了啦吧]{{0,2}}|不是{_WHICH}+"
)
_WANTED = phrase(
    f"(?:但是?|不过)?{_WHICH}+(?:(?:[去来]|参加)不[了成]了?|[要得]?请个?假|[帮给]我请上)|(?:改请|[改换][成到为]){_WHICH}+(?:请假?|假)?吧?"
)
_DICTATED_ON = phrase(f"假(?:给我)?(?:不要|撤|取消)了吧?|(?=[换改]成{DAY})|请上|(?<={DAY})请(?!个?假|上)")
"""Where a clause ends, though no comma says so."""
_FOLLOWS = phrase(f"[推改挪换调]到({DAY})[^。]*假也?(?:跟着|一起)?[改挪换]")


def swapped(said: Said) -> tuple[Said | None, Said] | None:
    """What is given back, unless that is whatever he has, and what is wanted; None where he does not say both."""
    said = said.aside()
    if len(said.words) > LONGEST or said.asks or said.known():
        return None
    if follows := _FOLLOWS.search(said.text):
        return None, said.part(follows[1])
    clauses = CLAUSE.findall(_DICTATED_ON.sub(r"\g<0>，", said.text.replace("…", "，")))
    given, wanted = ([one for one in clauses if words.fullmatch(one)] for words in (_GIVEN_BACK, _WANTED))
    return (said.part(given[0]), said.part(wanted[0])) if len(given) == len(wanted) == 1 else None
