// SPDX-License-Identifier: Apache-2.0
// What a configured alert means, and what is refused.
#include "core/model/config/alerts.hpp"

#include "core/model/options/options.hpp"
#include "tests/catch.hpp"

using namespace duet;

namespace {

std::string first_alert_error(const std::vector<Alert>& alerts) {
  ClusterConfig config;
  config.alerts = alerts;
  const auto findings = validate(config);
  return findings.empty() || !findings.front().is_error() ? "" : findings.front().text;
}

}  // namespace

TEST_CASE("alerts: an agent without recipients is called once, with Pacemaker's defaults", "[model]") {
  const auto all = destinations_of({.id = "a", .path = "/x", .meta = {{"timeout", "0"}}});
  REQUIRE(all.size() == 1);
  CHECK(all[0].id == "a");
  CHECK(all[0].recipient.empty());
  CHECK(all[0].timeout == 30s);
  CHECK(all[0].timestamp_format == "%H:%M:%S.%06N");
  CHECK_FALSE(all[0].kinds.contains(AlertKind::attribute));
}

TEST_CASE("alerts: a recipient overrides its alert's options, but cannot enable a disabled alert", "[model]") {
  Alert alert{
      "a",
      "/x",
      "",
      {{"o", "1"}, {"p", "1"}},
      {{"timeout", "5s"}, {"summary", "true"}},
      {{"r", "v", "", {{"o", "2"}}, {{"timeout", "7"}, {"kinds", "fencing,health"}, {"enabled", "true"}}}, {"s", "w"}}};
  const auto all = destinations_of(alert);
  REQUIRE(all.size() == 2);
  CHECK(all[0].options == Attributes{{"o", "2"}, {"p", "1"}});
  CHECK(all[0].timeout == 7s);
  CHECK(all[0].kinds == std::set{AlertKind::fencing, AlertKind::health});
  CHECK(all[1].timeout == 5s);
  CHECK(all[1].summary);
  alert.meta["enabled"] = "false";
  CHECK_FALSE(destinations_of(alert)[0].enabled);
}

TEST_CASE("alerts: a webhook goes to its own URL and to each recipient's", "[model]") {
  const auto all = destinations_of({"a", "", "", {{"url", "https://one/"}}, {}, {{"r", "https://two/"}}});
  REQUIRE(all.size() == 2);
  CHECK(all[0].recipient == "https://one/");
  CHECK(all[1].recipient == "https://two/");
  CHECK(destinations_of({"a", ""}).empty());
}

TEST_CASE("alerts: what would be ignored or cannot work is refused", "[model]") {
  const auto hook = [](const Attributes& options) { return std::vector<Alert>{{"a", "", "", options}}; };
  const auto meta = [](const Attributes& values) { return std::vector<Alert>{{"a", "/x", "", {}, values}}; };
  const std::vector<std::pair<std::vector<Alert>, std::string>> rows{
      {hook({{"url", "https://[::1]:8443/a@b"}, {"ca-file", "/ca"}, {"secret", "s"}}), ""},
      {{{"a", "x.sh"}}, "alert a: path 'x.sh' is not absolute"},
      {{{"1", "/x"}}, "alert 1: this is not a valid id"},
      {{{"a", "/x", "", {}, {}, {{"a", "v"}}}}, "alert a: another alert or recipient has this id"},
      {{{"a", "/x", "", {}, {}, {{"r", ""}}}}, "alert r: the recipient has no value"},
      {{{"a", "/x", "one\ntwo"}}, "alert a: description is not one line of UTF-8 text"},
      {{{"a", "/x", std::string(5000, 'x')}}, "alert a: it has more than 16 recipients or 4000 bytes"},
      {meta({{"timeout", "2h"}}), "alert a: meta option timeout=2h is not valid"},
      {meta({{"timout", "2s"}}), "alert a: meta option timout=2s is not valid"},
      {meta({{"kinds", "node,"}}), "alert a: meta option kinds=node, is not valid"},
      {meta({{"kinds", "test"}}), "alert a: meta option kinds=test is not valid"},
      {hook({{"url", "file:///etc/motd"}}), "alert a: the webhook's URL is not valid"},
      {hook({{"url", "https://a b/"}}), "alert a: the webhook's URL is not valid"},
      {hook({{"url", "https://u:p@h/"}}), "alert a: the webhook's URL contains a user name or password"},
      {hook({{"url", "https://h/"}, {"insecure", "1"}}), "alert a: a webhook has no option 'insecure'"},
  };
  for (const auto& [alerts, error] : rows) CHECK(first_alert_error(alerts) == error);
}
