"""What members do beside meetings: volunteering, joint building, pledges, training, micro lectures, talks [talk 10]."""

import re
from datetime import date
from itertools import pairwise

from bot.language.intents import Intent, Reading, Values
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.mood import asks
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.lengths import of_each_of_them, on_all_its_days, part_by_part
from bot.language.slots.no_strays import TALKED_AT_LAST
from bot.language.slots.only_named import only_who_took_part
from bot.language.slots.persons import without_their_talks

# ---------------------------------------------------------------------- activities

_KINDS = (
    ("micro_lecture", phrase("微党课|微型党课|微课")),
    (
        "pioneer_pledge",
        phrase("先锋(?:创绩|承诺|岗承诺)|承诺书?(?!函)|[践评亮][了过完]?诺|公开承诺"),
    ),
    ("paired_building", phrase("结对(?!的?(?:社区|村)[^，。]*志愿)|共建|联建|结成对子|结了对子|手拉手")),
    (
        "volunteering",
        phrase(
            "志愿(?:服务|者|活动|队)?|义务(?:劳动|植树|普法|法律|献血|巡逻|清扫|服务)|做义工|当义工|义工|义诊"
        ),
    ),
    (
        "training",
        phrase(
            "(?:党务|党建|干部|书记|委员|任职|脱产|网络|示范|专题|入党|集中|轮训|业务|岗前|纪检|组织|宣传|党员|新任"
            "|线上|在线|发展对象)[^，。；]{0,10}(?:培训|轮训|学习班|研修|集训)|培训(?:班|会|课|了|结束|完|毕|证|学时)"
            "|(?:参加|完成|上)[^，。；]{0,16}(?:培训|轮训|集训|研修班)|轮训|党校(?:学|培训|进修|班)|参训|(?:研讨|读书|进修)班|培训.*学时"
        ),
    ),
)
_DID = phrase(
    "(?:参加|参与|完成|做|搞|去|到|讲|上|交|签|填|写|开展|组织|举办|进行|结束|学|登记|记|报|帮|服务|带|送|清理|打扫"
    f"|慰问|签订|签署|提交|兑现|办|落实|更新|履行|评|干|忙|结|达成|公示|录|挂)(?:了|过|完|好|的)?|承诺(?:了|过|完)|已|刚|{LENGTH}"
    f"|{DAY}|{NUMBER}"
)
_COUNT = phrase(
    "(?:一共|共|总共|一行|我们|院里|支部|庭里|有|来了|去了|出动|组织|组织了|带了|带|连我|全庭|处里|组里|大家|同事"
    f"|参加人数|人数)?(?:的)?[：]?({NUMBER})(?:个|名|位|来?人)?(?:党员|同志|人|干警|同事|老同志|志愿者|法官|青年"
    "|年轻人|委员|口|组员|小伙子|姑娘)+(?!民|大|份|次)"
)
_COUNT_BARE = phrase(rf"({NUMBER})(?:个|名|位)(?:一起|参加|都去|去的|(?<=[去来]了..)(?=$|[，。 ]))")
_NAMED = (
    phrase("《(?P<t>[^》\n]{2,40})》"),
    phrase(
        r"(?:题目|主题|内容|题|课题|名字|讲的是|讲的|主要是|项目)(?:是|叫|为)?[：“]?(?P<t>[^，。；”\n]{2,30})"
    ),
)
_WITH_OR_FOR = {
    "paired_building": phrase(
        r"(?:和|与|跟|同(?![志事]))(?P<t>[^，。；\n]{2,20}?)(?:党(?:总)?支部|党委)?(?:签|结|共建|联建|手拉手|一起|开展|搞|办)"
    ),
    "training": phrase(
        r"(?:参加|完成|上|参与)(?:了|完|的)?(?P<t>[^，。；\n]{2,30}?(?:培训|轮训|班|研修|集训))"
    ),
    "micro_lecture": phrase(r"(?:讲|题为)(?:的是|了|的)?(?P<t>[^，。；\n了]{2,24})(?=[，。；]|$)"),
}
"""By kind: with whom, which course, about what."""
_WHERE = phrase(
    r"(?:在|去|到|赴|给|为|帮)(?P<t>[^，。；\n]{2,20}?)(?:做|搞|当|参加|开展|进行|搬|打|清|扫|送|讲|慰问|一起|义务"
    "|志愿|服务|上|帮忙|劳动|办)"
)
_DONE_THERE = phrase(
    "[在去到](?P<t>[^，。；\n]{2,12}?(?:参加|开展|进行|搞|做)了?(?!了|志愿|义务|义工|服务|活动|个|一)[\u4e00-\u9fff]{2,10}?)(?=志愿|活动|[，。 ]|$)"
)
"""在小区参加了扫雪: the place alone says little."""
_HELPED = phrase(
    f"(?P<t>(?:[帮给为]|教(?![育室]))(?![我忙他她你])[\u4e00-\u9fff]{{3,14}}?)(?=做了|了|{LENGTH}|[，。 ]|$)"
)
_BEFORE_THE_KIND = phrase(r"(?P<t>[\u4e00-\u9fff]{2,16}?)(?:的|做|搞|参加|当|开展|进行)?(?:志愿|义务)")
_WAS_TRAINED = phrase("(?:(?:听|参加)了，?[^，。]{0,14}|[登记录报][一个次下]*)培训(?:[，。 ]|$)")
_ORNAMENT = phrase(
    f"(?:第?{NUMBER}党?小?组(?!织)|党支部的?|^{PERIOD}|{DAY}|{PART}|{TIME}|{LENGTH}|(?<!老){NUMBER}(?![项路]|个规定|站式|广场|法庭|[中小]学)[个名位]?(?:老?同志|党员|人)?|[上下]了?班|带[着起上队]|带(?=[去到])|帮我?[记登]一?[个下]?|了|我们?|咱们?|俺|今天|支部|{NAME}|[、跟]|和(?![平谐睦]))+"
)
_SAYS_NOTHING = phrase(
    "(?:补?登|按|补|那|记|上|一下|报|帮忙?|麻烦|谢谢|请|给|完成|结束|了|啦|已经?|都|一共|共|总共|参加|参与|搞|做|开展|进行|活动"
    "|有个?事[儿情]?|先走|晚到|迟到|去|来|到|在|的|吧|啊|人|学|也|哈|呗|呀|下|录|个|一笔|顺便|[您你]好?|辛苦|老师|微党课|就是|一直|忘记|讲|现在|还|伐|这个|能|可以|算|不|吗|[叫让]你|[问说]的是|想起来|当时|没有?"
    "|全员|全体|党员|请假|名单|者有?|(?<=人)员)*"
)
_LED_IN = phrase("^(?:(?:结对|共建)+的|去|到|赴|在|参加|参与|搞|做|开展|完成|组织|的|是|上|还)+")
_BEHIND_IT = phrase(
    "[这那]个你?给我?记上.*$| +(?:帮我|给我)?[登记][记下上一个]+.*$| *(?:[弄搞干]?[这那]个?)?(?:能不?能?)?算(?:不算?)?$|(?<=..)[啦呀哈](?: .*)?$"
)
"""Whether it counts, and the chatter behind it."""


