duet-file(5) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: a file of commands that describes a cluster.

# NAME

duet-file - a file of commands that describes a cluster

# DESCRIPTION

*duet apply -f* and *duet diff -f* read such a file, and *duet export cmd* writes one.
_/usr/share/doc/duet/guides/configuration-file.md_ shows the usual work.

Each line has the syntax and the defaults of its command. The file becomes one commit, so nothing starts before its
constraints exist, and after an error nothing has changed. Applying it again changes nothing. *-f -* reads standard
input, as the Ansible example does.

# WHAT A FILE MEANS

The file says what there is. To change an object, edit its line: a *create* replaces the object with that id. To
delete an object, remove its lines and run *duet apply -f cluster.duet --prune*.

A constraint, alert or recipient without *id=* takes no other object's id. Its line means the object that the
cluster has with the same settings, or else a new one. So give *id=* to an order or an alert that you will edit;
otherwise the old one stays until *--prune*.

Without *--prune*, what the file does not have stays, an alert's recipients too. Its lines may then name the
cluster's other resources, for example to add a member to their group. With *--prune*, and for *diff -f*, the file
must make everything that it names.

New and changed objects get the checks of *create*. *--force* on a line overrides those of that line's object. Give
*--wait*, *--skip-check* and *--no-proof* to *apply* itself.

# SYNTAX

A command
	Begins with *duet* or *pcs*, also after a plain *sudo*, and ends with its line. A backslash at the very end
	continues the line.

Comments
	From a *#* at the beginning of a word.

Quotes
	*'...'*, *"..."* and the backslash, as in *sh*

Encoding
	UTF-8, or UTF-16 with a byte order mark. Lines may end with CRLF.

Secrets
	*passwd=-* keeps the stored secret; if there is none, *apply* asks on a terminal. *passwd=@/root/fence.pw* reads a
	file. A secret may also stand in the file itself; give that mode 0600.

No shell reads the file. These are refused with their line, and with exit code 65:

- Variables, pipes, redirections, several commands on a line, and other programs.
- Commands that show, delete or act, such as *status*, *resource delete*, *resource move* and *cluster start*.
- A curly quote, a non-breaking space or a long dash outside of quotes.
- A file beyond the limits.

What pcs exports is such a file too.

# EDITING A CONSTRAINT

If you change *prefers server1* to *prefers server4*, the line means a new constraint, and the old one would stay in
force beside it. *apply* refuses that with exit code 107, and names the old one:

```
Error: the file adds location-hagroup-server4-INFINITY, and location-hagroup-server1-INFINITY would stay in force beside it
```

Add *--prune* to delete the old one, or *--force* to keep both. The refusal comes whenever a file defines a resource
and adds a location or colocation for it, and the cluster has another that the file lacks. A group and its members
count as one resource, and so do a clone and its content. Bans and moves do not count. A line with the id of the old
constraint, or with only another score, replaces it without a question.

A note names any other constraint that stays and may be the old form of an edited line, such as an order.

# CHECKING A FILE WITHOUT A CLUSTER

*duet verify cluster.duet* works wherever Duet is installed, for example in a commit hook. It needs no root, and
reads no secret.

Its exit codes are:

0
	The file is valid. *-v* adds the warnings.

65
	A line is no valid command, or names something that no earlier line makes.

78
	The configuration is not valid, for example without fencing for a node, or with an unknown parameter.

The two nodes are those of the fence devices' *pcmk\_host\_map* or *pcmk\_host\_list*, or else the first two that
the file names. Parameters are checked only for the agents that this machine has; a note names the others. Only
*apply --dry-run* asks the nodes about their units, interfaces and fence devices.

# WHAT AN EXPORT HAS

*duet export cmd* leaves out what the commands add by themselves, such as the default operations of units, init
scripts, fence devices and *ocf:duet* agents. The agents of other packages keep all their operations, because an
upgrade of the package may change its defaults. Lines are continued at 100 columns; only a longer word exceeds that.

*duet config --output-format=cmd* prints each command complete and on one line.

# RUNNING AN EXPORT WITH SH

