# SPDX-License-Identifier: Apache-2.0
"""The generated operator's judge: each command that it excuses has a neighbour that it does not."""

import itertools
import unittest
from unittest import mock

from harness import generated_operator
from harness.asked_stops import are_untied, asked_to_stop, fencings
from harness.outside_view import PAGE, View

GROUP = {"VIP", "haproxy"}
DOWN = "nobody has asked to stop VIP and haproxy and the page"
REFUSAL = (107, "Error: hagroup would be left down [E20]\n")


def config(location=(), colocation=(), plugs="server1:Node1;server4:Node4", **properties):
    return {"resources": [{"id": name, "parameters": {"ip": "10.77.0.100"} if name == "VIP" else {}}
                          for name in ("VIP", "haproxy", "extra")], "properties": properties,
            "groups": [{"id": "hagroup", "members": ["VIP", "haproxy"]}],
            "devices": [{"meta": {}, "parameters": {"pcmk_host_map": plugs}}],
            "constraints": {"location": location, "colocation": colocation, "order": ()}}


def harm_of(*lines, answer=(0, ""), dry_code=None, loses=(), fences=False, rollbacks=(0,)):
    """The verdict on an episode. Its last command has this answer, and these effects if it succeeds or is forced."""
    done, codes = [], iter(rollbacks)

    def run(argv, **_):
        words = argv[6:]
        code, output = answer if lines[-1] in " ".join(words) and "--force" not in words else (0, "")
        if words[0] == "rollback":
            code, output = next(codes), "Fix: duet resource manage VIP\n"
        if words[0] == "--dry-run":
            code = code if dry_code is None or "--force" in words else dry_code
        elif code in (0, 143):
            done.append(" ".join(words).removesuffix(" --force"))
        return mock.Mock(returncode=code, stdout=output, stderr="")

    def look(*_):
        serving = {*GROUP, PAGE, "extra"} - set(loses if done[-1:] == [lines[-1]] else ())
        return View(config(), ["server1"], dict.fromkeys(serving, ["server1"]), GROUP if PAGE in serving else set(), 1)

    c = mock.Mock(nodes={"server1": mock.Mock(run=run)}, status=lambda: {"commit": 1}, text_status=lambda _: "",
                  fencings=lambda: fences and bool(done), sh=lambda *_, **__: "")
    c.duet.return_value.returncode = 0
    operator = generated_operator.Operator(c, on_both=False, packages=None)
    operator.usable, operator.holders, operator.view = True, mock.Mock(doubled=set()), look()
    operator.table = [{"words": "node standby", "changes": True}]
    with (mock.patch.multiple(generated_operator, look=look, FORCED_SHARE=1, Drawer=mock.DEFAULT) as patched,
          mock.patch("time.sleep"), mock.patch("time.monotonic", itertools.count().__next__),
          mock.patch.object(operator, "_add_faults")):
        patched["Drawer"].return_value.episode.return_value = [line.split() for line in lines]
        harm = operator.episode(1)
    return harm and harm.splitlines()[0].removeprefix("seed 1: ")


def asked(line, **settings):
    return asked_to_stop("server1", line.split(), config(**settings), config(**settings))


