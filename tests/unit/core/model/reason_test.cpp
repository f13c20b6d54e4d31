// SPDX-License-Identifier: Apache-2.0
// The public names of the reasons.
#include "core/model/reason.hpp"

#include <set>

#include "tests/catch.hpp"

TEST_CASE("reason: every name that was published still exists, once", "[model]") {
  std::multiset<std::string_view> names;
  for (std::uint8_t number = 0; !to_string(duet::Reason{number}).empty(); ++number) {
    names.insert(to_string(duet::Reason{number}));
  }
  for (const char* name : {"active",
                           "balance",
                           "caused_fencing",
                           "changed",
                           "colocation",
                           "company",
                           "crash_loop",
                           "deletion",
                           "disabled",
                           "fatal",
                           "fork",
                           "group",
                           "hard_failure",
                           "held",
                           "location",
                           "lowest_id",
                           "maintenance",
                           "may_run",
                           "migration_threshold",
                           "moved",
                           "multiple_active",
                           "no_fencing",
                           "no_node",
                           "no_quorum",
                           "node_absent",
                           "node_down",
                           "node_joining",
                           "node_leaving",
                           "node_unclean",
                           "not_executed",
                           "on_fail_ban",
                           "on_fail_block",
                           "on_fail_stop",
                           "only_node",
                           "opt_in",
                           "order",
                           "priority",
                           "probe",
                           "recover",
                           "score",
                           "second_copy",
                           "serialize",
                           "standby",
                           "standby_on_fail",
                           "start_failed",
                           "stays_for_now",
                           "stop",
                           "stop_all",
                           "stop_failed",
                           "to_be_fenced",
                           "unavailable",
                           "unmanaged",
                           "unsafe",
                           "instance",
                           "clone_max",
                           "promotion_score",
                           "promotion_lock",
                           "phase",
                           "notification",
                           "frozen_locks"}) {
    CAPTURE(name);
    CHECK(names.count(name) == 1);
  }
}
