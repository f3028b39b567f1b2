"""Whether a message asks for a rule in general, and for nothing else."""

from bot.domain.measures.friday_study import FridayStudy
from bot.domain.measures.kind import OfRecords
from bot.domain.measures.study_hours import StudyHours
from bot.domain.measures.talk_coverage import TalkCoverage
from bot.domain.standard import Indicator, Standard
from bot.language.exactly.gist_slots import is_office
from bot.language.handbook.rule_questions import rule_question
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, EVENT, ITEM, NAME
from bot.language.marking.mood import asks
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.rulebook import indicators
from bot.language.rulebook.deeds import deed_in
from bot.language.rulebook.provisions import provision_in

PROVISION, RULE_OF, HOW_TO = "provision", "rule_of", "how_to"
OF_THE_RULEBOOK = (PROVISION, RULE_OF, HOW_TO)
SHORTEST, LONGEST = 4, 36
A_CASE, WHOLE = 7, 11
"""Characters: fewer set no case; and fewer may lean on what was said before."""
_A_VERDICT = phrase("同意|批|准|通过|退回|可以|行|收到|[改弄补][好完]")

_SOUNDS_ASKED = phrase(
    "多[久长大少]|(?<![这那好请])几|怎|咋|如何|哪|啥|什么|谁|有没有|(.)不\\1|[0-9次]还是|(?:时限|扣分(?:标准|口径)|分值|[不没吗嘛么？?])[啊呀。]?$"
)
_IS_PLAINLY_ASKED = phrase("(?:[吗？?]|(?:多[久少]|几)[分天次]?)$")
_OF_THE_DAYS_WORK = phrase(
    "(?<![申告])诉|(?<![档方结])案|[判侦刑婚]|[开出]庭[怎咋]|庭[前审]|审(?![批核])|查封|举证|[被原催]告|当事人|律师|法官(?!学院)|送达|(?<!制度)执行"
    "|保全|管辖|利息|工资|报销|快递|包裹|食堂|合同|工程|采购|感冒|着装"
)
_OF_HOW_THINGS_STAND = phrase(
    "有谁|^谁[这上本]|哪家|^有.*的(?:吗|支部|问题)|达到.*没|满了[吗没]|[等干拖]了多久|几年了|还多久|过几次|率怎么样|没达标$|得分是?多少"
    "|我.*还[要差]|我们(?:支部)?(?:那|的问题|.个方面|自评|今年|有没有|能保)|^(?:今年[有谁]|我今年|有没有支部|触发|能给|明确|去[^，]*几天$)"
    "|支部有[哪几]|平均多少|情况怎么样|全了[吗没]|的是谁|收到多少|哪天$|[加涨]多少$"
)
_OF_WHAT_HAS_BEEN = phrase(
    "(?:哪[些个几]+|几个|多少个?)(?:支部|书记)(?!$)|哪些(?:人|同志|党员)(?!打|评|投)|谁还?[没不]|[这本上]次|[这本]轮|现在|目前|去年|刚才|还[有剩差](?:几|多|哪|谁)"
    "|为(?:什么|啥)|扣分了[^还能]*$|扣了我|扣[那这]|(?:谁|哪[期次]).*最[少多]|[差缺]几分|余多久|做个梦|了(?:几|多少)|[过好完齐开交收批发记够到]了[吗没]|我的|[0-9一二三四五六七八九十]号(?!开始)|排名|第.条|手册|《|条例|党章"
)
_WANTS_MORE = phrase(
    "[帮替]我|麻烦|导出|转告|告诉(?!你)|通知[^吗]*[：，]|^(?:通知|提醒|催|问问|请[大各]|[跟和]大家|我承诺|讨论|[主议]题[是为])|另外|顺便|[？。；！：\\n].|，.*，"
)
_SUPPOSES = phrase("如果|要是|假[如设]|万一|的话|算数|认不认|算不算")
_A_SCORE, _BRANCHES = (
    phrase("(?<![0-9.])(?<!不到)(?<!低于)[0-9]{2}(?:\\.[0-9]+)?(?=分)"),
    phrase("[0-9]{1,3}(?=个支部)"),
)
_TELL_IT_ALREADY = frozenset({"frequency", "indicator"})
_HAVE_THEIR_OWN_ANSWER = frozenset(
    {"merging", "holding_late", "too_few_came", "which_year", "long_absence", "lateness", "for_himself", "more_hours",
     "dues_late", "who_may_talk", "who_may_lecture", "must_make_up", "cannot_attend", "missed_it", "logging_late", "duty_report",
     "probationary_rights", "minutes"}
)  # fmt: skip
_OF_SOMETHING_ELSE = phrase(
    "[请病事]了?假|自学|算不算|[顶抵]|同[日天]|违反|开会吗|记录有.{1,2}要求|迟到|几[个成]?人|多少人|表决|[去来]不了|[不没][去来]|必须(?:参加|去|到)|我(?![们今])"
)


