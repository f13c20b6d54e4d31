// SPDX-License-Identifier: Apache-2.0
// What an alert agent finds in its environment.
#include "daemon/alertd/agent_environment.hpp"

#include "tests/catch.hpp"

namespace duet::alertd {

TEST_CASE("agent environment: timestamp formats are those of date(1)", "[alertd]") {
  constexpr std::int64_t moment = 1'795'356'286'012;
  CHECK(format_timestamp("%S.%06N", moment) == "46.012000");
  CHECK(format_timestamp("%s %3N %N", moment) == "1795356286 012 012000000");
  CHECK(format_timestamp("%%N N%Y", moment) == "%N N2026");
  CHECK(format_timestamp("100%", moment) == "100%");
}

TEST_CASE("agent environment: Pacemaker's variables under both prefixes, and the options", "[alertd]") {
  const auto to =
      destinations_of({"a", "/x", "", {{"email_sender", "ha"}}, {{"timestamp-format", "%Y"}}, {{"r", "root"}}});
  Attributes environment =
      agent_environment(to.at(0), test_notification({"pair", "server1", 1}, 1'795'356'286'012), {"pair"}, 7);
  for (const std::string prefix : {"CRM_alert_", "CRM_notify_"}) {
    CHECK(environment[prefix + "version"] == "2.1.5");
    CHECK(environment[prefix + "kind"] == "attribute");
    CHECK(environment[prefix + "recipient"] == "root");
    CHECK(environment[prefix + "node_sequence"] == "7");
    CHECK(environment[prefix + "timestamp"] == "2026");
    CHECK(environment[prefix + "timestamp_epoch"] == "1795356286");
    CHECK(environment[prefix + "timestamp_usec"] == "012000");
  }
  CHECK(environment["email_sender"] == "ha");
  CHECK(environment["DUET_alert_kind"] == "test");
  CHECK(environment["DUET_alert_cluster"] == "pair");
}

}  // namespace duet::alertd
