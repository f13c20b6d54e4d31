# SPDX-License-Identifier: Apache-2.0
"""With the service on both nodes, a switchover moves only the address.
`duet init --on-both` sets it up, and the switchovers are under load."""

import collections
import time

from harness.runner import expect, figure
from harness.watch import Watch
from lab.settings import VIP


def test_init_on_both(c):
    """Twenty switchovers in the arrangement of `duet init --on-both` fail no request."""
    code = c.duet("server4", "token").stdout.strip()
    for _ in range(2):
        c.duet("server1", f"init Pair server4 --token={code} '--fence-map=server1:Node1;server4:Node4' --vip={VIP}/24 "
                          "--service=haproxy --check-url=http://127.0.0.2/alive --on-both --wait", timeout=180)
        expect(c.where("VIP"), "--wait has ended before the start")
    c.wait_settled()
    with Watch(c) as watch:
        for _ in range(20):
            active = c.where("VIP")
            c.duet(active, f"node standby {active} --wait=30")
            c.duet(active, f"node unstandby {active} --wait=30")
            time.sleep(1.5)  # or the clients that try again after a second would meet the next switchover
            c.wait_settled()
        seen = watch.stop(2.5)
    seen.check_exclusive()
    expect(len(seen.held("server1")) + len(seen.held("server4")) == 21, "the address has not moved 20 times")
    words = collections.Counter(word for _, _, word in seen.requests)
    figure("switchover with the service on both nodes: longest outage", seen.gap(), 0.5)
    expect(set(words) == {"ok"}, str(words))


test_init_on_both.machines = True