def activity(said: Said) -> list[Reading]:
    """Which, when, how long, with whom; 志愿服务 where no kind is named."""
    return [one for part in _each_kind(only_who_took_part(said)) for one in _activity(part)]


def _each_kind(said: Said) -> list[Said]:
    """承诺书今天交了，微党课也讲了，10分钟: cut before every clause that names another kind; the day is that of all."""
    starts: dict[str, int] = {}
    for clause in re.finditer("[^，。；\n]+", said.text):
        kind, _ = _kind(said.part(clause[0]))
        if kind:
            starts.setdefault(kind, clause.start())
    if len(starts) < 2:
        return [said]
    cuts = [0, *list(starts.values())[1:], len(said.text)]
    pieces = [said.text[a:b] for a, b in pairwise(cuts)]
    day = "".join(re.findall(DAY, said.text)[:1])
    return [said.part(piece if re.search(DAY, piece) else f"{day}{piece}") for piece in pieces]


def _activity(said: Said) -> list[Reading]:
    kind, words = _kind(said)
    return [
        reading(
            Intent.LOG_ACTIVITY,
            activity=kind or ("training" if _WAS_TRAINED.search(said.words) else "volunteering"),
            date=_done_on(said.part(_PROMISED_BY.sub("", said.text)) if kind == "pioneer_pledge" else said),
            minutes=on_all_its_days(said) or of_each_of_them(said) or part_by_part(said) or said.minutes(),
            count=_count(said),
            names=_names(said),
            topic=_aim(said, kind, words),
        )
    ]


