"""A message that was cut in two, where what the parts say shows that it is about one thing."""

from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import DAY, EVENT
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.activities import kind_named
from bot.language.slots.lengths import in_all

_TALKED = phrase("谈|聊|唠|交[流心]|沟通|[说讲]了|摆了|扯|谝|了解|征求|找")
_STUDIED = phrase("[学看读听]|参加|党[章史]|条例|精神|另外")
_ONLY_URGES = phrase("(?:帮我|你|再)*(?:催|提醒)(?:(?!登记|另外|已)[^了过。；])*")
_WITH_IT = phrase(f"{EVENT}也?一[块起并]儿?[办开搞]吧?。?$")
_APART_FROM_IT = phrase(f"另外|此外|[还再]自学|又[学看读]|也[学看读]|{DAY}.*[，。； ].*{DAY}")


def one_matter(said: Said, found: Sequence[Reading]) -> Intent | None:
    """That thing's intent; None where they are two."""
    if len(found) != 2:
        return None
    first, second = found
    intents = (first.intent, second.intent)
    if Intent.LOG_TALK in intents and Intent.LOG_ACTIVITY in intents and not _TALKED.search(said.words):
        return Intent.LOG_ACTIVITY  # 我跟丁亚男 郑昊去做志愿者了
    if intents == (Intent.NOTIFY, Intent.LOG_ACTIVITY) and _ONLY_URGES.fullmatch(said.words):
        return Intent.NOTIFY  # 催一下杜慎言 承诺践诺
    if intents == (Intent.MAKE_UP, Intent.LOG_STUDY) and not said.questions and not said.has(_APART_FROM_IT):
        return Intent.MAKE_UP  # 补完了，把总纲看了一遍，一个半钟头
    if intents == (Intent.LOG_STUDY, Intent.LOG_STUDY) and "topic" not in second.slots and in_all(said):
        return Intent.LOG_STUDY  # 先学了半小时，又学了一个半小时
    if intents == (Intent.LOG_STUDY, Intent.SUBMIT_ITEM) and not _STUDIED.search(said.words):
        return Intent.SUBMIT_ITEM  # 搞了整整三天，第1条总算改完了
    if intents == (Intent.LOG_ACTIVITY, Intent.LOG_MEETING) and not kind_named(said):
        return Intent.LOG_MEETING  # 课讲完了，一个钟头，石明没来
    if intents == (Intent.LOG_STUDY, Intent.LOG_MEETING) and "event" not in second.slots and said.event():
        return Intent.LOG_MEETING  # 学习刚结束，学了一个半小时。老熊请假，其他人都到了
    if intents == (Intent.PLAN_MEETING, Intent.PLAN_ITEM) and "item" not in second.slots:
        return Intent.PLAN_MEETING  # …去社区普法，让李娜负责
    if intents == (Intent.QUERY_MISSING, Intent.APPLY_STAR) and "star" not in second.slots:
        return Intent.QUERY_MISSING  # 还有哪几个支部没交星级申报
    if intents == (Intent.PLAN_MEETING, Intent.LOG_MEETING) and said.has(_WITH_IT):
        return Intent.PLAN_MEETING  # 组织生活会定8号。民主评议一起搞
    same = all(first.slots.get(name) == second.slots.get(name) for name in ("event", "date"))
    return Intent.LOG_MEETING if same and intents == (Intent.PLAN_MEETING, Intent.LOG_MEETING) else None


_HAS_COME_ELSEWHERE = phrase("^我?(?:已经?|刚)?到[^，。 了]{1,4}了")


def without_an_arrival(said: Said, found: list[Reading]) -> list[Reading]:
    """来活了，今天到周五都去不了: who asks for leave from today on has not come to anything that he does not name."""
    today, elsewhere = str(said.today), said.has(_HAS_COME_ELSEWHERE)
    is_away = any(
        one.intent is Intent.LEAVE
        and "name" not in one.slots
        and today in (one.slots.get("from"), elsewhere and one.slots.get("date"))
        for one in found
    )
    reports = [one for one in found if one.intent is Intent.LOG_MEETING]
    not_there = str([one.slots.get(away) for one in reports for away in ("absent", "leave")])
    if said.speaker.name in not_there:  # 除了我都到了，补签到: it is they who have come
        return [one for one in found if one != Reading(Intent.CHECK_IN)]
    unsaid = is_away and "签" not in said.words
    has_come = _HAS_COME.search(said.words) is not None or all(
        one.intent is not Intent.LEAVE for one in found
    )
    kept = [one for one in found if has_come or one.intent is not Intent.CHECK_IN]
    return [one for one in kept if not (unsaid and one == Reading(Intent.CHECK_IN))]


_SIGNS_IN_INSTEAD = phrase("^[^撤删错]*(?:不用?请了|销假)[^撤删错]*[，。 ](?:[帮给]我)?签个?到[吧。]*$")


def with_an_arrival(said: Said, found: list[Reading]) -> list[Reading]:
    """假不请了，签到: the last word names no record that is to go."""
    is_lost = [one.intent for one in found] == [Intent.REVOKE] and said.has(_SIGNS_IN_INSTEAD)
    return [*found, Reading(Intent.CHECK_IN)] if is_lost and said.first(DAY) is None else found


_HAS_COME = phrase(
    "签|打卡|报个?到|参加|出席|[到来去听学][了啦咯过]|到[会场位]|[已我][到在来]|在[了这场]|都在|就位|坐|进[来会]"
)
"""Beside a leave, nobody is signed in without a word for it."""


def each_once(readings: Sequence[Reading]) -> list[Reading]:
    """Also a plan that only says less than one before it."""
    readings = _without_plans_of_what_was_held(readings)

    def repeats(one: Reading, before: Reading) -> bool:
        is_a_plan = one.intent is before.intent is Intent.PLAN_MEETING and "date" in one.slots
        return one == before or (
            is_a_plan and all(before.slots.get(name) == value for name, value in one.slots.items())
        )

    return [
        one for at, one in enumerate(readings) if not any(repeats(one, before) for before in readings[:at])
    ]


def _without_plans_of_what_was_held(found: Sequence[Reading]) -> list[Reading]:
    """今日召开党员大会和支委会。党员大会…请假: the first sentence only leads to the report."""
    held = [
        (one.slots.get("event"), one.slots.get("date")) for one in found if one.intent is Intent.LOG_MEETING
    ]
    return [
        one
        for one in found
        if one.intent is not Intent.PLAN_MEETING
        or (one.slots.get("event"), one.slots.get("date", "~")) not in held
    ]
