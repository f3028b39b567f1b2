"""Who dictates makes no pauses. They are put where a count, a group or another day begins, so that each has its clause."""

from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BEGINS = (
    f"(?<![共有组部们他余下里到来体员另外])(?<![他余下别]的){NUMBER}(?:个人?|人|位)(?:[到来]了?{NUMBER}|[全都]部?都?[到来在])",
    f"(?<![第和跟与们]){NUMBER}组(?:应到|全到|{NUMBER})",
    f"(?<![和跟与到]){DAY}又?(?:[学看读]了{LENGTH}|[跟找和]{NAME})",
    f"(?<![到\ue000-\uf8ff]){NUMBER}票(?:同意|赞成)",
    f"(?<![是由和跟让请]){NAME}(?:记的|主持的)",
    f"(?<![人个位名就只共实际也才])[到来]了{NUMBER}个(?=人|{NUMBER}票|，|$)",
    f"(?<=[了准批意]){NAME}的",
)
_WITHOUT_A_PAUSE = phrase(f"(?<=[^，。；：、（\n ]{{4}})(?={'|'.join(_BEGINS)})")


def with_pauses(said: Said) -> Said:
    text = _WITHOUT_A_PAUSE.sub("，", said.text)
    return said if text == said.text else said.part(text)
