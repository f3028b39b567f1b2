"""The kinds of talk that are answered with one sentence, whoever says them and whenever [talk 17]."""

from collections.abc import Mapping

from bot import wording
from bot.conversation.just_confirmed import IS_OUT
from bot.language.choice.still_to_do import GIVEN_UP, NO_LEAVE_NEEDED, NOT_YET
from bot.language.context.following import OF_WHAT
from bot.language.exactly.not_to_tell import NOT_TOLD
from bot.language.exactly.which_branches import NOT_COUNTED
from bot.language.exactly.word_of_mouth import BY_WORD_OF_MOUTH, PRAISE
from bot.language.pasted.reading import SIGNED_UP
from bot.language.pruning.standing import MENTIONED, NOT_HIS_STUDY

SENTENCES: Mapping[str, str] = {
    NOT_HIS_STUDY: "没有登记。自学只记本人说的，请这位同志自己跟我说一声。",
    SIGNED_UP: "收到，名单上没有人请假。报名不用登记，到时候各自说“签到”，或者开完由您一句话登记。",
    NOT_TOLD: "好的，不转告，这句话也没有登记。",
    BY_WORD_OF_MOUTH: "好的，不记问题，也不通知支部。",
    PRAISE: "亮点我这里不记，也没有记成问题。要告诉支部，请说“转告某某：……”。",
    GIVEN_UP: wording.LEFT_AS_IT_WAS,
    MENTIONED: "知道了，这句没有登记。要登记的话，请单独说一句，如“补学完了”“周五学习请假”。",
    NOT_YET: wording.NOT_DONE_YET,
    NO_LEAVE_NEEDED: "好的。不耽误参加就不用在这里请假，这次没有登记。",
    "chair to come": "主持人不用先报，也没有通知他本人。开完登记时说一句“某某主持”就行。",
    "will come": "好的。您没有请假，到了说“签到”就行。",
    "will come then": "那一次您没有请假，照常参加就行。",
    "no leave yet": "好的，没有给您请假。定下来再说一声就行，事后也能补。",
    "a meeting to log": "好的。请说哪天、什么会、谁没到，如“上周三开了支委会，都到了”。",
    "whose make-up": "没有登记。是哪位同志补的，请说全名，如“张明上周五的学习补完了”。",
    "back from leave": "好的。假到期就自动结束，不用销假；提前回来的，请说“撤回请假”。落下的学习可以问“我要补哪些”。",
    "whose check-in": "没有签到。是哪位同志到了，请说全名，如“给张明签到”。",
    "whose leave": "没有登记。是哪位同志请假，请说全名，如“张明明天的学习请假，要开庭”。",
    "service ahead": "还没有做的，现在不登记，也不用预告。做完说一声就行，如“今天去社区做志愿服务，两个小时”。",
    "who logs a talk": "一般由找人谈的一方登记，一次谈话登记一次就行，如“我和张明谈了话”。只记对象和时间，不记内容。",
    NOT_COUNTED: "这个我没有按支部统计。能按支部查的有：开会和学习、党费、学时、整改、各项得分。",
    "who stands in": "批假不用转交：本支部同志的假，书记和副书记本来都能批，说“批准某某请假”就行。您自己不在的日子，请另外请假。",
    "closed by mistake": "没有改动：只有24小时内您最后办的一件事能撤销。问题其实还在的，可以说“1号回头看又反弹了”（换成那一条的编号），确认后支部重新整改。",
    IS_OUT: "已经发出的撤不回，也改不了。要更正或补充，请把新的话再发一次，如“通知大家：更正，改为下周一交”。",
    "restore": "撤销了的不能直接恢复，请把那件事再说一遍，我重新登记。",
    "more why of leave": "事由请带上名字问，如“某某为什么请假”。只登记公务、病假、家事、其他四类。",
    "more rest": "刚才问的，登记的就是这些。",
    "more detail": "刚才问的，登记的就是这些，没有更详细的了。",
    "more what": OF_WHAT,
    "more why": "原因我这里没有登记。想知道哪里扣了分，可以问“为什么扣分”。",
    "more picture": "这件事没有图。得分有图，可以说“我们几分，发张图”。",
}
