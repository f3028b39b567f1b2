"""The words by which leave is asked for, and those that only speak of one [talk 7]."""

from bot.language.marking import away
from bot.language.marking.marks import DAY, LENGTH, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

ASKS_LEAVE = phrase(
    f"{away.LEAVE}|请假|也(?:一[起并块])?请了?吧?(?=$|[，。 ])|把假请|假(?:给)?请(?:了|上|好)|(?:请|补|告)[^，。请]{{0,10}}的假|准(?:我|个)?假"
    f"|(?:请|补|告)(?:一|半|{LENGTH}的?)?个?(?:{LENGTH})?(?:的)?[病事公长]?假|请(?:{LENGTH}|{DAY}|{PERIOD})的?假"
)
_CANNOT = phrase(
    "(?:来|去|到|参加|赶|学|出席|开|听)不(?:了|成|到|上)"
    "|(?:不能|没法|无法|没办法|没空|不得空|没时间|不便|不方便)(?:去|来|参加|到|出席|学|赶|按时到)|去不成|来不成"
    "|走不开|抽不开身|脱不开身|赶不(?:上|回|过)|(?:就)?不(?:来|去|参加)(?:了(?!吗)|(?=$|[，。]|可以|行|成|好吧))"
    "|缺席一[次下]|要缺席|得缺席"
)
_SOMEBODY_ELSES = phrase(
    "它[^，。]{0,8}请|(?:服务器|电脑|打印机|电梯|空调|系统)[^。]{0,20}请[病事]?假"
    "|(?:老婆|老公|爱人|媳妇|孩子|儿子|女儿|同事|领导|律师|当事人|家属|保姆|老师|员工)(?:今天|昨天|明天|也|都|又"
    "|刚)?请(?:了)?(?:个)?假"
)


_NO_LEAVE = phrase(
    "谁说我|我没请|(?:不许|不准|不得|严禁|禁止|一律不|原则上不)(?:随意|无故|准)?请假"
    "|我(?:并|又|今天|昨天|上次|那天)*(?:没有?|未|不用|不必|不需要)请(?:过|了)?假"
)


def asks_leave(said: Said) -> bool:
    if _SOMEBODY_ELSES.search(said.words) or _NO_LEAVE.search(said.words):
        return False
    return said.has(ASKS_LEAVE) or said.has(_CANNOT)
