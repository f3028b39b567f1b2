"""The pages are loaded when the first of them is asked for: most of the day nobody but the chat is there."""

from functools import cached_property

from aiohttp import web

from bot.web.site import Site


class PagesOnDemand(web.PlainResource):
    """Stands at the root, where every path ends up that nothing else answers."""

    def __init__(self, site: Site) -> None:
        super().__init__("/")
        self._site = site

    async def resolve(self, request: web.Request) -> tuple[web.UrlMappingMatchInfo | None, set[str]]:
        found = await self._pages.resolve(request)
        if isinstance(found.http_exception, web.HTTPMethodNotAllowed):
            return None, found.http_exception.allowed_methods
        return found if found.http_exception is None else None, set()

    @cached_property
    def _pages(self) -> web.UrlDispatcher:
        from bot.web.pages import PAGES

        pages = web.UrlDispatcher()
        pages.add_routes(self._site.routes(PAGES))
        return pages
