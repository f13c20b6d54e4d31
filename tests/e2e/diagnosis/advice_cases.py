# SPDX-License-Identifier: Apache-2.0
"""How each finding and each refusal of the first hour is caused, for test_findings.py.

Each row begins with the tutorial's group on server1. tests/docs/codes_check.py requires that every code is in one of
the tables.
"""

from harness import links
from harness.advice import Case, Refusal
from lab import fencehost

CONF = "/etc/corosync/corosync.conf"
HAPROXY = "/etc/haproxy/haproxy.cfg"
KEY = "/etc/cluster/fence_xvm.key"
AGENTS = "/usr/lib/ocf/resource.d/labtest"
UNITS = "/etc/systemd/system"
MAP = "server1:Node1;server4:Node4"
DEVICE = f"duet stonith create vmfence fence_xvm pcmk_host_map='{MAP}'"
SPARE = DEVICE.replace("vmfence", "spare")
JOB = "duet resource create job ocf:labtest:Puppet op monitor interval=1s"
JOB_ON_1 = f"{JOB} --disabled; duet constraint location job prefers server1; duet resource enable job --wait"
JOB_ON_4 = JOB_ON_1.replace("server1", "server4")
IN_JOB = "mkdir -p /run/puppet/job; cd /run/puppet/job; "
MEND_JOB = "both# rm -f /run/puppet/job/*.*"
STATEFUL = ("duet resource create state ocf:heartbeat:Stateful op monitor interval=2s role=Promoted "
            "op monitor interval=3s role=Unpromoted promotable --wait")
ADDRESS = "duet resource create extra ocf:heartbeat:IPaddr2 cidr_netmask=24"
SLEEPER = "[Service]\nExecStart=/bin/sleep infinity\nTimeoutStopSec=5\n"
AT_BOOT = "[Install]\nWantedBy=multi-user.target\n"
APP = "duet resource create app systemd:app --disabled"
NO_UNITS = f"both# rm -f {UNITS}/app* {UNITS}/*.wants/app*; systemctl daemon-reload"
GENERATORS = "/etc/systemd/system-generators"
NO_GATE = f"both# mkdir -p {GENERATORS}; ln -s /dev/null {GENERATORS}/duet-gate; systemctl daemon-reload"
GATE = f"both# rm {GENERATORS}/duet-gate; systemctl daemon-reload"
STOP_4, START_4 = "server4# duet cluster stop", "server4# duet cluster start"
STOP_ALL, START_ALL = "duet cluster stop --all", "duet cluster start --all --wait"
# The finding of a service that is down quotes its cause, which then has no finding of its own.
NO_SERVICE = "duet resource disable hagroup --wait"
EXECD = "/usr/sbin/duet-execd"
ATTRD = "/usr/libexec/duet/tools/attrd_updater"


def edit(node, path, script):
    """Changes a file with sed, and keeps the original for restore()."""
    return f"{node}# cp {path} /root/original; sed '{script}' /root/original >{path}"


def restore(node, path):
    return f"{node}# cat /root/original >{path}"


def unit(name, text, node="both"):
    return f"{node}# echo '{text}' >{UNITS}/{name}; systemctl daemon-reload"


def drop(match):
    """The lab's bridge drops these packets between the nodes until mend_network()."""
    chain = f"chain lose {{ type filter hook forward priority 0; {match} drop; }}"
    return lambda c: c.lab.host(["nft", f"table bridge fault {{ {chain}; }}"])


def mend_network(c):
    c.lab.host(["nft", "delete table bridge fault"])


def stop_host(c):
    fencehost.stop(c.journal)


def start_host(c):
    fencehost.start(c.lab.settings, c.journal)


def token(c):
    return c.duet("server4", "token").stdout.strip()


def until(text):
    return lambda c: c.wait(lambda: text in c.text_status("server1"), 60, text, 0.3)


def lose_server4(c):
    """It crashes, and cannot be fenced."""
    c.duet("server1", "stonith update vmfence timeout=2")
    stop_host(c)
    c.server4.crash()
    until("could not be fenced")(c)


def boot_alone(c):
    """Both nodes lose power, and server1 returns."""
    c.server1.freeze()
    c.server4.crash()
    c.server1.destroy()
    c.server1.start()
    c.server1.wait_booted()


