duet(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the command line.

# NAME

duet - look at and change a two-node cluster

# SYNOPSIS

*duet* [_options_] _GROUP_ _VERB_ [_arguments_] [_options_]

*duet* _GROUP_ _VERB_ *--help*

# DESCRIPTION

*duet* asks the daemon duetd of this node over its local socket. Root and members of the group _haclient_ may use it. What
administrators of pcs have in their fingers works with *duet* in place of *pcs*, in the spellings of pcs 0.9 to 0.12.

Options may stand anywhere; *--* ends them. Each change is one commit: it is done when both nodes have stored it, or the
one node that is left after the other is known to be down. The same command again changes nothing and says _unchanged_;
but a node that has lost the other one may refuse it as it would a change, for it cannot know what that one has stored.

Data goes to standard output; progress, warnings and errors go to standard error. An error says what happened, why, and
what to do about it.

# COMMANDS

Each command has examples in its help: *duet* _GROUP_ _VERB_ *--help*. Old spellings of pcs are accepted and named there.
Topics: *duet help tutorial*, *exit-codes*, *status-words*, *pcs-differences*.

## LOOKING

*duet status* [_ID_] [--full] [--hide-inactive] [--check] [-w]
	Show the cluster: health, nodes, resources, failures, fencing. *duet status xml* is the same in the XML of Pacemaker's
	crm\_mon, for monitoring systems that read that. With _ID_ one resource, group, node or
	fence device: its state with the reason, and what happened to it last.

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
	Wait until nothing is under way any more.

*duet status query resource* _ID_ exists|is-type _TYPE_|is-state _STATE_ [on-node _NODE_]|is-in-group [_GROUP_]
	Answer one question by the exit code.

*duet cluster status*
	Show health, summary and nodes.

*duet why* [_ID_ [_NODE_] | _NODE_ | health | --last-move _ID_]
	Explain why something is where it is, or does not run, and what would change that. With *--last-move*: which change,
	failure or fencing on record took the resource to its node; ends with 1 if none did.

*duet why-not* _ID_ _NODE_
	Explain why a resource is not on a node, and what would end each obstacle.

*duet events* [-f] [-n _N_] [--since=_T_] [--until=_T_] [--resource=_ID_] [--node=_NODE_] [--kind=_K_]
	Without options the last fail-over, step by step: when a node was lost and how it was fenced, what started, and after how
	long the service was back. Times count from the moment when corosync heard nothing of the lost node any more. If there
	was none, the last events. With options the events that they choose; *-f* goes on with what happens. Each line has
	number, time, duration, node, resource or fence device, what happened, and in brackets the number of the event that it
	follows from. Each node tells what it has learnt since its duetd started, at most 1000 events; older ones are in the
	journal.

*duet simulate* [--down=_NODE_] [--down-link=_N_|all] [--fence-host-down[=_DEVICE_]] [--fail=_ID_@_NODE_] [--standby=_NODE_] [-f _FILE_] [--at=_N_]
	Show what would happen if a node were lost, a link failed, no fence device answered, a resource were found dead, a node
	put into standby, a file applied, or the configuration were that of commit _N_: each step and each place with its
	reason. Several may be given together. Changes nothing. Exit code 1: something that runs now would not run any more, or
	would run twice.

*duet crash-test* --list | _NODE_ --method=_METHOD_ [--resource=_ID_] [--probe=_URL_] [--repeat=_N_] [--sync] [--dry-run]
	A drill: harms _NODE_ on purpose and tells what came of it, step by step, with a verdict. Give it on the other node, or
	on a machine that is paired with both (*duet host auth*). Refused while *duet status* shows anything but OK or *duet
	doctor* finds errors, and unless the node that stays has proven that it can fence _NODE_ and could run everything; asks
	before anything is done, without a terminal it needs *--yes*. Methods: *sysrq*, a kernel panic, refused in a container;
	*poweroff*, as if the plug was pulled; *network*, every packet is dropped (needs nftables there); *freeze*, corosync and
	duetd stand still; *corosync* and *duetd*, killed; *resource*, the processes of one resource are killed, or its address
	is removed. What leaves the machine up is undone after a minute by the machine itself.

	With *--probe* the address is asked 50 times a second, and the longest time without an answer is told. *--repeat* moves
	what was taken over back before each further round. *--sync* writes the disks of _NODE_ before a panic or power-off. As
	root the report is kept as JSON in _/var/lib/duet/drills_, the last 100; *--list* shows them. Exit code 0: PASS, 1: FAIL,
	107: refused.

*duet verify* [_FILE_] [--full]
	Check the configuration, of the cluster or in a file.

*duet doctor* [_AREA_...] [--node=_NODE_] [--fail-on=warning|error] [--fix]
	Look for what breaks pairs of nodes: their names and addresses, links and MTU, corosync, clocks, the way to the fence
	host and back, its key and map, units that systemd starts by itself, the configuration of haproxy, addresses that
	somebody else has, space, other cluster managers. Each finding has the command that mends it. With -v also what is
	right. Ends with 1 for warnings and 2 for errors.

	With *--fix* it shows and carries out, after a question each or with *--yes*, what can be mended on this node without
	stopping anything: a service of the cluster that systemd starts at boot, *duet-admind* that does not run. All else
	stays advice.

## RESOURCES AND GROUPS

*duet resource* [--hide-inactive]
	Show all resources.

*duet resource status* [_ID_] [node=_NODE_] [--hide-inactive]
	Show resources; 'show ID' and 'show --full' their configuration, as pcs 0.9.

*duet resource create* _ID_ _AGENT_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--group _G_ [--before|--after _ID_]] [--disabled]
	Create a resource. It is started as soon as that is allowed.

