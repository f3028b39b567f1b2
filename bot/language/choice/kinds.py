"""Words that record nothing and want an answer all the same: what kind of talk they are [talk 17]."""

import re
from collections.abc import Mapping

from bot.language.marking.mood import denies, forwarded, of_other_business, supposes
from bot.language.phrase import phrase
from bot.language.slots.study import praises
from bot.language.text.closing import only_closes
from bot.language.weighed.talk import is_polite

SHORT = 24
"""Longer messages tell of something: a greeting or a groan within them is not what they are about."""
A_STORY = 60

_BESIDE = phrase(r"[\W_]+|[啊呀呢吧哈哦哟喔噢啦嘛哎唉诶额呃]+(?=$|\W)")
"""Signs, emoji and the little words at the end of a clause say nothing here."""

_WHOLLY: Mapping[str, str] = {
    "greeting": (
        "啊|呀|哟|吃了[吗没冇]|小同志|您好|早上好|上午好|中午好|下午好|晚上好|早安|早|好|嗨|哈喽|哈啰|hi|hello|hey|在吗|^在$|在么|在嘛|在不在"
        "|在不|在没在|有人吗|有人么|有人在吗|在线吗|在干[嘛吗]|有人没|喂|你|助手|小助手|机器人|小五|同志|领导|请问|打扰了?|打扰一下"
    ),
    "thanks": (
        "多谢|感谢|非常|太|十分|谢|辛苦|麻烦|费心|有劳|受累|thanks|thankyou|thx|你们?|您"
        "|好的|好|要得|妥了|行|嗯|收到|知道了|明白|啊|啦|哈|助手|同志|领导|书记|了"
    ),
}
"""Nothing but these words, in any order, and at least one of `_ONE_OF`."""

_ONE_OF: Mapping[str, re.Pattern[str]] = {
    "greeting": phrase("好.|.好|^早|安|嗨|哈[喽啰]|hi|he|在|有人|喂|打扰|请问"),
    "thanks": phrase("谢|辛苦|麻烦|费心|有劳|受累|thank|thx"),
}
_MADE_OF = {kind: phrase(f"(?:{words})+") for kind, words in _WHOLLY.items()}

