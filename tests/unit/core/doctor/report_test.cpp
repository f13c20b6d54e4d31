// SPDX-License-Identifier: Apache-2.0
// How findings are told: by area, once for both nodes.
#include "core/doctor/report.hpp"

#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"

namespace duet::doctor {

TEST_CASE("report: what is the same on both nodes is one entry", "[doctor]") {
  Report report;
  report.warning({Code::unit_enabled}, Area::services, "server1", "enabled", "disable");
  report.passed(Area::names, "server1", "fine");
  report.warning({Code::unit_enabled}, Area::services, "server4", "enabled", "disable");
  report.error({Code::name_loopback}, Area::names, "server4", "127.0.1.1");
  const auto checks = report.checks({"server1", "server4"});
  REQUIRE(checks.size() == 3);
  CHECK(checks[0].node == "server1");
  CHECK(checks[1].severity == Severity::error);
  CHECK(checks[2].node == "both");
  CHECK(report.checks({"server1"}).size() == 4);
}

TEST_CASE("report: areas have names that can be typed", "[doctor]") {
  for (const Area area : areas) CHECK(parse_area(to_string(area)) == area);
  CHECK(parse_area("services") == Area::services);
  CHECK_FALSE(parse_area("nonsense"));
}

}  // namespace duet::doctor
