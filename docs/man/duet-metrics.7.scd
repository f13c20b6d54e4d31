duet-metrics(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: the metrics and alert rules of a Duet cluster.

# NAME

duet-metrics - the metrics and alert rules of a Duet cluster

# DESCRIPTION

*duet-webd* serves these at */metrics*. _/usr/share/doc/duet/guides/monitoring.md_ shows how to set up Prometheus.
While *duetd* is down, the answer has *duet\_up 0*.

The answers come from a copy of *duetd*'s view that follows a change within about 0.1 s and is renewed every second.
A *duetd* that hangs counts as down after 3 s. */healthz* describes the cluster, not whether this node is the active
one.

# DUET'S OWN

*duet\_up*
	1 if *duetd* answers and has a configuration.

*duet\_health*
	1 for the current state. Labels: *state*: ok, warning, down, unknown.

*duet\_resource\_down*
	1 if it should run and is not known to; of a clone, on any node. Labels: *resource*.

*duet\_fence\_device\_healthy*
	1 if an enabled device has passed its last check and is not failing. Labels: *device*.

*duet\_longest\_heartbeat\_gap\_seconds*
	The longest gap between the peer's heartbeats since *duetd* started.

*duet\_fence\_check\_age\_seconds*
	Age of the older of the nodes' proofs; absent while the device fails. Labels: *device*.

*duet\_node\_readiness\_faults*
	The faults of readiness that the node has found. Labels: *node*.

*duet\_sbd\_disk\_healthy*
	1 if sbd on that node reads the disk; absent without sbd. Labels: *device*, *node*.

*duet\_fence\_actions\_total*
	Fencings. Labels: *target*, *result*: succeeded, failed, cancelled.

*duet\_failover\_total*
	Failovers. Labels: *cause*: lost, notice, silent, stop\_failed, resource\_rule, startup, administrator, dlm.

*duet\_failover\_duration\_seconds*
	A histogram of the time from the fault until all services serve again.

*duet\_last\_failover\_timestamp\_seconds*, *duet\_last\_failover\_duration\_seconds*
	The last failover; its duration is absent until it is restored, and if no *duetd* saw it begin.

*duet\_config\_commit*
	The number of the last change.

*duet\_cluster\_info*
	Always 1. Labels: *cluster\_name*, *node*.

*duet\_build\_info*
	Always 1. Labels: *version*.

A failover is the loss or fencing of a node that involves a resource. The fencing of a passive node and a planned
move are not failovers. The node that takes over counts it, but both nodes report the last one. The counters and the
histogram start at 0 with *duet-webd*.

# THOSE OF HA\_CLUSTER\_EXPORTER

These have the exporter's names, labels and types, so its dashboards and rules can use them. While *duetd* or
corosync is down, only the last two are present, and *ha\_cluster\_scrape\_success* is 0.

*ha\_cluster\_pacemaker\_nodes*
	Labels: *node*, *type*, *status*

*ha\_cluster\_pacemaker\_node\_attributes*
	Labels: *node*, *name*, *value*

*ha\_cluster\_pacemaker\_resources*
	Labels: *node*, *resource*, *role*, *managed*, *status*, *agent*, *group*, *clone*

*ha\_cluster\_pacemaker\_fail\_count*, *ha\_cluster\_pacemaker\_migration\_threshold*
	Labels: *node*, *resource*

*ha\_cluster\_pacemaker\_location\_constraints*
	Labels: *constraint*, *node*, *resource*, *role*

*ha\_cluster\_pacemaker\_stonith\_enabled*, *ha\_cluster\_pacemaker\_maintenance\_mode\_enabled*,
*ha\_cluster\_pacemaker\_config\_last\_change*

*ha\_cluster\_corosync\_quorate*, *ha\_cluster\_corosync\_ring\_errors*

*ha\_cluster\_corosync\_rings*
	Labels: *ring\_id*, *node\_id*, *number*, *address*

*ha\_cluster\_corosync\_member\_votes*
	Labels: *node\_id*, *node*, *local*

*ha\_cluster\_corosync\_quorum\_votes*
	Labels: *type*

*ha\_cluster\_sbd\_devices*
	Labels: *device*, *status*

*ha\_cluster\_sbd\_timeouts*
	Labels: *device*, *type*

*ha\_cluster\_scrape\_duration\_seconds*, *ha\_cluster\_scrape\_success*
	Labels: *collector*

The differences from the exporter:

- *ring\_id* is empty, and *ha\_cluster\_corosync\_quorum\_votes* is absent with a quorum device. *duetd* reports
  neither.
- A ring has the value 0, and counts as an error, whenever it does not reach the other node.
- A resource that may still run on a lost node has the role *unknown*.
- There are no DRBD metrics. For DRBD, run the exporter on another port.
- *promtool check metrics* objects to two inherited names: *fail\_count* and *config\_last\_change*.

# ALERT RULES

*/usr/share/duet/monitoring* has *duet.rules.yml*, and *duet-dashboard.json* to import into Grafana. The dashboard's
queries are tested against Prometheus; its rendering in Grafana is not.

*DuetResourceDown*
	A resource should run and does not. After: 1 min. Severity: critical.

*DuetHealthDown*
	The health is DOWN for another reason. After: 1 min. Severity: critical.

*DuetNodeUnclean*
	A lost node has not been fenced. After: 1 min. Severity: critical.

*DuetStateUnknown*
	A node's *duetd*, executor or corosync is down, it has not joined, or resources may be running on its lost peer.
	After: 2 min. Severity: critical.

*DuetFenceDeviceUnhealthy*
	A fence device fails its check. After: 5 min. Severity: critical.

*DuetFailover*
	A failover began in the last 15 minutes. Severity: warning.

*DuetResourceFailed*
	A resource has a fail count. After: 1 min. Severity: warning.

*DuetTargetDown*
	A node of the job *duet* cannot be scraped. After: 2 min. Severity: warning.

*DuetNodeOffline*
	A node is offline. After: 5 min. Severity: warning.

*DuetLinkDown*
	One of several corosync links is down. After: 5 min. Severity: warning.

*DuetFenceProofOld*
	A fence device has not been checked for two hours. After: 5 min. Severity: warning.

*DuetFencingDisabled*
	*stonith-enabled* is false. After: 15 min. Severity: warning.

*DuetHealthWarning*
	The health is WARNING. After: 30 min. Severity: warning.

# THE STATUS PAGE

The page shows:

- The health and its reasons.
- The _Overview_, with a row for each node and service.
- What runs on each node, and the failures.
- corosync's links, the fence devices and any sbd disks.
- The last eight incidents, the last failover, and the latest events.

Click a node, resource or device, or reach it with Tab and press Enter, to see its *duet why*. Times are in the
node's time zone. The colours follow the browser's light or dark setting.

The page updates within a second; without JavaScript, it reloads every 5 s. If the node or its *duetd* stops
answering, the page turns grey under a red banner until it recovers. The tab's title and icon show the health too.

A failover's timeline has three phases:

Detection
	From: The fault. To: The moment when Duet notices it.

Fencing
	From: That moment. To: The proof that the node is off.

Recovery
	From: That proof. To: The moment when the last service serves again.

An incident is marked "Restored" once all its services have served again. Both nodes show the same incidents, but
only the node that took over has the steps of a failover.

# SEE ALSO

*duet*(8), *duet-events*(7), *duet-readiness*(7)

_/usr/share/doc/duet/guides/changing-the-cluster.md_,
_/usr/share/doc/duet/reference/sbd.md_,
_/usr/share/doc/duet/reference/status.md_
