"""What is said when the rules say no: one sentence for each refusal, with its facts and what can be done."""

from functools import singledispatch

from bot import wording
from bot.domain import refusal as why
from bot.domain import refused_work as work

MATTERS: dict[str, str] = {
    "approve_amend": "锁定记录更正审批",
}
"""Matters that are understood and not opened in a unit, by their code."""


@singledispatch
def sentence(reason: why.Refusal) -> str:
    """The sentence of a refusal. Every subclass has words of its own; a test walks them all."""
    return _PLAIN[type(reason)].format(**vars(reason))


_PLAIN: dict[type[why.Refusal], str] = {
    why.TooLateToChange: "“{what}”登记已超过{days}天并锁定，更改须由书记向专职副书记说明原因，批准后由机关党委办公室改台账导入。",
    why.LoggedForAll: "{session}已经按全支部登记过，小组不用再登，没有改动。本组有谁记错了，直接说就行，如“那次学习孙涛是请假”。",
    why.NothingToRevoke: "24小时内没有您本人登记的记录可以撤销。更早的记录请书记更正。",
    why.ChangedSince: "“{file}”写入的内容，后来有{records}处又登记或更改过，不能整批撤销，一条也没有动。请直接更正有错的记录，或者改好表格再导入一次。",
    why.NotUndoable: "没有可以撤销的导入：已经撤销过，或者超过了24小时。有错的记录请直接更正，或者改好表格再导入一次。",
    why.RecordedSince: "您后来又办了别的事，这一条没有更正，原来的登记还在。请找书记或机关党委办公室更正。",
    why.NotDue: "没有改动：按名册，{names}不是这次会的应到人员。是别的会，请说会名和日期。",
    why.HasLeft: "名册上您已经转出，这里只能查本人的记录。名册有误请找机关党委办公室更正。",
    why.NoLeaveToPassOn: "{whose}这次不用您代请了，没有另外登记。",
    why.NothingPending: "目前没有等待您确认的内容。",
    why.ConfirmationExpired: "“{what}”等待确认已超过24小时，没有登记。{cure}",
    why.ConfirmationLate: "“{what}”隔了一阵才确认，怕弄错，没有办。{cure}",
    work.NotTheNextStep: "目前是“{now}”，不能直接改为“{wanted}”，没有更改。",
    work.AlreadyOpened: "{what}已经启动，不用重复启动。",
    work.DrawStillSealed: "抽查{number}还没有登记检查情况，检查以后才能再抽，没有抽取。查完了的请说“抽查查完了”。",
    work.NoSuchBranch: "名册里没有“{name}”这个支部。",
    work.NoSuchInspection: "没有编号为{number}的检查，见 fivestar inspection list。",
    work.NotInspected: "{what}不查{branch}。",
    work.NoCampaign: "{what}不是专项检查，没有阶段。",
    work.OverAlready: "{what}时间为{when}，已经结束，没有办理。",
    work.EndsBeforeItBegins: "截止日期早于开始日期，没有办理。",
    work.NoInspector: "账号“{account}”不是名册里的检查员。",
    work.InspectsAtHome: "{name}是{branch}的党员，不能检查本支部。",
    work.InspectorsNeeded: "每个支部需要{needed}名检查员。",
    work.NothingWritten: "还没有写内容，请写清楚再提交。",
    work.FilledWrong: "“{field}”没有填对，请写成{example}这样。",
    work.SecretMatter: "内容像是涉密或内部文件，没有保存。请不要在这里填写或上传。",
    work.TooLarge: "“{name}”超过{most} MB，没有保存。请压缩图片、拆成几份，或者改发网页链接。",
    work.NothingToAttach: "没有收到文件，也没有看到网页链接。请选一个文件，或粘贴以 http 开头的链接。",
    work.NoSuchDraw: "没有编号为“{number}”的抽查，见 fivestar draw list。",
    work.NoMinutes: "请写明机关党委会议纪要文号。",
    work.NotWaived: "{branch}没有这项豁免，请刷新后再看。",
    work.NothingObjected: "这个支部没有待复核的异议。",
    work.NotCommenting: "{year}年度评定标准现在不在征求意见。",
    work.NoSuchStandard: "没有登记过“{name}”，登记草案用 fivestar standard add。",
    work.NothingToAmend: "{year}年度没有施行中的 {standard}，请按草案办理。",
}
"""Sentences that say the facts as they are; the others are functions below."""


