"""What a message asks to be done to a text, clause by clause. A clause that only points at a part tells the next what it is of."""

from dataclasses import dataclass, field, replace

from bot.language.cards.drafting.adding import added
from bot.language.cards.drafting.draft import NoticeDraft
from bot.language.cards.drafting.values import A_DAY, AN_HOUR, Marked, like
from bot.language.marking import mood
from bot.language.phrase import phrase
from bot.language.text.likeness import telling_pairs

MAY_BE_ONE = phrase(
    "[加补添写放]上|[写放加]进|[那这一半两]句|去掉|删|不[要用]了|别[提写说留]|[改换][成为]|重写|落款|就[说写]|[写提标]一下|漏了"
)
"""Words that are read as a question may be an order all the same."""
LONGEST, MOST_CLAUSES = 200, 10

_PAUSE = phrase("(?<=[，。；！… ])(?![^“]*”)(?![，。；！… ])")
_LEADS_IN = phrase(
    "^(?:[哦噢嗯啊哎诶呃额呀唉]+|对了|等[等下]|等一下|不对|不行|不是(?=[，。 ])|[说写打记]错了|不好意思|(?:那个)+就是|那个(?:那个)+|就是|对(?=[，。 ])|我的意思是|我是说|那么?(?![个句段条半些一两])|然后|另外|还是"
    "|(?:好的?|行|可以)(?=[，。 ])|麻烦你?|请你|请(?=[将把在删]|[改换][成为])|可否|你?[帮给]我|能不能|可不可以|能否|[，。；！… ])+"
)
_TRAILS = phrase(
    "(?:就(?:行|好|可以|成)了?|即可|[好得算]了|好吗|行吗|可以吗|行不行?|[，。 ]其[余他][都的]?不[变动]|[吧啊哈呀呗啦嘛哦]|[，。；！？… ])+$"
)
_ANYHOW = "(?:就|也|都|先|还是|给我?|干脆|全|可以|(?<![不需主重])要(?=[改换])|统一)*"
_NOT = "(?:不要|不用|不必|[别甭莫不])再?(?:[跟和给][他她]们?|告诉[他她]们?|往上|让[^，。]{1,3}?(?=知道|看))?"
_SAY = "(?:[写提说讲留放加发附带记](?:进去|上去?|出来)?|透露|知道|体现|保留|强调|看到)"
_AWAY = "(?:[去删拿划抹掐砍剪省](?:掉|了|除|去|走)|删|省略)"
_STRIKES = (
    phrase(
        f"(?P<what>.*?){_ANYHOW}(?:{_AWAY}|{_NOT}{_SAY}|不需?要|(?<=..)(?:不用|没必要|免|不[用必]?[报交限收写]|不[作做]要求)|(?:显得|是)?多余的?|当我没说)了?"
    ),
    phrase(f"{_ANYHOW}(?:{_AWAY}|{_NOT}{_SAY}|{_NOT}(?=点名)|不要(?=[“最后前第那]))(?P<what>.+?)了?"),
)
_IT = phrase("把?(?:[这那](?:一?半?句话?|[个条段]))?")
_OF_ITS_CLAUSE = phrase("[那这].?[句段条个]|的?事|要求")
_NAMES_A_PART = phrase(f"{_OF_ITS_CLAUSE.pattern}|句|半[截段]|书名|称呼|括号")
_EACH_OF_THEM = phrase("^(?:[两俩三几]个|所有的?|两处)(?=..)")
_DENIES = phrase("(.*?)不(?:用|要|需要)?(.*?)了")
_OF_ALL_OF_IT = phrase("通知(?![里上中的])|说不[用要]了|(?<!往外)发了?$")
_OF_SAYING = phrase("[写提说讲]|透露|知道|点名")
_BY_THE_LETTER = phrase("“|字|[句段]|开头|前[面边头]|[去删拿划砍掐][掉了除去走]|删$")
_QUOTED = phrase("“([^”]+)”")
_SET_OFF = phrase("“([^”]+)”吧?[，。 ][^“]*")
_TO_THE_LETTER = phrase("“|[个俩]字|[去删拿划][掉了除去]")
_ONLY = phrase("(?:[只就光]保?留|只[要写说]|保?留(?!个))下?(?P<what>.+)")
_MOVES = phrase(
    "(?P<what>.+?)[挪放移调搁][到在]?(?:(?P<first>最?前[面边头]|开头|第一句)|最?后[面边头]?|末尾|结尾)去?"
)
_TWICE = phrase("(?P<what>.+?)(?:[多]+[打写]了(?:一[遍个次])?|重复?了|[打写]重了|[打写]了两[遍个次])")
_INTO = "(?:→|[改换][成为到作说用]?|(?:调整|修改|更正|更改|变更|替换)[成为]|写成|应[该当]?(?:[是为作]|[改写][成为作]))"
_REPLACES = phrase(
    f"(?:(?P<nth>第[一二三]|[前后]面?[那一]|最后[那一])个)?(?P<what>“[^”]+”|.+?){_ANYHOW}{_INTO}[： ]?(?P<new>(?!一?下$|个).+)"
)
_NTH = {"第一": 0, "第二": 1, "第三": 2, "前": 0, "后": -1, "最后": -1}
_IS_WRONG = phrase(
    "不是(?P<not>.+)|(?P<what>.+?)(?:[打写说弄搞记]?错了|不对|不合适|不好|不行|来不及|听着.*|太.{1,3}|有点.{1,3}|是废话|[改换]一?下|[说写]得不.{1,3}|容易.+|不够.{1,3}|过[重硬长]|是病句)"
)
_NOT_BUT = phrase("不是(?P<what>[^是]+?)而?是(?P<new>.+)")
_INSTEAD = phrase(f"{_ANYHOW}(?:{_INTO}|[写说是叫用]|而是)[： ]?(?P<new>.+)")
_THIS_NOT_THAT = phrase(
    "(?:应该)?是?(?P<new>[^，。 是]{1,12}?)[，。 ]*不是(?P<what>[^，。 ]{1,12})(?P<rest>[，。 ].*)?"
)
_ALL_ANEW = phrase(
    "重新?(?:[写说填]过?|表述)(?:一[下遍])?|换[个种](?:.{2}的)?说法|换句话(?:跟[他她]们?)?说|写(?:完整|具体)一?[点些](?=：)|(?:整个|全部?)都?[换改][掉了]|[就那]?(?:这[么样]|改成这样)[说写发](?=吧?(?:$|[，： ]))"
)
_ANEW = phrase(
    f"(?:(?:{_ALL_ANEW.pattern})吧?|(?:内容|整个|全部?|整句话?)(?:都|就)?(?:[改换写][成为]|是)|改成这样(?=[，： ])"
    "|你?就(?:跟[他她]们?)?[说写]成?|写成|写(?=“[^”]{10,}”$|：.{10})|要说(?=让)|你?(?:给我?|帮我)?[改换][成为](?![^，。 ：]{2,10}吧[，。 ])(?=：|.{12})|直接[说写]|改说)[，： ]*(?:就[说写])?(?P<new>.{4,})"
)
_WHY_ALL_ANEW = phrase(
    "^(?:[别不行哎呀啊]+[，。！ ])?这(?:话|[样么][说写发])[^：]{0,24}?[，。！ ]+(?=你?(?:改成|就说|写成)：)"
)
_BESIDE_A_VALUE = phrase(f"{_INTO}|[那就是写还用要的了在于到给放交从起]|之?前|号|[改换]|开始")
_IS_A_NO = phrase(
    "(?:^|[，。 ])(?:那?就?算了|(?:别|不用?|不要)(?:跟[他她]们?说|转告|通知|发)了?)[吧啊。]*$|通知就?(?:不要|不用)了|[改换]成只?(?:通知|发给)"
)
_SPEAKS_OF_WRITING = phrase("[加添写注标]|补[上一个]|句|落款|署|[前后][面边头]")
_IS_OF_SOMETHING_ELSE = phrase(
    "^(?:另外|还有[件个]事|顺便问)|[先暂].?[别不].?发|[别不].?发了|取消|撤[销回]|个提醒"
)


