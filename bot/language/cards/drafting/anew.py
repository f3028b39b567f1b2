"""太冲了，客气点，张书记，麻烦您抽空看一下: he finds fault with the wording, and all else that he says is the new one [decision 250].

They begin behind a colon, behind a verb that leads to them, or behind his last remark.
"""

import re
from collections.abc import Sequence

from bot.language.marking import mood
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

LONGEST, A_SENTENCE, MOST_REMARKS, A_REMARK = 160, 6, 4, 22
A_CLAUSE, AS_LONG = 9, 0.7
"""Fewer words than that share of the old ones may be meant for a part of them."""
_CLAUSE = phrase("(?:“[^”]*”|[^，。；：！？… \n])+")
_BAD = (
    "[生僵]硬|口语|笼统|模糊|含糊|[啰罗].{0,2}嗦|别扭|难听|唐突|生分|见外|费解|直白|白话|潦草|[绕拗]口|歧义|带情绪|火气|反感|刺耳|伤人|得罪人"
    "|敷衍|冷淡|干巴|气话|[训骂]人|像.{0,2}命令|没头没[尾脑]|误[会解]|官[腔话]|[就光][俩两几]个?字"
)
_GOOD = "客气|礼貌|委婉|婉转|正式|规范|文明|恭敬|尊重|[温柔缓]和|和气|亲切|诚恳|严[肃谨]|书面|客观|具体|详细|完整|清楚|明确|准确|简[洁练明短]|精简|得体|像样|专业"
_FINDS_FAULT = phrase(
    f"语气|口[气吻]|腔调|措辞|用词|{_BAD}|(?:太|有点儿?|过于)(?:[长短冲硬凶土虚空直狠绕]|随[便意]|简单|绝对|主观|没?(?:{_GOOD}))|不[够太]?(?:{_GOOD})(?![的地])"
    f"|(?:{_GOOD})一?(?:点儿?|些|下)|[说写讲]得(?:不|太|有点)|没[说写讲](?:完|全|清|明白)|[说写讲](?:[全清]了?|完整|过头了)$|[看听读](?:不[懂明]|着像|得懂)"
    "|不像(?:个|.{0,4}[话见知])|不好听|[这那][种样么](?:话|[写说讲])[^，。]{0,6}[不太]|不能这[么样][写说讲]|(?:信息|理由|说服力)不[够全足强]"
)
_ONLY_A_REMARK = phrase("(?:[写说]得|这[话样么]|太|有点|语气|口气|措辞)[^，。 ]{1,9}。?")
_SAYS_NO = phrase("(?:[哎呀嗯啊哦呃诶别]|不[行好妥对]|等[等下]|等一下|那个|emm+)+[啊吧了哈]?")
_ANEW = "我?(?:重新?[说写讲编拟]|再[说讲])(?:一[遍下条])?|重来|换[个种][说讲]法"
_LEADS_TO_IT = phrase(
    f"(?:{_ANEW})[啊嘛哈吧]?$|^(?:要不|那就)这样$|(?:重新?|再)[说讲]一遍[啊哈]?"
    "|(?:^|你?[给帮]我|麻烦|请|还是|应该?|得|就|可以|不如|直接|干脆|[点些话句容述])(?:[改换写弄]成|[改写]为|改[做叫]|(?:调整|表述|修改|精简|简化)[成为])"
    "|(?:意思|[想要][说回写讲]的|说法|说全了|完整的|[准正]确地?[说讲])(?:应该)?是|^是想说"
    "|^(?:你?[给帮替]我|还是|应该|得|就|不如|直接|干脆)+(?:这[样么])?[说写讲](?![得的了清好完全上明])|^(?:可以)?这[样么][说写]$|^写(?![得的了清好完全上明])"
)
_BEFORE_A_COLON = phrase(
    f"[写改换重]|[说讲]法|这[个句样么]|来[个句]|再来|正文|内容|[描表]述|版|为准|如下|应[为是]|那就|一句话|{_GOOD}"
)
MAY_BE_ANEW = phrase(f"{_FINDS_FAULT.pattern}|[：写说讲改换弄]|重来|[按用]这")
_BEHIND_IT = phrase(
    "就?[按照用写发记](?:这|后面这).{0,4}|就?这[样么][说写发跟就清].{0,4}|.{0,6}以[此这].?为准|(?:原来|刚才|之前)[那的].{0,12}"
)
_NAMES_A_PART = phrase(
    "[前后][面边头](?![这那]句)|开头|[结末]尾|落款|称呼|最后|那半?句(?![像不太作])|第.句|半[句截]|只[留写说要]|其[他余]"
    "|(?:时间|时限|期限|日期|地点|标题|名单|对象|范围|电话|程度|支部)[^，。 ]{0,4}[改换]"
)
_ORDERS_A_CHANGE = phrase("[加添补][上一个句]|[加写补]进|再[加添补]|[去拿划][掉除]|删(?!掉重)|别[提写]")
_IS_ANOTHER_MATTER = phrase(
    "^(?:另外|对了|顺便|还有|确认|再[发写来跟给通])|[先别不]+[发登]了?。?$|算了|不是[给发]|想想|(?:通知|转告|告诉|提醒我)[^，。的正内]{0,8}："
)
_PUTS_A_FACT_RIGHT = phrase("不对|错|另外|严重|较重|期限|^(?:好|行|可以|对)")
_ARE_NO_WORDING = phrase("^[0-9]+号(?:退|通过|验收|销号|延)|[那半这]句|只留")
"""A whole deed, or an order about a part."""
_IS_TOO_LONG = phrase("[啰罗].{0,2}嗦|太长|简|短|官[腔话]|一句话|整个|重新?[说写]")
_INSTEAD = phrase("(?:^|，)(?:把|不是)?“?([^，。“”]{1,14}?)”?(?:[改换][成为到]?|不要|去掉|删)")


