# SPDX-License-Identifier: Apache-2.0
"""tools/soak without nodes: each check fails on a record just outside its limit, and schedules can be replayed."""

import itertools
import json
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from lab.build import ROOT
from lab.settings import LabError
from soaking import accounts, actions, disk, judges, kinds, observer, schedule
from soaking.record import Account, Answer, Applied, Event, Record, Reported, Span


def step(kind, node="a", begin=10, end=100):
    return Applied(kind, node, begin, end)


def health(at, status=0):
    return [Answer("b", "duet status --check", at, at + 0.5, status, "")]


def passing(kind, *others):
    """A cause from 10 s to 40 s, after which a retry is due by 60 s."""
    return dict(steps=[step(kind, end=40), *others], failed_starts=[Event("a", 11), Event("b", 12)])


class JudgeTest(unittest.TestCase):
    def border(self, judge, good, *changes):
        """Checks that the record `good` passes all judges, and that each change makes it fail only `judge`."""
        self.assertEqual(judges.judge(Record(**good)), [])
        for change in changes:
            with self.subTest(change):
                self.assertEqual([name for name, _ in judges.judge(Record(**good | change))], [judge])


class Judges(JudgeTest):
    def test_one_sample_on_both_nodes_fails_even_in_a_stall(self):
        self.border("twice", dict(stalls=[Span(0, 9)]), dict(doubles={"the primary": [Span(5, 5)]}))

    def test_only_the_planted_copy_is_excused(self):
        self.border("twice", dict(steps=[step("second-copy")], doubles={"haproxy": [Span(11, 99)]}), dict(steps=[]),
                    dict(doubles={"haproxy": [Span(11, 101)]}), dict(doubles={"haproxy": [Span(9, 99)]}),
                    dict(doubles={"10.77.0.100": [Span(11, 99)]}))

    def test_only_haproxy_may_run_twice_and_only_as_a_clone(self):
        always = ["10.77.0.100", "10.77.0.101", "10.88.0.100", "the primary"]
        self.assertCountEqual(observer.exclusive(on_both=True), always)
        self.assertCountEqual(observer.exclusive(on_both=False), [*always, "haproxy"])

    def test_only_a_stateless_group_may_run_twice_and_only_while_unplugged(self):
        def twice(what=observer.VIP, kind="unplug", end=30, stateless=True):
            return bool(list(judges.never_twice(Record(steps=[Applied(kind, "server1", 1, 20)], stateless=stateless,
                                                       doubles={what: [Span(5, end)]}))))
        self.assertFalse(twice() or twice("haproxy") or twice(observer.FRONT_ADDRESS))
        for outside in ({"what": observer.DATABASE_ADDRESS}, {"what": "the primary"}, {"kind": "cut"}, {"end": 36},
                        {"stateless": False}):
            self.assertTrue(twice(**outside), outside)

    def test_a_cut_excuses_a_second_stateless_copy_only_without_a_fence_daemon(self):
        def twice(what=observer.VIP, back=35, end=30, stateless=True):
            steps = [Applied("kill-virtd", "server4", 0, back), Applied("cut", "server1", 1, 20)]
            return bool(list(judges.never_twice(Record(steps=steps, stateless=stateless,
                                                       doubles={what: [Span(5, end)]}))))
        self.assertFalse(twice())
        for outside in ({"what": observer.DATABASE_ADDRESS}, {"what": "the primary"}, {"back": 4}, {"end": 36},
                        {"stateless": False}):
            self.assertTrue(twice(**outside), outside)

    def test_a_stateless_group_does_not_wait_for_the_fence_host(self):
        steps = [Applied("kill-virtd", "server4", 0, 40), Applied("power-cut", "server1", 1, 25)]
        for end, stateless, late in ((12, True, False), (14, True, True), (14, False, False)):
            record = Record(steps=steps, stateless=stateless, outages={"web": [Span(1, end)]})
            self.assertEqual(bool(list(judges.served_without_fencing(record))), late)

    def test_rows_may_be_stored_without_acknowledgement_but_not_the_reverse(self):
        self.border("lost-write", dict(acknowledged=[1, 2], stored=[1, 2, 3]), dict(stored=[1, 3]), dict(stored=[]))

    def test_a_cause_has_its_node_and_its_time(self):
        self.border("fencing", dict(steps=[step("break-duetd")], fenced=[Event("a", 36)]),
                    dict(fenced=[Event("b", 36)]), dict(fenced=[Event("a", 34)]), dict(fenced=[Event("a", 131)]),
                    dict(steps=[step("break-duetd", end=30)]))

    def test_a_cut_is_a_cause_for_either_node_and_housekeeping_for_none(self):
        harmless = ("full-run", "full-disk", "hang-disk", "hang-journal", "hang-dbus", "reloads", "stop-duetd")
        self.border("fencing", dict(steps=[step("cut")], fenced=[Event("b", 50)]),
                    *(dict(steps=[step(kind, "b")]) for kind in harmless))

    def test_a_reboot_takes_a_node_down_without_fencing(self):
        self.border("fencing", dict(steps=[step("reboot")], went_down=[Event("a", 12)]),
                    dict(fenced=[Event("a", 12)]), dict(went_down=[Event("b", 12)]))

    def test_a_duetd_that_crashes_on_a_hung_disk_stays_away_but_a_reload_is_no_cause(self):
        killed = step("kill-duetd", end=10)
        self.border("fencing", dict(steps=[killed, step("hang-disk")], fenced=[Event("a", 40)]),
                    dict(steps=[step("reloads"), step("hang-disk")]), dict(steps=[killed, step("full-disk")]),
                    dict(steps=[killed, step("hang-disk", "b")]), dict(steps=[killed, step("hang-disk", end=20)]))

    def test_a_duetd_that_is_killed_while_its_node_leaves_is_a_cause(self):
        killed = step("kill-duetd", begin=11, end=11)
        self.border("fencing", dict(steps=[killed, step("cluster-stop")], fenced=[Event("a", 18)]),
                    dict(steps=[killed]), dict(steps=[step("cluster-stop")]), dict(fenced=[Event("b", 18)]),
                    dict(steps=[killed, step("cluster-stop", "b")]),
                    *(dict(steps=[killed, step("cluster-stop", begin=begin)]) for begin in (5, 12)))

    def test_a_dead_fence_host_postpones_a_fencing(self):
        killed = step("kill-corosync", end=10)
        self.border("fencing", dict(steps=[killed, step("kill-virtd")], fenced=[Event("a", 159)]),
                    dict(steps=[killed]), dict(steps=[step("kill-virtd")]), dict(fenced=[Event("a", 161)]))

    def test_a_stall_explains_only_the_fencing_that_follows_it(self):
        self.border("fencing", dict(stalls=[Span(5, 9)], fenced=[Event("a", 23)]),
                    dict(fenced=[Event("a", 25)]), dict(fenced=[Event("a", 4)]))

    def test_the_bound_grows_by_the_delays_of_the_steps_that_have_begun(self):
        self.border("outage", dict(steps=[step("break-execd")], outages={"web": [Span(10, 84)]}),
                    dict(outages={"web": [Span(10, 86)]}), dict(steps=[step("break-execd", begin=90)]))

    def test_time_without_a_fit_node_does_not_count(self):
        self.border("outage", dict(steps=[step("full-run"), step("standby", "b")], outages={"web": [Span(10, 149)]}),
                    dict(outages={"web": [Span(10, 151)]}), dict(steps=[step("full-run"), step("standby")]),
                    dict(steps=[step("full-run"), step("hang-journal", "b")]))

    def test_an_impairment_excuses_only_the_services_that_need_it(self):
        outage = [Span(10, 99)]
        for kind, service, other in (("lose-carrier", "front", "web"), ("kill-postgres", "database", "front"),
                                     ("mask-unit", "web", "database"), ("full-disk", "database", "web")):
            self.border("outage", dict(steps=[step(kind), step("standby", "b")], outages={service: outage}),
                        dict(outages={other: outage}))

    def test_a_dead_fence_host_excuses_only_what_waits_for_a_fencing(self):
        self.border("outage", dict(steps=[step("kill-virtd"), step("power-cut")], outages={"web": [Span(10, 99)]}),
                    dict(steps=[step("kill-virtd"), step("standby")]))

    def test_a_bad_link_spares_the_preferred_survivor(self):
        for link, other in itertools.product(("cut", "one-way-cut", "loss", "flap", "small-mtu"),
                                             (step("changes"), step("full-run"), step("standby", "b"), step("loss"))):
            self.border("fencing", dict(steps=[step(link), other], homes={"web": "a"}, fenced=[Event("b", 15)]),
                        dict(fenced=[Event("a", 15)]))

    def test_the_preferred_survivor_may_lose_once_it_is_hindered(self):
        for other in (step("stop-duetd"), step("move", "b"), step("kill-virtd", "b")):
            self.border("fencing", dict(steps=[step("cut"), other], homes={"web": "a"}, fenced=[Event("a", 15)]),
                        dict(steps=[step("cut"), step("stop-duetd", "b")]))

    def test_a_hung_journal_hinders_only_its_own_node_and_only_beside_a_bad_link(self):
        hung = step("hang-journal")
        self.border("fencing", dict(steps=[step("cut"), hung], homes={"web": "a"}, fenced=[Event("a", 15)]),
                    dict(steps=[step("cut"), step("hang-journal", "b")]), dict(steps=[hung]))

    def test_a_database_that_crashes_as_its_node_leaves_is_a_cause(self):
        crash, leave = step("kill-postgres", end=10), step("restart-units")
        self.border("fencing", dict(steps=[crash, leave], fenced=[Event("a", 17)]),
                    dict(steps=[crash]), dict(steps=[crash, step("restart-units", "b")]),
                    dict(steps=[crash, step("restart-units", begin=16)]), dict(steps=[step("kill-haproxy"), leave]))

    def test_no_routine_step_is_a_cause_for_fencing(self):
        for kind in kinds.ROUTINE:
            self.border("fencing", dict(steps=[step(kind)]), dict(fenced=[Event("a", 15)]))

    def test_a_full_run_excuses_only_a_start_and_a_hung_bus_nothing(self):
        self.border("outage", dict(steps=[step("full-run"), step("standby", "b")], homes={"web": "b"},
                                   outages={"web": [Span(10, 99)]}),
                    dict(homes={"web": "a"}), dict(steps=[step("hang-dbus"), step("standby", "b")]))

    def test_only_a_step_that_came_late_excuses_a_broken_promise(self):
        cut = [step("promise"), step("power-cut", begin=60)]
        self.border("promise", dict(steps=[*cut, step("mask-unit", "b", 16)], broken_promises=[Event("a", 60)]),
                    dict(steps=[*cut, step("mask-unit", "b", 15)]), dict(steps=cut))

    def test_a_retry_is_due_by_the_documented_schedule(self):
        for lasted, delay in ((4, 5), (5, 10), (14, 10), (15, 20), (34, 20), (35, 40), (314, 160), (315, 300),
                              (9999, 300)):
            self.assertEqual(judges.retry_due(step("no-name", end=10 + lasted)), 10 + lasted + delay)

    def test_the_next_retry_must_bring_the_service_back(self):
        for kind in kinds.PASSING:
            self.border("retry", passing(kind, step("standby")) | dict(outages={"front": [Span(10, 70)]}),
                        dict(outages={"front": [Span(10, 70.5)]}))

    def test_a_retry_may_be_late_by_a_stall_or_the_delay_of_a_step(self):
        for record in (passing("no-file", step("reloads")), passing("no-file") | dict(stalls=[Span(55, 70)])):
            self.border("retry", record | dict(outages={"web": [Span(10, 80)]}), dict(outages={"web": [Span(10, 81)]}))

    def test_a_retry_needs_a_fit_node(self):
        unfit = passing("no-port", step("standby"), step("standby", "b"))
        self.border("retry", unfit | dict(outages={"web": [Span(10, 140)]}), dict(outages={"web": [Span(10, 141)]}))

    def test_a_passing_cause_excuses_only_its_own_outage(self):
        self.border("outage", passing("no-interface") | dict(outages={"front": [Span(40, 62)]}),
                    dict(outages={"front": [Span(41, 62)]}), dict(outages={"front": [Span(-11, 50)]}),
                    dict(outages={"web": [Span(10, 31)]}),
                    passing("no-name") | dict(outages={"database": [Span(10, 56)]}))

    def test_a_passing_cause_excuses_neither_a_fencing_nor_an_ok(self):
        for kind in kinds.PASSING:
            self.border("fencing", passing(kind), dict(fenced=[Event("a", 15)]))
            self.border("health", passing(kind) | dict(outages={"front": [Span(10, 50)]}), dict(health=health(45)))

    def test_a_passing_cause_must_fail_a_start_on_both_nodes(self):
        self.border("starts", passing("no-port"), *(dict(failed_starts=[Event("a", 11), second])
                                                    for second in (Event("a", 12), Event("b", 9), Event("b", 41))))

    def test_overlapping_excuses_count_once(self):
        self.border("outage", dict(stalls=[Span(0, 6), Span(2, 4), Span(50, 60)], outages={"web": [Span(0, 25)]}),
                    dict(outages={"web": [Span(0, 27)]}))

    def test_ok_is_wrong_from_five_seconds_until_the_last_failed_request(self):
        for allowed in (health(14.9), health(19.6), health(16, 1), health(16, None)):
            self.border("health", dict(outages={"database": [Span(10, 20)]}, health=allowed),
                        dict(health=health(15)), dict(health=health(19.4)))

    def test_a_stall_gives_the_health_more_time(self):
        self.border("health", dict(outages={"web": [Span(10, 20)]}, stalls=[Span(11, 13)], health=health(16)),
                    dict(health=health(17)))

    def test_haproxy_may_need_a_moment_for_its_back_ends_after_a_pulled_cable(self):
        self.border("health", dict(steps=[step("unplug", end=20)], outages={"web": [Span(10, 23)]}, health=health(21)),
                    dict(outages={"web": [Span(10, 23.5)]}), dict(outages={"front": [Span(10, 23)]}),
                    dict(health=health(19)), dict(steps=[step("cut", end=20)]))

    def test_the_client_may_need_a_moment_to_find_the_database_after_a_pulled_cable(self):
        self.border("health", dict(steps=[step("host-unplug", end=20)], outages={"database": [Span(10, 21.5)]},
                                   health=health(20.5)),
                    dict(outages={"database": [Span(10, 21.6)]}), dict(health=health(19)))

    def test_a_second_copy_must_be_noticed(self):
        self.border("health", dict(steps=[step("second-copy")], doubles={"haproxy": [Span(11, 99)]}, health=health(20)),
                    dict(health=health(21)))

    def test_a_sick_disk_may_refuse_a_change_but_not_standby(self):
        refused = Answer("a", "duet node attribute a x=1", 11, 12, 1, "full")
        self.border("command", dict(steps=[step("full-disk"), step("changes")], commands=[refused]),
                    dict(commands=[refused._replace(status=None)]), dict(steps=[step("hang-journal"), step("changes")]),
                    dict(commands=[refused._replace(command="duet node standby a")]))

    def test_a_lost_node_need_not_answer(self):
        unanswered = Answer("a", "duet resource refresh", 11, 51, None, "")
        self.border("command", dict(steps=[step("pause"), step("refresh")], commands=[unanswered]),
                    dict(steps=[step("refresh")]))

    def test_the_pair_must_recover(self):
        self.border("recovery", {}, dict(unrecovered="a stays offline"))


