"""In the sample court: a polite order, a request to see something, and a question in another order of words [decision 194]."""

from benchmarks.plainly import Court, in_a_court
from bot.conversation.in_doubt import NOT_SURE
from bot.store import Work

THE_SAME = (
    ("张明", "像我们这样的老同志一年要求学多少个小时啊", "每年要学多少学时"),
    ("张明", "今年有几次会我没去", "我今年缺勤了几次"),
    ("张明", "假条应该交给谁审核", "我的假谁批"),
    ("张明", "到现在我今年的学时是多少", "我今年的学时是多少"),
    ("张华", "哪些请假还没批", "还有谁的假没批"),
    ("张华", "支部有哪些扣分项", "我们支部哪里扣分了"),
    ("张华", "支部有几个待整改问题", "我们还有哪些问题没整改"),
    ("张华", "整改最晚什么时候交", "整改什么时候到期"),
    ("张华", "到月底还有什么安排", "月底前还有什么安排"),
    ("韦娜", "有支部对问题提异议吗", "有没有异议"),
    ("韦娜", "有没有人申请延长整改期限", "哪些支部申请了延期"),
    ("韦娜", "查一下未签收的问题", "哪些问题还没签收"),
    ("韦娜", "说说现在的督查进展", "哪些支部还没检查"),
    ("韦娜", "查一下分数最少的支部", "哪个支部得分最低"),
    ("韦娜", "看一下被一票否决的支部", "哪些支部一票否决"),
    ("赵明远", "3号问题的具体情况怎么样", "3号问题怎么样了"),
    ("高翔", "下周一下午三点能提醒我写学习心得吗？", "下周一下午三点提醒我写学习心得"),
    ("李娜", "跟支部所有人说一声，明天学习要带笔记本", "通知大家：明天学习要带笔记本"),
    ("许立新", "星级申报须在31号之前完成，把这条发给所有支部", "通知各支部：星级申报须在31号之前完成"),
)
GUESSED = (
    ("张明", "说说谈心谈话的规定", "每年一般不少于1次"),
    ("张明", "帮我确认一下周五学习的地点", "地点还没有登记"),
    ("张华", "列一下各党小组的组长", "第二党小组组长：陈立"),
    ("赵明远", "告诉我本轮督查的截止时间", "12月1日至12月31日"),
)
SHOWN_FIRST = (
    ("许立新", "能帮我批准二支部7号问题的延期吗？", "【请确认】同意延期：支部：第二党支部，问题7号"),
    ("许立新", "十三支部8号问题拖太久了，能帮我拒绝延期申请吗？", "【请确认】不同意延期：支部：第十三党支部"),
    ("赵明远", "看下来4号没问题", "【请确认】验收销号"),
    ("张华", "说一下明天学习带笔记本", "【请确认】通知12月18日周五学习"),
    ("张华", "能把1号问题分给李娜去整改吗？", "【请确认】整改安排：问题1号"),
)
ONLY_ASKED = (
    ("张明", "在家看党章两小时能给我算学时吗"),
    ("张华", "党员大会能线上开吗"),
    ("张华", "能告诉我1号问题怎么提交吗"),
    ("许立新", "如果7号延期，能帮我算算扣几分吗"),
)


def test_it_is_answered_as_if_it_had_been_said_plainly() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        for name, words, plainly in THE_SAME:
            assert court.answers(name, [words]) == court.answers(name, [plainly]), words
        for name, words, fact in GUESSED:
            (answer,) = court.answers(name, [words])
            assert answer.startswith(NOT_SURE), words
            assert fact in answer, words
        for name, words, card in SHOWN_FIRST:
            assert court.answers(name, [words])[0].startswith(card), words
        for name, words in ONLY_ASKED:
            assert "【请确认】" not in court.outcome(name, [words]).text, words

    in_a_court(run)
