duet-readiness(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: how a node tests whether it could run the services.

# NAME

duet-readiness - how a node tests whether it could run the services

# DESCRIPTION

Each node examines whether it could run the resources, so that you learn of a fault before a failover does.

A node does so every 30 s, after each change, before a planned step, and every few seconds while it has a fault.
*duet why NODE* lists its faults, and the JSON status has them as *unready*. Readiness holds back no failover.

# WHAT IS FOUND WITHOUT ANY SETTING

haproxy, nginx, Apache, Samba
	The server's own test rejects its configuration. haproxy would bind a taken port or a foreign address.

Units
	The unit, or one that it requires or activates, is missing, masked or cannot be loaded. Its user, group, program,
	*WorkingDirectory* or *EnvironmentFile* is missing. A *Condition* or *Assert* on a path is not met.

Services
	It can start outside the cluster, because its gate is missing or was opened. Another program holds a TCP port on
	which it listens on the other node.

Wrappers and targets
	A unit that it has started would outlast its stop.

Addresses that start without fencing
	The node cannot ask for one, or a third machine answers.

Stateless units
	systemd would start another resource or a mount with it.

Two services
	They listen on the same address and port, and a failover would put them on one node.

File systems
	The device is missing or was renamed. */etc/fstab* mounts it too.

LVM and DLM
	See _/usr/share/doc/duet/reference/storage.md_.

Floating addresses
	The interface is missing, down, or without a carrier unless *check-carrier=false*.

corosync
	*corosync -t* rejects its files, so the node could not return after a reboot. *duet doctor* shows the complaint.

Something missing is no fault if shared storage, an earlier resource, or a unit that starts with the service may
provide it. A clone on both nodes may start at boot, unless it is promotable or uses DLM. The active node examines
only configurations, masked units, starts at boot, the units that others start, and shared disks. Disabled resources
are not examined, nor those with the meta attribute *readiness=false*.

# THE TEST OF A CONFIGURATION

The health, *duet doctor*, *resource create* and roll-outs use the same test. Duet runs the server in its test mode,
such as *haproxy -c*, with the unit's options, variables, user, directories and bind mounts. It runs no
*ExecStartPre=*, and no wrapper but the packaged *apachectl*. The test changes no file and listens on no port.

A failed test is a fault, refuses a roll-out, and makes *resource create* warn, or refuse for haproxy. The server's
complaint can repeat a password, so only administrators see it; others get the file and line.

In these cases the configuration is not tested. Doctor, *duet why NODE* and the JSON status (*untested*) say why,
and the health stays OK. You can add a test of your own.

- The unit or agent starts a wrapper or an unknown program, or has *RootDirectory=*, *RootImage=*,
  *NetworkNamespacePath=*, *DynamicUser=* or *envfiles*.
- The server lacks a file below */run*, or one that its credentials, *ExecStartPre=* or a unit that starts with it
  may provide.
- The server needs a file on the cluster's storage, or runs here after a resource that may provide storage. The
  routine test must not delay an unmount. A roll-out still tests on the active node.
- The test takes more than 10 s, which refuses a roll-out, or the kernel is older than Linux 5.12.

These faults pass the test, and only a start shows them:

Apache
	A key that does not match its certificate; an address that the node lacks.

Apache, nginx
	A new port that another program holds.

nginx
	A wrong address that is listed after a floating one.

haproxy
	A Unix socket or *chroot* in a missing directory.

All
	A failing *ExecStartPre=*; an access that only the unit's sandbox or SELinux forbids.

# COMPARED FILES

The health warns if a file in a resource's *ready-files* cannot be read, or has differed between the nodes for two
minutes. *duet init* puts the equal files of haproxy, nginx or Apache there, by their base names in the server's
directory. Without that, only doctor compares haproxy's configuration.

Every file that a roll-out has written is compared too, without an entry in *ready-files*. At its next examination, the health warns
if one node lacks it. Delete it on both nodes to end its comparison. Other files in its directory may differ, unless
there are more than 48 rolled-out files: the directories with the most are then compared as a whole.

The health takes the file of the serving node as right, and names the other node. For a clone, the serving node is
the one with the address that follows the clone. If no single node serves, the health says only that the files
differ.

In a directory such as *conf.d*, all entries count, except names that begin with a dot or end with *~*. Links are
followed through directories that only root can write. Storage that only the other node has mounted is skipped.

# CERTIFICATES

The health warns before a PEM certificate in a compared file or directory expires: 14 days or a fifth of its
lifetime before, whichever is shorter. So a certificate for 90 days is reported after 76, and one for 6 days after
4.8.

```
Health: WARNING - the certificate /etc/haproxy/site.pem of haproxy expires on 2027-03-01 (UTC)
```

Only the first certificate of a chain counts. A bundle of authorities, which has no key, counts by its last to
expire. A node names the eight earliest. The warning refuses no reboot and no move. To end it, roll out a new
certificate, or delete an unused one on both nodes.

# TESTS AND FILES OF YOUR OWN

List them in */etc/duet/readiness.conf* on both nodes, and name them in a resource. A line wins over a base name:

```
file hosts /etc/hosts
test backend /usr/bin/curl --fail --silent --max-time 5 http://192.0.2.20/
```

```
duet resource meta haproxy ready-files=haproxy.cfg,hosts ready-test=backend
```

A test must exit with 0 within 10 s. It runs as root, without a shell, on the idle node, or on both for a clone.
Only administrators see its last line of output. The program must meet the rules for agents.

The same file permits tracking and notify scripts.

Quotes keep words together, and *#* begins a comment. Shell syntax is refused outside single quotes. A name has
letters, digits, dots, dashes and underscores. An unknown name or a bad line is a fault of that node. Only root may
be able to write the list and its directory.

# PLANNED STEPS

A command that moves or restarts a service first renews the readiness, for at most 5 s, or 25 s with *--safe*. Duet
expects the start to fail on a node that has a fault, and refuses the command if the service would then be down. For
an address beside a clone, an instance that does not answer counts too. These cases get only a warning, but *--safe*
refuses them:

- A fault does not prevent a start: a start at boot, an interface that is down, a fault of DLM, or a listed file
  that differs or cannot be read.
- An address would go to an instance that hangs, keeps failing or has not passed its check yet.
- A file system or volume group has a fault on the node that the service leaves.
- A *node reboot* is running, or a node has not renewed its readiness in time.

*stonith fence* and *cluster kill* make these checks only with *--safe*, and never for a lost node.

# LIMITS

- Nothing is started, so a fault that only a start shows is not found. List the files that matter, add a test, and
  rehearse a failover.
- A node reports at most 16 faults (the worst first), 32 other verdicts, 64 ports and 64 files of up to 16 MiB each.
  A directory may hold 1,000 entries in 8 levels. Each further 50 units add 30 s to the interval.
- An examination that hangs is reported as a fault within a minute, and delays no operation.
- Only TCP ports below 32768 are known, only while their service runs, and only with cgroup v2 and Linux 5.8 or
  later.

# SEE ALSO

*duet*(8), *duet-gate*(7), *duet-scripts*(7), *duet-stateless*(7)

_/usr/share/doc/duet/guides/maintenance.md_,
_/usr/share/doc/duet/guides/rollouts.md_,
_/usr/share/doc/duet/reference/agents.md_,
_/usr/share/doc/duet/reference/changes.md_,
_/usr/share/doc/duet/reference/storage.md_
