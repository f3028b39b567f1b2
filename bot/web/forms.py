"""What a browser sends with a form: words, and files where the page expects some."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from aiohttp import web
from multidict import MultiDict, MultiMapping

from bot.web.visit import Upload


@dataclass(frozen=True, slots=True)
class SentForm:
    fields: MultiMapping[str]
    files: Mapping[str, Upload] = field(default_factory=dict)


async def sent_with(request: web.Request, most: int) -> SentForm:
    """Several files of one field are `photo`, `photo 2`, …

    Raises HTTPRequestEntityTooLarge beyond so many bytes.
    """
    body = await request.clone(client_max_size=most).post()
    fields: MultiDict[str] = MultiDict()
    files: dict[str, Upload] = {}
    for name, value in body.items():
        if isinstance(value, web.FileField):
            with value.file as file:
                called = f"{name} {len(files) + 1}" if name in files else name
                files[called] = Upload(value.filename, file.read())
        elif isinstance(value, str):
            fields.add(name, value)
    return SentForm(fields, files)
