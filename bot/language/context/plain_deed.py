"""我老公昨晚自学了一小时; 轮到我跟高翔谈心了; 2号说是整改好了: one's own deeds, held against their words as decisions are [decision 53].

Whatever stands before the word of the deed in its clause tells who did it and whether: every word there must be known.
Behind it come topics and reasons, in any words.
"""

import re
from dataclasses import dataclass

from bot.language.choice.still_to_do import may_lie_ahead
from bot.language.context.other_clauses import are_in_keeping
from bot.language.context.plainly import CLAUSE, WHAT_LACKS, is_known
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.pruning.step_words import IN_PART
from bot.language.slots.persons import by_person

_WHEN = f"[早晚夜][上里]?|{DAY}|{PART}|{TIME}|{LENGTH}|{EVENT}|{NUMBER}[个次回场]?"
_LITTLE = (
    "(?:帮|给|替)?(?:我|俺|本人|咱|额|偶)(?:自己|个人)?|自己|同志|刚[才刚]?|已经?|登记|[登记补]上?|麻烦|请|一?下子?|[这那上][个次回场天]?|[今本昨]|抽空|休庭|庭[前后]|利用|时间|左右|大概"
    "|[也又都就还个次]|[的了过啊呀哈吧呢嘛啦咯哦噢嗯哒咗儿好]"
)
_AT = "在?(?:家里?|办公室|单位|宿舍|路上|车上|高铁上|网上|线上|手机上|学习强国上?)"


@dataclass(frozen=True, slots=True)
class Wording:
    """`behind` is None where anything may follow the deed in its clause."""

    deed: re.Pattern[str]
    before: re.Pattern[str]
    behind: re.Pattern[str] | None = None


def _known(*words: str) -> re.Pattern[str]:
    return phrase("|".join((*words, _WHEN, _LITTLE)))


