"""把时间地点写上: we are to put in what we know of a meeting, and that order is none of the words [decision 269]."""

from typing import NamedTuple

from bot.language.exactly.relaying import to_him
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST, ENOUGH, A_FEW = 100, 3, 4
_THEY = (
    "时间|地点|日[期子程]|地[方址]|会议室|房间|会场|场地|钟点|几点|几时|几号|几月|(?:星期|礼拜|周)几|哪一?天|啥时候|什么时候|何时|何地|哪[儿里间]|在哪|哪个屋"
    "|点儿和地儿|(?:哪一?[个次场]|什么|啥)(?:子)?会|会议?的?(?:信息|名称|名字|安排|要素)"
)
MAY_WANT_THEM = phrase(_THEY)
_CLAUSE = phrase("[^，。；！？ ]+")
_PUT_THEM_IN = phrase(
    "[写加补添填附标抄放弄搁塞缀贴插套整+]|带[上着时出]|同步|引用|安排进|点明|说一?下|给[他她]们?[说讲]|注明|列[明上]|说[明清]|讲[明清]|交代|完善|载明|告[诉知][他她]|要有|得有|[没缺漏少]|呢$|你[那知]|按|照|用系统|自动"
)
_IS_NO_SUCH_ORDER = phrase(
    f"{DAY}|{TIME}|{PART}|[0-9一二三四五六七八九十]楼|[0-9]{{3}}|另行|待定|错了|[没未]定|再[定说]|不变|照旧|[改换挪调][到成为在]|[去删拿]掉|[不别][用要]?[写加带]|(?<!不)确认|取消|没时间(?![没地和、])"
)
_LEADS_TO_HIS_OWN = phrase(
    f"^(?:[再另并就还我]|另外|顺便|然后|末尾|最后|后面|结尾|底下|下面)*(?:(?:[加添写说来带补附捎]|提醒|强调|叮嘱|嘱咐)(?:[上明]|{NUMBER}?一?[句下]话?|一声){{1,2}}|只?有?{NUMBER}句话|一句话|正文写?|就说|附言|备注|另注|注明)：?"
)
_HAS_THEM = phrase("^(?:[再并还]|另外|顺便)*(?:让|叫|请|要求|提醒|告诉)(?:大家|[他她]们?|各位)")
_ORDERS_A_NOTICE = phrase("通知|转告|告诉|提醒|[跟给].{1,6}[说发]")
_IS_A_REMARK = phrase(f"你|我就?不|帮我|谢|别搞错|系统|计划里|{_THEY}")


class ToBeFilledIn(NamedTuple):
    """`head`: the words that order the notice, unless that is on a card already. `words`: his own, if any."""

    head: Said
    words: str


def ordered_to_a_card(said: Said) -> ToBeFilledIn | None:
    """Whatever else he says is why, unless he calls it a further sentence."""
    if len(said.words) > LONGEST or said.has(_IS_NO_SUCH_ORDER) or not said.has(_PUT_THEM_IN):
        return None
    if not said.has(MAY_WANT_THEM) or "：" in _LEADS_TO_HIS_OWN.sub("", said.text) or _is_dictated(said):
        return None
    clauses = _CLAUSE.findall(said.text)
    more = [
        _LEADS_TO_HIS_OWN.sub("", one)
        for one in clauses
        if _LEADS_TO_HIS_OWN.match(one) and not MAY_WANT_THEM.search(one)
    ]
    return ToBeFilledIn(said, said.plain("，".join(one for one in more if one[ENOUGH:])))


_IS_THEIR_TASK = phrase(
    f"(?:加|补|写上?)一?[句条]|(?:让|叫|请)(?:大家|[他她]们?|{NAME})|注意|合理|抓紧|安排好|[调留]好?出?时间|[腾抽]出?时间"
)


def _is_dictated(said: Said) -> bool:
    """再加一句请大家安排好时间"""
    return all(_IS_THEIR_TASK.search(one) for one in _CLAUSE.findall(said.text) if MAY_WANT_THEM.search(one))


_IS_LEFT_TO_US = phrase(
    "你|别问我|系统|计划|日程|自动|[照按]|原[来定]|从前|写[明清上]|[带附补填加]上|[补填][齐全好]|^带时间"
)
_A_PAUSE_BELONGS = phrase("(?<=[^，。 和、])(?=(?:具体)?(?:时间地点|几点在哪)|然后)|[（）]")


def ordered_with_it(said: Said) -> ToBeFilledIn | None:
    """发个支委会通知，时间地点你填，再加一句…"""
    before, colon, behind = _A_PAUSE_BELONGS.sub("，", said.text).partition("：")
    head, *rest = _CLAUSE.findall(before) or [""]
    rest += _CLAUSE.findall(behind)
    ours = [
        one
        for one in rest
        if MAY_WANT_THEM.search(one) and _IS_LEFT_TO_US.search(one) and not _IS_THEIR_TASK.search(one)
    ]
    is_one = (
        ours and _ORDERS_A_NOTICE.search(head) and _A_MEETING.search(said.text) and len(said.words) <= LONGEST
    )
    if (
        not is_one
        or any(map(_IS_NO_SUCH_ORDER.search, ours))
        or (colon and ours[0] in behind.partition("。")[0])
    ):
        return None
    his = [
        _LEADS_TO_HIS_OWN.sub("", one)
        for one in rest
        if _LEADS_TO_HIS_OWN.match(one) or not _IS_A_REMARK.search(one)
    ]
    words = "，".join(_HAS_THEM.sub("请", one) for one in his if one and one not in ours)
    if len(_ONLY_ORDERS_IT.sub("", head)) > A_FEW:
        return None  # his words have run into the order
    return ToBeFilledIn(said.part(head), to_him(said.plain(words)))


_ONLY_ORDERS_IT = phrase(
    f"{EVENT}|{NAME}|{NUMBER}|通知|转告|告诉|提醒|支委|大家|各位?|全体|党员|同志|参加|起草|生成|马上|赶紧|麻烦|那个|[请你帮我给跟发个条的写拟出下开们把啊呗嗯]"
)
_A_MEETING = phrase(EVENT)
MAY_ANNOUNCE_IT = phrase("通知|告诉|大家")
_OF_COMING = phrase("缺席|迟到|请假|参加|到场|准时|[要得都]到|[要得都]来|入场")


def are_of_a_meeting_unnamed(words: Said) -> bool:
    return words.has(_OF_COMING) and not words.has(_A_MEETING) and not words.names_a_day()
