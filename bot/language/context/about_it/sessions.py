"""Leave, a change, a notice, a plan or a report, of the meeting or the day that was just spoken of."""

import re
from collections.abc import Iterator
from datetime import date

from bot.domain.activity import Reason
from bot.language.context.about_it.in_view import InView, SessionShown, WholeDeed, its_words, names_no_other
from bot.language.intents import Intent
from bot.language.marking import away
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_STAYS_AWAY = phrase(
    "(?:^|[，。 ])(?:[我他她那也就得想要都先]|[帮给替]|还是|只[能好]|需要|必须|临时|真的?|确实|实在|肯定|麻烦|说一声|两次|(?:[在要得去有][^，。 两几人]{1,6}|出[差警]|开庭|值班|(?:孩子|家里|身体)[^，。 ]{2,4}|(?:感冒|发烧|生?病)了?)(?=[去来]不|不[去来]|请)){0,6}"
    "(?:[请告报](?:个|一下|次)?[病事公]?假(?![的条])|请(?:一[个次下]|上|了|吧|(?=$|[，。 ]))|[病事公]假|(?:[去来到]|参加)不[了成]|不(?:[去来]|参加)了|赶不[回过]|[没无]法[去来参])"
)
"""At the head of its clause: 同事来不了 is not of him."""
_NO_LEAVE = phrase(
    "(?:不|不用|没有?|别|已经?|很少)[请告]|不了[那这]么|要补|[扣算].*吧|请[过了]假|请过|撤|取消|批|同意|大家|的人|他们|[也都]请假了|没关系|就算|也不说|再请|下[次回][^，。]*(?:请|不)"
)
_GIVES_IT_BACK = phrase("不请[了啦]|当我没请|不要了|(?:取消|去掉|[撤删][了掉销回])[了吧啦]*(?:$|[，。 ])")
_OF_IT = "(?:^|[，。 ])(?:[那就先也]|[这此]个?会|会议?|时间|地[点方]|干脆|要不|[帮给]我|麻烦|把它?)*"
"""At the head of its clause, so that nothing else is its subject."""
_CALLS_IT_OFF = phrase(
    f"{_OF_IT}(?:不[开学搞上办][了啦]|(?:取消|撤掉|作罢|暂停|停一[次回])(?:掉|了吧|吧|算了)?)(?:$|[，。 ])"
)
_MOVES_IT = phrase(
    f"{_OF_IT}(?:[改挪推换调放]|顺延|延[到后]|往[前后]|还是.{{1,5}}[点号日]半?吧|提前(?:到|(?![^，。]+[到去来发走印醒知])))|错[^，]*，是?[0-9下]"
)
_TELLS_ALL = phrase(
    "(?:[帮替]我|帮忙|麻烦|请|你|再|[跟给和]|大[家伙]儿?|他们|都)*(?:通知|提醒|提个醒|发个?通知|说一声|吆喝|喊)(?:大[家伙]儿?|他们|一?下|一声|[吧咯])*"
)
_MADE_IT_UP = phrase(
    "(?<![没未])(?:补[过上完好]?|[学看读]完|自学过|学过|搞定)[了啦]|刚[学看读补]完|算[我他她](?:补|完成)"
)
_PUTS_IT_RIGHT = phrase("改[成为]|记错|登错|其实|实际|更正|漏")
_HAS_BEEN_HELD = phrase("[开上讲搞][过完]?了|(?<![网早晚线路会])[开上讲搞]的|已于.*召开")
_SETTLES_IT = phrase(
    f"(?:^|[，。 ])(?:[那就再先]|我们|咱们?|{NAME}说|安排|[定排放][在到]?)*(?:{DAY}|{PART}|{TIME}| )+"
    f"(?:重新|[再就补开上搞整来排定]|(?:{NUMBER}|一)[个场次]|我来?讲|吧)*(?:$|[，。 ]|同)"
)
"""The clause of its day says nothing else."""
_IS_BUSY = phrase("庭(?!长)|出差|值班|假|不[行了在]|没空|有事|提醒|[吃饭约]")
_LETS_HAVE_ONE = phrase(
    "(?:重新|再|先)?[整来搞开排补]一[个场次]吧?|[定排]上吧?|(?:安排|[定排放])[在到]?(?=[0-9下这本明后周礼星月])"
)
_REASONS = {
    Reason.OFFICIAL_DUTY: "，因公",
    Reason.ILLNESS: "，生病",
    Reason.FAMILY: "，家里有事",
    Reason.OTHER: "，个人原因",
}
_LISTS_PEOPLE = phrase("未签到|请假[0-9]+人|请假：")
_HE = phrase("(?<!其)[他她](?![们俩])")


