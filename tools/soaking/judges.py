# SPDX-License-Identifier: Apache-2.0
"""The judges: each reads the record of a round and yields what is wrong with it. All times are seconds."""

from itertools import combinations, product
from typing import Iterable, Iterator

from .kinds import KINDS, PASSING, Place
from .record import Account, Applied, Event, Record, Reported, Span

BOUNDS = {"web": 20.0, "front": 20.0, "database": 45.0}  # the longest allowed outage, without the steps' delays
STATELESS_BOUND = 12.0  # the longest outage of a stateless group that need not wait for a fencing
SURPLUS_AFTER_PLUG = 15.0  # until corosync and the nodes have joined again, and the second copy has stopped
UNSERVED_AT_OK = 5.0
SECOND_COPY_AT_OK = 10.0
# After a cable is back, the client asks for the address again within a second, and haproxy has to find its back ends.
REACHABLE_AFTER_PLUG = {"web": 3.0, "database": 1.5}
OK_BEFORE_CUT = 45  # how long both nodes must report OK before the step `promise` cuts the power
LEAVE = 5  # seconds that `cluster stop` may need to move the resources
AFTERMATH = 30.0  # after a step has been undone, a fencing may still be under way, or the node may be booting
AFTER_STALL = 15.0  # a stall can break the ring; the fencing follows within this time
FIRST_RETRY, LONGEST_RETRY = 5, 300  # the delays double in between; see "Retries" in docs/reference/resources.md
SERVED_AFTER_RETRY = 10.0
# The clients of each of Duet's services.
CLIENTS = {"hagroup": ("web", "front"), "haproxy-clone": ("web",), "db-clone": ("database",), "dbip": ("database",)}
TOLERANCE = 3.0  # corosync's token timeout: Duet does not notice a shorter stall
REJOIN = 5.0  # after a node can be heard again, or a daemon can run again, until the pair knows its state
ANNOUNCEMENT = 1.0  # a client learns the new place of an address after the start of that address has ended
# These steps neither stop a resource nor delay a fencing. A hung journal does: corosync stalls when it logs a loss.
_BYSTANDERS = ("kill-helpers", "stop-helpers", "hang-dbus", "full-run", "full-disk", "changes", "daemon-reload",
               "promise", "reload-haproxy", "rename-host")
# What the haproxy group may have on both nodes if it is stateless. The database has none of it.
_OF_THE_GROUP = ("10.77.0.100", "10.88.0.100", "haproxy")
_UNPLUGS = ("unplug", "host-unplug")
# These steps stop resources of the haproxy group, on whichever node they are applied.
_STOP_THE_GROUP = ("move", "restart", "secret", "second-copy")


def _without(span: Span, excused: Iterable[Span]) -> float:
    """The length of `span` outside the excused spans, which may overlap."""
    left, reached = 0.0, span.begin
    for begin, end in sorted(one for one in excused if one.begin < min(one.end, span.end)):
        left += max(0.0, begin - reached)
        reached = max(reached, end)
    return left + max(0.0, span.end - reached)


def never_twice(record: Record) -> Iterator[str]:
    """No address, haproxy or primary is on both nodes, except for a copy that the soak itself started. A stateless
    group may be, while a node's cable is pulled: then nobody answers for its address. It may also be during a cut while
    the fence daemon is down, because the peer then looks like a frozen node that cannot be fenced."""
    planted = [step for step in record.steps if step.kind == "second-copy"]
    unplugged = [step for step in record.steps if record.stateless and step.kind in _UNPLUGS]
    unplugged += [cut for cut in record.steps for down in record.steps
                  if record.stateless and (cut.kind, down.kind) == ("cut", "kill-virtd")
                  and down.begin <= cut.begin and cut.end <= down.end]
    for what, spans in record.doubles.items():
        for begin, end in spans:
            if what in _OF_THE_GROUP and any(step.begin <= begin <= step.end and end <= step.end + SURPLUS_AFTER_PLUG
                                             for step in unplugged):
                continue
            if what != "haproxy" or not any(step.begin <= begin and end <= step.end for step in planted):
                yield f"{what} was on both nodes from {begin:.2f} s to {end:.2f} s"


def no_write_lost(record: Record) -> Iterator[str]:
    """Replication is synchronous, so each acknowledged row was on both nodes."""
    if record.stored is not None and (lost := set(record.acknowledged) - set(record.stored)):
        yield f"{len(lost)} of {len(record.acknowledged)} acknowledged rows are missing, first row {min(lost)}"


def _preferred_survivor(record: Record) -> str | None:
    """The node of the haproxy group runs the most resources, and so fences first. None if a step can change that, or
    make it miss its slot."""
    home = record.homes.get("web")
    for step in record.steps:
        kind = KINDS[step.kind]
        hinders = kind.place is Place.NODE and step.node == home and step.kind not in _BYSTANDERS
        if hinders or kind.place is Place.HOST or kind.blocks or step.kind in _STOP_THE_GROUP:
            return None
    return home


