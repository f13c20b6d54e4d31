duet-events(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: the incidents and events that a Duet cluster records.

# NAME

duet-events - the incidents and events that a Duet cluster records

# DESCRIPTION

Each node records what it sees happen in the cluster. *duet events* shows the newest incident step by step, and with
options any part of the history.

```
duet events --kind=fencing --since=24h
duet events --incident=2
duet events -f --output-format=json
```

# INCIDENTS

An incident is one cause and the outages that follow from it: a failover, a restart in place, a move, or a loss of
contact. It has one record, which is the same on both nodes. A node that was off gets it when it joins. *duet
events*, *duet status*, *duet why --last-move*, *duet crash-test*, the status page and the metrics and the summaries
of alerts all show that record.

```
# duet events --incidents --since=24h
2026-11-22T04:40:17.208+00:00  failure: haproxy on server4: monitor failed: not running
  hagroup served again on server4, away for 0.312s
  Service restored after 0.312s
2026-11-22T03:12:05.488+00:00  fencing: server1 was fenced after 3.395s (unreachable)
  hagroup moved from server1 to server4, away for 3.512s
  office moved from server1 to server4, away for 4.610s
  Service restored after 4.610s
```

*-n*, *--since*, *--until*, *--resource* and *--node* choose among the incidents. The JSON has them in *incidents*,
newest first.

*--incident*=_N_ prints one incident whole, as text for a ticket: its cause, its outages, what delayed the recovery,
and the steps as each node has seen them. 1 is the newest. In place of _N_, a time names the incident that began or
lasted then. The other node's steps come through *duet-admind*; if they cannot be had, the text says why.

An incident keeps how it began, however it ends. It also tells what has delayed the recovery: failed fencings, failed
starts, and a wait of 5 s or more that an administrator's command has ended.

A service is a group, a clone or a single resource. It _serves_ when all its enabled members run, its promoted role
is filled, and its checks have passed. A clone without roles serves while one instance does. A resource with a
mandatory colocation with such a clone also needs the instance on its own node. An incident is _restored_ when each of its
services has served again.

When an outage begins depends on why the service goes down:

Its node is lost
	Its outage begins: At the last contact with that node, an estimate that can be off by a second.

Its node is fenced while it still answers
	Its outage begins: When the power-off is requested.

Its check fails
	Its outage begins: *check-failures* times *check-interval* before the verdict.

It hangs
	Its outage begins: 8 s before *duet-execd* reports that it accepts no clients.

Its address loses the carrier
	Its outage begins: At that loss, up to 3 s before the monitor fails.

A monitor fails
	Its outage begins: When Duet learns of it; if the monitor timed out, when it began.

Duet stops or demotes it
	Its outage begins: When Duet requests that.

It is found stopped, as after a maintenance or a power cut of both nodes
	Its outage begins: At an unknown time. The length counts from that finding, and says "at least".

- A first start is no outage. Neither is a disable, also for the services that need the disabled one, nor a delete or
  a stop of the cluster on both nodes. A planned move and a restart are. A live migration has an outage of 0 s.
- Duet does not notice a stall that is shorter than the detection time.
- A record says what its node could not see. *unseen\_ms* in the JSON is the time in which the service may have
  served: from a loss until the fencing, or from an error until the stop. Above 10 s, the text says "away for up to".
- A lost node may return without a reboot. Its services are then reported as _out of contact_: Duet cannot tell
  whether clients reached them. That also replaces the record of a stateless takeover, if the node that took over
  gives its copy up at the join.
- An outage is stored when it ends. It is also stored earlier: when its node has been fenced, when a start fails,
  when the last node leaves, and after 10 s, unless its fencing is due. If every *duetd* that knows of it crashes
  before that, its beginning is lost.
- The fenced node's own steps can mislead: after a pulled cable, they show its peer as lost.
- A reader gets all of Duet's own words in a cause, and of an agent's message or a command only what is safe.

# MOVES

A move is an outage that ends on the other node.

```
# duet why --last-move hagroup
hagroup runs on server4. The last move of hagroup:
  When:   2026-11-22T03:12:09+00:00
  Where:  from server1 to server4
  Cause:  fencing: server1 was fenced (unreachable)
  Away:   3.512s
```

The cause says why the service left its node:

*fencing*
	The service left because: Its node was fenced, or confirmed to be off.

*failure*
	The service left because: It failed there, or something that it needs did.

*rule*
	The service left because: A constraint or score favours the other node, as after a lost uplink, an expired failure
	or the return of a node.

*reboot*
	The service left because: Its node rebooted, shut down or left the cluster.

*command*
	The service left because: An administrator's command moved it, directly or through a constraint.

_Away_ is the outage. It is not known if the service had not served on the old node, or does not serve on the new
one.

For a promotable clone, the record describes the promoted role. A first start is not a move. Neither is a start
after *resource disable*, or after a stop of both nodes.

The JSON of *duet events* has the moves in *moves*, and *duet status --compact* shows the last one.

# FIELDS

_/usr/share/duet/schema/events.json_ describes the JSON. Programs should use the fields below; *text* is rendered
from them and may change.

*number*, *cause*
	Its number on this node, and the number of the event that it follows from. For an operation, that is the latest
	event that concerns the whole cluster, the resource, or one tied to it.

*time*, *took\_ms*
	When it ended, and its duration.

*kind*
	*resource*, *node*, *quorum*, *fencing* or *configuration*

*node*
	Where it happened, or the node that it concerns.

*resource*, *subject*
	The resource; *subject* also names a fence device.

*action*, *result*
	See below.

*status*, *exit\_code*, *interval\_ms*
	Of an agent's operation.

*detail*
	The reason, the agent's message, or the administrator's command.

Each kind has these actions and results:

resource
	Action: *start*, *stop*, *promote*, *demote*, *migrate\_to*, *migrate\_from*, *reload*, *monitor*, *probe*.
	Results: *ok*, *failed*, *unavailable* (it cannot run on that node). Successful monitors are not recorded, and a
	successful probe only if it finds the resource running.

node
	Action: *check*. Results: *requested*: an agent has changed an attribute on which placement depends.

resource
	Action: *check*. Results: *requested*: a change was noticed, so the monitor runs early.

resource
	Action: *expire*, *clear*. Results: *ok*: failures were forgotten. *expire* follows a *failure-timeout* or precedes
	a retry; *clear* means that the network is back.

resource
	Action: *move*. Results: *ok*; *failed* if the start on the destination has failed. *resource* may be a group or a
	clone.

resource, node
	Action: *outage*. Results: The record of an outage that is no move, or of the loss of a node that ran no service: *ok*,
	*failed* (it is still down), *lost* (no *duetd* saw its end) or *cancelled* (it takes an earlier record back).

resource
	Action: *disable*. Results: *ok*: Duet has removed the link in *detail*, which would have started the unit at boot.
	Only that node records it.

resource
	Action: *remove*. Results: *failed*: a deleted resource still runs.

node
	Action: *join*, *boot*. Results: *ok*.

node
	Action: *leave*. Results: *requested*, *ok*.

node
	Action: *membership*. Results: *lost*, *ok*: in corosync.

node
	Action: *daemon*, *power*. Results: *lost*: its *duetd* is gone, or its machine is reported as off.

node
	Action: *unfence*. Results: *ok*, *failed*.

quorum
	Action: *quorum*, *corosync*. Results: *ok*, *lost*.

fencing
	Action: *fence*. Results: *requested*, *delayed*, *ok*, *unverified* (the agent was believed), *failed*,
	*cancelled*.

fencing
	Action: *power-off*, *power-on*. Results: *ok*, *failed*.

fencing
	Action: *power-status*. Results: *ok* (off), *unverified* (on, or unknown).

fencing
	Action: *down*, *confirm*. Results: *ok*: its resources may start elsewhere; *unverified* if fencing is disabled.

fencing
	Action: *self-fence*. Results: *requested*.

configuration
	Action: *commit*. Results: *ok*.

configuration
	Action: *reboot*, *rollout*, *corosync-change*, *crash-test*. Results: The end of a planned job: *ok*, *failed*, or
	*lost*. A job is *lost* if it was interrupted or its node fell silent. If that node reports the outcome later, a
	second event follows.

configuration, fencing
	Action: *request*. Results: *requested*: a command that is not a commit, such as a move.

# RETENTION

A node keeps 1,000 events. Each sort of event has a share that the other sorts cannot displace, and may use what
they leave free.

The shares are:

The steps of fencings, and the event that caused each
	Share: 250.

Operations that follow directly from a fencing
	Share: 200.

Nodes, quorum and configuration
	Share: 150.

Outages in which a node was lost or fenced
	Share: 100.

Other outages
	Share: 100.

All other events of resources
	Share: 200.

An outage has one event, because its last record replaces the earlier ones. If an incident has affected more services
than a node has records of, it says how many are missing.

Events are appended to a file outside the loop of *duetd*, so a full or slow disk delays no decision. They survive a
restart and a reboot; a power cut can lose those of the last 5 s. While the file cannot be written, *duetd* logs
that, keeps the events in memory and tries again every 5 s.

# SEE ALSO

*duet*(8), *duet-alerts*(7), *duet-gate*(7)

_/usr/share/doc/duet/guides/monitoring.md_,
_/usr/share/doc/duet/reference/changes.md_,
_/usr/share/doc/duet/reference/checks.md_,
_/usr/share/doc/duet/reference/network.md_,
_/usr/share/doc/duet/reference/resources.md_
