// SPDX-License-Identifier: Apache-2.0
// Help topics.
#include "cli/commands/topics.hpp"

#include <array>

#include "cli/grammar/help.hpp"

namespace duet::cli {

namespace {

constexpr std::string_view tutorial = R"(From two virtual machines to a service that survives the loss of one

The machines are server1 and server4. Their libvirt host, HOST, calls them
Node1 and Node4. Install Duet and haproxy on both, and stop haproxy.

1. Form the cluster. This lets each node run code as root on the other.
   CODE is what the first command prints.
  server4# duet token
  server1# duet init TestCluster server4 --token=CODE

2. Give the host the fence key. Run there the command that the first one prints.
  server1# duet stonith key distribute HOST \
      --fence-map="server1:Node1;server4:Node4"
  host# duet-virtd setup --from=... --token=...
  host# systemctl enable --now duet-virtd

3. Add the fence device, a free address of your network, and the service.
  server1# duet init TestCluster server4 \
      --fence-map="server1:Node1;server4:Node4" \
      --vip=10.77.0.100/24 --service=haproxy --wait

4. Check the pair.
  server1# duet doctor

If a step fails, correct the cause and repeat it. For physical machines, see
'duet help fencing'; to do without a fence device, 'duet help stateless'.
Manual: /usr/share/doc/duet/start/virtual-machines.md
)";

constexpr std::string_view troubleshooting_topic =
    R"(Troubleshooting: each of these commands names the cause and what helps

  duet status                    the health, and its worst reasons
  duet why hagroup               why a service runs where it does, or is stopped
  duet why server1               why a node is lost or not ready
  duet doctor                    problems of the nodes, network and fence host
  duet events                    the last incident, step by step
  duet report                    both nodes' state and logs, in one file

A resource has failed. Repair the cause, and then let it run there again:
  duet resource cleanup haproxy

A node is UNCLEAN, and nothing is taken over. Duet must know that it is off:
  duet stonith fence server1     power it off
  duet stonith confirm server1   only if you have made sure that it is off

A change has done harm:
  duet history                   the numbered commits
  duet rollback 12               return to the configuration after commit 12

Logs:   journalctl -u 'duet*' -u corosync
Manual: /usr/share/doc/duet/incidents/symptoms.md
)";

constexpr std::string_view maintenance_topic = R"(Maintenance and patch day

Reboot both nodes, one after the other. The services move once:
  duet node reboot --all
  duet node reboot --status      follow that from either node

Move the services off a node, and let it run them again:
  duet node standby server1 --wait
  duet node unstandby server1

Work on one service manually. Duet neither restarts nor moves it meanwhile:
  duet resource unmanage haproxy
  duet resource manage haproxy

Work on all of them. Duet starts, stops, monitors and fences nothing meanwhile:
  duet property set maintenance-mode=true
  duet property set maintenance-mode=false

Duet refuses a command that would take a running service down by accident.
--dry-run shows what a command would do.
Manual: /usr/share/doc/duet/guides/maintenance.md
)";

constexpr std::string_view rollouts_topic = R"(Roll-outs: replace a service's configuration or certificate on both nodes

  duet rollout /etc/haproxy/haproxy.cfg draft.cfg
  duet rollout /etc/haproxy/site.pem renewed.pem
  duet rollout /etc/haproxy/haproxy.cfg --back      undo the last roll-out

Duet tests the file on both nodes, installs it where the service runs, and
reloads the service. If that fails, the old file is put back. Otherwise the
other node gets the file too; a node that is away gets it when it returns.

Roll-outs write only where root has given consent on that node:
  duet consent                   show the directories
  duet consent give /etc/myapp   add one

Manual: /usr/share/doc/duet/guides/rollouts.md
)";

constexpr std::string_view stateless_topic = R"(Stateless services: fail over without fencing, as keepalived does

A proxy behind a floating address keeps no data, so you may let it move as soon
as nobody answers for that address. In a network split it can then run on both
nodes. Never allow this for a service that has data.

