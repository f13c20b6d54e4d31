// SPDX-License-Identifier: Apache-2.0
// What may go wrong in a change that is not expected to leave a service down, and whom else it disturbs.

#include <algorithm>

#include "cli/forecast/parts.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/file_reports.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_parts.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::cli {

namespace {

class Doubts {
 public:
  Doubts(const ClusterView& now, Outlook& outlook) : now_{now}, after_{outlook.end.effective}, outlook_{outlook} {}

  void add_all(const Goal& goal, const Obstacles& obstacles) {
    add_failing_starts(obstacles);
    add_waiting_move();
    const bool loses_node = outlook_.end.state.joined() != now_.state.joined();
    if (loses_node || has_step([](const Step& step) { return step.interrupts(); })) {
      add_risky_moves();
      for (const Step& step : outlook_.steps) add_doubts_of(step);
      if (now_.job && now_.job->kind == PlannedJob::Kind::reboot)
        add("the " + now_.job->title + " is in progress, and moves services too");
    }
    add_side_effects(goal);
    const std::set<ObjectId> serving = served(now_);
    const auto harms = [&](const Step& step) { return step.interrupts() && serving.contains(step.resource); };
    const auto repairs = [&](const Step& step) {
      return now_.effective.primitive(step.resource) != nullptr &&
             (step.action == Action::promote || (step.starts() && !serving.contains(step.resource)));
    };
    outlook_.is_repair = !loses_node && has_step(repairs) && !has_step(harms);
  }

 private:
  template <class Test>
  [[nodiscard]] bool has_step(Test test) const {
    return std::ranges::any_of(outlook_.steps, test);
  }

  [[nodiscard]] bool runs_on(const ObjectId& id, NodeId node) const {
    return std::ranges::contains(serving_nodes(now_, id), node);
  }

  /// An objection that another one already quotes is left out.
  void add(const std::string& text, Check check = Check::readiness, Weight weight = Weight::doubt) {
    const std::string line = escape_line(text, 400);
    const auto quotes_it = [&](const Objection& known) { return known.text.what.ends_with(line); };
    if (std::ranges::none_of(outlook_.objections, quotes_it))
      outlook_.objections.push_back({check, weight, {.what = line}});
  }

  /// A failed start also moves or stops the running resources that are tied to this one.
  void add_failing_starts(const Obstacles& obstacles) {
    for (const auto& [place, obstacle] : obstacles) {
      const auto fails_there = [&, &at = place](const Step& step) {
        return step.fails && ResourceAt{step.resource, step.node} == at;
      };
      const auto runs = [&](const ObjectId& id) { return !serving_nodes(now_, id).empty(); };
      const bool fails = has_step(fails_there);
      if (!fails && obstacle.check == Check::readiness) continue;  // the health reports that
      const bool is_risky = fails ? std::ranges::any_of(related_primitives(after_, {place.first}), runs)
                                  : runs_on(place.first, place.second);
      add(obstacle.text, obstacle.check, is_risky ? Weight::doubt : Weight::warning);
    }
  }

  /// A move that waits for an instance has no step yet.
  void add_waiting_move() {
    for (const auto& [id, placed] : outlook_.rest.placement) {
      if (placed.why.reason != Reason::awaits_instance) continue;
      const auto& resources = outlook_.end.state.resources;
      if (plan_of(now_).placement[id].why != placed.why || (resources.contains(id) && resources.at(id).preferred))
        return add(id + ": " + placed.why.text);
    }
  }

  void add_risky_moves() {
    const std::vector<ServiceRisk> anyway = service_risks(now_, now_.effective, plan_of(now_));
    for (const ServiceRisk& risk : service_risks(now_, after_, outlook_.rest)) {
      const auto is_changed = [&](const ObjectId& id) { return !is_same_resource(now_.effective, after_, id); };
      if (!risk.stops && !std::ranges::contains(anyway, risk.service, &ServiceRisk::service) &&
          std::ranges::none_of(primitives_of(after_, risk.service), is_changed))
        add(risk.text);
    }
  }

