duet(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the command line.

# NAME

duet - inspect and configure a two-node cluster

# SYNOPSIS

*duet* [_options_] _GROUP_ _VERB_ [_arguments_] [_options_]

*duet* _GROUP_ _VERB_ *--help*

# DESCRIPTION

*duet* talks to this node's duetd over a local socket. Root and members of the group _haclient_ may use it. It accepts
the command syntax of pcs 0.9 to 0.12: type *duet* in place of *pcs*.

Options may appear anywhere on the command line; *--* ends them. Each change is one commit. A commit is complete when
both nodes have stored it, or when one node has stored it and the other is known to be down. Repeating a command changes
nothing and prints _unchanged_. However, a node that has lost contact with its peer may refuse the repeated command like
any other change, because it cannot know what the peer has stored.

Data goes to standard output; progress, warnings and errors go to standard error. An error says what happened, why, and
what to do about it.

# COMMANDS

The help of each command has examples and lists the older pcs spellings that it accepts: *duet* _GROUP_ _VERB_ *--help*.
Help topics include *duet help tutorial*, *exit-codes*, *status-words* and *pcs-differences*.

## STATUS AND DIAGNOSIS

*duet status* [_ID_] [--full] [--hide-inactive] [--check] [-w]
	Show the cluster: health, nodes, resources, failures, fencing. *duet status xml* prints the same as Pacemaker's
	crm\_mon XML, for monitoring systems that read that format. With _ID_, show one resource, group, node or fence
	device: its state, the reason for that state, and its most recent events.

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
	members are, and a clone if one instance is; a clone is stopped if all instances are.

*duet cluster status*
	Show health, summary and nodes.

*duet why* [_ID_ [_NODE_] | _NODE_ | health | --last-move _ID_]
	Explain where a resource runs, why it does not run, or why a node or the cluster is in its current state, and what
	would change that. With *--last-move*, show which recorded change, failure or fencing moved the resource to its
	node; the exit code is 1 if none did.

*duet why-not* _ID_ _NODE_
	Explain why a resource is not running on a node and how to remove each blocker.

*duet watch* [--full] [--hide-inactive]
	Show the live status and the latest events on the whole terminal. The arrow keys, PgUp, PgDn, Home and End scroll;
	*q* quits. If duetd stops or hangs, the last status stays on the screen, marked STALE, until duetd answers again.
	Without a terminal, use *duet status -w*. *duet-webd*(8) shows the same in a browser.

*duet events* [-f] [-n _N_] [--since=_T_] [--until=_T_] [--resource=_ID_] [--node=_NODE_] [--kind=_K_]
	Without options, show the last failover step by step: when a node was lost, how it was fenced, which resources
	started, and how long the service took to recover. Times are measured from the moment when corosync stopped
	receiving from the lost node. If there has been no failover, show the most recent events.

	With options, show the matching events; *-f* follows new events. Each line has the event number, time, duration,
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
	shortest safe *priority-fencing-delay*.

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
	Validate the cluster's configuration or a configuration file.

*duet doctor* [_AREA_...] [--node=_NODE_] [--fail-on=warning|error] [--fix]
	Check for common problems: node names and addresses, links and MTU, corosync, clocks, connectivity to and from the
	fence host, the fence key and host map, agents and units that a node lacks or cannot run, units that systemd starts
	on its own, wrapper and socket units, stop timeouts below a unit's own, the haproxy configuration, addresses in use
	by another machine, disk space, and other cluster managers. Each finding includes the command that fixes it.
	It also says what happens if a node's host dies, whether both nodes share a host, and whether
	*priority-fencing-delay* is long enough for the recorded power-offs.
	Ports that firewalld does not open are found only on the node that runs the command. So is what keeps a QEMU
	guest from reporting a kernel crash to its host: no panic device, no driver for it, or kdump.
	With -v, checks that passed are shown too. The exit code is 1 for warnings and 2 for errors.

	*--fix* shows and applies the fixes that can be made on this node without stopping anything. It asks before each one
	unless *--yes* is given. It fixes a cluster-managed service that systemd starts at boot, and a *duet-admind* that is
	not running. For all other findings it only gives advice.

## RESOURCES AND GROUPS

*duet resource* [--hide-inactive]
	Show all resources.

*duet resource status* [_ID_] [node=_NODE_] [--hide-inactive]
	Show resource status ('show ID', 'show --full': configuration, as in pcs 0.9).

*duet resource create* _ID_ _AGENT_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--group _G_ [--before|--after _ID_]] [clone|promotable [_CLONE-ID_] [name=value]...] [--disabled]
	Create a resource. The cluster starts it as soon as it is allowed to run.

*duet resource update* _ID_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...]
	Change parameters, operations or meta attributes. An empty value unsets a setting.

*duet resource meta* _ID_ name=value...
	Set meta attributes of a resource, group or clone. An empty value removes the attribute.

*duet resource delete* _ID_... [--no-stop] [--if-exists]
	Stop resources or whole groups and delete them. If that fails, they are enabled again.

*duet resource enable* _ID_...
	Allow resources to run.

*duet resource disable* _ID_... [--safe]
	Stop resources and keep them stopped.

*duet resource safe-disable* _ID_...
	Disable resources only if no other resource would stop as a result.

*duet resource restart* _ID_ [_NODE_]
	Restart a resource or group, waiting for both the stop and the start. With _NODE_, only that instance of a clone.
	If the command or its node dies, the cluster starts the resource again.

*duet resource clone* _ID_ [_CLONE-ID_] [name=value]...
	Run a resource or group on both nodes. The clone is called _ID_-clone. *duet-options*(7) lists its options.

*duet resource promotable* _ID_ [_CLONE-ID_] [name=value]...
	The same, and promote the instance to which the agent gives the higher score.

