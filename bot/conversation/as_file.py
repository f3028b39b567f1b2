"""这个能弄成excel不: what was shown last, as a file."""

from bot.conversation.by_themselves import noted
from bot.conversation.last_question import asked_last
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice, shown_last
from bot.domain import permissions
from bot.language.context import replies, suggested
from bot.language.context.after_an_answer import is_to_be_passed_on
from bot.language.exactly.own_file import OWN_FILE, only_wants_a_file
from bot.language.exactly.which_file import going_on, spoken_of
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

_OF = {
    Intent.QUERY_MISSING: "duties",
    Intent.QUERY_STANDING: "stars",
    Intent.QUERY_RANKING: "stars",
    Intent.QUERY_GAP: "stars",
    Intent.QUERY_ITEMS: "rectification",
}
_NAMED = {"stars": Cue.STAR_RATING, "rectification": ProblemCue.RECTIFYING, "duties": Cue.WHAT_IS_OWED}


def _is_of_meetings(asked: Reading) -> bool:
    return "duty" not in asked.slots and asked.slots.get("what") in (None, "behind", "totals", "owed", "held")


def _suggested(message: Message, work: Work) -> str | None:
    """导一份吧, where the last answer has said what to ask for."""
    sentences = suggested.exports_suggested(shown_last(message, work))
    if len(sentences) != 1 or message.says(Cue.A_FORM_BY_NAME) or any(map(message.says, _NAMED.values())):
        return None
    meant = message.reader.closely(sentences[0], message.sender, message.at).readings[0]
    return meant.slots.get("document") if meant.intent is Intent.EXPORT else None


def as_file(message: Message, understanding: Understanding, work: Work) -> Understanding:
    """The same, with the document that the words or the last question speak of, where none was named."""
    reading, asked = understanding.readings[0], understanding.asked
    may_export = permissions.may_export(message.sender, message.sender.branch, message.today)
    if reading.intent is Intent.EXPORT and not may_export and message.says(Cue.THAT_RECORD):
        return Understanding(
            (Reading(Intent.QUERY_OWN, {"what": "recorded"}),)
        )  # he may see what he has logged
    if reading.intent is not Intent.EXPORT or asked is None or "document" in reading.slots:
        return understanding
    named = _suggested(message, work) or next(
        (code for code, cue in _NAMED.items() if message.says(cue)), None
    )
    last = asked_last(message, work)
    document = named or (
        _OF.get(last.intent) if last is not None and not message.says(Cue.A_FORM_BY_NAME) else None
    )
    if not named and last is not None and last.slots.get("what") == "duty_report":
        document = "duty_report"  # its draft was offered
    if not named and last is not None and last.slots.get("duty") == "attendance":
        of_it = {name: last.slots[name] for name in ("branch", "period") if name in last.slots}
        return Understanding((Reading(Intent.EXPORT, {**of_it, **reading.slots, "document": "attendance"}),))
    if document == "duties" and not named and last is not None and not _is_of_meetings(last):
        return understanding  # the table of meetings would be another answer
    if document is None:
        return understanding
    return Understanding((Reading(Intent.EXPORT, {**reading.slots, "document": document}),))


def another_file(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """It goes on from the file that he has just got, or from what he has just asked [decision 110]."""
    if only_wants_a_file(said) and (last := asked_last(message, work)) and last.intent is Intent.QUERY_OWN:
        since = last.slots.get("period", {}).get("from")
        return Understanding((reading(Intent.QUERY_OWN, what=OWN_FILE, year=since and int(since[:4])),))
    if not (message.sender.offices or message.sender.roles) or not alone.readings or message.tap:
        return None
    shown, by = shown_before_the_notice(message, work), message.sender
    if (sent := replies.file_sent(shown)) and is_to_be_passed_on(said):
        return noted("文件我不能转给别人，没有发。请在聊天里长按文件转发；有权限的同志也可以自己跟我要。")
    if sent:
        before = message.reader.closely(f"导出{sent}", by, message.at).readings[0]
    elif shown and alone.readings[0].intent is Intent.EXPORT:
        before = spoken_of(message.reader.marked(shown.partition("\n")[0], by, message.at))
        alone = as_file(message, alone, work)
    else:
        return None
    meant = going_on(said, alone, before)
    return Understanding((meant,)) if meant is not None else None
