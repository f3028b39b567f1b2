"""What people want to know next, of whatever matter."""

from enum import Enum

from bot.language.phrase import phrase

LONGEST = 14
_HOW_MANY = "(?:几|多少)"
_TIMES = "[次回]"


class PointAsked(Enum):
    """Each with the words that show it; the first that fits."""

    COUNTS_AS_HOURS = "(?:[算计记抵折给]|进不进|^有)[^够]{0,5}学时[吗么不没得啊？]*$"
    POINTS = f"(?<!谁)扣(?![了的得哪在]|分了)|[占加]{_HOW_MANY}?分(?!钟)|[计算]分|有分加|影响.{{0,4}}分|(?<![才有])满分|[这那]一?项是?{_HOW_MANY}分"
    BY_WHEN = f"最[晚迟]|截[止至]|到期|期限|几号之?前|还[有剩]{_HOW_MANY}天|到(?:哪天|几号|啥时候|什么时候)|给(?:多久|{_HOW_MANY}天)|来得及"
    WHO_DECIDES = "[等归由在][谁哪]|(?:谁|哪个)[来能]?(?:批|验|管|负责|说了算|评|收)|[给找跟](?:谁|哪个)"
    IS_DECIDED = "^那?都?批(?:下来)?了?[吗没]"
    WHO_LACKS = "(?:还|都)[有剩差缺欠]+着?(?:谁|哪个|哪些人|别的|几个人|几个(?=等|没|$))|[谁人].{0,2}(?:没|不够|欠)|[漏欠]的|不够的|齐[了没不]"
    QUORUM = f"(?:[至最]少|[要得]).{{0,2}}{_HOW_MANY}个?人"
    REQUIRED = (
        f"(?:一年|每[年人月个季]|全年|最少|至少|最多|各)[^我]{{0,4}}{_HOW_MANY}|多久.{{0,3}}{_TIMES}|(?:要求|标准|规定).{{0,2}}(?:{_HOW_MANY}|啥|什么)"
        f"|[要得].?{_HOW_MANY}(?:{_TIMES}|[啊呀？]*$)|上限|才满分|(?:啥|什么)(?:要求|规定)|非得|必须"
    )
    HOW_IT_STANDS = (
        f"够|达标|满了|累计|攒|一共|总共|第{_HOW_MANY}{_TIMES}|{_HOW_MANY}{_TIMES}了|过{_HOW_MANY}{_TIMES}|还差(?:{_HOW_MANY}|哪一?步)|还[要用得].[吗不么]"
        f"|^(?:我|咱)[们的]?.{{0,3}}(?:[吗没]|没有)[啊？]*$|月份?(?:有[吗没]|的?呢)|都.完了|上{_TIMES}是?(?:哪天|啥时候|什么时候)"
    )
    HOW_TO_TELL = "(?:怎么|咋|如何)(?:报|登|记|请|弄|交)"
    WHY = "(?:^|啥|什么)(?:理由|原因|事由)|为(?:啥|什么)[啊呀？]*$"
    IF_NOT = "(?:会|能)(?:怎么?样|咋样)|要紧|后果|有(?:啥|什么)?影响"
    WAY_OUT = "补救|(?:有|没)(?:啥|什么)?办法|有救|(?:怎么|咋)[办整]"
    PROOF = "证明|照片|假条|[交要]..?材料"
    MORE_TIME = "能再?延|可以再?延|延期?过|第几次延"


_PATTERNS = {one: phrase(one.value) for one in PointAsked}
_ASKS = phrase("(?:[吗么呢不没？]|没[有得])[啊呀。]*$|几|多[少久]|啥|什么|谁|哪|怎|咋|(.)不\\1|有没有|如何")
_MAKES_SURE = phrase("了吧$|不(?:会?扣|影响).*[吧哇]$")
_A_WISH = phrase("[帮给替]我|麻烦|提醒|催|通知|告诉|转告|导出|撤|取消|帮助|你|人工|谢|[，。].")


def is_a_short_question(words: str) -> bool:
    if not 1 < len(words) <= LONGEST or _A_WISH.search(words):
        return False
    return _ASKS.search(words) is not None or (
        _MAKES_SURE.search(words) is not None and point_of(words) is not None
    )


_OF_ANY_MATTER = phrase(
    "最[晚迟少多后]|至少|截[止至]|到期|期限|要求|标准|规定|上限|一共|总共|累计|达标|理由|原因|事由|后果|影响|办法|补救|证明|照片|假条|(?<=[交要传么啥])材料|(?<=[么咋])报|[还就]差|差(?=[几多哪谁])|必须|非得|学时"
    "|来[得不]及|时候|[什怎]么|如何|负责|说了算|支部|组里|全年|每[年人月次]|钟头|小时|要紧|[以之][前后]|别的(?!支部)|为止|一般|那[里边]|出来|可以|需要|到底|现在|月份|会(?=扣|[怎咋]|影响)|(?<=个|少|些)人|哪一?步"
    "|[这那哪谁啥咋为几多少久个次回项分天号月年今我咱俺们他她还都就才也再又是有没不要得能用了的着过吗么呢吧啊呀嘛哈扣占加算计记登交给找跟归由等在到来"
    "哇儿忘拖该好谈开学补写讲看说发去改过定缺欠剩漏够满齐上下前晚样一两第攒批验管收评延做搞弄办整请抵进各卡完数0-9，。？ ]"
)


def what_else(words: str, gap: str = "") -> str:
    """What is left without the words that may be asked of anything: a subject of its own."""
    return _OF_ANY_MATTER.sub(gap, words)


def point_of(words: str) -> PointAsked | None:
    return next((one for one, pattern in _PATTERNS.items() if pattern.search(words)), None)
