duet-virtd(8) "Duet" "Fence daemon"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the fence daemon on the host of the virtual machines.

# NAME

duet-virtd - powers libvirt domains on and off for the fence agents of their cluster

# SYNOPSIS

*duet-virtd* [*-F*] [*-w*] [*-d* _LEVEL_] [*-f* _FILE_] [*-p* _FILE_]

*duet-virtd* *setup* [*--listener* *multicast*|*tcp*] [*--address* _IP_] [*--interface* _IF_] [*--domains* _NODE:DOMAIN,..._] [*--uri* _URI_] [*--key-file* _FILE_] [*--from* _NODE_ *--token* _CODE_] [*--no-restart*] [*-f* _FILE_]

*duet-virtd* *-c* | *--check* | *--status* | *-l* | *-V* | *-h*

# DESCRIPTION

The daemon runs on the host on which the cluster nodes run as virtual machines or containers. It receives requests from
*fence_xvm*(8), verifies that they were signed with the shared key, calls the agent back, and powers the domain on or
off through libvirt. It replaces fence_virtd and reads the same configuration file, *fence_virt.conf*(5); both the
original agent and Duet's work with either daemon. Only one of the two daemons can run, because both use port 1229.
If the host is itself a cluster node, *duetd*(8) also uses that UDP port for host notices, so one of them needs a
different port.

With the TCP listener instead of multicast, the agent *fence_virt* connects to the daemon. Key, groups, queues and
actions are the same. A connection has 2 s to send a signed request. At most 64 may be without one; beyond that, the
address that has most loses its oldest.

The daemon consists of several processes. The _parser_ handles network input; it runs as an unprivileged user without
capabilities. The _helper_ talks to libvirt; it accepts requests only from the parser and has no network access. For each
hypervisor, an event listener with the helper's privileges reports stopped domains to the parser and the helper.
A supervisor restarts
the listener if it dies, and a standby process replaces the supervisor. Start the daemon as root; it sets up these
processes and their privileges itself, with or without systemd. Its unit starts before _libvirt-guests.service_ and stops
after it, so the guests can be fenced until they have shut down.

# SETUP

*duet-virtd setup* writes the configuration and the key without prompting, runs the same checks as *--check*, and prints
the next command to run. Existing settings are kept unless an option overrides them.

*--listener* *multicast*|*tcp*
	The listener; the daemon runs one at a time. Default: that of the file, otherwise multicast. The key stays the same.

*--address* _IP_
	The address of the TCP listener, or the multicast group. Default for TCP: the first address of the interface.

*--interface* _IF_
	The interface that the nodes are attached to. Default: the bridge that has domain interfaces, if there is exactly
	one; otherwise virbr0.

*--domains* _NODE:DOMAIN,..._
	Allow these nodes, given by name or address, to power these domains on and off. They are added to the groups that
	exist; whatever no group allows is denied. Default with *--from*: the addresses and the host map of that pair,
	unless a group lists one of its domains already, or the file exists and has no groups. A new file is not written
	without domains.

*--uri* _URI_
	The hypervisor. Default: qemu:///system.

*--key-file* _FILE_
	Default: /etc/cluster/fence_xvm.key.

*--from* _NODE_ *--token* _CODE_
	Fetch the key from this node (TCP port 2224). *duet stonith key distribute* and *rotate* print the full command on
	the node. If _CODE_ is *-*, the code is read from standard input. If this host already has a different key, that key
	(_FILE_.former) remains valid until the nodes have the new one. Without *--from*, a key is generated if none exists.
	Only one setup at a time can change keys.

*--no-restart*
	Do not restart a running daemon after a change of its key, groups, listener, address or interface. The daemon
	reads keys and configuration only when it starts.

# OPTIONS

*-f* _FILE_
	Configuration file. Default: /etc/fence_virt.conf.

*-F*
	Stay in the foreground and log to standard error (to the journal if systemd has started it).

*-w*
	Start even if libvirt does not respond, and wait for it. Without this option the daemon exits with status 1 after 5
	s.

