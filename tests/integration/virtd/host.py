#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""duet-virtd with the original agent and ours, on libvirt's test driver: host.py --daemon P --agent P TEST..."""
import argparse
import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import re
import resource
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))

from virtd_lab import OFF, STATUS, ByteAgent, HostLab, PuppetHost, packet  # noqa: E402
import one_port  # noqa: E402
from xvm_lab import BRIEF, ORIGINAL_AGENT, ORIGINAL_DAEMON, PATIENCE, UUID, domain, figure, skip_without  # noqa: E402

DAEMON = AGENT = None
ENDED = {"capture_output": True, "text": True, "timeout": PATIENCE, "check": False}


def check(condition, text):
    if not condition:
        raise AssertionError(text)


def expect(lab, code, *arguments, out=None, agents=None, key="key", host=1):
    """Both agents, one after the other, with the same end."""
    for agent in agents or (ORIGINAL_AGENT, AGENT):
        result = lab.run(agent, *arguments, key=key)
        log = lab.log(host).decode(errors="replace")
        check(result.code == code, f"{agent} {arguments}: expected exit {code}: {result}\n{log}")
        check(out is None or result.out == out, f"{agent} {arguments}: expected {out!r}: {result}")
    return result


def each_operation(lab, *options):
    on, off = "Status: ON\n", "Status: OFF\n"
    expect(lab, 0, *options, "-o", "status", "-H", "vm1", out=on)
    expect(lab, 2, *options, "-o", "status", "-H", "vm3", out=off)
    expect(lab, 2, *options, "-o", "status", "-H", "vm4", out=off)  # crashed: it executes nothing
    expect(lab, 1, *options, "-o", "status", "-H", "unknown")  # the original daemon calls this one off
    expect(lab, 0, *options, "-o", "status", "-H", "n" * 62, out=on)
    expect(lab, 0, *options, "-o", "status", "-u", "-H", UUID.format(2), out=on)
    expect(lab, 0, *options, "-o", "off", "-H", "vm1")
    expect(lab, 2, *options, "-o", "status", "-H", "vm1", out=off)
    expect(lab, 0, *options, "-o", "on", "-H", "vm1")
    expect(lab, 0, *options, "-o", "status", "-H", "vm1", out=on)
    expect(lab, 0, *options, "-o", "reboot", "-H", "vm2")
    expect(lab, 0, *options, "-o", "reboot", "-H", "vm3")
    expect(lab, 2, *options, "-o", "status", "-H", "vm3", out=off)  # nobody knows why it was off: it may run elsewhere
    expect(lab, 0, *options, "-o", "on", "-H", "vm3")
    expect(lab, 0, *options, "-o", "off", "-H", "vm3")
    expect(lab, 0, *options, "-o", "reboot", "-H", "vm3")  # off before; the original daemon leaves it off
    expect(lab, 0, *options, "-o", "status", "-H", "vm3", out=on)
    expect(lab, 0, *options, "-o", "off", "-H", "vm3")
    expect(lab, 0, *options, "-o", "off", "-H", "vm4")
    expect(lab, 1, *options, "-o", "off", "-H", "unknown")
    expect(lab, 1, *options, "-o", "on", "-H", "unknown")
    expect(lab, 1, *options, "-o", "reboot", "-H", "unknown")
    expect(lab, 1, *options, "-o", "null", "-H", "vm1")
    expect(lab, 0, *options, "-o", "monitor")
    listed = expect(lab, 0, *options, "-o", "list").out
    check(listed.count("\n") == 5 and f"{'vm1':32s} {UUID.format(1)} on\n" in listed, "the list: " + listed)


def operations_ipv4():
    with HostLab(DAEMON) as lab:
        lab.daemon()
        each_operation(lab)
        lab.end(lab.daemons[0])
        lab.daemon('port = "4321"; address = "225.0.0.77";')
        each_operation(lab, "-p", "4321", "-a", "225.0.0.77")


def operations_ipv6():
    with HostLab(DAEMON) as lab:
        lab.daemon('family = "ipv6";')
        each_operation(lab, "-i", "ipv6")


def hashes_and_auth():
    """Each least hash with each auth mode, by a daemon of its own on a port of its own, some side by side."""
    strength = {"none": 0, "sha1": 1, "sha256": 2, "sha512": 3}

    def serve(lab, host, least, auth):
        lab.daemon(f'hash = "{least}"; auth = "{auth}"; port = "{2000 + host}";', host=host)
        for used in strength:
            if used == "none" and auth != "none":
                continue  # the original agent refuses to sign nothing and prove something
            good = strength[used] >= strength[least]
            options = ["-p", str(2000 + host), "-c", used, "-C", auth, "-t", str(PATIENCE) if good else "1", "-r", "10"]
            expect(lab, 0 if good else 1, *options, "-o", "status", "-H", "vm1", agents=[ORIGINAL_AGENT], host=host)
            if good:
                expect(lab, 0, *options, "-o", "reboot", "-H", "vm2", host=host)

    pairs = list(itertools.product(strength, strength))
    with HostLab(DAEMON) as lab:
        lab.add_nodes(10, len(pairs))
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            running = [pool.submit(serve, lab, 10 + number, *pair) for number, pair in enumerate(pairs)]
        for one in running:
            one.result()