_THAT_ONE = "^[^不没别再]{2,12}那[个条项](?:问题)?|^那个[^别再]{2,14}的问题"
_DONE = f"{_THAT_ONE}|整改?|业已|按要求|解决|材料|问题|那[条项]|提交|上报|报|交|验收|销号|申请|完成|完毕|到位|落实|搞定|[改弄补做搞换]|再|[好完齐]|全部?|我们|支部|可以|上去|掉|和|跟"
_TERM = f"{_THAT_ONE}|得|恳|申请|延期|延长?|缓|宽限|推迟|[到至]|整改|问题|那[条项]|想|要|需要?|再|给|我们|支部|能不能|能否|可以|吗|前|{PERIOD}|底"
_WORDINGS = {
    Intent.LOG_STUDY: Wording(
        phrase(f"自学|[学看读听]|参加|去了|{EVENT}"),
        _known(_AT, PERIOD, "打卡|报|[把去]|认真|一起|集中|跟着?|全程"),
    ),
    Intent.MAKE_UP: Wording(
        phrase("补|还上|自学|[看学](?:完|了|过)"),
        _known(
            _AT,
            PERIOD,
            NAME,
            "请假|^.{2,8}那[次个回]|趁|是|耽误|出差|值班|开庭|[落缺欠漏误拉]下?|自学|现|终于|没[去来到上]成?|课|把|视频|材料|回放|内容|那节|上次",
        ),
    ),
    Intent.LOG_TALK: Wording(
        phrase("谈|聊|唠|交[流心]|沟通"),
        _known(NAME, _AT, "[跟和与找同约、]|分别|单独|各|开展|进行|做|位|[他她]们?|俩"),
        _known(
            NAME, "[谈聊唠]|[心话天嗑]|一?会儿?|完|对象|是|[跟和与、]|思想|交心|沟通|交流|一?[次个]|各|多"
        ),
    ),
    Intent.SUBMIT_ITEM: Wording(
        phrase(f"[改弄补做搞]?[好完齐]|到位|落实|搞定|提?[交报]|已|解决|{ITEM}了"),
        _known(ITEM, BRANCH, _DONE),
        _known(ITEM, _DONE),
    ),
    Intent.EXTEND_ITEM: Wording(phrase("[延缓]|宽限|推迟"), _known(ITEM, _TERM), _known(ITEM, _TERM)),
    Intent.REVOKE: Wording(
        phrase("撤|删|取消|作废|不[请算要用]|销假|去掉|错了|能[来去]"),
        _known(
            NAME,
            "[条笔张]|假|签到|补学|自学|谈[心话]+|记录|把|最后|前面|[发说弄搞点按写]|不对|算了|快|先|之前|销",
        ),
    ),
}
_SIGNING = Wording(
    phrase("签收"),
    phrase(
        f"{ITEM}|{NUMBER}[号条项个]?|{DAY}(?:的|检查)|{_THAT_ONE}|[问题清单整改通知检查反馈]|代表|我们|本?支部|[收看]到|看[过完]|收悉|知道|属实|认可?|确认|同意"
        f"|[无没]有?(?:异议|意见|问题)|其[他余它]|剩下|[全一]部|一[起并块]|所有|以上|予以|现在?|正式|直接|[先把给全条些几和跟、是]|{_LITTLE}"
    ),
)
"""It cannot be taken back: 我下午签收 and 别的支部都签收了 are shown first. 收到 alone has no such turns."""
_STUDIES = (Intent.LOG_STUDY, Intent.MAKE_UP)
_IS_OVER = phrase("(?<![下吃])[了过完](?![班饭])|已|补[上齐好咧]|算补|[登记]")
_WHEN_OR_WHERE = phrase(f"{DAY}|{PART}|{PERIOD}|[在把]|^.{{0,3}}[上路]")
_WHAT_LACKS = phrase(f"{WHAT_LACKS}|照片|签[字名到]|记录|材料|原件")
_OF_ANOTHER_DEED = phrase("补|学了|谈|到了|自学")
_OF_ANOTHER = phrase("那[个条]|上[次回]")
_ASKS = phrase(
    f"{away.LEAVE}|请[^，。 ]{{0,8}}假|[来去到加学席][不没]|赶不|不(?:能|来|去|参加)|(?<![年病婚产休事])假|缺席|[没冇]办?法|请掉"
)
_WHO_ELSE = phrase(
    f"(?P<who>[^{DAY[1:-1]}{EVENT[1:-1]}{PART[1:-1]}{PERIOD[1:-1]}]*)(?:{DAY}|{PERIOD}|{EVENT}|{PART})"
)
_NOBODY_ELSE = _known(
    NAME,
    "[跟和]我[说讲]|[从自因为想要得需跟和、替帮给代]|这段时间|期间|中间|当[日天]|支部|所有|不好意思|抱歉|报告|书记|组长|领导|另外|所以|估计|可能|应该|恐怕|但是?|还有|对了|申请",
)
_LEAVES_DOUBT = {
    Intent.SUBMIT_ITEM: phrase(
        f"没(?!问题|毛病|错)|(?<![了，])不(?![少错])|还[是差]|[等压]|先|[^再]{{4}}再[报交](?!一|{NUMBER})|一[块起]儿?[报交]|结果|才怪"
        f"|{IN_PART}|(?:另外(?:{NUMBER}|的)|其[余他]|剩)[^，。]*(?:{DAY}|{PERIOD})|{DAY}(?:整?改|弄|补)[好完]，|，只?[交收]了{NUMBER}[本个份人]。?$"
    ),
    Intent.LOG_STUDY: phrase(
        f"{DAY}{NUMBER}[^，。]*都|{LENGTH}[以之]外|{LENGTH}.*{LENGTH}留|学[^，]*{LENGTH}，?{DAY}[^，。]{{0,4}}{LENGTH}|^(?!.*{DAY}).*{PERIOD}|{LENGTH}多{LENGTH}|{DAY}.*{LENGTH}.*{PART}又|说错了|(?:陪|辅导|教|带)着?(?:孩子|娃|儿子|女儿|孙)|以为"
        f"|学了?{LENGTH}?的?(?:开?车|游泳|[英日外]语|法考|司考|钢?琴|做[饭菜]|画画|[跳街]舞|瑜伽)(?:$|[，。 ]|{LENGTH})"
        f"|^(?!.*{LENGTH}).*强国[^，。]*{NUMBER}分"
    ),
    Intent.MAKE_UP: phrase(
        f"分之|差[个一]|一半|一[小大]?部分|还没写|以为|别人|他们|^{NAME}补[^我]*$|[还又]自学"
    ),
    Intent.LOG_TALK: phrase(
        f"结果|没[谈聊]成|不在|没[找见碰]|本来|^(?!.*(?:{DAY}|刚)).*[谈聊]过的|是{NAME}[^，。]*[谈聊]的"
    ),
    Intent.ACKNOWLEDGE_ITEM: phrase(
        f"{NAME}[^，。]{{0,2}}说|听说|[，。；].*(?:那条|不属实|不认|除外|核实|不是我们)|{NUMBER}(?:再看|再说|先不)|再等等|还没看|{BRANCH}[都也]已?经?签收了"
    ),
    Intent.CHECK_IN: phrase(
        f"(?:全院|全机关|机关党委|[中高]院|院里|{BRANCH})[^，。]{{0,8}}(?:{EVENT}|培训)|^我到(?!会|现场|场|[了啦咯]|[^，。]*[室场厅楼位])[^，。]{{2,4}}了|先签"
        "|^我?到(?:社区|党校|敬老院|看守所|单位)了|^(?:青年理论|中心组)|^好的?[， ]我?到。?$|^[来到]了?(?:好|很|挺|不)[多少]"
        f"|(?:上[次回]|前{NUMBER}次).*(?:补签|(?:[忘漏][了记]*签到?|没签[到上])了?(?:，[^，。]{{0,4}}补|。?$))|不签到?了|[过来去]不[去了来].*签|马上就到|正往|志愿服务|业务(?:培训|学习)"
        f"|{PERIOD}|[给帮替][他她]|帮忙补|^[^我俺，。 ]*{NAME}(?:同志)?[也都已经刚]*[到来]了。?$"
        f"|^[^我俺]*{NAME}[^，。我俺]*[到来][^，。我俺]*[，。 ]*[我俺](?:还在|没|不|在{away.REASON})[^到签]*$"
    ),
}
_OF_A_DAY = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LEAVE})
_ROUGHLY = phrase(
    "(?<![到至])(?<![到至][本这下年])(?<![到至][这下]个)月[底末](?![前了那])|[大小]半[天个]|(?<![一两二三四俩0-9])个半(?:小时|钟)|[二三四五][三四五六]十来?分"
    "|(?<![周期拜十])(?:(?:一两|两三|三四)个?(?:小时|钟)|一整?个?(?:晚上|[上下]午))"
)
"""A day or a length is made of it by convention."""
_ON_EACH_DAY = phrase(f"{DAY}[、和到至]?(?:{DAY}|{NUMBER})[^，。假]*(?:各|每[天晚])")
_MAY_BE_ANOTHER = phrase("^.(?:院长|局长|大爷|大妈|阿姨)$")
"""Than the one member of that surname."""
A_WHOLE_DAY, A_GLANCE = 480, 15
"""In minutes."""
DEEDS = frozenset({*_WORDINGS, *_LEAVES_DOUBT, Intent.LEAVE})


