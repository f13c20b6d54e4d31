# SPDX-License-Identifier: Apache-2.0
"""The command line where it is run: pipes that end early, closed streams, terminals, languages. A change happens or not
by what was asked, never by who reads the answer."""

import json

from harness.runner import expect
from harness.terminal import Terminal

COLOUR = "\x1b["


def _property(c, name):
    """Value as the cluster has it; None if it is not set."""
    shown = json.loads(c.duet("server1", f"property config {name} --output-format=json").stdout)
    return shown["properties"].get(name)


def test_nobody_reads(c):
    """A reader that leaves after one line, a closed output and no input: reads end well, changes are made."""
    c.ready("server1")
    first = c.sh("server1", "duet help --json | head -c 10 >/dev/null; duet status --full | head -1")
    expect(first.startswith("Cluster name:"), f"the first line of the status is {first!r}")
    for streams, value in ((">&-", "1min"), (">&- 2>&-", "2min"), ("<&- >&- 2>&-", "3min"), ("| true", "4min")):
        c.sh("server1", f"duet property set stonith-timeout={value} {streams}")
        expect(_property(c, "stonith-timeout") == value, f"with '{streams}' the change was lost")
    c.duet("server1", "property unset stonith-timeout")


def _on_terminal(c, script):
    """Everything that a shell command writes on a terminal of its own."""
    with Terminal(c.nodes["server1"], ["sh", "-c", script]) as terminal:
        return terminal.finish()[1]


def test_colours(c):
    """Colours on a terminal only, and by the variables that people set against or for them."""
    c.ready("server1")
    expect(COLOUR not in c.sh("server1", "duet status"), "colours in a pipe")
    expect(COLOUR in c.sh("server1", "CLICOLOR_FORCE=1 duet status"), "CLICOLOR_FORCE has no effect")
    for setting, wanted in (("TERM=xterm", True), ("TERM=xterm NO_COLOR=1", False), ("TERM=dumb", False)):
        text = _on_terminal(c, f"{setting} duet status")
        expect((COLOUR in text) == wanted, f"{setting}: {text!r}")


def test_narrow_terminal(c):
    """On 40 columns the line that shows how it goes stays one line."""
    c.ready("server1")
    c.duet("server1", ["resource", "create", "slow", "ocf:labtest:Puppet", "start_delay=2", "--disabled"])
    text = _on_terminal(c, "stty cols 40; TERM=xterm duet resource enable slow --wait=30")
    live = [part for line in text.split("\n") for part in line.split("\r") if "starting on" in part]
    expect(live, f"nothing shows how it goes: {text!r}")
    expect(all(len(part) < 40 for part in live), f"longer than the terminal: {live}")


def test_language(c):
    """Another language changes no word and no number of what programs read."""
    c.ready("server1")
    for words in ("config", "status --output-format=json", "resource config --output-format=cmd"):
        outputs = [c.sh("server1", f"{setting} duet {words}")
                   for setting in ("LC_ALL=C", "LC_ALL=de_DE.UTF-8 LANGUAGE=de")]
        if words.startswith("status"):  # it has the time
            outputs = [sorted(json.loads(text)) for text in outputs]
        expect(outputs[0] == outputs[1], f"duet {words} differs in German")


def test_dry_runs(c):
    """Changes that are only shown leave the number of the commit."""
    c.ready("server1")
    before = c.status("server1")["commit"]
    for words in ("property set maintenance-mode=true", "resource disable hagroup", "resource move hagroup",
                  "node standby server1", "resource delete haproxy", "resource meta VIP priority=7",
                  "constraint location hagroup prefers server4", "stonith level add 1 server4 vmfence",
                  "resource ban hagroup", "resource defaults resource-stickiness=5"):
        c.duet("server1", f"{words} --dry-run")
    expect(c.status("server1")["commit"] == before, "a dry run made a commit")
    expect(c.where("haproxy") == "server1", "a dry run moved the group")


def test_exported_commands(c):
    """What 'export cmd' prints is run again on the same cluster and changes nothing."""
    c.ready("server1")
    before = c.status("server1")["commit"]
    c.sh("server1", "duet export cmd | sh -e")
    expect(c.status("server1")["commit"] == before, "the same configuration made a commit")


def test_export_of_awkward_values_under_sh(c):
    """A line END in a value does not end the frame, so the shell runs none of the value's lines."""
    c.ready("server1")
    c.server1.write("/run/described.duet", "duet resource description VIP 'a\nEND\ntouch /run/spoilt\nb'\n")
    c.duet("server1", "apply -f /run/described.duet")
    before = c.status("server1")["commit"]
    c.sh("server1", "duet export cmd >/run/all.duet && duet verify /run/all.duet && sh /run/all.duet && "
                    "test ! -e /run/spoilt")
    expect(c.status("server1")["commit"] == before, "the same configuration made a commit")
    c.duet("server1", "resource meta VIP description=")


def test_export_rebuilds_in_one_commit(c):
    """Run by sh, an export makes one commit, or none after an error. It reads its secrets from standard input."""
    c.ready("server1")
    c.sh("server1", "duet export cmd >/root/plain.duet; duet resource create one Dummy; duet resource create two Dummy;"
                    "duet constraint order two then one; echo s3cret | duet alert create id=log path=/usr/bin/true "
                    "options token=-; duet export cmd >/root/all.duet; duet apply -f /root/plain.duet --prune --yes")
    before = c.status("server1")["commit"]
    said = c.sh("server1", "sed 's/then start one/then start none/' /root/all.duet | sh 2>&1; echo $?")
    expect("line " in said and said.split()[-1] == "65" and c.status("server1")["commit"] == before, said)
    c.sh("server1", "echo s3cret | sh /root/all.duet --wait=30; duet export cmd | cmp - /root/all.duet")
    expect(c.status("server1")["commit"] == before + 1, "it is not one commit")
    c.sh("server1", "duet apply -f - --prune --yes </root/plain.duet")