*duet resource master* [_CLONE-ID_] _ID_ [name=value]...
	Same as *resource promotable*, in the syntax of pcs 0.9.

*duet resource unclone* _ID_
	Remove a clone that runs on at most one node. A promotable clone must be stopped first.

*duet resource move* _ID_ [_NODE_] [--strict] [--promoted]
	Move a resource or group to the other node without creating a constraint. What must share its node moves too.
	A move that would not last is refused.

*duet resource move-with-constraint* _ID_ [_NODE_] [lifetime=_T_] [--promoted]
	Move a resource with a constraint that lasts until it is cleared or expires.

*duet resource ban* _ID_ [_NODE_] [lifetime=_T_] [--promoted]
	Keep a resource off a node until the ban is cleared or expires. When the lifetime ends, the cluster removes the
	constraint in a separate commit, as soon as a commit is possible. The lifetime is measured from the commit, or from
	the last start of duetd on the coordinator.

*duet resource clear* _ID_ [_NODE_] [--expired] [--promoted]
	Remove the constraints created by ban and move-with-constraint. Expired constraints are removed automatically, so
	*--expired* finds nothing.

*duet resource relocate dry-run* [_ID_...]
	Show where resources would run if stickiness and manual moves were ignored, and the actions needed to move them
	there.

*duet resource relocate run* [_ID_...]
	Move resources to the nodes that *relocate dry-run* shows. Creates no constraint; stickiness keeps them on their new
	nodes.

*duet resource relocate clear*
	Cancel pending moves. The resources stay where they are.

*duet resource utilization* [_ID_ [name=value]...]
	Show or set the capacity that resources need, as integers. Does not affect placement.

*duet tag* [config] [_TAG_...]
	Show tags and their resources.

*duet tag create* _TAG_ _ID_...
	Name several resources, for *resource enable*, *disable*, *manage*, *unmanage* and *status*.

*duet tag update* _TAG_ [add _ID_... [--before=_ID_ | --after=_ID_]] [remove _ID_...]
	Change the resources of a tag.

*duet tag delete* _TAG_...
	Delete tags. Their resources stay.

*duet resource manage* _ID_... [--monitor]
	Let the cluster start and stop resources again.

*duet resource unmanage* _ID_... [--monitor]
	Stop managing resources: they are not started or stopped; failures are only shown.

*duet resource cleanup* [_ID_] [node=_NODE_] [--strict]
	Clear resource failures and probe the current state again.

*duet resource refresh* [_ID_] [node=_NODE_] [--strict]
	Clear the operation history and probe the current state again.

*duet resource failcount* [_ID_] [node=_NODE_] [--full]
	Show the fail counts of resources.

*duet resource failcount reset* [_ID_] [node=_NODE_]
	Same as cleanup: clear the failures and probe the resource again.

*duet resource config* [_ID_...]
	Show the configuration of resources.

*duet resource op add* _ID_ _ACTION_ name=value...
	Add an operation.

*duet resource op delete* _ID_ _ACTION_ [interval=_T_]
	Remove the operations of this action. With options, such as *interval* or *role*, only those that have these values.

*duet resource op defaults* [name=value...]
	Show or set the defaults for all operations.

*duet resource defaults* [name=value...]
	Show or set the defaults for all resources.

*duet resource debug-start* _ID_ [--full]
	Start a resource manually on this node and show the agent's output and result. Needs root. The exit code is the
	agent's. Refused while the cluster manages the resource (see *duet resource unmanage*), and unless the resource is
	known not to be running on any node. Afterwards the cluster probes the resource. *--full* also shows the agent's
	environment. Use it on one node at a time.

*duet resource debug-stop* _ID_ [--full]
	Stop a resource manually, like *debug-start*. Refused while the cluster manages the resource.

*duet resource debug-monitor* _ID_ [--full]
	Check manually whether a resource is running on this node, like *debug-start*. Changes nothing.

*duet resource relations* _ID_ [--full]
	Show a resource's group and the constraints that refer to it.

*duet resource group*
	Show groups and their members.

*duet resource group add* _G_ _ID_... [--before|--after _ID_]
	Add resources to a group in the given order, creating the group if needed.

*duet resource group delete* _G_ [_ID_...]
	Remove members (default: all) from a group. The resources are not deleted.

## AGENTS

An _AGENT_ is one of these:

*ocf:*_PROVIDER_*:*_TYPE_
	An OCF agent, such as *ocf:heartbeat:Filesystem* of the package resource-agents, or Duet's own *ocf:duet:IPaddr2*.

*systemd:*_UNIT_
	A systemd unit. Do not enable the unit: Duet starts it, and detects immediately when it fails.

*lsb:*_NAME_
	The script _/etc/init.d/NAME_, called with *start*, *stop* and *status*.

*service:*_NAME_
	That init script if it exists, otherwise the systemd unit.

*duet resource list* [_FILTER_] [--nodesc]
	List the resource agents installed on this node.

*duet resource standards*
	List the supported agent standards.

*duet resource providers*
	List the providers of OCF agents.

*duet resource agents* [_STANDARD_[:_PROVIDER_]]
	List the agent names, optionally of one standard or provider.

*duet resource describe* _AGENT_ [--full]
	Show the parameters of an agent: type, default, allowed values.

## FENCING

*duet stonith*
	Show fence devices and whether they have been verified to work.

*duet stonith status* [_ID_]
	Show device status ('show ID', 'show --full': configuration, as in pcs 0.9).

*duet stonith config* [_ID_...]
	Show the configuration of fence devices.

*duet stonith list* [_FILTER_] [--nodesc]
	List the fence agents installed on this node.

*duet stonith describe* _AGENT_ [--full]
	Show the parameters of a fence agent.

