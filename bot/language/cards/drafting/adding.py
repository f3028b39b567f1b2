"""再加一句…, 书前面加上…, …，这句也写上: words that are added, and where they go."""

import re

from bot.language.cards.drafting.draft import NoticeDraft
from bot.language.cards.drafting.values import A_DAY, A_NAME, AN_HOUR
from bot.language.phrase import phrase
from bot.language.text.surnames import SURNAMES

_FIRST = "开头|句首|抬头|打头|起头|最?前[面边头]|一上来"
_LAST = "(?:屁股|最)?后[面边头]|最后|末[尾了]|结尾|文末|底下|下[面边]|句末"
_WHERE = (
    f"在?(?:(?:通知|内容|消息|正文|话)(?:[里上中][面头边]?|的)?|[里上][面头边])?(?:(?P<first>{_FIRST})|(?P<last>{_LAST})"
    "|(?P<beside>[^，。 ]{1,16}?)(?:[这那]句话?|[这那]?[几两俩二]个?字)?的?(?:(?P<before>之?前[面边头]?)|(?<![事会课])之?后[面边头]?))?(?:处|那[里儿])?"
)
_TOO = "(?:[再也还要得需多另你请就]|顺[便带]|接着|[给帮替]我|记得){0,4}"
_ONE = "(?:[两几俩]个?字(?=[：， ])|[一两几]?句话?|[一两]?[条点段行]|一?[下声]|[一两]?个)"
_THEM = "(?:[他她]们?|大家|书记)"
_PUTS = "(?:补充|[增添追附]加|[加补添附])"
_WRITES = "(?:注明|备注|强调|交代|啰嗦|嘱咐|叮嘱|[写说]明(?![天年早])|写清楚?[点些]?|冠以|提(?!醒)|[写来说讲带捎留标接冠缀插注署]|跟(?=[上一个着]))"
_VERB = (
    f"(?P<firm>{_PUTS}(?:上去?|进去|写)?{_ONE}|{_PUTS}(?:上|进|入)去?|补充|[增添追]加|[加补添](?=[：， “])|[写带捎标跟](?:上|进)去?{_ONE}?|(?:强调|说明(?=一?下)){_ONE}?|(?:注明|备注){_ONE}?|写清楚?[点些]?"
    f"|{_WRITES}[一两]?句话?|[提标]一下|[留少缺漏]了?个|(?:忘[了记]|漏了)[说写]了?|[+])"
    f"|(?P<tells>还有(?:一[个条点件]事?)?|[跟和给]{_THEM}[说讲]{_ONE}?|告诉{_THEM}{_ONE}?|让{_THEM})"
    f"|(?P<bracket>(?:用|加个?)?括号里?(?:[注写标加][明上]?)?(?!里?的|连同|连?里面))"
    f"|(?:{_PUTS}|{_WRITES}|漏了|少了)(?:上去?|着写?)?{_ONE}?"
)
_ADDS = phrase(f"(?P<too>{_TOO}){_WHERE}(?P<also>{_TOO})(?:{_VERB})(?:儿|吧|啊|哈)?[：， ]*(?P<words>.*)")
_NAMES_IT = phrase(
    "^[^，： ]{0,4}(?:要求|时间|说明|提示|事项|备注|地点|期限|的事|句话|尾巴|称呼|问候|内容|原因|理由)了?[吧啊]?[，： ]+(?:是|就说)?|^就[说写]"
)
_IN_BRACKETS = phrase("^括号[，： ]*(?:里?[写注][明上]?)?")
_IT_TOO = (
    f"把?(?:[这那](?:一?[句条点]话?|[个事])|[^，。 ]{{2,5}}?)??(?:(?:也|还|都|一[块起并]儿?|[要得]|给我|帮我)+(?:{_PUTS}|{_WRITES}|告诉|提醒|放|[跟和]{_THEM}[说讲])(?:进去|上去?|{_ONE}|了)?{_THEM}?"
    "|[写加补添放]进去|[写加补添]上去?)"
)
_PUT_THERE = f"(?:把?[这那][一句个]+)?[加补添写放接插搁]在?到?{_WHERE}(?<=[面边头后尾前])"
_SAID_BEHIND = phrase(f"(?P<words>.{{2,}}?)[，。 ]+(?:{_IT_TOO}|{_PUT_THERE})")
_SAID_BEFORE = phrase(f"{_IT_TOO}[吧啊]?[，： ]+(?P<words>.{{2,}})")
_IN_ONE_BREATH = phrase(
    "把?(?P<words>[^，。 ]{2,}?)[，。 ]*(?:[这那][句条个])?(?:也|还|都|一[块起并]儿?|[要得]|给|你)*(?:(?<!没)(?:[写加补添放]进去|[写加补添]上去?)|漏[掉写]?了|忘了?[写说]了|没写上?)"
)
_SIGNS = phrase(
    f"{_TOO}{_WHERE}{_TOO}(?:[加写]上?个?)?(?:落款|署名|署[上个]?)(?:[写加]上?|用|是|为)?[：， ]*(?:我的?名字?)?(?P<words>[^，。]{{2,16}})"
)
_SO_MANY_CHARACTERS = phrase("[这那]?(?:[几两三四俩仨]个?|[二一]个?)字$|(?<=^.)字$|(?<=”)字样$")
_QUOTED = phrase("(?:称呼|问候|落款)?“([^”]+)”(?:[，。 ][^“]*)?")
_ABOUT_IT = phrase(
    "[，。 ]+(?:(?:别的|其[他余])[都的]?(?:[别不]用?[动变改])|显得|免得(?:[他她]|以为)|方便[他她]|客气一?点$|别让[他她]|差点|[他她]俩一起).*"
)
_IS_ONLY_A_LABEL = phrase(
    "年份|月份|(?:日期|时间|地点|[、和]){1,5}|序号|书名号|引号|括号|落款|称呼|电话|期限|联系人|是.{1,3}|提醒(?:[，我].*)?|完了.*|的.*|一?次.*|..记录|一[遍次]|别的事?|看[到见]|.{1,4}(?:庭|支部|小组)"
)
_IS_ANOTHER_MATTER = phrase("^(?:提醒我|我|[发给导查帮]|通知|转告|[哪几多谁啥什]|没有?(?:别|其他))")


