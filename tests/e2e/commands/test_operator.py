# SPDX-License-Identifier: Apache-2.0
"""A short fixed run of the generated operator; tests/e2e/mistakes runs longer ones."""

from harness.generated_operator import campaign
from harness.runner import expect


def test_group(c):
    """No drawn or advised command ends a service of the group unasked, and none is needlessly refused."""
    harms = list(campaign(c, on_both=False, seed=1, commands=100))
    expect(not harms, "\n".join(harms))


def test_on_both(c):
    """The same with haproxy on both nodes."""
    harms = list(campaign(c, on_both=True, seed=70, commands=100))
    expect(not harms, "\n".join(harms))


test_group.own_lab = test_on_both.own_lab = True