@dataclass(slots=True)
class Redrafted:
    """`remarks`: the clauses that were taken for no order, or only perhaps for one. `quotes`: an order has words of the text."""

    text: str
    remarks: list[str]
    quotes: bool


def redrafted(
    text: str, message: str, marked: Marked, *, by_values: bool, literally: bool = False
) -> Redrafted | None:
    """None where the message orders nothing of the text.

    Args:
        by_values: a day or a name that is merely said takes the place of the one in the text.
        literally: it is a heading or a note, of which any word may go by itself.
    """
    if len(message) > LONGEST or len(_PAUSE.findall(message)) > MOST_CLAUSES or _IS_A_NO.search(message):
        return None
    clerk, message = _Clerk(NoticeDraft(text, marked, literally), by_values), _WHY_ALL_ANEW.sub("", message)
    if (turned := _THIS_NOT_THAT.fullmatch(_bare(message))) and clerk.draft.quoted(turned["what"]):
        message = f"不是{turned['what']}，是{turned['new']}{turned['rest'] or ''}"
    clauses = [one for one in _PAUSE.split(message) if one]
    while clauses:
        clauses = clauses[clerk.does(clauses) :]
    remarks = [one.removesuffix("呢") if clerk.draft.was_quoted else one for one in clerk.remarks]
    is_elsewhere = any(_IS_OF_SOMETHING_ELSE.search(one) or mood.asks(one) for one in remarks)
    return (
        None
        if clerk.draft.text == text or is_elsewhere
        else Redrafted(clerk.draft.text, clerk.remarks, clerk.draft.was_quoted)
    )


