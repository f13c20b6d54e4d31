// SPDX-License-Identifier: Apache-2.0
// The stored state in its first format, and which secrets reach duet-alertd.
#include "daemon/alertd/saved_state.hpp"

#include "core/agentapi/kept_secrets.hpp"
#include "tests/catch.hpp"

namespace duet::alertd {

TEST_CASE("saved state: format 1 is read and written", "[alertd]") {
  const std::string stored =
      R"({"format":1,"pending":[],"progress":{"attributes":{"n":{"standby":"on"}},"event":9,"event_ms":5,)"
      R"("handed_over":true,"health":"OK","peer_state":"lost","sent_unknown":true,"started":true},)"
      R"("queues":{"a":{"failure":"down","failure_is_retried":true,"overflowed":true,"waiting":[{"body":"{}",)"
      R"("details":"d","event":9,"id":"i","kind":"fencing","text":"t","unix_ms":5,"variables":{"rc":"0"}}]}},)"
      R"("sequence":3,"setup":{"alerts":[{"id":"a","meta":{},"options":{"o":"1"},"path":"/x","recipients":)"
      R"([{"id":"r","meta":{},"options":{},"value":"v"}]}],"origin":{"cluster":"c","node":"n","node_id":1}}})";
  const auto state = parse_state(stored);
  REQUIRE(state);
  CHECK(state->queues.at("a").waiting.at(0).kind == AlertKind::fencing);
  CHECK(to_text(*state) == stored);
  for (std::size_t length = 0; length < stored.size(); ++length) CHECK_FALSE(parse_state(stored.substr(0, length)));
  CHECK_FALSE(parse_state(R"({"format":2})"));
  CHECK_FALSE(parse_state(R"({"format":1,"queues":7})"));
}

TEST_CASE("saved state: the notifications of an earlier release are filtered once", "[alertd][SEC-SECRET]") {
  const Notification old{
      .text = "db on n: start failed: error (canary)",
      .variables = {{"rsc", "db"}, {"rc", "1"}, {"desc", "canary"}},
      .details = "canary",
      .body = R"({"id":"i","event":{"detail":"canary","exit_code":1},"items":[{"text":"canary"}],"moves":[]})"};
  SavedState state{.setup = {{"c", "n", 1}}, .pending = {old}};
  state.queues["a"].waiting.push_back(old);
  make_public(state);
  CHECK(to_text(state).find("canary") == std::string::npos);
  const Notification& shown = state.pending.at(0);
  CHECK_THAT(shown.text, Catch::StartsWith("db on n: start failed: error (<hidden"));
  CHECK(shown.variables.at("rc") == "1");
  CHECK_THAT(shown.body, Catch::StartsWith(R"({"id":"i","event":{"detail":"<hidden)") &&
                             Catch::Contains(R"("exit_code":1})") && Catch::Contains(R"("moves":[])"));
  state.pending = {old};
  auto again = parse_state(to_text(state));
  REQUIRE(again);
  make_public(*again);
  CHECK(again->pending.at(0).text == old.text);
}

TEST_CASE("saved state: the setup has the secrets of alerts and no others", "[alertd][V1]") {
  const auto reference = [](char digit) { return secret_reference(std::string(32, digit)); };
  ClusterView view;
  view.effective.devices = {{"bmc", "fence_ipmilan", {{"passwd", reference('1')}}, {}, {}}};
  view.effective.alerts = {{"a", "", "", {{"secret", reference('3')}, {"token", reference('2')}}}};
  const std::string text = to_text(alert_setup(view, reference('1') + " canary\n" + reference('2') + " hook\n"));
  CHECK(!text.contains("canary"));
  CHECK(parse_setup(text)->alerts.at(0).options == Attributes{{"secret", reference('3')}, {"token", "hook"}});
}

}  // namespace duet::alertd
