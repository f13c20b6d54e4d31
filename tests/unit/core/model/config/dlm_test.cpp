// SPDX-License-Identifier: Apache-2.0
// Which evidence shows that a node holds no locks.
#include "core/model/config/dlm.hpp"

#include "core/model/validation/validate_parts.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("DLM: an assumed loss, or a leave with DLM running, frees no locks", "[model][S25]") {
  NodeState peer;
  peer.evidence.emplace().kind = EvidenceKind::fencing_disabled;
  CHECK_FALSE(holds_no_locks(peer, {}, "dlm"));
  peer.evidence->kind = EvidenceKind::clean_leave;
  CHECK(holds_no_locks(peer, {}, "dlm"));
  peer.evidence->left_running = {"dlm"};
  CHECK_FALSE(holds_no_locks(peer, {}, "dlm"));
}

TEST_CASE("DLM: only an order that also stops a user of DLM ends the warning", "[model]") {
  ClusterConfig config;
  config.primitives = {{"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {{"target-role", "Stopped"}}},
                       {"locks", {"ocf", "heartbeat", "lvmlockd"}, {}, {}, {}}};
  config.orders = {{"order", "dlm", "locks"}};
  config.orders.front().symmetrical = GENERATE(true, false);
  validation::Findings findings;
  validation::check_dlm(config, findings);
  CHECK(findings.empty() == config.orders.front().symmetrical);
}

TEST_CASE("DLM: the advice for a missing order depends on whether the user is in DLM's group", "[model]") {
  ClusterConfig config;
  config.primitives = {{"dlm", {"ocf", "pacemaker", "controld"}, {}, {}, {{"target-role", "Stopped"}}},
                       {"locks", {"ocf", "heartbeat", "lvmlockd"}, {}, {}, {}},
                       {"files", {"ocf", "heartbeat", "Filesystem"}, {{"fstype", "gfs2"}}, {}, {}}};
  config.groups = {{"locking", {"locks", "dlm"}, {}}};
  validation::Findings findings;
  validation::check_dlm(config, findings);
  REQUIRE(findings.size() == 2);
  CHECK(findings.front().fix == "duet resource group add locking dlm --before locks");
  CHECK(findings.back().fix == "duet constraint order locking then files");
}

}  // namespace duet