*duet resource update* _ID_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...]
	Change parameters, operations or meta attributes. An empty value removes one.

*duet resource meta* _ID_ name=value...
	Set meta attributes of a resource or group. An empty value removes one.

*duet resource delete* _ID_... [--no-stop] [--if-exists]
	Stop resources or whole groups and delete them.

*duet resource enable* _ID_...
	Allow resources to run.

*duet resource disable* _ID_... [--safe]
	Stop resources and keep them stopped.

*duet resource safe-disable* _ID_...
	Stop resources only if no other one is stopped by it.

*duet resource restart* _ID_ [_NODE_]
	Stop a resource or group, wait, start it again, wait.

*duet resource move* _ID_ [_NODE_] [--strict]
	Move a resource or group to the other node, once. Makes no constraint.

*duet resource move-with-constraint* _ID_ [_NODE_] [lifetime=_T_]
	Move a resource by a constraint that stays until it is cleared, or for a time.

*duet resource ban* _ID_ [_NODE_] [lifetime=_T_]
	Keep a resource off a node until the ban is cleared, or for a time. When a
	lifetime is over the cluster removes the constraint by a commit of its own, as
	soon as one is possible; it counts from the commit, or from the last start of
	duetd on the coordinator.

*duet resource clear* _ID_ [_NODE_] [--expired]
	Remove what ban and move-with-constraint made. What has expired is gone
	already, so *--expired* finds nothing.

*duet resource relocate dry-run* [_ID_...]
	Show where resources would be if neither stickiness nor a move by hand kept them where they are, and the steps there.

*duet resource relocate run* [_ID_...]
	Move resources there. Makes no constraint; stickiness keeps them in their new place.

*duet resource relocate clear*
	Give up moves that could not be done yet: resources stay where they are.

*duet resource utilization* [_ID_ [name=value]...]
	Show or note how much of a node resources need, in whole numbers. Has no effect on where they run.

*duet resource manage* _ID_... [--monitor]
	Let the cluster start and stop resources again.

*duet resource unmanage* _ID_... [--monitor]
	Leave resources alone: no start, no stop, failures are only shown.

*duet resource cleanup* [_ID_] [node=_NODE_] [--strict]
	Forget failures and look again what runs.

*duet resource refresh* [_ID_] [node=_NODE_] [--strict]
	Forget the whole history and look again what runs.

*duet resource failcount* [_ID_] [node=_NODE_] [--full]
	Show how often resources failed.

*duet resource failcount reset* [_ID_] [node=_NODE_]
	As cleanup: failures are forgotten and the resource is looked at again.