def is_plainly_done(said: Said, one: Reading, *, alone: bool) -> bool:
    """Whether it may be written without a card; `alone` where it is the only one of its kind."""
    clauses = _clauses(said)
    if alone and not are_in_keeping(said, one):
        return False
    if one.intent in _OF_A_DAY and (_ROUGHLY.search(said.words) or (alone and said.has(_ON_EACH_DAY))):
        return False
    if one.intent in _OF_A_DAY and any(_MAY_BE_ANOTHER.search(name.words) for name in said.values(NAME)):
        return False
    if one.intent in (Intent.LOG_TALK, Intent.LOG_STUDY) and alone and may_lie_ahead(said):
        return False
    if one.intent is Intent.MAKE_UP and one.slots.get("minutes", A_WHOLE_DAY) < A_GLANCE:
        return False
    if one.intent is Intent.MAKE_UP and alone and said.has(_AND_STUDIED_AT_HOME):
        return False
    if one.intent is Intent.LEAVE:
        last = one.slots.get("date") or one.slots.get("to") or str(said.today)
        if "name" in one.slots and (last < str(said.today) or said.has(_TELLS_WHY_HE_ASKS)):
            return False
        if "name" in one.slots and not said.speaker.offices and said.has(_MAY_ONLY_BE_NAMED):
            return False
        return not alone or _is_a_plain_leave(said, clauses, one)
    if one.intent in _LEAVES_DOUBT and said.has(_LEAVES_DOUBT[one.intent]):
        return False
    signs = one.intent is Intent.ACKNOWLEDGE_ITEM and "签收" in said.words and said.first(BRANCH) is None
    wording = _SIGNING if signs else _WORDINGS.get(one.intent)
    if wording is None:
        return True
    is_over = one.intent in _STUDIES and _IS_OVER.search(said.words) is not None
    holding = [each for each in clauses if _says_only_that(each, wording, is_over=is_over)]
    if one.intent is Intent.EXTEND_ITEM and {"days", "until"} & set(one.slots):
        return bool(holding) and any(_is_a_term(each) for each in clauses)
    if one.intent is Intent.LOG_TALK and holding:
        return all(_is_of_a_talk(said, each, one) for each in clauses[clauses.index(holding[0]) + 1 :])
    return bool(holding)


