// SPDX-License-Identifier: Apache-2.0
// Help topics.
#include "cli/commands/topics.hpp"

namespace duet::cli {

namespace {

constexpr std::string_view tutorial = R"(From two machines to a service that survives one of them

  duet token                                   on server4: prints a code
  duet init TestCluster server4 --token=CODE   on server1: a cluster of both; or in the words of pcs:
      duet cluster auth server1 server4
      duet cluster setup TestCluster server1 server4
      duet cluster start --all ; duet cluster enable --all
  duet status                                  both nodes online?
  duet verify                                  what is missing?
  duet stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s
  duet resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.122.100 cidr_netmask=24 op monitor interval=30s
  duet resource create haproxy systemd:haproxy op monitor interval=60s
  duet resource group add hagroup VIP haproxy
  duet status                                  hagroup runs on one node
  duet node standby server1 --wait             it moves; duet node unstandby server1 ends it
  duet why hagroup                             why it is where it is
)";

constexpr std::string_view exit_codes = R"(Exit codes

    0  done, unchanged, or "yes"            102  connection lost before an answer
    1  failed or refused; "no" of queries   105  no such object
   64  wrong arguments                      106  no quorum, or the peer's state is unknown
   69  duetd is not running here            107  dangerous: needs --yes, or --safe refused
   70  internal error                       108  exists with other settings
   75  busy, try again                      109  ambiguous name
   77  not permitted                        112  result unknown: duet history tells
   78  configuration not valid (verify)     124  time-out of --wait
                                            130  interrupted; the change goes on
)";

constexpr std::string_view status_words = R"(Words of the status

  Health OK        everything runs, and the next failure is covered
         WARNING   everything runs, the next failure is not covered
         DOWN      something that should run does not
         UNKNOWN   this node cannot tell
  Node   online, standby, maintenance, pending (joining), OFFLINE (known to be down),
         UNCLEAN (lost, and not known to be down: what may run there is not started elsewhere)
  Role   Started, Starting, Stopping, Stopped, FAILED, UNKNOWN (may run on a lost node)
  Flags  disabled, unmanaged, maintenance, blocked, failure ignored, UNCLEAN
)";

constexpr std::string_view scores = R"(Scores: how much a resource wants to be on a node

  A whole number; INFINITY = must, -INFINITY = must not (a ban). What adds up for each node:
    constraint location    'prefers server1=100' +100, 'avoids server1=100' -100
    resource-stickiness    for the node where it runs; of a group, the sum over its members
  The highest sum wins; equal sums: where it runs, then the node with fewer resources, then the lower node id.
  A ban, a node in standby and too many failures (migration-threshold) take a node out whatever the sum.
  See what counts: duet why-not ID NODE
)";

constexpr std::string_view fencing = R"(Fencing: before another node takes over, the lost one must be known to be off

  duet stonith describe fence_xvm              what a device needs to know
  duet stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s
  duet stonith                                 proven, and how long ago
  duet stonith fence server4                   try it: server4 is switched off and on again
  duet stonith history                         what was fenced, why, how long it took
  duet why server4                             why a lost node is not taken over, and the way out
  duet stonith confirm server4                 your word that it is off; only if you have looked
  A fencing that fails is tried again until it succeeds; nothing that may run on the lost node starts elsewhere before.
)";

constexpr std::string_view two_node = R"(Two nodes: who goes on when they lose each other

  Each keeps corosync's quorum alone (two_node), so not votes but fencing decides: the first to switch the other
  off goes on. The node that serves nothing waits priority-fencing-delay (5 s) while the other is still on, so
  that the serving one wins.
  What one knows to be off does not come back into the decision until it has joined again.
  A node that starts alone starts nothing before the other joined or is known to be off (wait_for_all).
  A configuration change is acknowledged when both have it on disk; alone, when the other is known to be off.
)";

constexpr std::string_view formats_topic = R"(Forms of the output

  --output-format=text     for people; not for programs, it may change
  --output-format=json     one object; "schema" names its form and version, unknown keys are to be ignored
  --output-format=cmd      commands that make the same again: config, resource config, property, constraint, ...
  --output-format=classic  status in the layout of pcs 0.9
  --output-format=xml      status in the XML of crm_mon
  Times are RFC 3339 in JSON; input: 30, 30s, 2min, 1h, 500ms, PT5M.
  Which command has which form: duet help --json. Schemas: /usr/share/duet/schema.
  An error is text on stderr, and with json an object of the schema duet.error/1 on stdout, too.
)";

constexpr std::string_view differences = R"(Differences from pcs

  move       leaves no constraint; the resource goes there once
  fencing    is tried again until it succeeds; a lost node blocks only what may run there
  status     never says Started of what is not known to run; says UNKNOWN
  requires   nothing, quorum and unfencing are refused: nothing starts while a lost node may still run it
  Not there: clones, promotable resources, bundles, remote nodes, booth, tickets, rules, resource sets.
  A cluster has exactly two nodes.
)";

}  // namespace

std::string topic_text(std::string_view topic) {
  if (topic == "tutorial") return std::string{tutorial};
  if (topic == "exit-codes") return std::string{exit_codes};
  if (topic == "status-words") return std::string{status_words};
  if (topic == "scores") return std::string{scores};
  if (topic == "fencing") return std::string{fencing};
  if (topic == "two-node") return std::string{two_node};
  if (topic == "formats") return std::string{formats_topic};
  if (topic == "pcs-differences") return std::string{differences};
  return {};
}

}  // namespace duet::cli
