"""`fivestar demo` as somebody meets it: a real process, a real browser, the encrypted callback in between."""

import json
import re
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from urllib.error import HTTPError

import pytest
from playwright.sync_api import Page, expect, sync_playwright

from tests.demo import CHROMIUM, QUIET, demo


@pytest.fixture
def sandbox(tmp_path: Path, unused_tcp_port: int) -> Iterator[str]:
    with demo(tmp_path / "demo", unused_tcp_port) as address:
        yield address


def answers(address: str, account: str, text: str, place: str = "wecom/") -> list[str]:
    """What a member's phone shows after one sentence, without a browser."""
    body = json.dumps({"account": account, "text": text, "place": place}).encode()
    urllib.request.urlopen(f"{address}/say", body).close()
    return shown(address, account, place)


def shown(address: str, account: str, place: str) -> list[str]:
    """What was said to a member there, or to the group that it is."""
    with urllib.request.urlopen(f"{address}/state") as state:
        bubbles = json.load(state)["bubbles"]
    there = [b for b in bubbles if f"{b['platform']}/{b['room']}" == place and not b["mine"]]
    return [b["text"] for b in there if b["room"] or b["account"] == account]


def until_shown(address: str, account: str, place: str, words: str) -> None:
    """Raises AssertionError when it is not shown in good time."""
    for _ in range(150):
        if any(words in text for text in shown(address, account, place)):
            return
        time.sleep(0.1)
    raise AssertionError(shown(address, account, place))


def test_started_again_it_answers_what_is_asked_now(tmp_path: Path, unused_tcp_port: int) -> None:
    with demo(tmp_path / "demo", unused_tcp_port) as address:
        assert "签到成功" in answers(address, "zhangming", "签到")[0]
    with demo(tmp_path / "demo", unused_tcp_port) as address:
        assert "第三党支部" in answers(address, "zhangming", "我是谁")[0]


def test_some_are_on_another_platform_and_in_a_group_there(sandbox: str) -> None:
    """A group leader on DingTalk asks the secretary on WeCom for leave; a group hears numbers, and names go to who asked."""
    group = "dingtalk/cidDemoGroup0001=="
    answers(sandbox, "chenli", "周五的学习我请个假，要开庭", "dingtalk/")
    until_shown(sandbox, "chenli", "dingtalk/", "批准")
    until_shown(sandbox, "zhanghua", "wecom/", "请假申请")

    answers(sandbox, "zhanghua", "谁没签到", group)
    until_shown(sandbox, "zhanghua", group, "名单已私信您")
    until_shown(sandbox, "zhanghua", "dingtalk/", "未签到：")


def test_a_second_organ_lives_on_dingtalk_alone_and_knows_nothing_of_the_first(sandbox: str) -> None:
    with urllib.request.urlopen(sandbox) as page:
        (district,) = re.findall('href="([^"]+)">换到示例区人民法院', page.read().decode())
    district = district.replace("localhost", "127.0.0.1")  # browsers know the name; a bare machine may not
    for account, said, answered in (
        ("shuwan", "签到", "签到成功"),
        ("jihaibo", "我们几分", "审判党支部"),
        ("minliqun", "审判支部10月党课讲稿没有归档，一般，7天整改", "请确认"),
        ("minliqun", "确认", "1号"),
        ("liumingxia", "启动四季度检查", "请确认"),
    ):
        answers(district, account, said, "dingtalk/")
        until_shown(district, account, "dingtalk/", answered)
    until_shown(district, "jihaibo", "dingtalk/", "问题清单：1项")

    assert "签到成功" in answers(sandbox, "zhangming", "签到")[0]
    with pytest.raises(HTTPError, match="403") as refused:
        urllib.request.urlopen(district.replace("/lab", "/login/demo?account=zhangming"))
    refused.value.close()


def test_a_group_that_no_notice_would_reach_is_not_bound(sandbox: str) -> None:
    group = "aibot/wrDEMOGROUP0000000001"
    for _ in range(100):  # the bot connects a moment after the page is there
        if answers(sandbox, "zhanghua", "绑定支部 第三党支部", group):
            break
        time.sleep(0.1)
    until_shown(sandbox, "zhanghua", group, "没有绑定")


def test_the_ai_bot_answers_where_it_is_asked_and_the_application_tells_the_others(sandbox: str) -> None:
    """Both doors of WeCom at once: a greeting, an answer in the bot's chat, the request in the application's."""
    opened = json.dumps({"account": "liqiang", "place": "aibot/"}).encode()
    for _ in range(100):  # the bot connects a moment after the page is there
        with urllib.request.urlopen(f"{sandbox}/open", opened) as answer:
            if json.load(answer)["status"] == 200:
                break
        time.sleep(0.1)
    until_shown(sandbox, "liqiang", "aibot/", "现在可以说")
    answers(sandbox, "liqiang", "周五的学习我请个假，要开庭", "aibot/")
    until_shown(sandbox, "liqiang", "aibot/", "批准")
    until_shown(sandbox, "zhanghua", "wecom/", "请假申请")

    group = "aibot/wrDEMOGROUP0000000001"
    answers(sandbox, "zhanghua", "谁没签到", group)
    until_shown(sandbox, "zhanghua", group, "名单已私信您")
    until_shown(sandbox, "zhanghua", "wecom/", "未签到：")