def keys():
    with HostLab(DAEMON) as lab:
        lab.key("wrong", os.urandom(4096))
        lab.key("long", (lab.folder / "key").read_bytes() + os.urandom(904))
        lab.daemon()
        expect(lab, 1, "-t", "2", "-r", "10", "-o", "off", "-H", "vm1", key="wrong")
        check(int(lab.status()["dropped: wrong key"]) >= 2, "wrong keys are counted")
        expect(lab, 0, "-o", "status", "-H", "vm1", out="Status: ON\n")
        expect(lab, 0, "-o", "status", "-H", "vm1", key="long")  # only the first 4096 bytes count
        log = lab.log().decode()
        check("fingerprint" in log, "the log helps to compare keys: " + log)
        key = (lab.folder / "key").read_bytes()
        check(key[:16].hex() not in log and key not in lab.log(), "no key in the log")


def groups():
    rules = f"""groups {{ group {{ name = "ours"; ip = "10.99.0.2"; ip = "fd99::2"; uuid = "{UUID.format(1)}";
                                  uuid = "vm2"; }}
                group {{ name = "others"; ip = "10.99.0.77"; uuid = "vm3"; }} }}"""
    with HostLab(DAEMON) as lab:
        process = lab.daemon(groups=rules)
        expect(lab, 0, "-o", "status", "-H", "vm1")  # by name, though only the UUID is listed
        expect(lab, 0, "-o", "reboot", "-H", UUID.format(2))
        for operation in ("status", "off", "on", "reboot"):
            expect(lab, 3, "-o", operation, "-H", "vm3")
            expect(lab, 3, "-o", operation, "-H", "unknown")
        listed = expect(lab, 0, "-o", "list").out
        check([line.split()[0] for line in listed.splitlines()] == ["vm1", "vm2"], "the list: " + listed)
        lab.end(process)
        elsewhere = rules.replace("10.99.0.2", "10.99.0.78").replace("fd99::2", "::9")
        for empty in ("groups { }", "groups { group { } }", elsewhere):
            process = lab.daemon(groups=empty)
            expect(lab, 1, "-t", "1", "-r", "10", "-o", "off", "-H", "vm1")
            lab.wait_log(b"in no group")
            lab.end(process)


def lists():
    for count in (0, 1, 500):
        with HostLab(DAEMON) as lab:
            many = [f"<domain type='test'><name>d{i:04d}</name><memory>1024</memory><os><type>hvm</type></os></domain>"
                    for i in range(count)]
            lab.daemon(domains=many)
            listed = expect(lab, 0, "-o", "list").out
            check(listed.count("\n") == count, f"{count} domains, listed: {listed.count(chr(10))}")


def rights():
    """The parser has none; the helper no capability and no network."""
    with HostLab(DAEMON) as lab:
        process = lab.daemon()
        parser = pathlib.Path(f"/proc/{process.pid}/status").read_text(encoding="ascii")
        helper_pid = lab.helper_of(process)
        helper = pathlib.Path(f"/proc/{helper_pid}/status").read_text(encoding="ascii")
        field = lambda text, name: re.search(rf"^{name}:[ \t]*(.*)$", text, re.MULTILINE).group(1).split()
        check("0" not in field(parser, "Uid") and "0" not in field(parser, "Gid"), "parser: not root")
        check(field(parser, "Groups") == [], "parser: no groups")
        for name, text in (("parser", parser), ("helper", helper)):
            for which in ("CapEff", "CapPrm", "CapInh", "CapBnd", "CapAmb"):
                check(int(field(text, which)[0], 16) == 0, f"{name}: {which} is not empty")
            check(field(text, "NoNewPrivs") == ["1"], name + " may gain rights")
        check(field(helper, "Seccomp") == ["2"], "helper: system calls are not filtered")
        key = (lab.folder / "key").read_bytes()
        check(key not in _memory(helper_pid), "the helper has the key in its memory")
        check(key in _memory(process.pid), "the search finds the key where it is")
        os.kill(helper_pid, signal.SIGKILL)
        check(process.wait(timeout=PATIENCE) == 1, "without its helper the daemon ends, to be started again")
        lab.daemons.remove(process)
        lab.extra = ["-w", "--helper-user", "nobody"]
        process = lab.daemon()
        helper_pid = lab.helper_of(process)
        helper = pathlib.Path(f"/proc/{helper_pid}/status").read_text(encoding="ascii")
        check("0" not in field(helper, "Uid"), "helper of a user: " + helper)
        check(int(field(helper, "CapBnd")[0], 16) == 0, "helper of a user: " + helper)
        lab.end(process)
        lab.extra = []
        process = lab.daemon()
        helper_pid = lab.helper_of(process)
        process.kill()  # what a helper without its parser would remove may be the next daemon's
        end = time.monotonic() + PATIENCE
        while pathlib.Path(f"/proc/{helper_pid}").exists():
            check(time.monotonic() < end, "the helper stays without its parser")
            time.sleep(0.02)
        check((lab.folder / "run1" / "status").exists(), "the helper has removed the status socket")
        process.wait()
        lab.daemons.remove(process)
        lab.end(lab.daemon())
        check(not (lab.folder / "run1" / "status").exists(), "after an orderly end the status socket is gone")