@sentence.register
def _(_reason: why.NotOnRoster) -> str:
    return (
        "您好，这里是机关党委的组织生活助手。名册里还没有您的账号，暂时不能登记和查询。"
        "请联系所在党支部书记或机关党委办公室，把您的账号加入党员名册后再试。"
    )


@sentence.register
def _(reason: why.NotAllowed) -> str:
    return f"这件事由{reason.who}办理{'' if reason.who.endswith('同志') else '，您可以请他们登记或查询'}。"


@sentence.register
def _(reason: why.AlreadyCheckedIn) -> str:
    when = f"已于{wording.clock_time(reason.at)}" if reason.at else "已经"
    return f"您{when}签到“{reason.what}”，无需重复签到。"


@sentence.register
def _(reason: why.NothingToCheckIn) -> str:
    return f"{wording.day_of_week(reason.today)}本支部没有安排活动。您参加的是哪项？可以说“签到 党课”“签到 主题党日”。"


@sentence.register
def _(reason: why.NothingToSign) -> str:
    return (
        f"{wording.day_of_week(reason.on)}没有等着签到的{reason.what}，所以没有签到码。"
        "先预告会议，比如“今天下午3点开支委会”，就有了。"
    )


@sentence.register
def _(reason: why.NotOpenHere) -> str:
    matter = MATTERS.get(reason.matter, "这件事")
    return f"{matter}在本单位尚未启用，您说的内容没有登记，请暂按原办法办理。"


@sentence.register
def _(_reason: why.OneBranchOnly) -> str:
    return "这个要一个支部一个支部地算，请说是哪个支部；看全部可以说“各支部得分排一下”。"


@sentence.register
def _(_reason: why.NoLeaveWaits) -> str:
    return "没有找到等您批准的这条请假，可能已经批过或撤回了。"


@sentence.register
def _(reason: why.NotFound) -> str:
    which = "哪个支部" if reason.what.endswith("支部") else "哪项活动、哪一天，例如“11月20日周五学习”"
    return f"没有找到{reason.what}。请说明是{which}。"


@sentence.register
def _(reason: why.LeaveKnown) -> str:
    return f"{reason.what}已经{'批准' if reason.granted else '提过，正在等批准'}，不用再提。"


@sentence.register
def _(reason: why.NoSession) -> str:
    when = wording.days(reason.first, reason.last)
    return f"{reason.branch}{when}没有会议或学习的登记，没有签到表可以导出。"


@sentence.register
def _(reason: why.NothingHeld) -> str:
    return f"{reason.branch}{reason.time}没有已登记的会议，没有会议记录可以整理。"


@sentence.register
def _(reason: why.FaultyTemplate) -> str:
    return f"本单位的模板“{reason.file}”{reason.problem}。请管理员改好模板，或移走它改用自带的。"


@sentence.register
def _(reason: why.NothingThatDay) -> str:
    free = f"{wording.day_of_week(reason.on)}支部没有安排，不用请假。"
    return free + wording.instead_of_that_day(reason.leave_stands, reason.next_study)


@sentence.register
def _(reason: why.NotFoundedYet) -> str:
    return f"{reason.branch}于{wording.full_day(reason.founded_on)}成立，在那以前没有得分。"


@sentence.register
def _(reason: why.NumbersDoNotFit) -> str:
    said = [
        f"{label}{value}"
        for label, value in (("应到", reason.due), ("实到", reason.present), ("请假和缺席", reason.away))
        if value is not None
    ]
    return f"{'，'.join(said)}，对不上。{reason.problem}"


@sentence.register
def _(reason: why.LoggedAbsent) -> str:
    return f"{reason.session}登记的是您{reason.marked}，没有改动。您参加了的，请登记的同志更正；没参加的，补学以后告诉我。"


@sentence.register
def _(reason: why.TooEarly) -> str:
    return f"{reason.session}还没有开始，没有登记。开过以后再说一声就行。"


@sentence.register
def _(reason: why.NotYetHeld) -> str:
    return (
        f"{wording.day_of_week(reason.day)}还没有到，是预告这次会议，还是日期说错了？"
        f"预告请说“{wording.day(reason.day)}开{reason.what}”。"
    )


# ---------------------------------------------------------------------- registers


@sentence.register
def _(reason: why.DayAhead) -> str:
    return f"{wording.day(reason.on)}还没有到，请办完以后再登记。"


@sentence.register
def _(reason: why.MonthAhead) -> str:
    return f"{reason.month.month}月还没有到，请到时再登记。"


