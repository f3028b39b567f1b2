"""What is about no matter: a greeting, thanks, a complaint, or the wish for a person."""

from dataclasses import replace

from bot.language.choice.kinds import kind
from bot.language.intents import Intent, Reading
from bot.language.marking.mood import speaks_of_somebody
from bot.language.marking.said import Said


def small_talk(whole: Said) -> Reading:
    about = kind(whole.words)
    if about != "human":
        return Reading(Intent.OTHER, {"kind": about} if about and not speaks_of_somebody(whole.text) else {})
    # 六支部书记 is a person for everything else; here it tells whose secretary is looked for
    text = whole.branches.mark(whole.words.replace("书记", "，"), whole.marks)
    branch = replace(whole, text=text).branch_name(default=False)
    return Reading(Intent.OTHER, {"kind": about, **({"branch": branch} if branch else {})})
