"""What the bot's own words mean, in a sentence or two, with the numbers of the standard in force [decision 71]."""

from collections.abc import Callable, Mapping

from bot import wording
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.router import Message, Router
from bot.domain.case import OBJECTION_WORKING_DAYS
from bot.domain.rectification import SEVERITY_NAMES
from bot.language.exactly.our_words import MEANING, WORDS_MEANT, Word
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(Intent.QUERY_RULE, title="这个词是什么意思", reads=True, about=MEANING)
def meaning(message: Message, work: Work) -> Reply:
    del work
    known = (MEANINGS[Word[name]] for name in message.slots[WORDS_MEANT])
    return Reply("\n".join(one if isinstance(one, str) else one(message) for one in known))


def _severity(message: Message) -> str:
    standard = message.house.standard
    each = "；".join(
        f"{name}的扣{wording.points(standard.daily.deduction[one])}，{standard.rectifying.default_days[one]}天内整改"
        for one, name in SEVERITY_NAMES.items()
    )
    return f"问题的轻重由检查员定：{each}。扣的是当季的日常检查分；另定了期限的按定的算。"


def _final(message: Message) -> str:
    scoring = message.house.standard.scoring
    how = (
        f"年度考评占{wording.number(scoring.weight_annual)}%，日常检查占{wording.number(scoring.weight_daily)}%"
        if scoring.combine == "weighted"
        else "年度考评的得分减去日常检查扣的分"
    )
    return f"“综合得分”是评星用的总分：{how}。"


MEANINGS: Mapping[Word, str | Callable[[Message], str]] = {
    Word.TO_SIGN: "“待签收”是问题已经下达，支部还没有回复收到。签收只表示收到了，不等于认可；不签，期限也照算。",
    Word.UNDER_WAY: "“整改中”是支部已经签收，还没有报整改完成。改好了说“2号整改完成了”，就转去验收。",
    Word.TO_VERIFY: "“待验收”是支部已经报了整改完成，等检查员查看。支部不用再做什么：通过就销号，不通过会退回再改。",
    Word.CLOSED: "“销号”是整改经验收通过，这个问题了结了。“未销号”是还没有了结的，交了整改、等着验收的也在内。",
    Word.OVERDUE: "“逾期”是过了整改期限还没有交整改，要扣分。来不及的，请在到期前申请延期。",
    Word.AT_ONCE: lambda message: (
        f"“立行立改”是马上就能改的问题，{message.house.standard.rectifying.immediate_working_days}个工作日内改完。"
    ),
    Word.SEVERITY: _severity,
    Word.OBJECTION: f"“异议”是支部认为问题查得不对。下达后{OBJECTION_WORKING_DAYS}个工作日内可以提，如“2号有异议，当天有签到表”。",
    Word.DUE: (
        "“应到”是这次该参加的人数：请假的算在内，流动在外和经批准免于参加的不算；支委会只算支委，小组会只算本组。"
        "“实到”是来了的人数，迟到的也算。"
    ),
    Word.EXEMPT: lambda message: (
        "“免于参加”是名册上注明了，这位同志这段时间不要求参加组织生活：不算应到，不去不记缺席。"
        f"情况变了，请找{whom.office(message)}改名册。"
    ),
    Word.MOBILE: lambda message: (
        f"“流动在外”是名册上注明了，这位同志这段时间在外地，不算应到。人回来了，请找{whom.office(message)}改名册。"
    ),
    Word.ABSENT: "“缺席”是该参加而没有到，也没有请假。其实到了或者请过假的，告诉书记更正就行。",
    Word.OBSERVER: "“列席”是不在应到之内、来旁听的同志，如入党积极分子。不算应到、实到，也不表决。",
    Word.MAKE_UP: lambda message: (
        "“补学”是周五学习没去的，自己找时间把那次的内容学了。"
        f"{message.house.standard.study.makeup_within_days}天内补的计入参学率，学完说一声“补学完了”就行。"
    ),
    Word.LOGGED_LATE: lambda message: (
        f"“补登”是会开过{message.house.standard.meetings.late_after_days}天以后才登记的。照样算分，只是检查员看得到这个标记。"
    ),
    Word.PLANNED: "“预告”是会定下了、还没有开。会前我通知应到的同志；开完登记了到会情况，才算分。",
    Word.SENT_LATE: "“迟发”是这条提醒本该早些发出，现在才补发给您，请留意里面的日期。",
    Word.POINTS: "“已得”是已经拿到的分，“已扣”是到现在扣掉的分。“未到期”是期限还没到、按时做就能拿的分，“待评”是等机关党委打的分，这两样都还没有扣。",
    Word.PROVISIONAL: "“过程数据”是按到今天为止的登记算出来的，以后还会变，不是评定结果。结果以机关党委年底公布的为准。",
    Word.FINAL: _final,
    Word.DAILY: lambda message: (
        f"“日常检查分”每季度从{wording.points(message.house.standard.daily.base)}起，查出问题就扣，全年取各季度的平均，计入综合得分。"
    ),
    Word.KEEPS_THE_STAR: "“保星级”后面列的是基本制度里还没做完的事：缺一项，总分再高，星级也要受限。",
    Word.WAIVER: lambda message: (
        f"“豁免”是确有客观原因没做到的，经机关党委会议决定，这一项不扣分。要申请请找{whom.office(message)}。"
    ),
    Word.LAGGARD: "“后进党支部”是到期没有申报星级的支部，要限期整改。",
    Word.NOTICE: lambda message: (
        f"星级定下以前先“公示”{message.house.standard.publishing.notice_working_days}个工作日，"
        f"有意见可以向{message.house.standard.publishing.objection_channel}提，过后正式公布。"
    ),
    Word.LEDGER: "“台账”是支部开会、学习、谈话这些事的记录。在这里登记过的，书记说“导出台账”就有现成的表。",
}