_AND_STUDIED_AT_HOME = phrase(f"{DAY}.*补.*[，。 ]{DAY}[^，。补]*自学[^补]*{LENGTH}[^补]*$")
_TELLS_WHY_HE_ASKS = phrase(
    f"^[^我]*{NAME}.*(?:没人|人手|[替顶][他她](?!请)).*我[^，。替帮给代俩们都]*请个?假"
)
"""孙涛明天休假，庭里没人，我请假: the colleague's may be the reason, and no request."""
_MAY_ONLY_BE_NAMED = phrase(
    f"^(?!.*(?:[他她]|[帮替代给]{NAME})).*{NAME}(?:同志)?(?:(?:让|叫|派|安排|喊|要求)(?![我俺]|[^，。]{{0,3}}(?:[帮替代捎转说]|请个?假))"
    "|的(?:庭|案|婚礼|葬礼|合议)|主审|承办|路(?!上)|街|[^，。假]*[，。 ][^，。]*[得要去][顶替代]班)"
    f"|^[^我]*{NAME}[^，。我]*请假了(?:啊。?$|，[^，。]*我[替帮顶代][他她](?![请登记报说补录跟]|个?假))"
)
"""赵磊安排明天出差，请假; 李婧明天请假了，我替她开庭: from who has no office it need not be a request for the colleague."""
_ONLY_NAMES = _known(NAME, _AT, "[跟和与找同、]|还有|以及|分别|一样|是|对象|谈[心话]*|聊")


def _is_of_a_talk(said: Said, clause: str, one: Reading) -> bool:
    """跟张明谈了，郑一帆赵磊去: who is logged stands beside a word for a talk, or beside none at all."""
    logged = any(each.name in one.slots.get("names", ()) for each in said.part(clause).known())
    return (
        not logged or is_known(clause, _ONLY_NAMES) or re.search("[谈聊唠]|交[流心]|沟通", clause) is not None
    )


def is_a_plain_answer(said: Said, one: Reading) -> bool:
    """To how long: 一周, and no 一周肯定不够. To what lacks: 缺签字, and no 得了，放他们一马."""
    if one.slots.get("minutes", 0) > A_WHOLE_DAY:
        return False
    if one.intent is Intent.EXTEND_ITEM and re.search(f"{LENGTH}|{DAY}|{PERIOD}", said.text):
        return any(map(_is_a_term, _clauses(said))) and not _OF_ANOTHER.search(said.words)
    return one.intent is not Intent.RETURN_ITEM or _WHAT_LACKS.search(said.words) is not None


def _clauses(said: Said) -> list[str]:
    """自学：…: behind a colon comes the topic."""
    return CLAUSE.findall(said.text.replace("：", "，"))


def _is_a_term(clause: str) -> bool:
    before = _WORDINGS[Intent.EXTEND_ITEM].before
    return re.search(f"{LENGTH}|{DAY}|{PERIOD}", clause) is not None and is_known(clause, before)


def _says_only_that(clause: str, wording: Wording, *, is_over: bool) -> bool:
    """Of what `is_over`, only who did it is in doubt, and he stands before the time and the place."""
    found = wording.deed.search(clause)
    before = clause[: found.start()] if found else ""
    if found is None or not is_known(_WHEN_OR_WHERE.split(before)[0] if is_over else before, wording.before):
        return False
    return wording.behind is None or is_known(clause[found.start() :], wording.behind)


_OF_A_PART = phrase("上午|早上|明早|晚上")
_IS_ONLY_LATE = phrase("[晚迟]点?到|半段|提前.{0,6}走|早退|(?:分钟|小时)的?假")
_MAY_COME = phrase(f"照常|尽量|争取|能|参加|[来赶回]|去(?:支部)?{EVENT}")
_STAYS_AWAY = phrase("[假不没缺]|冲突|撞")


