"""主持人写错了，是赵磊: who is given a part by a correction is not made absent by the same words."""

from bot.language.intents import Reading

_PARTS = ("chair", "recorder", "lecturer")


def with_a_part_there(now: tuple[Reading, ...], before: tuple[Reading, ...]) -> tuple[Reading, ...]:
    return tuple(map(_there, now, before)) if len(now) == len(before) else now


def _there(now: Reading, before: Reading) -> Reading:
    absent, were = now.slots.get("absent"), before.slots.get("absent", [])
    if not isinstance(absent, list) or not isinstance(were, list):
        return now
    given = {now.slots.get(part) for part in _PARTS if now.slots.get(part) != before.slots.get(part)}
    still = [name for name in absent if name in were or name not in given]
    others = {slot: one for slot, one in now.slots.items() if slot != "absent"}
    return now if still == absent else Reading(now.intent, {**others, "absent": still} if still else others)