@sentence.register
def _(_reason: why.TermUnknown) -> str:
    return "没有登记本届的起始日期，请先说“某月某日换届选举完成，任期三年”。"


@sentence.register
def _(_reason: why.NoPostNamed) -> str:
    return "没有听出是哪个职务，请写明“副书记”“组织委员”等。"


@sentence.register
def _(reason: why.NotVacant) -> str:
    return f"没有登记过{reason.posts}空缺，不用登记补选。"


@sentence.register
def _(reason: why.NotGraded) -> str:
    how = "由“八有”检查表逐项登记" if reason.source == "room" else "由登记的记录自动计算"
    ballots = "测评按票数登记，如“张华述职测评，机关党委好4、较好6”。" * ("述职" in reason.indicator)
    return f"{reason.indicator}{how}，不用评分。{ballots}"


@sentence.register
def _(reason: why.ScoreTooHigh) -> str:
    return f"{reason.part}最高{reason.most}，没有登记，请核对后再说一遍。"


@sentence.register
def _(reason: why.ScoreBetweenSteps) -> str:
    return f"{reason.part}按{reason.step}一档评分，没有登记，请核对后再说一遍。"


# ---------------------------------------------------------------------- rectification

_STANDS_AT = {
    "issued": "还没有签收",
    "acknowledged": "正在整改",
    "in_progress": "正在整改",
    "extension_pending": "延期申请还在等批准",
    "submitted": "已经提交，正在等验收",
    "closed": "已经销号",
    "cancelled": "已经作废",
    "objected": "已经提出过异议，正在复核",
}
_CANNOT = {
    "acknowledge": "不用再签收",
    "plan": "现在不能再改整改安排",
    "report": "不用再补充情况",
    "submit": "不用再提交",
    "return": "还没有提交整改，不能退回",
    "ask_extension": "不能再申请延期",
    "grant_extension": "没有等待批准的延期申请",
    "refuse_extension": "没有等待批准的延期申请",
    "close": "还没有提交整改，不能验收",
    "reopen": "还没有销号，不用回头看",
    "cancel": "不能作废",
    "object": "不能再提出异议",
    "reject_objection": "没有等待复核的异议",
    "regrade": "不能再更正程度",
    "take_back": "不能撤销",
}


@sentence.register
def _(reason: work.NoSuchItem) -> str:
    return f"没有找到{reason.what}。可以先问“整改还有哪几条没弄完”，再说编号。"


@sentence.register
def _(reason: work.ReasonMissing) -> str:
    return f"请说明{wording.item_number(reason.number)}的理由，没有登记。"


@sentence.register
def _(reason: work.WrongStage) -> str:
    stands, cannot = _STANDS_AT.get(reason.stage, ""), _CANNOT.get(reason.action, "不能这样办理")
    if reason.stage in ("submitted", "closed", "cancelled") or reason.action not in ("close", "return"):
        cannot = cannot.replace("还没有提交整改，", "")
    return (
        f"{wording.item_number(reason.number)}{stands}，{cannot}。"
        if stands
        else f"{wording.item_number(reason.number)}{cannot}。"
    )


@sentence.register
def _(reason: work.ExtensionRefused) -> str:
    number = wording.item_number(reason.number)
    return {
        "again": f"{number}已经延期过{reason.limit}次，不能再申请，请按期完成。",
        "late": f"{number}已于{wording.day(reason.day)}到期，延期须在到期前申请。请尽快提交整改情况并说明原因。",
        "earlier": f"{number}现在的期限是{wording.day(reason.day)}，延期要晚于这一天。",
        "long": f"延期最多{reason.limit}天，{number}最晚可以延到{wording.day_of_week(reason.day)}。请换一个日期再申请。",
    }.get(reason.problem, f"{number}不能延期。")


@sentence.register
def _(reason: work.VerifiedByOthers) -> str:
    number = wording.item_number(reason.number)
    if not reason.who:
        return f"{number}要由其他支部的检查员验收，名册里还没有检查员。请机关党委在党员名册的“角色”列补上。"
    return f"{number}由{reason.who}同志验收，您可以请他办理。"


@sentence.register
def _(reason: work.ObjectionTooLate) -> str:
    return f"{wording.item_number(reason.number)}的异议应于{wording.day(reason.last)}前提出，现已超过时限。如有新的情况请与机关党委办公室联系。"


