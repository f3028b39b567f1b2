"""1号的责任人是谁; 7号延期审批意见: the word of a deed in a question, or in a heading as it is typed into a search box."""

from bot.language.phrase import phrase

LONGEST = 16
_A_DEED = (
    "签[到收]|[请销批准]假|参加|审批|批准|补学|自学|谈[心话]|志愿服务|[承践评]诺|兑现|取消|改期|推迟|通知|提醒|催办|免打扰|撤[销回]|措施|责任人"
    "|提交|验收|销号|[退驳]回|延期|异议|作废|完成|通过|[打评]分|申报|收缴"
)
_OF_IT = (
    "进[度展]|时[间限长]|日期|期限|[次天人]数|手续|流程|程序|步骤|[方办]法|方式|条件|标准|要求|规[定则]|依据|权限|范围|对象|原文|模板|格式"
    "|[名清]单|列表|汇总|统计|明细|详情|历史|记录|情况|状态|结[果论]|意见|[理事]由|原因|上限|后果|影响|率|入口|(?:注意)?事项|全文|一览|(?<=验收)材料|姓名|截止日"
)
_A_HEADING = phrase(
    f"(?P<before>.*?)(?:{_A_DEED})+(?:后的(?:..)?|上报|登记|的?佐证|修改|填写|落实|变更|截止|申请|处理|办理|问题|材料|未读)?的?(?:{_OF_IT})"
)
_HAS_A_VERB = phrase(
    "[了已没未不无缺漏少把给帮让请发删撤补加换看读写是说：]|(?<!整)改|取消|同意|批准|提交|登记|^记|小时|上报|通知|提醒|[退驳]回|自学|更正|汇报|完善|规范|建立|研究|措施"
)
_WANTS_TO_KNOW = phrase(
    "(?<![没不])(?<!没有)(?:是谁|[是了有的](?:什么|啥)|哪[天些]|过几[次回]|多少|过.{0,2}[吗没]|(?:了|成功|掉)没有?|(?<!可以)了吗|是哪[条个]|怎么.的|区别|[差缺](?:啥|什么)|谁负责|(?<=[号题的])(?:当前|现在的?)?(?:责任人|(?:整改)?措施))$"
    "|(?:号|问题)的?(?:上次|最[晚迟])?(?:为什么|为啥|什么时候|啥时候|哪里|是?谁.{2}的)|^.{0,4}(?:谁[和跟]谁|谁没)|(..?)没\\1|是不是已|是(?:参加|[去到来])了的吧$|几号前|^怎么|^我?(?:撤[销回]|取消|作废)过的.{0,3}$|几点提醒"
)
_ONLY_SPEAKS_OF_IT = phrase(
    "[，。； ]|看不[出清]|没[写说]|不清楚|[写说][清明]|^不?同意|[是为当做任][0-9]+号|不通过.|退回(?!的?[理原]|[过了]).|问(?!题)|告诉|转告|^提醒|提醒我[看问查]|催(?!办?过)|^怎么还"
)


def only_wants_to_know(words: str) -> bool:
    """Nothing is to be done, whichever deed it names."""
    words = words.rstrip("啊呀呢？?。")
    if len(words) > LONGEST:
        return False
    if (heading := _A_HEADING.fullmatch(words)) and "，" not in words and " " not in words:
        return not _HAS_A_VERB.search(heading["before"]) and not _IS_AN_ORDER.match(
            words, heading.end("before")
        )
    return _WANTS_TO_KNOW.search(words) is not None and not _ONLY_SPEAKS_OF_IT.search(words)


_IS_AN_ORDER = phrase(f"(?:撤[销回]|取消|作废|提交|自学)(?:{_A_DEED})+(?![^的]*的)|自学[^时次记情]|签收问题")
"""撤销签到记录"""
