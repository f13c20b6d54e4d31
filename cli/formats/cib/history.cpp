// SPDX-License-Identifier: Apache-2.0
// See history.hpp. classify() judges each result, as in duetd.
#include "cli/formats/cib/history.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>

#include "cli/formats/cib/digests.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/text.hpp"
#include "core/policy/failure.hpp"

namespace duet::cli {

namespace {

constexpr std::int32_t recorded_stopped = 7;
constexpr std::int32_t recorded_promoted = 8;

struct RecordedOperation {
  std::string name;
  Duration interval{0};
  OpOutcome outcome;
  std::int32_t expected = 0;  ///< exit code
  bool is_pending = false;
  const XmlElement* record = nullptr;

  [[nodiscard]] bool is_as_expected() const {
    return outcome.status == OpStatus::done && outcome.exit_code == expected;
  }
};

std::int32_t small_number(std::string_view text) {
  return static_cast<std::int32_t>(
      std::min<std::uint64_t>(whole_number(text).value_or(0), std::numeric_limits<std::int32_t>::max()));
}

/// The instances of a clone are recorded as ID:NUMBER.
ObjectId without_instance(const std::string& id) {
  return id.substr(0, id.find(':'));
}

OpStatus recorded_status(const std::string& number) {
  if (number == "1") return OpStatus::cancelled;
  if (number == "2") return OpStatus::timed_out;
  if (number == "3") return OpStatus::not_supported;
  // 4, "error", is also written for any unexpected exit code.
  return number == "7" ? OpStatus::not_installed : OpStatus::done;
}

/// Returns the operations in the order in which they ran. Pacemaker records the last failure a second time, and a
/// monitor keeps its call id when it fails.
std::vector<RecordedOperation> recorded_operations(const XmlElement& resource) {
  std::map<std::tuple<std::uint64_t, bool, std::string>, RecordedOperation> by_call;
  for (const XmlElement& element : resource.children) {
    const auto key = split(element["transition-key"], ':');
    RecordedOperation operation{element["operation"],
                                std::chrono::milliseconds{small_number(element["interval"])},
                                {},
                                key.size() > 2 ? small_number(key[2]) : 0,
                                element["op-status"] == "-1",
                                &element};
    operation.outcome.status = recorded_status(element["op-status"]);
    operation.outcome.exit_code = small_number(element["rc-code"]);
    operation.outcome.unix_ms = std::int64_t{small_number(element["last-rc-change"])} * 1000;
    const auto call = whole_number(element["call-id"]).value_or(std::numeric_limits<std::uint64_t>::max());
    by_call.emplace(std::tuple{call, !operation.is_as_expected(), operation.name}, std::move(operation));
  }
  std::vector<RecordedOperation> operations;
  operations.reserve(by_call.size());
  for (auto& [call, operation] : by_call) operations.push_back(std::move(operation));
  return operations;
}

/// The action of duetd that leaves the resource in the same state as the recorded operation.
std::optional<Action> action_instead_of(const RecordedOperation& operation) {
  if (operation.name == "migrate_from" || operation.name.starts_with("reload")) return Action::start;
  if (operation.name != "monitor") return enum_from_text<Action>(operation.name);
  // A monitor with the expected result counts as a probe, whichever role it was configured for at that time.
  return operation.interval == Duration{0} || operation.is_as_expected() ? Action::probe : Action::monitor;
}

void replay_operation(const ClusterView& view, const Node& node, const Primitive& primitive,
                      const RecordedOperation& operation, ResourceState& resource) {
  ResourceOnNode& place = resource.on[node.id];
  if (operation.name == "migrate_to") {
    place.activity = operation.is_as_expected() && !operation.is_pending ? Activity::stopped : Activity::failed;
    place.needs_stop = true;
    return;
  }
  const auto action = action_instead_of(operation);
  if (!action) return;
  if (operation.is_pending) {
    if (operation.name != "monitor") place.pending = PendingOp{{}, *action, ""};
    return;
  }
  // Only a success of the same monitor that failed shows that the failure is over.
  const auto is_its_own = [&](const FailureRecord& record) { return record.interval == operation.interval; };
  if (operation.interval > Duration{0} && operation.is_as_expected() && place.needs_stop && !place.failures.empty() &&
      std::ranges::none_of(place.failures, is_its_own)) {
    return;
  }
  // The history keeps only the last operation that is not a monitor, so the stop before a start may be missing.
  if (*action == Action::start || *action == Action::promote) place.needs_stop = false;
  if (operation.name == "start") {
    place.promotion = Promotion::none;
    place.may_be_promoted = false;
  }
  const Circumstances circumstances{.unmanaged = node_options(node).maintenance,
                                    .idle = *action == Action::monitor && operation.expected == recorded_stopped};
  const Duration interval = *action == Action::monitor ? operation.interval : Duration{0};
  const FailureEffect effect = classify(view.effective, primitive, *action, interval, operation.outcome, circumstances);
  apply_effect(resource, node.id, *action, interval, operation.outcome, effect);
  if (effect.applies && !effect.failure && (*action == Action::stop || *action == Action::start)) {
    // Pacemaker ran this stop or start, so the resource was no longer blocked.
    place.stop_failed = false;
    std::erase_if(place.failures, [&](const FailureRecord& record) {
      return record.action == Action::stop ||
             on_fail(view.effective, primitive, to_string(record.action), record.interval) == OnFail::block;
    });
  }
  if (effect.failure && effect.needs_stop && operation.expected == recorded_promoted &&
      is_promotable(view.effective, primitive.id)) {
    place.promotion = Promotion::failed;
    place.may_be_promoted = true;
  }
}

/// The attributes are PREFIX-ID, or PREFIX-ID#ACTION_INTERVAL since Pacemaker 1.1.17.
std::vector<std::string> values_about(const Attributes& attributes, const std::string& prefix, const ObjectId& id) {
  std::vector<std::string> values;
  const std::string name = prefix + id;
  for (auto at = attributes.lower_bound(name); at != attributes.end() && at->first.starts_with(name); ++at) {
    if (at->first.find_first_of(":#") == name.size() || at->first == name) values.push_back(at->second);
  }
  return values;
}

/// Takes the fail count from the node attributes, because the history has only the last failure.
void count_failures(const ClusterView& view, NodeId node, const Primitive& primitive, const Attributes& attributes,
                    ResourceState& resource) {
  ResourceOnNode& place = resource.on[node];
  std::int64_t last_ms = 0;
  for (FailureRecord& record : place.failures) {
    record.count = 0;
    last_ms = std::max(last_ms, record.last.unix_ms);
  }
  Score count;
  for (const std::string& value : values_about(attributes, "fail-count-", primitive.id)) {
    count = count + Score::parse(value).value_or(Score{});
  }
  for (const std::string& value : values_about(attributes, "last-failure-", primitive.id)) {
    last_ms = std::max(last_ms, std::int64_t{small_number(value)} * 1000);
  }
  if (Score{0} < count && place.failures.empty()) place.failures.emplace_back();
  const bool is_ignored = std::ranges::any_of(place.failures, [&](const FailureRecord& record) {
    const FailureEffect effect = classify(view.effective, primitive, record.action, record.interval, record.last);
    return effect.failure && effect.on_fail == OnFail::ignore;
  });
  if (Score{0} < count && !is_ignored) place.failures.back().count = count.value();
  const auto expiry = failure_expiry(view.effective, primitive, place);
  if (!expiry || last_ms == 0 || view.now_unix_ms <= last_ms + *expiry / 1ms) return;
  resource.forget_failures(node);
  place.probed = false;
}

/// The last start, promote or probe has the parameters with which the resource runs.
void note_changed_parameters(const std::vector<RecordedOperation>& operations, const Primitive& primitive,
                             ResourceOnNode& place) {
  const auto last = std::find_if(operations.rbegin(), operations.rend(), [](const RecordedOperation& operation) {
    return operation.interval == Duration{0} && operation.name != "notify" && operation.name != "demote";
  });
  if (last == operations.rend() || place.activity != Activity::running || place.needs_stop) return;
  const ParameterChange change = change_since(*last->record, primitive);
  place.needs_stop = change != ParameterChange::none;
  place.reload_refused = change == ParameterChange::needs_restart;
}

bool is_left_active(const std::vector<RecordedOperation>& operations) {
  if (operations.empty()) return false;
  const RecordedOperation& last = operations.back();
  const std::int32_t code = last.outcome.exit_code;
  return last.name == "stop" ? code != 0 : last.name != "monitor" || code == 0 || code == recorded_promoted;
}

}  // namespace

std::vector<ObjectId> replay_history(ClusterView& view, const Node& node, const XmlElement& node_state,
                                     const Attributes& attributes) {
  std::vector<ObjectId> orphans;
  for (const XmlElement& element : node_state.child("lrm").child("lrm_resources").children) {
    const ObjectId id = without_instance(element["id"]);
    const std::vector<RecordedOperation> operations = recorded_operations(element);
    const Primitive* primitive = view.effective.primitive(id);
    if (primitive == nullptr) {
      if (element["class"] != "stonith" && is_left_active(operations)) orphans.push_back(id);
      continue;
    }
    ResourceState& resource = view.state.resources[id];
    ResourceOnNode& place = resource.on[node.id];
    // Older versions record each instance number that was ever probed on the node; at most one is active.
    if (place.may_run) continue;
    for (const RecordedOperation& operation : operations) replay_operation(view, node, *primitive, operation, resource);
    note_changed_parameters(operations, *primitive, place);
    place.probed = place.activity != Activity::unknown;
    if (place.activity == Activity::running || place.activity == Activity::failed || place.needs_stop) {
      place.may_run = MayRun{view.state.nodes[node.id].incarnation.boot, {}};
    }
  }
  for (const Primitive& primitive : view.effective.primitives) {
    count_failures(view, node.id, primitive, attributes, view.state.resources[primitive.id]);
  }
  return orphans;
}

void mark_migration_targets(ClusterView& view, const XmlElement& status) {
  std::map<std::pair<ObjectId, std::string>, std::int32_t> settled_at;
  std::vector<std::tuple<ObjectId, const XmlElement*, std::int32_t>> migrations;
  for (const XmlElement& node_state : status.children) {
    for (const XmlElement& resource : node_state.child("lrm").child("lrm_resources").children) {
      std::int32_t newest = 0;  // for a record without a time of its own
      for (const XmlElement& operation : resource.children) {
        newest = std::max(newest, small_number(operation["last-rc-change"]));
        if (operation["operation"] == "migrate_to") {
          const std::int32_t own = small_number(operation["last-rc-change"]);
          migrations.emplace_back(resource["id"], &operation, own != 0 ? own : newest);
        } else if (operation["interval"] == "0" &&
                   (operation["rc-code"] == "0" ||
                    (operation["operation"] == "monitor" && small_number(operation["rc-code"]) == recorded_stopped))) {
          settled_at[{resource["id"], node_state["uname"]}] = small_number(operation["last-rc-change"]);
        }
      }
    }
  }
  for (const auto& [id, operation, time] : migrations) {
    const Node* source = view.effective.node((*operation)["migrate_source"]);
    const Node* target = view.effective.node((*operation)["migrate_target"]);
    if (source == nullptr || target == nullptr || view.effective.primitive(id) == nullptr) continue;
    const auto later = settled_at.find({id, target->name});
    if (later != settled_at.end() && later->second > time) continue;
    ResourceState& resource = view.state.resources[id];
    ResourceOnNode& place = resource.on[target->id];
    const bool succeeded = (*operation)["rc-code"] == "0";
    if (succeeded && resource.on[source->id].needs_stop) resource.on[source->id].transit = Transit::leaving;
    if (!place.probed || place.may_run || (succeeded && !resource.on[source->id].needs_stop)) continue;
    place.may_run = MayRun{view.state.nodes[target->id].incarnation.boot, {}};
    if (succeeded) {
      place.transit = Transit::arrived;
    } else {
      place.activity = Activity::failed;
      place.needs_stop = true;
    }
  }
}

void forget_past_places(ClusterState& state) {
  for (auto& [id, resource] : state.resources) {
    resource.last_node.reset();
    resource.last_promoted.reset();
    for (const auto& [node, place] : resource.on) {
      if (place.may_run && place.transit != Transit::leaving) resource.last_node = node;
      if (place.promotion != Promotion::none) resource.last_promoted = node;
    }
  }
}

}  // namespace duet::cli
