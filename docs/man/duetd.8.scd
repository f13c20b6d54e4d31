duetd(8) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the daemon that decides.

# NAME

duetd - decides for one node of a two-node cluster

# SYNOPSIS

*systemctl start duetd*

*/usr/sbin/duetd* [_options_]

# DESCRIPTION

*duetd* keeps resources running on one of two nodes. It agrees with the other node over corosync, keeps configuration and
state, decides what starts and stops, has a lost node fenced, and answers *duet*(8). What is decided is carried out by
*duet-execd*(8).

It runs as user _duet_ without capabilities. corosync lets it in by _/etc/corosync/uidgid.d/duet_. It opens no network
socket, unless a fence device has *notice=yes*: then it listens on UDP port 1229 (the device's *ipport*) for what
*duet-virtd*(8) tells of its machines, at the multicast group of the device and at each address of the node.

A stop by *systemctl stop duetd* moves the resources to the other node first and then leaves the cluster. When duetd is
killed or crashes, what runs goes on running; the next duetd takes it up, as a rule within a second. One that
hangs is ended and started again by systemd's watchdog after 10 s.

# OPTIONS

Options for the service go into *DUETD_OPTIONS* in _/etc/default/duetd_.

*-f*, *--foreground*
	Log to standard error instead of the system's log.

*-d*, *--debug*
	Log everything.

*--state-dir* _DIR_
	Where the node keeps its state, by default _/var/lib/duet_.

*--trace* _FILE_
	Append what is decided and done to FILE, one JSON object in a line.

*--socket* _PATH_
	Listen there instead of on the descriptor that systemd hands over.

*--exec-socket* _PATH_
	Where duet-execd listens, by default _/run/duet/execd.sock_.

*-h*, *--help*; *--version*
	Help; version.

# SIGNALS

*TERM*
	Leave the cluster in an orderly way and end.

*HUP*
	End at once without leaving the cluster: *systemctl reload duetd*. systemd starts the next duetd, which takes up what
	runs. An upgrade of the package does the same.

*USR1*
	Write the recent log (the flight recorder) to the state directory.

# EXIT STATUS

*0*
	Ended as asked.

*64*
	Wrong options.

*78*
	The state directory belongs to another cluster, or cannot be used. systemd does not start it again.

*97*
	An administrator's command made this node leave (*duet cluster stop*). systemd does not start it again.

Any other end is an error; systemd starts it again, at most 5 times in 5 minutes. A node whose duetd stays away is noticed
by the other one.

# FILES

_/var/lib/duet_
	Configuration with its history, state, and the ledger of evidence. Owner duet, mode 0700.

_/run/duet/duetd.sock_
	Where *duet* asks. Owner root, group haclient, mode 0660. There only while duetd runs.

_/etc/corosync/corosync.conf_
	Names and addresses of the two nodes, name of the cluster.

# SEE ALSO

*duet*(8), *duet-execd*(8), *duet-virtd*(8), *corosync*(8), *corosync.conf*(5)