*duet stonith create* _ID_ _AGENT_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--disabled] [--no-proof]
	Test and create a fence device, then wait for its first result on both nodes. For the test, each node that is in the
	cluster runs the agent's _monitor_ action, _list_ if the agent supports it, and _status_ for every machine in
	pcmk_host_map or pcmk_host_list (if neither is set, for every node that the device lists).

	Nothing is changed if one of these actions gets no response, if the device does not know a machine, or if the map is
	demonstrably wrong: the machine mapped to a node that is in the cluster is off, or its UUID is that of another node.
	*--no-proof* skips the test and the wait.

*duet stonith update* _ID_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--no-proof]
	Change a fence device, even while an unreachable node is waiting to be fenced. Unless *--no-proof* is given, changed
	parameters are first tested as for *stonith create*, on the nodes that are in the cluster.

*duet stonith meta* _ID_ name=value...
	Set meta attributes of a fence device.

*duet stonith delete* _ID_... [--if-exists]
	Delete fence devices.

*duet stonith enable* _ID_...
	Enable fence devices.

*duet stonith disable* _ID_...
	Disable fence devices so that the cluster does not use them.

*duet stonith cleanup* [_ID_] [node=_NODE_]
	Clear the failures of fence devices.

*duet stonith refresh* [_ID_] [node=_NODE_]
	Clear the operation history of fence devices and check them again.

*duet stonith fence* _NODE_ [--off]
	Power a node off, verify that it is off, and power it on again.

*duet stonith test* [_NODE_]
	Test every fence device, or those that fence _NODE_, from both nodes. Checks that the fence host responds, has the
	same key and knows the machines in the map, and queries their power state. Shows the duration of each step. No
	machine is powered off or on.

*duet stonith confirm* _NODE_ [--yes]
	Confirm manually that a node is powered off when fencing cannot verify it. When run as root, the command first
	queries the node's fence devices and is refused if one reports that the node is on, unless
	*--skip-check=power-state* is given. On a node that has started alone, this command and *stonith fence* also
	unblock the quorum.

*duet stonith cancel* _NODE_
	Cancel the fencing of an unreachable node. Its state stays unknown, so its resources are not taken over. *stonith
	fence* resumes fencing. Refused for a node that is in the cluster.

*duet stonith history* [_NODE_]
	Show which node was fenced, when, by which node and why.

*duet stonith history cleanup* [_NODE_]
	Clear the fencing history.

*duet stonith key generate* [_FILE_] [--force] [--dry-run]
	Generate the key that *fence_xvm*(8) and the fence host share: 4096 random bytes, mode 0600, by default in
	_/etc/cluster/fence\_xvm.key_. An existing file is kept unless *--force* is given. Prints the fingerprint and where
	else the key must be installed. Needs no daemon.

*duet stonith key show-digest* [_FILE_]
	Show the fingerprint of the fence key, as *duet-virtd --check* does on the host. Identical keys have identical
	fingerprints.

*duet stonith key distribute* [_HOST_ [_HOST2_]]
	Copy this node's fence key to the other node. With _HOST_, the machine that the nodes run on, print the command that
	fetches the key on that host (*duet-virtd setup* with a one-time code); the other node receives the key in the same
	step. If no key exists yet, one is generated. If each node has its own host, name both: each gets a command.

*duet stonith key rotate* _HOST_ [_HOST2_]
	Replace the fence key. Prints a command to run on _HOST_, as above. The host accepts both the old and the new key
	until both nodes have the new one, so fencing is available throughout. If the rotation is interrupted, *stonith key
	distribute* _HOST_ completes it with the key that this node has.

	With two hosts, name both. The nodes then change only when both accept the new key, and a third command removes the
	old key from the first host.

*duet stonith sbd device setup* device=_PATH_... [watchdog-timeout=_N_] [allocate-timeout=_N_] [loop-timeout=_N_] [msgwait-timeout=_N_]
	Initialise disks for *sbd*(8); times are in seconds. A disk that holds data or is in use is refused even with *--force*,
	as is a msgwait that is too short. The default msgwait exceeds twice the watchdog's timeout plus the loop and I/O
	timeouts; less is a warning. See _/usr/share/doc/duet/sbd.md_.

*duet stonith sbd enable* device=_PATH_[@_NODE_]... [watchdog=_PATH_[@_NODE_]]... [_OPTION_=value]... [--no-watchdog-validation]
	Set sbd up on both nodes with one to three shared disks. It starts with the next start of the cluster. The options are
	SBD\_DELAY\_START, SBD\_STARTMODE, SBD\_TIMEOUT\_ACTION and SBD\_WATCHDOG\_TIMEOUT, which must be that of the disks.
	A start delay that leaves less than 5 s of the TimeoutStartSec of _sbd.service_ is refused.

*duet stonith sbd disable*
	Do not start sbd with the cluster any more. Refused without *--force* while a fence device needs it.

*duet stonith sbd status* [--full]
	Show whether sbd runs on each node, with its watchdog and disks. *--full* adds their slots and headers.

*duet stonith sbd config*
	Show the settings of sbd on the nodes.

*duet stonith sbd device message* _PATH_ _NODE_ test|reset|off|crashdump|exit|clear
	Write a message into the node's slot on one disk. This is no fencing: use *stonith fence* for that.

*duet stonith sbd watchdog list*
	List the watchdogs of this node, without opening them.

*duet stonith sbd watchdog test* [_PATH_]
	Reset this node through its watchdog, after a confirmation. The command returns only if that fails. It is refused while
	the cluster runs on this node.

*duet stonith level*
	Show fencing levels.

*duet stonith level add* _LEVEL_ _NODE_ _ID_...
	Add a fencing level that uses these devices. Levels are tried in ascending order.

