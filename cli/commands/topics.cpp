// SPDX-License-Identifier: Apache-2.0
// Help topics.
#include "cli/commands/topics.hpp"

#include <array>

namespace duet::cli {

namespace {

constexpr std::string_view tutorial = R"(From two machines to a service that survives a node failure

  duet token                                   on server4: prints a code
  duet init TestCluster server4 --token=CODE   on server1: creates the cluster; or, in pcs syntax:
      duet cluster auth server1 server4
      duet cluster setup TestCluster server1 server4
      duet cluster start --all ; duet cluster enable --all
  duet status                                  check that both nodes are online
  duet verify                                  shows what is still missing
  duet stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s
  duet resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.122.100 cidr_netmask=24 op monitor interval=30s
  duet resource create haproxy systemd:haproxy op monitor interval=60s
  duet resource group add hagroup VIP haproxy
  duet status                                  hagroup runs on one node
  duet node standby server1 --wait             hagroup moves; undo with: duet node unstandby server1
  duet why hagroup                             explains why it runs on that node
)";

constexpr std::string_view exit_codes = R"(Exit codes

    0  done, unchanged, or "yes" to a query   102  connection lost before a response
    1  failed, refused, or "no" to a query    105  no such object
   64  invalid arguments                      106  no quorum, or the peer's state is unknown
   65  invalid input file                     107  needs --yes or --force, or refused by --safe
   69  duetd is not running on this node      108  exists with different settings
   70  internal error                         109  ambiguous name
   75  busy, try again                        112  result unknown: check duet history
   77  permission denied                      124  --wait timed out
   78  invalid configuration (verify)         130  interrupted; the change continues
)";

constexpr std::string_view status_words = R"(Terms in the status output

  Health OK        all resources are running, and the cluster can recover from the next failure
         WARNING   all resources are running, but the cluster may not recover from the next failure
         DOWN      a resource that should be running is not
         UNKNOWN   this node cannot determine the state
  Node   online, standby, maintenance, pending (joining), OFFLINE (known to be down),
         UNCLEAN (unreachable and not known to be down: only stateless services are started elsewhere)
  Role   Started, Starting, Stopping, Stopped, FAILED, UNKNOWN (may be running on an unreachable node)
         of a promotable clone also Promoted, Unpromoted, Promoting, Demoting
  Flags  disabled, unmanaged, maintenance, blocked, failure ignored, UNCLEAN
)";

constexpr std::string_view scores = R"(Scores: how strongly a resource prefers a node

  A score is an integer; INFINITY means must, -INFINITY means must not (a ban). For each node, these are added up:
    constraint location    'prefers server1=100' adds 100, 'avoids server1=100' subtracts 100
    location rule          adds its score on each node whose attributes satisfy it
    resource-stickiness    counts for the current node; for a group, the sum over its members
  The highest total wins. Ties go to the current node, then the node with fewer resources, then the lower node id.
  A ban, standby or too many failures (migration-threshold) exclude a node regardless of its total.
  The promoted role goes to the highest total that is not negative; the agent adds its own score to that.
  To see the scores that apply: duet why-not ID NODE
)";

constexpr std::string_view fencing = R"(Fencing: an unreachable node must be known to be off before a takeover

  duet stonith describe fence_xvm              list the parameters of a fence agent
  duet stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s
  duet stonith                                 show whether each device works and when it was last verified
  duet stonith fence server4                   test fencing: powers server4 off and on again
  duet stonith history                         show which node was fenced, why, and how long it took
  duet why server4                             explain why a takeover is blocked and how to resolve it
  duet stonith confirm server4                 confirm manually that server4 is off; check that it is first
  Failed fencing is retried until it succeeds. Until then, resources that may be running on the unreachable node
  are not started elsewhere, except a stateless service with requires=nothing.
)";

constexpr std::string_view two_node = R"(Two nodes: which node survives when they lose contact

  Each node keeps corosync quorum on its own (two_node), so fencing decides, not votes: the node that powers the
  other off first survives. A node that runs no resources waits for priority-fencing-delay (5 s) while the other
  node is still powered on, so that the active node wins. Behind one duet-virtd, with notice=yes, it waits 0.8 s.
  If you have not set that property, a slow fence device raises the delay to up to 30 s.
  A node that is known to be off takes no part in decisions until it has rejoined.
  A node that starts alone starts only stateless services until the other node has joined or is known to be off.
  With the property lone-start=true, it powers the other node off after startup-fence-wait and then starts them.
  A configuration change is acknowledged once both nodes have it on disk, or once one node has it and the other is
  known to be off.
)";

constexpr std::string_view formats_topic = R"(Output formats

  --output-format=text     human-readable; may change, so do not parse it
  --output-format=json     one object; "schema" names its type and version; ignore unknown keys
  --output-format=cmd      commands that recreate what is shown: config, resource config, property, constraint, ...
  --output-format=classic  status in the layout of pcs 0.9
  --output-format=xml      status as crm_mon XML
  Timestamps in JSON are RFC 3339. Durations are entered as 30, 30s, 2min, 1h, 500ms or PT5M.
  'duet help --json' lists the formats of each command. The schemas are in /usr/share/duet/schema.
  Errors are printed as text on stderr; with json, an object of the schema duet.error/1 is also printed on stdout.
)";

