"""What was done about a problem, or why it goes back: in whole clauses, without the talk around them [decision 235]."""

import re
from itertools import takewhile

from bot.language.marking.items import as_items
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.to_the_clerk import closes_a_report

A_FEW = 3
"""So many characters at the beginning of a clause the weights may have missed."""
_BETWEEN = phrase("[，。；！？]")
_OF_THE_PAPERS = phrase(
    "[签补缺漏换贴改交传附表簿页章]|记录|照片|笔记|材料|台账|内容|更新|公开栏|制度|原件|复印|日期|[没未无]|不[符对全清够一]|[0-9]"
)
_HANDS_IT_IN = phrase("提?交(?:吧|了啊|一下|验收|$)|没了|改")
_ONLY_THE_STEP = phrase(
    f"(?:[把请再先给就吧了啊哈]|麻烦|帮我|{ITEM}|问题|那[条个]|已经?|现在|整?改[完好]毕?|提交|验收|退回?|打回|一下|重改)+|简单说|长话短说|不是(?:报|记)?进[展度]"
)
_IS_NO_PART_OF_IT = phrase("[号条项部写“：是我把已都的了]|退|打回|改[完好]|完成")


def as_it_is_kept(said: Said, note: str) -> str:
    """As it is where nothing would be left."""
    said = as_items(said.aside())
    if _ONLY_JOINS.fullmatch(note) or _ONLY_HANDS_IT_IN.fullmatch(note):
        return _beside_its_number(said)
    clauses = [one for one in _BETWEEN.split(_from_its_clause(said.words, note)) if one]
    named = re.search(ITEM, said.text)
    before = _BETWEEN.split(said.marks.plain(said.text[: named.start()]))[:-1] if named else []
    steps = {said.marks.plain(one) for one in _BETWEEN.split(said.text) if _ONLY_THE_STEP.fullmatch(one)}
    told = [one for one in clauses if one not in steps and (one not in before or _OF_THE_PAPERS.search(one))]
    kept = list(takewhile(lambda one: not closes_a_report(one), told))
    kept += [one for one in told[len(kept) :] if _OF_THE_PAPERS.search(_HANDS_IT_IN.sub("", one))]
    if not kept or not any(one not in before for one in told):
        return note if told else ""
    return _from_its_clause(said.words, note) if kept == clauses else "，".join(kept)


_BY_ITS_NUMBER = phrase("(?P<number>[0-9]{1,3})号(?:问题)?(?:那[条个])?(?P<told>.{3,})")
_ONLY_AN_ORDER = phrase(
    "(?:[两俩三几这那][个条项]?|[都也就把请了吧]|一起|提交|验收|报上?去?|整?改?完[成了]?)+"
)


def in_place_of_a_scrap(said: Said, note: str, number: str) -> str:
    """字了, 两个都报完成, of one of several problems: the clause that has its number. Empty where the note will do."""
    numbered = [found for one in _BETWEEN.split(said.words) if (found := _BY_ITS_NUMBER.fullmatch(one))]
    its = [one["told"] for one in numbered if one["number"] == number]
    if len(numbered) < 2 or len(its) != 1:
        return ""
    (told,) = its
    is_its_end = (len(note) < A_FEW or note[1:2] == "了") and told.endswith(note)
    return (
        told if (is_its_end or _ONLY_AN_ORDER.fullmatch(note)) and not _ONLY_AN_ORDER.fullmatch(told) else ""
    )


_ONLY_HANDS_IT_IN = phrase("(?:可以|就|先)?[交报](?:上去)?[了吧]+")
_ONLY_JOINS = phrase("另外|此外|还有|对了|然后|同时|另|再就是")


def _beside_its_number(said: Said) -> str:
    """另外，笔记已交齐，3号整改完成: what its sentence tells of the papers."""
    sentence = next((one for one in re.split("[。；！？]", said.text) if re.search(ITEM, one)), said.text)
    clauses = (said.marks.plain(one) for one in sentence.split("，") if not re.search(ITEM, one))
    return "，".join(
        one for one in clauses if _OF_THE_PAPERS.search(one) and not _ONLY_HANDS_IT_IN.fullmatch(one)
    )


