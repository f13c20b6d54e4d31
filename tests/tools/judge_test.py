# SPDX-License-Identifier: Apache-2.0
"""The generated operator's judge: each command that it excuses has a neighbour that it does not."""

import unittest
from unittest import mock

from harness import generated_operator


def harm_of(line, *, code=0, output="", serves=True, fences=False, rollbacks=(0,)):
    """The verdict on an episode of one command, which changes the configuration and has these effects."""
    typed, codes = [], iter(rollbacks)

    def run(argv, **_):
        words = argv[5:]
        typed.append(words[0])
        if words[0] == "rollback":
            return mock.Mock(returncode=next(codes), stdout="", stderr="Fix: duet resource manage VIP\n")
        return mock.Mock(returncode=code if len(typed) == 1 else 0, stdout=output, stderr="")

    c = mock.Mock(nodes={"server1": mock.Mock(run=run)}, status=lambda: {"commit": 1}, text_status=lambda _: "",
                  fencings=lambda: fences and bool(typed), sh=lambda *_, **__: str(bool(typed)))
    c.duet.return_value.returncode = 0
    operator = generated_operator.Operator(c, on_both=False, packages=None)
    operator.usable, operator.holders = True, mock.Mock(doubled=set())
    with (mock.patch.object(generated_operator, "Drawer") as drawer, mock.patch("time.sleep"),
          mock.patch.object(operator, "_serves", lambda _: serves or "rollback" in typed)):
        drawer.return_value.episode.return_value = [line.split()]
        harm = operator.episode(1)
    return harm and harm.splitlines()[0].removeprefix("seed 1: ")


class Exemptions(unittest.TestCase):
    def test_only_a_standby_or_stop_of_all_nodes_means_an_outage(self):
        for command in ("node standby", "cluster stop"):
            for nodes in ("--all", "server1 server4"):
                self.assertIsNone(harm_of(f"{command} {nodes}", serves=False))
            for nodes in ("server1", "server1 server1"):
                self.assertEqual(harm_of(f"{command} {nodes}", serves=False),
                                 "the service stays down without a warning")

    def test_a_warning_excuses_no_outage_after_a_safe_command(self):
        warning = "Warning: VIP would stop\n"
        self.assertIsNone(harm_of("resource ban VIP", output=warning, serves=False))
        self.assertEqual(harm_of("resource ban VIP --safe", output=warning, serves=False),
                         "the service stays down without a warning")

    def test_only_a_fencing_or_a_kill_means_a_fencing(self):
        for line in ("stonith fence server4", "cluster kill"):
            self.assertIsNone(harm_of(line, fences=True))
        for line in ("node reboot server4", "cluster destroy", "node standby server4"):
            self.assertEqual(harm_of(line, fences=True), "a node was fenced unannounced")

    def test_only_a_command_that_ends_its_node_may_be_cut_off(self):
        self.assertIsNone(harm_of("node reboot server1", code=143))
        for line in ("node standby server1", "node reboot server1 --dry-run"):
            self.assertEqual(harm_of(line, code=143), "the command has crashed or hung")

    def test_a_rollback_may_be_refused_twice(self):
        self.assertIsNone(harm_of("resource unmanage VIP", rollbacks=(1, 1, 0)))
        self.assertEqual(harm_of("resource unmanage VIP", rollbacks=(1, 1, 1)),
                         "the rollback has not brought the service back")


if __name__ == "__main__":
    unittest.main()
