#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""duet-virtd with QEMU's driver of libvirt: what neither the test driver nor containers can do. A saved memory, a guest
that panics, migration between two hosts. qemu.py --daemon P --agent P TEST...

The guests are emulated, have 32 MiB, and run nothing but their firmware. Each libvirtd is that of the user nobody, in
namespaces of its own, with which it and its guests end; it touches nothing of the machine's libvirt."""
import argparse
import hmac
import os
import pathlib
import signal
import socket
import subprocess
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))

from virtd_lab import HostLab  # noqa: E402
from xvm_lab import PATIENCE, figure, skip_without  # noqa: E402

DAEMON = AGENT = None
QEMU = "/usr/bin/qemu-system-x86_64"
ON, OFF, FAILED = 0, 2, 1  # exit codes of the agent's status
HELD, REJOINING = 4, 5

GUEST = """<domain type='qemu' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>
  <name>{name}</name><memory unit='MiB'>32</memory><vcpu>1</vcpu>
  <os><type arch='x86_64' machine='pc'>hvm</type><boot dev='fd'/></os><on_crash>preserve</on_crash>
  <devices><controller type='usb' model='none'/><memballoon model='none'/><panic model='isa'/>{devices}</devices>
  {more}
</domain>"""
# A boot sector that waits for a key, tells the panic device of a panic, and halts:
# xor ah,ah; int 0x16; mov dx,0x505; mov al,1; out dx,al; cli; hlt.
# Without the wait, it can crash again before duet-virtd has verified its start.
PANIC = bytes.fromhex("30e4cd16ba0505b001eefaf4").ljust(510, b"\0") + b"\x55\xaa"
FLOPPY = ("<disk type='file' device='floppy'><driver name='qemu' type='raw'/><source file='{}'/><target dev='fda'/>"
          "<readonly/></disk>")
# Memory that cannot be compressed, so that a migration takes as long as its bandwidth says.
NOISE = ("<qemu:commandline><qemu:arg value='-device'/><qemu:arg value='loader,file={},addr=0x1000000,force-raw=on'/>"
         "</qemu:commandline>")
NOISE_MIB = 12


def check(condition, text):
    if not condition:
        raise AssertionError(text)