*duet resource config* [_ID_...]
	Show the configuration of resources.

*duet resource op add* _ID_ _ACTION_ name=value...
	Add an operation.

*duet resource op delete* _ID_ _ACTION_ [interval=_T_]
	Remove an operation.

*duet resource op defaults* [name=value...]
	Show or set defaults of all operations.

*duet resource defaults* [name=value...]
	Show or set defaults of all resources.

*duet resource debug-start* _ID_ [--full]
	Start a resource on this node by hand, as root, and show what its agent says and how it ended; that is the exit code,
	too. Refused while the cluster manages the resource (*duet resource unmanage*), and unless it is proven to run nowhere.
	Afterwards the cluster looks what runs. *--full*: with the agent's environment. On one node at a time.

*duet resource debug-stop* _ID_ [--full]
	Stop it in the same way. Refused while the cluster manages the resource.

*duet resource debug-monitor* _ID_ [--full]
	Look in the same way whether it runs on this node; changes nothing.

*duet resource relations* _ID_ [--full]
	Show the group and constraints that a resource is in.

*duet resource group*
	Show groups and their members.

*duet resource group add* _G_ _ID_... [--before|--after _ID_]
	Put resources into a group, in this order. The group is made if it is not there.

*duet resource group delete* _G_ [_ID_...]
	Take members out of a group; without members dissolve it. The resources stay.

## AGENTS

An _AGENT_ is one of these:

*ocf:*_PROVIDER_*:*_TYPE_
	An OCF agent, such as *ocf:heartbeat:Filesystem* of the package resource-agents, or Duet's own *ocf:duet:IPaddr2*.

*systemd:*_UNIT_
	A unit of systemd. Do not enable it: Duet starts it, and sees at once when it fails.

*lsb:*_NAME_
	The script _/etc/init.d/NAME_, called with *start*, *stop* and *status*.

*service:*_NAME_
	That script if there is one, else the unit.

*duet resource list* [_FILTER_] [--nodesc]
	List the agents that are installed here.

*duet resource standards*
	List the kinds of agents.

*duet resource providers*
	List the providers of OCF agents.

*duet resource agents* [_STANDARD_[:_PROVIDER_]]
	List the types of agents.

*duet resource describe* _AGENT_ [--full]
	Show the parameters of an agent: type, default, allowed values.

## FENCING

*duet stonith*
	Show fence devices and whether they are proven.

*duet stonith status* [_ID_]
	Show devices; 'show ID' and 'show --full' their configuration, as pcs 0.9.

*duet stonith config* [_ID_...]
	Show the configuration of fence devices.

*duet stonith list* [_FILTER_] [--nodesc]
	List the fence agents that are installed here.

*duet stonith describe* _AGENT_ [--full]
	Show the parameters of a fence agent.

*duet stonith create* _ID_ _AGENT_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--disabled] [--no-proof]
	Try a fence device and create it; wait for its first answer on both nodes. First each node that is in the cluster
	lets the agent answer _monitor_, _list_ if it has that, and _status_ of every machine in pcmk_host_map or
	pcmk_host_list (without both: of every node that it lists). Nothing is changed if one of them gets no answer, if
	the device does not know a machine, or if the map is proven wrong: the machine of a node that is in the cluster is
	off, or, by its UUID, another node's. *--no-proof* leaves the trial and the waiting out.

*duet stonith update* _ID_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--no-proof]
	Change a fence device. Works also while a lost node waits to be fenced. Parameters that change are tried as by
	*stonith create* first, on the nodes that are in the cluster, unless *--no-proof* is given.

*duet stonith meta* _ID_ name=value...
	Set meta attributes of a fence device.

*duet stonith delete* _ID_... [--if-exists]
	Delete fence devices.

*duet stonith enable* _ID_...
	Use fence devices again.

*duet stonith disable* _ID_...
	Do not use fence devices.

*duet stonith cleanup* [_ID_] [node=_NODE_]
	Forget failures of fence devices.

*duet stonith refresh* [_ID_] [node=_NODE_]
	Forget the history of fence devices and ask them again.

