# SPDX-License-Identifier: Apache-2.0
"""Who was alive at the same time: hears the resource of agents/Life, which tells of itself every 20 ms.

The kernel keeps each datagram with the moment of its arrival, so that nothing has to run here meanwhile. A life goes
from its first datagram to its last one, heard or not in between: without its cable a machine lives on. The first one
comes with the start, the last one up to 20 ms before the end: two that lived together for longer than that are found,
if each could be heard then or later.
"""

import socket
import struct
from dataclasses import dataclass

from lab import network
from lab.settings import HOST_IP

PORT = 7700
SO_RCVBUFFORCE, SO_TIMESTAMPNS = 33, 35  # socket(7); Python has no names for them
BUFFER = 64 << 20  # bytes; a datagram takes about 2 KiB of twice that: half an hour


@dataclass
class Life:
    """One start of the resource: where, and when it was heard first and last (wall clock)."""
    node: str
    first: float
    last: float


class Lives:
    """with Lives(cluster) as lives: ...; lives.check_exclusive()"""

    def __init__(self, cluster, port=PORT):
        self.found = {}  # by name, in the order of their beginnings
        with network.entered(f"/run/netns/{cluster.lab.settings.netns}"):
            self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self.socket.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, BUFFER)
        self.socket.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        self.socket.bind((HOST_IP, port))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.close()

    def heard(self):
        """All lives so far, in the order of their beginnings."""
        while True:
            try:
                data, notes, _, _ = self.socket.recvmsg(256, 64)
            except BlockingIOError:
                return list(self.found.values())
            seconds, nanoseconds = struct.unpack("qq", notes[0][2])
            moment = seconds + nanoseconds / 1e9
            node, name = data.decode("ascii").split()
            self.found.setdefault(name, Life(node, moment, moment)).last = moment

    def doubles(self):
        """Pairs of lives on two nodes at one time."""
        lives = self.heard()
        return [(one, other) for at, one in enumerate(lives) for other in lives[at + 1:]
                if one.node != other.node and other.first <= one.last]

    def check_exclusive(self):
        """Somebody lived, and never two nodes at the same time."""
        assert self.heard(), "nobody told of its life"
        assert not self.doubles(), f"alive on both nodes: {self.doubles()}"