_PROMISED_BY = phrase(f"{DAY}[之以]?前|截[至止]{DAY}")
"""承诺年底前归档: no day on which anything was done."""


def kind_named(said: Said) -> str:
    """Empty where none is."""
    return _kind(said)[0] or ("training" if said.words == "培训" else "")


def names_a_service(said: Said) -> bool:
    """By its kind, or by what is done: 去社区普法."""
    return kind_named(said) in ("volunteering", "paired_building") or A_SERVICE.search(said.words) is not None


_WHEN_AND_HOW_LONG = phrase(f"{DAY}{PART}?[， ]*{LENGTH}。?")
_ONLY_WHAT = phrase("(?!.*[不没别改是吗我了查导]|.*记录)[\u4e00-\u9fff]{2,12}")


def its_particulars(said: Said) -> Values:
    """Of words that are nothing but when and how long it was, or what was done."""
    if _WHEN_AND_HOW_LONG.fullmatch(said.text):
        return {"date": said.glance(Tense.PAST), "minutes": said.minutes()}
    is_what = _ONLY_WHAT.fullmatch(said.text) and A_SERVICE.search(said.words) and not kind_named(said)
    return {"topic": said.words} if is_what else {}


def _kind(said: Said) -> tuple[str, re.Pattern[str]]:
    return next(((kind, words) for kind, words in _KINDS if words.search(said.words)), ("", _DID))


def _done_on(said: Said) -> date | None:
    """The day that was said, else today."""
    day = said.day(Tense.PAST)
    if day is None and not said.names_a_day():
        if any(period.shift is not None and period.shift < 0 for period in said.values(PERIOD)):
            said.ask(_which_day(), lacks="date")  # 上周谈的
            return None
        day = said.today
    said.check_not_future(day)
    return day


def _which_day() -> str:
    return "请问是哪一天？"


_OF_THE_NAMED = phrase(f"我[^，。]*带着?{NAME}(?:[、和]?{NAME})*{NUMBER}|我[跟和]{NAME}{NUMBER}")
"""我带着田斌、韩玲两位同志: they are not all who went."""


def _count(said: Said) -> int | None:
    text = _OF_THE_NAMED.sub("", said.text)
    found = _COUNT.search(text) or _COUNT_BARE.search(text) or re.search(f"人数[： ]?({NUMBER})", said.text)
    return int(said.marks.value(found[1])) if found is not None else None


_DID_NOT_GO = phrase(f"{NAME}[\u4e00-\u9fff]{{0,5}}没(?:去|来|参加)")


_ONLY_ASKED = phrase(f"(?:问|请示)[过了]{NAME}")


def _names(said: Said) -> list[str] | None:
    went = said.part(_ONLY_ASKED.sub("", _DID_NOT_GO.sub("", said.text)))
    people = [person.name for person in went.named() if person != said.speaker]
    return list(dict.fromkeys(people)) or None


