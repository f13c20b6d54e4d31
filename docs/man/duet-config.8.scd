duet-config(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the commands that manage properties, alerts and the configuration history.

# NAME

duet-config - manage properties, alerts and the configuration history

# DESCRIPTION

These are commands of *duet*(8). That page describes their options, the handling of secrets and the exit codes. For
examples, add *--help* to a command.

# PROPERTIES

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

# CONFIGURATION AND HISTORY

*duet config*
	Show the whole configuration.

*duet export* [json|cmd]
	Print the whole configuration: as JSON or as commands, for *duet apply*. Secrets are printed as <hidden> or -, and
	the path of each URL of an alert is masked. *duet alert config* and *duet config backup* have the whole URL.
	The commands stand in a frame of two lines: if *sh* runs the file, it hands them to *duet apply*.
	An export that is cut off is refused. The commands leave out Duet's own defaults, and long ones are continued on
	further lines.

*duet apply* -f _FILE_|- [--prune]
	Apply a configuration file in one commit; a running resource that it deletes is disabled by a commit before that.
	First shows the commands that go (-) and come (+), as *duet diff* does. Applying
	the same file again changes nothing. Each object in the file replaces the object with the same id. Objects that are
	not in the file are kept unless *--prune* is given, which needs *--yes*. Secrets that appear as <hidden> in the file
	keep their values, unless the file is a backup that refers to others. A running resource is stopped before it is deleted.

	If the file defines a resource and adds a location or colocation for it, and the cluster has another that the file
	lacks, the command fails with 107. *--prune* deletes the other one, and *--force* keeps both.

	A standby, maintenance, ban, move, *disable*, *unmanage* or *stop-all-resources* that the file does not mention is
	kept, also with *--prune*, and a note says so. A value in the file, such as _target-role=Started_ or _standby=off_,
	ends that state.

	A file of commands is read without a shell. Each command begins with *duet* or *pcs*, and has its usual defaults.
	Comments, quotes and continued lines are as in *sh*. Other shell syntax, and commands that show, delete or act, are
	refused with their line. A secret that is given as - keeps its value.
	*duet-file*(5) has the details.

	A file in JSON needs _"schema": "duet.config/2"_ or _"duet.config/1"_; empty sections, the cluster's name and its nodes may
	be omitted. A value may be a bare number or boolean. No default operations are added. A key that is given twice or
	looks misspelt is an error, and any other unknown key is ignored with a warning.

	New and changed resources and fence devices are checked, and the devices tested, as by *create* and *update*;
	*--skip-check*, *--no-proof* and *--force* apply. The same holds for *config restore* and *rollback*.

*duet config backup* [_FILE_]
	Save the configuration, with random references in place of its secrets. _FILE_ is replaced atomically, and a backup
	in it that differs is kept as _FILE_.duet-previous. A backup with resources, fence devices or alerts is never replaced
	by one without any; the command fails with 1. A node that is not in the cluster saves the configuration that it stored
	last, with a warning. If it has none, or its store is corrupt, the command fails with 69 and _FILE_ is kept.

*duet config restore* _FILE_
	Restore a saved configuration. Like *duet apply --prune*, but it also ends each standby, maintenance, ban, move,
	*disable* and *unmanage* that the file does not have. A secret that this node no longer has is read from
	_cluster/duet-secrets_ beside _FILE_. _/usr/share/doc/duet/guides/backup.md_ explains how to make a complete backup, and
	how to rebuild both nodes.

*duet confirm*
	Confirm changes made with *--confirm-within* so that they are not rolled back. See OPTIONS in *duet*(8).

*duet rollback* _N_
	Restore the configuration of commit _N_ as a new commit. If that ends a running service, it needs *--force*.
	Failures that the undone commits caused are cleaned up, except failed stops, blocks and those that had a node fenced.

*duet config adopt* [--yes]
	Resolve a fork, in which each node has commits that the other lacks: discard this node's configuration and adopt the
	other node's. If the other node is permanently off, *duet stonith confirm* resolves the fork instead.

*duet history* [-n _N_]
	List the configuration commits with time, author and command.

*duet show* _N_
	Show one commit and what it changed.

*duet diff* [_N_ [_M_]] | -f _FILE_
	Show, as commands, how two commits differ or what *duet apply --prune* would change for a file. The exit code is 0
	if there is no difference, otherwise 1. If an identical line appears with both - and +, it differs in a secret
	or a masked URL.

*duet import* _CIB-FILE_|- [_NEW-FILE_]
	List what of Pacemaker's CIB carries over, what has no effect, and what cannot be carried over; the exit code is 1 if
	there is anything of the last kind. _NEW-FILE_ gets the configuration as JSON. No cluster is needed or changed.
	*duet-pcs*(7) has the details, and describes the names *pcs*, *crm_mon*, *crm_verify* and
	*stonith_admin* of the package duet-pcs.

*duet import* [_NODE_=]_KEEPALIVED-CONF_|- [_NODE_=[_KEEPALIVED-CONF_]] [_NEW-FILE_]
	Convert one node's keepalived.conf, or both nodes', to commands for *duet apply*. They are printed, or written to
	_NEW-FILE_. Each directive is listed with its line: it carries over, has no effect, works differently, or cannot be
	carried over; the exit code is 1 if there is anything of the last kind. With one file, the other node's priorities
	are guessed. *duet-keepalived*(7) has the directives and the limits.

# ALERTS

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

# SEE ALSO

*duet*(8), *duet-options*(7), *duet-alertd*(8)
