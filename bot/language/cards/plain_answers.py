"""Answers that need no weighing: nothing but what was asked for, several of what was offered, and what is no yes whatever else it is."""

import re
from unicodedata import normalize

from bot.language.cards.choosing import chosen, wanted
from bot.language.cards.no_no import keeps_it
from bot.language.cards.settling import CHANGES
from bot.language.intents import NONE_OF_THESE, Intent, Settles, Waiting
from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, ITEM, LENGTH, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ANSWERED_BY = {
    "branch": BRANCH,
    "item": ITEM,
    "date": DAY,
    "to": DAY,
    "until": DAY,
    "minutes": LENGTH,
    "name": NAME,
    "chair": NAME,
    "recorder": NAME,
    "lecturer": NAME,
}
"""The marks that answer a question for these slots."""
_BESIDE_IT = phrase("[，。 ！、的是就吧啊那呀哦]|支部|我说|同志|应该|[这那]个|整整|大概|差不多|左右")
_NO_YES = phrase(
    "(?:没|没有|别|莫|不要|不用)(?:让|叫|要|说过?|给我|帮我|你)*(?:登|记(?!错))|(?<!没问题)[吗么][？?]?$|[？?]$|(?<![不别])(?<!不用)[改换][成为到]|确认不了|(?<![不别])(?<!不用)[分拆]开|(?<![没不木冇])有问题$|^好.{0,3}还是(?:取消|算了)|(?:一下|了|完|会儿?|后)再(?:确认|登|说)|(?:不能|没法|[先暂][不别])确认"
)
"""刚才那个没登记吧, 我没让你登记."""
_YES = phrase(
    "(?:(?:1|好的?|好嘞|行|可以|嗯++|对|是的?|没错|没问题|确认|同意|ok|okay|就这样|登吧|记吧|登记吧|记上吧)(?:的|吧|呀|啊|了|滴|哒)?[，,。.！!~～ 👌👍🙏✅]*){1,3}"
    "(?:(?:再|顺便|麻烦|请)*(?:通知|告诉|跟)(?:一下)?(?:大家|各位|大伙|他们)?(?:支委|同志|党员)?说?(?:一[下声])?。?)?"
)
"""Who taps 1 or says 行 to a card means it."""
_IS_IT_DOWN = phrase("(?:写|记|登|报)(?:进去|上去|上|下来|好)?了?(?:没有|没|吗)[啊呀]?[。？]*$")
"""那三个事到底写进去没有, while it is still asked for."""
_PRAISE = phrase("[^，。]{0,10}[讲开搞办]得[真挺很蛮太](?:不错|好|棒|精彩)[了啊呀。！]*")
"""Of the meeting, and no yes to its card."""
_SAYS_NO = phrase(
    "[不没别莫未勿停免撤删消废错罢否甭误]|算了|先放|再说|重[来新]|等等|等会|等下|放弃|退|拉倒|扔|算求|唔|维持|原来|搁|歇|放一|先放|暂|照旧|留着?|[录登报]过|手滑|玩笑|照开|discard|cancel|0|2|no|👎|❌|✖|×"
)
"""带笔记本 drops no card."""
_ENDS_WITH_A_NO = phrase("(?:取消){2,3}吧?[。！ ]*$")
_NOT_TO_BE_KEPT = phrase(
    "(?:^|[，。 ])(?:不过|这[俩条个]|都)*(?:先别(?:给我)?[存录记登]|不用[存录记登])了?[吧啊哈。]*$"
)
_IN_CHINESE = phrase("[\u4e00-\u9fff]")
_NAMES_ONE = phrase("不是[，。 ]*(?:我)?(?:是|说|讲|要)")
"""不是，我是说学习去不了: a no to how it was taken, and the answer."""
_BOTH = phrase("(?:算了|罢了)[，。 ]*(?:就|那就)?(?:这样|这么着)(?:吧|了)")
"""算了，就这样吧 may be either: it is asked once more."""
_AS_IT_IS = phrase("(?:算了|罢了)[，。 ]*[那就先]*(?:按?这[样么]|按这个)(?:登记?|记|发|报|提交)[吧了。]*")
"""With the deed's own word it is a yes."""
_WITH_A_TERM = frozenset({Intent.ADD_FINDING, Intent.EXTEND_ITEM, Intent.PLAN_ITEM, Intent.NOTIFY})
_TERM = phrase(f"(?:^|^不是{DAY}，)[^，。]{{0,6}}{DAY}(?:之前|以前|前)|期限[^，。]{{0,4}}{DAY}")
"""24号之前吧, while a problem with its term is on the card."""
_WILL_FIND_OUT = phrase(
    "(?:^|[，。 ])(?:你?[稍先]?等我(?![批审验])|[容让]?我[先再得]?去?(?:问问|请示|查查|核实|核对|翻翻|翻一?下|商量|想想|数数|瞅一?[眼瞅下])|我先问)"
)
SHORT = 24


