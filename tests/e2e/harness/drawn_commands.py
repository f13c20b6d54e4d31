# SPDX-License-Identifier: Apache-2.0
"""Draws command lines from the synopses of `duet help --json`, with the slips that operators make."""

import re

from lab.settings import BACKENDS, HOST_IP, NODES, VIP

FLOATING = (VIP, "10.77.0.101")
OWN_ADDRESSES = {*FLOATING, HOST_IP, *BACKENDS.values(), *(node.address for node in NODES), "127.0.0.2"}
NEVER = re.compile("|".join((
    # These turn a guard off.
    r"--force|--skip-check|--no-proof|--no-stop|--overwrite|stonith-enabled|stonith confirm|quorum unblock",
    # A container shares its kernel with this machine.
    r"sbd|watchdog|sysrq|crash-test",
    # These log in to hosts, or run until they are interrupted.
    r"stonith key (distribute|rotate)|\bwatch\b| -w\b|^events.* -f|--follow")))
# These change more than the configuration, so no rollback undoes them.
TAKES_APART = re.compile(r"^(host deauth|node reboot (server|--all)|"
                         r"cluster (destroy|rename|link|node (remove|rename|replace|clear)))")
MOVING = re.compile(r"node standby|cluster stop|constraint (location|colocation) add|resource (move.*|ban|restart)")

RESOURCES = ("VIP", "VIP", "VIP", "haproxy", "haproxy", "{service}", "{service}", "extra")
ADDRESS_PARAMETERS = ("nic=eth0", "nic=ens3", "nic=eth1", "cidr_netmask=24", "cidr_netmask=42", "netmask=24",
                      "iflabel=web", "iflabel=eth0:1", *(f"ip={address}" for address in (*FLOATING, HOST_IP)))
META = ("resource-stickiness=100", "migration-threshold=1", "failure-timeout=10s", "priority=5", "is-managed=false",
        "target-role=Stopped", "target-role=Started", "check-url=http://127.0.0.2/alive",
        "check-url=http://127.0.0.2:8/alive", "check-timeout=1ms", "tickle-clients=true", "clone-max=1")
OPERATION = ("interval=10s", "interval=5", "timeout=40s", "timeout=20ms", "on-fail=restart", "on-fail=block")
# For each placeholder: (a pattern for the line so far, its values). The first that fits applies.
VALUES = {
    "name=value": (
        (r"\bop\b(?!.*\bmeta\b)", OPERATION), (r"meta|defaults|clone|promotable|master", META),
        (r"^property", ("maintenance-mode=true", "maintenance-mode=false", "symmetric-cluster=false",
                        "stop-all-resources=true", "stonith-timeout=30s", "no-quorum-policy=ignore", *META[:1])),
        (r"^stonith", ("pcmk_host_map=server1:Node1;server4:Node4", "pcmk_host_map=server1:Node4;server4:Node1",
                       "pcmk_host_map=server1:Node1", "pcmk_delay_base=2s", "notice=no")),
        (r"totem", ("token=3000", "token=3")), (r"^resource (create|update)", ADDRESS_PARAMETERS),
        ("", ("rack=1", "standby=on"))),
    "ID": ((r"^stonith", ("vmfence", "vmfence", "spare")), (r"create$|location add$|id=$", ("extra", "extra", "VIP")),
           ("", RESOURCES)),
    "AGENT": ((r"^stonith", ("fence_xvm",)), (r"^alert", ("/bin/true",)),
              ("", ("ocf:heartbeat:IPaddr2", "ocf:duet:IPaddr2", "ocf:heartbeat:Dummy", "systemd:haproxy",
                    "systemd:nginx"))),
    "ACTION": ((r"^constraint", ("start", "start", "stop", "promote")), ("", ("monitor", "start", "stop"))),
    "NAME": ((r"^property", ("maintenance-mode", "symmetric-cluster")), (r"^rollout", ("haproxy.cfg",)),
             ("", ("TestCluster",))),
    "N": ((r"^(rollback|show|diff)", ("{commit}", "{commit}", "2", "99999")), ("", ("5", "20"))),
    "B": ((r"=$", ("true", "false")), ("", RESOURCES)),
    **{name: (("", values),) for names, values in {
        "A C RESOURCE": RESOURCES, "NODE PEER": ("server1", "server4"), "G GROUP": ("hagroup", "other"),
        "SCORE": ("INFINITY", "-INFINITY", "100"), "ROLE": ("Started", "Promoted"), "T TIME": ("20s", "10min"),
        "ADDRESS": tuple(sorted(OWN_ADDRESSES)), "LENGTH": ("24", "42"), "PORT": ("2224",), "LEVEL NUMBER": ("1", "0"),
        "URL": ("http://127.0.0.2/alive",), "UNIT": ("haproxy", "nginx"), "INTERFACE": ("eth0", "ens3"),
        "FILE CIB-FILE NEW-FILE": ("/root/saved", "/root/haproxy.cfg"), "MAP": ("server1:Node1;server4:Node4",),
        "EXPRESSION": ("#uname eq server1", "not_defined pingd"),
    }.items() for name in names.split()},
}
_TOKEN = re.compile(r"name=value|[A-Z][A-Z0-9_]*(?:-[A-Z]+)*(?![a-z])|\.\.\.| \| |.")


