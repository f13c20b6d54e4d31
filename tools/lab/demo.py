# SPDX-License-Identifier: Apache-2.0
"""The commands of tools/demo."""

import contextlib
import os
import shlex
import signal
import subprocess
import threading
from typing import Iterator

from . import build, example, fencehost, packages, prerequisites, procs, rootfs, simulated, web
from .lab import Lab, LabError, Progress
from .settings import CLUSTER, PREFIX, VIP, as_root

URL = f"http://{VIP}/"
_NO_NODES = "the demo's nodes cannot run on this machine"
_OFFER = "A simulated pair needs neither root nor containers: tools/demo simulate"


def run(args):
    """Runs the command that the parsed command line names; returns the exit code."""
    if args.command == "simulate":
        return simulate()
    lab = Lab(args.id or ("vm" if args.vm else "demo"), Progress(), args.vm)
    if args.command == "up":
        return up(lab, args.build, args.two_hosts, args.stock)
    packages.check_machine()
    if not lab.exists():
        if args.command == "down":
            print("nothing to undo")
            return 0
        raise LabError("the demo is not up; start it with: tools/demo up")
    return globals()["do_" + args.command](lab, args)


def simulate() -> int:
    """`simulate`: the tutorial's failures in the simulator."""
    prerequisites.prepare_build(prerequisites.PROGRAMS_MB, Progress().say)
    return simulated.run()


def _prepare_machine(recipe: str, builds: bool, progress: Progress) -> None:
    """Installs packages between the checks that need none and those that do."""
    def tell(text: str) -> None:
        progress.say("  " + text)

    prerequisites.require(_NO_NODES, prerequisites.for_nodes(recipe), _OFFER)
    if builds:
        prerequisites.prepare_build(prerequisites.PROGRAMS_MB, tell)
    lacks = prerequisites.install(["build", "package", "lab", *(["vm"] if recipe == "vm" else [])], tell)
    prerequisites.require(_NO_NODES, lacks or prerequisites.for_nodes_after_installation(recipe), _OFFER)


@contextlib.contextmanager
def _making_root(recipe: str) -> Iterator[threading.Thread]:
    """Makes the nodes' file system in a thread. Its failure is raised at once in the body of the `with`."""
    failures: list[Exception] = []
    main = threading.get_ident()

    def make() -> None:
        try:
            rootfs.ensure(recipe)
        except (LabError, OSError) as failed:
            failures.append(failed)
            signal.pthread_kill(main, signal.SIGUSR1)  # only a signal ends the wait for a silent compiler

    def give_up(*_: object) -> None:
        if failures:
            raise LabError(f"{failures[0]}\n{_OFFER}")

    signal.signal(signal.SIGUSR1, give_up)
    thread = threading.Thread(target=make, daemon=True)  # a failed build does not wait for it
    try:
        thread.start()
        yield thread
    finally:
        signal.signal(signal.SIGUSR1, lambda *_: None)  # child processes would inherit SIG_IGN


