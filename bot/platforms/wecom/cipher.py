"""wechatpy's cipher, and no more of wechatpy: run whole, the package loads an HTTP client (270 modules, 10 MB) that nobody here uses."""

import sys
from importlib.util import find_spec, module_from_spec

if "wechatpy" not in sys.modules and (found := find_spec("wechatpy")) is not None:
    sys.modules["wechatpy"] = module_from_spec(
        found
    )  # there, but not run: its own modules are found through it

from wechatpy.crypto.cryptography import WeChatCipher as Cipher

__all__ = ["BLOCK", "Cipher", "RunningCipher"]

BLOCK = 16


class RunningCipher:
    """The same, set up once: to set it up costs ten times what a letter does. For one thread, and whole blocks.

    CBC mixes each block with the sealed one before it, the first with the vector. So one endless run serves all letters,
    if each begins as though the vector had come last.
    """

    def __init__(self, key: bytes) -> None:
        cipher = Cipher(key).cipher
        self._opening, self._sealing = cipher.decryptor(), cipher.encryptor()
        self._vector = self._last = key[:BLOCK]

    def decrypt(self, sealed: bytes) -> bytes:
        plain: bytes = self._opening.update(self._vector + _whole(sealed))
        return plain[BLOCK:]

    def encrypt(self, plain: bytes) -> bytes:
        first = (
            int.from_bytes(_whole(plain)[:BLOCK]) ^ int.from_bytes(self._vector) ^ int.from_bytes(self._last)
        )
        sealed: bytes = self._sealing.update(first.to_bytes(BLOCK) + plain[BLOCK:])
        self._last = sealed[-BLOCK:]
        return sealed


def _whole(blocks: bytes) -> bytes:
    """What is left over of one letter would spoil all that follow."""
    if not blocks or len(blocks) % BLOCK:
        raise ValueError("not whole blocks")
    return blocks
