"""Where a field's new value begins, behind all that he says of the field, and where it ends, before his talk."""

import re
from collections.abc import Sequence

from bot.language.cards.one_field.fields import DeedField, Holds
from bot.language.phrase import phrase

PAUSES, SOFT = "，。；！？~… \n", "啊吧哈呀哦啦咯呗嘛咧喔哒撒诶叭"
A_REMARK, SHORTEST, LONGEST_TITLE = 14, 2, 30
WRONG = (
    "我?给?(?:[写填说讲记念整搞弄打听输录选看报发]得?|表述)?"
    "(?:错[了咗掉]*(?![误题案别])|岔劈?了|[差少多]了|串行?了|混了|不对了?|有误|欠妥|不确(?![定认])|变了|不行"
    "|不[太够]?(?:准确?|全[乎面]?|完整|合适|妥当?|严谨|清楚|正规)|没[写说][全对清准]楚?|少[写说讲]了(?:一.)?|漏字?了)"
    "|[写说讲]得(?:[太忒]|有点儿?)[^，。 了]{1,3}了?|[太忒][^，。 了]{1,3}了"
)
_TO_BE_MENDED = (
    "(?:整个)?(?:[改换动调]|修改|更正|调整|重新?[写填说讲来]过?)(?:一?[下哈个句]+|一改|换|改|掉|一遍)|重新?[写填说讲来]过?|(?:修改|更正)(?=[：，])"
    "|[写说]?得?再?(?:具体|详?细|清楚|正规|正式|完整|规范|实在?|全|简单|简短|客气)一?(?:点儿?|些)|按[^，。 ]{2,6}[来写](?=[，： ])"
)
BECOMES = (
    "(?:应?[改换写填记弄定]|修[改正]|更正|调整|补正|变更|更换)(?:[成做作]|为(?!民|群众))|改[叫用由]|[应实]为"
)
IS = "(?:其实|实际上?|应[该当]?|[该得就])?(?:是(?![不否])|系(?![统列]))|得?叫"
_TOKENS = {
    "pause": f"[{SOFT}]*[{PAUSES}]+|[{SOFT}](?![尔佛达])",
    "leads": f"{BECOMES}|以(?:这个?|下面的?|此)为准|[这那][么样][写说]|[写用]这[个句]|[用写换](?=“)|：",
    "wrong": WRONG,
    "mend": _TO_BE_MENDED,
    "idle": "[那这]一?[里儿块栏句个项]儿?话?|一[栏项]|[你您]|[给帮替]我?(?=[改换写填])|应该(?=给)|能不能|麻烦|烦?请(?=[你帮给改更修调补写换用])|劳驾|[要须需也再拟宜]|[还就](?!是)|还是"
    "|得(?![是叫])|应该(?=[写填改说发找])|顺[手便]|(?:我想?|想)(?=[重写改换])|可以|直接|最好",
    "is": f"{IS}|[写填](?:上(?![级午海半诉访网报门]))?|就?说(?![明服法的得])|[改换]|[选定](?![期举择])",
}
_TOKEN = phrase("|".join(f"(?P<{name}>{words})" for name, words in _TOKENS.items()))
_ONCE_MORE = phrase(f"(?:[：， ]|{BECOMES})*")
_SAYS_OF_IT = phrase("[得的不]|这么|那么")
_BEHIND_A_REMARK = phrase(
    f"[^{PAUSES}：“]{{2,{A_REMARK}}}?(?:[{PAUSES}]+(?:[^{PAUSES}]{{1,5}}[的上里]|现在)?|(?=现在|应该是|{BECOMES})(?:现在)?|[的上里](?=是))(?:{IS}|{BECOMES}|就写)"
)


def begins(text: str, at: int, field: DeedField) -> int | None:
    """Behind the field's name, which ends `at`. None where nothing leads to a value."""
    found, is_to_change = None, False
    while token := field.called.match(text, at) or _TOKEN.match(text, at):
        kind, at = token.lastgroup, token.end()
        if token[0] == "写上" and field.now and field.holds is not Holds.TITLE:
            return None  # beside what is there
        if kind in ("leads", "is"):
            return None if kind == "is" and _SAYS_OF_IT.match(text, at) else at + len(_lead(text, at))
        is_to_change = is_to_change or kind in ("wrong", "mend")
        is_set_off = kind == "pause" and (is_to_change or token[0] == " ")
        found = at if is_set_off or kind == "mend" else found
    if found is None:
        return None
    later = _BEHIND_A_REMARK.match(text, found) if is_to_change else None
    if later is not None:
        return later.end() + len(_lead(text, later.end()))
    return None if is_talk(first_clause(text[found:]), field) or _IS_NO_VALUE.match(text, found) else found


def _lead(text: str, at: int) -> str:
    return "".join(_ONCE_MORE.findall(text[at:])[:1])


