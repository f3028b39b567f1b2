"""Free text: what a meeting was about, where it was, what was studied. Cut out before other slots are read."""

import re
from dataclasses import dataclass

from bot.domain.activity import Event
from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import EVERYONE, PRESENT
from bot.language.slots.places import without_its_verb
from bot.language.text.secrecy import without_numbers

_OF_PEOPLE = (
    f"(?:大家|其[他余]的?|别的|剩下的?|全部的?)?(?:人|大家|其[他余]的?|别的|剩下的)都[到来在去]|除了{NAME}|我带的?队|[让叫请]大家"
    f"|就?{NAME}(?:[和跟、]?{NAME})*[^，。； 《]{{0,10}}(?:没[来到去]|[请病事]假|缺席|迟到)|后[面头]的?那些?不要"
)
"""Who dictates goes on to who came without a pause."""
_END = rf"(?=[，。；\n]|地点(?:就?是|在|：)|你?[给跟](?:我们?|咱们?)?(?:组|支部|大家)[^，。]{{0,4}}说|应到|实到|应参会|{_OF_PEOPLE}| (?:应到|实到|请假|主持|记录|列席|缺席|地点|时间|跟大|通知|麻烦|[开用学讲]了|[你您在]|{NAME}|{LENGTH}|{TIME}|{DAY})|$)"
_BODY = (
    r"(?P<{0}>(?:《[^》\n]{{1,60}}》|“[^”\n]{{1,60}}”|[^，。；\n ]|(?<=[^\n]) (?=[A-Za-z\d《“])){{1,60}}?)"
)

