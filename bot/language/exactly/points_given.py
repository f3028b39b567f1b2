"""台账档案扣0.5，党务公开满分: an inspector's points part by part, as they are given or taken off [decision 62]."""

import re

from bot.language.intents import Asked, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import which_branch
from bot.language.slots.restating import OFF
from bot.language.slots.terms import term_apart

MAY_GIVE_POINTS = phrase("(?:支部.*|^.{2,10})(?:[0-9满半一两零得扣]分|%|[扣给][0-9]|[0-9][.][0-9])")
_GIVEN = phrase(
    f"(?P<full>满分|不扣分)|(?P<none>不[得给]分)|扣掉?个?(?P<off>{NUMBER}|半)分?(?![的了])|(?P<share>{NUMBER})%"
    f"|(?P<points>{NUMBER})(?:分(?![钟之别数析半])|(?=$|[，。；吧])|(?<![ 缺少差漏有].)(?= [^0-9次个条本份人]))"
)
_ONLY_TOLD = phrase(
    "[吗么？]|为[啥什]|怎么|咋|扣[了的过]|被扣|去年|上次|申诉|复核|不对|不是|等会|算了|改|分半"
)
_HALF = 0.5


def points_given(said: Said) -> Understanding | None:
    """Only where every figure has its part and its branch; what a card shows is still to be confirmed."""
    if not said.speaker.roles or said.asks or _ONLY_TOLD.search(said.words.replace("整改", "")):
        return None
    found: list[Reading] = []
    branches: list[str] = []
    part, done, is_a_share = None, 0, False
    for given in _GIVEN.finditer(said.text):
        piece = said.part(said.text[done : given.start()])
        named = [one for one in piece.values(BRANCH) if one not in (ALL, OWN)]
        words = said.marks.plain(re.sub(BRANCH, "", piece.text))
        its = said.subjects.part(words, said.subjects.by_id(said.words))
        is_bare = _LEADS_TO_IT.fullmatch(words) is not None
        done = given.end()
        if is_a_share and is_bare and not named:
            continue  # 满意度95%，给1.5分
        part, branches = its or (part if named and is_bare else None), named or branches
        is_a_share = given["share"] is not None
        if part is None or not (branches or said.subjects.is_a_part(words.rstrip("给打"))):
            return None
        note = _why(words)
        found += [
            reading(
                Intent.GRADE,
                branch=one or None,
                indicator=part[0],
                part=part[1],
                note=note,
                **_score(said, given),
            )
            for one in branches or [""]
        ]
    rest = said.part(said.text[done:])
    if found and len(branches) == 1 and "note" in found[-1].slots and (term := term_apart(rest)):
        fault = found[-1].slots["note"]
        found.append(reading(Intent.ADD_FINDING, branch=branches[0], text=fault, **term))
    elif len(said.plain(rest.text)) > 2:
        return None
    return Understanding(tuple(found), None if branches else Asked(which_branch())) if found else None


_LEADS_TO_IT = phrase("(?:[和跟、，；。 都也就给打评得]|这项)*")


def _why(words: str) -> str:
    """台账缺了2本，给: all that stands before the last pause."""
    return words.rpartition("，")[0].strip("，；。和跟、 ")


def _score(said: Said, given: re.Match[str]) -> dict[str, object]:
    if given["full"] or given["none"]:
        return {"points": 0.0, OFF: bool(given["full"]) or None}
    if given["off"]:
        return {"points": _HALF if given["off"] == "半" else float(said.marks.value(given["off"])), OFF: True}
    return {"points": float(said.marks.value(given["share"] or given["points"]))}
