"""What is said to something that lies before somebody for his word: 收到, 行，这回齐了, 退回去补, 给他到4号吧."""

import re
from datetime import date
from enum import Enum, auto

from bot.language.marking.days import Tense
from bot.language.marking.items import as_days, as_items
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, PERIOD
from bot.language.marking.mood import Mood, asks, mood
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.changes import without_old_values
from bot.language.slots.rectification import new_term

SHORT = 60
"""Longer messages tell what they are about."""


class Verdict(Enum):
    RECEIVED = auto()
    YES = auto()
    NO = auto()
    LATER = auto()  # not yet: 拿来我看看再说


_LITTLE = r"[，。！~ 　]|好|嗯|行|我们?|咱们?|都|全部?|已经?|这|那|几|两|仨|俩|[一二三四五六七八九十\d]|[个条项份号、]|问题|清单|也|就|先|一起|给|吧|了|啊|哈|呢|的|是|领导|书记"
_RECEIVED = phrase(
    f"(?:{_LITTLE})*(?:收到|签收?|看到|看过|知道|已?阅|知悉|收下|认领)(?:{_LITTLE}|收到|签收?|谢谢)*"
)
_SIGNS = phrase(
    "(?<![重补代没缺未要来再不别缓])(?<!不[能想给予用])(?<!没法)(?:签收|(?<![人他她记长])签)(?:了|吧|一下|掉)?(?=$|[，。！ ])"
)
_GRANTS = "(?:同意|通过|批准|采纳|销号|支持)"
_GRANTS_IN_SHORT = "批(?![评发次注改量])"
_WITHHELD = phrase(
    f"(?:(?:暂时?|先|还)(?:不[予能要宜]?|别)|暂缓|不急着?|不[要用必]|(?<![级分区特个类])别)(?:给[他她]?们?)?(?:{_GRANTS}|销)"
    f"|(?:(?:暂时?|先)(?:不要|别)|(?<!用)不[用必])(?:给[他她]们?)?{_GRANTS_IN_SHORT}"
)
"""暂不销号 holds the word of a yes, and is neither that nor a no."""
_DENIED = phrase(
    f"(?:(?<![暂先时还能得可好])(?:不予以?|未予|不[宜得应能可便]该?以?|难以|无法|没法|不给|不){_GRANTS}"
    f"|(?<![先暂时还要能级分区特个类])(?:不要|[别甭])再?(?:给[他她]们?)?{_GRANTS_IN_SHORT})"
)
_PLAINLY_NO = phrase(
    "异议[^，。]{0,2}不属实|"
    "退回|打回|驳回|退给|(?<!不能)(?<!不得)不(?:[太大](?=同意))?(?:同意|批准?|准|成立|合格|予?通过|采纳|给过)|没(?:过关|通过)|过不了|不能(?:通?过|销)|重新?(?:补|交|报|改|弄|写|做)(?![上过来好]*的)"
)
_NO = phrase(
    "不(?:行(?!不)|算(?!了)|够)|看不清|[没不]齐|补[上齐好]?(?:了|完)?(?:再|以后|之后)|再(?:补|交|报|改)|还(?:差|缺|少)(?!不多)|(?:让|叫|要)[^，。]{1,4}(?:补|改|重)"
)
_LATER = phrase(
    "再(?:说|讲|定|议|看(?!看?[^，。]{1,4}支部的。?$))|先(?:放|等|缓|不动)|等(?:我|他|等|会)|回头|考虑|研究一?下|再想想|我还?没(?:来得及)?看|不急|留[给着]"
)
_PLAINLY_YES = phrase(
    "同意|(?<![没未])通过|批准|(?<!不)成立|合格|属实|准了|批了|(?<![没未])销(?:号|掉|了)|没(?:什么|啥)?(?:问题|毛病)|改得(?:不错|挺好|可以|很好)|采纳|认可"
)
_YES = phrase(
    "(?:^|[，。！ ])(?:(?:那|这|就|也|都|这回|这次|这下|总算|终于|看|看了|我看|确实|嗯|算|他)*"
    "(?:行|好|可以|齐了|齐全了?|对了?|过了?|成|中|OK|ok|有道理|给他过|还差不多|还行)(?:的|了|吧|啊|哈|嘛)*)(?=$|[，。！ ])"
)


