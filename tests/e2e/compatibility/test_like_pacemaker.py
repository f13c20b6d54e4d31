# SPDX-License-Identifier: Apache-2.0
"""The same scenarios on Debian's Pacemaker and on Duet: the same operations in the same order, the same fencings and
the same placement, except where `duet help pcs-differences` says otherwise. harness/stage.py explains an outcome."""

import re
from concurrent.futures import ThreadPoolExecutor

from harness import managers
from harness.runner import expect
from harness.scenario import (FIRST, SECOND, AgentBroken, Colocation, Fault, Group, Location, Move, Order, Resource,
                              Scenario, StartedByHand)
from harness.stage import MONITOR_INTERVAL, Stage
from lab.lab import Lab

CODES = (*range(1, 10), 190, 42)  # 42 has no meaning
DEGRADED = 190
MONITOR = ("monitor", {"interval": f"{MONITOR_INTERVAL}s"})
STOPPED_MONITOR = ("monitor", {"interval": f"{MONITOR_INTERVAL * 1000 + 100}ms", "role": "Stopped"})
STICKY = {"resource-stickiness": "1000"}

# By entry of `duet help pcs-differences`: the scenarios in which Duet differs on purpose, and its outcome there.
DELIBERATE = {
    "failed stop": {
        "the fenced node returns": "stop a@server1 > fence server1 > start a@server4 = a@server4",
        "start and stop of a new resource fail": "start a@server1 > stop a@server1 > start a@server4 = a@server4",
        "the agent cannot be executed for a stop": "nothing = a@server1",
    },
    "exit codes": {
        "probe exits 8": "nothing = a@server1",
        "monitor exits 8": "nothing = a@server1",
        "monitor exits 8, on-fail=ignore": "nothing = a@server1",
        "start exits 8": "start a@server1 > stop a@server1 > start a@server4 = a@server4",
        "probe exits 9": "stop a@server1 > start a@server1 = a@server1",
        "monitor exits 9": "stop a@server1 > start a@server1 = a@server1",
        "monitor exits 9, on-fail=ignore": "nothing = a@server1",
        "start exits 9": "start a@server1 > stop a@server1 > start a@server4 = a@server4",
        "start exits 190": "start a@server1 = a@server1",
        "stop exits 190": "stop a@server1 > fence server1 > start a@server4 = a@server4",
    },
    "colocation": {
        "apart: they change places":
            "stop a@server1 > stop b@server4 > start a@server4, start b@server1 = a@server4, b@server1",
        "apart: the stop of the one that leaves fails and blocks": "stop a@server1 = a@server1",
        "apart: one node is left for both": "stop a@server1 > stop b@server4 > start a@server4 = a@server4",
        "move: to the one that it must avoid":
            "stop a@server1 > stop b@server4 > start a@server4, start b@server1 = a@server4, b@server1",
    },
    "order": {
        "start a then start b: a starts, b stops": "stop b@server1 > start a@server1 = a@server1",
    },
    "stop orders": {
        "start a then stop b, one way: a stops, b stops": "stop a@server1, stop b@server1 = stopped",
        "start a then stop b: a stays stopped, b stops": "stop b@server1 = stopped",
        "stop a then start b: a moves, b stays": "stop a@server1 > start a@server4 = a@server4, b@server1",
        "stop a then start b: a stops, b stays": "stop a@server1 = b@server1",
        "stop a then stop b: a moves, b stays": "stop a@server1 > start a@server4 = a@server4, b@server1",
        "stop a then stop b: a stops, b stays": "stop a@server1 = b@server1",
    },
}

# Every resource has a preference or a colocation: between equal scores, the other scenarios' resources would decide.


def on(node, name, *operations, meta=None):
    """A resource that prefers a node."""
    return [Resource(name, meta or {}, operations), Location(name, node)]


def disabled(name):
    return Resource(name, {"target-role": "Stopped"})


def off(node, name):
    """A disabled resource that prefers a node. Resource(name) enables it."""
    return [disabled(name), Location(name, node)]


def banned(name, node=FIRST):
    return Location(name, node, "-INFINITY")


def with_on_fail(operation, value):
    action, options = operation
    return action, {**options, "on-fail": value}


def group(*operations, meta=None):
    """The group g of a, b and c, which prefers the first node."""
    return [*(Resource(name, {}, operations) for name in "abc"), Group("g", tuple("abc"), meta or {}),
            Location("g", FIRST)]