_LABELLED = phrase(
    f"(?:会议)?(?:议题(?:{NUMBER})?|主题(?!党日)|题目|(?:学习|会议|活动|主要)?内容|课题(?!目)|讲题(?!目)|议程|标题)(?!填|咋|怎么|写[错漏反的得不了少多]|漏|[少多][记写登了]|登|报|有"
    f"|没|错|不[对太合]|[后前里][面头])(?:的话|就|应[该当]?|也|[都均](?=[是为])|还有|再(?=[加补]))*(?:是|为|叫做?|[宜应]?写[作为]|改一?下，是|改[成为]?|换[成为]|[加补写定](?:上|成|为|个|一?下)*)?[：: ]*(?:是|为)?{_BODY.format('t')}{_END}"
)
_TO_THE_END = phrase(
    "题目(?:是|为|叫|：| |(?![改写不没错漏加换就定还再]))(?!.*(?:通知|大家|[请到讲在开记]|地点|时间|缺席))"
    "(?P<t>[\u4e00-\u9fff]{4,16}[， ][\u4e00-\u9fff]{6,20})。?$"
)
_IN_TWO_HALVES = phrase(
    "题目[是为叫：](?P<t>[\u4e00-\u9fff]{4,12} (?![请在到地通主])[\u4e00-\u9fff]{6,16})(?=[，。])"
)
"""题目：严守纪律规矩，做忠诚干净担当的法院人 is one, with its pause."""
_ITS_NAME = "(?:主题|议题|题目|内容)"
PUT_RIGHT = phrase(
    f"{_ITS_NAME}(?:(?![是为：])[^，。；]{{0,4}}[不少多错漏误][^，。；]{{0,12}})?[，。； ]{{1,3}}"
    f"{_ITS_NAME}?(?:应该?是|应为|改[成为]|而?是|(?<=[条个项]，)(?:还有|再?加上))：?{_BODY.format('t')}{_END}"
)
"""主题不完整，应为…: what is wrong with it is not the topic."""
_DECIDED = phrase(
    "(?P<verb>研究部署|研究讨论|学习讨论|传达学习|学习传达|集体学习|研究|讨论|传达|部署|安排(?!.个?会|在|好)|听取|通过|审议|选举"
    "|表决(?!结果|情况|[：赞同]|.[票个人])|通报|观看|参观(?!了?$)|围绕|重温|交流|商量|商议|商讨|议一?议|议(?=了|的是)|(?<=[， ])议(?![题程定])|研讨|(?<!规)定了?(?!在|于|到|为|[\ue600-\ue7ff])"
    f"|(?<![跟和同给][你您])讲(?!课|题目|[是：]{NAME}|得|[吧完]|[改换]|[错岔]|党课|话|评|座|人|师|武|习所))(?:(?<=讲)授)?(?:了|的是|的|一下)?{_BODY.format('t')}{_END}"
)
_STUDIED = phrase(
    f"(?:(?<=[室厅]){EVENT}{NUMBER}?下|(?<=[室厅]){EVENT}一下|(?:自学|补学|自己学|学|看|读|念|啃|听|(?<![跟和同给][你您])讲|上)(?:习)?(?:完)?(?:的是|的|了|过)|(?:自学|补学|共同学)|学习的是"
    f"|{EVENT}(?:了|的是|的|完了?)|(?:学|看|读)(?={LENGTH})|(?<=打卡)[，：: ]?|材料(?:是|为)"
    f"|{EVENT}(?={LENGTH}))(?:{LENGTH}的?)?{_BODY.format('t')}{_END}"
)
_STUDIED_THERE = phrase(
    f"(?<=[，： 室厅])(?P<verb>{EVENT}|学)(?P<t>[^，。；\n ]{{0,20}}(?:精神|讲话|论述|条例|准则|党章|党史|规定|思想|报告|法典?|司法解释))(?=[，。； 你请]|通知|$)"
)
"""…陈立主持，学习党章，9人全到: what was done at a meeting that has been named before."""
_AT_THE_END = phrase(
    f"[到齐来席假了。][，。 ](?:就是|关于)?(?P<t>(?![有没无])(?!.*[讲上开]了{EVENT})[^，。；\n ]{{0,24}}(?:工作|精神|讲话|总结|规划|计划|方案|条例|准则|党章|纪律|建设|事项|问题|{EVENT}))[。 ]*$"
)
"""5个人都到了，三季度工作: behind who came, in the words of an agenda."""
_SO_MANY = phrase(f"(?<=[，。； ]){NUMBER}[个项]$")
"""两个议题: left behind, it would count heads."""
_TITLE = phrase("《(?P<t>[^》\n]{1,60})》")
PARTY_WORK = phrase(
    "(?:研究|部署|安排|谋划|听取|讨论|审议|分析)[^，。；]{0,16}党(?:建|的建设)"
    "|党(?:建|的建设)[^，。；]{0,10}(?:研究|部署|安排|谋划)"
)
_NOT_A_TOPIC = phrase(
    "^(?:学?完毕|我真|开始|结束|时间|日期|地点|地方|主持|记录|应到|实到|人数|签到|会议室|主讲|到会|请假|缺席|那条|那次|情况|照(?:原|旧|常|预告)|[与和跟同](?:预告|通知|原来|上次)|给我|帮我|不变|同上|(?:剩下|其[他余]|别)的?人?都|(?:人|大家)都|还?没(?:想好|定)|待定|再[说定]).*"
    f"|^{NUMBER}个?人|^(?:那个|原[先来]|之前|前几天).*(?:题目|主题)$|^那个$"
    f"|^{NAME}[^，。]{{0,6}}(?:假|迟到|出差|没[来到去])"
    f"|^(?:[连接跟]着|紧接着|顺便|顺带|又|再|就|以?后)+[开上搞办做]?[了的]?{EVENT}$|^应该?[到来]{NUMBER}"
    f"|^(?:{DAY}|{PART}|{TIME})+(?:再|要|就)?(?:召?开|上|搞|办|举行|进行|去).*"  # another meeting is planned
    f"|^(?:{LENGTH}|{NUMBER}|{TIME}|{DAY}|{PART}|{EVENT}|了|的|完|毕|过|堂|节|场|次|刚|通知|一下|一次|一堂|一节|一课|会"
    f"|党课|个|人|好|记录|{NUMBER}(?:个|次|人|遍|堂|节|条|项|课))*$"
)
_EDGES = phrase(
    rf"^(?:了|的|是|[咧呢嘛](?=..)|一下|{LENGTH}的?|一堂|{NUMBER}[堂节]|{NUMBER}议(?![题程])|关于(?=“))+|(?:{LENGTH}|了|的|等|吧|啦|(?<=...)呢|就(?:行|好|可以)|，|{NUMBER}票|(?<=”){NUMBER}个字|[你您都]?[给帮]我?[登记补][上起下]"
    f"|(?<=...)我(?:自己|来)?主?讲的?|[你您]?[没漏]写[上进]?去?|(?:[这那]个?)?(?:能|可以)?算(?:不算)?(?:是|作|个)?(?:学时|数|补学|{EVENT})[吗不么]?)+$"
)

