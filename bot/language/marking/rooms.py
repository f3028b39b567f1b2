"""What a room is called, in marked text."""

from bot.language.marking.marks import EVENT, NAME, NUMBER

ROOM = (
    f"(?:{NUMBER}[楼层]的?)?(?:[东西南北]头?的?)?(?:第?{NUMBER}号?|{EVENT}(?=会议室)|{NAME}的?(?=办公室))?[大小]?(?:党员|党建|视频|多功能)?"
    "(?:会议室|活动室|图书室|阅览室|报告厅|法庭|审判庭|礼堂|教室|接待室|调解室|办公室|多功能厅)"
)
