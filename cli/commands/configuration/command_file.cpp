// SPDX-License-Identifier: Apache-2.0
// See command_file.hpp.
#include "cli/commands/configuration/command_file.hpp"

#include <algorithm>
#include <set>

#include "cli/change/declared/generated_ids.hpp"
#include "cli/change/declared/others_work.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/configuration/statements.hpp"
#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/formats/size_limits.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/admin/steps.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/config_codec.hpp"
#include "core/model/config/alerts.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::cli {

namespace {

/// The resources and fence devices of the cluster that the file may name, because it does not make them itself.
ClusterConfig foreign_objects(const ClusterConfig& now, const std::vector<Statement>& statements) {
  const ClusterConfig plain = without_operating_state(now);
  ClusterConfig rest = without_content(now);
  rest.primitives = plain.primitives;
  rest.devices = plain.devices;
  rest.groups = plain.groups;
  rest.clones = plain.clones;
  std::set<ObjectId> made;
  std::set<ObjectId> grouped;
  std::set<ObjectId> cloned;
  for (const Statement& statement : statements) {
    const std::vector<std::string>& args = statement.call.args;
    if (statement.creates()) made.insert(args[0]);
    if (statement.is("resource group add")) grouped.insert(args.begin() + 1, args.end());
    if (statement.is("resource clone") || statement.is("resource promotable") || statement.is("resource master"))
      cloned.insert(args.begin(), args.end());
    if (statement.is("tag create")) set_tag(rest, args[0], {});
  }
  std::erase_if(rest.primitives, [&](const Primitive& item) { return made.contains(item.id); });
  std::erase_if(rest.devices, [&](const FenceDevice& item) { return made.contains(item.id); });
  for (Group& group : rest.groups)
    std::erase_if(group.members, [&](const ObjectId& id) { return made.contains(id) || grouped.contains(id); });
  std::erase_if(rest.groups, [](const Group& group) { return group.members.empty(); });
  std::erase_if(rest.clones, [&](const Clone& clone) {
    return cloned.contains(clone.child) ||
           (rest.primitive(clone.child) == nullptr && rest.group(clone.child) == nullptr);
  });
  return rest;
}

/// Puts the newlines back. And "-" for a secret is what <hidden> is in JSON.
void finish_values(ClusterConfig& config) {
  const auto finish = [](Attributes& values) {
    for (auto& [name, value] : values) {
      if (value == "-" && is_secret(name)) value = hidden_secret;
      std::ranges::replace(value, newline_in_draft, '\n');
    }
  };
  for (Attributes* values : {&config.properties, &config.resource_defaults, &config.operation_defaults})
    finish(*values);
  for (Node& node : config.nodes) finish(node.attributes);
  const auto finish_agent = [&](auto& item) {
    finish(item.parameters);
    finish(item.meta);
    for (Operation& operation : item.operations) finish(operation.extra);
  };
  std::ranges::for_each(config.primitives, finish_agent);
  std::ranges::for_each(config.devices, finish_agent);
  for (Group& item : config.groups) finish(item.meta);
  for (Clone& item : config.clones) finish(item.meta);
  for (Alert& alert : config.alerts) {
    finish(alert.options);
    for (AlertRecipient& recipient : alert.recipients) finish(recipient.options);
  }
}

/// JSON and a CIB store a rule as it was written, and a command respells it.
void keep_spelling_of_rules(const ClusterConfig& now, ClusterConfig& file) {
  for (LocationRule& rule : file.rules) {
    const auto stored = std::ranges::find(now.rules, rule.id, &LocationRule::id);
    if (stored == now.rules.end()) continue;
    const auto parsed = parse_rule(stored->expression);
    if (parsed && rule_text(*parsed) == rule.expression) rule.expression = stored->expression;
    if (!rule.score_attribute.empty() && rule.score_attribute == stored->score_attribute) rule.score = stored->score;
  }
}

/// The ids of the orders and colocations without which `config` would not have this finding.
std::vector<ObjectId> constraints_behind(ClusterConfig config, const Finding& finding) {
  ClusterConfig bare = config;  // one validation for each constraint would delay every other error
  bare.orders.clear();
  bare.colocations.clear();
  if (std::ranges::contains(validate(bare), finding.text, &Finding::text)) return {};
  std::vector<ObjectId> ids;
  const auto try_each = [&](auto& constraints) {
    for (auto place = constraints.begin(); place != constraints.end(); ++place) {
      auto item = std::move(*place);
      place = constraints.erase(place);
      if (!std::ranges::contains(validate(config), finding.text, &Finding::text)) ids.push_back(item.id);
      place = constraints.insert(place, std::move(item));
    }
  };
  try_each(config.orders);
  try_each(config.colocations);
  return ids;
}

class Drafter {
 public:
  Drafter(Shell& shell, const ClusterConfig& now, ClusterConfig foreign, bool is_without_cluster = false)
      : shell_{shell}, rest_{now}, foreign_groups_{foreign.groups}, foreign_ids_{resource_ids(foreign)} {
    draft_.is_without_cluster = is_without_cluster;
    draft_.view.effective = std::move(foreign);
    // With absent nodes, no command concludes from the draft that there is nothing to remove: see may_be_behind().
    for (const Node& node : now.nodes) draft_.view.state.nodes[node.id].membership = Membership::absent;
    if (const auto view = shell.view()) draft_.view.node_name = (*view)->node_name;
  }