def exit_codes():
    """Scenarios for each exit code of each action. The stops have on-fail=block, so they cause no fencing."""
    for code in CODES:
        found = [] if code in (2, 5, 7) else [StartedByHand("a")]
        works = code == DEGRADED
        yield Scenario(f"probe exits {code}", [], [*on(FIRST, "a"), *found, Fault("a", "probe", code)])
        yield Scenario(f"start exits {code}", [], [*on(FIRST, "a"), Fault("a", "start", code, works)])
        yield Scenario(f"monitor exits {code}", on(FIRST, "a", MONITOR), [Fault("a", "monitor", code)])
        yield Scenario(f"stop exits {code}, on-fail=block", on(FIRST, "a", ("stop", {"on-fail": "block"})),
                       [Fault("a", "stop", code, works), banned("a")])
        yield Scenario(f"start exits {code}, on-fail=ignore", [],
                       [*on(FIRST, "a", ("start", {"on-fail": "ignore"})), Fault("a", "start", code, works=True)])
        yield Scenario(f"monitor exits {code}, on-fail=ignore", on(FIRST, "a", with_on_fail(MONITOR, "ignore")),
                       [Fault("a", "monitor", code)])


def failures():
    """Other failures without fencing. Each runs its operations in sequence: a failure makes Pacemaker compute a new
    transition, which could separate operations of another scenario that belong into one step."""
    fails = Fault("a", "monitor", 1)
    for value in ("stop", "block"):
        yield Scenario(f"monitor fails, on-fail={value}", on(FIRST, "a", with_on_fail(MONITOR, value)), [fails])
    yield Scenario("migration-threshold is reached", on(FIRST, "a", MONITOR, meta={"migration-threshold": "1"}),
                   [fails])
    watched = Resource("a", {"target-role": "Stopped"}, (STOPPED_MONITOR,))
    yield Scenario("role=Stopped finds nothing", [watched], [])
    yield Scenario("role=Stopped finds a disabled resource running", [watched], [StartedByHand("a")])
    yield Scenario("role=Stopped fails", [watched], [fails])
    yield Scenario("group: the first member fails", group(MONITOR), [fails])
    yield Scenario("group: the middle member fails", group(MONITOR), [Fault("b", "monitor", 7)])
    yield Scenario("group: the last member fails for good", group(MONITOR), [Fault("c", "monitor", 5)])
    yield Scenario("group: a member fails to start", [], [*group(), Fault("b", "start", 1)])
    yield Scenario("group: a member is not installed",  # probed beforehand, or a might start before b's result
                   [*group(meta={"target-role": "Stopped"}), Fault("b", "probe", 5)], group())
    yield Scenario("group: a stop fails and blocks", group(("stop", {"on-fail": "block"})),
                   [Fault("b", "stop", 1), banned("g")])
    yield Scenario("order: the first restarts", [*on(FIRST, "a", MONITOR), *on(SECOND, "b"),
                                                 Order("start", "a", "start", "b")], [fails])
    stuck = [*on(FIRST, "a", ("stop", {"on-fail": "block"})), Fault("a", "stop", 1)]
    yield Scenario("stop a then start b: the stop fails and blocks",
                   [*stuck, *off(SECOND, "b"), Order("stop", "a", "start", "b")], [banned("a"), Resource("b")])
    yield Scenario("stop a then stop b: the stop fails and blocks",
                   [*stuck, *on(SECOND, "b"), Order("stop", "a", "stop", "b")], [banned("a"), disabled("b")])
    yield Scenario("start b then start a: the stop of a fails and blocks",
                   [*stuck, *on(SECOND, "b"), Order("start", "b", "start", "a")], [banned("a"), disabled("b")])
    yield Scenario("apart: the stop of the one that leaves fails and blocks",
                   [*stuck, *off(FIRST, "b"), Colocation("a", "b", "-INFINITY")], [Resource("b"), banned("b", SECOND)])


def second_copies():
    """A resource is found on both nodes."""
    yield Scenario("role=Stopped finds a second copy", on(SECOND, "a", MONITOR, STOPPED_MONITOR), [StartedByHand("a")])


def locations():
    a, sticky = on(FIRST, "a"), on(FIRST, "a", meta=STICKY)
    yield Scenario("location: a higher score", a, [Location("a", SECOND, "200")])
    yield Scenario("location: a lower score", a, [Location("a", SECOND, "50")])
    yield Scenario("location: below the stickiness", sticky, [Location("a", SECOND, "200")])
    yield Scenario("location: INFINITY beats the stickiness", sticky, [Location("a", SECOND, "INFINITY")])
    yield Scenario("location: a ban", sticky, [banned("a")])
    yield Scenario("location: a ban from both nodes", a, [banned("a"), banned("a", SECOND)])
    yield Scenario("location: only negative scores", a, [Location("a", FIRST, "-10"), Location("a", SECOND, "-20")])
    yield Scenario("probe finds it on the other node", [], [*a, StartedByHand("a", SECOND)])
    yield Scenario("probes find it on both nodes", [], [*a, StartedByHand("a"), StartedByHand("a", SECOND)])