*duet stonith fence* _NODE_ [--off]
	Power a node off, verify it, and power it on again.

*duet stonith test* [_NODE_]
	Try every fence device, or those of _NODE_, from both nodes: is the host found and has it the same key, does it know
	the machines of the map, what is their power state. Each step with its time; no power is switched.

*duet stonith confirm* _NODE_ [--yes]
	Give your word that a node is off, when fencing cannot prove it. Run by root, the devices of the node are asked
	first: it is refused if one says that the node is on, unless *--skip-check=power-state* is given.

*duet stonith cancel* _NODE_
	Try no longer to fence a lost node. It stays in doubt: nothing is taken over from it. *stonith fence* goes on.
	Refused for a node that is in the cluster.

*duet stonith history* [_NODE_]
	Show what was fenced, when, by whom and why.

*duet stonith history cleanup* [_NODE_]
	Forget the fencing history.

*duet stonith key generate* [_FILE_] [--force] [--dry-run]
	Make the key that *fence_xvm*(8) and the fence host share: 4096 random bytes, mode 0600, by default in
	_/etc/cluster/fence\_xvm.key_. A file that is there stays, unless *--force* is given. Shows the fingerprint and
	tells where else the file is needed. Needs no daemon.

*duet stonith key show-digest* [_FILE_]
	Show the fingerprint of the fence key, as *duet-virtd --check* does on the host: equal keys have equal ones.

*duet stonith key distribute* [_HOST_]
	Copy the fence key of this node to the other one. With _HOST_, the machine that the nodes run on: print the command
	that fetches the key there, *duet-virtd setup* with a one-time code; the other node gets it in the same step. If there
	is no key yet, one is made.

*duet stonith key rotate* _HOST_
	Replace the fence key. Prints a command for _HOST_ as above. The host accepts the old key and the new one until both
	nodes have the new one, so that there is no moment without fencing. Whatever interrupts it: *stonith key distribute*
	_HOST_ ends it with the key that this node has.

*duet stonith level*
	Show fencing levels.

*duet stonith level add* _LEVEL_ _NODE_ _ID_...
	Use these devices together at this level; levels are tried in ascending order.

*duet stonith level delete* _LEVEL_ [_NODE_] [_ID_...]
	Remove levels.

*duet stonith level clear* [_NODE_ | _ID_...]
	Remove all levels, or those of a node or of devices.

*duet stonith level verify*
	Check that the devices of all levels can fence their node.

## CONSTRAINTS

*duet constraint* [--full] [--all]
	Show all constraints; --full with their ids.

*duet constraint ref* _ID_...
	Show the constraints that name a resource.

*duet constraint delete* _ID_...
	Delete constraints by id.

*duet constraint location config* [resources|nodes [_NAME_...]] [--full]
	Show location constraints.

*duet constraint location* _RESOURCE_ prefers|avoids _NODE_[=_SCORE_]...
	Prefer or avoid nodes. Without a score it is INFINITY: only there, or never there.

*duet constraint location add* _ID_ _RESOURCE_ _NODE_ _SCORE_
	Add a location constraint with an id of your own.

*duet constraint location delete* _ID_...
	Delete location constraints.

*duet constraint order config* [--full]
	Show order constraints.

*duet constraint order* [_ACTION_] _A_ then [_ACTION_] _B_ [kind=Mandatory|Optional|Serialize] [symmetrical=_B_] [id=_ID_]
	Start B after A, and stop B before A. _Mandatory_, the default: B does not run without A. _Optional_: only if both are
	started or stopped at the same time; neither waits for one that an unmanaged or blocked resource holds up. _Serialize_:
	never both at the same time, in any order.

*duet constraint order delete* _ID_|_RESOURCE_...
	Delete order constraints by id, or all of a resource.

*duet constraint colocation* [--full]
	Show colocation constraints.

*duet constraint colocation add* _A_ with _B_ [_SCORE_] [id=_ID_]
	Run A where B runs. A negative score keeps them apart.

*duet constraint colocation delete* _A_ _B_ | _ID_
	Delete the colocation of two resources.

## NODES, PROPERTIES, CONFIGURATION

