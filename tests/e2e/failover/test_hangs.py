# SPDX-License-Identifier: Apache-2.0
"""Servers without a check: a hung one is restarted, one at its limit is not, and two on one port are found.
The servers are haproxy, nginx and Apache."""

import contextlib
import json
import time

from harness.runner import expect
from lab.settings import VIP

CLIENTS = """import socket, sys, time
held = []
for _ in range(int(sys.argv[3])):
    held.append(socket.create_connection((sys.argv[1], int(sys.argv[2]))))
    held[-1].send(b"GET / HTTP/1.1\\r\\n")
    time.sleep(0.1)
time.sleep(120)
"""
ASK = """import socket, sys
def is_answered():
    try:
        with socket.create_connection((sys.argv[1], int(sys.argv[2])), 0.5) as server:
            server.send(b"GET / HTTP/1.0\\r\\n\\r\\n")
            return server.recv(4) == b"HTTP"
    except OSError:
        return False
print(all([is_answered() for _ in range(int(sys.argv[3]))]))
"""
# A server that hangs on demand after its next client, and then ignores SIGTERM. It runs under the name nginx.
MOCK = """import os, signal, socket, time
listener = socket.create_server(("127.0.0.1", 8083))
while not os.path.exists("/run/mock/hang"):
    with listener.accept()[0] as client:
        client.recv(100)
        client.send(b"HTTP")
signal.signal(signal.SIGTERM, signal.SIG_IGN)
while os.path.exists("/run/mock/compute"):
    pass
time.sleep(3600)
"""
MOCK_UNIT = """[Service]
RuntimeDirectory=mock
ExecStart=/opt/mock/nginx /root/mock.py
ExecStop=/bin/sh -c 'while test -e /run/mock/slow-stop; do sleep 0.2; done'
"""
PREPARE = f"""systemctl disable --now nginx apache2
printf '%s\\n' global 'maxconn 4' defaults 'mode http' 'timeout client 5m' 'frontend web' 'bind {VIP}:80' \\
    'http-request return status 200' >/etc/haproxy/haproxy.cfg
echo 'server {{ listen 10.77.0.101:80; listen [::1]:8081 reuseport; }}' >/etc/nginx/sites-available/default
sed -i 's/^worker_processes .*/worker_processes 2;/' /etc/nginx/nginx.conf
echo 'Listen 8082' >/etc/apache2/ports.conf
a2dismod -q -f mpm_event reqtimeout; a2enmod -q mpm_prefork
printf '%s\\n' 'StartServers 4' 'MaxRequestWorkers 4' >/etc/apache2/mods-available/mpm_prefork.conf"""
WAITS = "does not answer on server1: clients wait"


def _health(c):
    return next(line for line in c.text_status("server4").splitlines() if line.startswith("Health"))


def _wait_health(c, words):
    c.wait(lambda: words in _health(c), 45, f"the health says '{words}'", 0.5)


def _set_up(c):
    c.pair()
    for name, node in c.nodes.items():
        node.write("/root/clients.py", CLIENTS)
        node.write("/root/ask.py", ASK)
        c.sh(name, PREPARE)
    c.duet("server1", "stonith create vmfence fence_xvm 'pcmk_host_map=server1:Node1;server4:Node4'")
    c.duet("server1", "node standby server4")
    for options in (f"--vip={VIP}/24 --service=haproxy", "--vip=10.77.0.101/24 --service=nginx", "--service=apache2"):
        done = c.duet("server1", f"init TestCluster server4 {options} --wait=60")
        said = done.stdout + done.stderr
        expect("would not start" not in said and "--check-url" in said, str(done))
    c.duet("server1", "node unstandby server4")
    _wait_health(c, "OK")


@contextlib.contextmanager
def _clients(c, host, port, count):
    """They begin a request, and never finish it."""
    c.sh("server1", f"systemd-run -q --collect -u clients python3 /root/clients.py {host} {port} {count}")
    try:
        yield
    finally:
        c.sh("server1", "systemctl stop clients")


