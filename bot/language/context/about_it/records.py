"""A step of the problem, an entry for the person, a file of the register that was just spoken of."""

import re
from collections.abc import Iterator

from bot.language.context.about_it.in_view import InView, WholeDeed, its_words, names_no_other
from bot.language.intents import Intent
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.fault_words import DEFECT

_STEPS_OF_THE_ORGAN = (Intent.VERIFY_ITEM, Intent.RETURN_ITEM, Intent.APPROVE, Intent.REFUSE)
_DENIES = phrase("[不没别未莫]")
_CLOSES_IT = phrase("销号|销了吧|通过|算过|(?<![^，。 就给])过了?吧|关掉")
_SENDS_IT_BACK = phrase("(?<![不别用])(?:退回|打回|重新?[报做]|再改改)|不通过")
_GIVES_TIME = phrase(f"(?:给|只|延)到({DAY})|({DAY})为限|再给(?:他们)?({LENGTH})")
_REFUSES_TIME, _GRANTS_TIME = phrase("不同意|不批|不能再?延|驳回"), phrase("同意|[批准]了吧?$|批准")
_ASKS_FOR_TIME = phrase(f"(?:宽限|延期?|申请到).{{0,2}}({DAY}|{LENGTH})")
_HANDS_IT_IN = phrase(
    "(?:^|[，。 ])(?:[帮给]我|麻烦|请|那就|可以)*(?:申请验收|送审|提交(?:验收|一?下)?|报验收|报一?下|报上去)[了吧]*(?:$|[，。 ])"
)
_TAKES_IT = phrase("^(?:我来(?:负责|[办弄改])?|我负责|写我的?名字?|[交归]给?我)吧?$")
_HAS_TALKED = phrase("(?:^|[，。 ])[^，。 不没未]*(?:[谈聊唠](?:过|完(?!.*[再告就])|了|的)|补记)")
_ADDS_ONE = phrase("加(?:一?[次下]|上)|漏了|没[算记]|也?[算记登](?:上|一?[下笔])")
_ALL_HAVE_PAID = phrase("(?:大家|全)都?[转交给]我?[了啦]|都[转交]我[了啦]")
_WANTS_A_FILE = phrase(
    "(?:[请你把能]|顺便|麻烦|[帮给发]我|这[个份]|要|表格?|[出整拉做]?个|一[份下]|导[出成]?来?|下载|生成|整理成|电子版|存档|(?i:word|excel)|[，。 吧不嘛])+"
)
_A_FILE = phrase("表|导|下载|电子版|(?i:word|excel)")
_FILES = {
    "党费": "党费收缴登记", "谈心谈话": "谈心谈话登记", "志愿服务": "志愿服务登记", "学时": "学时登记表",
    "整改": "整改台账", "党员": "党员花名册",
}  # fmt: skip
_ITS_TERM = phrase(f"[限让给]他们({DAY}|{LENGTH})之?[前内]?(?:整?改[完好]?|完成|时间)?。?")
_WAS_TOO_LONG = phrase("延期最多[0-9]+天，([0-9]+号)最晚可以延到([0-9月]+日).*再申请")
_THEN_UNTIL = phrase(f"[好行那就改成延到，]*(?:({DAY})|[这那]天)[吧。]*")
_A_BRANCH = phrase("第.{1,3}党支部")
_ONE_MORE = phrase("^(?:还有|另外)(?:一[条个])?[，： ]+")


def whole_deeds(said: Said, view: InView) -> Iterator[WholeDeed]:
    if view.shown.startswith("已下达") and (branch := _A_BRANCH.search(view.shown)):
        yield from _after_a_finding(said, branch[0])
    if (too_long := _WAS_TOO_LONG.match(view.shown)) and (until := _THEN_UNTIL.fullmatch(said.text)):
        day = said.marks.plain(until[1]) if until[1] else too_long[2]
        yield WholeDeed(f"{too_long[1]}申请延期到{day}", (Intent.EXTEND_ITEM,), telling="延期")
    if not names_no_other(said):
        return
    words = its_words(said)
    if _WANTS_A_FILE.fullmatch(words) and _A_FILE.search(words):
        yield from _its_file(said, view)
    elif view.is_a_receipt:
        return
    elif view.of.item and "假" not in words:
        yield from (_of_the_organ if said.speaker.roles else _of_the_branch)(said, view, f"{view.of.item}号")
    elif view.of.topic == "谈心谈话":
        yield from _a_talk(said, view)
    elif (
        view.of.topic == "志愿服务" and said.length() and _ADDS_ONE.search(words) and said.first(NAME) is None
    ):
        who = view.colleague if "我" not in words.replace("帮我", "") else ""
        when, length = (said.marks.plain("".join(re.findall(one, said.text)[:1])) for one in (DAY, LENGTH))
        if when and not re.search("学|培训", words):
            telling = f"参加人：{who or said.speaker.name}"
            yield WholeDeed(f"{who or '我'}{when}参加志愿服务{length}", (Intent.LOG_ACTIVITY,), telling)
    elif view.of.topic == "党费" and _ALL_HAVE_PAID.search(words) and not re.search("[不没差除组]", words):
        yield WholeDeed(f"{view.of.where}{view.of.when}党费收齐了", (Intent.LOG_DUES,))