*duet stonith level delete* _LEVEL_ [_NODE_] [_ID_...]
	Remove fencing levels.

*duet stonith level clear* [_NODE_ | _ID_...]
	Remove all fencing levels, or those of the given node or devices.

*duet stonith level verify*
	Check that the devices in each level can fence that level's node.

## CONSTRAINTS

*duet constraint* [--full] [--all]
	Show all constraints; --full adds their ids.

*duet constraint ref* _ID_...
	Show the constraints that refer to a resource.

*duet constraint delete* _ID_...
	Delete constraints by id.

*duet constraint location config* [resources|nodes [_NAME_...]] [--full]
	Show location constraints.

*duet constraint location* _RESOURCE_ prefers|avoids _NODE_[=_SCORE_]...
	Make a resource prefer or avoid nodes. The default score is INFINITY (mandatory).

*duet constraint location* _RESOURCE_ rule [id=_ID_] [role=_ROLE_] [score=_SCORE_|score-attribute=_NAME_] _EXPRESSION_
	Give the score to each node whose attributes satisfy the expression, such as *pingd lt 1 or not\_defined pingd*.

*duet constraint location add* _ID_ _RESOURCE_ _NODE_ _SCORE_ [role=_ROLE_] [resource-discovery=_MODE_]
	Add a location constraint with the given id.

*duet constraint location delete* _ID_...
	Delete location constraints.

*duet constraint order config* [--full]
	Show order constraints.

*duet constraint order* [_ACTION_] _A_ then [_ACTION_] _B_ [kind=Mandatory|Optional|Serialize] [symmetrical=_B_] [id=_ID_]
	Start B after A, and stop B before A. _Mandatory_ (the default): B does not run without A. _Optional_: the order
	applies only when both are being started or stopped at the same time; neither waits for the other if that one is
	held up by an unmanaged or blocked resource. _Serialize_: the two actions run in either order, but never at the same
	time.

*duet constraint order set* _A_ _B_... [sequential=_B_] [action=_ACTION_] [set _C_...]... [setoptions name=value...]
	Order each resource after the one before it, and each set after the one before it.

*duet constraint order delete* _ID_|_RESOURCE_...
	Delete order constraints by id, or all that refer to a resource.

*duet constraint colocation* [--full]
	Show colocation constraints.

*duet constraint colocation add* [_ROLE_] _A_ with [_ROLE_] _B_ [_SCORE_] [id=_ID_]
	Run A on the same node as B. A negative score keeps them apart.

*duet constraint colocation set* _A_ _B_... [sequential=_B_] [role=_ROLE_] [set _C_...]... [setoptions name=value...]
	Colocate each resource with the one before it, and each set with the next.

*duet constraint colocation delete* _A_ _B_ | _ID_
	Delete the colocation of two resources.

## NODES, PROPERTIES, CONFIGURATION

*duet node standby* [--all | _NODE_...]
	Move all resources off a node (default: this node) and keep them off.

*duet node unstandby* [--all | _NODE_...]
	Allow a node to run resources again. With stickiness set, they do not move back.

*duet node maintenance* [--all | _NODE_...]
	Put a node in maintenance: its resources are not started, stopped or monitored.

*duet node unmaintenance* [--all | _NODE_...]
	Take a node out of maintenance.

*duet node attribute* [_NODE_] [--name _N_] | _NODE_ name=value...
	Show or set node attributes. An empty value removes the attribute.

*duet node utilization* [_NODE_] [--name _N_] | _NODE_ name=value...
	Show or set the capacity of nodes, as integers. Does not affect placement.

*duet property* [--all] [--defaults]
	Show cluster properties.

*duet property config* [_NAME_...] [--all] [--defaults]
	Show cluster properties.

*duet property set* name=value...
	Set cluster properties. An empty value restores the default.

*duet property unset* _NAME_...
	Reset properties to their defaults.

*duet property describe* [_NAME_...]
	Describe the cluster properties.

*duet property defaults* [_NAME_...]
	Show the default values of the cluster properties.

*duet config*
	Show the whole configuration.

*duet export* [json|cmd]
	Print the whole configuration: as a file for *duet apply*, or as commands. Secrets are printed as <hidden>.

*duet apply* -f _FILE_|- [--prune]
	Apply a configuration file in one commit. First shows what will be added (+), changed (~) and deleted (-). Applying
	the same file again changes nothing. Each object in the file replaces the object with the same id. Objects that are
	not in the file are kept unless *--prune* is given, which needs *--yes*. Secrets that appear as <hidden> in the file
	keep their values. A running resource is stopped before it is deleted.

	The file needs _"schema": "duet.config/1"_ or _"duet.config/2"_; empty sections, the cluster's name and its nodes may
	be omitted. A value may be a bare number or boolean. No default operations are added. A key that is given twice or
	looks misspelt is an error, and any other unknown key is ignored with a warning.

	New and changed resources and fence devices are checked, and the devices tested, as by *create* and *update*;
	*--skip-check*, *--no-proof* and *--force* apply. The same holds for *config restore* and *rollback*.

*duet config backup* [_FILE_]
	Save the configuration, without its secrets. _FILE_ is replaced atomically. A node that is not in the cluster saves the
	configuration that it stored last, with a warning. If it has none, the command fails with 69 and _FILE_ is kept.

*duet config restore* _FILE_
	Restore a saved configuration. Same as *duet apply --prune*. _/usr/share/doc/duet/backup.md_ explains how to
	rebuild both nodes.

*duet confirm*
	Confirm changes made with *--confirm-within* so that they are not rolled back. See *OPTIONS*.

*duet rollback* _N_
	Restore the configuration of commit _N_ as a new commit.