def start_server4(c):
    c.server4.start()
    c.server4.wait_booted()


def delete_job_unseen(c):
    """Each node runs alone in turn: server1 deletes the job, and server4 then starts it by its old configuration."""
    stop_host(c)
    for name, words in (("server1", "resource delete job"), ("server4", "status wait 30")):
        other = c.other(name)
        c.nodes[other].crash()
        if not c.nodes[name].is_on():
            start_server4(c)
        c.wait(lambda: c.is_online(name, name) and c.node_state(other, name).get("unclean"), 30, f"{other} lost", 0.2)
        c.duet(name, f"stonith confirm {other} --yes")
        c.duet(name, words)
    c.wait_started("job", "server4")
    start_host(c)
    c.server1.start()
    c.wait_online(60)


RESOURCES = [
    Case("resource_stopped", [f"both# {IN_JOB}echo 1 >start.exit", JOB + "; duet status wait 20"], by_hand=MEND_JOB),
    Case("resource_starting", "duet resource create job ocf:labtest:Puppet start_delay=5"),
    Case("resource_failed", [JOB_ON_1.replace("=1s", "=1s on-fail=block"), f"{IN_JOB}echo 1 >monitor.exit"],
         by_hand=MEND_JOB),
    Case("resource_active_twice", [f"both# {IN_JOB}touch running", JOB + " meta multiple-active=block"]),
    Case("resource_not_answering", JOB + " meta check-url=http://127.0.0.1:81/ check-start-period=100s",
         by_hand="duet resource meta job check-url= check-start-period="),
    Case("resource_crash_loop", [unit("app.service", SLEEPER.replace("infinity", "0.5")),
                                 "duet resource create app systemd:app"],
         by_hand=unit("app.service", SLEEPER), undo=["duet resource delete app", NO_UNITS]),
    Case("resource_barred", "duet resource ban hagroup server4"),
    Case("resource_not_ready", [edit("server4", HAPROXY, "$a blance"), "duet doctor service || true"],
         by_hand=restore("server4", HAPROXY)),
    Case("resource_uncovered", [JOB_ON_4, "duet constraint colocation add job with hagroup -INFINITY id=apart"],
         by_hand="duet constraint delete apart"),
    Case("resource_unmanaged", "duet resource unmanage hagroup"),
    Case("resource_unmanaged", "duet resource meta haproxy is-managed=false"),
    Case("resource_unmanaged", "duet resource defaults update is-managed=false"),
    Case("resource_not_recovered", [JOB_ON_1, f"duet resource unmanage job; {IN_JOB}rm running"]),
    Case("resource_maintenance", "duet resource meta hagroup maintenance=true"),
    Case("resource_maintenance", "duet resource meta VIP maintenance=true; duet resource unmanage haproxy"),
    Case("resource_maintenance", [JOB + " clone --wait", "duet resource meta job maintenance=true"]),
    Case("resource_held", [JOB_ON_1, f"{IN_JOB}echo 6 >stop.delay; systemd-run duet resource restart job"],
         undo=MEND_JOB),
    Case("probe_inconclusive", [JOB_ON_1, "duet resource update job op monitor interval=1s timeout=2s",
                                f"server4# {IN_JOB}echo 9 >monitor.delay",
                                "systemd-run duet resource refresh job node=server4"], by_hand=MEND_JOB),
    Case("no_successor", [STATEFUL, "duet resource ban state-clone server4 --promoted --wait"]),
    Case("not_promoted", [STATEFUL, "both# duet resource ban state-clone $(hostname) --promoted --force"]),
    Case("commit_unconfirmed", "duet resource meta haproxy priority=1 --confirm-within=5min"),
    Case("maintenance_mode", "duet property set maintenance-mode=true"),
    Case("stop_all_resources", "duet property set stop-all-resources=true --yes --wait"),
    Case("value_invalid", "duet resource meta haproxy priority=high --skip-check=values", "config",
         by_hand="duet resource meta haproxy priority=1"),
    Case("config_doubtful", JOB + " op start start-delay=1s", "config", by_hand="duet resource delete job"),
    Case("alert_failing", "duet alert create id=tell path=/usr/local/bin/tell --skip-check=agent",
         by_hand="both# cp /bin/true /usr/local/bin/tell"),
    Case("agent_call_refused", [f"both# sed '/^start)/a cibadmin --modify' {AGENTS}/Puppet >{AGENTS}/Editor; "
                                f"chmod 755 {AGENTS}/Editor", "duet resource create editor ocf:labtest:Editor --wait"]),
    Case("node_red", "duet node attribute server4 '#health-disk=red'",
         by_hand="duet node attribute server4 '#health-disk='"),
    Case("attributes_full", [f"for n in $(seq 250); do {ATTRD} -n {letter}$n -U 1 || true; done" for letter in "abcd"],
         by_hand=f"for n in $(seq 9); do {ATTRD} -n a$n -D; done", undo=[STOP_ALL, START_ALL]),
]

