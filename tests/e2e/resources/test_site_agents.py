# SPDX-License-Identifier: Apache-2.0
"""Custom agents and systemd units, as administrators typically write them.
Owners and links, the environment, logs, names of units, and targets."""

from harness.runner import expect

AGENTS = "/usr/lib/ocf/resource.d/site"
SLEEPER = "[Service]\nExecStart=/bin/sleep infinity\n"
METADATA = """<?xml version="1.0"?><resource-agent name="x"><version>1.0</version><parameters/><actions>
<action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
<action name="monitor" timeout="20s" interval="1s"/></actions></resource-agent>"""


def _agent(start=":", monitor=":"):
    """An OCF agent that counts as running while its file in /run exists. The arguments are extra shell commands."""
    return f"""#!/bin/sh
. "$OCF_ROOT/lib/heartbeat/ocf-shellfuncs"
up=/run/$OCF_RESOURCE_INSTANCE.up
case $1 in
meta-data) echo '{METADATA}' ;;
start) {start}; touch "$up" ;;
stop) rm -f "$up" ;;
monitor) [ -e "$up" ] || exit 7; {monitor} ;;
esac
"""


def _install(c, path, content, mode=0o755):
    for node in c.nodes.values():
        node.write(path, content, mode)


def _everywhere(c, script):
    for name in c.nodes:
        c.sh(name, script)


def test_agents_that_only_root_can_change_run(c):
    """An agent with mode 775 and an init script that is a link into /opt run, and no node is fenced."""
    c.ready("server1")
    boots = c.boots()
    _install(c, f"{AGENTS}/Batch", _agent(), 0o775)
    _install(c, "/opt/vendor/ctl", "#!/bin/sh\nup=/run/vendor.up\n"
             "case $1 in start) touch $up;; stop) rm -f $up;; status) [ -e $up ] || exit 3;; esac\n")
    _everywhere(c, "ln -sf /opt/vendor/ctl /etc/init.d/vendor")
    for agent in ("ocf:site:Batch", "lsb:vendor"):
        c.duet("server1", f"resource create site {agent} --wait=20")
        c.duet("server1", "resource delete site")
    _everywhere(c, "rm /etc/init.d/vendor")
    expect(c.boots() == boots, "a node was fenced")


def test_an_agent_that_one_node_refuses(c):
    """`create` refuses an agent that either node refuses to run. If it is created anyway, no node is fenced."""
    c.ready("server1")
    c.pair()
    boots = c.boots()
    _install(c, f"{AGENTS}/Open", _agent())
    c.sh("server4", f"chmod 777 {AGENTS}/Open")
    for name in c.nodes:
        done = c.duet(name, "resource create open ocf:site:Open", check=False)
        expect(done.returncode == 1 and "cannot be run on server4" in done.stderr, done.stderr)
    c.duet("server1", "resource create open ocf:site:Open --group hagroup --skip-check=agent --wait=20")
    c.duet("server1", "resource delete open")
    expect(c.boots() == boots, "a node was fenced")


def _units(c, files):
    for name, content in files.items():
        _install(c, f"/etc/systemd/system/{name}", content, 0o644)
    _everywhere(c, "systemctl daemon-reload")


def _is_active(c, node, unit):
    return c.sh(node, f"systemctl is-active '{unit}'", check=False) not in ("inactive", "failed")


def test_unit_names(c):
    """Instances, dotted and escaped names and generated units become resources, and doctor finds them on both nodes."""
    c.ready("server1")
    c.pair()
    _install(c, "/etc/fstab", "tmpfs /srv/app-data tmpfs noauto 0 0\n", 0o644)
    _units(c, {"worker@.service": SLEEPER, "php8.2-demo.service": SLEEPER})
    for unit in ("worker@15-main", "php8.2-demo", "srv-app\\x2ddata.mount"):
        c.duet("server1", ["resource", "create", "named", f"systemd:{unit}", "--group", "hagroup", "--wait=20"])
        expect(_is_active(c, "server1", unit), f"{unit} does not run")
        c.duet("server1", "doctor service")
        c.duet("server1", "resource delete named")
        expect(not _is_active(c, "server1", unit), f"{unit} still runs")
    _install(c, "/etc/fstab", "", 0o644)


def test_a_target_moves_after_its_services_have_stopped(c):
    """A target's own stop job ends at once. Its slow service is down before it starts on the other node."""
    c.ready("server1")
    _units(c, {"app.target": "[Unit]\nWants=app-db.service\n",
               "app-db.service": "[Unit]\nPartOf=app.target\n" + SLEEPER + "ExecStop=/bin/sleep 2\n"})
    c.duet("server1", "resource create app systemd:app.target --group hagroup --wait=20")
    # The second command stops duetd, whose systemd job delays the jobs of the units.
    for source, command in (("server1", "duet resource move hagroup server4"), ("server4", "systemctl stop duetd")):
        target = c.other(source)
        c.sh(source, command)
        c.wait(lambda target=target: _is_active(c, target, "app-db"), 30, f"the service runs on {target}")
        stopped = c.sh(source, "systemctl show -p InactiveEnterTimestampMonotonic --value app-db")
        started = c.sh(target, "systemctl show -p InactiveExitTimestampMonotonic --value app-db")
        expect(not _is_active(c, source, "app-db") and int(stopped) < int(started), "the service ran on both nodes")


