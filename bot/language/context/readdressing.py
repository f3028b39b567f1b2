"""孙涛去掉，加上于到; 不是书记，是组织委员; 只发给第三支部: who gets the words on a card is put right [decision 80].

Every clause has to be one of these, of nothing but a row of addressees; the words themselves are never touched by it.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.language.exactly.addressees import (
    BUT,
    circles_of,
    joined_up,
    named_in,
    to_these,
    whole_row,
)
from bot.language.exactly.addressing import ALL, PASSED_ON, TO
from bot.language.exactly.put_off import NOW, sent_at
from bot.language.exactly.those_meant import WHO
from bot.language.exactly.who_is_told import told_as_well
from bot.language.intents import Intent, Reading, Slots, Values
from bot.language.marking import away
from bot.language.marking.marks import NAME
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import BOTH, ONLY, POST, WORDS
from bot.language.text.secrecy import without_numbers

LONGEST, MOST_OF_IT = 60, 0.7
MAY_READDRESS = phrase(
    "^[就只]|应该是：|签|发|通知|催|提醒|附言|备注|注意事项|去掉|删|加|还有|漏|不用|不要|除|不是|(?:委员|干部)也|[改换][成为]"
)
_TO = "(?:发给?|通知|给|告诉|提醒|催)"
_ONE = "([^，。；]{1,30}?)"
_NEED_NOT = "(?:先|暂时)?(?:不[用要必]|不需要|没必要|别|不)再?"
_OFF = f"{_NEED_NOT}{_TO}"
_NOT_TO_ALL = f"(?:不用|别|不要?)(?:群发|{_TO}(?:大家|所有人|全体))了?"
_HIM = "[他她][们俩]?"
_NEEDS_NONE = f"(?:已经?)?(?:[交补写][过完]?|知道|我?[说讲]过|在?(?:{away.REASON})|请了?假|不在)了?"
_CHANGES = tuple(
    (
        how,
        phrase(
            f"(?:不对|错了|哦|对了|那|另外|确认|可以|好的|不过|但是?|今天发|[，。； ])*(?:{words})[了吧啊哈]*(?:[，。； ]+|$)"
        ),
    )
    for how, words in (
        ("swap", f"不是{_TO}?{_ONE}[， ]?而?是{_TO}?{_ONE}"),
        ("swap", f"不是[跟和]{_ONE}[说讲][， ]?而?是(?:{_TO}|[跟和]){_ONE}(?:全体|[说讲])?"),
        ("swap", f"把?{_ONE}[改换][成为]{_ONE}"),
        ("only", f"(?:[只就光改]|应该){_TO}{_ONE}(?:就[行好])?"),
        (
            "only",
            f"(?:{_NOT_TO_ALL}[，。 ]*)?[只就光](?:[跟和给]|{_TO}){_ONE}(?:一个人?|本人)?(?:[说讲]一?[声下]?)?(?:就[行好])?",
        ),
        ("only", f"[就只]{_ONE}(?:就[行好])?"),
        ("on", f"{_ONE}(?:漏了|都[要得]{_TO})"),
        ("off", f"(?:去掉|删掉|除了|{_OFF}){_ONE}"),
        ("off", f"{_NEED_NOT}[给跟和]{_ONE}(?:发|说|讲)"),
        ("off", f"把?{_ONE}(?:已经[^，。]{{1,6}}，?)?[就先也]?(?:去掉|删掉|除外|{_OFF}|不用)"),
        ("off", f"{_ONE}都?{_NEEDS_NONE}[， ]?就?(?:{_OFF}{_HIM}|(?:不用|别)给{_HIM}发)"),
        ("on", f"(?:[再还也]要?{_TO}一?下?|再?加[上个]?|还有|漏了){_ONE}"),
        ("on", f"把?{_ONE}(?:(?:也|还是)[要得]?(?:一[起并块])?(?:{_TO}一?[下份]?|加上)|加上)"),
        (
            "along",
            "请?把?(?:[这那].{1,2}个支部的|他们的?)?((?:组织|宣传|纪检)委员|党务干部)也[要得]?(?:一[起并块])?(?:参加|来|通知到)",
        ),
    )
)
_NOT_THOSE_NAMED = phrase(
    ".*[，。 ](?:[这那][两几三][位个]人?|[他她]们?[俩仨]?)(?:同志)?就?(?:不[必用要]|别)再?(?:通知|发|告诉)了?[吧啊。]*"
)
_WHY_NOT_HIM = phrase(f"{_HIM}都?{_NEEDS_NONE}的?[啊哈。]*")
_OF_SENDING = phrase(_TO)
_IN_ITS_PLACE = phrase("(?:不对，?){0,2}(?:改[成为]|换成|应该是)：([\\s\\S]{2,300})")
_ONE_MORE = phrase(
    "(?:(?:再|后面|最后|末尾)*[加补]上?一句话?|附言|把我[那这]句话也?[带加]上)[：， ]([\\s\\S]{2,100})"
)


@dataclass(frozen=True, slots=True)
class _Whom:
    circles: Sequence[Slots]
    but: Sequence[str]


def may_readdress(text: str) -> bool:
    """A first look, before it is known whether a notice waits."""
    return len(text) <= LONGEST and (
        bool(_IN_ITS_PLACE.match(text)) or (any(one.match(text) for _, one in _CHANGES) and not asks(text))
    )


def readdressed(said: Said, card: Reading) -> Reading | None:
    """None where it is no notice in somebody's words, or anything else is said."""
    if card.intent is not Intent.NOTIFY or WORDS not in card.slots:
        return None
    if (words := _reworded(said.words, card.slots[WORDS])) is not None:
        return Reading(card.intent, {**card.slots, WORDS: words})
    if said.asks or len(said.words) > LONGEST:
        return None
    if _NOT_THOSE_NAMED.fullmatch(said.words) and (names := [one.name for one in said.known()]):
        but = list(dict.fromkeys([*card.slots.get(BUT, ()), *names]))
        are_many = "names" not in card.slots
        return Reading(card.intent, to_these(card.slots, circles_of(card.slots), but)) if are_many else None
    whom: _Whom | None = _Whom(circles_of(card.slots), card.slots.get(BUT, ()))
    at = 0
    while whom is not None and at < len(said.words) and not (at and _WHY_NOT_HIM.fullmatch(said.words, at)):
        whom, at = _next_change(said, at, whom, card.slots[WORDS])
    if whom is None or not whom.circles or not at:
        return None
    notice = Reading(card.intent, to_these(card.slots, whom.circles, whom.but))
    return sent_at(notice, NOW) if "今天发" in said.words else notice


