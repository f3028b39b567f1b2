"""A sentence without the people in it, so that it may be kept and shown: 李娜发烧了，今天来不了 → 某某身体不适，今天来不了.

What cannot be told apart from a person's business (a case, a forwarded message, a document) is not kept at all.
"""

import re

from bot.domain.activity import Reason
from bot.language.marking.away import reason
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import ANY_MARK, NUMBER, MarkKind, kind_of
from bot.language.marking.mood import forwarded, of_other_business
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import must_not_enter
from bot.language.text.surnames import COMPOUND_SURNAMES, NO_NAME, NO_NICKNAME, SURNAMES

SOMEBODY, SOME_BRANCH, SOME_NUMBER, UNWELL = "某某", "某支部", "某号", "身体不适"
LONGEST = 60
"""Longer messages tell of something; what is wanted of the bot is said in less."""

_TITLE = phrase("(?:支部|党?小?|副|组织|宣传|纪检)*(?:书记|支书|委员|组长)")
_FIGURE = rf"(?:{NUMBER}|[0-9a-zA-Z@._])"
_LONG_NUMBER = phrase(rf"{_FIGURE}(?:[ -]?{_FIGURE})*")
_HEALTH = phrase(
    "[病疼痛癌瘤炎烧晕吐孕胎药疗诊医伤骨血肾肝肺胃肠腰膝牙]|心脏|心慌|胸闷|手术|住院|透析|抑郁|体检|检查身体|生产"
)
_GIVEN = rf"(?:[\u4e00-\u9fff]|{NUMBER}){{1,2}}"
_OUTSIDER = phrase(
    rf"(?<![\u4e00-\u9fff])(?:{'|'.join(COMPOUND_SURNAMES)}|[{''.join(sorted(SURNAMES))}]){_GIVEN}"
    "(?=$|[^\u4e00-\u9fff]|同志|先生|女士|老师|律师|医生|[说问叫让给的没来去也不在请要和跟与])"
    rf"|(?<=[我你他是叫和跟给找让请帮问])[{''.join(sorted(SURNAMES))}]{_GIVEN}(?=$|[^\u4e00-\u9fff])|[老小][{''.join(sorted(SURNAMES))}]"
)
"""Somebody who is not on the roster, where names stand."""
_WORDS = phrase(
    "麻烦|明年|明明|高兴|安静|平常|成功|乐意|车票|路费|时长|计入|经费|干啥|干嘛|和谁|全都|应当|连着|利索|方式|管用|任意|花费|谈心|谈话|宣传|宣讲|支持|计分|管理|干净|成天|常来|查收|全收|申请|申报"
    f"|{'|'.join(sorted(NO_NAME | NO_NICKNAME))}"
)
"""They begin like a name and are none."""
_ADDRESS = phrase(
    "[0-9一二三四五六七八九十]+(?:号楼|单元|栋|弄|巷)|[\u4e00-\u9fff](?:小区|花园|街道|大道|村委?会)|路(?:[0-9]|与|和).*(?:号|交)|〔20"
)


A_NAME, A_NUMBER = "\x01", "\x02"
"""Stand for what no mark was made for; no message contains them once it is cleaned."""


def impersonal(said: Said) -> str | None:
    """The sentence as it may be kept; None where nothing of it may."""
    plain = said.source
    if not plain.strip() or len(plain) > LONGEST:
        return None
    if must_not_enter(plain) or forwarded(plain) or of_other_business(plain) or _ADDRESS.search(plain):
        return None
    text = ANY_MARK.sub(lambda mark: _told(said, mark[0]), masked(said))
    return text.replace(A_NAME, SOMEBODY).replace(A_NUMBER, SOME_NUMBER).strip(" ，。！")


def masked(said: Said) -> str:
    """The marked text without people we do not know, their numbers, and what anybody suffers from."""
    text = _LONG_NUMBER.sub(lambda found: _number(said, found[0]), said.text)
    text = _OUTSIDER.sub(lambda found: found[0] if _WORDS.match(found[0]) else A_NAME, text)
    return "".join(
        UNWELL if _is_unwell(clause) else clause for clause in re.split("([，。；、！？ \n]+)", text)
    )


def _told(said: Said, mark: str) -> str:
    words = said.marks.plain(mark)
    if kind_of(mark) is MarkKind.NAME:
        return words if _TITLE.fullmatch(words) else SOMEBODY
    if kind_of(mark) is MarkKind.BRANCH and said.marks.value(mark) not in (OWN, ALL):
        return SOME_BRANCH
    return words


def _number(said: Said, found: str) -> str:
    """Telephones, identity cards, accounts; how many came is nobody's own."""
    return A_NUMBER if len(re.sub("[ .-]", "", said.marks.plain(found))) > 4 else found


def _is_unwell(clause: str) -> bool:
    return _HEALTH.search(clause) is not None or reason(clause) is Reason.ILLNESS
