# SPDX-License-Identifier: Apache-2.0
"""Servers without a check: a hung one is reported, one at its limit is not, and two on one port are found."""

import contextlib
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
PREPARE = f"""systemctl disable --now nginx apache2
printf '%s\\n' global 'maxconn 4' defaults 'mode http' 'timeout client 5m' 'frontend web' 'bind {VIP}:80' \\
    'http-request return status 200' >/etc/haproxy/haproxy.cfg
echo 'server {{ listen 10.77.0.101:80; listen [::1]:8081 reuseport; }}' >/etc/nginx/sites-available/default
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


def _signal_workers(c, unit, signal):
    c.sh("server1", f"pkill -{signal} -P $(systemctl show -P MainPID {unit})")


def test_a_hung_server_is_reported(c):
    """haproxy, nginx and Apache, with open connections. Nothing restarts, and the services can be moved away."""
    _set_up(c)
    for unit, host, port in (("haproxy", VIP, 80), ("apache2", "127.0.0.1", 8082)):
        with _clients(c, host, port, 6):
            for _ in range(16):  # a hang would have been reported by then
                time.sleep(1)
                expect("OK" in _health(c), f"{unit} is at its limit: {_health(c)}")
            expect(_waiting(c, port) > 0, f"{unit} has not reached its limit")
    for unit, host, port in (("haproxy", VIP, 80), ("nginx", "::1", 8081), ("apache2", "127.0.0.1", 8082)):
        before = c.unit_start("server1", unit)
        with _clients(c, host, port, 2):
            time.sleep(1)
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


def test_two_services_on_one_port(c):
    """Once nginx listens on all addresses, the health says so, and a standby that would end a service is refused."""
    _set_up(c)
    c.duet("server1", "resource move nginx-group server4 --wait=60")
    c.sh("server4", "echo 'server { listen 80; }' >/etc/nginx/sites-available/default; systemctl restart nginx")
    _wait_health(c, "cannot share a node")
    done = c.duet("server1", "node standby server1", check=False)
    expect(done.returncode == 107 and "haproxy and nginx cannot share a node" in done.stderr, str(done))


for _test in (test_a_hung_server_is_reported, test_two_services_on_one_port):
    _test.fresh = _test.slow = True
    _test.recipe = "web"
