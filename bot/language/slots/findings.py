"""What is wrong with a branch, as it is found: the fault, how bad it is, and by when it has to be put right."""

import re
from itertools import takewhile

from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.terms import AT_ONCE, any_term, has_term, term_apart, term_named, without_term

NOT_GRAVE = "(?:不算?是?[很太]?|没有?那么|算不上|别算)严重了?|严重倒?(?:不至于|谈不上|算不上)|问题不大"
_SEVERITIES = (
    ("grave", phrase("严重(?!不足|雷同|违[纪法]案)|重大问题|性质恶劣")),
    ("serious", phrase("较重|较为?严重|比较(?:严)?重|偏重|较大")),
    ("minor", phrase("一般(?!性表|来说|都|是|情况下)|轻微|较轻|小问题|" + NOT_GRAVE)),
)
_SEVERITY_CLAUSE = phrase(
    "(?:程度|定|算|属|列|按|记|为|个|是|属于|性质|问题){0,4}(?:较为严重|较严重|比较严重|比较重|较重|偏重|一般(?!性表)|严重(?!不足|雷同|违[纪法]案)"
    "|轻微|较轻)(?:的)?(?:问题|程度|级|级别|处理|情形|违规)?(?:问题)?"
)
_RATED = phrase(
    f"(?:^|[，。；、 （])(?:程度|定为?|属|算|记|性质|按|问题)?(?:{NOT_GRAVE}|较为?严重|比较重|较重|一般|严重|轻微)(?:问题|程度)?吧?(?=$"
    "|[，。；、 ）])"
)
"""A severity as a clause of its own."""
POINTS_OFF = phrase(rf"扣(?:掉|除|了)?{NUMBER}分?")
_LED_IN = phrase(
    f"^(?:{DAY}(?!的?{EVENT})|{PART}|刚才?|刚刚|录入?(?=一|个|条)|[要想](?:记|登记)|查完了?|今天|我们?|检查组?|抽查|现场|检查|这次|去|在|到|查[看出]?|看完|台账(?![漏缺少没未不错严])"
    "|发现|查到|查出|查的|看到|看(?!不)|记(?=[一上个条下])|登记(?=[一个条问：])|录入|新增|再?加(?=[一个条上：]|[\ue000-\uf8ff])|[漏落]了(?=[\ue000-\uf8ff]条|一条)|加|添加|存在|列|一个|一条|个|条"
    rf"|一下|下|了|着|的|啊|哈|诶|哎|嗯|开(?={NUMBER}条)|{NUMBER}条(?=[：啊，])|那个|问题|是|有(?!的)|如下|：|；|，|。|、| |\n|{BRANCH}|给|那边|这边|他们|该支部|指标|对应|整改"
    rf"|查了|另(?=发现|查)|{NUMBER}[个条处]问题|按|关于|被查|记上|{NUMBER}[、.，)）]|报告|另外|还有|第?{NUMBER}[条个项](?!人)|[A-E]\d\d(?:项|指标)?|{PERIOD}检查"
    "|[:：])+"
)
FAULT = phrase(
    "没|未|缺|不(?!错|用|是)|漏|少|错|乱|空白|是空的?|超期|逾期|代签|雷同|抄|混|无|滞后|迟|造假|走过场|脱节|松散|旧|坏|破"
    "|过期|敷衍|简单|应付|问题"
)
_EVENTS_OF_THEIR_OWN = phrase(r"(?:[；。\n]|[， ](?=(?:另外|还有)?[\ue200-\ue3ff]))")
_AND_ANOTHER = phrase("，(?:还有|另外)(?:一个|一条)?(?:就?是)?(?:那个|他们|(?=[^，。]{5}))")
"""还有那个学习笔记…: a fault of its own."""


_FOUND_IN_ORDER = phrase(
    f"^(?:{BRANCH}[、和跟]?){{2,}}[^，。]{{0,6}}[看查]了，(?=.*{BRANCH})|{BRANCH}是?(?:没有?|无)(?:啥|什么)?问题[，。](?=.*{BRANCH})"
)
"""七支部和九支部都看了，七支部没问题: no fault is of these."""


def without_those_in_order(said: Said) -> Said:
    return said.part(_FOUND_IN_ORDER.sub("", said.text))


_RATED_BY_ITS_PLACE = phrase("第([一二三四五六1-6])[个条项]?[算是定按]?(一般|较重|严重)")


