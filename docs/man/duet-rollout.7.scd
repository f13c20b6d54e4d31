duet-rollout(7) "Duet" "System administration"

; SPDX-License-Identifier: Apache-2.0
; Manual page: the rules for rolling out a service's files.

# NAME

duet-rollout - the rules for rolling out a service's files

# DESCRIPTION

_/usr/share/doc/duet/guides/rollouts.md_ shows the usual cases. The nodes must be paired.

Edit a copy, and roll it out from either node. A base name works too, if only one file has it:

```
duet rollout /etc/haproxy/haproxy.cfg /root/draft.cfg
```

. Both nodes run the service's own test, and the idle node its *ready-test*. Only these see the new content in the file's place.
  For haproxy, a new *bind* needs a free port and an address that the node can have. *--dry-run* ends here.
. The node that runs the service replaces its file and reloads the service. Owner, mode, ACL and SELinux label stay.
. The service is on trial for 2 s: its check must pass, or else its unit must stay active. If the trial fails, the
  old file is put back and reloaded; until then clients are affected. An unmanaged service is not restarted.
. The other node replaces its file. If the service runs on both, each has its trial.

Without a check, a file after which the service only answers with errors passes the trial. The command warns of
that.

During a move, the command waits up to 60 s for the service to start. From then on the nodes compare the file.

# WHILE A NODE IS AWAY

If the other node is stopped or lost, this one takes steps 1 to 3 above alone, and records the content. If that node
goes away during the roll-out, the command begins again. Back in the cluster, the node catches up by itself. It gets
the recorded content, even if the file here was edited since; after several roll-outs, the newest of each file. Its
own consent and tests apply, and a trial if the service runs there, also in maintenance. Doubts no longer stop it.
Files that were rolled out together arrive together.

Until then the health says that the node is behind, and a command that would move the service there needs *--force*.
A location preference does not draw the service there meanwhile. A start that fails there is tried again after the
catch-up. A node that has learnt of its lag keeps saying so while the other node is away.
A failover is never held back. The record outlasts reboots of either node, but this node must be in the cluster for
the other to catch up.

Each message of the health is followed by what to do:

server4 is behind with the roll-out of NAME
	Bring that node back.

It is behind, and: it does not allow that file to be written
	Give the consent there, for the same path. The node goes on within 15 s.

It is behind, and: the file fails the test there
	*duet rollout NAME FILE --dry-run* shows the complaint. After a repair, the node goes on within 15 s.

It is behind, and: the file has failed its installation or trial there
	The node has its old file, and does not try again. Repair it, and repeat the roll-out.

NAME has changed on both server1 and server4
	Nothing was overwritten. On the node with the right version: *duet rollout PATH PATH*.

A node can be behind with 256 files and 16 MiB; past that, a roll-out is refused. The contents are in
*/var/lib/duet-execd/owed*, for root alone, and in no report or backup. *duet cluster destroy* deletes them.

Duet may also report a change on both nodes if you edit a file in place while the other node is away, and the nodes
had neither rolled out that file nor listed it by itself in *ready-files*. Edit a copy instead.

# CONSENT

A roll-out lets the other node run code as root, so root on each node decides where it may write. Pairing by a code,
as root, gives that consent for */etc/haproxy*, */etc/nginx*, */etc/apache2* and */etc/httpd*. Later, or after
pairing by password:

```
duet consent give               # these directories; `duet consent withdraw` takes it back
duet consent give /etc/myapp    # another path; name it in the resource: ready-files=myapp
```

Both nodes must have the file at the same path, unless you name a line of *readiness.conf* that both have. Links,
files with several hard links, and programs are never written. A line in */etc/duet/readiness.conf* wins over the
consent: it allows its file only with *replaceable*. A unit without *ExecReload=* needs a *reload* line; an agent
also needs a check:

```
file httpd.conf /etc/httpd/conf/httpd.conf replaceable
reload httpd.conf /usr/sbin/apachectl graceful
```

# WHAT STOPS A ROLL-OUT

These findings fail a roll-out, however the service is reloaded:

- The test, the reload or the check fails. A check without *check-status* also fails if it begins to get a 5xx
  status.
- haproxy, nginx or Apache starts no new worker within 10 s, or the worker has not loaded its files after 20 s. A
  *reload* line that only uses haproxy's runtime API therefore fails.
