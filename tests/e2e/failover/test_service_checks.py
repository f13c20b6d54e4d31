# SPDX-License-Identifier: Apache-2.0
"""What an agent does not see is noticed: a hung service, a second copy of a unit, a lost carrier.
Each kind of check, and the trial of a changed one."""

import re
import time

from harness import checkers
from harness.runner import expect
from lab import procs
from lab.settings import BACKENDS

MAIN = "$(systemctl show -P MainPID haproxy)"
CHECKER = "/usr/libexec/duet/duet-service-check"
SERVER = """
import socket, ssl, sys
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    try:
        client = listener.accept()[0]
        if sys.argv[2:]:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(sys.argv[2])
            client = tls.wrap_socket(client, server_side=True)
            client.recv(4096)
        client.sendall(b"HTTP/1.0 200 OK\\r\\n\\r\\nready")
        client.close()
    except OSError:
        pass
"""
STALLING_SERVER = """
import socket
ENDS = {b"/header": b"", b"/short": b"Content-Length: 9\\r\\n\\r\\nready", b"/stream": b"\\r\\nready",
        b"/whole": b"Content-Length: 5\\r\\n\\r\\nready"}
CHUNK = b"Transfer-Encoding: Chunked\\r\\n\\r\\n5\\r\\nready\\r\\n"
ENDS |= {b"/cut": CHUNK, b"/endless": CHUNK, b"/chunks": CHUNK + b"0\\r\\n\\r\\n"}
listener, held = socket.create_server(("127.0.0.1", 8004)), []
while True:
    held.append(listener.accept()[0])
    if words := held[-1].recv(4096).split():
        held[-1].send(b"HTTP/1.1 200 OK\\r\\n" + ENDS[words[1]])
        if words[1] == b"/cut":
            held.pop().close()
"""


def _failures(c, rid="haproxy"):
    return sum(c.resource(rid)["fail_count"].values())


def _wait_said(c, words, timeout=15):
    c.wait(lambda: words in c.text_status("server4"), timeout, f"server4 says '{words}'", 0.3)


def _wait_restarted(c, before):
    c.wait(lambda: c.unit_start("server1") != before, 15, "haproxy is restarted", 0.3)
    c.wait_served("server1", 10)
    # A haproxy that hangs again before its check has passed would move.
    c.wait(lambda: "haproxy does not answer" not in c.text_status("server1"), 10, "its check has passed")


def test_check_that_never_passes(c):
    """During the start period nothing is restarted, but the health is not OK."""
    c.ready("server1")
    before = c.unit_start("server1")
    c.duet("server1", "resource meta haproxy check-text=absent check-start-period=1min --force")
    _wait_said(c, "WARNING - haproxy does not answer on server1: its check has not passed yet")
    c.duet("server1", "resource meta haproxy check-text= check-start-period=0s")
    _wait_said(c, "Health: OK")
    expect(c.unit_start("server1") == before, "haproxy was restarted")


def test_a_changed_check_is_tried_first(c):
    """From either node, a URL or a script that fails is refused, and haproxy runs on. Only a listed script is run."""
    c.ready("server1")
    c.pair()
    before, listed = c.unit_start("server1"), "/etc/duet/readiness.conf"
    c.sh("server1", f"printf 'test well /bin/true\\ntest ill /bin/false\\n' >>{listed}")
    try:
        for node in c.nodes:
            for settings, status, words in (("check-url=http://127.0.0.1:81/", 107, "connection refused"),
                                            ("check-url= check-script=ill --yes", 107, "fails on server1"),
                                            ("check-url= check-script=ill --dry-run", 107, "fails on server1"),
                                            ("check-url= check-script=true --safe", 107, "has no line 'test true"),
                                            ("check-url= check-script=well --safe --dry-run", 0, "")):
                done = c.duet(node, "resource meta haproxy " + settings, check=False)
                expect(done.returncode == status and words in done.stderr, str(done))
    finally:
        c.sh("server1", f"sed -i '/^test well /d;/^test ill /d' {listed}")
    expect(c.unit_start("server1") == before and not _failures(c), c.text_status("server1"))


