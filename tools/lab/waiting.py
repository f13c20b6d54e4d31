# SPDX-License-Identifier: Apache-2.0
"""Clients that hold a connection open and send nothing, as if they waited for an answer."""

import resource
import selectors
import socket
import threading
import time

from . import network, timing
from .settings import LabError, Settings

LISTED_WITHIN = 5  # seconds until the other node knows of a connection; haproxy ends a silent one after 10 s


class WaitingClients:
    """Within the block, `count` connections to port 80 of `address` are open."""

    def __init__(self, settings: Settings, address: str, count: int) -> None:
        _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        with network.entered(f"/run/netns/{settings.netns}"):
            self.sockets = [socket.create_connection((address, 80), 5) for _ in range(count)]
        self.told: list[float] = []
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self._listen, daemon=True)

    def _listen(self) -> None:
        with selectors.DefaultSelector() as selector:
            for one in self.sockets:
                selector.register(one, selectors.EVENT_READ)
            while selector.get_map() and not self.ended.is_set():
                for key, _ in selector.select(0.2):
                    self.told.append(time.time())
                    selector.unregister(key.fileobj)

    def __enter__(self) -> "WaitingClients":
        self.thread.start()
        time.sleep(LISTED_WITHIN)
        if self.told:
            self.__exit__()
            raise LabError(f"{len(self.told)} connections have ended before the fault")
        return self

    def __exit__(self, *_: object) -> None:
        self.ended.set()
        self.thread.join()
        for one in self.sockets:
            one.close()

    def last_told(self, timeout: float) -> float | None:
        """When the last connection ended, by the wall clock; None if one is still open after the timeout."""
        self.thread.join(timing.timeout(timeout))
        return self.told[-1] if len(self.told) == len(self.sockets) else None