constexpr std::string_view alerts_topic = R"(Alerts: have the cluster report failovers, failures and changes of health

  duet alert create id=mail path=/usr/local/bin/alert_smtp.sh    one of Pacemaker's agents, on both nodes
  duet alert recipient add mail value=ops@example.org meta summary=true
  duet alert create id=ops type=webhook url=https://ops.example/duet secret=@/root/hook.key
  duet alert test                                                send a test from this node

  Agents run as the user duet-alert, with Pacemaker's CRM_alert_* variables and the alert's options.
  Webhook options  url, secret (signs the body), token (bearer token), ca-file,
                   format (duet, slack, teams or alertmanager)
  Meta options     timeout=30s
                   summary=true   one notification for a whole failover or recovery
                   kinds=node,fencing,resource,health   and, if named, attribute
                   timestamp-format=%H:%M:%S.%06N
                   enabled=false
  A delivery that fails is a warning in 'duet status'. Webhooks are retried; agents are not.
)";

// tests/e2e/compatibility/test_like_pacemaker.py looks up the names in the left column, which end at two spaces.
constexpr std::string_view differences = R"(Differences from pcs

  move         moves the resource once and leaves no constraint
  fencing      is retried until it succeeds; an unreachable node blocks only the resources that may be running on it
  failed stop  a resource that had a node fenced runs there only as the last resort, until a cleanup. No node is
               fenced for a resource that has never run with its present parameters (it is probed again, and blocked
               unless it is found stopped), or whose agent cannot be executed (it is blocked)
  crash loop   restarts after quick failures are delayed, and the fifth in a row moves the resource unless it has a
               migration-threshold
  exit codes   outside a promotable clone, 8 (promoted) from a probe or monitor means running, and 9 is an ordinary
               failure. 190 (degraded) is a successful start and a failed stop
  colocation   'web with db -INFINITY': if db moves to web's node, web runs on until db is ready to start there. If
               the stop of web fails, db does not start.
               'web with db -100': a finite negative score can move web, but never db.
               'web with db INFINITY': if web cannot run on db's node, both move, despite the stickiness of db. If
               web is a promoted role, its promotion score attracts db as a location score would
  unmanaged    the members of a group that come after an unmanaged one keep running when that one has stopped
  on-fail      'stop' for an instance of a clone: the other instance runs on.
               'block' for db in the group 'db web', or with 'start db then web': web runs on.
               'ignore' never counts towards the migration-threshold, also in a clone.
               'fence' and 'standby' do nothing for an unmanaged resource
  followers    web's preference for a node never pushes db off it with 'web with db -INFINITY', and web's ban from a
               node never pulls db away with 'web with db 100'
  clone order  'start db-clone then web-clone': an instance of web is restarted when db stops on its node
  target-role  a member of a disabled group or clone is stopped, even with target-role=Started. An import moves the
               group's value to the other members instead
  roles        if probes find two promoted instances, both are demoted before one is promoted again
  migration    what must start after a resource that migrates is restarted, and does not migrate itself
  reload       needs the operation reload or reload-agent on the resource; 'resource create' adds it as pcs does
  parameters   an operation has no parameters of its own, so their change restarts nothing
  no device    while fencing is enabled and a node has no fence device, only stateless services are started
  two copies   in the group 'VIP db web', VIP has multiple-active=stop_unexpected and runs twice. The later members
               stop only until the extra copy is gone, so web is restarted, but db may keep running
  order        if B runs although it must start after A, and A is stopped, A starts only after B has stopped
  stop orders  an order that names a stop only sequences operations that are due anyway.
               'stop web then stop db': when web stops or moves, db is neither stopped nor restarted.
               'start web then stop db': db stops when it is disabled, even if web cannot start
  agents       an agent must be a binary or begin with #!, and only root may be able to change it. A masked unit
               counts as not installed
  devices      a reboot is off, status and on. method=cycle is refused unless it is the agent's default. No
               pcmk_host_check extends a device beyond its map or list, except dynamic-list. A node that is cut off
               by a fabric device reboots itself
  status       shows UNKNOWN, never Started, for a resource that is not known to be running
  requires     nothing and quorum mean the same, and are only for a stateless service with a floating address: it
               starts without fencing once nobody answers for that address. unfencing is refused
  sets         a resource set is stored as the constraints between pairs that it stands for
  attributes   what agents write is kept beside the configuration, and is not part of its history or its export.
               A node that stops and leaves a resource running, as in maintenance, keeps its transient attributes
  prediction   'simulate --cib' fences no node that has never been a member, or that no other node is online to fence
  Not supported: diskless sbd, stonith plug-ins, placement by utilization, require-all=false,
  unique clones, bundles, remote nodes, booth, tickets, rules with dates, rules outside locations.
  A cluster has exactly two nodes.
)";

struct HelpTopic {
  std::string_view name;
  std::string_view text;
};

constexpr auto help_topics = std::to_array<HelpTopic>({
    {"tutorial", tutorial},
    {"exit-codes", exit_codes},
    {"status-words", status_words},
    {"scores", scores},
    {"fencing", fencing},
    {"two-node", two_node},
    {"formats", formats_topic},
    {"alerts", alerts_topic},
    {"pcs-differences", differences},
});

}  // namespace

std::string topic_text(std::string_view topic) {
  for (const HelpTopic& known : help_topics) {
    if (known.name == topic) return std::string{known.text};
  }
  return {};
}

std::vector<std::string> topic_names() {
  std::vector<std::string> names;
  names.reserve(help_topics.size());
  for (const HelpTopic& known : help_topics) names.emplace_back(known.name);
  return names;
}

}  // namespace duet::cli
