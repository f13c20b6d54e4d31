// SPDX-License-Identifier: Apache-2.0
// Orders between steps. Nothing is remembered from the plan before: what is pending is in the state.
#include "tests/unit/core/policy/oracle/steps.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "core/model/maintenance.hpp"
#include "tests/unit/core/policy/oracle/recovery.hpp"

namespace duet::oracle {

namespace {

class Stepper {
 public:
  Stepper(const Picture& picture, const std::vector<Placed>& placed)
      : picture_{picture}, placed_{placed}, needs_{find_needs(picture, placed)} {}

  std::vector<PlannedOp> run() {
    find_beyond();
    find_doubtful();
    find_held_up();
    for (std::size_t i = 0; i < picture_.resources.size(); ++i) probes(i);
    for (auto it = picture_.start_order.rbegin(); it != picture_.start_order.rend(); ++it) stops(*it);
    for (const std::size_t i : picture_.start_order) starts(i);
    serialize();
    return std::move(steps_);
  }

 private:
  [[nodiscard]] std::size_t nodes() const { return picture_.nodes.size(); }
  [[nodiscard]] const Resource& resource(std::size_t i) const { return picture_.resources[i]; }

  void add(std::size_t i, std::size_t n, Action action, Why why, std::vector<Why> waits) {
    PlannedOp step;
    step.resource = resource(i).id();
    step.node = picture_.nodes[n].id;
    step.action = action;
    step.ready = waits.empty();
    step.why = std::move(why);
    step.waits_for = std::move(waits);
    steps_.push_back(std::move(step));
    owners_.push_back(i);
  }

  void probes(std::size_t i) {
    for (std::size_t n = 0; n < nodes(); ++n) {
      const NodeInfo& node = picture_.nodes[n];
      // Who is to be fenced may end its join: if the fencing fails, only a commit takes its cause away.
      if (!picture_.unknown(resource(i), n) || resource(i).on[n]->pending || (node.fenced_soon && node.joined))
        continue;
      add(i, n, Action::probe, {Reason::probe, fmt::format("its state on {} is unknown", node.name)}, {});
    }
  }

  /// Running, or about to be, or about to be no more, or nobody knows: not surely down.
  [[nodiscard]] bool up(std::size_t i, std::size_t n) const {
    const auto& pending = resource(i).on[n]->pending;
    const bool moving = pending && (pending->action == Action::start || pending->action == Action::stop);
    return picture_.to_stop(resource(i), n) || picture_.unknown(resource(i), n) || (picture_.nodes[n].live && moving);
  }

  struct Spot {
    std::size_t resource = 0;
    std::size_t node = 0;
  };
  struct HeldUp {
    bool stop = false;
    bool start = false;
  };

  /// For each resource and node: something that comes after it, over others that are down, and is up. From the end, so
  /// that each edge is looked at once.
  void find_beyond() {
    beyond_.assign(picture_.resources.size(), std::vector<std::optional<Spot>>(nodes()));
    for (auto it = picture_.start_order.rbegin(); it != picture_.start_order.rend(); ++it) {
      for (const std::size_t index : resource(*it).after) {
        const OrderEdge& edge = picture_.orders[index];
        if (!binds(edge) || edge.kind != OrderKind::mandatory) continue;
        for (std::size_t n = 0; n < nodes(); ++n) {
          for (std::size_t m = 0; m < nodes(); ++m) {
            if (beyond_[*it][n] || (edge.group && m != n)) continue;
            beyond_[*it][n] = up(edge.then, m) ? std::optional{Spot{edge.then, m}} : beyond_[edge.then][m];
          }
        }
      }
    }
  }