def _each_as_rated(found: list[Reading], said: Said) -> list[Reading]:
    """第一个一般，第二个较重"""
    rated = {small(place): severity_of(how) for place, how in _RATED_BY_ITS_PLACE.findall(said.words)}
    if len(rated) != len(found):
        return found
    return [
        Reading(one.intent, {**one.slots, "severity": rated[at]}) if at in rated else one
        for at, one in enumerate(found, 1)
    ]


def findings(said: Said) -> list[Reading]:
    """What is wrong, where, how badly, and by when it has to be put right."""
    said = _with_points(said)
    if len(_LISTED.split(said.text)) > 2 and re.search(BRANCH, said.text):
        return _each_as_rated(_findings_of_list(said), said)
    apart = _AND_ANOTHER.split(said.text)
    if len(apart) > 1 and all(FAULT.search(_fact(said, one)) for one in apart):
        branch = "".join(re.findall(BRANCH, apart[0])[:1])
        each = [
            _finding(said.part(one if re.search(BRANCH, one) else f"{branch}{one}"), said) for one in apart
        ]
        return _each_as_rated(each, said)
    counted = _as_many_as_announced(said) or _all_alike(said)
    if counted:
        return _each_as_rated(counted, said)
    parts = [part for part in _EVENTS_OF_THEIR_OWN.split(said.text) if part.strip(" ，。；")]
    faults = [part for part in parts if _fact(said, part)]
    if len(faults) < 2 or (
        len({mark for part in faults for mark in re.findall(BRANCH, part)}) < 2
        and not all(has_term(said, part) or _RATED.search(part) for part in faults)
    ):
        return [_finding(said, said)]
    readings = []
    branch = ""
    for part in parts:
        named = re.findall(BRANCH, part)
        branch = named[0] if named else branch
        if part in faults and branch:
            readings.append(_finding(said.part(part if named or not branch else f"{branch}{part}"), said))
    return readings


def _with_points(said: Said) -> Said:
    """两个问题 1党费缺 2记录雷同: numbers that only count the points, typed without a sign."""
    bare = [one for one in re.finditer(NUMBER, said.text) if said.marks.plain(one[0]) in ("1", "2", "3", "4")]
    counts = [one for one in bare if not _COUNTS_THINGS.match(said.text, one.end())]
    if not _ANNOUNCES.search(said.words) or [said.marks.value(one[0]) for one in counts][:2] != [1, 2]:
        return said
    text = said.text
    for one in counts:
        text = text.replace(one[0], f"，{one[0]}、")
    return said.part(text)


_ANNOUNCES = phrase("问题|支部[有记共]?[两三四][条项]")
_COUNTS_THINGS = phrase("[）)、．.，：个条次人名份张本项处分]")


_FOR_THEM_ALL = phrase(f" (?:都|[让叫要]他们){DAY}")


def _as_many_as_announced(said: Said) -> list[Reading]:
    """四支部两个问题 记录太简单，签到表有代签: a clause each."""
    announced = re.search(f"({NUMBER})[个条]问题[ ：，]", said.text)
    clauses = re.split("[，；。]| (?=还有)", said.text[announced.end() :].rstrip("。")) if announced else []
    faults = [one for one in clauses if _fact(said, one)]
    if announced is None or len(faults) != said.marks.value(announced[1]):
        return []
    head = said.part(said.text[: announced.start()])
    behind = "，".join(clauses[clauses.index(faults[-1]) + 1 :])
    whole = said if _FOR_THEM_ALL.search(clauses[-1]) else said.part(f"{head.text}，{behind}")
    return [_finding(said.part(f"{head.text}，{_rated_behind(one, clauses)}"), whole) for one in faults]


_ALL_ALIKE = phrase("[，；。](?:都|均|各)(?:[是算定按为]|记一条)")


def _all_alike(said: Said) -> list[Reading]:
    """会议记录没签字，台账漏登两人，都是一般: who says 都 speaks of several, a clause each."""
    alike = _ALL_ALIKE.search(said.text)
    clauses = re.split("[，；。]", said.text[: alike.start()]) if alike else []
    faults = [one for one in clauses if FAULT.search(_fact(said, one))]
    branches = set(re.findall(BRANCH, said.text))
    if len(faults) < 2 or any(_fact(said, one) for one in clauses if one not in faults):
        return []
    rated = [_rated_behind(one, clauses) for one in faults]
    if alike and len(branches) > 1 and all(re.search(BRANCH, one) for one in faults):
        return [_finding(said.part(one), said.part(said.text[alike.end() :])) for one in rated]
    if len(branches) != 1:
        return []
    return [_finding(said.part(f"{next(iter(branches))}{one}"), said) for one in rated]


