"""A text that is being changed, and how its parts are pointed at: quoted, by their place, by their kind or by their matter."""

import re
from dataclasses import dataclass
from difflib import SequenceMatcher

from bot.language.cards.drafting import values
from bot.language.cards.drafting.values import Marked, Particular, in_place_of, like, values_in
from bot.language.phrase import phrase
from bot.language.text.normalise import LONGEST

_CLAUSE = phrase("[^，。；！？ \n]+[，。；！？ \n]*")
_ITEM = phrase("[^，。；、 \n]+[，。；、 \n]*")
_PAUSES = "，。；！？、： \n"
_QUOTES = "“”‘’'\""
_A_WHOLE_ONE = "(?:的?[那这][一两几]?(?:半?句话?|[段条行点块项截])|的?[那这]个?(?:事儿?|要求|说法)|的(?:事[儿情]?|要求|内容|话|部分)|[那这][个些])"
_POINTS_AT_ONE = phrase(f"(?P<what>.+?){_A_WHOLE_ONE}")
_AROUND = phrase(
    "^(?:把|将|那么?|还有|然后|另外|再|[里中]面?的|关于|[前后]面的|开头的|最后的?(?=..)|[这那]个(?=..))+|(?:(?<=^.)字|[这那]?[几一二两三四五六俩仨]个?字|[这那]个?词儿?|[这那]个?说法)$"
)
_BY_PLACE = phrase(
    "(?:(?P<last>最后面?|末尾?|结尾|后[面边头]?)|(?P<first>开头|最前面|前[面边头]?|头)|(?P<middle>中间)|第(?P<nth>[一二三四五]))"
    "的?[那这]?(?P<many>[一两二三])?(?:半?句.{0,3}|半[截段]|[段条点行项截]|[个的](?=$))?"
)
_COUNTED = {"一": 1, "两": 2, "二": 2, "三": 3, "四": 4, "五": 5}
_BY_KIND = {
    values.A_DAY: phrase("日[期子]|期限|截止|时间"), values.AN_HOUR: phrase("时间|钟点|几点"), values.A_PLACE: phrase("地[点方址]|房间"),
    values.A_PHONE: phrase("电话|号码|分机|手机"), values.A_NAME: phrase("名字|[人姓点]名|(?:联系|负责)人"),
    values.A_COUNT: phrase("[字钱分份人]数|数[量字额目]|金额|具体数|多少钱"), values.A_BRANCH: phrase("点名"),
}  # fmt: skip
_BY_ITS_TONE = {
    phrase("客[套气]|寒暄|问候"): phrase("不好意思|打扰|麻烦您了|辛苦|谢谢|感谢|您好|大家好"),
    phrase("道歉|抱歉"): phrase("不好意思|对不起|抱歉|添麻烦|见谅"),
    phrase("称呼"): phrase("^各位|^同志们|^.{0,3}书记[，：]"),
}
_IN_QUOTES = phrase("“([^”]+)”")
_ONE_OF_A_ROW = phrase("(?<=、)[^，。；、]+")
_BRACKETS = phrase("（[^）]*(?:）|$)")
_TITLE = phrase("《[^》]*》")
_TELLS_NOTHING = frozenset("的了请我你您他她是在有不要和与把就都也这那个一事说写提交用，。")
_LEANS_ON_IT = phrase("[请于在到给由和及并，、]+$")
_LEFT_HANGING = phrase("（）|(?<=、)、|、(?=$|[，。])")
A_REST = 3
"""So few characters are no clause."""