  Outcome<void> run(Statement statement) {
    Invocation& call = statement.call;
    if (statement.is("property set") && take_stored_properties(call.args)) return {};
    draft_.edits.reset();
    shell_.draft = &draft_;
    const auto done = call.command->run(shell_, call);
    shell_.draft = nullptr;
    if (!done && done.error().code == Exit::exists && statement.creates() && lines_.contains(call.args[0])) {
      return failure({.what = formatted("line {} already makes {}", lines_.at(call.args[0]), call.args[0]),
                      .fix = "remove one of the two lines, or choose another id"});
    }
    DUET_TRY(done);
    if (!draft_.edits) return no_configuration(call);
    // `create` drops an empty value, but the line has mentioned the list.
    if (statement.creates() && std::ranges::contains(call.args, formatted("{}=", ready_files_name)))
      end_in_cluster(UpdateResource{call.args[0], {}, {{ready_files_name, ""}}, {}});
    for (const ConfigEdit& edit : *draft_.edits) {
      DUET_TRY(note_generated_id(statement, edit));
      const auto error = std::visit([&](const auto& one) { return admin::apply(draft_.view.effective, one); }, edit);
      if (error && error->code != Errc::unchanged) return failure(to_failure(*error));
      end_in_cluster(edit);
      note_place(edit);
      if (const ObjectId id = subject_of(edit); !id.empty()) {
        lines_.emplace(id, statement.line);
        if (call.has("force")) shell_.forced.insert(id);
      }
      DUET_TRY(check_config_size(draft_.view.effective, 0));  // now, because each further edit costs more time
    }
    return {};
  }

  Outcome<Declared> finish(bool prune, const SecretSource& ask) {
    ClusterConfig& file = draft_.view.effective;
    for (const Group& foreign : foreign_groups_) keep_members(foreign);
    finish_values(file);
    settle_ids(prune);
    if (!prune) keep_recipients(rest_, file);
    keep_spelling_of_rules(rest_, file);
    DUET_TRY(check_config_size(file, encode(file).size()));
    auto declared = declared_config(shell_, rest_, file, prune, ask);
    if (!declared) return declared;
    keep_leftovers(rest_, file, declared->config);
    if (!draft_.is_without_cluster) DUET_TRY(check_valid(declared->config));  // `verify` lists all findings
    for (const ObjectId& id : foreign_ids_) declared->defined.erase(id);
    declared->lines = std::move(lines_);
    return declared;
  }

 private:
  /// duetd would refuse these too, but does not know the line.
  [[nodiscard]] Outcome<void> check_valid(const ClusterConfig& config) const {
    std::vector<Finding> errors = validate(config);
    std::erase_if(errors, [](const Finding& finding) { return !finding.is_error(); });
    if (errors.empty()) return {};
    const std::vector<Finding> known = validate(rest_);
    for (const Finding& finding : errors) {
      if (std::ranges::contains(known, finding.text, &Finding::text)) continue;
      const auto causes = constraints_behind(config, finding);
      if (!causes.empty() && !std::ranges::contains(causes, finding.subject))
        return failure(constraints_failure(causes, finding));
      if (const auto line = lines_.find(finding.subject); line != lines_.end())
        return failure(at_line(line->second, {.what = finding.text, .fix = finding.fix}));
    }
    return {};
  }

