"""The sections of config.toml and what may stand in them.

Validators raise `ValueError` with the cure in Chinese; they name lengths, never a secret's value.
"""

import re
from datetime import date
from typing import Annotated, Any, ClassVar, Literal, Self
from urllib.parse import urlsplit

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    SecretStr,
    StringConstraints,
    model_validator,
)

from bot.config.platforms import HOME, TITLES

# ---------------------------------------------------------------------- kinds of values


def _address(value: str) -> str:
    """`https://host`, or `http://host:port` for tests and private editions; no trailing slash."""
    try:
        parts = urlsplit(value)
        fine = parts.scheme in ("http", "https") and parts.hostname and parts.port != 0
    except ValueError:
        fine = False
        parts = urlsplit("")
    if not fine or parts.query or parts.fragment or parts.username is not None:
        raise ValueError("应为 https://主机 形式的地址，不带账号和参数")
    return value.rstrip("/")


def _socket(value: str) -> str:
    """`wss://host`, or `ws://host:port` for tests and private editions."""
    if not re.fullmatch(r"wss?://[^/?#@]+(/[^?#]*)?", value):
        raise ValueError("应为 wss://主机 形式的地址")
    return value.rstrip("/")


def _address_or_none(value: str) -> str:
    return _address(value) if value else ""


def _data_base(value: str) -> str:
    if not re.match(r"(sqlite:///|postgresql(\+psycopg)?://)[^?]", value):
        raise ValueError("应为 sqlite:///文件 或 postgresql://用户@主机/库名")
    return value


def _trimmed(value: object) -> Any:
    """Copied from a web page, secrets bring blanks and line ends along."""
    return value.strip() if isinstance(value, str) else value


def _aes_key(value: SecretStr, console: str = TITLES["wecom"]) -> SecretStr:
    key = value.get_secret_value()
    if key and not re.fullmatch(r"[A-Za-z0-9]{43}", key):
        odd = "" if re.fullmatch(r"[A-Za-z0-9]*", key) else "，其中有字母和数字以外的字符"
        raise ValueError(f"应为43位字母和数字，读到{len(key)}位{odd}，请从{console}后台整段复制")
    return value


def _event_key(value: SecretStr) -> SecretStr:
    return _aes_key(value, TITLES["dingtalk"])


def _event_token(value: SecretStr) -> SecretStr:
    token = value.get_secret_value()
    if token and not re.fullmatch(r"[A-Za-z0-9]{3,32}", token):
        raise ValueError(f"应为3至32位的字母和数字，读到{len(token)}位，请从{TITLES['dingtalk']}后台整段复制")
    return value


def _callback_token(value: SecretStr) -> SecretStr:
    token = value.get_secret_value()
    if token and not re.fullmatch(r"[A-Za-z0-9]{1,32}", token):
        raise ValueError(f"应为不超过32位的字母和数字，读到{len(token)}位，请从企业微信后台整段复制")
    return value


def _proxy(value: SecretStr) -> SecretStr:
    """`http://host:port`, perhaps with an account before the host."""
    try:
        parts = urlsplit(value.get_secret_value())
        fine = parts.scheme == "http" and parts.hostname and parts.port and not parts.path.strip("/")
    except ValueError:
        fine = False
    if value.get_secret_value() and not fine:
        raise ValueError(
            "应为 http://主机:端口；要账号的写成 http://账号:密码@主机:端口，其中的特殊字符写成 %40 这样"
        )
    return value


Text = Annotated[str, StringConstraints(strip_whitespace=True)]
Secret = Annotated[SecretStr, BeforeValidator(_trimmed)]
Address = Annotated[Text, AfterValidator(_address)]
Proxy = Annotated[Secret, AfterValidator(_proxy)]
Port = Annotated[int, Field(ge=0, le=65535)]
TimeOfDay = Annotated[str, StringConstraints(pattern=r"^([01]\d|2[0-3]):[0-5]\d$")]
Days = Annotated[int, Field(ge=1, le=3650)]

# ---------------------------------------------------------------------- the sections


class Section(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True)

    needed: ClassVar[tuple[str, ...]] = ()
    """The keys a platform cannot do without once it is enabled."""
    or_else: ClassVar[tuple[str, ...]] = ()
    """The keys of its other door: either suffices, and a door that was begun has to be complete."""

    @classmethod
    def secrets(cls) -> frozenset[str]:
        """The keys that may also come from a file, as `KEY_file`."""
        return frozenset(name for name, field in cls.model_fields.items() if field.annotation is SecretStr)

    @classmethod
    def lists(cls) -> frozenset[str]:
        """The keys that hold several values."""
        return frozenset(name for name, field in cls.model_fields.items() if isinstance(field.default, tuple))


class Server(Section):
    host: Text = "127.0.0.1"
    port: Port = 8080
    public_url: Annotated[Text, AfterValidator(_address_or_none)] = ""
    health_port: Port | None = None
    metrics_token: Secret = SecretStr("")


class Database(Section):
    url: Annotated[Text, AfterValidator(_data_base)] = "sqlite:///data/fivestar.db"


class Organ(Section):
    name: Annotated[Text, StringConstraints(min_length=1)] = "机关党委"


class StandardFile(Section):
    file: Text = ""


class Pictures(Section):
    font: Text = ""


class Templates(Section):
    folder: Text = ""


class Delivery(Section):
    lease_s: Annotated[float, Field(ge=1, le=600)] = 60.0


class FilesKept(Section):
    folder: Annotated[Text, StringConstraints(min_length=1)] = "data/files"