*duet node standby* [--all | _NODE_...]
	Move everything off a node and run nothing there. Without a name: this node.

*duet node unstandby* [--all | _NODE_...]
	Allow a node to run resources again. Moves nothing by itself if stickiness is set.

*duet node maintenance* [--all | _NODE_...]
	Leave what runs on a node alone: no start, no stop, no monitor.

*duet node unmaintenance* [--all | _NODE_...]
	End the maintenance of a node.

*duet node attribute* [_NODE_] [--name _N_] | _NODE_ name=value...
	Show or set attributes of nodes. An empty value removes one.

*duet node utilization* [_NODE_] [--name _N_] | _NODE_ name=value...
	Show or note how much nodes have, in whole numbers. Has no effect on where resources run.

*duet property* [--all] [--defaults]
	Show cluster properties.

*duet property config* [_NAME_...] [--all] [--defaults]
	Show cluster properties.

*duet property set* name=value...
	Set cluster properties. An empty value puts one back to its default.

*duet property unset* _NAME_...
	Put properties back to their default.

*duet property describe* [_NAME_...]
	Explain the properties.

*duet property defaults* [_NAME_...]
	Show the defaults of the properties.

*duet config*
	Show the whole configuration.

*duet export* [json|cmd]
	Print the whole configuration: as a file for *duet apply*, or as commands. Secrets are printed as <hidden>.

*duet apply* -f _FILE_|- [--prune]
	Make the configuration as the file says, in one commit. First shows what will be added (+), changed (~) and deleted
	(-). The same file again changes nothing. An object of the file replaces the one with its id; what the file does not
	have stays, unless *--prune* is given: that needs *--yes*. Secrets that are <hidden> in the file stay as they are. A
	resource that runs and is to go is stopped first.

*duet config backup* [_FILE_]
	Save the configuration, without its secrets.

*duet config restore* _FILE_
	Make the configuration as it was saved: the same as *duet apply --prune*.

*duet confirm*
	Keep what was changed with *--confirm-within*. See *OPTIONS*.

*duet rollback* _N_
	Go back to the configuration of commit _N_, in a new commit.

*duet config adopt* [--yes]
	End a fork: give up the configuration of this node and take over the other node's. If that node is off for good,
	*duet stonith confirm* ends the fork.

*duet history* [-n _N_]
	Show the commits: when, who, which command.

*duet show* _N_
	Show one commit and what it changed.

*duet diff* [_N_ [_M_]] | -f _FILE_
	Show in commands what differs between two commits, or what *duet apply --prune* would make of a file. Ends with 0 if
	nothing differs, else with 1. A line that stands there with - and with + alike differs in a secret.

## MACHINES OF THE CLUSTER

These commands are carried out by duet-admind, on all nodes that they concern. A change of files takes place on both nodes
or on none.

*duet init* _NAME_ _PEER_ [--token=_CODE_] [--fence-map=_MAP_] [--vip=_ADDRESS_/_LENGTH_ [--nic=_INTERFACE_]] [--service=_UNIT_] [--group=_G_] [--no-start]
	Make a cluster of this node and another one, and a service in it if you like. Only runs other commands, and prints
	each: authorizing, set-up and start; with *--fence-map* the fence key on both nodes and the device; the address and the
	unit in one group. What was done stays if a step fails; the same command again goes on there.

*duet token*
	Print a one-time code, good for 10 minutes, with which another node pairs with this one.

*duet cluster auth* [_NODE_[:_PORT_] [addr=_ADDRESS_[:_PORT_]]]... [--token=_CODE_ | -u _USER_ -p -]
	Make this node and others known to each other, in both directions. With the code of *duet token* there, nothing else is
	needed. With user and password (_hacluster_; asked for unless given) the fingerprint of a node that is not known yet
	has to be confirmed first, as with ssh: no password goes to a key that nobody has vouched for.

*duet host deauth* [_NODE_]...
	Forget the keys of other nodes, without names of all. They are refused from then on.

*duet pcsd status* [_NODE_]... [--full]
	Show whether duet-admind of each node answers; *--full* shows its fingerprint and version.

*duet pcsd certkey*, *duet pcsd sync-certificates*, *duet client local-auth*
	Accepted as pcs has them, and not needed.