*duet config adopt* [--yes]
	Resolve a fork, in which each node has commits that the other lacks: discard this node's configuration and adopt the
	other node's. If the other node is permanently off, *duet stonith confirm* resolves the fork instead.

*duet history* [-n _N_]
	List the configuration commits with time, author and command.

*duet show* _N_
	Show one commit and what it changed.

*duet diff* [_N_ [_M_]] | -f _FILE_
	Show, as commands, how two commits differ or what *duet apply --prune* would change for a file. The exit code is 0
	if there is no difference, otherwise 1. If an identical line appears with both - and +, it differs in a secret.

## ALERTS

Alerts report failovers, failures and changes of health. *duet-alertd*(8) delivers them, and describes their options.

*duet alert* [config | show]
	Show the alerts and their recipients.

*duet alert create* path=_AGENT_ [id=_ID_] [description=_TEXT_] [options _NAME_=_VALUE_...] [meta _NAME_=_VALUE_...]
	Have an alert agent, such as one of Pacemaker's, called for each event. An agent that the user duet-alert cannot run
	on both nodes is refused, unless *--skip-check=agent* is given.

*duet alert create* type=webhook url=_URL_ [format=_NAME_] [secret=@_FILE_] [token=@_FILE_] [ca-file=_PATH_] [id=_ID_] [meta _NAME_=_VALUE_...]
	Have each event posted to _URL_ as JSON.

*duet alert update* _ID_ [path=_AGENT_] [description=_TEXT_] [options _NAME_=_VALUE_...] [meta _NAME_=_VALUE_...]
	Change an alert. An empty value removes an option.

*duet alert delete* _ID_... [--if-exists]
	Delete alerts, with their recipients and queued notifications.

*duet alert recipient add* _ALERT_ value=_VALUE_ [id=_ID_] [description=_TEXT_] [options _NAME_=_VALUE_...] [meta _NAME_=_VALUE_...]
	Add a recipient, whose options override those of the alert. An agent is called once for each recipient. For a
	webhook, _VALUE_ is another URL. The same value twice needs *--force*.

*duet alert recipient update* _ID_ [value=_VALUE_] [description=_TEXT_] [options _NAME_=_VALUE_...] [meta _NAME_=_VALUE_...]
	Change a recipient.

*duet alert recipient delete* _ID_... [--if-exists]
	Delete recipients.

*duet alert test* [_ALERT_ | _RECIPIENT_]
	Send a test notification from this node, and show the result for each recipient. The exit code is 1 if a delivery
	fails. A success clears that recipient's warning in the status and retries its queue immediately.

## CLUSTER SETUP AND COROSYNC

duet-admind runs these commands on all nodes that they affect. Files are changed on both nodes or on neither.

*duet init* _NAME_ _PEER_ [--token=_CODE_] [--fence-map=_MAP_ [--fence-host=_ADDRESS_]] [--vip=_ADDRESS_/_LENGTH_ [--nic=_INTERFACE_]] [--service=_UNIT_ [--check-url=_URL_]] [--group=_G_] [--no-start]
	Create a cluster from this node and a peer, optionally with a service. This command only runs other commands, and
	prints each one. It pairs the nodes and sets up and starts the cluster. With *--fence-map* it installs the fence key
	on both nodes and creates the fence device. It puts the address and the unit in one group. If a step fails, the
	completed steps are kept, and repeating the command resumes at the failed step.

*duet token*
	Print a one-time code, valid for 10 minutes, that another node uses to pair with this node.

*duet cluster auth* [_NODE_[:_PORT_] [addr=_ADDRESS_[:_PORT_]]]... [--token=_CODE_ | -u _USER_ -p -]
	Pair this node with other nodes, in both directions. The code that *duet token* prints on the other node is
	sufficient. With a user name (such as _hacluster_) and password, which are prompted for unless given, you must first
	confirm the fingerprint of an unknown node, as with ssh: the password is never sent to an unverified key. A
	script gives the fingerprint with *--fingerprint*, or as a line of _/etc/duet/trusted-keys_.

*duet host deauth* [_NODE_]...
	Remove the keys of paired nodes (default: all) and refuse their connections.

*duet pcsd status* [_NODE_]... [--full], also *duet cluster pcsd-status*
	Show whether duet-admind responds on each node; *--full* adds its fingerprint and version.

*duet pcsd certkey*, *duet pcsd sync-certificates*, *duet client local-auth*, *duet cluster cib-upgrade*
	Accepted for pcs compatibility; not needed.

*duet cluster setup* _NAME_ _NODE_ [addr=_ADDRESS_]... _NODE_ [addr=_ADDRESS_]... [_OPTIONS_] [--enable] [--start [--wait]] [--overwrite]
	Create a cluster from two paired nodes. Each *addr* defines one link, at most 8; the default is the address that the
	node name resolves to. _OPTIONS_ are keywords followed by name=value pairs: *transport* knet, *link*, *compression*,
	*crypto*, *totem*, *quorum*. *totem token=fast* detects a node failure after 1.3 s, *token=default* after 3.3 s:
	unless they are given, *consensus*, *hold* and the links' ping options are set to suit a pair. Both nodes are checked
	before anything is changed.

*duet cluster start* [--all | _NODE_...] [--wait[=_N_]]
	Start corosync and duetd (default: on this node). With *--wait*, wait until the nodes have joined the cluster.

*duet cluster stop* [--all | _NODE_...] [--yes]
	Move the node's resources to the other node or stop them, then stop duetd and corosync. Shows the effects first.

*duet cluster kill*
	Kill corosync and duetd on this node. Its resources keep running, and the other node will fence this node.

*duet cluster enable* [--all | _NODE_...]
	Start the cluster when the node boots.

*duet cluster disable* [--all | _NODE_...]
	Do not start the cluster when the node boots.

