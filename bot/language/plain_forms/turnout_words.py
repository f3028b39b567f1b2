"""Words of a report that hold alike of people who are named and of those who are counted."""

BEGINS, ENDS = "(?<![^，。；： ])", "(?![^，。； ])"
"""Of a clause."""
ERRAND = (
    "(?:当事人|律师|被执行人|笔录|调解|听证|庭审记录|汇报案[件子]|审委会|法官会议|提讯|看守所|巡[察视]|跟班|外出学习|党校学习|[中高]院"
    "|[去在到](?:学校|社区|企业|乡镇|村里?)(?:普法|讲课|走访|宣讲)|[去在到](?:市里|省里|政法委|检察院|法庭|现场勘)|接待|窗口|庭前会议)"
)
"""The court's work, in words that have other meanings or that `away` does not know."""
AFAR = "(?:线上|在线|网上|视频|远程|连线|腾讯会议|钉钉)"
FROM_AFAR = f"(?:通过|用|以)?(?:手机|电话)?{AFAR}{{1,3}}(?:会议|方式)?(?:参[加会]|出席|接入|听课?|(?<=连线)|(?<=线上))[的了]?"