def colocations():
    together = [*on(FIRST, "a"), Resource("b"), Colocation("b", "a")]
    yield Scenario("together: created", [], [*on(SECOND, "a"), Resource("b"), Colocation("b", "a")])
    yield Scenario("together: the leader is banned", together, [banned("a")])
    yield Scenario("together: the follower is banned", together, [banned("b")])
    yield Scenario("together: the leader is disabled", together, [disabled("a")])
    yield Scenario("together: the follower is disabled", together, [disabled("b")])
    yield Scenario("together: no node suits both", together, [banned("a", SECOND), banned("b")])
    yield Scenario("together: the follower's preference is stronger", together, [Location("b", SECOND, "500")])
    yield Scenario("together: a finite score gives way", [*on(FIRST, "a"), Resource("b"), Colocation("b", "a", "50")],
                   [Location("b", SECOND, "80")])
    rule = Colocation("b", "a", "-INFINITY")
    apart = [*on(FIRST, "a"), Resource("b"), rule]
    yield Scenario("apart: added to two on one node", [*on(FIRST, "a"), Resource("b"), Location("b", FIRST, "10")],
                   [rule])
    yield Scenario("apart: they change places", apart, [banned("a")])
    yield Scenario("apart: the follower is banned", apart, [banned("b", SECOND)])
    yield Scenario("apart: one node is left for both", apart, [banned("a"), banned("b")])
    yield Scenario("apart: the leader starts where the follower runs",
                   [disabled("a"), banned("a", SECOND), *on(FIRST, "b"), rule], [Resource("a")])
    yield Scenario("apart: the follower starts where the leader stops",
                   [*on(FIRST, "a"), disabled("b"), banned("b", SECOND), rule], [disabled("a"), Resource("b")])


def orders():
    """Each pair of actions, with each way in which a, b or both can start, stop or move."""
    changes = {"starts": (off, Resource), "stops": (on, disabled), "moves": (on, banned), "stays": (on, Resource),
               "stays stopped": (off, disabled)}
    cases = [(one, other) for one in ("starts", "stops") for other in ("starts", "stops")]
    cases += [("moves", "moves"), ("moves", "stays"), ("stops", "stays"), ("stays", "stops"), ("stays", "starts"),
              ("stays stopped", "starts"), ("stays stopped", "stops")]
    # With the inverse of the order, Pacemaker 2.1 computes an "invalid transition" for these cases.
    invalid = [("start", "stop", "moves", "moves"), ("start", "stop", "moves", "stays"),
               ("start", "stop", "stops", "stops"), ("start", "stop", "stops", "stays"),
               ("stop", "stop", "starts", "stops")]

    def scenario(order, note, of_a, of_b):
        (a_is, a_does), (b_is, b_does) = changes[of_a], changes[of_b]
        return Scenario(f"{order.first_action} a then {order.then_action} b{note}: a {of_a}, b {of_b}",
                        [*a_is(FIRST, "a"), *b_is(FIRST, "b")], [order, a_does("a"), b_does("b")])

    for first in ("start", "stop"):
        for then in ("start", "stop"):
            for case in cases:
                both_ways = (first, then, *case) not in invalid
                yield scenario(Order(first, "a", then, "b", symmetrical=both_ways), "" if both_ways else ", one way",
                               *case)
    for case in (("starts", "starts"), ("stops", "stops"), ("stops", "stays"), ("stays stopped", "starts")):
        yield scenario(Order("start", "a", "start", "b", kind="Optional"), ", optional", *case)
        yield scenario(Order("start", "a", "start", "b", symmetrical=False), ", one way", *case)
    yield scenario(Order("stop", "a", "stop", "b", symmetrical=False), ", one way", "starts", "starts")
    yield scenario(Order("stop", "a", "start", "b", symmetrical=False), ", one way", "starts", "stops")