def _aim(said: Said, kind: str, words: re.Pattern[str]) -> str | None:
    """What it was for: as it is called, else what a clause beside the kind says, else where it was."""
    named = [
        pattern.search(said.text) for pattern in (*_NAMED, _WITH_OR_FOR.get(kind)) if pattern is not None
    ]
    clauses = re.split("[，。；\n]", said.text)
    beside = [
        clause
        for clause in clauses
        if not words.search(said.plain(clause)) and not _ITS_NUMBERS.search(clause) and not asks(clause)
    ]
    for one in named[: len(_NAMED)]:
        if one is not None and len(called := said.plain(one["t"])) > 1:
            return called  # as it is called, word for word: 八项规定 keeps its number
    done = _what_was_done(said, words) if kind in ("", "volunteering") else None
    if done is not None:
        return done
    beside.sort(key=lambda clause: _WHERE.search(clause) is None)  # what was done, before any preamble
    is_placed = kind == "volunteering" and any(_WHERE.search(one) for one in clauses if one not in beside)
    found = [
        *(one["t"] for one in named if one),
        *(one for one in beside if not is_placed or _WHERE.search(one)),
    ]
    within = [pattern.search(said.text) for pattern in (_HELPED, _DONE_THERE, _WHERE, _BEFORE_THE_KIND)]
    for candidate in [*found, *(one["t"] for one in within if one)]:
        text = _LED_IN.sub("", _BEHIND_IT.sub("", said.plain(_ORNAMENT.sub("", candidate))))
        if len(text) > 1 and not _SAYS_NOTHING.fullmatch(text):
            return text
    return _beside_the_kind(said, words)


A_SERVICE = phrase(
    "普法|宣[讲传]|咨询|慰问|走访|帮扶|[植种]树|[打清]扫|扫[雪街地]|清理|捡垃圾|看望|献血|[执值]勤|防诈|反诈|讲[了过]?[^，。]{0,4}[法课骗]|发(?:放)?[^，。]{0,4}(?:传单|资料|手册)"
)
_WHO_WENT = phrase(
    f"^.*?(?:去|{DAY}早?|[个名位]人上?)(?=.*(?:{A_SERVICE.pattern}))(?!.*去.*(?:{A_SERVICE.pattern}))"
)
_ONLY_WHERE = phrase(f"(?:[敬养]老院|福利院|血站)(?=那?边?去了{NUMBER}[个名位]?人)")
_HOW_MANY_WENT = phrase(f"(?<=..)(?:去了|来了|一共|[了的]$|[干搞做弄]了(?={LENGTH}?$)).*")


def _what_was_done(said: Said, kind: re.Pattern[str]) -> str | None:
    """周六去望月湖社区普法了 3小时: of all that is said around it, the piece that names a service."""
    for piece in re.split("[，。；：？\n ]", said.text):
        if A_SERVICE.search(piece) and (kind is _DID or not kind.search(said.plain(piece))):
            words = said.plain(_ORNAMENT.sub("", _WHO_WENT.sub("", _HOW_MANY_WENT.sub("", piece))))
            return _LED_IN.sub("", _BEHIND_IT.sub("", re.sub("(?<=区)[做搞]个?", "", words))) or None
    where = _ONLY_WHERE.search(said.text)
    return where[0] if where else None


def _beside_the_kind(said: Said, words: re.Pattern[str]) -> str | None:
    """志愿服务 上午东湖社区普法 两小时: set apart by blanks alone."""
    pieces = (said.plain(_ORNAMENT.sub("", piece)) for piece in said.text.split(" ") if "，" not in piece)
    return next(
        (
            one
            for one in pieces
            if len(one) > 2 and not words.search(one) and not _SAYS_NOTHING.fullmatch(one)
        ),
        None,
    )


_ITS_NUMBERS = phrase(
    f"(?:一共|共|去了|来了|出动|时长)?{NUMBER}[个名位]?(?:人|同志|党员)|时长|{LENGTH}$|^[跟和与同]{NAME}.{{0,8}}一[起块]儿?去?的?$"
)


