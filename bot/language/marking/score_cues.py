"""Shades of what is asked about points, stars and places [decision 31]."""

from enum import unique

from bot.language.marking.cues import Shade


@unique
class ScoreCue(Shade):
    WHY = "为什么|为啥|凭啥|凭什么|咋(?:个|就)?扣|怎么扣|因为?[啥什何]|缘[由故]|逐项|[扣丢失]分?的?是?在?(?:哪|什么|啥|何处)|扣了哪|哪[几些]?[项条]?[是给被]*扣[了的]|哪里扣|哪儿扣|扣了?什么|明细|扣分(?:情况|项|原因)"
    CHANGE = "突然|比[上之以原昨前]|[掉降跌少低]了|变[了少低动化]|还是[0-9]"
    IN_SHORT = "简单(?:说|讲|点)|一句话|长话短说|大概|主要(?:是|扣|因为)|说重点|别太长"
    PICTURE = "图"
    RANK = "排[名第]|名次|第几名|[Rr]ank"
    WHICH_PLACE = "排在?第?几|第几名"
    STARS = "星"
    LAST_ONES = "垫底|倒数|最[差低]|最后(?![得的分一结]|得分)|靠后|排在?后|末[位尾]|后[几三五]|后[两二四六十0-9]+[名个位家]"
    FIRST_ONES = "前[几三五十0-9]|最[好高]|靠前"
    OF_OTHER_BRANCHES = "支部|[几哪各]家|全院|检查|查的|负责|分给我|他们"
    WHICH_BRANCHES = (
        "[几哪]几?家|(?:几|多少|哪[些几]?)个?支部|支部[^，。]{0,2}(?:几|多少|哪些)|全院|各支部|所有支部"
    )
    IF_NOT_HELD = "[不没][开搞上]|少[开搞上]|缺|[开搞上]不[成了]|取消|停[一掉了]"
