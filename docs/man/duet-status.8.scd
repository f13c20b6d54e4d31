duet-status(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the commands that inspect, diagnose and test a cluster.

# NAME

duet-status - inspect, diagnose and test a cluster

# DESCRIPTION

These are commands of *duet*(8). That page describes their options, the handling of secrets and the exit codes. For
examples, add *--help* to a command.

# STATUS AND DIAGNOSIS

*duet status* [_ID_] [--compact | --full] [--hide-inactive] [--check] [-w]
	Show the cluster: health, nodes, resources, failures, fencing. *duet status xml* prints the same as Pacemaker's
	crm\_mon XML, for monitoring systems that read that format. With _ID_, show one resource, group, node or fence
	device: its state, the reason for that state, and its most recent events. With *--compact*, show the health, a row
	for each node and each service, the newest failures and the last move.

*duet status resources* [_ID_] [node=_NODE_] [--hide-inactive]
	Show resources only.

*duet status nodes* [corosync|both|config]
	Show nodes by state.

*duet status cluster*
	Show health, summary and nodes.

*duet status corosync*
	Show the nodes that corosync sees.

*duet status quorum*
	Show quorum in the layout of corosync-quorumtool.

*duet status groups*
	Show groups and their members.

*duet status wait* [_T_]
	Wait until the cluster is idle, with no actions in progress.

*duet status query resource* _ID_ exists|is-stonith|is-type _TYPE_|is-in-group [_GROUP_]|is-in-clone [_CLONE_]|is-state _STATE_ [on-node _NODE_] [members all|any|none] [instances all|any|none]
	Test a condition on a resource and report the result in the exit code. By default a group is in a state if all its
	members are, and a clone if one instance is; a clone is stopped if all instances are. *is-in-bundle* is always false.

*duet status query resource* _ID_ get-nodes|get-members|get-type|get-index-in-group
	Print one value on each line: the nodes on which any member or instance runs or may still run; the members of a group,
	or the resource of a clone; _primitive_ (also for a fence device), _group_, _clone_ or _clone promotable_; or the
	position in its group, from 0. Asking for members or a position that the resource cannot have fails with 1.

*duet why* [_ID_ [_NODE_] | _NODE_ | health | --last-move _ID_]
	Explain where a resource runs, why it does not run, or why a node or the cluster is in its current state, and what
	would change that. With *--last-move*, show when and why the service last moved, and how long it was away; the
	exit code is 1 if no record explains where it is.

*duet why-not* _ID_ _NODE_
	Explain why a resource is not running on a node and how to remove each blocker.

*duet watch* [--full] [--hide-inactive]
	Show the compact status, or with *--full* the long one, and the latest events on the whole terminal.
	The arrow keys, PgUp, PgDn, Home and End scroll;
	*q* quits. If duetd stops or hangs, the last status stays on the screen, marked STALE, until duetd answers again.
	Without a terminal, use *duet status -w*. *duet-webd*(8) shows the same in a browser.

*duet events* [-f | --incidents] [-n _N_] [--since=_T_] [--until=_T_] [--resource=_ID_] [--node=_NODE_] [--kind=_K_]
	Without options, show the newest incident step by step: its cause, the fencing if there was one, and when each
	service served again. An incident is a failover, a restart, a move or a loss of contact. If there has been none, show
	the most recent events. With *--incidents*, list the incidents with their outages, newest first.

	With other options, show the matching events; *-f* follows new events. Each line has the event number, time, duration,
	node, resource or fence device, a description and, in brackets, the number of the event that caused it. Each node
	keeps up to 1000 of the events that it has seen, also across a reboot. A failing resource cannot push a fencing out
	of them. Older events are in the journal.

*duet simulate* [--down=_NODE_] [--host-down=_NODE_] [--down-link=_N_|all] [--fence-host-down[=_DEVICE_]] [--fail=_ID_@_NODE_] [--standby=_NODE_] [-f _FILE_] [--at=_N_] [--cib=_FILE_]
	Predict what would happen if a node were lost, a link failed, no fence device responded, a resource failed, a node
	were put in standby, a file were applied, or the configuration were that of commit _N_. Shows each action and each
	placement with its reason. The options can be combined. Changes nothing. The exit code is 1 if a resource that is
	running now would no longer run, or would run on both nodes.

	With *--cib* the cluster is that of Pacemaker's CIB, with its status, and no duetd is needed. The exit code is then 1
	if the CIB has something that Duet does not support.

*duet crash-test* --list | _NODE_ --method=_METHOD_ [--resource=_ID_] [--probe=_URL_] [--repeat=_N_] [--sync] [--dry-run]
	Deliberately inject a fault on _NODE_, then report the recovery step by step, with a verdict. Run it on the other
	node, or on a machine that is paired with both nodes (*duet host auth*). It asks for confirmation first; without a
	terminal it needs *--yes*.

	If the fencing finds _NODE_ running, the verdict gives the time that the device needed to power it off, and the
	shortest *priority-fencing-delay* that is safe for the slowest power-off in either node's events.

	The test is refused unless *duet status* shows OK, *duet doctor* finds no errors, and the surviving node has
	verified that it can fence _NODE_ and is able to run all resources.

	The methods are: *sysrq* (a kernel panic; refused in a container), *poweroff* (a simulated power cut), *network*
	(all packets are dropped; needs nftables on _NODE_), *freeze* (corosync and duetd are paused), *corosync* and
	*duetd* (that daemon is killed), and *resource* (the processes of one resource are killed, or its address is
	removed). If the fault leaves the machine running, the machine reverts it automatically after one minute.

	With *--probe*, the URL (http, https or tcp) is polled 100 times a second and the longest outage is reported. Any
	status below 500 is an answer, and certificates are not verified. With *--repeat*, resources
	that failed over are moved back before each further round. *--sync* flushes the disks of _NODE_ before a panic or
	power-off. When run as root, the command saves its report as JSON in _/var/lib/duet/drills_, which keeps the last
	100; *--list* shows them. Exit codes: 0 PASS, 1 FAIL, 107 refused.

*duet verify* [_FILE_] [--full]
	Validate the cluster's configuration, or a file of commands, JSON or XML. A value that cannot be read is an error.
	A file needs no cluster, and must make everything that it names. The exit code is 65 if it cannot be read as a
	configuration, and 78 if that is not valid.

*duet doctor* [_AREA_...] [--node=_NODE_] [--fail-on=warning|error] [--fix]
	Check for common problems: node names and addresses, links and MTU, corosync, clocks, connectivity to and from the
	fence host, the fence key and host map, agents and units that a node lacks or cannot run, units that systemd starts
	on its own, wrapper and socket units, named stop timeouts below a unit's own, the servers' configurations, addresses in
	use by another machine, disk space, and other cluster managers. Each finding includes the command that fixes it.
	It also says what happens if a node's host dies, whether both nodes share a host, and whether
	the fencing delay is long enough for the recorded power-offs, or has been raised for them.
	Ports that firewalld does not open are found only on the node that runs the command. So is what keeps a QEMU
	guest from reporting a kernel crash to its host: no panic device, no driver for it, or kdump.
	With -v, checks that passed are shown too. The exit code is 1 for warnings and 2 for errors.

	*--fix* shows and applies the fixes that can be made on this node without stopping anything. It asks before each one
	unless *--yes* is given. It fixes a resource's service that systemd still starts at boot, and a *duet-admind* that is
	not running. For all other findings it only gives advice.

*duet report* [_FILE_] [--from=_T_] [--to=_T_] [--this-node] [--overwrite]
	Collect the data needed for remote troubleshooting in one tar.gz file: status, events, configuration, history, the
	findings of *duet doctor*, corosync.conf, versions, the private logs with the output of agents, and the journal of
	corosync, Duet and the services (the newest 5,000 lines of each) between *--from* and *--to*
	(default: the last day). Secrets and all configured values that are not known to be public are hidden, also earlier
	ones and parts of them; names and addresses are not. A node whose duetd does not answer leaves its private logs out.
	*duet cluster report* is an alias. Each node has a directory. If the other node cannot be reached, the report is made without it, with a warning.

# SEE ALSO

*duet*(8), *duet-webd*(8)
