# SPDX-License-Identifier: Apache-2.0
"""Commands of `duet` that an administrator waits for, and how long each takes in a node, from start to end."""

from .settings import LabError

# Every kind of question. Not `doctor`: it tries things out over the network.
READS = """status|status --full|status --output-format=json|status resources|status nodes|status cluster|status corosync
status quorum|status groups|cluster status|cluster config|cluster corosync|quorum|quorum status|pcsd status
status --compact|why hagroup|why server4|events|consent|help status
why-not haproxy server4|simulate|verify|config|export cmd|history|show 1
resource|resource config|resource relations haproxy|resource failcount|resource group|resource defaults|resource list
resource agents|resource describe ocf:heartbeat:IPaddr2|constraint|node attribute|property config --all
stonith|stonith config|stonith list|stonith describe fence_xvm|stonith history|stonith level|stonith key show-digest"""

# Every kind of change, each undone by a later one. Not `stonith create` and `update` without --no-proof: they try the
# device first.
CHANGES = """property set startup-fence-wait=61s|property unset startup-fence-wait
resource create one ocf:heartbeat:Dummy --disabled|resource create two ocf:heartbeat:Dummy --disabled
resource update one fake=1|resource meta one priority=3|resource op add one monitor interval=45s
resource op delete one monitor interval=45s|resource group add pair one two|resource group delete pair
constraint location one prefers server1=100|constraint order one then two|constraint colocation add one with two 10
resource ban one server4|resource clear one|resource enable one|resource disable one|resource unmanage one
resource manage one|resource defaults update resource-stickiness=7|resource defaults update resource-stickiness=
resource cleanup one|resource refresh one|resource failcount reset one|node attribute server1 rack=1
node attribute server1 rack=|node standby server4|node unstandby server4|node maintenance server4
node unmaintenance server4|stonith level add 1 server4 vmfence|stonith level clear
stonith update vmfence timeout=9 --no-proof|stonith update vmfence timeout= --no-proof|resource delete one two"""

# bash knows the time without a child of its own.
SCRIPT = """began=$EPOCHREALTIME; duet {0} >/run/duet-said 2>&1; code=$?; ended=$EPOCHREALTIME
[ $code = 0 ] || { cat /run/duet-said >&2; exit $code; }
echo $((${ended/./} - ${began/./}))"""


def words(table):
    """The commands of a table above."""
    return table.replace("\n", "|").split("|")


def measure(node, table, turns):
    """{command: [seconds]} of each command of a table, all of them `turns` times in their order."""
    times = {command: [] for command in words(table)}
    for _ in range(turns):
        for command, taken in times.items():
            done = node.run(["bash", "-c", SCRIPT.replace("{0}", command)], check=False)
            if done.returncode != 0:
                raise LabError(f"duet {command}: exit {done.returncode}: {done.stderr.strip()}")
            taken.append(int(done.stdout) / 1e6)
    return times
