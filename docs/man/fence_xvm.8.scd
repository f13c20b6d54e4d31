fence_xvm(8) "Duet" "Fence agents"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the fence agents for libvirt domains.

# NAME

fence_xvm, fence_virt - fence agents for libvirt virtual machines and containers

# SYNOPSIS

*fence_xvm* *-o* _ACTION_ [*-H* _DOMAIN_] [_options_]

*fence_virt* *-T* _ADDRESS_ *-o* _ACTION_ [*-H* _DOMAIN_] [_options_]

*fence_xvm* | *fence_virt* < _lines key=value_

# DESCRIPTION

The agent asks the daemon on the hypervisor host, *duet-virtd* or *fence_virtd*, to power a domain off or on. It sends a
signed datagram to a multicast group. The host calls back over TCP, both sides prove that they hold the same key, and
the host performs the action and responds with one byte. The wire format, options, metadata and exit status match those
of fence-virt's fence_xvm, so the two agents are interchangeable. *fence_virt* connects to one host instead, and needs
no multicast: see *FENCE_VIRT* below.

Without options, the agent reads one _key=value_ pair per line from standard input. Keys are case-insensitive. Anything
after the first space that is not at the start of the line is ignored, as are lines that begin with #. Unknown keys are
ignored with a warning on standard error.

Results go to standard output and all other messages to standard error. Failures are also written to the system log.

# OPTIONS

Each option is followed by its key for standard input, and by its default in parentheses.

*-o*, action (reboot)
	*off*, *on*, *reboot* and *status* act on the domain. *monitor* checks that the host responds and knows the domain,
	if one is given. *list* and *list-status* print the domains that are visible to this node. *metadata* prints the
	agent's metadata. *validate-all* checks the options and the key. *null* makes a round trip that always fails. The
	key *option* is an alias for *action*.

*-H*, port; *-n*, plug; domain
	Name or UUID of the domain, 1 to 63 characters. If it is given more than once, the values must be identical.

*-k*, key_file (/etc/cluster/fence_xvm.key)
	The key that the host and the nodes share. The first 4096 bytes of the file are used unmodified.

*-a*, multicast_address (225.0.0.12, or ff05::3:1 with IPv6)
	The multicast group that the host listens on. With a unicast address, only that host is contacted.

*-i*, ip_family (auto)
	*auto*, *ipv4* or *ipv6*. auto uses the family of the address if one is given, otherwise IPv4.

*-p*, ipport (1229)
	UDP port of the host.

*-l*, callback_port (the value of ipport)
	TCP port on which the agent listens for the callback; 0 means any free port. Concurrent agents take turns on a fixed
	port: each keeps it for about 0.6 s at most while another waits. If another program has the port for 0.5 s, the
	agent also tries a free one.

*-c*, hash (sha256); *-C*, auth (sha256)
	*sha512*, *sha256*, *sha1* or *none*: the digest for the datagram (hash) and for the callback (auth). hash must be
	at least as strong as the host requires; auth must match the host's setting. sha1 and none cause a warning.

*-t*, timeout (30)
	Seconds to wait for a host to call back, and again for each of its responses.

*-r*, retrans (20)
	Interval between retransmissions of the request, in tenths of a second. The request is sent at least once.

*-w*, delay (0)
	Seconds to wait before off, on, reboot and null.

*-u*, use_uuid (0)
	Declares that the domain is given as a UUID. Hosts do not need this.

*-R*, report_hold (0)
	Exit with status 4 or 5 at once if *duet-virtd*(8) holds the power-off of a paused domain. *duetd*(8) sets this itself.
	Without it, the agent waits until the hold ends, and fails if the domain has resumed.

turn
	Only on standard input, with status: ask *duet-virtd*(8) for the turn to fence. *duetd*(8) sets this itself.

avoid_addresses
	Only on standard input: send no request from these addresses, which are separated by commas. *duet cluster link
	update* sets this for its test. A key that begins with this name continues the list.

*-d*, debug
	Print debug output on standard error.

*-h*, *-V*
	Show help; show the version.

Numbers are written as in C: 30, 0x1e, 036.

# EXIT STATUS

*0*
	Success; for status: the domain is on.

*1*
	Failure, no response, or invalid usage.

*2*
	For status: the domain is off. fence_virtd also returns this for an unknown domain (duet-virtd returns a failure),
	so it does not prove that a machine is down. Only exit status 0 from the off action does.

*3*
	The groups configured on the host do not permit the action.

*4*
	With *report_hold*: the host holds the power-off. Ask again.

*5*
	With *report_hold*: the pause is over, and the host holds the power-off for up to 10 s more.

*6*, *7*, *8*
	With *turn*: the domain is on, and the turn is given, taken by the other node, or withheld.

Any other status is an undefined response code from the host.

# DIAGNOSTICS

