"""The pages as somebody meets them: on a phone, a tablet, a PC; by mouse, by keyboard, read aloud; without a foreign request."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect, sync_playwright

from bot.web.pages import PAGES as ALL
from bot.web.visit import Look
from tests.demo import CHROMIUM, QUIET, ROOT, demo
from tests.documents.sheets import written

pytestmark = pytest.mark.browser

PAGES = (
    ("xulixin", "/board"),
    ("xulixin", "/board/leader"),
    ("xulixin", "/board/inspection"),
    ("zhaomingyuan", "/inspecting"),
    ("zhaomingyuan", "/branch/3/finding"),
    ("zhaomingyuan", "/board/problems"),
    ("zhanghua", "/branch/3"),
    ("zhanghua", "/branch/3/code"),
    ("xulixin", "/board/import"),
    ("xulixin", "/board/rating"),
    ("zhanghua", "/branch/3/application"),
    ("zhangming", "/rating"),
    ("weina", "/branch/3/scores"),
    ("zhanghua", "/standard"),
    ("xulixin", "/board/forms"),
    ("zhanghua", "/branch/3/forms"),
    ("zhangming", "/me"),
    ("zhangming", "/handbook"),
    ("zhangming", "/handbook/1"),
    ("xulixin", "/board/handbook"),
    ("zhanghua", "/branch/3/materials"),
)
FILES = {
    "/board/import/{kind}.xlsx",
    "/board/forms/file",
    "/branch/{id}/forms/file",
    "/standard/file",
    "/me/record",
    "/handbook/{id:[0-9]{1,9}}/file",
    "/material/{id:[0-9]{1,9}}",
    "/problem/{number}/evidence/{piece}",
}
KINDS = {
    page.path: re.compile(re.sub(r"\{\w+(?::\[0-9\]\{1,9\})?\}", "[^/]+", page.path) + r"([?#].*)?")
    for page in ALL
    if isinstance(page, Look) and page.path not in FILES
}
"""Every page there is, and how its addresses look."""
UNFOLDED = """() => {
    const cells = [...document.querySelectorAll(".duties details")];
    for (const one of document.querySelectorAll("details")) one.open = !cells.includes(one) || one === cells[cells.length - 1];
}"""
"""Of the cells that open over others only the last: it covers none."""
WCAG = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]
PHOTO = ROOT / "docs" / "pictures" / "score.png"


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory, free_port: int) -> Iterator[str]:
    with demo(tmp_path_factory.mktemp("pages") / "demo", free_port) as lab:
        yield lab.removesuffix("/lab")


@pytest.fixture(scope="module")
def free_port(unused_tcp_port_factory: object) -> int:
    assert callable(unused_tcp_port_factory)
    return int(unused_tcp_port_factory())


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=QUIET)
        yield browser
        browser.close()


@pytest.fixture
def page(chromium: Browser, address: str) -> Iterator[Page]:
    """Nothing comes from elsewhere, and the browser has nothing to complain about."""
    context = chromium.new_context(viewport={"width": 1440, "height": 900})
    opened = context.new_page()
    foreign: list[str] = []
    complaints: list[str] = []
    opened.on("request", lambda request: foreign.append(request.url))
    opened.on("console", lambda message: complaints.append(message.text))
    yield opened
    assert [url for url in foreign if not url.startswith(address)] == []
    assert complaints == []
    context.close()


@pytest.mark.parametrize("width", [320, 360, 768, 1440])
def test_every_page_fits_its_window(page: Page, address: str, width: int) -> None:
    page.set_viewport_size({"width": width, "height": 900})
    for account, path in PAGES:
        page.goto(f"{address}/login/demo?account={account}&next={path}")
        assert page.url == address + path
        assert page.evaluate("document.documentElement.scrollWidth - innerWidth") <= 0, path


def barriers(page: Page) -> list[str]:
    """What keeps somebody with poor eyes or without a mouse from using the page that is open."""
    page.evaluate(UNFOLDED)
    found = Axe().run(page, options={"runOnly": WCAG, "resultTypes": ["violations"]}).response["violations"]
    return [f"{page.url}: {rule['help']}: {node['html']}" for rule in found for node in rule["nodes"]]


def test_no_page_shuts_anybody_out(page: Page, address: str) -> None:
    """The office, an inspector, a secretary and a member follow the links from where they begin, to one page of each kind.

    To /rating a link leads only while there is a notice or a result.
    """
    met, found = {"/"}, list[str]()
    for account in ("xulixin", "zhaomingyuan", "zhanghua", "zhangming"):
        page.goto(f"{address}/login/demo?account={account}&next=/")
        ahead, seen = [page.url.removeprefix(address), "/rating"], set[str]()
        while ahead:
            path = ahead.pop(0)
            kind = next((kind for kind, form in KINDS.items() if form.fullmatch(path)), None)
            if kind is None or kind in seen:
                continue
            seen.add(kind)
            page.goto(address + path)
            found += barriers(page)
            ahead += page.locator("a").evaluate_all("links => links.map(link => link.getAttribute('href'))")
        met |= seen
    assert found == []
    assert KINDS.keys() - met == set()


def test_the_code_on_the_wall_counts_without_moving_who_reads_it(
    chromium: Browser, page: Page, address: str
) -> None:
    page.clock.install()
    page.goto(f"{address}/login/demo?account=zhanghua&next=/branch/3/code")
    expect(page.locator(".count")).to_have_text("0人已签到")
    code = page.get_by_role("link", name="签到二维码")
    code.focus()
    with chromium.new_context() as elsewhere:
        phone = elsewhere.new_page()
        phone.goto(f"{address}/login/demo?account=zhangming&next={code.get_attribute('href')}")
        phone.get_by_role("button", name="我到了，签到").click()
        expect(phone.locator("h1")).to_contain_text("签到成功")
    page.clock.run_for(15_000)
    expect(page.locator(".count")).to_have_text("1人已签到")
    expect(code).to_be_focused()


def test_a_decision_is_taken_on_the_board(page: Page, address: str) -> None:
    page.goto(address)
    page.locator("li", has_text="专职副书记").get_by_role("link", name="进入").click()
    expect(page.locator("h1")).to_have_text("今天要定2件事")
    page.locator("#stars .fold > summary").click()
    page.get_by_role("button", name="同意", exact=True).dblclick()
    expect(page.locator("h1")).to_have_text("今天要定1件事")
    expect(page.locator("h1")).to_be_focused()
    expect(page.locator("#stars .fold")).to_have_attribute("open", "")
    expect(page.locator("#stars canvas")).to_have_count(2)
    page.get_by_role("link", name="看分工，启动").click()
    expect(page.locator("h1")).to_have_text("还没有启动")


def test_stars_and_ages_are_charts_at_a_desk_and_tables_on_a_phone(page: Page, address: str) -> None:
    page.set_viewport_size({"width": 360, "height": 740})
    page.goto(f"{address}/login/demo?account=xulixin&next=/board")
    rows = page.locator("#stars .counts tbody tr")
    expect(rows.locator("th")).to_have_text(["2025年", "今年最高可评"])
    told = [int(cell) for cell in rows.last.locator("td").all_inner_texts()]
    listed = page.locator("td[data-label=最高可评]").all_text_contents()
    assert (sum(told), told[0]) == (24, listed.count("五星"))
    assert page.evaluate("typeof echarts") == "undefined"

    page.set_viewport_size({"width": 1440, "height": 900})
    expect(page.locator("#problems canvas").first).to_be_visible()
    drawn = page.locator("#stars .chart").last.evaluate(
        "one => echarts.getInstanceByDom(one).getOption().series[0].data"
    )
    assert [count or 0 for count in drawn] == told


def test_what_was_typed_outlasts_a_refusal_a_dead_spot_and_another_form(
    chromium: Browser, address: str
) -> None:
    with chromium.new_context() as context:
        page = context.new_page()
        page.goto(f"{address}/login/demo?account=zhaomingyuan&next=/branch/5/finding")
        words, send = page.get_by_label("什么问题"), page.get_by_role("button", name="下达给")
        words.fill("机密★10年的文件放在活动室")
        send.click()
        expect(page.get_by_role("alert")).to_contain_text("密")
        expect(words).to_have_value("机密★10年的文件放在活动室")

        words.fill("党旗褪色")
        context.set_offline(True)
        send.click()
        expect(page.get_by_role("alert")).to_contain_text("没有收到答复")
        context.set_offline(False)
        send.click()
        expect(page.locator("#noted h2")).to_have_text("今天记了1个")
        expect(words).to_have_value("")

        words.fill("还没写完")
        page.get_by_role("button", name="撤回").click()
        expect(page.get_by_role("button", name="撤回")).to_have_count(0)
        expect(words).to_have_value("还没写完")

        context.clear_cookies()
        send.click()
        expect(page.get_by_role("alert")).to_contain_text("登录已经过期")


def test_a_form_needs_no_script(chromium: Browser, address: str) -> None:
    with chromium.new_context(java_script_enabled=False) as context:
        page = context.new_page()
        page.goto(f"{address}/login/demo?account=zhaomingyuan&next=/branch/7/finding")
        page.get_by_label("什么问题").fill("党旗褪色")
        page.get_by_role("button", name="下达给").click()
        page.get_by_role("button", name="撤回").click()
        expect(page.get_by_role("button", name="撤回")).to_have_count(0)


def test_a_cell_opens_what_lies_behind_it_also_by_keyboard(page: Page, address: str) -> None:
    page.goto(f"{address}/login/demo?account=xulixin&next=/board")
    cell = page.locator("td.late", has_text="缺11月")
    expect(cell.locator(".behind")).to_be_hidden()
    cell.locator("summary").focus()
    page.keyboard.press("Enter")
    expect(cell.locator(".behind")).to_contain_text("第二党小组11月没有开")
    cell.get_by_role("link", name="看支部").click()
    expect(page.locator("h1")).to_have_text("第三党支部")


def test_the_leaders_page_is_one_sheet_of_paper(page: Page, address: str, tmp_path: Path) -> None:
    page.goto(f"{address}/login/demo?account=xulixin&next=/board/leader")
    printed = page.pdf(path=tmp_path / "leader.pdf", prefer_css_page_size=True)
    assert printed.count(b"/Type /Page\n") == 1


def test_an_inspection_goes_from_opening_to_closing_without_a_shell(page: Page, address: str) -> None:
    def come(account: str, path: str) -> None:
        page.goto(f"{address}/login/demo?account={account}&next={path}")

    def press(name: str) -> None:
        with page.expect_response(lambda answer: answer.request.method == "GET"):
            page.get_by_role("button", name=name).click()

    come("xulixin", "/board/inspection")
    press("启动，通知检查员和支部书记")
    expect(page.locator("h2")).to_have_text("24个支部查完0个")

    page.set_viewport_size({"width": 360, "height": 740})
    come("zhaomingyuan", "/inspecting")
    page.locator("li", has_text="第三党支部").get_by_role("link", name="去检查").click()
    page.get_by_label("照片").set_input_files(PHOTO)
    page.get_by_label("什么问题").fill("10月主题党日没有签到表")
    page.get_by_text("较重").click()
    press("下达给张华")
    press("这个支部查完了")
    expect(page.locator("h1")).to_have_text("还有9个支部要查")

    come("xulixin", "/board/inspection")
    press("签发1个支部的问题清单")
    expect(page.locator("tr", has_text="第三党支部")).to_contain_text("已下达问题清单")

    come("zhanghua", "/branch/3")
    page.locator("li", has_text="没有签到表").get_by_role("link", name="改好了，提交").click()
    page.get_by_label("怎么改的").fill("签到表已经补齐")
    page.get_by_label("照片或文件").set_input_files([PHOTO, ROOT / "README.md"])
    press("改好了，提交")

    come("zhaomingyuan", "/board/problems")
    waiting = page.locator("section", has_text="签到表已经补齐")
    expect(waiting.get_by_role("img")).to_have_count(2)
    note = waiting.get_by_label("退回的，写明还要补什么")
    note.evaluate("note => note.form.addEventListener('submit', () => window.sent = true)")
    note.press("Enter")
    assert page.evaluate("window.sent") is None
    waiting.get_by_role("button", name="通过，销号").click()
    expect(page.locator("main")).not_to_contain_text("签到表已经补齐")
    come("zhanghua", "/branch/3")
    expect(page.locator("#problems")).to_contain_text("12月9日销号")


def test_a_list_of_findings_with_a_fault_is_put_right_and_handed_out(
    page: Page, address: str, tmp_path: Path
) -> None:
    """Without a shell, and without going back to the workbook."""
    header = ["检查时间", "被检查支部", "存在问题", "程度"]
    rows = [
        ["2026-12-03", "第三党支部", "党课讲稿未归档", "一般"],
        ["2026-12-03", "第四党支部", "签到表缺人", "很小"],
    ]
    book = written(tmp_path / "问题清单.xlsx", {"问题清单": [header, *rows]})
    page.goto(f"{address}/login/demo?account=xulixin&next=/board/import")
    page.get_by_label("问题清单").check()
    page.get_by_label("填好的表格").set_input_files(book)
    page.get_by_role("button", name="看看会写入什么").click()
    expect(page.locator("h1")).to_contain_text("有1处要改")
    assert barriers(page) == []
    with page.expect_download() as marked:
        page.get_by_role("button", name="下载标出错处的表格").click()
    assert marked.value.suggested_filename == "问题清单_标出错处.xlsx"
    page.get_by_label("程度改成").fill("一般")
    page.get_by_role("button", name="改好了，再看一遍").click()
    expect(page.locator("h1")).to_contain_text("会写入2条")
    assert barriers(page) == []
    page.get_by_role("button", name="写入2条").click()
    expect(page.locator("h1")).to_have_text("已写入2条")


def test_a_quarters_papers_are_one_press(page: Page, address: str) -> None:
    page.goto(f"{address}/login/demo?account=xulixin&next=/board/forms")
    with page.expect_download() as packed:
        page.get_by_role("button", name="下载季末材料").click()
    assert packed.value.suggested_filename == "各支部_季末材料_2026年四季度.zip"


def test_a_refused_handbook_leaves_the_form_as_it_was(
    chromium: Browser, address: str, tmp_path: Path
) -> None:
    def upload(page: Page, name: str, text: str) -> None:
        (tmp_path / name).write_text(text, encoding="utf-8")
        page.locator("#file").set_input_files(tmp_path / name)
        page.get_by_role("button", name="上传").click()

    with chromium.new_context() as context:
        page = context.new_page()
        page.goto(f"{address}/login/demo?account=xulixin&next=/board/handbook")
        page.get_by_label("叫什么").fill("借阅办法")
        upload(page, "甲.txt", "机密★10年\n第一条 图书借期三十天。")
        expect(page.locator(".refusal")).to_be_visible()
        upload(page, "乙.txt", "第一条 党员活动室的图书借期三十天，到期可以续借一次。")
        expect(page.locator("h1")).to_have_text("《借阅办法》可以查了")