_ONLY_IF = f"(?:要是|如果|假如|若是?|除非)[^，。；]*[，]?我?[就才再]给?[他她]?(?:{_GRANTS}|[批准过])[了吧]?"
_IS_NO_NO = f"(?:不是|并非|没说)我?不给?[他她]?(?:{_GRANTS}|[批准])(?=[，。； ](?:只?是)?我?[^，。；]*(?:还没|再[说看议定]))"
_IN_NO_HURRY = f"(?:别|不用?)[急忙]着?(?:{_GRANTS}|批)"
_FOR_ANOTHER = "留给[^，。；我]{2,4}[批定]"
_EITHER_WAY = "(?:通过不通过|同意不同意|批不批|准不准)，?我?还?没(?:想好|定)呢?"
_STILL_OPEN = phrase(f"(?:{_ONLY_IF}|{_IN_NO_HURRY}|{_FOR_ANOTHER}|{_EITHER_WAY})(?=[，。； ]|$)|{_IS_NO_NO}")


def is_still_open(words: str) -> bool:
    """要是有文件我就批; 不是不批，是还没看: where nothing else is ruled beside it."""
    rest, count = _STILL_OPEN.subn("", words)
    return count > 0 and not any(one.search(rest) for one in (_PLAINLY_YES, _PLAINLY_NO, _RULES_ALL_THE_SAME))


def leaves_it_open(said: Said, name: str) -> bool:
    """The same of one colleague's request, by the clauses from his name to the next."""
    his = (
        one
        for one in _OF_THE_NEXT_ONE.split(said.text)
        if name in {who.name for who in said.part(one).known()}
    )
    return is_still_open("，".join(map(said.marks.plain, his)))


_OF_THE_NEXT_ONE = phrase(f"[，。； ]+(?=[^，。； ]*{NAME})")
_RULES_ALL_THE_SAME = phrase("[批准驳退]")


def verdict(said: Said) -> Verdict | None:
    """A plain word counts more than a soft one; None where neither is said, or something is asked."""
    if len(said.words) > SHORT:
        return None
    if is_still_open(said.words):
        return Verdict.LATER
    words = "，".join(one for one in _CLAUSES.findall(said.words) if mood(one)[0] is Mood.STATEMENT)
    if _RECEIVED.fullmatch(words) or (_SIGNS.search(words) and not said.puts_a_question):
        return Verdict.RECEIVED
    if _PLAINLY_NO.search(words) or cannot_be_granted(words):
        return Verdict.NO
    if is_withheld(words):
        return Verdict.LATER
    for pattern, found in (
        (_PLAINLY_YES, Verdict.YES),
        (_LATER, Verdict.LATER),
        (_NO, Verdict.NO),
        (_YES, Verdict.YES),
    ):
        if pattern.search(words):
            return found
    return None


_ITS_SUBJECT = phrase(f"[，。；！ ]+(?={DAY}(?!前|之|以|再)|[^，。；！ ]*(?:{BRANCH}|{ITEM}|那[个条]))")


def without_what_is_put_off(said: Said) -> Said:
    """九支部的通过。十二支部那个等我看了再讲: the yes is not of the second."""
    each = [said.part(one) for one in _ITS_SUBJECT.split(said.text)]
    said_to = [verdict(one) for one in each]
    if Verdict.LATER not in said_to or not {Verdict.YES, Verdict.NO} & set(said_to):
        return said
    kept = (one.text for one, found in zip(each, said_to, strict=True) if found is not Verdict.LATER)
    return said.part("，".join(kept))


_HESITATES = phrase("^(?:[哦啊哎呀，。 ]|等[等一下会儿]+|慢着|算了|不对|还是)+")


def without_hesitation(said: Said) -> Said:
    """等等，不能过 puts nothing off."""
    return said.part(_HESITATES.sub("", said.text))


def is_withheld(words: str) -> bool:
    return _WITHHELD.search(words) is not None and not _is_granted_beside(_WITHHELD, words)


def cannot_be_granted(words: str) -> bool:
    return _DENIED.search(words) is not None and not _is_granted_beside(_DENIED, words) and not asks(words)


def _is_granted_beside(denial: re.Pattern[str], words: str) -> bool:
    rest = denial.sub("", words)
    return any(yes.search(rest) for yes in (_PLAINLY_YES, _YES, _ALL_THE_SAME))


_ALL_THE_SAME = phrase("(?<!不)(?:可以|予以)[延缓支批销通]|直接[过销批]")


def puts_something_off(said: Said) -> bool:
    return _LATER.search(said.words) is not None


_CLAUSES = phrase("[^，。；！？\n]+？?")


_A_FREE_DAY = phrase(f"(?:{DAY}|{ITEM})(?=是?(?:放假|休息|过节|元旦|国庆|五一|春节))")


def plainly(said: Said) -> Said:
    """With problems told from days, and without what was wrong or is only a holiday: 1号放假，给到4号; 是4号，不是8号."""
    return as_items(said.part(_A_FREE_DAY.sub("", without_old_values(said.text))))


