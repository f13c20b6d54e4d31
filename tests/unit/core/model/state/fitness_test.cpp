// SPDX-License-Identifier: Apache-2.0
// A node's fitness keeps one reason for each impaired ability.
#include "core/model/state/fitness.hpp"

#include "core/base/limits.hpp"
#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("fitness: a lack replaces a warning, and nothing replaces a lack", "[model]") {
  Fitness fitness;
  fitness.add({Ability::store, "almost full", true});
  CHECK_FALSE(fitness.lacks(Ability::store));
  CHECK(impairment_text("a", fitness.impairments.at(0)) == "a may soon be unable to store changes: almost full");
  fitness.add_all({{{Ability::store, "full"}, {Ability::store, "refused"}, {Ability::execute, "gone"}}});
  CHECK(fitness == Fitness{{{Ability::execute, "gone"}, {Ability::store, "full"}}});
  CHECK(impairment_text("a", fitness.impairments.at(1)) == "a cannot store changes: full");
}

TEST_CASE("fitness: the advice fits what is wrong with the disk", "[model]") {
  CHECK(diagnosis_of({Ability::start, "/run is full", false, Shortage::space}) == "df -h /run");
  CHECK(diagnosis_of({Ability::start, "/run has no free inodes", false, Shortage::inodes}) == "df -i /run");
  CHECK(diagnosis_of({Ability::store, "Permission denied"}).starts_with("ls -ld /var/lib/duet;"));
}

TEST_CASE("fitness: every check keeps its verdict, however many there are", "[model]") {
  const std::size_t count =
      GENERATE(as<std::size_t>{}, Fitness::checks_max, Fitness::checks_max + 1, limits::resources);
  const auto id = [](std::size_t i) { return "r" + std::to_string(i); };
  Fitness full;
  for (std::size_t i = 0; i < count; ++i) {
    full.checks.push_back({id(i), i % 2 == 0 ? "" : "refused"});
    if (i % 4 == 1) full.mute.push_back(id(i));
  }
  full.uncheckable = {"odd"};
  Fitness sent = full;
  sent.abridge_checks();
  CHECK((sent == full) == (count == Fitness::checks_max));
  CHECK(sent.checks.size() <= Fitness::checks_max);
  for (std::size_t i = 0; i < count; ++i) {
    CAPTURE(i);
    REQUIRE(sent.check_of(id(i)).value().empty() == (i % 2 == 0));
    REQUIRE(sent.is_mute(id(i)) == (i % 4 == 1));
    REQUIRE_FALSE(sent.is_uncheckable(id(i)));
  }
  CHECK(sent.check_of("r1").value() == "refused");
  CHECK(sent.is_uncheckable("odd"));
  CHECK_FALSE(sent.check_of("odd").has_value());
  CHECK_FALSE(sent.check_of("other").has_value());
}

}  // namespace duet::test
