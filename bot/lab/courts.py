"""The organs of the sandbox. Each is a program with a data base and platforms of its own, as two units would run them."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from bot.lab.aibot.platform import FakeAibot
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.lab.page import Phone
from bot.lab.platform import FakePlatform, World
from bot.lab.sample.organ import DISTRICT, INTERMEDIATE
from bot.lab.wecom import FakeWeCom


@dataclass(frozen=True, slots=True)
class Court:
    """`folder`: where its data lie within the demo's. `host`: browsers keep logins apart by it, not by the port."""

    name: str
    tables: Path
    folder: str
    host: str
    platforms: Sequence[Callable[[World], FakePlatform]]
    phones: Sequence[Phone]

    @property
    def organ(self) -> str:
        return f"{self.name}机关党委"

    @property
    def home(self) -> str:
        """The platform of those who have not spoken yet."""
        return self.phones[0].platform


_OF_A_MEMBER = ("签到", "周五学习日已参加", "明天的学习我请个假，要开庭", "我的记录")
_OF_A_SECRETARY = ("签收", "1号整改完成了，记录已补", "我们几分")
_OF_AN_INSPECTOR = ("1号通过", "整改情况", "我是谁")

COURTS = (
    Court(
        "示例中级人民法院",
        INTERMEDIATE,
        ".",
        "127.0.0.1",
        (FakeWeCom, FakeAibot, FakeDingTalk),
        (
            Phone("zhangming", "党员", _OF_A_MEMBER),
            Phone("zhanghua", "书记", ("今天下午支委会 应到5 实到4 李强出差请假", *_OF_A_SECRETARY)),
            Phone(
                "chenli",
                "党小组长",
                ("二组周五学习 全到", "第二党小组会 应到9 实到8 孙涛出庭", "帮助"),
                "dingtalk",
            ),
            Phone(
                "zhaomingyuan", "检查员", ("三支部10月支委会记录缺请假人员，一般，7天整改", *_OF_AN_INSPECTOR)
            ),
            Phone(
                "xulixin", "专职副书记", ("启动四季度检查", "抽三个支部下周查", "各支部得分排一下", "帮助")
            ),
        ),
    ),
    Court(
        "示例区人民法院",
        DISTRICT,
        "district",
        "localhost",
        (FakeDingTalk,),
        (
            Phone("shuwan", "党员", _OF_A_MEMBER, "dingtalk"),
            Phone("jihaibo", "书记", ("今天下午支委会 应到3 实到3", *_OF_A_SECRETARY), "dingtalk"),
            Phone(
                "minliqun",
                "检查员",
                ("审判支部10月党课讲稿没有归档，一般，7天整改", *_OF_AN_INSPECTOR),
                "dingtalk",
            ),
            Phone("liumingxia", "专职副书记", ("启动四季度检查", "各支部得分排一下", "帮助"), "dingtalk"),
        ),
    ),
)
