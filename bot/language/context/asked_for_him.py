"""李婧让我问问明天的假批了没有: a question that is passed on is of who has it, and not of the speaker [decision 203]."""

import re

from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_BE_FOR_HIM = phrase("[让叫托]我帮?[他她忙]?问|问我[他她]|[帮替].{2,4}问")
_ASK = f"问(?:问|(?:一|{NUMBER})?[下声])?你?[，： ]?"
_FOR_HIM = phrase(
    f"(?:(?P<who>{NAME})(?:同志|[姐哥])?(?:[^，。？我{NAME[1:-1]}]{{2,12}}，[他她])?(?:[让叫托]我(?:帮[他她忙]?)?{_ASK}|问我(?=[他她]))"
    f"|我?[帮替](?P<for>{NAME})(?:同志)?{_ASK})[他她]?(?P<question>[^我{NAME[1:-1]}]{{4,40}})"
)
_OF_HIS_OWN = phrase("假|补|学时|自学|签[到上]|记上|缺|出勤|志愿")


def as_his_question(said: Said) -> str:
    """With his name at its head; empty where it is of nothing that is his."""
    found = _FOR_HIM.fullmatch(said.text)
    whose = said.part(found["who"] or found["for"]).known() if found else []
    question = said.marks.plain(found["question"]) if found else ""
    if not whose or not _OF_HIS_OWN.search(question) or re.search("大家|支部|[谁组]", question):
        return ""
    return whose[0].name + question