The first and the last line of an export are a frame. When a shell runs the file, the frame hands the commands to
*duet apply*. So *sh cluster.duet* makes one commit too, and takes the options of *apply*. It reads each secret that
the cluster lacks from standard input, one a line. The shell runs any line after *END* by itself.

An export that is cut off is refused, also under *sh*: the frame and the two comments next to it must come in pairs.
*--force* overrides that.

An export masks the path of each webhook's URL. For another cluster, write the whole URL into the file. *duet
config --output-format=cmd* has no frame, so a cut in that output goes unnoticed.

# WHAT A FILE LEAVES ALONE

*apply* keeps the _operating state_ that the file does not mention, also with *--prune*, and prints a note for each
item; in JSON these are the *notes*. *diff -f* ignores it. *config restore* and *rollback* replace it.

These items are operating state:

Standby or maintenance of a node
	Ended in the file by: *standby=off*, *maintenance=off*

*maintenance-mode*, *stop-all-resources*
	Ended in the file by: *false*

A disabled resource or fence device
	Ended in the file by: *target-role=Started*

An unmanaged resource, with its paused monitors
	Ended in the file by: *is-managed=true*

Maintenance of a resource
	Ended in the file by: *maintenance=false*

A ban, or the constraint of a move
	Ended in the file by: nothing; run *duet resource clear*.

A line that ends the state counts too, such as *duet resource enable ID* or *duet node unstandby NODE*. The value
must be on the object that has the state: the resource, its group, its clone or the resource defaults. A resource
that the file takes out of a group or clone takes that state along.

*apply* prints a note for each state that the file begins or ends. *duet export cmd* includes the present state, and
names each item on standard error: remove it from a file that you keep. It leaves out values such as
*maintenance-mode=false* that override nothing, because they would end a later state. A file of commands leaves
those alone. An export as JSON has them.

*duet init* adds names to a resource's *ready-files*; roll-outs change no configuration. If the file has no
*ready-files* for that resource, and the same agent, the cluster's list is kept too. If the file's list lacks a
name, *apply* warns that the nodes no longer compare that file. An empty *ready-files=* removes the list.

Any other value in the file replaces the cluster's, even a newer one.

# JSON

*apply* and *diff -f* also take JSON and a CIB. *apply* adds no default operations to these. Commands can edit such
a file, and need no cluster for it:

```
duet export > original.json && cp original.json plan.json
duet -f plan.json resource create web systemd:nginx --group hagroup
duet verify plan.json
duet apply -f plan.json
```

To commit only your own edits, and keep those that others have made since, run *duet cluster cib-push plan.json
diff-against=original.json* instead.

# BACKUPS

*duet config backup* writes JSON with the whole URLs of webhooks. Each secret appears as *<hidden>*, and
*secret\_references* gives its random reference. The values are in _/etc/cluster/duet-secrets_, one on each line
after its reference. Name the file as an argument: with *> cluster.json*, the shell empties the last good backup
first.

*duet config restore* stops and deletes whatever is not in the file. An object that needed *--force* to be created
needs it again.

Each *<hidden>* gets the first of these values that exists:

. The secret of the backup, if this node still has it.
. The secret of the backup from *cluster/duet-secrets* beside the file, or from a numbered copy. Both nodes then
  store it.
. The secret that the same object has in the cluster now. If the backup refers to another one, the command warns.

If there is none, the command names the secret and changes nothing. Replace that *<hidden>* with the value, in a
copy of the file with mode 0600. Only the third source applies to the output of *duet export*, to backups of release
0.5.0 and earlier, and to meta or node attributes with a name such as *password*, because none of them has a
reference.

A restore is a single change, whose size is limited.

A backup fits only a cluster with the same node names and ids. corosync's key and the nodes' identity keys need no
backup, because a new cluster makes new ones.

# SEE ALSO

*duet*(8), *duet-pcs*(7), *duet-readiness*(7)

_/usr/share/doc/duet/examples/ansible/README.md_,
_/usr/share/doc/duet/guides/configuration-file.md_,
_/usr/share/doc/duet/reference/limits.md_