*duet cluster setup* _NAME_ _NODE_ [addr=_ADDRESS_]... _NODE_ [addr=_ADDRESS_]... [_OPTIONS_] [--enable] [--start [--wait]] [--overwrite]
	Make a cluster of two nodes that are authorized. Each *addr* is one link, up to 8; without one it is what the name
	stands for. _OPTIONS_ are words with name=value behind them: *transport* knet, *link*, *compression*, *crypto*,
	*totem*, *quorum*. *totem token=fast* notices a lost node after 1 s, *token=default* after 3 s. Everything is checked
	on both nodes before the first change.

*duet cluster start* [--all | _NODE_...] [--wait[=_N_]]
	Start corosync and duetd, without names on this node. With *--wait* until the nodes are in the cluster.

*duet cluster stop* [--all | _NODE_...] [--yes]
	Move everything off the node, or stop it, then stop duetd and corosync. Shows first what that means.

*duet cluster kill*
	Kill corosync and duetd on this node. What runs goes on; the other node will fence this one.

*duet cluster enable* [--all | _NODE_...]
	Start the cluster when the node boots.

*duet cluster disable* [--all | _NODE_...]
	Do not start the cluster when the node boots.

*duet cluster destroy* [--all] [--yes]
	Stop the cluster on this node and remove its configuration. A copy is kept aside.

*duet cluster node remove* _NODE_ [--yes]
	Take a node out of service for good. Its place stays in the configuration, for the machine that replaces it.

*duet cluster node add* _NODE_ [--token=_CODE_] [--enable] [--start]
	Put a new machine in the place of the one with this name that was removed.

*duet cluster node clear* _NODE_
	Forget a removed machine that does not answer any more.

*duet cluster config*
	Show name, nodes, links and options of the cluster as corosync.conf has them.

*duet cluster config update* [transport|compression|crypto|totem name=value...]...
	Change options of corosync on both nodes. An empty value removes one.

*duet cluster config uuid generate*
	Give the cluster a new UUID.

*duet cluster rename* _NAME_
	Give the cluster another name.

*duet cluster link add* _NODE_=_ADDRESS_ _NODE_=_ADDRESS_ [options name=value...]
	Add a network over which the nodes hear each other.

*duet cluster link delete* _NUMBER_...
	Remove links. One must be left.

*duet cluster link update* _NUMBER_ [_NODE_=_ADDRESS_]... [options name=value...]
	Change addresses or options of a link.

*duet cluster corosync* [_NODE_]
	Print corosync.conf.

*duet cluster cib* [_FILE_] [scope=_PART_]
	Print the configuration as the XML of Pacemaker, or write it into a file: for programs that read that. Nothing reads
	it back. Parts: configuration, crm_config, nodes, resources, constraints, fencing-topology, rsc_defaults, op_defaults.

*duet cluster sync*
	Copy corosync.conf of this node to the other one.

*duet cluster reload corosync*
	Let corosync read its configuration again on both nodes.

*duet cluster authkey corosync*
	Give corosync a new key on both nodes.

*duet cluster uidgid*
	Show which users and groups corosync lets in on this node.

*duet cluster uidgid add* [uid=_USER_] [gid=_GROUP_]
	Let a user or a group talk to corosync, on this node. corosync takes it when it starts, or with *duet cluster reload
	corosync*.

*duet cluster uidgid delete* [uid=_USER_] [gid=_GROUP_]
	Take that back, on this node.

*duet quorum*
	Show the quorum options.

*duet quorum update* wait\_for\_all=0|1
	Change whether a node that starts alone waits for the other one.

*duet quorum unblock* [--yes]
	Go on without the other node, until the next start. This says nothing about that node: it is fenced, or confirmed to be
	off, before any resource starts.

*duet quorum device*
	Says why there is none: with two nodes fencing decides, not a third vote.

## HELP

*duet help* [_TOPIC_ | _COMMAND_...]
	Help of a command or topic: tutorial exit-codes status-words scores fencing two-node formats pcs-differences. *--json*:
	every command with its spellings and forms of output.

*duet version*
	Show the version.

