// SPDX-License-Identifier: Apache-2.0
// See migrations.hpp.
#include "core/policy/migrations.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/state/migration.hpp"

namespace duet::policy {

namespace {

/// Plans the migration of one resource.
class MigrationPlanner {
 public:
  MigrationPlanner(const Assessment& facts, const Placement& placed, ActionGraph& graph, std::size_t resource)
      : facts_{facts},
        picture_{facts.picture},
        placed_{placed},
        place_{placed[resource].node},
        graph_{graph},
        resource_{resource} {}

  void run() {
    for (std::size_t n = 0; n < facts_.nodes.size(); ++n) {
      const ResourceOnNode& state = *copy(n).state;
      if (state.transit >= Transit::expected) return receive(n);
      if (state.pending && state.pending->action == Action::migrate_from) return hold_source(n);
    }
    if (picture_.resources[resource_].options.migrates && place_) send(*place_);
  }

 private:
  [[nodiscard]] const Copy& copy(std::size_t node) const { return facts_.at(resource_, node); }
  [[nodiscard]] const std::string& name(std::size_t node) const { return picture_.nodes[node].name; }
  /// A cluster in which anything migrates has two nodes.
  [[nodiscard]] static std::size_t other(std::size_t node) { return 1 - node; }

  [[nodiscard]] Vertex* vertex(Action action, std::size_t node) const {
    const auto found = std::ranges::find_if(graph_, [&](const Vertex& one) {
      return one.step == Step{resource_, action} && one.node == node && !one.deferred;
    });
    return found == graph_.end() ? nullptr : &*found;
  }

  void send(std::size_t target) {
    Vertex* const stop = vertex(Action::stop, other(target));
    const Copy& source = copy(other(target));
    if (stop == nullptr || source.presence != Presence::running || source.needs_reload) return;
    if (copy(target).needs_probe && picture_.nodes[target].joined) {
      return stop->edges.push_back({EdgeKind::migration,
                                    Step{resource_, Action::probe},
                                    {Reason::probe, formatted("it has not been probed on {} yet", name(target))}});
    }
    Vertex* const start = vertex(Action::start, target);
    if (start == nullptr || copy(target).state->may_run || copy(target).start_blockers.any()) return;
    std::vector<Edge> awaited;
    // The target refuses a start until it is unfenced, but it cannot refuse what the source sends.
    if (picture_.nodes[target].state->awaits_unfencing) {
      if (picture_.nodes[other(target)].state->leaving) return;  // a shutdown must not depend on a fence device
      awaited.push_back(
          {EdgeKind::migration, {}, {Reason::migration, formatted("{} is not unfenced yet", name(target))}});
    }
    for (const Edge& edge : start->edges) {
      if (!binds_migration(edge)) continue;
      std::vector<Step> path{stop->step, start->step};
      if (!passes(edge, path)) return;
      awaited.push_back(edge);
    }
    for (Vertex& one : graph_) std::erase_if(one.edges, [&](const Edge& edge) { return gives_way(one, edge); });
    stop->step.action = Action::migrate_to;
    stop->edges.append_range(awaited);
    start->step.action = Action::migrate_from;
    start->edges = {{EdgeKind::migration,
                     stop->step,
                     {Reason::migration, formatted("it must be sent from {} first", name(stop->node))}}};
  }

  /// Whether an edge of the start also applies to the migration. The start's only gate is the copy on the source, and
  /// the stop waits for the same dependants. An optional order between starts must not turn a migration into an outage.
  [[nodiscard]] bool binds_migration(const Edge& edge) const {
    if (edge.kind == EdgeKind::gate || edge.kind == EdgeKind::dependant) return false;
    if (edge.kind != EdgeKind::order || !edge.after || edge.after->action == Action::probe) return true;
    return std::ranges::any_of(picture_.resources[resource_].before, [&](std::size_t index) {
      const OrderEdge& order = picture_.orders[index];
      const auto [first, action] = *edge.after;
      const bool after_stop =
          action == Action::stop && order.first_action == OrderAction::stop && order.then_action == OrderAction::start;
      return prerequisite(order, placed_) == first && (order.holds_back() || after_stop) && order.binds(place_);
    });
  }

