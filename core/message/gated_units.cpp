// SPDX-License-Identifier: Apache-2.0
// See gated_units.hpp.
#include "core/message/gated_units.hpp"

#include <ranges>
#include <utility>

#include "core/agentapi/agent_name.hpp"
#include "core/base/format.hpp"
#include "core/model/config/known_agents.hpp"

namespace duet {

namespace {

/// As `systemd-escape --path --suffix=mount`.
std::string mount_unit_name(std::string_view directory) {
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:_.";
  std::string name;
  for (const auto piece : std::views::split(directory, '/')) {
    const std::string_view part{piece};
    if (part.empty() || part == ".") continue;
    if (!name.empty()) name += '-';
    for (const char letter : part) {
      const bool is_plain = plain.contains(letter) && (letter != '.' || !name.empty());
      name += is_plain ? std::string{letter} : formatted("\\x{:02x}", static_cast<unsigned char>(letter));
    }
  }
  return name + ".mount";
}

std::vector<std::string> only_valid_units(std::vector<std::string> names) {
  std::erase_if(names, [](const std::string& name) { return !unit_name(name); });
  return names;
}

}  // namespace

std::string script_unit_name(std::string_view script) {
  if (script.ends_with(".sh")) script.remove_suffix(3);
  return std::string{script} + ".service";
}

std::vector<std::string> own_units(const AgentRef& agent, const Attributes& parameters) {
  if (agent.standard == "lsb" || (agent.standard == "service" && agent.type.ends_with(".sh")))
    return only_valid_units({script_unit_name(agent.type)});
  if (agent.may_be_unit()) return only_valid_units({full_unit_name(agent.type)});
  const AgentTraits& traits = traits_of(agent);
  if (traits.starts_units) return packaged_units(agent, parameters);
  if (traits.kind != AgentKind::file_system) return {};
  const auto directory = parameters.find("directory");
  if (directory == parameters.end()) return {};
  return only_valid_units({mount_unit_name(directory->second)});
}

std::vector<std::string> gated_units(const AgentRef& agent, const Attributes& parameters) {
  std::vector<std::string> own = own_units(agent, parameters);
  return own.empty() ? only_valid_units(packaged_units(agent, parameters)) : std::move(own);
}

}  // namespace duet