def until(said: Said) -> date | None:
    """The day that is named for a problem's term."""
    day = new_term(plainly(said)).get("until")
    return day if isinstance(day, date) else None


_SO_LONG = phrase(f"(?:[延缓给批准]期?|宽限|最多)[他她]?们?个?{LENGTH}")


def how_long(said: Said) -> dict[str, int]:
    """同意，但只给一周: so many `days` or `workdays` after the term that holds."""
    found = _SO_LONG.search(said.text)
    length = said.part(found[0]).length() if found else None
    told = {"days": length.days, "workdays": length.workdays} if length is not None else {}
    return {name: count for name, count in told.items() if count}


def last_day_named(said: Said) -> date | None:
    """28号他们才回来，还是延到30号吧: of somebody who is known to speak of a term."""
    days = re.findall(DAY, as_days(said.part(without_old_values(said.text))).text)
    return said.part(days[-1]).glance(Tense.FUTURE) if days else until(said)


_GIVES = phrase(
    f"(?:给|延|缓|宽限?|批|准|同意|最多|最晚|放宽|期限|只能?到)[^，。；]{{0,6}}{DAY}(?!不行|不[可同批])|(?:我[说讲]的是|应该是|改[成为到]?)[^，。；]{{0,3}}{DAY}"
)


def may_name_a_term(said: Said) -> bool:
    """Beside a yes to more time, a day or a length is no mere remark."""
    return as_days(said).names_a_day() or said.length() is not None


def gives_time(said: Said) -> bool:
    """给他到4号吧, 最多到1月4号: a day by which something is to be done, and no day of a meeting."""
    return len(said.words) <= SHORT and _GIVES.search(_without_other_days(said)) is not None


_RULES_ON_IT = phrase(f"(?:[批准驳]|同意)({DAY})(?=的|[，。； ]|$)")
_A_BARE_NUMBER = phrase(".{1,2}号")
_OF_SOMETHING_ELSE = phrase(
    f"(?:考虑到|鉴于|因为|毕竟){DAY}|(?<![到至]){DAY}了"
    f"|{DAY}(?![之以]?前)(?=[^，。；]{{0,5}}(?:再[议说定看]|回来|[跟向给和]我|[说讲提]过|汇报|[很太较]?忙|事多))"
)


def _without_other_days(said: Said) -> str:
    """再批8号的 names a problem; 他们25号才回来 and 明天再议 name no term."""
    text = _OF_SOMETHING_ELSE.sub("", said.text)
    for mark in _RULES_ON_IT.findall(text):
        text = text.replace(mark, "") if _A_BARE_NUMBER.fullmatch(said.marks.plain(mark)) else text
    return text


def with_its_terms_alone(said: Said) -> Said:
    return said.part(_without_other_days(said))


_OF_ALL = phrase(
    "都|均(?=同意|予|通过|批|不)|(?<![齐完不健安周])全(?![会院年面文])|一起|(?<!第)[两俩仨三四五六七八九十几\\d][个条项份](?![里中])"
)


def of_all(said: Said) -> bool:
    """三条都签, 三个都收到了."""
    return _OF_ALL.search(said.words) is not None


_SAYS_ONLY_THAT = phrase(
    f"(?!.*不全)(?:{_LITTLE}|看|验收|编号[-0-9A-Z抽]+|退回去?|打回|补|不成立|同意|通过|不|再|他|她|让|把|重交|重报|材料|照片|还|算了|太|延期?|暂时?|目前|现在|只[能好]|所以|因此)*"
)


def reason(said: Said) -> str:
    """What is said beside the verdict: 有一篇没写日期，让他补上再交."""
    clauses = [said.plain(one) for one in re.split("[，。；！？\n]", said.text)]
    clauses = [one for one in clauses if not _ONLY_DENIES.fullmatch(one)]
    kept = [one for one in clauses if one and not one.endswith("呢") and not _SAYS_ONLY_THAT.fullmatch(one)]
    beside = (
        _VERDICT.sub("", one) if len(one) <= OF_ITS_OWN else _WHICH_AND_BACK.sub("", one) for one in kept
    )
    return "，".join(
        one
        for one in beside
        if len(one) > 1 and not _SAYS_ONLY_THAT.fullmatch(one) and not _SAYS_WHICH.fullmatch(one)
    )


