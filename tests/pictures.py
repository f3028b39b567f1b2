"""The pictures of the README, taken of the running demo: `python -m tests.pictures`."""

import socket
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

from playwright.sync_api import Browser, FloatRect, Locator, Page, ViewportSize, sync_playwright

from tests.demo import CHROMIUM, QUIET, ROOT, demo

PICTURES = ROOT / "docs" / "pictures"
AT_EVERY_WIDTH = {
    "stars": "/board%23stars",
    "inspection": "/board/inspection",
    "rating": "/board/rating",
    "import": "/board/import",
}
PHONE: ViewportSize = {"width": 360, "height": 640}
DESK: ViewportSize = {"width": 1280, "height": 760}
LONG: ViewportSize = {"width": 1280, "height": 1040}


def main() -> None:
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=QUIET)
        with demo(Path(folder, "demo"), _free_port()) as lab:
            _take_chat(browser, lab)
            _take_page(browser, lab, "xulixin", "/board", DESK)
            _take_page(browser, lab, "xulixin", "/board/rating", LONG)
            _take_page(browser, lab, "zhaomingyuan", "/inspecting", PHONE)
            _take_page(browser, lab, "zhangming", "/handbook?q=预备期", PHONE)
            for (name, path), width in product(AT_EVERY_WIDTH.items(), (360, 768, 1440)):
                _take_page(browser, lab, "xulixin", path, {"width": width, "height": 880}, f"{name}-{width}")
        browser.close()


def _free_port() -> int:
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return int(found.getsockname()[1])


def _take_chat(browser: Browser, lab: str) -> None:
    """A Friday afternoon on two phones; the notice of the study came on Thursday."""
    page = browser.new_page(viewport={"width": 2400, "height": 1070})
    page.goto(lab)
    member, secretary, _, _, deputy = page.locator(".phone").all()
    _say(deputy, "启动四季度检查", "请确认")
    _say(deputy, "确认", "已启动")
    for phone in (member, secretary):
        _say(phone, "已知晓", "本助手由机关党委使用")
    page.request.post(f"{lab}/clock", data={"to": "2026-12-11T15:50"}, timeout=120_000)

    _say(member, "签到", "签到成功")
    _say(member, "我这个月学了几个学时", "学时")
    _say(member, "预备期多长", "原文")
    _say(member, "昨天去社区做志愿服务，两个小时", "请确认")
    _say(secretary, "今天下午支委会 应到5 实到4 李强出差请假", "请确认")
    secretary.get_by_role("button", name="确认", exact=True).last.click()
    secretary.locator(".bubble").filter(has_text="有误可回复").last.wait_for()
    _say(secretary, "我们几分", "过程数据")
    page.screenshot(path=PICTURES / "lab.png", clip=_around(member, secretary))

    _say(secretary, "发一张得分图", "过程数据")
    _keep_image(page, secretary.locator(".bubble img").last)
    page.close()


def _say(phone: Locator, text: str, answered: str) -> None:
    area = phone.locator("textarea")
    area.fill(text)
    area.press("Enter")
    phone.locator(".bubble, .card").filter(has_text=answered).last.wait_for(timeout=15_000)


def _around(first: Locator, last: Locator) -> FloatRect:
    """What holds both, with a little air."""
    left, right = first.bounding_box(), last.bounding_box()
    assert left
    assert right
    width = right["x"] + right["width"] - left["x"]
    return {"x": left["x"] - 8, "y": left["y"] - 8, "width": width + 16, "height": left["height"] + 16}


def _keep_image(page: Page, image: Locator) -> None:
    """As the member gets it, not as the chat shows it."""
    image.wait_for()
    source = image.evaluate("image => image.src")
    (PICTURES / "score.png").write_bytes(page.request.get(source).body())


def _take_page(
    browser: Browser, lab: str, account: str, path: str, size: ViewportSize, name: str = ""
) -> None:
    """The first screen of a page, named by the last word of its path unless a name is given."""
    page = browser.new_page(viewport=size, device_scale_factor=2 if size is PHONE else 1)
    page.goto(f"{lab.removesuffix('/lab')}/login/demo?account={account}&next={path}")
    page.wait_for_load_state("networkidle")
    name = name or path.partition("?")[0].rpartition("/")[2]
    page.screenshot(path=PICTURES / f"{name}.png")
    page.close()


if __name__ == "__main__":
    main()
