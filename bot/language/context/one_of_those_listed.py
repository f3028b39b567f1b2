"""十九支部我自己去说，另一个催一下; 催后边那个: which of the few branches just listed are to be reminded [decision 278]."""

from collections.abc import Sequence

from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 50
MAY_URGE = phrase("催|提醒|督促|敲打|滴滴")
_CLAUSE = phrase("[^，。；！？ ]+")
_A_PAUSE_BELONGS = phrase("(?=你就?[催提])")
_CALLS_ONE = phrase(
    f"(?P<first>(?:最?[前上][面头边]?|头)(?:那|一|那一)[个家条]|排[前头]的?|前[面头边]的|前者)|(?P<last>(?:最?[后下][面头边]?)(?:那|一|那一)[个家条]|后[面头边]的|后者)"
    f"|(?P<other>另外?(?:那|一|那一)[个家]|其[他余]的?|剩下的?(?:那|一)?[个家]?)|(?P<all>[这那]?(?:{NUMBER}[个家]|俩))|{BRANCH}|{NAME}|{NUMBER}"
)
_BY_ITS_PLACE = phrase(f"第({NUMBER})[个家条](?!支部)")
_SPARES_IT = phrase("不[用要必管急打催]|[别甭][催管提]|先不|算了|放过|除了|跳过|免了|自己|[打说催]过|缓缓")
_SAYS_MORE = phrase(f"{DAY}|{PERIOD}|{ITEM}|[让叫请告]诉?[他她]|提醒我|[吗么]$|催[过了][吗没]")


def picked(said: Said, listed: Sequence[str], secretaries: Sequence[str]) -> list[str]:
    """In the order of the list; none where he points at nobody, or wants more."""
    if len(said.words) > LONGEST or said.has(_SAYS_MORE):
        return []
    wanted: set[str] = set()
    spared: set[str] = set()
    clauses = _CLAUSE.findall(_A_PAUSE_BELONGS.sub("，", said.text))
    for clause, following in zip(clauses, [*clauses[1:], ""], strict=True):
        those = _those_in(said.part(clause), listed, secretaries, wanted | spared)
        is_urged = MAY_URGE.search(clause) or (
            MAY_URGE.search(following) and not _CALLS_ONE.search(following)
        )
        (wanted if is_urged and not _SPARES_IT.search(clause) else spared).update(those)
    those = (wanted or (set(listed) if spared else set())) - spared
    return [one for one in listed if one in those] if those <= set(listed) else []


def _those_in(
    clause: Said, listed: Sequence[str], secretaries: Sequence[str], spoken_of: set[str]
) -> set[str]:
    if place := _BY_ITS_PLACE.search(clause.text):
        return set(listed[clause.marks.value(place[1]) - 1 :][:1])
    those: set[str] = set()
    for one in _CALLS_ONE.finditer(clause.text):
        part = clause.part(one[0])
        if one["first"] or one["last"]:
            those.add(listed[0 if one["first"] else -1])
        elif one["other"]:
            those |= set(listed) - spoken_of - those if spoken_of or those else set()
        elif one["all"]:
            those |= set(listed) if part.first(NUMBER) in (None, len(listed)) else set()
        elif branch := part.first(BRANCH):
            those.add(branch)
        else:
            names = {person.name for called in part.values(NAME) for person in called.people}
            those |= {
                its
                for its, his in zip(listed, secretaries, strict=True)
                if his in names or f"第{part.words}党支部" == its
            }
    return those