def watchers():
    """What watches over the follower of libvirt's events is followed by its heir, killed as often as one likes; the
    heir is replaced, too."""
    with HostLab(DAEMON) as lab:
        process = lab.daemon()

        def family(pid, without=None):
            """The heir and the follower, once both are there and `without` is buried."""
            end = time.monotonic() + PATIENCE
            while len(lab.children_of(pid)) != 2 or without in lab.children_of(pid):
                check(time.monotonic() < end, f"started by {pid}: {lab.children_of(pid)}\n{lab.log().decode()}")
                time.sleep(0.05)
            return lab.children_of(pid)

        watcher = lab.children_of(process.pid)[1]
        for _ in range(3):
            heir, _follower = family(watcher)
            os.kill(watcher, signal.SIGKILL)
            watcher = heir
        heir, _follower = family(watcher)
        os.kill(heir, signal.SIGKILL)
        lab.wait_log(b"its standby process takes over", process=process)
        family(watcher, without=heir)
        check("no longer notified" not in lab.log().decode(), "there was always one")
        expect(lab, 0, "-o", "reboot", "-H", "vm1", agents=[AGENT])
        lab.end(process)
        end = time.monotonic() + PATIENCE
        while pathlib.Path(f"/proc/{watcher}").exists():
            check(time.monotonic() < end, "it ends with the daemon")
            time.sleep(0.05)


def _memory(pid):
    found = b""
    with open(f"/proc/{pid}/maps", encoding="ascii") as maps, open(f"/proc/{pid}/mem", "rb", 0) as memory:
        for line in maps:
            begin, end = (int(x, 16) for x in line.split()[0].split("-"))
            if " rw" in line and end - begin < 64 << 20:
                memory.seek(begin)
                try:
                    found += memory.read(end - begin)
                except OSError:
                    pass
    return found


def requester_gone():
    """Who has gone when its turn comes gets nothing done (S5, S8)."""
    with HostLab(DAEMON) as lab:
        lab.daemon()
        agent = ByteAgent(lab)
        begin = time.monotonic()
        connection = agent.request(OFF, "vm1")
        check(agent.challenge(connection), "the host has the key")
        connection.recv(1, socket.MSG_PEEK)  # the host's challenge: the first has the lane
        second = ByteAgent(lab)  # waits for the common lane
        waiting = second.request(OFF, "vm2")
        check(second.challenge(waiting), "the host has the key")
        # The first never answers the host's challenge, as a node that was powered off: 1 s, then it is dropped.
        waiting.recv(1, socket.MSG_PEEK)
        held = time.monotonic() - begin
        check(held > 0.9, f"asked for a proof before its turn, after {held:.2f} s")
        figure("a silent requester holds the lane", held, 5)
        check(second.prove(waiting) == 0, "the second is served")
        expect(lab, 0, "-o", "status", "-H", "vm1", agents=[AGENT])
        expect(lab, 2, "-o", "status", "-H", "vm2", agents=[AGENT])
        gone = agent.request(OFF, "vm1")
        check(agent.challenge(gone), "the host has the key")
        gone.close()
        wrong = agent.request(OFF, "vm1")
        check(agent.challenge(wrong), "the host has the key")
        agent.read(wrong, 64)
        wrong.sendall(bytes(64))
        check(agent.read(wrong, 1) is None, "a wrong proof is hung up on")
        expect(lab, 0, "-o", "status", "-H", "vm1", agents=[AGENT])


def firewall():
    with HostLab(DAEMON) as lab:
        one_port.firewall(lab, AGENT)


def stale_request():
    with HostLab(DAEMON) as lab:
        one_port.stale_request(lab, [(AGENT, AGENT), (ORIGINAL_AGENT, AGENT)])


def silence_beats_leftover():
    """The host that has the domain gives no answer before the agent's timeout."""
    with HostLab(DAEMON, hosts=2) as lab:
        together = threading.Barrier(2)
        PuppetHost(lab, 1, 0, 0, together=together)
        PuppetHost(lab, 2, PATIENCE, 4, together=together)
        result = lab.run(AGENT, "-t", BRIEF, "-o", "off", "-H", "vm1")
        check(result.code == 1 and "10.99.0.3" in result.err, f"the success of the first host has counted: {result}")


def hold_beats_leftover():
    """One host has the domain and holds its power-off; another has a definition that is off."""
    with HostLab(DAEMON, hosts=2) as lab:
        together = threading.Barrier(2)
        hosts = [PuppetHost(lab, 1, 0, 0, together=together), PuppetHost(lab, 2, 0.2, 4, together=together)]
        result = lab.run(AGENT, "-o", "off", "-H", "vm1")
        check(result.code == 1 and hosts[1].heard_out, f"the success of the first host has counted: {result}")


