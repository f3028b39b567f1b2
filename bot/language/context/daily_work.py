"""撤回起诉; 已到执行现场; 批了，你去盖章: a court's day has our words for things of its own [decision 121]."""

from bot.language.intents import Intent
from bot.language.marking.marks import DAY, EVENT, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_OF_A_CASE = "[案诉判]|裁[定决]|侦查|鉴定|合议|审委会|卷宗|当事人|律师|保全|查封|调解|文书"
_NO_CASE = "(?<![方档预议草])(?<!告)(?<!批评)(?<!研)"
"""方案, 档案, 告诉"""
_A_CASE = f"{_NO_CASE}(?:{_OF_A_CASE})"
_A_PAPER = f"^(?!.*(?:假|开庭|办案|审案)).*(?:{_A_CASE}|证据|书记员|(?i:oa)|盖章|用印|签[过了]字|[签照按][^，。]{{0,3}}发|补材料|报销|稿)"
_NONE_OF_OURS = "(?!.?(?:会议|活动)|[那这][个场次]|支部|党|还是|麻烦)[一-鿿]{1,4}(?<![我要得想能])[一-鿿](?<![我要得想能])"
"""Whatever he names there that has no mark of a meeting: 业务培训, 庭长会."""
_A_STEP = phrase(f"{_A_CASE}|开庭用|我去开庭")
_OF_SOMETHING_ELSE = {
    Intent.APPROVE: phrase(_A_PAPER),
    Intent.REFUSE: phrase(_A_PAPER),
    Intent.VERIFY_ITEM: _A_STEP,
    Intent.RETURN_ITEM: _A_STEP,
    Intent.PLAN_ITEM: phrase(f"{_A_STEP.pattern}|^(?:{DAY}|{PART}|的)*{EVENT}[让由交]"),
    Intent.SUBMIT_ITEM: _A_STEP,
    Intent.LOG_TALK: phrase("^(?!.*(?:谈[了过个]?[心话]|思想|压力)).*(?:判决|[个那这]案子|合议|裁定)"),
    Intent.MAKE_UP: phrase("(?:庭审|直播|业务|法官培训)(?![^，。]*(?:耽误|冲突|没|落下))[^，。]*补"),
    Intent.CHECK_IN: phrase(
        f"^(?!.*(?:签|{EVENT}|会议室|会场|活动室)).*(?:执行现场|机场|[车铁]站|看守所|监狱|调解室|法庭|医院|酒店|到达(?!现场|.楼)[^了，。]{{2}})"
    ),
    Intent.LEAVE: phrase(
        f"^(?!.*{EVENT})(?:.*(?:{DAY}|{PART})的(?:庭|{_NONE_OF_OURS})我?(?:请个?假|参加不了|去不了)"
        f"|(?!.*假).*(?:去不了|不去)(?:食堂|幼儿园|学校|健身|聚餐))|{EVENT}不用?请假"
    ),
}
_WITHDRAWS_A_PAPER = phrase(f"撤[回销]?(?:[起反上申]?诉|[^，。假的吧了 ]{{0,3}}(?:{_A_CASE}|执行))")
_OF_ANOTHER_HOUR = phrase(
    "^(?!.*(?:下午|全天|一天|学习|会))(?:.*(?:上午|早上|晚上)的假|.*半天假?[，。 ]?上午)"
)


def may_be_of_his_work(said: Said, deed: Intent) -> bool:
    """Or of his life: then it is shown before it is written."""
    if deed in (Intent.LEAVE, Intent.REVOKE) and _OF_ANOTHER_HOUR.search(said.words):
        return True
    return deed in _OF_SOMETHING_ELSE and said.has(_OF_SOMETHING_ELSE[deed])


def withdraws_a_paper(words: str) -> bool:
    return _WITHDRAWS_A_PAPER.match(words) is not None
