"""Several answers to one message, as one reply."""

from collections.abc import Sequence
from dataclasses import replace

from bot import wording
from bot.chat import Document, Reply
from bot.ground.archive import archived


def joined(replies: Sequence[Reply]) -> Reply:
    """Several answers as one message; it has the last card or picture, a hint is said once."""
    if len(replies) == 1 and not replies[0].hint:
        return replies[0]
    hints = "".join(dict.fromkeys(reply.hint for reply in replies if reply.hint))
    asides = "\n".join(dict.fromkeys(reply.aside or reply.text for reply in replies))
    told = [one.text for at, one in enumerate(replies) if one.text and (one.done or one not in replies[:at])]
    last = next((r for r in reversed(replies) if r.card), None)
    beside = [r.card.before if r is last and r.card else r.text for r in replies]
    return Reply(
        text=_with_one_disclaimer(_under_one_heading(_each_remark_once(told))) + hints,
        card=replace(last.card, before="\n".join(filter(None, beside)) + hints)
        if last and last.card
        else None,
        picture=next((r.picture for r in reversed(replies) if r.picture), None),
        document=_one_file([reply.document for reply in replies if reply.document]),
        done=next((r.done for r in replies if r.done), ""),
        aside=asides if any(reply.aside for reply in replies) else "",
    )


def _each_remark_once(texts: Sequence[str]) -> list[str]:
    """Of entries in a row that are followed by the same words, only the last is."""
    parts = [text.partition("。") for text in texts]
    remarks = [remark * ("已登记" in entry) for entry, _, remark in parts]
    once = []
    for at, (entry, stop, remark) in enumerate(parts):
        before, behind = (
            bool(remarks[at]) and remarks[one : one + 1] == [remark] for one in (at - 1, at + 1)
        )
        once.append(entry + stop + ("" if behind else remark.replace("这天", "这几天") if before else remark))
    return once


def _under_one_heading(texts: Sequence[str]) -> str:
    """今年以来您的记录： is said once, where two answers in a row begin with it."""
    parts = [text.partition("：\n") for text in texts]
    return "\n".join(
        rest if at and rest and head == parts[at - 1][0] else f"{head}{colon}{rest}"
        for at, (head, colon, rest) in enumerate(parts)
    )


def _with_one_disclaimer(text: str) -> str:
    """Behind the last of the figures."""
    line = f"\n{wording.DISCLAIMER}"
    return text.replace(line, "", max(text.count(line) - 1, 0))


def _one_file(documents: Sequence[Document]) -> Document | None:
    """A message carries one file: several come as an archive."""
    if len(documents) < 2:
        return documents[0] if documents else None
    name = f"{documents[0].name.rpartition('.')[0]}等{len(documents)}份.zip"
    return Document(name, archived((document.name, document.data) for document in documents))
