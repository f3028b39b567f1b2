"""4号可以，我有空; 李婧同意，她来讲; 高翔的假我明天批: whether the word is his verdict, and given now [decision 146].

A number is a day, too, and who is named before 同意 may be the one who agrees. Then the rest of the message has to tell.
"""

from bot.language.context.known_words.little import LITTLE
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_SO_MANY = f"(?:{ITEM}|{DAY}|{NUMBER}号)"
_OF_ANYTHING = phrase(f"{_SO_MANY}(?:不?(?:可以|行|同意)|好的?|成|中|没问题|搞定)[了的啊吧]?")
"""What is said of a day as well as of a problem."""
_OF_HIS_DIARY = phrase(f"{DAY}|{PART}|{TIME}|那天|[有没]有?(?:空|时间|庭|事)|{away.REASON}|会议室|[机车]票")
_OF_THE_WORK = phrase(
    f"[缺少补]|整改|问题|材料|照片|佐证|记录|台账|笔记|签[字到名]|原件|附件|现场|[延期验销退批准改齐查核看交报]|打回|重[新做弄]|通?过"
    f"|到位|规范|合格|完成|最后|{_SO_MANY}也?不?(?:可以|行|同意)"
)
_SAYS_NOTHING = phrase(f"不?(?:可以|行|同意)|[好成中]|没(?:问题|意见)|这样|{LITTLE}")

_AGREES_HIMSELF = phrase(f"(?:{NAME}[和跟、]?)+(?:同志)?[也都]?(?:不?同意|可以)[的了]?")
_OF_HIS_ABSENCE = phrase(
    f"假|[批准驳]|申请|补[学课]|学习|参加|理由|事由|下不为例|[去歇]吧|休息|注意|人[手数不太少]|必须|要?(?:表决|到会)|[来到]$|{away.REASON}(?!$)|^{NAME}|{NAME}的"
)
_WOULD_NOT_GO = phrase(f"{NAME}不同意去|不同意{NAME}去。?$")

_VERDICT = "不?(?:批准?|同意|通过)|验收|销号"
_NOT_NOW = phrase(f"我(?:{DAY}|{PERIOD}|{PART})+再?(?:{_VERDICT})(?:[吧啊哈]|一下)?(?:$|[，。 ])")
_NOT_HIS = phrase(
    "的假?[你他她]们?[来去]?批(?:$|[，。 ])|^[^，。 ]*可以(?:验收|去?查|去?看|去)了?。?$|(?:退回|不批|不同意|驳回|打回)的(?:理由|原因)[^，。：是]*[没再]|退回的[^，。]*了。?$"
    "|不同意也没[有办]|[，。 ][^，。让叫请]{0,4}他们(?:自评|自己说|想得)|[，。 ][这那]是[^，。]*的?(?:请求|说法|意思)|想得倒?美|[，。 ]我再想想。?$"
)
_AS_THEY_ASK = phrase(f"(?:(?:他们|{BRANCH})[想要]+|申请)延[^，。]*。?$")
_ANY_YES = phrase("同意|[批准行好给让]|可以|就")


def is_his_verdict(said: Said, verdict: Reading) -> bool:
    if said.has(_NOT_HIS) or (said.has(_NOT_NOW) and not _is_behind_him(said)):
        return False
    if "item" not in verdict.slots:
        return not _may_agree_himself(said)
    only_asked_for = said.has(_AS_THEY_ASK) and not _ANY_YES.search(said.words)
    return not (verdict.intent is Intent.APPROVE and only_asked_for) and not may_be_of_a_day(said)


def may_be_of_a_day(said: Said) -> bool:
    """5号不行，有庭"""
    first, *others = CLAUSE.findall(said.text) or [""]
    if (
        not _OF_ANYTHING.fullmatch(first)
        or _OF_THE_WORK.search(said.marks.plain(first))
        or "条" in said.words
    ):
        return False
    return any(map(_OF_HIS_DIARY.search, others)) and not any(map(_OF_THE_WORK.search, others))


def _may_agree_himself(said: Said) -> bool:
    """高翔同意 alone is how a verdict is put shortly."""
    first, *others = CLAUSE.findall(said.text) or [""]
    if said.has(_WOULD_NOT_GO):
        return True
    rest = [one for one in others if not is_known(one, _SAYS_NOTHING)]
    return bool(_AGREES_HIMSELF.fullmatch(first) and rest) and not any(map(_OF_HIS_ABSENCE.search, rest))


def _is_behind_him(said: Said) -> bool:
    return "昨" in said.words or "刚" in said.words
