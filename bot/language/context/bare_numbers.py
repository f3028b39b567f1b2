"""4和6都过了; 4过5退; 456都退回: the numbers of problems get their 号, so that 都 is not taken for all [decision 203]."""

import re
from collections.abc import Collection

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

LONGEST = 90
_N = "(?:[0-9]{1,3}|[一二三四五六七八九])"
_A_VERDICT = "不?(?:通过|同意|过(?=了?吧?(?:$|[，。； 0-9]))|销|行(?![政程动字])|可以|合格|没问题)|[退驳打]回|退(?![休出])|再看|还[得要没]"
BEFORE_A_VERDICT = phrase(
    f"(?:(?<![^，。； 和跟])|(?<=[过退])|(?<=退回|同意))(?P<row>{_N}(?:号?[、和跟， 到至]{_N}(?!(?![两三四][号条个项])[{CHINESE}0-9])){{0,8}})(?P<sign>号?|(?<=[0-9])[两三四][号条个项])(?=(?:[都也均]|全部?)?(?:验收)?(?:{_A_VERDICT}))"
)
_RULED_BEFORE = phrase(f"(?:^|[，。； ])[^，。； 0-9]{{0,5}}(?:过|退回?|打回|驳回|同意)(?:{_N}号?[、和跟])*$")


def with_their_signs(words: str, numbers: Collection[str]) -> str:
    """Empty where there is nothing to add. Only the `numbers` that wait for a verdict are taken for problems."""

    def in_full(found: re.Match[str]) -> str:
        if re.search("[， ]", found["row"]) and _RULED_BEFORE.search(words, 0, found.start()):
            return found[0]  # 通过4号，5号退回: the comma ends the first verdict
        each = [str(small(one)) for one in re.findall(_N, found["row"])]
        if re.search("[到至]", found["row"]):
            each = [str(one) for one in range(int(each[0]), int(each[-1]) + 1)] if len(each) == 2 else []
        if len(each) == 1 and each[0] not in numbers and words.startswith("都", found.end()):
            each = list(each[0])
        is_known = each and set(each) <= set(numbers) and len(set(each)) == len(each)
        is_plain = (
            found["sign"] == "号" and "，" not in found["row"] and re.fullmatch("[0-9、和号]+", found["row"])
        )
        is_plain = is_plain and each == re.findall("[0-9]+", found["row"]) and found.start() == 0
        return "、".join(f"{one}号" for one in each) if is_known and not is_plain else found[0]

    first = BEFORE_A_VERDICT.search(words) if len(words) <= LONGEST else None
    may_be_a_word = first is None or (first["row"] in CHINESE and not first["sign"])  # 一通过就告诉我
    plainly = words if may_be_a_word else BEFORE_A_VERDICT.sub(in_full, words)
    return "" if plainly == words else plainly