@dataclass(slots=True)
class NoticeDraft:
    """Each change tells whether it could be made. `was_quoted`: some of its own words have been pointed at."""

    text: str
    marked: Marked
    literally: bool = False
    was_quoted: bool = False

    @property
    def clauses(self) -> list[str]:
        return (_ITEM if self.literally else _CLAUSE).findall(self.text)

    def values(self, words: str | None = None) -> list[Particular]:
        return values_in(self.text if words is None else words, self.marked)

    # ------------------------------------------------------------------ what is meant

    def quoted(self, words: str) -> str:
        """The words as they stand in the text; empty where they do not."""
        tried = (
            words,
            *_IN_QUOTES.findall(words)[-1:],
            _AROUND.sub("", words),
        )
        found = next((one for one in (one.strip(_QUOTES) for one in tried) if one and self._places(one)), "")
        self.was_quoted |= bool(found)
        return found

    def _places(self, words: str) -> list[int]:
        """20 does not stand in 1200, nor 一月 in 十一月."""
        before = (
            "(?<![0-9])" if words[0].isdigit() else "(?<![十二三])" * (words[0] in "一二三四五六七八九十")
        )
        behind = "(?![0-9])" * words[-1].isdigit()
        return [found.start() for found in re.finditer(before + re.escape(words) + behind, self.text)]

    def meant(self, words: str) -> list[str]:
        """The stretches of the text that some words point at."""
        if quoted := self.quoted(words):
            return [quoted]
        whole = _POINTS_AT_ONE.fullmatch(words)
        matter = _AROUND.sub("", whole["what"] if whole else words).strip(_QUOTES).removesuffix("的")
        found = self._by_place(words.removeprefix("把")) or self._that_have(matter) or self._of_a_kind(matter)
        if not found and self.literally and (stretch := self.shared_with(matter)):
            return (
                [one.rstrip(_PAUSES) for one in self._that_have(stretch)] if whole else [self.quoted(stretch)]
            )
        found = found or [one for one in _ONE_OF_A_ROW.findall(self.text) if matter.endswith(one)]
        return [one.rstrip(_PAUSES) for one in found or self._likest(matter)]

    def shared_with(self, words: str) -> str:
        """The longest stretch of the text that stands in the words, if that is a word."""
        at, _, length = SequenceMatcher(None, self.text, words, autojunk=False).find_longest_match()
        stretch = self.text[at : at + length].strip(_PAUSES)
        return stretch if len(stretch) > 1 and set(stretch) - _TELLS_NOTHING and self._places(stretch) else ""

    def _by_place(self, words: str) -> list[str]:
        found, clauses = _BY_PLACE.fullmatch(words), self.clauses
        if found is None:
            return []
        many = _COUNTED[found["many"] or "一"]
        if found["nth"]:
            return clauses[_COUNTED[found["nth"]] - 1 :][:1]
        return clauses[-many:] if found["last"] else clauses[:many] if found["first"] else clauses[1:-1]

    def _that_have(self, matter: str) -> list[str]:
        if matter.startswith(("括号", "书名")):
            return (_BRACKETS if matter[0] == "括" else _TITLE).findall(self.text)
        if matter.startswith(("逗号后", "逗号以后", "逗号之后")):
            return self.clauses[1:]
        if tone := next((words for name, words in _BY_ITS_TONE.items() if name.search(matter)), None):
            return [one for one in self.clauses if tone.search(one)]
        return [one for one in self.clauses if matter and matter in one]

    def _of_a_kind(self, matter: str) -> list[str]:
        kinds = {kind for kind, name in _BY_KIND.items() if name.search(matter)}
        return [one.words for one in self.values() if one.kind in kinds] if kinds else []

    def _likest(self, matter: str) -> list[str]:
        """盖章 is 加盖公章: the one clause that has most of its characters, if that is half of them."""
        telling = set(matter) - _TELLS_NOTHING
        shared = [len(telling & set(one)) for one in self.clauses]
        most = max(shared, default=0)
        is_one = (
            shared.count(most) == 1
            and most > 0
            and 2 * most >= len(telling)
            and most >= min(2, len(telling) - 1)
        )
        return [self.clauses[shared.index(most)]] if is_one else []

    def its_value(self, label: str, new: str) -> str:
        """联系人换王芳, 刑庭支部应是8篇: the value of that kind which follows the words."""
        now = [one for one in self.values(new) if one.words == new]
        behind = self.text.partition(label)[2].lstrip("：是为 ")
        if not now or like(now[0], self.values(label)):
            return ""
        return next((one.words for one in like(now[0], self.values()) if behind.startswith(one.words)), "")

    def called(self, label: str) -> list[Particular]:
        """日期, 联系人: the values of that kind."""
        return [one for one in self.values() if one.kind in _BY_KIND and _BY_KIND[one.kind].search(label)]

    # ------------------------------------------------------------------ changes

    def strike(self, stretches: list[str], *, to_the_letter: bool = False) -> bool:
        """With the rest of its clause, where that would say nothing by itself. Never all of the text."""
        text = self.text
        for one in stretches:
            clause = next((clause for clause in _CLAUSE.findall(text) if one in clause), one)
            before, _, behind = clause.partition(one)
            before = before if behind.strip(_PAUSES) else _LEANS_ON_IT.sub("", before)
            rest = before + (behind.lstrip("和及、") if not before or before[-1] in "和及、" else behind)
            is_none = len(rest.strip(_PAUSES)) <= A_REST and not (to_the_letter or self.literally)
            text = text.replace(clause, "" if is_none or not rest.strip(_PAUSES) else rest, 1)
        return self._becomes(_LEFT_HANGING.sub("", text))

    def strike_its_clause(self, stretches: list[str]) -> bool:
        return self.keep([one for one in self.clauses if not any(part in one for part in stretches)])

    def keep(self, stretches: list[str]) -> bool:
        return self._becomes("".join(one for one in self.clauses if any(part in one for part in stretches)))

    def replace(self, old: str, new: str, nth: int | None = None) -> bool:
        """What is said again of the words around it is not written twice."""
        is_its_clause = any(one.rstrip(_PAUSES) == f"{old}了" for one in self.clauses)
        old += "了" * is_its_clause
        places = self._places(old) if old else []
        if not places or not new or (nth is not None and not -len(places) <= nth < len(places)):
            return False
        was, now = self.values(old), self.values(new)
        if [one.words for one in (*was, *now)] == [old, new] and like(now[0], was):
            new = in_place_of(was[0], now[0])
        text = self.text
        for at in reversed(places if nth is None else [places[nth]]):
            text = (
                text[:at] + _but_what_is_there(text[:at], new, text[at + len(old) :]) + text[at + len(old) :]
            )
        return self._becomes(text)

    def exchange(self, new: Particular, among: list[Particular]) -> bool:
        """For the one of its kind."""
        old = like(new, among)
        return len(old) == 1 and self.replace(old[0].words, in_place_of(old[0], new))

    def grow(self, words: str) -> bool:
        """二楼东侧走廊 for 二楼走廊, 姓名和部门 for 姓名: what stands there, with something more in it or behind it."""
        for head in range(len(words) - 1, 1, -1):
            for tail in range(len(words) - head - 1, -1, -1):
                old = words[:head] + words[len(words) - tail :]
                goes_on = tail > 1 or (not tail and words[head] in "和及、与")
                if goes_on and self.text.count(old) == 1 and words not in self.text:
                    return self._becomes(self.text.replace(old, words))
        return False

    def add(self, words: str, *, first: bool = False) -> bool:
        parts = (words, self.text) if first else (self.text, words)
        joint = (
            ""
            if parts[1].startswith("（")
            else "。"
            if parts[0].endswith("。")
            else ""
            if parts[0].endswith(("！", "？", "：", "】"))
            else "，"
        )
        return bool(words) and self._becomes(joint.join(filter(None, (parts[0].rstrip("，。； "), parts[1]))))

    def sign(self, name: str) -> bool:
        return self._becomes(f"{self.text}（{name}）")

    def insert(self, words: str, beside: str, *, before: bool) -> bool:
        places = self._places(beside)
        at = places[0] + (0 if before else len(beside)) if places else None
        self.was_quoted |= at is not None
        return at is not None and self._becomes(self.text[:at] + words + self.text[at:])

    def write(self, words: str) -> bool:
        return self._becomes(words)

    def _becomes(self, text: str) -> bool:
        text = text.strip("，。；、： \n")
        if not 0 < len(text) <= LONGEST or text == self.text.strip("，。；、： \n"):
            return False
        self.text = text
        return True


def _but_what_is_there(before: str, new: str, behind: str) -> str:
    """替李强 for 陈立, in 可以替陈立值班."""
    lead = next(
        (n for n in range(len(new) - 1, 0, -1) if before.endswith(new[:n]) and not new[n - 1].isdigit()), 0
    )
    new = new[lead:]
    tail = next(
        (n for n in range(len(new) - 1, 0, -1) if behind.startswith(new[-n:]) and not new[-n].isdigit()), 0
    )
    return new[: len(new) - tail]
