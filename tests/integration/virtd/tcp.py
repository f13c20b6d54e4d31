#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The TCP listener of duet-virtd and our fence_virt, with each other and each with the other's original, on libvirt's
test driver: tcp.py --daemon P --agent P TEST..."""
import argparse
import os
import pathlib
import select
import socket
import struct
import subprocess
import sys
import threading
import xml.etree.ElementTree as ElementTree

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))

import host  # noqa: E402
from host import ENDED, check  # noqa: E402
from virtd_lab import OFF, STATUS, ByteAgent, HostLab, digest, packet  # noqa: E402
from xvm_lab import ORIGINAL_DAEMON, ORIGINAL_TCP_AGENT as ORIGINAL, PATIENCE, UUID, Lab, skip_without  # noqa: E402

DAEMON = AGENT = None
HOST = "10.99.0.1"
AT_HOST = f'address = "{HOST}";'
FAMILIES = {HOST: AT_HOST, "fd99::1": 'family = "ipv6"; address = "fd99::1";'}


class TcpLab(HostLab):
    """Our daemon with the TCP listener."""

    def __init__(self):
        super().__init__(DAEMON)
        self.listener = "tcp"

    def run(self, program, *arguments, **how):
        return super().run(program, *(word for word in arguments if word != "-u"), **how)  # only fence_xvm has -u

    def connect(self, where=0):
        connection = self.open_socket(socket.SOCK_STREAM, where)
        connection.settimeout(PATIENCE)
        connection.connect((HOST, 1229))
        return connection


class OriginalLab(Lab):
    """Debian's daemon with the TCP listener."""
    started = (b"_listen: Success",)

    def __init__(self):
        super().__init__()
        self.listener = "tcp"


def ask(lab, code, *arguments, agents=None, key="key"):
    """Runs both agents and returns the result of ours."""
    return host.expect(lab, code, "-T", HOST, *arguments, agents=agents, key=key)


def tcp_request(key, operation, domain):
    """A signed request as docs/internals/protocol/fence-xvm.md describes it."""
    head = struct.pack("<BBBB64s30s6s4sI", operation, 2, 0, 0, domain.encode(), b"", os.urandom(6), os.urandom(4), 0)
    return head + digest(key, head + bytes(64))


def is_closed(connection):
    """Waits for the host's first byte or its close."""
    try:
        return connection.recv(1) == b""
    except ConnectionResetError:
        return True


def our_host():
    """Both agents get from the TCP listener what fence_xvm gets by multicast."""
    with TcpLab() as lab:
        for address, settings in FAMILIES.items():
            process = lab.daemon(settings + ' port = "4321";')
            sockets = subprocess.run(lab.inside(1, ["ss", "-Hlntu"]), **ENDED).stdout.splitlines()
            check(len(sockets) == 1 and address in sockets[0], f"one socket, at that address: {sockets}")
            host.each_operation(lab, "-T", address, "-p", "4321")
            check(lab.end(process) == 0, "a clean exit")
        lab.daemon(AT_HOST)
        stdin = f"ipaddr={HOST}\nkey_file={lab.folder}/key\nnodename=a\nplug=vm3\naction=status\n"
        check(lab.run(ORIGINAL, stdin=stdin).code == 2, "the original, from standard input")
        result = lab.run("env", "DUET_NAME_HOST=1", AGENT, stdin=stdin)
        check((result.code, result.out) == (2, "Status: OFF\nHost: duet-virtd\n"), f"the off is exact: {result}")
        running = [lab.start(AGENT, "-T", HOST, "-t", str(PATIENCE), "-o", "status", "-H", "vm1") for _ in range(30)]
        said = [process.communicate(timeout=PATIENCE) for process in running]
        check(said == [("Status: ON\n", "")] * 30, f"many at once: {set(said)}")