def test_agents_get_what_they_get_from_pacemaker(c):
    """/usr/local/bin is in PATH, a helper of a monitor lives on, and duetd is ordered after what agents depend on."""
    c.ready("server1")
    _install(c, "/usr/local/bin/sitectl", "#!/bin/sh\n")
    helper = ("echo >>/run/looks; kill -0 $(cat /run/helper.pid) 2>/dev/null && exit 0;"
              " setsid sleep 60 >/dev/null 2>&1 & echo $! >/run/helper.pid; echo >>/run/starts")
    _install(c, f"{AGENTS}/Helper", _agent(start="sitectl || exit 1", monitor=helper))
    c.sh("server1", "rm -f /run/helper.pid /run/starts; : >/run/looks")
    c.duet("server1", "resource create helper ocf:site:Helper --group hagroup --wait=20")
    c.wait(lambda: int(c.sh("server1", "wc -l </run/looks")) >= 3, 15, "three monitors")
    expect(c.sh("server1", "wc -l </run/starts") == "1", "the helper was started again")
    c.duet("server1", "resource delete helper")
    c.sh("server1", "kill $(cat /run/helper.pid)")
    after = c.sh("server1", "systemctl show -p After --value duetd").split()
    expect({"resource-agents-deps.target", "time-sync.target"} <= set(after), f"duetd comes after {after}")


def _shows(c, rid, words):
    """Waits until status and `why` both show the words."""
    for command in ("status", f"why {rid}"):
        c.wait(lambda command=command: words in c.duet("server1", command, check=False).stdout, 20,
               f"'{words}' in the output of {command}")


def test_what_an_agent_logs_is_kept(c):
    """ocf_log and standard error reach the private log, and the last error status and `why`; a secret does not."""
    c.ready("server1")
    start = 'ocf_log err "licence expired"; echo "no spool for $OCF_RESKEY_passwd" >&2; exit 1'
    _install(c, f"{AGENTS}/Talker", _agent(start=start))
    c.pair()
    c.server1.write("/root/talk.pw", "very-s3cret\n", 0o600)
    c.duet("server1", "resource create talk ocf:site:Talker passwd=@/root/talk.pw --skip-check=parameters")
    _shows(c, "talk", "licence expired; no spool for <hidden>")
    read_log = "cat /var/log/duet-execd/private.log || true"
    c.wait(lambda: "talk start: no spool for <hidden>" in c.sh("server1", read_log), 10,
           "the agent's last line is in the private log")
    logs = c.sh("server1", f"journalctl -b; {read_log}")
    expect("talk start: licence expired" in logs and "very-s3cret" not in logs, logs[-2000:])


def test_a_failed_unit_is_explained_by_its_journal(c):
    """The last line of a unit that fails to start, or fails later, is in status and `why`."""
    c.ready("server1")
    _units(c, {"early.service": "[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo one; echo bad spool; exit 3'\n",
               "late.service": "[Service]\nExecStart=/bin/sh -c 'sleep 1; echo disk is full >&2; exit 4'\n"})
    c.duet("server1", "resource create early systemd:early")
    _shows(c, "early", "bad spool; Main process exited, code=exited, status=3")
    c.duet("server1", "resource create late systemd:late meta migration-threshold=1")
    _shows(c, "late", "disk is full")


def test_doctor_warns_of_units_that_mislead(c):
    """A wrapper, and a stop timeout below that of a (socket's) service."""
    c.ready("server1")
    c.pair()
    _units(c, {"wrap.service": "[Service]\nType=oneshot\nExecStart=/bin/true\nRemainAfterExit=yes\n",
               "slow.socket": "[Socket]\nListenStream=/run/slow.sock\n",
               "slow.service": SLEEPER + "TimeoutStopSec=300\n"})
    for unit, finding in (("wrap", "wrap.service is only a wrapper"),
                          ("slow.socket", "duet resource update odd op stop timeout=310s"),
                          ("slow", "duet resource update odd op stop timeout=310s")):
        created = c.duet("server1", f"resource create odd systemd:{unit} op stop timeout=60s --disabled")
        done = c.duet("server1", "doctor service", check=False)
        expect(done.returncode == 1 and finding in done.stdout, done.stdout)
        expect(finding in created.stderr, created.stderr)
        c.duet("server1", "resource delete odd")


def test_doctor_finds_what_the_standby_node_lacks(c):
    """An agent and a unit that only the active node has: create warns, and doctor names the other node."""
    c.ready("server1")
    c.pair()
    c.server1.write(f"{AGENTS}/Lonely", _agent(), 0o755)
    c.server1.write("/etc/systemd/system/lonely.service", SLEEPER)
    for agent in ("ocf:site:Lonely", "systemd:lonely"):
        created = c.duet("server1", f"resource create lonely {agent} --group hagroup --wait=20")
        expect("server4" in created.stderr and "not installed" in created.stderr, created.stderr)
        done = c.duet("server1", "doctor agents service --node=server4", check=False)
        expect(done.returncode == 2 and "is not installed" in done.stdout, done.stdout)
        c.duet("server1", "resource delete lonely")
