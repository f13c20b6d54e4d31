duet-scripts(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: trackers and notify scripts.

# NAME

duet-scripts - trackers and notify scripts

# DESCRIPTION

A _tracker_ tests something on both nodes, and its verdict decides where a resource may run. A _notify script_ is
started on a node when that node's state for a resource changes. Both have keepalived's meaning, and each is one
line:

```
duet resource track VIP haproxy process=haproxy weight=2
duet resource track VIP uplink interval=2s fall=3
duet resource notify VIP master=promote any=report instance=VI_1
```

The resource is a primitive or a group, but not a clone or part of one. Both nodes need Duet 0.7.0.

# PERMITTING A PROGRAM

The cluster's configuration holds only names. Root says on each node what they mean, in */etc/duet/readiness.conf*:

```
track uplink /usr/bin/ping -c 1 -W 1 192.0.2.1
notify promote user=postgres /usr/local/bin/promote --wait
notify report user=nobody:nogroup /etc/keepalived/notify.sh
```

A line is *track|notify NAME [user=USER[:GROUP]] PROGRAM [ARGUMENT...]*. The two kinds have separate names, and a
name may stand for different programs on the two nodes. The program has an absolute path and runs without a shell;
for a pipeline write */bin/sh -c '...'*.

Without *user=* it runs as root, and must meet the rules for agents. A program of another user only must not be
writable by everyone. A missing line, program or user is a readiness fault of that node. Changes of the list need no
restart.

# TRACKERS

```
duet resource track RESOURCE NAME [SETTING=VALUE...]
duet resource untrack RESOURCE NAME...
```

A second *track* with the same resource and name replaces the first. A tracker runs whether or not the node has the
resource, also in standby and maintenance. It never restarts anything; a service check does that.

The settings are:

No *url*, *process* or *interface*
	The program of the line *track NAME* must exit with 0.

*url*
	Must answer, as a *check-url*. *status* and *text* are as *check-status* and *check-text*.

*process*
	A process of this name must exist. The kernel keeps 15 characters of a name.

*interface*
	Must be up and have a carrier.

*interval*
	From one attempt to the next. The end of a process and a change of an interface are noticed at once. Default: 1s.

*timeout*
	A script or URL fails after this time. Default: the interval.

*fall*, *rise*
	So many failed or passed attempts in a row change the verdict. Default: 1.

*init-fail*
	The first attempt gives the first verdict. With *true*, a node on which the cluster starts has it as failed until
	*rise* attempts have passed. Default: *false*.

*weight*
	From -254 to 254; see below. Default: 0.

*reverse*
	See below. Default: *false*.

These examples show the effect of *weight* on a node:

0
	While it fails, the resource must not run there, even if it fails on both nodes. With *reverse=true*: The same
	while it passes.

20
	The score rises by 20 while it passes. With *reverse=true*: It falls by 20 while it passes.

\-20
	The score falls by 20 while it fails. With *reverse=true*: It rises by 20 while it fails.

The weight adds to the scores of locations and stickiness. With *prefers server1=101 server4=100* and
*resource-stickiness=0*, a weight of 2 moves the address when the tracker fails on server1 alone, and moves it back
afterwards.

Several resources can have the same tracker with different weights. It runs only once if its other settings are
equal. A tracker without a weight bars the whole group, also if it is on a member. A cluster can have 100 trackers,
and 100 resources with notify scripts.

A new tracker of a running resource is tried first on both nodes. It is refused if it would stop the resource;
*--force* overrides that.

A resource does not start on a node before its trackers have their first verdicts there. A verdict lasts through a
restart of Duet's daemons. A tracker that cannot run, such as one that root has not permitted, makes the health
WARNING. It keeps its last verdict, and has no effect if it never had one.

# NOTIFY SCRIPTS

```
duet resource notify RESOURCE [master=NAME] [backup=NAME] [fault=NAME] [stop=NAME] [any=NAME] [instance=TEXT | group=TEXT]
duet resource notify RESOURCE none
```

Each command replaces the resource's earlier one. A group and each of its members can have scripts of their own.

A node enters each state as follows:

MASTER
	The node enters it: When the resource has started there. Of a group, its addresses and routes count, or all members
	if it has none.

BACKUP
	The node enters it: When the resource has stopped there, and when the cluster starts there, as after a boot.

FAULT
	The node enters it: Instead of BACKUP, while a tracker without a weight bars the node, or an address's interface
	has no carrier. A group and its members share this state.

STOP
	The node enters it: Instead of BACKUP, when the cluster stops on that node.

The script of the new state is started first, with the arguments of its line only. The script of *any* follows, with
four more:

```
INSTANCE VI_1 MASTER 103
```

The first two are *INSTANCE* and the value of *instance*, or *GROUP* and the value of *group*. The default is the
resource's id, with *GROUP* for a group. The last is the priority: the node's location score for the resource or its
group, or 100 if it has none, plus the weights. It is kept between 1 and 254, and is 0 with *GROUP*.

Scripts are started in the order of the changes. Nothing waits for one or cuts it short, so a slow script can
overlap the next. A restart of *duetd* or *duet-execd* repeats no call and ends none. After a boot, no earlier call
is made up for. A new line is called with the present state.

A script's output goes to the journal of *duet-execd*. If it fails, the health is WARNING until the node's state
changes again, or until *duet resource cleanup*.

## Keeping the scripts from running

No script is started while the resource is in maintenance or unmanaged. Afterwards a node is called if its state
differs from its last call.

With this property, each node only notes its state, also in maintenance. The health is WARNING meanwhile:

```
duet property set run-notify-scripts=false
```

When you set it to *true* again, a node is called at its next change. That suits the replacement of a running
keepalived, whose scripts have already run: set the property before you add the lines, and reset it last, when the
addresses have started and the trackers have their verdicts. For the way back, set it before you stop the cluster.

# WHERE THEY ARE SHOWN

*duet why RESOURCE* and *duet status* name a tracker that bars a node or lowers its score, and the health is then
WARNING. Each verdict is the node attribute *tracker:RESOURCE:NAME*, whose value begins with *passes*, *fails* or
*unknown*.

The lines are stored as the meta attributes *tracker-NAME* and *notify-scripts*, and exported as the commands above.

# SEE ALSO

*duet*(8), *duet-readiness*(7)

_/usr/share/doc/duet/guides/configuration-file.md_,
_/usr/share/doc/duet/reference/checks.md_,
_/usr/share/doc/duet/reference/resources.md_