_ONLY_DENIES = phrase(f"(?:.{{1,6}}支部|.{{1,3}}号)?(?:的|异议|延期|申请|问题|整改)*{_DENIED.pattern}了?")
_SAYS_WHICH = phrase(".{1,4}的|.{1,6}[那这][个条]|.{1,5}支部的?整改(?:验收)?(?:不合格)?")
"""十三支部的, 电视机那个: so short a clause only says which is meant."""
_WHICH_AND_BACK = phrase("^.{1,5}(?:支部|号)(?:[那这][个条]|的)?先?[退打]回去?[吧啊]?(?=.{6})")
"""十六支部那个打回去十月份没有签名: dictated without a pause, the reason begins behind the verdict."""
OF_ITS_OWN = 8
"""老孟的不成立: so short a clause says little but the verdict."""
_VERDICT = phrase(f"(?:{_PLAINLY_NO.pattern})(?:去|给他们?|吧|了)*")


_ITEM_FIRST = phrase(r"^[，。 ]*(?:对|关于|就)?第?\d{1,4}[号条项](?:问题|整改)?(?:那条|的)?[，。 ]*")
_ONLY_OBJECTS = phrase(
    "(?:我们?|咱们?|支部|这边|还是|就是|也|都|对|有|提出?|要|想|不|认可?|同意|服|异议|意见|属实|问题|那条|这条|的|了|吧|啊|[，。 ])*"
)


def why_not(words: str) -> str:
    """4号问题丁一的笔记不是缺，是放家里了: the reason said in one breath with the number; empty where there is none."""
    rest = _ITEM_FIRST.sub("", words).strip("，。 ")
    return "" if rest == words.strip("，。 ") or _ONLY_OBJECTS.fullmatch(rest) else rest


_OF_ANOTHER_TIME = phrase("(?:[以今]后|[上下][次回]|原[来先定]|本来|之前)[^，。]*")
_GRANTS_UNTIL = phrase(
    f"(?:(?<![申想要不能])(?<!申请)(?:延期?|宽限|[给批])[他们]*|最[多晚迟]|只能延?)[到至]({DAY})(?!不|太)"
    f"|(?<!原则)(?<!他们)({DAY})(?:之?前(?:必须|务必|要|得)?(?:完成(?:整改)?|整?改完|提?交|搞定)|(?<=[，。 ].)(?:必须|务必)?(?:提?交|完成))(?=[，。]|$)"
)
_NOT_THAT_LONG = phrase("不(?:同意|批准?|能|给)[^，。；]*[，。； ]*(?:但是?|不过)?")
_AT_MOST = phrase(f"^(?:只能到|最多(?={DAY}))")
_GIVES_LESS = phrase(
    f"(?:(?:只能?|可以|就|最[晚迟])?(?:最多|延期?|宽限|[给批]|他们))+[到至]?个?(?:{DAY}|{LENGTH})[吧啊哈。]*"
)


def term_granted(said: Said) -> dict[str, object]:
    """同意延到28号; 同意，但只给三天: wherever it stands in the message, if it is the only one."""
    said = said.part(_OF_ANOTHER_TIME.sub("", said.text))
    days = [one or other for one, other in _GRANTS_UNTIL.findall(said.text)]
    if len(days) == 1 and not re.search(f"{EVENT}[^，。]*{days[0]}", said.text):
        return {"until": day.isoformat()} if (day := said.part(days[0]).glance(Tense.FUTURE)) else {}
    if not days and (last := _within(said)) is not None:
        return {"until": last}
    return {**how_long(said)} if not days and re.search("只|最多|^给", said.words) else {}


_WITHIN = phrase(
    f"[，。 ](?:但是?|不过)?(?:({PERIOD})[之以]?内(?:必须|务必|要|得)?(?:完成|改完|提?交|搞定)。?$)"
)
_THIS_YEAR = phrase(
    "[，。 ](?:但是?|不过)?(?:不[能得许要]跨年|(?:元旦之?前|年内)(?:必须|务必|要|得)?(?:完成|改[完好]|提?交|搞定))。?$"
)


def _within(said: Said) -> str | None:
    """下周内完成; 不能跨年: the last day of that."""
    if _THIS_YEAR.search(said.words):
        return f"{said.today.year}-12-31"
    found = _WITHIN.search(said.text)
    span = said.part(found[1]).span(Tense.FUTURE) if found else None
    return span["to"] if span else None


def term_instead(said: Said) -> dict[str, object]:
    """不同意延到1月，最多到28号: the no is to its length, and a shorter one is granted behind it."""
    no = _NOT_THAT_LONG.search(said.text)
    rest = said.part(_AT_MOST.sub("最多到", said.text[no.end() :]) if no else "")
    return term_granted(rest) if _GIVES_LESS.fullmatch(rest.text) else {}
