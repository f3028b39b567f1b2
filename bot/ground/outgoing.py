"""Calls to other hosts. Every session is opened here, because a unit's servers often reach the internet only through a proxy."""

import asyncio

import aiohttp


def session(proxy: str = "", timeout: aiohttp.ClientTimeout | None = None) -> aiohttp.ClientSession:
    """`proxy` is empty, http://host:port, or http://account:password@host:port. It holds for web sockets as well."""
    return aiohttp.ClientSession(proxy=proxy or None, timeout=timeout or aiohttp.ClientTimeout())


async def at_most(body: aiohttp.StreamReader, size: int) -> bytes:
    """To its end, or up to that size. Its own `read(size)` gives only what happens to have arrived."""
    try:
        return await body.readexactly(size)
    except asyncio.IncompleteReadError as whole:
        return whole.partial