def groups_and_moves():
    yield Scenario("group: created", [], group())
    yield Scenario("group: disabled", group(), group(meta={"target-role": "Stopped"}))
    yield Scenario("group: the middle member is disabled", group(), [disabled("b")])
    yield Scenario("group: the last member is banned", group(), [banned("c")])
    yield Scenario("group: the middle member can run nowhere", group(), [banned("b"), banned("b", SECOND)])
    yield Scenario("group: a member is inserted", group(), [Resource("d"), Group("g", tuple("adbc"))])
    yield Scenario("group: another resource follows it", [*group(), Resource("d"), Colocation("d", "g"),
                                                          Order("start", "g", "start", "d")], [banned("g")])
    # Stickiness keeps the resources from moving back, because only Pacemaker implements a move as a constraint.
    a, b = on(FIRST, "a", meta=STICKY), Resource("b", STICKY)
    yield Scenario("move: a resource", a, [Move("a", SECOND)])
    yield Scenario("move: a group", group(meta=STICKY), [Move("g", SECOND)])
    yield Scenario("move: the leader", [*a, b, Colocation("b", "a")], [Move("a", SECOND)])
    yield Scenario("move: the follower", [*a, b, Colocation("b", "a")], [Move("b", SECOND)])
    yield Scenario("move: to a node that bans it", [*a, banned("a", SECOND)], [Move("a", SECOND)])
    yield Scenario("move: to the one that it must avoid", [*a, b, Colocation("b", "a", "-INFINITY")],
                   [Move("a", SECOND)])


def fencings():
    """The scenarios in which Pacemaker may fence. Each runs alone on the pair."""
    for code in CODES:
        yield Scenario(f"stop exits {code}", on(FIRST, "a"), [Fault("a", "stop", code, code == DEGRADED), banned("a")])
    stuck = [*on(FIRST, "a"), Fault("a", "stop", 1)]
    yield Scenario("stop a then start b, stop a then stop c: the stop fails",
                   [*stuck, *off(SECOND, "b"), *on(SECOND, "c"), Order("stop", "a", "start", "b"),
                    Order("stop", "a", "stop", "c")], [disabled("a"), Resource("b"), disabled("c")])
    yield Scenario("the fenced node returns", on(FIRST, "a", MONITOR),
                   [Fault("a", "stop", 1), Fault("a", "monitor", 1)])
    yield Scenario("start and stop of a new resource fail", [],
                   [*on(FIRST, "a", meta=STICKY), Fault("a", "start", 5), Fault("a", "stop", 5)])
    yield Scenario("the agent cannot be executed for a stop", on(FIRST, "a"), [AgentBroken(), banned("a")])


def rounds():
    """Lists of scenarios that are played side by side."""
    return [*([scenario] for scenario in fencings()), [*exit_codes(), *failures()], [*second_copies()],
            [*locations(), *colocations(), *groups_and_moves()], [*orders()]]


def play_all(manager):
    stage = Stage(manager)
    return {name: outcome for scenarios in rounds() for name, outcome in stage.play(scenarios).items()}


def play_on_pacemaker(lab):
    return play_all(managers.Pacemaker(lab, lab.lock()))


def faults_of(on_pacemaker, on_duet, entries):
    """Lists the mismatches, given the outcomes by scenario and the entries of `duet help pcs-differences`."""
    deliberate = {name: (entry, outcome) for entry, cases in DELIBERATE.items() for name, outcome in cases.items()}
    found = [f"no such scenario: {name}" for name in deliberate if name not in on_duet]
    for name, actual in on_duet.items():
        entry, expected = deliberate.get(name, (None, on_pacemaker[name]))
        outcomes = f"\n    Pacemaker: {on_pacemaker[name]}\n    Duet:      {actual}"
        if actual != expected:
            found.append(name + outcomes + (f"\n    expected:  {expected}" if entry else ""))
        elif entry and entry not in entries:
            found.append(f"{name}: 'duet help pcs-differences' has no entry '{entry}'{outcomes}")
        elif entry and actual == on_pacemaker[name]:
            found.append(f"{name}: listed as a difference, but there is none{outcomes}")
    return found


def test_same_as_pacemaker(c):
    """Each exit code of each action and each kind of constraint has the same outcome, or a listed difference."""
    names = [scenario.name for scenarios in rounds() for scenario in scenarios]
    expect(len(set(names)) == len(names), "two scenarios have the same name")
    lab = Lab(c.lab.settings.id + "p", c.lab.progress)
    try:
        with ThreadPoolExecutor(1) as pool:
            beside = pool.submit(play_on_pacemaker, lab)
            on_duet = play_all(managers.Duet(c))
            on_pacemaker = beside.result()
    finally:
        lab.down()
    # Check one known outcome, because the two pairs would also agree if the stage observed nothing.
    known = on_pacemaker["stop exits 1"]
    expect(known == "stop a@server1 > fence server1 > start a@server4 = a@server4", f"a failed stop: {known}")
    entries = re.findall(r"^  (\S+(?: \S+)*)  ", c.duet(SECOND, "help pcs-differences").stdout, re.MULTILINE)
    found = faults_of(on_pacemaker, on_duet, entries)
    expect(not found, f"{len(found)} of {len(names)} scenarios:\n" + "\n".join(found))


test_same_as_pacemaker.slow = True