def refused(**outages):
    """The clients' part of a record, from their (begin, end); each was served 0.25 s before and after."""
    return dict(outages={client: [Span(*one) for one in spans] for client, spans in outages.items()},
                gaps={client: [Span(begin - 0.25, end + 0.25) for begin, end in spans]
                      for client, spans in outages.items()})


def account(*outages, node="b", at=200):
    return Account(node, at, at + 0.25, [Reported(*outage) for outage in outages])


def told(*outages, node="b"):
    """What one node reports at the end of the round."""
    return dict(accounts=[account(*outages, node=node)])


class Accounts(JudgeTest):
    def test_both_ends_of_an_outage_share_the_tolerance(self):
        good = refused(web=[(70, 78)])
        self.border("overstated", good | told(("hagroup", 68.25, 79.75)), told(("hagroup", 68, 79.75)),
                    told(("hagroup", 68.25, 80)), told(("hagroup", 14, 78)))
        self.border("unreported", good | told(("hagroup", 71.5, 76.5)), told(("hagroup", 71.75, 76.5)),
                    told(("hagroup", 71.5, 76.25)), told(("hagroup", 70, 72), ("hagroup", 75.5, 78)), told())

    def test_the_right_length_at_the_wrong_time_fails(self):
        findings = judges.judge(Record(**refused(web=[(70, 78)]) | told(("hagroup", 20, 28))))
        self.assertEqual([name for name, _ in findings], ["overstated", "unreported"])

    def test_a_stall_that_healed_is_an_outage_of_its_own(self):
        stall, loss = ("hagroup", 11, 18), ("hagroup", 38.2, 41.7)
        good = refused(web=[(11, 16), (38.2, 41.7)]) | dict(
            steps=[step("kill-virtd", end=19), step("pause", begin=11, end=16), step("unplug", begin=38.2, end=50)],
            fenced=[Event("a", 41.4)], went_down=[Event("a", 41.4)]) | told(loss, stall)
        self.border("overstated", good, told(("hagroup", 11, 41.7)))
        self.border("unreported", good, told(loss))

    def test_an_outage_may_not_reach_back_into_an_earlier_round(self):
        self.border("overstated", refused(web=[(1, 5)]) | told(("hagroup", 1, 5), ("hagroup", -60, -30)),
                    told(("hagroup", -30, 5)))

    def test_a_promotion_that_serves_must_be_shown_as_restored(self):
        good = refused(database=[(10, 20)]) | told(("db-clone", 10, 19))
        self.border("overstated", good, told(("db-clone", 10, None)),
                    dict(accounts=[account(("db-clone", 10, None), at=25), *good["accounts"]]))

    def test_each_service_is_compared_with_its_own_clients(self):
        both = ("hagroup", 10, 15), ("db-clone", 10, 25)
        good = refused(front=[(10, 15)], database=[(10, 25)]) | told(*both)
        self.border("unreported", good, told(both[0]), told(both[1]))
        self.border("overstated", good, told(("hagroup", 10, 25), both[1]), told(*both, ("haproxy-clone", 10, 15)),
                    told(*both, ("vmfence", 10, 15)))

    def test_a_slow_client_widens_the_allowance(self):
        good = refused(web=[(10, 15)]) | told(("hagroup", 10, 21))
        self.border("overstated", good | dict(gaps={"web": [Span(9, 18)]}), dict(gaps=good["gaps"]))
        self.border("overstated", good | dict(stalls=[Span(15, 19)]), dict(stalls=[]))

    def test_a_silent_peer_may_count_as_down_until_it_is_off_or_heard(self):
        fenced = refused(web=[(30, 31)]) | dict(steps=[step("stop-corosync")], went_down=[Event("a", 30)])
        self.border("overstated", fenced | told(("hagroup", 10, 31)), told(("hagroup", 6, 31)),
                    told(("hagroup", 10, 35)), dict(steps=[step("power-cut")]))
        self.border("overstated", dict(steps=[step("cut", end=20)]) | told(("hagroup", 10, 28)),
                    told(("hagroup", 10, 28.5)))

    def test_a_stopped_daemon_excuses_only_its_own_time(self):
        self.border("unreported", refused(web=[(12, 28)]) | dict(steps=[step("stop-execd", end=20)]) | told(),
                    refused(web=[(12, 28.5)]), dict(steps=[step("stop-helpers", end=20)]))

    def test_both_nodes_must_report_what_either_has_witnessed(self):
        lost = refused(web=[(10, 15)]) | dict(steps=[step("power-cut")], went_down=[Event("a", 10)])
        right = ("hagroup", 10, 15)
        self.border("unreported", lost | dict(accounts=[account(right, node="a"), account(right)]),
                    dict(accounts=[account(right, node="a"), account()]),
                    dict(accounts=[account(node="a"), account(right)]))
        unseen = dict(steps=[step("power-cut"), step("cluster-stop", "b")],
                      accounts=[account(node="a"), account(right)])
        self.border("unreported", lost | unseen, dict(steps=[step("power-cut"), step("cluster-stop", "b", 13.5)]))

    def test_the_json_is_read_in_the_time_of_the_record(self):
        def one(service, state, up=""):
            return dict(service=service, state=state, down="1970-01-01T02:00:10.500+02:00", up=up)
        text = json.dumps(dict(incidents=[
            dict(services=[one("hagroup", "down"), one("db-clone", "served", "1970-01-01T00:00:20.000+00:00")]),
            dict(services=[]), dict(services=[one("dbip", "unknown")])]))
        self.assertEqual(accounts.read(text, 4),
                         ([("hagroup", 6.5, None), ("db-clone", 6.5, 16)], [("dbip", 6.5, None)]))

    def during(self, *outages, node="b", at=15):
        """An answer during an outage of web from 10 s to 25 s, which is reported truly in the end."""
        return refused(web=[(10, 25)]) | dict(accounts=[account(*outages, node=node, at=at),
                                                        account(("hagroup", 10, 25), node=node)])

    def test_a_failed_takeover_is_not_restored(self):
        self.border("restored", self.during(("hagroup", 10, None)), self.during(("hagroup", 10, 14)),
                    self.during(("hagroup", 10, 14), ("db-clone", 14, None)))

    def test_an_earlier_restoration_may_stand_only_until_duet_can_notice(self):
        earlier = ("hagroup", -20, -15)
        for allowed in (14.75, 24):
            self.border("restored", self.during(earlier, at=allowed), self.during(earlier, at=15),
                        self.during(earlier, at=23.75))

    def test_an_unknown_end_of_this_outage_is_no_restoration(self):
        def undecided(*outage):
            facts = self.during(("hagroup", -20, -15), at=20)
            first, last = facts["accounts"]
            return facts | dict(accounts=[first._replace(undecided=[Reported(*outage, None)]), last])
        self.border("restored", undecided("hagroup", 7), undecided("hagroup", 6.9), undecided("db-clone", 10))

    def test_a_node_that_was_away_may_miss_an_outage_but_not_end_it(self):
        away = dict(steps=[step("unplug")])
        self.border("restored", away | self.during(("hagroup", -20, -15), node="a", at=20),
                    self.during(("hagroup", 10, 16), node="a", at=20), self.during(("hagroup", -20, -15), at=20))