MACHINES = [
    Case("agent_missing", [JOB_ON_1, f"server4# mv {AGENTS}/Puppet /root"], "agents",
         by_hand=f"server4# mv /root/Puppet {AGENTS}"),
    Case("agent_refused", [JOB_ON_1, f"server4# chmod 777 {AGENTS}/Puppet"], "agents",
         by_hand=f"server4# chmod 755 {AGENTS}/Puppet"),
    Case("unit_missing", [unit("app.service", SLEEPER), APP, NO_UNITS], "service",
         by_hand=unit("app.service", SLEEPER), undo=NO_UNITS),
    Case("unit_masked", "server4# systemctl mask haproxy", "service"),
    Case("unit_enabled", [NO_GATE, "duet resource unmanage haproxy", "both# systemctl enable haproxy"], "service",
         undo=GATE),
    Case("unit_started_at_boot", [unit("app.service", f"[Unit]\nWants=haproxy.service\n{SLEEPER}{AT_BOOT}"),
                                  "server4# systemctl enable app", NO_GATE], "service", by_hand=NO_UNITS, undo=GATE),
    Case("unit_wrapper", [unit("app.service", "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true"),
                          APP], "service", by_hand=unit("app.service", SLEEPER), undo=NO_UNITS),
    Case("unit_leaves_service", [unit("app.service", SLEEPER), unit("app.target", "[Unit]\nWants=app.service"),
                                 "duet resource create app systemd:app.target --disabled --force"], "service",
         by_hand=unit("app.service", "[Unit]\nPartOf=app.target\n" + SLEEPER), undo=NO_UNITS),
    Case("unit_activated", [unit("app.timer", "[Timer]\nOnActiveSec=1d\nUnit=haproxy.service\n" + AT_BOOT),
                            "both# systemctl enable --now app.timer", NO_GATE], "service", undo=[NO_UNITS, GATE]),
    Case("unit_stop_timeout", "duet resource update haproxy op stop timeout=20s", "service"),
    Case("service_config_invalid", edit("server4", HAPROXY, "$a blance"), "config",
         by_hand=restore("server4", HAPROXY)),
    Case("configuration_untested", [unit("app.service", SLEEPER), "duet resource create app systemd:app --wait"],
         "service", by_hand="duet resource delete app", undo=NO_UNITS),
    Case("file_differs", ["duet resource meta haproxy ready-files=", edit("server4", HAPROXY, "$a # more")], "config",
         undo=restore("server4", HAPROXY)),
    Case("foreign_manager", [unit("keepalived.service", SLEEPER + AT_BOOT), "systemctl enable --now keepalived"],
         "foreign"),
    Case("node_unreachable", "systemctl stop duet-admind.socket duet-admind || true", "firewall"),
    Case("name_unresolved", edit("server4", "/etc/hosts", "/server1/d"), "names",
         by_hand=restore("server4", "/etc/hosts")),
    Case("name_loopback", edit("server4", "/etc/hosts", "s/10.77.0.11/127.0.1.1/"), "names",
         by_hand=restore("server4", "/etc/hosts")),
    Case("name_wrong_address", edit("server4", "/etc/hosts", "s/10.77.0.11/10.77.0.12/"), "names",
         by_hand=restore("server4", "/etc/hosts")),
    Case("mtu_differs", "server4# ip link set dev eth0 mtu 1400", "network", fill={"INTERFACE": "eth0", " N": " 1500"}),
    Case("address_fits_nowhere", ADDRESS + " ip=10.83.0.101 --disabled --force", "network",
         fill={"ADDRESS": "10.77.0.101"}, choose=[0]),
    Case("address_in_use", ADDRESS + " ip=10.77.0.2 --disabled --force", "network",
         by_hand="duet resource update extra ip=10.77.0.101"),
]

