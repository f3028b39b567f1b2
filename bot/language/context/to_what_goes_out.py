"""好，到时提醒我; 跟他说吧; 换成张明: said to the card of a reminder or of a word, in its plainest words [decision 224]."""

from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.exactly.reminding import hour_of
from bot.language.intents import Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, DAY, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import SEND_AT, WORDS

YES, NO = "确认", "取消"
MAY_BE_SO = phrase(
    "(?=.{2,24}$).*(?:提醒|[叫喊]我|设置|转|[他她]说|[换改]成|[是发]|加一句|还[要得]|只要)|.{0,6}不是.{0,12}(?:话|转告|说)"
)
_AGREED = "(?:(?:[好对是]的?|嗯+|行|可以|没错)[， ]?)?"
_END = "[吧啊哈呗。！]*"
_DO_REMIND = phrase(
    f"{_AGREED}(?:(?:到时候?|到点|记得|你|就|一定)*(?:提醒|[叫喊])我(?:一[下声])?|设置){_END}"
)
_DO_NOT_REMIND = phrase(f"(?:那|算了，?)?(?:(?:不[用要必]|别)提醒我?了|取消提醒){_END}")
_OF_SOMETHING_ELSE = phrase(f"(?:改成|是)提醒我(?P<note>[^，。]{{2,16}}?){_END}")
_DO_TELL = phrase(f"{_AGREED}(?:麻烦|帮我|你|就){{0,4}}(?:转给[他她]|跟[他她]说|转达|转一下){_END}")
_ANOTHER_ONE = phrase(f"(?:(?:人|名字|[说打写])错了，(?:应该)?是|[换改]成|应该是)(?P<who>{NAME}){_END}")
_ONE_THING_MORE = phrase(f"(?:再?加(?:一|{NUMBER})句|还要|还得)[，： ]?(?P<note>[^，。]{{2,16}}?){_END}")
_AT_THAT_TIME = phrase(f"{_AGREED}(?:{DAY}|{PART}|{TIME})+提醒我{_END}")
_DO_SEND = phrase(f"{_AGREED}(?:马上|现在就?|立刻|帮我)发(?:一下|出去)?{_END}")
_WAS_NO_WORD_FOR_HIM = phrase(
    f"(?:不对|错了|[哎哦，。 ])*我?不是(?:[要让叫]你?)?(?:[给跟](?:{NAME}|[他她])(?:[捎带传]个?话|说)|转告(?:{NAME}|[他她])?)[的啊]?[，。 ]+"
    "我?就?是(?P<rest>我?(?:自己)?[要想](?:登记|请假|[记报补]).{2,})"
)
_IS_NO_WORD_AT_ALL = phrase(f"不是要?转告(?:{NAME}|[他她])?[，。 ]+(?:取消|算了){_END}")
_TO_OTHERS = phrase(
    f"(?:不[用要]发?(?:全体|大家)，只?[发要]|(?:对象)?改成(?:通知|发给?)?)(?P<them>支委|党?小?组长|预备党员)(?:就行)?{_END}"
)


def in_plain_words(said: Said, card: Reading, *, speaks_of_one: bool) -> str:
    """Empty for anything else. Where the words that go out `speak of one`, a new name may be for his place."""
    if card.slots.get("what") == "remind_me":
        return _to_a_reminder(said, card)
    if WORDS not in card.slots:
        return ""
    if card.slots.get(TO) != PASSED_ON or len(card.slots.get("names", ())) != 1:
        others = _TO_OTHERS.fullmatch(said.words)
        is_a_yes = _DO_SEND.fullmatch(said.words) and SEND_AT not in card.slots
        return f"只发{others['them']}" if others else YES if is_a_yes else ""
    if _DO_TELL.fullmatch(said.words):
        return YES
    if _IS_NO_WORD_AT_ALL.fullmatch(said.text):
        return NO
    if his_own := _WAS_NO_WORD_FOR_HIM.fullmatch(said.text):
        return f"{NO}。另外，{said.marks.plain(his_own['rest'])}"
    another = said.known() if _ANOTHER_ONE.fullmatch(said.text) else []
    return f"不是{card.slots['names'][0]}，是{another[0].name}" if another and not speaks_of_one else ""


def _to_a_reminder(said: Said, card: Reading) -> str:
    """A note that names a day or an hour may as well be another reminder."""
    other, more = _OF_SOMETHING_ELSE.fullmatch(said.text), _ONE_THING_MORE.fullmatch(said.text)
    found = other or more
    if found and not ANY_MARK.search(found["note"]) and "提醒" not in found["note"]:
        return f"内容改成{'、'.join(filter(None, (more and card.slots.get('note'), found['note'])))}"
    if _AT_THAT_TIME.fullmatch(said.text):
        day, hour = said.glance(Tense.FUTURE), hour_of(said)
        is_as_shown = (not day or str(day) == card.slots.get("date")) and hour in (
            None,
            card.slots.get("time"),
        )
        return YES if is_as_shown else ""
    return YES if _DO_REMIND.fullmatch(said.words) else NO if _DO_NOT_REMIND.fullmatch(said.words) else ""
