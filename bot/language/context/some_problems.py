"""除3号外全部签收, 1到3号, 前两条: some of the problems that lie before somebody, and the same words for each [decision 64]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase
from bot.language.text.likeness import likest_of
from bot.language.text.secrecy import without_numbers

LONGEST = 50
_N = f"(?:[0-9]{{1,3}}|[{CHINESE}]{{1,3}})"
_ONE = f"(?P<named>(?:{_N}号?[、和]){{0,4}}{_N}号(?:问题|那条)?|[^，。 除部]{{2,6}}那[条个](?:问题)?)"
_THE_OTHERS = "(?:(?:其[他它余]|别|剩下)的?(?:[两三四五几][条个])?(?:问题)?(?:都|全部?|均)?|都|全部?|均)"
_IS_LEFT = "除外|先?不[签交报批销]收?|先不.{1,2}|再说|再看看|还没.{0,2}"
_BUT = (
    phrase(f"除了?{_ONE}(?:[以之]?外[， ]?{_THE_OTHERS}?|[， ]?{_THE_OTHERS})"),
    phrase(f"{_ONE}(?:[以之]外的?|(?:{_IS_LEFT})[， ]){_THE_OTHERS}"),
)
_BUT_BEHIND = phrase(f"[， ](?:就[差剩]|(?=.*(?:{_IS_LEFT}))){_ONE}(?:{_IS_LEFT})?[了吧。]*$")
_ALL = phrase("(?:问题)?(?:都|全部)")
_FROM_TO = phrase(f"(?<![0-9月{CHINESE}])(?P<first>{_N})号?[到至~-](?P<last>{_N})号(?:问题)?都?")
_BY_PLACE = phrase(
    "(?:(?P<end>[前头后])面?(?P<many>[两二三四2-4])[条个项]|(?P<last>最后[那一][条个])|(?P<first>第一个))(?:问题)?都?(?![月星礼小])"
)
_EVERY_ONE = phrase(
    "^(?P<every>都|这(?P<so_many>[两三四五六几])[条个项](?:问题)?都?|(?P<rest>剩下|其[余他它])的?(?:.[条个项])?(?:问题)?都?(?!申请|.*[批签]))"
    "(?=交给|[让由].{2,5}负责|申请延期|(?(rest)给|(?!)))"
)
_ALL_THAT_ARE_OPEN = phrase(
    "^把?(?P<every>还?没[改弄做][完好]的|剩下的?)(?P<so_many>几)?(?:[条个项]|问题)?(?:都|全部?)(?=延|申请延)"
)
_BY_ITS_MATTER = phrase("(?P<named>[^，。 ]{2,6}那[条个])(?=先?签)")
_MAY_BE = phrase(
    "^都|^剩下|[完好]的[都全]|^其|^这.[条个项]|除|外|就[差剩]|[到至~-].{1,3}号|[前头后]面?.[条个项]|第一个|那[条个]|，.{1,6}号(?:先|再|还没|不)|号先?不"
)


@dataclass(frozen=True, slots=True)
class Picked:
    """What stands `before` and `behind` the words that `select`; `but` where those are the ones that are left out."""

    before: str
    behind: str
    select: re.Match[str]
    but: bool = False

    def for_one(self, number: str) -> str:
        return f"{self.before}{number}号{self.behind}"

    @property
    def is_by_place(self) -> bool:
        return "end" in self.select.groupdict()

    @property
    def is_of_the_rest(self) -> bool:
        """Of those that nobody sees to yet."""
        return bool(self.select.groupdict().get("rest"))

    def among(self, problems: Sequence[tuple[str, str]]) -> list[str]:
        """The numbers that are meant, of numbers with their texts; none where not every word finds its problem."""
        numbers, told = [number for number, _ in problems], self.select.groupdict()
        if "every" in told:
            is_so_many = told["so_many"] in (None, "几") or small(told["so_many"]) == len(numbers)
            return numbers if is_so_many else []
        if self.is_by_place:
            many = small(told["many"]) if told["many"] else 1
            from_the_end = told["last"] or told["end"] == "后"
            return (numbers[-many:] if from_the_end else numbers[:many]) if many <= len(numbers) else []
        if "named" not in told:
            named = [str(one) for one in range(small(told["first"]), small(told["last"]) + 1)]
        elif "号" in told["named"]:
            named = [str(small(one)) for one in re.findall(_N, told["named"])]
        else:
            likest = likest_of(told["named"], [text for _, text in problems])
            named = [number for number, fits in zip(numbers, likest, strict=True) if fits]
        if not named or not set(named) <= set(numbers):
            return []
        return [one for one in numbers if (one in named) != self.but]


def selection(words: str) -> Picked | None:
    """None where no problems are picked out in one of these ways."""
    if len(words) > LONGEST or not _MAY_BE.search(words):
        return None
    if (behind := _BUT_BEHIND.search(words)) and (all_of := _ALL.search(words, 0, behind.start())):
        return Picked(words[: all_of.start()], words[all_of.end() : behind.start()], behind, but=True)
    for pattern in (*_BUT, _FROM_TO, _BY_PLACE, _BY_ITS_MATTER, _ALL_THAT_ARE_OPEN, _EVERY_ONE):
        if found := pattern.search(words):
            return Picked(words[: found.start()], words[found.end() :], found, but=pattern in _BUT)
    return None


def is_left_out(words: str, item: object) -> bool:
    """Whether this is the very problem that the words except."""
    picked = selection(words.replace("签收，", "都签收，")) if item is not None else None
    number = str(item.get("number") if isinstance(item, dict) else item)
    named = picked.select["named"] if picked is not None and picked.but else ""
    return "号" in named and number in (str(small(one)) for one in re.findall(_N, named))


_ALL_DONE = phrase(
    "(?=.*(?:[改弄]|问题))这?([两三四五六七八2-8])[条个项](?:问题|整改)?(?:全?都|全部?)(?:已经?)?(?:整?[改弄](?:[好完]成?|到位|完毕)|完成)了?"
    "(?:[，。 ：]|$)(?!.*(?:[没未不差剩吗]|还[在要]|但|除了|就是))(.*)"
)


_TO_BE_SENT_IN = phrase("(?:^|[，。 ])(?:请|[帮给]我|可以|都)*(?:[报交]上去|提交|上报)[吧了。]*$")


def all_done_and_how(words: str) -> tuple[int, str] | None:
    """三条都改完了，…: how many, and what was done; None where there is a but."""
    found = _ALL_DONE.fullmatch(words)
    if found is None:
        return None
    how = found[2] and (_TO_BE_SENT_IN.sub("", without_numbers(found[2])) or "已整改完成")
    return small(found[1].replace("两", "二")), how
