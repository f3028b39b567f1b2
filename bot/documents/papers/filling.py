"""A Word template filled in: the unit's own where it has one, else the shipped one."""

import re
from collections.abc import Mapping
from io import BytesIO
from typing import Any
from zipfile import BadZipFile

from docx.opc.exceptions import PackageNotFoundError
from docxtpl import DocxTemplate
from jinja2 import StrictUndefined, TemplateError, UndefinedError
from jinja2.sandbox import SandboxedEnvironment

from bot.affairs.house import House
from bot.documents.papers.templates import SHIPPED, own_name
from bot.domain.refusal import FaultyTemplate

_NOT_IN_XML = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")


def filled(house: House, name: str, values: Mapping[str, object]) -> bytes:
    """The document as a .docx file.

    Raises:
        FaultyTemplate: the unit's own cannot be read, or asks for something that nobody knows.
    """
    own = house.templates / own_name(name) if house.templates is not None else None
    file = own if own is not None and own.is_file() else SHIPPED / f"{name}.docx"
    environment = SandboxedEnvironment(undefined=StrictUndefined, autoescape=True)
    written = BytesIO()
    try:
        template = DocxTemplate(file)
        template.render(_clean(values), environment, autoescape=True)
        template.save(written)
    except UndefinedError as unknown:
        raise FaultyTemplate(file.name, f"有不认识的占位：{unknown.message}") from unknown
    except TemplateError as wrong:
        raise FaultyTemplate(file.name, f"占位写得不对：{wrong.message}") from wrong
    except (PackageNotFoundError, BadZipFile, KeyError, OSError) as unreadable:
        raise FaultyTemplate(file.name, "不是能打开的 .docx 文件") from unreadable
    return written.getvalue()


def _clean(value: object) -> Any:
    """What people wrote, without signs that no document can hold."""
    if isinstance(value, str):
        return _NOT_IN_XML.sub("", value)
    if isinstance(value, Mapping):
        return {name: _clean(one) for name, one in value.items()}
    return [_clean(one) for one in value] if isinstance(value, list | tuple) else value
