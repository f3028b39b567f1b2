"""急死我了，跟张书记说我等着订票: a word for one person, apart from the talk before and behind it [decision 237].

What follows the order is for him. What stands before it is, only where it tells what that is about.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.exactly.relaying import to_him, without_asides
from bot.language.exactly.words_and_order import ENDS, ONCE, PLEASE, SAYS, TELLS, URGES, is_said_to_us
from bot.language.marking.marks import NAME
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.to_the_clerk import without_its_close

LONGEST, SHORTEST, A_SENTENCE = 100, 3, 10
MAY_BE_ONE = phrase("[告催问让叫喊说讲]|通知|提醒|[带捎传].话|发.消息|请")
_HIM = "⢀"
"""Stands for his name, in whatever form it is said."""
_WHOM = f"(?:{_HIM}|[他她](?![们俩的]))(?:同志|[姐哥]|老师)?"
_PAUSES = "，。；：！？~… "
_BEGINS = f"(?:^|(?<=[{_PAUSES}])|(?<![跟和给问诉烦谢])(?=[你您]|[帮替]我|麻烦|劳驾))"
_ORDER = phrase(
    f"{_BEGINS}{PLEASE}(?:(?:(?P<urges>{URGES})|{TELLS}|(?P<asks>问一?问|问)){ONCE}?{_WHOM}{ONCE}?"
    f"|[跟给和向同]{_WHOM}(?:{SAYS})(?:{ONCE}|一个)?|(?P<has>[让叫喊请]){_WHOM})"
    f"(?![的和跟与及、了过{_HIM}]|那边|说的|[他她]们)(?:{ENDS}(?=[{_PAUSES}]|$))?[{_PAUSES}]*(?:就?说(?![一说明])[，： ]?)?"
)
_CLAUSE = phrase(f"[^{_PAUSES}]+[{_PAUSES}]*")
_NEEDS_MORE_CARE = phrase(
    "除[了外]|不对|[说打]错|算了|提醒我|\n|“|[点号天]再?[发告提]|(?:别|不[用要必])再?(?:告诉|通知|催|提醒|跟)"
)
"""He puts himself right, it is quoted, or is to go out later."""
_ANOTHER_MATTER = phrase("[，。； ](?:另外|对了|顺便|还有|再|然后)")
A_MATTER = phrase(
    "党费|假|问题|整改|验收|延期|异议|会议|[委大组活]会|开会|学习|党[课日]|签到|补学|笔记|记录|材料|台账|公开栏|总结|报告|心得|照片|名单|名册|钥匙|志愿|谈[心话]|申报|检查|[0-9]号(?![之以]?前)"
)
_IS_CHAT = phrase(
    f"[我俺咱你您他她{_HIM}]|[！唉哎嗯哦呀嘛呗咧喂]|怎么|咋|又是|还是这样|人家|领导|书记|[急烦气累愁]死|头[大疼]|心累|真是|太.{{1,3}}了|[拖忘催扯]|多少遍|几[回遍]"
    "|^(?:那|这[个不]|好|行|中|对|汗|晓得|知道|明白|收到|辛苦|谢|[oO][kK]|先不|最后那|第.个|趁|刚|每[次回个]|也不|还有)|才想起|食堂|吃完"
)
_IS_OF_HIMSELF = phrase(f"[他她{_HIM}你您]|想起|开庭|没空|打电话")
_CLOSES = phrase(
    f"(?:[{_PAUSES}]+(?:其[他余]没事了|不用回我|现在就发|说得?(?:委婉|客气|正式).{{0,3}}|这个?应该不难吧|我先[^，。]{{1,6}}(?:会儿?|了)(?:，[^。]*叫我)?|多谢晒?)|(?:好了|行了)?就这样了?|你看着[发办写])[吧啊哈]?[{_PAUSES}]*$"
)
_ONLY_URGES = phrase(
    f"抓紧|赶[紧快]|尽[快早]|快点|麻溜的?|[让叫请][他她您]|[办看弄]|一?下|点|[{_PAUSES}吧啊哈呗]"
)
_BY_HIM = phrase(
    "(?<=[由等请让叫])[他她](?![们俩])|(?<=麻烦)[他她](?![们俩])|(?<=[转交发]给)[他她](?![们俩])|(?<=给过)[他她]"
)
_WOULD_YOU = phrase("(?:好|行|可以|成)[吗么不]行?[？。]?")
_ASKS_US = phrase("(?:[吗么？]|没有?|了吧|不)[啊呀。？]*$")


@dataclass(frozen=True, slots=True)
class WordToOne:
    """`whom` is None where it is only 他. `how`: he `tells`, `urges` or `asks` him, or `has` him do something."""

    whom: Person | None
    how: str
    story: tuple[str, ...]
    words: str

    @property
    def only_urges(self) -> bool:
        return len(_ONLY_URGES.sub("", self.words)) < SHORTEST - 1

    def in_full(self, as_read: str = "") -> str:
        """With as much of the story as is needed. What was left out `as_read` is not put back, unless it is all of his words."""
        words = _spoken_to(self.words)
        before, start, rest = (
            as_read.rpartition(words.removeprefix("请您")[:SHORTEST]) if words else ("", "", "")
        )
        is_cut = bool(start) and len(start + rest) >= SHORTEST + 1 and start + rest in words
        words = words[: words.index(start + rest)] + start + rest if is_cut else words
        stands_alone = len(words) >= A_SENTENCE and A_MATTER.search(words) is not None
        story = [one for one in self.story if not start or one[-SHORTEST:] in before]
        told = [one for one in story if _tells_of_it(one, is_needed=not stands_alone)]
        polite = self.how == "has" and words and not words.startswith(("请", "麻烦"))
        return "，".join([*told, "请您" * bool(polite) + words]).strip(_PAUSES.replace("？", ""))


def word_to_one(said: Said) -> WordToOne | None:
    """None where several are told, or the message is more than that."""
    if len(said.words) > LONGEST or _NEEDS_MORE_CARE.search(said.words, 1) or forwarded(said.source):
        return None
    people = [one for one in dict.fromkeys(said.known()) if one != said.speaker]
    found = [(one, order) for one in people if (order := _ORDER.search(_with_him(said, one)))]
    by_name = [(one, order) for one, order in found if _HIM in order[0]]
    if len(by_name) == 1 or (len(people) == 1 and found):
        whom, order = (by_name or found)[0]
        return _taken_apart(order, whom, _as_he_is_called(said, whom))
    order = None if said.first(NAME) else _ORDER.search(said.words)
    return order and _taken_apart(order, None, "")


def _taken_apart(order: re.Match[str], whom: Person | None, name: str) -> WordToOne | None:
    how = next((one for one in ("urges", "asks", "has") if order[one]), "tells")
    behind = order.string[order.end() :]
    if (
        _ANOTHER_MATTER.search(behind)
        or (how != "asks" and _ASKS_US.search(behind))
        or _WOULD_YOU.fullmatch(behind)
    ):
        return None
    clauses = _CLAUSE.findall(without_its_close(_CLOSES.sub("", without_asides(behind))))
    until = next((at for at, one in enumerate(clauses) if at and is_said_to_us(one)), len(clauses))
    words = "".join(one for one in clauses[:until] if not is_said_to_us(one)).replace(_HIM, name)
    story = (one.strip(_PAUSES) for one in _CLAUSE.findall(order.string[: order.start()]))
    return WordToOne(whom, how, tuple(story), words.strip(_PAUSES.replace("？", "")))


def _tells_of_it(clause: str, *, is_needed: bool) -> bool:
    if A_MATTER.search(clause):
        return not _IS_OF_HIMSELF.search(clause) and (is_needed or not _IS_CHAT.search(clause))
    return is_needed and len(clause) > SHORTEST and not _IS_CHAT.search(clause)


def _spoken_to(words: str) -> str:
    return to_him(_BY_HIM.sub("您", words.removeprefix("说").replace("喊他", "让他")))


def _forms_of(said: Said, person: Person) -> Sequence[str]:
    return sorted({one.words for one in said.values(NAME) if one.person == person}, key=len, reverse=True)


def _as_he_is_called(said: Said, person: Person) -> str:
    return _forms_of(said, person)[0]


def _with_him(said: Said, person: Person) -> str:
    return re.sub("|".join(map(re.escape, _forms_of(said, person))), _HIM, said.words)
