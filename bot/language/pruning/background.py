"""崔浩的假我昨天批过了，还有什么等我处理: what has been entered before is only recalled, and leads to a question [talk 1]."""

import re

from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, PART, PERIOD
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import many_ways, phrase

_EARLIER = f"早就?|[之此先]前|前面|前[两几]天|上[回次]|月初|节前|当天|当时|一早|(?:{DAY}|{PERIOD})(?!{PART}?[那这的]|{PART}?{EVENT})|{PART}.{{0,2}}就"
_ENTERED = "(?<![记笔])录(?![像音])|登记?|(?<![书笔忘日])记(?![录得错忘])|(?<![汇申通日])报(?![告名到])|填|排|打(?=[完过])|操作"
"""Nothing is called so but what is done here."""
_DEALT_WITH = "(?<!党费)提?交(?![齐流心])|签收?|批准?|同意|(?<!标)准|撤[销回]?|销号?|删|申请|申报|请|通知|验收|退回?|通过|处理|点|发|催|启动|你这.?改"
_OVER = f"[^{PAUSE}没]{{0,4}}?(?:过|[了的](?![^{PAUSE}])|[完好掉上]了)"
_RECALLS = many_ways(
    f"(?:{_EARLIER}|已经?|都|刚)[^{PAUSE}没]{{0,8}}?(?:{_ENTERED}){_OVER}|(?:{_ENTERED}|{_DEALT_WITH})过(?![关来去])|登记早"
    f"|(?:{_EARLIER})[^{PAUSE}没]{{0,8}}?(?:{_DEALT_WITH}){_OVER}|已经?(?:[撤销删]掉|报(?![^{PAUSE}]))"
)
_IS_OVER = phrase(f"(?:已经|早就?)[^{PAUSE}没]{{0,3}}[开谈]过[^{PAUSE}]{{0,3}}了")
"""Of a deed that is not read as one, the day and the meeting are none of the question."""
_ITS_DUTY = phrase("志愿服务|党费|谈[心话]|补学|承诺")
_IS_NEWS = phrase(
    "[没未忘把]|要是|如果|承诺|心得|党费[^登记录报]*$|[应实]到|全到|[帮给替]我[登记签请补报]|[登记][一下上]+(?![了过])"
)
_ONLY_LEADS_IN = phrase(f"(?:{ANY_MARK.pattern}|[^了过请假签到学补]){{1,10}}")
_STANDS_ALONE = phrase(
    "[几多少得总]分|分是|还缺(?:什么|啥)|排名|活动|安排|日程|[啥么些]会|整改|问题|[几哪][条项]|[逾超过]期|销号|学时|学了多少|请[过了]?假|[回次]假|补|欠|处理"
    "|[要该][我办做干弄批]|待办|换届|表|台账|党费|志愿|培训|谈[心话]|[出考]勤|星|哪些|其他|下[次回]|多少党员"
)
_HANGS_ON_IT = phrase(
    "怎么(?!样)|咋(?!样)|为[啥什何]|[这那][个次条回](?![月季周星礼])|[他她它](?!们)(?<!其他)|算不?算|算了我|扣|加分|影响|还[要用得需]|是不是"
)
_WANTS = phrase("导出|[查看问]一?下|看看|想[了知问]|列")
_NEEDS_NO_ANSWER = phrase("(?:不用|别|不要|莫)(?:再|重复)+.{1,3}|不是再")


def stands_alone(question: str) -> bool:
    """It names what it is of, and leans on nothing that was said before it."""
    return _STANDS_ALONE.search(question) is not None and _HANGS_ON_IT.search(question) is None


def without_what_is_recalled(said: Said, *, is_no_deed: bool) -> tuple[str, bool] | None:
    """The question, and whether it stands alone; if not, with what was named before it."""
    clauses = CLAUSE.findall(said.text)
    recalled = [
        at for at, one in enumerate(clauses[:1]) if is_no_deed and clauses[1:] and _IS_OVER.search(one)
    ] or [at for at, one in enumerate(clauses[:-1]) if _RECALLS.search(one) and _has_been(said, one)]
    if not recalled:
        return None
    first, last = recalled[0], recalled[-1] + 1
    first -= first == 1 and _ONLY_LEADS_IN.fullmatch(clauses[0].rstrip(PAUSE)) is not None
    told = "".join(clauses[first:last])
    asked = "".join(one for one in clauses[last:] if not _NEEDS_NO_ANSWER.match(one))
    words = said.marks.plain(asked)
    if _IS_NEWS.search(said.marks.plain(told)) or not (asks(words) or _WANTS.search(words)):
        return None
    alone = stands_alone(words)
    lent = "" if re.search(BRANCH, asked) else "".join(re.findall(BRANCH, told)[:1])
    lent += "" if alone else "".join(re.findall(f"{EVENT}|{ITEM}|{_ITS_DUTY.pattern}", told)[:1])
    return said.marks.plain(f"{''.join(clauses[:first])}{lent}{asked.removeprefix('他们')}"), alone


_IS_AWAY = phrase(
    f"{NAME}(?:同志)?(?:{DAY}|{PERIOD}|这[两几]天|最近|现在)?(?:不在家?|出差了?|去?[培外][训出]了?|休假了?|住院了?)[{PAUSE}]+"
)
_OF_OTHERS = phrase("谁|哪些|有没有|还有[啥什几]")
_OF_HIM = phrase("[他她](?![批管办们])|[替代顶]|谁来?(?:批|主持|管|负责)|找谁|请假了?[没吗]")


def without_who_is_away(said: Said) -> str | None:
    """书记不在家，有没有还没批的假: that is why he asks, and not of whom."""
    found = _IS_AWAY.match(said.text)
    rest = said.marks.plain(said.text[found.end() :]) if found else ""
    return rest if _OF_OTHERS.search(rest) and not _OF_HIM.search(rest) else None


_NOT_YET = phrase(
    f"^[^{PAUSE}]*{EVENT}[^{PAUSE}]*没有?(?:[开搞上办]|安排|定)[呢哩过]?[{PAUSE}]+(?=.*(?:先|就|把)[^{PAUSE}]{{0,3}}{EVENT})"
)


def without_what_is_lacking(said: Said) -> Said:
    """党课和主题党日都还没搞，先把主题党日定下来: only the one that is taken up is planned."""
    found = _NOT_YET.match(said.text)
    return said.part(said.text[found.end() :]) if found else said


def _has_been(said: Said, clause: str) -> bool:
    """今天 and 明年 are not earlier, and 1号 may be a problem."""

    def if_past(found: re.Match[str]) -> str:
        time = said.aside().part(found[0])
        span = time.span(Tense.PAST)
        return found[0] if span and span["to"] < str(said.today) and not time.words.endswith("号") else "那"

    return not asks(clause) and _RECALLS.search(re.sub(f"{DAY}|{PERIOD}", if_past, clause)) is not None
