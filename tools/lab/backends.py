#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The lab's web back ends: each answers GET, HEAD and POST with its own name. A program; start() starts it."""

import asyncio
import contextlib
import functools
import os
import sys


async def _answer(name: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Says who answers and what was asked, for each request of a connection."""
    with contextlib.closing(writer), contextlib.suppress(OSError, EOFError, ValueError, asyncio.LimitOverrunError):
        while True:
            first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").split("\r\n")
            method, path, version = first.split()
            headers = {key.lower(): value.strip() for key, _, value in (line.partition(":") for line in lines)}
            await reader.readexactly(min(int(headers.get("content-length") or 0), 1 << 20))
            text = f"{name} {method} {path} for {headers.get('x-forwarded-for', '-')}\n".encode()
            head = f"HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: {len(text)}\r\n\r\n".encode()
            writer.write(head if method == "HEAD" else head + text)
            if version != "HTTP/1.1" or headers.get("connection", "").lower() == "close":
                return


async def _serve(name: str, address: str, port: int) -> None:
    """In one thread: with one for each connection, a busy machine falls behind the measuring client."""
    server = await asyncio.start_server(functools.partial(_answer, name), address, port, backlog=1024)
    await server.serve_forever()


def start(settings, journal, name, address):
    """Starts one back end in the lab's network namespace."""
    from . import hypervisor, network, procs  # pylint: disable=import-outside-toplevel
    command = network.inside(settings, ["/usr/bin/python3", os.path.abspath(__file__), name, address, "80"])
    child = procs.spawn(command, os.path.join(settings.logs, f"{name}.log"))
    journal.add_process(child.pid, name)
    hypervisor.favour_process(settings, child.pid)


def main():
    """backends.py NAME ADDRESS PORT"""
    name, address, port = sys.argv[1], sys.argv[2], int(sys.argv[3])
    asyncio.run(_serve(name, address, port))


if __name__ == "__main__":
    main()