*duet cluster destroy* [--all] [--yes]
	Stop the cluster on this node and remove its configuration. A backup is kept.

*duet cluster take-over* [--yes]
	Replace the running Pacemaker on both nodes, without restarting a resource. The nodes must be paired. If a step
	fails, Pacemaker gets the resources back. *--dry-run* only makes the checks.

*duet cluster hand-back* [--yes]
	Give the resources back to the Pacemaker that they were taken over from. It continues with the configuration that
	it had then.

*duet cluster node remove* _NODE_ [--yes]
	Retire a node permanently. Its entry stays in the configuration for the replacement machine.

*duet cluster node replace* _NODE_ [addr=_ADDRESS_] [--token=_CODE_] [--enable] [--wait=_N_]
	Put a freshly installed machine in the place of a node that is fenced, confirmed off or has left cleanly. The
	one-node ring of its corosync package is stopped, and the units of the managed resources are disabled and stopped.
	It gets corosync.conf, the keys of corosync and of fencing, and the secrets. It starts the cluster at boot if this
	node does, or with *--enable*. The command starts the node and waits for it to join, by default for 2 minutes. A
	machine that runs any other ring is refused.

*duet cluster node add* _NODE_ [--token=_CODE_] [--enable] [--start]
	Like *cluster node replace*, but start the node only with *--start*, and wait only with *--wait*.

*duet cluster node clear* _NODE_
	Clear the record of a removed machine that no longer responds.

*duet cluster config*
	Show the cluster name, nodes, links and options from corosync.conf.

*duet cluster config update* [transport|compression|crypto|totem name=value...]...
	Change corosync options on both nodes. An empty value removes the option.

*duet cluster config uuid generate*
	Generate a new cluster UUID.

*duet cluster rename* _NAME_
	Rename the cluster.

*duet cluster node rename* _NODE_ _NAME_ [*--no-proof*]
	Rename a node of the running pair, and test its fence devices again. Its plugs and sbd slots stay.
	*cluster node rename-cib* is the same command.

*duet cluster node rename-corosync* _NODE_ _NAME_
	Rename a node only in corosync.conf, also while the cluster is stopped. *cluster node rename* does the rest.

*duet cluster link add* _NODE_=_ADDRESS_ _NODE_=_ADDRESS_ [options name=value...]
	Add a corosync link (at most 8) without interrupting the cluster.

*duet cluster link delete* _NUMBER_...
	Remove corosync links. At least one must remain.

*duet cluster link update* _NUMBER_ [_NODE_=_ADDRESS_]... [options name=value...]
	Move a corosync link to new addresses, or change its options. A running pair needs the old and the new
	addresses during a move.

*duet cluster corosync* [_NODE_]
	Print corosync.conf.

*duet cluster cib* [_FILE_] [scope=_PART_]
	Print the configuration as Pacemaker CIB XML, or write it to a file, which *-f* can change. _PART_ is one of
	configuration (or *--config*), crm_config, nodes, resources, constraints, fencing-topology, rsc_defaults,
	op_defaults, alerts.

*duet cluster cib-query* [_PART_|_XPATH_]
	Query the CIB with its status section and what agents have written, as *cibadmin --query* does. _PART_ may also be
	status. Several matches are wrapped in <xpath-query>; without a match the exit code is 105. An XPath that needs
	more than 1 s of processor time is refused with 64.

*duet cluster cib-push* _FILE_ [scope=_PART_ | diff-against=_ORIGINAL_] [--config]
	Replace the configuration, or one part of it, by that of a CIB, in one commit. With *diff-against* only the
	difference between the two files is applied. A file that is not a copy of the present configuration deletes nothing
	without *--yes*.

*duet import* _CIB-FILE_|- [_NEW-FILE_]
	List what of Pacemaker's CIB carries over, what has no effect, and what cannot be carried over; the exit code is 1 if
	there is anything of the last kind. _NEW-FILE_ gets the configuration as JSON. No cluster is needed or changed.
	_/usr/share/doc/duet/from-pacemaker.md_ has the details, and describes the names *pcs*, *crm_mon*, *crm_verify* and
	*stonith_admin* of the package duet-pcs.

*duet cluster sync*
	Copy corosync.conf, its key and the secrets from this node to the other node, and the fence key if that node has none.

*duet cluster reload corosync*
	Reload the corosync configuration on both nodes.

*duet cluster authkey corosync*
	Replace the corosync authentication key on both nodes.

*duet cluster uidgid*
	Show the users and groups that may connect to corosync on this node.

*duet cluster uidgid add* [uid=_USER_] [gid=_GROUP_]
	Allow a user or group to connect to corosync on this node. Takes effect when corosync starts, or after *duet cluster
	reload corosync*.

*duet cluster uidgid delete* [uid=_USER_] [gid=_GROUP_]
	Revoke the access of a user or group to corosync on this node.

*duet quorum*
	Show the quorum options.

*duet quorum update* wait\_for\_all=0|1
	Set whether a node that starts alone waits for the other node.

*duet quorum unblock* [--yes]
	Stop waiting for the other node, until the next start. This does not declare that node down: it must be fenced, or
	confirmed to be off, before any resource starts. With the property *lone-start*, a node does this by itself.

*duet quorum device*
	Explain why Duet does not set up quorum devices: it resolves a split by fencing, not by a third vote. A device that
	corosync.conf already has keeps working.

## HELP

*duet help* [_TOPIC_ | _COMMAND_...]
	Show help for a command or for one of the topics tutorial, exit-codes, status-words, scores, fencing, two-node,
	formats, alerts and pcs-differences. *--json* lists every command with its aliases and output formats.

*duet version*
	Show the version.

