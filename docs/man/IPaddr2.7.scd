IPaddr2(7) "Duet" "Resource agents"

; SPDX-License-Identifier: Apache-2.0
; Manual page of the native IPaddr2 agent.

# NAME

IPaddr2 - resource agent for a virtual IPv4 or IPv6 address

# SYNOPSIS

*duet resource create* _VIP_ *ocf:duet:IPaddr2* *ip=*_ADDRESS_ [*cidr_netmask=*_LENGTH_] [_parameter_=_value_...]

*/usr/lib/ocf/resource.d/duet/IPaddr2* _start_|_stop_|_status_|_monitor_|_validate-all_|_meta-data_

# DESCRIPTION

The agent adds one address to one node and announces its new location to the neighbours. It accepts the parameters of
ocf:heartbeat:IPaddr2 that concern a single address. If that agent is not installed, the name ocf:heartbeat:IPaddr2
refers to this agent; ocf:duet:IPaddr2 always does.

It needs no other program: it changes addresses through netlink, and sends announcements and the duplicate address check
through a packet socket.

# PARAMETERS

Boolean values are yes, true, on, 1 and no, false, off, 0. Any other word is refused.

*ip* (required)
	The address without prefix length.

*nic*
	The network interface. Default: the interface that has an address in the same network; the longest prefix wins.
	Required for link-local IPv6 addresses. An interface that is down and has no other address is brought up.

*cidr_netmask*
	Prefix length or, for IPv4, a mask such as 255.255.255.0. Default: that of the existing address in the same network.

*broadcast*
	IPv4: an address, + (all host bits set, the default) or - (all cleared).

*iflabel*
	IPv4: label appended to the interface name; together at most 15 characters.

*duplicate_check* (true)
	Refuse to start while another host has the address. *run_arping=true* is equivalent. An answer with the hardware
	address of the other node does not count once Duet knows that this other node has given the address up. Nor
	does that of a proxy, a host that also answers for this node's own address.

*arp_refresh* (60)
	Seconds between the announcements of a running address; 0: none. It needs *duplicate_check*.

*drain_ms* (0)
	Before a stop removes the address, new TCP connections are held back, and the open ones get at most this many
	milliseconds to end, up to 5000. It needs nftables in Linux 5.12 or later.

*nodad* (false)
	IPv6: skip the kernel's duplicate address detection, so that the address is usable immediately. The detection is
	also skipped after duplicate_check.

*noprefixroute* (false)
	Do not add a route for the network of the address.

*preferred_lft* (forever)
	IPv6: preferred lifetime in seconds. With 0 the address is never the source of a new connection.

*arp_count* (5), *arp_interval* (200)
	Number of initial announcements, and the milliseconds between them.

*arp_count_refresh* (0)
	Number of announcements sent with each monitor.

*arp_bg* (true)
	Send all announcements after the first in the background.

*flush_routes* (false)
	Flush the IPv4 routing cache after a stop.

*network_namespace*
	Name of the network namespace to add the address in.

*arp_sender*, *send_arp_opts*, *lvs_ipv6_addrlabel_value*
	Accepted and ignored.

*lvs_support*, *lvs_ipv6_addrlabel*, *mac*, *clusterip_hash*, *unique_clone_address*, clones with globally unique instances
	Not supported. Values other than the defaults are refused with exit code 6.

# ACTIONS

*start*
	Finds the interface, checks that no other host has the address, then adds and announces the address. The check sends
	three probes within 40 ms; the address is free if no reply has arrived 60 ms after the first. While a host
	replies, the check is repeated for up to 3 seconds, because a node that was just powered off may still reply
	briefly; after that the start fails and reports the host's MAC address. The start also fails if the interface is
	down or has no carrier.

*stop*
	Removes the address; succeeds if the address is already absent. Other addresses in the same network are kept,
	regardless of promote_secondaries.

*monitor*, *status*
	Checks that the address is present and that its interface is up and has a carrier. The prefix length is not
	compared. With the meta attribute *check-carrier=false* the interface is not checked, and a start needs no carrier.
	Duet gives that attribute to its monitors, because it watches the carrier itself.

*validate-all*
	Checks the parameters. With OCF_CHECK_LEVEL=10, also checks that this node has an interface for the address.

*duet-execd*(8) has one process carry out the same action for all addresses that are due together. It uses the action
*batch* for that, which is not meant for other callers.

# ANNOUNCEMENTS

An announcement is one gratuitous ARP request and one reply, or one unsolicited neighbour advertisement. The first is
sent before start returns. With arp_bg, a separate process (_ipaddr2-arp_) sends the rest: arp_count announcements at
arp_interval, and more after 1, 2, 3, 4.5, 8, 15 and 30 seconds in case a switch did not forward the first ones. The
process serves all addresses that were started together. It checks them before each round, exits when the last one is
removed, and never runs longer than 65 seconds.

# EXIT CODES

*0*
	Success; for monitor: running.

*1*
	Failure: another host has the address, the interface is down or has no carrier, or the kernel rejected the change.

*2*
	The label is too long for the interface that was found on this node.

*3*
	Unknown action.

*4*
	start and stop need root.

*5*
	This node has no interface for the address, or the network namespace does not exist.

*6*
	A parameter is invalid.

*7*
	For monitor: the address is not on this node.

For every failure except 7, the agent prints a reason on standard error after _ocf-exit-reason:_.

# EXAMPLE

```
duet resource create VIP ocf:duet:IPaddr2 ip=192.168.122.100 cidr_netmask=24 op monitor interval=30s
```

# SEE ALSO

*duet*(8), *ip-address*(8), RFC 5227 (IPv4 address conflict detection), RFC 4861 (neighbour discovery)
