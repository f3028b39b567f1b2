"""请假从严掌握; 补学规定看完了: the word of a deed is the subject of the sentence, or part of another word [decision 123].

What can be said about a deed is past counting. What stands right behind its word where it is told is not.
"""

from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import ANY_MARK, DAY, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

_NOTHING_MORE = (
    f"$|{ANY_MARK.pattern}|[^一-鿿]|[了啦咯喽哒啊呀哈吧哦噢呗哇咧嘛呢噶吼]|先|一下|的(?:是|事|$|[，。]|{DAY})"
)
_ITS_WORD = {
    Intent.LEAVE: phrase("请[^，。 ]{0,3}?假"),
    Intent.MAKE_UP: phrase("(?<!已)补[学课]"),
}
_GOES_ON_SO = {
    Intent.LEAVE: phrase(
        f"{_NOTHING_MORE}|请?[到至]|人(?![员数多少太])|[条单]|申请|手续|报备|为盼|[望请在]|麻烦|帮|[我俺他她]|对不[住起]|谢|因|[事理]由|原因|是|不[是对]"
        f"|[要得]?[去回陪带送接]|照顾|处理|有(?:个|点|事|会)|不?[来参]|[^，。 的]{{0,5}}{away.REASON}"
    ),
    Intent.MAKE_UP: phrase(
        f"{_NOTHING_MORE}|[我现都也]?(?:[完好毕过](?!的[^是]|了?(?:才|要[写交]|[得还]要?[写交]))|[已补搞做弄看学]|结束|交差)|给?我?[登记]|报告?|打卡|用[了时]|[上那][次回]|日期"
        "|的?(?:材料|资料|视频|内容|课件|回放|文章|笔记|任务|已|补)"
    ),
}

_FROM_ANOTHER = phrase(f"[，。 ](?:这?是)?{NAME}(?:同志)?(?:[说讲发]的|的意[见思])[。]?$|[，。 ]说的是{NAME}")
_CALLS_ONE = phrase(f"({NAME})(?:同志)?[，：]")
_IS_NOT_IT = {
    Intent.CHECK_IN: phrase(
        "^[^我俺]*(?:大家[^，。]{0,4}签|[到来]了?的(?:同志|人)?[都请快]*签|^都签一?.?下)"
    ),
    Intent.LEAVE: phrase(f"^[^我俺]*(?:{away.REASON}|不了)的(?:同志|人)?[都可以]*请假"),
    Intent.REVOKE: phrase("[挺很太真](?:麻烦|方便|费劲|简单)"),
    Intent.LOG_TALK: phrase("[，。 ](?:[他她](?:没[来在]|不在|[^，。]{2}去了)|是[^，。我]{2,4}找的)"),
    Intent.LOG_STUDY: phrase("[，。 ](?:结果)?没[学看读]成"),
    Intent.VERIFY_ITEM: phrase("再定|[，。 ][得要]先|我还?没(?:去|来得及)?[看查验](?![出到见])"),
    Intent.OBJECT_ITEM: phrase(
        f"[，。 ].{{0,4}}(?:不(?:申诉|提)了|没必要。?$|(?<!不)服从)|(?:[他她]们?|{NAME})(?:自己|[想要会来去])+(?:提|申[诉请])"
    ),
    Intent.RETURN_ITEM: phrase("我[^，。]{0,3}没(?:空|时间|顾上)"),
}
_IS_BY_HIS_WORD = (Intent.APPROVE, Intent.REFUSE, Intent.LOG_TALK)
_HIS_OWN = (Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LEAVE)
_HEADED_BY_ANOTHER = phrase(
    f"(?:(?P<colleague>{NAME})(?>(?:同志)?)(?![，：！ 好您你])|[我俺]?家?(?:{KIN}))(?P<rest>[^，。 ]+[，。 ].+)"
)
_HE_HIMSELF = phrase("(?:[我俺]|本人|自己)(?![旁边身这跟])")


def _is_of_who_heads_it(said: Said, deed: Reading) -> bool:
    """党建国不会扫码，人已经到了，签个到: a subject holds until another is named. Of a leave, kin are the reason."""
    found = _HEADED_BY_ANOTHER.fullmatch(said.text)
    if found is None or _HE_HIMSELF.search(found["rest"]):
        return False
    return said.speaker not in said.known() if found["colleague"] else deed.intent is not Intent.LEAVE


def may_not_be_his(said: Said, deed: Reading) -> bool:
    """It is an order to others, somebody else's word, or taken back by the next clause."""
    if said.has(_FROM_ANOTHER) or (deed.intent in _IS_NOT_IT and said.has(_IS_NOT_IT[deed.intent])):
        return True
    if (
        deed.intent in _HIS_OWN
        and {"name", "names"}.isdisjoint(deed.slots)
        and _is_of_who_heads_it(said, deed)
    ):
        return True
    if "item" in deed.slots and "name" not in deed.slots and _CALLS_ONE.match(said.text):
        return True  # 李强，2号整改完成了
    called = _CALLS_ONE.match(said.text) if deed.intent in _IS_BY_HIS_WORD else None
    others = set(said.known()) - set(said.part(called[1]).known()) if called else set()
    return bool(others) and (
        deed.intent is Intent.LOG_TALK or deed.slots.get("name") in {one.name for one in others}
    )


def may_be_talked_about(said: Said, deed: Intent) -> bool:
    """Its word is there, and nowhere goes on as it does where the deed is told."""
    ends = [one.end() for one in _ITS_WORD[deed].finditer(said.text)] if deed in _ITS_WORD else []
    return bool(ends) and not any(_GOES_ON_SO[deed].match(said.text, end) for end in ends)


_EARLIER = phrase("上[回次]|之前|前[两几]天|(?<!刚才|刚刚|今天|昨天)(?<=[一-鿿]{2})那[个条]")


def is_of_an_earlier_one(correction: str) -> bool:
    """上回巡逻那个我记岔了: it need not be the entry that he has just made."""
    return _EARLIER.search(correction) is not None
