fence_virt.conf(5) "Duet" "Configuration files"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the configuration of the fence daemon.

# NAME

fence_virt.conf - configuration of duet-virtd and fence_virtd

# EXAMPLE

```
fence_virtd {
	listener = "multicast";
	backend = "libvirt";
}

listeners {
	multicast {
		key_file = "/etc/cluster/fence_xvm.key";
		interface = "virbr0";
	}
}

backends {
	libvirt {
		uri = "qemu:///system";
	}
}

groups {
	group {
		name = "web";
		ip = "192.168.122.11";
		ip = "192.168.122.12";
		uuid = "node1";
		uuid = "node2";
	}
}
```

# LANGUAGE

A section is a name followed by braces. A setting is a name, =, a string in quotation marks, and a semicolon. A section
may have a value: *group = "web" { ... }*. A comment runs from # to the end of the line. Names are case-insensitive. A
string must not be empty, has no escape sequences, and may span several lines. Windows line endings and a UTF-8 byte
order mark are accepted.

If a setting or section is repeated, the last one applies, except for *group*, *ip* and *uuid*. Unknown names are
ignored. *duet-virtd --check* shows how the file is interpreted. It and the log warn of each entry that a later one hides.

# SECTION fence_virtd

*listener*
	multicast for the agent fence_xvm, or tcp for fence_virt. (fence_virtd also supports serial and vsock; duet-virtd
	refuses them.)

*backend*
	Must be libvirt. (fence_virtd also supports cpg.)

*foreground*, *wait_for_init*, *debug*
	Numbers, equivalent to the options -F, -w and -d. *module_path* applies only to fence_virtd.

# SECTION listeners/multicast

*key_file*
	Default: /etc/cluster/fence_xvm.key. 4096 random bytes, the same file on this host and on each node, mode 0600.

*interface*
	The bridge that the virtual machines are attached to. Requests that arrive on other interfaces, or are sent to their
	addresses, are not received: an agent that contacts this host by unicast (*multicast_address*) must use an address
	of this interface. If the interface does not exist yet, the daemon starts listening as soon as it appears. Default,
	or _none_: the interface of the route to the multicast group.

*address*, *family*, *port*
	Default: 225.0.0.12, ipv4, 1229; with *family = "ipv6"* ff05::3:1.

*hash*
	Default: sha256. The weakest digest accepted for a request: sha512, sha256, sha1 or none.

*auth*
	Default: sha256. The digest for the callback; it must match the agent's. With none, the daemon cannot verify that a
	node whose request was queued is still waiting, and has not been fenced in the meantime.

# SECTION listeners/tcp

*address*, *family*, *port*
	Default: 127.0.0.1, ipv4, 1229; with *family = "ipv6"* ::1. The address of this host that the nodes have as *ipaddr*;
	it need not exist when the daemon starts. 0.0.0.0 or :: means all addresses of the family. Connections are accepted
	from every interface, so limit them with groups or a firewall.

*key_file*, *hash*, *auth*
	As for multicast.

# SECTION backends/libvirt

*uri*, *uri1*, *uri2*, ...
	The hypervisors, such as qemu:///system or lxc:///system. The daemon looks a domain up on all of them and uses the
	one on which it is active; a definition left behind by a migration is ignored. Reporting a domain as off, and
	powering it off, succeed only if all hypervisors respond. A request fails if the name matches several domains or the
	domain is active on two hypervisors.

*pause_hold*
	Default: 20. Seconds, 0 to 600, for which the power-off of a domain is held while it is paused for a snapshot, dump,
	save or migration, counted from the first request. A domain that resumes in time gets 10 s more to rejoin its
	cluster, or *pause_hold* if that is less. 0 holds nothing. Applies only to duet-virtd.

# SECTION groups

Each *group* specifies which addresses (*ip*) may act on which domains (*uuid*, a domain name or UUID); both settings
may be repeated. *name* is used in the log. With the TCP listener, *ip* is the source of the connection as this host
sees it, after any NAT.

Without this section, any machine that has the key may power any domain on or off. With it, everything that is not
listed is denied; a group without ip or without uuid allows nothing.

Give each cluster one group that lists all its addresses and all its domains, so that its nodes can fence each other and
no other domain. Its requests then also have their own queue, provided that no other group lists any of these addresses
or domains, and that all groups use names or all use UUIDs (see *duet-virtd*(8)).

# SEE ALSO

*duet-virtd*(8), *fence_xvm*(8)