_SECRETARY = "(?<!副)(?<!党委)书记(?!员)"
_OFFICE = "机关党委(?:办公室)?|党委办|党办"
_SOMEWHERE: Mapping[str, re.Pattern[str]] = {
    "mistake": phrase(
        "^(?!.*(?:[吗哪群]|什么|怎么|能不能|点到你)).*(?:(?:点|按|签|登|报|打|发|弄|搞|填|选)错了?(?!过)|没(?:要|让你)签到|手滑|手误|误[点触按]|不小心(?:点|按|签))"
        "|^(?:刚才?|其实|但是?|可是?|不过)*我?(?:人|其实|现在)?还?没(?:有)?(?:到(?!期|时)|去成?|来|参加)(?:现场|会场|会议室|单位|呢|的|啊|$)"
    ),
    "human": phrase(
        f"让{_SECRETARY}(?:来|接|跟我)|^[^我打接回个没换]{{2,3}}的?(?:电话|手机号)(?:号?码?是?多少)?$|人工|是人还是|是机器人?还是|谁管(?:这|事)|(?:怎么|咋)联系|投诉电话|能打电话|真人|活人|客服|机器人[吗吧么]|是不是(?:机器|人)|(?:找|联系|问|喊|叫)(?:一?下|到|我们?|咱们?)?(?:支部|党支部)?(?:的)?(?:{_SECRETARY}|{_OFFICE})"
        f"|(?:{_SECRETARY}|{_OFFICE})(?:同志|的)?(?:是|叫)?(?:谁|哪个|哪位|什么$|什么名字|啥$|啥名字|电话|手机|号码|联系方式|在哪|怎么联系|咋联系|怎么找|在[吗不么])"
        f"|(?:谁|哪个|哪位)(?:是|当)[^，。]{{0,8}}{_SECRETARY}"
        "|(?:该|要|应该|可以|能|得|去|我)(?:找|问|联系)(?:谁|哪个|哪位)|(?:找|问|联系)(?:谁|哪位|个人|个明白人)(?:$|问|说|办|啊|呢|帮)|有没有人(?:管|帮|能)"
    ),
    "simpler": phrase(
        "(?:没|不|没有|不太|不大|没太|没大)(?:听|看|搞|弄)?(?:懂|明白)(?!事)|(?:听|看|搞|弄)不(?:太|大)?(?:懂|明白|清|见|来)|不会(?:用|弄|打字|搞|使|操作|发)"
        "|简单(?:点|些|一点|一些)|说人话|不识字|不认[得识]?字|不会写字|太复杂|太麻烦|太长了|字太?[小多]|眼神|眼睛?(?:不好|花|不行|看不)|老花(?!镜)|打字(?:太|很|比较)?(?:慢|不|费)|年纪大|岁数大|不知道(?:怎么|咋)(?:说|弄|用|写)|^(?:这|那|你|刚才|这话|这个)?(?:是|说的)?(?:啥|什么)意思$"
    ),
    "late": phrase(
        "^(?!.*(?:他们?|她|执行人|律师|扣不?扣?分|先不请))(?!当事人|原告|被告|证人|快递|外卖).*(?:晚(?:一?点|一?会儿?|一?些|几分钟|.{1,4}分钟|半个?小时)(?:到|来|过|才|$)|晚(?:到|来)|迟到|要迟|会晚(?:$|一?点|些|个)|赶不[及到上]|签不了到|迟(?:一?点|些)到|来晚|(?:在|正在|堵)路上|马上就?到(?!期|时|年|点|底)|^我?(?:人)?快到了|(?:会儿?|很快|分钟)就?到(?:$|了)|堵在|堵车)"
    ),
    "complaint": phrase(
        "破(?:玩意|东西|软件|系统|机器)|什么(?:玩意|东西|破|鬼|垃圾)|啥(?:玩意|破)|垃圾|凭(?:什么|啥)$|(?:别|少|不要)(?:再)?烦|烦(?:死|人|不烦|透|得很)|^(?:好|真|太|很)?烦$|真烦|好烦|太烦|没完没了|有完没完|有毛病"
        "|形式主义|折腾人?|瞎搞|难用|不好用|真没用|[真太好么]笨|[真太好么]傻|[真太好么]蠢|搞什么|无语|受不了|气死|浪费时间|吐槽|我要投诉|坑人|服了|没意思|真是的$|谁懂啊?|驴唇不对马嘴|答非所问|一天到晚|又来催|老[来是]?催|天天(?:催|发|要|签|开会|打卡)"
    ),
    "early": phrase(
        "(?:我|俺|得|要|先)[^，。]{0,6}(?:先走|提前[^，。]{0,4}(?:走|撤|离)|早退|早一?[点些会]?儿?走|先撤|先溜)|^(?:先走|先撤|早走)(?:了|一步|会儿)"
    ),
    "wish": phrase(
        "(?:新年|元旦|春节|中秋|国庆|节日|五一|端午|周末)(?:快乐|愉快|好(?!不|玩|吗|像))|过年好|万事如意|阖家(?:欢乐|幸福)"
        r"|^(?:祝|恭祝)?(?:[你您]|领导|小?助手)*(?!大家|各位)\w{0,3}(?:快乐|安康|身体健康)+$"
    ),
    "thanks": phrase("^(?:谢谢|多谢)"),
}
"""Somewhere in a short message; the first that fits."""


def kind(words: str) -> str | None:
    """greeting, thanks, mistake, human, simpler, late, complaint, wish; None for anything else, as for what a case is about."""
    said = _BESIDE.sub("", words.lower())
    if len(said) > SHORT:
        return "late" if len(said) <= A_STORY and _will_be_late(words) else None
    if not said:
        return None
    if of_other_business(words):  # 晚到一刻钟，当事人拉着我: what keeps somebody is his business
        return "late" if _SOMEWHERE["late"].search(said) else None
    for name, made_of in _MADE_OF.items():
        if made_of.fullmatch(said) and _ONE_OF[name].search(said):
            return name
    return next((name for name, pattern in _SOMEWHERE.items() if pattern.search(said)), None)


_HE_WILL_BE_LATE = phrase(
    "(?:^|[，。！ ]|[我俺])(?:估计|可能|恐怕|大概|怕是?|[要得会])+(?:[晚迟](?:到|来)?个?(?:一?[点会些]儿?|半个?(?:小时|钟头)|.{1,3}分钟|一刻钟)|迟到)"
)
_OF_ANOTHER_OR_ASKED = phrase("[他她吗？]|(?:当事人|律师|[原被]告|证人|快递)[^，。]{0,6}[晚迟]")


def _will_be_late(words: str) -> bool:
    """Amid a story of what keeps him."""
    return _HE_WILL_BE_LATE.search(words) is not None and not _OF_ANOTHER_OR_ASKED.search(words)


def leaves_early(words: str) -> bool:
    """In a message of any length."""
    return _SOMEWHERE["early"].search(words) is not None


def is_talk(text: str) -> bool:
    """What is answered for what it is, though nothing is recorded: thanks, a denial, somebody else's words, praise."""
    return any(known(text) for known in (is_polite, only_closes, denies, forwarded, supposes, praises))