  /// Whether the edge makes an instance on the target wait for the stop on the source, which does not use the instance.
  [[nodiscard]] bool gives_way(const Vertex& one, const Edge& edge) const {
    return one.step.action == Action::start && picture_.resources[one.step.resource].home == place_ &&
           edge.kind == EdgeKind::dependant && edge.after == Step{resource_, Action::stop};
  }

  /// Whether the operation that the edge waits for will run, and does not itself wait for a step on `path`.
  [[nodiscard]] bool passes(const Edge& edge, std::vector<Step>& path) const {
    // These waits end when the probes finish.
    if (edge.why.reason == Reason::probe || (edge.kind == EdgeKind::colocation && !edge.after)) return true;
    if (!edge.after || edge.kind == EdgeKind::gate || std::ranges::contains(path, *edge.after)) return false;
    const Step step = *edge.after;
    bool is_due = facts_.is_in_progress(step.resource, step.action);
    path.push_back(step);
    for (const Vertex& one : graph_) {
      // The phases of a clone put each start behind its stops.
      const bool restarts =
          step.action == Action::start && local_effect(one.step.action) == Action::stop &&
          picture_.resources[one.step.resource].primitive == picture_.resources[step.resource].primitive;
      if (restarts) return false;
      if (one.step != step || one.deferred) continue;
      if (!std::ranges::all_of(one.edges, [&](const Edge& next) { return gives_way(one, next) || passes(next, path); }))
        return false;
      is_due = true;
    }
    path.pop_back();
    return is_due;
  }

  void receive(std::size_t target) {
    const ResourceOnNode& state = *copy(target).state;
    const bool is_open = may_still_arrive(*picture_.resources[resource_].state, picture_.nodes[target].id);
    if (state.needs_stop && !is_open) return;  // the planned stop settles the state as well as a probe would
    for (Vertex& one : graph_) {
      if (one.step.resource == resource_ && one.node == target && one.step.action != Action::probe) one.deferred = true;
    }
    if (is_open || state.pending || !picture_.nodes[target].live || facts_.nodes[target].to_be_fenced) return;
    if (can_complete(target)) {
      graph_.push_back({{resource_, Action::migrate_from},
                        target,
                        {Reason::migration, formatted("it migrates from {}", name(other(target)))}});
      hold_source(target);
    } else if (vertex(Action::probe, target) == nullptr) {
      graph_.push_back({{resource_, Action::probe},
                        target,
                        {Reason::probe, formatted("a migration may have brought it to {}", name(target))}});
    }
  }

  /// Only here is a resource activated while another node is in its may-run set: the source has handed it over.
  [[nodiscard]] bool can_complete(std::size_t target) const {
    const Copy& source = copy(other(target));
    return copy(target).state->transit == Transit::arrived && place_ == target &&
           copy(target).control == Control::managed && copy(target).start_blockers.none() &&
           source.presence == Presence::leftover && source.state->transit == Transit::leaving && !source.state->pending;
  }

  void hold_source(std::size_t target) {
    Vertex* const stop = vertex(Action::stop, other(target));
    if (stop == nullptr) return;
    stop->edges.push_back({EdgeKind::migration,
                           Step{resource_, Action::migrate_from},
                           {Reason::migration, formatted("its migration to {} must end first", name(target))},
                           target});
  }

  const Assessment& facts_;
  const Picture& picture_;
  const Placement& placed_;
  std::optional<std::size_t> place_;
  ActionGraph& graph_;
  std::size_t resource_;
};

}  // namespace

void add_migrations(const Assessment& facts, const Placement& placed, ActionGraph& graph) {
  if (facts.nodes.size() != 2) return;
  for (const std::size_t i : facts.picture.start_order) {
    if (!facts.picture.resources[i].is_role) MigrationPlanner{facts, placed, graph, i}.run();
  }
}

}  // namespace duet::policy
