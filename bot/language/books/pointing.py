"""Whether words put an entry of the books right, and which: by its kind, day, week, people or topic."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from bot.domain.book_entry import ONLY_STRUCK_OUT, BookEntry, WhichBook
from bot.language.books.people import whose_it_is
from bot.language.marking.days import Day, Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 90
NEAR = timedelta(days=31)
"""An entry that is called only by its kind is no older."""
_CALLED = {
    WhichBook.VOLUNTEERING: phrase("志愿|普法|义工"),
    WhichBook.PAIRED_BUILDING: phrase("共建|结对"),
    WhichBook.MICRO_LECTURE: phrase("微党课"),
    WhichBook.TRAINING: phrase("培训"),
    WhichBook.MAKE_UP: phrase("补[学课]"),
    WhichBook.PLEDGED: phrase("承诺"),
    WhichBook.PROGRESS: phrase("践诺"),
    WhichBook.REVIEWED: phrase("评诺"),
    WhichBook.TALK: phrase("谈心|谈[的了过]?[一两次个]*[话心]|[谈聊]的|那[次条回]谈"),
}
_WRONG = "错(?<![不没]错)|有误|不对|对不上|[记登写填][差岔反混]|[搞弄]混|不全|不作数"
_GOES = (
    "删|撤[销回掉了下]|作废|[划销去拿抹勾清消]掉|拿下|移除|剔除|清除|注销"
    "|不要了?(?=$|[，。 ！吧])|(?:别|甭|不用)留|不算了?(?=$|[，。 ])|取消.{0,6}(?:登记|记录)|(?:登记|记录|[这那]条)取消"
)
_OTHERWISE = (
    "(?<![整修])改(?![革进善天])|修改|[更纠订]正|换|挪|调[整过成到]|→|漏|落[了下]|[少多][登记写报算填打了]|[记写登填录打报](?:成|[早晚]了)|不是|应[该当]?[是为]|实际|其实"
    "|重新?报|为准|[别甭](?:给.)?[记算]|[加补添](?:[上进入]|一下)|[+＋]|添|增加|再加|也(?:一起)?(?:去|参加|在|来)|[没未]有?(?:去|参加|到场|来|讲|谈)|只有|[替代][他她我]|按.{1,6}[记算]"
)
_NOT_THAT_KIND = phrase("^不是[^，。]{2,4}，(?=我?说的是)")
_MAY_BE_OF_ONE = phrase("|".join(one.pattern for one in _CALLED.values()))
_STRIKES = phrase(f"(?<![别不])(?<!不[要用能])(?<![别要用]给我)(?:{_GOES})")
_IS_WRONG = phrase(f"{_WRONG}|少了人|改一?下$|更正一?下?$")
_SAYS_SO = phrase(f"{_WRONG}|{_GOES}|{_OTHERWISE}")
_ANOTHER_MATTER = phrase(
    "^[^，。：]{0,6}(?:通知(?!上|书)|提醒|转告|告诉|催)|[还另又]外?有?一[次场回条]|又[去做搞谈找跟和参]|第二[次场]|没[登记报][过呢]?(?=$|[，。：])"
    "|补(?:登记?)?一(?!个)|漏[登记]?了?[。！]|帮[他她我][们俩]?[记登]|打算|准备|计划|不用[改动删撤]|没[有啥]?问题|怎么[改删撤办]|能撤[销回]?吗|补录|如何|问题|整改|自学|党费|批准|同意|[打评给扣].{0,4}分(?!钟)"
)
_IS_WRONGLY_HIS = phrase(
    f"^(?=.*{NAME})(?!.*(?:催|提醒|通知|日期|时间|时长|内容)).*(?:[登记报]错|撤[销回掉了]|删|作废|其实还?没|改回)"
)
_WANTS_IT_DONE = phrase(
    "[写记登]成.*，应该是|把.{1,4}[加补添]上|[改调换][过回]来|(?:帮[我忙]|请|麻烦|给)[^，。？]{0,8}[改删撤加]"
)
_OF_A_LEAVE = phrase(f"^[^{NAME[1:-1]}]*(?<![他她天])请[个过]?假|的假|[那这]个假|事由|销假")
_A_VERDICT = phrase("批准|同意|请假(?![了没])")
_WHAT_STANDS = phrase("[和跟与找]谁|哪些|哪几[次条个天]|哪天|[记登]的是?(?:谁|什么|啥|几|多少)")
_NOT_YET = phrase("下[次回周个]|没|未|差|[要该需能]|支部|缺|漏|算")
_POINTS_AT = phrase(
    f"(?<![是改换挪调成为到])(?<!是在)(?P<time>{DAY}|{PERIOD})(?P<behind>{PART}?[的那这][^，。；]*|[^，。；]*)"
)
_AS_A_RECORD = phrase(
    f"[那这]一?[条次笔回场]|那个|上[次回]|记录|名单|台账|日[期子]|时[长间]|[记写登填]成|本子上|{_WRONG}|{_GOES}"
)
_WHEN_IT_WAS_LOGGED = phrase(f"(?:我|给{NAME})*[登记报录]的|补学我?[登记]错")
_NO_NEW_DAY = phrase(f"(?:(?<=[不就咋]是)|(?<=[记写登填录]成)|(?<![是改成到为]))({DAY})")
_IS_OTHERWISE = phrase(f"{DAY}[的那].*(?:是|才|就|只[有上干做]了?){LENGTH}|{DAY}[^，。]*的[^，。]*是{DAY}$")
_IN_FIGURES = phrase(r"(1[0-2]|[1-9])\.([0-3]?\d)")
_A_BARE_NUMBER = phrase(f"(?<!时长)(?<!时长改[成为]){NUMBER}(?![分个小学])")
_HOLLOW = frozenset(
    {"活动", "服务", "志愿", "培训", "学习", "支部", "党员", "社区", "开展", "参加", "共建", "工作", "法院"}
)


def may_be_of_the_books(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and bool(_MAY_BE_OF_ONE.search(text) or _SAYS_SO.search(text))


def with_its_days(said: Said) -> Said:
    """5号 is no problem here, and 12.9 no number."""

    def day(found: re.Match[str]) -> str:
        figures = _IN_FIGURES.fullmatch(said.marks.plain(found[0]))
        if figures is None:
            return found[0]
        return said.marks.put(MarkKind.DAY, Day(month=int(figures[1]), day=int(figures[2])), found[0])

    return as_days(said.part(_A_BARE_NUMBER.sub(day, said.text)))


def puts_right(said: Said) -> bool:
    """By a word for it; other words do so only where they differ from the entry, and nothing else is made of them."""
    return _SAYS_SO.search(said.words) is not None or said.has(_IS_OTHERWISE)


def may_put_one_right(said: Said) -> bool:
    return (
        not _only_asks(said)
        and not _ANOTHER_MATTER.search(said.words)
        and (kinds_named(said.words).isdisjoint(ONLY_STRUCK_OUT) or said.has(_IS_WRONGLY_HIS))
        and not said.has(_OF_A_LEAVE)
        and not _has_a_talk_beside_it(said)
        and (not _begins_with_a_meeting(said) or WhichBook.MAKE_UP in kinds_named(said.words))
        and said.branch_name(default=False) is None
    )


def _has_a_talk_beside_it(said: Said) -> bool:
    """…漏了刘洋，另外今天和张明谈了话: he would be put on the service."""
    kinds = kinds_named(said.words)
    return WhichBook.TALK in kinds and len(kinds) > 1


def _only_asks(said: Said) -> bool:
    """怎么记成5日了？改过来 wants it done."""
    behind = said.words.rpartition("？")[2] if "？" in said.words else ""
    return said.in_its_mood().asks and not (_SAYS_SO.search(behind) or _WANTS_IT_DONE.search(said.words))


def _begins_with_a_meeting(said: Said) -> bool:
    for found in re.finditer(EVENT, said.text):
        before, itself = said.marks.plain(said.text[: found.start()]), said.marks.plain(found[0])
        if (
            said.marks.value(found[0]).event is not None
            and (itself != "学习" or re.search(f"{DAY}的?$", said.text[: found.start()]))
            and not kinds_named(before + itself)
        ):
            return True
    return False


def asks_what_stands(said: Said) -> bool:
    """9号我和谁谈的话, 今年登记了哪些培训"""
    kinds = kinds_named(said.words)
    is_of_one_kind = (
        len(kinds) == 1 and kinds.isdisjoint(ONLY_STRUCK_OUT) and said.branch_name(default=False) is None
    )
    return is_of_one_kind and said.has(_WHAT_STANDS) and not _NOT_YET.search(said.words)


def asked_for(said: Said, entries: Sequence[BookEntry]) -> list[BookEntry]:
    """Of that kind, time and people; of this year where no time is named."""
    kinds, times = kinds_named(said.words), re.findall(f"{DAY}|{PERIOD}", said.text)
    whose = {one.name for one in said.known()} | (
        {said.speaker.name} if re.search("我(?!们)", said.words) else set()
    )
    return [
        one
        for one in entries
        if one.book in kinds
        and whose <= {*one.people, *one.speakers}
        and (_covers(said, times[0], one.on) if times else one.on.year == said.today.year)
    ]


def calls_it_wrong(said: Said) -> bool:
    """Without saying how."""
    return _IS_WRONG.search(said.words) is not None


def strikes_out(said: Said) -> bool:
    return _STRIKES.search(said.words) is not None


def has_its_own_day(said: Said) -> bool:
    return any(re.match(f"{PART}?[的那]", one["behind"]) for one in _pointers(said))


def goes_on_with(said: Said, was: BookEntry, so_far: BookEntry) -> bool:
    """With the entry that is before his eyes: nothing else is named."""
    is_another = kinds_named(said.words) - {was.book} or (
        said.event() is not None and not kinds_named(said.words)
    )
    of_another_day = any(
        re.match("[的那]", one["behind"])
        and not any(_covers(said, one["time"], it.on) for it in (was, so_far))
        for one in _POINTS_AT.finditer(said.text)
    )
    is_aside = (
        _only_asks(said)
        or _ANOTHER_MATTER.search(said.words)
        or said.has(_OF_A_LEAVE)
        or said.has(_A_VERDICT)
    )
    is_new = bool(kinds_named(said.words)) and not _SAYS_SO.search(said.words)
    return len(said.words) <= LONGEST and not (is_another or of_another_day or is_aside or is_new)


def meant(said: Said, entries: Sequence[BookEntry]) -> list[BookEntry]:
    """Those that fit best, of entries that stand the newest first. Several where the words leave it open."""
    kinds = kinds_named(said.words)
    fits = {one: _fit(said, one, kinds) for one in entries}
    best = max((fit for fit in fits.values() if fit is not None), default=None)
    found = [one for one, fit in fits.items() if fit is not None and fit == best]
    near = [one for one in found if said.today - one.on <= NEAR]
    return near or [one for one in found if is_pointed_at(said, one)]


def is_of_another_day(said: Said, entry: BookEntry) -> bool:
    """今早他俩志愿服务1小时，我没去 is a new report."""
    return said.has(_NO_NEW_DAY) and not is_pointed_at(said, entry) and not _AS_A_RECORD.search(said.words)


def is_pointed_at(said: Said, entry: BookEntry) -> bool:
    """By its time, by its topic, or as a record of somebody on it; and not only by its kind."""
    times = _NO_NEW_DAY.findall(said.text) + [one["time"] for one in _pointers(said)]
    is_his = not whose_it_is(said).isdisjoint(entry.people) and _AS_A_RECORD.search(said.words) is not None
    return (
        any(_covers(said, one, entry.on) for one in times)
        or (is_his and (not times or entry.book in ONLY_STRUCK_OUT))
        or (not times and _shares_its_topic(said.words, entry.topic))
    )


def kinds_named(words: str) -> set[WhichBook]:
    words = _NOT_THAT_KIND.sub("", words)
    return {book for book, called in _CALLED.items() if called.search(words)}


def _fit(said: Said, entry: BookEntry, kinds: set[WhichBook]) -> int | None:
    """None where the words are of another."""
    topic = _shares_its_topic(said.words, entry.topic)
    named = {one.name for one in said.known()}
    on_its_day = any(_covers(said, one, entry.on) for one in _NO_NEW_DAY.findall(said.text))
    if entry.book in ONLY_STRUCK_OUT and (
        entry.book not in kinds or whose_it_is(said).isdisjoint(entry.people)
    ):
        return None
    is_called = entry.book in kinds or (topic and (not kinds or on_its_day))
    by_its_people = not kinds and not named.isdisjoint(entry.people) and on_its_day and "那条" in said.words
    if not (is_called or by_its_people):
        return None
    pointers = [one["time"] for one in _pointers(said) if not _WHEN_IT_WAS_LOGGED.match(one["behind"])]
    if pointers and not on_its_day and not _covers(said, pointers[0], entry.on):
        return None
    if entry.speakers and named and named.isdisjoint((*entry.people, *entry.speakers)) and not on_its_day:
        return None if re.search("不是|[记写登]成|删|撤", said.words) else 0
    is_his = said.speaker.name in entry.speakers
    if (
        entry.speakers
        and not is_his
        and named.isdisjoint((*entry.speakers, *entry.people))
        and not on_its_day
    ):
        return None
    in_its_time = any(_covers(said, one, entry.on) for one in pointers)
    people = (
        len(named & {*entry.people, *entry.speakers}) if entry.speakers else bool(named & set(entry.people))
    )
    return 6 * on_its_day + 2 * in_its_time + 3 * topic + 2 * people + (is_his and "我" in said.words)


def _pointers(said: Said) -> list[re.Match[str]]:
    """The times that say which entry it is: they stand before its name."""
    return [
        one
        for one in _POINTS_AT.finditer(said.text)
        if kinds_named(said.marks.plain(one["behind"])) or re.match("[那这].?[条次]", one["behind"])
    ]


def _covers(said: Said, mark: str, day: date) -> bool:
    value = said.marks.value(mark)
    if isinstance(value, Day):
        return bool(value.on(said.today, Tense.PAST, said.calendar) == day)
    first, last = value.span(said.today, Tense.PAST)
    return bool(first <= day <= last)


def _shares_its_topic(words: str, topic: str) -> bool:
    """Three characters in a row, or all of a shorter one; not those that any entry might have."""
    for hollow in _HOLLOW - {"社区"}:
        topic = topic.replace(hollow, " ")
    return any(
        piece[at : at + 3] in words
        for piece in topic.split()
        if len(piece) > 1 and piece not in _HOLLOW
        for at in range(max(1, len(piece) - 2))
    )
