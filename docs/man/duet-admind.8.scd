duet-admind(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the daemon for pairing, set-up, start and stop.

# NAME

duet-admind - daemon that pairs nodes and sets up, starts and stops clusters

# SYNOPSIS

*systemctl enable --now duet-admind*

*/usr/sbin/duet-admind* [_options_]

# DESCRIPTION

*duet-admind* runs the *duet-cluster*(8) commands that create a cluster or change it as a whole: *cluster auth*,
*cluster setup*, *cluster start*, *stop*, *enable*, *destroy*, and changes to _corosync.conf_ and to keys. It runs on every node
from boot, even before a cluster exists. A command runs to completion even if its terminal is closed.

It runs as user _duet_ without capabilities. For work that needs root it uses *duet-execd*(8), which checks passwords,
installs _corosync.conf_, the keys and the secrets, and controls _corosync.service_ and _duetd.service_ on its behalf.
For *cluster take-over* and *hand-back* it also controls _pacemaker.service_ or _keepalived.service_.

# PAIRING

Nodes authenticate each other by their keys. They are paired once, in one of two ways:

*With a code*
	Run *duet token* on the new machine. The code that it prints is valid for one machine, ten minutes and five
	attempts. Then run *duet cluster auth server4 --token CODE* on the other machine.

*With a password*
	If the user _hacluster_ has a password on the new machine, *duet cluster auth server4* prompts for it. The command
	first shows the key of that machine; compare it with the one that *duet token* prints there. The password is sent
	only after you have confirmed the key.

A client that is not paired can only attempt to pair, within strict limits. *duet host deauth server4* removes the
pairing on both sides.

# LISTENING ADDRESSES

The daemon listens on TCP port 2224. Before the machine is in a cluster, it listens on every address that other machines
can reach. In a cluster, it listens only on the node's addresses in _/etc/corosync/corosync.conf_. It calls the
other node at its addresses in that file, and at those that it had earlier.

# OPTIONS

Set options for the service in *DUET_ADMIND_OPTIONS* in _/etc/default/duet-admind_ or
_/etc/sysconfig/duet-admind_.

*--port* _PORT_
	Listen on this port instead of 2224. Other nodes learn the port during pairing.

*--listen* _ADDRESS_
	Listen on this address only. May be given more than once.

*-f*, *--foreground*
	Log to standard error instead of the system log.

*-d*, *--debug*
	Enable debug logging.

*--state-dir* _DIR_
	Directory for the daemon's key and the keys of paired nodes. Default: _/var/lib/duet-admind_.

*--socket* _PATH_
	Listen for *duet* on this socket instead of the one that systemd passes.

*--exec-socket* _PATH_
	Socket of duet-execd. Default: _/run/duet/execd-admin.sock_.

*-h*, *--help*; *--version*
	Show help; show the version.

# SIGNALS

*TERM*
	Exit when the running commands have finished, after at most 20 seconds.

*HUP*
	Re-evaluate which addresses to listen on. This also happens automatically when addresses change.

# FILES

_/var/log/duet-admind/private.log_
	The lines that the journal has only in part, because they can hold a password. At 4 MiB it is renamed to
	_private.log.1_.

_/var/lib/duet-admind_
	The private key, the keys of paired nodes, and unfinished changes. Owner duet, mode 0700. Never copy this directory
	to another machine: two machines with the same key refuse each other.

_/run/duet/admind.sock_
	Socket for *duet*, and for *duetd*(8) when it asks a stopped node about its leave. Owner root, group haclient, mode
	0660.

_pcsd.service_
	A unit of the package duet-pcs that starts duet-admind. Stopping or restarting it does not affect duet-admind.

# SEE ALSO

*duet*(8), *duetd*(8), *duet-execd*(8), *corosync.conf*(5)
