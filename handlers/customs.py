"""迟到算啥, 三会一课是啥, 能不能合并开: what is asked again and again, answered from the standard in force."""

from bot import wording
from bot.affairs.kinds_of_meeting import WHAT_IT_IS
from bot.chat import Reply
from bot.conversation import quoting, whom
from bot.conversation.completing import JUST
from bot.conversation.router import Message, Router
from bot.conversation.slots import event_of
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, THERE, Event
from bot.domain.case import OBJECTION_WORKING_DAYS
from bot.domain.measures.attendance_rate import AttendanceRate
from bot.domain.measures.friday_study import FridayStudy
from bot.domain.measures.meeting_count import MeetingCount
from bot.domain.measures.rectification import Rectification
from bot.domain.people import Role
from bot.domain.rectification import SEVERITY_NAMES
from bot.domain.standard import Indicator
from bot.language.exactly.at_a_meeting import FROM_AFAR, UP_TO_THE_BRANCH
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.score_cues import ScoreCue
from bot.store.ratings import LATEST_MONTH
from bot.store.work import Work

routes = Router()

THREE_AND_ONE = (Event.BRANCH_ASSEMBLY, Event.COMMITTEE_MEETING, Event.GROUP_MEETING, Event.PARTY_LECTURE)


@routes.on(Intent.QUERY_RULE, title="迟到早退怎么算", reads=True, about="lateness")
def lateness(message: Message, work: Work) -> Reply:
    sentence = "迟到、早退都按到会登记，不扣分，不用请假，也不用补学；到了说“签到”就行。整场来不了的才请假。"
    return quoting.or_else(message, work, sentence, "迟到", "早退")


@routes.on(
    Intent.QUERY_RULE, title="能不能带人", reads=True, about=UP_TO_THE_BRANCH, in_group=wording.IN_PRIVATE
)
def up_to_the_branch(message: Message, work: Work) -> Reply:
    del work
    return Reply(f"标准里没有规定，由支部定，请问{whom.to_ask(message)}。")


@routes.on(
    Intent.QUERY_RULE, title="能不能线上参加", reads=True, about=FROM_AFAR, in_group=wording.IN_PRIVATE
)
def from_afar(message: Message, work: Work) -> Reply:
    sentence = f"视频参加的按到会登记。这一次能不能视频参加由支部定，请问{whom.to_ask(message)}。"
    return quoting.or_else(message, work, sentence, "线上", "视频")


@routes.on(
    Intent.QUERY_RULE, title="请假的规矩", reads=True, in_group=wording.IN_PRIVATE, about="asking_leave"
)
def asking_leave(message: Message, work: Work) -> Reply:
    approver = permissions.leave_approver(message.roster, message.sender, message.today)
    decides = f"您的假由{wording.comrade(approver)}批。" if approver else ""
    if message.says(Cue.LEAVE_OF_AN_OFFICER):
        deputies = wording.listed(
            one.name for one in message.roster.holders(Role.FULL_TIME_DEPUTY, message.today)
        )
        return Reply(
            f"支部书记的假由专职副书记{deputies}批；支委、党小组长的由支部书记批；其他党员的由本组组长批，书记、副书记也能批。"
        )
    others = "替别人请，说上名字就行。" if message.sender.offices else ""
    sentence = (
        f"请假跟我说一声就行，如“明天的学习请假，要开庭”；事后也能补，时间长的说起止日期。{decides}{others}\n"
        "标准没有规定提前多久、一年几次。事由分公务、病假、家事、其他，计分上没有区别。"
    )
    return quoting.or_else(message, work, sentence, "请假")


@routes.on(Intent.QUERY_RULE, title="要不要交假条", reads=True, about="leave_on_paper")
def leave_on_paper(message: Message, work: Work) -> Reply:
    sentence = "组织生活的假跟我说了就会转给批假的同志，这里不用另交假条。工作上的假按单位的规定另请。"
    return quoting.or_else(message, work, sentence, "假条")