def _bare(words: str) -> str:
    return _TRAILS.sub("", _LEADS_IN.sub("", words))


@dataclass(slots=True)
class _Clerk:
    """`pointed`: what the clause before has found fault with; `before`: the text before that was struck out."""

    draft: NoticeDraft
    by_values: bool
    pointed: list[str] = field(default_factory=list)
    before: str = ""
    remarks: list[str] = field(default_factory=list)

    def does(self, clauses: list[str]) -> int:
        """The first order; tells how many clauses that was."""
        words = _bare(clauses[0])
        if not words:
            return 1
        taken = next((at for at in range(1, len(clauses)) if self._begins_another(clauses, at)), len(clauses))
        taken = len(clauses) if _ALL_ANEW.fullmatch(words) else taken
        dictated = _bare("".join(clauses[:taken]))
        if not self._is_an_order(words) and (self._writes_anew(dictated) or self._adds(dictated, words)):
            return taken
        if self.pointed and taken == 1 and self._is_only_new_words(words):
            self._in_its_place(words)
        elif not self._changes(words) and not self._points(words):
            self.remarks.append(clauses[0].strip("，。；！… "))
        return 1

    def _is_only_new_words(self, words: str) -> bool:
        """称呼改一下 ‖ 各位书记: they begin or end as the old ones do."""
        old = self.pointed[0]
        is_alike = old[:2] == words[:2] or old[-2:] == words[-2:]
        is_alike = is_alike and (old[0] == words[0] or not words.startswith(("是", "而是")))
        return (
            is_alike and not self.before and abs(len(words) - len(old)) <= 2 and not self._is_an_order(words)
        )

    def _on_trial(self) -> "_Clerk":
        return _Clerk(replace(self.draft), by_values=False)

    def _is_an_order(self, words: str) -> bool:
        """To take something out, or to put something in its place."""
        return not added(self._on_trial().draft, words) and self._on_trial()._changes(words)

    def _begins_another(self, clauses: list[str], at: int) -> bool:
        words = _bare(clauses[at])
        if clauses[at].startswith(("另外", "然后", "再", "最后", "末尾", "落款", "开头")):
            return (
                added(self._on_trial().draft, _bare("".join(clauses[at:])))
                or self._is_an_order(words)
                or clauses[at].startswith("另外")
            )
        return "：" not in "".join(clauses[:at]) and self._is_an_order(words)

    def _adds(self, dictated: str, first: str) -> bool:
        """还有…, 再说一下… may as well lead to another matter."""
        is_added = not (mood.asks(first) and not MAY_BE_ONE.search(first)) and added(self.draft, dictated)
        if is_added and not _SPEAKS_OF_WRITING.search(dictated.replace("参加", "")):
            self.remarks.append(dictated)
        return is_added

    def _writes_anew(self, words: str) -> bool:
        """In the place of what was pointed at, else of it all."""
        found = _ANEW.fullmatch(words)
        if found is None:
            return False
        new = set_off[1] if (set_off := _SET_OFF.fullmatch(found["new"])) else found["new"].strip("“”")
        if self.pointed and not (
            self.before and self.draft.text.removeprefix("请您") in new
        ):  # else he says all that is left again
            return self._in_its_place(new)
        if self.by_values and self._by_its_values(new):
            return True
        may_be_a_part = bool(self.remarks) and 2 * len(new.split("，")[0]) < len(self.draft.text) + 2
        return not may_be_a_part and (new == self.draft.text or self.draft.write(new))

    def _changes(self, words: str) -> bool:
        draft = self.draft
        if (found := _NOT_BUT.fullmatch(words)) and (old := draft.quoted(found["what"])):
            return draft.replace(old, found["new"].strip("“”"))
        if self.pointed and (found := _INSTEAD.fullmatch(words)):
            return self._in_its_place(found["new"].strip("“”"))
        if (found := _TWICE.fullmatch(words)) and (old := draft.quoted(found["what"])):
            return draft.write(draft.text.replace(old * 2, old))
        if (found := _MOVES.fullmatch(words)) and (meant := draft.meant(found["what"])):
            return draft.strike(meant) and draft.add("，".join(meant), first=bool(found["first"]))
        if found := _ONLY.fullmatch(words):
            each = draft.meant(found["what"]) if "和" not in found["what"] else []
            return draft.keep(
                each or [one for what in found["what"].split("和") for one in draft.meant(what)]
            )
        return (
            self._replaces(words)
            or self._strikes(words)
            or (self.by_values and (self._by_its_values(words) or draft.grow(words)))
        )

    def _replaces(self, words: str) -> bool:
        found = _REPLACES.fullmatch(words)
        if found is None:
            return False
        new, draft = found["new"].strip("“”"), self.draft
        nth = next((at for name, at in _NTH.items() if (found["nth"] or "").startswith(name)), None)
        what = _EACH_OF_THEM.sub("", found["what"])
        what += "给我" * (words.startswith("给我", found.end("what")) and f"{what}给我" in draft.text)
        if draft.called(what) and draft.values(new) and self._by_its_values(new):
            return True
        if old := draft.quoted(what):
            return draft.replace(draft.its_value(old, new) or old, new, nth)
        meant = draft.meant(what) if _NAMES_A_PART.search(what) else []
        return len(meant) == 1 and draft.replace(meant[0], new)

    def _strikes(self, words: str) -> bool:
        for found in filter(None, (way.fullmatch(words) for way in _STRIKES)):
            is_it = _IT.fullmatch(found["what"]) is not None
            meant, before = self.pointed if is_it else self.draft.meant(found["what"]), self.draft.text
            to_the_letter = not is_it and bool(
                self.draft.quoted(found["what"]) and _TO_THE_LETTER.search(words)
            )
            is_whole = not self.draft.literally and (
                is_it or (_OF_ITS_CLAUSE.search(found["what"]) and not to_the_letter)
            )
            if (
                meant
                and not self._is_its_point(meant, words)
                and (
                    (is_whole and self.draft.strike_its_clause(meant))
                    or self.draft.strike(meant, to_the_letter=to_the_letter)
                )
            ):
                self.pointed, self.before = meant, before
                return True
        return False

    def _is_its_point(self, meant: list[str], order: str) -> bool:
        """总结先不要了, of a notice that asks for one: he may want none of it sent."""
        first, *rest = self.draft.clauses
        if self.draft.literally:
            return False
        if _OF_ALL_OF_IT.search(order):
            return True
        is_short = len(first) <= len("".join(rest)) + 2 and _OF_SAYING.search(order)
        return meant[0] in first and not _BY_THE_LETTER.search(order) and not is_short

    def _points(self, words: str) -> bool:
        """1500太多了, 不是周五, 纸质的不用交了."""
        wrong = _IS_WRONG.fullmatch(words)
        named = [one.words for one in self.draft.values() if one.words.rstrip("字元份本") in words]
        struck = next(filter(None, (way.fullmatch(words) for way in _STRIKES)), None)
        what = (wrong["not"] or wrong["what"]) if wrong else struck["what"] if struck else ""
        meant = self.draft.meant(what) if what else []
        meant = meant or (
            self.draft.meant(denied[1] + denied[2]) if (denied := _DENIES.fullmatch(words)) else []
        )
        meant = meant or [one for one in _QUOTED.findall(words)[-1:] if one in self.draft.text]
        self.pointed, self.before = meant or named[:1] or self.pointed, "" if meant or named else self.before
        return bool(wrong and meant)

    def _in_its_place(self, new: str) -> bool:
        now, self.draft.text = self.draft.text, self.before or self.draft.text
        values = self.draft.values(new)
        is_a_value = (
            len(values) == 1
            and like(values[0], self.draft.values(self.pointed[0]))
            and self._by_its_values(new)
        )
        is_done = bool(is_a_value) or self.draft.replace(self.pointed[0], new)
        self.draft.text = self.draft.text if is_done else now
        self.pointed, self.before = [], ""
        return is_done

    def _by_its_values(self, words: str) -> bool:
        """三份; 交给陈立: all else in the words stands in the text already."""
        old, said = self.draft.values(), self.draft.values(words)
        rest = words
        for one in said:
            rest = rest.replace(one.words, "")
        rest = _BESIDE_A_VALUE.sub("", rest)
        rest = "" if self.draft.called(rest) and len(rest) <= len("截止日期") else rest
        kept = {one.kind for one in said if one in old}
        new = [one for one in said if one.kind not in kept]
        if not new or set(rest) - set(self.draft.text) or mood.asks(words):
            return False
        pointed = [one for one in old if any(part in one.words or one.words in part for part in self.pointed)]
        made = [self.draft.exchange(one, pointed) or self.draft.exchange(one, old) for one in new]
        if made == [True, False] and [one.kind for one in new] == [
            A_DAY,
            AN_HOUR,
        ]:  # 24号中午前, for a bare day
            self.draft.replace(new[0].words, new[0].words + new[1].words)
        return any(made)


