"""都是, 给他, 那天风是真大: what names nothing is no topic of a study or a service; and 巡逻 is one [decision 235]."""

import re

from bot.language.marking.marks import ANY_MARK
from bot.language.marking.said import Said
from bot.language.phrase import phrase

A_WORD, A_PLACE = 2, 6
_SMALL_WORDS = phrase(
    "(?<!求)是|[的了着过在有就都也还又再不没去来回给把被跟和一起每次点刚后可以忘记报补埋倒上下个半]|志愿|义务"
)
_IS_A_SENTENCE = phrase("(?<!自)[我你他她俺咱]|^[是被]|(?<!求)是(?:$|[真很])|太多|非要|叫去")
_HAS_A_LABEL = phrase("主题|内容|题目|项目|《")
_IS_TALK = phrase(
    "^没(?!收)|没(?:[去来定]|参加)|不是|^[能算是]的话|^号|^第次|^志愿$|[顶替][他她]|都要|[上下]周|不知道|加.?分|算不算|^.{2,3}说$|^回来|自学"
)
_HALF_A_VERB = phrase("(?<=[区院村校口站])[去干搞做]$")
_REST_OF_ITS_KIND = phrase("^愿服务")
_SAID_TO_US = phrase(
    "^(?:另外|还有|顺便)|(?:(?:[那就请先你您]|麻烦|[能算是]的话)*[帮给替]我?|[你您])?(?:登记?|记)(?:一?下|上|一笔)$"
)
_IS_CALLED_SO = "[《“]{0}|(?:主题|题目|内容)[是为：改成]+{0}"
_IS_DONE = (
    "巡逻|讲解|引导|劝导|疏导|导诉|扫雪|铲雪|除雪|清扫|打扫|清理|保洁|捡垃圾|垃圾分类|分拣|搬运?|发放?(?=.{0,3}(?:传单|资料|宣传册))|宣传|宣讲|普法|咨询|调解"
    "|慰问|看望|陪护?(?=.{0,2}老人)|辅导|支教|献血|植树|种树|值守|执勤|站岗|维持秩序|送餐|包饺子|写春联|理发|义诊|义卖|走访|整理|帮扶|接待|填表"
)
_OF_ITS_PHRASE = "(?:(?![我你他她们了着过是在到去来给跟和与同做当干搞就都也还又再个算记帮替共])[一-鿿])"
_PARTS_IT = phrase(f"{ANY_MARK.pattern}|志愿(?:者|服务|活动)?|义务|参加|帮忙|小时|半天")
_IS_A_PLACE = phrase("[区院村校站场馆厅口心园]$")
_WHAT_WAS_DONE = phrase(f"{_OF_ITS_PHRASE}{{0,6}}?(?P<deed>{_IS_DONE}){_OF_ITS_PHRASE}{{0,6}}")
_OF_ANOTHER_TIME = phrase("[没不别]|本来|原[本要定]|下次|打算")


def what_it_names(said: Said, topic: str) -> str:
    """No words are better than wrong ones. What he has called its topic stays."""
    if re.search(_IS_CALLED_SO.format(re.escape(topic[:A_WORD])), said.words):
        return topic
    return "、".join(_with_its_number(said, one) for one in topic.split("、") if _names_something(said, one))


def _with_its_number(said: Said, title: str) -> str:
    """解释二 is another text than 解释."""
    found = re.search(f"{re.escape(title)}[一二三四五](?=[和跟、，。 ]|$)", said.words)
    return found[0] if found else title


def _names_something(said: Said, words: str) -> bool:
    is_a_title = f"《{words}" in said.words or "《" in words
    return is_a_title or (len(_SMALL_WORDS.sub("", words)) >= A_WORD and not _IS_A_SENTENCE.search(words))


def what_it_was_for(said: Said, topic: str) -> str:
    """Of a service: empty where it is a stray clause, which would stand in the branch's books."""
    if _HAS_A_LABEL.search(said.words):
        return topic
    topic = _SAID_TO_US.sub("", _REST_OF_ITS_KIND.sub("", topic))
    return "" if _IS_TALK.search(topic) else _HALF_A_VERB.sub("", topic)


def with_what_was_done(said: Said, topic: str) -> str:
    """Of the one service in a message, where its topic tells at most where it was."""
    if _WHAT_WAS_DONE.search(topic) or re.search(_IS_CALLED_SO.format(""), said.words):
        return topic
    clauses = (one for one in re.split("[，。；？！ ]", said.text) if not _OF_ANOTHER_TIME.search(one))
    told = [found[0] for one in clauses for found in _WHAT_WAS_DONE.finditer(_PARTS_IT.sub("，", one))]
    if len(told) != 1:
        return topic
    done = told[0].strip("的")
    if not _names_something(said, done) or (len(topic) > A_PLACE and topic not in done):
        return topic
    if topic in done:
        return done
    return topic + done if _IS_A_PLACE.search(topic) else f"{topic}、{done}"


_A_COURSE = phrase(
    "参加了?(?:一[个期次])?(?P<title>[^，。；： 在了]{2,26}(?:班|培训|轮训))(?=[，。； 0-9共一]|$)"
)


def its_whole_title(said: Said, topic: str) -> str:
    """部书记培训班, 周在党校参加: a training's title that was cut out at the wrong place."""
    found = _A_COURSE.search(said.words)
    title = found["title"] if found else ""
    is_cut = (
        title.endswith(topic) and len(title) - len(topic) == 1 and not title.startswith(("的", "完", "个"))
    )
    return title if title and (is_cut or "参加" in topic) else topic


_ONLY_POINTS_AT_IT = phrase(
    "(?:[都均]|全部)?(?:已经?)?(?:研究|讨论|审议|完成|进行)[了过完毕]*|(?:沿用|同|按照?|[跟和]|照)[^，。]{0,2}(?:预告|原定|原来|通知)[^，。]{0,8}"
)


def only_points_at_it(topic: str) -> bool:
    """两项议题均已研究, 主题沿用预告的: that is said of a meeting's topic, and is none."""
    return _ONLY_POINTS_AT_IT.fullmatch(topic) is not None
