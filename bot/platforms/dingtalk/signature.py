"""The signature of a robot's posts [dingtalk 4]. It does not cover the body, so the body is never taken on trust."""

import base64
import hmac
import re
from collections.abc import Callable, Mapping

OLDEST_MS = 3_600_000
TAPPED_AT, TAP_SIGNED = "x-ddpaas-signature-timestamp", "x-ddpaas-signature"


def sign(timestamp: str, secret: str) -> str:
    return sign_tap(f"{timestamp}\n{secret}", secret)


def sign_tap(timestamp: str, secret: str) -> str:
    return base64.b64encode(hmac.digest(secret.encode(), timestamp.encode(), "sha256")).decode()


def tap_secret(client_secret: str) -> str:
    """What the platform is told to sign taps with: the same in every process, and nothing more to keep."""
    return hmac.digest(client_secret.encode(), b"card callback", "sha256").hex()[:32]


def refusal(headers: Mapping[str, str], secret: str, now_ms: int) -> str:
    """Why a post is not the platform's: missing, timestamp or sign; empty where it is."""
    return _refusal(headers.get("timestamp", ""), headers.get("sign", ""), sign, secret, now_ms)


def tap_refusal(headers: Mapping[str, str], secret: str, now_ms: int) -> str:
    """The same of a tap on a card."""
    return _refusal(headers.get(TAPPED_AT, ""), headers.get(TAP_SIGNED, ""), sign_tap, secret, now_ms)


def _refusal(timestamp: str, given: str, signed: Callable[[str, str], str], secret: str, now_ms: int) -> str:
    if not timestamp or not given:
        return "missing"
    if not re.fullmatch(r"[0-9]{1,16}", timestamp) or abs(int(timestamp) - now_ms) > OLDEST_MS:
        return "timestamp"
    expected = signed(timestamp, secret)
    return "" if hmac.compare_digest(expected.encode(), given.encode("utf-8", "surrogatepass")) else "sign"