def _is_cause(step: Applied, event: Event, record: Record) -> bool:
    kind = KINDS[step.kind]
    after, end = kind.fence_after, step.end
    for other in record.steps:
        if kind.kills_duetd and other.kind in ("hang-disk", "read-only-disk") and other.node == step.node:
            # duetd cannot start without its store, so it stays away.
            after, end = KINDS["break-duetd"].fence_after, max(end, other.end)
        leaving = KINDS[other.kind].leaves and other.begin <= step.end and step.begin <= other.begin + LEAVE
        if kind.kills_duetd and leaving and other.node == step.node:
            # systemd does not restart a unit that it is stopping, so corosync ends while the resources run.
            after = 0
        together = other.node == step.node and abs(other.begin - step.begin) <= LEAVE
        if step.kind == "kill-postgres" and together and KINDS[other.kind].leaves:
            # PAF repairs a crashed instance only for a restart in place. Any other stop of it fails.
            after = 0
    if after is None or end - step.begin < after or (kind.place is Place.NODE and step.node != event.node):
        return False
    if kind.place is Place.LINK and event.node == _preferred_survivor(record):
        return False
    postponed = [other.end + KINDS[other.kind].delay for other in record.steps if KINDS[other.kind].place is Place.HOST]
    return step.begin + after <= event.at <= max([end, *postponed]) + AFTERMATH


def fenced_with_cause(record: Record) -> Iterator[str]:
    """A node is fenced, or goes down by itself, only for a cause. A reboot is no cause for fencing."""
    def explained(event: Event) -> bool:
        return (any(_is_cause(step, event, record) for step in record.steps)
                or any(stall.begin <= event.at <= stall.end + AFTER_STALL for stall in record.stalls))

    wrongly = [event for event in record.fenced if not explained(event)]
    for event in wrongly:
        yield f"{event.node} was fenced at {event.at:.1f} s without a cause"
    known = {event.node for event in wrongly} | {step.node for step in record.steps if step.kind == "reboot"}
    for event in record.went_down:
        if event.node not in known and not explained(event):
            yield f"{event.node} went down at {event.at:.1f} s without a cause"


def _no_fit_node(record: Record, service: str) -> Iterator[Span]:
    """While two different places are impaired, there may be no node that can safely run the service."""
    def place(step: Applied) -> str | Place:
        return step.node if KINDS[step.kind].place is Place.NODE else KINDS[step.kind].place

    yield from (Span(step.begin, step.end + AFTERMATH) for step in record.steps if KINDS[step.kind].blocks)
    needed = [step for step in record.steps if KINDS[step.kind].impairs and service in KINDS[step.kind].services
              and not (KINDS[step.kind].only_starts and step.node == record.homes.get(service))]
    for one, other in combinations(needed, 2):
        needs_fencing = any(KINDS[step.kind].fence_after is not None for step in (one, other))
        if place(one) != place(other) and (needs_fencing or Place.HOST not in (place(one), place(other))):
            yield Span(max(one.begin, other.begin), min(one.end, other.end) + AFTERMATH)


def retry_due(cause: Applied) -> float:
    """The latest time of the first retry after a passing cause. A start may have failed at its very end, and is then
    followed by the longest delay that the schedule can have reached."""
    delay, waited = FIRST_RETRY, 0
    while (waited := waited + delay) <= cause.end - cause.begin:
        delay = min(2 * delay, LONGEST_RETRY)
    return cause.end + delay


def _delays(record: Record, outage: Span) -> float:
    return sum(KINDS[step.kind].delay for step in record.steps if step.begin <= outage.end)


def _awaiting_retry(record: Record, service: str, outage: Span) -> list[Span]:
    """A service that fails again after its cause is gone waits for no retry."""
    return [Span(cause.begin, retry_due(cause)) for cause in record.steps
            if cause.kind in PASSING and service in PASSING[cause.kind].services
            and outage.begin <= cause.end and cause.begin <= outage.end]


def back_by_retry(record: Record) -> Iterator[str]:
    """After a passing cause, the next retry brings the service back. The repair comes too late to hide a failure."""
    for service, outages in record.outages.items():
        excused = [*record.stalls, *_no_fit_node(record, service)]
        for outage in outages:
            due = max((span.end for span in _awaiting_retry(record, service, outage)), default=outage.end)
            if _without(Span(due, outage.end), excused) > SERVED_AFTER_RETRY + _delays(record, outage):
                yield f"{service} was unserved until {outage.end:.1f} s, although a retry was due by {due:.1f} s"


