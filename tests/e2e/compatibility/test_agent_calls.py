# SPDX-License-Identifier: Apache-2.0
"""What the stock agents ask of Pacemaker's programs is answered as Pacemaker does, or refused visibly.
The installed agents are scanned for such calls."""

import re
import time
from collections import defaultdict
from pathlib import Path

from benchmarks.bench import PacemakerPair
from harness.runner import ROOT, expect
from lab import debs, rootfs
from lab.database import AGENTS_PATH

PROGRAM = r"\b(?:attrd_updater|cibadmin|crmadmin|stonith_admin|crm_(?:attribute|master|mon|node|resource|simulate" \
          r"|failcount|standby|ticket|verify|shadow|diff))\b"
# Waits up to 30 s for its command to succeed, and prints nothing. If it gives up, the next calls show a difference.
AWAIT = 'await() { for _ in $(seq 150); do sh -c "$1" >/dev/null 2>&1 && break; sleep 0.2; done; }'
# The calls run in this order. Pacemaker writes transient values in the background, hence the waits.
CALLS = r"""crm_node -n
crm_node -i
crm_node -q
crm_node -l -p | xargs -n1 | sort
crm_node -l | sort
crm_attribute -n cluster-name -q
crm_attribute -N server1 -l reboot --name cookie --query
crm_attribute -N server1 -l reboot --name cookie --query -q
cibadmin -Q --xpath "//node_state[@crmd='online']//nvpair[@name='cookie']"
crm_attribute -N server1 -l reboot --name cookie -v rabbit@a; await 'cibadmin -Q | grep rabbit@a'
crm_attribute -N server1 -l reboot --name cookie --query
cibadmin -Q --xpath "//node_state[@crmd='online']//nvpair[@name='cookie']"
crm_attribute -N server4 -l reboot --name cookie -v rabbit@b; await 'cibadmin -Q | grep rabbit@b'
cibadmin -Q --xpath "//node_state//nvpair[@name='cookie']/@value" | sed 's/^ *//' | sort
cibadmin -Q --xpath "/cib/status/node_state[@id='1']/transient_attributes" | grep cookie
crm_attribute -N server4 -l forever --name last -v 'a|b'
crm_attribute --type nodes --node server4 -n last -G -q
cibadmin --query --local -o nodes | grep last
crm_attribute --type crm_config --name db_REPL_INFO -s replication -v server1 -q
crm_attribute --type crm_config --name db_REPL_INFO -s replication --query -q
crm_attribute --promotion=marker -v 7; await 'cibadmin -Q | grep master-marker'
OCF_RESOURCE_INSTANCE=marker crm_master -q -l reboot -G
crm_attribute --quiet -t nodes --node server1 -z -n cpu
crm_attribute -t nodes --node server1 -z -n cpu -v 4
crm_attribute --quiet -t nodes --node server1 -z -n cpu
crm_resource -Q -r marker -z -g cpu
crm_resource -r marker -z -p cpu -v 2 >/dev/null
crm_resource -Q -r marker -z -g cpu
crm_resource --resource=marker --utilization --delete-parameter=cpu >/dev/null
crm_resource -Q -r marker -z -g cpu
attrd_updater -n free -Q
attrd_updater -d 0 -S status -n free -B 42; await 'attrd_updater -n free -Q | grep 42'
attrd_updater --query -n free -N server1
attrd_updater -n free --update-delay --delay 0
attrd_updater -d 0s -D -S status -n free; await '! attrd_updater -n free -Q | grep 42'
attrd_updater -n free -Q
attrd_updater -R
attrd_updater -n '#health-cpu' -U green -d 30s; await 'attrd_updater -n "#health-cpu" -Q | grep green'
attrd_updater -n '#health-cpu' -Q
attrd_updater -p --name gtid --node server4 --update 0-1-1; await 'attrd_updater -p -N server4 -n gtid -Q | grep 0-1-1'
attrd_updater -p -N server4 -n gtid -Q
crm_resource --resource marker --locate
crm_mon -1 --output-as=xml | grep -ci '<node name="server4" .* online="true"'
crm_mon -1 --output-as=xml --node server4 | grep -c '<resource id="marker"'
crm_mon -1 --exclude=all --include=nodes | grep -e Online -e marker
crm_resource -B -r marker -N server1 -Q; await 'crm_resource --resource marker --locate | grep server4'
crm_resource --resource marker --locate""".splitlines()
# These calls run after server4 has been stopped and started again.
LATER_CALLS = ["attrd_updater -p -N server4 -n gtid -Q", "crm_attribute -N server4 -l forever -n last -Gq",
               *(f"crm_attribute -N {node} -l reboot -n cookie -Gq" for node in ("server1", "server4"))]


def _answers(c, tool):
    c.sh("server1", f"{tool} resource create marker ocf:heartbeat:Dummy --disabled && "
                    f"{tool} constraint location marker prefers server1=50 && "
                    f"{tool} resource enable marker --wait=60", timeout=120)

    def answers(calls):
        ended = (c.server1.run(["sh", "-ec", f"{AGENTS_PATH}; {AWAIT}; {call}"], check=False) for call in calls)
        return [(one.returncode, one.stdout) for one in ended]
    first = answers(CALLS)
    c.sh("server4", f"{tool} cluster stop --force && {tool} cluster start --wait=90", timeout=200)
    time.sleep(2)  # long enough for a value of the last membership to come back wrongly
    return first + answers(LATER_CALLS)