*duet report* [_FILE_] [--from=_T_] [--to=_T_] [--overwrite]
	Collect the data needed for remote troubleshooting in one tar.gz file: status, events, configuration, history, the
	findings of *duet doctor*, corosync.conf, versions, and the journal of corosync and Duet between *--from* and *--to*
	(default: the last day). Passwords and keys are hidden; names and addresses are not. *duet cluster report* is an
	alias. The report contains only this node's journal, so run the command on both nodes.

*duet completion* bash|zsh
	Print the shell completion script. The package already installs it.

# OPTIONS

*--wait*[=_N_]
	Wait until the change has taken effect, at most _N_ (30, 30s, 2min; default 60 minutes), and show each step. If the
	requested state cannot be reached, exit immediately and print the reason.

*--dry-run*
	Show what would happen, including restarts, without changing anything. A change that would be refused fails with the
	same error; one that only needs *--yes* is shown with a warning. With *--brief*, list only the ids of the affected
	resources.

*--confirm-within*=_T_
	Make the change provisional: after _T_ (5min, 30s) it is rolled back on both nodes unless you run *duet confirm*.
	Changes made in the meantime are rolled back with it. Use it for changes that could cut off your access to the
	cluster.

*--safe* [*--no-strict*]
	Refuse the change if it would stop or move resources that were not named. With *--no-strict*, moving them is
	allowed. A standby, move, ban or stop is also refused if it would leave a service without a ready node.

*--output-format*=*text*|*json*|*cmd*|*xml*|*classic*
	Output format. _json_ is available for every command that shows something and for the result of every change; the
	schemas are in /usr/share/duet/schema. _cmd_ prints commands that recreate what is shown, for everything that
	commands can create. For the status, _classic_ is the layout of CentOS 7 and _xml_ is that of Pacemaker's crm\_mon.
	A command that does not support the format exits with code 64.

*-y*, *--yes*
	Confirm a dangerous action without a prompt. Required when standard input is not a terminal.

*--force*
	Skip the validation of parameters, as in pcs. Implies *--yes*.