def _after_a_finding(said: Said, branch: str) -> Iterator[WholeDeed]:
    if term := _ITS_TERM.fullmatch(said.text):
        yield WholeDeed(f"期限改成{said.marks.plain(term[1])}", (Intent.ADD_FINDING,))
    elif (
        names_no_other(said)
        and _ONE_MORE.match(said.words)
        and DEFECT.search(said.words)
        and "我" not in said.words
    ):
        yield WholeDeed(f"记个问题：{branch}{_ONE_MORE.sub('', said.words)}", (Intent.ADD_FINDING,))


def _of_the_organ(said: Said, view: InView, it: str) -> Iterator[WholeDeed]:
    words, sentence = its_words(said), ""
    if "延期" in view.shown.partition("\n")[0] or "延期待批" in view.shown:
        if more := _GIVES_TIME.search(said.text):
            sentence = said.marks.plain(f"同意{it}延期" + (more[3] or f"到{more[1] or more[2]}"))
        elif _REFUSES_TIME.search(words):
            sentence = f"不同意{it}延期，{_REFUSES_TIME.sub('', words).strip('，')}"
        elif _GRANTS_TIME.search(words) and not _DENIES.search(words) and not said.names_a_day():
            sentence = f"同意{it}延期"
    elif _SENDS_IT_BACK.search(words):
        sentence = f"{it}退回，{words}"
    elif _CLOSES_IT.search(words) and not re.search("[不没别未莫再才]", words.replace("没问题", "")):
        sentence = f"{it}验收通过"
    if sentence:
        yield WholeDeed(sentence.rstrip("，"), _STEPS_OF_THE_ORGAN)


def _of_the_branch(said: Said, _view: InView, it: str) -> Iterator[WholeDeed]:
    words = its_words(said)
    if (more := _ASKS_FOR_TIME.search(said.text)) and not re.search("[不别没].{0,3}延", words):
        why = [
            one for one in re.split("[，。 ]", said.text) if one and not re.search(f"宽限|延|{more[1]}", one)
        ]
        until = "到" * bool(re.fullmatch(DAY, more[1])) + more[1]
        yield WholeDeed(said.marks.plain("，".join([f"{it}申请延期{until}", *why])), (Intent.EXTEND_ITEM,))
    elif _TAKES_IT.match(words):
        yield WholeDeed(f"{it}由{said.speaker.name}负责", (Intent.PLAN_ITEM,))
    elif _HANDS_IT_IN.search(words) and not re.search("[不没别未再]|[明后]天|下周", words):
        done = [one for one in re.split("[，。 ]", words) if one and not _HANDS_IT_IN.search(one)]
        yield WholeDeed("，".join([f"{it}整改完成", *done]), (Intent.SUBMIT_ITEM,))


def _a_talk(said: Said, view: InView) -> Iterator[WholeDeed]:
    """With the one whom he names, has asked about, or who alone lacks one."""
    lacks = re.search("的有1人：([^。]+)。", view.shown)
    named = [one.name for one in said.known()]
    is_his = not named or (len(named) == 1 and re.match(f"{NAME}我", said.text))
    whom = named[0] if named else view.colleague or (lacks[1] if lacks else "")
    day = said.glance(Tense.PAST) or (said.today if "刚" in said.words else None)
    if is_his and whom and day and day <= said.today and _HAS_TALKED.search(said.words):
        yield WholeDeed(f"{day.month}月{day.day}日我和{whom}谈心谈话了", (Intent.LOG_TALK,))


def _its_file(said: Said, view: InView) -> Iterator[WholeDeed]:
    of = view.of
    branch = of.where * of.where.endswith("党支部")
    if of.who == "我":
        yield WholeDeed("导出我的记录", (Intent.QUERY_OWN,))
    elif len(view.sessions) == 1 and view.sessions[0].day <= said.today and of.event:
        yield WholeDeed(f"导出{branch}{view.sessions[0]}会议记录", (Intent.EXPORT,), "会议记录")
    elif of.topic in _FILES and not of.who and said.first(PERIOD) is None:
        when = of.when * (not view.is_a_receipt and "年" in of.when)
        yield WholeDeed(f"导出{branch}{when}{_FILES[of.topic]}", (Intent.EXPORT,), branch or of.topic[:2])


_TO_ALL = phrase(
    "发个?通知[，：](?![给让叫催]|提醒|.*(?:(?<!体)会(?!时)|[课组发]|学习(?!笔记|资料)|党日|支委|书记|怎么|[吗？]))([^，。]{4,20})。?|(?:通知|提醒)大家(有事.{0,3}请假)。?"
)


def a_notice(said: Said) -> WholeDeed | None:
    """发个通知，带笔记本: where no meeting is in view that it could go with, it is for the whole branch."""
    found = _TO_ALL.fullmatch(said.words) if said.speaker.offices and not said.speaker.roles else None
    words = found and (found[1] or found[2])
    return WholeDeed(f"通知大家：{words}", (Intent.NOTIFY,), telling=words[-4:]) if words else None
