// SPDX-License-Identifier: Apache-2.0
// Validation of parameter values against agent metadata, with declarations like those of Debian's agents.
#include <algorithm>

#include "cli/agents/values.hpp"
#include "cli/change/checks/agent_check.hpp"
#include "tests/catch.hpp"

namespace duet::cli::test {

namespace {

AgentParameter declared_as(std::string name, std::string type, std::string default_value) {
  AgentParameter declared;
  declared.name = std::move(name);
  declared.type = std::move(type);
  declared.default_value = std::move(default_value);
  return declared;
}

}  // namespace

TEST_CASE("agent values: a choice may have any case", "[cli][values]") {
  AgentParameter level = declared_as("privlvl", "select", "administrator");
  level.options = {"user", "operator", "administrator"};
  CHECK(wrong_value(level, "OPERATOR").empty());
  CHECK(wrong_value(level, "root") == "one of: user, operator, administrator");
  level.default_value = "auto";
  CHECK(wrong_value(level, "auto").empty());
  CHECK_FALSE(wrong_value(level, "root").empty());
}

TEST_CASE("agent values: a type that the agent's own default contradicts is not enforced", "[cli][values]") {
  CHECK(wrong_value(declared_as("dampen", "integer", "5s"), "5s").empty());
  CHECK(wrong_value(declared_as("dampen", "integer", "5s"), "10s").empty());
  CHECK(wrong_value(declared_as("host_ip", "boolean", "127.0.0.1"), "10.0.0.7").empty());
  CHECK_FALSE(wrong_value(declared_as("attempts", "integer", "3"), "10s").empty());
  CHECK_FALSE(wrong_value(declared_as("attempts", "integer", ""), "10s").empty());
}

TEST_CASE("agent values: the default of a required parameter or of action passes with a warning", "[cli][values]") {
  AgentMetadata metadata;
  metadata.parameters = {declared_as("vmtype", "string", "qemu"), declared_as("action", "string", "reboot")};
  metadata.parameters.front().required = true;
  const ParameterCheck check{metadata, "fence_pve", "pve", true};
  const Objections found = check_parameters(check, {{"action", "reboot"}});
  CHECK(found.size() == 2);
  CHECK(std::ranges::count(found, Weight::warning, &Objection::weight) == 2);
  CHECK(check_parameters(check, {{"action", "off"}}).at(0).weight == Weight::flaw);
}

TEST_CASE("agent values: the modes of LVM-activate are checked, although it declares strings", "[cli][values]") {
  AgentMetadata metadata;
  metadata.parameters = {declared_as("vg_access_mode", "string", ""), declared_as("activation_mode", "string", "")};
  const ParameterCheck check{metadata, "ocf:heartbeat:LVM-activate", "volume"};
  CHECK(check_parameters(check, {{"vg_access_mode", "system_id"}, {"activation_mode", ""}}).empty());
  const Objections found = check_parameters(check, {{"activation_mode", "exlusive"}, {"vg_access_mode", "systemid"}});
  REQUIRE(std::ranges::count(found, Weight::flaw, &Objection::weight) == 2);
  CHECK_THAT(found[1].text.fix, Catch::Contains("system_id"));
}

}  // namespace duet::cli::test