FENCING = [
    Case("fencing_disabled", "duet property set stonith-enabled=false"),
    Case("no_fence_device", "duet stonith delete vmfence --force --yes", by_hand=DEVICE),
    Case("fence_node_uncovered", "duet stonith update vmfence pcmk_host_map=server1:Node1 --force --yes", "fence",
         fill={"ID": "vmfence", "PLUG;...": "Node4;server1:Node1"}),
    Case("fence_node_unlisted", "duet stonith update vmfence pcmk_host_map= --force --yes", "fence",
         fill={"ID": "vmfence", "PLUG;...": "Node1;server4:Node4"}),
    Case("fence_node_unverified", [stop_host, "duet stonith delete vmfence --force --yes",
                                   SPARE + " timeout=1 op monitor interval=2s --force --no-proof"], by_hand=start_host),
    Case("fence_device_unchecked", [stop_host, SPARE + " op monitor interval=2s --no-proof"], by_hand=start_host),
    Case("fence_device_failing", [SPARE + " timeout=2 op monitor interval=2s", stop_host], by_hand=start_host),
    Case("fence_host_silent", [SPARE + " timeout=2 op monitor interval=2s", "duet stonith test", stop_host],
         by_hand=start_host),
    Case("fence_off_inexact", "duet property set power-state-check=true", "fence"),
    Case("fence_key_missing", f"server4# rm {KEY}", "fence"),
    Case("fence_key_differs", f"server4# head -c 64 /dev/urandom >{KEY}", "fence"),
    Case("node_unclean", lose_server4, by_hand=start_host),
    Case("resource_unknown", [JOB_ON_4, lose_server4], by_hand=start_host),
    Case("fencing_cancelled", [lose_server4, "duet stonith cancel server4"], by_hand=start_host),
    Case("emergency_override", [JOB_ON_1, lose_server4, "duet resource disable job"], by_hand=start_host),
    Case("resource_orphaned", [JOB_ON_4, delete_job_unseen], by_hand=f"server4# {IN_JOB}rm running", asked="server4"),
    Case("resource_last_resort", [JOB_ON_4, f"server4# {IN_JOB}echo 1 >stop.exit; rm running",
                                  until("was fenced because of"), "duet resource ban job server1 --force"]),
]

