// SPDX-License-Identifier: Apache-2.0
// Alerts in a stored configuration: the first release, which sees them as properties, computes the same hash.
#include "core/codec/alert_wire.hpp"

#include "core/base/limits.hpp"
#include "core/codec/config_codec.hpp"
#include "core/model/options/options.hpp"
#include "tests/catch.hpp"

using namespace duet;

namespace {

ClusterConfig stored_and_read(const ClusterConfig& config) {
  ConfigEntry entry;
  entry.config = config;
  return decode_entry(encode(entry)).value().config;
}

}  // namespace

TEST_CASE("alert wire: an alert is stored as a property, and the first release's hash is the same", "[codec][S17]") {
  ConfigEntry now;
  now.config.properties = {{"stonith-timeout", "40s"}};
  ConfigEntry first_release = now;
  now.config.alerts = {{.id = "a", .path = "/x", .recipients = {{"r", "v"}}}};
  first_release.config.properties["#alert.a"] = "0a016112022f7832060a0172120176";
  CHECK(encode(now) == encode(first_release));
  CHECK(entry_hash(now) == entry_hash(first_release));
  CHECK(*decode_entry(encode(first_release)) == now);
}

TEST_CASE("alert wire: a property that is not the stored form of an alert stays as it is", "[codec]") {
  for (const char* value : {"", "zz", "0a01", "0a0162", "0A0161", "0a01617801", "0a01610"}) {
    CAPTURE(value);
    ClusterConfig config;
    config.properties["#alert.a"] = value;
    CHECK(stored_and_read(config) == config);
  }
}

TEST_CASE("alert wire: the largest alert that validates can be stored", "[codec]") {
  const std::size_t length = GENERATE(1U, 60U, 130U, 900U);
  ClusterConfig config;
  config.alerts = {{.id = "a", .path = "/x"}};
  for (ClusterConfig more = config; validate(more).empty();) {
    config = more;
    Alert& alert = more.alerts[0];
    const std::string number = std::to_string(alert.options.size());
    alert.options["o" + number] = std::string(length, 'x');
    if (alert.recipients.size() < limits::alert_recipients) {
      alert.recipients.push_back({"r" + number, std::string(length, 'v'), "d", {{"o", "1"}}, {{"timeout", "1"}}});
    }
  }
  REQUIRE_FALSE(config.alerts[0].recipients.empty());
  CHECK(stored_and_read(config) == config);
}
