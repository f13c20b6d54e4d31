# SPDX-License-Identifier: Apache-2.0
"""Debian's ocf:heartbeat agents on a pair that lacks their software: nobody is fenced, and the group keeps serving.

The agents run as root in containers that share this machine's kernel. Before you add one to AGENTS, read what its
probe, start and stop do, and give it only parameters that name something inside the node or that does not exist.
"""

import os
import time

from harness.cluster import HERE
from harness.runner import expect
from harness.watch import Watch

NONE = "/nonexistent"
GALERA = "wsrep_cluster_address=gcomm://server1,server4"
UNUSABLE = dict.fromkeys(("ClusterMon", "azure-events", "azure-events-az", "storage-mon"), " --skip-check=agent")

AGENTS = {
    **dict.fromkeys("""ClusterMon Dummy Pure-FTPd SphinxSearchDaemon Stateful SysInfo WAS WAS6 azure-lb corosync-qnetd
                    dovecot dummypy eDir88 gcp-ilb ids machine-info mysql mysql-proxy nginx pgagent pgsql pingd postfix
                    proftpd rabbitmq-cluster redis rsyncd slapd vsftpd""".split(), ""),
    "AoEtarget": f"device={NONE} nic=none0 shelf=1 slot=1",
    "CTDB": f"ctdb_recovery_lock={NONE}/lock ctdb_config_dir={NONE}",
    "Delay": "startdelay=1 stopdelay=1 mondelay=0",  # it needs no software, and by default outlasts its own timeouts
    "Filesystem": f"device={NONE}/data directory={NONE}/mount fstype=none options=bind",  # loads no module
    "IPaddr": "ip=10.77.0.201 nic=none0",
    "IPaddr2": "ip=10.77.0.202 nic=none0",
    "IPsrcaddr": "ipaddress=10.77.0.203",
    "IPv6addr": "ipv6addr=fd77::204 cidr_netmask=64 nic=none0",
    "MailTo": "email=root@localhost",
    "NodeUtilization": "utilization_hv_memory=false",
    "Route": "destination=10.77.0.205/32 device=none0",
    "SAPDatabase": "SID=NON DBTYPE=ADA",
    "SAPInstance": "InstanceName=NON_ASCS00_localhost",
    "SendArp": "ip=10.77.0.206 nic=eth0 background=false",  # it needs no software
    "Squid": f"squid_exe={NONE}/squid squid_conf={NONE}/squid.conf squid_port=3128",
    "VIPArip": "ip=10.77.0.207 nic=none0",
    "WinPopup": f"hostfile={NONE}",
    "Xinetd": "service=none",
    "anything": f"binfile={NONE}",
    "apache": f"configfile={NONE}",
    "asterisk": f"config={NONE}",
    "db2": "instance=none",
    "dhcpd": f"config={NONE} chrooted=false",
    "dnsupdate": "hostname=none.invalid ip=10.77.0.208 server=127.0.0.1",
    "ethmonitor": "interface=none0",
    "fio": f"args={NONE}",
    "galera": GALERA,
    "garbd": f"{GALERA} wsrep_cluster_name=none",
    "jboss": f"jboss_home={NONE}",
    "jira": f"jira_installation={NONE}",
    "kamailio": f"listen_address=127.0.0.1 conffile={NONE}",
    "mariadb": "node_list=server1",
    "minio": f"binary={NONE}",
    "nagios": f"config={NONE}",
    "named": f"named_config={NONE}",
    "oracle": "sid=NONE",
    "oralsnr": "sid=NONE",
    "ovsmonitor": "bond=none0 bridge=none1",
    "pound": f"config={NONE}",
    "rabbitmq-server-ha": "avoid_using_iptables=true",
    "rsyslog": f"configfile={NONE}",
    "smb-share": f"share=none outfile={NONE}/share",
    "storage-mon": f"drives={NONE}",
    "sybaseASE": "server_name=none db_user=none",
    "symlink": f"link={NONE}/link target={NONE}/target",
    "syslog-ng": f"configfile={NONE}",
    "tomcat": f"java_home={NONE} catalina_home={NONE}",
    "varnish": f"config={NONE} mgmt_address=127.0.0.1:6082",
    "zabbixserver": f"config={NONE}",
}

