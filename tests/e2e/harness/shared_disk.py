# SPDX-License-Identifier: Apache-2.0
"""What the tests of shared disks have in common: the examples' scripts, and writers of numbered, synced records."""

import contextlib
import pathlib
import socket
from concurrent.futures import ThreadPoolExecutor

from lab import fencehost, network
from lab.settings import HOST_IP

from .cluster import DEVICE
from .lives import BUFFER, SO_RCVBUFFORCE
from .runner import ROOT, expect

PORT = 7701
# The writer opens its file once, and ends at the first error. It reports each synced record to the lab's host.
# A record has 32 bytes, so that none spans two blocks. A cut-off node can wait for the second block until it is fenced,
# and the half record would then spoil the line of the survivor's next one.
WRITER = f"""
import fcntl, itertools, os, socket, sys, time
name = socket.gethostname() + " " + os.urandom(4).hex()
file = os.open(sys.argv[1], os.O_WRONLY | os.O_APPEND | os.O_CREAT)
host = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for number in itertools.count():
    record = ("%s %0*d\\n" % (name, 30 - len(name), number)).encode()
    fcntl.flock(file, fcntl.LOCK_EX)
    os.write(file, record)
    os.fsync(file)
    fcntl.flock(file, fcntl.LOCK_UN)
    host.sendto(record, ("{HOST_IP}", {PORT}))
    time.sleep(0.5)
"""


class Records:
    """The records that have been acknowledged to their writers."""

    def __init__(self, c):
        self.c, self.known = c, []
        with network.entered(f"/run/netns/{c.lab.settings.netns}"):
            self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self.socket.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, BUFFER)
        self.socket.bind((HOST_IP, PORT))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.close()

    def of(self, writer):
        """Returns the records of one writer so far."""
        with contextlib.suppress(BlockingIOError):
            while True:
                self.known.append(self.socket.recv(256).decode().strip())
        return [record for record in self.known if record.startswith(writer)]

    def wait_for_more(self, *writers):
        """Waits until each writer has written three further records."""
        wanted = {writer: len(self.of(writer)) + 3 for writer in writers}
        self.c.wait(lambda: all(len(self.of(writer)) >= count for writer, count in wanted.items()), 150,
                    f"further records of {writers}")

    def expect_stored(self, writer, node, path):
        """Checks that the file has every acknowledged record of the writer."""
        acknowledged = set(self.of(writer))
        lost = acknowledged - set(self.c.sh(node, f"cat {path}").splitlines())
        expect(acknowledged and not lost, f"of {len(acknowledged)} records, {path} on {node} lacks {sorted(lost)}")


def on_both(c, script):
    """Runs a shell script on both nodes at once, and syncs what it has written."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda name: c.sh(name, f"set -e\n{script}\nsync", timeout=400), c.nodes))


def example(name):
    """Returns the text of a script below examples/."""
    return pathlib.Path(ROOT, "examples", name).read_text()


def run_example(c, name, preamble="", **variables):
    """Runs a script below examples/ on server1."""
    c.server1.run(["sh", "-c", preamble + example(name)], timeout=900, env=variables)


def prepare(c, unused):
    """Disables the `unused` units of the nodes' root, and adds the command pcs."""
    on_both(c, f"ln -s duet /usr/bin/pcs; systemctl mask --now {unused}")
    c.duet("server1", "resource op defaults timeout=240s")
    c.duet("server1", "resource defaults resource-stickiness=100")


def is_prepared(c):
    """Returns whether an earlier test has prepared this lab."""
    return bool(c.sh("server1", "find /usr/bin -name pcs"))


def add_fence_device(c):
    """Creates the lab's fence device."""
    c.duet("server1", DEVICE.replace(" op ", " notice=yes op "))


@contextlib.contextmanager
def failing_fencing(c):
    """Stops the fence host's daemon for the duration of the block."""
    fencehost.stop(c.journal)
    try:
        yield
    finally:
        fencehost.start(c.lab.settings, c.journal)


def expect_warning(c, node, drift, repair, words, about=()):
    """After the shell command `drift` on the node, the health has these words until its `repair`. They are about
    that node, or about one of the nodes `about`."""
    def is_reported():
        return any(words in c.duet(c.other(one), f"why {one}", check=False).stdout for one in about or [node])
    expect(not is_reported(), f"'{words}' is reported without a fault")
    c.sh(node, drift, timeout=120)
    c.wait(is_reported, 40, f"the warning '{words}'", 8)
    expect(c.status(c.other(node))["health"]["state"] != "ok", f"the health is OK despite '{words}'")
    c.sh(node, repair + "; sync", timeout=120)