_WHAT_HE_DID = phrase(f"{NAME}(?:刚才?|正在?|又)?把(?![^，。]*(?:假|学习|整改|谈))[^，。]{{3,}}。?")
"""任欣刚把钥匙拿走了 tells of her, and chooses nobody."""


_PLAINLY_YES = phrase(
    "(?:(?:(?:那?能?[行成]|那好|[对是]{2,4}|[係系]|好嘟|欧克|[oO][kK]啦|好的?谢谢|(?:可以|是)额|行咧|没问题了|中|好着|可以|照[发办登]|甚[妥好]|是(?!吧)|审核通过|就它了|嗯，?就改成这样|(?:[您你]受累)?给?[存录][上下]|合适着)[啊呀吧呢嘞的]?|(?:[好对是]的|要得|可以|行)[哈哦噻嘛呀啦])[，。！ ]*){1,3}"
)
_SAY_SO = "“确认”。"
_GLADLY = phrase("要{2,4}[啊呀！。]*|(?:这[回下次]对了)?[，。 ]?确认[，。 ]?(?:谢谢[你您]?)?。?")
_ONLY_A_NAME = phrase(f"就?是?{NAME}[啊呀嘛啦。]*")
_IT_IS_I = phrase("就?是?我(?:自己|本人)?[啊呀。]*")


def plainly(how: Settles, said: Said, waiting: Waiting) -> Settles:
    """What was weighed, unless the words are plain: 三支部, where it was asked which branch."""
    if (
        said.words != "1"
        and _YES.fullmatch(said.words)
        and sum(bool(choice.readings) for choice in waiting.choices) == 1
    ):
        return Settles.CONFIRM
    if how is Settles.ASIDE and not waiting.question and _PLAINLY_YES.fullmatch(said.words):
        return Settles.CONFIRM
    if how is Settles.ASIDE and waiting.question.endswith(_SAY_SO) and _GLADLY.fullmatch(said.words):
        return Settles.CONFIRM
    if how is Settles.ASIDE and waiting.name_into and _IT_IS_I.fullmatch(said.words):
        return Settles.ANSWER
    if waiting.name_into and _ONLY_A_NAME.fullmatch(said.text):
        return Settles.ANSWER
    if said.words == NONE_OF_THESE.label and not waiting.question:
        return Settles.ASIDE  # a button of something else
    if not waiting.question and _AS_IT_IS.fullmatch(said.words):
        return Settles.CONFIRM
    if not waiting.question and keeps_it(said, waiting):
        return Settles.ASIDE
    if _ENDS_WITH_A_NO.search(said.words) or (how is Settles.ASIDE and _NOT_TO_BE_KEPT.search(said.words)):
        return Settles.CANCEL
    if _is_just_the_answer(said, waiting):
        return Settles.ANSWER
    if how is Settles.ANSWER and waiting.choices and _WHAT_HE_DID.fullmatch(said.text):
        return Settles.ASIDE
    if how is Settles.ASIDE and _tells_what_is_wanted(said, waiting):
        return Settles.ANSWER if waiting.question else Settles.AMEND
    if how is Settles.CANCEL and len(waiting.readings) > 1 and _KEEPS_ONE.search(said.words):
        return Settles.ASIDE
    if not waiting.question and waiting.readings[0].intent in _WITH_A_TERM and _TERM.search(said.text):
        return Settles.AMEND
    if how is Settles.CANCEL and _spares_some(said, waiting):
        return Settles.AMEND
    praises = not waiting.question and _PRAISE.fullmatch(said.text)
    if how in CHANGES and (praises or _IS_IT_DOWN.search(said.words)):
        return Settles.ASIDE
    if (
        how is Settles.CANCEL
        and not waiting.question
        and _IN_CHINESE.search(said.source)
        and not _SAYS_NO.search(said.source.lower())
    ):
        return Settles.ASIDE
    if (
        how in (Settles.CANCEL, Settles.ASIDE)
        and _NAMES_ONE.search(said.words)
        and chosen(said.words, waiting) is not None
    ):
        return Settles.ANSWER
    if how in (Settles.CANCEL, Settles.CONFIRM) and _BOTH.search(said.words):
        return Settles.ASIDE
    if not waiting.question and _YES.fullmatch(normalize("NFKC", said.source).lower()):
        return Settles.CONFIRM
    return Settles.ASIDE if how is Settles.CONFIRM and _NO_YES.search(said.words) else how


def nods(text: str, waiting: Waiting) -> bool:
    """Nothing but pictures that say yes to a card; they are gone from a text that is marked."""
    return not waiting.question and _NODS.fullmatch(text) is not None


_NODS = phrase("(?:[👌👍✅✔√🆗][\ufe0f\U0001f3fb-\U0001f3ff]? ?)+")


