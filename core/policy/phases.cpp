// SPDX-License-Identifier: Apache-2.0
// See phases.hpp. The plan is made anew after every event, so the progress of a role change is read from the shared
// state, and its lists are kept for as long as they describe what remains to be done.
#include "core/policy/phases.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/policy/crash_loop.hpp"
#include "core/policy/unfit_nodes.hpp"

namespace duet::policy {

namespace {

constexpr std::size_t stages_per_phase = 3;

std::size_t position_of(Phase phase, Stage stage) {
  return static_cast<std::size_t>(phase) * stages_per_phase + static_cast<std::size_t>(stage);
}

bool lists(const NodeList& nodes, NodeId node) {
  return std::ranges::binary_search(nodes, node);
}

void enlist(NodeList& nodes, NodeId node) {
  if (!lists(nodes, node)) nodes.insert(std::ranges::lower_bound(nodes, node), node);
}

template <class Test>
NodeList those(NodeList nodes, Test test) {
  std::erase_if(nodes, [&](NodeId node) { return !test(node); });
  return nodes;
}

Phase phase_of(const Resource& resource, bool starts) {
  if (resource.is_role) return starts ? Phase::promote : Phase::demote;
  return starts ? Phase::start : Phase::stop;
}

bool gets_notifications(const Picture& picture, const Resource& clone) {
  return clone.clone->notify && clone.primitive->agent.standard == "ocf" && picture.input.plans_notifications;
}

bool has_phases(const Picture& picture, const Resource& resource) {
  return resource.clone && (resource.clone->promotable || gets_notifications(picture, resource));
}

class PhasePlanner {
 public:
  /// `first` is the first of the resources that stand for the primitive.
  PhasePlanner(const Assessment& facts, const std::vector<Need>& needs, ActionGraph& graph, std::size_t first)
      : facts_{facts}, picture_{facts.picture}, graph_{graph}, first_{first}, clone_{picture_.resources[first]} {
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) observe(n);
    for (std::size_t v = 0; v < graph.size(); ++v) {
      const Step step = graph[v].step;
      if (!is_ours(step.resource) || step.action == Action::probe || step.action == Action::reload) continue;
      vertices_.push_back(v);
    }
    if (gets_notifications(picture_, clone_)) keep_recoveries_whole(needs);
    for (const std::size_t v : vertices_) {
      if (will_run(graph[v], needs)) enlist(wanted_.of(phase(graph[v])), id_of(graph[v].node));
    }
    // A restart that is being delayed must not delay the promotion of the other instance.
    std::erase_if(wanted_.of(Phase::start), [this](NodeId node) {
      const ResourceOnNode& place = clone_.actual->on.at(node);
      const NodeList& promote = wanted_.of(Phase::promote);
      return is_crash_looping(place) && !place.pending && !promote.empty() && !lists(promote, node);
    });
    promote_successor_first();
  }

  void order_phases() {
    const auto* const current =
        std::ranges::find_if(all_phases, [this](Phase one) { return !wanted_.of(one).empty(); });
    if (current == all_phases.end()) return;
    for (const NodeId node : wanted_.of(*current)) {
      Edge edge{EdgeKind::phase,
                {},
                {Reason::phase, formatted("the {} of {} on {} comes first", to_string(action_of(*current)), clone_.id(),
                                          name_of(node))},
                picture_.node_index(node)};
      for (const std::size_t v : vertices_) {
        if (phase(graph_[v]) == *current && graph_[v].node == edge.on) edge.after = graph_[v].step;
      }
      for (const std::size_t v : vertices_) {
        if (phase(graph_[v]) > *current) graph_[v].edges.push_back(edge);
      }
    }
  }