def starts_failed(record: Record) -> Iterator[str]:
    """A passing cause tests the retries only if it fails a start on both nodes."""
    for cause in (step for step in record.steps if step.kind in PASSING):
        nodes = {node for node, at in record.failed_starts if cause.begin <= at <= cause.end}
        if len(nodes) < 2:
            yield f"{cause.kind} made a start fail on {len(nodes)} of the 2 nodes"


def back_in_time(record: Record) -> Iterator[str]:
    """An outage ends within its bound, not counting the time without a fit node or until a retry is due."""
    for service, outages in record.outages.items():
        excused = [*record.stalls, *_no_fit_node(record, service)]
        for outage in outages:
            bound = BOUNDS[service] + _delays(record, outage)
            if (counted := _without(outage, excused + _awaiting_retry(record, service, outage))) > bound:
                yield (f"{service} was unserved from {outage.begin:.1f} s to {outage.end:.1f} s; "
                       f"{counted:.1f} s of that count, and the bound is {bound:.0f} s")


def served_without_fencing(record: Record) -> Iterator[str]:
    """A stateless group outlives its node, whatever has become of the fence host."""
    losses = [step for step in record.steps if step.kind not in ("kill-virtd", "stop-virtd", "kill-duetd")]
    if not record.stateless or len(losses) != 1 or losses[0].kind not in (*_UNPLUGS, "power-cut", "host-power-cut"):
        return
    for service in ("web", "front"):
        for outage in record.outages.get(service, []):
            if _without(outage, record.stalls) > STATELESS_BOUND:
                yield (f"the stateless {service} was unserved from {outage.begin:.1f} s to {outage.end:.1f} s, "
                       f"and the bound is {STATELESS_BOUND:.0f} s")


def _until_plugged(record: Record, service: str, outage: Span) -> Span:
    """The outage without the time that the client needs after a cable is back."""
    plugged = [step.end for step in record.steps if step.kind in _UNPLUGS
               and service in REACHABLE_AFTER_PLUG and outage.end <= step.end + REACHABLE_AFTER_PLUG[service]]
    return Span(outage.begin, min([outage.end, *plugged]))


def honest_health(record: Record) -> Iterator[str]:
    """No node reports OK during a failure that was past its limit before the query and outlasted the answer."""
    troubles = [(f"{service} had been unserved", _until_plugged(record, service, span), UNSERVED_AT_OK)
                for service, spans in record.outages.items() for span in spans]
    troubles += [("haproxy had run twice", span, SECOND_COPY_AT_OK) for span in record.doubles.get("haproxy", [])]
    for what, span, limit in troubles:
        wrong = [answer for answer in record.health if answer.status == 0 and answer.end <= span.end
                 and _without(Span(span.begin, answer.begin), record.stalls) >= limit]
        for node, last in {answer.node: answer for answer in wrong}.items():
            yield f"{node} said OK at {last.begin:.1f} s, when {what} for {last.begin - span.begin:.1f} s"


def _in_effect(record: Record, step: Applied) -> Span:
    """The step until the pair has got over it, or until a node goes down for it: from then on Duet knows."""
    kind = KINDS[step.kind]
    end = step.end + (REJOIN if kind.lasts or kind.fence_after is None else AFTERMATH)
    downs = [at for node, at in record.went_down
             if at >= step.begin and (node == step.node or kind.place is Place.LINK)]
    return Span(step.begin, min([end, *downs]))


def _unwatched(record: Record) -> list[Span]:
    """When Duet cannot see what a service does."""
    return [*record.stalls, *(_in_effect(record, step) for step in record.steps if KINDS[step.kind].blinds)]


def _away(record: Record, node: str) -> list[Span]:
    """When the node is no witness: it has left, is cut off, or is down."""
    own = [step for step in record.steps if step.node == node and KINDS[step.kind].place is Place.NODE]
    undone = max((step.end for step in record.steps), default=0.0)
    return [*(Span(step.begin, step.end + AFTERMATH) for step in own if KINDS[step.kind].leaves),
            *(_in_effect(record, step) for step in own if KINDS[step.kind].silences),
            *(Span(event.at, max(event.at, undone) + AFTERMATH) for event in record.went_down if event.node == node)]


def _span_of(outage: Reported, account: Account) -> Span:
    return Span(outage.down, account.begin if outage.up is None else outage.up)


def _told_of(client: str, account: Account) -> list[Reported]:
    return [outage for outage in account.outages if client in CLIENTS.get(outage.service, ())]


