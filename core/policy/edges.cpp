// SPDX-License-Identifier: Apache-2.0
// An order is one of two things, whichever actions it names. A mandatory order between starts is a prerequisite:
// `first` must run. Any other order is a sequence: if the first action is under way, the second waits for it.
#include "core/policy/edges.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/options/maintenance.hpp"
#include "core/policy/deadlock.hpp"
#include "core/policy/progress.hpp"
#include "core/policy/takeover.hpp"
#include "core/policy/unfit_nodes.hpp"

namespace duet::policy {

namespace {

Action action_of(OrderAction action) {
  return action == OrderAction::start ? Action::start : Action::stop;
}

Reason reason_of(const OrderEdge& order) {
  return order.group ? Reason::group : Reason::order;
}

struct Wait {
  Step step;
  std::string text;
};

class EdgeFinder {
 public:
  EdgeFinder(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs)
      : facts_{facts}, picture_{facts.picture}, placed_{placed}, needs_{needs}, progress_{facts, placed, needs} {
    const auto joins = [](const NodeInfo& node) { return node.state->membership == Membership::present; };
    const auto found = std::ranges::find_if(picture_.nodes, joins);
    if (found != picture_.nodes.end()) joining_ = &*found;
  }

  void add_to(Vertex& vertex) const {
    switch (vertex.step.action) {
      case Action::start:
        for (const Why& why : needs_[vertex.step.resource].start_waits) {
          vertex.edges.push_back({EdgeKind::gate, {}, why});
          if (why.reason == Reason::stop) vertex.edges.back().after = Step{vertex.step.resource, Action::stop};
        }
        add_colocations(vertex);
        break;
      case Action::stop:
        add_stop_gate(vertex);
        break;
      case Action::reload:
        add_stop_gate(vertex);
        return add_pending_maintenance(vertex);
      case Action::migrate_to:  // added later, by migrations.cpp
      case Action::migrate_from:
      case Action::probe:
      case Action::monitor:
      case Action::notify:
      case Action::promote:  // in the graph, the start of a role
      case Action::demote:   // in the graph, the stop of a role
        return;              // the other actions change nothing, so they never wait
    }
    const bool starts = vertex.step.action == Action::start;
    vertex.held_up = progress_.of(vertex.step.resource, starts ? OrderAction::start : OrderAction::stop).held_up;
    add_pending_maintenance(vertex);
    if (!starts && is_surplus_address(vertex.step.resource, vertex.node)) return;
    if (!starts) await_surplus_addresses(vertex);
    add_orders(vertex);
    add_dependants(vertex);
  }

 private:
  [[nodiscard]] const std::string& id(std::size_t i) const { return picture_.resources[i].id(); }
  [[nodiscard]] const char* participle(std::size_t i, OrderAction action) const {
    if (picture_.resources[i].is_role) return action == OrderAction::start ? "promoted" : "demoted";
    return action == OrderAction::start ? "started" : "stopped";
  }
  [[nodiscard]] const std::string& name(std::size_t node) const { return picture_.nodes[node].name; }

  [[nodiscard]] bool is_surplus_address(std::size_t i, std::size_t node) const {
    const auto place = placed_[i].node;
    return needs_[i].stop[node] && is_contested_address(picture_.resources[i]) && place && place != node &&
           facts_.at(i, *place).is_active() && !facts_.at(i, *place).state->pending;
  }

  /// Clients that still reach the surplus address would otherwise find no service behind it.
  void await_surplus_addresses(Vertex& vertex) const {
    if (!picture_.resources[vertex.step.resource].state->is_taken_over()) return;
    for (std::size_t i = 0; i < needs_.size(); ++i) {
      if (!is_surplus_address(i, vertex.node)) continue;
      const std::string text = formatted("{} must be removed from {} first", id(i), name(vertex.node));
      return vertex.edges.push_back({EdgeKind::gate, Step{i, Action::stop}, {Reason::taken_over, text}, vertex.node});
    }
  }

  void add_stop_gate(Vertex& vertex) const {
    const std::size_t i = vertex.step.resource;
    const std::size_t n = vertex.node;
    if (!picture_.nodes[n].joined && !is_stuck(picture_.nodes[n])) {
      vertex.edges.push_back({EdgeKind::gate, {}, {Reason::node_joining, formatted("{} has not joined yet", name(n))}});
    }
    if (!facts_.at(i, n).state->probed) {
      vertex.edges.push_back({EdgeKind::gate,
                              Step{i, Action::probe},
                              {Reason::probe, formatted("it has not been probed on {} yet", name(n))}});
    }
    add_second_copy(vertex, EdgeKind::gate, i, n);
  }

