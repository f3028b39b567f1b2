"""The wizard's questions at the terminal: an answer that cannot be right gets a sentence and is asked again."""

import re
import sys
from collections.abc import Callable, Mapping
from getpass import getpass
from typing import Any

from bot.commands.common import fail
from bot.config import Settings, value_of
from bot.ground.exchange import Json
from bot.platforms.setup import Guide, SetupQuestion, Wrong

Refused = Callable[[Json, str], Wrong | None]
"""Whether the platform of that name refuses its section of the document."""


def ask_all(guides: Mapping[str, Guide], before: Json, refused: Refused) -> Json:
    """Everything that cannot be guessed and was not said `before`, as the document that goes into the file."""
    chosen = _choose(guides)
    document: Json = {}
    if not before.get("organ"):
        document["organ"] = {"name": _ask("organ", "name", "单位名称", "如 示例中级人民法院机关党委")}
    if chosen and not before.get("server", {}).get("public_url"):
        document["server"] = {"public_url": _public_url(any(guides[name].calls_us for name in chosen))}
    for name in chosen:
        section = guides[name].section
        questions = {question.key: question for question in guides[name].questions}
        answers = {key: _answer(section, question) for key, question in questions.items()}
        document[section] = document.get(section, {}) | answers
        while wrong := refused(document, name):
            print(wrong.sentence)
            document[section][wrong.key] = _answer(section, questions[wrong.key])
    return document


def _choose(guides: Mapping[str, Guide]) -> list[str]:
    names, none = list(guides), len(guides) + 1
    print("要接通哪个平台？")
    for number, name in enumerate(names, 1):
        print(f"  {number}  {guides[name].title}")
    print(f"  {none}  先不接通，只用沙盒")
    while True:
        numbers = [int(part) for part in re.findall(r"\d+", _typed("请输入编号，接通几个就写几个："))]
        if numbers and set(numbers) <= set(range(1, none + 1)):
            return [names[number - 1] for number in dict.fromkeys(numbers) if number != none]
        print(f"请输入 1 至 {none} 的编号。")


def _public_url(needed: bool) -> str:
    """Where no platform has to find us, only the pages need an address."""
    where = "平台和手机从这里找到助手，如 https://bot.example.gov.cn" + (
        "" if needed else "。没有就直接按回车，只是不能登录网页"
    )
    while True:
        url: str = _ask("server", "public_url", "对外地址", where)
        if url or not needed:
            return url
        print("平台要从这个地址把消息送进来。还没有时，请网管分配一个域名并转到本机。")


def _answer(section: str, question: SetupQuestion) -> Any:
    def check(text: str) -> None:
        if not re.fullmatch(question.pattern, text):
            raise ValueError(question.wrong.rstrip("。"))

    secret = question.key in Settings.sections()[section].secrets()
    return _ask(section, question.key, question.name, question.where, check, secret)


def _ask(
    section: str,
    key: str,
    name: str,
    where: str,
    check: Callable[[str], None] = lambda text: None,
    secret: bool = False,
) -> Any:
    print(f"\n{name}：{where}")
    while True:
        text = _typed("请粘贴（不显示）：" if secret else "请输入：", secret)
        try:
            check(text)
            return value_of(section, key, text)
        except ValueError as cure:
            print(f"{cure}。")


def _typed(prompt: str, secret: bool = False) -> str:
    """One line, from a terminal or a pipe."""
    try:
        return (getpass(prompt) if secret and sys.stdin.isatty() else input(prompt)).strip()
    except EOFError:
        fail("\n没有读到回答，什么也没有写入。不在终端里时，请把回答写成文件，用 --answers 文件。")


def yes(question: str) -> bool:
    return _typed(f"{question}（是/否）：").lower() in ("是", "y", "yes")
