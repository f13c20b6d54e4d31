// SPDX-License-Identifier: Apache-2.0
// See exclusive.hpp.
#include "cli/words/exclusive.hpp"

#include <map>
#include <set>

#include "core/model/config/rule.hpp"

namespace duet::cli {

namespace {

constexpr std::string_view other_node_than = "#uname ne ";

bool is_exclusive_rule(const LocationRule& rule) {
  return rule.id.ends_with(exclusive_id("")) && rule.expression.starts_with(other_node_than) &&
         (rule.score == Score{0} || rule.score.is_minus_infinity());
}

}  // namespace

ObjectId exclusive_id(const ObjectId& constraint) {
  return constraint + "-exclusive";
}

LocationRule exclusive_rule(const ObjectId& constraint, const ObjectId& resource, const std::string& node) {
  return {exclusive_id(constraint), resource, std::string{other_node_than} + rule_word(node), Score::minus_infinity()};
}

void settle_exclusive(std::vector<LocationRule>& rules) {
  std::map<ObjectId, std::set<std::string>> nodes;
  for (const LocationRule& rule : rules) {
    if (is_exclusive_rule(rule)) nodes[rule.resource].insert(rule.expression);
  }
  for (LocationRule& rule : rules) {
    if (is_exclusive_rule(rule)) rule.score = nodes[rule.resource].size() > 1 ? Score{0} : Score::minus_infinity();
  }
}

}  // namespace duet::cli
