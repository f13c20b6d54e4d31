duet-stonith(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the commands that manage fence devices and fence nodes.

# NAME

duet-stonith - manage fence devices and fence nodes

# DESCRIPTION

These are commands of *duet*(8). That page describes their options, the handling of secrets and the exit codes. For
examples, add *--help* to a command.

# FENCING

*duet stonith*
	Show fence devices and whether they have been verified to work.

*duet stonith status* [_ID_]
	Show device status ('show ID', 'show --full': configuration, as in pcs 0.9). With fence_xvm or fence_virt, also
	show which host runs each node, and whether it has stopped answering.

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
	*--no-proof* skips the test and the wait. With *--force*, a failed test is only a warning.

*duet stonith update* _ID_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--no-proof]
	Change a fence device, even while an unreachable node is waiting to be fenced. Unless *--no-proof* is given, changed
	parameters are first tested as for *stonith create*, on the nodes that are in the cluster. While fencing is on, a
	change that takes away a node's last device needs *--force*.

*duet stonith meta* _ID_ name=value...
	Set meta attributes of a fence device.

*duet stonith delete* _ID_... [--if-exists]
	Delete fence devices. While fencing is on, deleting or disabling a node's last device needs *--yes*.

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
	Confirm manually that a node is powered off when fencing cannot verify it. The command first queries the node's
	fence devices, for at most 15 seconds, and is refused if one reports that the node is on, unless
	*--skip-check=power-state* is given. On a node that has started alone, this command and *stonith fence* also
	unblock the quorum.

*duet stonith cancel* _NODE_
	Cancel the fencing of an unreachable node. Its state stays unknown, so its resources are not taken over. *stonith
	fence* resumes fencing. Refused for a node that is in the cluster.

*duet stonith history* [_NODE_]
	Show which node was fenced, when, by which node and why.

*duet stonith history cleanup* [_NODE_]
	Clear the fencing history. Both nodes store it; an absent node clears its copy when it rejoins.

*duet stonith key generate* [_FILE_] [--force] [--dry-run]
	Generate the key that *fence_xvm*(8) and the fence host share: 4096 random bytes, mode 0600, by default in
	_/etc/cluster/fence\_xvm.key_. An existing file is kept unless *--force* is given. Prints the fingerprint and where
	else the key must be installed. Needs no daemon.

*duet stonith key show-digest* [_FILE_]
	Show the fingerprint of the fence key, as *duet-virtd --check* does on the host. Identical keys have identical
	fingerprints.

*duet stonith key distribute* [_HOST_ [_HOST2_] [--fence-map=_MAP_]]
	Copy this node's fence key to the other node. With _HOST_, the machine that the nodes run on, print the command that
	fetches the key on that host (*duet-virtd setup* with a one-time code); the other node receives the key in the same
	step. If no key exists yet, one is generated. If each node has its own host, name both: each gets a command.

	The host limits the key to the virtual machines of _MAP_, which has the form of *pcmk_host_map*. Default: the maps
	of the fence devices.

*duet stonith key rotate* _HOST_ [_HOST2_] [--fence-map=_MAP_]
	Replace the fence key. Prints a command to run on _HOST_, as above. The host accepts both the old and the new key
	until both nodes have the new one, so fencing is available throughout. If the rotation is interrupted, *stonith key
	distribute* _HOST_ completes it with the key that this node has.

	With two hosts, name both. The nodes then change only when both accept the new key, and a third command removes the
	old key from the first host. A single host is refused unless a device test shows that it runs both nodes, or
	*--force* is given.

*duet stonith sbd device setup* device=_PATH_... [watchdog-timeout=_N_] [allocate-timeout=_N_] [loop-timeout=_N_] [msgwait-timeout=_N_]
	Initialise disks for *sbd*(8); times are in seconds. A disk that holds data or is in use is refused even with *--force*,
	as is a msgwait that is too short. The default msgwait exceeds twice the watchdog's timeout plus the loop and I/O
	timeouts; with less, Duet waits for the rest itself. See _/usr/share/doc/duet/reference/sbd.md_.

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

# SEE ALSO

*duet*(8), *duet-options*(7), *fence_xvm*(8), *duet-virtd*(8)