def wants_time(said: Said) -> bool:
    """等我两分钟, 我先问问崔浩请没请假: the question in it is not put to the bot."""
    return _WILL_FIND_OUT.search(said.words) is not None


def is_for_an_outsider(said: Said) -> bool:
    """王律师，开庭改到26号了: typed into the wrong chat, whatever days and numbers it holds."""
    return _TO_AN_OUTSIDER.match(said.text) is not None


_TO_AN_OUTSIDER = phrase(
    "(?:[\u4e00-\u9fff]{1,2}(?:律师|大夫|医生|教练|师傅|经理)|房东|老婆|老公|[爸妈]{1,2})(?:[您你]好)?[，： ]."
)


def _spares_some(said: Said, waiting: Waiting) -> bool:
    """周建平不用催: a no to him, not to reminding the others."""
    card, named = waiting.readings[0], {one.person.name for one in said.values(NAME) if one.person}
    return card.intent is Intent.NOTIFY and bool(named) and named < set(card.slots.get("names", ()))


_KEEPS_ONE = phrase("[只就光](?:留|保留|[登记])")
"""Which one was not made out; but not all of them are to go."""
_LACKS = phrase("还?(?:[缺少差]|要?补).")
_BOTH_COUNTS = phrase(f"(?:应到|该[来到]){NUMBER}.{{0,3}}(?:实到|[来到]了){NUMBER}")
_HE_WAS_AWAY = phrase("我(?:自己|那天|当时)?没(?:去|到|来|参加)[啊呀。]*")
_OF_ANOTHER = phrase("庭审|开庭|陪审|证人|当事人|人家|隔壁|他们|别的|去年|上[次回]")


def _tells_what_is_wanted(said: Said, waiting: Waiting) -> bool:
    """该来四个来了三个…: of the meeting that waits, whatever else is said without a pause."""
    if waiting.question and waiting.readings[0].intent is Intent.RETURN_ITEM and not waiting.choices:
        return _LACKS.match(said.words) is not None and not said.puts_a_question
    if (
        not waiting.question
        and waiting.readings[0].intent is Intent.LOG_MEETING
        and _HE_WAS_AWAY.fullmatch(said.words)
    ):
        return True
    counted = _BOTH_COUNTS.search(said.text)
    if counted is None or waiting.readings[0].intent is not Intent.LOG_MEETING or said.puts_a_question:
        return False
    before = said.part(said.text[: counted.start()])
    return not _OF_ANOTHER.search(before.words) and not ANY_MARK.search(re.sub(NUMBER, "", before.text))


def _is_just_the_answer(said: Said, waiting: Waiting) -> bool:
    marks = [_ANSWERED_BY[slot] for slot in wanted(waiting.question) if slot in _ANSWERED_BY]
    if waiting.choices or not marks or _BESIDE_IT.sub("", ANY_MARK.sub("", said.text)):
        return False
    return any(re.search(mark, said.text) for mark in marks)


_OF_EACH = frozenset({Intent.LOG_MEETING, Intent.CANCEL_MEETING, Intent.LEAVE})
MOST_AT_ONCE = 3
"""More meetings than these are the kinds that there are, and not those of his day."""
_SEVERAL = phrase(
    r"(?:(?:第|号|条|个|和|跟|[、，, ])*(?<!\d)\d{1,3}(?!\d)(?>(?:号|条|个)?)){2,}(?:都|全|是|要|了|吧|[。 ])*"
)
_ALL = phrase(
    r"(?:[两三四五六几\d][个条]|俩|小?组|所有|[，。 ])*(?:都|全)(?:是|部|签|开|请|登记?|取消|通?过|收到?|要|改|好|了|的|吧|[，。 ])*"
)


_ALL_GO = phrase("(?:.[条个])?(?:全部?|都|全都)撤[销回掉]?[了吧。]*")


def several(text: str, waiting: Waiting) -> list[int]:
    """1 2 3, 都是: the choices that are meant where each is a problem, a group, a document or a meeting of its own; none where one is meant."""
    if len(text) > SHORT or len(waiting.choices) < 2:
        return []
    told = [choice.readings[0].slots if choice.readings else choice.slots for choice in waiting.choices]
    are_meetings = waiting.readings[0].intent in _OF_EACH and all("event" in slots for slots in told)
    are_meetings = are_meetings and len(told) <= MOST_AT_ONCE
    if not are_meetings and any(
        "item" not in one and set(one) not in ({"group"}, {"document"}) for one in told
    ):
        return []
    if _ALL.fullmatch(text) or (waiting.readings[0].intent is Intent.REVOKE and _ALL_GO.fullmatch(text)):
        return list(range(len(waiting.choices)))
    numbers = re.findall(r"\d+", text) if _SEVERAL.fullmatch(text) else []
    places = [chosen(number, waiting) for number in dict.fromkeys(numbers)]
    return [place for place in places if place is not None] if None not in places else []
