duet-gate(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: how Duet keeps systemd from starting a second copy of a service.

# NAME

duet-gate - how Duet keeps systemd from starting a second copy of a service

# DESCRIPTION

While Duet manages a service, systemd starts it only on a node where Duet runs it. That holds whoever asks: a
package upgrade, a unit with *Wants=*, a socket, a timer, a certificate hook or you. It needs no setting.

On the idle node, a start is skipped. The command succeeds, so no package upgrade fails, and the unit's journal says
why:

```
server4# systemctl restart nginx
server4# journalctl -u nginx -n 1
... was skipped because of an unmet condition check (ConditionPathExistsGlob=/run/duet/{gate-open,services/.gate-*/nginx.service,
Held back by Duet: only Duet starts its resource nginx. See: duet why nginx. To start it manually, first run: duet resource
unmanage nginx}).
```

The gate stops nothing. On the node that runs the service, *systemctl restart* works as usual.

# WHAT IT HOLDS

*systemd:NAME*, *service:NAME*
	That unit.

*lsb:NAME*
	The unit of that init script, through which *service* and *invoke-rc.d* start it.

*Filesystem*
	The mount unit of its directory.

A known agent that runs the daemon itself, such as *apache*, *nginx*, *redis*, *mysql* or *pgsql*
	The package's unit, on both nodes. An agent with a configuration file of its own leaves that unit alone.

*nfsserver*
	*nfs-server.service*

The gate also holds the parts of those units. A part is a unit that starts and stops with the resource, such as a
service that a target wants and that is *PartOf=* it. The service of a managed socket, timer or path unit is a part
too.

A clone that runs on both nodes has no gate, and may start at boot. A promotable clone and one that uses DLM have a
gate.

# WHEN IT IS OPEN

Each boot begins with the gate shut, even for an unmanaged resource. It opens:

- before Duet starts the resource on this node, or when a probe finds it running there. It shuts when the stop
  begins;
- in maintenance and for an unmanaged resource, once the node has joined the cluster;
- for *duet resource debug-start*.

An open gate stays open while Duet is restarted or upgraded. To start a service manually, unmanage it first:

```
duet resource unmanage nginx
systemctl start nginx
```

# A RESOURCE THAT REQUIRES ANOTHER ONE

systemd does not start one resource for the sake of another. If a unit has *Requires=*, *BindsTo=* or
*RequiresMountsFor=* for a resource, put that resource earlier in the same group, or tie the two by an order and a
colocation. Otherwise the start waits up to 10 s for it, and then fails with the name of the required unit.

# ON A NODE WHOSE DUET IS BROKEN

First make sure that the other node does not run the service, and cannot start it. Then this command opens all gates
of this node:

```
touch /run/duet/gate-open
```

Start the services with *systemctl start*. The file is gone after a reboot, and Duet removes it when the node joins
the cluster again.

# SOCKETS AND PATH UNITS

A socket or path unit that is not a resource stays active on the idle node. If a client connects there, the unit
cannot start its service, and systemd soon marks it as failed. Duet starts it again together with the service. After
such a failure, that start can take 2 s longer. A socket that is a resource belongs in the group of its service. As
a clone it would fail on the idle node.

# STARTS AT BOOT

A start that is held back still starts the units that the service needs. So Duet also removes the links by which a
boot would start a managed unit, within 2 s, and again if a package brings them back. An event on that node names
each link.

In a *.wants*, *.requires* or *.upholds* directory of */etc/systemd/system*, if a boot starts that directory's unit
	Removes it.

Such a link of a unit that no boot starts, as from *systemctl add-requires*
	Keeps it.

*/etc/rc2.d/S01NAME* and the like
	Renames it to *K01NAME*, as *systemctl disable* does.

An alias, a unit of *Also=*, a linked unit file
	Keeps it. With an alias, *systemctl is-enabled* still says *enabled*.

Duet changes no link in maintenance or for an unmanaged resource, and it never enables a unit. To have systemd start
the service after *duet resource delete*, run *systemctl enable --now* on one node.

# WHEN IT ENDS

The gate is gone after *duet resource delete*, *duet cluster destroy* and *duet cluster hand-back*, and when Duet's
package is removed or downgraded to 0.6.0. A node that was away during a deletion loses that gate when it joins.

# LIMITS

- The gate holds only what systemd starts. It does not hold *mount -a*, a program that you run yourself, or an init
  script that is called directly and does not hand over to systemd. Duet then finds a second copy as far as it
  watches the resource.
- A unit that is no resource, and has *Requires=* or *RequiresMountsFor=* for a held one, starts without it. Use
  *BindsTo=* or *Requisite=*, with *After=*, if it must not.
- A node whose cluster is stopped during a maintenance keeps its gates open, until it boots or joins again. It
  cannot learn that the maintenance has ended. Start the cluster there before you end the maintenance.
- Duet does not know which units a wrapper starts by calling *systemctl*. Make those units resources instead.
- A gate for an alias ends when *systemctl disable* removes that alias. Use the unit's own name for the resource.
- If the gate cannot be written, as with a read-only */etc*, *duet-execd* logs that. The health then warns of a unit
  that a boot would start.

*duet-execd* lists the units in */etc/duet/gate*. A generator turns that list into the drop-in *zz-duet-gate.conf*,
which *systemctl cat* shows.

# SEE ALSO

*duet*(8), *duet-events*(7)

_/usr/share/doc/duet/reference/agents.md_,
_/usr/share/doc/duet/reference/checks.md_