  std::optional<RoleChangeEnd> notify() {
    const std::optional<RoleChange>& change = clone_.actual->change;
    const RoleLists all = change ? change->step.lists : new_lists();
    const std::size_t begin = change ? position_of(change->step.phase, change->step.stage) : 0;
    if (!change && busy_) return wait();
    for (std::size_t at = begin; at <= position_of(Phase::promote, Stage::post); ++at) {
      const RoleStep step{all, all_phases.at(at / stages_per_phase), static_cast<Stage>(at % stages_per_phase)};
      if (all.of(step.phase).empty()) continue;
      const NodeList done = change && at == begin ? change->ordered : NodeList{};
      if (done.empty() && step.stage != Stage::post && !busy_ && !describes_rest(step)) return end(all, at);
      const NodeList due = those(step.stage == Stage::action ? wanted_.of(step.phase) : recipients_, [&](NodeId node) {
        return !lists(done, node) && (step.stage != Stage::action || lists(all.of(step.phase), node));
      });
      if (due.empty() && !busy_) continue;
      if (change && change->step.phase == step.phase && step.stage != Stage::pre) hold_dependants(step.phase);
      if (done.empty() && (busy_ || (step.stage == Stage::pre && !may_begin(step.phase)))) return wait();
      give(step, due);
      return std::nullopt;
    }
    return change || !departed_.empty() ? end(all, position_of(Phase::promote, Stage::post)) : wait();
  }

 private:
  [[nodiscard]] bool is_ours(std::size_t i) const { return picture_.resources[i].primitive == clone_.primitive; }
  [[nodiscard]] NodeId id_of(std::size_t node) const { return picture_.nodes[node].id; }
  [[nodiscard]] std::string name_of(NodeId node) const { return picture_.input.config.node_name(node); }
  [[nodiscard]] Phase phase(const Vertex& vertex) const {
    return phase_of(picture_.resources[vertex.step.resource], vertex.step.action == Action::start);
  }
  [[nodiscard]] std::size_t instance_on(std::size_t node) const { return clone_.home ? first_ + node : first_; }

  void observe(std::size_t n) {
    const NodeInfo& node = picture_.nodes[n];
    const auto found = clone_.actual->on.find(node.id);
    if (found == clone_.actual->on.end()) return;
    const ResourceOnNode& place = found->second;
    if (!node.live || facts_.nodes[n].to_be_fenced) {
      if (place.departure != Departure::none && !place.may_run) departed_.push_back(node.id);
      return;
    }
    reachable_.push_back(node.id);
    busy_ = busy_ || place.pending || (!node.joined && !is_stuck(node) && !awaits_peers_disk(picture_, node));
    const Copy& copy = facts_.at(instance_on(n), n);
    if (copy.occupies()) wanted_.active.push_back(node.id);
    if (copy.occupies() && copy.control == Control::managed) recipients_.push_back(node.id);
    if (place.promotion != Promotion::none) wanted_.promoted.push_back(node.id);
    for (const Phase one : all_phases) {
      if (place.pending && place.pending->action == action_of(one)) enlist(wanted_.of(one), node.id);
    }
  }

  /// An operation that waits for a fencing or an administrator is no part of the change, and holds up no later phase.
  static bool will_run(const Vertex& vertex, const std::vector<Need>& needs) {
    if (vertex.edges.empty()) return true;
    if (vertex.held_up) return false;
    if (vertex.step.action == Action::start) return needs[vertex.step.resource].comes;
    return !std::ranges::contains(vertex.edges, EdgeKind::gate, &Edge::kind);
  }

  /// Agents recognize a recovery by a stop and a start in the same notification; PAF fails any other stop of a crashed
  /// instance. So if the start waits for the other node, the stop does too.
  void keep_recoveries_whole(const std::vector<Need>& needs) {
    for (const std::size_t v : vertices_) {
      const Vertex& start = graph_[v];
      if (phase(start) != Phase::start || will_run(start, needs) ||
          facts_.at(start.step.resource, start.node).presence != Presence::failed)
        continue;
      const std::optional<Why> why = wait_for_other_node(start);
      if (!why) continue;
      for (const std::size_t other : vertices_) {
        Vertex& stop = graph_[other];
        if (stop.node == start.node && phase(stop) < Phase::start) stop.edges.push_back({EdgeKind::gate, {}, *why});
      }
    }
  }