- A process has a bind mount of the single file, as containers often do. Such a mount keeps the old content. Mount
  the directory instead.
- A certificate is not valid today, or does not match its key. In a bundle of authorities, one valid certificate is
  enough.

A roll-out also stops if Duet cannot tell that the new content works. Messages call that a doubt. The command ends
with exit code 107, and both nodes have their old file. *--force* goes on: it still runs the tests and the trial,
and prints what it overrode. *--yes* does not.

Each such case is followed by what to do:

Nothing tests whether the service can start with the file
	Give the resource a *ready-test*.

On the idle node, the service lacks a file that its unit may provide at the start
	Copy the file there. If *ExecStartPre=* creates it, add a *ready-test*.

The file is new, and haproxy's configuration does not name it
	Check the path. Roll out a new certificate together with the configuration that names it.

The service was not seen to open the file at its reload
	Check the path and the reload command. Use *--force* for a file that the service reads only on demand.

The URL of a check without *check-status* answered with 2xx or 3xx, and answers with 4xx after the reload
	Correct the draft. If the change is intended, use *--force*, and give the check another URL.

The service has stopped or moved during the roll-out, so it had no trial
	Repeat the command.

In these cases Duet only warns:

The doubt is about a service that is down: it runs on neither node, or its check keeps failing. The file may be its
repair
	With *--safe*: Goes on.

The content is one node's present file, which the roll-out copies to the other
	With *--safe*: Stops at a doubt.

The roll-out overwrites an edit that only one node has. That node keeps a copy
	With *--safe*: Stops, unless the service is down.

A unit that is not running only gets the file. *--dry-run* cannot show the doubts that come from the trial.

# GOING BACK

```
duet rollout haproxy.cfg --back
```

As root, this rolls out what the last roll-out replaced on this node; a file that it added stays. A second *--back*
undoes the first. The command is refused if the file has been edited here since. */var/lib/duet-execd/replaced* has
the last five versions of each file; to return to one, roll out its copy.

# CERTIFICATES

Name a new file together with the configuration that uses it, and a certificate together with its key. Each node
gets all or none:

```
duet rollout haproxy.cfg /root/draft.cfg /etc/haproxy/site.pem /root/site.pem
```

A private key is refused as the new content of a file that had none and that all users can read.

A new file belongs to root, and has mode 0600. Missing directories within the consent are made with mode 0755. A
failed trial removes both. Duet refuses a roll-out after which an unencrypted PEM key and its certificate would no
longer match. The haproxy example has a hook for certbot.

# INTERRUPTIONS AND LIMITS

After an interruption, such as a power cut, a file on trial is put back before the cluster starts anything on that
node. A file that has passed stays only if the other node has it too. Until that node can be asked, the health names
the unfinished roll-out; a further roll-out meanwhile keeps the file, and has the other node catch up with it. A
move during the trial also puts the old file back. The command then begins again, as it does if the other node
cannot be reached, up to eight times.

If the nodes differ, roll out the good file in its place: *duet rollout haproxy.cfg /etc/haproxy/haproxy.cfg*.

A roll-out has up to four files, of at most 512 KiB in all. An empty file needs *--force*. The node on which you
type the command must be in the cluster.

# THE FILES OF A REPLACED NODE

This applies to *duet cluster node replace*.

The new node gets the files in the directories of the managed haproxy, nginx and Apache, and in the paths of the
survivor's consent. For those paths, first run *duet consent give PATH* on the new machine too. It also gets each
fence device's *key\_file* or *identity\_file* that lies there or in */etc/cluster*.

A file that the new node lacks is added for root alone, with mode 0600. One that it has is replaced only if the
nodes compare it; the old version stays in */var/lib/duet-execd/replaced*.

The command lists what the node still lacks, and what only that node has. It never sends links, such as those in
*sites-enabled*, programs, files above 512 KiB, or *readiness.conf*. Without root on both sides, it only lists the
files.

To send a service's file later, run *duet consent give* as root on the new node, then *duet rollout PATH PATH* on
the survivor.

# SEE ALSO

*duet*(8), *duet-readiness*(7)

_/usr/share/doc/duet/examples/haproxy-pair/README.md_,
_/usr/share/doc/duet/guides/rollouts.md_,
_/usr/share/doc/duet/reference/checks.md_
