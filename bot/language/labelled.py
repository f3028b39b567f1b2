"""主题：严守纪律，做忠诚的人; 地点302漏了; 加一句…: free words for a card, called by their name and taken as they are said."""

from bot.language.intents import Intent, Reading, Values
from bot.language.marks import NAME
from bot.language.nudging import WORDS
from bot.language.phrase import phrase
from bot.language.said import Said
from bot.language.secrecy import without_numbers

_OF_MEETINGS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_MEETING, Intent.AMEND})
_BEGINS = "(?:^|(?<=[，。； ]))(?:把|那|还有|学习|会议|活动)*"
_IS = "(?:[噻嘛啊呀]，|就|应[该当]?|要|请|给我)*(?:[是为叫：]|写[成上为]?|改[成为]|换成|填| |(?<=，))[：， ]?"
_ENOUGH = "(?:就(?:是|行|可以|好|成|中)了?|即可|好了|[漏忘]写?了|没写上?|[吧哈啊呀噻嘛])*"
_NEXT = f"(?=$|[。；\n]|[， ](?:{NAME}|我|[请麻再还另其别不应实没谢对这那都把给帮添加通记主地时人内题]|[^，。]{{0,8}}(?:[点号人了假]|小时|分钟|[室厅楼]|周.)(?:[，。 ]|$)))"
_TOPIC = phrase(
    f"(?:{_BEGINS}(?:加(?:个|上)?)?(?:主题|题目|议题|内容){_IS}|(?:[做学讲干搞]的是))"
    f"(?:(?P<title>《[^》]{{2,40}}》|“[^”]{{2,40}}”)|(?P<words>[^。；\n]{{2,40}}?)){_ENOUGH}(?:{_NEXT}|(?=地点))"
)
_INSTEAD = phrase(
    "(?:(?:主题|题目|议题|内容)(?:不是|[多少]打|[打写弄]错)[^，。； ]{0,16}[， ]+(?:而?是|应该?是|写[成上]?|改成)|(?:主题|题目)(?:不对|错了)[哈啊哦呀]?是|[得要]写上)"
    f"([^，。；？ 吗]{{2,30}}?){_ENOUGH}。?$"
)
"""啥玩意，主题不是那个，是…: what leads up to it may well sound like a question."""
_REMINDS_OF = phrase(f"(?:提醒的?)?(?:内容|事情?){_IS}：?([^。；？]{{2,40}}?){_ENOUGH}。?$")
_ROOM = phrase("地点(?:是|在|：|写|改[成为到]?)?([1-9][0-9]{2,3})(?=$|[，。 漏吧啊哈])")
_PLACE = phrase("地点[漏忘没写错][^，。]{0,4}[，。 ]+(?:地点)?(?:是|在|：)([^，。； ]{2,20})")
"""地点漏掉了，地点是桃园社区"""
_FAULT = phrase(
    "(?:(?:问题|描述|内容)就?写成?[： ]|不要[， ]就写成?[： ]?)([^，。； ]{4,60})(?:$|[，。 ]+(?:前面|别的|其他|后面))"
)
_NO_TOPIC = phrase("^(?:待定|不|没|错|写|改|加|再|还|和|与|跟|同|照|前|后)|一[致样]|不变|不对|[吗么？]$")
_ONE_MORE = phrase("(?:[，。 ]|再|后面|最后|末尾|给我|帮我)*[加补添](?:上|写)?一?句话?[：， ]*(.{2,60})")


def by_name(said: Said, card: Reading) -> Values:
    """Nothing where none is called so, or the card has no room for it."""
    told: Values = {}
    found = _TOPIC.search(said.text) if card.intent in _OF_MEETINGS | {Intent.LOG_ACTIVITY} else None
    words = without_numbers(said.plain(found["title"] or found["words"])).removeprefix("是") if found else ""
    if len(words) > 1 and not _NO_TOPIC.search(words) and not said.asks:
        told["topic"] = words
    has_one = "topic" in card.slots or (card.intent in _OF_MEETINGS and "写上" not in said.words)
    if has_one and (instead := _INSTEAD.search(said.text)) and not said.part(instead[1]).named():
        told["topic"] = without_numbers(said.plain(instead[1]))
    if card.slots.get("what") == "remind_me" and (of := _REMINDS_OF.search(said.words)):
        told["note"] = of[1]
    if card.intent in _OF_MEETINGS and (room := _ROOM.search(said.words)):
        told["place"] = room[1]
    places = _PLACE.findall(said.text) if card.intent in _OF_MEETINGS else []
    if places and not said.asks:
        told["place"] = said.plain(places[-1])
    if card.intent is Intent.ADD_FINDING and (fault := _FAULT.search(said.text)):
        told["text"] = said.plain(fault[1])
    return told | _one_more_sentence(said, card)


def _one_more_sentence(said: Said, card: Reading) -> Values:
    more, slots = _ONE_MORE.fullmatch(said.words), card.slots
    goes_out = slots.get("notify") or (card.intent is Intent.NOTIFY and slots.get("what") == "event")
    slot = WORDS if WORDS in slots else "note" if goes_out else ""
    if more is None or not slot:
        return {}
    return {slot: "，".join(filter(None, [str(slots.get(slot, "")).rstrip("。"), more[1].rstrip("。")]))}