@routes.on(Intent.QUERY_RULE, title="怎么签到", reads=True, about="signing_in")
def signing_in(message: Message, work: Work) -> Reply:
    if not message.sender.offices_on(message.today):
        today = work.records.attended(message.sender.account, message.today, message.today)
        if signed := [one for one, mark in today if mark.presence in THERE and not message.address.chat]:
            return Reply(
                f"{wording.what_and_when(signed[-1])}您已记到会。一场只记一次，不用再签，也不用签退。"
            )
        return Reply("到了会场，跟我说一声“签到”就行。忘了的事后也能说，如“上周五的学习我参加了”。")
    return Reply(
        "不用发起。到了的同志各自跟我说“签到”；没带手机的您代签，如“李娜到了，给她签上”。\n"
        "也可以不签，散会后您说一句，如“今天学习李娜请假，其他都到了”。想让大家扫码，请说“签到码”。\n"
        "忘了签的事后也能说，如“上周五的学习我参加了”。"
    )


@routes.on(Intent.QUERY_RULE, title="党课谁来讲", reads=True, about="who_may_lecture")
def who_may_lecture(message: Message, work: Work) -> Reply:
    del work
    counted = next((one for one in message.house.standard.indicators if one.kind == "lecture_count"), None)
    if counted is None:
        return Reply(f"今年的标准没有规定党课由谁讲，可以问{whom.office(message)}。")
    return Reply(
        f"不是每次都要书记讲，别的同志讲的也算一次党课。标准的要求：{wording.punctuated(counted.requirement)}。\n"
        "登记时请说明谁主讲，如“今天上了党课，全到，我讲的”。"
    )


@routes.on(Intent.QUERY_RULE, title="谈心谈话谁来谈", reads=True, about="who_may_talk")
def who_may_talk(message: Message, work: Work) -> Reply:
    del message, work
    return Reply(
        "不必是书记。委员、组长找党员谈，党员之间互相谈，都算，谈的两位各记一次。谈完说一声“我和张明谈了话”就行，只记对象和时间，不记内容。"
    )


@routes.on(Intent.QUERY_RULE, title="三会一课是什么", reads=True, about="three_meetings")
def three_meetings(message: Message, work: Work) -> Reply:
    del work
    counting = [
        one
        for one in message.house.standard.indicators
        if isinstance(one.measure, MeetingCount) and not one.measure.topic_tag
        if set(one.measure.events) <= set(THREE_AND_ONE)
    ]
    head = f"三会一课是{wording.listed(EVENT_NAMES[one] for one in THREE_AND_ONE)}。"
    return Reply("\n".join([head, *map(_required, counting)]))


@routes.on(Intent.QUERY_RULE, title="这是什么会", reads=True, about="what_it_is")
def what_it_is(message: Message, work: Work) -> Reply:
    """In a sentence, and what the standard asks of it."""
    del work
    event, standard = event_of(message), message.house.standard
    if event not in WHAT_IT_IS:
        return Reply(f"这个我不知道，可以问{whom.office(message)}。")
    indicator = standard.indicator(str(message.slots.get("indicator", "")))
    return Reply(
        "\n".join(
            [
                WHAT_IT_IS[event],
                *([f"标准的要求：{wording.punctuated(indicator.requirement)}。"] if indicator else []),
            ]
        )
    )


@routes.on(Intent.QUERY_RULE, title="多久开一次", reads=True, about="frequency")
def frequency(message: Message, work: Work) -> Reply:
    return (how_it_is_earned if "indicator" in message.slots else three_meetings)(message, work)


@routes.on(Intent.QUERY_RULE, title="能不能合并开", reads=True, about="merging")
def merging(message: Message, work: Work) -> Reply:
    del work
    allowed = message.house.standard.meetings.merged
    named = frozenset(Event(code) for code in message.slots.get("events", ()))
    pairs = sorted("和".join(name for one, name in EVENT_NAMES.items() if one in pair) for pair in allowed)
    rule = f"合并开、各算一次的有：{'；'.join(pairs)}。" if pairs else "今年的标准不认可合并召开。"
    verdict = (
        "" if len(named) != 2 else "可以，两项都算。" if named in allowed else "这两项合在一起开，只算一项。"
    )
    if named in allowed:
        return Reply(
            f"{verdict}登记时一起说就行，如“今天{'和'.join(EVENT_NAMES[one] for one in Event if one in named)}合并开，全到”。"
        )
    return Reply(f"{verdict}{rule}\n别的可以同一天先后开，登记时各说各的开始时间。")


