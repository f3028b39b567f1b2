"""不是退回，是验收通过; 是不同意: said to the card of a decision, the opposite word is no yes, however it begins [decision 54]."""

from bot.language.cards.plain_choice import is_a_plain_choice, turns_it_down
from bot.language.context import stretches, verdicts
from bot.language.context.pointing import may_be_problems
from bot.language.context.standing_apart import key
from bot.language.context.verdicts import Verdict
from bot.language.intents import Intent, Reading, Settled, Settles, Waiting
from bot.language.marking.days import Tense
from bot.language.marking.items import as_items
from bot.language.marking.marks import ANY_MARK, BRANCH, ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_GRANTED_INSTEAD = {Intent.REFUSE: Intent.APPROVE, Intent.RETURN_ITEM: Intent.VERIFY_ITEM}
_REFUSED_INSTEAD = {granted: refused for refused, granted in _GRANTED_INSTEAD.items()}
_NO = "不(?:能|予|给)?(?:同意|批准?|准(?![确时])|通过|合格|成立|销号)|[退打驳]回去?"
_YES = "同意|批准|验收通过|通过|销号|合格|成立|(?<=是)[批准过](?![^，。！ 了的啊])|[批准销](?=[了掉])"
_NOT_MEANT = phrase(
    f"(?:我?(?:不是|不用|不要|不必|别|没有?(?:[让叫]你|说|要))[要说]?(?:{_NO}|{_YES}|[批准退])|[弄搞整写]?反了|不对|[弄搞说]?错了)[，。！ ]*(?:而|应该|我说的)?"
)
_SAYS_NO, _SAYS_YES = phrase(_NO), phrase(f"(?<![没未再才能])(?:{_YES})")
_NEXT_TIME = phrase("(?:下[次回]|以后|再有|不然|否则|先(?=不))[^，。]*")
_AGREES = phrase("我?同意[了的啊吧。！]*")
"""To a refusal's card: with the card, or with what was asked for?"""
_OF_LEAVE = phrase(
    "^[^，。]*(?:的假|请假|^假)[^，。]{0,5}(?:同意|[批准])[^，。]{0,2}。?$|^不?(?:同意|批准?)[^，。]*假。?$"
)
_OF_A_PROBLEM = phrase("^[^，。]*(?:延期|异议)[^，。]*。?$")
"""As what is decided, and not as the reason."""
_TERM = ("until", "days", "workdays")
_DECISIONS = frozenset({*_GRANTED_INSTEAD, *_REFUSED_INSTEAD})


def other_way(said: Said, waiting: Waiting) -> Settled | None:
    """None where the words do not go against the card, or are of something else."""
    (card, *others) = waiting.readings
    opposite = _GRANTED_INSTEAD.get(card.intent) or _REFUSED_INSTEAD.get(card.intent)
    if opposite is None or any(one.intent is not card.intent for one in others) or said.puts_a_question:
        return None
    meant = said.part(_NOT_MEANT.sub("", _NEXT_TIME.sub("", said.text)).strip("，。！ "))
    refuses = meant.has(_SAYS_NO)
    grants = not refuses and meant.has(_SAYS_YES)
    if not (grants if card.intent in _GRANTED_INSTEAD else refuses) or said.words.startswith("确认"):
        return None
    if _AGREES.fullmatch(said.words):
        return Settled(Settles.ASIDE) if card.intent is Intent.REFUSE else None
    if meant.has(_OF_LEAVE if "item" in card.slots else _OF_A_PROBLEM):
        return Settled(Settles.NEW)
    if may_be_problems(meant.words) or meant.first(NAME) or meant.first(BRANCH):
        return None if others else Settled(Settles.NEW)  # of several, some may be meant to stay
    if verdicts.gives_time(meant) or verdicts.how_long(meant):
        return None
    why = verdicts.reason(meant) if refuses else ""
    return Settled(Settles.AMEND, tuple(_turned(one, opposite, why) for one in waiting.readings))


def _turned(decision: Reading, opposite: Intent, why: str) -> Reading:
    slots = {name: value for name, value in decision.slots.items() if name not in ("note", *_TERM)}
    return Reading(opposite, {**slots, "note": why} if why else slots)


