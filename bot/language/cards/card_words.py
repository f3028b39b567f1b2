"""A card's free words put right: its topic, its place, a fault, the words of a notice. They are taken as they are said.

They are called by their name (主题：…, 学的…，你没写上), or pointed at by themselves (把“回答你的”去掉, 不是三份，是四份).
"""

import re
from collections.abc import Callable

from bot.language.intents import Intent, Reading, Values, Waiting
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.slots.topics import place
from bot.language.text.secrecy import without_numbers

# ---------------------------------------------------------------------- by their name

_OF_MEETINGS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_MEETING, Intent.AMEND})
_BEGINS = "(?:^|(?<=[，。； ]))(?:把|那|还有|学习|会议|活动)*"
_IS = "(?:[噻嘛啊呀]，|就|应[该当]?|要|请|给我)*(?:[是为叫：]|写[成上为]?|改[成为]|换成|填| |(?<=，))[：， ]?"
_ENOUGH = "(?:就(?:是|行|可以|好|成|中)了?|即可|好了|[漏忘]写?了|没写上?|[吧哈啊呀噻嘛])*"
_NEXT = f"(?=$|[。；\n]|[， ](?:{NAME}|我|[后前][面头半]|多余|剩下|[请麻再还另其别不应实没谢对这那都把给帮添加通记主地时人内题]|[讲授]课人|[^，。]{{0,8}}(?:[点号人了假]|小时|分钟|[室厅楼]|周.)(?:[，。 ]|$)))"
_TOPIC = phrase(
    f"(?:{_BEGINS}(?:加(?:个|上)?)?(?:主题|题目|议题|内容){_IS}|(?:[做学讲干搞]的是))"
    f"(?:(?P<title>《[^》]{{2,40}}》|“[^”]{{2,40}}”)|(?P<words>[^。；\n]{{2,40}}?)){_ENOUGH}(?:{_NEXT}|(?=地点))"
)
_INSTEAD = phrase(
    "(?:(?:主题|题目|内容)(?:不对|错了|咋|怎么)[^，。]{0,10}?[，。 ]?(?:就叫|就写|(?<= )内容是)|(?:主题|题目|议题|内容)(?:不是|[多少]打|[打写弄]错)[^，。； ]{0,16}[， ]+(?:而?是|应该?是|写[成上]?|改成)|(?:主题|题目)(?:不对|错了)[哈啊哦呀]?是|[得要]写上)"
    f"([^，。；？ 吗]{{2,30}}?){_ENOUGH}。?$"
)
"""啥玩意，主题不是那个，是…: what leads up to it may well sound like a question."""
_ONLY_THAT = phrase("[就只]写|不要|就行")
_REMINDS_OF = phrase(f"(?:提醒的?)?(?:内容|事情?){_IS}：?([^。；？]{{2,40}}?){_ENOUGH}。?$")
_ROOM = phrase("地点(?:是|在|：|写|改[成为到]?)?([1-9][0-9]{2,3})(?=$|[，。 漏吧啊哈])")
_PLACE = phrase("地点[漏忘没写错][^，。]{0,4}[，。 ]+(?:地点)?(?:是|在|：)([^，。； ]{2,20})")
"""地点漏掉了，地点是桃园社区"""
_FAULT = phrase(
    "(?:(?:问题|描述|内容)就?写成?[： “]|不要[， ]就写成?[： ]?)“?([^，。； “”]{4,60})”?(?:$|[，。 ]+(?:前面|别的|其他|后面))"
)
_NOT_OF_IT = phrase("^[是咧呢]|(?<=...)(?:我(?:自己|来)?主?讲的?|[你您]?[没漏]写[上进]?去?)$")
_NO_TOPIC = phrase(
    "^(?:待定|咋|怎么|不|没|错|写|改|加|再|还|和|与|跟|同|照|前|后)|一[致样]|不变|不对|[吗么？]$"
)
_ONE_MORE = phrase(
    "(?:[，。 ]|再|还?要|附言里?|后面|最后|末尾|给我|帮我)*[加补添](?:上|写|多)?一?句话?[：， ]*(.{2,60})"
)


