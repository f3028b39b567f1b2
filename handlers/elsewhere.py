"""What people often want and the bot does not do: it says so, and names who does."""

from bot import wording
from bot.affairs import registers
from bot.chat import Reply
from bot.conversation import quoting, whom
from bot.conversation.missed import keep_as_missed
from bot.conversation.router import Message, Router
from bot.conversation.slots import months_asked
from bot.documents.forms import FORMS
from bot.domain import permissions
from bot.domain.dues_rates import percent_of
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.QUERY_OWN, title="我的党费交了没有", reads=True, about="own_dues", in_group=wording.IN_PRIVATE
)
def own_dues(message: Message, work: Work) -> Reply:
    """Only whether the branch's are complete is kept [privacy 3]."""
    months = [min(one, message.today.replace(day=1)) for one in months_asked(message)]
    lacking = [one for one in months if not registers.dues_complete(work, message.sender.branch, one)]
    when = wording.listed(f"{one.month}月" for one in lacking or months)
    if len(months) > 2 and lacking in ([], months):
        when = f"{months[0].month}月至{months[-1].month}月"
    if not lacking:
        return Reply(f"支部{when}党费已登记收齐，没有人欠交。")
    others = "其余月份都已收齐。" * (len(lacking) < len(months))
    return Reply(f"支部{when}党费还没有登记收齐。{others}每个人交没交我这里不记，请问{_keeper(message)}。")


@routes.on(Intent.HELP, title="党费怎么交", reads=True, about="paying", in_group=wording.IN_PRIVATE)
def paying(message: Message, work: Work) -> Reply:
    if message.says(DeedCue.A_SUM_OF_MONEY) and (message.sender.offices or message.sender.roles):
        return Reply(wording.NO_SUMS_OF_DUES)
    sentence = f"党费不在我这里交。交多少、怎么交，请问{_keeper(message)}。"
    if message.says(Cue.HOW_TO_PAY) and not message.says(DeedCue.HOW_DUES_ARE_RECKONED):
        return Reply(f"党费不在我这里交，请问{_keeper(message)}怎么交。要带话可以说“转告某某：……”。")
    answer = _with_the_rule(message, work, sentence)
    tells_how_much = any(word in answer.text for word in ("基数", "比例", "%", "百分之", "元"))
    if tells_how_much or not message.says(DeedCue.HOW_DUES_ARE_RECKONED):
        return answer
    return Reply(f"{_rates(message)}\n您的基数和金额我这里不记，请问{_keeper(message)}。党费不在我这里交。")


@routes.on(Intent.HELP, title="组织关系和名册", reads=True, about="transfer", in_group=wording.IN_PRIVATE)
def transfer(message: Message, work: Work) -> Reply:
    if message.says(Cue.TELEPHONE):
        return Reply("电话号码我这里不存，换了不用告诉我。")
    if permissions.may_take_over(message.sender):
        return Reply(f"名册不在聊天里改。请改好党员名册，到这里导入：{message.house.address}/board/import")
    return _with_the_rule(message, work, f"转组织关系、改名册我办不了，请找{whom.office(message)}。")


@routes.on(Intent.HELP, title="心得交给谁", reads=True, about="hand_in", in_group=wording.IN_PRIVATE)
def hand_in(message: Message, work: Work) -> Reply:
    del work
    return Reply(f"心得、笔记、思想汇报我这里不收。交给谁，请问{_keeper(message)}。")


@routes.on(Intent.HELP, title="电话和办公室", reads=True, about="contact")
def contact(message: Message, work: Work) -> Reply:
    del work
    who = wording.listed(message.slots.get("names", ()))
    return Reply(f"我这里没有电话号码，{f'{who}同志' if who else '按姓名'}在通讯录里能找到。")


@routes.on(Intent.HELP, title="要不要传照片", reads=True, about="photos")
def photos(message: Message, work: Work) -> Reply:
    del message, work
    return Reply("登记会议和学习不用传照片。整改的照片、文件可以直接发在这里，验收的同志看得到。")


@routes.on(Intent.HELP, title="写稿", reads=True, about="drafting")
def drafting(message: Message, work: Work) -> Reply:
    del work
    exports = permissions.may_export(message.sender, message.sender.branch, message.today)
    papers = "；会议记录、述职报告可以按登记的内容生成，如“把述职报告导出来”" if exports else ""
    return Reply(f"稿子我不会写，也没有范文。要用数字可以说“我的记录”“今年开了哪些会”{papers}。")