  /// With multiple-active=block, a copy on a node other than `node` would block the resource and those ordered after
  /// it, so the vertex waits for the probe there. This also applies while the other node rejoins.
  void add_second_copy(Vertex& vertex, EdgeKind kind, std::size_t i, std::size_t node) const {
    if (picture_.resources[i].options.multiple_active != MultipleActive::block) return;
    for (std::size_t m = 0; m < picture_.nodes.size(); ++m) {
      if (m == node || !facts_.at(i, m).needs_probe) continue;
      vertex.edges.push_back({kind,
                              Step{i, Action::probe},
                              {Reason::probe, formatted("{} has not been probed on {} yet", id(i), name(m))}});
    }
  }

  /// Maintenance prepared on both disks may have been acknowledged before a restart. It is committed after the join.
  void add_pending_maintenance(Vertex& vertex) const {
    const auto& prepared = picture_.input.state.prepared;
    if (!prepared || joining_ == nullptr) return;
    const ClusterConfig& next = prepared->entry.config;
    if (!is_left_alone(next, cluster_options(next), id(vertex.step.resource), picture_.nodes[vertex.node].id)) return;
    vertex.edges.push_back({EdgeKind::pending_maintenance,
                            {},
                            {Reason::maintenance,
                             formatted("a pending change puts it in maintenance and may take effect when {} has joined",
                                       joining_->name)}});
  }

  /// An optional order applies only to two actions that happen together, not to one that may wait for ever.
  [[nodiscard]] bool awaits(const OrderEdge& order, std::size_t i, OrderAction action) const {
    const ActionProgress& progress = progress_.of(i, action);
    return progress.under_way && (order.kind == OrderKind::mandatory || !progress.held_up);
  }

  /// Beside an instance that answers, a start does not wait for the other instance, whose restart can take minutes.
  [[nodiscard]] bool is_met_locally(const OrderEdge& order, std::size_t node) const {
    const Resource& first = picture_.resources[order.first];
    if (!first.home || first.home == node || !order.between_starts() || picture_.resources[order.then].clone)
      return false;
    const Unit& local = picture_.units[picture_.resources[picture_.sibling(order.first, node)].unit];
    return std::ranges::any_of(local.members, [&](std::size_t i) { return facts_.at(i, node).answers(); });
  }

  void add_orders(Vertex& vertex) const {
    for (const std::size_t index : picture_.resources[vertex.step.resource].before) {
      const OrderEdge& order = picture_.orders[index];
      if (order.kind == OrderKind::serialize || action_of(order.then_action) != vertex.step.action) continue;
      if (!order.binds(vertex.node) || is_met_locally(order, vertex.node)) continue;
      auto wait = order.holds_back() ? unmet_prerequisite(vertex, order) : unfinished_sequence(order);
      if (wait) vertex.edges.push_back({EdgeKind::order, wait->step, {reason_of(order), std::move(wait->text)}});
    }
  }

  [[nodiscard]] std::optional<Wait> unfinished_sequence(const OrderEdge& order) const {
    if (order.between_starts()) {
      // The stop of a restart belongs to its start.
      const bool starts = awaits(order, order.first, OrderAction::start);
      if (!starts && progress_.is_doubtful(order.first) && needs_[order.first].comes_once_probed &&
          !progress_.of(order.first, OrderAction::start).held_up) {
        return Wait{{order.first, Action::probe}, formatted("{} is probed and started first", id(order.first))};
      }
      if (!starts && !awaits(order, order.first, OrderAction::stop)) return {};
      return Wait{{order.first, starts ? Action::start : Action::stop},
                  formatted("{} is {} first", id(order.first), participle(order.first, OrderAction::start))};
    }
    if (order.kind == OrderKind::mandatory && order.first_action == OrderAction::stop &&
        may_stop_once_probed(order.first))
      return Wait{{order.first, Action::probe}, formatted("{} must be probed first", id(order.first))};
    const bool stuck = order.kind == OrderKind::mandatory && progress_.of(order.first, order.first_action).stuck;
    if ((!stuck && !awaits(order, order.first, order.first_action)) || awaits_restart(order)) return {};
    return Wait{{order.first, action_of(order.first_action)},
                formatted("{} must be {} first", id(order.first), participle(order.first, order.first_action))};
  }

