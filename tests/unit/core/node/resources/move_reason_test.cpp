// SPDX-License-Identifier: Apache-2.0
// Which event may explain a move.
#include "core/node/resources/move_reason.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

TEST_CASE("move reason: a recent commit explains a constraint, but no failure or promotion score", "[node][moves]") {
  const auto [reason, cause] =
      GENERATE(values<std::pair<Reason, MoveCause>>({{Reason::location, MoveCause::command},
                                                     {Reason::unfit, MoveCause::failure},
                                                     {Reason::node_leaving, MoveCause::reboot},
                                                     {Reason::promotion_score, MoveCause::rule}}));
  ClusterConfig config;
  config.primitives = {primitive("db")};
  Plan plan;
  plan.placement["db"] = {n4, {Reason::only_node, ""}, {{n1, {false, {}, {{reason, "banned"}}, {}}}}};
  const ClusterEvent commit{.facts = EventFacts{.action = EventAction::commit, .detail = "typed"}};
  const MoveReason found = node::reason_to_leave(config, {}, plan, "db", n1, &commit);
  CHECK(found.cause == cause);
  CHECK((found.text.contains("typed")) == (cause == MoveCause::command));
}

}  // namespace duet::test
