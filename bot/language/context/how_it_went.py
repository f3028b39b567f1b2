"""How a message has fared, as its answer tells [decision 115]."""

from datetime import date

from bot.language.context.replies import has_sent, is_at_a_loss, without_examples
from bot.language.phrase import phrase

_LITTLE_OF_IT = phrase(
    "不知道是不是|这句我没有把握|这句话没有登记|知道了|没有看出要改|刚才|“[^”]+”还没有[^，]{1,3}，等您确认|这件事我这里|稿子我不会|可以导出的|请问(?:是|改到)哪一?[天份条个]"
)


def has_made_little_of_it(shown: str) -> bool:
    """It guesses, only takes note, says that nothing has changed, or asks what a clear message would have told."""
    return is_at_a_loss(shown) or _LITTLE_OF_IT.match(shown) is not None


_NO_ANSWER = phrase(
    "不知道是不是|这句我没有把握|这件事我这里|您问的是哪件事|刚才只是回答|好的，没有登记|知道了，|[^，]{2,6}，直接说就行，不用记|这样算不算"
)


def has_no_answer(shown: str) -> bool:
    """To a question: it guesses, or says something that would do for any."""
    return is_at_a_loss(shown) or _NO_ANSWER.match(shown) is not None


_UNDERSTOOD_NOTHING = phrase("这个我不知道|(?:这句我?)?没有(?:听懂|把握)|没听明白|您是想|您问的是哪件事")


def has_understood_nothing(shown: str) -> bool:
    return _UNDERSTOOD_NOTHING.match(shown) is not None


_ASKS_WHICH = phrase("请问(?:批的是哪一件|是原定哪一天)|目前没有等待|刚才的事还没有登记")


def has_lost_the_thread(shown: str) -> bool:
    """It has no answer, or asks what the answers before would have told."""
    return has_no_answer(shown) or _ASKS_WHICH.match(shown) is not None


def quotes_the_handbook(shown: str) -> bool:
    return shown.startswith("《") and "原文" in shown.partition("\n")[0]


def its_head(shown: str) -> str:
    """What an answer is of stands in its first two lines."""
    return "\n".join(without_examples(shown).splitlines()[:2])


_GIVES_WAY = phrase("代替|[已后]撤[销回]|更改|改为|更正为")


def takes_the_place_of_another(shown: str) -> bool:
    return "已由本条代替" in shown


def takes_its_place(shown: str) -> bool:
    """What was written just before gives way, at once or with the yes."""
    return _GIVES_WAY.search(shown) is not None


def needs_no_make_up(shown: str) -> bool:
    """Of the speaker himself."""
    return shown.startswith("您") and "不用补学" in shown.partition("。")[0]


_MISSES_ITS_POINT = phrase("好的。|没有找到|请问(?:要改成什么|和哪几位)|需要登记|您刚才办的是")


def has_missed_its_point(shown: str) -> bool:
    """Of a few words that were said of the deed before them."""
    return _MISSES_ITS_POINT.match(shown) is not None


def has_let_it_go(shown: str) -> bool:
    """The card that waited is cancelled, or has given way to a question."""
    return shown.startswith("已取消") or (takes_the_place_of_another(shown) and not is_a_card(shown))


def names_the_day(shown: str, day: date) -> bool:
    return f"{day.month}月{day.day}日" in shown


def is_a_card(shown: str) -> bool:
    return "【请确认】" in shown


def shows_it_in_vain(shown: str) -> bool:
    """Of a card that is as it was."""
    return shown.startswith(("【请确认】", "没有看出要改"))


def finds_nothing(shown: str) -> bool:
    """Of what is said behind a receipt."""
    return shown.lstrip().startswith(("没有找到", "没有听懂", "这句没有听懂", "这个我不知道"))


def has_come_to_nothing(shown: str) -> bool:
    """Who says 算了 after such an answer gives up what he has tried, and not what he had recorded before."""
    return is_at_a_loss(shown) or finds_nothing(shown) or is_withheld(shown) or shown.startswith("什么也没有")


def only_guesses(shown: str) -> bool:
    return "您是想……？" in shown


def passes_it_over(shown: str) -> bool:
    """It only says that the card waits, or shows it as it was."""
    return shows_it_in_vain(shown) or (shown.startswith("“") and "，等您确认：" in shown)


def rows_of_a_card(shown: str) -> list[str]:
    """A line for each of its matters, then its remarks."""
    return shown.partition("【请确认】")[2].splitlines()


def is_only_a_card(shown: str) -> bool:
    return shown.startswith("【请确认】") and shown.rpartition("\n")[2].startswith("确认请回复")


def studies_and_talks_logged(shown: str) -> int:
    receipt = shown.partition("【请确认】")[0].splitlines()
    return sum(one.startswith("已登记谈心谈话") or ("已登记：" in one and "自学" in one) for one in receipt)


_OF_TALKS = phrase("(?:^|[。\n】])(?:已登记)?谈心谈话：")


def is_of_talks(shown: str) -> bool:
    """Their card, or their receipt."""
    return _OF_TALKS.search(shown) is not None


