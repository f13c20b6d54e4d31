duet-stateless(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: the rules for services that move without fencing.

# NAME

duet-stateless - the rules for services that move without fencing

# DESCRIPTION

A service with the meta attribute *requires=nothing* is stateless: Duet starts it without waiting for a fencing.
*requires=quorum* has the same meaning, and *requires=* ends it. It is never a default.
_/usr/share/doc/duet/guides/stateless.md_ shows the usual cases.

A stateless service differs from the default in these situations:

The active node is lost, with or without its fence device
	*requires=nothing*: Starts when corosync reports the loss. Default: Starts after a fencing, or after a person's
	confirmation.

A node boots while the other one is down
	*requires=nothing*: Starts. Default: Waits.

Only corosync's packets are lost
	*requires=nothing*: Stays, because the active node still answers for the address. Default: Stays; one node is
	fenced.

The active node's programs hang, and its kernel still answers
	*requires=nothing*: The same. If no fencing can come, it starts without. Default: Starts after the fencing.

The network splits, with clients on both sides
	*requires=nothing*: Runs on both sides, until a fencing succeeds or the nodes rejoin. Default: Runs on one side.

The active machine is paused for a snapshot, and resumes unfenced
	*requires=nothing*: Runs on both nodes until they have rejoined. Default: Has waited for it.

The lost node stays *UNCLEAN*, and most changes are refused. If it is really off, *duet stonith confirm NODE* allows
them. After a takeover the health is WARNING, with the code *resource\_unfenced*:

```
hagroup runs on server4 beside server1, which has not been fenced and may run it too
```

# WITH AND WITHOUT A FENCE DEVICE

A pair whose resources are all stateless needs no device. Fencing stays enabled, the health is OK, and no fencing is
tried. Both nodes need Duet 0.7.0. Any other resource still needs a device: it does not start without one, and the
stateless ones run regardless.

With a device, the fencing goes on as always, and all other resources wait for it. The node that had the service is
still the preferred survivor. If it lives and reaches a device, it powers off the node that has taken over.

# WHEN IT STARTS

The survivor asks the network for the addresses of the service, by ARP or neighbour discovery, whatever the agent
is. It begins when the peer's heartbeat is overdue, so the result is there when corosync reports the loss. The same
rule holds for every address, and for what must run beside it, while *stonith-enabled=false*.

What follows depends on the result:

Nobody answers, or the interface uses no ARP, as *lo*
	The service starts.

Another machine answers
	It waits, and asks again. After the last answer, the silence must last as long as corosync's detection time.

The interface is missing, is down or has no carrier
	It waits, and asks again.

Waiting counts no failure. *duet why* says which case it is, and the journal names the machine that answers. The
node that had the service asks in the same way before it restarts an address. A disabled address is not asked for,
nor is one with *duplicate\_check=false*. If an earlier member may create the interface, that member starts first.

Duet asks from the node's own address in that network, which anti-spoofing filters pass. For one or two addresses it
also sends a probe without a sender. It sends at most 8 questions a second, unless the node lacks more than 8
addresses; then it sends one for each.

Nothing is taken over without fencing:

- without corosync, or on a node that has lost the vote of a quorum device;
- while the *duetd* of the other node runs, but the two cannot work together;
- while corosync still sees the other machine, and only its *duetd* is gone. If no fencing can come, this ends after
  30 s;
- if the cluster, a node or a member of the service was in maintenance or unmanaged at the loss;
- while systemd would start another resource or a mount with one of its units;
- after *duet stonith cancel*.

## A frozen node

The kernel of a frozen node still answers for its addresses, and so does a switch that answers from its table. The
survivor then asks the peer's *duet-admind*. Once that has been silent for the detection time too, the peer's answer
stops counting. This applies only where no fencing can come: fencing is disabled, no device covers the peer, or an
attempt has failed. The nodes must be paired. A filter that drops all IP packets between the nodes looks the same,
so the service then runs on both, as it would under keepalived.

## A lost carrier

While its peer is absent, a node gives up the whole service if one of its addresses loses the carrier. So the two
addresses of a gateway move together. It does the same if an address has failed and the peer answers for it. The
service starts there again when all its addresses are free.

## Whether it would work

Every 20 s the idle node asks for the addresses. If it cannot ask, or if a machine other than the peer answers, that
is a readiness fault. *duet simulate --down=server1* shows which services would move; with a fence device, add
*--fence-host-down*.

# A NODE THAT BOOTS ALONE

A stateless service starts once nobody has answered for its addresses for the detection time. The node gains no
quorum and fences nobody, and all other resources wait. It follows the configuration that it last stored, with its
standby, maintenance and *disable*. It knows no change that was made while it was off. The health says so:

```
hagroup runs on server4, which has started alone with the configuration that it last stored; server1 may run it too
```

# WHEN THE OTHER NODE RETURNS

If both nodes run the service, one copy stays and is not restarted, whatever *multiple-active* says. The first rule
that fits decides:

. A copy on a node that has booted alone yields to one on a node that had joined.
. The copy stays whose node has heard other machines during the split. For that, each node asks two of its
  neighbours once a second.
. The copy that took over stays. If both did, the placement chooses.

The other node first removes its address, and then stops the rest. The address that stays is announced again. After
that the usual placement applies, so a preferred node gets the service back. Beside 0.6.0 only the last rule
applies.

With fencing disabled these rules hold for a service of addresses, routes, haproxy, nginx and Apache. For any other,
*multiple-active* does.

# WHAT IS ACCEPTED

The service is the resource or group with the attribute, and all that mandatory orders and colocations tie to it.

Whether Duet accepts a part depends on its kind:

A floating address
	Accepted: Required. Not in another network namespace.

A route, haproxy, nginx or Apache
	Accepted: Yes.

A clone of those, with the address beside it or on its own
	Accepted: Yes. Set the attribute on the address or its group, not on the clone.

Any other systemd unit
	Accepted: With *--force*. Make sure that two copies do no harm.

Any other agent, and anything with storage, DLM or a promoted role
	Accepted: No.

Duet checks this at every change, so it also refuses a new member or constraint that breaks the rules. All members
of a group need the attribute, so set it on the group. If constraints tie the parts together, set it on each, the
address first. It is refused in the resource defaults.

*requires* counts only together with *starts-unfenced=true* on the same object. The commands that set meta
attributes add that mark, and so does *duet apply* for a new value. A value that an earlier version has stored, or
that comes from Pacemaker's CIB, lacks it and has no effect. While fencing is enabled, a change that would add such
a value is refused; set it with *duet resource meta* afterwards.

# WHAT SYSTEMD STARTS WITH A UNIT

A unit can pull in others: by *Requires=*, *Wants=*, *BindsTo=*, *Upholds=*, *RequiresMountsFor=* or *OnFailure=*,
or as a socket, timer or path, and also through further units. The lost node may still use them. So a stateless unit
must not reach:

- a resource outside its service, except a clone that runs on both nodes without DLM;
- a mount, automount or swap unit that is not active. What is mounted anyway, such as */var*, does no harm.

Duet refuses the attribute, and a later resource that such a unit would start. After *--force*, or if you change the
units later, the health warns. The survivor also looks at the units during each takeover. If it finds such a
dependency, the whole service waits for the fencing, and the journal says why. Duet cannot see what a unit's
programs start or mount themselves.

# SEE ALSO

*duet*(8), *duet-readiness*(7)

_/usr/share/doc/duet/incidents/nothing-is-taken-over.md_,
_/usr/share/doc/duet/reference/fence-host.md_,
_/usr/share/doc/duet/reference/fencing.md_,
_/usr/share/doc/duet/reference/resources.md_
