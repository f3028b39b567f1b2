"""李娜是什么职务; 专职副书记是谁: a post is asked for, by its holder or at the organ committee (by_its_point.py)."""

from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody, by_gist
from bot.language.intents import Intent, Reading
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

HIS_POST, OF_THE_ORGAN = "his_post", "of_the_organ"
_WHAT_HE_IS = "(?:同志)?(?:是(?:什么职务|干什么的|啥职务)|负责(?:什么|啥)|管(?:什么|啥)|在支部担任什么(?:职务)?)[啊呀？?。]*$"
_OF_ONE = phrase(f"(?:请问)?{NAME}{_WHAT_HE_IS}")


def _his_post(said: Said) -> Reading | None:
    people = said.known() if _OF_ONE.match(said.text) else []
    is_named = people and people[0].name in said.words
    return (
        reading(Intent.WHOAMI, what=HIS_POST, account=people[0].account, **{GIST: HIS_POST})
        if is_named
        else None
    )


POINTS = (
    ItsPoint(phrase(_WHAT_HE_IS), anybody, _his_post, may_name_one=True),
    ItsPoint(
        phrase(
            "^(?:请问)?(?:机关党委的?(?:(?:专职)?副?书记|联系人)?|专职副书记)(?:是谁|是哪位|都?有谁)[啊呀？?。]*$"
        ),
        anybody,
        by_gist(Intent.WHOAMI, OF_THE_ORGAN),
    ),
)
