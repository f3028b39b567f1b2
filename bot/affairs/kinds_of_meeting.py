"""Each kind of meeting in a sentence, for who has never been to one."""

from bot.domain.activity import Event

WHAT_IT_IS = {
    Event.BRANCH_ASSEMBLY: "支部党员大会是全体党员参加的会，听取支委会的报告，讨论决定支部的重要事项。",
    Event.COMMITTEE_MEETING: "支委会是支部书记和委员参加的会，研究支部的日常工作。",
    Event.GROUP_MEETING: "党小组会是本小组党员参加的会，一起学习、交流思想、落实支部的安排。",
    Event.PARTY_LECTURE: "党课是支部给全体党员上的课，由书记或其他同志主讲。",
    Event.THEME_DAY: "主题党日是支部围绕一个主题组织的活动，可以是集中学习、参观或志愿服务。",
    Event.FRIDAY_STUDY: "周五学习是支部每个周五的集中学习，到了说“签到”，缺了要补学。",
    Event.ORG_LIFE_MEETING: "组织生活会是党员查摆问题、开展批评和自我批评的会。会前一般要学习、谈心，想好自己要讲的问题。",
    Event.MEMBER_APPRAISAL: "民主评议是支部对每名党员一年表现的评议：本人自评，党员互评，再由支部评定等次。自己先想好一年的情况和不足。",
}
