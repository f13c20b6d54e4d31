// SPDX-License-Identifier: Apache-2.0
// A node's fitness keeps one reason for each impaired ability.
#include "core/model/fitness.hpp"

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

}  // namespace duet::test