_OF_THE_WORDING = phrase("[那这末半一两]句|[改换写][成为]|[就光只][说写]|重新?[说写]|“|正文|套话")
_NOT_AT_ALL = phrase(
    "取消|撤|作废|算了|(?:别|不用?|不要|不必)(?:再|给我|麻烦)?(?:发|通知|转告?|告诉|跟|说了)|自己|当面|已经|^(?:那|先|哦)?不[用要必]?了"
)


def is_of_a_part(text: str, message: str) -> bool:
    """别扯王芳了，光说少书就行: whatever it is to become, this is no no to all of it."""
    names_one = _OF_THE_WORDING.search(message) or telling_pairs(text, []) & telling_pairs(message, [])
    return bool(names_one) and not _NOT_AT_ALL.search(message)


def may_be_of_its_words(message: str) -> bool:
    """Of what was not understood: it is no question, and not about when or to whom they go."""
    return len(message) > len("等一下再说") and not mood.asks(message) and "发" not in message


_FOR_A_ROW = phrase(
    "(?!.*(?:另外|还有|再[跟和给加补]|也))(?P<head>[^：]{0,30}?(?:(?:不对|别|不是|错了)[^：]*[说写是]|[的话容](?:应该)?(?:是|[改写换][成为])|就[^：，]{0,8}[说写]))：(?P<words>.{4,})"
)


def anew_for_a_row(message: str) -> tuple[str, str]:
    """What stands before the colon, and the new words; both empty where he dictates none in the place of others."""
    found = _FOR_A_ROW.fullmatch(message)
    return (found["head"], found["words"].rstrip("。")) if found else ("", "")
