"""好些日子没听党课了，上回…，想问问下一回党课啥时候: who says where his question begins is heard from there [decision 249]."""

from collections.abc import Callable

from bot.language.choice.offering import only_asks
from bot.language.intents import WRITES, Intent, Sure, Understanding
from bot.language.marking import mood
from bot.language.marking.names import Directory
from bot.language.phrase import phrase
from bot.language.text.normalise import without_pictures
from bot.language.text.secrecy import must_not_enter

A_STORY, A_QUESTION = 16, 7
"""So many characters each has at least."""
_ONCE = "(?:一[下声句眼]|[声句眼]|下(?![周午班次回]|一[次回]|个?(?:月|礼拜|星期)|季度|半))子?"
_ANNOUNCES_IT = phrase(
    "[，,。！!；; ](?:所以|因此)?[我俺]?(?:就是?|只是)?"
    f"(?:(?:[想先]|来)+(?:[问打]|请教)(?:问|听|{_ONCE})+|请问(?:{_ONCE})?"
    f"|(?P<look>想(?:[看瞧瞅查](?:[看瞧瞅查]|{_ONCE})|核?对{_ONCE}|知道|了解{_ONCE})|(?:恳请|烦请)(?:提供|告知)))[，,：: ]?"
)
_LEANS_ON_IT = phrase(
    "[这那](?!一?年|个?月|周|个?礼拜)|[他她它]|算不算|^(?:能|可以|还|是不是|要|有没有|怎么|咋)|也"
)
_HAS_ITS_SUBJECT = phrase("[我俺咱]|本人|自己|自个|下一?[次回]")
_NAMES_A_BRANCH = phrase("[0-9一二四三五六七八九十]党?支部")


def behind_his_story(text: str, people: Directory, read: Callable[[str], Understanding]) -> str:
    """Empty where the story is a matter too, or the question needs it."""
    each = list(_ANNOUNCES_IT.finditer(text, A_STORY))
    if not each or must_not_enter(without_pictures(text)):
        return ""
    found = each[-1]
    story, asked = text[: found.start()], text[found.end() :]
    if len(asked) < A_QUESTION or _LEANS_ON_IT.search(asked) or not _HAS_ITS_SUBJECT.search(asked):
        return ""
    if mood.asks(story) or _NAMES_A_BRANCH.search(story) or people.covers(text, 0, found.start()):
        return ""
    words = f"查一下{asked}" if found["look"] and not mood.asks(asked) else asked
    question, told = read(words), read(story)
    is_plain = only_asks(question) and question.sure is Sure.QUITE
    is_a_deed = any(one.intent in WRITES for one in told.readings) and any(
        one.intent in WRITES for one in read(text).readings
    )
    return words if is_plain and not is_a_deed and question.readings[0].intent is not Intent.HELP else ""
