"""The shipped Word templates. `make papers` writes them anew after a change here; the .docx files are kept beside the program.

Placeholders are Chinese: a unit's office opens the template in Word and changes everything around them.
"""

from collections.abc import Callable, Mapping
from pathlib import Path

from bot.documents.papers.drafting import Draft
from bot.documents.papers.templates import SHIPPED


def minutes(draft: Draft) -> None:
    """会议记录, a page for each meeting."""
    draft.control("for 会 in 会议")
    draft.title("{{ 会.支部 }}{{ 会.名称 }}记录", new_page=True)
    draft.text("（{{ 会.年 }}年第　　次）", side="centre", indent=0, size=14, below=6)
    draft.table(
        [
            ["时间", "{{ 会.时间 }}", "地点", "{{ 会.地点 }}"],
            ["主持人", "{{ 会.主持人 }}", "记录人", "{{ 会.记录人 }}"],
            ["应到", "{{ 会.应到 }}", "实到", "{{ 会.实到 }}"],
            ["到会人员", "{{ 会.到会人员 }}"],
            ["请假及事由", "{{ 会.请假 }}"],
            ["缺席", "{{ 会.缺席 }}"],
            ["列席", "{{ 会.列席 }}"],
            ["议题", "{{ 会.议题 }}"],
            ["会议内容\n发言要点", "{{ 会.要点 }}"],
            ["表决", "{{ 会.表决 }}"],
            ["决议", "{{ 会.决议 }}"],
            ["责任人\n及时限", ""],
        ],
        (26, 52, 26, 52),
        heights=(9, 9, 9, 9, 9, 9, 9, 16, 46, 9, 20, 14),
    )
    draft.gap()
    draft.text("主持人（签字）：　　　　　　　　记录人（签字）：", side="left", indent=0, size=14)
    draft.control("endfor")


def application(draft: Draft) -> None:
    """星级申报表, with the points of each indicator behind it."""
    draft.title("{{ 年度 }}年度星级党支部申报表")
    draft.table(
        [
            ["党支部", "{{ 支部 }}", "支部书记", "{{ 书记 }}"],
            ["党员人数", "{{ 党员人数 }}", "上年星级", "{{ 上年星级 }}"],
            ["申报星级", "{{ 申报星级 }}", "自评总分", "{{ 自评分 }}"],
            ["主要做法\n与成效", "{{ 主要做法 }}"],
            ["存在问题", "{{ 存在问题 }}"],
            ["支部意见", "\n\n　　　　　　书记（签字）：　　　　　年　　月　　日"],
            ["机关党委\n审核", "\n\n　　　　　　审核人（签字）：　　　　年　　月　　日"],
            ["评定意见", "\n\n　　　　　　机关党委（盖章）　　　　年　　月　　日"],
        ],
        (26, 52, 26, 52),
        heights=(10, 10, 10, 48, 30, 22, 22, 22),
    )
    draft.title("{{ 支部 }}自评情况", new_page=True)
    draft.list(
        ("序号", "方面", "指标", "分值", "自评得分", "已登记的扣分"),
        "for 项 in 指标",
        ("{{ 项.序号 }}", "{{ 项.方面 }}", "{{ 项.名称 }}", "{{ 项.分值 }}", "", "{{ 项.扣分 }}"),
        (14, 22, 45, 14, 22, 39),
        left="指标、已登记的扣分",
    )


def duty_report(draft: Draft) -> None:
    """述职报告: four parts, the first and the third begun with what is recorded."""
    draft.title("{{ 年度 }}年度抓党建工作述职报告")
    draft.text("{{ 支部 }}书记　{{ 书记 }}", side="centre", indent=0)
    draft.gap()
    for heading, facts in (
        ("一、履行第一责任人职责情况", "工作情况"),
        ("二、特色亮点", ""),
        ("三、存在问题及原因", "问题情况"),
        ("四、下步打算", ""),
    ):
        draft.heading(heading)
        if facts:
            draft.control(f"for 句 in {facts}")
            draft.text("{{ 句 }}")
            draft.control("endfor")
        draft.gap(2)
    draft.text("{{ 日期 }}", side="right", indent=0)
    draft.together_from("三、存在问题及原因")


