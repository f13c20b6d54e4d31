# SPDX-License-Identifier: Apache-2.0
"""One round: its steps, the wait for the services, and the repair of the pair, all under observation."""

import contextlib
import threading
import time
from concurrent.futures import ThreadPoolExecutor, wait

from lab import procs
from lab.node import Node
from lab.settings import LabError

from . import judges
from .actions import ACTIONS, Target, note_failed_starts
from .kinds import KINDS, PASSING
from .observer import Observer
from .pair import Pair
from .record import Applied, Record
from .schedule import Round, Step

_CALM = 5  # seconds of service after which the steps are taken to have had their effect


def play(pair: Pair, plan: Round) -> tuple[Record, dict[str, str]]:
    """Returns the record, and the nodes' statuses by the moment at which they were taken."""
    observer, statuses = Observer(pair), {}
    record = observer.record
    record.stateless = plan.stateless
    with observer.running():
        try:
            roles = pair.roles()
            pair.move_web(roles[plan.web])
            record.homes = dict.fromkeys(("web", "front"), roles[plan.web].name) | {"database": roles["primary"].name}
            procs.wait_until(lambda: not observer.troubled_for(), 20, "all is served before the first step", 0.2)
            statuses["during-faults"] = _apply_all(observer, plan, roles)
            _wait_served(observer)
            statuses["before-repair"] = pair.statuses()
            for node in pair.nodes:  # the repair may end an outage that Duet has wrongly left open
                with contextlib.suppress(LabError):
                    observer.take_account(node, 3)
            pair.repair()
            if any(step.kind == "secret" for step in plan.steps):
                for node in pair.nodes:
                    pair.move_web(node)
            written = len(record.acknowledged)
            procs.wait_until(lambda: len(record.acknowledged) > written and not observer.troubled_for(), 20,
                             "all is served and a write is acknowledged after the repair", 0.2)
            for node in pair.nodes:
                observer.take_account(node, 30)
        except LabError as error:
            record.unrecovered = str(error)
    try:
        record.stored = pair.rows()
    except LabError as error:
        record.unrecovered = record.unrecovered or str(error)
    return record, statuses


def _apply_all(observer: Observer, plan: Round, roles: dict[str, Node]) -> str:
    """Returns the statuses shortly before the first step is undone."""
    cancelled = threading.Event()
    with ThreadPoolExecutor(len(plan.steps)) as pool:
        try:
            threads = [pool.submit(_apply, observer, step, roles[step.role], cancelled) for step in plan.steps]
            wait(threads, min((step.at + step.seconds - 1 for step in plan.steps if step.seconds), default=None))
            statuses = observer.pair.statuses()
            for thread in threads:
                thread.result()
            return statuses
        finally:
            cancelled.set()


def _apply(observer: Observer, step: Step, node: Node, cancelled: threading.Event) -> None:
    if cancelled.wait(step.at):
        return
    target, begin = Target(observer, node, step.seconds, cancelled), observer.now()
    with target.undo:
        try:
            ACTIONS[step.kind](target)
        except (LabError, OSError) as error:  # the other step may have taken its node or its process away
            observer.record.skipped.append(f"{step}: {str(error).rpartition(': exit ')[2]}")
            return
        if resource := KINDS[step.kind].fails_starts:
            note_failed_starts(resource, target)
        target.hold()
    observer.record.steps.append(Applied(step.kind, node.name, begin, observer.now()))


def _wait_served(observer: Observer) -> None:
    """Waits without intervening until the services are back or every bound has passed."""
    record, calm_since = observer.record, observer.now()
    end = max([calm_since, *(judges.retry_due(step) for step in record.steps if step.kind in PASSING)])
    end += judges.AFTERMATH + max(judges.BOUNDS.values()) + _CALM
    end += sum(KINDS[step.kind].delay for step in record.steps)
    while observer.now() < min(end, calm_since + _CALM):
        time.sleep(0.5)
        if observer.troubled_for():
            calm_since = observer.now()
