"""佐证材料: a picture or file that was sent, kept and put to the problem it proves something of [inspection 7]."""

from bot import wording
from bot.affairs import evidence, problems
from bot.chat import NOTHING, Attachment, Reply
from bot.conversation import which_problem, which_session
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.what_it_proves import SO_MANY, SPOKEN_OF, spoken_of
from bot.domain.case import Case
from bot.domain.permissions import may_give_material
from bot.domain.refusal import RecordedSince
from bot.language.intents import Intent
from bot.language.text.secrecy import must_not_enter
from bot.store.work import Work

routes = Router()

KEPT = frozenset({"image", "file", "video", "link"})


@routes.on(Intent.ATTACH, title="发送佐证材料", audience=Audience.BRANCH, in_group=which_problem.IN_PRIVATE)
def attach(message: Message, work: Work) -> Reply | Proposal | Question:
    if message.attachment is not None:
        return _received(message, work, message.attachment)
    meant = which_problem.meant(message, work, lambda case: _may_add(message, case), "正在整改的问题")
    if isinstance(meant, Question):
        return meant
    if not _may_add(message, meant.case):
        return Reply(_not_yours())
    count = evidence.put_to(work, message.sender, meant.case, message.at)
    return Reply(_kept(meant.case, count), done="已归类") if count else _moved(message, work, meant.case)


def _received(message: Message, work: Work, attachment: Attachment) -> Reply | Question:
    if attachment.kind not in KEPT:
        return Reply(_only_words())
    if attachment.name and must_not_enter(attachment.name):
        return Reply(_secret())
    found = evidence.just_found(work, message.sender, message.at - SPOKEN_OF)
    if found is not None and attachment.kind == "image":
        evidence.receive_scene(work, message.sender, message.address.platform, attachment, found)
        return Reply(f"收到，已作为{found.item.branch}{problems.label(found.item)}的现场照片。")
    studied = may_give_material(message.sender, message.sender.branch, message.today)
    if attachment.kind == "link":
        page = {"url": attachment.media_id, "topic": attachment.name}
        return which_session.offer(message, work, "链接", page) if studied else NOTHING
    studied = studied and attachment.kind == "file"
    candidates = [case for case in work.cases.of_branch(message.sender.branch) if _may_add(message, case)]
    if not candidates and studied:
        evidence.receive(work, message.sender, message.address.platform, attachment, None, message.at)
        return which_session.offer(message, work, "文件", {})
    if not candidates:
        return Reply(_nothing_to_prove())
    case = candidates[0] if len(candidates) == 1 else spoken_of(message, work, candidates)
    evidence.receive(work, message.sender, message.address.platform, attachment, case, message.at)
    if case is not None:
        return Reply(f"{_kept(case, 1)}{_or_studied() if studied else ''}")
    return which_problem.offer(message, work, candidates, _which())


def _moved(message: Message, work: Work, case: Case) -> Reply | Proposal:
    """Shown first: he may as well have said what he is going to send."""
    found = evidence.filed_elsewhere(work, message.sender, case, message.at - SPOKEN_OF, message.today)
    if found is None:
        return Reply(_nothing_sent(case))
    other, pieces = found[0], found[1][-message.slots.get(SO_MANY, 0) :]
    ids = [one.id for one in pieces]
    if not message.confirmed:
        facts = (("原来在", problems.label(other.item)), ("改归", problems.label(case.item)))
        slots = {**message.slots, "item": {"number": case.item.number}, "pieces": ids}
        return Proposal(f"刚发的{len(pieces)}件材料", facts, slots, correctable=False)
    if ids != message.slots.get("pieces"):
        raise RecordedSince
    work.evidence.assign(pieces, case.item.id)
    return Reply(f"{len(pieces)}件材料已改归{problems.label(case.item)}。", done="已归类")


def _may_add(message: Message, case: Case) -> bool:
    return evidence.may_add(message.sender, case, message.today)


# ---------------------------------------------------------------------- the sentences


def _kept(case: Case, count: int) -> str:
    submit = (
        f"全部发完后请说“{wording.item_number(case.item.number)}整改完成了”。" if case.being_worked_on else ""
    )
    return f"收到{count}件材料，已归入{problems.label(case.item)}。{submit}"


def _or_studied() -> str:
    return "如果是学习材料，请说“这是周五学习的材料”。"


def _which() -> str:
    return "材料收到了，请问属于哪一条问题？"


def _nothing_sent(case: Case) -> str:
    number = wording.item_number(case.item.number)
    return f"没有等待归类的材料。请把照片或文件直接发来，再说属于哪一条，例如“材料是{number}的”。"


def _not_yours() -> str:
    return "佐证材料请由该支部书记、支委或整改责任人发送。"


def _nothing_to_prove() -> str:
    return "收到，没有保存：目前没有需要您提交材料的整改问题。如需登记事项，请直接用文字说。"


def _only_words() -> str:
    return "这类消息我还看不懂。请直接打字说，或者用输入法的语音转文字。"


def _secret() -> str:
    return "您发送的文件名含有不宜在此传输的标识，没有保存。请通过单位内网办理。"
