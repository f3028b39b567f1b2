"""Sending to DingTalk, against a fake that enforces the documented limits."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.chat import Address, Button, Card, Document, Picture, Reply, TemporaryTrouble, Undeliverable
from bot.lab.dingtalk.platform import GROUP
from bot.lab.phones import Bubble
from tests.platforms.dingtalk import Met, heard, met

CARD = Card(
    "confirm-zhangming-1",
    "请确认：支委会",
    buttons=(Button("确认", "confirm:1", says="确认"), Button("取消", "cancel:1", says="取消")),
)
ASKS = Reply("【请确认】支委会：应到5人。\n确认请回复“确认”。", CARD)
LONG = Reply("记录缺请假人员名单，请补齐后提交。\n" * 400)


def card_of(one: Met) -> Bubble:
    (bubble,) = [bubble for bubble in one.fake.phones.of("zhangming") if bubble.kind == "card"]
    return bubble


async def test_a_text_arrives_as_it_was_said() -> None:
    async with met() as one:
        await one.send(Reply("张明同志，15:02签到成功：周五学习。"))
        assert one.shown == ["张明同志，15:02签到成功：周五学习。"]


async def test_a_long_text_comes_in_parts() -> None:
    lines = "\n".join(f"{number}号 记录缺请假人员名单，请补齐后提交。" for number in range(400))
    async with met() as one:
        await one.send(Reply(lines))
        assert len(one.shown) > 1
        assert "".join(one.shown) == lines


async def test_without_a_template_a_button_says_its_sentence() -> None:
    async with met(card_template="") as one:
        await one.send(ASKS)
        card = card_of(one)
        assert card.card is not None
        assert card.card["sub_title_text"] == ASKS.text
        async with heard(one):
            await one.fake.taps(card, card.card["button_list"][0]["key"], {})

        assert [said.text for said in one.listener.heard] == ["确认"]


async def test_a_card_of_the_units_own_changes_when_it_is_tapped() -> None:
    async with met() as one:
        await one.send(ASKS)
        card = card_of(one)
        one.listener.reply = Reply("", done="已确认")
        async with heard(one):
            await one.fake.taps(card, "confirm:1", {})

        (tap,) = [said.tap for said in one.listener.heard]
        assert tap is not None
        assert (tap.key, card.done) == ("confirm:1", "已确认")


async def test_a_card_that_was_delivered_already_is_not_shown_twice() -> None:
    async with met() as one:
        await one.send(ASKS)
        await one.send(ASKS, key="after a restart")
        assert card_of(one).text == "请确认：支委会"


async def test_pictures_and_files_follow_the_text() -> None:
    async with met() as one:
        await one.send(Reply("得分见图。", picture=Picture("得分.png", b"\x89PNG")))
        await one.send(Reply("表格在这里。", document=Document("台账.xlsx", b"PK")), key="file")
        assert one.shown == ["得分见图。", "图片", "表格在这里。", "台账.xlsx"]


async def test_a_group_is_written_to_as_a_group() -> None:
    async with met() as one:
        await one.send(Reply("应到11人，已签到1人。"), Address("dingtalk", "zhangming", GROUP))
        (bubble,) = one.fake.phones.bubbles
        assert (bubble.room, bubble.account) == (GROUP, "")


async def test_who_is_gone_is_never_written_to_again() -> None:
    async with met() as one:
        with pytest.raises(Undeliverable, match="staffId"):
            await one.send(Reply("在吗"), Address("dingtalk", "gone"))


async def test_a_token_that_ended_is_replaced() -> None:
    async with met() as one:
        await one.send(Reply("一"))
        one.fake.expire_tokens()
        await one.send(Reply("二"), key="2")
        assert one.shown == ["一", "二"]


async def test_what_may_have_got_through_is_not_repeated_at_once() -> None:
    async with met() as one:
        one.fake.world.faults.lose_answer = 1
        for _ in range(3):
            with pytest.raises(TemporaryTrouble):
                await one.send(Reply("一"))
        assert one.shown == ["一"]


async def test_of_a_message_in_parts_only_the_rest_is_sent_again() -> None:
    async with met() as one:
        reply = Reply("得分见图。", picture=Picture("得分.png", b"\x89PNG"))
        one.fake.api.full = 1
        with pytest.raises(TemporaryTrouble):
            await one.send(reply)
        await one.send(reply)
        assert one.shown == ["得分见图。", "图片"]


async def test_when_the_months_calls_are_used_up_questions_are_still_answered() -> None:
    """By the address that came with the question; what nobody asked waits for the next month."""
    async with met() as one, heard(one):
        await one.fake.says("zhangming", "我们几分", "")
        one.fake.api.allowance = 0
        await one.send(Reply("61.25分。"))
        with pytest.raises(TemporaryTrouble):
            await one.send(Reply("提醒"), Address("dingtalk", "liqiang"), key="reminder")
        assert one.shown == ["61.25分。"]


@pytest.mark.parametrize(
    ("fault", "pause"), [("untrusted_ip", 30.0), ("over_limit", 1.0), ("busy", 0.0), ("server_error", 0.0)]
)
async def test_trouble_says_how_long_it_lasts(fault: str, pause: float) -> None:
    async with met() as one:
        setattr(one.fake.world.faults, fault, True)
        with pytest.raises(TemporaryTrouble) as refused:
            await one.send(Reply("一"))
        assert refused.value.pause == pause


async def test_a_wrong_secret_is_not_tried_again_and_again() -> None:
    async with met() as one:
        one.fake.api.secret = "another"
        with pytest.raises(TemporaryTrouble):
            await one.send(Reply("一"))
        with pytest.raises(TemporaryTrouble) as refused:
            await one.send(Reply("一"))
        assert (refused.value.code, refused.value.pause) == ("invalidClientIdOrSecret", 60.0)
        assert one.fake.world.faults.counts["oauth2/accessToken"] == 1


async def test_what_was_sent_to_us_is_fetched() -> None:
    async with met() as one:
        code = one.fake.keep("照片", b"\x89PNG a record")
        assert await one.ours.source.media(code) == b"\x89PNG a record"
        with pytest.raises(Undeliverable):
            await one.ours.source.media("unknown")


@pytest.mark.parametrize("left", [0, 1, 2])
async def test_who_asks_for_a_file_when_the_calls_run_out_hears_why_it_does_not_come(left: int) -> None:
    async with met() as one, heard(one):
        await one.fake.says("zhangming", "导出台账", "")
        one.fake.api.allowance = left
        await one.send(Reply("表格在这里。", document=Document("台账.xlsx", b"PK")))
        words, why = one.shown
        assert words == "表格在这里。"
        assert why.startswith("“台账.xlsx”没有发出：本单位这个月的钉钉用量已经用完")


async def test_a_long_answer_needs_none_of_the_months_calls_either() -> None:
    async with met() as one, heard(one):
        await one.fake.says("zhangming", "整改清单", "")
        one.fake.api.allowance = 0
        await one.send(LONG)
        assert "".join(one.shown) == LONG.text


@pytest.mark.parametrize(
    "reply",
    [
        ASKS,
        LONG,
        Reply("见图。", picture=Picture("得分.png", b"PNG")),
        Reply("", document=Document("a.pdf", b"PDF")),
    ],
)
async def test_a_message_is_counted_as_the_platform_counts_it(reply: Reply) -> None:
    async with met() as one:
        before = one.fake.api.allowance
        await one.send(reply)
        assert one.ours.postman.limits.calls(reply) == before - one.fake.api.allowance


@pytest.mark.parametrize("name", ["党课.pptx", "党课.wps", "党课"])
async def test_a_kind_of_file_that_a_robot_may_not_send_comes_packed(name: str) -> None:
    async with met() as one:
        await one.send(Reply("", document=Document(name, b"slides")))
        ((packed, data),) = one.fake.api.media.values()
        assert one.shown == [packed] == [f"{name}.zip"]
        assert ZipFile(BytesIO(data)).read(name) == b"slides"