  void add_doubts_of(const Step& step) {
    const auto report = [&](NodeId node) { return now_.state.node(node).fitness.readiness.value_or(Readiness{}); };
    const std::vector<NodeId> nodes = now_.state.joined();
    const std::string name = after_.node_name(step.node);
    const Primitive* primitive = now_.effective.primitive(step.resource);
    if (primitive == nullptr) return;
    // Both nodes use the same disk: the stop may fail, the device may be missing on both nodes, or the node that the
    // service leaves may mount the disk again at its next boot.
    if (step.action == Action::stop && is_storage(agent_kind(primitive->agent))) {
      for (const ServiceNote& fault : report(step.node).faults) {
        if (fault.resource == step.resource)
          add(formatted("{} would be stopped on {}, but {}", step.resource, name, fault.text));
      }
    }
    const bool arrives = step.action == Action::promote || (step.starts() && !runs_on(step.resource, step.node));
    if (!arrives || nodes.size() != 2) return;
    for (const Finding& lag : lagging_files(now_)) {
      if (lag.node != now_.effective.node_name(step.node) || !serves_through(after_, step.resource, lag.subject))
        continue;
      // A service that runs nowhere is better off with the old file.
      add(lag.text, Check::readiness, serving_nodes(now_, step.resource).empty() ? Weight::doubt : Weight::outage);
    }
    // The health reports a differing file only after two minutes, but a move uses the target's copy immediately.
    for (const FileDigest& file : differing_files(report(nodes[0]), report(nodes[1]))) {
      if (!file.name.empty() && serves_through(after_, step.resource, file.resource))
        add(formatted("the file {} of {} differs between the nodes", file.name, file.resource));
    }
    if (step.fails) return;
    // The new node meets the machine that has taken the address too, even if the agent is not known to mind that.
    for (const NodeId node : nodes) {
      for (const ServiceNote& conflict : now_.state.node(node).fitness.addresses.conflicts) {
        if (conflict.resource == step.resource)
          add(formatted("{} may not start on {}: {}", step.resource, name, conflict.text));
      }
    }
  }

  void add_side_effects(const Goal& goal) {
    std::map<ObjectId, std::set<Action>> actions;
    for (const Step& step : outlook_.steps) {
      if (!step.fails) actions[step.resource].insert(step.action);
    }
    for (const PlannedOp& waiting : outlook_.rest.operations) {
      if (waiting.action == Action::stop || waiting.action == Action::demote)
        actions[waiting.resource].insert(waiting.action);
    }
    std::map<std::pair<Weight, std::string_view>, std::vector<std::string>> others;
    for (const Primitive& primitive : now_.effective.primitives) {
      if (std::ranges::contains(goal.ids, primitive.id)) continue;
      const std::set<Action>& own = actions[primitive.id];
      if (own.contains(Action::stop)) {
        others[{own.contains(Action::start) ? Weight::move : Weight::side_effect, "stop"}].push_back(primitive.id);
      } else if (own.contains(Action::demote)) {
        others[{own.contains(Action::promote) ? Weight::move : Weight::side_effect, "demote"}].push_back(primitive.id);
      } else if (own.contains(Action::migrate_from)) {
        others[{Weight::move, "migrate"}].push_back(primitive.id);
      }
    }
    for (const auto& [kind, ids] : others)
      add(formatted("this would also {} {}", kind.second, join(ids, ", ")), Check::side_effect, kind.first);
  }

  const ClusterView& now_;
  const ClusterConfig& after_;
  Outlook& outlook_;
};

}  // namespace

void add_doubts(const ClusterView& now, const Goal& goal, const Obstacles& obstacles, Outlook& outlook) {
  Doubts{now, outlook}.add_all(goal, obstacles);
}

}  // namespace duet::cli
