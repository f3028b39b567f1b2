"""交了没有, 他们怎么说的, 七支部呢: words that ask after a problem without calling it one [decision 247]."""

from collections.abc import Iterable, Sequence
from enum import IntEnum

from bot.language.marking.colleagues import split_name
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 60


class After(IntEnum):
    """How surely it is a problem that is asked after, once one is known that it might be."""

    NOTHING = 0
    BY_THE_WAY = 1  # only where no other answer is found
    TURNS = 2  # 七支部呢: as the question before it
    PERHAPS = 3
    SURELY = 4


_ASKS = phrase(
    "[吗？]|(?<![那这多])么|[交报]了吧|呢(?:$|[，。 ])|没有?[呀啊]?(?:$|[，。 ])|[啥谁咋哪]|什么|怎[么样]|如何|多[少久]|几[点号天时]|是不是|有没有|还是(?!没|不|开不|(?<![，。 ]还是)[^，。？]{1,6}[度年月]的$)|(.)[没不]\\1"
)
_TO_SEE = phrase(
    "(?<![再去来场])看(?:看|一?下|一眼)|[瞅瞧][瞅瞧一下]|查一?下|了解一?下|调出来|说说|[想要只]看(?!了|到|过)|想知道|[给来]我?看|只看|查看|念念|来龙去脉|详[情细]|现状|状态|经办人|提交时间"
)
_ONLY_OF_PROBLEMS = phrase(
    "延(?!续|迟)|宽限|(?<![经考检实体])验(?:收|过|了|没)|整改|销号|退回|重[交报新]|又[交报]|原定|期限|[到逾超过]期|截止|限的"
)
_OF_ITS_COURSE = phrase(
    "[交报](?:了|没|上来|的|过|结果)|提交|申请|理由|原因|困难|为[啥什]|因为|[批过](?:了[没吗]|没|下来)|结论|进[展度]|动静|到哪一?步|卡在"
    "|[怎咋]么(?:[说写讲改弄]|解释)|[说写讲]的?了?些?(?:啥|什么)|原话|填的|认可|[办了]结|解决|生效|推迟|顺延|答复|意见|改[得了好完]|补[了上齐]|修[好了]|落实|[原本]来|当初|还剩|超了|看过|核过|拖"
)
_ONLY_TURNS = phrase(
    f"(?>(?:那么?|还有|再?看看|{BRANCH}|{NAME}|{ITEM}|{DAY}|{NUMBER}|[和跟、的也个条家号边]|[他她]们?|同志|书记|[这那]|说说|，)+)(?:呢|[怎咋]么?样了?)?[？。]?"
)
_POINTS = phrase("[他她]们?|[这那][个条是项]|本人")
_OF_SOMETHING_ELSE = phrase(
    "[得扣几总的]分|分数|多少分|多少$|收齐|扣|哪个[高低好]|比一|书记是|单子|清单|导|我手里还|另外|还有哪|哪家|哪个支部|逾期的|排名|星|假(?![如设])|到会|出勤|提醒(?![的过了])|催(?![的过了])|通知(?:一?下|[他她])|转告|换届|多少[人党]|几个人|规定|标准|一般|要是(?!不给)|如果"
    "|能不能|可不可以|[该应]该?怎么|怎么(?:办|[退销撤]|申请|验收)|电话多少|收到|送达|检查完|查完|谁(?:去|来|负责)?(?:检?查|验)|[各每]个?支部|全院|哪些|哪几"
)
_RULES_ON_IT = phrase(
    "(?:通过|同意|[准批]给?[了他]|算过了)(?![了过]?(?:没|[吗么]))|不(?:批|给延)|退回[，。 ]|驳回|给他们?延|再宽限|(?:提前|改)到|让他们"
)
_NOT_THAT = phrase(
    "(?<!是)不是|[说发打]错了|口误|手滑|复制错|理解错|当我没说|不准|没有[^，。]{2}的意思|(?:[别不]|无需|用不着|不需要)[用必要该]?再?我?(?:[催发退]|提醒|通知|惊动)|(?:催|提醒)就?(?:算|免|不用)了|慢着"
)
_CLAUSE = phrase("[^，。；！？ ]+[，。；！？ ]*")
_REALLY_ASKS = phrase(
    "有没有|(?!对不对)([一-鿿])[没不]\\1|是[^，。]+还是|[谁啥哪]|什么|[了过]没有?(?:$|[，。？ ])|[了过的]吗"
)
_PASSES = phrase(
    "^(?!.*(?:但|不过|还[没差缺有要]|才|再|如果|要是|的话)).*[，。 ](?:可以|同意|予以|准予|一样|也)?(?:销号|验收通过|通过)[了吧。]*$"
)
_THE_REQUESTS = phrase("[这那两几俩][^，。]{0,6}延期")
_PASSES_ON = phrase("告诉(?!我)|转[告达]|问(?!题)|[跟和给][^，。我]{1,6}[说讲]|通知|[让叫请催]|捎|带.?话|：")
_SEVERAL = phrase("[和跟与、两俩]")
_THAT_ONE = phrase("[这那][一两几]?[个条件项份台]|的事")
_A_SUBJECT, _A_MEETING = (
    phrase(
        "没[来到]|缺席|心得|安排|日程|开会|会议(?!记录)|党费|学时|谈[心话]|志愿|述职|总结|申报|评议|补学|签到|活动室|台账"
    ),
    phrase(EVENT),
)
_OF_A_REQUEST = phrase("延|宽限|申请|理由|原因|困难|批|为[啥什]|因为|[原本]来|原定")
_OF_A_HANDING_IN = phrase("[交报验]|通过|退")


