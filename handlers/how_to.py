"""共建活动怎么录: who does it, and a sentence to say. A test says every one of them [decision 176]."""

from collections.abc import Mapping

from bot.chat import Reply
from bot.conversation.router import Message, Router
from bot.domain.activity import Event
from bot.language.intents import Intent
from bot.language.rulebook.deeds import Sayable
from bot.language.rulebook.question import HOW_TO
from bot.store.work import Work

routes = Router()

HOW: Mapping[Sayable, str] = {
    Sayable.GRANT_MORE_TIME: "延期由专职副书记批，说“同意2号延期”或“不同意2号延期”就行。",
    Sayable.MORE_TIME: "书记或副书记说出编号、延多久和原因，如“2号申请延期一周，经办人出差”。批准前期限不变。",
    Sayable.SIGN_FOR: "书记或副书记说“签收”就行，只签一条的说“1号已签收”。签收只表示收到了，不等于认可。",
    Sayable.SEND_BACK: "验收的同志说出编号和要补什么，如“2号退回，要补签到表”。",
    Sayable.VERIFY: "支部改好后说“2号整改完成了”；验收的同志说“2号验收通过”，就销号了。",
    Sayable.MEASURES: "书记或副书记说一句就行，如“1号整改措施：补齐记录，责任人李娜”。",
    Sayable.HAND_IN: "说出编号和改的情况就行，如“2号整改完成了，记录已补”，我转去验收。没改完可以先说“2号整改进展：……”。照片、文件直接发在这里。",
    Sayable.DRAW: "抽查由专职副书记发起，说“抽三个支部下周查”就行。",
    Sayable.INSPECT: "检查由机关党委启动，说“启动四季度检查”就行。",
    Sayable.GRANT_LEAVE: "批假的同志说“批准张明请假”或“不同意张明请假”就行，结果我通知本人。",
    Sayable.GIVE_BACK: "还没到日子的假，说“撤回请假”就行；到了会场照常签到。",
    Sayable.OBJECT: "书记或副书记说出编号和理由，如“2号有异议，当天有签到表”。",
    Sayable.MUTE: "说出停到什么时候就行，如“今天别再提醒我了”。整改、申报等期限提醒照常。",
    Sayable.REMINDER: "说出时间和事情就行，如“明天下午两点提醒我去学习”。预告过的会，会前我自动通知应到的同志。",
    Sayable.NOTICE: "支委、组长说“通知大家：周五前交学习心得”，机关党委说“通知各支部书记：周五前报总结”。我先给您看，确认后才发。",
    Sayable.CALL_OFF: "说出是哪个会就行，如“取消下周二的支委会”，确认后生效。",
    Sayable.MOVE: "说出哪个会、改成什么就行，如“支委会改到下周三下午三点”，确认后生效。",
    Sayable.PLAN: "说出时间、地点和什么会就行，如“下周三下午三点三楼会议室开支委会”，会前我通知应到的同志。",
    Sayable.LEAVE: "说出哪天和原因就行，如“明天的学习请假，要开庭”，我转给批假的同志。",
    Sayable.SELF_STUDY: "本人说出哪天、学了什么、多久就行，如“昨天自学党章一小时”。自学不计入集中学习的学时。",
    Sayable.MAKE_UP_FOR: "书记、支委或本组组长带上名字说就行，如“张明补学完了”。",
    Sayable.TRAINING: "培训由书记或支委登记，如“李娜昨天参加党务干部培训，8学时”。",
    Sayable.TALK: "说出哪天、和谁就行，如“今天我和张明谈了话”。只记对象和时间，不记内容。",
    Sayable.PAIRING: "书记或支委说一句就行，如“今天开展结对共建，全员参加”。",
    Sayable.SERVICE: "说一句就行，如“昨天去社区做志愿服务，两个小时”；几个人一起的，由书记或支委连名字一起说。",
    Sayable.MICRO_LECTURE: "说出哪天、谁讲的就行，如“昨天李强讲了微党课”。",
    Sayable.PLEDGE: "本人说“承诺书交了”“我的承诺践诺有进展”；评诺由书记或支委说，如“今天全体党员评诺”。只记日期，不记内容。",
    Sayable.DUES: "书记或支委说“11月党费收齐了”就行。只记是否收齐，不记名单和金额。",
    Sayable.TERM: "书记或副书记说一句就行，如“11月20日换届选举完成，任期三年”“副书记从10月2日起空缺”。",
    Sayable.MEETING: "说清哪天、什么会、谁没到就行，如“{report}”。书记、支委、党务干部都能登记，党小组长登记本组的。",
}
REPORTS: Mapping[str, str] = {
    Event.COMMITTEE_MEETING: "今天支委会，李强出差，其他都到",
    Event.BRANCH_ASSEMBLY: "今天党员大会，李强出差，其他都到",
    Event.GROUP_MEETING: "今天第一党小组会，全到",
    Event.PARTY_LECTURE: "今天党课，张华主讲，全到",
    Event.THEME_DAY: "今天主题党日，李强出差，其他都到",
    Event.ORG_LIFE_MEETING: "今天组织生活会，全到，环节都做了",
    Event.MEMBER_APPRAISAL: "今天民主评议，全到，优秀5人，环节都做了",
}


@routes.on(Intent.HELP, title="这件事怎么说", reads=True, about=HOW_TO)
def how_to(message: Message, work: Work) -> Reply:
    del work
    report = REPORTS.get(message.slots.get("event", ""), REPORTS[Event.COMMITTEE_MEETING])
    return Reply(HOW[Sayable[message.slots["deed"]]].format(report=report))