_OF_THE_REQUEST = phrase(
    "申请|请求|延期|延|异议|申诉|驳回|不?(?:同意|答应|赞成)|不予|[不没]?[批行给]|剩下|关于|一[项条个份]|[两俩三][个条项份]|[这那][个条项份回]?"
    "|[我们都也就的啊吧除提个想把：， 、]"
)
_CALLS_IT_THE_REASON = phrase("(?:理由|原因)就?[是写为](?!一样|什么)[：]?(?P<words>.{3,})")
_BEHIND_ITS_NUMBER = phrase(
    f"{ITEM}(?:问题)?(?:那[条个项])?的?(?P<told>[^，。；！？ ]{{4,}})[， ](?P<behind>.+)"
)
_TELLS_HOW_IT_IS = phrase("[没不未还在了缺差得需要等]|正|出差|借调|休假")
_IS_THE_REQUEST = phrase(
    "延|异议|申[请诉]|宽限|缓|同意|不[批行服认予给]|驳|来不及|[不没]了$|不完|[那这][条个项]$|问题$"
)
_REST_OF_A_WORD = phrase("^录(?:那[个条]|：)?")


def as_a_reason(said: Said, note: str) -> str:
    """For more time, for an objection, or against either. Empty where the words only say which, and what is done."""
    if called := _CALLS_IT_THE_REASON.search(note):
        return called["words"]
    if f"记{note[:A_FEW]}" in said.words:
        note = _REST_OF_A_WORD.sub("", note)
    named = [said.marks.plain(one) for one in re.findall(f"{NAME}|{BRANCH}|{ITEM}|{DAY}", said.text)]
    which = re.compile("|".join(map(re.escape, sorted(named, key=len, reverse=True))))
    clauses = note.split("，")
    kept = "，".join(one for one in clauses if _OF_THE_REQUEST.sub("", which.sub("", one)))
    return kept and _with_its_beginning(said, kept)


def _with_its_beginning(said: Said, reason: str) -> str:
    """3号有两人在外地，下周才回来: the reason begins right behind the number."""
    found = _BEHIND_ITS_NUMBER.search(as_items(said.aside()).text)
    if found is None:
        return reason
    told, behind = said.marks.plain(found["told"]), said.marks.plain(found["behind"])
    is_lost = behind.startswith(reason[:A_FEW]) and told not in reason
    return (
        f"{told}，{reason}"
        if is_lost and _TELLS_HOW_IT_IS.search(told) and not _IS_THE_REQUEST.search(told)
        else reason
    )


_SO_MANY = phrase("[那这]?[两三四五六七八九十几0-9]{1,2}[个名位份本]$")


def _from_its_clause(words: str, note: str) -> str:
    """志的笔记已补交 has begun within a word."""
    head = _BETWEEN.split(words.partition(note[:A_FEW])[0])[-1] if note[:A_FEW] in words else ""
    if so_many := _SO_MANY.search(head):
        return so_many[0] + note
    return (
        head + note if len(head) <= A_FEW and not _IS_NO_PART_OF_IT.search(head) and " " not in head else note
    )


_SO_WE_OBJECT = phrase(
    "[，。 ](?:所以|因此|现|特此)?(?:我们|我|支部)?(?:对此|对这[条个项])?(?:有|提出?|申请|要求|请求?)(?:异议|复核|申诉)[。！]?$"
)
_ANSWERS_FOR = phrase(f"{NAME}(?:同志)?负责(?!整改)(?P<what>[^，。；]{{1,3}})(?=$|[，。；])")


def ground_of_an_objection(note: str) -> str:
    """其实签了，我们有异议 tells of no work that was done. Empty where he does not object."""
    found = _SO_WE_OBJECT.search(note)
    return note[: found.start()] if found else ""


def as_measures(said: Said, note: str) -> str:
    """Of 李娜负责检查 more is kept than its last word."""
    whole = {
        said.marks.plain(one["what"]): said.marks.plain(one[0]) for one in _ANSWERS_FOR.finditer(said.text)
    }
    return "，".join(whole.get(one, one) for one in note.split("，")) if "，" in note else note


def as_a_remark(_said: Said, note: str) -> str:
    """Beside points: 七支部的 has lost its branch."""
    return "" if note in ("不对", "错了", "不是") else note.removeprefix("的")


_WHAT_WAS_SAID = phrase(
    "把?(?:我?(?:刚才|刚刚|上面|前面)(?:说的|发的)?[这那]?[个件条些]?|[这那][个件条些])(?:事儿?|事情|情况|话|内容)"
)


def only_points(words: str) -> bool:
    """刚才那个事: who gets it has not seen what was said before."""
    return _WHAT_WAS_SAID.fullmatch(words) is not None