def _waiting(c, port):
    return sum(int(line.split()[1]) for line in c.sh("server1", f"ss -Hltn sport = :{port}").splitlines())


def _connected(c, port):
    return len(c.sh("server1", f"ss -Htn state established sport = :{port}").splitlines())


def _signal_workers(c, unit, signal):
    c.sh("server1", f"pkill -{signal} -P $(systemctl show -P MainPID {unit})")


def test_a_hung_server_is_reported(c):
    """haproxy, nginx and Apache, with open connections. With restart-if-hung=false, they can only be moved away."""
    _set_up(c)
    c.duet("server1", "resource defaults update restart-if-hung=false")
    for unit, host, port in (("haproxy", VIP, 80), ("apache2", "127.0.0.1", 8082)):
        with _clients(c, host, port, 6):
            for _ in range(16):  # a hang would have been reported by then
                time.sleep(1)
                expect("OK" in _health(c), f"{unit} is at its limit: {_health(c)}")
            expect(_waiting(c, port) > 0, f"{unit} has not reached its limit")
    for unit, host, port in (("haproxy", VIP, 80), ("nginx", "::1", 8081), ("apache2", "127.0.0.1", 8082)):
        before = c.unit_start("server1", unit)
        with _clients(c, host, port, 2):
            c.wait(lambda: _connected(c, port) >= 2 and not _waiting(c, port), 5, f"{unit} has accepted the clients")
            _signal_workers(c, unit, "STOP")
            c.sh("server1", f"timeout 5 python3 -c 'import socket; socket.create_connection((\"{host}\", {port}))'")
            _wait_health(c, f"DOWN - {unit} {WAITS}")
            _signal_workers(c, unit, "CONT")
            _wait_health(c, "OK")
        expect(c.unit_start("server1", unit) == before, f"{unit} was restarted")
    _signal_workers(c, "haproxy", "STOP")
    with _clients(c, VIP, 80, 1):
        _wait_health(c, WAITS)
        c.duet("server1", "node standby server1 --safe --wait=60")
    expect(c.where("haproxy") == "server4" and not c.failed_actions(), c.text_status("server1"))


def _ask(c, host, port, count=1):
    """Whether all requests are answered. One that is not stays in the server's queue."""
    return c.sh("server1", f"python3 /root/ask.py {host} {port} {count}").strip() == "True"


@contextlib.contextmanager
def _restarted(c, unit, host, port):
    """The block makes the server hang. It then answers again on server1, and no node is fenced."""
    before = c.unit_start("server1", unit), c.fencings()
    yield
    _ask(c, host, port)
    _wait_health(c, f"{unit} {WAITS}")
    c.wait(lambda: "clients wait" in str(c.failed_actions()), 20, f"the monitor of {unit} fails", 0.5)
    c.wait(lambda: c.unit_start("server1", unit) != before[0] and _ask(c, host, port, 10), 15, f"{unit} answers", 0.5)
    expect(c.fencings() == before[1], c.text_status("server1"))
    c.clean_up("server1")
    _wait_health(c, "OK")


def _is_only_reported(c, unit):
    before = c.unit_start("server1", unit)
    _wait_health(c, f"{unit} {WAITS}")
    time.sleep(16)  # it would have been restarted by then
    expect(c.unit_start("server1", unit) == before and not c.failed_actions(), c.text_status("server1"))


def test_a_hung_server_is_restarted(c):
    """All workers or one with its own socket, in a group or a clone; a frozen unit only once it is managed again."""
    _set_up(c)
    c.duet("server1", "resource op defaults update on-fail=fence")
    for unit, host, port in (("haproxy", VIP, 80), ("apache2", "127.0.0.1", 8082)):
        with _restarted(c, unit, host, port):
            _signal_workers(c, unit, "STOP")
    with _clients(c, "::1", 8081, 12), _restarted(c, "nginx", "::1", 8081):  # open connections, as at a limit
        c.wait(lambda: len(c.sh("server1", "ss -Htn sport = :8081").splitlines()) >= 12, 20, "the clients connect")
        c.sh("server1", "pkill -STOP -o -P $(systemctl show -P MainPID nginx)")
        c.sh("server1", "systemd-run -q --collect python3 /root/ask.py ::1 8081 150")  # the other worker stays busy
    with _restarted(c, "haproxy", VIP, 80):
        c.duet("server1", "resource unmanage haproxy")
        c.sh("server1", "systemctl freeze haproxy")
        _ask(c, VIP, 80)
        _is_only_reported(c, "haproxy")
        c.duet("server1", "resource manage haproxy")