def added(draft: NoticeDraft, words: str) -> bool:
    """All the words are one such order."""
    if (signed := _SIGNS.fullmatch(words)) and not signed["beside"]:
        return draft.sign(signed["words"])
    if (behind := _SAID_BEHIND.fullmatch(words)) and not _is_an_order(_ADDS.fullmatch(words)):
        return _put(draft, _as_dictated(behind["words"].removeprefix("还有")), behind)
    found = _ADDS.fullmatch(words)
    if found and _is_an_order(found):
        is_set_off = bool(found["bracket"] or _IN_BRACKETS.match(found["words"]))
        new, there = _and_where(_NAMES_IT.sub("", _IN_BRACKETS.sub("", found["words"])))
        if found["tells"] and _IS_ANOTHER_MATTER.match(new):
            return False
        if _put(draft, f"（{new}）" if new and is_set_off else new, there or found):
            return True
    left_out = _SAID_BEFORE.fullmatch(words) or _IN_ONE_BREATH.fullmatch(words)
    return left_out is not None and _with_what_was_left_out(draft, _as_dictated(left_out["words"]))


def _is_an_order(found: re.Match[str] | None) -> bool:
    """写, 带 and 说 are in any notice: they add only with a place, or with 再."""
    if found is None:
        return False
    is_placed = any(found[name] for name in ("first", "last", "beside"))
    return (
        is_placed
        or any(found[name] for name in ("firm", "tells", "bracket"))
        or "再" in found["too"] + found["also"]
    )


def _and_where(words: str) -> tuple[str, re.Match[str] | None]:
    """标一下紧急，放最前面"""
    there = _SAID_BEHIND.fullmatch(words)
    return _as_dictated(there["words"] if there else words), there


def _put(draft: NoticeDraft, new: str, where: re.Match[str]) -> bool:
    if not where["beside"] and _is_somebody(draft, new):
        return False
    if not where["beside"]:
        return len(new) > 1 and draft.add(new, first=bool(where["first"]))
    beside = draft.meant(where["beside"])
    if not beside or not new or _IS_ONLY_A_LABEL.fullmatch(new):
        return False
    ends_one = (
        any(one.rstrip("，。； ").endswith(beside[-1]) for one in draft.clauses) and not where["before"]
    )
    if "句" in where.string.replace(new, "") or (
        ends_one and len(new) > len("并盖章") and new[0] not in "（和及、"
    ):
        new = f"{new}，" if where["before"] else f"，{new}"
    return draft.insert(new, beside[-1], before=bool(where["before"]))


def _with_what_was_left_out(draft: NoticeDraft, words: str) -> bool:
    """An hour goes behind the one day that there is."""
    new, days = draft.values(words), [one.words for one in draft.values() if one.kind == A_DAY]
    if [one.kind for one in new] == [AN_HOUR] and len(days) == 1 and words.rstrip("之以前") == new[0].words:
        return draft.replace(days[0], days[0] + words)
    is_its_subject = len(words) <= len("公开栏的") and not new and len(draft.clauses) == 1
    return (
        words not in draft.text and not is_its_subject and not _is_somebody(draft, words) and draft.add(words)
    )


def _is_somebody(draft: NoticeDraft, words: str) -> bool:
    """加上韦娜: she is to get it."""
    is_a_name = [(one.kind, one.words) for one in draft.values(words)] == [(A_NAME, words)]
    is_a_name = is_a_name or (len(words) <= len("赵明远") and words[:1] in SURNAMES)
    return is_a_name or _IS_ONLY_A_LABEL.fullmatch(words) is not None


def _as_dictated(words: str) -> str:
    words = _SO_MANY_CHARACTERS.sub("", words.strip("，。 ").rstrip("吧啊哈呀呗"))
    return quoted[1] if (quoted := _QUOTED.fullmatch(words)) else _ABOUT_IT.sub("", words)