def _rated_behind(fault: str, clauses: list[str]) -> str:
    """With the severity and the days that follow it as clauses of their own."""
    behind = takewhile(
        lambda one: _RATED.match(one) or _ITS_DAYS.fullmatch(one), clauses[clauses.index(fault) + 1 :]
    )
    return "，".join([fault, *behind])


_ITS_DAYS = phrase(f"(?:给|限期?)?(?:{LENGTH}内?|{DAY}之?前)(?:整?改[好完]?|完成)?")


_LISTED = phrase(
    rf"(?:^|(?<=[\n；。：:， ）]))[ 　]*(?:[（(]?{NUMBER}[）)、．.，：]|(?:{NUMBER}|[{CHINESE}])是)[ 　]*"
)
"""1. … 2. …: where the points of a list begin."""
_HEADING = phrase(rf"\n[^，。；\n]{{0,12}}({BRANCH})[^，。；\n]{{0,12}}\n*$")
"""The last line before a point that names the branch of the points below."""


def lists_findings(said: Said) -> bool:
    """A numbered list of faults by somebody with a role in the organ: one document, never cut into its sentences."""
    points = _LISTED.split(said.text)[1:]
    faults = [point for point in points if FAULT.search(said.plain(point))]
    return (
        len(points) > 1
        and len(faults) == len(points)
        and bool(said.speaker.roles)
        and re.search(BRANCH, said.text) is not None
    )


_OF_ONE = phrase(f"[，。 ](?P<place>[第头]{NUMBER}[条个项]|{ITEM})(?:问题)?[算是定按]为?(?P<how>.重|一般)")
_BEHIND_THE_LIST = phrase(
    f"。|\n(?=[都均全以统])|，(?=[都均][是算定按为]|都?[给限]他们|(?:以上|上述)|(?:(?:{DAY}|{PERIOD})之?前|{LENGTH}内)(?:完成)?(?:整?改(?:完毕?|好|到位)?|完成)$)"
)


def _findings_of_list(said: Said) -> list[Reading]:
    """The branch stands above its points; a term said before or behind them holds for all that have none of their own."""
    head, *points = _LISTED.split(said.text)
    points[-1], *behind = _BEHIND_THE_LIST.split(points[-1], maxsplit=1)
    of_one = _OF_ONE.search(f"{points[-1]}。{''.join(behind)}")  # 第二个算较重，给他们两周
    place = (small(said.marks.plain(of_one["place"]).strip("第头条个项")) or 0) if of_one else 0
    if of_one and 0 < place <= len(points):
        last, _, rest = of_one.string.partition(of_one[0])
        points[-1], *more = last.split("。", 1)
        behind = [*more, rest]
        points[place - 1] += f"，{of_one['how']}"
    above = said.part("，".join([head, *behind]))
    branch = "".join(re.findall(BRANCH, head)[-1:])
    found = []
    for point in points:
        heading = _HEADING.search(point)
        text = point[: heading.start()] if heading is not None else point
        if _fact(said, text):
            one = _finding(said.part(text if re.search(BRANCH, text) else f"{branch}{text}"), above)
            found.append(one if {"days", "due_on"} & set(one.slots) else _with_term(one, above))
        branch = heading[1] if heading is not None else branch
    return found


def _with_term(one: Reading, above: Said) -> Reading:
    return reading(one.intent, **one.slots, **(term_apart(above) or any_term(above)))


_IN_BRACKETS = phrase("（(?:一般|较重|严重)）?$")
_OF_ITS_SECRETARY = phrase("(.{1,5}?)党?支部(?=书记)")


_COPIES_ANOTHER = phrase("([^，。]{1,8}?支部)[^，。]{0,14}(?:抄袭?|照搬|复制)[了的自]?[^，。]{1,8}支部")
"""六支部记录照抄五支部的: the fault is not theirs who wrote it first."""


