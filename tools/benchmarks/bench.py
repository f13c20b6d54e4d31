# SPDX-License-Identifier: Apache-2.0
"""The same service on the same two nodes under Duet and under Pacemaker, measured by the same client."""

import collections
import contextlib
import os
import statistics
import time

from lab import build, commands, debs, example, procs, released
from lab.journal import Journal
from lab.node import Node
from lab.settings import NODES, VIP, LabError
from lab.waiting import WaitingClients
from lab.watch import Watch

PUPPET = "/usr/lib/ocf/resource.d/labtest/Puppet"  # a test agent that is slow or fails on demand

DEVICE = ["vmfence", "fence_xvm", "pcmk_host_map=server1:Node1;server4:Node4", "op", "monitor", "interval=30s"]
ADDRESS = ["VIP", "ocf:heartbeat:IPaddr2", f"ip={VIP}", "cidr_netmask=24", "op", "monitor", "interval=30s"]
SERVICE = ["haproxy", "systemd:haproxy", "op", "monitor", "interval=60s"]
CHECK = {"check-url": "http://127.0.0.2/alive", "check-start-period": "0s", "check-kill-after": "500ms"}  # cluster.sh
HANG_LIMIT = 20  # seconds
RESOURCES = [["stonith", "create", *DEVICE], ["resource", "create", *ADDRESS], ["resource", "create", *SERVICE],
             ["resource", "group", "add", "hagroup", "VIP", "haproxy"]]


def files():
    """The tutorial's files and the agent of the failed stop and the slow start, the same for both managers."""
    return {**example.files(), PUPPET: (os.path.join(build.ROOT, "tests/e2e/agents/Puppet"), 0o755)}


def wait_online(node, tool):
    """Waits until `duet status` or `pcs status` of the node says that both are online."""
    procs.wait_until(lambda: "Online: [ server1 server4 ]" in node.run([tool, "status"], check=False).stdout, 60,
                     "both nodes online", 0.2)


class DuetPair:
    """Duet: the cluster forms by itself from the lab's corosync.conf."""

    name, recipe, tool = "duet", "base", "duet"
    sure = ["--yes"]
    daemons = ("duetd", "duet-execd", "duet-admind")

    def __init__(self, lab):
        self.lab = lab

    def packages(self) -> debs.Packages | None:
        """The packages that the nodes and their host get in place of the build's."""
        return None

    def up(self, journal, build_dir, database=False, two_hosts=False):
        """A new lab with the tutorial's group running; or with PostgreSQL installed and only the fence device."""
        packages = self.packages()
        self.lab.up(journal, "database" if database else self.recipe, None if packages else build_dir, files=files(),
                    packages=packages, two_hosts=two_hosts)
        self.lab.wait_corosync(40)
        node = self.lab.node("server1")
        wait_online(node, "duet")
        code = self.lab.node("server4").run([self.tool, "token"]).stdout.strip()
        node.run([self.tool, "cluster", "auth", "server4", f"--token={code}"])
        for words in RESOURCES[:1] if database else RESOURCES:
            node.run([self.tool, *words], timeout=120)

    def stop_all(self):
        """Stops the cluster on both nodes, down to cold daemons."""
        for node in self.lab.nodes.values():
            node.run(["systemctl", "stop", "duetd", "duet-execd", "corosync"], timeout=120)

    def start_all(self):
        """Starts it; returns at once."""
        command = ["systemctl", "start", "corosync", "duet-execd", "duetd"]
        return [node.popen(command) for node in self.lab.nodes.values()]


class FastDuetPair(DuetPair):
    """Duet with `token=fast`. That matters only where corosync has to find the loss."""

    name = "duet-fast"
    only = ("power_cut", "cable_pulled", "frozen")

    def up(self, journal: Journal, build_dir: str, database: bool = False, two_hosts: bool = False) -> None:
        """The token is changed on the running cluster, as an administrator would do it."""
        super().up(journal, build_dir, database, two_hosts)
        self.lab.node("server1").run([self.tool, "cluster", "config", "update", "totem", "token=fast"])