A new pair without a fence device. CODE comes from 'duet token' on server4:
  duet init TestCluster server4 --token=CODE --vip=10.77.0.100/24 \
      --service=haproxy --stateless --wait

One service of an existing pair:
  duet resource meta hagroup requires=nothing

While a node is lost, Duet refuses most changes. If you know that it is off:
  duet stonith confirm server1

Manual: /usr/share/doc/duet/guides/stateless.md
)";

constexpr std::string_view keepalived_topic = R"(Replacing keepalived on a pair that is serving

  server4# duet token
  server1# duet cluster auth server4 --token=CODE
  server1# duet cluster take-over --dry-run     shows the commands; no change
  server1# duet cluster take-over

Pairing lets each node run code as root on the other. No address moves, and you
need no fence device: each VRRP instance becomes a stateless service. Duet
refuses a keepalived.conf of which it would lose a part, such as virtual_server.

  duet cluster hand-back                        return to keepalived
  duet import /etc/keepalived/keepalived.conf   only show what carries over

Manual: /usr/share/doc/duet/start/from-keepalived.md
)";

constexpr std::string_view monitoring_topic = R"(Monitoring: watch the health on both nodes

The health is OK only if every service runs and the other node could take over.

  duet status --check                one line, and the exit code of a plug-in:
                                     0 OK, 1 WARNING, 2 DOWN, 3 UNKNOWN
  duet status --output-format=json   each reason, with a stable code
  duet watch                         the live status on a terminal

For a status page, /healthz and Prometheus' /metrics at http://localhost:9664:
  systemctl enable --now duet-webd

To have Duet notify you, see 'duet help alerts'.
Manual: /usr/share/doc/duet/guides/monitoring.md
)";

constexpr std::string_view exit_codes = R"(Exit codes

    0  done, unchanged, or "yes" to a query
    1  failed, refused, or "no" to a query
   64  invalid arguments
   65  invalid input file
   69  duetd is not running on this node
   70  internal error
   75  busy, try again
   77  permission denied
   78  invalid configuration (verify)
  102  connection lost before a response
  105  no such object
  106  no quorum, or the peer's state is unknown
  107  needs --yes or --force, or refused by --safe
  108  exists with different settings
  109  ambiguous name
  112  result unknown: check duet history
  124  --wait timed out
  130  interrupted; the change continues
)";

constexpr std::string_view status_words = R"(Terms in the status output

  Health  OK       everything runs, and could fail over
          WARNING  everything runs, but the next failure may not be survived
          DOWN     a resource that should be running is not
          UNKNOWN  this node cannot determine the state
  Node    online, standby, maintenance, pending (joining),
          OFFLINE (known to be down), UNCLEAN (unreachable and not known to be
          down: only stateless services are started elsewhere)
  Role    Started, Starting, Stopping, Stopped, FAILED,
          UNKNOWN (may be running on an unreachable node);
          of a promotable clone also Promoted, Unpromoted, Promoting, Demoting
  Flags   disabled, unmanaged, maintenance, blocked, failure ignored, UNCLEAN
)";

constexpr std::string_view scores = R"(Scores: how strongly a resource prefers a node

A score is an integer. INFINITY means must, and -INFINITY must not (a ban).
For each node, these are added up:
  constraint location   'prefers server1=100' adds 100, 'avoids' subtracts it
  location rule         adds its score on each node whose attributes satisfy it
  resource-stickiness   counts for the current node; a group sums its members'

The highest total wins. Ties go to the current node, then the node with fewer
resources, then the lower node id. A ban, standby or too many failures
(migration-threshold) exclude a node regardless of its total. The promoted role
goes to the highest total that is not negative, with the agent's score added.

To see the scores that apply: duet why-not ID NODE
)";

constexpr std::string_view fencing = R"(Fencing: an unreachable node must be known to be off before a takeover

Virtual machines on libvirt: see 'duet help tutorial'.
Physical machines need one device for each node's management controller:
  duet stonith create ipmi1 fence_ipmilan ip=10.0.9.1 lanplus=1 \
      username=admin password=@/root/bmc-password pcmk_host_list=server1