_MARKED = "".join(kind[1:-1] for kind in (NAME, EVENT, DAY, PART, TIME, LENGTH))
PLACE = phrase(
    rf"(?:会议)?(?<!同一)(?<!原)(?:地点|地方(?=[换改是]))(?:(?:不对|不全|错了)，?应?)?(?:也|还|都|就|先|应[该当]|仍[然旧]?|依[然旧]|呢)*(?:改|换|变更|定|[补加写]上?)?(?:是|在|为|到|成|用|放)*[：: ]*(?P<a>[^，。；\n ：]{{1,24}})"
    rf"|(?:^|[^\u4e00-\u9fff{NAME[1:-1]}现存]|我们|大家|都|统一|一起|支部|到|定|还是|全体)在(?!家|外地|岗|线|职|座|场"
    rf"|校|会上|这|那里)(?P<b>[^，。；\n ：{_MARKED}]{{2,20}}?)(?=(?:再|一[并起块]|合并)?(?:召?开|搞)|举行|集合|献花|重温|宣誓|参观|祭扫|搞|上课|上|举办|进行|学|看|听|做"
    rf"|参加|讲|组织|，|。|；|\n| |{EVENT}|$)"
    "|(?:去|赴|到)(?:了|的是|的"
    rf"|往)?(?P<c>[\u4e00-\u9fffA-Za-z0-9{NUMBER[1:-1]}]{{2,20}}?(?:[馆园区村基地院校所站厂堂居街道陵碑址家]|广场"
    "|中心|社区|小道|旧居|现场|山))(?:参观|学习|瞻仰|祭扫|开展|搞|扫墓|捡|打扫|清理|种|植树|慰问|走访|重走|宣誓"
    rf"|宣讲|缅怀|献花|观看|听|看|开|上|做|了|实地|{EVENT}|(?=[，。；\n ]|$))"
    rf"|(?P<f>{NUMBER}楼的?[\u4e00-\u9fff]{{2,4}}?(?<![在去到的])会议室)"
    rf"|(?P<d>(?:(?:(?![到在去于请赴是])[\u4e00-\u9fff]){{0,6}}|第?{NUMBER}(?:号|楼|层)?)(?:楼)?(?:第?{NUMBER}|大|小"
    f"|党员|党建|多功能|中|东|西)?(?:会议室|办公室(?=$|[，。 开])|调解室|大厅|门厅|食堂|活动室|活动中心|党员之家|报告厅|礼堂|多功能厅|阅览室|法庭|(?<=[大{NUMBER[1:-1]}])审判庭"
    f"|教室))|(?P<e>{NUMBER}楼(?!以|的人))"
)
_AFTER_WENT = phrase(
    rf"(?<!{NAME})(?<!{NAME}要)(?:去|赴)(?:的是|的|了)?(?P<c>[\u4e00-\u9fffA-Za-z·]{{2,16}})(?=[，。；\n ]|$)"
)
_DOING = "普法|宣讲|宣传|服务|慰问|走访|帮扶|植树|种树|打扫|清扫|清理|祭扫|扫墓|调研|共建|捡垃圾|义诊|看望|看看|献血|劳动"
_WENT_TO_DO = phrase(
    f"(?:去|到|赴)(?P<t>(?:[^，。；\n {NAME[1:-1]}]{{1,12}})?(?:{_DOING})[^，。；\n ]{{0,8}})(?=[，。；\n ]|$)"
)
"""去社区普法: what is done there; where they meet is said beside it."""
_MEET_AT = phrase(rf"(?P<p>[\u4e00-\u9fff{NUMBER[1:-1]}]{{2,10}}?)(?:集合|碰头|会合)")
_IS_THE_TOPIC = phrase(
    "(?:^|[，。 ])(?P<t>[^，。 ]{2,24}?)(?:才|就)?是(?:活动|会议|[\ue400-\ue5ff]的)?(?:主题|内容|议题|题目)(?=[，。 ]|$)"
)


@dataclass(frozen=True, slots=True)
class Topic:
    """What a session was about. `party_work`: it studied or deployed party building."""

    text: str
    party_work: bool


