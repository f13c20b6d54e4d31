// SPDX-License-Identifier: Apache-2.0
// See duplicates.hpp. Each resource has a few claims, and no two resources may have the same one.
#include "cli/change/checks/duplicates.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "cli/change/checks/foundations.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"

namespace duet::cli {

namespace {

struct Claim {
  std::string key;    ///< equal for two resources that manage the same object
  std::string shown;  ///< "the address 10.0.0.7"
  /// The claim consists only of the agent's defaults, which often stand for values derived from the resource's id.
  bool by_default = false;
};

/// The parameters of one unique group count together (OCF 1.1); in OCF 1.0 each is a group of its own.
std::vector<Claim> unique_claims(const Primitive& primitive, const AgentMetadata& metadata) {
  std::map<std::string, Claim> groups;
  for (const AgentParameter& parameter : metadata.parameters) {
    if (!parameter.unique) continue;
    const std::string name = parameter.unique_group.empty() ? "=" + parameter.name : parameter.unique_group;
    Claim& claim = groups.try_emplace(name, Claim{primitive.agent.text(), {}, true}).first->second;
    const std::string given = parameter_of(primitive, parameter.name);
    const std::string& value = given.empty() ? parameter.default_value : given;
    claim.by_default = claim.by_default && given.empty();
    claim.key += formatted("\n{}={}", parameter.name, value);
    if (value.empty()) continue;
    claim.shown += formatted("{}{}={}", claim.shown.empty() ? "" : " ", parameter.name,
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
  const std::string mode = parameter_of(primitive, "vg_access_mode");
  const auto clone = clone_options(config, primitive.id);
  return (mode == "system_id" || mode == "tagging") && clone && clone->max > 1;
}

/// Reading metadata runs the agent, so only two resources of one agent get `metadata`.
std::vector<Claim> claims_of(AgentCatalog& agents, const Primitive& primitive, const AgentMetadata* metadata) {
  std::vector<Claim> claims = metadata == nullptr ? std::vector<Claim>{} : unique_claims(primitive, *metadata);
  // systemd also runs init scripts, as the service of the same name. An address is independent of its agent.
  const bool is_unit = primitive.agent.standard != "ocf";
  const std::string name = is_unit ? agents.own_name(unit_file_name(primitive.agent.type)) : managed_address(primitive);
  const std::string text = (is_unit ? "the unit " : "the address ") + name;
  if (!name.empty()) claims.insert(claims.begin(), Claim{text, text});
  return claims;
}

/// Works out the claims of each resource once, and finds resources by them: 1,000 new ones make a million pairs.
class ClaimBook {
 public:
  ClaimBook(AgentCatalog& agents, const std::vector<Primitive>& all) : agents_{agents}, all_{all} {}

  /// The other resources that have a claim of `one`, in their order.
  std::set<const Primitive*> sharers(const Primitive& one) {
    if (by_agent_.empty()) {
      for (const Primitive& each : all_) {
        by_agent_[each.agent].push_back(&each);
        enter(each, false);
      }
    }
    const bool with_metadata = one.agent.standard == "ocf" && by_agent_[one.agent].size() > 1;
    if (with_metadata && entered_.insert(one.agent).second) {
      for (const Primitive* each : by_agent_[one.agent]) enter(*each, true);
    }
    std::set<const Primitive*> found;
    for (const Claim& claim : claims(one, with_metadata)) {
      found.insert_range(holders_[{claim.key, false}]);
      if (!claim.by_default) found.insert_range(holders_[{claim.key, true}]);
    }
    found.erase(&one);
    return found;
  }

  /// Describes the claims that both resources have.
  std::vector<std::string> shared(const Primitive& one, const Primitive& other) {
    const bool same_agent = one.agent == other.agent && one.agent.standard == "ocf";
    const std::vector<Claim>& theirs = claims(other, same_agent);
    std::vector<std::string> found;
    for (const Claim& claim : claims(one, same_agent)) {
      const auto same = std::ranges::find(theirs, claim.key, &Claim::key);
      if (same != theirs.end() && !(claim.by_default && same->by_default)) found.push_back(claim.shown);
    }
    return found;
  }

 private:
  void enter(const Primitive& primitive, bool with_metadata) {
    for (const Claim& claim : claims(primitive, with_metadata))
      holders_[{claim.key, claim.by_default}].push_back(&primitive);
  }
  const std::vector<Claim>& claims(const Primitive& primitive, bool with_metadata) {
    const auto [known, is_new] = claims_.try_emplace({&primitive, with_metadata});
    if (is_new) known->second = claims_of(agents_, primitive, with_metadata ? &metadata(primitive.agent) : nullptr);
    return known->second;
  }
  /// Also remembers an agent that could not be asked.
  const AgentMetadata& metadata(const AgentRef& agent) {
    const auto [known, is_new] = metadata_.try_emplace(agent);
    if (is_new) known->second = agents_.metadata(agent).value_or(AgentMetadata{});
    return known->second;
  }

  AgentCatalog& agents_;
  const std::vector<Primitive>& all_;
  std::map<AgentRef, std::vector<const Primitive*>> by_agent_;
  std::set<AgentRef> entered_;  ///< whose unique parameters are in `holders_`
  std::map<std::pair<std::string, bool>, std::vector<const Primitive*>> holders_;  ///< by key and by_default
  std::map<AgentRef, AgentMetadata> metadata_;
  std::map<std::pair<const Primitive*, bool>, std::vector<Claim>> claims_;
};

}  // namespace

Objections check_duplicates(AgentCatalog& agents, const ClusterConfig& before, const ClusterConfig& after) {
  ClaimBook book{agents, after.primitives};
  Objections found;
  std::set<ObjectId> told;  // as the second of a pair
  for (const Primitive& changed : after.primitives) {
    const Primitive* was = before.primitive(changed.id);
    if (is_cloned_exclusive_volume(after, changed) && (was == nullptr || !is_cloned_exclusive_volume(before, *was))) {
      found.flaw(
          Check::unique,
          {.what = formatted("a clone of {} would activate the volume group {} on both nodes", changed.id,
                             escape_line(parameter_of(changed, "vgname"), 200)),
           .why = "its vg_access_mode has no locks, so both nodes could write to the same disk",
           .fix = "keep it out of the clone, or use lvmlockd; if each node has its own disk: --skip-check=unique",
           .subject = changed.id});
    }
    if (was != nullptr && was->agent == changed.agent && was->parameters == changed.parameters) continue;
    if (told.contains(changed.id)) continue;
    for (const Primitive* sharer : book.sharers(changed)) {
      const Primitive& other = *sharer;
      std::vector<std::string> shared = book.shared(changed, other);
      if (shared.empty()) continue;
      if (const Primitive* other_was = before.primitive(other.id); was != nullptr && other_was != nullptr) {
        for (const std::string& old : book.shared(*was, *other_was)) std::erase(shared, old);
      }
      if (shared.empty()) continue;
      found.flaw(
          Check::unique,
          {.id = "E29",
           .what = formatted("{} and {} would both have {}", changed.id, other.id, escape_line(shared.front(), 200)),
           .why = "two resources are placed independently, so it could be active on both nodes at once",
           .fix = formatted("give {} its own; to skip this check: --skip-check=unique", changed.id),
           .subject = changed.id});
      told.insert(other.id);
    }
  }
  return found;
}

}  // namespace duet::cli