def finds_fault(message: str) -> bool:
    """With how the words sound: that is no yes, whatever follows."""
    first = _CLAUSE.search(message)
    return first is not None and _is_a_fault(first[0])


def only_finds_fault(message: str) -> bool:
    """写得有点笼统了; and not 是记录不完整, which may be the fault itself."""
    return _ONLY_A_REMARK.fullmatch(message) is not None and finds_fault(message)


def said_anew(message: str, before: str) -> str:
    """Empty where he changes only a part of the words that were there `before`, or gives none."""
    message = message.replace("--", "，")
    clauses = list(_CLAUSE.finditer(message))
    if len(message) > LONGEST or not clauses or _IS_ANOTHER_MATTER.search(message):
        return ""
    while clauses[1:] and _BEHIND_IT.fullmatch(clauses[-1][0]):
        clauses.pop()
    ends, first = clauses[-1].end(), clauses[:MOST_REMARKS]
    begins = _behind_a_colon(message, first) or _behind_a_verb(first) or _behind_his_remarks(message, first)
    words, remark = _bare(message[begins:ends]), message[:begins] + message[ends:]
    if _ARE_NO_WORDING.search(words):
        return ""
    is_only_led_to = not _FINDS_FAULT.search(remark) and not message.startswith("：", begins)
    if is_only_led_to and (len(words) < max(A_CLAUSE, len(before)) or _PUTS_A_FACT_RIGHT.search(message)):
        return ""
    if len(remark) < len("改成：") or not (begins or len(remark) > A_SENTENCE):
        return ""
    if (
        _NAMES_A_PART.search(remark)
        or _ORDERS_A_CHANGE.search(remark + words[:4])
        or _NAMES_A_PART.match(words)
    ):
        return ""
    is_enough = len(words) >= max(A_SENTENCE, 0 if _IS_TOO_LONG.search(remark) else AS_LONG * len(before))
    is_of_a_part = any(one in before for one in _INSTEAD.findall(f"{remark}，{words}") if one[1:])
    asks_us = mood.asks(words) and not words.startswith("问") and not message.startswith("：", begins)
    return (
        without_numbers(words) if is_enough and words not in before and not (is_of_a_part or asks_us) else ""
    )


def _bare(words: str) -> str:
    words = words.strip("，。；：！… ")
    quoted = _IN_QUOTES.fullmatch(words)
    return quoted[1] if quoted else _WILL_DO.sub("", words)


_IN_QUOTES = phrase("[^“【]{0,6}[“【]([^“”]{8,})[”】][吧啊]?")
_WILL_DO = phrase("^是(?![否不])|就得了$")


def _is_a_fault(clause: str) -> bool:
    return len(clause) <= A_REMARK and _FINDS_FAULT.search(clause) is not None


def _behind_a_colon(message: str, clauses: Sequence[re.Match[str]]) -> int:
    heads = (one for one in clauses if message.startswith("：", one.end()))
    has_one = _is_a_fault(clauses[0][0])
    return next((one.end() for one in heads if _BEFORE_A_COLON.search(one[0]) or has_one), 0)


def _behind_a_verb(clauses: Sequence[re.Match[str]]) -> int:
    """A bare 改成 may be of the day or of who gets it: a remark goes before it."""
    for at, one in enumerate(clauses):
        if (verb := _LEADS_TO_IT.search(one[0])) and (at or _is_a_fault(one[0][: verb.start() + 1])):
            return one.start() + verb.end()
    return 0


def _behind_his_remarks(message: str, clauses: Sequence[re.Match[str]]) -> int:
    """And behind the rest of their sentence. Between two of them one clause may be something else."""
    begins, others, has_one = 0, 0, False
    for one in clauses:
        is_a_remark = _is_a_fault(one[0]) or _SAYS_NO.fullmatch(one[0])
        ends_it = (
            has_one and not others and message.startswith("。", one.end()) and one.end() < len(message) - 1
        )
        has_one, others = has_one or _is_a_fault(one[0]), 0 if is_a_remark else others + 1
        begins = one.end() if is_a_remark or ends_it else begins
        if others > 1 or message.startswith("。", one.end()):
            break
    return begins * has_one