def one_more_sentence(words: str) -> str:
    found = _ONE_MORE.fullmatch(words)
    return found[1].rstrip("。") if found else ""


_ANOTHER_NOTE = phrase(
    "(?:(?:[^，。]{0,6}附言[^，。 …]{0,6}|不对|[哦哎]呀?|还有|另外|那个?)[，。… ]+)*"
    "(?:把?附言(?:写[成上]?+(?![错了啥]|一下|什么)|改[成为]|换成|(?:应该)?是(?=：))|(?:备注|注意事项)(?=：))：?“?(?!.*改[到成])([^“”]{2,100}?)”?。?"
)


_NO_NOTE = phrase(
    "(?:不对，|那个?)?(?:(?:不要|不用|不带|去掉|删掉)附言|把?(?:(?:那[个句])?附言(?:那[个句])?|(?:后[面边头]|最后|加)的?那一?句话?)就?(?:不要|不用|去掉|删掉?|拿掉))[了吧啊啦哈~。]*"
    "(?:[，。 ](?:其[他它余]|别)的?都?(?:对的?|不变|不动|没问题|可以)[了啦哈~。]*)?"
)


def another_note(words: str) -> str | None:
    """Empty where there is to be none; None where it is not spoken of."""
    found = _ANOTHER_NOTE.fullmatch(words)
    return without_numbers(found[1]) if found else "" if _NO_NOTE.fullmatch(words) else None


def narrowed_to(said: Said) -> tuple[list[Values], list[Values]] | None:
    """只催第五和第七支部; 支委就不用催了: of a reminder of ours, who alone is to get it, or who is not."""
    for how, pattern in _CHANGES if not said.asks else ():
        found = pattern.fullmatch(said.words) if how in ("only", "off") else None
        if found is not None and (row := whole_row(found[1].removesuffix("的"), said)):
            if any(one.get(TO) in (ALL, None) and ONLY not in one for one in row):
                return None  # 不用提醒大家了 calls it off
            return (row, []) if how == "only" else ([], row)
    return None


ON_LEAVE = "请假的"
_NOT_THOSE_ON_LEAVE = phrase(
    f"(?:除了|去掉)请了?假的(?:同志|人)?。?|请了?假的(?:同志|人)?就?(?:{_OFF}|去掉|除外)[了吧啊。]*"
)
_TO_ALL_AFTER_ALL = phrase("(?:算了，?|那|还是|就)*(?:[都全]部?|全都)(?:发|通知)[吧啊。]*")


def spared_its_notice(said: Said, card: Reading) -> Reading | None:
    """高翔不用发; 请假的就别通知了: of the notice of a meeting that is planned."""
    if card.intent is not Intent.NOTIFY or card.slots.get("what") != "event" or WORDS in card.slots:
        return None
    if BUT in card.slots and _TO_ALL_AFTER_ALL.fullmatch(said.words):
        return Reading(card.intent, {name: one for name, one in card.slots.items() if name != BUT})
    _, off = narrowed_to(said) or ([], [])
    spared = [ON_LEAVE] if _NOT_THOSE_ON_LEAVE.fullmatch(said.words) else named_in(off)
    if not spared or "names" in card.slots:
        return None
    return Reading(card.intent, {**card.slots, BUT: [*card.slots.get(BUT, ()), *spared]})