THEMED = phrase(
    f"^[^{EVENT[1:-1]}究论筹量]*?(?<![可所予])(?P<all>以“?(?P<t>[^，。；“” ]{{2,24}})”?为主?题的?)(?=[^，。]{{0,4}}{EVENT})"
)
"""以廉洁司法为主题的党课, where that is the first meeting that is named."""
_A_LECTURE_AND_ITS_TITLE = phrase(f"[讲上]了?{EVENT}(?P<all>《(?P<t>[^》\n]{{1,60}})》)")
"""The 党课 is no part of it."""
_HE_DID = phrase(f"{NAME}|我|本人")


def take_topic(said: Said, *, studied: bool = False) -> tuple[Topic | None, Said]:
    """The topic, and the sentence without it: words of a topic are no slots of their own."""
    named = PUT_RIGHT.search(said.text) or _IS_THE_TOPIC.search(said.text) or _IN_TWO_HALVES.search(said.text)
    if (themed := THEMED.search(said.text)) and named is None:
        topic = Topic(_readable(said, themed["t"]), PARTY_WORK.search(said.plain(themed["t"])) is not None)
        return topic, said.part(said.text.replace(themed["all"], ""))
    if named is not None:
        return Topic(_readable(said, named["t"]), False), said.part(said.text.replace(named[0], "，"))
    long_title = _TO_THE_END.search(said.text)
    if long_title is not None:
        return Topic(_readable(said, long_title["t"]), False), said.part(said.text[: long_title.start()])
    if (lecture := _A_LECTURE_AND_ITS_TITLE.search(said.text)) and not said.has(_LABELLED):
        return Topic(_readable(said, lecture["t"]), False), said.part(
            said.text.replace(lecture["all"], "", 1)
        )
    patterns = (_LABELLED, _STUDIED, _DECIDED) if studied else (_LABELLED, _DECIDED, _STUDIED)
    for pattern in patterns:
        for found in pattern.finditer(said.text):
            if "“" in said.text[: found.start()].rpartition("”")[2]:
                continue  # the 定 of “三个规定” decides nothing
            words = _EDGES.sub("", found["t"].strip(" ："))
            words = f"重温{words}" if found.groupdict().get("verb") == "重温" else words
            text = _readable(said, words)
            if text and (not _NOT_A_TOPIC.match(words) or _is_of_another(said, found, pattern)):
                party_work = PARTY_WORK.search(said.plain(found[0])) is not None
                kept = "".join(re.findall(f"{LENGTH}|{TIME}", found[0]))
                if found[0][:1] in "讲上" and _HE_DID.search(said.text, 0, found.start()):
                    kept = f"讲的{kept}"  # who lectured is read from these words
                before = said.text[: found.start()]
                before = _SO_MANY.sub("", before) if pattern is _LABELLED else before
                rest = f"{before}，{kept}{said.text[found.end() :]}"
                return Topic(text, party_work), said.part(
                    _without_more(rest) if pattern is _LABELLED else rest
                )
    there = _STUDIED_THERE.search(said.text)
    if (
        there
        and said.plain(there["verb"]) in "学习"
        and (re.search(f"{EVENT}|小组", said.text[: there.start()]) or there["t"].endswith("论述"))
    ):
        words = (
            there["t"].removeprefix("下")
            if said.plain(there["verb"]) == "学" and there["t"][0] != "一"
            else there[0]
        )
        return Topic(_readable(said, words.replace("学一下", "学习")), False), said.part(
            said.text.replace(there[0], "，")
        )
    last = _AT_THE_END.search(said.text) if counts_people(said.text) else None
    if (
        last is not None
        and re.search(EVENT, said.text[: last.start()])
        and not re.search(f"{NUMBER}[个名位人]|{NAME}|{DAY}", last["t"])
    ):
        return Topic(_readable(said, last["t"]), False), said.part(said.text[: last.start("t")])
    doing = _WENT_TO_DO.search(said.text) if said.event_code() == Event.THEME_DAY else None
    if doing is not None and PLACE.search(doing[0]) is None:
        return Topic(_readable(said, doing["t"]), False), said.part(said.text.replace(doing[0], "，"))
    if doing is not None:
        return Topic(_readable(said, doing["t"]), False), said
    title = _TITLE.search(said.text) or (_A_SUBJECT.search(said.text) if said.event() else None)
    if title is not None:
        return Topic(_readable(said, title["t"]), False), said.part(said.text.replace(title[0], "，"))
    return None, said


_A_SUBJECT = phrase(
    f"(?<=[，： ])(?P<t>(?:[\u4e00-\u9fff]|{NUMBER}){{2,16}}(?:精神|条例|准则|重要讲话|重要论述|法治思想))(?=$|[，。 ])"
)
"""…，四中全会精神: a clause that can be nothing but a topic."""


