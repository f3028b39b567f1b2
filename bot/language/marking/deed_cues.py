"""Shades of what is told or asked of lectures, trainings, pledges and dues [decision 160]."""

from enum import unique

from bot.language.marking.cues import Shade


@unique
class DeedCue(Shade):
    HE_TOOK_PART = "(?:参加|听)了?[^，。]{2,10}的|[替代陪跟][^，。]{2,5}参加"
    TOOK_PART_AGAIN = "又(?:去?参加|去|培训|[学上听]了)|另一[场个次]"
    TO_THOSE_UNNAMED = "^(?!.*(?:开会|会议|参[加会]|时间|地点)).*(?:通知|告诉|提醒|给)一?下?[他她]们"
    WHO_LECTURED = "谁讲|主讲"
    WHETHER_ENOUGH = "够|达标"
    TOLD_IN_THAT_MONTH = "月(?:登记?|记|报)的"
    THE_ONE_JUST_TOLD = "刚|应该是|不是|(?:登记?|记|报)的"
    HELD_ONCE_MORE = "^(?!.*(?:为准|覆盖))[^，。]{0,8}(?:又|再次)召?[开上]了"
    WHERE_OR_BY_WHOM = (
        "^(?!.*(?:没[来到去]|请假|缺)).*(?:在哪[儿里]?[开搞学上]的|谁[做作]?的?记录|记录人|谁主持)"
    )
    WHO_TOOK_PART = "(?<![没未不])(?:参[加会]|到会|出席)(?:人员|名单)|(?:谁|哪些人)(?:参加|[去来]了)(?!不)"
    ONLY_HE_HAS_PAID = "^(?!.*(?:[齐全都完也]|最后|就差|登记)).*(?<!其)[他她](?:已经?|刚)?交了"
    THE_OTHERS_AS_THEY_WERE = "(?:小时|钟头)[，。 ](?!其[他余它]的?不|[日时主地])[^，。]{2,4}不变"
    GAVE_THE_LECTURE = "主讲|讲[的课]|授课|领学"
    ONLY_ASKS_FOR_HIM = "^(?!.*(?:[批准]|同意)).*[帮替给][他她]请个?假。?$"
    WHAT_THE_TALK_WAS_OF = "^[^。；号]{4,16}，(?:[谈聊]了|主要是|内容是)[^，。]{2,14}的事。?$"
    IN_THE_EVENING = "晚上|[今明后]晚"
    GOT_THROUGH_IT = "[学看读听啃](?:完|好|掉)"
    """Of material, as who has missed a study says it."""
    HOURS_OF_SEVERAL_DAYS = (
        "^我?(?:(?:[前昨]天[和跟、]?[昨今]天|周.[和跟、]周.)(?:[一总]?共|加起来)|周.到周.(?:[一总]?共)?|[这本]个?月(?:[一总]?共)?)自学了?[0-9两三四五六七八九十]+个?[小学]时[^每各]*$"
        "|学了[2-9两三四五六七]天，?每天"
    )
    HOURS_STILL_OWED = "[还就][差缺].{1,4}学时"
    ROOMS_THAT_DIFFER = (
        "支部[^，。；]*[齐缺][^，。；]*[，。；]第?[0-9一二三四五六七八九十]{1,3}党?支部[^，。；]*[齐缺]"
    )
    IS_DICTATED = "："
    SIGNS_FOR_ONE_MATTER = "^签收(?!.*(?:[全所这那本刚今昨新发提查下们余剩收号条]|支部|季度|反馈|整改|指出|清单|党委))[^，。 ]{2,8}的问题。?$"
    OF_AN_EARLIER_SESSION = (
        "^(?!.*刚).*(?:上一?[次回]|(?:[之以节年]前|那天)的|补个?签|[忘漏]了?记?签|签过|我都参加了)"
    )
    A_BARE_COUNT_FIRST = "^[0-9一二三四五六七八九十]+(?:个人?|人)[， ][^到来]*$"
    WANTS_A_MOMENT = "^稍?等我?(?:.{1,2}分钟|一?会儿?)[啊哈。]*$"
    WHOSE_TERM_ENDS = "^[^，快]*(?:届满|到期|[要该]换届)[^，]*$"
    TAKES_STOCK_OF_TALKS = (
        "^(?!.*(?:[今昨前][天晚日儿]|[上下中]午|刚|周|[0-9][号日])).*(?:谈过|已谈)(?:[，。；]|$)"
    )
    CANNOT_COME_IN_THE_END = "(?:[来去到]|参加)不了了?。?$"
    HE_WILL_ASK = "^(?:好的?|行|哦|，)*那?我(?:自己|回头|直接|再|去)*(?:问|找)[^，。：]{2,6}吧(?:，谢谢)?。?$"
    NAMES_A_LEAVE = "[的请个销]假"
    TERM_IS_OVER = "^(?!.*[快将]).*(?:(?:届满|[到过超逾]期)了?还?[没未]有?换|已经?(?:届满|[到过超]期))"
    TAKES_BACK_A_STEP = "撤[销回].{2,8}(?:验收|销号|退回|签收)。?$"
    IS_ONE_CLAUSE = "^[^，。； ]*。?$"
    SPARES_EVERYBODY = "(?:别|不[用要必])再?提醒(?:大家|他们|同志们)"
    ONLY_NAMES_THE_SHEET = "^[^签]*签到[表册簿][^签]*$"