def how_surely(said: Said) -> After:
    if len(said.words) > LONGEST:
        return After.NOTHING
    asking = "".join(one for one in _CLAUSE.findall(said.words) if not _NOT_THAT.search(one))
    if _OF_SOMETHING_ELSE.search(asking.replace("收到通知", "")) or _RULES_ON_IT.search(asking):
        return After.NOTHING
    if _ONLY_TURNS.fullmatch(said.text):
        end = said.words.rstrip("？。")
        turns = After.TURNS if end.endswith(("呢", "说说", "样")) else After.NOTHING
        return After.PERHAPS if end.endswith("样了") else turns
    if not (_ASKS.search(asking) or _TO_SEE.search(asking)):
        return After.NOTHING
    if _ONLY_OF_PROBLEMS.search(asking):
        return After.SURELY
    return After.PERHAPS if _OF_ITS_COURSE.search(asking) or _TO_SEE.search(asking) else After.BY_THE_WAY


def ends_in_a_pass(words: str) -> bool:
    return len(words) <= LONGEST and _PASSES.search(words) is not None


def is_of_the_requests(words: str) -> bool:
    """那两个延期申请批了吗"""
    return _THE_REQUESTS.search(words) is not None


def points_at_it(words: str) -> bool:
    return _POINTS.search(words) is not None or _OF_ITS_COURSE.search(words) is not None


def only_wants_to_see(words: str) -> bool:
    """不是要催，我就看看: of the card that waits."""
    return _NOT_THAT.search(words) is not None and _TO_SEE.search(words) is not None


def is_of_a_request(words: str) -> bool:
    return _OF_A_REQUEST.search(words) is not None


def is_of_a_handing_in(words: str) -> bool:
    return _OF_A_HANDING_IN.search(words) is not None


def only_asks(words: str) -> bool:
    """In its last clause; not so 退回去行吗."""
    return _REALLY_ASKS.search("".join(_CLAUSE.findall(words)[-1:])) is not None


def has_words_passed_on(words: str) -> bool:
    return _PASSES_ON.search(words) is not None


def names_several(words: str) -> bool:
    return _SEVERAL.search(words) is not None


def names_one(words: str) -> bool:
    """电视那条, 签到表那个"""
    return _THAT_ONE.search(words) is not None


_A_DUTY = phrase("党费(?:收?缴|收齐)?|谈心谈话|谈[心话]")
_OF_ITS_RECORDS = phrase(
    "记录|登记簿|台账|本子?(?![月季周人年])|简单|问题|缺|补|写|[报交]的|[这那][一两几]?[个条件项份](?!月|季度)|的事"
)


def is_of_a_duty(words: str) -> bool:
    """12月党费收缴进度如何 is of the dues, though a problem has the same words."""
    is_of_a_problem = _ONLY_OF_PROBLEMS.search(words) or _OF_ITS_RECORDS.search(words)
    return _A_DUTY.search(words) is not None and not is_of_a_problem


def has_another_subject(said: Said, problems: Sequence[str]) -> bool:
    """七支部党费交了没, where none of its problems is about dues."""
    subjects = [*_A_SUBJECT.findall(said.words), *map(said.marks.plain, _A_MEETING.findall(said.text))]
    return any(all(one not in problem for problem in problems) for one in subjects)


def calls(words: str, name: str, others: Iterable[str]) -> bool:
    """张伟民, 伟民, 张书记; the last only where none of the `others` has that surname."""
    surname, given = split_name(name)
    is_his_alone = not any(one.startswith(surname) for one in others)
    return (
        name in words
        or (len(given) > 1 and given in words)
        or (is_his_alone and any(one in words for one in (f"{surname}书记", f"老{surname}", f"小{surname}")))
    )
