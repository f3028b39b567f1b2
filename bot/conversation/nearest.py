"""7号为啥延, 方浩什么事由: what is not understood may still name a problem or a request, and how that stands tells most [decision 48]."""

from collections.abc import Sequence

from bot.affairs import leave_requests
from bot.chat import Reply
from bot.conversation import own_leave, problem_named
from bot.conversation.on_his_mind import all_of_it, on_his_mind
from bot.conversation.router import Message
from bot.domain.case import Case
from bot.language.choice.offering import only_asks
from bot.language.context import replies
from bot.language.context.plainly import CLAUSE
from bot.language.context.worries import has_a_pause, may_be_of_his_matter
from bot.language.exactly import gists
from bot.language.exactly.gists import has_gist
from bot.language.intents import WRITES, Intent, Reading, Sure, Understanding
from bot.language.marking import mood
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.text.normalise import clean
from bot.store.work import Work

MOST, MOST_CLAUSES = 2, 8


def things(message: Message, alone: Understanding, work: Work) -> list[Reading]:
    """Questions about them; none where he may want something done, and has been offered that."""
    said = _said(message)
    offered = [one for choice in alone.asked.choices for one in choice.readings] if alone.asked else []
    offered += [one for one in alone.readings if one.intent is Intent.LEAVE and "from" in one.slots]
    may_want = not (said.asks or said.says(Cue.ONLY_TO_SEE) or said.says(Cue.WHY_AWAY)) and any(
        one.intent in WRITES for one in offered
    )
    if message.address.chat or message.tap is not None or may_want:
        return []
    return _of_leave(message, said, work) or _of_problems(message, said, work)


def by_a_clause(message: Message) -> tuple[Reading, ...]:
    """十一支部还差啥，我打电话跟他说: where the whole finds no answer, the last clause that plainly asks for one."""
    clauses = CLAUSE.findall(clean(message.text))
    if not 2 <= len(clauses) <= MOST_CLAUSES or message.tap is not None or not _said(message).asks:
        return ()
    asking = [one for one in clauses[:-1] if mood.asks(one)]
    for words in (clauses[-1], *(asking if len(asking) == 1 and not mood.asks(clauses[-1]) else ())):
        read = message.reader.closely(words, message.sender, message.at)
        if read.asked is None and read.sure is Sure.QUITE and has_gist(read) and only_asks(read):
            return tuple(one for at, one in enumerate(read.readings) if one not in read.readings[:at])
    return ()


A_LITTLE = -0.5
"""So much must speak for a gist where the other answer would be that nothing is known."""


def by_its_gist(message: Message, reply: Reply) -> tuple[Reading, ...]:
    """产假期间的学习怎么算: no rule has these words, and what is known of the matter is better than nothing."""
    if not replies.does_not_know(reply.text) or message.tap is not None or len(message.text) > gists.LONGEST:
        return ()
    found = gists.rather_than_nothing(_said(message), A_LITTLE)
    return (found,) if found is not None else ()


ONLY_THIS = "这句我没有把握，先说说您眼下的情况："


def own_matter(message: Message, reply: Reply, work: Work) -> str:
    """All that follows from what a member has on his mind, in the place of an answer that is in doubt [decision 66]."""
    in_doubt = (
        replies.is_at_a_loss(reply.text) or replies.is_hedged(reply.text) or replies.only_repeats(reply.text)
    )
    is_typed = message.tap is None and not message.address.chat
    if (
        not in_doubt
        or not is_typed
        or message.sender.offices
        or not may_be_of_his_matter(clean(message.text))
    ):
        return ""
    if replies.is_of_something_named(reply.text):
        return ""
    if replies.proposes(reply.text) or (reply.card is not None and has_a_pause(clean(message.text))):
        return ""  # he has told of something new, too
    said = _said(message)
    it = on_his_mind(message, said, work) if all(one.offices for one in said.known()) else None
    if it is None or (replies.only_repeats(reply.text) and message.says(Cue.WHETHER_IT_IS_IN)):
        return ""
    return all_of_it(it) if it.served or not message.says(Cue.VOLUNTEERING) else ""


def lead(message: Message) -> str:
    return "" if _asks(_said(message)) else "这句话没有登记。现在的情况是："


def _of_leave(message: Message, said: Said, work: Work) -> list[Reading]:
    if said.says(Cue.WHO_ELSE_GRANTS) and own_leave.waits(message, work):
        return [Reading(Intent.QUERY_OWN, {"what": "leave"})]
    waiting = leave_requests.waiting(work, message.sender, message.today)
    names = [one.person.name for one in waiting if message.particulars.names(one.person.name)]
    is_of_it = names and (said.says(Cue.WHY_AWAY) or said.says(Cue.LEAVE) or said.says(Cue.LEFT_OPEN))
    return [Reading(Intent.QUERY_MISSING, {"duty": "leave", "waiting": names})] if is_of_it else []


def _of_problems(message: Message, said: Said, work: Work) -> list[Reading]:
    cases = problem_named.named(message, said, work)
    of_a_session = said.says(Cue.LEAVE) or said.says(Cue.OF_HIS_STUDY)
    if of_a_session and not said.says(ProblemCue.OF_PROBLEMS):
        return []
    if not (said.says(ProblemCue.OF_PROBLEMS) or _may_be_called_so(message, said, cases)):
        cases = []
    if not cases and said.says(Cue.OVERDUE) and message.sender.roles:
        return [Reading(Intent.QUERY_ITEMS, {"state": "overdue"})]
    if not cases and said.says(ProblemCue.EXTENSION) and not said.says(Cue.IS_IT_POSSIBLE):
        branch = said.branch_name(default=False)
        asked = [one for one in problem_named.open_ones(message, work) if one.request is not None]
        cases = [one for one in asked if one.item.branch == branch] or asked
        if len(cases) > MOST:
            return [Reading(Intent.QUERY_ITEMS, {"state": "extension"})]
    if len(cases) > MOST:
        return []
    return [problem_named.how_it_stands(one) for one in cases]


def _may_be_called_so(message: Message, said: Said, cases: Sequence[Case]) -> bool:
    """One of its words does for who has to do with problems, unless he speaks of people."""
    deals_with_them = message.sender.offices or message.sender.roles
    return bool(problem_named.by_number(said, cases) or (deals_with_them and not said.known()))


def _asks(said: Said) -> bool:
    return said.puts_a_question or (said.says(Cue.WANTS_TO_KNOW) and not said.says(Cue.DICTATED))


def _said(message: Message) -> Said:
    return message.reader.whole(message.text, message.sender, message.at)