*--skip-check*=_ID_
	Skip one check. An error that can be overridden names its check: _parameters_, _address_ (the address matches an
	interface on each node and no other machine uses it), _service_ (haproxy's own configuration test), _power-state_,
	_agent_ (both nodes would run the agent),
	_unique_ (no other resource has the same address, unit or unique parameter) or
	_values_ (every meta attribute and operation option has a value that can be read).

*--color*=*auto*|*always*|*never*
	Whether to colour state words. _auto_: on a terminal, unless *NO_COLOR* is set or *TERM* is _dumb_.

*-q*, *--quiet*; *-v*, *--verbose*
	Print only errors; print more detail, including message ids.

*-f*, *--file*=_FILE_
	Use a configuration file instead of the cluster's configuration, with any command that reads or changes the
	configuration. The file has the format that *duet config --output-format=json* prints; secrets are hidden in that
	output and must be filled in. It may also be a CIB (*duet cluster cib*). Needs no daemon.

*--corosync\_conf*=_FILE_
	Read and change this file instead of the cluster's corosync.conf. Applies to *cluster config*, *link*, *rename* and
	*quorum*.

*--debug*
	Show the requests sent to duetd and how long they take.

*--request-timeout*=_N_
	Seconds to wait for the daemon's response (default 60).

*-h*, *--help*; *--version*
	Show help for the command or group; show the version.

## Command-specific options

*--strict*
	Act only on this resource, not on its whole group. For *resource move*: same as *--safe*.

*--if-exists*
	Do not fail if the object does not exist.

*--full*
	Show all details.

*-L*, *--live-check*, *-V*, *--show-errors*
	Accepted by *verify* for compatibility with crm_verify. The running cluster is checked and errors are shown even
	without them.

*--hide-inactive*
	Hide resources that are not running.

*--include*=_LIST_, *--exclude*=_LIST_
	Add sections to the text or XML of *status*, or leave them out, in the order given: summary, nodes, resources,
	attributes, failcounts, failures, fencing, bans, all or none. *--node* restricts nodes, resources and failures.

*--group-by-node*
	List the active resources under their nodes in the text of *status*.

*--all*
	Include all nodes or entries.

*--defaults*
	Show only the default values.

*--nodesc*
	Show names without descriptions.

*--check*
	Print one line and exit with 0, 1, 2 or 3, for monitoring systems.

*--group*=_G_
	Add the resource to this group.

*--before*=_ID_
	Insert the resource before this group member.

*--after*=_ID_
	Insert the resource after this group member.

*--disabled*
	Create the resource disabled, so that it does not start.

*--agent-validation*
	Also have the agent validate the parameters.

*--promoted*, *--master*
	Move or ban only the promoted role. For *resource create*: same as the word *promotable*.

*--clone*
	For *resource create*: same as the word *clone*.

*--no-default-ops*
	Add only the monitor operations from the agent's metadata.

*--no-proof*
	Do not test the fence device first.

*--no-watchdog-validation*
	For *stonith sbd enable*: accept a watchdog that is not there yet.

*--no-stop*
	Delete the resource without stopping it first.

*--monitor*
	Also enable (*manage*) or disable (*unmanage*) the monitor operations.

*--token*=_CODE_
	The code that *duet token* printed on the other node. To hide it from other users of this machine, give _-_ to read
	it from standard input or _@FILE_ to read it from a file. For *cluster setup*, as in pcs 0.9: the corosync token
	timeout in milliseconds.

*-u*, *--username*=_USER_; *-p*, *--password*=_-_|_@FILE_
	An administrator account on the other node, such as _hacluster_. The password is read from standard input or a file.
	Any other value is the password itself, which other users can see.

*--fingerprint*=_SHA256_
	The expected fingerprint of the other node's key. May be given more than once.

*--accept-new*
	Accept an unknown key without verification and print its fingerprint.

*--enable*, *--start*
	Also start the cluster at boot; also start it now.

*--no-start*
	Set the cluster up without starting it.

*--follow*
	For *events*: keep printing new events. Same as *events -f*.

*--since*=_T_, *--until*=_T_; *--from*=_T_, *--to*=_T_
	_T_ is a time today (15:04, 15:04:46), a date (2026-11-22), a date and time, an age (10min), or a timestamp as *duet
	events* prints it.

*--kind*=_K_
	For *events*: node, quorum, fencing, resource or configuration.

*--overwrite*
	If a node already belongs to a cluster, destroy that cluster first. For *report*: replace an existing file.

*--transport*=_TYPE_, *--wait\_for\_all*=_0|1_, *--encryption*=_0|1_, *--local*, *--no-keys-sync*, *--no-cluster-uuid*
	Accepted for pcs compatibility. Encryption is always on.

*--fence-map*=_MAP_
	Virtual machine of each node: _NODE:VM;NODE:VM_.

*--fence-host*=_ADDRESS_
	Fence with *fence_virt* through the TCP listener at this IP address, instead of with *fence_xvm* by multicast.

*--vip*=_ADDRESS_/_LENGTH_, *--nic*=_INTERFACE_, *--service*=_UNIT_
	The virtual IP address that moves with the service, its network interface, and the systemd unit that the cluster
	runs.

*--check-url*=_URL_
	Restart the service when this URL stops answering; see SERVICE CHECKS in *duet-options*(7).

*--off*
	Leave the fenced node powered off.

*--node*=_NODE_
	Only this node.

*--name*=_N_
	Only this attribute. For *cluster setup*, as in pcs 0.9: the cluster name.

*--resource*=_ID_
	Only this resource.

*--lifetime*=_T_
	How long the constraint lasts.

*--expired*
	Only expired constraints.

*--last-move*
	Explain the resource's last move.

*-n*, *--count*=_N_
	Number of entries to show.

*--fail-on*=_warning|error_
	The lowest severity that causes a non-zero exit code.

*--prune*
	Delete objects that are not in the file.

*--down*=_NODE_, *--standby*=_NODE_, *--fail*=_ID_@_NODE_
	For *duet simulate*: simulate the loss of this node, this node in standby, or a failure of this resource on this
	node.

*--host-down*=_NODE_
	For *duet simulate*: the host that runs _NODE_, or the physical machine itself, loses power. Fence devices on that
	host and its management controller do not respond. The devices are asked whether the other node runs there too.

*--down-link*=_N|all_, *--fence-host-down*[=_DEVICE_]
	For *duet simulate*: simulate the failure of this corosync link or of all links; simulate that all fence devices, or
	only _DEVICE_, do not respond.

*--at*=_N_
	Use the configuration of this commit.

*-w*, *--watch*
	Redisplay the status on every change.

# SECRETS

Give passwords, keys, tokens and SNMP communities as *passwd=@*_FILE_, or as *passwd=-* to read a line from standard
input. Other users can see a command line, so a secret there is refused; only *-p*, and any command that is called as
*pcs*, take it with a warning. Secrets are never displayed.

Each node stores them in _/etc/cluster/duet-secrets_; the configuration contains only a reference. If a node was
unreachable when a secret was set, it gets the secret as soon as it can be reached again.

# EXIT STATUS

[[ *0*
:< done, unchanged, or "yes" to a query
|  *1*
:< failed or refused; "no" to a query; differences found
|  *64*
:< invalid arguments, or not available in this version
|  *65*
:< invalid input file
|  *69*
:< duetd is not running on this node
|  *70*
:< internal error
|  *75*
:< busy, try again
|  *77*
:< permission denied
|  *78*
:< invalid configuration (verify)
|  *102*
:< connection lost before a response
|  *105*
:< no such object
|  *106*
:< no quorum, or the other node is unreachable and not known to be down
|  *107*
:< dangerous: needs --yes, or refused by --safe
|  *108*
:< exists with different settings
|  *109*
:< ambiguous name
|  *112*
:< result unknown: check duet history
|  *124*
:< --wait timed out

*status --check* exits with 0 (OK), 1 (WARNING), 2 (CRITICAL) or 3 (UNKNOWN). *why* exits with 1 if there is nothing to
explain.

# EXAMPLES

Create a cluster of two machines with pcs syntax (*duet init* does the same in one command):

```
duet cluster auth server1 server4
duet cluster setup TestCluster server1 server4
duet cluster start --all --wait
duet cluster enable --all
```

A floating address and haproxy that survive the loss of a node:

```
duet stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s
duet resource create VIP ocf:heartbeat:IPaddr2 ip=192.168.122.100 cidr_netmask=24 op monitor interval=30s
duet resource create haproxy systemd:haproxy op monitor interval=60s
duet resource group add hagroup VIP haproxy
duet status
```

Maintenance of a node:

```
duet node standby server1 --wait
duet node unstandby server1
```

# FILES

_/run/duet/duetd.sock_
	Socket of duetd; exists only while duetd is running.

_/run/duet/admind.sock_
	Socket of duet-admind, used by the cluster setup commands.

_/etc/cluster/fence\_xvm.key_
	Key of fence_xvm, the same on both nodes and the fence host.

_/etc/duet/trusted-keys_
	Fingerprints that *duet host auth* accepts without a question, one on each line.

_/usr/share/duet/schema/_
	Schemas of the JSON output.

# SEE ALSO

*duet-options*(7), *duetd*(8), *duet-admind*(8), *duet-alertd*(8), *duet-execd*(8), *duet-webd*(8), *IPaddr2*(7),
*corosync*(8)
