"""A service, a talk or a notice whose people are named by their group or their office: each by his name [decision 201]."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.domain.people import Person
from bot.language.cards.company import company
from bot.language.exactly.addressees import BESIDE, BUT
from bot.language.intents import PEOPLE, SHOWN_FIRST, Intent, Reading, Understanding
from bot.language.marking.bands import Bands, BandSaid
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

LONGEST, ENOUGH = 90, 2
Read = Callable[[str], Understanding]

_MAY_TELL = phrase("通知|告诉|转告")
_TELLS = phrase("(?:请|麻烦|帮我|你){0,3}(?:(?P<first>通知|告诉|转告)(?:一?下)?|给)?")
_THEN_IT_TELLS = phrase("[都也]?(?:通知(?:一?下|到)|发个?通知)[，： ]+(.{3,})")
_IS_NO_CIRCLE = phrase(f"{NAME}[他她那所]|组的?.?.?(?:支委|不是)|普通|党务|加|{NUMBER}[个位]委员")
_ITS_WORDS = phrase("[，： ]*(?!的|[里中]|没|未)(.{3,})")
_A_DEED = phrase("志愿|谈[了过心话]|培训")
_IS_OF_MORE = phrase(f"{EVENT}|{BRANCH}|[？吗谁哪]|诺|党费|通知|提醒|催|撤|打算|准备|计划")
_LEADS_TO_THEM = phrase(
    f"(?:^|[，。；： 和跟与同找是有]|带[着领]?|组织了?|安排|志愿服务|[我咱]们|{DAY}|{PART}|{PERIOD}|{LENGTH})$"
)
_ALL_OF_THEM = phrase(
    f"$|[，。；： ]|[都全也各没未不就我去到在做搞给为帮谈聊]|{NUMBER}(?=[起块])|一[起块]|参加|分别|逐[个一]|挨个|志愿|义务|进行|开展|请假|{DAY}|{PART}|{LENGTH}"
)
_SO_MANY = phrase(
    f"(?:[去来]了|[有派])({NUMBER})|({NUMBER})[个名位]?(?:人|党员|同志)|几[个位]|部分|一些|代表|有的"
)
_EVERY_ONE = phrase(f"[都全各每]|所有|其[他余]|挨个|逐|分别|{NUMBER}(?:[个位名圈]|{NAME})|组的?{NAME}")
_OF_SOME_GROUP = phrase("组(?!织)|支委|委员")
_ONLY_SAYS_ALL = phrase(
    f"全[组员体](?=[都去参志])|(?<=，)就差(?={NAME}[^，]*没[谈去])|，(?:其[他余]|别|剩下)的?(?:人|同志)?都(?:参加|去|谈)[了的]?(?=$|[，。])|(?<={NAME})本人"
)


def of_a_band(said: Said, members: Callable[[], Sequence[Person]], read: Read) -> Understanding | None:
    """None where everybody stands there by name, or it is not certain who is meant."""
    if len(said.text) > LONGEST or said.puts_a_question or TURNS.search(said.text):
        return None
    if _MAY_TELL.search(said.text):
        return (
            _told(Bands(said, members()), read) if said.speaker.offices and not said.speaker.roles else None
        )
    if not _A_DEED.search(said.words) or said.has(_IS_OF_MORE):
        return None
    return _done(Bands(said, members()), read)


def _told(bands: Bands, read: Read) -> Understanding | None:
    """Only where a notice does not know them by itself, as it does a group, the committee, or a row of such."""
    said = bands.said
    before = _TELLS.match(said.text)
    band = bands.at(before.end()) if before else None
    behind = _ITS_WORDS if before and before["first"] else _THEN_IT_TELLS
    words = behind.fullmatch(said.text, band.end) if band else None
    if band is None or words is None or band.is_by_name or band.people == (said.speaker,):
        return None
    if not band.excepts and not _IS_NO_CIRCLE.search(said.text, band.start, band.end):
        return None
    if any(BUT in one.slots or BESIDE in one.slots for one in read(said.words).readings):
        return None
    group = band.people[0].group
    if group and set(band.people) == {one for one in bands.members if one.group == group}:
        found = read(f"通知第{group}党小组，{said.marks.plain(words[1])}")
    else:
        names = "、".join(one.name for one in band.people if one != said.speaker)
        found = read(f"通知{names}：{said.marks.plain(words[1])}")
    return found if [one.intent for one in found.readings] == [Intent.NOTIFY] else None


def _done(bands: Bands, read: Read) -> Understanding | None:
    said = bands.said
    each = list(bands.all())
    if not any(_is_more_than_names(one, said) for one in each):
        return None
    if not all(one.is_by_name or _took_part(one, bands) for one in each):
        return None
    if "谈" in said.words and not (said.has(_EVERY_ONE) or any(one.excepts for one in each)):
        return None  # 和组里同志谈了心 may be of one or two
    in_full = _with_their_names(bands, each)
    named = company(in_full.aside()).named
    people = [one.name for one in bands.members if one.name in named]
    if len(people) < len(named):
        return None  # somebody of another branch
    counted = (found[1] or found[2] for found in _SO_MANY.finditer(in_full.text))
    if not people or _OF_SOME_GROUP.search(in_full.text):
        return None
    if any(not many or said.marks.value(many) != len(people) for many in counted):
        return None
    found = read(_with_their_names(bands, each, ENOUGH).words)
    if len(found.readings) != 1 or (found.asked and not found.doubtful):
        return None
    deed = _of_these(found.readings[0], people, said.speaker)
    return replace(found, readings=(deed,), asked=None, stands=in_full.words) if deed else None


def _took_part(band: BandSaid, bands: Bands) -> bool:
    """Not 去胜利村一组; and 大家 alone has a way of its own."""
    text = bands.said.text
    stands_alone = _LEADS_TO_THEM.search(text, 0, band.start) and _ALL_OF_THEM.match(text, band.end)
    return bool(stands_alone) and (band.excepts or "大家" not in text[band.start : band.end])


def _is_more_than_names(band: BandSaid, said: Said) -> bool:
    """So is a name with his group before it, which is not the group."""
    return not band.is_by_name or "组" in said.text[band.start : band.end]


def _with_their_names(bands: Bands, each: Sequence[BandSaid], most: int | None = None) -> Said:
    said, text = bands.said, bands.said.text
    for band in reversed(each):
        if _is_more_than_names(band, said):
            people = bands.due(band)
            others = bands.marks_of([one for one in people if one != said.speaker][:most])
            himself = "我和" if others else "我"
            text = text[: band.start] + himself * (said.speaker in people) + others + text[band.end :]
    return said.part(_ONLY_SAYS_ALL.sub("", text).replace("我和我和", "我和"))


def _of_these(deed: Reading, people: Sequence[str], speaker: Person) -> Reading | None:
    others = [name for name in people if name != speaker.name]
    slots = {name: value for name, value in deed.slots.items() if name not in ("count", "names")}
    if deed.intent is Intent.LOG_TALK and others and "by" not in slots:
        return Reading(deed.intent, {**slots, "names": others, SHOWN_FIRST: True})
    if deed.intent is Intent.LOG_ACTIVITY:
        return Reading(deed.intent, {**slots, **({"names": others} if others else {}), PEOPLE: list(people)})
    return None