def _finding(said: Said, whole: Said) -> Reading:
    branch = said.branch_name(default=False) or (said.speaker.branch if said.names_own_branch() else None)
    if copies := _COPIES_ANOTHER.match(said.words):
        branch = said.part(said.branches.mark(copies[1], said.marks)).first(BRANCH) or branch
    secretary = _OF_ITS_SECRETARY.match(said.words)
    branch = branch or _branch_of_person(said) or (said.branches.called(secretary[1]) if secretary else None)
    if branch is None or branch == ALL:
        branch = None
        whole.ask(which_branch())
    at_once = {AT_ONCE: True} if whole is not said and said.says(ProblemCue.AT_ONCE) else {}
    own_days = any_term(said) if _ITS_DAYS.fullmatch(said.text.rpartition("，")[2]) else {}
    term = (
        term_named(said)
        or own_days
        or at_once
        or (term_named(whole) if whole is not said else {})
        or any_term(said)
    )
    rated = "".join(_RATED.findall(said.text)[-1:])  # 台账严重滞后，一般
    severity = severity_of(rated or said.plain(said.text)) or (
        severity_of(whole.words) if whole is not said else None
    )
    return reading(
        Intent.ADD_FINDING,
        branch=branch,
        indicator=said.by_id(),
        text=_IN_BRACKETS.sub("", _fact(said, said.text)).removeprefix(
            secretary[0] if secretary and branch else ""
        ),
        severity=severity,
        **term,
    )


def _branch_of_person(said: Said) -> str | None:
    """给张华记一条: his branch's."""
    given = _GIVEN_TO.search(said.text)
    named = said.part(given[1]).named() if given is not None else []
    return named[0].branch if len(named) == 1 else None


_AT_A_BRANCH = phrase(f"{BRANCH}(?!.*(?:[那这][条个]|{ITEM}|{BRANCH}|改[成为]|[给打]{NUMBER}))")


def rates_a_fault(said: Said) -> bool:
    """十七支部组织关系转接拖了两个月，较重: a branch, some words and how bad that is, whatever the words are about."""
    rated = _RATED.search(said.text)
    is_told = bool(said.speaker.roles) and not said.puts_a_question and _AT_A_BRANCH.match(said.text)
    return bool(is_told and (said.has(_AGAINST_THE_RULES) or (rated and rated.start() > _A_FAULT_AT_LEAST)))


_AGAINST_THE_RULES = phrase(f"^{BRANCH}未按(?:规定|要求)[^，。的]{{2,12}}。?$")
_A_FAULT_AT_LEAST = 6


def wrong_first(words: str) -> bool:
    """不对，问题是…"""
    return re.match("[，。 ]*(?:不对|错了|不是)[，。 ]", words) is not None


def fault_instead(said: Said) -> str:
    """不对，问题是党费没交: what takes the place of the fault on a card; empty where none is told."""
    if dictated := DICTATED.search(said.text):
        return _fact(said, dictated[1]).strip("“”")
    if not _PUT_RIGHT.search(said.words):
        return ""
    fault = _PUT_RIGHT.sub("", _fact(said, _PUT_RIGHT.sub("，", said.text)))
    return fault if FAULT.search(fault) else ""


DICTATED = phrase("(?:问题|内容|描述)(?:改[成为]|就?写成?)(?:：|(?=“))(.+)")
_PUT_RIGHT = phrase(
    "(?:不对|错了)[，。 ]*(?:问题|内容)?(?:应该)?(?:是|写成)?|(?:问题|内容)(?:应该)?(?:是|改[成为]|写成)|(?:改|写)成|应该是"
)


_NOT_SO_BAD = phrase(
    "(?:不构成|不属于?|够不上|谈不上|[未没]达到)[严较]重|不[是算按](?:一般|较重)(?=问题|[，。]|$)"
    "|(?:本来|本该|按理)[该应算是定]*(?:较重|严重)(?=.*(?:一般|较重))"
)


def severity_of(words: str) -> str | None:
    """较重 is looked for before 严重: 较严重 is serious, not grave."""
    words = _NOT_SO_BAD.sub("", words)
    for code in ("serious", "minor", "grave"):
        if dict(_SEVERITIES)[code].search(words):
            return code
    return None


def _fact(said: Said, text: str) -> str:
    """The fault itself: without branch, indicator, severity, points and term."""
    text = _WRITE_IT.sub("，", _ON_THE_WAY_TO.sub("", text))
    text = _GIVEN_TO.sub("，", _TIME_FOR.sub(lambda found: found[1], text))
    text = POINTS_OFF.sub("，", _COSTS.sub("，", text))
    text = _RATED.sub("，", text) if _RATED.search(text) else _SEVERITY_CLAUSE.sub("，", text)
    text = without_term(said.part(text))
    text = re.sub(r"[A-E]\d\d", "，", text, count=1)
    clauses = []
    for clause in re.split(r"[，。；\n]", text):
        led_in = _LED_IN.match(clause)
        rest = said.plain(clause[led_in.end() :] if led_in else clause)
        if len(rest) > 1 and not _NO_FACT.match(rest) and not _BESIDE_IT.fullmatch(rest):
            clauses.append(_LEFT_OVER.sub("", _ALSO.sub("", rest)))
    return "，".join(clauses)