A proxy without data can do without a device: see 'duet help stateless'.

  duet stonith list              the fence agents that are installed
  duet stonith                   whether each device works
  duet stonith test              test the devices, and power nothing off
  duet stonith fence server4     power server4 off and on again
  duet stonith history           which node was fenced, and why
  duet why server4               why a takeover waits, and what helps
  duet stonith confirm server4   say that server4 is off; make sure of it first

A failed fencing is retried until it succeeds. Until then, what may be running
on the unreachable node is not started elsewhere, except a stateless service.
Manual: /usr/share/doc/duet/start/choosing-the-fencing.md
)";

constexpr std::string_view two_node = R"(Two nodes: which node survives when they lose contact

Each node keeps corosync quorum on its own (two_node), so fencing decides, not
votes: the node that powers the other off first survives. A node that runs no
resources waits for priority-fencing-delay (5 s) while the other node is still
powered on, so that the active node wins. Behind one duet-virtd, with
notice=yes, it waits 0.8 s. If you have not set that property, a slow fence
device raises the delay to up to 30 s.

A node that is known to be off takes no part in decisions until it has rejoined.
A node that starts alone starts only stateless services until the other node has
joined or is known to be off. With the property lone-start=true, it powers the
other node off after startup-fence-wait and then starts them.

A configuration change is acknowledged once both nodes have it on disk, or once
one node has it and the other is known to be off.
)";

constexpr std::string_view formats_topic = R"(Output formats, as in --output-format=json

  text      for people; it may change, so do not parse it
  json      one object; "schema" names its type and version; ignore unknown keys
  cmd       commands that recreate what is shown, such as the configuration
  classic   status in the layout of pcs 0.9
  xml       status as crm_mon XML

'duet help --json' lists the formats of each command. The schemas are in
/usr/share/duet/schema. Timestamps in JSON are RFC 3339. Durations are entered
as 30, 30s, 2min, 1h, 500ms or PT5M. Errors are printed as text on stderr; with
json, an object of the schema duet.error/1 is also printed on stdout.
)";

constexpr std::string_view alerts_topic = R"(Alerts: have the cluster report failovers, failures and changes of health

With one of Pacemaker's agents, which must be on both nodes:
  duet alert create id=mail path=/usr/local/bin/alert_smtp.sh
  duet alert recipient add mail value=ops@example.org meta summary=true
With a webhook:
  duet alert create id=ops type=webhook url=https://ops.example/duet \
      secret=@/root/hook.key
To send a test from this node:
  duet alert test

Agents run as the user duet-alert, with Pacemaker's CRM_alert_* variables and
the alert's options. A delivery that fails is a warning in 'duet status'.
Webhooks are retried; agents are not.

  Webhook options  url, secret (signs the body), token (bearer token), ca-file,
                   format (duet, slack, teams or alertmanager)
  Meta options     timeout=30s
                   summary=true   one notification for a whole incident
                   kinds=node,fencing,resource,health   and, if named, attribute
                   timestamp-format=%H:%M:%S.%06N
                   enabled=false
)";