def is_allowed(words):
    """Whether the operator may type this, drawn or advised."""
    line = " ".join(words)
    return not NEVER.search(line) and set(re.findall(r"\d+(?:\.\d+){3}", line)) <= OWN_ADDRESSES


def _parse(tokens):
    """Alternatives (a | b) of words, each with alternatives (a|b) of pieces. A piece in brackets is such a list."""
    forms = [[[[]]]]
    for token in tokens:
        if token == "]":
            break
        if token == " | ":
            forms.append([[[]]])
        elif token == " ":
            forms[-1].append([[]])
        elif token == "|":
            first = forms[-1][-1][0]  # the alternatives of name=a|b share the name
            forms[-1][-1].append(first[:first.index("=") + 1] if "=" in first else [])
        else:
            forms[-1][-1][-1].append(_parse(tokens) if token == "[" else token)
    return forms


def _weight(row, beside_fault):
    """Changes with settings offer the most mistakes. A new lab takes as long as thirty commands."""
    if not row["changes"] or TAKES_APART.search(row["words"]):
        return 1
    weight = 4 * (3 if row["words"].startswith("resource ") else 1) * (1 + row["synopsis"].count("name=value"))
    return weight + (150 if beside_fault and MOVING.fullmatch(row["words"]) else 0)


class Drawer:
    """`names` gives the values of {service} and {commit}. Beside a fault, more commands move something."""

    def __init__(self, table, rng, names, beside_fault):
        self.rng, self.names = rng, names
        self.rows = [row for row in table if row["available"] and is_allowed([row["words"]])]
        self.weights = [_weight(row, beside_fault) for row in self.rows]

    def _value(self, token, line):
        for pattern, values in VALUES.get(token, ()):
            if re.search(pattern, line.rstrip()):
                return self.rng.choice(values).format(**self.names)
        return token.lower() if token.isupper() and len(token) > 1 else token

    def _expand(self, forms, line):
        for number, word in enumerate(self.rng.choice(forms)):
            line += " " * (number > 0)
            pieces = self.rng.choice(word)
            for turn in range(2 if pieces[-1:] == ["..."] and self.rng.random() < 0.2 else 1):
                line += " " * turn
                for piece in pieces:
                    if isinstance(piece, str):
                        line += "" if piece == "..." else self._value(piece, line)
                    elif self.rng.random() < (0.6 if number < 2 else 0.2):
                        line = self._expand(piece, line)
        return line

    def _slip(self, words):
        at = self.rng.randrange(len(words))
        word, letter = words[at], self.rng.randrange(len(words[at]))
        slips = [[], [word, word], [word.lower()]]
        if not re.search(r"[./]", word):  # a changed address or path would not be the lab's
            slips += [[word[:letter] + word[letter + 1:]], word.split("=")]
        return [*words[:at], *self.rng.choice(slips), *words[at + 1:]]

    def command(self):
        """The words after `duet`."""
        while True:
            row, = self.rng.choices(self.rows, self.weights)
            words = self._expand(_parse(iter(_TOKEN.findall(row["synopsis"]))), row["words"] + " ").split()
            if self.rng.random() < 0.15:
                words = self._slip(words)
            if row["changes"]:
                words += self.rng.choice([[]] * 6 + [["--dry-run"], ["--safe"], ["--safe", "--wait=20"], ["--wait=20"]])
            if words and is_allowed(words):
                return words

    def episode(self):
        """A few commands in any order, some of them repeated."""
        commands = [self.command() for _ in range(self.rng.randint(4, 10))]
        commands += self.rng.sample(commands, self.rng.randint(0, 1))
        self.rng.shuffle(commands)
        return commands