*duet report* [_FILE_] [--from=_T_] [--to=_T_] [--overwrite]
	Collect in one tar.gz what somebody needs who looks into a problem from elsewhere: status, events, configuration,
	history, findings of *duet doctor*, corosync.conf, versions, and the journal of corosync and duet from _T_ to _T_, by
	default of the last day. Passwords and keys are hidden, names and addresses are not. Also *duet cluster report*. Run it
	on both nodes: the journal is that of this node.

*duet completion* bash|zsh
	Print the completion for a shell. The package has installed it already.

# OPTIONS

*--wait*[=_N_]
	Wait until the change has taken effect, at most _N_ (30, 30s, 2min; without _N_ 60 minutes). Each step is shown. Ends
	at once when the goal cannot be reached, with the reason.

*--dry-run*
	Show what would happen, change nothing. With *--brief* only the ids of the resources concerned.

*--confirm-within*=_T_
	Change the configuration on trial: after _T_ (5min, 30s) it is as before again, on both nodes, unless *duet confirm*
	comes first. What is changed meanwhile goes back with it. For changes that could cut you off from the cluster.

*--safe* [*--no-strict*]
	Refuse if resources that were not named would be stopped (with *--no-strict*: moving them is fine).

*--output-format*=*text*|*json*|*cmd*|*xml*|*classic*
	Form of the output. _json_: every command that shows something has it, changes tell their result in it; schemas are
	in /usr/share/duet/schema. _cmd_: commands that make what is shown, of everything that commands can make. A form that
	a command does not have is refused with 64. _classic_ of the status: the layout of CentOS 7,
	_xml_ that of Pacemaker's crm\_mon.

*-y*, *--yes*
	Confirm what is dangerous. Needed where standard input is no terminal.

*--force*
	Leave out the check of parameters, as pcs; also taken as *--yes*.