def on_other_terms(said: Said, waiting: Waiting) -> Settled | None:
    """同意，延三天; 7号批8号不批: of a card that grants more time, or decides on several problems."""
    cards = waiting.readings
    if said.asks or any("item" not in one.slots or one.intent not in _DECISIONS for one in cards):
        return None
    if cards[1:] and (changed := _with_one_changed(said, cards)):
        return Settled(Settles.AMEND, changed)
    plainly = verdicts.plainly(said)
    if len(cards) > 1 and (plainly.first(ITEM) or said.first(BRANCH)):
        return Settled(Settles.NEW) if not said.words.startswith("确认") else Settled(Settles.ASIDE)
    if any(one.intent is not Intent.APPROVE or one.slots.get("what") == "objection" for one in cards):
        return None
    day = verdicts.until(said) if verdicts.gives_time(said) else None
    term = {"until": day.isoformat()} if day else verdicts.how_long(said)
    if not term or plainly.first(ITEM):
        return None
    kept = ({name: value for name, value in one.slots.items() if name not in _TERM} for one in cards)
    return Settled(Settles.AMEND, tuple(Reading(Intent.APPROVE, {**slots, **term}) for slots in kept))


_OF_ONE = phrase(r"(?:不对，)?(?P<number>\d+)号的?(?:应该)?(?:是|改[成为到]|延?到)(?P<rest>[^，。]+?)吧?。?")
_WHAT_LACKS = phrase("[缺少]|没(?!问题|毛病|错|事)|要补")


def _with_one_changed(said: Said, cards: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """8号改成29号; 5号是缺签字: the other rows stay."""
    found = _OF_ONE.fullmatch(said.words)
    row = next((one for one in cards if found and key(one)[1] == found["number"]), None)
    if found is None or row is None:
        return ()
    last = said.part(said.text.rstrip("吧。")[-1:])
    day = last.glance(Tense.FUTURE) if last.words == found["rest"] else None
    if day and row.intent is Intent.APPROVE and row.slots.get("what") == "extension":
        new = {"until": day.isoformat()}
    elif row.intent is Intent.RETURN_ITEM and _WHAT_LACKS.match(found["rest"]):
        new = {"note": found["rest"]}
    else:
        return ()
    kept = {name: value for name, value in row.slots.items() if name not in _TERM}
    return tuple(Reading(one.intent, kept | new) if one is row else one for one in cards)


def against_the_question(said: Said, waiting: Waiting, answer: Settled) -> Settled:
    """通过 — 哪一条？ — 4号不行: he names one, and does not choose it."""
    asked = (answer.readings or waiting.readings)[0].intent
    if answer.how in (Settles.ANSWER, Settles.CONFIRM) and turns_it_down(said, asked):
        return Settled(Settles.ASIDE)
    is_which = waiting.choices or {"item", "name"}.isdisjoint(waiting.readings[0].slots)
    if answer.how is not Settles.ANSWER or not is_which or is_a_plain_choice(said, waiting, asked):
        return answer
    if (waiting.choices and _EXCEPTS.search(said.words)) or asked not in (*_DECISIONS, Intent.SUBMIT_ITEM):
        return answer
    ruled, opposite = stretches.ruling(said), _GRANTED_INSTEAD.get(asked) or _REFUSED_INSTEAD.get(asked)
    if len(said.known()) + len(may_be_problems(said.words)) > 1 or _OF_THE_OTHERS.search(said.words):
        return Settled(Settles.NEW) if ruled is not None else answer
    if opposite and ruled is (Verdict.YES if asked in _GRANTED_INSTEAD else Verdict.NO):
        why = (
            ""
            if ruled is Verdict.YES
            else verdicts.reason(said.part(ANY_MARK.sub("", as_items(said).text, 1)))
        )
        return Settled(Settles.ANSWER, tuple(_turned(one, opposite, why) for one in answer.readings))
    if asked is Intent.APPROVE and (term := verdicts.how_long(said)):
        return Settled(
            Settles.ANSWER, tuple(Reading(asked, {**one.slots, **term}) for one in answer.readings)
        )
    doubts = (_NOT_HIM if asked in _GRANTED_INSTEAD else _NOT_THAT_ONE).search(said.words)
    return Settled(Settles.ASIDE) if doubts else answer


_EXCEPTS = phrase("除|[以之]外|就差|不对|错了")
_OF_THE_OTHERS = phrase("其[他它余]|别的|剩")
_NOT_HIM = phrase("不是|除|就?不[用退]|再[说等]|等等")
_NOT_THAT_ONE = phrase("除|再[说报等]|够呛|才能|不(?!错)|没(?!问题|毛病|意见)|还在|快了|太.了|哪|是.+的吧")
