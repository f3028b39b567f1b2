"""这两位均在场，是忘记签到了; 他俩都有假条: what turns out of several who have just been logged as absent."""

from bot.domain.activity import Presence
from bot.language.marking import away
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_THEY = f"(?:[他她]们?(?:{NUMBER}个?)?|[这那]?{NUMBER}[个位]?人?|{NAME}(?:[、和跟]?{NAME}){{0,8}})(?:同志)?"
_ONLY_WHY = phrase(f"[他她]?是?[去在]?{away.REASON}去?了?。?")
_TURNS_OUT = phrase(
    f"(?:(?:核实|[查问]过?|[搞记弄]错|对)了，)?(?P<they>{_THEY})(?:其实|[都均是])*"
    f"(?:(?P<leave>{away.LEAVE}|有假)|在场?|[来到]了)[了的啦呀啊哈]*(?:，(?:[^，。{NAME[1:-1]}]{{0,6}}[忘没漏].?[签打][^，。]{{0,3}}|[改算]成?(?:请假|到会?)吧?))?。?"
)


def as_it_turns_out(said: Said, absent: list[str]) -> tuple[list[str], Presence] | None:
    """Who of the `absent` was there, or had leave."""
    if len(absent) == 1 and _ONLY_WHY.fullmatch(said.words):
        return absent, Presence.ON_LEAVE
    found = _TURNS_OUT.fullmatch(said.text) if not said.asks else None
    if found is None:
        return None
    they = said.part(found["they"])
    named = [one.name for one in they.known()]
    many = they.first(NUMBER) or (len(absent) if "们" in found["they"] else 1)
    meant = named or absent * (many == len(absent))
    fits = meant and set(meant) <= set(absent)
    return (meant, Presence.ON_LEAVE if found["leave"] else Presence.PRESENT) if fits else None
