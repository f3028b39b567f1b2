"""急死我了，跟张书记说我等着订票: a word for one person, apart from the talk before and behind it [decision 237].

What follows the order is for him. What stands before it is, where it tells what that is about, or nothing follows.
"""

from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.exactly.order_to_one import HIM, PAUSES, OrderToOne, order_to_one
from bot.language.exactly.relaying import to_him, without_asides
from bot.language.exactly.words_and_order import is_said_to_us
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.to_the_clerk import without_its_close

LONGEST, SHORTEST, A_SENTENCE = 100, 3, 10
_EDGES = PAUSES.replace("？", "")
_CLAUSE = phrase(f"[^{PAUSES}]+[{PAUSES}]*")
_NEEDS_MORE_CARE = phrase(
    "除[了外]|不对|[说打]错|算了|提醒我|\n|“|[点号天]再?(?:发(?![给言展现])|告诉|提醒)|(?:别|不[用要必])再?(?:告诉|通知|催|提醒|跟)"
)
"""He puts himself right, it is quoted, or is to go out later."""
_ANOTHER_MATTER = phrase("[，。； ](?:另外|对了|顺便|还有|再(?![晚迟拖不])|然后)")
_ASKS_US = phrase("(?:[吗么？]|没有?|了吧|不)[啊呀。？]*$")
_WOULD_YOU = phrase("(?:好|行|可以|成)[吗么不]行?[？。]?")
A_MATTER = phrase(
    "党费|假|问题|整改|验收|延期|异议|会议|[委大组活]会|开会|学习|党[课日]|签到|补学|笔记|记录|材料|台账|公开栏|总结|报告|心得|照片|名单|名册|钥匙|志愿|谈[心话]|申报|检查|[0-9]号(?![之以]?前)"
)
_SIGHS = (
    "[！唉哎嗯哦呀嘛呗咧喂啊吧]|怎么|咋|又是|还是这样|人家|[急烦气累愁]死|头.{0,2}[大疼]|心累|真是|太.{1,3}了|像.{0,2}话|[拖忘催扯]|多少遍|几[回遍]|听说|想起|食堂|吃[完饭]|长话"
    "|^(?:那|这[个不]|好|行|中|对|汗|服了|晓得|知道|明白|收到|辛苦|谢|[oO][kK]|先不|最后那|第.个|趁|刚|每[次回个]|也不|还有|一个都)"
)
_IS_A_SIGH = phrase(_SIGHS)
_IS_ONLY_A_SIGH = phrase(f"^(?:{_SIGHS})|差点|头.{{0,2}}[大疼]|[急烦气累愁]死")
_IS_CHAT = phrase(f"[我俺咱你您他她{HIM}]|领导|书记|(.)也\\1不|{_SIGHS}")
_IS_NOT_FOR_HIM = phrase(f"[他她{HIM}你您]|不是|发错|想起|开庭|没空|打电话|像.{{0,2}}话|听说")
_CLOSES = phrase(
    f"(?:[{PAUSES}]+(?:(?:其[他余]|别的)没事了|不用回我|现在就发|(?:说得?|语气)?(?:委婉|客气|正式).{{0,9}}|这个?应该不难吧|我先?[^，。]{{1,3}}(?:一?会儿?)|我先[^，。]{{1,6}}了"
    f"|多谢晒?|别忘了发.?|你去提醒|发[他她]吧|(?:拜托)+|我自己不[敢好].*)(?:，[^。]*叫我)?|(?:好了|行了|嗯对)?(?:就这样了?|就这个?事|没别的了)|你看着[发办写])[吧啊哈]?[{PAUSES}]*$"
)
_ONLY_URGES = phrase(
    f"抓紧|赶[紧快]|尽[快早]|快点|麻溜的?|[让叫请][他她您]|[办看弄]|一?下|点|[{PAUSES}吧啊哈呗]"
)
_BY_HIM = phrase("(?:(?<=[由等请让叫])|(?<=麻烦|[转交发]给|给过))[他她](?![们俩])")
_SAYS = phrase("^说(?![清明一说])")
_OF_ANOTHER = phrase("[他她]")
_BEGINS_WITH_ITS_POINT = phrase("我想[找约]您|[^，]+？")
_ONLY_OF_DUES = phrase("(?:抓紧|赶[紧快]|尽快|把|[交收缴]|党费|一?下|了)*")
_MAY_BE_TALK = phrase(
    f"[{PAUSES}](?:{_SIGHS})|[他她]|[你您][^，。]{{0,4}}(?:[说发讲写问催转记]|告诉|提醒)|别[说提讲]|谢|麻烦|辛苦|拜托|不好意思|怕|不[敢好]|就这|别的|微信|电话|消息"
)
_SPEAKS_TO_HIM = phrase(f"[{PAUSES}](?:[你您]们?|[让请][他她]们?)先?(?![帮替给]我[说发跟记]|[跟说发告转])..")
_HIS_WILL = phrase("[他她]?(?:愿不愿|想不想|肯不肯|方不方便|有没有(?:空|时间)|愿意|方便)")
_BY_HIS_NAME = phrase(f"(?<=[在给让由定放]){HIM}(?:同志)?")


