# SPDX-License-Identifier: Apache-2.0
"""Oversized files and queries are refused quickly, and files of other tools are named."""

import json
import os
import subprocess

from harness.runner import expect

MEGABYTES = 15_000_000
# A child's peak memory starts at that of its parent, so a small process starts and measures the command.
MEASURE = """
import resource, subprocess, sys
resource.setrlimit(resource.RLIMIT_CPU, (5, 5))
code = subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL).returncode
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(code, used.ru_utime + used.ru_stime, used.ru_maxrss / 1024)
"""


def refused(c, words, reason, label):
    """Checks that the command is refused with a short message, within 2 s of CPU time and 100 MiB."""
    done = subprocess.run(["python3", "-c", MEASURE, *c.server1.command(["duet", *words])], capture_output=True,
                          text=True, timeout=90, check=True)
    code, seconds, memory = map(float, done.stdout.split())
    told = f"{label}, {words[0]}: exit {code:.0f}, {seconds:.2f} s, {memory:.0f} MiB"
    print(told, flush=True)
    expect(code in (1, 64, 65) and seconds < 2 and memory < 100 and reason in done.stderr and len(done.stderr) < 1000,
           f"{told}\n{done.stderr[:1000]}")


def backup(count=1, constraints=None, **fields):
    """A JSON backup with `count` identical resources."""
    resources = [{"id": f"r{n}", "agent": "ocf:heartbeat:Dummy", **fields} for n in range(count)]
    return json.dumps({"schema": "duet.config/1", "resources": resources, "constraints": constraints})


def cib(count=1, inside="", rest=""):
    """A CIB with `count` identical resources."""
    resources = "".join(f"<primitive id='r{n}' class='ocf' provider='heartbeat' type='Dummy'>{inside}</primitive>"
                        for n in range(count))
    return f"<cib><configuration><resources>{resources}</resources>{rest}</configuration></cib>"


def oversized():
    """Yields (label, content) for files that exceed a limit."""
    yield "60,000 resources", backup(60_000)
    yield "1,001 resources", backup(1001)
    yield "operations", backup(1000, operations=[{"action": "monitor", "options": {"interval": 1}}] * 65)
    yield "long values", backup(1000, parameters={"a": "x" * 7000, "b": "x" * 7000})
    yield "many values", backup(1000, parameters={f"p{n}": "x" * 20 for n in range(256)})
    yield "just over 4 MiB", backup(1000, parameters={f"p{n:03}": "x" * 7 for n in range(256)})
    yield "one value", backup(parameters={"a": "x" * MEGABYTES})
    yield "constraints", backup(constraints={"order": [{"id": "o", "first": "a", "then": "b"}] * 100_000})
    yield "nested", '{"a":' + "[" * MEGABYTES
    yield "empty objects", json.dumps({"a": [[{}] * 1800] * 1800})
    yield "empty lines", "{" + "\n" * MEGABYTES + "x"
    yield "30 MB", " " * 2 * MEGABYTES
    yield "CIB of 60,000", cib(60_000, "<operations><op id='o' name='monitor' interval='10s'/></operations>")
    yield "CIB of 3,000", cib(3000)
    orders = "".join(f"<rsc_order id='o{n}' first='r998' then='r999'/>" for n in range(19_000))
    yield "CIB constraints", cib(1000, rest=f"<constraints>{orders}</constraints>")
    pairs = "".join(f"<nvpair name='p{n}' value='{'x' * 8000}'/>" for n in range(25))
    yield "CIB references", cib(1000, "<meta_attributes id-ref='m'/>",
                                f"<rsc_defaults><meta_attributes id='m'>{pairs}</meta_attributes></rsc_defaults>")
    yield "CIB elements", cib(inside="<a b='1' c='2' d='3' e='4'/>" * 500_000)
    yield "CIB attributes", "<cib " + " ".join(f"a{n}=''" for n in range(1_000_000)) + "/>"


def test_oversized_files(c):
    """Each command that loads a file refuses one beyond a limit, and junk, and commits nothing."""
    c.ready("server1")
    before = c.duet("server1", "export").stdout
    for label, content in oversized():
        c.server1.write("/root/large", content)
        for words in ("config restore", "apply -f", "cluster cib-push"):
            refused(c, [*words.split(), "/root/large", "--yes"], "too large", label)
    for junk in (b"[" * MEGABYTES, b"1" * MEGABYTES, b"junk" + os.urandom(MEGABYTES), b"<" * MEGABYTES):
        c.server1.write("/root/large", junk)
        for words in ("config restore", "import"):
            refused(c, [*words.split(), "/root/large"], "Error:", f"junk {junk[:4]}")
    expect(c.duet("server1", "export").stdout == before, "the configuration has changed")


def test_xpath_has_a_bound(c):
    """A query that would take hours is refused, and an ordinary one is answered."""
    c.ready("server1")
    refused(c, ["cluster", "cib-query", "//*" + "[count(//*" * 7 + ")]" * 7], "too much work", "XPath")
    expect("IPaddr2" in c.duet("server1", ["cluster", "cib-query", "//primitive[@id='VIP']"]).stdout, "no answer")


def test_crmsh_dump(c):
    """The output of `crm configure show` gets the command that saves a CIB instead."""
    c.server1.write("/root/dump", "node 1: server1\nprimitive VIP IPaddr2 \\\n\tparams ip=10.77.0.100\n")
    for words in ("import", "config restore", "apply -f", "cluster cib-push", "simulate --cib", "verify -f"):
        refused(c, [*words.split(), "/root/dump"], "cibadmin --query", "crmsh")
