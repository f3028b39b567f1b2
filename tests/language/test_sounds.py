"""The syllables that we read from pypinyin's file are those that pypinyin itself tells."""

from pypinyin import Style, pinyin

from bot.language.text.sounds import FIRST, LAST, sound


def test_every_character_sounds_as_pypinyin_says() -> None:
    characters = [chr(code) for code in range(FIRST, LAST + 1)]
    theirs = {char: pinyin(char, style=Style.NORMAL)[0][0] for char in characters}
    assert {char: sound(f"张{char}")[1] for char in characters} == theirs


def test_what_is_no_chinese_character_sounds_like_itself() -> None:
    assert sound("阿·A") == ("a", "·", "A")
