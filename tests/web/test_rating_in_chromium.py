"""A rating's whole year in a browser: October, January and the day after the notice, without a shell."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect, sync_playwright

from tests.demo import CHROMIUM, QUIET, demo

pytestmark = pytest.mark.browser


@pytest.fixture
def page() -> Iterator[Page]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=QUIET)
        yield browser.new_page(viewport={"width": 1440, "height": 900})
        browser.close()


def _fits(page: Page, folder: Path) -> None:
    """On a phone, a tablet and a PC; the pictures stay in the test's folder, to be looked at."""
    name = page.url.rsplit(":", 1)[1].replace("/", "_").replace("?", "_")
    for width in (360, 768, 1440):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth - innerWidth") <= 0, page.url
        page.screenshot(path=folder / f"{name}-{width}.png", full_page=True)


def test_a_rating_goes_from_application_to_publication(
    page: Page, tmp_path: Path, unused_tcp_port: int
) -> None:
    def come(account: str, path: str) -> None:
        page.goto(f"{address}/login/demo?account={account}&next={path}")

    def press(name: str) -> None:
        page.get_by_role("button", name=name, exact=True).click()

    def minutes(form: str, number: str) -> None:
        page.locator(f"{form} [name=held]").fill("2027-01-07")
        page.locator(f"{form} [name=number]").fill(number)

    def pictures(of: str) -> Path:
        folder = tmp_path / of
        folder.mkdir(exist_ok=True)
        return folder

    with demo(tmp_path / "demo", unused_tcp_port, "2026-10-20T10:00") as lab:
        address = lab.removesuffix("/lab")
        come("zhanghua", "/branch/3/application")
        expect(page.locator("h1")).to_contain_text("四星")
        page.locator("[name=star][value='5']").check()
        page.get_by_label("自评分").fill("97.5")
        press("改报")
        expect(page.locator("h1")).to_contain_text("五星")
        _fits(page, pictures("october"))
        come("weina", "/board/rating")
        expect(page.locator("h1")).to_contain_text("申报星级")
        _fits(page, pictures("october"))

    with demo(tmp_path / "demo", unused_tcp_port, "2027-01-08T10:00"):
        come("weina", "/board/rating")
        expect(page.locator("h1")).to_contain_text("还没有评完")
        page.get_by_text("登记会议同意的豁免").click()
        page.get_by_label("豁免哪一项").select_option(label="第三党支部 党小组会扣1.50")
        page.get_by_label("原因").fill("全员参加防汛")
        minutes("#waivers", "〔2027〕1号")
        minutes("#decision", "〔2027〕2号")
        press("登记豁免")
        expect(page.locator("#waivers .done")).to_be_in_viewport()
        expect(page.locator("#decision [name=number]")).to_have_value("〔2027〕2号")
        expect(page.locator(".notes")).to_contain_text("〔2027〕1号：全员参加防汛")
        _fits(page, pictures("january"))
        page.get_by_label("按已得的分评定").check()
        page.locator("#decision [name=number]").fill(" ")
        press("开始公示")
        expect(page.locator("#decision .refusal")).to_contain_text("文号")
        page.locator("#decision [name=number]").fill("〔2027〕2号")
        press("开始公示")
        expect(page.locator("h1")).to_contain_text("正在公示")

        come("zhanghua", "/rating")
        page.get_by_label("哪里不对").fill("10月党小组会开过，记录在纸质台账里")
        press("提出异议")
        expect(page.locator("#objection .done")).to_be_in_viewport()
        expect(page.locator("#objection")).to_contain_text("复核中")
        _fits(page, pictures("january"))
        come("weina", "/board/rating")
        page.get_by_label("复核意见").fill("已经豁免，不影响得分")
        _fits(page, pictures("noticed"))
        press("不成立")
        expect(page.locator("#objections .done")).to_be_in_viewport()
        expect(page.locator("#objections")).to_contain_text("异议都答复了")

    with demo(tmp_path / "demo", unused_tcp_port, "2027-01-18T10:00"):
        come("shaoguodong", "/board/rating")
        expect(page.locator("h1")).to_contain_text("请公布结果")
        _fits(page, pictures("expired"))
        minutes("form", "〔2027〕3号")
        press("公布")
        expect(page.locator("h1")).to_contain_text("已经公布")
        _fits(page, pictures("published"))
        come("zhangming", "/rating")
        expect(page.locator("h1")).to_contain_text("本支部评为")
        _fits(page, pictures("published"))
