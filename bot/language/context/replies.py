"""What the bot's own words speak of: whoever answers them refers to that."""

import re
from collections.abc import Sequence

from bot.language.phrase import phrase

_PROBLEM = phrase(r"(\d+)号[“（]")
_LISTED = phrase(r"(\d+)号[“（ ]")
_CODED = phrase(r"编号(20\d\d-[^\s，。）]+)")
_NUMBERED = phrase(r"\d+号|20\d\d-")


def problems_in(shown: str) -> list[str]:
    """Their numbers, once each."""
    return list(dict.fromkeys(_PROBLEM.findall(shown)))


def coded_in(shown: str) -> list[str]:
    """2026-抽-01, as the office's old lists have them."""
    return _CODED.findall(shown)


def numbers_in(shown: str) -> list[str]:
    """The same, also of the lines of a list."""
    return _LISTED.findall(shown)


def has_a_number(label: str) -> bool:
    return _NUMBERED.match(label) is not None


def is_of_lateness(shown: str) -> bool:
    return "路上注意安全" in shown or "晚到按到会计算" in shown


def is_of_leave(shown: str) -> bool:
    return "请假" in shown


def is_of_his_leave(shown: str) -> bool:
    """The receipt of one."""
    return "请假" in shown and "结果会通知本人" in shown


def is_a_verdict_given(shown: str) -> bool:
    """On a leave."""
    return shown.startswith(("已批准：", "未予批准："))


def is_own_reminder(shown: str) -> bool:
    return shown.startswith("提醒已定好")


def lists_own_reminders(shown: str) -> bool:
    return shown.startswith("您定的提醒：")


def is_of_study_owed(shown: str) -> bool:
    return "学习要补" in shown


def ranks(shown: str, year: int) -> bool:
    return shown.startswith((f"{year}年度各支部得分", f"{year}年度排在最后"))


def is_of_year(shown: str, year: int) -> bool:
    """By its heading; that the standard is of that year says nothing."""
    head = shown.removeprefix("不知道是不是您要问的：\n").partition("\n")[0]
    return (
        f"{year}年" in head.replace(f"{year}年度标准", "")
        and f"{year + 1}年" not in head
        and not head.startswith("【")
    )


def tells_of_a_held_one(shown: str) -> bool:
    """In answer to a question."""
    return "实到" in shown and not shown.startswith(("已", "【"))


def has_logged(shown: str) -> bool:
    return shown.startswith("已登记")


def has_planned(shown: str) -> bool:
    return shown.startswith(("已预告", "已改期", "已更改"))


def says_who_logs_a_talk(shown: str) -> bool:
    return shown.startswith("一般由找人谈的一方登记")


def does_not_know(shown: str) -> bool:
    return shown.startswith("这个我不知道")


def takes_note(shown: str) -> bool:
    """Of what was told, and not asked."""
    return shown.startswith(("知道了", "好的"))


def has_recorded_nothing(shown: str) -> bool:
    """Of something that he told."""
    return _RECORDS_NOTHING.match(shown) is not None


_RECORDS_NOTHING = phrase("(?:知道了|好的)[^\n]*(?:没有|不用?(?:在这里)?)(?:登记|报名)|没有登记。|不能代签")


def counted_despite_leave(shown: str) -> list[str]:
    """Of whom the card of a meeting says that they have leave, and are counted as there."""
    found = re.search("([^。\n]+)已批准请假，如没有到会", shown)
    return found[1].strip().split("、") if found else []


def is_no_answer(shown: str) -> bool:
    """Whom it names is somebody to ask, and not who is spoken of."""
    return shown.startswith(("这个我不知道", "这件事", "没有听懂", "没听明白", "没有把握", "您是想"))


_AT_A_LOSS = phrase(
    "(?:不知道是不是您要问的：\n)?(?:这个我不知道|(?:这句)?没有听懂|没听明白|没有把握|您是想|名册里没有找到|谁交了、谁没交|心得、笔记)"
)


_NOTHING_OF_IT = phrase("没有听懂，|“[^”]+”还没有[^，]{1,3}，等您确认")


def has_made_nothing_of_it(shown: str) -> bool:
    """Not even a guess."""
    return _NOTHING_OF_IT.match(shown) is not None


def is_at_a_loss(shown: str) -> bool:
    return _AT_A_LOSS.match(shown) is not None


