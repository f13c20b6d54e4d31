duet-resource(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the commands that manage resources, groups and constraints.

# NAME

duet-resource - manage resources, groups and constraints

# DESCRIPTION

These are commands of *duet*(8). That page describes their options, the handling of secrets and the exit codes. For
examples, add *--help* to a command.

# RESOURCES AND GROUPS

*duet resource* [--hide-inactive]
	Show all resources.

*duet resource status* [_ID_] [node=_NODE_] [--hide-inactive]
	Show resource status ('show ID', 'show --full': configuration, as in pcs 0.9).

*duet resource create* _ID_ _AGENT_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...] [--group _G_ [--before|--after _ID_]] [clone|promotable [_CLONE-ID_] [name=value]...] [--disabled]
	Create a resource. The cluster starts it as soon as it is allowed to run. The words
	*group* _G_ [*before*|*after* _ID_] mean the same as those options, with or without *--future*.

*duet resource update* _ID_ [name=value]... [op _ACTION_ name=value...]... [meta name=value...]
	Change parameters, operations or meta attributes. An empty value unsets a setting.

*duet resource meta* _ID_ name=value...
	Set meta attributes of a resource, group or clone. An empty value removes the attribute.

*duet resource description* _ID_ _TEXT_
	Describe a resource, group, clone or fence device. The text is its meta attribute _description_; an empty one removes
	that. *stonith description* and *cib element description* are the same command.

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
	If the command or its node dies, the cluster starts the resource again. A restart that is not expected to come back
	needs *--force*.

*duet resource clone* _ID_ [_CLONE-ID_] [name=value]...
	Run a resource or group on both nodes. The clone is called _ID_-clone. *duet-options*(7) lists its options.

*duet resource promotable* _ID_ [_CLONE-ID_] [name=value]...
	The same, and promote the instance to which the agent gives the higher score.

*duet resource master* [_CLONE-ID_] _ID_ [name=value]...
	Same as *resource promotable*, in the syntax of pcs 0.9.

*duet resource unclone* _ID_
	Remove a clone. If it runs on both nodes, one instance is stopped first. A promotable clone must be stopped
	beforehand.

*duet resource move* _ID_ [_NODE_] [--strict] [--promoted]
	Move a resource or group to the other node without creating a constraint. What must share its node moves too.
	A move that would not last is refused.

*duet resource move-with-constraint* _ID_ [_NODE_] [lifetime=_T_] [--promoted]
	Move a resource with a constraint that lasts until it is cleared or expires.

*duet resource ban* _ID_ [_NODE_] [lifetime=_T_] [--promoted]
	Keep a resource off a node until the ban is cleared or expires. When the lifetime ends, the cluster removes the
	constraint in a separate commit, as soon as a commit is possible. The lifetime is measured from the commit, or from
	the last start of duetd on the coordinator. Repeating the command begins the lifetime again, in two commits.
	A ban that would leave a running service without a node needs *--force*.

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

*duet resource track* _ID_ _NAME_ [url=_URL_ | process=_NAME_ | interface=_NAME_] [weight=_N_] [setting=value]...
	Test something on both nodes, and place the primitive or group by the verdict, as keepalived does. Without *url*,
	*process* or *interface*, the program of the line "track _NAME_ [user=_USER_[:_GROUP_]] _PROGRAM_ [_ARGUMENT_...]"
	in each node's _/etc/duet/readiness.conf_ must exit with 0.

	Without a *weight*, the resource must not run on a node where the tracker fails. A positive weight adds to the
	node's score while it passes, and a negative one subtracts while it fails. *reverse=true* turns the effect round.

	The other settings are *interval* (1s), *timeout* (the interval), *fall* and *rise* (1), *init-fail* (false), and
	the *status* and *text* that must be answered. A tracker that would stop a running resource needs *--force*.

*duet resource untrack* _ID_ _NAME_...
	Remove trackers.