class QemuLab(HostLab):
    """HostLab with libvirt daemons a and b; both are reached from everywhere by their sockets."""

    def __init__(self):
        super().__init__(DAEMON)
        self.extra = ["--helper-user", "nobody"]
        self.folder.chmod(0o711)  # the daemons have their folders in it; the key can be read by root alone
        for name, content in (("panic.img", PANIC), ("noise", os.urandom(NOISE_MIB << 20))):
            (self.folder / name).write_bytes(content)
        self.uris = {name: self._libvirtd(name, number) for number, name in enumerate("ab")}
        self.host = None
        for uri in self.uris.values():
            self.wait(pathlib.Path(uri.partition("=")[2]).exists, uri)

    def _libvirtd(self, name, number):
        place = self.folder / name
        for folder in ("run", "cache", "data", "config/libvirt"):
            (place / folder).mkdir(parents=True)
        (place / "config/libvirt/libvirtd.conf").write_text(
            f'host_uuid = "0000000{number}-1111-2222-3333-444444444444"\n', encoding="ascii")
        (place / "config/libvirt/qemu.conf").write_text('stdio_handler = "file"\n', encoding="ascii")
        subprocess.run(["chown", "-R", "nobody", place], check=True)
        environment = ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", f"HOME={place}", "LIBVIRT_LOG_OUTPUTS=3:stderr",
                       "DBUS_SESSION_BUS_ADDRESS=unix:path=/nonexistent"]
        environment += [f"XDG_{what}={place / where}" for what, where in (
            ("RUNTIME_DIR", "run"), ("CONFIG_HOME", "config"), ("CACHE_HOME", "cache"), ("DATA_HOME", "data"))]
        # The shell is the first process of its namespace: it buries the guests, and all end with it.
        # It starts a libvirtd again that has crashed, as systemd would.
        script = (f"hostname host-{name}; while setpriv --reuid nobody --regid nogroup --clear-groups env -i "
                  f"{' '.join(environment)} libvirtd; [ $? = 139 ]; do touch {place}/crashed; done")
        with (place / "log").open("wb") as out:
            self.daemons.append(subprocess.Popen(
                ["unshare", "--uts", "--net", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", script],
                stdin=subprocess.DEVNULL, stdout=out, stderr=out))
        return f"qemu+unix:///session?socket={place}/run/libvirt/libvirt-sock"

    def virsh(self, name, *words, code=0):
        """What a virsh command says of the daemon a or b."""
        done = subprocess.run(["virsh", "-q", "-c", self.uris[name], *words], capture_output=True, text=True,
                              timeout=PATIENCE, check=False)
        check(code is None or done.returncode == code, f"virsh {words} on {name}: {done}")
        return done.stdout.strip()

    @staticmethod
    def wait(condition, what, seconds=PATIENCE):
        end = time.monotonic() + seconds
        while not condition():
            check(time.monotonic() < end, "waited in vain: " + what)
            time.sleep(0.05)

    def boot(self, name, devices="", more=""):
        """Defined on a, and started."""
        path = self.write(name + ".xml", GUEST.format(name=name, devices=devices, more=more))
        self.virsh("a", "define", path)
        self.virsh("a", "start", name)

    def panic(self, guest):
        """Crashes a guest that boots from panic.img. Its firmware drops the keys that come too early."""
        def has_crashed():
            self.virsh("a", "send-key", guest, "KEY_SPACE", code=None)
            return self.state(guest) == "crashed (panicked)"
        self.wait(has_crashed, f"a panic of {guest}")

    def state(self, guest, where="a"):
        """Such as "running (booted)"; nothing if it is not known there."""
        return self.virsh(where, "domstate", "--reason", guest, code=None)

    def background(self, *words):
        """A virsh command on a that is not waited for."""
        self.daemons.append(subprocess.Popen(["virsh", "-q", "-c", self.uris["a"], *words], stdout=subprocess.DEVNULL,
                                             stderr=subprocess.DEVNULL))
        return self.daemons[-1]

    def begin_job(self, guest, command, option):
        """A job that keeps the guest paused until the pipe that is returned has been read."""
        path = self.folder / "a" / f"{guest}.memory"
        os.mkfifo(path)
        path.chmod(0o666)
        pipe = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
        os.set_blocking(pipe, True)
        self.background(command, guest, option, path)
        self.wait(lambda: self.state(guest).startswith("paused"), command)
        return open(pipe, "rb")

    def stop_emulator(self, guest):
        """SIGSTOP. The emulators are children of the first process in the namespace of a."""
        emulator, = [pid for pid in self.children_of(self.children_of(self.daemons[0].pid)[0])
                     if f"guest={guest},".encode() in pathlib.Path(f"/proc/{pid}/cmdline").read_bytes()]
        os.kill(emulator, signal.SIGSTOP)

    def serve(self, *hosts, hold=None, listener=""):
        """duet-virtd for the guests of these libvirt daemons, in place of the one before."""
        if self.host:
            self.end(self.host)
        self.backend = "" if hold is None else f'pause_hold = "{hold}";'
        self.host = self.daemon(listener, uri=[self.uris[name] for name in hosts])
        wanted = f"{len(hosts)} of {len(hosts)} connected"
        self.wait(lambda: self.status()["hypervisors"] == wanted, wanted)

    def ask(self, action, guest, code, *options):
        """Our agent asks, and has to end with this code."""
        result = self.run(AGENT, *options, "-o", action, "-H", guest)
        check(result.code == code, f"{action} of {guest}: expected exit {code}: {result}\n"
                                   f"{self.log().decode(errors='replace')}")


def states():
    """Paused and panicked guests are switched off as others are; only what executes nothing is called off."""
    with QemuLab() as lab:
        lab.serve("a")
        lab.boot("plain")
        lab.boot("panics", FLOPPY.format(lab.folder / "panic.img"))
        lab.ask("status", "plain", ON)
        lab.virsh("a", "suspend", "plain")
        lab.ask("status", "plain", ON)  # it may go on at any time
        lab.ask("off", "plain", 0)
        lab.ask("status", "plain", OFF)
        check(lab.state("plain") == "shut off (destroyed)", lab.state("plain"))
        lab.panic("panics")
        lab.ask("status", "panics", OFF)
        lab.ask("reboot", "panics", 0)
        lab.wait_log(b"crashed), verified; on again")
        lab.panic("panics")
        lab.ask("off", "panics", 0)
        check(lab.state("panics") == "shut off (destroyed)", lab.state("panics"))


def saved_memory():
    """A boot that was fenced never comes back from a file."""
    with QemuLab() as lab:
        lab.serve("a", hold=1)
        lab.boot("guest")
        for action in ("on", "reboot"):
            lab.virsh("a", "managedsave", "guest")
            check(lab.state("guest") == "shut off (saved)", lab.state("guest"))
            lab.ask("status", "guest", ON)
            lab.ask(action, "guest", 0)
            check(lab.state("guest") == "running (booted)", f"{action}: {lab.state('guest')}")
        lab.virsh("a", "managedsave", "guest")
        lab.ask("off", "guest", 0)
        lab.ask("status", "guest", OFF)
        lab.virsh("a", "start", "guest")
        check(lab.state("guest") == "running (booted)", f"off: {lab.state('guest')}")


def saved_and_started():
    """Somebody starts what was saved while it is switched off, as libvirt-guests does when the host has started: that
    boot does not survive a success."""
    with QemuLab() as lab:
        lab.serve("a", hold=0)
        lab.boot("guest")
        for attempt in range(16):
            lab.virsh("a", "managedsave", "guest")
            start = subprocess.Popen(["virsh", "-q", "-c", lab.uris["a"], "start", "guest"], stdout=subprocess.DEVNULL)
            time.sleep(0.003 * attempt)
            lab.ask("off", "guest", 0)
            # The start fails if the power-off comes in the middle of it. If it came later, it is a new boot.
            off = "shut off (destroyed)", *(["shut off (failed)"] if start.wait(timeout=PATIENCE) else [])
            if lab.state("guest") in off:
                lab.virsh("a", "start", "guest")
            state = lab.state("guest")
            check(state == "running (booted)", f"attempt {attempt}: {state}")


def migration():
    """What has left is not called off; what is leaving is held back and switched off, what comes is waited for."""
    with QemuLab() as lab:
        noise = NOISE.format(lab.folder / "noise")

        def migrate(guest, mib_per_second):
            where = f"unix://{lab.folder}/shared/{guest}"
            return subprocess.Popen(["virsh", "-q", "-c", lab.uris["a"], "migrate", "--live", "--bandwidth",
                                     str(mib_per_second), guest, lab.uris["b"], "--migrateuri", where],
                                    stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

        (lab.folder / "shared").mkdir()
        (lab.folder / "shared").chmod(0o777)
        for guest in ("leaves", "comes"):
            lab.boot(guest, more=noise)
        lab.serve("a", "b")
        leaving = migrate("leaves", 1)
        lab.wait(lambda: lab.state("leaves", "b") == "paused (migrating)", "the migration")
        lab.ask("off", "leaves", 0)
        check(leaving.wait(timeout=PATIENCE) != 0, "the migration was ended")
        check(lab.state("leaves") == "shut off (destroyed)" and not lab.state("leaves", "b"), "off on both")

        lab.serve("b", hold=0)
        coming = migrate("comes", 4)
        lab.wait(lambda: lab.state("comes", "b") == "paused (migrating)", "the migration")
        lab.ask("off", "comes", 0)
        check(coming.wait(timeout=PATIENCE) == 0,
              f"the migration was not waited for: {coming.stdout.read()}; its source is {lab.state('comes')}")
        check(lab.state("comes") == "shut off (migrated)" and not lab.state("comes", "b"), "off on both")

        lab.serve("a")  # it knows only that the guest has left
        for action in ("status", "off", "reboot", "on"):
            lab.ask(action, "comes", FAILED)
        check(lab.state("comes") == "shut off (migrated)", "it was left alone")


def hung_emulator():
    """A stopped QEMU is powered off at the first request: with a collector stuck in it that holds the job lock, and
    early in a migration, where the daemon's own question about the job is the one that gets stuck."""
    with QemuLab() as lab:
        lab.serve("a")
        lab.boot("polled")
        lab.stop_emulator("polled")
        lab.background("domstats", "polled")
        lab.wait(lambda: lab.virsh("a", "domcontrol", "polled").startswith("occupied"), "the job lock")
        lab.ask("status", "polled", ON)
        lab.ask("off", "polled", 0)
        check(lab.state("polled") == "shut off (destroyed)", lab.state("polled"))

        lab.boot("leaves", more=NOISE.format(lab.folder / "noise"))
        leaving = lab.background("migrate", "--live", "--bandwidth", "1", "leaves", lab.uris["b"], "--migrateuri",
                                 f"unix://{lab.folder}/b/leaves")
        lab.wait(lambda: "Data processed" in lab.virsh("a", "domjobinfo", "leaves"), "the migration")
        lab.stop_emulator("leaves")
        first = lab.run(AGENT, "-o", "off", "-H", "leaves")
        if first.code != 0:
            # libvirtd 9.0 can crash when a domain is destroyed during its migration. Only that excuses a repeat.
            lab.wait((lab.folder / "a/crashed").exists, f"a crash of libvirtd that explains {first}")
            lab.wait(lambda: lab.run(AGENT, "-o", "off", "-H", "leaves").code == 0, "the repeated power-off")
        check(leaving.wait(timeout=PATIENCE) != 0, "the migration has failed")
        lab.wait(lambda: lab.state("leaves").startswith("shut off") and not lab.state("leaves", "b"), "off on both")


def job_ends():
    """A guest whose job ends in time is not powered off, and a saved one keeps its image. Others are not held up."""
    with QemuLab() as lab:
        lab.serve("a", hold=120)
        for guest in ("dumped", "saved", "other"):
            lab.boot(guest)
        with lab.begin_job("dumped", "dump", "--memory-only") as pipe:
            waiting = lab.start(AGENT, "-t", "120", "-o", "reboot", "-H", "dumped")
            lab.wait_log(b"held while the domain is paused")
            lab.ask("off", "dumped", HELD, "-R")
            lab.ask("off", "other", 0)
            pipe.read()
        lab.wait_log(b"has resumed")
        lab.ask("off", "dumped", REJOINING, "-R")
        _, err = waiting.communicate(timeout=PATIENCE)
        check(waiting.returncode == FAILED and "has not powered the domain off" in err, err)
        check(lab.state("dumped") == "running (unpaused)", lab.state("dumped"))
        lab.ask("off", "dumped", 0)

        lab.virsh("a", "managedsave", "saved")
        lab.ask("off", "saved", HELD, "-R")
        lab.virsh("a", "start", "saved")
        check(lab.state("saved") == "running (restored)", lab.state("saved"))


def job_is_stuck():
    """The default hold ends 20 s after the first request, also for agents that give up and try again."""
    with QemuLab() as lab:
        lab.serve("a")
        lab.boot("guest")
        with lab.begin_job("guest", "snapshot-create-as", "--memspec"):
            lab.ask("off", "guest", FAILED, "-t", "7")
            began = time.monotonic() - 7  # of the first request, at the latest
            lab.ask("off", "guest", FAILED, "-t", "7")
            check(lab.state("guest").startswith("paused"), lab.state("guest"))
            lab.wait(lambda: time.monotonic() > began + 22, "the bound")
            lab.ask("off", "guest", 0, "-R")
        check(lab.state("guest").startswith("shut off"), lab.state("guest"))


class Listener:
    """What a node hears of the host: each notice once, checked as docs/internals/protocol/fence-xvm.md describes it."""

    def __init__(self, lab):
        sign = lambda key, data: hmac.new(key, data, "sha256").digest()
        key = sign(sign(bytes(32), (lab.folder / "key").read_bytes()), b"duet-notice\x01")
        self.sign = lambda data: sign(key, data)
        self.socket, self.last = lab.open_socket(), 0
        self.socket.bind(("", 1229))
        self.socket.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP,
                               socket.inet_aton("225.0.0.12") + socket.inet_aton("10.99.0.2"))
        self.socket.settimeout(PATIENCE)

    def next(self):
        """(how, domain) of the next notice."""
        while True:
            data = self.socket.recv(512)
            how, sequence, domain = data[5], int.from_bytes(data[16:24], "little"), data[24:88].rstrip(b"\0").decode()
            check(len(data) == 176 and data[:5] == b"DUET\1" and data[144:] == self.sign(data[:144]), f"signed: {data}")
            if sequence > self.last:
                self.last = sequence
                return how, domain


def end_until_told(lab, listener, guest):
    """Destroys the guest until a new follower, which needs a while to connect, tells so. Returns how often."""
    listener.socket.settimeout(5)
    for ends in range(1, PATIENCE // 5):
        time.sleep(1)
        lab.virsh("a", "destroy", guest)
        try:
            while (notice := listener.next()) != (3, guest):
                check(notice[0] == 3, f"not the late notice of an earlier end: {notice}")
            return ends
        except TimeoutError:
            lab.virsh("a", "start", guest)
    raise AssertionError(f"no end of {guest} was told")


def notices():
    """The end of a machine is told at once, and how it came; also after the follower of libvirt's events has died, or
    what watches over it."""
    with QemuLab() as lab:
        listener = Listener(lab)
        lab.serve("a")
        lab.boot("plain")
        lab.virsh("a", "managedsave", "plain")  # it may go on: nothing is said
        lab.virsh("a", "start", "plain")
        begin = time.monotonic()
        lab.virsh("a", "destroy", "plain")
        check(listener.next() == (3, "plain"), "switched off")
        figure("notice of an end, with virsh's own time", time.monotonic() - begin)
        lab.boot("panics", FLOPPY.format(lab.folder / "panic.img"))
        lab.panic("panics")
        check(listener.next() == (1, "panics"), "panicked")
        watcher = lab.children_of(lab.host.pid)[1]
        heir, follower = lab.children_of(watcher)
        os.kill(follower, signal.SIGKILL)
        lab.wait(lambda: lab.children_of(watcher) not in ([heir, follower], [heir]), "another follower")
        ends = 2 + end_until_told(lab, listener, "panics")
        os.kill(watcher, signal.SIGKILL)
        lab.wait(lambda: len(lab.children_of(heir)) == 2, "a follower of the heir")
        lab.virsh("a", "start", "plain")
        ends += end_until_told(lab, listener, "plain")
        check(4 <= int(lab.status()["ends of domains told"]) <= ends, "the count")
        lab.end(lab.host)
        lab.host = None
        lab.wait(lambda: not pathlib.Path(f"/proc/{heir}").exists(), "the end of the follower")


def panic_devices() -> None:
    """--check and setup name the domains that cannot report a kernel crash, and still succeed. No guest is started."""
    with QemuLab() as lab:
        def define(name: str, old: str = "", new: str = "") -> None:
            xml = GUEST.format(name=name, devices="", more="").replace(old, new)
            lab.virsh("a", "define", lab.write(name + ".xml", xml))

        def output(*words: str, groups: str = "") -> str:
            conf = lab.configure(groups=groups, uri=lab.uris["a"])
            return subprocess.run(lab.inside(1, [DAEMON, *words, "-f", conf, "--user", "nobody"]), capture_output=True,
                                  text=True, timeout=PATIENCE, check=True).stdout

        device = "<panic model='isa'/>"
        define("sound")
        define("bare", device)
        define("restarts", "preserve", "restart")
        for said in (output("--check"), output("setup", "--no-restart")):
            check("domain bare has no panic device" in said and "sound" not in said, said)
            check(f"virt-xml -c '{lab.uris['a']}' bare --add-device --panic model=isa\n" in said, said)
            check("restarts --edit --events on_crash=destroy\n" in said, said)
        for number in range(10):
            define(f"other{number}", device)
        said = output("--check")
        check(said.count("virt-xml") == 10 and "more domains" in said, said)
        said = output("--check", groups='groups { group { ip = "10.99.0.2"; uuid = "sound"; uuid = "other9"; } }')
        check(said.count("virt-xml") == 1 and "domain other9" in said, said)


def over_tcp():
    """With the TCP listener and fence_virt as the agent: the hold, and notices to a node that no group names."""
    host = ("-T", "10.99.0.1")
    with QemuLab() as lab:
        listener = Listener(lab)
        lab.listener = "tcp"
        lab.serve("a", hold=120, listener='address = "10.99.0.1";')
        lab.boot("guest")
        with lab.begin_job("guest", "dump", "--memory-only") as pipe:
            waiting = lab.start(AGENT, *host, "-t", "120", "-o", "reboot", "-H", "guest")
            lab.wait_log(b"held while the domain is paused")
            lab.ask("off", "guest", HELD, *host, "-R")
            pipe.read()
        _, err = waiting.communicate(timeout=PATIENCE)
        check(waiting.returncode == FAILED and "has not powered the domain off" in err, err)
        check(lab.state("guest") == "running (unpaused)", lab.state("guest"))
        lab.virsh("a", "destroy", "guest")
        check(listener.next() == (3, "guest"), "powered off")


def main():
    global DAEMON, AGENT
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--daemon", required=True)
    parser.add_argument("--agent", required=True)
    parser.add_argument("tests", nargs="+")
    options = parser.parse_args()
    DAEMON, AGENT = os.path.abspath(options.daemon), os.path.abspath(options.agent)
    skip_without(QEMU, "/usr/sbin/libvirtd", "/usr/bin/virsh")
    for name in options.tests:
        globals()[name]()
        print("ok", name)
    return 0


if __name__ == "__main__":
    sys.exit(main())