The host does not respond to a request that it rejects, so a timeout can have several causes. The agent distinguishes
these cases:

*Timed out waiting for response*, No host called back
	The daemon is not running, has not joined that multicast group on this network, has a different key or requires a
	stronger hash, or the host's firewall drops the datagram. Compare the key fingerprints on both sides.

*Timed out waiting for response*, The host ... called back ... but something on this machine drops that connection
	The node's firewall blocks the callback. The agent detects this with a packet socket, from the second datagram on.

*Invalid response to challenge*
	The machine that called back does not have the same key. The message says so if the keys differ only in a trailing
	newline, or if the host uses a different algorithm.

*Operation failed*, The host ... knows no domain
	The domain name is wrong, or a group hides the domain, or the host that runs it does not answer. The message names
	each host that has answered, and lists the domains that are visible to this node.

*Permission denied*
	The groups in fence_virt.conf do not allow this node to act on the domain.

# FENCE_VIRT

*fence_virt* connects to the TCP listener of one host. Its actions, key, exit status and options are those above, except
that it has no *-a*, *-i*, *-l*, *-r* and *-u*, and that *-p* is a TCP port.

*-T*, ipaddr
	IPv4 or IPv6 address of the host; not a name, and not link-local.

*-D*, serial_device; *-P*, serial_params; *-A*, channel_address; *-S*, vsock
	For the modes that only the original agent has. Without ipaddr, or with vsock, the call is handed to
	/usr/sbin/fence_virt of the package fence-virt, and fails if that is not installed.

The agent tries to connect for 5 s, or for *timeout* if that is shorter. It repeats a power request only if the host has
closed the connection without sending anything, and at most twice.

*Unable to connect to the host*
	Its daemon is not running or has another listener or address, or a firewall blocks the port.

*The host ... rejected the request*
	The keys differ, the host requires a stronger hash, or this node's address is in no group. The host's log says which.

A Duet cluster always runs /usr/libexec/duet/fence_virt. /usr/sbin/fence_virt, which Pacemaker runs, is a link to it
only while the package fence-virt is not installed.

# DIFFERENCES FROM THE ORIGINAL AGENT

Each difference corrects a defect in the original (version 4.12.1) that no correct use depends on:

- An unknown option, or an argument that is not an option, exits with status 1 instead of printing help with status 0.
- Without a usable key, nothing is sent: the agent does not silently fall back to *none* or trust an unauthenticated
  callback. An empty key and a key of all zero bytes are not usable.
- *validate-all* also checks the key.
- A key file that is writable by anyone but its owner is refused, because another user could have replaced the key.
- *monitor* with a domain fails if the host does not know that domain or does not permit it.
- A truncated list is a failure and prints nothing; the original loops forever or prints a partial list.
- With a timeout shorter than retrans, the request is sent once; the original never times out.
- Messages and debug output go to standard error, because Pacemaker would parse them as machine names on standard
  output. A usage error prints one line that refers to *-h*; the help is printed only on request.
- The agent exits with status 1 instead of 255 if no response arrives within the timeout after the callback, or if it
  has no port to listen on.
- plug and port (Pacemaker sends both) are accepted if they agree.
- An address that does not match the address family is refused; the original waits until it times out.
- Trailing garbage after a domain name, which fence_virtd sends, is removed.
- With IPv6, each datagram is sent through the interface that has the address named in the datagram.
- Interfaces that are down are skipped, and the number of addresses is not limited.
- Long lines on standard input are not split.
- A callback from a machine without the key does not end the run, so the real host can still call back.
- If several hosts have the same key, the result comes from the host that can perform the action, not from the first
  one that fails. For *status*, on takes precedence over off, and off over a failure. *off* and *reboot* wait until
  every host that has the key has finished, because a domain may be off on one host and running on another. (With
  several fence_virtd hosts, *status* may still return the "off" of a host that does not know the domain; duet-virtd
  does not respond that way.) *list* waits 0.3 s for further hosts and prints one combined list; if two hosts have the
  same domain, the running one is listed.
- A query (*status*, *list*, *monitor*) is retried if a busy host closes the connection.
- If a host with a unicast address refuses the request, for example while its daemon restarts, the request is retried
  until the timeout.
- If no address is set, retransmissions also go to the all-hosts group (224.0.0.1 or ff02::1), which a bridge with
  IGMP snooping and no querier still forwards.

The protocol has one limitation: the response byte is not signed. Keep other machines off the network between the hosts
and the nodes.

# FILES

/etc/cluster/fence_xvm.key
	The key: 4096 random bytes, mode 0600, the same on the host and all nodes.

/run/fence_xvm.lock
	Coordinates the turns on the callback port, and records the requests that a host may still have queued. An agent
	that may not open it works without either.

# SEE ALSO

*duet*(8), *duet-virtd*(8)