def _may_be_of_something_else(asking: str, clauses: list[str]) -> bool:
    """明天的调解我去不了，要去支部学习; 学习我尽量赶: no leave is asked for, or the session is named apart from it."""
    of_the_session = [each for each in clauses if re.search(EVENT, each)]
    last = of_the_session[-1] if of_the_session else ""
    if not asking:
        return bool(last) or any(map(_MAY_COME.search, clauses))
    is_of_that_day = not (re.search(DAY, last) and re.search(DAY, asking))
    if last != asking and is_of_that_day and _MAY_COME.search(last) and not _STAYS_AWAY.search(last):
        return True
    cannot = _ASKS.search(asking) if "假" not in asking and not of_the_session else None
    return (
        cannot is not None and "的" in asking[: cannot.start()] and "会" not in asking[: cannot.start()][-3:]
    )


_TOLD_OF_HIMSELF = phrase(f"{NAME}.*说[他她]")
"""王芳说她下午开庭…: and nowhere does the speaker say that he is away."""


def _is_the_day_of_another(said: Said) -> bool:
    """周五学习我请假，祁佳是下周五"""
    told = by_person(said)
    if told is None or told.own is None or re.search(DAY, told.opening + told.own.text):
        return False
    return bool(re.search(EVENT, told.opening + told.own.text)) and any(
        re.search(DAY, one.text) for one in told.colleagues
    )


_OF_A_MEETING_HELD = phrase(f"^{DAY}{EVENT}(?:{EVENT}|学)?[^，。假]*，")


_HAS_BEEN = phrase("没有?(?:参加|[去来])成")
_FOR_SOMEBODY = phrase("替(?!我)[^，。 ]{2,3}请")
_OF_OTHER_DAYS = phrase(
    f"(?:元旦|春节|冬至|过年|国庆)[^，。]{{0,3}}那|说错了是{PERIOD}|连着{NUMBER}次|连[着续]?请{NUMBER}[次回]|以后每|{EVENT}我?照常"
    f"|(?:不了|参加|有事)的(?:同志|人)?[^，。我]{{0,8}}前请假|不用你?再?登记|{DAY}的我已经到了|除外|隔周|{LENGTH}再[^，。]{{2}}{LENGTH}"
)
"""The day, or that it is a leave from ours at all, hangs on words that are not read."""


def _is_of_that_day(asking: Said, one: Reading) -> bool:
    """今天没去成，下周五也要请假"""
    return any(str(asking.glance(tense)) == one.slots["date"] for tense in (Tense.FUTURE, Tense.PAST))


def _is_a_plain_leave(said: Said, clauses: list[str], one: Reading) -> bool:
    """Nobody else stands before its day, and no day is named that it leaves out."""
    asking = next((each for each in clauses if _ASKS.search(each)), "")
    has_been = _HAS_BEEN.search(said.words) and one.slots.get("date", "") > str(said.today)
    if has_been or said.has(_OF_OTHER_DAYS) or ("name" not in one.slots and _FOR_SOMEBODY.search(said.words)):
        return False
    if (not asking and "培训" in said.words) or (
        "name" in one.slots and len(said.known()) > 1 and said.has(_OF_A_MEETING_HELD)
    ):
        return False
    if (
        "name" not in one.slots
        and said.has(_TOLD_OF_HIMSELF)
        and not re.search("我[^，。]*(?:假|不了)", said.words)
    ):
        return False
    if "name" not in one.slots and _is_the_day_of_another(said):
        return False
    of_a_part = _OF_A_PART.search(said.marks.plain(asking)) and not re.search(EVENT, asking)
    if of_a_part or _IS_ONLY_LATE.search(said.words) or _may_be_of_something_else(asking, clauses):
        return False
    before = _WHO_ELSE.match(asking)
    if before is not None and not _ASKS.search(before["who"]) and not is_known(before["who"], _NOBODY_ELSE):
        return False
    lasts = re.search(LENGTH, said.text.replace(asking, "")) and not re.search(LENGTH, asking)
    if "from" in one.slots and lasts and re.search(DAY, asking) and len(re.findall(DAY, said.text)) == 1:
        return False  # 明天请假，孩子要打3天针
    if "date" in one.slots and re.search(DAY, asking) and "都" not in asking:
        return "也" not in asking or _is_of_that_day(said.aside().part(asking), one)
    its_words = "".join(each for each in clauses if each == asking or not _OF_ANOTHER_DEED.search(each))
    days = {said.marks.plain(mark) for mark in re.findall(f"{DAY}|{PERIOD}", its_words)}
    return len(days) <= (2 if "from" in one.slots else 1)