def test_after_a_jump_cards_come_at_once(sandbox: str) -> None:
    """Just written to, at the hour of the study notice, the secretary still gets a request without another jump."""
    urllib.request.urlopen(f"{sandbox}/clock", b'{"to": "thursday"}').close()
    answers(sandbox, "liqiang", "明天的学习我请个假，要开庭")
    shown: list[str] = []
    for _ in range(100):
        with urllib.request.urlopen(f"{sandbox}/state") as state:
            shown = [b["text"] for b in json.load(state)["bubbles"] if b["account"] == "zhanghua"]
        if "请假申请" in shown:
            break
        time.sleep(0.1)
    assert "请假申请" in shown


@pytest.fixture
def page(sandbox: str) -> Iterator[Page]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=QUIET)
        opened = browser.new_page(viewport={"width": 1440, "height": 900})
        foreign: list[str] = []
        opened.on("request", lambda request: foreign.append(request.url))
        opened.goto(sandbox)
        yield opened
        origin = sandbox.removesuffix("/lab")
        assert [url for url in foreign if not url.startswith((origin, "data:", "blob:"))] == []
        browser.close()


def say(page: Page, phone: int, text: str) -> None:
    area = page.locator(".phone").nth(phone).locator("textarea")
    area.fill(text)
    area.press("Enter")


@pytest.mark.browser
def test_a_member_a_secretary_and_time_travel(page: Page) -> None:
    member, secretary = page.locator(".phone").nth(0), page.locator(".phone").nth(1)

    say(page, 0, "签到")
    expect(member.locator(".bubble").filter(has_text="签到成功")).to_have_count(1)
    say(page, 0, "签到")
    expect(member.locator(".bubble").filter(has_text="无需重复签到")).to_have_count(1)

    say(page, 1, "昨天下午支委会 应到5 实到4 李强出差请假")
    card = secretary.locator(".card")
    expect(card).to_contain_text("1人（李强，公务）")
    card.get_by_role("button", name="确认").click()
    expect(secretary.locator(".bubble").filter(has_text="已登记：")).to_have_count(1)
    expect(card.get_by_role("button")).to_be_disabled()

    say(page, 1, "我们几分")
    expect(secretary.locator(".bubble").filter(has_text="过程数据，以机关党委公布为准")).to_have_count(1)

    member.locator(".place").select_option(label="钉钉")
    expect(member.locator(".bubble")).to_have_count(0)
    say(page, 0, "签到")
    expect(member.locator(".bubble").filter(has_text="无需重复签到")).to_have_count(1, timeout=15000)

    read = member.locator(".read").first
    expect(read).to_be_hidden()
    page.get_by_label("看看怎么理解的").check()
    expect(read).to_have_text("签到")
    expect(secretary.locator(".read").first).to_contain_text("登记会议：会议 支委会")

    page.get_by_role("button", name="到周四16:00").click()  # he is reached where he last spoke
    expect(member.locator(".bubble").filter(has_text="【学习通知】")).not_to_have_count(0, timeout=15000)


@pytest.mark.browser
def test_from_an_inspection_to_its_closing(page: Page) -> None:
    """A quarter's inspection is opened, a problem found, signed, put right with a picture, verified; all by tapping cards."""
    secretary, inspector, deputy = (page.locator(".phone").nth(number) for number in (1, 3, 4))

    say(page, 4, "启动四季度检查")
    deputy.get_by_role("button", name="确认", exact=True).click()
    expect(inspector.locator(".bubble").filter(has_text="【检查安排】")).to_have_count(1, timeout=15000)

    say(page, 3, "三支部10月支委会记录缺请假人员，一般，7天整改")
    inspector.get_by_role("button", name="确认", exact=True).click()
    secretary.get_by_role("button", name="签收", exact=True).last.click(timeout=15000)
    expect(secretary.locator(".bubble").filter(has_text="已签收：1号")).to_have_count(1)

    picture = secretary.locator("input[type=file]")
    picture.set_input_files({"name": "记录.png", "mimeType": "image/png", "buffer": b"\x89PNG a record"})
    expect(secretary.locator(".bubble").filter(has_text="已归入1号")).to_have_count(1, timeout=15000)
    say(page, 1, "1号整改完成了，记录已补")
    card = inspector.locator(".card").last
    expect(card).to_contain_text("佐证材料1件", timeout=15000)
    card.get_by_role("button", name="看材料", exact=True).click()
    expect(inspector.locator(".bubble img")).to_have_count(1, timeout=15000)
    say(page, 3, "1号通过")
    expect(secretary.locator(".bubble").filter(has_text="【销号通知】1号")).to_have_count(1, timeout=15000)


@pytest.mark.browser
def test_the_page_fits_a_phones_width(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    overflow = page.evaluate("document.documentElement.scrollWidth - document.documentElement.clientWidth")
    assert overflow <= 0