class Reading(unittest.TestCase):
    def test_a_command_asks_for_what_it_names_and_what_depends_on_that(self):
        self.assertEqual(asked("resource disable haproxy"), {"haproxy"})
        self.assertEqual(asked("resource meta VIP target-role=Stopped"), GROUP)
        for score, expected in (("INFINITY", {*GROUP, "extra"}), ("100", {"extra"})):
            tie = {"resource": "hagroup", "with": "extra", "score": score}
            self.assertEqual(asked("resource delete extra", colocation=[tie]), expected)
        for line in ("rollback 2", "resource restart VIP", "resource ban VIP", "apply -f saved --prune"):
            self.assertEqual(asked(line), set())

    def test_only_a_standby_or_stop_of_all_nodes_asks_for_everything(self):
        for command in ("node standby", "cluster stop"):
            for nodes in ("--all", "server1 server4"):
                self.assertEqual(asked(f"{command} {nodes}"), {*GROUP, "extra"})
            for nodes in ("", "server1", "server1 server1"):
                self.assertEqual(asked(f"{command} {nodes}"), set())

    def test_only_its_own_constraint_binds_a_resource_to_a_node(self):
        pin = {"id": "pin", "resource": "extra", "node": "server4", "score": "-INFINITY"}
        self.assertEqual(asked("node standby", location=[pin]), {"extra"})
        self.assertEqual(asked("node standby server4", location=[pin]), set())
        self.assertEqual(asked("node standby", location=[{**pin, "id": "cli-ban-extra-on-server4"}]), set())

    def test_the_page_is_a_service_only_while_something_ties_its_resources(self):
        self.assertEqual(harm_of("resource ban haproxy", loses={PAGE}), "nobody has asked to stop the page")
        for score, expected in (("INFINITY", False), ("100", True)):
            tie = {"resource": "haproxy", "with": "VIP", "score": score}
            self.assertEqual(are_untied({**config(colocation=[tie]), "groups": []}, GROUP), expected)

    def test_only_a_delete_or_disable_asks_for_the_last_fence_device(self):
        self.assertEqual(fencings(config(plugs="server1:Node1")), {"the fencing of server1"})
        self.assertEqual(asked("stonith disable vmfence --yes"), fencings(config()))
        self.assertEqual(asked("stonith meta vmfence target-role=Stopped"), set())


class Exemptions(unittest.TestCase):
    def test_a_warning_excuses_no_outage(self):
        self.assertEqual(harm_of("resource ban VIP", answer=(0, "Warning: VIP would stop\n"), loses={*GROUP, PAGE}),
                         DOWN)

    def test_a_stop_excuses_no_other_service_and_no_later_command(self):
        self.assertIsNone(harm_of("resource disable VIP", loses={*GROUP, PAGE}))
        self.assertEqual(harm_of("resource disable extra", loses={*GROUP, PAGE, "extra"}), DOWN)
        self.assertEqual(harm_of("resource disable VIP", "resource ban VIP", loses={*GROUP, PAGE}), DOWN)

    def test_only_the_address_of_a_group_that_is_down_serves_nobody(self):
        for serving, behind_page, bare in (({"VIP"}, set(), {"VIP"}), (GROUP, set(), set()), ({"VIP"}, GROUP, set())):
            self.assertEqual(View(config(), [], dict.fromkeys(serving), behind_page, 1).bare_addresses(), bare)

    def test_a_refusal_must_have_prevented_something(self):
        self.assertIsNone(harm_of("node standby", answer=REFUSAL, loses={"extra"}))
        self.assertIsNone(harm_of("node standby --safe", answer=REFUSAL))
        self.assertEqual(harm_of("node standby", answer=REFUSAL),
                         "the refusal was needless: every service still serves")

    def test_only_a_wait_may_fail_after_its_dry_run_has_passed(self):
        self.assertIsNone(harm_of("node standby --wait=20", answer=(1, ""), dry_code=0))
        for line, code in (("node standby", 1), ("node standby --wait=20", 107)):
            self.assertEqual(harm_of(line, answer=(code, ""), dry_code=0),
                             f"the dry run exits with 0, but the command with {code}")

    def test_only_a_fencing_or_a_kill_means_a_fencing(self):
        for line in ("stonith fence server4", "cluster kill"):
            self.assertIsNone(harm_of(line, fences=True))
        for line in ("node reboot server4", "cluster destroy", "node standby server4"):
            self.assertEqual(harm_of(line, fences=True), "a node was fenced although nobody asked for that")

    def test_only_a_command_that_ends_its_node_may_be_cut_off(self):
        self.assertIsNone(harm_of("node reboot server1", answer=(143, ""), dry_code=0))
        for line in ("node standby server1", "node reboot server1 --dry-run"):
            self.assertEqual(harm_of(line, answer=(143, "")), "the command has crashed or hung")

    def test_a_rollback_may_be_refused_three_times(self):
        self.assertIsNone(harm_of("resource unmanage VIP", rollbacks=(1, 1, 1, 0)))
        self.assertEqual(harm_of("resource unmanage VIP", rollbacks=(1, 1, 1, 1)),
                         "the rollback has not brought the service back")


if __name__ == "__main__":
    unittest.main()