_TELLS_MORE = phrase("[到来假席点]")
_WAS_ITS_TOPIC = phrase(
    "(?:会的(?:议题|主题)[，：是]*|(?=(?:研究|讨论)的是))(?:(?:研究|讨论)的是)?([^。；，]{4,40}?)(?:的事)?。?$"
)


def topic_told(said: Said, card: Reading) -> Values:
    """研究的是年底组织生活会安排: the meeting that it names is talked about, and not planned."""
    found = _WAS_ITS_TOPIC.search(said.words) if card.intent is Intent.LOG_MEETING and not said.asks else None
    return {"topic": without_numbers(found[1])} if found is not None and said.event() is not None else {}


def told_afterwards(said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """The card with that topic, where nothing else is told."""
    (card, *others) = waits.readings
    told = topic_told(said, card) if not others else {}
    tells_more = _TELLS_MORE.search(_WAS_ITS_TOPIC.sub("", said.words))
    return (Reading(card.intent, {**card.slots, **told}),) if told and not tells_more else ()


def by_name(said: Said, card: Reading) -> Values:
    """Nothing where none is called so, or the card has no room for it."""
    told: Values = {}
    found = _TOPIC.search(said.text) if card.intent in _OF_MEETINGS | {Intent.LOG_ACTIVITY} else None
    words = without_numbers(said.plain(found["title"] or _NOT_OF_IT.sub("", found["words"]))) if found else ""
    if len(words) > 1 and not _NO_TOPIC.search(words) and not said.asks:
        told["topic"] = words
        told |= {"more_topics": []} if "more_topics" in card.slots and _ONLY_THAT.search(said.words) else {}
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
    return (told or what_is_left(said, card)) | _one_more_sentence(said, card)


_LABELS = {
    "topic": phrase("主题(?!党日)|议题|题目|内容|^(?:我们|今天|会上)?(?:学|讲|研究|讨论|传达)的是?"),
    "place": phrase("地点|地方"),
}
_LACKS = "(?:也|还|都|你|您|咋|怎么|给我?|帮我|把|得|要|再|上面|卡片上?)*(?:[写加补记登填]上去?|[漏落掉丢]了|[漏落]掉了?|没有?(?:[写加记登填]上?|了)?|不对|错了|写错了|[多少]了.{1,4}字|忘了写?|呢)[啊呀吧哈了呢]*"
_SPEAKS_OF_THE_CARD = phrase(
    f"(?:会议|学习|活动|那个|还有|把|[上下]午|刚才|.{{1,3}}[会课日]的)*(?P<label>主题|议题|题目|内容|地点|地方)?{_LACKS}|[哎哦啊呀嗯]+|对了|不是|等下"
)


def what_is_left(said: Said, card: Reading) -> Values:
    """议题也写上，研究明年工作; 学的八项规定 你没写上: beside the complaint one thing is said, and that is it."""
    clauses = [one for one in re.split("[，。；！？ ：]+", said.text) if one]
    left = [one for one in clauses if not _SPEAKS_OF_THE_CARD.fullmatch(said.marks.plain(one))]
    called = [
        slot for slot, label in _LABELS.items() if any(label.search(said.marks.plain(one)) for one in clauses)
    ]
    if (
        card.intent not in _OF_MEETINGS | {Intent.LOG_ACTIVITY}
        or len(left) != 1
        or len(called) != 1
        or len(clauses) == 1
    ):
        return {}
    (slot,) = called
    if re.search(f"{NAME}|{TIME}|{LENGTH}", left[0]) or (
        slot == "place" and card.intent is Intent.LOG_ACTIVITY
    ):
        return {}
    if slot == "place":
        return {slot: where} if (where := place(said.part(left[0]))) and not place(said) else {}
    label = _LABELS[slot].search(words := said.plain(left[0]))
    words = without_numbers(_LEADS_IN.sub("", words[label.end() :] if label and label.start() < 3 else words))
    return {slot: words} if len(words) > 1 and not _NO_TOPIC.search(words) else {}


def _one_more_sentence(said: Said, card: Reading) -> Values:
    more, slots = _ONE_MORE.fullmatch(said.words), card.slots
    goes_out = slots.get("notify") or (
        card.intent is Intent.NOTIFY and slots.get("what") in ("event", "item")
    )
    slot = WORDS if WORDS in slots else "note" if goes_out else ""
    if more is None or not slot:
        return {}
    return {slot: "，".join(filter(None, [str(slots.get(slot, "")).rstrip("。"), more[1].rstrip("。")]))}


_CALLED = {
    "note": "理由|原因|备注|说明|措施|意见|要补的",
    "topic": "题目|主题|内容|名称|名字|专项|[学补]的",
    "text": "描述|表述",
}
_REWORDED = {
    slot: phrase(
        f"(?:{words})(?:[^。；]{{0,10}}?(?:[改换写][成为]|应该?[是为]|请写|写上|：|[， ][是叫])|是)[：，]?(“[^”]+”|[^，。；]{{2,}})"
    )
    for slot, words in _CALLED.items()
}


def new_words(said: Said, slot: str) -> Values:
    """理由换一下，写成…: free words that are put right by their name."""
    found = _REWORDED[slot].search(said.source)
    if found is not None and slot != "topic" and said.source[: found.start(1)].endswith("："):
        return {slot: without_numbers(said.plain(said.source[found.start(1) :]))}  # dictated, with its commas
    return {slot: without_numbers(said.plain(found[1])).rstrip("吧啊哈呀啦")} if found else {}


def reworded(said: Said) -> str:
    """The new words for a fault; empty where none are given."""
    quoted = _IN_QUOTES.search(said.source)
    return str(new_words(said, "text").get("text", quoted[1] if quoted else ""))


def with_the_right_words(said: Said, fault: str) -> str:
    """不是11月是10月的: the fault with those words changed; empty where it does not have them."""
    unquoted = re.sub(_Q, "", said.source)
    found = next(filter(None, (way.search(unquoted) for way in _NOT_THESE_BUT)), None)
    if found is None or found["old"] not in fault:
        return ""
    same_end = re.match(f".{{1,6}}?{re.escape(found['old'][-1])}", found["new"])
    new, behind = same_end[0] if same_end else found["new"], fault.partition(found["old"])[2]
    said_twice = next(
        (n for n in range(len(new) - 1, 0, -1) if behind.startswith(new[-n:])), 0
    )  # 是翠园社区，不是翠湖
    return fault.replace(found["old"], new[: len(new) - said_twice], 1)


_NTH = "[0-9一二三四五六七八九十]{1,3}"
_A_PART = phrase(f"第{_NTH}([章节讲篇卷编])(?:[至到]第?{_NTH}\\1)?")


def with_another_part(words: str, topic: str) -> str:
    """说错了，是第四章: the topic with that chapter for its own; empty where there is not one of each."""
    new, old = list(_A_PART.finditer(words)), list(_A_PART.finditer(topic))
    return topic.replace(old[0][0], new[0][0]) if len(new) == len(old) == 1 and new[0][1] == old[0][1] else ""


_NOT_THESE_BUT = (
    phrase("^把[0-9]+号[里中]的?(?P<old>[^，。 ]{2,10}?)[改换][成为](?P<new>[^，。 ]{2,16})"),
    phrase("不是(?P<old>[^，。 是]{2,10}?)的?[， ]*(?:而|应该)?是(?P<new>[^，。 ]{2,16})"),
    phrase("(?<!不)是(?P<new>[^，。 是]{2,10}?)的?[， ]*不是(?P<old>[^，。 ]{2,10}?)的?(?:[，。 ]|$)"),
)
_IN_QUOTES = phrase("(?:应该?[是为]|改[成为]|写成)[：，]?“([^”]{6,})”")


_LEADS_IN = phrase(
    "^(?:嗯|你?[跟和给][他她][说讲]|就写|写成|就|是|应该|应为|的|那|叫|学的是|讲的是|看了?|内容|题目|主题|理由|原因|因为|在|放在?|去|：|，| )+(?=.{2})"
)


def in_words(said: Said) -> str:
    """The whole answer, without the words that only lead it in."""
    words = said.plain(said.text)
    return _SAID_BEFORE.sub("", words) if _SAID_BEFORE.match(words) else _LEADS_IN.sub("", words)


_SAID_BEFORE = phrase(
    "^我?(?:不?刚才?|已经|不是?|前面)(?:都|就)?(?:说|讲)(?:过|了|完)+(?:吗|嘛|么)?[，。 ]*(?=.{2})"
)


# ---------------------------------------------------------------------- by themselves

_Q = "[“”‘’'「」『』]*"
_STRIKE = phrase(
    f"(?:不对|嗯|好|那)?[，。 ]*(?:把|将)?(?:(?:问题|主题|内容|描述|备注)(?:[里中后前][面头]?的?)把?)?(?:[前后]面的?|开头的?|最后的?)?{_Q}(?P<words>.{{1,40}}?){_Q}(?:[这那]?[几两三四五六]?个?字|这句话?)?"
    "(?:去掉|去了|删掉|删了|拿掉|划掉|不要写?)(?:吧|了|就行)?(?:[， ]?那是.*)?[。！ ]*"
)
_STRIKE_THESE = phrase(
    "(?:地点|主题|题目|内容|问题)?[里中]?(?:去掉|删掉|删去|删除)[“「](?P<words>[^”」]{1,40})[”」](?:[这那]?.?个?字)?[。！ ]*"
)
_SLOTS = {
    "地点": ("place",), "主题": ("topic",), "题目": ("topic",), "内容": ("words", "text", "topic", "note"),
}  # fmt: skip
_QUOTED = phrase(
    f"(?P<what>{'|'.join(_SLOTS)})(?:(?:不全|不对|有误|错了)[，,])?"
    "(?:(?P<more>后[面头]再?[加补]上?)|只?(?:保留|留|要|写)|应该?[为是]|改[为成])[：:]?[“「](?P<words>[^”」]{1,60})[”」](?:就行|即可)?[。！ ]*"
)
_BEHIND_A_COLON = phrase(
    "[^：:]{0,16}(?P<what>内容)(?P<more>)(?:[^：:，,]{0,8}[，,])?(?:请?修?(?:[改换][成为]|应该?[是为])[：:]|就?写成?[：: ]) *(?P<words>.{4,300})"
)
_AT_ITS_END = phrase(
    "(?:[^“”]{0,12}[，,])?请?在?(?P<what>)(?P<more>末尾|最后|后面|结尾)再?(?:补充|加上?|补上?)(?:一句)?[：:]?[“「](?P<words>[^”」]{1,100})[”」][。！ ]*"
)
_IN_WORDS = (WORDS, "text", "topic", "note", "place")


def struck_out(text: str, waits: Waiting) -> tuple[Reading, ...]:
    """把“回答你的”去掉: the card without these words; nothing where they do not stand on it."""
    found = _STRIKE.fullmatch(text) or _STRIKE_THESE.fullmatch(text)
    changed = tuple(_without(one, found["words"].strip()) for one in waits.readings) if found else ()
    return changed if changed != waits.readings else ()


def quoted_anew(text: str, waits: Waiting) -> tuple[Reading, ...]:
    """内容只保留“准备课件”, 主题后面加上“第六章”: what stands in quotation marks is taken as it is."""
    found = _QUOTED.fullmatch(text.strip()) or _BEHIND_A_COLON.fullmatch(text.strip())
    found = found or _AT_ITS_END.fullmatch(text.strip())
    if found is None or waits.question or (len(waits.readings) > 1 and found["what"] != "地点"):
        return ()  # of several matters only the place is that of all
    changed = []
    for one in waits.readings:
        slot = next((name for name in _SLOTS[found["what"] or "内容"] if name in one.slots), "")
        slot = slot or ("note" if _is_of_a_meetings_notice(one) and found["what"] == "内容" else "")
        before = str(one.slots.get(slot, "")).rstrip("。") + "，" * (slot == WORDS) if found["more"] else ""
        words = before + found["words"].rstrip("。")
        changed.append(Reading(one.intent, {**one.slots, slot: without_numbers(words)}) if slot else one)
    return tuple(changed) if tuple(changed) != waits.readings else ()


def _is_of_a_meetings_notice(card: Reading) -> bool:
    return card.intent is Intent.NOTIFY and card.slots.get("what") == "event"


def _without(reading: Reading, words: str) -> Reading:
    changed = {
        name: re.sub("^[，。、 ]+|[，。、 ]+$", "", value.replace(words, ""))
        for name in _IN_WORDS
        if isinstance(value := reading.slots.get(name), str) and words in value
    }
    return Reading(reading.intent, {**reading.slots, **changed}) if any(changed.values()) else reading


_FOR_ANOTHER = (
    phrase("不是(?P<old>[^，。 ]{2,12})[， ]?(?:应该|而)?是(?P<new>[^，。 ]{2,12}?)[。啊哈]*"),
    phrase("[^，。]{2,24}(?:去掉|删掉|不要)吧?[，。 ]+就?(?:写|改)[成为]?(?P<old>)(?P<new>[^，。]{4,60})。?"),
    phrase(
        f"(?:不对[， ])?把?{_Q}(?P<old>[^，。 ]{{2,16}}?){_Q}[改换][成为]{_Q}(?P<new>[^，。 ]{{2,30}}?){_Q}[。吧]*"
    ),
)
_WHEN = (f"{PART}?{TIME}", DAY)


def exchanged(said: Said, card: Reading, marked: Callable[[str], Said]) -> Values:
    """不是三份，是四份; 改成十点吧, of a notice that has an hour: one piece of the words for another."""
    slot = WORDS if WORDS in card.slots else "text" if card.intent is Intent.ADD_FINDING else ""
    if not slot and (topic := with_the_right_words(said, str(card.slots.get("topic", "")))):
        return {"topic": topic}
    words = str(card.slots.get(slot, ""))
    instead = next(filter(None, (way.fullmatch(said.words) for way in _FOR_ANOTHER)), None)
    if instead is not None and slot and not instead["old"]:  # …去掉，写成…
        return {slot: instead["new"]}
    if instead is not None and words.count(instead["old"]) == 1:
        return {slot: words.replace(instead["old"], instead["new"]).replace("的的", "的")}
    if slot == "text" and (other := _OF_ANOTHER.fullmatch(said.text)):
        fault = marked(words)
        old = re.findall(PERIOD if other["period"] else EVENT, fault.text)
        new = said.marks.plain(other["period"] or other["event"])
        return {slot: words.replace(fault.marks.plain(old[0]), new)} if len(old) == 1 else {}
    if slot == "text" and (put_right := with_the_right_words(said, words)):
        return {slot: put_right}
    to = _CHANGED_TO.search(said.text) if slot == WORDS else None
    if to is None:
        return {}
    notice = marked(words)
    for kind in _WHEN:
        old, now = re.findall(kind, notice.text), re.search(kind, to[1])
        if now is not None and len(old) == 1:
            words = words.replace(
                notice.marks.plain(old[0]), _as_before(notice.marks.plain(old[0]), said.marks.plain(now[0]))
            )
    return {slot: words} if words != card.slots[slot] else {}


_OF_ANOTHER = phrase(
    f"(?:[，。 哦啊]|不对|[说记写打搞]?错了|不是(?:{PERIOD}|{EVENT})的?)*(?:应该)?是(?:(?P<period>{PERIOD})份?|(?P<event>{EVENT}))的?[。啊哈]*"
)
"""说错了，是10月的"""
_CHANGED_TO = phrase(f"(?:[改换挪][成为到]?|^(?:不对|不是|错了)[， ]是?)((?:{DAY}|{PART}|{TIME})+)")
_BARE = phrase("周|星期|礼拜|[0-9一二三四五六七八九十两]{1,3}[点:]")
_PART_OF_THE_DAY = phrase("[上中下]午|[早晚]上|[下本这]个?(?=周|星期|礼拜)")


def _as_before(old: str, now: str) -> str:
    """十点, in the place of 上午九点半, is in the morning too; 周三, in that of 下周二, next week."""
    part = _PART_OF_THE_DAY.match(old)
    return f"{part[0]}{now}" if part and _BARE.match(now) else now
