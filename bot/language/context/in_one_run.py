"""Dictated in one run, with several people or weeks in it: who and when are easily mistaken [decision 122]."""

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import DAY, LENGTH, NAME, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ONE_RUN = phrase("[^，。；：！？、 \n]{20}")
_OF_HIMSELF_TOO = phrase(f"(?<![帮替给])我|[帮替给]我请|^{NAME}[啊呀]|自己")
_ONLY_FOR_HIM = phrase(f"[帮替给代](?:{NAME}|[他她])[^，。]{{0,8}}请")
_OF_TWO_TIMES = phrase(f"{DAY}.*{PERIOD}|{PERIOD}.*{DAY}")
_EASILY_MISTAKEN = {
    Intent.LEAVE: phrase("给(?:孙[子女]|孩子|儿子|女儿|娃)[^，。]{0,4}请"),
    Intent.CHECK_IN: phrase("医[院务]|[下上]了?(?:火车|飞机|高铁)|不过?[去来]了"),
    Intent.MAKE_UP: phrase(f"通知|{NAME}(?:替我)?(?:把[^，。]{{1,5}})?都?[看补学]完|再[看补学]"),
    Intent.LOG_STUDY: phrase(f"{TIME}.*{LENGTH}"),
}


def is_easily_mistaken(said: Said, deed: Reading) -> bool:
    """Then it is shown before it is written."""
    if deed.intent not in _EASILY_MISTAKEN or not _ONE_RUN.search(said.source):
        return False
    if deed.intent is Intent.LEAVE and "from" not in deed.slots and said.has(_OF_TWO_TIMES):
        return True
    is_a_colleagues = deed.intent is Intent.LEAVE and "name" in deed.slots and not said.has(_ONLY_FOR_HIM)
    return said.has(_EASILY_MISTAKEN[deed.intent]) or (is_a_colleagues and said.has(_OF_HIMSELF_TOO))