@routes.on(Intent.QUERY_RULE, title="预备党员的权利", reads=True, about="probationary_rights")
def probationary_rights(message: Message, work: Work) -> Reply:
    sentence = "预备党员和正式党员一样参加组织生活和学习、交党费，计入应到；但没有表决权、选举权和被选举权。"
    return quoting.or_else(message, work, sentence, "预备党员参加")


@routes.on(Intent.QUERY_RULE, title="到会率怎么算", reads=True, about="counting")
def counting(message: Message, work: Work) -> Reply:
    del work
    standard = message.house.standard
    rates = [one for one in standard.indicators if isinstance(one.measure, AttendanceRate | FridayStudy)]
    head = "学时够了也要参加，每一次都计入到会率。" * message.says(Cue.HAS_ENOUGH_HOURS) + (
        "到会率、参学率都是实到人次除以应到人次。请假的算应到、不算实到；流动在外和经批准免于参加的不算应到。"
        f"{standard.study.makeup_within_days}天内补学的，计入参学率。"
    )
    return Reply(
        "\n".join([head, *(f"{_required(one)}{wording.punctuated(one.deduction)}。" for one in rates)])
    )


@routes.on(Intent.QUERY_RULE, title="最高可得是什么", reads=True, about="attainable")
def attainable(message: Message, work: Work) -> Reply:
    del message, work
    return Reply(
        "“最高可得”是满分减去已经扣定的分：还没到期、还没评分的都按做到了算，所以只是上限。\n"
        "排名里的“最高可达”是把它和日常检查得分合起来的综合分，星级按综合分评。"
    )


@routes.on(Intent.QUERY_RULE, title="这样算不算", reads=True, about="what_counts")
def what_counts(message: Message, work: Work) -> Reply:
    """The standard knows numbers, not forms: nothing is said to count that it does not name."""
    standard, event = message.house.standard, event_of(message)
    if message.says(Cue.WHAT_SELF_STUDY_IS_FOR):
        return Reply(
            "自学记在您自己的学习记录里，以后写总结查得到；不计分，不记也行。缺了周五学习以后自己补的，说“补学完了”，那个计入参学率。"
        )
    if _is_of_self_study(message, work):
        how = "还没记的，说“昨晚自学了一小时”就行。" * message.says(Cue.WHETHER_SELF_STUDY_COUNTS)
        return Reply(f"自学另外记在您的学习记录里，不计入集中学习的学时和到会。{how}")
    indicator = standard.indicator(message.slots.get("indicator", ""))
    required = f"标准里写的是{_required(indicator)}" if indicator and indicator.requirement else ""
    sentence = f"这样算不算，标准里没有细说，请问{whom.to_ask(message)}。{required}"
    if message.says(Cue.VOLUNTEERING):
        sentence += "\n算的话，说一句就能登记，如“上周六社区普法志愿服务2小时”。"
    quoted = quoting.quoted(message, work) if event is None or indicator is None else None
    return quoted if quoted is not None and quoted.card is None else Reply(sentence, aside=wording.IN_PRIVATE)


def _is_of_self_study(message: Message, work: Work) -> bool:
    """自学算学时吗; 这个算学时吗, of the one that he has just logged."""
    if message.says(Cue.WHETHER_SELF_STUDY_COUNTS):
        return True
    own = (
        work.own.last(message.sender.account, message.at - JUST)
        if message.says(Cue.WHETHER_THIS_COUNTS)
        else None
    )
    return own is not None and own.study is not None and own.study.make_up_for is None


@routes.on(Intent.QUERY_RULE, title="承诺、践诺、评诺", reads=True, about="pledging")
def pledging(message: Message, work: Work) -> Reply:
    keeps_books = permissions.may_keep_books(message.sender, message.sender.branch, message.today)
    how = (
        "评完说一句就行，如“今天全体党员评诺”，也可以只说几个人的名字。"
        if keeps_books
        else "您自己的登记，可以问“我的先锋创绩”。"
    )
    sentence = f"{wording.PLEDGING}\n开会评还是逐个评，标准里没有规定，由支部定。书记、支委、党务干部都可以登记。{how}"
    return quoting.or_else(message, work, sentence, "评诺")