def test_answers_are_those_of_pacemaker(c):
    """The same output and exit code for each form of call."""
    PacemakerPair(c.lab).up(c.journal, None)
    theirs = _answers(c, "pcs")
    c.fresh()
    c.ready("server1")
    differences = [f"{call}: Pacemaker {one}, Duet {other}"
                   for call, one, other in zip(CALLS + LATER_CALLS, theirs, _answers(c, "duet")) if one != other]
    expect(not differences, "\n".join(differences))


test_answers_are_those_of_pacemaker.own_lab = True


def _calls_in(text):
    """(program, option) of each call, also through a variable. A full path that Duet does not set is an option."""
    text = re.sub(r"(?ms)^\s*#[^\n]*|<(long|short)desc.*?desc>", "", text).replace("\\\n", " ")
    text = re.sub(r'",\s+"', " ", text)  # joins the argument lists of Python agents
    text = text.replace("crm_mon_no_validation", "crm_mon").replace("ocf_promotion_score", "crm_attribute")
    for variable, program in re.findall(rf"(\w+) *= *\"?[\w${{}}/]*?({PROGRAM})", text):
        text = re.sub(rf"\$\{{?{variable}\b\}}?", program, text)
    for path, program, rest in re.findall(rf"(/usr/sbin/)?({PROGRAM})(?=([^\n|;&()`]*))", text):
        yield from ((program, option) for option in re.findall(r" (--?[a-zA-Z1][\w-]*)", rest) + [path]
                    if option and not re.fullmatch(r"-(INFINITY|\d\d+)", option))


def test_installed_agents(c):
    """Each option that an installed agent passes is known, or duet-pcs(7) names that agent."""
    callers = defaultdict(set)
    for recipe in ("database", "vm"):
        for path in filter(Path.is_file, Path(rootfs.ensure(recipe)[0], "usr/lib/ocf").rglob("*")):
            for call in _calls_in(path.read_text(errors="replace")):
                callers[call].add(path.name)
    expect({"rabbitmq-cluster", "drbd-attr"} <= callers["cibadmin", "--xpath"]
           and "pgsql" in callers["crm_resource", "-B"], "the scan misses calls")
    page = Path(ROOT, "docs/man/duet-pcs.7.scd").read_text()
    unanswered = []
    for (program, option), agents in sorted(callers.items()):
        said = c.sh("server1", f"{AGENTS_PATH} {program} {option} 2>&1 >/dev/null", check=False)
        if option.startswith("/") or re.search("not support|no such program|not found", said):
            unanswered += [f"{agent}: {program} {option}" for agent in agents if f"*{agent}*" not in page]
    expect(not unanswered, "\n".join(unanswered))


def test_refusals_are_visible(c):
    """A refused call is a warning on both nodes until a cleanup, and an agent that cannot work is not created."""
    c.ready("server1")
    c.sh("server1", "cd /usr/lib/ocf/resource.d; sed '/^dummy_start/a cibadmin --modify' heartbeat/Dummy "
                    ">labtest/Editor; chmod 755 labtest/Editor")
    c.sh("server4", "cd /usr/lib/ocf/resource.d; cp heartbeat/Dummy labtest/Editor")
    c.duet("server1", "resource create editor ocf:labtest:Editor --group hagroup --wait=30")
    for node in c.nodes:
        expect(re.search("WARNING.*editor on server1.*cibadmin --modify", c.text_status(node)), c.text_status(node))
    c.duet("server4", "resource cleanup editor --wait=30")
    c.duet("server1", "status --check")
    storage = "resource create disks ocf:heartbeat:storage-mon drives=/dev/zero --disabled"
    for line in ("resource create page ocf:heartbeat:ClusterMon", storage):
        expect("cannot work" in c.duet("server1", line, check=False).stderr, f"accepted: {line}")
    c.install("server1", debs.make(c.build_dir).files["duet-pcs"])
    c.duet("server1", storage + " --dry-run")
    c.sh("server1", "export OCF_RESOURCE_INSTANCE=editor; /usr/sbin/cibadmin -Q | grep -q hagroup && "
                    "! /usr/sbin/cibadmin --erase")
    c.wait(lambda: "refused: cibadmin --erase" in c.text_status("server4"), 10, "a warning of the call by its path")
    c.duet("server1", "property set node-health-strategy=migrate-on-red")
    c.sh("server1", "/usr/sbin/attrd_updater -n '#health-disks' -U red -d 5s")
    c.wait_served("server4")
    # The status shows three reasons, and those of the move come first while it lasts.
    advice = re.compile("#health-disks is red on server1.*allow-unhealthy-nodes=true", re.DOTALL)
    c.wait(lambda: advice.search(c.text_status("server4")), 20, "the health names the attribute and a way out", 0.3)