def drawn(seed, count=500):
    return list(itertools.islice((plan for plan in schedule.draw(seed) if not plan.stateless), count))


class Schedules(unittest.TestCase):
    def test_the_seed_decides(self):
        self.assertEqual(drawn(1), drawn(1))
        self.assertNotEqual(drawn(1), drawn(2))

    def test_what_is_printed_reads_back(self):
        for separator in (";", " # a comment; with a semicolon\n\n"):
            self.assertEqual(schedule.parse(separator.join(map(str, drawn(3)))), drawn(3))

    def test_the_second_step_begins_while_the_first_lasts(self):
        for _, (first, second, *_), *_ in (plan for plan in drawn(4) if len(plan.steps) > 1):
            self.assertLess(second.at, first.at + (first.seconds or 2))

    def test_each_hard_incident_comes_in_the_first_three_turns(self):
        for seed in range(50):
            rounds = drawn(seed, 18)
            after_causes = [plan for cause, plan in zip(rounds, rounds[1:]) if cause.steps[0].kind in kinds.PASSING]
            self.assertEqual({plan.steps[0].kind if plan.steps[1:] else "promotion" for plan in after_causes},
                             {"kill-virtd", "break-config", "promotion"})

    def test_each_fault_comes_early_and_each_command_in_time(self):
        def names(count):
            return {one.kind for plan in rounds[:count] for one in plan.steps}
        rounds = [plan for before, plan in itertools.pairwise(drawn(5, 1200))
                  if plan.steps[-1].kind != "promise" and not kinds.PASSING.keys() & {before.steps[0].kind,
                                                                                      plan.steps[0].kind}]
        self.assertLessEqual(set(kinds.FAULTS), names(len(kinds.FAULTS)))
        self.assertEqual(set(kinds.FAULTS | kinds.COMMANDS | kinds.ROUTINE), names(500))

    def test_the_first_three_turns_lose_a_stateless_group_in_each_way(self):
        for seed, two_hosts in itertools.product(range(20), (False, True)):
            rounds = [plan for plan in itertools.islice(schedule.draw(seed, two_hosts), 21) if plan.stateless]
            self.assertLessEqual({"cut", "unplug", "host-power-cut" if two_hosts else "power-cut"},
                                 {step.kind for plan in rounds for step in plan.steps})
            self.assertEqual(schedule.parse(";".join(map(str, rounds)), two_hosts), rounds)

    def test_both_arrangements_come_early(self):
        for seed in range(50):
            self.assertEqual({plan.on_both for plan in drawn(seed, 7)}, {False, True})

    def test_each_passing_cause_meets_each_arrangement_before_one_repeats(self):
        met = [(plan.steps[0].kind, plan.on_both) for plan in drawn(6, 48) if plan.steps[0].kind in kinds.PASSING]
        self.assertCountEqual(met[:8], itertools.product(kinds.PASSING, (False, True)))

    def test_a_host_fails_only_where_there_are_two(self):
        drawn = {step.kind for one in itertools.islice(schedule.draw(1, True), 500) for step in one.steps}
        self.assertEqual(set(kinds.KINDS), drawn)
        line = "web=primary 0+10:host-power-cut@primary"
        self.assertEqual(str(schedule.parse(line, True)[0]), line)
        self.assertRaisesRegex(schedule.ScheduleError, "add --two-hosts", schedule.parse, line)

    def test_mistakes_are_named(self):
        for text, words in (("", "no round"), ("web=primary", "no round"), ("0:move@primary", "no round"),
                            ("web=primary 0:move@server1", "no step"), ("web=primary 0:melt@primary", "unknown kind"),
                            ("web=primary 0:cut@primary", "needs a duration"), ("web=primary on-both", "no round"),
                            ("web=primary on-both 0+5:second-copy@replica", "leave out on-both"),
                            ("web=primary 0+5:move@primary", "has no duration")):
            with self.subTest(text), self.assertRaisesRegex(schedule.ScheduleError, words):
                schedule.parse(text)

    def test_the_fixed_schedule_is_valid(self):
        self.assertTrue(schedule.parse(Path(ROOT, "tools/soaking/short.schedule").read_text(encoding="utf-8")))

    def test_each_kind_has_an_action_and_is_documented_with_its_allowances(self):
        self.assertEqual(set(actions.ACTIONS), set(kinds.KINDS))
        lines = Path(ROOT, "docs/internals/soak.md").read_text(encoding="utf-8").splitlines()
        rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in lines if line.count("|") == 7]
        documented = {name.strip("` "): row[2:] for row in rows[2:] for name in row[0].split(",")}
        self.assertEqual(documented, {
            name: ["yes" if kind.lasts else "", kind.place.value if kind.impairs else "",
                   "" if kind.fence_after is None else f"{kind.fence_after} s", f"{kind.delay} s" if kind.delay else ""]
            for name, kind in kinds.KINDS.items()})


class Disks(unittest.TestCase):
    def test_a_folder_on_another_file_system_is_refused(self):
        harm = AssertionError("the fault was applied")
        with (tempfile.TemporaryDirectory() as folder, mock.patch("subprocess.Popen", side_effect=harm),
              mock.patch("os.posix_fallocate", side_effect=harm)):
            Path(folder, "root/var/lib/duet").mkdir(parents=True)
            lab = mock.Mock()
            lab.settings.node_dir.return_value = folder
            lab.journal().last_process.return_value = (os.getpid(), 0)
            foreign = disk.Disk(lab, mock.Mock())
            for fault in (foreign.full, foreign.read_only, foreign.hung):
                with self.assertRaisesRegex(LabError, "not on the file system that the soak made"), fault():
                    pass


if __name__ == "__main__":
    unittest.main()
