duet-pcs(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: what Duet accepts of Pacemaker, pcs and crmsh.

# NAME

duet-pcs - what Duet accepts of Pacemaker, pcs and crmsh

# DESCRIPTION

_/usr/share/doc/duet/start/from-pacemaker.md_ shows how to replace a running Pacemaker. This page has the details,
and describes the package duet-pcs.

# IMPORTING A CIB

*duet import* changes no cluster. It prints three lists, and exits with 1 if the last one is not empty.

The lists have, for example:

Carried over
	Resources, groups, clones, constraints, location rules, defaults, fence devices and levels, sbd with disks, alerts.
	Templates are copied into their resources. Tags are kept. Constraints on sets, tags and patterns become those of
	single resources. Defaults whose rule selects agents or operations go to what it selects. A ban keeps the rest of
	its lifetime, also one that Pacemaker 3 has turned into a rule. A resource that the status records as reloadable
	gets the operation *reload*.

No effect
	Tuning properties, the location of a fence device, expired bans, access roles that are not enabled.

Cannot be carried over
	Bundles, remote and guest nodes, tickets, unique clones, *requires=nothing* with fencing, stonith plug-ins such as
	*external/ipmi*, diskless sbd, placement by utilization unless each node has room for everything, other rules
	outside location constraints, dates in rules, and any unknown element or attribute.

*apply*, *cib-push* and *-f* refuse a CIB that has anything of the last kind. *duet import cib.xml cluster.json*
writes what could be read to a file that you can edit and apply. That file has the secrets of the CIB, and mode
0600. *duet apply -f FILE --dry-run* also checks the agents and their parameters.

The text of *crm configure show* or *pcs config* cannot be imported; save the CIB with *cibadmin --query > cib.xml*.
A CIB's size is limited. One with a *DOCTYPE* is refused, so no entity is ever loaded.

An import turns *external/sbd* into *fence\_sbd*, and leaves *have-watchdog* out.

# PREDICTING

*duet simulate --cib FILE* replays the status section through Duet's policy until nothing is left to do. Without a
status, both nodes start with nothing running. *--down*, *--fail* and *--standby* add a fault. The JSON has the keys
*final*, *fenced*, *actions* and *unsupported*.

The prediction assumes that every operation succeeds, that agents change no score, and that the fence devices work,
including those whose plug-in must be replaced. *duet help pcs-differences* lists where its result is not
Pacemaker's.

# TAKING OVER IN PLACE

*duet cluster take-over* takes these steps:

. It checks that both nodes are online, that everything carries over, and that Duet would start, stop or move
  nothing. No alert may need the user *hacluster*, corosync's traffic must be encrypted, and sbd must be able to
  reset the nodes. *--dry-run* ends here.
. It puts Pacemaker in maintenance, and stops it on both nodes.
. It starts *duetd*, copies the agents' attributes, tests the fence devices, and commits the configuration in
  maintenance.
. It probes the resources, each of which must be where Pacemaker had it.
. It enables Duet at boot in place of Pacemaker, and ends the maintenance.

After a failed step Pacemaker gets the resources back. *duetd* and Pacemaker never run at the same time, so nothing
fails over during the takeover. Fail counts are not carried over. A cluster that was in maintenance stays in it. Any
earlier state of *duetd* is moved to */var/lib/duet-execd/duet-previous*.

*duet cluster hand-back* goes the other way, also after an interrupted takeover. Pacemaker continues with the
configuration that it had; changes made in Duet are not carried back. If it would then stop or move a resource, it
stays in maintenance, and the command says why. Pacemaker must still be installed on both nodes. The attributes that
agents have written go along in both directions; on the way back *duetd* must run for that.

If either command is interrupted, run it again, on either node. A repeated takeover first goes back to Pacemaker. In
between, Pacemaker's CIB has the properties *duet-takeover* and *duet-takeover-state*. A hand-back raises its
*admin\_epoch*.

# PCS SCRIPTS

```
duet cluster cib work.xml
duet -f work.xml resource create marker ocf:heartbeat:Dummy
duet cluster cib-push work.xml
```

A push is one commit with the changes that were made to the copy. What others have changed in the cluster since then
stays. If both have changed the same value, the push is refused with 108 and names it. An unchanged copy of an older
configuration is refused too: *duet config restore FILE* goes back to it. *scope=resources* pushes one section. The
copy hides secrets; a push keeps those that the cluster has.

A comment in the copy identifies its original, which Duet looks for among the last 100 commits. If it is not there,
the push changes or deletes nothing without *--yes*. A file of Pacemaker deletes nothing without *--yes*. Both keep
the operating state. *diff-against=ORIGINAL* names the original of any file.

*-f* rewrites a file of Pacemaker as Duet stores it: without the status section, and with a warning for each other
change.

In a group with *ordered=false*, a disabled member does not stop the later members.

Pacemaker's tuning properties, location constraints on fence devices, and constraints that repeat what a group says
are stored with a warning that they have no effect. That includes a colocation of a member with a later member of
its group: disabling the later one does not stop the earlier one.

These words of pcs have a special meaning in Duet:

*regexp%PATTERN* in a location
	A rule for each resource that matches now, with the id *ID-RESOURCE*. It adds to that resource's own constraints.
	Repeat the command for later resources.

*regexp%PATTERN*, *attrib%NAME=VALUE* in a fencing level
	A level for each node that matches now.

*resource-discovery*
	Both nodes are always probed, so that nothing runs twice; missing software is no failure. *exclusive* adds the rule
	*ID-exclusive*, which bans the resource from the other node unless that is exclusive too.

*resource restart CLONE NODE*
	A ban from that node until the instance has stopped. A promoted role may move meanwhile.

*trace\_ra*, *trace\_file*, *trace\_dir*
	Tracing of the whole resource, not of one operation.

*resource create --future*
	*meta* after *clone* or *promotable* is for the clone. The keyword *group* works with or without the option.

*influence=* in a colocation
	Sets the meta attribute *critical* of the dependent resource, whose location scores still count. Refused if that
	would change its group or another of its colocations. Unless the score is INFINITY, it has no effect and gets a
	warning.

*status query resource*
	The *get-* queries print what pcs prints. The others print *True* or *False* on standard error, and "no" has the
	exit code 1 instead of 2.

*tag*
	The meta attribute *tag.NAME* of each member. *resource enable*, *disable*, *manage*, *unmanage* and *status* take
	a tag.

*constraint order set* and *constraint colocation set* store a set as constraints between pairs of resources. When
*resource delete* removes a member, it ties that member's neighbours to each other. Duet recognises the pairs of one
set by two signs: their ids differ only in a final number, and their score or kind is equal.

## Exports of pcs

*duet apply -f* takes what pcs 0.11 and 0.12 print with *--output-format=cmd*. On the old cluster:

```
for part in property 'resource defaults' 'resource op defaults' resource stonith constraint tag alert; do
    pcs $part config --output-format=cmd
done > cluster.duet
```

Put *pcs node attribute --output-format=cmd* first if you use node attributes. Then check the file with *duet verify
cluster.duet*. pcs leaves out some constraints, with a warning; an import of the CIB has them.

Duet treats these parts of an export as follows:

The id of an operation, a fencing level or a set of defaults
	Not stored.

*cib element description*
	The meta attribute *description*.

*constraint rule add*
	A location rule of its own.

A ban or move with an end date
	It keeps the rest of its lifetime. Remove the line from a file that you apply again.

An operation that nobody runs, such as *methods*
	Left out, with a warning.

Sets of defaults
	Merged. Refused if two give one name different values, or if one has a rule.

A value that *cibsecret* keeps
	Refused: write the value into the file.

## Setup scripts

The pcs way of forming a cluster works too. Run *passwd hacluster* on each node, then *duet cluster auth*, *duet
cluster setup* and *duet cluster start --all*. Pairing by password gives no consent to roll-outs; *duet consent
give* on each node does.

This is what happens if a script does one of the following:

Begins with *pcs cluster destroy*
	On a machine without a cluster, it removes Debian's sample ring and asks nothing. A member needs *--yes*.

Runs *pcs cluster enable* or *systemctl enable pacemaker* before the setup
	It succeeds, and the machine stays enabled after *cluster setup*. Until then *duetd* only waits: it never adopts
	the sample ring.

Changes the cluster right after *cluster start* or *systemctl start pacemaker*
	The change, or *cluster cib* on a new cluster, waits up to 15 s until both nodes have joined.

Changes the cluster before it starts the second node
	The change is refused, because it must be stored on both nodes. Start both first.

## Authentication

*duet host auth NODE -u hacluster -p PASSWORD* sends the password only to a node whose key is known. For a script,
put each node's key, which *duet token* shows there, on a line of */etc/duet/trusted-keys*:

```
SHA256:3f2a9c01:...   # server4
```

*-p -* and *-p @FILE* also keep the password out of the process list.

# THE PACKAGE DUET-PCS

The optional package *duet-pcs* gives Duet the names that scripts call, and shell completion as *pcs*. It conflicts
with *pcs*, *pacemaker* and *pacemaker-cli-utils*.

*pcs*
	*duet*, but *--version* prints *0.10.18*, *pcsd status* exits with 2 for a node that is not authorized, secret
	parameters are accepted as arguments with a warning, errors say "does not exist" and "already exists", and
	constraints in the CIB have the roles Master and Slave. *cluster setup* keeps names as ring addresses if both nodes
	resolve each to the same single address of its node.

*pcsd.service*
	A unit that starts *duet-admind*, so *systemctl enable --now pcsd* works. Stopping, restarting or disabling it
	leaves *duet-admind* as it is.

*pacemaker.service*
	A second name for *duetd*: *systemctl start*, *stop*, *restart*, *enable* and *disable* of either unit act on both,
	and *is-active* and *is-enabled* answer for both. The start includes corosync; the stop leaves corosync running.
	Removing the package leaves *duetd* as it is.

*crm\_mon*
	*duet status*, once. Options: *-1*, *-r*, *-A*, *-f*, *-o* and *-t* (failures only), *-L*, *-m*, *-n*, *-c*, *-j*,
	*-D*, *-R*, *-s*, *-X*, *--include*, *--exclude*, *--node*, *--output-as*. *-b*, *-Q* and *-V* change nothing.

*cibadmin*
	*duet cluster cib-query*. Options: *--query* with *--scope* or *--xpath*, *--local*, *--sync-call*, *--timeout*.
	The status has one operation for each resource and node, which stands for its state.

*attrd\_updater*
	As for agents.

*crm\_verify*
	*duet verify*. Options: *-L*, *-V*, *-x FILE*, *-p*

*stonith\_admin*
	*duet stonith*, without a question. Options: *-B*, *-F*, *-C*, *-H*, *-L*, *-I*, *-V*

Other options are refused. Debian's *prometheus-hacluster-exporter* works with these programs; it and *duet-webd*
both use port 9664 by default. For a new pair there is an Ansible role.

# THE PROGRAMS THAT AGENTS CALL

OCF agents call Pacemaker's programs. Duet has its own under the same names in */usr/libexec/duet/tools*, which is
first in the agents' *PATH* and is their *HA\_SBIN\_DIR*. While *duetd* restarts, a call waits for up to 30 s.

*crm\_attribute*, *crm\_master*
	Query, update and delete of attributes, promotion scores and utilization. No update of *standby*, *maintenance*,
	*terminate* or Duet's properties.

*attrd\_updater*
	Query, update and delete. A delay holds for the write that names it, so *--update-delay* takes only 0.

*crm\_node*
	*-n*, *-i*, *-q*, *-p*, *-l*

*crm\_resource*
	*--locate*, *--get-parameter*, *--ban*, and reading and writing *--utilization*

*cibadmin*, *crm\_mon*
	Queries, with XPath over the configuration and the status, and the display options.

*pacemakerd*
	*--version*, from which agents choose their dialect.

Utilization that an agent writes is kept as a permanent attribute, and does not affect placement.

## Refused calls

Anything else is refused, as are *crm\_failcount*, *crm\_simulate*, *crm\_standby*, *crm\_ticket* and *crmadmin*.
Most agents ignore the exit code and go on with a wrong picture of the cluster, so the health warns:

```
Health: WARNING - the agent of queue on server1 made a call that duet refused: cibadmin --modify --xml-text
```

The warning lasts until *duet resource cleanup queue* or a reboot of that node. Duet does not see a call that goes
to an installed Pacemaker's program by its full path.

## Agents that cannot work

*resource create*, *apply*, *import* and *cluster take-over* refuse these:

*ClusterMon*
	It needs: *crm\_mon* as a daemon. Instead: The status page and alerts.

*azure-events*, *azure-events-az*
	It needs: *crm\_simulate*. Instead: A script that runs *duet node standby*.

*o2cb*, *remote*
	It needs: Pacemaker's daemons. Instead: For *o2cb*: GFS2.

*storage-mon*
	It needs: */usr/sbin/attrd\_updater*. Instead: Install *duet-pcs* on both nodes; then it is accepted. That package
	replaces Pacemaker's programs, so take over with *--skip-check=agent* and install it afterwards.

*drbd-attr* calls *crm\_resource --fail* if its daemon dies. That is refused, and the next monitor finds the
failure. The fence-peer scripts of drbd-utils change the CIB; use Duet's handlers.

# COMMANDS OF CRMSH

Duet does not read crmsh's syntax. To bring a configuration over, import the output of *cibadmin --query*. Each
command takes effect at once, without a *commit*.

Each command of crmsh is followed by that of Duet:

*crm status*
	*duet status*

*crm configure show*
	*duet config*

*crm configure edit*
	*duet export cmd >FILE*, edit it, *duet apply -f FILE --prune*

*crm ra info AGENT*
	*duet resource describe AGENT*

*crm configure primitive ID AGENT params N=V*
	*duet resource create ID AGENT N=V*

*crm configure primitive ID stonith:AGENT*
	*duet stonith create ID AGENT*

*crm configure group G A B*
	*duet resource group add G A B*

*crm configure clone C ID*, *ms C ID*
	*duet resource clone ID C*, *duet resource promotable ID C*

*crm configure location L ID 50: NODE*
	*duet constraint location ID prefers NODE=50*

*crm configure colocation C inf: A B*
	*duet constraint colocation add A with B*

*crm configure order O Mandatory: A B*
	*duet constraint order A then B*

*crm configure property N=V*
	*duet property set N=V*

*crm configure rsc\_defaults N=V*
	*duet resource defaults N=V*

*crm configure delete ID*
	*duet resource delete ID*, *duet constraint delete ID*

*crm resource start ID*, *stop ID*
	*duet resource enable ID*, *duet resource disable ID*

*crm resource move ID NODE*, *clear ID*
	*duet resource move-with-constraint ID NODE*, *duet resource clear ID*

*crm resource cleanup ID*
	*duet resource cleanup ID*

*crm resource trace ID*
	*duet resource update ID trace\_ra=1*

*crm node standby NODE*, *online NODE*
	*duet node standby NODE*, *duet node unstandby NODE*

*crm node fence NODE*
	*duet stonith fence NODE*

# SEE ALSO

*duet*(8), *duet-alerts*(7), *duet-metrics*(7), *duet-stateless*(7)

_/usr/share/doc/duet/examples/ansible/README.md_,
_/usr/share/doc/duet/guides/configuration-file.md_,
_/usr/share/doc/duet/guides/databases-and-storage.md_,
_/usr/share/doc/duet/guides/monitoring.md_,
_/usr/share/doc/duet/reference/agents.md_,
_/usr/share/doc/duet/reference/clones.md_,
_/usr/share/doc/duet/reference/limits.md_,
_/usr/share/doc/duet/reference/resources.md_,
_/usr/share/doc/duet/reference/sbd.md_,
_/usr/share/doc/duet/reference/storage.md_