*-d* _LEVEL_
	With a level above 0, also log queries (status, list, monitor).

*-p* _FILE_
	PID file. Default when running in the background: /run/duet-virtd.pid.

*-c*
	Prompt for the listener, addresses, interface, key file and hypervisor, then show and write the resulting
	configuration. The previous file is kept as _FILE_.bak; comments are not carried over.

*--check*
	Check everything that a fence request needs: the configuration, the key and its file mode, the user, the address or
	interface, multicast, bridge settings, libvirt, and the domains listed in groups. Exits with status 1 if a check
	fails.

	It warns of each QEMU domain that has no panic device or has on_crash=restart, and prints the *virt-xml*(1) command
	that corrects it. With groups, only their domains are examined; without, at most ten are named.

*--status*
	Show the running daemon's counters: requests served, and requests refused by reason. Needs root. Each line is
	a fixed key and its value. *lanes in use* counts the locks that running power actions hold, *questions answered* the
	status and list requests, and *ends of domains told* the domain stops that were reported to the nodes.
	*connections accepted* and *dropped: incomplete request* concern the TCP listener.

*-l*
	List the listeners and backends. *-V* shows the version, *-h* the help.

*--user* _NAME_
	The user that the parser runs as. Default: duet-virtd.

*--helper-user* _NAME_
	The user that the helper runs as; it needs access to libvirt. Default: root without capabilities.

*--state-directory* _PATH_, *--run-directory* _PATH_
	Directories for the record of received requests, which ensures that a replayed request is never served. Defaults:
	/var/lib/duet-virtd and /run/duet-virtd; the run directory must be on a tmpfs. A request is recorded in the run
	directory immediately, so that the record survives any exit of the daemon, and on disk a few milliseconds later, so
	that it survives a power cut. A hung or full disk does not delay requests; *--status* shows how many are waiting to
	be written. Several daemons on one machine each need their own directories.

# ACTIONS

*off*
	Destroys the domain, then queries libvirt again. The action succeeds only if every configured hypervisor reports the
	domain as shut off. A paused or crashed domain is powered off too. A container is suspended first, so that libvirt
	kills it at once.

	A domain whose emulator hangs is powered off even if a stuck call holds libvirt's job lock. The exception is a
	domain that came by migration and hangs during a job, because it looks as if it were still arriving. libvirt takes about
	10 s to kill such an emulator. If it hangs in the final pause of a migration, the action fails, because the domain
	may already run on the other host.

	While the domain is paused for a snapshot, dump, save or migration, the request is held: see *pause_hold* in
	*fence_virt.conf*(5). It does not block the queue meanwhile.

	If libvirt stalls for more than 2 s before the domain is powered off, the request is dropped and the agent fails. The
	requester may have been fenced itself in that time.

	An outgoing migration is aborted first, and an incoming migration is waited for. The action fails if the migration
	cannot be aborted or does not finish in time, or if the domain has moved to another host.

	A domain that was already off before libvirt started may be a _leftover definition_ from a migration. It is reported
	as off after a delay of half a second, so that another host on which the domain is running also receives the
	request.

	A saved memory image (virsh managedsave) is removed, also before *on*, because starting from it would resume the old
	boot.

*reboot*
	Powers the domain off, verifies that, and powers it on, even if it was off before. A possible leftover definition
	(see *off*) stays off, as with fence_virtd. If the domain cannot be powered on again, or its start takes longer than
	20 s, the daemon logs that and still reports success, because the fencing itself succeeded.

*on*
	Starts a domain that is off. A crashed domain is destroyed and then started. A possible leftover definition (see
	*off*) is started after a delay of half a second, and only if the agent is still waiting; the agent has disconnected
	by then if another host started the domain. A transient domain that this daemon powered off within the last minute is
	created again from its last definition.

