"""What somebody has to make up for: which study, by when, what it was about, and what there is to read."""

from bot import wording
from bot.affairs import study
from bot.affairs.materials import address, quoted
from bot.conversation.router import Message
from bot.domain.activity import Activity
from bot.language.cues import Cue
from bot.store.work import Work


def line(message: Message, work: Work, session: Activity) -> str:
    """That a topic or material is not known is said only to whoever asks for it."""
    by = wording.day(study.make_up_by(message.house, session.held_on))
    topic = f"，主题：{session.topic}" if session.topic else ""
    found = work.materials.of([session])
    to_read = "".join(f"\n  材料：{quoted([one])} {address(message.house, one)}" for one in found)
    unknown = [name for name, known in (("内容", topic), ("材料", found)) if not known]
    lacks = f"（{'和'.join(unknown)}没有登记）" if unknown and message.says(Cue.CONTENT) else ""
    return f"{wording.what_and_when(session)}，{by}前补学{topic}{lacks}{to_read}"
