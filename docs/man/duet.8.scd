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

Start with *duet init*, *duet status*, *duet doctor* and *duet events*. Each subject has a page of its own:

*duet-status*(8)
	*status*, *watch*, *events*, *why*, *why-not*, *doctor*, *report*, *verify*, *simulate*, *crash-test*

*duet-resource*(8)
	*resource*, *constraint*, *tag*, *rollout*, *consent*

*duet-stonith*(8)
	*stonith*

*duet-cluster*(8)
	*init*, *cluster*, *node*, *quorum*, *token*, *host*, *pcsd*

*duet-config*(8)
	*config*, *property*, *alert*, *export*, *apply*, *import*, *history*, *show*, *diff*, *rollback*, *confirm*

The formats and the exact rules of single features are in *duet-alerts*(7), *duet-events*(7), *duet-file*(5),
*duet-gate*(7), *duet-keepalived*(7), *duet-metrics*(7), *duet-pcs*(7), *duet-readiness*(7), *duet-rollout*(7),
*duet-scripts*(7) and *duet-stateless*(7). The manual, which is ordered by task, begins at
_/usr/share/doc/duet/README.md_.

## HELP

*duet help* [_TOPIC_ | _COMMAND_...]
	Show help for a command or for one of the topics tutorial, troubleshooting, maintenance, rollouts, stateless,
	keepalived, fencing, monitoring, alerts, options, exit-codes, status-words, scores, two-node, formats and
	pcs-differences. *--json* lists every command with its aliases and output formats.

*duet version*
	Show the version.

*duet completion* bash|zsh
	Print the shell completion script. The package already installs it, and duet-pcs does so for *pcs*. It completes
	commands, options, ids, nodes, commits, the files of roll-outs, agents, their parameters and operations, meta attributes, properties and help topics.
	bash needs the package bash-completion.

# OPTIONS

A command refuses an option that it cannot honour; its *--help* lists those that make a difference to it. All take
*--yes*, *--force* and the other global options of *duet help options*.

*--wait*[=_N_]
	Wait until the change has taken effect, at most _N_ (30, 30s, 2min; default 60 minutes), and show each step. If the
	requested state cannot be reached, or a service that should run ends up down, exit with 1 and print the reason.

*--dry-run*
	Show what would happen, including restarts, without changing anything, and exit as the command would. With
	*--brief*, list only the ids of the affected resources.

*--confirm-within*=_T_
	Make the change provisional: after _T_ (5min, 30s) it is rolled back on both nodes unless you run *duet confirm*.
	Later changes with this option are rolled back with it. Those without stay, except for what needs an object that the
	rollback removes. Use it for changes that could cut off your access to the cluster.

*--safe* [*--no-strict*]
	Without this option, duet refuses a command that would leave down a service that it does not ask to stop. With it,
	duet also refuses a risk that is only a warning otherwise, and a stop, move or demotion of resources that were not named. With *--no-strict*,
	moving them is allowed. A repair is never refused. See /usr/share/doc/duet/reference/changes.md.

*--output-format*=*text*|*json*|*cmd*|*xml*|*classic*
	Output format. _json_ is available for every command that shows something and for the result of every change; the
	schemas are in /usr/share/duet/schema. _cmd_ prints commands that recreate what is shown, for everything that
	commands can create. For the status, _classic_ is the layout of CentOS 7 and _xml_ is that of Pacemaker's crm\_mon.
	A command that does not support the format exits with code 64.

*-y*, *--yes*
	Answer a question without a prompt. Required when standard input is not a terminal. It overrides no refusal.

*--force*
	Run the checks, print what they refuse, and go on. Implies *--yes*. It overrides neither *--safe* nor the check
	_power-state_.

*--skip-check*=_ID_
	Skip one check; the option can be repeated. An unknown _ID_ is an error. The checks are:
	_address_ (the address matches an interface on each node and no other machine uses it),
	_agent_ (both nodes would run the agent), _constraint_ (an edited line of a file leaves no old constraint in force),
	_device_ (the settings of a fence device), _dlm_,
	_last-device_ (each node keeps a fence device), _member_ (a machine belongs to no cluster), _outage_ (a node is left for each service), _parameters_,
	_power-state_, _proof_ (the same as *--no-proof*), _readiness_, _sbd_,
	_service_ (the unit, the server's own configuration test and the trial of a new check),
	_side-effect_ (*--safe* lets no other resource stop or move),
	_stateless_ (a service with *requires=nothing* has no unit that may keep data),
	_unique_ (no other resource has the same address, unit or unique parameter) and
	_values_ (every meta attribute and operation option has a value that can be read).

*--color*=*auto*|*always*|*never*
	Whether to colour state words. _auto_: on a terminal, unless *NO_COLOR* is set or *TERM* is _dumb_.

*-q*, *--quiet*; *-v*, *--verbose*
	Print no progress, notes or warnings; print more detail, including message ids.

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

*--future*
	For *resource create*, as in pcs: *meta* after *clone* or *promotable* sets attributes of the clone instead of the
	resource, and *op* must come before those words.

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

*--incident*=_N_
	For *events*: print one incident whole. 1 is the newest; a time names the one that began or lasted then.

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

*--compact*
	One row for each node and each service.

*--status*
	Follow the reboots in progress, or show the last ones.

*--cancel*
	Take no further step of the reboots in progress.

*--expires-after*=_TIME_
	Take no step of the reboots after this time; by default 30min.

*--this-node*
	Leave the other node out of the report.

*--on-both*
	Run the service on both nodes, and move only the address.

*--stateless*
	Let the service start without fencing, and without a fence device, once nobody answers for its address.

*--last-move*
	Explain the resource's last move.

*--incidents*
	List the incidents with their outages, newest first.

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
unreachable when a secret was set, it gets the secret as soon as it can be reached again. When the file has
reached 64 KiB, old secrets are dropped, but never one of the present configuration.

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
:< dangerous: would leave a service down, needs --yes, or refused by --safe
|  *108*
:< exists with different settings, or a push conflicts with a later change
|  *109*
:< ambiguous name
|  *112*
:< result unknown: check duet history
|  *124*
:< --wait timed out
|  *130*
:< interrupted; the change continues

*status --check* exits with 0 (OK), 1 (WARNING), 2 (CRITICAL) or 3 (UNKNOWN). *why* exits with 1 only if there is nothing to
explain: the health is OK, the resource belongs on the named node, or no move is on record.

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

*duet-status*(8), *duet-resource*(8), *duet-stonith*(8), *duet-cluster*(8), *duet-config*(8),
*duet-options*(7), *duetd*(8), *duet-admind*(8), *duet-alertd*(8), *duet-execd*(8), *duet-webd*(8), *IPaddr2*(7),
*corosync*(8)
