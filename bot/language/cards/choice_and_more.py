"""2，让他记得补学; 两条都同意; 1开庭: which of our choices he points at, and what he says behind that [decision 224]."""

import re
from typing import NamedTuple

from bot.language.cards.choosing import chosen
from bot.language.intents import NONE_OF_THESE, Intent, Reading, Waiting
from bot.language.phrase import phrase

ALL = "全部"
_ONE = "(?:第[1-6一二三四五六][个条项]|最后一[个条项]|[0-9]{1,3}(?![0-9月日点天周个])号?|[一二三四五六](?=[、和跟 。]|$))"
_POINTS = phrase(
    f"(?:就|只[批要]?|选)?(?:(?P<each>{_ONE}(?:(?:[、和跟]|(?=第)| (?=[1-6](?: |$))){_ONE})*)|(?P<end>[前后])(?P<many>[两三])[个条项]"
    "|(?P<all>(?:这?[两三][个条项]|俩|全)?都|全部))[，. ]?(?P<rest>.*)"
)
_BY_NAME = phrase("(?P<each>[^，。 0-9]{2,3})，(?P<rest>.+)")
_BY_THEIR_NAMES = phrase(
    "(?:就?是|就|只[批要有])?(?P<each>[^，。 和跟、]{2,3}?(?:[、和跟][^，。 和跟、]{2,3}?){1,5})(?:这?[两三四](?:个人?|位)|俩|的)?。?(?P<rest>)"
)
_THE_DEED = {
    Intent.APPROVE: "同意|批准?|准",
    Intent.REFUSE: "不同意|不批准?|驳回",
    Intent.VERIFY_ITEM: "通过|销号?|验收",
    Intent.RETURN_ITEM: "退回?",
}
_TURNS = phrase(
    "不[同批准通是对用要行]|[别甭]|算了|等|再[说看]|除|[他她]的|还没|已经|先|[吗呢？]|说的|同意|批准|通过|销号|退回|撤|[0-9]号(?![之以]?前|的?$)"
)
_IN_FULL = {
    Intent.VERIFY_ITEM: "{}通过",
    Intent.RETURN_ITEM: "{}退回",
    Intent.LEAVE: "{}请假",
}


class WithMoreWords(NamedTuple):
    """`heads`: how the chosen ones are called."""

    heads: list[str]
    rest: str


def may_point(text: str) -> bool:
    return _POINTS.match(text) is not None


def pointed_at(words: str, question: Waiting) -> WithMoreWords | None:
    """None where he says nothing but one choice, or may be turning it down."""
    found = _POINTS.fullmatch(words) or _BY_NAME.fullmatch(words) or _BY_THEIR_NAMES.fullmatch(words)
    labels = [one.label for one in question.choices]
    if found is None or len(labels) < 2 or NONE_OF_THESE.label in labels:
        return None
    deed = _THE_DEED.get(question.readings[0].intent, "(?!)")
    rest = re.sub(f"^都?(?:{deed})[了吧]*(?:[，。 ]|$)", "", found["rest"]).strip("。")
    meant = _meant(found, question, labels)
    is_one_button = re.fullmatch(_ONE, words) and not words.startswith("最后")
    are_several_leaves = question.readings[0].intent is Intent.LEAVE and len(meant) > 1
    if not meant or is_one_button or are_several_leaves or _TURNS.search(rest):
        return None
    return WithMoreWords([one.partition(" ")[0] for one in meant], rest)


def _meant(found: re.Match[str], question: Waiting, labels: list[str]) -> list[str]:
    each = [one for one in labels if one != ALL]
    if not found["each"]:
        many = "一两三".index(found["many"]) + 1 if found["many"] else len(each)
        counted = re.search("[两俩三]", found["all"] or "")
        is_miscounted = counted is not None and (3 if counted[0] == "三" else 2) != len(each)
        return [] if is_miscounted else each[-many:] if found["end"] == "后" else each[:many]
    if "all" not in found.groupdict():  # by their names
        names = re.split("[、和跟]", found["each"])
        return names if set(names) <= set(each) else []
    places = [chosen(one, question) for one in re.findall(_ONE, found["each"])]
    meant = [labels[at] for at in places if at is not None]
    return [] if None in places else each if ALL in meant else meant


def in_full(pointed: WithMoreWords, asked: Reading) -> str:
    """As it would have been said without our question; empty for a matter that has no such words."""
    them, verdict = (
        "、".join(pointed.heads),
        {Intent.APPROVE: "同意", Intent.REFUSE: "不同意"}.get(asked.intent),
    )
    if asked.intent is Intent.EXPORT:
        return f"导出{pointed.rest.removesuffix('的')}的{them}" if pointed.rest else ""
    if verdict and asked.slots.get("what") in (None, "leave", "extension"):
        deed = f"{verdict}{them}{'延期' if them.endswith('号') else '请假'}"
    else:
        deed = _IN_FULL.get(asked.intent, "").format(them)
    return "，".join(filter(None, (deed, pointed.rest))) if deed and "name" not in asked.slots else ""
