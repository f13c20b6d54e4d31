# SPDX-License-Identifier: Apache-2.0
"""The fence host on the lab's bridge and the lab's libvirtd: duet-virtd where Duet is installed in the lab, else the
original fence_virtd. DUET_FENCE_HOST=fence_virtd takes the original everywhere, DUET_FENCE_HOST=PATH that
duet-virtd."""

import os
import re
import signal
from pathlib import Path


from . import hypervisor, procs
from .network import inside
from .settings import BRIDGE, LabError, Settings

CONF = """fence_virtd {{
    listener = "{listener}";
    backend = "libvirt";
    module_path = "{modules}";
}}

listeners {{
    multicast {{
        key_file = "{key}";
        address = "225.0.0.12";
        port = "1229";
        family = "ipv4";
        interface = "{bridge}";
    }}
    tcp {{
        key_file = "{key}";
        address = "{address}";
    }}
}}

backends {{
    libvirt {{
        uri = "{driver}:///system";
    }}
}}
"""


def key_path(settings):
    """The host's fence key."""
    return os.path.join(settings.host_data, "fence_xvm.key")


def make_key(settings):
    """A fresh random key; returns it."""
    key = os.urandom(4096)
    for host in settings.hosts():
        os.makedirs(host.host_data, exist_ok=True)
        with open(os.open(key_path(host), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as out:
            out.write(key)
    return key


def log_path(settings):
    """The output of the daemons of all hosts: a line for each power action."""
    return os.path.join(settings.logs, "fence_virtd.log")


def unpacked(settings):
    """Where the lab unpacks the package duet-virtd: this machine plays the host, but nothing is installed on it."""
    return os.path.join(settings.data, "host")


def _program(settings):
    """Our own daemon, if the lab has Duet, or None."""
    ours = os.path.join(unpacked(settings), "usr/sbin/duet-virtd")
    wanted = os.environ.get("DUET_FENCE_HOST", "duet-virtd")
    if wanted.startswith("/"):
        return wanted
    if wanted not in ("duet-virtd", "fence_virtd"):
        raise LabError(f"DUET_FENCE_HOST={wanted}: duet-virtd, fence_virtd or the full path of a duet-virtd")
    return ours if wanted == "duet-virtd" and os.path.exists(ours) else None


def _command(settings, conf):
    ours = _program(settings)
    if ours is None:
        return ["stdbuf", "-oL", "fence_virtd", "-F", "-d", "5", "-f", conf, "-p",
                os.path.join(settings.host_run, "fence_virtd.pid")]
    # The user duet-virtd is in the nodes, not on the machine that plays the host.
    return [ours, "-F", "-d", "5", "-f", conf, "--user", "nobody",
            "--state-directory", os.path.join(settings.host_data, "virtd"),
            "--run-directory", os.path.join(settings.host_run, "virtd")]


_SWITCHED_OFF = re.compile(r"^\[virt:(?:OFF|REBOOT)\] Calling virDomainDestroy.* (?P<original>\S+)$|"
                           r" (?:off|reboot) of '(?P<ours>[^']+)' for \S+: done: off \(was ")


def switched_off(line):
    """The domain that this line of the log tells to be switched off (it was on before), or None."""
    found = _SWITCHED_OFF.search(line.rstrip("\n"))
    return found and (found.group("original") or found.group("ours"))


_OFF = re.compile(r"^\[virt:(?:OFF|REBOOT)\] (?:Success for|Nothing to do - domain|"
                  r"Calling virDomainCreateLinux\(\) for) (?P<original>\S+)|"
                  r" (?:off|reboot) of '(?P<ours>[^']+)' for \S+: done: (?:off \(|was off)")


def seen_off(line):
    """The domain that was off when this line was written, whether it was switched off or off before; or None."""
    found = _OFF.search(line)
    return found and (found.group("original") or found.group("ours"))


def start(settings, journal, listener="multicast"):
    """Starts the daemon on each host that has power. Without a `listener`, the host keeps its configuration."""
    for host in settings.hosts():
        if not journal.last_process(host.process("fence_virtd")) and not os.path.exists(host.power_cut_mark):
            _start(host, journal, listener)


def _on_host(settings, journal, argv):
    """In libvirtd's mount namespace, where {driver}:///system is the host's."""
    mounts = f"--mount=/proc/{hypervisor.mounts_pid(settings, journal)}/ns/mnt"
    return inside(settings, ["nsenter", mounts, "-W/", *argv])


def _connections(settings: Settings) -> int:
    """How often a duet-virtd of this lab has connected to libvirt."""
    path = Path(log_path(settings))
    return path.read_bytes().count(b" connected to ") if path.exists() else 0


def _start(settings, journal, listener):
    conf = os.path.join(settings.host_data, "fence_virt.conf")
    modules = f"/usr/lib/{os.uname().machine}-linux-gnu/fence-virt"
    if listener:
        with open(os.open(conf, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", encoding="ascii") as out:
            out.write(CONF.format(modules=modules, key=key_path(settings), bridge=BRIDGE, driver=settings.driver,
                                  listener=listener, address=settings.addresses[0]))
    command = _on_host(settings, journal, _command(settings, conf))
    earlier = _connections(settings)
    child = procs.spawn(command, log_path(settings), env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"})
    journal.add_process(child.pid, settings.process("fence_virtd"))
    hypervisor.favour_process(settings, child.pid)

    def listens():
        if child.poll() is not None:
            raise LabError(f"the fence host ended at once; see {log_path(settings)}")
        sockets = procs.run(inside(settings, ["ss", "-Hnltu", "sport", "=", ":1229"])).stdout
        # duet-virtd binds first, and answers once it has libvirt. systemd waits for that too.
        return "1229" in sockets and (_program(settings) is None or _connections(settings) > earlier)

    procs.wait_until(listens, 60, "fence_virtd")


def set_up(settings, journal, words, new=False):
    """Runs `duet-virtd WORDS...`, as a node has printed it, on the lab's host, and starts its daemon again. A `new`
    host has no configuration yet."""
    program = os.path.join(unpacked(settings), "usr/sbin/duet-virtd")
    conf = Path(settings.host_data, "fence_virt.conf")
    if new:
        conf.unlink(missing_ok=True)
        words = [*words, f"--interface={BRIDGE}", f"--uri={settings.driver}:///system",
                 f"--key-file={key_path(settings)}"]
    done = procs.run(_on_host(settings, journal, [
        program, *words, "--no-restart", "--user", "nobody", "-f", str(conf)]), check=False)
    if conf.exists():
        stop(journal, settings)
        start(settings, journal, listener=None)
    return done


def stop(journal, host=None):
    """Stops the daemon; False if it did not run. `host`: the settings of its host, needed in a lab with two."""
    running = journal.last_process(host.process("fence_virtd") if host else "fence_virtd")
    if running is None:
        return False
    procs.kill(*running, signal.SIGKILL)
    procs.wait_until(lambda: procs.start_time(running[0]) != running[1], 60, "fence_virtd ended")
    return True