*duet resource notify* _ID_ [master|backup|fault|stop|any=_NAME_]... [instance|group=_TEXT_] | _ID_ none
	Start a script on a node when it becomes MASTER, BACKUP or FAULT for the primitive or group, or when the cluster
	stops there. Each _NAME_ is that of a line "notify _NAME_ [user=_USER_[:_GROUP_]] _PROGRAM_ [_ARGUMENT_...]" in
	_/etc/duet/readiness.conf_. The script of *any* runs at each change, with keepalived's four arguments: INSTANCE or
	GROUP, _TEXT_, the state and the priority. Nothing waits for a script, and its failure makes the health WARNING.
	The command replaces the earlier one, and *none* removes it.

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

*duet rollout* _NAME_ _FILE_ [_NAME_ _FILE_]... [*--safe*] [*--force*]
	Test _FILE_ on both nodes, put it in the place of _NAME_, and reload the service. If the service then fails, the old
	file is put back. _NAME_ is a path, the base name of one file, or a name from /etc/duet/readiness.conf. Root on each
	node must have consented, or have marked the file as *replaceable* there. A path that does not exist is added with
	mode 0600, with its directories. The nodes compare the file from then on. The command waits for a planned job. A node
	that is away catches up when it is back. With *--dry-run*, only test it. Up to four files, such as a
	certificate and its key, change together. A doubt about the new content ends the
	command with 107 and the old files, unless *--force* is given. It is only a warning for a service that is down, and, without
	*--safe*, for a copy of one node's present file. See *duet-rollout*(7).

*duet rollout* _NAME_ *--back*
	Roll out the files that the last roll-out of _NAME_ replaced on this node. Needs root.

*duet consent*
	Show the paths in /etc/duet/consent, where roll-outs may write on this node.

*duet consent give* [_PATH_]...
	Allow roll-outs to write these files or directories on this node; by default /etc/haproxy, /etc/nginx, /etc/apache2
	and /etc/httpd. This lets the other node run code as root. Each _PATH_ is known by its base name, which must be unique.
	A directory that is named after a resource's unit holds that resource's files. Needs root.

*duet consent withdraw* [_PATH_]...
	Take back the consent for these paths, or for all. Pairing then no longer gives one. Needs root.

# AGENTS

An _AGENT_ is one of these:

*ocf:*_PROVIDER_*:*_TYPE_
	An OCF agent, such as *ocf:heartbeat:Filesystem* of the package resource-agents, or Duet's own *ocf:duet:IPaddr2*.

*systemd:*_UNIT_
	A systemd unit. Duet starts it, keeps systemd from starting it elsewhere, and detects immediately when it fails.

*lsb:*_NAME_
	The script _/etc/init.d/NAME_, called with *start*, *stop* and *status*.

*service:*_NAME_
	That init script if it exists, otherwise the systemd unit.

OCF agents that use ocf-shellfuncs also take *trace_ra=1*, which records their commands in *trace_dir* (default:
_/var/lib/heartbeat/trace\_ra_) or in *trace_file*. Traces contain secret parameters, so only root can read them.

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

# CONSTRAINTS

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

*duet constraint rule add* _CONSTRAINT_ [id=_ID_] [role=_ROLE_] [score=_SCORE_|score-attribute=_NAME_] _EXPRESSION_
	Add a further location rule for the resource of a rule, as in pcs 0.11. It becomes a constraint of its own.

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

*duet constraint colocation add* [_ROLE_] _A_ with [_ROLE_] _B_ [[score=]_SCORE_] [influence=true|false] [id=_ID_]
	Run A on the same node as B. A negative score keeps them apart.

	With *influence=false*, B does not move because A cannot run on its node; the location scores of A still count. The
	value is stored as the meta attribute *critical* of A or its members, which stays when the constraint is deleted. It
	is refused if that would change another colocation of A, or the group that A is in. With a score other than
	INFINITY it has no effect, and a warning says so.

*duet constraint colocation set* _A_ _B_... [sequential=_B_] [role=_ROLE_] [set _C_...]... [setoptions name=value...]
	Colocate each resource with the one before it, and each set with the next.

*duet constraint colocation delete* _A_ _B_ | _ID_
	Delete the colocation of two resources. Here and in *order delete*, a clone's name also stands for the resource or
	group in it.

# SEE ALSO

*duet*(8), *duet-options*(7), *IPaddr2*(7)
