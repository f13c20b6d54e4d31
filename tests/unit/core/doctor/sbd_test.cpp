// SPDX-License-Identifier: Apache-2.0
// doctor's checks that sbd and the fence devices match.
#include <algorithm>

#include "tests/unit/core/doctor/pair.hpp"

namespace duet::doctor {

TEST_CASE("sbd: a device demands the daemon, and the daemon a device", "[doctor]") {
  Facts facts = healthy_pair();
  const auto set_units = [&](bool installed, bool enabled) {
    for (Machine& machine : facts.machines) {
      *std::ranges::find(machine.facts->examined->units, std::string{sbd_unit}, &UnitFact::name) = {
          sbd_unit, installed, enabled, enabled, ""};
    }
  };
  CHECK(findings(facts, check_sbd).empty());
  set_units(true, true);
  CHECK_THAT(findings(facts, check_sbd).at(0), Catch::StartsWith("fence both WARNING sbd can reset"));
  const Lines of_services = findings(facts, check_services);
  CHECK(std::ranges::none_of(of_services, [](const std::string& line) { return line.contains("sbd"); }));
  facts.view->effective.devices.push_back({"disk", "fence_sbd", {}, {}, {}});
  CHECK(findings(facts, check_sbd).empty());
  set_units(true, false);
  CHECK_THAT(findings(facts, check_sbd).at(0), Catch::Contains("ERROR") && Catch::Contains("stonith sbd enable"));
  set_units(false, false);
  CHECK_THAT(findings(facts, check_sbd).at(0), Catch::Contains("not installed"));
}

}  // namespace duet::doctor