def test_service_that_never_answers_moves(c):
    """haproxy starts with wrong ports on one node, and then on both: it moves, stays up, and recovers by itself."""
    c.ready("server1")
    ports = "sed -i '/^ *bind /s/:{}$/:{}/' /etc/haproxy/haproxy.cfg; systemctl try-reload-or-restart haproxy"
    c.duet("server1", "resource meta haproxy check-interval=2s")
    try:
        c.sh("server1", ports.format(80, 81))
        c.wait_served("server4")
        c.sh("server4", ports.format(80, 81))
        _wait_said(c, "DOWN - haproxy does not answer", 30)
        c.wait(lambda: _failures(c) >= 4, 30, "it has been restarted on both nodes", 0.5)
        where = c.wait(lambda: c.where("haproxy"), 10, "it runs")
        c.sh(where, ports.format(81, 80))
        c.wait_served(where)
    finally:
        for name in c.nodes:
            c.sh(name, ports.format(81, 80))
        c.duet("server1", "resource meta haproxy check-interval=")


def test_unfinished_answers(c):
    """A header without its end, or a body short of its length, fails. A stream that stays open passes."""
    c.ready("server1")
    c.server1.write("/run/stalling.py", STALLING_SERVER)
    c.sh("server1", "systemd-run -u stalling python3 /run/stalling.py")
    try:
        c.wait(lambda: ":8004" in c.sh("server1", "ss -Hltn"), 20, "it listens", 0.3)
        for path, verdict in (("header", "failed"), ("short", "failed"), ("whole", "passed"), ("stream", "passed"),
                              ("cut", "failed"), ("endless", "passed"), ("chunks", "passed")):
            said = c.sh("server1", f"{CHECKER} check-interval=50ms check-url=http://127.0.0.1:8004/{path} | head -n 1")
            expect(said.split()[0] == verdict, f"{path}: {said}")
    finally:
        c.sh("server1", "systemctl stop stalling")


def test_hung_haproxy(c):
    """A stopped haproxy is restarted long before its stop would time out, also if it does not react to the stop."""
    c.ready("server1")
    began, children = c.now(), f"$(pgrep -P {MAIN})"
    for count, victims in enumerate((f"{MAIN} {children}", children), 1):
        before = c.unit_start("server1")
        c.sh("server1", f"kill -STOP {victims}")
        _wait_restarted(c, before)
        expect(_failures(c) == count, c.text_status("server1"))
    _wait_said(c, "failed 3 times: no answer within 1s")
    users = c.sh("server1", "ps -o user:20= -C duet-service-check").split()
    expect(users == ["duet-check"], f"the checkers run as {users}")
    drop_in = "/run/systemd/system/haproxy.service.d/deaf.conf"
    c.server1.write(drop_in, "[Service]\nKillSignal=SIGURG\n")
    try:
        before = c.unit_start("server1")
        c.sh("server1", f"systemctl daemon-reload; kill -STOP {children}")
        _wait_restarted(c, before)
    finally:
        c.sh("server1", f"rm {drop_in}; systemctl daemon-reload")
    expect(not c.first_line("server1", "systemd", r"haproxy\.service: .*timed out", began), "a stop has timed out")


def test_no_false_failures(c):
    """Unreachable back ends, a hang during maintenance and a check that cannot run restart nothing."""
    c.ready("server1")
    before = c.unit_start("server1")
    routes = "; ".join(f"ip route {{0}} blackhole {address}" for address in BACKENDS.values())
    c.sh("server1", routes.format("add"))
    time.sleep(5)  # several checks see the outage
    c.sh("server1", routes.format("delete"))
    c.duet("server1", "resource meta haproxy maintenance=true")
    c.sh("server1", f"systemctl kill -s STOP haproxy; sleep 5; systemctl kill -s CONT haproxy; chmod -x {CHECKER}")
    try:
        c.duet("server1", "resource meta haproxy maintenance=")
        _wait_said(c, "the check of haproxy cannot run")
    finally:
        c.sh("server1", f"chmod 755 {CHECKER}")
    c.wait_settled()
    expect(c.unit_start("server1") == before and not _failures(c), c.text_status("server1"))


def test_kinds_of_check(c):
    """TCP, HTTP and HTTPS with statuses, texts and certificates, against servers on the node's loopback."""
    c.ready("server1")
    c.server1.write("/run/server.py", SERVER)
    c.server1.write("/run/c.pem", procs.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj",
                                             "/CN=localhost", "-keyout", "-"]).stdout)
    c.sh("server1", "systemd-run -u plain python3 /run/server.py 8001;"
                    "systemd-run -u secure python3 /run/server.py 8002 /run/c.pem")
    try:
        c.wait(lambda: all(port in c.sh("server1", "ss -Hltn") for port in (":8001", ":8002")), 20, "they listen", 0.3)
        for settings, verdict in (("tcp://127.0.0.1:8001", "passed"),
                                  ("tcp://127.0.0.1:8001 check-text=ready", "passed"),
                                  ("tcp://127.0.0.1:8001 check-text=other", "failed"),
                                  ("tcp://127.0.0.1:80 check-text=ready", "failed"),
                                  ("tcp://127.0.0.1:8003", "refused"),
                                  ("http://127.0.0.2/no-back-end", "passed"),
                                  ("http://127.0.0.2/no-back-end check-status=200", "failed"),
                                  ("https://localhost:8002", "impossible"),
                                  ("https://localhost:8002 check-ca-file=/run/missing", "impossible"),
                                  ("https://localhost:8002 check-ca-file=/run/c.pem check-text=ready", "passed"),
                                  ("https://localhost:8002 check-verify=false check-text=other", "failed")):
            said = c.sh("server1", f"{CHECKER} check-interval=50ms check-url={settings} | head -n 2")
            expect([line.split()[0] for line in said.splitlines()] == [verdict] * 2, f"{settings}: {said}")
    finally:
        c.sh("server1", "systemctl stop plain secure")


