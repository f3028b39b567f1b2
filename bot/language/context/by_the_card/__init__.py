"""A correction that only the card makes plain is put as it would be said with its label [decision 168]."""

import re

from bot.language.context.by_the_card.facts import TOOK_PART, on_the_card
from bot.language.context.by_the_card.people import of_the_roll, of_those_who_went
from bot.language.context.by_the_card.values import one_value, with_its_unit
from bot.language.context.one_topic_more import topic_beside_a_card
from bot.language.marking.items import as_days
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 60
_MAY_BE = phrase(
    "不是|[改换][成为]|[错反]了|都|也|一样|同上|线上|视频|去|外出|没[来参]|还有我|[去删减划]掉|不含|不包括|除外|[加补算]上|算到|^[少差还]|没[有人]|应该是|其实是|那个是|议题|另外|同时|一项|时长|少了|多算|错人|[他她].{0,2}来了|^(?:日期|期限|参加人)"
)
_LEADS_IN = phrase("^(?:(?:不对|[说写记打]错了|不好意思|哦|哎呀?)，)+")
_NEEDS_NO_CARD = phrase(
    "(?:地点|主题|议题|内容|时间|日期|期限|主持人|记录人|主讲人)(?:[改换][成为]|是)[^，。 ]*"
)


def may_be_one(words: str) -> bool:
    return len(words) <= LONGEST and _MAY_BE.search(words) is not None


def is_its_receipt(answer: str, shown: str) -> bool:
    """And not that of something else which was written while the card waited."""
    card = on_the_card(shown)
    if card is None or not answer.startswith(("已登记", "已预告", "已下达")):
        return False
    return answer.startswith("已下达") or card.title.removeprefix("预告") in answer


def with_its_labels(said: Said, shown: str) -> str:
    """Empty unless every clause is such a correction."""
    said = as_days(said) if re.search("(?:期限|改成|是)[0-9]+号，?.?程度", said.words) else said
    card, text = on_the_card(shown), _LEADS_IN.sub("", said.text).rstrip("。")
    if card is None or _NEEDS_NO_CARD.fullmatch(said.text):
        return ""
    if card.has_a_roll and (words := of_the_roll(said, text, card)):
        return words
    if TOOK_PART in card.people and (words := of_those_who_went(said, text, card)):
        return words
    if "主题" in card.words and card.title != "志愿服务" and (topic := topic_beside_a_card(said)):
        return f"再加一个议题：{topic}"
    if words := with_its_unit(said, card):
        return words
    changes = []
    while change := one_value(said, text, card):
        changes.append(change[0])
        text = text[change[1] :]
    return "" if text else "，".join(sorted(changes, key=lambda one: one.startswith(("主题", "内容"))))