*--skip-check*=_ID_
	Leave out one check; messages that can be overruled name it: _parameters_, _address_ (it fits an interface of each node,
	and no other machine has it), _service_ (haproxy's own test of its configuration), _power-state_.

*--color*=*auto*|*always*|*never*
	Colours of state words. _auto_: on a terminal, unless *NO_COLOR* is set or *TERM* is _dumb_.

*-q*, *--quiet*; *-v*, *--verbose*
	Only errors; more, with the ids of messages.

*-f*, *--file*=_FILE_
	Work on a configuration in a file instead of the cluster's: what *duet config --output-format=json* prints, in which
	secrets are hidden and have to be filled in. For commands that read or change the configuration. Needs no daemon.

*--corosync\_conf*=_FILE_
	Read and change this file instead of the cluster's corosync.conf: *cluster config*, *link*, *rename*, *quorum*.

*--debug*
	What is asked of duetd and how long the answer took.

*--request-timeout*=_N_
	Seconds to wait for the daemon's answer, by default 60.

*-h*, *--help*; *--version*
	Help of this level; version.

## Options of single commands

*--strict*
	Only this resource, not its whole group.

*--if-exists*
	No error if it is not there.

*--full*
	Everything.

*-L*, *--live-check*, *-V*, *--show-errors*
	Of *verify*, as crm_verify has them: the running cluster is checked and errors are shown in any case.

*--hide-inactive*
	Leave out what does not run.

*--all*
	All of them.

*--defaults*
	Defaults only.

*--nodesc*
	Names only.

*--check*
	One line and exit code 0, 1, 2, 3 for a monitoring system.

*--group*=_G_
	Add it to this group.

*--before*=_ID_
	In the group before this member.

*--after*=_ID_
	In the group after this member.

*--disabled*
	Do not start it yet.

*--agent-validation*
	Let the agent check the values, too.

*--no-default-ops*
	Take only monitors from the agent's metadata.

*--no-proof*
	Do not try the device first.

*--no-stop*
	Do not stop it first.

*--monitor*
	Switch the monitor operations, too.

*--token*=_CODE_
	What *duet token* printed on the other node; _-_ reads it from standard input and _@FILE_ from a file, so that no other
	user of this machine sees it. Of *cluster setup*, as pcs 0.9: corosync's token time in ms.

*-u*, *--username*=_USER_; *-p*, *--password*=_-_|_@FILE_
	Who may administrate the other node, as _hacluster_; the password comes from standard input or a file.

*--fingerprint*=_SHA256_
	The key that the other node must show; may be given more than once.

*--accept-new*
	Trust whoever answers, and print the fingerprint.

*--enable*, *--start*
	Start it at boot, start it at once.

*--no-start*
	Only set it up.

*--follow*
	Of *events*, where *-f* is the same: go on with what happens.

*--since*=_T_, *--until*=_T_; *--from*=_T_, *--to*=_T_
	A time of today (15:04, 15:04:46), a date (2026-11-22), both, how long ago (10min), or as *duet events* prints it.

*--kind*=_K_
	Of *events*: node, quorum, fencing, resource or configuration.

*--overwrite*
	Destroy the cluster that a node is in first.

*--transport*=_TYPE_, *--wait\_for\_all*=_0|1_, *--encryption*=_0|1_, *--local*, *--no-keys-sync*
	Accepted as pcs has them; encryption is always on.

*--fence-map*=_MAP_
	Virtual machine of each node: _NODE:VM;NODE:VM_.

*--vip*=_ADDRESS_/_LENGTH_, *--nic*=_INTERFACE_, *--service*=_UNIT_
	Address that moves with the service, where it belongs, and the systemd unit that the cluster runs.

*--off*
	Leave it off.

*--node*=_NODE_
	Only this node.

*--name*=_N_
	Only this attribute.

*--resource*=_ID_
	Only this resource.

*--lifetime*=_T_
	For how long.

*--expired*
	Only what has expired.

*--last-move*
	Why it moved last.

*-n*, *--count*=_N_
	How many.

*--fail-on*=_warning|error_
	What makes the exit code other than 0.

*--prune*
	Delete what the file does not have.

*--down*=_NODE_, *--standby*=_NODE_, *--fail*=_ID_@_NODE_
	Of *duet simulate*: suppose that this node is lost, is in standby, that this resource is found dead there.

*--down-link*=_N|all_, *--fence-host-down*[=_DEVICE_]
	Of *duet simulate*: suppose that this link of corosync fails, or all; that no fence device answers, or not this one.

*--at*=_N_
	With the configuration of this commit.

*-w*, *--watch*
	Show it again at each change.

# SECRETS

Passwords, keys, tokens and SNMP communities are not taken from the command line, where other users see them: give
*passwd=@*_FILE_, or *passwd=-* to read a line from standard input. They are never shown.

Each node keeps them in _/etc/cluster/duet-secrets_; the configuration only says which one it is. A node that could not
be reached when one was set gets it by *duet cluster sync*.

# EXIT STATUS

[[ *0*
:< done, unchanged, or "yes"
|  *1*
:< failed or refused; "no" of queries; differences
|  *64*
:< wrong arguments, or not in this version
|  *65*
:< bad input file
|  *69*
:< duetd is not running here
|  *70*
:< internal error
|  *75*
:< busy, try again
|  *77*
:< not permitted
|  *78*
:< configuration not valid (verify)
|  *102*
:< connection lost before an answer
|  *105*
:< no such object
|  *106*
:< no quorum, or the other node is lost and not known to be down
|  *107*
:< dangerous: needs --yes, or --safe refused
|  *108*
:< exists with other settings
|  *109*
:< ambiguous name
|  *112*
:< result unknown: duet history tells
|  *124*
:< time-out of --wait

*status --check* ends with 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN. *why* ends with 1 if there is nothing to explain.

# EXAMPLES

A cluster of two machines, in the words of pcs; *duet init* does the same in one:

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
	Socket of duetd; there only while it runs.

_/run/duet/admind.sock_
	Socket of duet-admind, for the commands about machines.

_/etc/cluster/fence\_xvm.key_
	Key of fence_xvm, the same on both nodes and the fence host.

_/usr/share/duet/schema/_
	Schema of the JSON output.

# SEE ALSO

*duet-options*(7), *duetd*(8), *duet-admind*(8), *duet-execd*(8), *IPaddr2*(7), *corosync*(8)