def test_check_of_the_promoted_role(c):
    """Only the promoted instance fails, and only when its start period is over."""
    c.ready("server1")
    c.duet("server1", "resource create state ocf:heartbeat:Stateful op monitor interval=60s role=Promoted "
                      "op monitor interval=61s role=Unpromoted meta check-url=tcp://127.0.0.1:8003 "
                      "check-role=Promoted check-interval=100ms promotable --wait=30")
    time.sleep(1)  # ten checks fail meanwhile
    expect(not c.failed_actions(), "it failed in its start period")
    checked = [name for name in c.nodes if ":8003" in c.sh(name, "ps eww -o args= -C duet-service-check", check=False)]
    expect(len(checked) == 1, f"checked on {checked}")
    c.duet("server1", "resource meta state check-start-period=2s")
    _wait_said(c, "connection refused")
    c.duet("server1", "resource delete state")


def test_second_copy(c):
    """haproxy is started on the other node through the opened gate, twice; each time one copy remains."""
    c.ready("server1")
    for _ in range(2):
        c.sh("server4", "touch /run/duet/gate-open; systemctl start haproxy; rm /run/duet/gate-open")
        c.wait(lambda: c.sh("server4", "systemctl show -P ActiveState haproxy") == "inactive", 10, "it is stopped", 0.2)
        c.wait_settled()
        c.wait_served("server1")
    try:
        checkers.judge(c)
    except AssertionError as found:  # the two copies that this test made, and nothing else
        expect(re.findall(r"(\w+) at [\d.]+: (\w+)", str(found)) == [("S1a", "haproxy")] * 2, str(found))
    c.fresh()


def test_lost_carrier(c):
    """A flap changes nothing, a loss moves the address, and after a loss on both nodes it returns with a carrier."""
    c.ready("server1")
    for name in c.nodes:
        c.sh(name, "ip link add svc0 type veth peer name switch0 && ip link set svc0 up && ip link set switch0 up && "
                   f"ip address add 10.88.0.{name[-1]}/24 dev svc0")
    try:
        c.duet("server1", "resource create front ocf:heartbeat:IPaddr2 ip=10.88.0.100 cidr_netmask=24 "
                          "op monitor interval=600s --wait=20")
        first = c.where("front")
        # Then the grace period passes.
        c.sh(first, "ip link set switch0 down; sleep 1; ip link set switch0 up; sleep 3")
        expect(not _failures(c, "front"), "the flap was a failure")
        for threshold in ("", "1"):
            c.duet("server1", f"resource meta front migration-threshold={threshold}")
            c.sh(first, "ip link set switch0 down")
            c.wait_started("front", c.other(first), 20)
            _wait_said(c, "svc0 has no carrier")
            c.sh(c.other(first), "ip link set switch0 down")
            _wait_said(c, "front is not running")
            # The outage outlasts that restart.
            c.sh(first, "systemctl restart duet-execd; sleep 3; ip link set switch0 up")
            c.wait_started("front", first, 20)
            c.sh(c.other(first), "ip link set switch0 up")
            c.wait_settled()
        c.duet("server1", "resource delete front")
    finally:
        for name in c.nodes:
            c.sh(name, "ip link delete svc0", check=False)


def test_pulled_cluster_cable(c):
    """The address shares its interface with corosync: the loss of that carrier is left to fencing."""
    c.ready("server1")
    c.server4.freeze()  # so that no node is fenced before the grace period is over
    since = c.now()
    c.server1.unplug()
    time.sleep(5)  # longer than the grace period
    said = c.sh("server1", f"journalctl -q -u duetd -u duet-execd --since=@{since - 1:.0f}")
    expect("link eth0 is down" in said and "has no carrier" not in said, said)
    c.server1.plug()
    c.wait_online(90)
