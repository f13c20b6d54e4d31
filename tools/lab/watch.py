# SPDX-License-Identifier: Apache-2.0
"""The measuring client and the address sampler around a piece of a test, and what they saw."""

import os
import pathlib
import signal
import subprocess
import time
from dataclasses import dataclass

from . import fencehost, hypervisor, network, procs, timing
from .settings import VIP, LabError

HERE = os.path.dirname(os.path.abspath(__file__))
STILL_SERVED = 30  # so many requests at the end may be without their answer yet, on a busy machine
PAUSE = 0.3  # seconds: the longest wait for an answer when nothing happens to the service


@dataclass
class Seen:
    """What client and sampler wrote."""
    requests: list      # (begin, end, word), by end
    pictures: list      # (time, {node: "1", "0" or "-"})
    samples: int
    longest_pause: float
    both: int
    fence: list         # (time, line) of the fence host's log
    interval: float     # seconds between two requests
    until: float        # when the client was told to end

    def served(self):
        """Ends of the requests that got their page, in order."""
        return [end for _, end, word in self.requests if word == "ok"]

    def _served_in_turn(self):
        """The same without those that a refused request has overtaken: when its address is back the kernel sends
        what a service had said before its end."""
        ends, refused = [], 0.0
        for begin, end, word in self.requests:
            if word == "ECONNREFUSED":
                refused = max(refused, begin)
            elif word == "ok" and begin > refused:
                ends.append(end)
        return ends

    def gap(self):
        """Longest time without a finished good request (s), less the client's own interval."""
        begin, end = self.outage()
        return max(0.0, end - begin - self.interval)

    def outage(self):
        """(last good end before the longest gap, first good end after it). A service that has not come back has
        no such figure: it would only tell how long somebody has looked."""
        ends = self._served_in_turn()
        if len(ends) < 2:
            raise LabError(f"only {len(ends)} requests were served; first words: "
                           f"{[word for _, _, word in self.requests[:5]]}")
        if self.until - ends[-1] > STILL_SERVED * self.interval:
            raise LabError(f"nothing was served in the last {self.until - ends[-1]:.3f} s")
        return max(zip(ends, ends[1:]), key=lambda pair: pair[1] - pair[0])

    def first_served_after(self, moment):
        """End of the first good request that began after `moment`, or None."""
        return next((end for begin, end, word in self.requests if word == "ok" and begin >= moment), None)

    def check_exclusive(self):
        """Never both nodes with the address. The checkers of the traces cover the sampler's pauses."""
        if self.both:
            raise LabError(f"both nodes held {VIP} in {self.both} of {self.samples} samples: {self.pictures[-8:]}")
        if not self.samples:
            raise LabError("the sampler has failed: no proof that the address was exclusive")
        timing.record("longest pause of the sampler", self.longest_pause, 0.25)

    def lost(self):
        """The requests that failed. One that only took too long counts where times are judged."""
        return [entry for entry in self.requests if entry[2] != "ok" and (timing.JUDGED or entry[2] != "TIMEOUT")]

    def check_undisturbed(self):
        """One node held the address all the time, no request was lost, and the service answered at the end."""
        holders = {tuple(node for node, held in picture.items() if held == "1") for _, picture in self.pictures}
        if len(holders) != 1 or len(holders.pop()) != 1:
            raise LabError(f"the address did not stay on one node: {self.pictures[-8:]}")
        if lost := self.lost():
            raise LabError(f"{len(lost)} of {len(self.requests)} requests failed: {lost[:5]}")
        timing.record("longest pause of a service that nothing happens to", self.gap(), PAUSE)

    def fenced(self, domain):
        """Times at which the fence host had switched this domain off (or found it off already)."""
        return [moment for moment, line in self.fence if fencehost.seen_off(line) == domain]

    def held(self, node):
        """Times at which `node` got the address."""
        found, before = [], None
        for moment, picture in self.pictures:
            if picture[node] == "1" and before != "1":
                found.append(moment)
            before = picture[node]
        return found


class Watch:
    """with Watch(lab) as watch: ... ; seen = watch.stop(). Both processes run from enter to stop()."""

    def __init__(self, lab, settle=0.3):
        self.lab, self.settle = lab, settle
        self.folder = lab.settings.data
        # A hundred requests a second are more than an emulated machine serves on a slow host.
        self.interval = 0.1 if lab.settings.vm else 0.01
        self.children = []
        self.seen = None

    def _start(self, argv):
        child = subprocess.Popen(argv, stdin=subprocess.DEVNULL, start_new_session=True)
        hypervisor.favour_process(self.lab.settings, child.pid)
        self.lab.journal().add_process(child.pid, "watch")
        self.children.append(child)

    def __enter__(self):
        settings = self.lab.settings
        files = [pathlib.Path(self.folder, name) for name in ("client", "sampler")]
        for file in files:
            file.unlink(missing_ok=True)
        client = [os.path.join(HERE, "client.py"), VIP, "80", f"{self.folder}/client", str(self.interval)]
        self._start(network.inside(settings, client))
        lab = settings.id + ("/vm" if settings.vm else "")
        self._start([os.path.join(HERE, "sampler.py"), lab, VIP, f"{self.folder}/sampler"])
        # A fault before the first request would have no begin, and any later pause would be taken for the outage.
        procs.wait_until(lambda: all(file.exists() for file in files) and files[1].stat().st_size, timing.timeout(20),
                         "client and sampler run", 0.01)
        time.sleep(self.settle)
        return self

    def __exit__(self, kind, value, trace):
        if self.seen is None:
            self.stop(0)

    def _requests(self):
        with open(f"{self.folder}/client", encoding="ascii") as lines:
            fields = [line.split(" ", 2) for line in lines.read().split("\n")[:-1]]
        return sorted(((float(begin), float(end), word) for begin, end, word in fields), key=lambda entry: entry[1])

    def wait_served(self, timeout):
        """Until a request that begins from now on has got its page. To ask a node again and again instead would take
        the processor from what is being measured."""
        since = time.time()
        procs.wait_until(lambda: any(begin > since and word == "ok" for begin, _, word in self._requests()),
                         timing.timeout(timeout), f"a page from {VIP}", 0.2)

    def _is_decided(self, moment):
        """Whether the requests so far tell if the service answered at `moment`. A slow answer is no outage."""
        begin, _, word = max(self._requests(), default=(0, 0, "none"))
        return word != "ok" or begin >= moment

    def stop(self, settle=None):
        """Waits a moment, ends both and returns Seen."""
        time.sleep(self.settle if settle is None else settle)
        until = time.time()
        if settle != 0:
            procs.wait_until(lambda: self._is_decided(until), timing.timeout(5), "the client's last request")
        for child in self.children:
            child.send_signal(signal.SIGTERM)
        for child in self.children:
            try:
                child.wait(timing.timeout(5))
            except subprocess.TimeoutExpired:
                child.kill()
                child.wait(5)
        self.children = []
        pictures, fence, last = [], [], ("0", "0", "0")
        names = list(self.lab.nodes)
        with open(f"{self.folder}/sampler", encoding="ascii") as lines:
            for line in lines:
                words = line.split()
                if words[0] == "end":
                    last = words[1:]
                elif words[0] == "fence":
                    fence.append((float(words[1]), line.rstrip("\n").split(" ", 2)[2]))
                else:
                    pictures.append((float(words[0]), dict(zip(names, words[1:]))))
        self.seen = Seen(self._requests(), pictures, int(last[0]), float(last[1]), int(last[2]), fence, self.interval,
                         until)
        return self.seen