def replay():
    """A copy of a datagram does nothing, also after a restart; a repetition by the agent is another datagram."""
    with HostLab(DAEMON) as lab:
        process = lab.daemon()
        agent = ByteAgent(lab)
        off = packet(agent.key, OFF, "vm1", port=agent.port)
        agent.send(off)
        connection, _ = agent.listener.accept()
        check(agent.challenge(connection) and agent.prove(connection) == 0, "served once")
        agent.send(off)
        check(not agent.calls(1), "called back for a copy")
        lab.end(process)
        process = lab.daemon()
        agent.send(off)
        check(not agent.calls(1), "called back for a copy after a restart")
        process.send_signal(signal.SIGKILL)
        process.wait()
        lab.daemons.remove(process)
        lab.daemon()
        agent.send(off)
        check(not agent.calls(1), "called back for a copy after a crash")
        check(lab.status()["dropped: replayed"] == "1", "the copy is counted")
        expect(lab, 0, "-o", "status", "-H", "vm1", agents=[AGENT])


def hung_disk():
    """A disk that hangs holds up no fencing, and the next daemon knows what it did not take; a full one ends none."""
    with HostLab(DAEMON) as lab:
        image, state = lab.write("disk.img", ""), lab.folder / "state1"
        os.truncate(image, 32 << 20)
        subprocess.run(["mkfs.ext4", "-q", image], check=True, timeout=PATIENCE)
        state.mkdir(mode=0o700)
        subprocess.run(["mount", "-o", "loop", image, state], check=True, timeout=PATIENCE)
        frozen = False
        try:
            state.chmod(0o700)
            process = lab.daemon()
            usual = lab.run(AGENT, "-o", "reboot", "-H", "vm1").seconds
            subprocess.run(["fsfreeze", "-f", state], check=True, timeout=PATIENCE)
            frozen = True
            agent = ByteAgent(lab)
            off = packet(agent.key, OFF, "vm1", port=agent.port)
            agent.send(off)
            connection, _ = agent.listener.accept()
            check(agent.challenge(connection) and agent.prove(connection) == 0, "served with a hung disk")
            for _ in range(3):
                result = lab.run(AGENT, "-o", "reboot", "-H", "vm1")
                check(result.code == 0, f"hung disk: {result}")
                result.figure("reboot with a hung disk", usual + 0.5)
            time.sleep(2.5)
            lab.run(AGENT, "-o", "reboot", "-H", "vm1")
            lab.wait_log(b"disk of the replay memory does not answer", process=process)
            check(int(lab.status()["of them not on the disk yet"]) >= 5, "the status tells what waits")
            process.send_signal(signal.SIGKILL)
            subprocess.run(["fsfreeze", "-u", state], check=True, timeout=PATIENCE)
            frozen = False
            process.wait(timeout=PATIENCE)
            lab.daemons.remove(process)
            process = lab.daemon()
            agent.send(off)
            check(not agent.calls(1), "called back for a copy of what the disk had not taken")
            check(lab.status()["of them not on the disk yet"] == "0", "it has it now")
            lab.end(process)
        finally:
            if frozen:
                subprocess.run(["fsfreeze", "-u", state], check=False, timeout=PATIENCE)
            lab.kill_daemons()
            subprocess.run(["umount", state], check=True, timeout=PATIENCE)
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=1m,mode=0700", "none", state], check=True, timeout=PATIENCE)
        try:
            done = subprocess.run(lab.command() + ["-F"], **ENDED)
            check(done.returncode == 1, f"no room on the disk: may be tried again: {done}")
            check("No space left" in done.stderr and "needs room for" in done.stderr, f"it says why: {done}")
        finally:
            subprocess.run(["umount", state], check=True, timeout=PATIENCE)


