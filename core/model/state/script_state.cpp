// SPDX-License-Identifier: Apache-2.0
// See script_state.hpp.
#include "core/model/state/script_state.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet {

namespace {

constexpr std::array<std::string_view, 4> tracker_verdict_words{"", "unknown", "passes", "fails"};
constexpr std::string_view obstacle_mark = "; it cannot run: ";
constexpr int usual_priority = 100;  ///< keepalived's default

/// The members whose activity makes a node the master.
std::vector<ObjectId> decisive_members(const ClusterConfig& config, const ObjectId& owner) {
  const ClusterOptions cluster = cluster_options(config);
  std::vector<ObjectId> members = primitives_of(config, owner);
  const auto drop = [&](auto is_dropped) {
    if (!std::ranges::all_of(members, is_dropped)) std::erase_if(members, is_dropped);
  };
  drop([&](const ObjectId& id) { return !is_address_or_route(agent_kind(config.primitive(id)->agent)); });
  drop([&](const ObjectId& id) {
    return resource_options(config, cluster, *config.primitive(id), config.group_of(id)).stopped;
  });
  return members;
}

}  // namespace

TrackerVerdict TrackerVerdict::read(std::string_view text) {
  TrackerVerdict verdict;
  if (const std::size_t mark = text.find(obstacle_mark); mark != std::string_view::npos) {
    verdict.obstacle = text.substr(mark + obstacle_mark.size());
    text = text.substr(0, mark);
  }
  const std::size_t colon = text.find(": ");
  if (colon != std::string_view::npos) verdict.why = text.substr(colon + 2);
  const auto* const word = std::ranges::find(tracker_verdict_words, text.substr(0, colon));
  if (word != tracker_verdict_words.end()) verdict.kind = static_cast<Kind>(word - tracker_verdict_words.begin());
  return verdict;
}

std::string TrackerVerdict::text() const {
  return formatted("{}{}{}{}{}", tracker_verdict_words.at(static_cast<std::size_t>(kind)), why.empty() ? "" : ": ", why,
                   obstacle.empty() ? "" : obstacle_mark, obstacle);
}

TrackerVerdict verdict_on(const ClusterState& state, const Tracker& tracker, NodeId node) {
  const std::string* value = attribute_in_force(state, {AttributeKind::transient, node, tracker.attribute()});
  return value == nullptr ? TrackerVerdict{} : TrackerVerdict::read(*value);
}

bool is_adverse(const Tracker& tracker, const TrackerVerdict& verdict) {
  return verdict.kind == (tracker.reverse ? TrackerVerdict::Kind::passes : TrackerVerdict::Kind::fails);
}

bool is_fault(const Tracker& tracker, const TrackerVerdict& verdict) {
  return tracker.weight == 0 && is_adverse(tracker, verdict);
}

int weight_in_force(const Tracker& tracker, const TrackerVerdict& verdict) {
  const int effect = tracker.reverse ? -tracker.weight : tracker.weight;
  if (verdict.kind == TrackerVerdict::Kind::unknown) return 0;
  return is_adverse(tracker, verdict) ? std::min(effect, 0) : std::max(effect, 0);
}

std::string verdict_sentence(const Tracker& tracker, const TrackerVerdict& verdict, std::string_view node) {
  const std::string subject = tracker.is_implied() ? formatted("the test of the carrier for {}", tracker.owner)
                                                   : formatted("the tracker {} of {}", tracker.name, tracker.owner);
  if (verdict.kind == TrackerVerdict::Kind::awaited) return formatted("{} has no verdict on {} yet", subject, node);
  if (!verdict.obstacle.empty() && !is_adverse(tracker, verdict))
    return formatted("{} cannot run on {}: {}", subject, node, verdict.obstacle);
  if (verdict.kind == TrackerVerdict::Kind::fails) return formatted("{} fails on {}: {}", subject, node, verdict.why);
  return formatted("{} passes on {}{}", subject, node, tracker.reverse ? ", and is reversed" : "");
}

bool is_script_attribute(std::string_view name) {
  return name.starts_with("tracker:") || name.starts_with(notify_failure_name(""));
}

std::string_view notified_state(const ClusterConfig& config, const ClusterState& state,
                                std::span<const Tracker> trackers, const ObjectId& owner, NodeId node,
                                bool is_leaving) {
  std::vector<const ResourceOnNode*> copies;
  for (const ObjectId& id : decisive_members(config, owner)) copies.push_back(state.find(id, node));
  if (copies.empty() || std::ranges::contains(copies, nullptr)) return {};
  const auto runs = [](const ResourceOnNode* copy) { return copy->activity == Activity::running; };
  if (std::ranges::all_of(copies, runs)) return "MASTER";
  const auto is_stopped = [](const ResourceOnNode* copy) {
    return copy->probed && copy->activity == Activity::stopped;
  };
  const auto is_unprobed = [](const ResourceOnNode* copy) { return !copy->probed && !copy->may_run; };
  // The first member of a group may start before the last is probed, and BACKUP must come before MASTER all the same.
  const bool begins = copies.front()->pending && copies.front()->pending->action == Action::start;
  const auto is_idle = [&](const ResourceOnNode* copy) { return is_stopped(copy) || (begins && is_unprobed(copy)); };
  if (!std::ranges::all_of(copies, is_idle)) return {};
  if (is_leaving) return "STOP";
  const ObjectId unit = outermost(config, owner);
  std::string_view idle = "BACKUP";
  for (const Tracker& tracker : trackers) {
    if (outermost(config, tracker.owner) != unit) continue;
    const TrackerVerdict verdict = verdict_on(state, tracker, node);
    if (is_fault(tracker, verdict)) return "FAULT";
    if (verdict.kind == TrackerVerdict::Kind::awaited && !begins) idle = {};
  }
  return idle;
}

int notified_priority(const ClusterConfig& config, const ClusterState& state, std::span<const Tracker> trackers,
                      const ObjectId& owner, NodeId node) {
  const ObjectId unit = outermost(config, owner);
  std::optional<std::int64_t> located;
  for (const LocationConstraint& item : config.locations) {
    if (item.node != node || item.score.is_infinity() || item.score.is_minus_infinity()) continue;
    if (item.resource == owner || item.resource == unit) located = located.value_or(0) + item.score.value();
  }
  std::int64_t priority = located.value_or(usual_priority);
  for (const Tracker& tracker : trackers) {
    if (tracker.owner == owner || tracker.owner == unit)
      priority += weight_in_force(tracker, verdict_on(state, tracker, node));
  }
  return static_cast<int>(std::clamp<std::int64_t>(priority, 1, 254));
}

}  // namespace duet