def _reworded(text: str, words: str) -> str | None:
    if found := _IN_ITS_PLACE.fullmatch(text):
        return found[1]
    if (found := _IN_ITS_PLACE.fullmatch(text.partition("，")[2])) and len(found[1]) >= len(
        words
    ) * MOST_OF_IT:
        return found[1]  # whichever words of it he has found fault with
    more = _ONE_MORE.fullmatch(text)
    return f"{words.rstrip('。')}，{more[1].rstrip('。')}" if more else None


def _next_change(said: Said, at: int, whom: _Whom, words: str) -> tuple[_Whom | None, int]:
    for how, pattern in _CHANGES:
        found = pattern.match(said.words, at)
        rows = [_row(one, said, whom) for one in found.groups()] if found else []
        if found is not None and all(rows):
            is_addressed = set(named_in(rows[0]) or [""]) <= set(named_in(whom.circles))
            if (
                how in ("swap", "off")
                and found[1] in words
                and not is_addressed
                and not _OF_SENDING.search(found[0])
            ):
                return None, at  # the words are to be changed
            return _changed(how, whom, rows), found.end()
    return None, at


def _row(words: str, said: Said, whom: _Whom) -> list[Values]:
    """Who is on the card is known by his name, of whichever branch he is."""
    return [{TO: PASSED_ON, "names": [words]}] if words in named_in(whom.circles) else whole_row(words, said)


def _changed(how: str, whom: _Whom, rows: list[list[Values]]) -> _Whom | None:
    if how == "only" and WHO in whom.circles[0] and [one.get(TO) for one in rows[0]] == ["group"]:
        return replace(whom, circles=[{**whom.circles[0], "group": rows[0][0]["group"]}])
    if how == "only":
        return _Whom([_with_its_post(one, whom) for one in rows[0]], ())
    if how == "on":
        return _with(whom, rows[0])
    if how == "along":  # with the secretaries; of which branch it would be beside one person is not said
        return _with(whom, rows[0]) if all(TO not in one for one in whom.circles) else None
    if how == "off":
        return _without(whom, rows[0])
    old, new = rows
    if _are_posts(old + new):  # of the same branches
        posts = (_for_another_post(one, new[0]) if TO not in one else one for one in whom.circles)
        return replace(whom, circles=list(posts))
    is_on_it = all(
        one in whom.circles or set(named_in([one]) or [""]) <= set(named_in(whom.circles)) for one in old
    )
    rest = _without(whom, old) if is_on_it else None
    return _with(rest, [_with_its_post(one, whom) for one in new]) if rest is not None else None


def _are_posts(circles: Sequence[Slots]) -> bool:
    return all(set(one) <= {POST, BOTH} for one in circles)


def _for_another_post(circle: Slots, post: Slots) -> Values:
    return {**{name: value for name, value in circle.items() if name == ONLY}, **post}


def _with_its_post(circle: Slots, whom: _Whom) -> Slots:
    """只发给第三支部, of a notice to the 组织委员; and the other way round."""
    before = next((one for one in whom.circles if TO not in one), {})
    posts = {name: before[name] for name in (POST, BOTH) if name in before}
    if _are_posts([circle]):
        return _for_another_post(before, circle)
    return {**posts, **circle} if set(circle) == {ONLY} else circle


def _with(whom: _Whom, more: Sequence[Slots]) -> _Whom:
    back = named_in(more)
    circles = joined_up([*whom.circles, *(_with_its_post(one, whom) for one in more)])
    return _Whom(circles, [one for one in whom.but if one not in back])


def _without(whom: _Whom, less: Sequence[Slots]) -> _Whom | None:
    """None where a circle is to go that is not on it."""
    gone = named_in(less)
    if any(not named_in([one]) and one not in whom.circles for one in less):
        return None
    left = []
    for circle in whom.circles:
        each = "names" if circle.get(TO) == PASSED_ON else ONLY
        rest = [one for one in circle.get(each, ()) if one not in gone]
        if circle not in less and (rest or each not in circle):
            left.append({**circle, each: rest} if rest else circle)
    unnamed = [one for one in gone if one not in named_in(whom.circles)]
    return _Whom(left, list(dict.fromkeys([*whom.but, *unnamed])))


def to_them_too(said: Said, words: str) -> Reading | None:
    """刚才那条也发给孙涛, where these words have just gone out."""
    circles = told_as_well(said)
    return Reading(Intent.NOTIFY, to_these({WORDS: words}, circles, ())) if circles else None


_PICKS = phrase(
    f"(?:{NAME}[^，。]{{0,6}}，就?不[用要]通知[他她]|{NAME}就?不[用要]通知|(?:也通知一?下?|除了|去掉|不[用要]通知){NAME}|只通知正式党员)[了吧。]*"
)


def only_picks_who_is_invited(said: Said) -> bool:
    return _PICKS.fullmatch(said.text) is not None


_AND_HE = phrase(f"还有{NAME}的?[啊呀呢。]*")


def and_he_too(said: Said) -> str:
    """还有祁佳啊: her name."""
    return "".join(one.name for one in said.known()) if _AND_HE.fullmatch(said.text) and not said.asks else ""
