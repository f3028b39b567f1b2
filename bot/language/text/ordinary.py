"""请提前到 has no 签到 in it, and 通知部门 no 支部: what cuts an ordinary word in two is no slip [decision 164]."""

_WORDS = """
提前 之前 以前 点前 半前 分前 会前 班前 通知 告知 须知 部门 部署 部队 部长 真正 纠正 矫正 更正 公正 端正 财政 行政 廉政 简政 民政 党政 改革 改进 改善 改变 改造
介绍 界面 阶段 报销 核销 注销 连夜 半夜 深夜 多数 少数 人数 职工 职位 调整 完整 系列 法学 相当 适当 应当 正当 归档 费用 费时 假象 假期 认清 说清 疫情 领取 收取 销案
任何 日常 陈述 值班 值得 克服 客观 科室 刻苦 另外 感冒 地点 知识 自己 汇报 汇总 回复 目标 目的 目录 加班 加强 价格 首先 手续 西方 布置 其他 其余
"""
ORDINARY = frozenset(_WORDS.split())


def cuts_a_word(text: str, start: int, end: int) -> bool:
    """At either end of the characters from `start` to `end`."""
    return end - start > 1 and (
        text[max(0, start - 1) : start + 1] in ORDINARY or text[end - 1 : end + 1] in ORDINARY
    )