def whole_deeds(said: Said, view: InView) -> Iterator[WholeDeed]:
    if not names_no_other(said) or view.of.item or view.of.where not in _ours(said, view):
        return
    if said.event() is not None:
        yield from _on_that_day(said, view)
        return
    coming = _picked(said, [one for one in view.sessions if one.day >= said.today])
    yield from _leave(said, view, coming)
    if (
        said.speaker.offices
        and len(coming) == 1
        and view.of.topic != "请假"
        and not _LISTS_PEOPLE.search(view.shown)
    ):
        yield from _of_its_plan(said, coming[0])
    if len(view.sessions) == 1 and view.sessions[0].day < said.today:
        yield from _of_one_held(said, view, view.sessions[0])
    if said.speaker.offices and said.names_a_day():
        yield from _one_of_that_kind(said, view)


def _ours(said: Said, view: InView) -> tuple[str, ...]:
    return "", "我们支部", said.speaker.branch, view.of.where * view.of.where.endswith("组")


def _picked(said: Said, coming: list[SessionShown]) -> list[SessionShown]:
    if re.search("后面?[那一]+[次回个]", said.words):
        return coming[-1:]
    return coming[:1] if re.search("[第头]一[次回个]", said.words) else coming


def _leave(said: Said, view: InView, coming: list[SessionShown]) -> Iterator[WholeDeed]:
    """His own, unless he speaks of the colleague whom he has asked about."""
    named: Day | None = said.first(DAY)
    if said.first(PERIOD) or said.first(NAME) or (named and not named.is_bare):
        return
    coming = [one for one in coming if named is None or named.beside(one.day) == one.day]
    words = its_words(said.part(re.sub(f"{DAY}的?", "", said.text)))
    is_of_him = _HE.search(words) is not None
    is_his_leave = view.of.topic == "请假" and (
        view.of.who == "我" or view.shown.startswith(said.speaker.name)
    )
    if is_his_leave and len(coming) == 1 and _GIVES_IT_BACK.search(words) and not is_of_him:
        yield WholeDeed(f"撤回{coming[0]}请假", (Intent.REVOKE,))
    if not _STAYS_AWAY.search(words) or _NO_LEAVE.search(words):
        return
    if "我" not in words and not is_of_him and (view.colleague or _LISTS_PEOPLE.search(view.shown)):
        return  # it is not known of whom
    if (is_of_him and not view.colleague) or (
        view.of.topic == "请假" and view.is_a_receipt and not view.shown.startswith("已撤销")
    ):
        return
    who, why = view.colleague * is_of_him, _why(words)
    if len(coming) == 1 or (
        len(coming) == 2 and coming[0].event == coming[1].event and re.search("[两俩].?都", words)
    ):
        yield WholeDeed(
            f"{who}{'和'.join(_in_words(one.day) for one in coming)}{coming[0].event}请假{why}",
            (Intent.LEAVE,),
        )
    elif not view.sessions and view.day and named is None:
        yield WholeDeed(f"{who}{_in_words(view.day)}请假{why}", (Intent.LEAVE,))


def _why(words: str) -> str:
    reason = away.reason(words)
    return _REASONS[reason] if reason else ""


