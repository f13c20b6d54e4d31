duetd(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the daemon that decides.

# NAME

duetd - cluster manager daemon for one node of a two-node cluster

# SYNOPSIS

*systemctl start duetd*

*/usr/sbin/duetd* [_options_]

# DESCRIPTION

*duetd* keeps resources running on one of two nodes. It coordinates with the other node over corosync, stores the
configuration and state, decides which resources to start and stop, initiates the fencing of an unreachable node, and
serves *duet*(8). *duet-execd*(8) executes its decisions.

It runs as user _duet_ without capabilities; _/etc/corosync/uidgid.d/duet_ grants it access to corosync. It opens no
network socket unless a fence device has *notice=yes*. In that case it listens for host notices from *duet-virtd*(8) on
UDP port 1229 (the device's *ipport*), on the device's multicast group and on every address of the node.

*systemctl stop duetd* first moves the resources to the other node and then leaves the cluster. If duetd is killed or
crashes, resources keep running, and the restarted duetd resumes managing them, usually within a second. If duetd hangs,
the systemd watchdog restarts it after 10 s.

While duetd runs, it vetoes *corosync-cfgtool -H*, because a node that loses only corosync is fenced. Use *duet cluster
stop* or *systemctl stop corosync*, which both stop duetd first. *corosync-cfgtool -H --force* overrides the veto.

# OPTIONS

Set options for the service in *DUETD_OPTIONS* in _/etc/default/duetd_ or
_/etc/sysconfig/duetd_.

*-f*, *--foreground*
	Log to standard error instead of the system log.

*-d*, *--debug*
	Enable debug logging.

*--state-dir* _DIR_
	Directory for the node's state. Default: _/var/lib/duet_.

*--trace* _FILE_
	Append decisions and actions to _FILE_, one JSON object per line.

*--socket* _PATH_
	Listen on this socket instead of the one that systemd passes.

*--read-socket* _PATH_
	The same for the read-only socket.

*--exec-socket* _PATH_
	Socket of duet-execd. Default: _/run/duet/execd.sock_.

*--finish-stop*
	If the last duetd has ended without handling a stop, join the cluster, leave it cleanly and exit. Otherwise do nothing.
	Meanwhile, it answers on _/run/duetd/leave.sock_: the programs that agents call, and root's *duet status*, *events*, *why*
	and *report*.
	_duetd-leave.service_ runs this after each stop of _duetd.service_; do not put it into *DUETD_OPTIONS*.

*-h*, *--help*; *--version*
	Show help; show the version.

# SIGNALS

*TERM*
	Leave the cluster cleanly and exit.

*HUP*
	Exit immediately without leaving the cluster; sent by *systemctl reload duetd*. systemd starts a new duetd, which
	resumes managing the running resources. A package upgrade does the same.

*USR1*
	Write the recent log (the flight recorder) to the state directory.

# EXIT STATUS

*0*
	Exited on request.

*64*
	Invalid options.

*78*
	The state directory belongs to another cluster or cannot be used. systemd does not restart the daemon.

*97*
	The node left the cluster on an administrator's command (*duet cluster stop*). systemd does not restart the daemon.

Any other exit is an error; systemd restarts the daemon, without a limit. A duetd that has crashed for 30 s without
getting to its work stays out of the cluster, so that the other node fences this one and takes over.

# FILES

_/var/log/duetd/private.log_
	The lines that the journal has only in part, because they can hold a password. At 4 MiB it is renamed to
	_private.log.1_.

_/var/lib/duet_
	The configuration and its history, the state, and the ledger (the durable record of evidence that a node was down).
	Owner duet, mode 0700.

_/var/lib/duet/events_
	The history that *duet events* shows. No decision depends on it; it may be deleted while duetd is stopped.

_/run/duetd_
	What the next duetd of this boot inherits: knowledge of the other node, and the count of crashes. After a clean
	leave, the record with which *duet-admind*(8) confirms to the other node that no duetd has run here since.

_/usr/libexec/duet/duet-unit-hook_
	Run by the units at a stop or reload. It keeps *duet-execd*(8) running until duetd has left the cluster.

_pacemaker.service_
	A unit of the package duet-pcs that starts, stops and is enabled together with _duetd.service_.

_/run/duet/duetd.sock_
	Socket for *duet*. Owner root, group haclient, mode 0660. Exists only while duetd is running.

_/run/duet/duetd-read.sock_
	Read-only socket for *duet status*, *duet why*, *duet events* and reporting daemons. Owner root, group duet-read,
	mode 0660. It accepts no change and reveals neither secrets nor the parameters of resources.
	Exists only while duetd is running.

_/etc/corosync/corosync.conf_
	The names and addresses of the two nodes, and the cluster name.

# SEE ALSO

*duet*(8), *duet-execd*(8), *duet-virtd*(8), *corosync*(8), *corosync.conf*(5)
