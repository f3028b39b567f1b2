"""The words that are a matter's own. The weights go by resemblance; these say where that is not enough, and where it is not needed."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from bot.language.intents import Intent
from bot.language.marking.marks import BRANCH, DAY, EVENT, NUMBER, PART, PERIOD
from bot.language.phrase import phrase


@dataclass(frozen=True, slots=True)
class OwnWords:
    """Without words `at_all` a message is not taken for the matter, without those `unless_clear` only where much speaks for it; without those `to_offer` no button offers it; without
    all of `to_write` it must be clearer to be written. One that is `nothing_but` them is meant, however few examples are so short.
    """

    at_all: re.Pattern[str] = phrase("")  # noqa: RUF009 - a pattern never changes
    unless_clear: re.Pattern[str] = phrase("")  # noqa: RUF009
    to_offer: re.Pattern[str] = phrase("")  # noqa: RUF009
    to_write: tuple[re.Pattern[str], ...] = ()
    nothing_but: re.Pattern[str] | None = None
    plainly: re.Pattern[str] = phrase("(?!)")  # noqa: RUF009
    """A gist that is asked for in just these words is not doubted."""


_LIST = "(?:检查|问题|整改)+(?:清单|通知)"
_NOT_OF_A_PART = phrase(
    "^(?![^，。]*(?:取消[^，。的了]{0,4}(?:议[题程]|环节)|(?:议[题程]|环节)[就先也]?(?:取消|不[搞上]))了?。?$)"
)
"""取消第二个议题: the meeting is held all the same."""
_WANTS_QUIET = phrase("^(?![^，。]*(?:别|不要|不能)(?:[漏忘停关断]|提醒(?:错|大家|他们))[^，。]*。?$)")
_MAY_BE_DUES = phrase("[费缴钱]|^(?!.*(?:笔记|心得|材料|整改|问题|台账|总结|照片|[承践评]诺))")

OWN_WORDS: Mapping[str, OwnWords] = {
    Intent.CHECK_IN: OwnWords(
        to_offer=phrase("[到来签在卡去参坐进达场听]|[A-Za-z]"),
        nothing_but=phrase(
            f"(?:{DAY}|{PART}|的)*(?:会|{EVENT})我已?[到来]了。?|扫码签到了?。?|(?:{DAY}|下午|{EVENT}|[的我]|刚才)*忘记?了?签了。?|(?:刚|我)*(?:到了?|进门|进来)[， ]+签到(?:[， ]+(?:不好意思|抱歉|谢谢))?。?"
        ),
    ),
    Intent.LEAVE: OwnWords(  # that somebody stays away, and from what
        to_write=(
            phrase("[假不没冇唔未别莫无难缺休歇]|请"),
            phrase("[假请学课]|(?<![长动览唱聚年])会|党日|活动|支部|书记|组长|评议|讲堂"),
        )
    ),
    Intent.MAKE_UP: OwnWords(
        to_write=(phrase("[补还顶]|[没冇缺落欠漏误假]|错过|回放|那[天周次]|上[周次]|[周期拜]五"),)
    ),
    "urge_verifiers": OwnWords(at_all=phrase("^(?!.*验收(?:不合格|不通过|未通过))")),
    Intent.OTHER: OwnWords(nothing_but=phrase(f"(?:{DAY}的?)?{EVENT}的事[儿情]?")),
    Intent.LOG_MEETING: OwnWords(
        nothing_but=phrase(
            "人都?[到来]?齐[了啦][哈啊。]*|(?:(?:地点|主题)[^，。改换错不]{2,16}，){2}(?:全到|都到了)。?"
        )
    ),
    Intent.PLAN_MEETING: OwnWords(
        nothing_but=phrase(
            f"{DAY}的?{EVENT}(?:照[旧常])?[， ]?(?:老时间[、， ]?老地方|时间[、和]?地点都?(?:不变|照旧|[同跟和](?:{PERIOD}|上[次回])(?:一样)?))。?"
        )
    ),
    Intent.REVOKE: OwnWords(
        to_offer=phrase("[撤删消销错不没别掉回算废退]"),
        nothing_but=phrase(
            "(?:我[要想]?|麻烦|请|帮我)*(?:取消|撤销|撤回)(?:(?:我的)?请假|刚才的登记)[了吧。]*|登错了，删[了掉]吧?。?|(?:我?(?:已经?)?回来了[，。 ]?)?销假[了。]*"
            "|签到[点按]错了[， ]?撤[了销回掉]吧?。?"
        ),
    ),
    Intent.LOG_DUES: OwnWords(_MAY_BE_DUES),
    Intent.APPROVE: OwnWords(to_offer=phrase("[同批准可行好过允]|没问题|没意见|[A-Za-z]")),
    Intent.LOG_ACTIVITY: OwnWords(nothing_but=phrase("(?:我的?)?(?:承诺书已?交|承诺已?完成)了?。?")),
    Intent.CANCEL_MEETING: OwnWords(
        _NOT_OF_A_PART,
        to_offer=_NOT_OF_A_PART,
        nothing_but=phrase(f"(?:请|帮我)*取消(?:一下)?(?:{PERIOD}的?)?{EVENT}吧?。?"),
    ),
    Intent.MUTE: OwnWords(
        _WANTS_QUIET,
        to_offer=_WANTS_QUIET,
        nothing_but=phrase("(?:帮我|给我|请)*(?:开启?|打开|设置?)(?:消息)?[免勿]打?扰(?:模式)?。?"),
    ),
    Intent.UNMUTE: OwnWords(to_offer=phrase("提醒|通知|消息|恢复|[催发开]")),
    Intent.DRAW_SPOT_CHECK: OwnWords(to_offer=phrase("[抽摇挑选查]|随机")),
    Intent.ACKNOWLEDGE_ITEM: OwnWords(nothing_but=phrase(f"(?:已?收到{_LIST}|{_LIST}(?:已经?)?收到)[了。]*")),
    "must_make_up": OwnWords(phrase("补|落下|错过|没去|自学|在家")),
    "cost_of_absence": OwnWords(
        phrase(
            "^(?!谈[心话]|志愿|(?!.*[假缺补学]).*(?:整改|[延逾超]期)).*(?:[假缺少旷忘会迟晚]|[没不冇][去来到参学]|[来去到]不|出[勤差])"
        )
    ),
    "cost_of_problem": OwnWords(
        phrase("^(?!.*(?:多少|几)[个条项]?问题(?!.*[扣分]))(?:.*(?:问题|整改|[查号条销挑]|指出|[超逾]期))")
    ),
    "hand_in": OwnWords(phrase("心得|笔记|[汇会]报|体会|材料|总结|[写感]|本子")),
    "standard": OwnWords(
        phrase("^(?!.*(?:评出(?:几|多少)个|哪些支部[^，。]{0,4}(?:希望|可能|能评)))"),
        unless_clear=phrase("星|标准|细则|办法|检查|查[什啥哪些]|考[核评]|满分|名额|规则|方面|百分|打分"),
    ),
    "urge_inspectors": OwnWords(phrase("[催提醒通知告诉说叫让喊紧快促戳滴]|要求|cue")),
    "urge_branches": OwnWords(phrase("^(?!.*[逾超]期|.*催过?的.*了[吗没])")),
    "beyond": OwnWords(
        phrase(
            "^(?!.*(?:党课|[委员组]会|大会|学习|党日)的?通知[^，。]{0,4}发)(?!.*会刚?开完.*(?:都到|全到|实到))"
        )
    ),
    "notice_all": OwnWords(
        phrase(
            "^(?!.*(?:请提供|我本人|不是发通知))(?:.*(?:通知|告[诉知]|[发说]|提醒|转告|要求|[让叫请]各|传达))"
        )
    ),
    "open_check_in": OwnWords(phrase("[签码到扫]|打卡|考勤|点名")),
    "relay": OwnWords(phrase("^(?!.*[批准]了|那?我(?:自己|再|去)*问)")),
    "inspected": OwnWords(
        phrase(
            "^(?!.*(?:几个|几家|多少|哪[些几个]))(?![^完束毕]*(?:检查发现[^完束毕]*|检查(?:记录|情况|结果)。?)$)(?![^完束毕了过]*(?:约|打算|准备|[明后]天|下周)[^完束毕了过]*$)"
        )
    ),
    "inspectors": OwnWords(
        phrase("^(?!.*(?:异议|查出))"),
        plainly=phrase("那?(?:[我咱]们的?)?检查员(?:是|都?有)(?:谁|哪[个位些])[啊呀？]*"),
    ),
    "to_verify": OwnWords(phrase("^(?!.*(?:异议|延期))")),
    Intent.CANCEL_ITEM: OwnWords(
        phrase("^(?!.*(?:描述|表述|几个字))(?:.*(?:[废撤删销消掉错除免]|不[算要成是对作]|没有?这|重复))"),
        to_offer=phrase("^(?!.*(?:描述|表述|几个字))"),
    ),
    Intent.OPEN_INSPECTION: OwnWords(phrase("^(?!.*我问的是)")),
    Intent.QUERY_REMINDERS: OwnWords(phrase("^(?!.*别[给再].{0,2}[发提])")),
    "missed_it": OwnWords(phrase("[没冇未]|忘|缺|[错落漏耽]|误")),
    "for_himself": OwnWords(phrase("^(?!.*(?:支部.{0,3}分|扣.{0,3}分|星))")),
    "leave_on_paper": OwnWords(phrase("条|证明|说明|纸|书面|材料|单|手续")),
    "signing_in": OwnWords(phrase("签|码|卡")),
    "what_it_is": OwnWords(
        phrase(
            "^(?!.*还[缺差]).*(?:什么|啥|怎|咋|如何|流程|程序|步骤|环节|区别|一回事|意思|哪些|么样|么事|啷个|介绍)"
        )
    ),
    "taking_back": OwnWords(phrase("撤|删|改|错|重|两[遍次条]|更正|取消")),
    "hours_from": OwnWords(phrase("学时|课时|时长|小时|学分")),
    "dues_late": OwnWords(phrase("费")),
    "who_may_talk": OwnWords(phrase("[谈聊]")),
    "logging_late": OwnWords(unless_clear=phrase("补|来得及|[晚迟]|还[能可]")),
    "photos": OwnWords(phrase("^(?!.*[看瞧]).*(?:照|图|拍|相片)")),
    "remind_me": OwnWords(
        phrase(
            "^(?!.*(?:会不会|是不是会)提醒|.*会提醒我(?:[吗么]|不[？。]?$)|[^醒]*(?:不[用要必]|别)再?提醒[^醒叫喊]*$)"
        ),
        unless_clear=phrase(
            "(?:提醒|提示|[叫喊催]|通知|告诉).{0,2}[我俺]|[我俺]提个醒|[定设].{0,12}(?:提醒|闹钟)"
        ),
    ),
    "forget_reminder": OwnWords(
        phrase("^(?!.*(?<![不别没])(?:要的|还要|留着|照旧)[。！啊哈]*$)"),
        unless_clear=phrase("提醒|闹钟|[叫喊]我"),
    ),
    "paid": OwnWords(_MAY_BE_DUES, unless_clear=phrase("费|废|钱|[块元]")),
    "own_pledge": OwnWords(
        phrase(
            "^(?!.*(?:大家|汇总|帮我[想写]|点评|(?:(?:完成|交)了|有了?新?进展了?)。?$|哪个来评|谁来评)).*(?:诺|创绩|先锋)"
        )
    ),
    "own_points": OwnWords(unless_clear=phrase("分|排|名次|第几|榜")),
    "lateness": OwnWords(phrase("^(?!.*最[迟晚]到)"), phrase("[迟晚早]|提前|[半中][场途路截]|先走|一半")),
    "asking_leave": OwnWords(unless_clear=phrase("假")),
    "probationary_rights": OwnWords(
        phrase("^(?!.*(?:程序|流程|手续|材料|有(?:啥|什么|哪些)))"), phrase("预备|转正")
    ),
    "logged_late": OwnWords(unless_clear=phrase("补[登录报]|事后|[才晚迟]|及时|超")),
    "applications": OwnWords(unless_clear=phrase("[报申]")),
    "star_counts": OwnWords(unless_clear=phrase("星")),
    "short_of_hours": OwnWords(unless_clear=phrase("学时|小时|课时|钟头|时长|时间|学[够满得]|32|56")),
    "own_service": OwnWords(
        phrase(
            "^(?!.*(?:[给帮][我俺].?记上(?!了?[吗没])|(?:^|[， ])登记志愿服务(?![^，。 ])|下一?[次回]|我们组|[我俺咱]党?小?组[^，。]*(?:谁|哪[个些位])|大家|改一下|填[少多错]))"
        )
    ),
    "own_year": OwnWords(phrase("^(?!.*(?:转告|捎|告诉.{2,4}书记))")),
    "expected": OwnWords(phrase("^(?!.*实到(?:多少|几))")),
    "will_come": OwnWords(
        phrase("^(?!.*(?:发个?|取消|招募|加一?[项个]|什么时候|啥时候|有什么|带|必须|晚到|迟到|要请假))")
    ),
    "problem_figures": OwnWords(unless_clear=phrase("问题|整改|销号|毛病|查出")),
    "colleague_year": OwnWords(phrase("^(?!.*(?:入党|党龄|转正))")),
    "officers": OwnWords(phrase("^(?!.*(?:告知|通知|转告)(?!我))"), phrase("委|长|书记|干部|班子|管|负责")),
    Intent.QUERY_ITEMS: OwnWords(
        nothing_but=phrase(
            f"(?:早|[你您]好)?，?(?:现在|目前)?{BRANCH}的?整改(?:情况|进度|得)?(?:怎么样|咋样|如何)了?[啊？。]*"
            f"|{BRANCH}的?那(?:{NUMBER}|几)[条项](?:的?进[度展]|改得)?(?:怎么样|咋样|如何)了?[啊？。]*"
            f"|请?(?:提供|汇总|查看?)一?下?{BRANCH}的?(?:问题)?整改的?(?:情况|进[度展])+。?"
        ),
        unless_clear=phrase(
            "[题改条号销验查退延限账帐单]|[逾超到]期|毛病|异议|申诉|意见|反馈|[弄办做搞][完好]|通过|过了|材料|[第几那这].?[项个]|责任|负责"
        ),
    ),
    Intent.QUERY_STANDING: OwnWords(
        nothing_but=phrase(
            "那?[A-Ea-e][0-9]{2}是?(?:怎么回事|咋回事|怎么了|咋了|(?:为什么|为啥|怎么|咋)[扣丢]的?了?分?)[啊呀？。]*"
        ),
        unless_clear=phrase(
            "[分星扣图绩排名评项指数]|怎么?样|咋样|如何|情况|状况|水平|多少|好不好|行不行|[A-Ea-e]"
        ),
    ),
    Intent.QUERY_WHAT_IF: OwnWords(unless_clear=phrase("[分星扣涨加]|影响|后果|怎么?样|咋样|多少|够")),
    Intent.QUERY_GAP: OwnWords(unless_clear=phrase("[分星差缺补冲保评]|否决|希望|努力|有戏|提[高升]")),
    "often_away": OwnWords(
        at_all=phrase("^(?![^年月季]*有没有(?:同志|人)请假[了的]?[啊呀？。]*$)"),
        unless_clear=phrase("[出考全缺]勤|缺|请假|[没不][来到去]|到会|参[加会学]|来得|率"),
    ),
    "all_calendars": OwnWords(unless_clear=phrase("安排|计划|活动|[开有]会|定在|哪天|几点|时候")),
    "wrong_record": OwnWords(
        unless_clear=phrase("[错漏改]|更正|申诉|缺|请假|没有?[我记登]|明明|不对"),
        plainly=phrase("[给帮把]我改[成为回]到会[吧啊。]*$"),
    ),
    "wrong_points": OwnWords(phrase("分|扣|评")),
    "who_logs_a_talk": OwnWords(phrase("^(?!.*我是?要登记[^吗么不？]*$).*(?:[谈聊唠谝]|龙门阵|交[心流])")),
    "talked": OwnWords(phrase("[谈聊唠谝]|龙门阵|交[心流]|倾偈|摆过")),
    "served": OwnWords(phrase("志愿|义工|共建|服务|普法|公益|雷锋")),
    "frequency": OwnWords(phrase("[几多每隔]|一[年月季次回]|截止|期限|之?前|什么时候|啥时|频|必须|好久")),
    "pledging": OwnWords(phrase("诺|创绩|先锋")),
    "contact": OwnWords(phrase("电话|手机|号码|联系|[楼屋]|办公|分机|座机|微信|短号|哪儿?找")),
    "overview": OwnWords(phrase("^(?!.*(?:党费|谈心|志愿|学时|补学)[^，。和、]{0,4}情况)")),
    "few_stars": OwnWords(phrase("星")),
    "grading": OwnWords(phrase("^(?!给[^，。]{1,6}支部[^，。怎咋季年]{2,12}[打评]个?分$).*[分评]")),
    "sign_off": OwnWords(unless_clear=phrase("签")),
    "lectured": OwnWords(phrase("[讲授]|上[过的了].{0,2}课")),
    "more_hours": OwnWords(phrase("学时|课时|小时|钟头|时长|时间")),
    "duty_report": OwnWords(phrase("述职")),
    "inspection_days": OwnWords(phrase("查")),
    "paying": OwnWords(phrase("费|[交缴钱转]|到手|工资")),
    Intent.WHOAMI: OwnWords(
        phrase(
            "(?<!人是)谁|我(?:是[哪啥什干]|[叫算]|属于|$|？)|认[识得出]|身份|信息|资料|名[字下册]|账号|用户|绑定|权限|角色|职务|系统"
            "|[哪几那边].{0,3}(?:组|支部|个)|还是|小组|转正|预备|正式|党[员龄]|组织关系|who|[吗不吧么][？?]?$"
        )
    ),
}
"""By intent, or by gist."""
_ANY = OwnWords()


def own_words(matter: str) -> OwnWords:
    return OWN_WORDS.get(matter, _ANY)
