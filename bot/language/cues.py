"""Shades of what is meant, too slight to be slots: why, in short, as a picture, of the whole branch [decision 31].

A handler asks them which of its answers fits; the scene asks them whether a message is of something that only the store knows.
"""

from enum import Enum, unique

from bot.language.phrase import phrase


@unique
class Cue(Enum):
    """Each with the words that show it."""

    # ---------------------------------------------------------------------- of points
    WHY = "为什么|为啥|凭啥|凭什么|咋(?:个|就)?扣|怎么扣|因为[啥什]|扣在?(?:哪|什么|啥)|扣了哪|哪里扣|哪儿扣|扣了?什么|明细|扣分(?:情况|项|原因)"
    CHANGE = "突然|比[上之以原昨前]|[掉降跌少低]了|变[了少低动化]|还是[0-9]"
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
    STILL_TO_COME = "还有|还剩|剩下|接下来|后面"
    MUST_I = "(?<!没)有我|[都也](?:得|要|必须|需要)(?:去|来|到|参加)|我(?:也|还)?(?:要不要|用不用|需不需要|[要用得]|需要)(?:去|来|到|参加)"
    CONTENT = "内容|材料|资料|学(?:的是?|了)?(?:啥|什么)|题目"
    NOTES = "心得|笔记|体会|作业|[要用得][写交]"
    AT_HOME = "在家|手机|线上|网上|视频|自己[看学]|算不算"
    TALKS = "^(?!.*(?:学时|[考出]勤|请假|补学)).*(?:谈心|谈话|谈[了过]几)"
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
    LEAVE_TAKEN_BACK = "(?:撤[回销掉]?|取消)[^，。]{0,12}假(?:$|[，。吧])|假(?:条|给我|帮我|就|也|先)*(?:撤|取消|不用?请)|销假"
    ENOUGH_HOURS = "学[习时]?[^，。]{0,4}(?:还)?(?:差|够|达标|欠)|(?:差|够|欠)[^，。]{0,4}学[习时]"

    # ---------------------------------------------------------------------- of problems
    PROOF = "材料|照片|佐证"
    HISTORY = "谁[提查发验来负]|[由归]谁|怎么[写说改]的|[写说]的(?:什么|啥)|理由|延过?期|异议|具体"
    """谁提的, 延过期没有: no line of a list tells that."""
    THIS_INSPECTION = "(?:这|本)一?[次轮回](?:的|季度)?检查"
    SPOT_CHECK = "抽[查到中的]"
    OVERDUE = "[逾超过]了?期|超时"
    EXTENSION = "延"
    BY_A_DAY = "[日号底一二三四五][之以]?前|[天周]内"
    AT_ONCE = "立行立改|(?:立即|马上|当场)整改"
    CODED_NUMBER = "-"
    """2026-Q3-07, as the office's old lists have it."""

    # ---------------------------------------------------------------------- who, and for whom
    SPEAKER = "我(?!们)|本人"
    TOGETHER = "(?:^|[，。 ]|[日天午号末一二三四五六])[和跟同与带][^，。]{2,12}(?:一[起块道同]|去|到|做|参加)"
    """上周日和祁佳一起去的: he went himself."""
    EVERYBODY = "全体|全员|所有党员|都参加|都去了|全部参加|都(?:承诺|践诺|评诺|完成)"
    WHOLE_BRANCH = "(?:我们|本|全)支部"
    OURS = "我们|咱|本支部"
    OUR_GROUP = "(?:我们?|咱们?|本)党?小?组(?![织长会])|(?<![一二三四五各])组里"
    JOINING = "入党|党龄|转正|预备期"
    YEARS_IN_THE_PARTY = "党龄"
    GROUP_LEADER = "组长"
    WHO = "谁|哪[个位]"

    # ---------------------------------------------------------------------- of activities
    VOLUNTEERING = "志愿服务"
    OF_SERVICES = "^(?!.*(?:会|学习|党[日课])).*(?:志愿|共建)"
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
    AGAIN_AND_AGAIN = "每[天个周月次回逢]|以后|天天"
    DROPS = "取消|撤|删|去掉|关|不[用要必]|别|算了|作废"
    HOW_MUCH = "多少"
    LOG_IN = r"^\s*(?:我要)?(?:登录(?:网页|电脑版)?|网页登录|打开网页)[。\s]*$"

    # ---------------------------------------------------------------------- of whether one comes, for the scene
    LEAVE = "(?<!放)假(?![期日如设])"
    ASKS_FOR = "请"
    STUDY = "补学|补课|学习"
    IS_THERE_NOW = "我(?:人|现在|这会儿)*(?:已经|现在)(?:到|在|坐)[^，。]{0,8}(?:了|会场|会议室)"
    ON_DUTY = "开庭|[有个]庭|提审|出差|值班"
    CANNOT_COME = "赶不[回到过及]|[来去]不了|回不[来去]|参加不了|去医院|看病"
    MOVES = "挪|推迟|推后|改[到成期]|延到|提前"
    LOOKS_UP = "我的|查|看|多少|哪"
    ONLY_TELL_HIM = (
        "^(?:[^，。]{2,12}，)?[^，。]{0,12}(?:[说讲]一?[声下]|转告|告诉|带个话)[^，。]{0,6}[。！]?$"
    )
    GRANTED_ALONE = "^[。！ ]*(?:同意|批准|准了|批了)[。！ ]*$"

    # ---------------------------------------------------------------------- of what was recorded or shown before
    PUTS_RIGHT = "不对|不是|错|改[成为到]|应该?是|其实|[，。 ]是|^是"
    SAID_WRONGLY = "[说弄搞记写请报]错|^错了|^不对"
    ONLY_SO_LONG = "就[行够好中成]|只[请要]|改成"
    INSTEAD = "改[成为]|更正|应该?是|不是"
    TAKES_BACK = "撤"
    WHAT_HE_ASKED = "(?:问|查|要看?)的(?:不)?是|我是(?:想|在)?[问查]"
    """我问的是党小组会: an answer is put right, and no record."""
    ANOTHER_KIND_OF_RECORD = "不是(?:补学|请假|学习)|志愿服务|共建|微党课|谈心|党费"
    WHAT_WAS_STUDIED = "^(?:我们?)?(?:学|看|读|听|讲)(?:的|了)|内容|主题|题目|《|(?:法典?|党史|精神|讲话|条例|准则|章程|规定|报告|思想|理论)[。！]?$"
    TOPIC_OF_NO_MEETING = "(?:补学|自学|志愿服务)的?(?:内容|主题)"
    THE_ONE_BEFORE = "上一?[次回]"
    ALSO = "也|还有"
    ALSO_STUDIED = "也学"
    HELD_WITH_IT = "人(?:[员数]|[也都还]|是)*(?:一样|相同)|同一[批拨]人|(?:一块儿?|一起|合并|连着)[开搞办上]的|人员?同$|[与跟和].{2,4}合并"
    DECIDED_THERE = "决议|会上|会议|议定"
    SPARES = "不用|不必|不要|别[催发提]|去掉|除了|除外|已经?[登开交补签]"
    THOSE_PEOPLE = "[那这][两俩三仨四几]个?|[他她]们"
    OF_THEM = "他们|^扣分明细$"
    BRANCHES_THAT = "的支部"
    WHOLE_COURT = "全院"
    THAT_DAY_ALONE = "[那这一]天|[只就]撤"
    FROM_THEN_ON = "(?<!一)起|开始|[以往之]后"
    TO_LOG = "补登|登记"
    NOTHING_BUT_A_VERDICT = "^不?(?:批准|批|准)了?[。！]?$"
    SOME_DAYS = "[\\d号日一二三四五][到至和、][^，。]{1,7}的假"
    OR_ABSENT = "还是[缺旷]|缺[席勤]还是"
    STAR_RATING = "[一二三四五几]颗?星|评星|星级"
    WHAT_IS_OWED = "没开|缺|没交齐|完成情况"
    A_FORM_BY_NAME = "的[^，。 个张成]{2,4}[表单册]"
    """检查的分工表: one that does not exist, and not what was shown."""

    # ---------------------------------------------------------------------- of a problem that lies before somebody
    LABEL_OF_A_PROBLEM = r"^\d{1,4}号 "
    """As it stands on a button: 2号 主题党日没签到表."""
    THAT_ONE = "^(?:就|是|对|嗯|说的|[，。 ])*[^，。]{1,10}[那这][条个件](?:事|问题)?(?:啊|呀|吧|[。！ ])*$"
    WHO_VERIFIES = "(?s)验收.*谁|谁.*验收"
    OBJECTION = "异议"
    UPHELD = "异议成立[，。]"
    HANDED_IN = "[报交]的整改"
    WAS_EXTENDED = "延过期"
    TERM = "期限|延期|放宽|宽限|延到|延至"
    OF_AN_OBJECTION = "异议|成立"
    OF_MORE_TIME = "延期|宽限|延到|缓到|期限(?!不变|照旧|还是|仍)"
    OF_VERIFYING = "验收|销号|退回|打回|重[交报]|再(?:交|报)"
    PLEADS_FOR_TIME = "能?(?:晚|缓|宽|拖)(?:点|些|几天|两天|一?下|一缓)|来不及|宽限"
    DISPUTES = "[那这][个条件项]?(?:问题)?(?:不对|不是|查错|搞错|弄错|冤枉)|不属实|与事实不符|查错了|搞错了"

    def is_in(self, text: str) -> bool:
        return _PATTERNS[self].search(text) is not None


_PATTERNS = {cue: phrase(cue.value) for cue in Cue}