def tells_something(shown: str) -> bool:
    """Without doubt, and more than that the words have been heard."""
    says_little = (is_at_a_loss, is_no_answer, takes_note, is_about_the_last)
    return bool(shown) and not shown.startswith("不知道") and not any(one(shown) for one in says_little)


def proposes(shown: str) -> bool:
    return "【请确认】" in shown


def proposes_something_new(shown: str) -> bool:
    """And not to replace what is on record."""
    return proposes(shown) and not _IS_ON_RECORD.search(shown)


_IS_ON_RECORD = phrase("已有一条|【请确认】(?:撤|更正|更改请假)")


def answers(shown: str) -> bool:
    """If only with a word of doubt, or by saying that it is not known."""
    return tells_something(shown.removeprefix("不知道是不是您要问的：\n")) or shown.startswith("这个我不知道")


def tells_how_to_undo(shown: str) -> bool:
    return "“撤" in shown


def has_replaced(receipt: str, before_it: str = "") -> bool:
    """At once, or by the card before it."""
    by_a_card = proposes(before_it) and _REPLACES.search(before_it) is not None
    return by_a_card or _HAS_REPLACED.search(receipt) is not None


_REPLACES, _HAS_REPLACED = phrase("确认后代替|更改请假"), phrase("代替了刚才那条|刚才请的[^。]+已撤回")


def is_sure(shown: str) -> bool:
    return tells_something(shown) and not holds_a_doubt(shown)


def holds_a_doubt(shown: str) -> bool:
    """In any of its lines."""
    return _A_DOUBT.search(shown) is not None


_A_DOUBT = phrase("不知道是不是|这个我不知道|没有把握|没有找到")


def is_a_card(shown: str) -> bool:
    return "确认" in shown


_AWAITS_APPROVAL = phrase("请假[^。]*(?:等|已转)[^，。]{2,6}同志批准")


def awaits_approval(shown: str) -> bool:
    return _AWAITS_APPROVAL.search(shown) is not None


_UNTOLD = phrase("没有告诉(.{2,4}?)同志")


def untold(shown: str) -> list[str]:
    """Who was said not to have been told."""
    return _UNTOLD.findall(shown)


_SENTENCE = phrase("[^。\n]+")
_TERM = phrase(r"\d+月\d+日(?:（周.）)?(?:前|到期|截止)")


def terms_in(shown: str) -> str:
    """The sentences that say by when something is to be done."""
    return "\n".join(f"{one.strip()}。" for one in _SENTENCE.findall(shown) if _TERM.search(one))


def needs_no_leave(shown: str) -> bool:
    return "支部没有安排，不用请假" in shown


def lists_problems(shown: str) -> bool:
    return "【问题清单】" in shown or "整改：未销号" in shown


def is_a_roll(shown: str) -> bool:
    """Of a session that the branch has not logged."""
    return "未签到" in shown


_ABOUT_THE_LAST = phrase(
    "刚才|好的。$|好的，没有告诉|不客气|没有听懂|知道了，这句话没有登记|目前没有等待您确认"
)
_REFERS = phrase("可以[找问]|请[找问]|让我转告|没有告诉|“跟书记说一声”")
_SENT = phrase("(?:正在|上班时间再|到时再)(?:转告|通知|提醒)|已转告|已再次提醒")
_PUT_OFF = phrase("(?:上班时间|到时)再(?:转告|通知[0-9]+人：(?![0-9]+月))|好的，通知没有改动")


def is_about_the_last(shown: str) -> bool:
    """It begins no matter of its own."""
    return _ABOUT_THE_LAST.match(shown) is not None


def refers_to_somebody(shown: str) -> bool:
    return _REFERS.search(shown) is not None


def tells_of_a_record(shown: str) -> bool:
    return "已登记：" in shown and "应到" in shown


def is_cut_short(shown: str) -> bool:
    """It may not name all that it is of."""
    return "等" in shown


_KEEPS_TO_THE_RECORD = phrase("^.{0,8}$|撤销|撤回|已经?(?:登记|签到|转|批准)|重复|请过")


def keeps_to_the_record(shown: str) -> bool:
    """A courtesy, or an answer that tells what stands or how to take it back."""
    return is_about_the_last(shown) or _KEEPS_TO_THE_RECORD.search(shown) is not None