def up(lab, build_dir, two_hosts=False, stock=False):
    """`up`: from nothing to a page fetched through the floating address."""
    progress = lab.progress
    recipe = "vm" if lab.settings.vm else "base"
    with progress.step("prerequisites and packages"):
        _prepare_machine(recipe, build_dir is None, progress)
    with _making_root(recipe) as root:  # it downloads while the compiler computes
        if build_dir is None:
            with progress.step("build (log: build/gate/build.log)"):
                build_dir = build.quick(["duet_product"], tell=lambda text: progress.say("  build " + text))
        with progress.step("the nodes' file system (cached below /var/cache/duet-lab)"):
            root.join(procs.SIGN_OF_LIFE)
            while root.is_alive():
                progress.say("  still downloading and unpacking packages")
                root.join(procs.SIGN_OF_LIFE)
    lab.up(lab.lock(), build_dir=os.path.abspath(build_dir), cluster=not stock, enable=not stock,
           files=example.files(listed=False), two_hosts=two_hosts, stock=stock)
    if stock:
        print("server1 and server4 are up, and have the key of their fence host.\n"
              "Next: " + as_root("tools/demo exec server4 -- duet token"))
        return 0
    with progress.step("corosync: both members"):
        lab.wait_corosync(120 if lab.settings.vm else 40)
    server1 = lab.node("server1")
    with progress.step("duetd: both nodes online"):
        procs.wait_until(lambda: "Online: [ server1 server4 ]" in status(server1), 40, "both nodes online", 0.2)
    with progress.step("the status page: systemctl enable --now duet-webd"):
        web.enable(lab)
        for name in lab.nodes:
            web.publish(lab, name)
    with progress.step("the tutorial's cluster: duet token, duet init"):
        _init(lab)
        # The group may have begun on server4, which had fewer resources.
        procs.wait_until(lambda: "haproxy)" in status(server1) and "Started" in status(server1), 20, "status", 0.2)
        server1.run(["duet", "resource", "move", "hagroup", "server1", "--wait=30"], check=False, timeout=60)
    with progress.step(f"first page from {URL}"):
        page = procs.wait_until(lambda: fetch(lab), 40, f"a page from {URL}", 0.1)
        with contextlib.suppress(LabError):  # the status below then says why
            procs.wait_until(lambda: "Health: OK" in status(server1), 10, "haproxy's check has passed", 0.1)
    print(status(server1))
    print(f"{URL} says: {page}")
    print("\nThe address lives in a network namespace; ask it with:  " + _curl(lab))
    print_pages(lab)
    steps = ("crash server1", "status", "exec server4 -- duet status", "down")
    print("Next: " + ", ".join(as_root(f"tools/demo {step}") for step in steps))
    return 0


def _init(lab: Lab) -> None:
    """Makes the manual's first cluster. Its check acts sooner than by default, so that a demo needs no patience."""
    code = lab.node("server4").run(["duet", "token"]).stdout.strip()
    plugs = ";".join(f"{node.name}:{node.spec.domain}" for node in lab.nodes.values())
    for words in (["init", CLUSTER, "server4", f"--token={code}", f"--fence-map={plugs}", f"--vip={VIP}/{PREFIX}",
                   "--service=haproxy", "--check-url=http://127.0.0.2/alive"],
                  ["resource", "meta", "haproxy", "check-start-period=0s", "check-kill-after=500ms"]):
        lab.progress.say(f"  server1# duet {shlex.join(words)}")
        done = lab.node("server1").run(["duet", *words], timeout=240, check=False)
        for line in (done.stderr + done.stdout).splitlines():
            lab.progress.say("    " + line)
        if done.returncode != 0:
            raise LabError(f"duet {words[0]} ended with {done.returncode}")


def _curl(lab: Lab) -> str:
    return as_root(f"nsenter --net=/run/netns/{lab.settings.netns} curl {URL}")


def print_pages(lab):
    """Where a browser on this machine finds each node's status page."""
    for name, address in web.published(lab).items():
        print(f"Status page of {name}: {address}")


def fetch(lab):
    """The page behind the floating address, or an empty string."""
    done = lab.host(["/usr/bin/python3", "-c", "import sys, urllib.request\n"
                     "print(urllib.request.urlopen(sys.argv[1], timeout=2).read().decode().strip())", URL], check=False)
    return done.stdout.strip() if done.returncode == 0 else ""


def status(node):
    """`duet status` of a node, or what went wrong instead."""
    try:
        done = node.run(["duet", "status"], check=False, timeout=20)
    except LabError as failed:
        return str(failed)
    return (done.stdout + done.stderr).rstrip("\n")


def do_down(lab, _):
    """`down`"""
    lab.lock()
    with lab.progress.step("remove nodes, network and folders"):
        lab.down()
    return 0


