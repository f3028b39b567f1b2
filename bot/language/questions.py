"""Questions that are told apart by the scene they are asked in."""

from bot.language.phrase import phrase

_OF_EVERYBODY = phrase(
    "(?:每个?人|各人|大家|所有人|全体|支部|谁)(?!们)[^，。？我]{0,8}(?:出勤|考勤|缺勤|到会|参会)(?!率|人数)(?:的)?(?:情况|次数|统计|表|记录|怎么?样|最[多少低高]|咋样|$)"
    "|(?:谁|哪[个位些])[^，。？]{0,8}(?:请假|缺席|没来)[^，。？]{0,4}(?:最多|次数|几次)|(?:出勤|考勤)[^。？]{0,8}每个?人"
)


def about_everybodys_attendance(text: str) -> bool:
    """每个人的出勤情况, 谁缺勤最多: over a time, not at one meeting."""
    return "我" not in text.replace("我们", "").replace("给我", "") and _OF_EVERYBODY.search(text) is not None
