"""导出我的学习记录; 把我这一年的记录弄个表: everybody may have his own record as a file, and that is no branch's minutes."""

from bot.domain.activity import Event
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.marks import BRANCH, EVENT, NAME, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

OWN_FILE = "own_file"
MAY_WANT_ONE = phrase("导|打印|打出|下载|[个张份成]表|表格|[个成]文件|电子版|记录发给?我|(?i:excel)")
_HIS_RECORD = phrase(
    "(?:(?<![给帮替发])我|本人)(?:自己|个人|[今去全]年|这一?年来?|[0-9]{4}年|[上下这本]个?(?:月|季度|半年)|[从前第最近]{0,2}[-、到至0-9一二两三四五六七八九十半]{1,5}个?(?:月份?|季度|(?<=半)年)|以来|到现在|参加|所有|全部|的)*"
    "(?:(?:学习|活动|组织生活|[出考]勤|请假|签到|志愿服务|培训)?的?(?:记录|明细)|学时|[出考]勤)"
)
_AS_A_FILE = phrase(
    "(?<![不别])(?<!不[用要])(?:导(?:出|一?[下份]|给|成)|打印|打出来|下载|[弄做出整列发]成?[一个张份]+(?:表|文件|电子版|(?i:excel)))"
)
_OF_A_COLLEAGUE = phrase(f"(?<!给){NAME}(?:同志)?(?:{PERIOD})?的(?:个人|学习|{EVENT}|[出考]勤|请假)记录")
_OF_A_YEAR = phrase("把?(?:(?:[今去]年|全年|一年)+的?(?:学习)?|学习)记录")
_WHO_MAY = phrase("谁|别人|领导|他们")


def own_file(said: Said, read: Understanding) -> Understanding | None:
    """None where anybody else is named, or something is to be done besides."""
    intents = {one.intent for one in read.readings}
    is_more = Intent.REFUSE_SECRET in intents or (read.asked is None and not WRITES.isdisjoint(intents))
    if (
        intents == {Intent.EXPORT}
        and said.event_code() in (None, Event.FRIDAY_STUDY)
        and (his := _OF_A_COLLEAGUE.search(said.text))
        and (who := said.part(his[0]).known())
    ):
        name = who[0].name if who[0] != said.speaker else None
        return Understanding((reading(Intent.QUERY_OWN, what=OWN_FILE, colleague=name, year=said.year()),))
    of_others = said.first(NAME) or said.first(BRANCH) or _WHO_MAY.search(said.words)
    if is_more or of_others or len(intents) > 1:
        return None
    is_his = _HIS_RECORD.search(said.words) and _AS_A_FILE.search(said.words)
    has_only_his = not (said.speaker.offices or said.speaker.roles) and intents == {Intent.EXPORT}
    is_wanted = is_his or (has_only_his and _OF_A_YEAR.match(said.words))
    return Understanding((reading(Intent.QUERY_OWN, what=OWN_FILE, year=said.year()),)) if is_wanted else None


_ONLY_THAT = phrase(
    "(?:这个|能不能|能|可以|[给帮发]我|有没有|有|[弄做导发来]|[成个份出])*(?:(?i:excel)|表格?|电子版|文件|导出)(?:给我|一下|[版的吗么不吧来？。])*"
)


def only_wants_a_file(said: Said) -> bool:
    """有excel吗: of whatever he has just seen."""
    return _ONLY_THAT.fullmatch(said.words) is not None