_ON_THE_WAY_TO = phrase(f"^[^，。；没未缺不漏少]{{1,14}}(?={BRANCH} )")
"""今天中午顺路去看了下七支部: how it was found is not what was found."""
_WRITE_IT = phrase(
    f"(?:^| )(?:再|还有)?(?:[记登加](?:{NUMBER}|一)?[个条下](?:问题)?|(?<=再)(?:{NUMBER}|一)[条个])(?= |$)"
)
_COSTS = phrase(f"扣(?:了|个|掉)?(?:{NUMBER}|[零点一二三四五六七八九半\\d.])+分?(?:吧|了)?(?=[，。；]|$)")
_LEFT_OVER = phrase("(?:^|[ ，])(?:[这那][个条]?|就|算|这个算|[让叫要]他们) ?$")
"""Of 这个算较重吧, once the severity has been read."""
_TIME_FOR = phrase(
    f"(?:(?:给|让|限|叫)(?:{NAME}|他们?|她们?|人家|他们支部)(?:同志)?|给)(?:个|也)?({LENGTH})(?:的?时间)?"
)
"""给老孟一周: the week is the term, and he is no part of the fault."""
_GIVEN_TO = phrase(
    f"(?:给|替|帮)({NAME}|[\u4e00-\u9fff]{{2,3}}?)(?:同志|他们|那边)?(?:也|再|先)?(?:记|登|列|加|添)(?:上|了|下)?(?:{NUMBER}|[一个条笔下])*"
)
_ALSO = phrase("^(?:就是|不过|但是)|也(?=没|未|不|缺|少|漏|有)")
SAME_TERM = "(?:同样|一样|相同|同一个?)的?(?:期限|时间)|(?:期限|时限|时间)(?:跟上一?条|和上一?条|也)?(?:一样|同上|相同|照旧)"
_BESIDE_IT = phrase(
    f"{SAME_TERM}|给?到?(?:元旦|春节|国庆|节)[前后][0-9]{{1,2}}[号日]前?|"
    "不急|[^，。没未缺不]{0,6}(?:很|挺|也)(?:齐全|整齐|及时|规范|不错)|值得表扬|(?:别的|其他|整体|总体|看完了?|都|也|还|挺|很|蛮)*(?:好的?|可以|不错|行)(?:没(?:啥|什么)(?:大)?问题)?|(?:.{2,6}支部)?是?没(?:啥|什么|有)?(?:大)?问题|"
    "(?:我|咱|们|刚|又|都|今天|已经)*(?:到|去|翻|看|查|走|转|问)(?:了|过|完)(?:一?[圈遍下])?[^没缺未不少漏错空]{0,6}"
    "|(?:换|挂|贴|装|修|撕|拆|配|补|重做)(?:上|掉|好|新|齐|到位)(?:的)?|不对|错了|这么多|这么少|好家伙|[^，。]{0,4}回答你的?|没别人了?|就(?:他|她)[俩们]|再?也?(?:记|算|加)(?:成|作|上|一)?[^，。没缺]{0,5}(?:问题|一条|一个)|(?:这个)?也记上"
    "|都?(?:让|叫|请|要求?)(?:他们?|她们?|支部|书记)*(?:尽快|马上|抓紧|赶紧)?(?:(?:补上?|补齐|整改|改|弄|处理)(?:好|了|掉|一下)?)?|(?:给我|帮我)?记一?[笔条下]"
)
"""翻了本子, 这么多: how it was found, and what is said to whoever writes it down."""


_NO_FACT = phrase(
    "^(?:[这那][个条]|的是|算|请|要求|限期?|整改|记[上下一]+|登记|列入|清单|问题|麻烦|谢谢|的|吧|了|内|前|之|给|到|立即|马上|尽快"
    "|立行立改|书记|对应|指标|程度|定|按期|到位|落实|完成|同意|销号)*$"
)


def which_branch() -> str:
    return "请问是哪个支部？"