  /// Returns nullopt if the state of every other instance is known, or its node is known to be down.
  [[nodiscard]] std::optional<Why> wait_for_other_node(const Vertex& start) const {
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) {
      if (n == start.node) continue;
      const NodeInfo& node = picture_.nodes[n];
      const Claim claim = facts_.at(start.step.resource, n).claim;
      if (node.state->unclean || claim == Claim::to_be_fenced) {
        return Why{Reason::node_unclean, formatted("its recovery waits for the fencing of {}", node.name)};
      }
      if (claim == Claim::unreachable || claim == Claim::unreported || claim == Claim::unprobed) {
        return Why{Reason::may_run, formatted("its recovery waits until its state on {} is known", node.name)};
      }
    }
    return std::nullopt;
  }

  /// The old primary may return immediately, without its data. If it started now, its agent would still consider it the
  /// primary and claim the role. A waiting promotion may depend on that start, so only a ready one delays it.
  void promote_successor_first() {
    const std::optional<NodeId> successor = clone_.actual->successor;
    if (!successor || wanted_.of(Phase::promote) != NodeList{*successor}) return;
    Edge edge{EdgeKind::phase,
              {},
              {Reason::phase, formatted("the promote of {} on {} comes first", clone_.id(), name_of(*successor))},
              picture_.node_index(*successor)};
    for (const std::size_t v : vertices_) {
      if (phase(graph_[v]) != Phase::promote) continue;
      if (!graph_[v].edges.empty()) return;
      edge.after = graph_[v].step;
    }
    for (const std::size_t v : vertices_) {
      if (phase(graph_[v]) != Phase::start || graph_[v].node == edge.on) continue;
      if (!clone_.actual->on.at(id_of(graph_[v].node)).failures.empty()) continue;  // do not split a recovery
      graph_[v].edges.push_back(edge);
      std::erase(wanted_.of(Phase::start), id_of(graph_[v].node));
    }
  }

  /// The lists of a new role change. A fencing counts as the demote and stop of the instance on its target.
  [[nodiscard]] RoleLists new_lists() const {
    RoleLists all = wanted_;
    for (const NodeId node : departed_) {
      enlist(all.active, node);
      enlist(all.of(Phase::stop), node);
      if (clone_.actual->on.at(node).departure != Departure::promoted) continue;
      enlist(all.promoted, node);
      enlist(all.of(Phase::demote), node);
    }
    return all;
  }

  /// Agents wait for every node that the lists show as still running, so none of those nodes may be down.
  [[nodiscard]] bool describes_rest(const RoleStep& step) const {
    const RoleLists& all = step.lists;
    const auto is_reachable = [this](NodeId node) { return lists(reachable_, node); };
    const auto is_accounted_for = [&](NodeId node) { return is_reachable(node) || lists(all.of(Phase::stop), node); };
    const auto remains = [&](Phase one) {
      return wanted_.of(one) == (one < step.phase ? NodeList{} : those(all.of(one), is_reachable));
    };
    return std::ranges::all_of(all.active, is_accounted_for) &&
           std::ranges::all_of(all.of(Phase::start), is_reachable) && std::ranges::all_of(all_phases, remains);
  }

  /// The pre-notification comes right before the action, so it waits until the action itself is ready.
  [[nodiscard]] bool may_begin(Phase which) const {
    const auto is_ready = [&](std::size_t v) { return phase(graph_[v]) == which && graph_[v].edges.empty(); };
    return wanted_.of(which).empty() || std::ranges::any_of(vertices_, is_ready);
  }

  [[nodiscard]] Edge notification_edge() const {
    return {
        EdgeKind::phase, {}, {Reason::notification, formatted("the instances of {} are notified first", clone_.id())}};
  }

  std::nullopt_t wait() {
    for (const std::size_t v : vertices_) {
      if (graph_[v].edges.empty() && !graph_[v].role_step) graph_[v].edges.push_back(notification_edge());
    }
    return std::nullopt;
  }