  /// Not known on every node yet, or it needs one that is not: it may turn out that it cannot run.
  void find_doubtful() {
    for (const Resource& one : picture_.resources) {
      bool doubtful = false;
      for (std::size_t n = 0; n < nodes(); ++n) {
        const NodeState& node = *picture_.nodes[n].state;
        const bool silent = node.membership == Membership::present && !node.reported;
        doubtful = doubtful || silent || picture_.unknown(one, n);
      }
      doubtful_.push_back(doubtful);
    }
    const auto needs_doubtful = [this](std::size_t i) {
      return std::any_of(resource(i).before.begin(), resource(i).before.end(),
                         [this](std::size_t index) {
                           const OrderEdge& edge = picture_.orders[index];
                           return edge.holds_back() && doubtful_[edge.first];
                         }) ||
             std::any_of(resource(i).colocations.begin(), resource(i).colocations.end(), [this](std::size_t index) {
               const ColocationEdge& edge = picture_.colocations[index];
               return edge.score.is_infinity() && doubtful_[edge.with];
             });
    };
    for (bool more = true; more;) {
      more = false;
      for (const std::size_t i : picture_.start_order) {
        if (doubtful_[i] || !needs_doubtful(i)) continue;
        doubtful_[i] = more = true;
      }
    }
  }

  [[nodiscard]] static bool binds(const OrderEdge& edge) {
    return edge.between_starts() && edge.symmetrical && edge.kind != OrderKind::serialize;
  }

  [[nodiscard]] bool stopping(std::size_t i) const {
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (needs_[i].stop[n]) return true;
      const auto& pending = resource(i).on[n]->pending;
      if (picture_.nodes[n].live && pending && pending->action == Action::stop) return true;
    }
    return false;
  }
  [[nodiscard]] bool starting(std::size_t i) const {
    if (needs_[i].comes) return true;
    for (std::size_t n = 0; n < nodes(); ++n) {
      const auto& pending = resource(i).on[n]->pending;
      if (picture_.nodes[n].live && pending && pending->action == Action::start) return true;
    }
    return false;
  }

  struct Dependant {
    const OrderEdge& edge;
    Spot spot;
  };

  /// Those that are up, and come after `i` on node `n` by an order that binds their stops, too.
  [[nodiscard]] std::vector<Dependant> dependants(std::size_t i, std::size_t n) const {
    std::vector<Dependant> found;
    for (const std::size_t index : resource(i).after) {
      const OrderEdge& edge = picture_.orders[index];
      if (!binds(edge)) continue;
      for (std::size_t m = 0; m < nodes(); ++m) {
        if (edge.group && m != n) continue;
        if (up(edge.then, m)) {
          found.push_back({edge, {edge.then, m}});
        } else if (edge.kind == OrderKind::mandatory && beyond_[edge.then][m]) {
          found.push_back({edge, *beyond_[edge.then][m]});
        }
      }
    }
    return found;
  }

  [[nodiscard]] bool out_of_hands(Spot spot) const {
    return picture_.hands_off(resource(spot.resource), spot.node) || resource(spot.resource).blocked;
  }

  /// Steps that wait for people, themselves or behind others. They may wait for ever, which only optional orders mind.
  void find_held_up() {
    held_up_.assign(picture_.resources.size(), {});
    if (std::ranges::count(picture_.orders, OrderKind::optional, &OrderEdge::kind) == 0) return;
    const auto& order = picture_.start_order;
    for (bool more = true; more;) {
      more = false;
      for (auto it = order.rbegin(); it != order.rend(); ++it) {
        if (!held_up_[*it].stop && stop_is_held_up(*it)) held_up_[*it].stop = more = true;
      }
      for (const std::size_t i : order) {
        if (!held_up_[i].start && start_is_held_up(i)) held_up_[i].start = more = true;
      }
    }
  }
  [[nodiscard]] bool stop_is_held_up(std::size_t i) const {
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (needs_[i].stop[n] && (dependant_holds_up(i, n, false) || first_holds_up(i, OrderAction::stop))) return true;
    }
    return false;
  }
  [[nodiscard]] bool start_is_held_up(std::size_t i) const {
    return needs_[i].starts && (held_up_[i].stop || first_holds_up(i, OrderAction::start) ||
                                dependant_holds_up(i, *placed_[i].node, true) ||
                                std::ranges::any_of(resource(i).apart, [&](std::size_t other) {
                                  return leaves(other, *placed_[i].node) &&
                                         (held_up_[other].stop || resource(other).blocked);
                                }));
  }
  [[nodiscard]] bool first_holds_up(std::size_t i, OrderAction action) const {
    return std::ranges::any_of(resource(i).before, [&](std::size_t index) {
      const OrderEdge& edge = picture_.orders[index];
      if (edge.kind != OrderKind::mandatory || edge.then_action != action) return false;
      const HeldUp& first = held_up_[edge.first];
      return edge.first_action == OrderAction::stop ? first.stop : first.start || (edge.pulls_down() && first.stop);
    });
  }
  [[nodiscard]] bool dependant_holds_up(std::size_t i, std::size_t n, bool coming) const {
    return std::ranges::any_of(dependants(i, n), [&](const Dependant& one) {
      if (one.edge.kind != OrderKind::mandatory) return false;
      const auto [then, there] = one.spot;
      // What stands on the other part of a group that people have torn has no reason to go.
      const bool stays =
          picture_.healthy(resource(then), there) && !stopping(then) && !picture_.nodes[there].fenced_soon;
      return out_of_hands(one.spot) || stays ? !coming : held_up_[then].stop;
    });
  }