@dataclass(frozen=True, slots=True)
class WordToOne:
    """`whom` and `how` as in its order; the clauses of its `story`, and the `words` that follow the order."""

    whom: Person | None
    how: str
    story: tuple[str, ...]
    words: str
    is_to_the_letter: bool

    @property
    def only_urges(self) -> bool:
        return len(_ONLY_URGES.sub("", self.words)) < SHORTEST - 1

    @property
    def speaks_to_him(self) -> bool:
        """我晚到，你先主持: more than a word of his lateness would say."""
        return _SPEAKS_TO_HIM.search(self.words) is not None

    @property
    def asks_his_will(self) -> bool:
        """问问祁佳愿不愿意…: no record can tell that."""
        return self.how == "asks" and _HIS_WILL.match(self.words) is not None

    def is_as_well_said(self, read: str) -> bool:
        """In words of ours, which name their matter."""
        return read.startswith("关于") or (
            read.startswith("请交") and _ONLY_OF_DUES.fullmatch(self.words) is not None
        )

    def in_full(self, as_read: str = "") -> str:
        """With as much of the story as is needed. Last clauses that were left out `as_read` are put back, unless they are talk."""
        if not self.words:
            told = (one for one in self.story if not _IS_ONLY_A_SIGH.search(one) and len(one) > 1)
            return "，".join(_spoken_to(one) for one in told if HIM not in _spoken_to(one)) * (
                self.how == "tells"
            )
        if as_read and (self.is_to_the_letter or _BEGINS_WITH_ITS_POINT.match(as_read)):
            return as_read
        words = _spoken_to(self.words)
        before, start, rest = as_read.rpartition(words.removeprefix("请您")[:SHORTEST])
        head, read, tail = words.partition(start + rest) if start else ("", "", "")
        words = head + read if read and tail[:1] in tuple(PAUSES) and _is_only_talk(tail) else words
        stands_alone = len(words) >= A_SENTENCE and A_MATTER.search(words) is not None
        story = [
            _spoken_to(one) for one in self.story if not start or one[-SHORTEST:] in before or HIM in one
        ]
        is_of_another = bool(start) and _OF_ANOTHER.search(words) is not None  # the story tells who that is
        about = [one for one in story if is_of_another or _tells_of_it(one, is_needed=not stands_alone)]
        is_polite = self.how != "has" or words.startswith(("请", "麻烦"))
        return "，".join([*about, words if is_polite else f"请您{words}"]).strip(_EDGES)


def word_to_one(said: Said) -> WordToOne | None:
    """None where several are told, or the message is more than that."""
    order = its_order(said)
    is_one = order is not None and not order.is_to_their_secretary
    return word_of(order, is_to_the_letter="：" in said.words) if order and is_one else None


def its_order(said: Said) -> OrderToOne | None:
    if len(said.words) > LONGEST or _NEEDS_MORE_CARE.search(said.words, 1) or forwarded(said.source):
        return None
    return order_to_one(said)


def word_of(order: OrderToOne, *, is_to_the_letter: bool = False) -> WordToOne | None:
    if _ANOTHER_MATTER.search(order.behind) or _WOULD_YOU.fullmatch(order.behind):
        return None
    if order.how != "asks" and _ASKS_US.search(order.behind):
        return None
    behind = _CLOSES.sub("", f"，{without_asides(order.behind)}").removeprefix("，")
    clauses = _CLAUSE.findall(without_its_close(behind))
    until = next((at for at, one in enumerate(clauses) if at and is_said_to_us(one)), len(clauses))
    words = "".join(one for one in clauses[:until] if not is_said_to_us(one))
    story = (one.strip(PAUSES) for one in _CLAUSE.findall(without_asides(order.before)))
    return WordToOne(order.whom, order.how, tuple(story), words.strip(_EDGES), is_to_the_letter)


def _is_only_talk(tail: str) -> bool:
    return _MAY_BE_TALK.search(tail) is not None and not any(map(str.isdigit, tail))


def _tells_of_it(clause: str, *, is_needed: bool) -> bool:
    is_with_him = "您" in clause and not _IS_A_SIGH.search(
        clause.rstrip("吧呀").removeprefix("那个")
    )  # 记录本在您柜子里
    if A_MATTER.search(clause):
        return is_with_him or (
            not _IS_NOT_FOR_HIM.search(clause) and (is_needed or not _IS_CHAT.search(clause))
        )
    return is_needed and len(clause) > SHORTEST and not _IS_CHAT.search(clause)


def _spoken_to(words: str) -> str:
    words = _BY_HIS_NAME.sub("您", _SAYS.sub("", words).replace("喊他", "让他"))
    return _BY_HIM.sub("您", to_him(words))