def may_ask(text: str) -> bool:
    return SHORTEST <= len(text) <= LONGEST and bool(_SOUNDS_ASKED.search(text) or asks(text))


def may_be_for_what_waits(text: str) -> bool:
    """如何填写党费证 may be the topic of a card."""
    return _IS_PLAINLY_ASKED.search(text) is None


def may_be_a_deed(told: Said, alone: Understanding) -> bool:
    """Of the clause before the question: 同意 is one, 会议记录漏写了主持人 only sets the case."""
    is_plain = alone.asked is None and alone.readings[0].intent in WRITES
    return (
        is_plain
        or told.names_a_day()
        or len(told.words) < A_CASE
        or _A_VERDICT.search(told.words) is not None
    )


def asked(said: Said, usual: Understanding, standard: Standard) -> Reading | None:
    if not _is_in_general(said) or _tells_of_a_deed(said, usual):
        return None
    words, first = said.words, usual.readings[0]
    if first.intent is Intent.REFUSE_SECRET or first.slots.get("what") == "meaning":
        return None
    if deed := deed_in(words):
        return reading(Intent.HELP, what=HOW_TO, deed=deed.name, event=said.event_code())
    may_quote = first.intent in (Intent.QUERY_RULE, Intent.OTHER) and "what" not in first.slots
    if provision := provision_in(words):
        score, branches = (found and found[0] for found in (_A_SCORE.search(words), _BRANCHES.search(words)))
        return reading(
            Intent.QUERY_RULE,
            what=PROVISION,
            provision=provision.name,
            score=score,
            so_many=branches,
            may_quote=may_quote and not rule_question(words, "", standard).of_points,
        )
    is_of_points = indicators.asks_how_it_is_scored(words)
    if is_of_points and said.aspect():
        return reading(Intent.QUERY_RULE, what=RULE_OF, aspect=said.aspect())
    indicator = indicators.indicator_in(said, standard)
    if indicator is None or not indicator.requirement or _is_answered_anyway(said, usual, indicator):
        return None
    wants_proof = bool(indicators.ASKS_FOR_PROOF.search(words) and indicator.graded and may_quote)
    is_sure = is_of_points or wants_proof or indicators.asks_what_it_requires(words)
    if not is_sure and not (
        may_quote and first.intent is Intent.QUERY_RULE and _has_no_other_rule(said, indicator, standard)
    ):
        return None
    return reading(
        Intent.QUERY_RULE,
        what=RULE_OF,
        indicator=indicator.id,
        of_stars=bool(indicators.ASKS_OF_STARS.search(words)),
        of_proof=wants_proof,
        in_doubt=not is_sure,
        may_quote=may_quote and not is_of_points,
    )


def _has_no_other_rule(said: Said, indicator: Indicator, standard: Standard) -> bool:
    """Of meetings and study much is asked that their indicators do not tell."""
    other = rule_question(said.words, "", standard)
    is_of_sessions = said.event() or isinstance(
        indicator.measure, OfRecords | FridayStudy | StudyHours | TalkCoverage
    )
    return len(said.words) >= WHOLE and not (
        is_of_sessions or other.decision or other.study or other.indicator == indicator.id
    )


def _is_in_general(said: Said) -> bool:
    """Of no person, branch or problem, and of nothing that is on record."""
    names_one = said.first(ITEM) is not None or said.first(BRANCH) not in (None, ALL, OWN)
    names_one = names_one or any(one.person and not is_office(one.words) for one in said.values(NAME))
    against = (_OF_WHAT_HAS_BEEN, _OF_HOW_THINGS_STAND, _OF_THE_DAYS_WORK, _WANTS_MORE)
    return not names_one and not any(one.search(said.words) for one in against)


def _tells_of_a_deed(said: Said, usual: Understanding) -> bool:
    """昨天和书记谈了话，怎么登记: the question never takes the place of what can be recorded."""
    if not any(one.intent in WRITES for one in usual.readings):
        return False
    if (
        not asks(said.words)
        and usual.asked is None
        and usual.readings[0].intent is not Intent.ACKNOWLEDGE_ITEM
    ):
        return True
    has_more = len(usual.readings) > 1 or "，" in said.words or " " in said.words or said.names_a_day()
    return has_more and not _SUPPOSES.search(said.words)


def _is_answered_anyway(said: Said, usual: Understanding, indicator: Indicator) -> bool:
    first = usual.readings[0]
    what = first.slots.get("what")
    if len(set(said.values(EVENT))) > 1 and isinstance(indicator.measure, OfRecords):
        return True
    if what in _HAVE_THEIR_OWN_ANSWER or _OF_SOMETHING_ELSE.search(said.words):
        return True
    if first.intent is Intent.QUERY_WHAT_IF and usual.asked is None and said.speaker.offices:
        return bool(first.slots.get("events")) and isinstance(
            indicator.measure, OfRecords
        )  # it is worked out
    return what in _TELL_IT_ALREADY and said.indicator() == indicator.id