def ballot(draft: Draft) -> None:
    """述职测评表: anonymous, and so without any name but those of the reporters."""
    draft.title("{{ 年度 }}年度党支部书记述职测评表")
    draft.text("请在对应的栏内画“√”，每人只选一项。本表无记名，不要写自己的姓名。", size=12, indent=0)
    draft.list(
        ("序号", "党支部", "述职人", "好", "较好", "一般", "差"),
        "for 人 in 述职人[:-4]",
        ("{{ 人.序号 }}", "{{ 人.支部 }}", "{{ 人.姓名 }}", "", "", "", ""),
        (13, 47, 32, 16, 16, 16, 16),
    )
    draft.end_list("for 人 in 述职人[-4:]", "意见建议：", 28)


def bulletin(draft: Draft) -> None:
    """通报 of a quarter's inspection: branches are praised by name, problems are told by kind."""
    draft.title("关于{{ 时间 }}党建工作检查情况的通报")
    draft.text("各党支部：", side="left", indent=0)
    for heading, texts in (
        ("一、总体情况", "总体情况"),
        ("二、好的方面", "好的方面"),
        ("三、存在问题", "存在问题"),
        ("四、整改要求", "整改要求"),
    ):
        draft.heading(heading)
        draft.control(f"for 句 in {texts}")
        draft.text("{{ 句 }}")
        draft.control("endfor")
    draft.gap()
    draft.text("附件：{{ 附件 }}", side="left")
    draft.signed("{{ 落款 }}", "{{ 日期 }}")


def inspection_notice(draft: Draft) -> None:
    """季度检查通知."""
    draft.text("{{ 文号 }}", side="centre", indent=0, below=14)
    draft.title("关于开展{{ 名称 }}的通知")
    draft.text("各党支部：", side="left", indent=0)
    draft.text("为做好星级党支部创评工作，机关党委定于{{ 时间 }}开展{{ 名称 }}。现将有关事项通知如下。")
    draft.heading("一、检查对象")
    draft.text("{{ 对象 }}")
    draft.heading("二、检查分工")
    draft.control("if 分工")
    draft.list(
        ("序号", "检查组", "检查的党支部"),
        "for 组 in 分工",
        ("{{ 组.序号 }}", "{{ 组.检查员 }}", "{{ 组.支部 }}"),
        (14, 50, 92),
        left="检查的党支部",
    )
    draft.control("else")
    draft.text("检查组另行安排。")
    draft.control("endif")
    draft.heading("三、检查内容")
    draft.control("for 句 in 内容")
    draft.text("{{ 句 }}")
    draft.control("endfor")
    draft.heading("四、需备材料")
    draft.control("for 句 in 材料")
    draft.text("{{ 句 }}")
    draft.control("endfor")
    draft.heading("五、有关要求")
    draft.text("请各党支部对照评定标准先行自查，备齐材料，并安排熟悉情况的同志到场。联系人：{{ 联系人 }}。")
    draft.signed("{{ 落款 }}", "{{ 日期 }}")


def pack(draft: Draft) -> None:
    """目录 of a folder for an inspection: what is in it, what is missing, what has to be added by hand."""
    draft.title("{{ 时间 }}迎检材料目录")
    draft.text("{{ 单位 }}", side="centre", indent=0, size=14)
    draft.text("截至{{ 日期 }}", side="centre", indent=0, size=14, below=12)
    draft.list(
        ("序号", "材料", "所在文件夹", "情况"),
        "for 项 in 材料",
        ("{{ 项.序号 }}", "{{ 项.名称 }}", "{{ 项.位置 }}", "{{ 项.情况 }}"),
        (14, 46, 34, 62),
        left="材料、情况",
    )


DRAFTS: Mapping[str, Callable[[Draft], None]] = {
    one.__name__: one
    for one in (minutes, application, duty_report, ballot, bulletin, inspection_notice, pack)
}


def write(folder: Path = SHIPPED) -> None:
    for name, draw in DRAFTS.items():
        draft = Draft()
        draw(draft)
        draft.save(folder / f"{name}.docx")


if __name__ == "__main__":
    write()