*status*
	Reports off for a domain that is shut off or crashed, and on for every other state. A saved domain is on until it
	has been powered off, because it can resume. An unknown domain is a failure,
	not off. However, a transient domain that this daemon powered off is reported as off for one more minute.

	A transient domain is also reported as off for one minute after libvirt has reported it as crashed, shut down or
	destroyed. This daemon must last have seen the domain running outside any migration. *status*, *off* and *reboot*
	then succeed after half a second, in which other hosts can answer. Such a domain is not created again.
	A save, or an absence without a report, does not count.

*monitor*
	Succeeds if every configured hypervisor is connected and the domain, if one was given, exists.

*notices*
	When a domain crashes, panics or is powered off, the daemon immediately notifies its cluster with a signed datagram
	(a host notice). The notice goes to the addresses in the groups that list the domain or, without groups, to the
	multicast group. With the TCP listener and no groups, it goes to the last 64 addresses that got an answer since the
	daemon started. A node listens for notices if its fence device has *notice=yes*; it uses the UDP port with the
	number of the listener's port, which the node's firewall must allow. On a notice, the node queries the status of
	the domain and fences it if the status is off. A kernel panic is detected only if the domain has a panic device
	and kdump is not loaded: see _/usr/share/doc/duet/reference/fence-host.md_ on a node.

	With a single local hypervisor, the daemon also sends a notice with each status answer "on". From these a node learns
	that this daemon serves both nodes, and shortens its fencing delay to at most 1 s. It skips the delay if the notice
	says that its peer is suspended or has all its network ports down.

Power actions for one cluster run one at a time, from a queue. Groups that share an address or a domain are treated as
one. Such a combined group has its own queue if it lists two or more domains and none of them appears in several groups.
All other domains share one queue, as do all domains if no groups are configured. This is because the peer of a group's
single domain could be any other domain, and a name in one group could denote the same domain as a UUID in another. The
log and *--check* show which groups share a queue.

Once its action has begun, a requester gets a response within 20 s.
If libvirt is still working on the action by then, the queue stays blocked
until the action has finished, because it may still take effect. Meanwhile, requests for that queue are refused, and the
log names the action.

When a request reaches the head of the queue, the requester must prove within 1 s that it has the key and is still
waiting, and its connection must still be open when libvirt is called. As a result, if two nodes fence each other,
exactly one succeeds. fence_virtd does not guarantee this.

On a clean shutdown (SIGTERM), the daemon waits for the actions in progress to finish. If the parser is killed or
crashes, systemd also kills the helper (KillMode=mixed); a domain that was being rebooted may then stay off.

# DIFFERENCES FROM FENCE_VIRTD

- reboot powers on a domain that is off, unless it was already off before libvirt started.
- status fails for an unknown domain, and reports off for a crashed one.
- An empty group or an empty groups section allows nothing, instead of everything.
- A request from an address that is in no group gets no response. An agent sends one request for each of its
  addresses, and the one from a listed address is used.
- A group entry is compared with both the name and the UUID of the domain, whichever of them the agent sent.
- The key file must be owned by root and unreadable for other users; the daemon does not correct this silently. It
  never falls back to working without a key.
- A replayed request is never served, even after a restart.
- Requests that wait for an unreachable address or a slow hypervisor do not block other requests.
- Invalid options are errors. When the daemon starts in the background, the exit status shows whether it is serving.
- The TCP listener honours *auth*. fence_virtd takes that setting for *hash*, and always challenges with sha256.
- The serial and vsock listeners and the cpg backend are not supported and are refused.

# EXIT STATUS

*0*: success, or terminated by a signal. *1*: a problem with libvirt, the port, the disk or another instance; retrying
may help. *64*: invalid usage. *78*: the configuration, key or user must be corrected.

# FILES

/etc/fence_virt.conf, /etc/cluster/fence_xvm.key, /etc/cluster/fence_xvm.key.former, and an empty .lock file next to
them

/var/lib/duet-virtd/replay-_KEY_
	The record of received requests: 8 MiB for each key that was ever used, named after a digest of the key. Remove a
	file only if you are certain that its key has been destroyed.

# SEE ALSO

*fence_virt.conf*(5), *fence_xvm*(8), *duet*(8)