@routes.on(Intent.QUERY_RULE, title="整改的步骤", reads=True, about="rectifying")
def rectifying(message: Message, work: Work) -> Reply:
    del work
    rules = message.house.standard.rectifying
    if message.says(ScoreCue.WHAT_IT_COSTS) and (costs := _what_being_late_costs(message)):
        return Reply(costs)
    terms = wording.listed(f"{SEVERITY_NAMES[one]}{days}天" for one, days in rules.default_days.items())
    return Reply(
        f"问题下达后，支部书记在{rules.acknowledge_working_days}个工作日内签收；改好了说“2号整改完成了”，照片直接发在这里。\n"
        "其他支部的检查员或专职副书记验收：通过就自动销号，不通过的退回再改。\n"
        f"没有另定期限的，{terms}。来不及可以申请延期，最多{rules.extension_max_times}次、{rules.extension_max_days}天，由专职副书记批；逾期要扣分。\n"
        f"有不同意见，下达后{OBJECTION_WORKING_DAYS}个工作日内说“2号有异议”和理由。"
    )


def _what_being_late_costs(message: Message) -> str:
    standard = message.house.standard
    closing = next((one for one in standard.indicators if isinstance(one.measure, Rectification)), None)
    if closing is None:
        return ""
    return (
        f"年度考评里的“{closing.name}”：{wording.punctuated(closing.deduction)}。\n"
        f"日常检查分另算：逾期每满一周加扣{wording.points(standard.daily.overdue_extra)}。延期批准以前，期限不变。\n"
        f"{wording.by_the_standard(standard.year)}"
    )


@routes.on(Intent.QUERY_RULE, title="星级什么时候定", reads=True, about="results")
def results(message: Message, work: Work) -> Reply:
    standard, year = message.house.standard, work.ratings.being_rated(message.today)
    year -= message.today.month <= LATEST_MONTH and year == message.today.year  # it has just been published
    state = (
        f"已经公布，可以问“{year}年评定结果”"
        if work.ratings.published(year)
        else f"还没有公布，日期请问{whom.office(message)}"
    )
    follows = "；".join(dict.fromkeys(wording.punctuated(one.label) for one in standard.sanctions))
    return Reply(
        f"{year}年度的星级{state}。\n"
        f"星级按综合得分、申报和名额提出，由机关党委会议决定，公示{standard.publishing.notice_working_days}个工作日后公布；公示期间可以提异议。"
        + (f"\n没有申报或星级低的：{follows}。" if follows else "")
        + f"\n走到哪一步、下一步该谁办：{message.house.address}/board/rating"
        * permissions.may_rank(message.sender)
    )


@routes.on(Intent.QUERY_RULE, title="有哪些指标", reads=True, about="indicators")
def indicators(message: Message, work: Work) -> Reply:
    del work
    standard, named = message.house.standard, message.slots.get("aspect")
    lines = [
        f"{aspect.name}（{wording.points(aspect.points)}）："
        + "；".join(
            f"{wording.short(one.name)}{wording.points(one.points)}"
            for one in standard.indicators
            if one.aspect == aspect.id
        )
        for aspect in standard.aspects
        if named in (None, aspect.id)
    ]
    head = f"{standard.year}年度标准共{len(standard.indicators)}项："
    return Reply("\n".join([head, *lines, f"每一项的要求：{message.house.address}/standard"]))


@routes.on(Intent.QUERY_RULE, title="这一项怎么得分", reads=True, about="indicator")
def how_it_is_earned(message: Message, work: Work) -> Reply:
    del work
    one = next(one for one in message.house.standard.indicators if one.id == message.slots["indicator"])
    return Reply(f"{_required(one)}共{wording.points(one.points)}，{wording.punctuated(one.deduction)}。")


def _required(indicator: Indicator) -> str:
    return f"{wording.short(indicator.name)}：{wording.punctuated(indicator.requirement)}。"