# ---------------------------------------------------------------------- talks


_NOT_YET = phrase(
    f"{NAME}(?:同志|那[里边儿])?(?:(?:还|都|倒)*[没未]|放到|改天|下次)|(?:就?剩下?|还剩|还差|下{NUMBER}个是?)(?:{NAME}[、和跟]?)+|(?<=，){NAME}{NAME}(?:去|来|包了)|除了(?:{NAME}[、和]?)+(?![^。]*[还也])"
    f"|(?:{NAME}[、和]?)+除外|{NAME}的(?:爱人|家属|妻子|丈夫|父[母亲]|母亲)"
)
_CAME_TO_NOTHING = phrase(f"{NAME}(?=没[谈聊]成)")
_OF_HIS_DAY = phrase(f"，(?:聊|说|谈|问)[的了]?是?[他她]{DAY}[^，。]*")
"""…，聊他上周五请假的事: not the day of the talk."""
_SPOKEN_OF = phrase(
    f"[谈聊]了?(?:一下|下|谈|聊)?[^，。 {NAME[1:-1]}]{{0,3}}{NAME}[^，。 ]{{0,4}}的(?:事|矛盾|问题|情况)"
)
_WHAT_LED_TO_IT = phrase(
    f"^(?P<both>{NAME}[、和跟]{NAME})[^，。谈聊唠]{{2,}}，[^，。也还又再俩们]*[跟和找与](?P<whom>{NAME})[^，。]*[谈聊][^，。]*。?$"
)
_ONLY_WITH = phrase(f"只[跟和找与](?={NAME})")


_STILL_TO_COME = phrase(
    f"(?<=[，。； ])(?:[还剩]+下?)?(?:(?:{DAY}|{PERIOD}|{PART})+再[跟和找与]?{NAME}|{NAME}(?:同志|的)?(?:{DAY}|{PERIOD}|{PART}|回头)+再)[谈聊][吧心话]*(?=$|[，。； ])"
    f"|(?<=[，。； ]){DAY}再找{NAME}。?$|(?<=[，。； ]){NAME}(?:{DAY}|{PERIOD})谈。?$"
    f"|(?<=[，。； ])(?:(?:{NAME})?(?:[让叫请]|安排){NAME}(?:同志|{DAY}|[再去也])*(?:[跟和找与]{NAME})?[谈聊][^，。； 了的过]{{0,2}})(?=$|[，。； ])"
)
"""…，郑一帆明天再谈: neither he nor that day is of the talk that has been."""


_CAME_TO_US = phrase(f"({NAME}(?:同志)?[^，。 我]{{0,4}}[找跟约和与]我)(?:[和跟、]{NAME})+")
"""赵磊找我和张明谈了心: he has not talked with the other."""


_ONLY_SAT_IN = phrase(
    f"(?<=[，。； ]){NAME}(?:同志)?(?:陪同|[做作]?记录)(?=[，。； ]|$)|(?<=我)[和跟]{NAME}一[起块]儿?(?=[找跟和与]{NAME})"
)
_AS_ON_A_FORM = phrase(
    f"(?<!被)谈话人：?({NAME})[，； \n]+(?:被谈话人|(?:谈话)?对象)：?({NAME}(?:[、和]?{NAME})*)"
)


_WHAT_FOR = phrase(
    f"^[没未]有?[和跟与同找]{NAME}谈话?，|，[聊谈提][到起]了{NAME}。?$|"
    f"受{NAME}(?:同志)?的?委托|就[^，。{NAME[1:-1]}]{{2,12}}(?:一事|问题|情况)(?=，?[与和同跟找]{NAME})"
    f"|，(?:{DAY}|{PERIOD}|下[次回]|改天|回头)再?找{NAME}。?$|(?<![和跟与同找、]){NAME}，?(?:准备|打算)，?{DAY}再?谈。?$"
)
"""Its days and people are not those of the talk."""


