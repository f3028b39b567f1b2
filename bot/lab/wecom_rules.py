"""What the platform refuses, and what it cuts off [wecom 8, 9, 15]."""

from collections.abc import Sequence

from bot.ground.exchange import Json

TEXT_LIMIT = 2048
INTERACTIVE = frozenset({"button_interaction", "vote_interaction", "multiple_interaction"})


class ApiError(Exception):
    """An error code, answered as JSON."""

    def __init__(self, code: int, words: str) -> None:
        super().__init__(words)
        self.code, self.words = code, words


def check_card(card: Json) -> None:
    """The faults the platform refuses a card for (42027–42051)."""
    kind = card.get("card_type")
    if kind not in INTERACTIVE | {"text_notice", "news_notice"}:
        raise ApiError(42031, "invalid card_type")
    _refuse(kind in INTERACTIVE and not card.get("task_id"), 42014, "task_id required")
    if not card.get("main_title", {}).get("title") and not card.get("sub_title_text"):
        raise ApiError(42033, "title required")
    facts: Sequence[Json] = card.get("horizontal_content_list", ())
    _refuse(len(facts) > 6, 42035, "too many horizontal_content")
    _refuse(any(not fact.get("keyname") for fact in facts), 42027, "keyname required")
    _refuse(
        kind in ("text_notice", "news_notice") and not card.get("card_action"), 42045, "card_action required"
    )
    if kind == "button_interaction":
        buttons = card.get("button_list") or []
        _refuse(not 1 <= len(buttons) <= 6, 42038, "1 to 6 buttons")
        _refuse(any(not b.get("text") for b in buttons), 42038, "button text")
        _refuse(
            any(not 0 < len(str(b.get("key", "")).encode()) <= 1024 for b in buttons), 42039, "button key"
        )
    elif kind in INTERACTIVE:
        _refuse(not card.get("submit_button", {}).get("key"), 42046, "submit_button required")
        lists = [card["checkbox"]] if "checkbox" in card else list(card.get("select_list", ()))
        _refuse(not lists or len(lists) > 3, 42047, "1 to 3 lists")
        _refuse(any(not one.get("question_key") for one in lists), 42043, "question_key required")
        _refuse(
            any(
                not 1 <= len(one.get("option_list", ())) <= (20 if "checkbox" in card else 10)
                for one in lists
            ),
            42037,
            "options",
        )


def _refuse(wrong: bool, code: int, words: str) -> None:
    if wrong:
        raise ApiError(code, words)


def cut(text: str) -> str:
    """What a member sees of a text: the first 2,048 bytes."""
    return text.encode()[:TEXT_LIMIT].decode(errors="ignore")