def _of_its_plan(said: Said, plan: SessionShown) -> Iterator[WholeDeed]:
    words = its_words(said)
    if _TELLS_ALL.fullmatch(words):
        yield WholeDeed(f"通知大家{plan}", (Intent.NOTIFY,), telling=plan.event)
    elif _MOVES_IT.search(words):
        words = re.sub("^(?:还是|.*错[^，]*，是?)", "改到", words)
        yield WholeDeed(f"{plan}{words}", (Intent.MOVE_MEETING,))
    elif (
        _CALLS_IT_OFF.search(words)
        and said.glance(Tense.FUTURE) in (None, plan.day)
        and not re.search("我(?!们)|庭.?取消", words)
    ):
        yield WholeDeed(f"取消{plan}", (Intent.CANCEL_MEETING,))


def _of_one_held(said: Said, view: InView, held: SessionShown) -> Iterator[WholeDeed]:
    words = its_words(said)
    is_of_him = _HE.search(words) is not None or (bool(view.colleague) and "我" not in words)
    if (is_of_him and not view.colleague) or view.is_a_receipt:
        return
    if _MADE_IT_UP.search(words) and said.first(NAME) is None:
        yield WholeDeed(f"{view.colleague * is_of_him}{held}补学完了", (Intent.MAKE_UP,))
    elif _PUTS_IT_RIGHT.search(words) and said.speaker.offices:
        corrected = f"更正{held}：{_HE.sub(view.colleague, words)}"
        yield WholeDeed(corrected, (Intent.AMEND,), telling=_in_words(held.day) * (not said.names_a_day()))


def _one_of_that_kind(said: Said, view: InView) -> Iterator[WholeDeed]:
    is_of_a_group = view.of.where.endswith("组") and view.of.topic == "会"
    kind, words = view.of.event or "党小组会" * is_of_a_group, its_words(said)
    if not kind or view.of.topic == "请假" or said.outside():
        return
    kind = view.of.where * (is_of_a_group and "小组" in kind) + kind
    if _HAS_BEEN_HELD.search(words) and not re.search("[开上]了?[一个天]*庭", words):
        yield WholeDeed(f"{kind}，{words}", (Intent.LOG_MEETING,), telling=kind[-2:])
    elif (
        not _IS_BUSY.search(words)
        and said.has(_SETTLES_IT)
        and (said.time() or re.search("[定排放开吧讲]|那就", said.words))
    ):
        is_planned = any(one.day >= said.today for one in view.sessions) and not view.shown.startswith(
            "已取消"
        )
        if not is_planned or re.search("[再也另加]", words):
            yield WholeDeed(_a_plan(said, view, kind), (Intent.PLAN_MEETING,))


def _a_plan(said: Said, view: InView, kind: str) -> str:
    """A bare day is one of the month or the week that was asked about."""
    when = re.findall(f"{DAY}|{PART}|{TIME}", said.text)
    rest = said.part(re.sub(f"(?:安排|[定排放])?[在到]?(?:{DAY}|{PART}|{TIME})+开?吧?", "，", said.text))
    is_bare = all(one.is_bare for one in said.values(DAY))
    within = "".join(re.findall(PERIOD, said.text)[:1]) or view.of.when * (not view.is_a_receipt)
    clauses = re.split("[，。 ]+", _LETS_HAVE_ONE.sub("", its_words(rest)))
    told = [
        one for one in clauses if re.search("[室厅楼学讲题]|[0-9]{3}|研究|讨论|传达|参观|内容|地点|通知", one)
    ]
    head = f"{within}的" * bool(is_bare and re.search("(?:月份?|周)$", said.marks.plain(within)))
    return said.marks.plain("，".join([f"{head}{kind}定在{''.join(when)}", *told]))


def _on_that_day(said: Said, view: InView) -> Iterator[WholeDeed]:
    """下周三有安排吗 — 那下午三点上党课"""
    is_of_it = said.words.startswith("那") or re.search("[这那]天", said.words)
    if view.day and is_of_it and not view.is_a_receipt and said.span(Tense.FUTURE) is None:
        day = _in_words(view.day)
        yield WholeDeed(f"{day}{its_words(said)}", (Intent.PLAN_MEETING, Intent.LEAVE), telling=day)


def _in_words(day: date) -> str:
    return f"{day.month}月{day.day}日"