def as_a_sentence(said: Said) -> Said:
    """谈话人：张华 谈话对象：祁佳 记录人：李娜"""
    text = _AS_ON_A_FORM.sub(r"，\1和\2谈了话，", _ONLY_SAT_IN.sub("", _WHAT_FOR.sub("", said.text)))
    return said if text == said.text else said.part(text)


def _without_what_led_to_it(said: Said) -> Said:
    """刘洋和张明闹别扭，今天我跟张明谈了心: he has talked with one of the two."""
    found = _WHAT_LED_TO_IT.match(said.text)
    if found is None or said.who(found["whom"]) not in said.named(found["both"]):
        return said
    return said.part(said.text[found.end("both") :])


def talk(said: Said) -> list[Reading]:
    said = said.part(
        _OF_HIS_DAY.sub("", _CAME_TO_US.sub(r"\1", without_their_talks(only_who_took_part(said)).text))
    )
    said = _without_what_led_to_it(said)
    said = said.part(_STILL_TO_COME.sub("", said.text)) if re.search("[了过]", said.text) else said
    people = _names(said.part(_NOT_YET.sub("", _ONLY_WITH.split(_SPOKEN_OF.sub("谈了", said.text))[-1])))
    not_held = {one.name for found in _CAME_TO_NOTHING.findall(said.text) for one in said.named(found)}
    people = [name for name in people or () if name not in not_held] or None
    at_last = TALKED_AT_LAST.search(said.text) if len(re.findall(NAME, said.text)) == 1 else None
    day = said.today if _is_of_just_now(said) else _done_on(said.part(at_last[0]) if at_last else said)
    if not people:
        said.ask(_with_whom())
    his_own = _HE_TOOK_PART.search(_FOR_ME.sub("", said.text)) is not None
    other = next((found for one in _BY_ANOTHER if not his_own and (found := one.search(said.text))), None)
    if other is not None and (led := said.who(other[1])) is not None and people and led != said.speaker:
        return [
            reading(
                Intent.LOG_TALK, date=day, by=led.name, names=[n for n in people if n != led.name] or None
            )
        ]
    return [reading(Intent.LOG_TALK, date=day, names=people)]


def _is_of_just_now(said: Said) -> bool:
    """刚才谈了，问了下周五为啥没来: a day to come is not that of the talk. One that has been may be."""
    return said.words.startswith(("刚才", "刚刚")) and (said.glance(Tense.PAST) or said.today) > said.today


_TALKED_TO = phrase(
    f"(?:^|[，。：； 是]|{DAY}|{PART})({NAME})(?:{DAY}|{PART}|分别|又|也|刚|已经?)*(?:[跟找与]|和(?!{NAME}(?:{DAY}|{PART})*[都也各]))(?:{NAME}|[他她]们?)[^，。]*[谈聊]"
)
"""张书记分别和祁佳、郑一帆谈了心: the speaker was not there."""
_WAS_TALKED_TO = phrase(
    f"^(?:{NAME}是(?=.*[谈聊]的)|(?={NAME}(?:说[他她][跟和找]|[跟和][他她]的?{NAME})))({NAME})[^，。]*[谈聊]"
)
_IT_WAS_HE = phrase(f"[跟和找与]{NAME}(?:同志)?[谈聊][心话]?的人?是({NAME})")
_BY_ANOTHER = (_TALKED_TO, _WAS_TALKED_TO, _IT_WAS_HE)
_HE_TOOK_PART = phrase(
    f"我[^，。]*(?:[在也谈聊陪找去]|参加|一[起块]|{NAME})|(?:[谈聊陪找跟和有带]|{NAME})[^，。]*我"
)
"""我说你写 puts him into no talk."""
_FOR_ME = phrase(
    f"(?:[帮给替]|不是)我|我们|我来?(?:[代替帮给](?:[他她忙]|{NAME})?)(?:[录记登报])|[让叫托]我[录记登报]"
)


def _with_whom() -> str:
    return "请问和哪几位同志谈的？"