  /// An optional order is for two steps that happen at the same time: not for one that is held up.
  [[nodiscard]] bool awaits_stop(const OrderEdge& edge, std::size_t of) const {
    return stopping(of) && (edge.kind == OrderKind::mandatory || !held_up_[of].stop);
  }
  /// For an order that names the stop of `first`. A stop that has failed, or that a fencing is to imply, is not done.
  [[nodiscard]] bool awaits_named_stop(const OrderEdge& edge) const {
    if (awaits_stop(edge, edge.first)) return true;
    for (std::size_t n = 0; edge.kind == OrderKind::mandatory && n < nodes(); ++n) {
      const Resource& first = resource(edge.first);
      if (first.on[n]->stop_failed || (picture_.nodes[n].fenced_soon && picture_.active(first, n))) return true;
    }
    return false;
  }
  /// For an order "start `first`, then stop `then`", on node `n`. It gives way where that start waits for this stop.
  [[nodiscard]] bool awaits_named_start(const OrderEdge& edge, std::size_t n) const {
    const bool same_node = placed_[edge.first].node == n;
    if (same_node && std::ranges::count(resource(edge.first).apart, edge.then) > 0) return false;
    return !(edge.inverse && stopping(edge.first)) && awaits_start(edge, edge.first);
  }
  [[nodiscard]] bool awaits_start(const OrderEdge& edge, std::size_t of) const {
    return starting(of) && (edge.kind == OrderKind::mandatory || !held_up_[of].start);
  }

  /// Dependants that must be down before `i` goes down on node `n` (or, with `coming`, before it comes up there).
  void wait_for_dependants(std::size_t i, std::size_t n, bool coming, std::vector<Why>& waits) const {
    for (const auto& [edge, spot] : dependants(i, n)) {
      if ((coming || edge.kind == OrderKind::optional) && !awaits_stop(edge, spot.resource)) continue;
      const bool held = out_of_hands(spot);
      if (held && (coming || edge.kind == OrderKind::optional)) continue;
      waits.push_back({edge.group ? Reason::group : Reason::order,
                       fmt::format("{} must be stopped on {} first{}", resource(spot.resource).id(),
                                   picture_.nodes[spot.node].name, held ? ", but it is unmanaged or blocked" : "")});
    }
  }

  [[nodiscard]] const NodeInfo* joining() const {
    const auto found = std::ranges::find(picture_.nodes, Membership::present,
                                         [](const NodeInfo& node) { return node.state->membership; });
    return found == picture_.nodes.end() ? nullptr : &*found;
  }

  /// A maintenance that both disks had may have been acknowledged before a restart. It is committed when the join ends.
  void wait_for_maintenance(std::size_t i, std::size_t n, std::vector<Why>& waits) const {
    const auto& prepared = picture_.input.state.prepared;
    const NodeInfo* node = joining();
    if (!prepared || node == nullptr) return;
    const ClusterConfig& next = prepared->entry.config;
    if (!is_left_alone(next, cluster_options(next), resource(i).id(), picture_.nodes[n].id)) return;
    waits.push_back(
        {Reason::maintenance,
         fmt::format("a pending change puts it in maintenance and may take effect when {} has joined", node->name)});
  }