  std::optional<RoleChangeEnd> end(const RoleLists& all, std::size_t at) {
    wait();
    const bool told = at > position_of(Phase::stop, Stage::post);
    return RoleChangeEnd{clone_.id(),
                         those(departed_, [&](NodeId node) { return told && lists(all.of(Phase::stop), node); })};
  }

  void give(const RoleStep& step, const NodeList& nodes) {
    for (const std::size_t v : vertices_) {
      Vertex& vertex = graph_[v];
      const bool is_due =
          step.stage == Stage::action && phase(vertex) == step.phase && lists(nodes, id_of(vertex.node));
      if (is_due && vertex.edges.empty()) vertex.role_step = step;
    }
    wait();
    if (step.stage == Stage::action) return;
    const Why why{Reason::notification,
                  formatted("{} the {} on {}", step.stage == Stage::pre ? "before" : "after",
                            to_string(action_of(step.phase)), name_of(step.lists.of(step.phase).front()))};
    for (const NodeId node : nodes) {
      const std::size_t n = *picture_.node_index(node);
      graph_.push_back({.step = {instance_on(n), Action::notify},
                        .node = n,
                        .why = why,
                        .deferred = clone_.actual->on.at(node).pending.has_value(),
                        .role_step = step});
    }
  }

  /// An operation that is ordered after an action also waits for that action's post-notifications.
  void hold_dependants(Phase which) {
    for (Vertex& vertex : graph_) {
      if (is_ours(vertex.step.resource) || !vertex.edges.empty()) continue;
      const auto follows = [&](std::size_t index) {
        const OrderEdge& order = picture_.orders[index];
        const Action then = order.then_action == OrderAction::start ? Action::start : Action::stop;
        return is_ours(order.first) && order.binds(vertex.node) && vertex.step.action == then &&
               phase_of(picture_.resources[order.first], order.first_action == OrderAction::start) == which;
      };
      if (std::ranges::any_of(picture_.resources[vertex.step.resource].before, follows)) {
        vertex.edges.push_back(notification_edge());
      }
    }
  }

  const Assessment& facts_;
  const Picture& picture_;
  ActionGraph& graph_;
  std::size_t first_;
  const Resource& clone_;
  std::vector<std::size_t> vertices_;  ///< the clone's starts and stops in the graph, including the role's
  RoleLists wanted_;                   ///< current lists for reachable nodes: actions in progress or to come
  NodeList reachable_;                 ///< nodes on which operations can run
  NodeList recipients_;                ///< reachable nodes with a managed instance not known to be cleanly stopped
  NodeList departed_;                  ///< nodes known to be down; the other instance is not notified yet
  bool busy_ = false;                  ///< a reachable node runs an operation of the clone, or is joining
};

}  // namespace

bool is_later_phase(const Picture& picture, Step one, Step other) {
  const Resource& later = picture.resources[one.resource];
  const Resource& earlier = picture.resources[other.resource];
  const auto changes = [](Step step) { return step.action == Action::start || step.action == Action::stop; };
  return later.primitive == earlier.primitive && has_phases(picture, later) && changes(one) && changes(other) &&
         phase_of(later, one.action == Action::start) > phase_of(earlier, other.action == Action::start);
}

std::vector<RoleChangeEnd> add_phases(const Assessment& facts, const std::vector<Need>& needs, ActionGraph& graph) {
  const std::vector<Resource>& resources = facts.picture.resources;
  std::vector<RoleChangeEnd> ended;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const Resource& resource = resources[i];
    if (!has_phases(facts.picture, resource) || (i > 0 && resources[i - 1].primitive == resource.primitive)) continue;
    const bool notified = gets_notifications(facts.picture, resource);
    PhasePlanner planner{facts, needs, graph, i};
    planner.order_phases();
    if (auto end = notified ? planner.notify() : std::nullopt) ended.push_back(std::move(*end));
  }
  return ended;
}

}  // namespace duet::policy