IP = "10.77.0.209"
# These agents control disks, kernel services, machines or clouds. CONFINE keeps them from reaching any.
AGENTS |= {
    **dict.fromkeys("""EvmsSCC Evmsd azure-events azure-events-az clvm conntrackd ldirectord lvmlockd lxd-info nfsnotify
                    nfsserver openstack-info""".split(), ""),
    **dict.fromkeys(("docker", "podman", "rkt"), "image=none"),
    **dict.fromkeys(("mpathpersist", "sg_persist"), f"devs={NONE}"),
    "AudibleAlarm": "nodelist=server1",
    "ICP": f"driveid=0 device={NONE}",
    "LVM": "volgrpname=none",
    "LVM-activate": "vgname=none vg_access_mode=system_id",
    "LinuxSCSI": "scsi=99:0:99",
    "ManageRAID": "raidname=none",
    "ManageVE": "veid=999",
    "Raid1": f"raidconf={NONE} raiddev={NONE}",
    "ServeRAID": "serveraid=99 mergegroup=1",
    "VirtualDomain": f"config={NONE}",
    "Xen": f"xmfile={NONE}",
    "ZFS": "pool=none",
    "aliyun-vpc-move-ip": f"address={IP} routing_table=none interface=none0",
    "aws-vpc-move-ip": f"ip={IP} routing_table=none interface=none0",
    "aws-vpc-route53": "hostedzoneid=none fullname=none.invalid.",
    "awseip": f"elastic_ip={IP} allocation_id=none",
    "awsvip": f"secondary_private_ip={IP}",
    "crypt": f"encrypted_dev={NONE} crypt_dev=none key_file={NONE} crypt_type=luks2",
    "docker-compose": f"dirpath={NONE}",
    "exportfs": f"clientspec={IP} directory={NONE} fsid=99",
    "gcp-pd-move": "disk_name=none",
    "gcp-vpc-move-ip": f"ip={IP} vpc_network=none interface=none0",
    "gcp-vpc-move-route": f"ip={IP} interface=none0",
    "gcp-vpc-move-vip": f"alias_ip={IP}/32",
    "iSCSILogicalUnit": f"target_iqn=iqn.2000-01.invalid:none lun=1 path={NONE}",
    "iSCSITarget": "iqn=iqn.2000-01.invalid:none",
    "iface-bridge": "bridge_name=none1 bridge_slaves=none0",
    "iface-macvlan": "device=none0 name=none2",
    "iface-vlan": "vlan_interface=none0 vlan_id=99",
    "ipsec": f"tunnel=none vip={IP}",
    "iscsi": "portal=127.0.0.1:3260 target=iqn.2000-01.invalid:none",
    "lxc": f"container=none config={NONE}",
    "mdraid": f"mdadm_conf={NONE} md_dev=/dev/md/none",
    "nvmet-namespace": f"nqn=none namespace_id=1 backing_path={NONE} uuid=none",
    "nvmet-port": f"addr={IP} nqns=none",
    "nvmet-subsystem": "nqn=none",
    "ocivip": f"secondary_private_ip={IP}",
    "openstack-cinder-volume": "volume_id=none",
    "openstack-floating-ip": "ip_id=none subnet_id=none",
    "openstack-virtual-ip": f"ip={IP} subnet_id=none",
    "oraasm": "diskgroup=none",
    "portblock": "protocol=tcp portno=9 action=block",
    "scsi2reservation": f"sharedisk={NONE}",
    "sfex": f"device={NONE}",
    "vdo-vol": "volume=none",
    "vmware": f"vmxpath={NONE}",
}

