"""那个四楼报告厅吧; 大审判庭因为五楼会议室…: a room by its name, without the words that were said around it."""

from bot.language.phrase import phrase

_A_ROOM = phrase(
    "(?:的?话|那个|还是|就(?![业诊])|[用放换改](?![映革餐造])[到在成]?){0,3}(?P<room>.{2,}?(?:[室厅楼]|法庭|审判庭))(?:[吧啊哈呀]|好了|因为.*|[， ](?:时间|日期|其他|别的)都?不[变动改])*"
)
_HAS_TO_GO = phrase("(?:书记|同志|我|他|她|^)(?:[那当明后]天|下?周.|[上下]午)*[要得]去$")
_THEN_IT_IS_MOVED = phrase(
    "。?$|(?:出差|办案|开[会庭])?[， ](?!.*地[点方])[^，。]*(?:[推延][迟后]|往后|顺延|改)"
)
_A_FLOOR = phrase("[一二三四五六七八九十0-9]{1,2}楼")


def by_its_name(place: str) -> str:
    """As it is, where it is no room."""
    found = _A_ROOM.fullmatch(place)
    return without_its_verb(found["room"]) if found else place


_SAID_BEFORE_IT = phrase(
    "^(?:(?:[请也都再]|一[并起下])*[调改换挪移]整?[为到至成在]|个?(?:屋|地[方儿])子?去|[还仍]用原来的|原?来的|[去搁]|.{2,4}讲(?=.楼))(?=.{3,}[室厅庭]$)"
)


def without_its_verb(place: str) -> str:
    """请一并改到四楼会议室"""
    return _SAID_BEFORE_IT.sub("", place)


_NO_THAT_ONE = phrase(
    "[，。 …](?:[哦噢啊哎呃]呀?[， ]?)?(?:不对|[说打写]错了)[， ]?(?:应该)?[是在]{0,2}(?P<room>[^，。 不]{2,10}?[室厅庭])(?=$|[，。 ])"
)


def as_put_right(place: str, words: str) -> str:
    """在五楼会议室学习，啊不对是四楼会议室"""
    found = _NO_THAT_ONE.search(words.partition(place)[2])
    return found["room"] if found else place


def is_only_why(place: str, words: str) -> bool:
    """推到周四，张书记那天要去中院"""
    before, found, behind = words.rpartition(place) if place else ("", "", "")
    return (
        bool(found)
        and _HAS_TO_GO.search(before) is not None
        and _THEN_IT_IS_MOVED.match(behind) is not None
        and place[-1] not in "室厅"
    )


def on_another_floor(shown: str, now: str) -> str:
    """五楼，不是三楼, of 三楼会议室: it is still the meeting room."""
    floor = _A_FLOOR.match(shown)
    return (
        now + shown[floor.end() :]
        if floor and _A_FLOOR.fullmatch(now) and shown.endswith("楼会议室")
        else now
    )
