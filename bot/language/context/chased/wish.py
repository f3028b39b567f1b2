"""What is said around an order to remind: some of it only urges, some is for us alone, and the rest goes out."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from bot.domain.activity import Reason
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.secrecy import without_numbers

SHORTEST = 3
THEM = "(?:他们|她们|[他她]俩?|[这那](?:些|[几两三]?[个位家])(?:支部|人|同志)?|其(?![他它余实])|本人)(?:的?书记|支部)?"
BY_A_DAY = phrase(
    f"(?:最[迟晚]|别拖过|不能?超过|务必|[在于])*(?:{DAY}|{PERIOD})+(?:{PART}|{TIME}|下班)*(?:[之以]?[前内])?"
)
_ONLY_URGES = phrase(
    "[别不][再得要能许]*(?:再)?(?:拖|忘|耽[误搁]|磨蹭|落下|等)[着记延]?|抓点?紧(?:时间)?|尽[快早量]|赶[紧快]|早点儿?|快点?|马上|立[即刻]|务必|一定|必须"
    "|按[时期]|及时|记得|高度重视|重视|上点心|麻利|就行|认真|切实|好好|一[下声次遍点]|搞定|落实|到位|整改|完成|组织|填报|登记|提交|召开|开展|签[到收]|验收|处理"
    "|补[学课]|学习|学时|党费|[承践评]诺书?|志愿服务|问题|任务|工作|申报|清零|销号|时间|期限|截止|[还就]?没|该|本人|安排|对照|紧着|欠的|第?[一二三四]党?小?组|是最后一天|[会课]"
    f"|{EVENT}|{ITEM}|[搞交补弄改做填写开去验办报上收登录学修缴批][完好齐足够掉起上满结]?来?|[把都也就再要请的给了吧呗哈啊呀哦下嘛啦儿快！～~]"
)
_HAS_THEM = phrase(
    f"^(?:[就再并还也你是]|顺便|另外|同时|然后){{0,5}}(?:(?:让|叫|请|要求?|告诉|提醒|通知)(?:一?下)?{THEM}|[跟和给对]{THEM}[说讲](?:一?[下声])?|(?:加|补充)一句|说一?[下声]|(?<=顺便)说|附言|就说|[讲说]明(?=.{{4}}))"
)
_IS_FOR_US = phrase(
    "[你您](?!们)|小?助手|谢|辛苦|拜托|劳驾|多费心|就这[些样]|完毕|^(?:好了|对了|那个|嗯+|唉|哎呀?|诶|麻烦了?)$|差点忘"
    "|真|愁|省心|操心|头[疼大]|不是个?事|老是?拖|没辙|没法|估计|不好意思|着?急死|不着急|不自觉|不像话|一个个|年年|每次都|每回都|吓|烦|又[到是问]|问起|催我"
    "|我另外|我自己|都是老|催[完过了]|[一二两三几]遍了|不上心|后腿|没动静$|丢在|[他她]们[都也老总就]|(?:语气|口气|措辞|话说得|态度)|客气点|委婉|别太|太长|意思到了|不用回我|^发完|懒得|[发催]一次就"
)
_IS_BESIDE_IT = phrase(
    "(?<![给找跟和发报诉回问信到放在交送联系知叫请上抄向替帮同与来等让拿传复])[我俺](?!们[庭院办])|^(?:回头|[省免]得|其实|那[几些两])|^(?:.{0,3}都|快).*了$|都没|再等等|到期了$|[哩呢]$|^(?:领导|院长|书记|上[面头级]|机关党委)[^，。]{0,5}[问催要等]"
)
_OF_SOMEBODY = phrase(f"^(?:哦|对了|还有)*(?:{NAME}|{BRANCH})(?!.*(?:复查|验收|检查|上门|负责|[那这][里儿]))")
"""李婧在住院 is nothing for the others."""
_CONCERNS_THEM = phrase(
    f"可以|不用|不要|别|只要|必须|一律|否则|不然|再不|的话|[不没][^，。]{{1,6}}的(?!$)|就行|不考虑|影响|通报|约谈|扣[^，。]{{0,2}}分"
    f"|(?:[给找跟发报问]|告诉|联系)(?:我|{NAME})|在[^，。]{{1,9}}(?:[里上栏内]|这儿?|那儿?|办公室)|模板|抽[问查]|列席|实地|带[队着]|我[^，。]{0, 5}[去来][听查看]|要[查看听问]"
)
_THIS_WORD = phrase("这[句个]?话")
_TO_THEM = phrase("[他她]们|[他她]俩")


class WantedOfThem(NamedTuple):
    """The `words` that go out with the reminder, and the day by which it is to be done."""

    words: str
    until: date | None


def wish_in(said: Said, before: Sequence[str], behind: Sequence[str]) -> WantedOfThem:
    """Of marked clauses. What stands before the order mostly says why he gives it; what follows is mostly for them."""
    is_quoted = said.has(_THIS_WORD)
    kept = [_as_said_to_them(one) for one in before if is_quoted or _is_for_them(said.part(one))]
    kept += those_for_them(said, behind)
    urging = [one for one in kept if _only_urges(said, one)]
    terms = [found[0] for one in urging for found in BY_A_DAY.finditer(one) if one[found.end() :][:1] != "的"]
    until = last_day(said.part(terms[0]).aside()) if len(terms) == 1 else None
    until = until if until and until >= said.today else None
    told = [
        one
        for one in kept
        if len(said.marks.plain(one)) >= SHORTEST
        and (one not in urging or (not until and BY_A_DAY.search(one)))
    ]
    return WantedOfThem(without_numbers(_TO_THEM.sub("您", said.marks.plain("，".join(told)))), until)


def those_for_them(said: Said, behind: Sequence[str]) -> list[str]:
    """What follows a remark to us is one too, unless it is plainly for them."""
    kept, is_aside = [], False
    for clause in behind:
        part = said.part(clause)
        is_aside = not _is_for_them(part) and (is_aside or is_beside_the_matter(part))
        kept += [] if is_aside else [_as_said_to_them(clause)]
    return kept


def is_beside_the_matter(clause: Said) -> bool:
    return _is_for_us(clause) or clause.has(_IS_BESIDE_IT)


def wish_to_a_card(said: Said, clauses: Sequence[str]) -> WantedOfThem | None:
    """None unless it is plainly for those who are to be reminded."""
    is_theirs = any(_is_for_them(said.part(one)) for one in clauses)
    wish = wish_in(said, (), clauses) if is_theirs else None
    return wish if wish and wish.words else None


def last_day(said: Said) -> date | None:
    """Of a week or a month too."""
    days = said.span(Tense.FUTURE)
    return said.glance(Tense.FUTURE) or (date.fromisoformat(days["to"]) if days else None)


def _is_for_them(clause: Said) -> bool:
    return clause.has(_HAS_THEM) or (clause.has(_CONCERNS_THEM) and not _is_for_us(clause))


def _is_for_us(clause: Said) -> bool:
    is_of_his_illness = clause.first(NAME) is not None and away.reason(clause.words) is Reason.ILLNESS
    return clause.has(_IS_FOR_US) or clause.has(_OF_SOMEBODY) or is_of_his_illness


def _as_said_to_them(clause: str) -> str:
    return _HAS_THEM.sub("", clause).removeprefix("就是")


def _only_urges(said: Said, clause: str) -> bool:
    return len(said.marks.plain(_ONLY_URGES.sub("", BY_A_DAY.sub("", clause)))) < 2
