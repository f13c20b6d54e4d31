# SPDX-License-Identifier: Apache-2.0
"""Clients of one node's duet-webd, on that node's own loopback address: a timed request, and a crowd of bad ones."""

import contextlib
import http.client
import socket
import threading
import time
from dataclasses import dataclass
from typing import Iterator

from . import network
from .node import Node
from .web import PORT

_START = b"GET /metrics HTTP/1.1\r\nHost: localhost\r\n"
# (the bytes sent first, the bytes then repeated) for slow headers, a slow reader and three oversized requests.
_KINDS = ((_START, b"X: y\r\n"),
          (_START + b"\r\n", _START + b"\r\n"),
          (b"GET /", b"x" * 65536),
          (_START + b"Cookie: ", b"x" * 65536),
          (_START + b"Content-Length: 1000000000\r\n\r\n", b"x" * 65536))
_ROUND = 0.25  # seconds


@dataclass
class Answer:
    """A response, and the seconds from connecting to its last byte."""
    status: int
    text: str
    seconds: float


def _namespace(node: Node) -> contextlib.AbstractContextManager[None]:
    entered: contextlib.AbstractContextManager[None] = network.entered(f"/proc/{node.init()}/ns/net")
    return entered


def get(node: Node, path: str, headers: dict[str, str] | None = None, method: str = "GET") -> Answer:
    """Sends one request on a new connection."""
    with _namespace(node), contextlib.closing(http.client.HTTPConnection("127.0.0.1", PORT, timeout=20)) as connection:
        began = time.monotonic()
        connection.request(method, path, headers=headers or {})
        response = connection.getresponse()
        body = response.read()
        return Answer(response.status, body.decode(), time.monotonic() - began)


def memory(node: Node) -> dict[str, float]:
    """Pss, Rss and the other sums of duet-webd's memory, in MiB."""
    lines = node.sh("cat /proc/$(systemctl show -p MainPID --value duet-webd)/smaps_rollup").splitlines()[1:]
    return {line.split(":")[0]: int(line.split()[1]) / 1024 for line in lines}


def _connect(first: bytes) -> socket.socket:
    client = socket.socket()
    client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)  # this client never reads
    client.settimeout(5)
    client.connect(("127.0.0.1", PORT))
    client.sendall(first)
    client.setblocking(False)
    return client


@contextlib.contextmanager
def crowd(node: Node, size: int = 200, slow_only: bool = False) -> Iterator[None]:
    """Keeps `size` slow or oversized requests open during the block, replacing each one that the server ends."""
    kinds = [_KINDS[number % (2 if slow_only else len(_KINDS))] for number in range(size)]
    with _namespace(node):
        clients = [_connect(first) for first, _ in kinds]
    done = threading.Event()
    failures: list[OSError] = []

    def keep_up() -> None:
        with _namespace(node):
            while not done.wait(_ROUND):
                for number, (first, more) in enumerate(kinds):
                    try:
                        clients[number].send(more)
                    except BlockingIOError:
                        continue
                    except OSError:
                        clients[number].close()
                        clients[number] = _connect(first)

    def guarded() -> None:
        try:
            keep_up()
        except OSError as failed:
            failures.append(failed)

    thread = threading.Thread(target=guarded)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()
        for client in clients:
            client.close()
    if failures:  # figures that were taken without the crowd would look too good
        raise failures[0]