  /// Returns true if the resource may be active on a node that has not probed it yet, as after a rejoin. The plan has
  /// no stop for that node until the probe has ended.
  [[nodiscard]] bool may_stop_once_probed(std::size_t i) const {
    for (std::size_t n = 0; n < picture_.nodes.size(); ++n) {
      const Copy& copy = facts_.at(i, n);
      const bool gets_probe = copy.needs_probe && picture_.nodes[n].joined && !facts_.nodes[n].to_be_fenced;
      if (gets_probe && copy.state->may_run && !copy.is_manual() && !needs_[i].stop[n]) return true;
    }
    return false;
  }

  /// The inverse of "start A then stop B" does not make the stop of A wait for a restart of B.
  [[nodiscard]] bool awaits_restart(const OrderEdge& order) const {
    return order.inverse && order.first_action == OrderAction::start &&
           progress_.of(order.first, OrderAction::stop).under_way;
  }

  [[nodiscard]] std::optional<Wait> unmet_prerequisite(Vertex& vertex, const OrderEdge& order) const {
    const std::size_t first = prerequisite(order, placed_);
    const auto place = placed_[first].node;
    if (place) add_second_copy(vertex, EdgeKind::order, first, *place);
    const bool right_node = !order.group || place == vertex.node;
    if (needs_[first].founded && right_node) {
      // The stop of another copy would take this resource down again, for as long as that stop is held up.
      for (const std::size_t base : {first, order.first}) {
        if (!order.pulls_down() || !progress_.of(base, OrderAction::stop).under_way) continue;
        return Wait{{base, Action::stop}, formatted("the second copy of {} must be stopped first", id(base))};
      }
      return {};
    }
    const bool runs = place && facts_.at(first, *place).serves && !needs_[first].stop[*place];
    const Step start{first, Action::start};
    if (!runs && picture_.resources[first].is_role)
      return Wait{start, formatted("{} must be promoted first", id(first))};
    return Wait{start, runs && right_node ? formatted("the resources ordered before {} must run first", id(first))
                                          : formatted("{} must run first", id(first))};
  }

  /// A stop waits until its mandatory dependants are down. Everything else waits only for stops that will happen.
  void add_dependants(Vertex& vertex) const {
    for (const auto& [order, i, node] : progress_.dependants(vertex.step.resource, vertex.node)) {
      const bool manual = facts_.at(i, node).is_manual();
      const bool strict = vertex.step.action == Action::stop && order.kind == OrderKind::mandatory;
      if (!strict && (manual || !awaits(order, i, OrderAction::stop))) continue;
      vertex.edges.push_back(
          {EdgeKind::dependant,
           Step{i, Action::stop},
           {reason_of(order), formatted("{} must be {} on {} first{}", id(i), participle(i, OrderAction::stop),
                                        name(node), manual ? ", but it is unmanaged or blocked" : "")},
           node});
    }
  }

  void add_colocations(Vertex& vertex) const {
    const Resource& resource = picture_.resources[vertex.step.resource];
    const auto await_leader = [&](const ColocationEdge& edge) {
      auto text = edge.binds(vertex.node) ? unsettled_leader(edge, vertex.node) : std::nullopt;
      if (text) vertex.edges.push_back({EdgeKind::colocation, {}, {Reason::colocation, std::move(*text)}});
    };
    for (const std::size_t index : resource.colocations) await_leader(picture_.colocations[index]);
    // In an ordered group, the later members wait by waiting for the first.
    if (resource.member.beside) {
      for (const std::size_t index : resource.member.colocations) await_leader(picture_.colocations[index]);
      await_leader({vertex.step.resource, *resource.member.beside, Score::infinity(), nullptr, {}});
      await_retried_member(vertex);
    }
    // Of two resources that must not share a node, the one that leaves stops before the other starts.
    for (const std::size_t other : resource.apart) {
      if (!progress_.leaves(other, vertex.node)) continue;
      vertex.edges.push_back(
          {EdgeKind::colocation,
           Step{other, Action::stop},
           {Reason::colocation,
            formatted("it is anti-colocated with {}, which must be stopped on {} first", id(other), name(vertex.node))},
           vertex.node});
    }
  }

