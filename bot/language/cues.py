"""Shades of what is meant, too slight to be slots: why, in short, as a picture, of the whole branch [decision 31].

The intent is settled by then. A cue only tells which of its answers fits, or what a card shows beside the slots.
"""

from enum import Enum, unique

from bot.language.phrase import phrase


@unique
class Cue(Enum):
    """Each with the words that show it."""

    # ---------------------------------------------------------------------- of points
    WHY = "为什么|为啥|凭啥|凭什么|咋(?:个|就)?扣|怎么扣|因为[啥什]|扣在?(?:哪|什么|啥)|扣了哪|哪里扣|哪儿扣|扣了?什么|明细|扣分(?:情况|项|原因)"
    IN_SHORT = "简单(?:说|讲|点)|一句话|长话短说|大概|主要(?:是|扣|因为)|说重点|别太长"
    PICTURE = "图"
    STARS = "星"
    LAST_ONES = "垫底|倒数|最[差低]|最后(?![得的分一结]|得分)|靠后|排在?后|末[位尾]|后[几三五]"
    WHICH_BRANCHES = (
        "[几哪]几?家|(?:几|多少|哪[些几]?)个?支部|支部[^，。]{0,2}(?:几|多少|哪些)|全院|各支部|所有支部"
    )
    IF_NOT_HELD = "不开|没开|不搞|不上|少开|缺"

    # ---------------------------------------------------------------------- of meetings, and who came
    MEETINGS = "[会课学到来签开缺假勤登漏差齐完迟]|参加|党日|活动|组织生活|情况|进度|动静|落后|人数"
    """A list of meetings, or of who came, can be the answer at all."""
    HOW_MANY_HAVE = (
        "[开上搞学办]完?[了过](?:几|多少)(?:家|个支部)|(?:几|多少)(?:家|个支部)[^，。]{0,2}[开上搞学办]"
    )
    HOLDING = "开"
    TO_MEET = "开会"
    SIGNING = "签"
    LAST_TIME = "上次|上回|(?:学|讲)(?:的|了)"
    RATE = "率"
    LOGGED = "登记|[登录报][上了过好]|登没登"
    MUST_I = "(?<!没)有我|[都也](?:得|要|必须|需要)(?:去|来|到|参加)|我(?:也|还)?(?:要不要|用不用|需不需要|[要用得]|需要)(?:去|来|到|参加)"
    CONTENT = "内容|材料|资料|学(?:的是?|了)?(?:啥|什么)|题目"
    NOTES = "心得|笔记|体会|作业|[要用得][写交]"
    AT_HOME = "在家|手机|线上|网上|视频|自己[看学]|算不算"
    TALKS = "^(?!.*(?:学时|[考出]勤|请假|补学)).*(?:谈心|谈话)"
    LATENESS = "迟到|晚到|来晚"
    ALL_OTHERS = "其[他余它]|剩|除|别的|齐|全|大家|都在$"
    BUT_FOR_LEAVE = "除[了去]?请了?假的|请了?假的(?:除外|不算)|按签到"
    """除了请假的都到了: whoever has leave keeps it."""
    PAPERS = "心得|述职|总结|笔记|材料|申请书|思想汇报|作业|[交写填](?:了|过|齐|完)*(?:没|吗|的|[？。]|$)|(?:没|未)[交写填]"
    """谁还没交心得体会: what members hand in, no meeting."""

    # ---------------------------------------------------------------------- of leave and study
    UNDECIDED = "(?:没有?|未|待|等(?:着|我|您|待)*)(?:我|您)?(?:批|审批|处理|同意|点头)(?!准的假)|批没批"
    ALL_OF_THEM = "都|全部|统统|一[起并]撤|[两俩三几][张条个]"
    WHY_AWAY = "因为[啥什]|为[啥什何]|理由|原因|事由|[啥么]事"
    WEEKDAY = "周"
    LEAVE_TAKEN_BACK = (
        "(?:撤[回销掉]?|取消)[^，。]{0,12}假(?:$|[，。吧])|假(?:条|给我|帮我|就)*(?:撤|取消|不用?请)|销假"
    )
    ENOUGH_HOURS = "学[习时]?[^，。]{0,4}(?:还)?(?:差|够|达标|欠)|(?:差|够|欠)[^，。]{0,4}学[习时]"

    # ---------------------------------------------------------------------- of problems
    PROOF = "材料|照片|佐证"
    HISTORY = "谁[提查发验来负]|[由归]谁|怎么[写说改]的|[写说]的(?:什么|啥)|理由|延过?期|异议|具体"
    """谁提的, 延过期没有: no line of a list tells that."""
    THIS_INSPECTION = "(?:这|本)一?[次轮回](?:的|季度)?检查"
    SPOT_CHECK = "抽[查到中的]"
    OVERDUE = "[逾超过]了?期|超时"
    EXTENSION = "延"
    AT_ONCE = "立行立改|(?:立即|马上|当场)整改"
    CODED_NUMBER = "-"
    """2026-Q3-07, as the office's old lists have it."""

    # ---------------------------------------------------------------------- who, and for whom
    SPEAKER = "我(?!们)|本人"
    EVERYBODY = "全体|全员|所有党员|都参加|都去了|全部参加|都(?:承诺|践诺|评诺|完成)"
    WHOLE_BRANCH = "(?:我们|本|全)支部"
    OURS = "我们|咱|本支部"
    OUR_GROUP = "(?:我们?|咱们?|本)党?小?组(?![织长会])|(?<![一二三四五各])组里"
    JOINING = "入党|党龄|转正|预备期"
    GROUP_LEADER = "组长"
    WHO = "谁|哪[个位]"

    # ---------------------------------------------------------------------- of activities
    VOLUNTEERING = "志愿服务"
    FOR_THE_PUBLIC = "法律咨询|法律服务|普法|咨询|服务群众|便民|义诊|调解|宣讲|答疑|帮扶"
    AGREEMENT = "签.{0,12}协议|协议.{0,6}签|签约"
    ONLINE = "网络|线上|在线|网上|视频"

    # ---------------------------------------------------------------------- to the bot, and about it
    ANNOUNCES = "^[^催]*通知[^催]*$"
    TELL_HIM = "(?:跟|和|给|向|帮我?)[^，。]{1,8}(?:说|讲|带个?话)|转告|告诉|(?:说|讲)一[声下]"
    NOTICE_READ = "^[ 。.，,~～]*已知晓[ 。.，,~～]*$"
    NONE_OF_THESE = "^[ 。.，,~～]*都不是[ 。.，,~～]*$"
    IS_IT_HUMAN = "真人|机器"
    DOES_WITHOUT = "不想?用"
    TELEPHONE = "手机|电话"
    HOW_MUCH = "多少"

    def is_in(self, text: str) -> bool:
        return _PATTERNS[self].search(text) is not None


_PATTERNS = {cue: phrase(cue.value) for cue in Cue}