// tests/e2e/compatibility/test_like_pacemaker.py looks up the names in the left column, which end at two spaces.
constexpr std::string_view differences = R"(Differences from pcs

  move         moves the resource once and leaves no constraint
  fencing      is retried until it succeeds; an unreachable node blocks only the
               resources that may be running on it
  failed stop  a resource that had a node fenced runs there only as the last
               resort, until a cleanup. No node is fenced for a resource that
               has never run with its present parameters (it is probed again,
               and blocked unless it is found stopped), or whose agent cannot be
               executed (it is blocked)
  crash loop   restarts after quick failures are delayed, and the fifth in a row
               moves the resource unless it has a migration-threshold
  exit codes   outside a promotable clone, 8 (promoted) from a probe or monitor
               means running, and 9 is an ordinary failure. 190 (degraded) is a
               successful start and a failed stop
  colocation   'web with db -INFINITY': if db moves to web's node, web runs on
               until db is ready to start there. If the stop of web fails, db
               does not start.
               'web with db -100': a finite negative score can move web, but
               never db.
               'web with db INFINITY': if web cannot run on db's node, both
               move, despite the stickiness of db. If web is a promoted role,
               its promotion score attracts db as a location score would
  unmanaged    the members of a group that come after an unmanaged one keep
               running when that one has stopped
  on-fail      'stop' for an instance of a clone: the other instance runs on.
               'block' for db in the group 'db web', or with 'start db then
               web': web runs on.
               'ignore' never counts towards the migration-threshold, also in a
               clone.
               'fence' and 'standby' do nothing for an unmanaged resource
  followers    web's preference for a node never pushes db off it with 'web with
               db -INFINITY', and web's ban from a node never pulls db away with
               'web with db 100'
  clone order  'start db-clone then web-clone': an instance of web is restarted
               when db stops on its node
  target-role  a member of a disabled group or clone is stopped, even with
               target-role=Started. An import moves the group's value to the
               other members instead
  roles        if probes find two promoted instances, both are demoted before
               one is promoted again
  migration    what must start after a resource that migrates is restarted, and
               does not migrate itself
  reload       needs the operation reload or reload-agent on the resource;
               'resource create' adds it as pcs does
  parameters   an operation has no parameters of its own, so their change
               restarts nothing
  no device    while fencing is enabled and a node has no fence device, only
               stateless services are started
  two copies   in the group 'VIP db web', VIP has
               multiple-active=stop_unexpected and runs twice. The later members
               stop only until the extra copy is gone, so web is restarted, but
               db may keep running
  order        if B runs although it must start after A, and A is stopped, A
               starts only after B has stopped
  stop orders  an order that names a stop only sequences operations that are due
               anyway.
               'stop web then stop db': when web stops or moves, db is neither
               stopped nor restarted.
               'start web then stop db': db stops when it is disabled, even if
               web cannot start
  agents       an agent must be a binary or begin with #!, and only root may be
               able to change it. A masked unit counts as not installed
  devices      a reboot is off, status and on. method=cycle is refused unless it
               is the agent's default. No pcmk_host_check extends a device
               beyond its map or list, except dynamic-list. A node that is cut
               off by a fabric device reboots itself
  status       shows UNKNOWN, never Started, for a resource that is not known to
               be running
  requires     nothing and quorum mean the same, and are only for a stateless
               service with a floating address: it starts without fencing once
               nobody answers for that address. unfencing is refused
  sets         a resource set is stored as the constraints between pairs that it
               stands for
  attributes   what agents write is kept beside the configuration, and is not
               part of its history or its export. A node that stops and leaves a
               resource running, as in maintenance, keeps its transient
               attributes
  prediction   'simulate --cib' fences no node that has never been a member, or
               that no other node is online to fence

Not supported: diskless sbd, stonith plug-ins, placement by utilization,
require-all=false, unique clones, bundles, remote nodes, booth, tickets, rules
with dates, rules outside locations. A cluster has exactly two nodes.
)";

struct HelpTopic {
  std::string_view name;
  std::string_view text;  ///< empty: it is made from the table of options
};

constexpr auto help_topics = std::to_array<HelpTopic>({
    {"tutorial", tutorial},
    {"troubleshooting", troubleshooting_topic},
    {"maintenance", maintenance_topic},
    {"rollouts", rollouts_topic},
    {"stateless", stateless_topic},
    {"keepalived", keepalived_topic},
    {"fencing", fencing},
    {"monitoring", monitoring_topic},
    {"alerts", alerts_topic},
    {"options", {}},
    {"exit-codes", exit_codes},
    {"status-words", status_words},
    {"scores", scores},
    {"two-node", two_node},
    {"formats", formats_topic},
    {"pcs-differences", differences},
});

}  // namespace

std::string topic_text(std::string_view topic) {
  for (const HelpTopic& known : help_topics) {
    if (known.name == topic) return known.text.empty() ? global_options_help() : std::string{known.text};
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