_LOGGED_FOR_HIM = phrase("同志，(?:[0-9:]{5}签到成功|已登记(?:补学)?：)")
_OF_HIS_OWN_RECORD = phrase(
    "您[^。]{0,18}(?:登记是|请了假|请假或缺席|要补|已于|的记录)|没有给您签到|^不用补|^[0-9月日]{4,6}周五学习(?:请假)?[（：]"
)


def has_logged_it_for(name: str, shown: str) -> bool:
    """A check-in, a study or a make-up."""
    return shown.startswith(name) and _LOGGED_FOR_HIM.match(shown, len(name)) is not None


_NOT_THE_MAKE_UP = phrase("）自学，|^没有找到[^。]{4,12}集中学习")


def has_mistaken_the_making_up(shown: str) -> bool:
    return _NOT_THE_MAKE_UP.search(shown) is not None


_ANOTHER_STEP = phrase("已提交|】提交整改|\n提交整改|转告.{2,4}：内容|延期至.*\n.*延期至(?!.*编号)")


def has_another_step(shown: str) -> bool:
    """Than one request for more time."""
    return len(set(shown.splitlines())) > 1 and _ANOTHER_STEP.search(shown) is not None


def day_without_his_mark(shown: str) -> str:
    day, has_none, _ = shown.partition("没有您的签到")
    return day if has_none and "\n" not in day else ""


def makes_up(shown: str) -> bool:
    return "登记补学" in shown


def lists_only_overdue_ones(shown: str) -> bool:
    lines = [one for one in shown.splitlines() if "到期" in one]
    return shown.startswith("各支部整改") and bool(lines) and all("已逾期" in one for one in lines)


def leaves_it_to_him(shown: str) -> bool:
    return shown.startswith("没有登记") and "请本人说一声" in shown


def is_of_his_own_record(shown: str) -> bool:
    return _OF_HIS_OWN_RECORD.search(shown) is not None


def has_logged_own_study(shown: str) -> bool:
    return "自学" in shown


def has_ruled(shown: str) -> bool:
    return "已验收销号" in shown or "已退回" in shown


def asks_back(shown: str) -> bool:
    return "？" in shown


def has_ended_it(shown: str) -> bool:
    """Though nothing was written."""
    return has_sent(shown) or (shown.startswith(("好的", "已")) and not shown.startswith("好的，请说"))


_A_CHANGED_PLAN = phrase("【请确认】(?:取消|更改|[^：]{2,8}改期)|已(?:改期|更改|取消)：")


def is_of_a_changed_plan(shown: str) -> bool:
    return _A_CHANGED_PLAN.match(shown) is not None


_A_RECEIPT = phrase(
    "[^。]*(?:已登记|已转[^。]*(?:批准|验收)|已批准|已同意|未予批准：|已验收销号|已退回|已提交|签到成功)"
)


def is_a_receipt(shown: str) -> bool:
    """Not the answer that tells of a meeting on record."""
    return _A_RECEIPT.match(shown) is not None and ("应到" not in shown or "有误可回复" in shown)


_A_LEAVE_REFUSED = phrase("未予批准：(.{2,4})同志[^\n、]*")


def whose_leave_is_refused(shown: str) -> str:
    """Empty where it is the receipt of something else, or of several."""
    found = _A_LEAVE_REFUSED.fullmatch(shown)
    return found[1] if found else ""


def puts_it_off(shown: str) -> bool:
    return shown.startswith("好的，先不办")


def tells_points(shown: str) -> bool:
    return "已扣" in its_head(shown)


def puts_it_aside(shown: str) -> bool:
    """It names a problem only to say that it is left open, or to ask which is meant."""
    return "先不决定" in shown or shown.startswith("请问是哪一条")


def was_known_already(shown: str) -> bool:
    """And so nothing was written."""
    return "已经登记过，没有重复记" in shown and "已登记" not in shown and "已撤销" not in shown


def is_withheld(shown: str) -> bool:
    return "只有本人和" in shown or shown.startswith("这件事由")


def has_logged_a_service(shown: str) -> bool:
    return shown.startswith("已登记：") and "日志愿服务" in shown


def leaves_a_matter_open(shown: str) -> bool:
    """Of several, one is to be said again by itself."""
    return "请接着单独说一遍" in shown


def answers_before_its_card(shown: str) -> bool:
    """The message had another matter, and that has been seen to."""
    return is_a_card(shown) and not shown.startswith(("【请确认】", "还没有办"))


def misses_a_name(shown: str) -> bool:
    return shown.startswith("名册里没有找到")


def begin_alike(one: str, other: str) -> bool:
    """Two receipts are of the same deed."""
    return one.partition("，")[0] == other.partition("，")[0]


def has_logged_a_training(shown: str) -> bool:
    return shown.startswith("已登记培训")


def shows(shown: str, value: str) -> bool:
    """As all of a field's value, or as what it becomes."""
    return any(f"{before}{value}{behind}" in shown for before in ("：", "改为") for behind in "，。")


def finds_nobody_to_remind(shown: str) -> bool:
    return shown.startswith("没有该") and shown.endswith("不用提醒。")


def only_returns_thanks(shown: str) -> bool:
    return shown.startswith(("不客气", "好的。"))


def has_hurried(shown: str) -> bool:
    return shown.startswith(("已再次提醒", "今天已经提醒过"))