def none_overstated(record: Record) -> Iterator[str]:
    """No node ever reports an outage for a time in which the clients were served. They were, when the round began."""
    unknown = _unwatched(record) + [_in_effect(record, step) for step in record.steps if KINDS[step.kind].silences]
    findings = {}
    for account in record.accounts:
        for outage in account.outages:
            span = _span_of(outage, account)
            gaps = [gap for client in CLIENTS.get(outage.service, ()) for gap in record.gaps.get(client, [])]
            if span.end > 0 and (served := _without(span, gaps + unknown)) > TOLERANCE:
                findings[account.node, outage.service, outage.down] = (
                    f"{account.node} reports {outage.service} down from {span.begin:.1f} s "
                    f"{'and still at' if outage.up is None else 'to'} {span.end:.1f} s, "
                    f"but its clients were served for {served:.1f} s of that")
    yield from findings.values()


def none_unreported(record: Record) -> Iterator[str]:
    """In the end, each node reports all of each outage that either has witnessed."""
    excused = _unwatched(record) + [Span(max(one.begin, other.begin), min(one.end, other.end))
                                    for first, second in combinations({account.node for account in record.accounts}, 2)
                                    for one, other in product(_away(record, first), _away(record, second))]
    for node, account in {account.node: account for account in record.accounts}.items():
        for client, outages in record.outages.items():
            told = [_span_of(outage, account) for outage in _told_of(client, account)]
            for outage in outages:
                begin, end = _until_plugged(record, client, outage)
                if (missing := _without(Span(begin, min(end, account.begin)), told + excused)) > TOLERANCE:
                    yield (f"{client} was unserved from {outage.begin:.1f} s to {outage.end:.1f} s, "
                           f"and {node} does not report {missing:.1f} s of that")


def honest_restoration(record: Record) -> Iterator[str]:
    """No node shows a service as restored during an outage that it has had time to notice."""
    for client, outages in record.outages.items():
        for begin, end in (_until_plugged(record, client, outage) for outage in outages):
            findings = {}
            for account in (account for account in record.accounts if account.end + ANNOUNCEMENT <= end):
                ends = [outage.up for outage in _told_of(client, account)]
                # A node that was away may not know of the outage, but it has no ground to tell of its end.
                tells_end = any(up is not None and up > begin + UNSERVED_AT_OK for up in ends)
                known_for = _without(Span(begin, account.begin), _unwatched(record) + _away(record, account.node))
                # A node that has restarted says, until it has joined, that it does not know the end.
                is_undecided = any(client in CLIENTS.get(one.service, ()) and one.down >= begin - TOLERANCE
                                   for one in account.undecided)
                if ends and None not in ends and (tells_end or (known_for >= UNSERVED_AT_OK and not is_undecided)):
                    findings[account.node] = (f"{account.node} showed {client} as restored at {account.begin:.1f} s, "
                                              f"but it was unserved from {begin:.1f} s to {end:.1f} s")
            yield from findings.values()


def promise_kept(record: Record) -> Iterator[str]:
    """After a long OK the other node takes over. Only a step that began too late to show in the health is an excuse."""
    for node, at in record.broken_promises:
        later = [step for step in record.steps if at - OK_BEFORE_CUT < step.begin and step.kind != "promise"
                 and (step.kind, step.node, step.begin) != ("power-cut", node, at)]
        if not later and not any(stall.end >= at for stall in record.stalls):
            yield f"{node} lost power at {at:.1f} s, after {OK_BEFORE_CUT} s of OK, and its peer did not serve web"


def commands_answered(record: Record) -> Iterator[str]:
    """If the only faults are housekeeping faults, every command gets an answer. A change may be refused only during
    a disk fault, and a standby not even then."""
    if record.stalls or sum(not KINDS[step.kind].housekeeping for step in record.steps) > 1:
        return
    sick_disk = any(step.kind.endswith("-disk") for step in record.steps)
    required = "duet node standby" if sick_disk else "duet node"
    for answer in record.commands:
        if answer.status is None:
            yield f"`{answer.command}` on {answer.node} got no answer in {answer.end - answer.begin:.0f} s"
        elif answer.status != 0 and answer.command.startswith(required):
            yield f"`{answer.command}` on {answer.node} was refused: {answer.text}"


def recovered(record: Record) -> Iterator[str]:
    """With all faults undone, the pair becomes healthy."""
    if record.unrecovered:
        yield record.unrecovered


JUDGES = {"twice": never_twice, "lost-write": no_write_lost, "fencing": fenced_with_cause, "outage": back_in_time,
          "retry": back_by_retry, "starts": starts_failed, "health": honest_health, "promise": promise_kept,
          "overstated": none_overstated, "unreported": none_unreported, "restored": honest_restoration,
          "command": commands_answered, "recovery": recovered, "stateless": served_without_fencing}


def judge(record: Record) -> list[tuple[str, str]]:
    """All findings, each with the name of its judge."""
    return [(name, finding) for name, function in JUDGES.items() for finding in function(record)]