def quotes(shown: str, words: str) -> bool:
    return f"“{words}”" in shown


def offers_to_undo(shown: str) -> bool:
    return "“撤销”" in shown


def has_taken_back(shown: str) -> bool:
    return shown.startswith(("已撤销", "已撤回"))


def has_sent(shown: str) -> bool:
    return _SENT.match(shown) is not None


def has_put_off(shown: str) -> bool:
    """Somebody's own words, which go out later."""
    return _PUT_OFF.match(shown) is not None


def is_a_notice(shown: str) -> bool:
    """Said unasked."""
    return shown.startswith("【") and not shown.startswith("【请确认】")


_SOME = phrase(r"\d+[人个项]")


def counts_some(shown: str) -> bool:
    """People, branches or problems; a rule that speaks of making up counts nobody."""
    return _SOME.search(shown) is not None


def what_was_done(receipt: str) -> str:
    """李婧同志，已登记补学：12月11日周五学习。 → 12月11日周五学习"""
    sentence = receipt.partition("。")[0].partition("，已通知")[0]
    head, _, what = sentence.partition("：")
    return "".join(re.findall("[0-9]+月[0-9]+日(?=签到成功)", head)) + what or sentence.replace("已", "")


def branches_listed(shown: str, branches: Sequence[str]) -> list[str]:
    """In the order in which they stand; of 除…以外的全部支部, all others."""
    named = sorted((one for one in branches if one in shown), key=shown.index)
    return [one for one in branches if one not in named] if "全部支部" in shown else named


def names_each_branch(shown: str) -> bool:
    return "大多数支部" not in shown and "全部支部" not in shown


def has_kept_no_file(shown: str) -> bool:
    return shown.startswith("收到，没有保存")


def is_of_something_named(shown: str) -> bool:
    """Where to hand in a paper, or what was on at one day: in doubt or not, it is of nothing else."""
    return _OF_SOMETHING.search(shown) is not None


_OF_SOMETHING = phrase("思想汇报我这里不收|\n[0-9]+月[0-9]+日（周.），本支部的安排：\n[^\n]*主题：")


def is_hedged(shown: str) -> bool:
    return shown.startswith("不知道是不是")


def only_repeats(shown: str) -> bool:
    """What was written last, once more."""
    return shown.startswith(("刚才已登记", "刚才记的是", "刚才的记上了"))


def names_session(text: str, what_and_when: str) -> bool:
    """1月5日党课 is not within 11月5日党课."""
    return re.search(rf"(?<!\d){re.escape(what_and_when)}", text) is not None


_HAS_REMINDED = phrase(r"(?:正在提醒|上班时间再提醒)\d+人")


def has_reminded(shown: str) -> bool:
    return _HAS_REMINDED.search(shown) is not None


_AN_EXAMPLE = phrase("如(?:“[^”]*”)+")


def without_examples(shown: str) -> str:
    """Whoever stands in 如“我和张明谈了话” has not been spoken of."""
    return _AN_EXAMPLE.sub("", shown)


def says_it_is_lacking(shown: str) -> bool:
    return "尚未登记" in shown


def tells_of_a_plan(shown: str) -> bool:
    return shown.startswith(("已预告", "已改期"))


def only_undoes(shown: str) -> bool:
    """Of a record that is revoked, or a card that is turned down."""
    return shown.startswith(("已撤", "已取消，", "好的，没有"))


def suggests_a_report(shown: str) -> bool:
    return "【登记提醒】今日" in shown


def is_of_making_up(shown: str) -> bool:
    return any(one in shown for one in ("要补的", "学习要补", "前补学", "已补学", "补学："))


def tells_of_plans(shown: str) -> bool:
    return any(
        one in shown.partition("\n")[0] for one in ("的安排", "已预告", "已改期", "已更改", "定在", "下一次")
    )


def has_moved(shown: str) -> bool:
    return shown.startswith(("已改期", "已更改"))


_FILE_SENT = phrase("([^，\n]+)，(?:请查收文件|共[0-9]+份，已放进一个压缩包)")


def file_sent(shown: str) -> str:
    """Its branch, time and title."""
    found = _FILE_SENT.search(shown)
    return found[1] if found else ""


def looks_up_a_record(shown: str) -> bool:
    """It answers a question, and is no receipt for one that has just been made or put right."""
    return "已登记：" in shown and "撤销" not in shown
