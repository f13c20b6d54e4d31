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

TEST_CASE("move reason: of a failed operation, only what its agent wrote is a quotation", "[node][moves]") {
  const bool is_own = GENERATE(false, true);
  const Sentence detail = worded("unit failed: {} (twice)", is_own ? vouched("no (such) file") : quotation("pw=1)"));
  const ClusterEvent event{.facts = EventFacts{EventAction::start, EventResult::failed, detail, OpStatus::done, 1}};
  const CauseFact fact = node::fact_of_event(CauseFact::Kind::failed, {}, event);
  CHECK(fact.quotation == (is_own ? "" : "pw=1)"));
  CHECK_THAT(MoveReason::of(MoveCause::failure, {fact}).text, Catch::EndsWith(event_text(*event.facts)));
}

}  // namespace duet::test
