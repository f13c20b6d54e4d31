// SPDX-License-Identifier: Apache-2.0
// Constraints as text, in the layout of pcs 0.11 (docs/reference/status.md).
#include "cli/formats/constraint_text.hpp"

#include <algorithm>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

std::string role_note(std::string_view name, ResourceRole role) {
  return role == ResourceRole::started ? "" : formatted(" ({}:{})", name, to_string(role));
}

std::string rule_lines(const LocationRule& rule) {
  return formatted("    Constraint: {}\n      Rule: {}{}\n        Expression: {}\n", rule.id,
                   rule.score_attribute.empty() ? "score=" + rule.score.text()
                                                : "score-attribute=" + escape_line(rule.score_attribute),
                   role_note("role", rule.role), escape_line(rule.expression));
}

}  // namespace

std::string location_text(const ClusterConfig& config, bool full) {
  std::string text = "Location Constraints:\n";
  std::vector<std::string> resources;
  for (const auto& item : config.locations) {
    const bool known = std::ranges::contains(resources, item.resource);
    if (!known) resources.push_back(item.resource);
  }
  for (const auto& item : config.rules) {
    if (!std::ranges::contains(resources, item.resource)) resources.push_back(item.resource);
  }
  for (const auto& resource : resources) {
    text += formatted("  Resource: {}\n", resource);
    for (const bool enabled : {true, false}) {
      std::string lines;
      for (const auto& item : config.locations) {
        if (item.resource != resource || (item.score.value() >= 0) != enabled) continue;
        lines += formatted("      Node: {} (score:{}){}{}{}\n", config.node_name(item.node), item.score.text(),
                           role_note("role", item.role),
                           item.lifetime == Duration{0} ? "" : " (for " + format_duration(item.lifetime) + ")",
                           full ? formatted(" (id:{})", item.id) : "");
      }
      if (!lines.empty()) text += formatted("    {} on:\n{}", enabled ? "Enabled" : "Disabled", lines);
    }
    for (const auto& item : config.rules) {
      if (item.resource == resource) text += rule_lines(item);
    }
  }
  return text;
}

std::string order_text(const ClusterConfig& config, bool full) {
  std::string text = "Ordering Constraints:\n";
  for (const auto& item : config.orders) {
    text += formatted("  {} {} then {} {} (kind:{}){}{}\n", to_string(item.first_action), item.first,
                      to_string(item.then_action), item.then, to_string(item.kind),
                      item.symmetrical ? "" : " (non-symmetrical)", full ? formatted(" (id:{})", item.id) : "");
  }
  return text;
}

std::string colocation_text(const ClusterConfig& config, bool full) {
  std::string text = "Colocation Constraints:\n";
  for (const auto& item : config.colocations) {
    text += formatted("  {} with {} (score:{}){}{}{}\n", item.resource, item.with, item.score.text(),
                      role_note("rsc-role", item.role), role_note("with-rsc-role", item.with_role),
                      full ? formatted(" (id:{})", item.id) : "");
  }
  return text;
}

std::vector<std::string> constraint_ids(const ClusterConfig& config) {
  std::vector<std::string> ids;
  for (const auto& item : config.locations) ids.push_back(item.id);
  for (const auto& item : config.rules) ids.push_back(item.id);
  for (const auto& item : config.orders) ids.push_back(item.id);
  for (const auto& item : config.colocations) ids.push_back(item.id);
  return ids;
}

ClusterConfig constraints_of(ClusterConfig config, const ObjectId& id) {
  std::erase_if(config.locations, [&](const LocationConstraint& item) { return item.resource != id; });
  std::erase_if(config.rules, [&](const LocationRule& item) { return item.resource != id; });
  std::erase_if(config.orders, [&](const OrderConstraint& item) { return item.first != id && item.then != id; });
  std::erase_if(config.colocations,
                [&](const ColocationConstraint& item) { return item.resource != id && item.with != id; });
  return config;
}

}  // namespace duet::cli
