"""投影仪坏了，跟李强说一声让他看看: what it is about stands before the request, what is wanted behind it; both go out [decision 222]."""

import re

from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.relaying import to_him, without_asides
from bot.language.intents import Intent, Understanding
from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

MAY_HAVE_ONE = phrase("[说讲].?[声下]|告诉|转告|问[问一下]|约|^[跟叫喊]")
LONGEST, A_FEW_WORDS, A_STORY = 90, 12, 5
_HIM = f"(?P<him>{NAME}|[他她](?![们俩]))(?:同志)?"
_ONCE = f"(?:{NUMBER}|一)?[声下](?![午周个])"
_PLEASE = "(?:那|请|麻烦|能不能|能|[你您]|[帮替]我|帮忙)"
_REQUEST = phrase(
    f"(?P<story>[^：？]+?)(?:[，。 ]{_PLEASE}*|(?=麻烦|[你您]?[帮替]我){_PLEASE}+)"
    f"(?:(?P<to>[跟给和])|告诉|转告|(?P<asks>问(?:问|{_ONCE}))){_HIM}(?(to)[说讲]{_ONCE})[， ]?(?P<wanted>[^：，。 ]+?)[？。]?"
)
_AN_APPOINTMENT = phrase(
    f"{_PLEASE}*[帮替]我约(?:{_ONCE})?{_HIM}(?P<when>[^：，。]{{2,20}})。?"
    f"|我想[约找](?P<whom>{NAME})(?:同志)?(?P<why>[^：。]{{2,24}})[，。 ]{_PLEASE}*[帮替]我约(?:{_ONCE})?(?P<then>[^：，。]{{0,12}})。?"
)
_BIDS = phrase(
    f"(?:告诉{NAME}|跟{NAME}说(?:{_ONCE})?)，?(?P<words>(?:赶紧|记得|别忘了|抓紧|快点?)[^，。我]{{2,10}})。?"
    f"|[叫喊]{NAME}(?P<to_do>(?:等我|过?来){_ONCE})。?"
)
_IS_OF_THE_ORDER = phrase(
    "(?:^|[，。 ])(?:你|漏了|补一句|还有|对了|另外|刚才|确认|[嗯好行][的吧]?[，。 ])|[帮给替]我|提醒我|不好意思|不方便|请.?假|别[说提]"
)
_STANDS_ALONE = phrase("[我你您]|[了过]$|谢|^(?:一?[声下]|[呗吧啊哈呀嘛好不行吗]){1,4}$(?<!行不行)")
_SOMEBODY_ELSE = phrase("[他她]")
_ASK_HIM = phrase("^问[他她]")
_ASKS_BY_ITSELF = phrase("[没不吗么几啥哪咋谁否呢]|多[少久]|怎|如何")
_HAVE_HIM = phrase("^(?:[让叫请][他她]|问[他她]|就说)")


def with_its_story(said: Said, usual: Understanding) -> Understanding:
    """As `usual` where the words behind the request are long enough to be understood, or the story is a matter of its own."""
    if len(said.words) > LONGEST or usual.readings[1:] or usual.parts:
        return usual
    found = _an_appointment(said) or _a_bidding(said, usual) or _story_and_wish(said, usual)
    if found is None:
        return usual
    name, words = found
    return Understanding((reading(Intent.NOTIFY, **{WORDS: words, TO: PASSED_ON}, names=[name]),))


def _story_and_wish(said: Said, usual: Understanding) -> tuple[str, str] | None:
    found, read = _REQUEST.fullmatch(said.text), usual.readings[0]
    if found is None:
        return None
    story, wanted = without_asides(said.plain(found["story"])), said.plain(found["wanted"])
    name = _one_colleague(said, found["him"] if found["him"] not in "他她" else found["story"])
    is_a_word = WORDS in read.slots and read.slots.get("names") == [name]
    is_a_wish = story.startswith("我想") and found["asks"]
    has_lost_him = read.intent is Intent.NOTIFY and read.slots.keys().isdisjoint((WORDS, "names"))
    if name is None or not (is_a_word or is_a_wish or has_lost_him or read.intent is Intent.OTHER):
        return None
    is_about_him = said.text.startswith(tuple(_marks_of(said, name))) or _SOMEBODY_ELSE.search(story)
    if len(story) < A_STORY or is_about_him or _IS_OF_THE_ORDER.search(story):
        return None
    if len(_HAVE_HIM.sub("", found["wanted"])) > A_FEW_WORDS or _STANDS_ALONE.search(wanted):
        return None
    for mark in _marks_of(said, name):
        its_number = "(?:第?[0-9一二三四五六七八九十]{1,3}党?(?=支部))?"
        story = re.sub(f"{its_number}{re.escape(said.plain(mark))}(?:同志)?", "您", story)
    asks = "吗" * (bool(found["asks"]) and not _ASKS_BY_ITSELF.search(wanted))
    return name, to_him(f"{story}，{_ASK_HIM.sub('问您', wanted)}{asks}")


def _a_bidding(said: Said, usual: Understanding) -> tuple[str, str] | None:
    """跟李娜说赶紧签到 signs nobody in. Those who hold an office have our reminders for that."""
    found = _BIDS.fullmatch(said.text)
    is_his_own = usual.readings[0].intent in (Intent.CHECK_IN, Intent.LEAVE, Intent.MAKE_UP)
    may_be = is_his_own or not (
        said.speaker.offices or said.speaker.roles or WORDS in usual.readings[0].slots
    )
    name = _one_colleague(said, said.text) if found and may_be else None
    if found is None or name is None:
        return None
    return name, said.plain(found["words"]) if found["words"] else f"请您{said.plain(found['to_do'])}"


def _an_appointment(said: Said) -> tuple[str, str] | None:
    """帮我约张书记周三下午谈心: the bot keeps nobody's diary, but it can ask."""
    found = _AN_APPOINTMENT.fullmatch(said.text)
    name = _one_colleague(said, found["him"] or found["whom"]) if found else None
    if found is None or name is None or said.event() is not None:
        return None
    what = said.plain(found["when"] or f"{found['why']}，{found['then']}").rstrip("吧呗啊")
    return name, f"我想约您{what}，不知是否方便"


def _one_colleague(said: Said, text: str) -> str | None:
    people = set(said.part(text).known())
    return people.pop().name if len(people) == 1 and said.speaker not in people else None


def _marks_of(said: Said, name: str) -> list[str]:
    return [one for one in said.text if [known.name for known in said.part(one).known()] == [name]]