def counts_people(text: str) -> bool:
    """Whether it is told who came; 收齐了 is of the dues."""
    text = re.sub("[收交缴]齐", "", text)
    return EVERYONE.search(text) is not None or PRESENT.search(text) is not None


def _is_of_another(said: Said, found: re.Match[str], pattern: re.Pattern[str]) -> bool:
    """支委会议了民主评议, 党员大会，主题是民主评议: one meeting may be what another is about."""
    about, rest = found["t"], said.text[: found.start()] + said.text[found.end() :]
    named = re.fullmatch(f"(?:{DAY}的?)?{EVENT}", about) is not None and re.search(EVENT, rest) is not None
    return named and (pattern is _LABELLED or found.groupdict().get("verb") in _TALKED_OVER)


_TALKED_OVER = (
    "研究部署",
    "研究讨论",
    "研究",
    "讨论",
    "部署",
    "商量",
    "商议",
    "商讨",
    "议",
    "议一议",
    "研讨",
    "审议",
)


def _without_more(text: str) -> str:
    """Behind a labelled topic, further matters for discussion belong to it too."""
    return _DECIDED.sub("，", text) if re.search("讨论|研究|审议", text) else text


_ONLY_ITS_KIND = phrase(f"^(?:{NUMBER}|一)?[部本篇个集]?(?:片子|电影|纪录片|视频|文章|书)?(?=《[^》]*》$)")
"""看了部片子《榜样9》"""


def _readable(said: Said, words: str) -> str:
    text = without_numbers(said.plain(_ONLY_ITS_KIND.sub("", words)))
    return text if len(text) > 1 else ""


def place(said: Said) -> str | None:
    """Where: after 地点, 在…, 去…, or a room's name."""
    said = said.part(_TAKEN.sub("", said.text).replace("到时候", "，"))
    for found in PLACE.finditer(said.text):
        words = said.plain(next(value for value in found.groupdict().values() if value))
        words = re.sub(
            "^(?:在|去|到|了|的是|的|把|于|咱们?|我们|支部|改|换|定)+|(?<=\\d)(?:召?开了?|召)$|(?<=[室厅楼])由?我$",
            "",
            words,
        )
        if len(words) > 1 and not _NO_PLACE.search(words):
            return re.sub("^我的?(?=办公室)", said.speaker.name, without_its_verb(words))
    went, meet = _AFTER_WENT.search(said.text), _MEET_AT.search(said.text)
    where = said.plain(went["c"]) if went is not None and not re.search(_DOING, went["c"]) else ""
    where = where or (said.plain(meet["p"]) if meet is not None else "")
    room = _ROOM.search(said.words) if not where else None
    where = room[0] if room is not None else where
    return where if where and not _NO_PLACE.search(where) else None


_TAKEN = phrase(
    "(?:^|(?<=[，。； ]))[^，。； ]{0,24}(?:被[^，。； ]{0,6}[占用订借]了|用不了了?|在装修|坐不下|太小了?|有人用了?|[室厅楼][^，。； ]{0,4}(?:要[^，。； ]{2,3}|坏了))(?=[，。； ].*(?:[换改挪放搬移][到在成]|去))"
    "|[，； ][^，。； ]{0,24}(?:被[^，。； ]{0,6}[占用订借]了|用不了了?|在装修|有人用了?)。?$"
)
"""五楼那间被占了，换到六楼: where it cannot be."""
_ROOM = phrase(
    r"(?<=[点半])[1-9][01]\d(?=召?开|[，。 ]|$)|(?:(?<=[， 在])[1-9][01]\d|(?<=[， ])(?![在到去])[\u4e00-\u9fff]{2,7}[室厅])(?=[，。 ]|$)"
)
"""…，306，…: a room, by its number or its name alone."""
_NO_PLACE = phrase(
    f"(?:{away.REASON})(?!.*[室心楼馆厅处所园])|不了|不成|不开|不[变动改]|^[同跟和]|照[旧常]|一样|同上|[漏错忘][说掉]?[了啦]|没[写填了]|咋|不对|有误|通知|提醒|[跟和给]我|说[过了]|几个字|^[动改换调变]整?一?下$|没有?改|？"
)
"""What somebody is away for: 在窗口值班, 去送达文书, 去不了."""