  /// In a group without order, the later members would otherwise come and go with each retry of an earlier one.
  void await_retried_member(Vertex& vertex) const {
    const auto before = [this](std::size_t i) { return picture_.resources[i].member.beside; };
    for (auto earlier = before(vertex.step.resource); earlier; earlier = before(*earlier)) {
      const Copy& copy = facts_.at(*earlier, vertex.node);
      if (copy.serves || copy.state->retries == 0) continue;
      const std::string text = formatted("it is listed after {}, whose failed start is being retried", id(*earlier));
      return vertex.edges.push_back(
          {EdgeKind::colocation, Step{*earlier, Action::start}, {Reason::group, text}, vertex.node});
    }
  }

  /// A resource that starts before the place of its leader is certain may have to stop again. The place of a leader
  /// that is down may change when a join ends, which can be later than the leader's own probes.
  [[nodiscard]] std::optional<std::string> unsettled_leader(const ColocationEdge& edge, std::size_t node) const {
    const bool together = edge.score.is_infinity() && !facts_.at(edge.with, node).serves;
    const bool apart = edge.score.is_minus_infinity() && placed_[edge.with].node == node;
    if (progress_.is_doubtful(edge.with) && (together || apart)) {
      return formatted("it is {}colocated with {}, which may not be able to run", apart ? "anti-" : "", id(edge.with));
    }
    if (joining_ == nullptr || !together || progress_.is_up(edge.with, node)) return {};
    if (awaits_peers_disk(picture_, *joining_)) return {};
    return formatted("it is colocated with {}, which is not placed until {} has joined", id(edge.with), joining_->name);
  }

  const Assessment& facts_;
  const Picture& picture_;
  const Placement& placed_;
  const std::vector<Need>& needs_;
  const Progress progress_;
  const NodeInfo* joining_ = nullptr;  ///< a node whose join is not complete
};

void stop_copies_together(std::size_t resource, ActionGraph& graph) {
  const Step stop{resource, Action::stop};
  if (std::ranges::none_of(graph, [&](const Vertex& one) { return one.step == stop && !one.edges.empty(); })) return;
  for (Vertex& vertex : graph) {
    if (vertex.step != stop || !vertex.edges.empty()) continue;
    vertex.edges.push_back({EdgeKind::all_copies, stop, {Reason::multiple_active, "all copies are stopped together"}});
  }
}

/// Of two ready operations the later one waits, and both wait for one that is in progress.
void serialize(const Assessment& facts, const OrderEdge& order, ActionGraph& graph) {
  const auto wait = [&](Vertex& vertex, Step other, std::size_t node) {
    const std::string& id = facts.picture.resources[other.resource].id();
    vertex.edges.push_back({EdgeKind::serialize,
                            other,
                            {Reason::serialize, formatted("{} has an operation in progress (kind=Serialize)", id)},
                            node});
  };
  const Vertex* chosen = nullptr;
  for (Vertex& vertex : graph) {
    const std::size_t own = vertex.step.resource;
    const bool changes_nothing = vertex.step.action == Action::probe || vertex.step.action == Action::notify;
    if (vertex.deferred || changes_nothing || (own != order.first && own != order.then)) continue;
    const std::size_t other = own == order.first ? order.then : order.first;
    for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
      const Copy& copy = facts.at(other, n);
      if (copy.is_changing()) wait(vertex, {other, copy.state->pending->action}, n);
    }
    if (!vertex.edges.empty()) continue;
    if (chosen == nullptr) chosen = &vertex;
    if (chosen->step.resource != own) wait(vertex, chosen->step, chosen->node);
  }
}

}  // namespace

void add_edges(const Assessment& facts, const Placement& placed, const std::vector<Need>& needs, ActionGraph& graph) {
  const EdgeFinder finder{facts, placed, needs};
  for (Vertex& vertex : graph) finder.add_to(vertex);
  break_deadlocks(facts.picture, graph);
  // This step comes last because it depends on which vertices are still ready.
  for (std::size_t i = 0; i < needs.size(); ++i) {
    if (needs[i].all_at_once) stop_copies_together(i, graph);
  }
}

void add_serialization(const Assessment& facts, ActionGraph& graph) {
  for (const OrderEdge& order : facts.picture.orders) {
    if (order.kind == OrderKind::serialize) serialize(facts, order, graph);
  }
}

}  // namespace duet::policy