def original_host():
    """Our agent gets from fence_virtd what the original agent gets."""
    steps = [(0, "status", "vm1"), (2, "status", "vm3"), (2, "status", "unknown"), (0, "status", UUID.format(2)),
             (0, "off", "vm1"), (2, "status", "vm1"), (0, "on", "vm1"), (0, "status", "vm1"), (1, "off", "unknown"),
             (1, "null", "vm1"), (0, "monitor", "vm1"), (0, "list", "vm1"), (0, "list-status", "vm1")]
    with OriginalLab() as lab:
        for address, settings in FAMILIES.items():
            process = lab.daemon(settings)
            for code, action, domain in steps:
                ours, theirs = (lab.run(one, "-T", address, "-o", action, "-H", domain) for one in (AGENT, ORIGINAL))
                check(ours.code == theirs.code == code, f"{action} of {domain}: {ours}\n{theirs}")
                check(code == 1 or ours.out == theirs.out, f"{action} of {domain}: {ours}\n{theirs}")
            lab.stop(process)
        lab.daemon(AT_HOST, groups='groups { group { ip = "10.99.0.2"; uuid = "vm1"; } }')
        check(lab.run(AGENT, "-T", HOST, "-o", "reboot", "-H", "vm1").code == 0, "reboot")
        check(lab.run(AGENT, "-T", HOST, "-o", "off", "-H", "vm2").code == 3, "not in its group")
        result = lab.run("env", "DUET_NAME_HOST=1", AGENT,
                         stdin=f"ipaddr={HOST}\nkey_file={lab.folder}/key\naction=monitor\n")
        check((result.code, result.out) == (0, ""), f"fence_virtd is not taken for duet-virtd: {result}")
        lab.key("wrong", os.urandom(4096))
        result = lab.run(AGENT, "-T", HOST, "-o", "off", "-H", "vm1", key="wrong")
        check(result.code == 1 and "rejected the request" in result.err, f"a wrong key: {result}")


def hashes_and_auth():
    with TcpLab() as lab:
        for word in ("none", "sha1", "sha512"):
            process = lab.daemon(f'{AT_HOST} hash = "{word}"; auth = "{word}";')
            ask(lab, 0, "-c", word, "-C", word, "-o", "reboot", "-H", "vm1")
            if word != "none":
                ask(lab, 1, "-c", "none", "-C", word, "-o", "off", "-H", "vm1")
                result = ask(lab, 1, "-c", "sha512", "-o", "off", "-H", "vm1")
                check(f"set auth={word}" in result.err, f"the agent names the host's algorithm: {result}")
            ask(lab, 0, "-c", word, "-C", word, "-o", "status", "-H", "vm1")
            lab.end(process)


def groups():
    """Group rules apply to the peer address of the connection."""
    rules = 'groups { group { ip = "10.99.0.2"; uuid = "vm1"; } group { ip = "10.99.0.7"; uuid = "vm2"; } }'
    with TcpLab() as lab:
        lab.add_nodes(7, 2)
        lab.daemon(AT_HOST, groups=rules)
        ask(lab, 0, "-o", "reboot", "-H", "vm1")
        ask(lab, 3, "-o", "off", "-H", "vm2")
        check(ask(lab, 0, "-o", "list").out.count("\n") == 1, "the list has only its own domain")
        result = lab.run(AGENT, "-T", HOST, "-o", "off", "-H", "vm2", where=8)
        check(result.code == 1 and "address 10.99.0.8 is in none" in result.err, f"in no group: {result}")
        lab.wait_log(b"10.99.0.8 dropped: the address is in no group")
        check(lab.run(AGENT, "-T", HOST, "-o", "status", "-H", "vm2", where=7).code == 0, "vm2 still runs")