class StatelessDuetPair(DuetPair):
    """Duet without a fence device, as `duet init --stateless` sets it up. It has only keepalived's rows."""

    name = "duet-stateless"


class ReleasedDuetPair(DuetPair):
    """The last release. Its figures show whether a row has become worse."""

    def packages(self) -> debs.Packages:
        """The first call builds them from the history."""
        return released.packages(released.RELEASES[-1])


class PacemakerPair:
    """Pacemaker and pcs of Debian 12, set up by pcs with its defaults."""

    name, recipe, tool = "pacemaker", "pacemaker", "pcs"
    settings = []
    sure = ["--force"]
    daemons = ("pacemakerd", "pacemaker-based", "pacemaker-fenced", "pacemaker-execd", "pacemaker-attrd",
               "pacemaker-schedulerd", "pacemaker-controld", "pcsd")

    def __init__(self, lab):
        self.lab = lab

    def up(self, journal, _, database=False, two_hosts=False):
        """A new lab; pcs authenticates, sets up, starts and creates the same group."""
        self.lab.up(journal, "pacemaker-database" if database else self.recipe, None, cluster=False, files=files(),
                    two_hosts=two_hosts)
        for node in self.lab.nodes.values():
            node.sh("echo hacluster:lab | chpasswd; systemctl start pcsd")
        for node in self.lab.nodes.values():
            procs.wait_until(lambda node=node: ":2224" in node.sh("ss -Hnlt"), 30, "pcsd listens", 0.2)
        node = self.lab.node("server1")
        names = [spec.name for spec in NODES]
        node.run(["pcs", "host", "auth", *names, "-u", "hacluster", "-p", "lab"], timeout=60)
        node.run(["pcs", "cluster", "setup", "TestCluster", *names, *self.settings], timeout=90)
        node.run(["pcs", "cluster", "start", "--all"], timeout=90)
        wait_online(node, "pcs")
        for words in RESOURCES[:1] if database else RESOURCES:
            node.run(["pcs", *words], timeout=120)

    def stop_all(self):
        """Stops the cluster on both nodes."""
        self.lab.node("server1").run(["pcs", "cluster", "stop", "--all"], timeout=120)

    def start_all(self):
        """Starts corosync and pacemaker on both nodes; returns at once."""
        return [node.popen(["systemctl", "start", "pacemaker"]) for node in self.lab.nodes.values()]


class TunedPacemakerPair(PacemakerPair):
    """Pacemaker with the corosync timeouts of `duet cluster setup`. They matter only where a node is lost."""

    name = "pacemaker-tuned"
    settings = ["transport", "knet", "link", "ping_interval=200", "ping_timeout=1500", "pong_count=1",
                "totem", "token=3000", "consensus=300", "hold=100"]
    only = ("power_cut", "cable_pulled", "frozen", "failed_stop")


PAIRS = {pair.name: pair for pair in (DuetPair, FastDuetPair, PacemakerPair, TunedPacemakerPair)}