NODES = [
    Case("node_standby", "duet node standby server4"),
    Case("node_maintenance", "duet node maintenance server1"),
    Case("node_offline", STOP_4),
    Case("node_offline", STOP_4, "corosync"),
    Case("duetd_not_running", STOP_4, "corosync", asked="server4"),
    Case("node_leaving", [JOB_ON_4, f"server4# {IN_JOB}echo 6 >stop.delay; systemctl stop --no-block duetd"],
         undo=[MEND_JOB, "server4# systemctl start duetd"]),
    Case("node_joining", [JOB_ON_1, STOP_4, f"server4# {IN_JOB}echo 6 >monitor.delay", START_4], by_hand=MEND_JOB),
    Case("corosync_conf_differs", edit("server4", CONF, "$a # more"), "corosync"),
    Case("corosync_conf_invalid", edit("server4", CONF, "d"), "corosync", asked="server4", choose=[0]),
    Case("corosync_unknown_option", edit("server1", CONF, "s/hold:/holt:/"), "corosync",
         by_hand=restore("server1", CONF)),
    Case("corosync_no_two_node", edit("server1", CONF, "/two_node/d"), "corosync", by_hand=restore("server1", CONF)),
    Case("corosync_timeouts", edit("both", CONF, "s/consensus:.*/consensus: 60/"), "corosync", findings=2),
    Case("corosync_slow_consensus", "duet cluster config update totem consensus=9000", "corosync"),
    Case("corosync_ring_differs", [STOP_4, "server4# head -c 256 /dev/urandom >/etc/corosync/authkey", START_4],
         "corosync"),
    Case("corosync_blocked", [STOP_4, drop("udp dport 5405"), START_4], "corosync", by_hand=mend_network),
    Case("no_quorum", [STOP_4, drop("udp dport 5405"), START_4], by_hand=mend_network, asked="server4", choose=[]),
    Case("corosync_node_list", f"server4# cp {CONF} /root/original; cp /usr/local/share/lab-stock{CONF} {CONF}; "
                               "corosync-cfgtool -R || true", by_hand=restore("server4", CONF), asked="server4"),
    Case("corosync_node_names", [edit("both", CONF, "s/name: server4/name: spare/"), "corosync-cfgtool -R"],
         undo="duet cluster node rename spare server4"),
    Case("corosync_disconnected", [STOP_4, "systemctl kill -s KILL corosync"], by_hand="systemctl start corosync",
         undo=START_4),
    Case("executor_disconnected", f"server4# mount --bind /bin/false {EXECD}; systemctl kill -s KILL duet-execd",
         by_hand=f"server4# umount -l {EXECD}; systemctl reset-failed; systemctl restart duet-execd", asked="server4"),
    Case("corosync_no_wait_for_all", [NO_SERVICE, edit("both", CONF, "/two_node/a wait_for_all: 0"), boot_alone],
         by_hand=start_server4, choose=[], undo=[STOP_ALL, restore("both", CONF), START_ALL]),
    Case("corosync_unencrypted", [NO_SERVICE, STOP_ALL, edit("both", CONF, r"s/\(crypto_.*:\).*/\1 none/"), START_ALL],
         by_hand=[STOP_ALL, restore("both", CONF), START_ALL], choose=[]),
    Case("link_down", [links.add_second, drop(links.LINKS[1])], by_hand=mend_network),
    Case("node_impaired", lambda c: c.fill_store("server4"),
         by_hand="server4# mount -o remount,size=1g /var/lib/duet"),
    Case("space_low", "server4# cp -a /etc/corosync /run/saved; mount -t tmpfs -o size=20m tmpfs /etc/corosync; "
                      "cp -a /run/saved/. /etc/corosync; systemctl restart duet-admind", "system",
         by_hand="server4# mount -o remount,size=1g /etc/corosync"),
]

REFUSALS = [
    Refusal("duet resorce config", typo="resorce"),
    Refusal("duet status --ful", typo="--ful"),
    Refusal("duet resource create job ocf:labtest:Pupet", typo="ocf:labtest:Pupet"),
    Refusal(ADDRESS + " ipp=10.77.0.101", typo="ipp"),
    Refusal("duet property set stonith-timout=70s", typo="stonith-timout"),
    Refusal("duet resource cleanup haprox", typo="haprox"),
    Refusal("duet node standby servr4", typo="servr4"),
    Refusal(ADDRESS, "duet resource config extra", fill={"ADDRESS": "10.77.0.101"}),
    Refusal("duet resource group add hagroup job", fill={"AGENT": "ocf:labtest:Puppet", "...": "ocf:labtest:Puppet"}),
    Refusal(ADDRESS + " ip=10.77.0.102", cause=ADDRESS + " ip=10.77.0.101 --wait"),
    Refusal(ADDRESS + " ip=10.83.0.101", ADDRESS + " ip=10.77.0.101"),
    Refusal(ADDRESS + " ip=10.77.0.2", ADDRESS + " ip=10.77.0.101"),
    Refusal(ADDRESS + " ip=10.77.0.100", ADDRESS + " ip=10.77.0.101"),
    Refusal("duet resource update hagroup priority=1", "duet resource config hagroup | grep priority=1",
            fill={"NAME=VALUE": "priority=1"}),
    Refusal("duet resource move job server4", cause=[JOB_ON_1.replace("prefers server1", "avoids server4")]),
    Refusal("duet resource move job server4", cause=[JOB + " --wait", "duet node standby server4 --wait"]),
    Refusal("duet resource clone haproxy", "duet status wait 30; duet status --check"),
    Refusal(SPARE + " timeout=2", cause=stop_host, by_hand=start_host),
    Refusal(SPARE + " timeout=2", cause=f"server4# head -c 64 /dev/urandom >{KEY}"),
    Refusal(SPARE.replace("Node4", "Node5"), SPARE),
    Refusal(SPARE.replace(":Node4", ""), SPARE),
    Refusal("duet cluster stop", cause=STOP_4, undo=START_ALL),
    Refusal("duet status", "duet cluster start --wait", cause="duet cluster stop"),
]

