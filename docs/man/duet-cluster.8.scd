duet-cluster(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the commands that set up a cluster and manage its nodes.

# NAME

duet-cluster - set up a cluster and manage its nodes

# DESCRIPTION

These are commands of *duet*(8). That page describes their options, the handling of secrets and the exit codes. For
examples, add *--help* to a command.

# NODES

*duet cluster status*
	Show health, summary and nodes.

*duet node standby* [--all | _NODE_...]
	Move all resources off a node (default: this node) and keep them off. If the other node cannot take a service, the
	command is refused without *--all* or *--force*.

*duet node unstandby* [--all | _NODE_...]
	Allow a node to run resources again. With stickiness set, they do not move back.

*duet node maintenance* [--all | _NODE_...]
	Put a node in maintenance: its resources are not started, stopped or monitored.

*duet node unmaintenance* [--all | _NODE_...]
	Take a node out of maintenance.

*duet node reboot* _NODE_ | --all [--expires-after=_TIME_] [--force] | --status | --cancel
	Move the services, reboot the node and wait for Health OK; with *--all*, both nodes in turn. It needs Health OK, and
	respects the blocking locks of logind. The node rejoins once, even if the cluster does not start at boot there.
	*--force* accepts that a service with no other node stops meanwhile. The job goes on without this command, and ends
	at the first problem. See /usr/share/doc/duet/guides/maintenance.md.

*duet node attribute* [_NODE_] [--name _N_] | _NODE_ name=value...
	Show or set node attributes. An empty value removes the attribute.

*duet node utilization* [_NODE_] [--name _N_] | _NODE_ name=value...
	Show or set the capacity of nodes, as integers. Does not affect placement.

# CLUSTER SETUP AND COROSYNC

duet-admind runs these commands on all nodes that they affect. Files are changed on both nodes or on neither.

*duet init* _NAME_ _PEER_ [--token=_CODE_] [--fence-map=_MAP_ [--fence-host=_ADDRESS_]] [--vip=_ADDRESS_/_LENGTH_ [--nic=_INTERFACE_]] [--service=_UNIT_ [--check-url=_URL_] [--on-both]] [--stateless] [--group=_G_] [--no-start] [--no-proof]
	Create a cluster from this node and a peer, optionally with a service. It pairs the nodes, sets up and starts the
	cluster, and prints the equivalent commands. With *--fence-map* it installs the fence key on both nodes and creates
	the fence device. It puts the address and the unit in one group; with *--on-both*, the unit runs on both nodes
	instead. If a step fails, the completed steps are kept, and repeating the command resumes at the failed step.

	The map is checked before the first step: it must give each node a machine of its own. If this node has the fence
	key already, the host is asked for these machines too. *--no-proof* skips the tests of the device. With *-v*, the
	progress of each node is shown.

	*--stateless* sets *requires=nothing* on the group of *--vip*. The service then needs no fence device, starts on
	a node that boots alone, and moves without fencing. Both nodes may run it during a network split.

	With *--check-url*, *--wait* also waits until the check has passed on each node that runs the service.

	The files of haproxy, nginx or Apache that are equal on both nodes join the service's *ready-files*. Without
	*--service* and *--vip*, that is done for all resources.

	In a running cluster it adds what is missing: a second service, an address or a check. It first prints what will
	change, and then changes the resources in one commit. With *--on-both* it takes an existing unit out of its group
	and clones it; this is refused if the group holds anything else but addresses.

*duet token*
	Print a one-time code, valid for 10 minutes, that another node uses to pair with this node. If root has made
	the code, its use acts as *duet consent give* here, unless root has given or withdrawn a consent before. So does
	*duet init* or *duet cluster auth* with that code, as root on the other node. A password gives no consent.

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
	A node that has joined alone waits up to 3 seconds more for its peer.
	A machine that is not in a cluster refuses this command; begin with *duet init*.
	Without *--wait*, a change of the configuration or of a resource that follows waits up to 15 seconds for the nodes.

*duet cluster stop* [--all | _NODE_...] [--force]
	Move the node's resources to the other node or stop them, then stop duetd and corosync. Shows the effects first.
	If the other node cannot take a service, the command is refused without *--all* or *--force*. So are
	*cluster destroy* and *cluster node remove*.

*duet cluster kill*
	Kill corosync and duetd on this node. Its resources keep running, and the other node will fence this node.

*duet cluster enable* [--all | _NODE_...]
	Start the cluster when the node boots. On a machine that is not in a cluster, this is refused unless the program is
	called as *pcs*; it then applies to the cluster that is set up next.

*duet cluster disable* [--all | _NODE_...]
	Do not start the cluster when the node boots.

*duet cluster destroy* [--all] [--yes]
	Stop the cluster on this node and remove its configuration. A backup is kept. A machine that is not in a cluster
	needs no *--yes*.

*duet cluster take-over* [--yes]
	Replace the running Pacemaker on both nodes, without restarting a resource. The nodes must be paired. If a step
	fails, Pacemaker gets the resources back. *--dry-run* only makes the checks; in a script it needs
	*--yes* too.

	On two paired machines with keepalived, it replaces that instead. It imports each node's _keepalived.conf_, permits
	that file's scripts on that node, and forms, starts and enables the cluster. No address moves, and no notify script
	runs. It is refused if the import would lose anything. If a step fails, keepalived is in charge again. *--dry-run*
	shows the file of commands, and needs no *--yes*.

*duet cluster hand-back* [--yes]
	Give the resources back to the Pacemaker that they were taken over from. It continues with the configuration that
	it had then.

	After a take-over from keepalived, start that beside the addresses, and stop and disable the cluster. A resource
	that _keepalived.conf_ lacks needs *--force*. A cluster that is stopped on both nodes is destroyed.

*duet cluster node remove* _NODE_ [--yes]
	Retire a node permanently. Its entry stays in the configuration for the replacement machine.

*duet cluster node replace* _NODE_ [addr=_ADDRESS_] [--token=_CODE_] [--enable] [--wait=_N_]
	Put a freshly installed machine in the place of a node that is fenced, confirmed off or has left cleanly. The
	one-node ring of its corosync package is stopped, and the units of the managed resources are disabled and stopped.
	It gets corosync.conf, the keys of corosync and of fencing, and the secrets. If root runs this and has consented
	there, it also gets the services' files and the devices' own keys; what it lacks is listed. It starts the cluster at boot if this
	node does, or with *--enable*. The command starts the node and waits for it to join, by default for 2 minutes. It
	then tests the fencing, and warns of a failure. A machine that runs any other ring is refused.

*duet cluster node add* _NODE_ [--token=_CODE_] [--enable] [--start]
	Like *cluster node replace*, but start the node only with *--start*, and wait only with *--wait*.

*duet cluster node clear* _NODE_
	Clear the record of a removed machine that no longer responds. For a member of the cluster, it needs *--force*.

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
	addresses during a move. The command then tests the fencing without the old addresses, and prints the command for
	a fence host that does not know the new ones.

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
	Commit the changes that were made to a copy of the CIB, or to one part of it. What others have changed since the
	copy was saved is kept. Exit code 108: both have changed the same value, or the file is an unchanged copy of an older
	configuration, for which there is *duet config restore*. *diff-against* names the original of the file. If the
	original is unknown, the file is taken as by *duet apply --prune*; a copy that Duet has saved then also needs *--yes*
	to change a value.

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

# SEE ALSO

*duet*(8), *duet-admind*(8), *corosync.conf*(5)