  /// With multiple-active=block a copy on another node than `n` would block it, and what comes after it. That holds
  /// while the other node joins anew, too.
  void wait_for_second_copy(std::size_t i, std::size_t n, std::vector<Why>& waits) const {
    if (resource(i).options.multiple_active != MultipleActive::block) return;
    for (std::size_t m = 0; m < nodes(); ++m) {
      if (m == n || !picture_.unknown(resource(i), m)) continue;
      waits.push_back(
          {Reason::probe, fmt::format("{} has not been probed on {} yet", resource(i).id(), picture_.nodes[m].name)});
    }
  }

  void stops(std::size_t i) {
    std::vector<std::vector<Why>> waits(nodes());
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (needs_[i].stop[n]) waits[n] = stop_waits(i, n);
    }
    if (needs_[i].all_at_once) {
      const bool held = std::any_of(waits.begin(), waits.end(), [](const auto& list) { return !list.empty(); });
      for (std::size_t n = 0; n < nodes(); ++n) {
        if (!held || !needs_[i].stop[n] || !waits[n].empty()) continue;
        waits[n].push_back({Reason::multiple_active, "all copies are stopped together"});
      }
    }
    for (std::size_t n = 0; n < nodes(); ++n) {
      if (!needs_[i].stop[n] || resource(i).on[n]->pending) continue;
      add(i, n, Action::stop, *needs_[i].stop[n], std::move(waits[n]));
    }
  }

  [[nodiscard]] std::vector<Why> stop_waits(std::size_t i, std::size_t n) const {
    std::vector<Why> waits;
    const NodeInfo& node = picture_.nodes[n];
    if (!node.joined) waits.push_back({Reason::node_joining, fmt::format("{} has not joined yet", node.name)});
    if (!resource(i).on[n]->probed) {
      waits.push_back({Reason::probe, fmt::format("it has not been probed on {} yet", node.name)});
    }
    wait_for_second_copy(i, n, waits);
    wait_for_maintenance(i, n, waits);
    wait_for_dependants(i, n, false, waits);
    for (const std::size_t index : resource(i).before) {
      const OrderEdge& edge = picture_.orders[index];
      const bool mixed = edge.first_action == OrderAction::start && edge.then_action == OrderAction::stop;
      const bool both_stop = edge.first_action == OrderAction::stop && edge.then_action == OrderAction::stop;
      if (edge.kind == OrderKind::serialize) continue;
      if (mixed && awaits_named_start(edge, n)) {
        waits.push_back({Reason::order, fmt::format("{} must be started first", resource(edge.first).id())});
      }
      if (both_stop && awaits_named_stop(edge)) {
        waits.push_back({Reason::order, fmt::format("{} must be stopped first", resource(edge.first).id())});
      }
    }
    return waits;
  }

  void starts(std::size_t i) {
    const Need& need = needs_[i];
    if (!need.starts) return;
    const std::size_t n = *placed_[i].node;
    if (resource(i).on[n]->pending) return;
    std::vector<Why> waits = need.start_waits;
    for (const std::size_t index : resource(i).before) wait_for_first(picture_.orders[index], n, waits);
    for (const std::size_t index : resource(i).colocations) wait_for_company(picture_.colocations[index], n, waits);
    for (const std::size_t other : resource(i).apart) wait_for_room(other, n, waits);
    wait_for_dependants(i, n, true, waits);
    wait_for_maintenance(i, n, waits);
    add(i, n, Action::start, need.start_why, std::move(waits));
  }

  /// It has to stop on that node, and has not yet.
  [[nodiscard]] bool leaves(std::size_t i, std::size_t n) const {
    const ResourceOnNode& place = *resource(i).on[n];
    const bool changing = place.pending && place.pending->action != Action::probe;
    const bool elsewhere = placed_[i].node != n && !picture_.hands_off(resource(i), n);
    return needs_[i].stop[n] || place.stop_failed || (elsewhere && (changing || picture_.unknown(resource(i), n)));
  }
  /// Of two resources that must not share a node, the one that leaves stops before the other starts.
  void wait_for_room(std::size_t other, std::size_t n, std::vector<Why>& waits) const {
    if (!leaves(other, n)) return;
    waits.push_back({Reason::colocation, fmt::format("it is anti-colocated with {}, which must be stopped on {} first",
                                                     resource(other).id(), picture_.nodes[n].name)});
  }

  /// Who is started without the one he must be with, or where one comes whom he must not be with, is stopped again.
  /// The place of one that is down may change when a join ends: that may be later than its own probes.
  void wait_for_company(const ColocationEdge& edge, std::size_t n, std::vector<Why>& waits) const {
    const Resource& other = resource(edge.with);
    const bool together = edge.score.is_infinity() && !picture_.carries(other, n);
    const bool apart = edge.score.is_minus_infinity() && placed_[edge.with].node == n;
    if (doubtful_[edge.with] && (together || apart)) {
      waits.push_back({Reason::colocation, fmt::format("it is {}colocated with {}, which may not be able to run",
                                                       apart ? "anti-" : "", other.id())});
    } else if (const NodeInfo* node = joining(); node != nullptr && together && !up(edge.with, n)) {
      waits.push_back(
          {Reason::colocation,
           fmt::format("it is colocated with {}, which is not placed until {} has joined", other.id(), node->name)});
    }
  }

  void wait_for_first(const OrderEdge& edge, std::size_t n, std::vector<Why>& waits) const {
    const std::string& id = resource(edge.first).id();
    Reason rule = edge.group ? Reason::group : Reason::order;
    if (edge.kind == OrderKind::serialize || edge.then_action == OrderAction::stop) return;
    if (edge.first_action == OrderAction::stop) {
      if (awaits_named_stop(edge)) waits.push_back({rule, fmt::format("{} must be stopped first", id)});
      return;
    }
    if (edge.kind == OrderKind::optional) {
      if (awaits_start(edge, edge.first) || awaits_stop(edge, edge.first)) {
        waits.push_back({rule, fmt::format("{} is started first", id)});
      }
      return;
    }
    const auto place = placed_[edge.first].node;
    if (place) wait_for_second_copy(edge.first, *place, waits);
    if (needs_[edge.first].founded && (!edge.group || place == n)) {
      // The stop of another copy would take it down again, and again for as long as people hold that stop up.
      if (edge.pulls_down() && stopping(edge.first))
        waits.push_back({rule, fmt::format("the second copy of {} must be stopped first", id)});
      return;
    }
    const bool runs = place && picture_.carries(resource(edge.first), *place) && !needs_[edge.first].stop[*place];
    waits.push_back({rule, runs && !(edge.group && place != n)
                               ? fmt::format("the resources ordered before {} must run first", id)
                               : fmt::format("{} must run first", id)});
  }

  /// "Never at the same time": of two ready steps the later one waits, and both wait for what is under way.
  void serialize() {
    for (const OrderEdge& edge : picture_.orders) {
      if (edge.kind != OrderKind::serialize) continue;
      hold_back(edge.first, edge.then);
      hold_back(edge.then, edge.first);
      std::optional<std::size_t> chosen;
      for (std::size_t s = 0; s < steps_.size(); ++s) {
        const bool concerned = owners_[s] == edge.first || owners_[s] == edge.then;
        if (!concerned || !steps_[s].ready || steps_[s].action == Action::probe) continue;
        if (!chosen) chosen = owners_[s];
        if (owners_[s] != *chosen) wait(steps_[s], resource(*chosen).id());
      }
    }
  }
  void hold_back(std::size_t i, std::size_t other) {
    for (std::size_t n = 0; n < nodes(); ++n) {
      const auto& pending = resource(other).on[n]->pending;
      if (!pending || pending->action == Action::probe) continue;
      for (std::size_t s = 0; s < steps_.size(); ++s) {
        if (owners_[s] == i && steps_[s].action != Action::probe) wait(steps_[s], resource(other).id());
      }
    }
  }
  static void wait(PlannedOp& step, const std::string& other) {
    step.ready = false;
    step.waits_for.push_back(
        {Reason::serialize, fmt::format("{} has an operation in progress (kind=Serialize)", other)});
  }

  const Picture& picture_;
  const std::vector<Placed>& placed_;
  std::vector<Need> needs_;
  std::vector<PlannedOp> steps_;
  std::vector<std::size_t> owners_;
  std::vector<std::vector<std::optional<Spot>>> beyond_;
  std::vector<bool> doubtful_;
  std::vector<HeldUp> held_up_;  ///< per resource
};

}  // namespace

std::vector<PlannedOp> plan_operations(const Picture& picture, const std::vector<Placed>& placed) {
  return Stepper{picture, placed}.run();
}

}  // namespace duet::oracle