@sentence.register
def _(reason: work.ReopeningTooLate) -> str:
    return (
        f"{wording.item_number(reason.number)}销号已超过{reason.days}天，不能重新整改，请作为新的问题登记。"
    )


# ---------------------------------------------------------------------- inspections


@sentence.register
def _(reason: work.TooFewInspectors) -> str:
    found = f"只有{reason.found}名" if reason.found else "没有"
    return (
        f"检查{reason.branch}需要{reason.needed}名其他支部的检查员，名册里{found}，不能安排。"
        "请先在党员名册的“角色”列补充检查员。查到的问题现在就可以登记，例如“三支部9月党小组会没记录，10天整改”。"
    )


@sentence.register
def _(reason: work.VisitedAlready) -> str:
    return f"抽查{reason.number}已于{wording.full_day(reason.on)}登记检查。"


# ---------------------------------------------------------------------- a year's result


@sentence.register
def _(reason: work.ApplicationOutOfTime) -> str:
    first, last, example = (
        wording.day(reason.first),
        wording.day(reason.last),
        f"我们申报{reason.star}，因书记住院迟交",
    )
    return {
        "early": f"今年申报时间{first}至{last}，还没有开始。",
        "unexplained": f"申报已于{first}截止，{last}前可说明原因补报，例如“{example}”。",
    }.get(reason.why, f"申报已于{first}截止，请向机关党委办公室说明情况。")


@sentence.register
def _(reason: work.NotPublishable) -> str:
    names = wording.listed(reason.branches)
    until = wording.full_day(reason.until) if reason.until is not None else ""
    return {
        "incomplete": f"尚有待评或未到期：{names}。请补齐后再公示，或经机关党委同意按已得的分评定。",
        "not_tied": f"{names}不在同分待决定之列，名次由标准决定。",
        "over_quota": f"选定的支部超过名额：{names}。",
        "quota_tie": f"{names}同分超出名额，请写明机关党委决定列入的支部。",
        "published": "评定结果已经公布，不再改变。",
        "no_notice": "还没有公示。",
        "notice_is_up": f"公示期到{until}，期满后才能公布。",
        "objections": f"{names}的异议还在复核，不能公布。",
        "upheld": f"{names}的异议已成立，请改正记录后重新公示。",
        "facts_changed": "公示以后记录有改动，请核对后重新公示。",
    }.get(reason.why, "评定结果现在不能公示或公布。")


@sentence.register
def _(reason: work.NoticeIsOver) -> str:
    return f"公示已于{wording.full_day(reason.last)}结束。"


# ---------------------------------------------------------------------- files

_NOT_READ = {
    "damaged": ("打不开，可能已损坏或设了密码", "请去掉密码，另存一份再传"),
    "empty": ("里没有文字", "请核对是不是选错了文件"),
    "pictures": ("是扫描的图片，搜不到里面的字", "请上传 Word 原文，或能选中文字的 PDF"),
    "old": ("是旧版格式", "请在 Word 或 WPS 里另存为 .docx 再传"),
    "kind": ("不是能读的格式", "请上传 .docx、.txt，或有文字的 .pdf"),
    "another": ("的内容和后缀对不上，或不是常用格式", "可以传 Word、PPT、Excel、PDF、图片、录音和视频"),
}


@sentence.register
def _(reason: work.Unreadable) -> str:
    wrong, cure = _NOT_READ.get(reason.why, ("读不出来", "请换一个文件"))
    return f"“{reason.name}”{wrong}，没有保存。{cure}。"


# ---------------------------------------------------------------------- standards


@sentence.register
def _(reason: work.VersionTaken) -> str:
    return f"{reason.name} 已经登记过，{'' if reason.amends else '修改后'}请换一个版本号。"


@sentence.register
def _(reason: work.NotThatStep) -> str:
    until = wording.full_day(reason.until) if reason.until is not None else ""
    return {
        "drafter": "标准草案由机关党委办公室或专职副书记登记。",
        "role": "这一步须由专职副书记（通过、施行也可由机关党委书记）或机关党委办公室办理。",
        "reference": "请用 --reference 写明通过标准的会议或会议纪要文号。",
        "too_early": f"征求意见到{until}止，期满后再提交审议。",
    }.get(reason.why, f"现在是“{reason.state}”，不能做 {reason.step} 这一步。")


@sentence.register
def _(reason: work.WorsensThePast) -> str:
    return f"修订会使{wording.listed(reason.branches)}已经发生的事多扣分，不得追溯，没有施行。"