# The nodes' file system has the software of a few agents, and the kernel is this machine's. sfex_daemon would reboot
# it, and curl and Python would ask a cloud's metadata service, for which the node's loopback interface stands in.
CONFINE = """set -e
rm -f /usr/libexec/heartbeat/sfex_daemon
test ! -e /lib/modules
for folder in /proc/scsi /sys/kernel/config; do [ ! -d $folder ] || mount -t tmpfs -o ro none $folder; done
for address in 169.254.169.254 100.100.100.200; do ip address replace $address/32 dev lo; done
"""

BATCH = 36
OPERATIONS = "op start timeout=10s op monitor interval=3s"  # some agents wait until the start times out
CALM = 5  # seconds without a change: more than a monitor's interval


def _wait_calm(c, boots):
    """Waits until no resource has changed for CALM seconds; returns the resources of the status."""
    seen, since = None, 0

    def calm():
        nonlocal seen, since
        expect(c.boots() == boots, f"a node was fenced; before that: {_failed_stops(seen)}")
        status = c.try_status("server1")
        if status is None:
            return False
        busy = any(entry.get("role") in ("starting", "stopping") for entry in status["resources"])
        if busy or seen is None or status["resources"] != seen["resources"]:
            seen, since = status, time.monotonic()
        return time.monotonic() - since > CALM
    c.wait(calm, 150, "the resources at rest", 0.3)
    return [entry for entry in seen["resources"] if entry["type"] == "primitive"]


def _failed_stops(status):
    return [f"{entry['resource']} on {entry['node']}: {entry['exit_code']} {entry['reason']}"
            for entry in (status or {}).get("failed_actions", []) if entry["action"] == "stop"]


def _harms_nobody(c, batches):
    """Creates and deletes each batch of {id: words of `resource create`}."""
    boots, served = c.boots(), c.unit_start("server1")
    with Watch(c) as watch:
        for batch in batches:
            for rid, words in batch.items():
                c.duet("server1", f"resource create {rid} {words} {OPERATIONS}")
            _wait_calm(c, boots)
            c.duet("server1", ["resource", "disable", *batch])
            resources = _wait_calm(c, boots)
            left = [entry["id"] for entry in resources if entry["role"] != "stopped" and not entry["blocked"]]
            expect(not left, f"neither stopped nor blocked: {left}")
            c.duet("server1", ["resource", "delete", *batch, "--no-stop", "--yes"])
        seen = watch.stop()
    expect(c.boots() == boots and not any(c.fencings().values()), f"a node was fenced: {c.fencings()}")
    expect(c.unit_start("server1") == served, "haproxy was restarted")
    seen.check_undisturbed()
    c.wait_settled()


def test_debians_agents(c):
    """Each agent is created, disabled and deleted."""
    c.ready("server1")
    for node in c.nodes.values():
        node.sh(CONFINE)
    installed = set(c.sh("server1", "ls /usr/lib/ocf/resource.d/heartbeat").split())
    known = set(AGENTS)
    expect(installed == known, f"not listed: {installed - known}; not installed: {known - installed}")
    names = sorted(AGENTS)
    _harms_nobody(c, [{f"try-{name}": f"ocf:heartbeat:{name} {AGENTS[name]}{UNUSABLE.get(name, '')}"
                       for name in names[first:first + BATCH]}
                      for first in range(0, len(names), BATCH)])


def test_any_exit_codes(c):
    """An agent that never starts, with any exit code for its probe and any for its start and stop, on both nodes."""
    c.ready("server1")
    codes = {f"try-{probe}-{other}": {"probe": probe, "start": other, "stop": other}
             for probe in range(1, 8) for other in range(1, 8)}
    faults = [f"echo {code} >/run/actor/{rid}.{action}.fault"
              for rid, actions in codes.items() for action, code in actions.items()]
    with open(os.path.join(HERE, "agents/Actor"), "rb") as agent:
        program = agent.read()
    for node in c.nodes.values():
        node.write("/usr/lib/ocf/resource.d/labtest/Actor", program, 0o755)
        node.sh("; ".join(["mkdir -p /run/actor", *faults]))
    _harms_nobody(c, [dict.fromkeys(codes, "ocf:labtest:Actor")])


test_debians_agents.slow = test_any_exit_codes.slow = True