_IS_NO_VALUE = phrase(
    "[我你您他她先再等别不没刚]|[这那](?![两三四几俩])|怎么|[改换删]|去[掉了除]|麻烦|请[你您帮改]"
)
_STAYS = (
    "(?:(?:截止)?时间|人数|日[期子]|学时|钟头数?|时长|[俩两一三]个?(?:小时|钟头)|(?:责任|负责|发的)?人|支部|地点|编号|(?:通知|发送)?(?:对象|范围)|措施|内容|假)"
    "[都也就]?(?:还是|还得|不[变动用]|没(?:错|问题|毛病)|[别甭莫]动|是?对的?(?![照比象方])|照旧|无误)"
)
_CLOSES = phrase(
    f"谢[谢啦]|多谢|辛苦[了啦你]|唔该|麻烦晒|好[伐不]啦?|行不行|(?:好了)?就(?:[行好中]|可以|完事|酱|这[样些])|即可|才[对是够]|要得不|好?就这么发|{_STAYS}|还是[俩两]|以(?:这个|此)为准"
    "|(?:别的|其[他它余]|剩下的)(?:信息|一个字|各项)?[都也就]*(?:不[变动用]|没[错问]|[别甭莫]动|对|无误|照旧|按)|要不(?![得要])|不然|刚才|原先那|你给[我改]|我刚|我[没说看记][^，。]{0,4}(?:了|清楚)|这语音"
)
_SOFTENS = phrase(f"[{SOFT}](?![尔佛达])")
_OF_OUR_TALK = phrase(
    "刚才?|方才|抱歉|不好意思|对不[起住]|见谅|[有受]劳|受累|劳驾|辛苦|添麻烦|特此|前述|之前那|并非|唔系|[打说写记看粘][错串漏]|忘了|落了一|显[着得]|这[才样么]|免得|省得|^(?:还是|余无误)|别跟.*似的"
)
_TO_THEM = phrase("辛苦|谢谢大家|谢谢配合|要不|不然|免得")
_OF_HIMSELF = phrase("我(?![们院庭支]|办公室)|[你您]")
_TELLS_WHY = phrase(f"[了的啥儿急{SOFT}]$")
_CLAUSE = phrase(f"(?:《[^》]*》|“[^”]*”|[^{PAUSES}])+")
_QUOTED = phrase(f"“([^“”]+)”(?=[{SOFT}{PAUSES}]|才|就|$)")


def first_clause(text: str) -> str:
    found = _CLAUSE.match(text)
    return found[0] if found else ""


def clauses_of(text: str) -> list[str]:
    return _CLAUSE.findall(text)


def is_talk(clause: str, field: DeedField, value: str = "") -> bool:
    """Said to us: how it came about, that the rest stays, or what has become of the old value."""
    pairs = (field.now[at : at + 2] for at in range(len(field.now) - 1))
    of_the_old = (
        value and any(one in clause and one not in value for one in pairs) and _TELLS_WHY.search(clause)
    )
    if field.holds is Holds.MESSAGE and _TO_THEM.match(clause):
        return False
    is_personal = field.holds is not Holds.MESSAGE and _OF_HIMSELF.search(clause)
    return bool(_CLOSES.match(clause) or _OF_OUR_TALK.search(clause) or of_the_old or is_personal)


def value_at(text: str, start: int, field: DeedField, ends: Sequence[int] = ()) -> tuple[str, int]:
    """And where it ends: at the latest where one of the other changes begins."""
    if quoted := _QUOTED.match(text, start):
        return quoted[1], quoted.end()
    limit, end = min((one for one in ends if one > start), default=len(text)), start
    clauses = list(_CLAUSE.finditer(text, start, limit))
    for at, clause in enumerate(clauses):
        if at and not _goes_on([one[0] for one in clauses[at:]], field, text[start:end]):
            break
        close = _its_close(clause, field, is_first=end == start)
        end = close.start() if close else clause.end()
        has_asked = field.holds is Holds.NOTE and text.startswith("？", end)
        if close or has_asked or field.holds in (Holds.PERSON, Holds.FACT) or field.slot == "place":
            break
    value = text[start:end].strip(f"{PAUSES}：、")
    is_a_title = value.startswith("《") and value.find("》") == len(value) - 1
    return value[1:-1] if is_a_title else value, end


_IS_NO_HALF = phrase(
    f"[了的吗呢？{SOFT}]$|[是不没我你他她也都就还再请改换0-9]|主[讲持]|讲$|地点|时间|小时|[室厅]$"
)
_IS_A_FACT = phrase(".{2,4}(?:负责|牵头)$|.*[日号前]完成$")
A_HALF = 4


def _goes_on(clauses: Sequence[str], field: DeedField, value: str) -> bool:
    """With the first of these. A title may have two halves; words for others end only where nothing but talk is left."""
    if field.holds is Holds.MESSAGE:
        is_over = _CLOSES.match(clauses[0]) and not _TO_THEM.match(clauses[0])
        return not is_over and not all(is_talk(one, field, value) for one in clauses)
    if is_talk(clauses[0], field, value) or _IS_A_FACT.match(clauses[0]):
        return False
    return field.holds is Holds.NOTE or (len(clauses[0]) >= A_HALF and not _IS_NO_HALF.search(clauses[0]))


def _its_close(clause: re.Match[str], field: DeedField, *, is_first: bool) -> re.Match[str] | None:
    """Those who are told may be spoken to with a 啊, too."""
    text, at = clause.string, clause.start() + SHORTEST * is_first
    is_last = not text[clause.end() :].strip(PAUSES)
    softens, closes = _SOFTENS.search(text, at, clause.end()), _CLOSES.search(text, at, clause.end())
    if field.holds is Holds.MESSAGE and closes and _TO_THEM.match(closes[0]):
        return None
    if (
        field.holds is Holds.MESSAGE
        and softens
        and not (softens[0] == "吧" or (is_last and softens.end() == clause.end()))
    ):
        softens = None
    return min(filter(None, (closes, softens)), key=re.Match.start, default=None)
