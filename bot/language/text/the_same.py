"""8号照此办理, 孙涛的同: the ways to say 也一样 of one more problem, request or branch, put as that once for all who read on."""

_OF_ONE = "(?:(?<=[0-9一二三四五六七八九十][号条])|(?<=[的部]))"
_IN_THAT_WAY = (
    "(?:照此|比照|参照|依此|同样|一样|同等)(?:办理|处理|执行|对待)|照此|同理|同前|(?<![会合不相])同"
)

THE_SAME: tuple[tuple[str, str], ...] = (
    (f"{_OF_ONE}[也亦]?(?:{_IN_THAT_WAY})(?=[，。；]|$)", "也一样"),
    ("(?<=[0-9]号)同上(?=[，。；]|$)", "也一样"),
)
