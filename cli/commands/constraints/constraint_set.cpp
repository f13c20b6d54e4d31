// SPDX-License-Identifier: Apache-2.0
// Resource sets in order and colocation constraints.

#include <algorithm>

#include "cli/commands/constraints/constraint_rule.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/resource_sets.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

struct SetWords {
  std::vector<ResourceSet> sets;
  Attributes options;  ///< after `setoptions`
};

/// `is_awaited`: a later set of an order waits for this one.
Outcome<void> set_option_of_set(Shell& shell, ResourceSet& set, const std::string& name, const std::string& value,
                                bool of_order, bool is_awaited) {
  const auto flag = parse_bool(value);
  const auto action = enum_from_text<OrderAction>(value);
  if (name == "sequential" && flag) {
    set.sequential = *flag;
  } else if (name == "action" && action && of_order) {
    set.action = *action;
  } else if (name == "role" && !of_order) {
    set.role = DUET_TRY(to_role(value));
  } else if (name == "require-all" && flag == false && is_awaited) {
    return failure({.id = "E24",
                    .what = "duet does not support require-all=false",
                    .fix = "order the resource after a clone: one running instance is enough"});
  } else if ((name == "action" && action) || (name == "role" && parse_role(value)) ||
             (name == "require-all" && flag == false)) {  // Pacemaker stores them too
    shell.warn(formatted("{}={} has no effect in this set", name, value));
  } else if (name != "require-all" || !flag) {
    return usage_failure(formatted("{} is not an option of this set", cited(name + "=" + value)),
                         of_order ? "sequential=true|false, action=start|stop|promote|demote"
                                  : "sequential=true|false, role=Started|Promoted|Unpromoted");
  }
  return {};
}

Outcome<SetWords> parse_sets(Shell& shell, const ClusterConfig& config, const std::vector<std::string>& words,
                             bool of_order) {
  const auto end = std::ranges::find(words, "setoptions");
  auto options = DUET_TRY(parse_attributes({end == words.end() ? end : end + 1, words.end()}, true));
  SetWords parsed{{}, std::move(options)};
  for (auto word = words.begin(); word != end; ++word) {
    Outcome<void> good;
    if (*word == "set") {
      parsed.sets.emplace_back();
    } else if (const auto pair = name_value(*word)) {
      const bool is_awaited = of_order && std::find(word, end, "set") != end;
      good = set_option_of_set(shell, parsed.sets.back(), pair->first, pair->second, of_order, is_awaited);
    } else {
      good = need(config, *word, Wanted::resource);
      parsed.sets.back().members.push_back(*word);
    }
    DUET_TRY(good);
  }
  if (std::ranges::any_of(parsed.sets, [](const ResourceSet& set) { return set.members.empty(); })) {
    return usage_failure("a set needs at least one resource", "set A B [set C D]... [setoptions NAME=VALUE...]");
  }
  return parsed;
}

Outcome<Exit> submit_pairs(Shell& shell, const Invocation& call, std::vector<ConfigEdit> edits,
                           const std::string& base) {
  if (edits.empty()) {
    return usage_failure("this set constrains nothing",
                         "give it two resources and sequential=true, or add a second set");
  }
  if (edits.size() > limits::constraints) {
    return usage_failure(
        formatted("this set stands for {} constraints, and the limit is {}", edits.size(), limits::constraints),
        "put its resources into groups, and name those");
  }
  shell.note(formatted("Note: the set is stored as {} constraint{}, with ids from {}-1\n", edits.size(),
                       edits.size() == 1 ? "" : "s", base));
  return submit(shell, call, {.body = std::move(edits)});
}

/// The id prefix for a set's constraints. Other sets may start with the same member, so its name alone is not unique.
std::string base_id(const ClusterConfig& config, std::string_view kind, const SetWords& words) {
  if (const auto id = words.options.find("id"); id != words.options.end()) return id->second;
  std::string base = formatted("{}-set-{}", kind, words.sets.front().members.front());
  while (free_constraint_id(config, base + "-1") != base + "-1") base += "-set";
  return base;
}

}  // namespace

Outcome<Exit> order_sets(Shell& shell, const Invocation& call, const std::vector<std::string>& words) {
  auto view = DUET_TRY(shell.view());
  const auto parsed = DUET_TRY(parse_sets(shell, view->effective, words, true));
  OrderConstraint common;
  DUET_TRY(set_order_options(shell, common, parsed.options));
  const std::string base = base_id(view->effective, "order", parsed);
  std::vector<ConfigEdit> edits;
  for (OrderConstraint& order : order_pairs(parsed.sets, common)) {
    order.id = formatted("{}-{}", base, edits.size() + 1);
    edits.emplace_back(AddOrder{std::move(order)});
  }
  return submit_pairs(shell, call, std::move(edits), base);
}

Outcome<Exit> colocation_sets(Shell& shell, const Invocation& call, const std::vector<std::string>& words) {
  auto view = DUET_TRY(shell.view());
  const auto parsed = DUET_TRY(parse_sets(shell, view->effective, words, false));
  Outcome<Score> score = Score::infinity();
  for (const auto& [name, value] : parsed.options) {
    if (name == "score") score = to_score(value);
    if (name == "score" || name == "id") continue;
    return usage_failure(formatted("{} is not an option of a colocation", cited(name)), "score, id");
  }
  DUET_TRY(score);
  const std::string base = base_id(view->effective, "colocation", parsed);
  std::vector<ConfigEdit> edits;
  for (ColocationConstraint& colocation : colocation_pairs(parsed.sets, {{}, {}, {}, *score})) {
    colocation.id = formatted("{}-{}", base, edits.size() + 1);
    edits.emplace_back(AddColocation{std::move(colocation)});
  }
  return submit_pairs(shell, call, std::move(edits), base);
}

Outcome<Exit> colocation_set(Shell& shell, const Invocation& call) {
  std::vector<std::string> words = call.args;
  words.insert(words.begin(), "set");
  return colocation_sets(shell, call, words);
}

}  // namespace duet::cli
