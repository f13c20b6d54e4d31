// SPDX-License-Identifier: Apache-2.0
// Commands that look: status, why, verify.
#include <array>

#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"

namespace duet::cli {

namespace {

constexpr std::array status_table{
    Command{.words = "status",
            .also = "status xml;status cib",
            .synopsis = "[ID] [--compact | --full] [--hide-inactive] [--check] [-w]",
            .summary = "Show the cluster: health, nodes, resources, failures, fencing.",
            .options = "compact full hide-inactive check watch include exclude group-by-node node",
            .examples = "status | everything at a glance\n"
                        "status --compact | one row for each node and each service\n"
                        "status hagroup | state of one resource, group, device or node, with the reason\n"
                        "status --full | with node ids, fail counts and fencing history\n"
                        "status --output-format json | machine-readable\n"
                        "status --output-format classic | the layout of CentOS 7\n"
                        "status xml | Pacemaker's crm_mon XML, for monitoring systems\n"
                        "status --check | one line and exit code for a monitoring system",
            .exits = "0 shown   69 duetd is not running here   --check: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN",
            .see = "duet why, duet verify",
            .json = true,
            .max_args = 1,
            .run = status},
    Command{.words = "status resources",
            .also = "status resource",
            .synopsis = "[ID] [node=NODE] [--hide-inactive]",
            .summary = "Show resources only.",
            .options = "hide-inactive full",
            .idle = "full",
            .examples = "status resources\nstatus resources hagroup\nstatus resources node=server1",
            .json = true,
            .run = status_resources},
    Command{.words = "status nodes",
            .synopsis = "[corosync|both|config]",
            .summary = "Show nodes by state.",
            .examples = "status nodes\nstatus nodes corosync | as corosync sees them",
            .json = true,
            .max_args = 1,
            .run = status_nodes},
    Command{.words = "status cluster",
            .summary = "Show health, summary and nodes.",
            .options = "full",
            .examples = "status cluster",
            .json = true,
            .max_args = 0,
            .run = status_cluster},
    Command{.words = "status corosync",
            .summary = "Show the nodes that corosync sees.",
            .examples = "status corosync",
            .json = true,
            .max_args = 0,
            .run = status_corosync},
    Command{.words = "status quorum",
            .also = "quorum status",
            .summary = "Show quorum in the layout of corosync-quorumtool.",
            .examples = "status quorum",
            .json = true,
            .max_args = 0,
            .run = status_quorum},
    Command{.words = "status groups",
            .summary = "Show groups and their members.",
            .examples = "status groups",
            .json = true,
            .max_args = 0,
            .run = status_groups},
    Command{.words = "status wait",
            .synopsis = "[T]",
            .summary = "Wait until the cluster is idle, with no actions in progress.",
            .examples = "status wait 60 | at most 60 seconds",
            .exits = "0 idle   124 timeout",
            .json = true,
            .max_args = 1,
            .run = status_wait},
    Command{.words = "status query resource",
            .synopsis = "ID get-nodes|get-members|get-type|get-index-in-group|"
                        "exists|is-stonith|is-type TYPE|is-in-group [GROUP]|is-in-clone [CLONE]|is-state STATE "
                        "[on-node NODE] [members all|any|none] [instances all|any|none]",
            .summary = "Print a fact about a resource, or test a condition and answer by the exit code.",
            .examples = "status query resource VIP is-state started\n"
                        "status query resource VIP is-state started on-node server1\n"
                        "status query resource hagroup is-state failed members any\n"
                        "status query resource hagroup get-nodes\n"
                        "status query resource VIP is-in-group hagroup --quiet",
            .exits = "0 yes   1 no   105 no such resource",
            .json = true,
            .min_args = 2,
            .max_args = 9,
            .run = status_query},
    Command{.words = "cluster status",
            .summary = "Show health, summary and nodes.",
            .options = "full",
            .examples = "cluster status",
            .json = true,
            .max_args = 0,
            .run = cluster_status},
    Command{
        .words = "why",
        .synopsis = "[ID [NODE] | NODE | health | --last-move ID]",
        .summary = "Explain where a resource runs, why it does not run, and what would change that.",
        .options = "last-move",
        .examples = "why VIP | why VIP runs on its current node, or is not running\n"
                    "why VIP server4 | why VIP is not running on server4\n"
                    "why server4 | why a node is unreachable, fenced or in standby\n"
                    "why health | all reasons for the current health state\n"
                    "why --last-move VIP | what caused its last move",
        .exits = "0 explained   1 the health is OK; ID belongs on NODE; or no move is on record   105 no such object",
        .see = "duet why-not, duet status",
        .json = true,
        .max_args = 2,
        .run = why},
    Command{.words = "why-not",
            .synopsis = "ID NODE",
            .summary = "Explain why a resource is not running on a node and how to remove each blocker.",
            .examples = "why-not VIP server4",
            .exits = "0 explained   1 it belongs on that node",
            .json = true,
            .min_args = 2,
            .max_args = 2,
            .run = why_not},
    Command{.words = "events",
            .synopsis =
                "[-f | --incidents | --incident=N] [-n N] [--since=T] [--until=T] [--resource=ID] [--node=NODE] "
                "[--kind=K]",
            .summary = "Show the last incident step by step, earlier ones, or single events.",
            .options = "follow incidents incident count since until resource node kind",
            .examples = "events | the last incident: each step and the time to recovery\n"
                        "events --incidents --since 24h | each incident of the last day, with its outages\n"
                        "events --incident=2 | the last but one, with both nodes' steps, for a ticket\n"
                        "events -n 50 | the last 50 events\n"
                        "events -f | follow new events until interrupted\n"
                        "events --resource hagroup --since 10min | events of one group in the last 10 minutes",
            .see = "duet why --last-move, duet history, journalctl -u duetd",
            .json = true,
            .max_args = 0,
            .run = events},
    Command{.words = "watch",
            .synopsis = "[--full] [--hide-inactive]",
            .summary = "Show the live status and the latest events on the whole terminal.",
            .options = "full hide-inactive",
            .examples = "watch | q quits; the arrow keys, PgUp and PgDn scroll\n"
                        "watch --full | the long status, with node ids, fail counts and fencing history",
            .exits = "0 ended by q or Ctrl-C   64 no terminal",
            .see = "duet status -w, duet events -f, man duet-webd",
            .max_args = 0,
            .run = watch_command},
    Command{.words = "simulate",
            .synopsis = "[--down=NODE] [--host-down=NODE] [--down-link=N|all] [--fence-host-down[=DEVICE]] "
                        "[--fail=ID@NODE] [--standby=NODE] [-f FILE] [--at=N] [--cib=FILE]",
            .summary = "Predict the actions and placement after a failure or change. Changes nothing.",
            .options = "down host-down down-link fence-host-down fail standby at cib",
            .meanings = "file=FILE | suppose that this file is applied",
            .examples = "simulate --down server1 | server1 becomes unreachable\n"
                        "simulate --host-down server1 | the host that runs server1 loses power\n"
                        "simulate --down-link all | all links fail: which node is fenced?\n"
                        "simulate --fence-host-down --down server1 | the fence host is down as well\n"
                        "simulate --fail VIP@server1 | VIP fails on server1\n"
                        "simulate -f cluster.json | the file is applied\n"
                        "simulate --at 12 --down server1 | with the configuration of commit 12\n"
                        "simulate --cib cib.xml | what duet would do with a Pacemaker cluster; needs no duetd",
            .exits = "0 all running resources would still run   1 some would not; with --cib: something is unsupported",
            .see = "duet why; --dry-run of a command",
            .works_on = WorksOn::given_file,
            .json = true,
            .max_args = 0,
            .run = simulate},
    Command{
        .words = "crash-test",
        .synopsis = "--list | NODE --method=METHOD [--resource=ID] [--probe=URL] [--repeat=N] [--sync] [--dry-run]",
        .summary = "Deliberately crash a node of a healthy cluster and report the result.",
        .options = "list method resource probe repeat sync dry-run",
        .meanings = "resource=ID | the resource that --method=resource ends",
        .danger = "The fault is real. The services are down until they have failed over, and the node's unsaved"
                  " data is lost.",
        .asks = "the fault",
        .examples = "crash-test --list | list the methods and earlier crash tests on this machine\n"
                    "crash-test server1 --method=sysrq | kernel panic on server1; run it on server4 or on a machine "
                    "paired with both nodes\n"
                    "crash-test server1 --method=poweroff --probe=http://192.168.122.100/ | also measure the outage "
                    "that clients see\n"
                    "crash-test server1 --method=resource --resource=haproxy --yes | make only one resource fail",
        .exits = "0 PASS   1 FAIL   77 needs root   107 refused: unconfirmed, cluster unhealthy, or node forbids it",
        .see = "duet simulate --down, duet events, duet doctor",
        .json = true,
        .max_args = 1,
        .run = crash_test},
    Command{.words = "verify",
            .also = "cluster verify;config verify",
            .synopsis = "[FILE] [--full]",
            .summary = "Validate the cluster's configuration or a configuration file.",
            .options = "full live-check show-errors",
            .idle = "live-check show-errors",
            .meanings = "file=FILE | same as the argument FILE\n"
                        "full | also warnings and hints",
            .force = "accept what 'duet apply --force' accepts",
            .examples = "verify | errors only\nverify -v | with warnings and hints\n"
                        "verify cluster.duet | commands, JSON or a CIB; needs no cluster",
            .exits = "0 valid   65 the file cannot be read as a configuration   78 not valid",
            .see = "duet config, duet why health",
            .works_on = WorksOn::given_file,
            .lacks = "skip-check",
            .json = true,
            .max_args = 1,
            .run = verify},
    Command{.words = "doctor",
            .synopsis = "[AREA...] [--node=NODE] [--fail-on=warning|error] [--fix]",
            .summary = "Check both nodes, their network and the fence host for common problems.",
            .options = "node fail-on fix",
            .asks = "each fix of --fix",
            .examples = "doctor | run all checks and show only the problems\n"
                        "doctor -v | also show the checks that passed\n"
                        "doctor --fix | apply the automatic fixes, asking before each\n"
                        "doctor fence network | only these areas, out of: names network firewall corosync clock fence "
                        "service agents "
                        "config system foreign",
            .exits = "0 nothing found   1 warnings   2 errors",
            .see = "duet verify, duet why health",
            .lacks = "skip-check",
            .json = true,
            .run = doctor_command},
};

}  // namespace

std::span<const Command> status_commands() {
  return status_table;
}

}  // namespace duet::cli
