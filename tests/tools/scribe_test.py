# SPDX-License-Identifier: Apache-2.0
"""The times that the traces of virtual machines get on the host."""

import itertools
import unittest
from unittest import mock

from harness import scribe


def host_times(*lines):
    """Each line is (node, the machine's own time). The host's clock counts how often it is read."""
    dates = scribe.Dates()
    with mock.patch.object(scribe, "now", itertools.count(1).__next__):
        return [dates.of({"node": node, "t": time}) for node, time in lines]


class DatesTest(unittest.TestCase):
    def test_lines_of_one_step_share_the_time_of_the_first(self):
        self.assertEqual(host_times((1, 7.5), (2, 90.0), (1, 7.5)), [1, 2, 1])

    def test_steps_keep_the_order_of_the_file(self):
        self.assertEqual(host_times((1, 7.5), (2, 7.5), (1, 7.6), (1, 0.1)), [1, 2, 3, 4])


if __name__ == "__main__":
    unittest.main()