def do_status(lab, _):
    """`status`: power of both nodes, the view of one whose duetd answers, who serves."""
    for node in lab.nodes.values():
        power = node.power() or ("unknown" if node.is_on() else "shut off")
        print(f"{node.name} ({node.spec.domain}): {power}")
    told = [(node.name, status(node)) for node in lab.nodes.values() if node.power() == "running"]
    if told:  # right after a crash the first one is booting, and the other one knows what has happened
        name, text = next((one for one in told if one[1].startswith("Cluster name:")), told[0])
        print(f"\n{name}# duet status\n{text}")
    page = fetch(lab)
    print(f"\n{URL} " + (f"says: {page}" if page else "does not answer"))
    for host in lab.settings.hosts():
        running = lab.journal().last_process(host.process("fence_virtd")) is not None
        state = "running" if running else "no power" if os.path.exists(host.power_cut_mark) else "stopped"
        print(f"fence host {host.host_name}".rstrip() + f": {state}")
    return 0


def do_url(lab, _):
    """`url`"""
    print(URL)
    print(_curl(lab))
    print_pages(lab)
    return 0


def do_exec(lab, args):
    """`exec`: the command's own exit code; terminal and pipes pass through."""
    argv = args.argv[1:] if args.argv[:1] == ["--"] else args.argv
    if not argv:
        raise LabError("no command; example: tools/demo exec server1 -- duet status")
    node = lab.node(args.node)
    if node.power() == "paused":
        raise LabError(f"{node.name} is frozen; tools/demo thaw {node.name}")
    return subprocess.run(node.command(argv), check=False).returncode


def do_crash(lab, args):
    """`crash`: power cut."""
    node = lab.node(args.node)
    node.crash()
    print(f"{node.name} lost its power. The other node fences it, takes over, and has it switched on again.\n"
          "Watch it with: tools/demo status")
    return 0


def do_panic(lab, args):
    """`panic`: the node's kernel crashes."""
    if not lab.settings.vm:
        raise LabError("a container has the kernel of this machine; with a kernel of its own: tools/demo vm up")
    lab.node(args.node).panic()
    print(f"The kernel of {args.node} has crashed. The other node fences it and takes over.\n"
          "Watch it with: tools/demo vm status")
    return 0


def do_start(lab, args):
    """`start`: power on."""
    node = lab.node(args.node)
    if node.is_on():
        raise LabError(f"{node.name} is on already")
    node.start()
    with lab.progress.step(f"boot of {node.name}"):
        node.wait_booted()
    return 0


def do_unplug(lab, args):
    """`unplug`: pull the network cable at the bridge."""
    node = lab.node(args.node)
    node.unplug()
    print(f"{node.name} has no network. Put it back with: tools/demo plug {node.name}")
    return 0


def do_plug(lab, args):
    """`plug`; a node that was fenced meanwhile has a new cable, which is in already."""
    lab.node(args.node).plug()
    return 0


def do_freeze(lab, args):
    """`freeze`: the node hangs."""
    lab.node(args.node).freeze()
    return 0


def do_thaw(lab, args):
    """`thaw`"""
    lab.node(args.node).thaw()
    return 0


def do_fencehost(lab, args):
    """`fencehost stop|start`"""
    lab.lock()
    if args.what == "start":
        fencehost.start(lab.settings, lab.journal())
    elif not any([fencehost.stop(lab.journal(), host) for host in lab.settings.hosts()]):
        print("it did not run")
    return 0


def do_host(lab, args):
    """`host crash|start|unplug|plug HOST`"""
    hosts = lab.hosts()
    if not hosts:
        raise LabError("this demo has one host; for two: tools/demo up --two-hosts")
    if args.host not in hosts:
        raise LabError(f"no host '{args.host}'; there are: {', '.join(hosts)}")
    host = hosts[args.host]
    if args.what == "start":
        host.power_on(lab.journal())
        host.node.wait_booted()
    else:
        {"crash": host.cut_power, "unplug": host.unplug, "plug": host.plug}[args.what]()
    return 0


__all__ = ["run", "LabError"]