@routes.on(Intent.HELP, title="代签", reads=True, about="by_proxy", in_group="不能代签，请本人说“签到”。")
def by_proxy(message: Message, work: Work) -> Reply:
    del work
    if message.sender.offices_on(message.today):
        return Reply("人确实到了的，您可以统一登记：说出名字，再加一句“到了，给他签上”。没到的不能签。")
    who = whom.secretary(message) or "书记"
    return Reply(f"不能代签。人到了没带手机的，请{who}或组长登记，也可以事后自己说一声；来不了的请说“请假”。")


@routes.on(Intent.HELP, title="捎话", reads=True, about="relay")
def relay(message: Message, work: Work) -> Reply:
    del message, work
    return Reply("这句话还没有转告。请连名字一起说，如“转告书记：我明天要早走半小时”，确认后原样发出。")


@routes.on(Intent.HELP, title="党费交了", reads=True, about="paid", in_group="每个人的党费不用在这里登记。")
def paid(message: Message, work: Work) -> Reply:
    del work
    if message.says(Cue.WHETHER_PAID):
        return Reply(f"每个人交没交我这里不记，请问{_keeper(message)}。")
    if permissions.may_keep_books(message.sender, message.sender.branch, message.today):
        return Reply(
            f"知道了。个人的党费不逐笔登记；全支部收齐以后，说一声“{message.today.month}月党费收齐了”就行。"
        )
    untold = "这句话没有转告，要转告请连名字一起说，如“转告书记：……”。" * message.says(Cue.YOU_TELL_HIM)
    return Reply(f"知道了。个人的党费不用在这里登记，{_keeper(message)}收齐以后统一登记。{untold}")


@routes.on(Intent.HELP, title="要不要报名", reads=True, about="will_come")
def will_come(message: Message, work: Work) -> Reply:
    del message, work
    return Reply(
        "好的。在我这里不用报名：会议和学习到了说“签到”，志愿服务做完说一声就行。要是支部在统计人数，请直接告诉组织的同志。"
    )


@routes.on(Intent.QUERY_OWN, title="个人积分", reads=True, about="own_points")
def own_points(message: Message, work: Work) -> Reply:
    del message, work
    return Reply("这里只给支部计分，个人没有积分，也不排名。您自己的到会和学时，可以问“我的记录”。")


@routes.on(Intent.HELP, title="能导出什么", reads=True, about="forms")
def forms(message: Message, work: Work) -> Reply:
    del work
    titles = wording.listed(form.title for form in FORMS.values())
    may = permissions.may_export(message.sender, message.sender.branch, message.today)
    return Reply(
        f"可以导出的有：{titles}。"
        + ("说名字就行，如“导出签到表”。" if may else "要由书记、副书记或机关党委来导。")
    )


@routes.on(Intent.HELP, title="这里没有的事", about="beyond")
def beyond(message: Message, work: Work) -> Reply:
    """Where the handbook speaks of it, that is the answer."""
    if message.says(DeedCue.A_SUM_OF_MONEY) and message.says(DeedCue.OF_DUES):
        return Reply(wording.NO_SUMS_OF_DUES)
    quoted = quoting.if_asked(message, work)
    if quoted is not None:
        return quoted
    keep_as_missed(message, work)
    return Reply(
        f"这件事我这里查不到，也办不了，可以问{whom.to_ask(message)}。",
        aside="这件事我查不到，联系人已私信给您。",
    )


def _rates(message: Message) -> str:
    """[members 10]"""
    rates = (
        "离退休的按每月离退休费或养老金算：5000元及以下交0.5%，5000元以上交1%"
        if message.says(DeedCue.RETIRED)
        else "在职的按每月税后工资里相对固定的部分算：3000元及以下交0.5%，超过3000元到5000元交1%，超过5000元到1万元交1.5%，1万元以上交2%"
    )
    return f"按中组部2008年的党费规定，{rates}。{_what_it_comes_to(message)}"


def _what_it_comes_to(message: Message) -> str:
    """What counts towards the base is for the branch to say."""
    base = message.particulars.monthly_pay
    if base is None:
        return ""
    percent = percent_of(base, is_retired=message.says(DeedCue.RETIRED))
    return f"基数要是{base}元，按{wording.number(percent)}%，每月{wording.number(base * percent / 100)}元。"


def _keeper(message: Message) -> str:
    keeper = registers.dues_keeper(message.roster, message.sender.branch, message.today)
    return whom.to_ask(message) if keeper is None or keeper == message.sender else wording.comrade(keeper)


def _with_the_rule(message: Message, work: Work, sentence: str) -> Reply:
    """Who asks for a person is told one."""
    quoted = None if message.says(Cue.WHO) else quoting.quoted(message, work)
    return quoted or Reply(sentence)
