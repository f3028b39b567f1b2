"""不是编号，是日期。3号延期…; …，这回听明白了吧: what he says of a slip, his or ours, is none of the words that are kept [decision 271]."""

from bot.language.phrase import phrase

LONGEST = 200
_CLAUSE = phrase("[，。；！？（]*(?:--)?[^，。；：！？（）-]*(?:-(?!-)[^，。；：！？（）-]*)*[：）]?")
_PAUSES = "，。；：！？（）- "
_ITS_MATTER = phrase(
    "(?<![是成在])[0-9]{1,3}号|第?[一二三四五六七八九十0-9]{1,3}党?支部|通知(?:大家|支委|全体|各)|转告|告诉(?![你您])|跟(?![你您我]).{2,4}说"
)
_WENT_WRONG = "(?:[说讲打写发按摁点选敲输听看认弄搞整记]|理解|领会|识别|复制|会)(?:得?[错岔混偏反拧漏串拐乱]|劈叉|颠倒|糊涂|不[清懂准])"
_OF_A_SLIP = phrase(
    f"{_WENT_WRONG}|误[会解写操]|[口笔]误|有误|曲解|歧义|偏差|手滑|嘴瓢|输入法|语音|打字|串台|扯到|答非所问|牛头|驴唇|鸡同鸭|张冠|自作主张|词不达意|表述|措辞"
    "|重新?[说讲发写摆]|再[说讲写]一[遍次回]|换个说法|[说讲](?:清楚|完整|明白|利索)|听好|听我说|看清楚|[听看](?:得|不|没)?(?:懂|明白)|理解|领会"
    "|(?:不是|没有?|并未|谁)(?:在|要|让|喊)?你?(?:[说问查]|让你)|不是(?:编号|日期|发给|这个?意思|那个?意思)|这个意思|的意思|我(?:说|指|想说)的是|我是在|哪句话|别[给跟]我|[说讲]了?[两三几]遍"
)
_OF_THE_MESSAGE = "刚才|刚刚|方才|适才|上一?[条句]|上面|前[面头言]|之前那[条句]"
_SURELY_OF_A_SLIP = phrase(
    f"(?:{_OF_THE_MESSAGE})(?!的?(?:通知|会))[^，。]{{0,9}}(?:{_WENT_WRONG}|[漏少](?:[打写]了|了[^，。]?(?:人名|个字))|误[写操]|有误|曲解|偏差)|以这一?条为准|^看这条"
    "|^(?:这[回下次样]写?)(?:你|总|该|能)*[听看]?(?:懂|明白|行了)|^你?[听看](?:懂|明白)了?(?:没|吗|吧)|别再(?:理解|[弄整搞][错岔])|^再[弄整搞][错岔]|你刚才?[^，。]{0,3}[错反岔]了"
)
_IS_NOT_FOR_THEM = phrase("^（|(?:条|句|才)被?你(?!们)|这样写你")
_DICTATED = phrase("[：“「].*")
_IS_OF_THE_MATTER = phrase("[签贴换]|记录|照片|笔记|材料|台账|公开栏|制度|出差|开庭|住院|检查员")


def without_talk_of_a_slip(words: str, message: str, *, go_out: bool) -> str:
    """Before the matter any word of a slip will do; behind it, only one that is of the message itself.

    In words that `go_out`, 刚才那条写错了 may well be for those who get them, unless it stands in brackets.
    """
    matter = _ITS_MATTER.search(message) if len(message) <= LONGEST else None
    if matter is None or not (_OF_A_SLIP.search(message) or _SURELY_OF_A_SLIP.search(message)):
        return words
    before = _DICTATED.sub("", message[: matter.start()])
    clauses = [one for one in _CLAUSE.findall(words) if one.strip(_PAUSES)]
    kept = [one for one in clauses if not (_OF_A_SLIP.search(before) and _is_talk_in(one, before))]
    ends = (
        at
        for at, one in enumerate(kept)
        if _SURELY_OF_A_SLIP.search(one.strip(_PAUSES)) and (not go_out or _IS_NOT_FOR_THEM.search(one))
    )
    kept = kept[: next(ends, None) or None]
    return words if kept == clauses else "".join(kept).lstrip(_PAUSES)


def _is_talk_in(clause: str, before: str) -> bool:
    return clause.strip(_PAUSES) in before and not _IS_OF_THE_MATTER.search(clause)
