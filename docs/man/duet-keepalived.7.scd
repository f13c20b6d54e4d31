duet-keepalived(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: how Duet imports and replaces keepalived.

# NAME

duet-keepalived - how Duet imports and replaces keepalived

# DESCRIPTION

_/usr/share/doc/duet/start/from-keepalived.md_ shows how to replace a running keepalived. This page has the details.

# IMPORTING

Copy the other node's directory, and name each file's node:

```
scp -r server4:/etc/keepalived server4
duet import server1=/etc/keepalived/keepalived.conf server4=server4/keepalived.conf cluster.duet
```

The import needs no cluster and changes none. For a usual haproxy pair, *cluster.duet* is little more than this:

```
duet resource create web ocf:duet:IPaddr2 ip=10.77.0.100 cidr_netmask=24 nic=eth0 \\
    meta requires=nothing resource-stickiness=0
duet constraint location web prefers server1=101 server4=100
duet resource track web haproxy process=haproxy interval=2s weight=2
```

*examples/from-keepalived* has that *keepalived.conf*, and a variant in which Duet also runs and restarts haproxy.

The import lists each directive with its file and line, and exits with 1 if the last list is not empty.

The lists have, for example:

Carried over
	Addresses, routes, priorities, scripts.

No effect
	*virtual\_router\_id*, *authentication*, and what keepalived itself ignores, such as *nopreempt* with *state
	MASTER*

Different, or to be checked
	*advert\_int 5*, equal priorities, a script that restarts a service.

Cannot be carried over
	*virtual\_server*, *use\_vmac*, a script that stops keepalived.

With one file, as in *duet import /etc/keepalived/keepalived.conf*, the import assumes that the other node has the
same file. Unless lines with *@* give the priorities, it guesses which node is preferred, and says so. The names
come from *corosync.conf*; without a cluster, write *server1=FILE server4=*.

A file outside */etc/keepalived* counts as a copy. What it names in that directory is looked for beside it, and an
*include* without a match is listed as lost. Other paths, and the user *keepalived\_script*, are looked up on the
machine that runs the import.

# THE DIRECTIVES

The import reads a file as keepalived 2.4 does.

Each directive is followed by what it becomes:

*vrrp\_instance*
	An address, or a group if it has several addresses or a route. Two instances with opposite priorities stay
	active/active.

*vrrp\_sync\_group*
	One group. As in keepalived, a member's script with a weight is skipped.

*virtual\_ipaddress*, *virtual\_ipaddress\_excluded*
	*ocf:duet:IPaddr2*, with *dev*, *label*, *brd*, *noprefixroute* and *preferred\_lft*. Without *brd*, it sets the
	usual broadcast address.

*virtual\_routes*
	*ocf:heartbeat:Route*, with *via*, *dev*, *src* and *table*. It cannot start beside a route with the same
	destination and metric.

*priority*
	The node's location score.

*nopreempt*
	*resource-stickiness*. If only one node preempts, its score is raised to match.

*preempt\_delay*
	*failback-delay*. It delays only the return to the preferred node.

*track\_script*, *track\_process*, *track\_interface*
	A tracker with the same weight and timing. *killall -0*, *pidof*, *pgrep -x* and *</dev/tcp/* need no script.

*notify*, *notify\_master*, *\_backup*, *\_fault*, *\_stop*
	Notify scripts. A node whose file lacks a script gets */bin/true* for it.

*script\_user*, *user*, *enable\_script\_security*
	*user=* in the line that permits the script. A script of root must always be safe from other users.

*dont\_track\_primary*
	*check-carrier=false*

*garp\_master\_repeat*, *garp\_master\_refresh*
	*arp\_count*, and *arp\_refresh*, which is 60 s unless the file sets it. Duet repeats the first announcements for
	up to 30 s, whatever *garp\_master\_delay* says.

*advert\_int*
	corosync's *token*, which the import leaves alone. The default equals *advert\_int 1*.

*include*, *@ID*, *$NAME*, *~SEQ*, *~LST*
	Expanded. The id is the node's name up to its first dot.

These cannot be carried over:

*virtual\_server*
	Instead: keepalived can stay for IPVS alone.

*smtp\_alert*
	Instead: An alert.

*use\_vmac*, *use\_ipvlan*
	Instead: The address uses the node's own MAC address.

*no\_accept*, and *vrrp\_strict*, which implies it
	Instead: A firewall rule, if the address should really accept no packets.

*static\_\**, *virtual\_rules*
	Instead: The node's network configuration.

*track\_file*, *track\_bfd*; a process with arguments or a quorum
	Instead: A tracking script.

A script that stops or starts keepalived
	Instead: A tracking script without a weight that exits with 1.

FIFOs, SNMP, D-Bus
	Instead: A notify script, or monitoring.

A route with a *metric* or several next hops, an instance without an address, a third node
	Instead: Nothing.

The import finds restarts and stops by words such as *systemctl restart* and *killall*, in a script's line and in
its text. It does not follow what that script calls.

# LIMITS

One node's files can have 4 MiB together, and can be 1,000 files. They can expand to 4 MiB and 100,000 lines, each
of up to 1,023 bytes. Blocks nest 16 deep; so do includes, parameters and sequences. Beyond a limit, the import
names it and exits with 65. It also refuses UTF-16, a template with *{{ }}*, *${\_ENV}*, *${\_RANDOM}* and
*${\_CONFIG\_ID}*.

# TAKING OVER

*duet cluster take-over* takes these steps. keepalived is in charge during the first three.

. Each node permits the scripts of its own *keepalived.conf*, in */etc/duet/readiness.conf*.
. The cluster *duet* is formed and started. It gets the resources in maintenance, and finds the addresses.
. The cluster is enabled at boot.
. keepalived is disabled, and killed so that it removes nothing.
. The maintenance ends.

Nothing fails over during the last two steps. For another name, a second link or a shorter token, first run *duet
cluster setup*. The pair needs no fence device, because its services are stateless.

Afterwards a drop-in of *keepalived.service* skips every start, also by a package upgrade. Remove the package when
you no longer need the way back.

After a failed step keepalived is in charge again, and the cluster is stopped and disabled. If the command is
killed, run it again on either node.

## What is refused

These checks come before any change:

The import would lose something, such as a *virtual\_server*
	Remove it, or move manually.

*keepalived.service* does not run on a node
	Start it.

An address is on no node, as in FAULT, or on both
	Repair the pair first.

A file has changed since keepalived has read it
	Reload keepalived, or add *--force*.

A user other than root can change *keepalived.conf*, an included file or its directory
	Correct owner and mode.

A script is missing, or breaks the rules for programs
	The same.

Another takeover or hand-back is running
	Wait for it.

The other node does not answer, or has Duet 0.6.0
	Start or upgrade it.

The nodes have a cluster with resources, or a stopped one
	Start it, and apply the file of *duet import*.

keepalived runs with *--namespace* or *--check*, or its files have more than 512 KiB
	Move manually.

The takeover also goes back if Duet would move or stop an address. It reads the file that the running keepalived has
on its command line. The value of *auth\_pass* appears in no output, log or configuration of Duet.

# THE WAY BACK

keepalived becomes master where the addresses are, again without a lost request or a notify call. For that it holds
its first election with a stand-in address from *169.254.255.0/24* or *fe80::d0e7:0/112*, and then reloads its own
file. If that file prefers the other node, keepalived then preempts as usual. It is enabled at boot if it was
before, and the permissions of its scripts are removed.

The cluster is stopped and disabled. It stays in maintenance, and a later takeover replaces its resources and ends a
standby. Changes made in Duet are not carried back.

The special cases are:

Duet has a resource that *keepalived.conf* lacks
	Refused. Add it there or delete it; *--force* leaves it as it is.

An address is on no node, or the election fails
	keepalived starts as at a boot: it interrupts the addresses for some seconds, and calls its scripts.

The cluster is stopped on both nodes
	The same, and the cluster is destroyed, so that it cannot compete with keepalived.

The command is interrupted
	Run it again.

The other node does not answer
	Refused.

If the other node is gone permanently, start keepalived manually:

```
duet cluster destroy
rm /etc/systemd/system/keepalived.service.d/zz-duet-take-over.conf
systemctl enable --now keepalived
```

# SEE ALSO

*duet*(8), *duet-alerts*(7), *duet-scripts*(7)

_/usr/share/doc/duet/guides/changing-the-cluster.md_,
_/usr/share/doc/duet/guides/monitoring.md_,
_/usr/share/doc/duet/guides/stateless.md_,
_/usr/share/doc/duet/reference/resources.md_,
_/usr/share/doc/duet/start/from-keepalived.md_