def flood():
    """10,000 junk datagrams a second, replays and dead call-back addresses: at most 1 s more, and no memory (V34)."""
    with HostLab(DAEMON) as lab:
        process = lab.daemon()
        agent = ByteAgent(lab)
        best = min(lab.run(AGENT, "-o", "reboot", "-H", "vm1").seconds for _ in range(3))
        stop, sent = threading.Event(), [0]
        copies = [packet(agent.key, STATUS, "vm1", address=f"10.99.0.{100 + i}") for i in range(100)]

        def junk():
            sender = lab.open_socket()
            wrong = packet(os.urandom(32), OFF, "vm1")
            begin, count = time.monotonic(), 0
            while not stop.is_set():
                for kind in range(100):
                    bad = (wrong, os.urandom(100), wrong + b"x")[kind % 3]
                    data = copies[(count // 100) % 100] if kind == 0 else bad
                    sender.sendto(data, ("10.99.0.1", 1229))
                count += 100
                sent[0] = count
                time.sleep(max(0.0, begin + count / 10_000 - time.monotonic()))

        thread = threading.Thread(target=junk)
        thread.start()
        try:
            time.sleep(1)
            begin, first = time.monotonic(), sent[0]
            memory = _resident(process.pid)
            worst = 0.0
            for _ in range(12):
                result = lab.run(AGENT, "-o", "reboot", "-H", "vm1")
                check(result.code == 0, f"not served: {result}\n{lab.log().decode()[-3000:]}")
                worst = max(worst, result.seconds)
            for _ in range(100):  # dead addresses that no one has called yet, all at once
                agent.send(packet(agent.key, STATUS, "vm1", address="10.99.0." + str(4 + _)))
            result = lab.run(AGENT, "-o", "reboot", "-H", "vm1")
            worst = max(worst, result.seconds)
            rate = (sent[0] - first) / (time.monotonic() - begin)
            time.sleep(5)
            grown = _resident(process.pid) - memory
        finally:
            stop.set()
            thread.join()
        figure("slowest request in a flood", worst, best + 1)
        figure("2,000 datagrams of the flood", 2000 / rate, 1)
        check(grown < 2048, f"memory grew by {grown} KiB")
        check(len(lab.log()) < 200_000, "the log was flooded")


def _resident(pid):
    return int(re.search(r"VmRSS:\s+(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text()).group(1))


def floating_address():
    """A node with a floating address is called back once; the address is used when the node's own is in no group."""
    floating = "10.99.0.200"
    with HostLab(DAEMON) as lab:
        process = lab.daemon()
        lab._ip(lab.guest, f"addr add {floating}/24 dev br0")
        lab._ip(lab.guest, "link set lo up")

        def uses_one_address(operation, calls):
            before, logged = lab.status(), len(lab.log())
            expect(lab, 0, "-o", operation, "-H", "vm1", agents=[AGENT])
            after = lab.status()
            grown = [int(after[name]) - int(before[name]) for name in ("calls to agents", "dropped: repeated")]
            return grown == [calls, 0] and floating.encode() not in lab.log()[logged:]

        # The agent rightly tries the floating address when the host is slow. A mistake would show in every try.
        for operation, calls in (("status", 1), ("off", 1), ("on", 1), ("reboot", 1), ("monitor", 2)):
            check(any(uses_one_address(operation, calls) for _ in range(50)), f"{operation}: {lab.log().decode()}")
        expect(lab, 0, "-o", "reboot", "-H", "vm1", agents=[ORIGINAL_AGENT])
        check("not served" not in re.sub(".* debug .*", "", lab.log().decode()),
              "what the original always does is no warning: " + lab.log().decode())
        lab.end(process)
        lab.daemon(groups=f'groups {{ group {{ ip = "{floating}"; uuid = "vm1"; }} }}')
        in_one_round = expect(lab, 0, "-r", str(10 * PATIENCE), "-o", "reboot", "-H", "vm1", agents=[AGENT])
        in_one_round.figure("reboot from the second address", 1.5)


@contextlib.contextmanager
def restless(lab):
    """Addresses of host 1 that come and go all the time, as where containers are started."""
    stop = threading.Event()

    def change():
        while not stop.wait(0.05):
            for verb in ("add", "del"):
                lab._ip(f"{lab.tag}h1", f"addr {verb} 10.98.0.1/32 dev lo")

    thread = threading.Thread(target=change)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()


def rejoin():
    """The bridge is made anew while other interfaces never rest: the membership comes back (V42)."""
    with HostLab(DAEMON) as lab:
        lab.daemon()
        expect(lab, 0, "-o", "monitor", agents=[AGENT])
        with restless(lab):
            lab._ip(f"{lab.tag}h1", "link del eth0")
            lab.wait_log(b"no interface to listen on")
            time.sleep(0.2)
            lab._ip(f"{lab.tag}h1", f"link add eth0 type veth peer name port1 netns {lab.guest}")
            lab._ip(f"{lab.tag}h1", "addr add 10.99.0.1/24 dev eth0")
            lab._ip(f"{lab.tag}h1", "link set eth0 up")
            lab._ip(lab.guest, "link set port1 master br0 up")
            expect(lab, 0, "-o", "monitor", agents=[AGENT, ORIGINAL_AGENT])


def listening():
    """It listens to its group, to all hosts, and at the addresses of the interface; never at all addresses. Both agents
    reach it in each of these ways, also from the host itself."""
    with HostLab(DAEMON) as lab:
        where = lambda: {line.split()[3] for line in subprocess.run(
            lab.inside(1, ["ss", "-Hanu"]), **ENDED).stdout.splitlines()}
        lab.daemon()
        check(where() == {"225.0.0.12:1229", "224.0.0.1:1229", "10.99.0.1:1229"}, f"sockets: {where()}")
        for place in (0, 1):
            for agent in (ORIGINAL_AGENT, AGENT):
                result = lab.run(agent, "-o", "status", "-H", "vm1", where=place)
                check(result.code == 0, f"{agent} in {place}: {result}")
            result = lab.run(AGENT, "-a", "10.99.0.1", "-o", "status", "-H", "vm1", where=place)
            check(result.code == 0, f"by address, in {place}: {result}")
        agent = ByteAgent(lab)
        agent.sender.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton("10.99.0.2"))
        agent.send(packet(agent.key, STATUS, "vm1", port=agent.port), "224.0.0.1")
        check(agent.calls(PATIENCE), "what goes to all hosts is heard")
        lab._ip(f"{lab.tag}h1", "addr add 10.99.0.201/24 dev eth0")
        lab._ip(f"{lab.tag}h1", "addr del 10.99.0.1/24 dev eth0")  # and with it the other one, unless it is promoted
        lab._ip(f"{lab.tag}h1", "addr replace 10.99.0.201/24 dev eth0")
        end = time.monotonic() + PATIENCE
        while where() != {"225.0.0.12:1229", "224.0.0.1:1229", "10.99.0.201:1229"}:
            check(time.monotonic() < end, f"sockets after a change of the address: {where()}")
            time.sleep(0.1)
        expect(lab, 0, "-a", "10.99.0.201", "-o", "status", "-H", "vm1", agents=[AGENT])


def chosen_interface():
    """What comes by another interface than the configured one is not taken, whatever its destination."""
    with HostLab(DAEMON) as lab:
        lab._ip(f"{lab.tag}h1", "link add eth1 type bridge")
        lab._ip(f"{lab.tag}h1", "addr add 10.98.0.1/24 dev eth1")
        lab._ip(f"{lab.tag}h1", "link set eth1 up")
        lab._ip(lab.guest, "route add 10.98.0.0/24 via 10.99.0.1")
        lab.daemon(interface="eth1")
        for to in ("225.0.0.12", "10.99.0.1", "10.98.0.1"):
            expect(lab, 1, "-a", to, "-t", "1", "-r", "10", "-o", "off", "-H", "vm1", agents=[AGENT])
        check(int(lab.status()["dropped: other interface"]) > 0, f"it is counted: {lab.status()}")


def check_finds_trouble():
    """--check tells what is wrong with interface, bridge and multicast, and what a group has misspelt."""
    with HostLab(DAEMON) as lab:
        host = f"{lab.tag}h1"

        def look(wrong, **configuration):
            lab.configure(**configuration)
            # With /sys of that namespace, where bridges are told.
            done = subprocess.run(["ip", "netns", "exec", host, DAEMON, "--check", "-f", lab.folder / "virt1.conf",
                                   "--user", "nobody"], **ENDED)
            check(done.returncode == (1 if wrong else 0), str(done))
            return done.stdout

        check("WRONG" not in look(False), "nothing is wrong")
        check("WRONG    interface virbr7: no such interface" in look(True, interface="virbr7"), "interface")
        lab._ip(host, "link add br1 type bridge mcast_snooping 1")
        check("br1 is down" in look(False, interface="br1"), "a link that is down")
        lab._ip(host, "link set br1 up")
        check("echo 1 >/sys/class/net/br1/bridge/multicast_querier" in look(False, interface="br1"), "no querier")
        misspelt = look(False, groups='groups { group { ip = "10.99.0.2"; uuid = "vm1"; uuid = "vm11"; } }')
        check("no domain is called vm11" in misspelt and "called vm1\n" not in misspelt, misspelt)


def no_hypervisor():
    """No libvirt: a failure within about 2 s, never a false off; with -w the daemon waits for it (V40)."""
    with HostLab(DAEMON) as lab:
        lab.configure(uri="qemu+unix:///system?socket=/nonexistent/libvirt-sock")
        done = subprocess.run(lab.command() + ["-F"], **ENDED)
        check(done.returncode == 1 and "no hypervisor is connected" in done.stderr, f"without -w: {done}")
        lab.extra = ["-w"]
        lab.begin()
        lab.wait_log(b"cannot connect to")
        for operation in ("status", "off", "on", "reboot", "list"):
            result = lab.run(AGENT, "-t", str(2 * PATIENCE), "-o", operation, "-H", "vm1")  # only the host can end it
            check(result.code == 1, f"{operation}: {result}")
            result.figure(f"{operation} without libvirt", 3.5)
        check(lab.run(ORIGINAL_AGENT, "-o", "monitor").code == 1, "monitor tells that libvirt is away")
        silent = socket.socket(socket.AF_UNIX)
        silent.bind(str(lab.folder / "silent"))
        silent.listen(8)
        lab.configure(uri=f"qemu+unix:///system?socket={lab.folder}/silent")
        look = lab.inside(1, [DAEMON, "--check", "-f", lab.folder / "virt1.conf", "--user", "nobody"])
        done = subprocess.run(look, **ENDED)
        check(done.returncode == 1 and "no answer" in done.stdout, f"--check of a libvirt that is silent: {done}")


def end_daemon(pid):
    """One in the background that a failed test left; the number may be somebody else's by now."""
    with contextlib.suppress(OSError):
        if os.path.samefile(f"/proc/{pid}/exe", DAEMON):
            os.kill(pid, signal.SIGTERM)


def as_a_service():
    """Background, pid file, orderly end, second instance, refusals, --check, -c."""
    with HostLab(DAEMON) as lab, contextlib.ExitStack() as at_end:
        lab.configure()
        pid_file = lab.folder / "pid"
        lab.extra = ["-p", pid_file]
        begun = subprocess.run(lab.command(), **ENDED)
        check(begun.returncode == 0, f"background: {begun}")
        pid = int(pid_file.read_text())
        at_end.callback(end_daemon, pid)
        expect_code = lab.run(AGENT, "-o", "reboot", "-H", "vm1")
        check(expect_code.code == 0, str(expect_code))
        again = subprocess.run(lab.command() + ["-F"], **ENDED)
        check(again.returncode != 0 and "another" in again.stderr, f"second instance: {again}")
        look = lab.inside(1, [DAEMON, "--check", "-f", lab.folder / "virt1.conf", "--user", "nobody"])
        checked = subprocess.run(look, **ENDED)
        check(checked.returncode == 0 and "fingerprint" in checked.stdout, str(checked))
        check("5 domains" in checked.stdout, str(checked))
        os.kill(pid, signal.SIGTERM)
        end = time.monotonic() + PATIENCE
        while pid_file.exists() or pathlib.Path(f"/proc/{pid}").exists():
            check(time.monotonic() < end, "it does not end, or leaves its pid file")
            time.sleep(0.05)
        lab.extra = []
        for change, text in (('"multicast"', '"serial"'), ('"libvirt";', '"cpg";')):
            conf = lab.write("bad.conf", (lab.folder / "virt1.conf").read_text().replace(change, text, 1))
            done = subprocess.run(lab.command(conf=conf) + ["-F"], **ENDED)
            check(done.returncode == 78 and "not supported" in done.stderr, f"{text}: {done}")
        (lab.folder / "key").chmod(0o644)
        done = subprocess.run(lab.command() + ["-F"], **ENDED)
        check(done.returncode == 78 and "chmod 0600" in done.stderr, f"open key: {done}")
        checked = subprocess.run(look, **ENDED)
        check(checked.returncode == 1 and "WRONG" in checked.stdout, str(checked))
        done = subprocess.run([DAEMON, "--no-such-option"], **ENDED)
        check(done.returncode == 64, str(done))
        fresh = lab.folder / "fresh.conf"
        done = subprocess.run([DAEMON, "-c", "-f", fresh], input="y\n" + "\n" * 8 + "y\n", **ENDED)
        check(done.returncode == 0 and 'uri = "qemu:///system"' in fresh.read_text(), str(done))
        done = subprocess.run([DAEMON, "-c", "-f", fresh], input="\n", **ENDED)
        check(done.returncode == 1 and "nothing was written" in done.stdout, str(done))


def configured_as_by_the_original():
    """-c has the original's questions, defaults and result."""
    answers = (["y", *[""] * 8, "y"],
               ["y", "", "multicast", "ff05::77", "4000", "virbr0", "/etc/my.key", "libvirt", "lxc:///system", "y"])
    with tempfile.TemporaryDirectory() as folder:
        for number, lines in enumerate(answers):
            seen = []
            for program in (ORIGINAL_DAEMON, DAEMON):
                path = pathlib.Path(folder, "fence_virt.conf")
                path.unlink(missing_ok=True)
                # It would ask for ever at the end of its input.
                done = subprocess.run([program, "-c", "-f", path], input="\n".join(lines) + "\n",
                                      **{**ENDED, "timeout": 30})
                check(done.returncode == 0, f"{program}: {done}")
                seen.append((re.findall(r"[A-Z][\w /.]* \[[^]]*\][:?] ", done.stdout),
                             sorted(path.read_text(encoding="ascii").splitlines())))
            check(len(seen[0][0]) == len(lines) and seen[0] == seen[1], f"{number}: {seen[0]}\n{seen[1]}")


def several_hosts():
    """Two hosts with one key. The word of the one that has the domain counts, in whichever order they answer."""
    success, failure, off = 0, 1, 2
    cases = [("status", failure, off, 2), ("status", off, failure, 2), ("status", off, success, 0),
             ("status", success, off, 0), ("status", failure, success, 0), ("off", success, failure, 0),
             ("off", failure, success, 0), ("off", success, success, 0)]
    for action, first, second, expected in cases:
        with HostLab(DAEMON, hosts=2) as lab:
            both = threading.Barrier(2)
            quick = PuppetHost(lab, 1, 0.0, first, together=both)
            slow = PuppetHost(lab, 2, 0.4, second, together=both)
            result = lab.run(AGENT, "-o", action, "-H", "node2")
            check(result.code == expected, f"{action}: {first}, then {second}: {result}")
            quick.join(PATIENCE)
            slow.join(PATIENCE)
            # To switch off is every host's task: one that is still at it is waited for.
            check(slow.heard_out or action == "status", f"{action}: {first}: did not wait for the second host")
    with HostLab(DAEMON, hosts=2) as lab:
        lab.daemon(domains=[domain("node2", 2, 5)])  # a definition that was left behind
        lab.daemon(domains=[domain("node2", 2)], host=2)
        check(lab.run(AGENT, "-o", "status", "-H", "node2").code == 0, "it runs on one of them")
        check(lab.run(AGENT, "-o", "off", "-H", "node2").code == 0, lab.log(2))
        check(b"was running" in lab.log(2), lab.log(2))
        check(lab.run(AGENT, "-o", "status", "-H", "node2").code == 2, "off on both")
    with HostLab(DAEMON, hosts=2) as lab:
        lab.daemon(domains=[domain("node2", 2, 5)])
        busy = lab.daemon(domains=[domain("node2", 2)], host=2)
        for action in ("status", "off"):
            busy.send_signal(signal.SIGSTOP)
            threading.Timer(0.15, busy.send_signal, [signal.SIGCONT]).start()
            check(lab.run(AGENT, "-o", action, "-H", "node2").code == 0, f"{action}: {lab.log(2)}")
        check(b"was running" in lab.log(2), "called off while it runs on a host that is busy")
        for _ in range(5):
            check(lab.run(AGENT, "-o", "on", "-H", "node2").code == 0, lab.log(2))
            time.sleep(1)  # the other one has its turn
            check(b"done: on" in lab.log(2) and b"done: on" not in lab.log(1), "one machine, started on two hosts")
            check(lab.run(AGENT, "-o", "off", "-H", "node2").code == 0, lab.log(2))
        check(lab.run(AGENT, "-o", "on", "-H", "node2").code == 0, lab.log(2))
        check(lab.run(AGENT, "-o", "reboot", "-H", "node2").code == 0, lab.log(2))
        check(b"; on again" in lab.log(2) and b"; on again" not in lab.log(1), "one machine, rebooted on two hosts")


def hung_up_on():
    """A host that is busy hangs up on a slow agent, which asks again if it only asks; a power action is over."""
    for action, code in (("status", 0), ("off", 1)):
        with HostLab(DAEMON) as lab:
            host = PuppetHost(lab, 1, 0.0, 0, hang_ups=1)
            result = lab.run(AGENT, "-o", action, "-H", "vm1", "-r", "5")
            check(result.code == code, f"{action}: {result}")


def answered_and_not_closed():
    """Agents that keep their connection after the answer take no place from others."""
    with HostLab(DAEMON) as lab:
        lab.daemon()

        def ask(_):
            agent, kept = ByteAgent(lab), []
            for _ in range(50):
                kept.append(agent.request(STATUS, "vm1"))
                if not (agent.challenge(kept[-1]) and agent.prove(kept[-1]) == 0):  # lab.status() starts a process
                    raise AssertionError(f"{len(kept)}: {lab.status()}")
            return kept

        for _ in range(5):  # a machine that is busy may be too slow to fill it
            begin = time.monotonic()
            with concurrent.futures.ThreadPoolExecutor(4) as agents:  # one waits while another is answered
                kept = sum(agents.map(ask, range(4)), [])  # more than the daemon keeps, in less time than it keeps them
            took = time.monotonic() - begin
            if took < 4.5:
                break
            for connection in kept:
                connection.close()
        figure("200 connections that stay open", took, 4.5)
        expect(lab, 0, "-o", "off", "-H", "vm1", agents=[AGENT])


def many_at_once():
    """200 questions at once are all answered, however slow the machine is. An agent that waits leaves it the time."""
    with HostLab(DAEMON) as lab:
        lab.daemon(domains=[domain("vm1", 1)])
        question = ("-t", str(PATIENCE), "-o", "status", "-H", "vm1")
        begin = time.monotonic()
        running = [lab.start(AGENT, *question) for _ in range(200)]
        errors = [process.communicate(timeout=2 * PATIENCE)[1] for process in running]
        figure("200 status requests", time.monotonic() - begin)
        failed = [error for process, error in zip(running, errors) if process.returncode != 0]
        check(not failed, f"{len(failed)} were not served: {failed[:3]}, {lab.status()}")
        with lab.open_socket(socket.SOCK_STREAM) as taken:
            taken.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            taken.bind(("", 1229))
            taken.listen(1)
            lab.kill_daemons()
            before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_nvcsw
            lab.run(AGENT, "-t", "2", "-o", "status", "-H", "vm1")
            wakeups = resource.getrusage(resource.RUSAGE_CHILDREN).ru_nvcsw - before
        check(wakeups < 150, f"an agent woke {wakeups} times while it waited 2 s for its port")


def main():
    global DAEMON, AGENT
    parser = argparse.ArgumentParser()
    parser.add_argument("--daemon", required=True)
    parser.add_argument("--agent", required=True)
    parser.add_argument("tests", nargs="+")
    options = parser.parse_args()
    DAEMON, AGENT = os.path.abspath(options.daemon), os.path.abspath(options.agent)
    skip_without(ORIGINAL_AGENT, ORIGINAL_DAEMON, "/usr/sbin/nft")
    for name in options.tests:
        globals()[name]()
        print("ok", name)


if __name__ == "__main__":
    main()