def diagnosis():
    with TcpLab() as lab:
        def fails(text, *arguments, key="key"):
            result = ask(lab, 1, "-o", "off", *arguments, agents=[AGENT], key=key)
            check(text in result.err and not result.out, f"expected {text!r}: {result}")

        process = lab.daemon(AT_HOST)
        lab.key("wrong", os.urandom(4096))
        fails("fingerprint", "-H", "vm1", key="wrong")
        lab.wait_log(b"request from 10.99.0.2 dropped: wrong key")
        ask(lab, 1, "-o", "off", "-H", "vm1", key="wrong", agents=[ORIGINAL])
        fails('knows no domain "VM1"', "-H", "VM1")
        fails("Not the IP address of a host", "-H", "vm1", "-T", "225.0.0.12")
        fails("No request was sent", "-H", "vm1", key="missing")
        ask(lab, 0, "-o", "status", "-H", "vm1")
        lab.end(process)
        fails('listener = "tcp"', "-t", "1", "-H", "vm1")
        with lab.open_socket(socket.SOCK_STREAM, 1) as silent:
            silent.bind((HOST, 1300))
            silent.listen(1)
            fails("did not answer in 1 s", "-t", "1", "-p", "1300", "-H", "vm1")
        wall = "table inet t { chain c { type filter hook input priority 0; tcp dport 1229 drop; }; }"
        subprocess.run(lab.inside(1, ["nft", wall]), check=True)
        fails("timed out", "-t", "1", "-H", "vm1")


def replay():
    """A copy of a request gets nothing, also after a restart; nor does a datagram, or a requester that has gone."""
    with TcpLab() as lab:
        process = lab.daemon(AT_HOST)
        agent = ByteAgent(lab)

        def send(data):
            connection = lab.connect()
            connection.sendall(data)
            return connection

        gone = send(tcp_request(agent.key, OFF, "vm1"))
        check(agent.challenge(gone) and agent.read(gone, 64), "its turn has come")
        off = tcp_request(agent.key, OFF, "vm2")
        connection = send(off)
        check(agent.challenge(connection), "the host has the key")
        check(is_closed(gone) and agent.prove(connection) == 0, "the second is served when the first is dropped")
        ask(lab, 0, "-o", "on", "-H", "vm2")
        check(is_closed(send(off + bytes(64))), "a copy")
        lab.end(process)
        lab.daemon(AT_HOST)
        check(is_closed(send(off + bytes(64))), "a copy after a restart")
        check(is_closed(send(packet(agent.key, OFF, "vm2") + bytes(64))), "a request that was made for multicast")
        check(is_closed(send(tcp_request(agent.key, STATUS, "vm2") + b"DUETVIRT" + bytes(56))), "a host's challenge")
        count = lab.status()
        check((count["dropped: replayed"], count["dropped: malformed"]) == ("1", "1"), str(count))
        for domain in ("vm1", "vm2"):
            ask(lab, 0, "-o", "status", "-H", domain)


def silent_connections():
    """Connections that send nothing are bounded and closed, and displace no other node."""
    with TcpLab() as lab:
        lab.add_nodes(7, 1)
        process = lab.daemon(AT_HOST)
        descriptors = len(os.listdir(f"/proc/{process.pid}/fd"))
        silent = [lab.connect(7) for _ in range(300)]
        ask(lab, 0, "-o", "reboot", "-H", "vm1")
        check(len(os.listdir(f"/proc/{process.pid}/fd")) <= descriptors + 70, "too many stay open")
        check(all(is_closed(one) for one in silent), "they are closed")
        check(lab.status()["dropped: incomplete request"] == "300", str(lab.status()))
        check(lab.log().count(b"not served") < 30, "the log was flooded")


def late_address():
    """The daemon starts before its address exists, and an agent waits for a daemon that is being restarted."""
    with TcpLab() as lab:
        process = lab.daemon('address = "10.99.0.201";')
        lab._ip(f"{lab.tag}h1", "addr add 10.99.0.201/24 dev eth0")
        ask(lab, 0, "-T", "10.99.0.201", "-o", "monitor")
        lab.end(process)
        waiting = lab.start(AGENT, "-T", "10.99.0.201", "-o", "off", "-H", "vm1")
        check(not select.select([waiting.stderr], [], [], 0.3)[0], "it gave up at the first refusal")
        with lab.open_socket(socket.SOCK_STREAM, 1) as stopping:  # a daemon that is stopped while the request arrives
            stopping.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            stopping.bind(("10.99.0.201", 1229))
            stopping.listen(8)
            stopping.settimeout(PATIENCE)
            stopping.accept()[0].close()
            connection = stopping.accept()[0]
            key = (lab.folder / "key").read_bytes()
            connection.sendall(digest(key, ByteAgent.read(connection, 240)[176:]) + bytes(64))
            ByteAgent.read(connection, 64)
            connection.close()
            _, err = waiting.communicate(timeout=PATIENCE)
            check(waiting.returncode == 1 and "it may have acted" in err, err)
            check(not select.select([stopping], [], [], 0)[0], "a power-off that the host may have done was repeated")