  /// The subject of a finding such as a cycle is a resource. Its cause is a constraint, which may be only in the
  /// cluster.
  [[nodiscard]] Failure constraints_failure(const std::vector<ObjectId>& causes, const Finding& finding) const {
    std::size_t last_line = 0;
    std::vector<ObjectId> kept;
    for (const ObjectId& id : causes) {
      if (const auto line = lines_.find(id); line != lines_.end()) {
        last_line = std::max(last_line, line->second);
      } else {
        kept.push_back(id);
      }
    }
    Failure refusal{.code = Exit::data, .what = finding.text, .fix = "remove one of the constraints from the file"};
    if (!kept.empty()) {
      refusal.why = formatted("the cluster has {}, and what the file does not have stays", join(kept, ", "));
      refusal.fix = "apply the file with --prune, or first: duet constraint delete " + kept.front();
    }
    return last_line == 0 ? refusal : at_line(last_line, refusal);
  }

  /// The id of the object that the edit makes or changes; empty if it has none.
  static ObjectId subject_of(const ConfigEdit& edit) {
    return std::visit(
        [](const auto& one) -> ObjectId {
          if constexpr (requires { one.primitive; }) return one.primitive.id;
          if constexpr (requires { one.device; }) return one.device.id;
          if constexpr (requires { one.clone; }) return one.clone.id;
          if constexpr (requires { one.constraint; }) return one.constraint.id;
          if constexpr (requires { one.rule; }) return one.rule.id;
          if constexpr (requires { one.alert; }) return one.alert.id;
          if constexpr (requires { one.place.group; }) return one.place.group;
          if constexpr (requires { one.id; }) return one.id;
          return {};
        },
        edit);
  }

  Outcome<void> note_generated_id(const Statement& statement, const ConfigEdit& edit) {
    const std::vector<std::string>& args = statement.call.args;
    ObjectId id;
    if (const auto* create = std::get_if<CreateClone>(&edit)) return check_id_of_clone(create->clone, args);
    if (const auto* set = std::get_if<SetAlert>(&edit)) {
      if (statement.is("alert create")) id = set->alert.id;
      if (statement.is("alert recipient add")) id = set->alert.recipients.back().id;
      if (alert_of_recipient(draft_.view.effective, id) != nullptr) return {};
    } else if (statement.call.command->words.starts_with("constraint ")) {
      // The id of a preference for a pattern has the pattern's checksum, and so belongs to no other rule.
      const bool is_of_pattern =
          std::holds_alternative<AddLocationRule>(edit) && statement.is("constraint location") && args[1] != "rule";
      if (!is_of_pattern && !std::holds_alternative<UpdateResource>(edit)) id = subject_of(edit);
    }
    if (!id.empty() && !statement.names(id)) generated_.insert(id);
    return {};
  }

  /// A clone cannot get another id in silence, because constraints and scripts name it.
  [[nodiscard]] Outcome<void> check_id_of_clone(const Clone& clone, const std::vector<std::string>& args) const {
    const Clone* other = rest_.clone(clone.id);
    if (other == nullptr || other->child == clone.child || std::ranges::contains(args, clone.id)) return {};
    return failure({.what = formatted("the cluster's {} is a clone of {}", clone.id, other->child),
                    .fix = formatted("give the clone of {} an id of its own", clone.child)});
  }

  void settle_ids(bool prune) {
    if (generated_.empty()) return;
    const SettledIds settled =
        settle_generated_ids(rest_, generated_, shell_.machine().agent_secrets(), draft_.view.effective);
    const auto lines = lines_;
    const auto forced = shell_.forced;
    for (const auto& [from, to] : settled.renamed) {
      lines_.erase(from);
      shell_.forced.erase(from);
    }
    for (const auto& [from, to] : settled.renamed) {
      if (lines.contains(from)) lines_[to] = lines.at(from);
      if (forced.contains(from)) shell_.forced.insert(to);
      if (prune || !settled.taken.contains(from) || !lines.contains(from)) continue;
      shell_.remark(formatted("line {0} has no id and differs from {1}, so it adds {2}; to replace {1}, add id={1}",
                              lines.at(from), from, to));
    }
  }

  /// A CIB or JSON can store values that `property set` refuses. True if no other word is left.
  bool take_stored_properties(std::vector<std::string>& words) {
    std::erase_if(words, [&](const std::string& word) {
      const auto pair = name_value(word);
      const auto stored = pair ? rest_.properties.find(pair->first) : rest_.properties.end();
      if (stored == rest_.properties.end() || stored->second != pair->second) return false;
      draft_.view.effective.properties[stored->first] = stored->second;
      return true;
    });
    return words.empty();
  }

