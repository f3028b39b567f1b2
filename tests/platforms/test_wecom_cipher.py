"""The cipher that is set up once gives what a new one gives, whatever went through it before."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.platforms.wecom.cipher import Cipher, RunningCipher

KEY = bytes(range(32))
LETTERS = st.lists(st.binary(min_size=16, max_size=16), min_size=1, max_size=4).map(b"".join)


@given(st.lists(LETTERS, min_size=2, max_size=5))
def test_no_letter_depends_on_the_one_before(letters: list[bytes]) -> None:
    running = RunningCipher(KEY)

    for letter in letters:
        assert running.encrypt(letter) == Cipher(KEY).encrypt(letter)
        assert running.decrypt(letter) == Cipher(KEY).decrypt(letter)


def test_a_torn_letter_spoils_no_other() -> None:
    running = RunningCipher(KEY)

    with pytest.raises(ValueError, match="whole"):
        running.decrypt(bytes(17))

    assert running.decrypt(bytes(32)) == Cipher(KEY).decrypt(bytes(32))
