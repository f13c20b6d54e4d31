duet-execd(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the daemon that carries out.

# NAME

duet-execd - daemon that runs agents, units and other privileged operations for Duet

# SYNOPSIS

*systemctl start duet-execd*

*/usr/sbin/duet-execd* [_options_]

# DESCRIPTION

*duet-execd* is the only daemon of Duet that runs as root on a node. (*duet-alert-config*, which fetches the alerts and
their secrets for *duet-alertd*(8), also runs as root, briefly and without capabilities.)

*duet-execd* receives typed requests from *duetd*(8) over a
local socket and makes no decisions. It runs resource agents, init scripts and fence agents, starts and stops units
through systemd, and reports immediately when something that should be running has exited or disappeared. It listens on
no network socket and looks for agents only in the directories listed under *FILES*.

An agent may be a symbolic link. Its file and every directory on the way to it must belong to root and be writable only
by root or the group root. A script must begin with a *#!* line that names an installed interpreter.

Each agent runs under its own supervisor, *duet-run*, in its own session, process group and cgroup, with a clean
environment. On timeout, all of its processes are killed. Up to 64 KiB of its output is kept, or 1 MiB for meta-data and
list actions.

Restarting duet-execd stops nothing: agents keep running under their supervisors, and the new duet-execd collects their
results.

For a systemd unit that is a resource, a runtime drop-in (_50-duet.conf_) prevents systemd from restarting it
automatically. Unless the resource names a stop timeout, a stop lasts as long as systemd works on it; with
*TimeoutStopSec=infinity*, at most 15 minutes.

A second drop-in (_zz-duet-gate.conf_) is the gate: systemd skips a start of the unit unless Duet runs it on this node,
or the resource is unmanaged or in maintenance. duet-execd also removes the links that would start the unit at boot. On a
node whose Duet is broken, *touch /run/duet/gate-open* opens the gate of all units, until the node boots or joins again.

For each running resource with a *check-url* (*duet-options*(7)), one *duet-service-check* asks the service as the user
duet-check. For a *check-script*, it runs the listed program as root instead. When a check keeps failing, the resource's
monitor fails.

*duet-service-check* also runs each tracker, and *duet-notify* starts the notify scripts (*duet-resource*(8)). A notify
script writes to the journal of duet-execd, and outlasts its restart.

If corosync ends while duetd runs, duet-execd starts it again after 12 seconds.

# FAULTS OF THE NODE

Full /run
	duet-execd mounts a tmpfs on each of its two directories of records, so operations and fencing need no space in
	_/run_. Where it may not mount, it logs a warning. A unit whose drop-in cannot be written or loaded starts without it,
	and gets it once there is space. The agents' _/run/resource-agents_ gets a tmpfs too, if it is
	empty when duet-execd starts, as at boot. A service that needs space elsewhere in _/run_ can still fail.

Hung D-Bus
	duet-execd uses the private socket of systemd. It falls back to the system bus if that socket stays unavailable.

Hung systemd
	After 4 to 6 seconds without an answer, both nodes show that this node cannot reach systemd.

Agents cannot be launched
	If *duet-run* is damaged or no process can be created, both nodes show that within 10 seconds, and nothing more is
	moved to this node. A start that was already ordered is void, and a probe follows it.
	Other operations are retried until their timeout.

In the last two cases a recurring monitor that cannot run counts as failed only if duet-execd has seen the resource's
process or address disappear. A probe or stop that reaches its timeout fails as usual.

# AGENT OUTPUT

When an agent ends, what it wrote to standard error or with *ocf_log* is logged as _RESOURCE ACTION: text_ in
_/var/log/duet-execd/private.log_. It can hold a password, so the journal gets only the operation and its exit code.
The standard output of a resource agent or init script is logged only if it failed. The
values of secret parameters are replaced by _<hidden>_.

Of one call, the first 10 and the last 30 lines are logged. A resource or fence agent may log 100 lines a minute, and as
many again for failed calls. A recurring monitor is logged only when its output changes.

The reason of a failure, which *duet status* and *duet why* show, is the agent's exit reason or else its last error. For
a failed unit it is the line of the unit's journal that names the error, followed by what systemd saw.

# NODE ADMINISTRATION

On a second socket, *duet-execd* serves *duet-admind*(8), which communicates with other machines and has no privileges
itself. Only the following requests exist, and none can specify a path to write, a unit to start or a command:

- Install _corosync.conf_, the corosync key and the fence key. The contents are validated, and a change is atomic
  across all its files, even after a power cut. The previous version of each file is kept as _NAME.duet-previous_.
- Report what is installed. A key can be read out for the other node of the cluster; this is logged.
- Start and stop the cluster, that is, corosync and *duetd*(8). *kill* terminates both immediately; resources keep
  running unmonitored, and the other node will fence this one.
- Enable or disable starting the cluster at boot.
- Stop, start, enable or disable _pacemaker.service_, for *duet cluster take-over* and *hand-back*.
- For the same commands, end and start _keepalived.service_, and permit the scripts of this machine's own
  _keepalived.conf_. No request can name a program.
- Read and write the settings of *sbd*(8), and enable or disable its unit. Only a fixed set of variables is accepted,
  and only disks that are initialised for sbd.
- Destroy the cluster: stop it, disable it at boot, and move the configuration, the key and the state of duetd to a
  backup. One backup is kept, readable only by root, until a cluster is destroyed again.
- Test, write and reload a file that _/etc/duet/consent_ covers, or that _/etc/duet/readiness.conf_ marks as
  *replaceable*, for *duet rollout* and for a new node. Report the names and digests of the covered files.
- Test the configuration of an installed server's unit.
- Try a service check before it is committed. A script must be listed in _/etc/duet/readiness.conf_.
- Reboot the machine, cause the fault of a crash test, collect a report, store secrets, and tickle clients.
- Check a password for pairing with another machine. Only if the user is in the group _haclient_ does *duet-checkpw*
  check the password and the account through the PAM service _duet_. The password is refused unless PAM accepts it
  within 10 seconds. The reason is logged but not sent to the other machine.

# LIMITS

Read-only operations (monitor, probe, meta-data, and a fence agent's status and list) are limited to 1 GiB of data per
process and 512 simultaneous processes. An operation that exceeds a limit fails, or is killed and recorded as failed
with the reason. Starts, stops and power actions have no such limits: a service would inherit them, and a limit that is
too low must neither cause nor prevent fencing.

A process that a resource agent leaves running when it exits lives on, whatever the action, and is released from the
memory limit. What a fence agent or a meta-data call leaves is killed.

At most 32 agent monitors and probes run at the same time. Further ones are queued, and their timeouts begin when they
start to run. Starts, stops, fence agents and systemd units are never queued.

Core dumps are disabled for agents.

# OPTIONS

The options are intended for tests. Set options for the service in *DUET_EXECD_OPTIONS* in _/etc/default/duet-execd_ or
_/etc/sysconfig/duet-execd_.

*--foreground*
	Log to standard error.

*--socket* _PATH_
	Listen for duetd on this socket instead of the one that systemd passes.

*--admin-socket* _PATH_
	Listen for duet-admind on this socket instead of the one that systemd passes.

*--run-directory* _PATH_, *--supervisor* _PATH_, *--password-checker* _PATH_, *--etc-directory* _PATH_, *--lib-directory* _PATH_, *--ocf-directory* _PATH_, *--own-fence-directory* _PATH_, *--fence-directory* _PATH_, *--init-directory* _PATH_
	Override the paths listed under *FILES*.

*--cgroup* _NAME_
	Name of the cgroup directory. Default: duet-ops.

*--client-user* _NAME_
	The user, besides root, that may send requests. Default: duet.

*--trace* _FILE_
	Append a JSON line for each agent run to _FILE_, for the checkers in Duet's tests.

# EXIT STATUS

*0*
	Terminated by SIGTERM or SIGINT.

*1*
	The daemon cannot run on this machine; see the log for the reason.

*64*
	Invalid options.

# FILES

_/var/log/duet-execd/private.log_
	The output of agents, and the lines that the journal has only in part. At 4 MiB it is renamed to _private.log.1_.

_/usr/lib/ocf/resource.d/_
	OCF resource agents, PROVIDER/TYPE.

_/usr/libexec/duet/fence\_\*_, _/usr/sbin/fence\_\*_
	Fence agents. Duet's own agent takes precedence over one of the same name from another package.

_/etc/duet/gate_
	The units behind the gate. duet-execd writes it, and the generator _duet-gate_ reads it.

_/etc/init.d_
	Init scripts.

_/usr/libexec/duet/duet-run_
	The supervisor of an agent.

_/usr/libexec/duet/duet-address-check_
	Looks for other machines that have a floating address.

_/usr/libexec/duet/duet-service-check_
	The client of service checks and trackers.

_/usr/libexec/duet/duet-notify_
	Starts notify scripts, and records their failures.

_/run/duet/notify_
	The last state and failure of each resource that has notify scripts.

_/run/duet/execd.sock_
	Socket for duetd. Owner root, group duet, mode 0660.

_/run/duet/execd-admin.sock_
	Socket for duet-admind. Owner root, group duet, mode 0660.

_/etc/corosync/corosync.conf_, _/etc/corosync/authkey_, _/etc/cluster/fence\_xvm.key_
	The files that duet-admind can have installed. _\*.duet-staged_ (not yet in effect) and _\*.duet-previous_ are
	stored next to them.

_/run/sbd.pid_, _/etc/default/sbd_ or _/etc/sysconfig/sbd_, _/run/duet/sbd-settings_
	By these duet-execd finds *sbd*(8) and its settings. The last is a copy of the settings that the running daemon has.

_/run/duet/sbd-relied-on_
	Exists while the other node relies on this node's sbd. If sbd then ends while resources run without *duetd*(8),
	duet-execd reboots the machine.

_/var/lib/duet-execd_
	The record of a change to these files that is in progress, and the saved state of a destroyed cluster.
	The file _rejoin_ has the next boot start the cluster once, after *duet node reboot*.
	The directory _replaced_ has the last five versions of each file that a roll-out has replaced,
	private keys included. It outlasts *duet cluster destroy*.
	The list _rolled-out_ names the files that roll-outs have written, and _owed_ has the contents that the other node
	still lacks.

_/usr/libexec/duet/duet-checkpw_, _/usr/lib/pam.d/duet_
	The password checker and its PAM configuration. _/etc/pam.d/duet_, if it exists, overrides that configuration.
	On RHEL it is the only one.

_/run/duet/ops_, _/run/duet/services_
	Requests and results that must survive a restart; cgroups of the processes that agents started; paused triggers.

# SEE ALSO

*duetd*(8), *duet*(8), *corosync.conf*(5), *pam.d*(5), *IPaddr2*(7), *systemd.unit*(5), *cgroups*(7)
