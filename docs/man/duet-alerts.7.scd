duet-alerts(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: what alerts send to agents and webhooks.

# NAME

duet-alerts - what alerts send to agents and webhooks

# DESCRIPTION

An alert reports failovers, failures and changes of health, to an alert agent of Pacemaker's kind or to a webhook.
The commands are those of pcs (*man duet-config*). Alerts are part of the cluster's configuration, so exports,
backups and rollbacks include them. An alert has only what readers see, and so no output of another package's agent or of a service.

# AGENTS

Debian's *pacemaker-common* has sample agents in */usr/share/pacemaker/alerts*. Install an agent on both nodes; for
mail, the nodes also need a *sendmail*.

```
install -m 755 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /usr/local/bin/alert_smtp.sh
duet alert create id=mail path=/usr/local/bin/alert_smtp.sh options email_sender=cluster@example.org
duet alert recipient add mail value=ops@example.org meta summary=true
duet alert test
```

Agents run as the user *duet-alert*, which has no access to the cluster, and not as *hacluster*. A log file must be
writable for it:

```
install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /usr/local/bin/alert_file.sh
install -m 640 -o duet-alert /dev/null /var/log/cluster-alerts.log
duet alert create id=log path=/usr/local/bin/alert_file.sh
duet alert recipient add log value=/var/log/cluster-alerts.log
```

An agent that a node could not run is refused: it is missing, not executable for *duet-alert*, writable by everyone,
or lacks its interpreter. A node that cannot be asked gives a warning, and checks the agent itself when it gets the
configuration.

# WEBHOOKS

```
duet alert create id=ops type=webhook url=https://ops.example/duet secret=@/root/hook.key meta summary=true
```

The options are:

*url*
	Where to post; each recipient's value is a further URL. *http://* works, with a warning. Its path may be the
	credential, so only *duet alert config* and a backup have it. *duet apply* keeps the stored URL where an export has
	masked it.

*format*
	*duet* (the default), or that of another receiver.

*secret*
	Adds *X-Duet-Signature: sha256=HEX*, the HMAC-SHA256 of the body.

*token*
	Adds *Authorization: Bearer TOKEN*. Refused with *http://*, except on loopback; so is a URL with a parameter such
	as *?token=*.

*ca-file*
	The certificate authorities to trust instead of the system's; readable for everyone on both nodes, outside */home*,
	*/root* and */tmp*.

The certificate and the host name are always verified, and redirects are not followed. *https\_proxy*,
*http\_proxy*, *all\_proxy* and *no\_proxy*, also in capitals, are read from */etc/default/duet-alertd*; loopback
gets no proxy. The request is a POST with a JSON body:

*schema*
	*duet.alert/1*. Ignore unknown keys.

*id*
	The same in every attempt, and in the header *X-Duet-Delivery*. Use it to discard duplicates.

*cluster*, *from*, *node*
	The cluster, the node that sends, and the node concerned.

*kind*
	*node*, *fencing*, *resource*, *health*, *attribute*, *summary* or *test*

*time*, *text*
	When it happened (RFC 3339), and one readable line.

*event*
	For the first three kinds: the event, as *duet events* gives it.

*health*
	*state*, *previous*, which is the same for a new reason, and the first ten *reasons*. Each has *text*, *next*,
	*code*, and *new* if no earlier notification had it.

*planned\_job*
	Only during a planned job: its title, such as "reboot of server4".

*attribute*
	*name* and *value*

*summary*
	*failover*, *served*, *served\_after\_ms*, the *moves*, *count*, and the first 50 *items*

## Slack, Teams and Alertmanager

```
duet alert create id=chat type=webhook format=slack url=https://hooks.example/services/KEY meta summary=true
duet alert create id=am type=webhook format=alertmanager url=https://am.example:9093/api/v2/alerts meta summary=true
```

*slack*
	URL: An incoming webhook. Payload: The text and its details, without markup or mentions.

*teams*
	URL: A workflow with the trigger "When a Teams webhook request is received". Payload: The same in an Adaptive Card.

*alertmanager*
	URL: Ends with */api/v2/alerts*. Payload: An alert *DuetEvent* with the labels *cluster*, *kind*, *id*, *node* and,
	if it has one, *resource*, and the annotations *summary*, *description* and *time*.

Each notification is an alert of its own, which ends after Alertmanager's *resolve\_timeout*. For alerts that last
as long as a fault, use the Prometheus rules. The tests post to a real Alertmanager, but not to Slack or Teams.

# META OPTIONS

A recipient's options and meta options override those of its alert.

*timeout*
	The agent, with its process group, or the request is ended after this time; at most 1h. Default: 30s.

*summary*
	One notification for a whole failover. Default: false.

*kinds*
	What to send. *attribute* adds changes of node attributes. Default: *node,fencing,resource,health*.

*timestamp-format*
	Of *CRM\_alert\_timestamp*. Default: *%H:%M:%S.%06N*.

*enabled*
	A disabled alert or recipient gets nothing, and its queue is discarded. Default: true.

# WHAT IS SENT, AND BY WHICH NODE

resource
	A start or stop ends, a monitor fails, or a probe finds the resource running or fails. Sent by: The node that ran
	the operation. A failure that has a node fenced is also sent by the other node.

node
	A node is lost or has left; it has joined. Sent by: The other node. A node that was powered off before it could
	report a loss does not report it after its boot.

fencing
	A fencing succeeds, fails for a new reason, or is confirmed manually. Sent by: The node that fences.

health
	The health has been different for 3 s, or has had a new reason for 3 s: "health is still WARNING; new: ...". A step
	of an ordinary start, join or leave must last 60 s. A reason that has ended is new again only after 60 s, or after
	the health was OK; its end alone is not sent. Sent by: The coordinator (DC). A node itself sends a reason that only
	it knows, such as a stall of its corosync, and the next change of the health.

health
	It has been UNKNOWN for 15 s, for example because *duetd* is down; and the end of that. Sent by: The node
	concerned, unless it was seen to leave cleanly.

attribute
	A node attribute changes in a way that readers see. Sent by: The coordinator.

summary
	See below. Sent by: The coordinator, or the node that fences. A coordinator that leaves sends at once what it has
	collected about the other node.

During a planned job, such as *duet node reboot*, a roll-out or a crash test, the text of each notification says so:
"server4 is offline: no failover; during the planned reboot of server4". The job need not be the cause. Alertmanager
gets the label *planned\_job*, by which you can route or silence these alerts.

If a service waits for a fencing that has failed, the notifications of that fencing and of the health, and their
summary, say which service waits, why, what to make sure of, and the command.

## Summaries

With *summary=true*, notifications are collected until no operation or fencing is under way and 3 s have passed
without an event, or for at most 60 s. A single one is sent as it is. Several become one:

```
server1 was fenced after 0.158s (went down, reported by its host); hagroup started on server4 after 0.414s; health is WARNING
```

The text names every service of the incident, also for a move or a restart. A fenced node that rejoins later causes
a second notification.

# THE ENVIRONMENT OF AN AGENT

An agent gets its options as variables, and those of Pacemaker 2.1.5 with the prefixes *CRM\_alert\_* and
*CRM\_notify\_*:

All
	*kind*, *node*, *recipient*, *version*, *node\_sequence*, *timestamp*, *timestamp\_epoch*, *timestamp\_usec*

node
	*nodeid*, *desc* (*member* or *lost*).

fencing
	*task*, *rc*, *desc*

resource
	*rsc*, *task*, *interval*, *rc*, *target\_rc*, *status*, *exec\_time*, *desc*

attribute
	*nodeid*, *attribute\_name*, *attribute\_value*

*CRM\_alert\_kind* only has Pacemaker's four values. A change of health is the attribute *cluster-health*, with its
reason in *desc*, and a test is the attribute *alert-test*. A summary has the variables of its fencing, or else of
its first event, and the rest is appended to *desc*. Unlike Pacemaker, Duet does not report the first success of a
recurring monitor.

Duet adds these variables:

*DUET\_alert\_kind*, *DUET\_alert\_id*, *DUET\_alert\_cluster*
	As *kind*, *id* and *cluster* of a webhook.

*DUET\_alert\_text*
	One readable line.

*DUET\_alert\_details*
	The events of a summary, or the reasons of the health with the commands that help; one per line.

*DUET\_alert\_planned\_job*
	The title of the planned job, if one is in progress.

*PATH* has a *crm\_attribute* that only answers the query for *cluster-name*, which the sample agents make. */usr*,
*/etc* and home directories are read-only. Processes that an agent leaves behind may be ended after two minutes.

# WHEN A DELIVERY FAILS

No recovery or fencing waits for an alert, and no recipient waits for another. A failure makes the health WARNING on
both nodes:

```
alert log-recipient failed on server4: timed out after 30s; to try again there: duet alert test log-recipient
```

A webhook's failure includes the beginning of the receiver's answer. The warning ends when a later notification or a
test succeeds, or when the recipient is changed. An agent's success with a health notification does not count,
because the warning itself causes one. *journalctl -u duet-alertd* lists every delivery.

What follows depends on the failure:

An agent fails or times out
	That notification is not sent again, as in Pacemaker.

A webhook answers 400, 413, 415 or 422
	Likewise.

Any other failure of a webhook; a secret is missing on the node
	Retried in order after 1 s, 2 s, 4 s and so on, up to every 5 minutes. A longer *Retry-After* is honoured up to an
	hour, until *duet-alertd* restarts.

A recipient has 500 notifications waiting, or all have 2,000
	The oldest are dropped, fencings last.

The queues survive a restart and a reboot. After a crash, a notification of the last 2 s may be sent again. A node's
queue waits while that node is off.

# LIMITS

A cluster can have 32 alerts, each with 16 recipients and about 4,000 bytes of settings.

# SEE ALSO

*duet*(8), *duet-events*(7)

_/usr/share/doc/duet/guides/monitoring.md_,
_/usr/share/doc/duet/incidents/nothing-is-taken-over.md_,
_/usr/share/doc/duet/reference/status.md_
