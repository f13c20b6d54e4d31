# SPDX-License-Identifier: Apache-2.0
"""Our agent and Debian's against our host daemon and Debian's, in every direction that has one of ours, on libvirt's
containers: every operation, hash, auth mode and list format, by IPv4 and IPv6; wrong key, unknown domain, groups."""

import contextlib
import dataclasses
import itertools
import os
import threading
import time

from harness.runner import expect, figure
from lab import fencehost, hypervisor, procs
from lab.network import inside
from lab.settings import BRIDGE

# The original is fence_virt and goes by the name that it is called by; our package has moved its link aside.
AGENTS = {"ours": "/usr/libexec/duet/fence_xvm", "original": "/run/original/fence_xvm"}
STRENGTH = ("none", "sha1", "sha256", "sha512")
GROUP = {"ipv4": "225.0.0.12", "ipv6": "ff05::3:1"}
KEY = "/etc/cluster/fence_xvm.key"
WRONG_KEY = "/root/matrix-wrong.key"

CONF = """fence_virtd {{ listener = "multicast"; backend = "libvirt"; module_path = "{modules}"; }}
listeners {{ multicast {{ key_file = "{key}"; interface = "{bridge}"; port = "{port}"; family = "{family}";
  address = "{group}"; hash = "{least}"; auth = "{auth}"; }} }}
backends {{ libvirt {{ uri = "lxc:///system"; }} }}
{groups}
"""

# A container that is there at once and ends at once; it shares the host's files and network and touches neither.
DOMAIN = """<domain type='lxc'><name>{name}</name><memory unit='MiB'>64</memory><vcpu>1</vcpu>
  <resource><partition>/{partition}</partition></resource>
  <os><type>exe</type><init>/bin/sh</init><initarg>-c</initarg>
    <initarg>trap 'exit 0' TERM; while :; do sleep 3600 &amp; wait; done</initarg></os>
  <on_poweroff>destroy</on_poweroff><devices><console type='pty'/></devices></domain>
"""


@dataclasses.dataclass
class Host:
    """A host daemon on a port of its own."""
    kind: str
    family: str
    auth: str
    least: str = "none"
    groups: str = ""
    port: int = 0
    child: object = None

    def agents(self):
        """Debian's daemon with Debian's agent is nothing of ours."""
        return list(AGENTS) if self.kind == "ours" else ["ours"]

    def hashes(self):
        """Those that it takes. Debian's agent refuses to sign nothing and prove something."""
        return [word for word in STRENGTH if STRENGTH.index(word) >= STRENGTH.index(self.least)]


def _all_hosts():
    hosts = [Host(kind, family, auth) for kind, family, auth in itertools.product(AGENTS, GROUP, STRENGTH)]
    for host in hosts:
        if host.kind == "original" and host.auth == "none":
            host.least = "sha1"  # with both none it reads no key and drops what is signed
    only = "groups {{ group {{ ip = \"{0}\"; uuid = \"Node1\"; }} }}"
    for kind in AGENTS:
        hosts.append(Host(kind, "ipv4", "sha256", "sha256", only.format("10.77.0.11")))
        hosts.append(Host(kind, "ipv6", "sha256", "sha256", only.format("fd77::11")))
    for number, host in enumerate(hosts):
        host.port = 2000 + number
    return hosts