  /// A line such as `resource enable` or `property unset` leaves no value in the draft. It still mentions the setting,
  /// so the cluster's value must not be kept.
  void end_in_cluster(const ConfigEdit& edit) {
    const auto removals = [](Attributes values) {
      std::erase_if(values, [](const auto& entry) { return !entry.second.empty(); });
      return values;
    };
    // It is no error that the cluster lacks the object or the value.
    if (const auto* update = std::get_if<UpdateResource>(&edit))
      admin::apply(rest_, UpdateResource{update->id, {}, removals(update->meta), {}});
    if (const auto* set = std::get_if<SetAttributes>(&edit))
      admin::apply(rest_, SetAttributes{set->scope, removals(set->values)});
    if (const auto* set = std::get_if<SetNodeAttributes>(&edit))
      admin::apply(rest_, SetNodeAttributes{set->nodes, removals(set->values)});
  }

  void note_place(const ConfigEdit& edit) {
    std::optional<GroupPlace> place;
    if (const auto* create = std::get_if<CreateResource>(&edit)) place = create->place;
    if (const auto* add = std::get_if<GroupAdd>(&edit)) place = add->place;
    if (place && (place->before || place->after)) arranged_.insert(place->group);
  }

  /// A group with members that the file does not name only gains by it. Each such member stays behind the one that it
  /// follows now, unless the file says --before or --after.
  void keep_members(const Group& foreign) {
    ClusterConfig& file = draft_.view.effective;
    const auto group = std::ranges::find(file.groups, foreign.id, &Group::id);
    if (group == file.groups.end()) return;
    std::vector<ObjectId>& members = group->members;
    if (!arranged_.contains(foreign.id))
      std::erase_if(members, [&](const ObjectId& id) { return std::ranges::contains(foreign.members, id); });
    auto place = members.begin();
    for (const ObjectId& id : rest_.group(foreign.id)->members) {
      if (file.group_of(id) == nullptr) members.insert(place, id);
      if (const auto found = std::ranges::find(members, id); found != members.end()) place = found + 1;
    }
  }

  Shell& shell_;
  Draft draft_;
  ClusterConfig rest_;  ///< the cluster's configuration, without the settings that the file removes
  std::vector<Group> foreign_groups_;
  std::set<ObjectId> foreign_ids_;
  std::set<ObjectId> arranged_;   ///< the groups in which the file places a member
  std::set<ObjectId> generated_;  ///< the ids of constraints, alerts and recipients that no line gives
  std::map<ObjectId, std::size_t> lines_;
};

}  // namespace

Outcome<Declared> declared_by_commands(Shell& shell, const ClusterConfig& now, std::string_view text, bool prune,
                                       const SecretSource& ask) {
  const std::vector<Statement> statements = DUET_TRY(read_statements(shell, text));
  Drafter drafter{shell, now, prune ? without_content(now) : foreign_objects(now, statements)};
  for (const Statement& statement : statements) {
    auto done = drafter.run(statement);
    if (done) continue;
    Failure& why = done.error();
    const ObjectId& id = why.subject;
    const bool is_in_cluster = now.primitive(id) != nullptr || now.group(id) != nullptr || now.clone(id) != nullptr ||
                               now.device(id) != nullptr || now.alert(id) != nullptr;
    if (why.code == Exit::not_found && is_in_cluster) {
      why.why = "the cluster has it, but here only the file counts";
      why.fix = "make it in an earlier line of the file";
    }
    return failure(at_line(statement.line, std::move(why)));
  }
  return drafter.finish(prune, ask);
}

Outcome<Declared> declared_without_cluster(Shell& shell, std::string_view text) {
  const std::vector<Statement> statements = DUET_TRY(read_statements(shell, text));
  std::vector<std::string> names = node_names_in(statements);
  const bool knows_nodes = names.size() == pair_size;
  while (names.size() < pair_size) names.push_back(formatted("unnamed-node-{}", names.size() + 1));
  ClusterView bare;
  bare.effective.name = "cluster";
  for (std::uint32_t id = 0; const std::string& name : names) bare.effective.nodes.push_back({NodeId{++id}, name, {}});
  shell.connect_to(fixed_connection(bare));
  Drafter drafter{shell, bare.effective, bare.effective, true};
  for (const Statement& statement : statements) {
    auto done = drafter.run(statement);
    if (done) continue;
    Failure& why = done.error();
    if (why.code == Exit::not_found && why.why.empty()) {
      why.why = why.what.starts_with("no node") ? formatted("the file names the nodes {}", join(names, " and "))
                                                : "without a cluster, only what an earlier line makes counts";
    } else if (why.code == Exit::not_found && !knows_nodes && statement.is("stonith level add")) {
      continue;  // its pattern may match a node that the file does not name
    }
    return failure(at_line(statement.line, std::move(why)));
  }
  return drafter.finish(true, [](const std::string& /*what*/) { return std::string{"unknown"}; });
}

}  // namespace duet::cli