def other_modes():
    """The metadata has all that the original's has, and the modes that we lack reach the original."""
    def names(program):
        root = ElementTree.fromstring(subprocess.run([program, "-o", "metadata"], **ENDED).stdout)
        return [root.get("name")] + [one.get("name") for one in root.iter() if one.tag in ("parameter", "action")]

    check([name for name in names(AGENT) if name not in ("report_hold", "turn")] == names(ORIGINAL),
          f"{names(AGENT)}")
    with TcpLab() as lab, lab.open_socket(socket.SOCK_STREAM, 1) as channel:
        channel.bind((HOST, 1229))
        channel.listen(1)
        channel.settimeout(PATIENCE)

        def say_off():
            for _ in range(2):
                with channel.accept()[0] as connection:
                    connection.sendall(ByteAgent.read(connection, 74)[:4] + b"\2")

        threading.Thread(target=say_off, daemon=True).start()
        for result in (lab.run(AGENT, "-A", HOST, "-o", "status", "-H", "vm1"),
                       lab.run(AGENT, stdin=f"channel_address={HOST}\nreport_hold=1\nplug=vm1\naction=status")):
            check((result.code, result.out, result.err) == (2, "Status: OFF\n", ""), f"a VM channel: {result}")
        result = lab.run(AGENT, stdin=f"ipaddr={HOST}\nvsock=1\nplug=vm1\naction=validate-all\n")
        check(result.code == 1 and "Invalid CID" in result.out, f"the original judges vsock: {result}")


def set_up():
    """setup changes the listener and keeps the key; --check finds an address that the host lacks."""
    with TcpLab() as lab:
        lab.listener = "multicast"
        conf = lab.configure()

        def run(code, *words):
            done = subprocess.run(lab.inside(1, [DAEMON, *words, "-f", conf, "--user", "nobody"]), **ENDED)
            check(done.returncode == code, str(done))
            return done.stdout

        said = run(0, "setup", "--no-restart", "--listener=tcp", "--interface=eth0")
        check(f"ipaddr={HOST}" in said and "created" not in said, said)
        check("left unchanged" in run(0, "setup", "--no-restart"), "it stays with TCP")
        process = lab.begin()
        ask(lab, 0, "-o", "status", "-H", "vm1")
        check("is in use" in run(0, "--check"), "the daemon runs")
        lab.end(process)
        check("no interface of this host has it" in run(1, "setup", "--no-restart", "--address=10.99.0.9"), "address")
        check("is not a listener" in run(1, "setup", "--no-restart", "--listener=vsock"), "listener")
        check("joined on eth0" in run(0, "setup", "--no-restart", "--listener=multicast"), "back to multicast")


def main():
    global DAEMON, AGENT
    parser = argparse.ArgumentParser()
    parser.add_argument("--daemon", required=True)
    parser.add_argument("--agent", required=True)
    parser.add_argument("tests", nargs="+")
    options = parser.parse_args()
    DAEMON, AGENT = os.path.abspath(options.daemon), os.path.abspath(options.agent)
    host.AGENT, host.ORIGINAL_AGENT = AGENT, ORIGINAL
    skip_without(ORIGINAL, ORIGINAL_DAEMON, "/usr/sbin/nft")
    for name in options.tests:
        globals()[name]()
        print("ok", name)


if __name__ == "__main__":
    main()