class WeCom(Section):
    needed = ("corp_id", "agent_id", "secret", "token", "encoding_aes_key")
    or_else = ("bot_id", "bot_secret")

    enabled: bool = False
    corp_id: Text = ""
    agent_id: Annotated[int, Field(ge=0)] = 0
    secret: Secret = SecretStr("")
    token: Annotated[Secret, AfterValidator(_callback_token)] = SecretStr("")
    encoding_aes_key: Annotated[Secret, AfterValidator(_aes_key)] = SecretStr("")
    api_base: Address = "https://qyapi.weixin.qq.com"
    proxy: Proxy = SecretStr("")
    callback_path: Annotated[Text, StringConstraints(pattern=r"^/[\w./-]+$")] = "/wecom/callback"
    passive_wait_s: Annotated[float, Field(gt=0, le=4.5)] = 3.0
    max_skew_s: Annotated[int, Field(ge=0)] = 600
    plain_text_only: bool = False
    daily_messages: Annotated[int, Field(ge=0)] = 0
    bot_id: Text = ""
    bot_secret: Secret = SecretStr("")
    socket_base: Annotated[Text, AfterValidator(_socket)] = "wss://openws.work.weixin.qq.com"

    @property
    def has_app(self) -> bool:
        """A self-built application: it reaches everybody, and pages know by it who sits before them."""
        return bool(self.corp_id)

    @property
    def has_bot(self) -> bool:
        """An AI bot: it needs no address that can be reached from outside."""
        return bool(self.bot_id)


class DingTalk(Section):
    needed = ("client_id", "client_secret")

    enabled: bool = False
    client_id: Text = ""
    client_secret: Secret = SecretStr("")
    robot_code: Text = ""
    corp_id: Text = ""
    card_template: Text = ""
    card_callback: Annotated[Text, AfterValidator(_address_or_none)] = ""
    mode: Literal["stream", "http"] = "stream"
    api_base: Address = "https://api.dingtalk.com"
    oapi_base: Address = "https://oapi.dingtalk.com"
    proxy: Proxy = SecretStr("")
    event_token: Annotated[Secret, AfterValidator(_event_token)] = SecretStr("")
    event_aes_key: Annotated[Secret, AfterValidator(_event_key)] = SecretStr("")
    monthly_calls: Annotated[int, Field(ge=0)] = 5000
    monthly_messages: Annotated[int, Field(ge=0)] = 3000

    @property
    def robot(self) -> str:
        """The robot's code, which is the application's unless it has one of its own."""
        return self.robot_code or self.client_id

    @property
    def has_own_cards(self) -> bool:
        """There is a template, and a way on which a tap on it comes to us."""
        return bool(self.card_template) and (self.mode == "stream" or bool(self.card_callback))


class Reminders(Section):
    send_from: TimeOfDay = "08:30"
    send_to: TimeOfDay = "18:00"
    workdays_only: bool = True

    @model_validator(mode="after")
    def in_order(self) -> Self:
        if self.send_from >= self.send_to:
            raise ValueError(f"send_from {self.send_from} 应早于 send_to {self.send_to}")
        return self


class Calendar(Section):
    holidays: tuple[date, ...] = ()
    workdays: tuple[date, ...] = ()

    @model_validator(mode="after")
    def without_contradiction(self) -> Self:
        if both := sorted(set(self.holidays) & set(self.workdays)):
            raise ValueError(f"{both[0]} 同时写在 holidays 和 workdays 里，请删去一处")
        return self


class Privacy(Section):
    raw_text_days: Days = 30
    free_text_days: Days = 90
    keep_misses: bool = True


class Log(Section):
    level: Annotated[
        Literal["DEBUG", "INFO", "WARNING", "ERROR"],
        BeforeValidator(lambda value: value.upper() if isinstance(value, str) else value),
    ] = "INFO"
    format: Literal["text", "json"] = "text"


class Settings(Section):
    """All sections. Paths and data base addresses are absolute after `load`."""

    server: Server = Server()
    database: Database = Database()
    organ: Organ = Organ()
    standard: StandardFile = StandardFile()
    pictures: Pictures = Pictures()
    files: FilesKept = FilesKept()
    templates: Templates = Templates()
    delivery: Delivery = Delivery()
    wecom: WeCom = WeCom()
    dingtalk: DingTalk = DingTalk()
    reminders: Reminders = Reminders()
    calendar: Calendar = Calendar()
    privacy: Privacy = Privacy()
    log: Log = Log()

    @property
    def home(self) -> str:
        """The platform on which the unit's members are, unless they spoke to us elsewhere."""
        return "dingtalk" if self.dingtalk.enabled and not self.wecom.enabled else HOME

    @property
    def known_only(self) -> frozenset[str]:
        """The platforms on which we may write only to who has written to us."""
        alone = self.wecom.enabled and self.wecom.has_bot and not self.wecom.has_app
        return frozenset({"wecom"} if alone else ())

    @property
    def private_only(self) -> frozenset[str]:
        """The platforms on which notices reach no group: an application sends them, and it is in none."""
        return frozenset({"wecom"} if self.wecom.has_app else ())

    @property
    def programs(self) -> str:
        """What members open to talk to us: 企业微信或钉钉."""
        enabled = [title for name, title in TITLES.items() if getattr(self, name).enabled]
        return "或".join(enabled or [TITLES[self.home]])

    @property
    def shared_secret(self) -> str:
        """Known to all processes of a unit, for they share their configuration; empty where no platform is set up."""
        secrets = (self.wecom.encoding_aes_key, self.wecom.bot_secret, self.dingtalk.client_secret)
        return next((known for secret in secrets if (known := secret.get_secret_value())), "")

    @classmethod
    def sections(cls) -> dict[str, type[Section]]:
        """The sections by name, in the order of the example."""
        return {name: type(field.default) for name, field in cls.model_fields.items()}