def _begin(c, host):
    settings = c.lab.settings
    folder = os.path.join(settings.data, f"matrix{host.port}")
    os.makedirs(folder, mode=0o700, exist_ok=True)
    conf = os.path.join(folder, "fence_virt.conf")
    modules = f"/usr/lib/{os.uname().machine}-linux-gnu/fence-virt"
    with open(os.open(conf, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", encoding="ascii") as out:
        out.write(CONF.format(modules=modules, key=fencehost.key_path(settings), bridge=BRIDGE, port=host.port,
                              family=host.family, group=GROUP[host.family], least=host.least, auth=host.auth,
                              groups=host.groups))
    if host.kind == "ours":
        program = [os.path.join(fencehost.unpacked(settings), "usr/sbin/duet-virtd"), "-F", "-f", conf,
                   "--user", "nobody", "--state-directory", folder,
                   "--run-directory", os.path.join(settings.run, f"matrix{host.port}")]
    else:
        program = ["fence_virtd", "-F", "-f", conf, "-p", os.path.join(folder, "pid")]
    libvirtd = c.journal.last_process("libvirtd")
    command = inside(settings, ["nsenter", f"--mount=/proc/{libvirtd[0]}/ns/mnt", "-W/", *program])
    host.child = procs.spawn(command, os.path.join(settings.logs, f"matrix{host.port}.log"),
                             env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"})
    c.journal.add_process(host.child.pid, f"matrix{host.port}")


def _wait_listening(c, hosts):
    def listening():
        sockets = procs.run(inside(c.lab.settings, ["ss", "-Hnlu"])).stdout
        return all(f":{host.port} " in sockets for host in hosts)
    procs.wait_until(listening, 20, "every host daemon listens")


@contextlib.contextmanager
def _everything(c, hosts, domains):
    """Daemons, IPv6 addresses, a wrong key and containers of the test's own; all undone at the end."""
    settings = c.lab.settings
    host_address = ["ip", "address", "replace", "fd77::1/64", "dev", BRIDGE, "nodad"]
    c.sh("server1", "ip address replace fd77::11/64 dev eth0 nodad")
    c.server1.write(WRONG_KEY, os.urandom(4096), 0o600)
    c.sh("server1", f"mkdir -p /run/original; ln -sf /usr/sbin/fence_virt {AGENTS['original']}")
    procs.run(inside(settings, host_address))
    try:
        for name in domains:
            path = os.path.join(settings.run, name + ".xml")
            with open(path, "w", encoding="utf-8") as out:
                out.write(DOMAIN.format(name=name, partition=settings.cgroup))
            hypervisor.virsh(settings, "define", path)
            hypervisor.virsh(settings, "start", name)
        for host in hosts:
            _begin(c, host)
        _wait_listening(c, hosts)
        yield
    finally:
        for host in hosts:
            if host.child:
                host.child.kill()
                host.child.wait()
        for name in domains:
            hypervisor.virsh(settings, "destroy", name, check=False)
            hypervisor.virsh(settings, "undefine", name, check=False)
        procs.run(inside(settings, ["ip", "address", "del", "fd77::1/64", "dev", BRIDGE]), check=False)
        c.sh("server1", f"ip address del fd77::11/64 dev eth0; rm -f {WRONG_KEY}", check=False)


def _call(c, host, agent, *words, key=KEY, used=None):
    done = c.server1.run([AGENTS[agent], "-k", key, "-i", host.family, "-a", GROUP[host.family], "-p", str(host.port),
                          "-c", used or "sha256", "-C", host.auth, *words], check=False, timeout=60)
    # The original prints this when a call beside it has just taken the port, and goes on with the next one.
    said = done.stdout.replace("Failed to listen: Address already in use\n", "") if agent == "original" else done.stdout
    return done.returncode, said, done.stderr


def _expect(c, host, agent, code, *words, out=None, **more):
    got, said, errors = _call(c, host, agent, *words, **more)
    what = f"{agent} agent, {host.kind} host, {host.family}, auth {host.auth}, {words} {more}"
    expect(got == code, f"{what}: exit {got}, {code} expected: {said} {errors}")
    expect(out is None or out(said), f"{what}: printed {said!r}")


def _questions(c, host, uuids):
    """Status, list, monitor, null by each agent with each hash that this host takes."""
    listed = [f"{name:32s} {uuid} on" for name, uuid in uuids.items()]

    def good_list(text):
        return all(line in text.splitlines() for line in listed)

    for agent, used in itertools.product(host.agents(), host.hashes()):
        if agent == "original" and used == "none" and host.auth != "none":
            continue
        _expect(c, host, agent, 0, "-o", "status", "-H", "Node4", used=used, out=lambda text: text == "Status: ON\n")
        _expect(c, host, agent, 0, "-o", "list", used=used, out=good_list)
        _expect(c, host, agent, 0, "-o", "monitor", used=used, out=lambda text: text == "")
        _expect(c, host, agent, 1, "-o", "null", "-H", "Node4", used=used)
    for agent in host.agents():
        _expect(c, host, agent, 0, "-o", "status", "-u", "-H", uuids["Node4"])
        _expect(c, host, agent, 0, "-o", "list-status", out=good_list)
        # What Debian's daemon does not know is off to it.
        _expect(c, host, agent, 1 if host.kind == "ours" else 2, "-o", "status", "-H", "unknown")
        for operation in ("off", "on", "reboot"):
            _expect(c, host, agent, 1, "-o", operation, "-H", "unknown")


def _permitted(c, host):
    """Of a host whose only group has Node1."""
    for agent in host.agents():
        _expect(c, host, agent, 0, "-o", "status", "-H", "Node1")
        _expect(c, host, agent, 0, "-o", "list", out=lambda text: [row.split()[0] for row in text.splitlines()]
                == ["Node1"])
        for operation in ("status", "off", "on", "reboot"):
            _expect(c, host, agent, 3, "-o", operation, "-H", "Node4")


def _wrong_key(c, host):
    for agent in host.agents():
        _expect(c, host, agent, 1, "-t", "1", "-r", "5", "-o", "off", "-H", "Node4", key=WRONG_KEY)


def _power(c, hosts, agent, domain):
    """Off, on, reboot by this agent on each of these hosts; the container does what the exit code says."""
    settings = c.lab.settings

    def pid():
        path = os.path.join(settings.libvirt_run, "lxc", domain + ".pid")
        with contextlib.suppress(OSError, ValueError), open(path, encoding="ascii") as text:
            return int(text.read())
        return None

    for host in hosts:
        before = pid()
        expect(before is not None, f"{domain} does not run")
        _expect(c, host, agent, 0, "-o", "off", "-H", domain)
        _expect(c, host, agent, 2, "-o", "status", "-H", domain, out=lambda text: text == "Status: OFF\n")
        expect(pid() is None, f"{domain} is said to be off and runs")
        _expect(c, host, agent, 0, "-o", "on", "-H", domain)
        _expect(c, host, agent, 0, "-o", "status", "-H", domain)
        between = pid()
        expect(between not in (None, before), f"{domain} is said to be on: pid {before}, then {between}")
        _expect(c, host, agent, 0, "-o", "reboot", "-H", domain)
        expect(pid() not in (None, between), f"{domain} was not started anew by reboot: pid {between}, then {pid()}")


def _side_by_side(jobs):
    """Runs them in threads, four at once, and tells the first failure."""
    todo, failures, lock = list(jobs), [], threading.Lock()

    def work():
        while True:
            with lock:
                if not todo or failures:
                    return
                job = todo.pop(0)
            try:
                job()
            except Exception as trouble:  # pylint: disable=broad-except
                failures.append(trouble)

    threads = [threading.Thread(target=work) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    if failures:
        raise failures[0]


def test_every_agent_with_every_host(c):
    """Both agents, both hosts, both families: every hash and auth mode, every operation, refusals; power by samples."""
    c.ready("server1")
    began, boots, fencings = time.monotonic(), c.boots(), c.fencings()
    uuids = {name: hypervisor.virsh(c.lab.settings, "domuuid", name).stdout.strip() for name in ("Node1", "Node4")}
    hosts = _all_hosts()
    plain = [host for host in hosts if not host.groups]
    ours4 = [host for host in plain if host.kind == "ours" and host.family == "ipv4"]
    original4 = [host for host in plain if host.kind == "original" and host.family == "ipv4"]
    ours6 = [host for host in plain if host.kind == "ours" and host.family == "ipv6"][2:3]
    original6 = [host for host in plain if host.kind == "original" and host.family == "ipv6"][2:3]
    powers = {"matrix1": ("ours", ours4 + ours6), "matrix2": ("original", ours4 + ours6),
              "matrix3": ("ours", original4 + original6)}
    with _everything(c, hosts, powers):
        _side_by_side([lambda host=host: _questions(c, host, uuids) for host in plain] +
                      [lambda host=host: _permitted(c, host) for host in hosts if host.groups] +
                      [lambda host=host: _wrong_key(c, host) for host in hosts if host.groups])
        # One at a time: libvirt can stall for 2 s while it ends a container, and duet-virtd drops an order that old.
        for name, (agent, some) in powers.items():
            _power(c, some, agent, name)
    figure("the whole matrix of agents and hosts", time.monotonic() - began, 60)
    expect(c.boots() == boots and c.fencings() == fencings, "no node of the cluster was switched off")


test_every_agent_with_every_host.alone = True  # beside other labs, the matrix exceeds its time limit