class Bench:
    """All measurements of one pair, as {name: [seconds or MiB]}."""

    def __init__(self, lab, pair, progress):
        self.lab, self.pair, self.progress = lab, pair, progress
        self.results = {}
        self.remarks = {}

    def note(self, name, value):
        """One measured value."""
        self.results.setdefault(name, []).append(value)
        self.progress.say(f"{self.pair.name}: {name}: {value:.3f}")

    def remark(self, name: str, text: str) -> None:
        """Counts an outcome that a value cannot tell."""
        self.results.setdefault(name, [])
        self.remarks.setdefault(name, collections.Counter())[text] += 1
        self.progress.say(f"{self.pair.name}: {name}: {text}")

    def tool(self, node, *words, timeout=120):
        """duet or pcs on a node."""
        return self.lab.node(node).run([self.pair.tool, *words], timeout=timeout)

    @staticmethod
    def serves(node):
        """Whether the node holds the address and runs haproxy."""
        script = f"ip -o address show to {VIP} | grep -q . && systemctl is-active -q haproxy && echo yes"
        try:
            return node.is_on() and node.sh(script, check=False) == "yes"
        except LabError:
            return False

    def active(self):
        """The node that serves, or None."""
        return next(filter(self.serves, self.lab.nodes.values()), None)

    def settled(self, timeout=90):
        """Waits until one node serves, for 5 s the same one, and both are online; returns the active node.
        Pacemaker without stickiness moves a group back by itself, seconds after a node may run something again."""
        def complete():
            node = self.active()
            if node is None:
                return None
            shown = node.run([self.pair.tool, "status"], check=False, timeout=20).stdout
            return node if "Online: [ server1 server4 ]" in shown else None
        def stays():
            before = complete()
            if before is None:
                return None
            time.sleep(5)
            return before if complete() is before else None
        return procs.wait_until(stays, timeout, "settled", 0.3)

    def outage(self, name, harm, timeout=100, settled=True):
        """Harm to the active node, and how long nothing is served."""
        node = self.settled() if settled else self.active()
        with Watch(self.lab) as watch:
            began = time.time()
            harm(node)
            procs.wait_until(lambda: self._served_since(began + 0.05), timeout, f"{name}: served again", 0.1)
            seen = watch.stop(2.5)
        seen.check_exclusive()
        self.note(name, seen.gap())
        self.tool((self.active() or node).name, "resource", "cleanup")

    def _served_since(self, moment):
        """Whether requests failed after `moment` and the last twenty were served."""
        with open(os.path.join(self.lab.settings.data, "client"), encoding="ascii") as lines:
            words = [line.split() for line in lines.read().split("\n")[:-1]]
        after = [word for word in words if len(word) == 3 and float(word[0]) >= moment]
        moved = any(word[2] != "ok" for word in after) or time.time() - moment > 6
        return moved and len(after) > 20 and all(word[2] == "ok" for word in after[-20:])

    def cold_start(self):
        """systemctl start on both nodes, to the first page."""
        self.settled()
        self.pair.stop_all()
        is_cold = self.active() is None
        with Watch(self.lab) as watch:
            began = time.time()
            for start in self.pair.start_all():
                start.wait(90)
            procs.wait_until(self.active, 90, "served", 0.1)
            seen = watch.stop(2)
        if is_cold:
            self.note("cold start to served", seen.first_served_after(began) - began)
        else:
            self.remark("cold start to served", "not measured: the stop left the service running")

    def wait_moved(self, watch, began, other, timeout):
        """Until `other` serves. The node is asked only when the client has its page again: asking all the while would
        take the processor from what is measured."""
        procs.wait_until(lambda: self._served_since(began), timeout, "served again", 0.2)
        procs.wait_until(lambda: self.serves(other), timeout, f"{other.name} serves", 0.1)
        seen = watch.stop(1.5)
        seen.check_exclusive()
        return seen

    def standby(self, what="standby of the active node"):
        """Standby of the active node, and back."""
        node = self.settled()
        other = next(n for n in self.lab.nodes.values() if n is not node)
        with Watch(self.lab) as watch:
            began = time.time()
            self.tool(node.name, "node", "standby", node.name)
            seen = self.wait_moved(watch, began, other, 60)
        self.note(what, seen.gap())
        self.tool(node.name, "node", "unstandby", node.name)

    def standby_own_agent(self):
        """The same with Duet's own agent for the address, which is a program instead of a shell script."""
        if self.pair.name == "duet":
            self.replace_address_agent("ocf:duet:IPaddr2")
            self.standby("standby of the active node, with ocf:duet:IPaddr2")
            self.replace_address_agent(ADDRESS[1])

    def replace_address_agent(self, agent):
        """The group's address is created again with another agent."""
        self.tool("server1", "resource", "delete", "VIP", "--yes")
        self.tool("server1", "resource", "create", "VIP", agent, *ADDRESS[2:], "--group", "hagroup", "--before",
                  "haproxy")

    @contextlib.contextmanager
    def host_notices(self):
        """Duet's device listens to its host, as after `duet init` and in the demo."""
        if self.pair.tool == "duet":
            wait_online(self.lab.node("server1"), "duet")
            self.tool("server1", "stonith", "update", "vmfence", "notice=yes")
        yield
        if self.pair.tool == "duet":
            self.tool(self.settled().name, "stonith", "update", "vmfence", "notice=no")

    def power_cut_told(self):
        """A power cut that the fence host tells the other node."""
        if self.pair.name == "duet":
            with self.host_notices():
                self.node_lost("power cut of the active node, told by its host", Node.crash)

    def power_cut(self):
        """A power cut that nobody tells, as with a management controller."""
        self.node_lost("power cut of the active node", Node.crash)

    def cable_pulled(self):
        """The active node keeps running without its network."""
        with self.host_notices():
            self.node_lost("cable of the active node pulled", Node.unplug)

    def frozen(self):
        """The active node hangs."""
        with self.host_notices():
            self.node_lost("active node frozen", Node.freeze)

    def waiting_clients(self) -> None:
        """How long after the takeover the last of 1,000 clients with an open connection learns that it is lost."""
        self.settled()
        if self.pair.tool == "duet":
            self.tool("server1", "resource", "meta", "VIP", "tickle-clients=true")
        with self.host_notices():
            node = self.settled()
            other = next(one for one in self.lab.nodes.values() if one is not node)
            with Watch(self.lab) as watch, WaitingClients(self.lab.settings, VIP, 1000) as clients:
                node.unplug()
                watch.wait_served(90)
                told = clients.last_told(HANG_LIMIT)
                taken = watch.stop().held(other.name)[0]
            self.note(f"1,000 waiting clients know, after the takeover (given up after {HANG_LIMIT} s)",
                      HANG_LIMIT if told is None else told - taken)
            if self.pair.tool == "keepalived":
                node.destroy()
            self.bring_back(node)

    def node_lost(self, what, harm):
        """The active node is lost and fenced; its return is not part of the figure."""
        node = self.settled()
        other = next(n for n in self.lab.nodes.values() if n is not node)
        with Watch(self.lab) as watch:
            began = time.time()
            harm(node)
            seen = self.wait_moved(watch, began, other, 90)
        self.note(what, seen.gap())
        self.note(f"{what}: served after the verified off", self.served_after_off(seen, node))
        self.bring_back(node)

    def served_after_off(self, seen, node):
        """Seconds from the first confirmation of the fence host that `node` is off to the first served request."""
        off = seen.fenced(node.spec.domain)
        if not off:
            raise LabError(f"{node.name} was not fenced")
        return seen.first_served_after(off[0]) - off[0]

    def bring_back(self, node):
        """A node that was fenced is booted and a member again."""
        if not node.is_on():
            node.start()
        node.wait_booted()
        if self.pair.tool == "pcs":
            node.run(["systemctl", "start", "pcsd", "pacemaker"], timeout=60)

    def failed_stop(self):
        """The last member of the group cannot be stopped: its node is fenced, then the group starts elsewhere."""
        node = self.settled()
        other = next(n for n in self.lab.nodes.values() if n is not node)
        self.tool(node.name, "resource", "create", "bad", "ocf:labtest:Puppet", "--group", "hagroup")
        procs.wait_until(lambda: node.sh("ls /run/puppet/bad/running", check=False), 60, "the test resource runs", 0.2)
        node.sh("echo 1 >/run/puppet/bad/stop.exit")
        with Watch(self.lab) as watch:
            began = time.time()
            self.tool(other.name, "node", "standby", node.name)
            seen = self.wait_moved(watch, began, other, 120)
        self.note("failed stop: gap", seen.gap())
        self.note("failed stop: served after the verified off", self.served_after_off(seen, node))
        self.bring_back(node)
        self.tool(other.name, "node", "unstandby", node.name)
        self.settled()
        self.tool(other.name, "resource", "delete", "bad")

    def slow_start(self):
        """haproxy is killed while an unrelated resource takes 25 s to start; a monitor of 1 s, so that both see it."""
        node = self.settled()
        self.tool(node.name, "resource", "update", "haproxy", "op", "monitor", "interval=1s")
        time.sleep(3)
        self.tool(node.name, "resource", "create", "slow", "ocf:labtest:Puppet", "start_delay=25")
        begun = "grep -qs 'slow start begin' /var/log/puppet.log && echo yes"
        procs.wait_until(lambda: any(n.sh(begun, check=False) == "yes" for n in self.lab.nodes.values()), 30,
                         "the slow start begins", 0.1)
        self.outage("haproxy killed during a slow start elsewhere", self.kill_service, settled=False)
        self.tool(node.name, "resource", "delete", "slow")
        for each in self.lab.nodes.values():
            each.sh("rm -f /var/log/puppet.log")
        self.tool(node.name, "resource", "update", "haproxy", "op", "monitor", "interval=60s")

    @staticmethod
    def kill_service(node):
        """kill -9 of haproxy's main process."""
        node.sh("kill -9 $(systemctl show -p MainPID --value haproxy)")

    def status_time(self, turns=10):
        """How long `status` takes, process start included."""
        node = self.settled()
        script = (f"for n in $(seq {turns}); do s=$(date +%s%N); {self.pair.tool} status >/dev/null; e=$(date +%s%N); "
                  "echo $((e-s)); done")
        for line in node.sh(script, timeout=120).splitlines():
            self.results.setdefault("status command", []).append(int(line) / 1e9)

    def memory(self):
        """PSS of all daemons of the pair on the active node, MiB."""
        node = self.settled()
        total = 0
        script = ("for p in /proc/[0-9]*; do c=$(tr '\\0' ' ' <$p/cmdline 2>/dev/null); case \"$c\" in "
                  + "|".join(f"*{name}*" for name in self.pair.daemons)
                  + ") grep ^Pss: $p/smaps_rollup 2>/dev/null;; esac; done")
        for line in node.sh(script).splitlines():
            total += int(line.split()[1])
        if total == 0:
            raise LabError(f"none of these daemons runs: {self.pair.daemons}")
        self.note("daemons' memory, MiB PSS", total / 1024)

    def add_resources(self, first, last):
        """Creates the resources first..last one by one, each by a command of its own; returns the seconds it took."""
        create = f"{self.pair.tool} resource create many$n ocf:heartbeat:Dummy op monitor interval=60s"
        began = time.monotonic()
        self.active().sh(f"for n in $(seq {first} {last}); do {create} >/dev/null || exit 1; done", timeout=600)
        return time.monotonic() - began

    def processor_ticks(self, node):
        """Clock ticks (1/100 s) that the daemons of the pair used on a node so far, without their children."""
        script = ("for p in /proc/[0-9]*; do c=$(tr '\\0' ' ' <$p/cmdline 2>/dev/null); case \"$c\" in "
                  + "|".join(f"*/{name}\\ *" for name in self.pair.daemons)
                  + ") cut -d' ' -f14,15 $p/stat 2>/dev/null;; esac; done")
        return sum(int(word) for word in node.sh(script).split())

    def idle_executor(self, seconds: int = 120) -> None:
        """The executor on the node without the group, with the programs that it runs; Duet's examines readiness."""
        active = self.settled()
        node = next(one for one in self.lab.nodes.values() if one is not active)

        def ticks() -> int:
            return sum(map(int, node.sh("cut -d' ' -f14-17 /proc/$(pidof -s duet-execd pacemaker-execd)/stat").split()))
        before = ticks()
        time.sleep(seconds)
        self.note("idle node's executor, % of a core", (ticks() - before) / seconds)

    def many_resources(self, settle=20, seconds=60):
        """50 resources added one by one, and with 100 of them the daemons' processor time at idle, in % of a core."""
        node = self.settled()
        self.note("50 resources one by one", self.add_resources(1, 50))
        self.add_resources(51, 100)
        node.run([self.pair.tool, "resource", "cleanup"])
        time.sleep(settle)
        for node in self.lab.nodes.values():
            before = self.processor_ticks(node)
            time.sleep(seconds)
            self.note("idle with 100 resources, % of a core", float(self.processor_ticks(node) - before) / seconds)

    def questions_and_changes(self, turns=9):
        """Medians of every question and of every kind of change; only Duet's words are known here."""
        if self.pair.name != "duet":
            return
        if self.settled().name != "server1":  # where the tables expect the group
            self.tool("server1", "resource", "move", "hagroup", "server1", "--wait=30")
        for what, table in (("a question", commands.READS), ("a change acknowledged", commands.CHANGES)):
            self.time_commands(what, table, turns)

    def time_commands(self, what: str, table: str, turns: int) -> None:
        """Notes the median of each command of a table of lab.commands."""
        measured = commands.measure(self.settled(), table, turns)
        times = {words: statistics.median(taken) for words, taken in measured.items()}
        slow = sorted(times, key=times.__getitem__)[-5:]
        self.progress.say("slowest: " + ", ".join(f"{words} ({times[words]:.3f})" for words in slow))
        self.results[f"{what}, each kind"] = list(times.values())

    def forming(self, rounds=3):
        """Two machines that know each other become a cluster and start; what was configured is gone."""
        first, second = self.lab.nodes.values()
        for _ in range(rounds):
            self.tool(first.name, "cluster", "destroy", "--all", *self.pair.sure)
            for name, words in (("cluster setup", ["setup", "TestCluster", first.name, second.name]),
                                ("cluster start --all --wait", ["start", "--all", "--wait=60"])):
                began = time.monotonic()
                self.tool(first.name, "cluster", *words)
                self.note(name, time.monotonic() - began)

    def address_deleted(self):
        """The floating address is deleted by hand."""
        self.outage("address deleted", lambda node: node.sh(f"ip address del {VIP}/24 dev eth0"))

    def service_killed(self):
        """haproxy dies."""
        self.outage("haproxy killed", self.kill_service)

    def service_hung(self) -> None:
        """haproxy is stopped by a signal. A manager that does not notice gets the limit as its figure."""
        def hang(node: Node) -> None:
            began = time.time()
            node.run(["systemctl", "kill", "--signal=STOP", "haproxy"])
            time.sleep(2)  # until the client has recorded a timeout
            while time.time() - began < HANG_LIMIT and not self._served_since(began):
                time.sleep(0.2)
            node.run(["systemctl", "kill", "--signal=CONT", "haproxy"], check=False)
        self.tool("server1", "resource", "meta", "haproxy", *(f"{name}={value}" for name, value in CHECK.items()))
        self.outage(f"haproxy hung (continued by hand after {HANG_LIMIT} s)", hang)
        self.tool("server1", "resource", "meta", "haproxy", *(f"{name}=" for name in CHECK))

    ONCE = ("memory", "status_time", "questions_and_changes", "idle_executor")  # while the history has commit 1
    EACH_ROUND = ("cold_start", "address_deleted", "service_killed", "service_hung", "standby", "standby_own_agent",
                  "power_cut", "power_cut_told", "cable_pulled", "frozen", "failed_stop", "slow_start",
                  "waiting_clients")
    LAST = ("many_resources", "forming")

    def all(self, rounds, only=()):
        """Every measurement (or those that `only` names), `rounds` times where that is cheap."""
        for name in (*self.ONCE, *self.EACH_ROUND * rounds, *self.LAST):
            if (not only or name in only) and name in getattr(self.pair, "only", (name,)):
                getattr(self, name)()


def medians(results):
    """{name: (median, worst, count)}."""
    return {name: (statistics.median(values), max(values), len(values)) for name, values in results.items() if values}