def test_a_hung_instance_is_restarted(c):
    """Of a clone of haproxy or nginx, only the instance that hangs restarts."""
    _set_up(c)
    for name in c.nodes:
        c.sh(name, "sysctl -qw net.ipv4.ip_nonlocal_bind=1")
    groups = json.loads(c.duet("server1", "config --output-format=json").stdout)["groups"]
    for unit, host, port in (("haproxy", VIP, 80), ("nginx", "10.77.0.101", 80)):
        group = next(one["id"] for one in groups if unit in one["members"])
        c.duet("server1", f"resource group remove {group} {unit} --wait=60")
        c.duet("server1", f"resource clone {unit} --wait=60")
        c.duet("server1", f"constraint colocation add {group} with {unit}-clone --wait=60")
        other = c.unit_start("server4", unit)
        with _restarted(c, unit, host, port):
            _signal_workers(c, unit, "STOP")
        expect(c.unit_start("server4", unit) == other, f"{unit} was restarted on server4")


def test_the_restart_spares_workers_and_nodes(c):
    """A worker that computes is left alone, and a deadlocked one is killed. A stop that times out only blocks."""
    c.ready("server1")
    for name, node in c.nodes.items():
        node.write("/root/ask.py", ASK)
        node.write("/root/mock.py", MOCK)
        node.write("/etc/systemd/system/mock.service", MOCK_UNIT)
        c.sh(name, "mkdir /opt/mock; cp -L /usr/bin/python3 /opt/mock/nginx; systemctl daemon-reload")
    c.duet("server1", "resource create mock systemd:mock op stop timeout=12s --group hagroup --wait=30")
    with _restarted(c, "mock", "127.0.0.1", 8083):
        c.sh("server1", "touch /run/mock/hang /run/mock/compute")
        _ask(c, "127.0.0.1", 8083, 2)
        _is_only_reported(c, "mock")
        c.sh("server1", "rm /run/mock/compute")
    fencings = c.fencings()
    c.sh("server1", "touch /run/mock/hang /run/mock/slow-stop")
    _ask(c, "127.0.0.1", 8083, 2)
    c.wait(lambda: "no node is fenced for the recovery" in c.duet("server4", "why mock", check=False).stdout, 60,
           "the failed stop blocks", 1)
    c.sh("server1", "rm /run/mock/slow-stop")
    c.clean_up("server1", "mock")
    c.wait(lambda: _ask(c, "127.0.0.1", 8083), 30, "mock answers", 0.5)
    expect(c.fencings() == fencings, c.text_status("server1"))


def test_two_services_on_one_port(c):
    """Once nginx listens on all addresses, the health says so, and a standby that would end a service is refused."""
    _set_up(c)
    c.duet("server1", "resource move nginx-group server4 --wait=60")
    c.sh("server4", "echo 'server { listen 80; }' >/etc/nginx/sites-available/default; systemctl restart nginx")
    _wait_health(c, "cannot share a node")
    done = c.duet("server1", "node standby server1", check=False)
    expect(done.returncode == 107 and "haproxy and nginx cannot share a node" in done.stderr, str(done))


for _test in (test_a_hung_server_is_reported, test_a_hung_server_is_restarted, test_a_hung_instance_is_restarted,
              test_two_services_on_one_port):
    _test.fresh = _test.slow = True
    _test.recipe = "web"
test_the_restart_spares_workers_and_nodes.fresh = test_the_restart_spares_workers_and_nodes.slow = True