SETTING_UP = [
    Refusal("duet cluster auth server4 --token=AAAA", "duet pcsd status server4", choose=[],
            by_hand=lambda c: c.duet("server1", f"cluster auth server4 --token={token(c)}")),
    Refusal("duet cluster setup Pair server1 server4 server5", "duet cluster config",
            undo="duet cluster destroy --all --yes"),
    Case("not_in_cluster", (), "corosync", fill={"NAME": "Pair", "PEER": "server4", "CODE": token}, choose=[0]),
]

# These need a setting that another test has. It causes the finding, and follows the advice if there is any.
ELSEWHERE = {
    "notify_failed": "compatibility/test_scripts.test_slow_script_runs_to_its_end",
    "tracker_failing": "compatibility/test_scripts.test_tracked_script",
    "resource_unfenced": "failover/test_stateless.test_takeover_without_a_fence_host",
    "address_conflict": "failover/test_networks.test_third_machine_is_a_warning",
    "config_forked": "diagnosis/test_advice.test_lone_commits_fork",
    "corosync_foreign_ring": "setup/test_replacement.test_the_old_machine_must_be_off",
    "corosync_not_scheduled": "diagnosis/test_links_and_stalls.test_stall_names_the_present_token",
    "fence_delay_short": "fencing/test_two_hosts.test_races_with_slow_controllers",
    "fence_device_refuted": "fencing/test_false_off.test_false_off",
    "fencing_needs_person": "fencing/test_two_hosts.test_a_dead_host_calls_for_a_person",
    "host_loss_uncovered": "fencing/test_two_hosts.test_a_dead_host_blocks_as_predicted",
    "host_shared": "fencing/test_two_hosts.test_one_host_is_named",
    "link_unstable": "diagnosis/test_links_and_stalls.test_links",
    "messages_stalled": "failover/test_bad_paths.test_large_packets_of_the_active_node",
    "node_cut_off": "diagnosis/test_links_and_stalls.test_an_unplugged_node_says_so",
    "port_closed": "packages/test_rpms.test_doctor_names_closed_ports",
}

# The advice of these is not tried, for the reason given.
UNTRIED = {
    **dict.fromkeys(("sbd_unused", "sbd_missing", "sbd_few_disks"),
                    "sbd must not run in a container, whose watchdog would be this machine's"),
    **dict.fromkeys(("dlm_blocked", "dlm_at_risk"), "DLM needs a kernel for each node"),
    **dict.fromkeys(("node_blocked", "messages_refused"), "only a defective daemon sends such messages; no advice"),
    **dict.fromkeys(("duetd_waiting", "readiness_pending"), "it ends by itself within moments, and has no advice"),
    **dict.fromkeys(("node_behind", "certificate_expiring"),
                    "it needs a certificate and a roll-out; planned_work/test_catching_up.py follows the advice"),
    "passed": "it is no fault",
    "other": "only another version reports it, with advice of its own",
    "versions_differ": "it needs the packages of another release, and its advice names no command",
    "config_invalid": "no command of this version stores an invalid configuration",
    "clocks_differ": "containers share this machine's clock",
    "panic_unreported": "only a virtual machine can have a panic device",
    "no_shared_network": "the lab has no router between the nodes, and the advice names no command",
    "promoted_twice": "the cluster demotes both instances at once, and the advice only explains that",
    "role_flapping": "it lasts ten minutes, and its advice only shows the events",
    "commit_not_stored": "the disk must fill up between the two steps of a commit; node_impaired has the same remedy",
    "quorum_device_silent": "it needs a quorum device, and its advice only shows that device's state",
    **dict.fromkeys(("store_corrupt", "lone_start_blocked", "fence_notices_lost"),
                    "it states a cause, and has no advice to follow"),
}
