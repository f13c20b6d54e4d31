// SPDX-License-Identifier: Apache-2.0
// See duplicates.hpp. Each resource has a few claims, and no two resources may have the same one.
#include "cli/change/checks/duplicates.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <optional>

#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/model/clone.hpp"
#include "core/model/known_agents.hpp"
#include "core/xvm/address.hpp"

namespace duet::cli {

namespace {

struct Claim {
  std::string key;    ///< equal for two resources that manage the same object
  std::string shown;  ///< "the address 10.0.0.7"
  /// The claim consists only of the agent's defaults, which often stand for values derived from the resource's id.
  bool by_default = false;
};

std::string parameter_or_empty(const Primitive& primitive, const std::string& name) {
  const auto found = primitive.parameters.find(name);
  return found == primitive.parameters.end() ? "" : found->second;
}

/// The claim on an IP address. It is independent of the agent and of how the address is spelt.
std::optional<Claim> address_claim(const Primitive& primitive) {
  const char* const name = primitive.agent.address_parameter();
  if (name == nullptr) return {};
  const auto address = xvm::parse_address(parameter_or_empty(primitive, name));
  if (!address) return {};
  const std::string text = "the address " + xvm::to_text(*address);
  return Claim{text, text};
}

/// systemd also runs init scripts, as the service of the same name.
Claim unit_claim(AgentCatalog& agents, const Primitive& primitive) {
  const std::string text = "the unit " + agents.own_name(unit_file_name(primitive.agent.type));
  return {text, text};
}

/// The parameters of one unique group count together (OCF 1.1); in OCF 1.0 each is a group of its own.
std::vector<Claim> unique_claims(const Primitive& primitive, const AgentMetadata& metadata) {
  std::map<std::string, Claim> groups;
  for (const AgentParameter& parameter : metadata.parameters) {
    if (!parameter.unique) continue;
    const std::string name = parameter.unique_group.empty() ? "=" + parameter.name : parameter.unique_group;
    Claim& claim = groups.try_emplace(name, Claim{primitive.agent.text(), {}, true}).first->second;
    const std::string given = parameter_or_empty(primitive, parameter.name);
    const std::string& value = given.empty() ? parameter.default_value : given;
    claim.by_default = claim.by_default && given.empty();
    claim.key += fmt::format("\n{}={}", parameter.name, value);
    if (value.empty()) continue;
    claim.shown += fmt::format("{}{}={}", claim.shown.empty() ? "" : " ", parameter.name,
                               is_secret(parameter.name) ? "<hidden>" : value);
  }
  std::vector<Claim> claims;
  claims.reserve(groups.size());
  for (auto& group : groups) claims.push_back(std::move(group.second));
  return claims;
}

/// Returns whether a clone would run this LVM-activate resource on both nodes with vg_access_mode system_id or tagging.
/// In those modes, the agent activates the volume group even while the other node uses it.
bool is_cloned_exclusive_volume(const ClusterConfig& config, const Primitive& primitive) {
  if (agent_kind(primitive.agent) != AgentKind::volume_group) return false;
  const std::string mode = parameter_or_empty(primitive, "vg_access_mode");
  const auto clone = clone_options(config, primitive.id);
  return (mode == "system_id" || mode == "tagging") && clone && clone->max > 1;
}

class DuplicateSearch {
 public:
  explicit DuplicateSearch(AgentCatalog& agents) : agents_{agents} {}

  /// Describes the claims that both resources have.
  std::vector<std::string> shared(const Primitive& one, const Primitive& other) {
    // Reading metadata runs the agent, so read it only if both resources use the same agent.
    const bool same_agent = one.agent == other.agent;
    const std::vector<Claim> theirs = claims(other, same_agent);
    std::vector<std::string> found;
    for (const Claim& claim : claims(one, same_agent)) {
      const auto same = std::ranges::find(theirs, claim.key, &Claim::key);
      if (same != theirs.end() && !(claim.by_default && same->by_default)) found.push_back(claim.shown);
    }
    return found;
  }

 private:
  std::vector<Claim> claims(const Primitive& primitive, bool with_metadata) {
    if (primitive.agent.standard != "ocf") return {unit_claim(agents_, primitive)};
    std::vector<Claim> all;
    if (auto address = address_claim(primitive)) all.push_back(std::move(*address));
    if (!with_metadata) return all;
    auto known = metadata_.find(primitive.agent);
    if (known == metadata_.end()) {  // an agent that cannot be asked is reported by the check of its parameters
      known = metadata_.emplace(primitive.agent, agents_.metadata(primitive.agent).value_or(AgentMetadata{})).first;
    }
    for (Claim& claim : unique_claims(primitive, known->second)) all.push_back(std::move(claim));
    return all;
  }

  AgentCatalog& agents_;
  std::map<AgentRef, AgentMetadata> metadata_;
};

}  // namespace

Outcome<void> check_duplicates(AgentCatalog& agents, const ClusterConfig& before, const ClusterConfig& after) {
  DuplicateSearch search{agents};
  for (const Primitive& changed : after.primitives) {
    const Primitive* was = before.primitive(changed.id);
    if (is_cloned_exclusive_volume(after, changed) && (was == nullptr || !is_cloned_exclusive_volume(before, *was))) {
      return failure(
          {.what = fmt::format("a clone of {} would activate the volume group {} on both nodes", changed.id,
                               escape_line(parameter_or_empty(changed, "vgname"), 200)),
           .why = "its vg_access_mode has no locks, so both nodes could write to the same disk",
           .fix = "keep it out of the clone, or use lvmlockd; if each node has its own disk: --skip-check=unique",
           .subject = changed.id});
    }
    if (was != nullptr && was->agent == changed.agent && was->parameters == changed.parameters) continue;
    for (const Primitive& other : after.primitives) {
      if (&other == &changed) continue;
      std::vector<std::string> shared = search.shared(changed, other);
      if (shared.empty()) continue;
      if (const Primitive* other_was = before.primitive(other.id); was != nullptr && other_was != nullptr) {
        for (const std::string& old : search.shared(*was, *other_was)) std::erase(shared, old);
      }
      if (shared.empty()) continue;
      return failure(
          {.id = "E29",
           .what = fmt::format("{} and {} would both have {}", changed.id, other.id, escape_line(shared.front(), 200)),
           .why = "two resources are placed independently, so it could be active on both nodes at once",
           .fix = fmt::format("give {} its own; to skip this check: --skip-check=unique", changed.id),
           .subject = changed.id});
    }
  }
  return {};
}

}  // namespace duet::cli
