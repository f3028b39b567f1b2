"""明天请假，要是结束得早我就赶回来; 三条都签收，1号明天就能改好: what is hoped for behind a deed takes nothing from it [decision 92]."""

from bot.language.intents import Intent
from bot.language.marking.marks import DAY, ITEM, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_OUTLOOKS = {
    Intent.LEAVE: phrase("(?<=假)，(?:要是|如果)[^，。]{2,10}，?我?[就再]赶[回过]来?(?:参加)?。?$"),
    Intent.ACKNOWLEDGE_ITEM: phrase(
        f"(?<=[都部]签收)了?，(?:{ITEM}|{DAY}|{PART}|{PERIOD}|马上|很快)+就?(?:能|可以)整?[改弄][好完]。?$"
    ),
}


def without_its_outlook(said: Said) -> tuple[str, Intent] | None:
    """The words that are left, and the deed that they must be."""
    for deed, outlook in _OUTLOOKS.items():
        if found := outlook.search(said.text):
            return said.marks.plain(said.text[: found.start()]), deed
    return None
