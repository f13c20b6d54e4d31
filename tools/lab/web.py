# SPDX-License-Identifier: Apache-2.0
"""duet-webd of the lab's nodes: starting it, and reaching its loopback address from outside the node.

Run as `python3 -m lab.web LAB KIND NODE`, this forwards the connections of the listening socket on its standard input.
"""

import contextlib
import os
import socket
import subprocess
import sys

from . import network
from .lab import Lab
from .settings import LabError

PORT = 9664
# Runs in the node for each connection, so that it works in virtual machines too, and ends when the node does.
_RELAY = f"""
import os, select, socket
server = socket.create_connection(("127.0.0.1", {PORT}))
while True:
    asks = 0 in select.select([0, server], [], [])[0]
    data = os.read(0, 65536) if asks else server.recv(65536)
    if not data:
        break
    while data:
        data = data[os.write(server.fileno() if asks else 1, data):]
"""


def enable(lab: Lab) -> None:
    """Starts duet-webd on both nodes, now and at each boot."""
    for node in lab.nodes.values():
        node.run(["systemctl", "enable", "--now", "duet-webd"])


def publish(lab: Lab, name: str, private: bool = False) -> str:
    """Forwards a port of this machine's loopback address to the node's duet-webd until the lab goes down, and returns
    the page's address. `private`: a port in the lab's network namespace instead."""
    wanted = PORT + list(lab.nodes).index(name)
    with network.entered(f"/run/netns/{lab.settings.netns}") if private else contextlib.nullcontext():
        try:
            listener = socket.create_server(("127.0.0.1", wanted))
        except OSError:  # another demo or this machine's own duet-webd has the port
            listener = socket.create_server(("127.0.0.1", 0))
    kind = "vm" if lab.settings.vm else "container"
    with listener, open(os.path.join(lab.settings.logs, f"web-{name}.log"), "ab") as log:
        child = subprocess.Popen([sys.executable, "-B", "-m", "lab.web", lab.settings.id, kind, name],
                                 stdin=listener.fileno(), stdout=log, stderr=log, start_new_session=True,
                                 cwd=os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
        address = f"http://127.0.0.1:{listener.getsockname()[1]}/"
    journal = lab.journal()
    journal.add_process(child.pid, f"web-{name}")
    journal.add("page", node=name, address=address)
    return address


def published(lab: Lab) -> dict[str, str]:
    """{node: address} of the pages that publish() made reachable."""
    return {record["node"]: record["address"] for record in lab.journal().records() if record["kind"] == "page"}


def _forward(lab: Lab, name: str, listener: socket.socket) -> None:
    while True:
        client, _ = listener.accept()
        with client, contextlib.suppress(LabError):  # the node is off
            subprocess.Popen(lab.node(name).command(["python3", "-I", "-S", "-c", _RELAY]),
                             stdin=client.fileno(), stdout=client.fileno(), stderr=subprocess.DEVNULL)


if __name__ == "__main__":
    _forward(Lab(sys.argv[1], vm=sys.argv[2] == "vm"), sys.argv[3], socket.socket(fileno=0))
