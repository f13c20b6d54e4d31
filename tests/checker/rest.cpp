// SPDX-License-Identifier: Apache-2.0
// S14 outside a transition: groups and INFINITY colocations are on one node, -INFINITY ones on two, orders have what
// they wait for, nothing is where a location bans it. A begin on a banned node is wrong at any time.
//
// A transition is over when nothing has happened for 10 s and nothing is left to do that needs somebody else: both
// nodes have joined, or one is alone in charge and nobody fences; no operation runs; no stop has failed. What is
// unmanaged or under maintenance is not looked at. A resource that has died counts as up until somebody notices: an
// operation on it begins, or its monitor ends with another code than 0.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"
#include "tests/checker/rule_book.hpp"

namespace duet::checker {

namespace {

constexpr Duration quiet = 10s;  // longer than anything in a run takes without leaving a trace: a slow disk's 5 s

constexpr Duration longest_restart_delay = 30s;

/// Failures of one resource on one node that follow each other closely.
struct FailureRun {
  Duration last{0};
  int count = 0;
};

using Pairs = std::vector<std::pair<std::string, std::string>>;

struct RulesAtRest {
  Pairs together;  ///< (dependent, base)
  Pairs apart;
  Pairs orders;           ///< (first, then)
  Pairs in_group;         ///< the same, neighbours of a group
  Pairs after_promotion;  ///< the same, with the promoted role of the first
  Pairs after_clone;
  std::set<Place> banned;
  std::set<std::string> hands_off;  ///< unmanaged
  std::set<std::string> tolerant;   ///< with an on-fail under which a failed one stays where it is
  std::set<std::string> blocks;     ///< "resource/action" with on-fail=block, "resource/multiple-active" with that
  std::set<std::string> fences;     ///< "resource/action" with on-fail=fence
  std::set<NodeNumber> maintenance;
  bool maintenance_mode = false;
  bool fencing = true;
};

/// The agent has succeeded, or has found its instance promoted.
bool is_good(const TraceEvent& end) {
  const bool looks = end.get("action") == "probe" || end.get("action") == "monitor";
  return end.get("status") == "done" && (end.get("rc") == "0" || (looks && end.get("rc") == "8"));
}

Pairs pairs(std::string_view text, char between) {
  Pairs all;
  for (const std::string& one : split(text, ';')) {
    const std::vector<std::string> sides = split(one, between);
    if (sides.size() == 2) all.emplace_back(sides[0], sides[1]);
  }
  return all;
}

RulesAtRest parse(const TraceEvent& event) {
  RulesAtRest rules;
  for (const std::string& group : split(event.get("groups"), ';')) {
    const std::vector<std::string> members = split(group, ',');
    for (std::size_t i = 1; i < members.size(); ++i) {
      rules.together.emplace_back(members[i], members[i - 1]);
      rules.in_group.emplace_back(members[i - 1], members[i]);
    }
  }
  for (auto& pair : pairs(event.get("together"), '>')) rules.together.push_back(std::move(pair));
  rules.apart = pairs(event.get("apart"), '>');
  rules.orders = pairs(event.get("orders"), '>');
  rules.after_promotion = pairs(event.get("after_promotion"), '>');
  rules.after_clone = pairs(event.get("after_clone"), '>');
  for (const auto& [resource, node] : pairs(event.get("banned"), '@')) {
    rules.banned.insert({resource, static_cast<NodeNumber>(node.front() - '0')});
  }
  const auto off = split(event.get("unmanaged"), ',');
  rules.hands_off = {off.begin(), off.end()};
  const auto tolerant = split(event.get("tolerant"), ',');
  rules.tolerant = {tolerant.begin(), tolerant.end()};
  const auto blocks = split(event.get("blocks"), ',');
  rules.blocks = {blocks.begin(), blocks.end()};
  const auto fences = split(event.get("fences"), ',');
  rules.fences = {fences.begin(), fences.end()};
  for (const std::string& node : split(event.get("maintenance"), ',')) {
    rules.maintenance.insert(static_cast<NodeNumber>(node.front() - '0'));
  }
  rules.maintenance_mode = event.get("maintenance_mode") == "yes";
  rules.fencing = event.get("stonith") != "no";
  return rules;
}

class AtRest final : public Checker {
 public:
  explicit AtRest(const ClusterModel& model) : Checker{"S14"}, model_{model}, book_{model, parse} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    if (!looked_ && now - changed_ >= quiet) {
      looked_ = true;
      up_ = up_before(event);
      if (in_charge()) look(now);
    }
    if (is_change(event)) {
      // While corosync stands still no result and no order gets through, and nobody is told.
      const bool stalls = event.kind == TraceKind::fault && event.get("fault") == "stall-corosync";
      changed_ = std::max(changed_, stalls ? fault_end(now, event) : now);
      if (precedes_delayed_restart(now, event)) changed_ = std::max(changed_, now + longest_restart_delay);
      looked_ = false;
    }
    take(now, event);
  }

 private:
  /// The model has taken in the event that ends the rest.
  [[nodiscard]] std::set<Place> up_before(const TraceEvent& event) const {
    std::set<Place> up = model_.up();
    const Place here{event.get("resource"), event.node};
    if (event.kind == TraceKind::truth_up) up.erase(here);
    if (event.kind == TraceKind::truth_down) up.insert(here);
    return up;
  }

  /// A restart that is being delayed is still part of the transition (L12). Only from the seventh quick failure in a
  /// row is that delay longer than `quiet`.
  [[nodiscard]] bool precedes_delayed_restart(Duration now, const TraceEvent& event) {
    const bool good = is_good(event);
    if (event.kind != TraceKind::exec_end || good || event.get("action") == "probe") return false;
    FailureRun& run = failure_runs_[{std::string{event.get("resource")}, event.node}];
    run.count = now - run.last <= 2 * longest_restart_delay ? run.count + 1 : 1;
    run.last = now;
    return run.count >= 7;
  }

  static bool is_change(const TraceEvent& event) {
    switch (event.kind) {
      case TraceKind::exec_begin:
      case TraceKind::exec_end: {
        const bool monitor = !event.get("interval_ms").empty();
        return !monitor || (event.kind == TraceKind::exec_end && event.get("rc") != "0" && !is_good(event));
      }
      case TraceKind::digest:
      case TraceKind::resource_use:
      case TraceKind::msg_send:
      case TraceKind::msg_recv:
      case TraceKind::expect:
        return false;
      default:
        return !is_device_check(event);
    }
  }

  void take(Duration now, const TraceEvent& event) {
    book_.on(now, event);
    const Place here{event.get("resource"), event.node};
    switch (event.kind) {
      case TraceKind::truth_up:
        dead_.erase(here);
        return;
      case TraceKind::truth_down:
        if (!running_.contains(here) && model_.node(event.node).on) dead_.insert(here);
        return;
      case TraceKind::exec_begin:
        if (!event.get("interval_ms").empty()) return;
        running_.insert(here);
        dead_.erase(here);
        suspected_.erase(here);
        ignored_.erase(here);
        failure_.erase(here);
        if (event.get("action") == "start") begin(now, here);
        return;
      case TraceKind::commit_durable:
        return stored(event);
      case TraceKind::exec_end:
        return ended(event, here);
      case TraceKind::fence_cause:
        fencing_.insert(event.node);
        return;
      case TraceKind::fence_cancel:
        fencing_.erase(event.node);
        return;
      case TraceKind::fence_done:
        if (event.get("result") == "ok") fencing_.erase(event.node);
        return;
      case TraceKind::proc_exit:
      case TraceKind::proc_start:
        if (event.get("process") == "duetd") fencing_.erase(event.node);
        if (event.get("process") == "duet-execd") execd_[event.node] = event.kind == TraceKind::proc_start;
        return;
      case TraceKind::boot:
      case TraceKind::power_off:
        forget(event.node);
        return;
      default:
        return;
    }
  }

  void stored(const TraceEvent& event) {
    const Place there{event.get("resource"), static_cast<NodeNumber>(number(event, "target"))};
    if (event.get("step") == "clear_caused_fencing") fenced_once_.erase(there);
    if (event.get("step") != "caused_fencing") return;
    started_.erase(there);
    fenced_once_.insert(there);
  }

  void ended(const TraceEvent& event, const Place& here) {
    const bool good = is_good(event);
    if (!good) failure_[here] = formatted("{}/{}", here.first, event.get("action"));
    if (!event.get("interval_ms").empty()) {
      if (!good) monitor_failed(event, here);
      return;
    }
    running_.erase(here);
    if (event.get("action") == "probe" && !good && !says_stopped(event)) suspected_.insert(here);
    if (!good) failed_.insert(here.first);
    if (good && event.get("action") != "stop" && !model_.up().contains(here))
      dead_.insert(here);  // while its agent ran
    if (event.get("action") != "stop") return;
    if (good) stuck_.erase(here);
    if (!good) stuck_.insert(here);
  }

  void monitor_failed(const TraceEvent& event, const Place& here) {
    dead_.erase(here);
    failed_.insert(here.first);
    ignored_.erase(here);
    const bool stopped = event.get("status") == "done" && event.get("rc") == "7";
    if (stopped) suspected_.erase(here);
    if (book_.newest() == nullptr) return;
    if (book_.newest()->tolerant.contains(here.first)) ignored_.insert(here);
    if (book_.newest()->hands_off.contains(here.first) && !stopped) suspected_.insert(here);
  }

  void forget(NodeNumber node) {
    const auto there = [node](const auto& entry) { return entry.second == node; };
    std::erase_if(running_, there);
    std::erase_if(started_, there);
    std::erase_if(dead_, there);
    std::erase_if(suspected_, there);
    std::erase_if(ignored_, there);
    std::erase_if(stuck_, there);
    std::erase_if(failure_, [node](const auto& entry) { return entry.first.second == node; });
    fencing_.erase(node);
    execd_[node] = false;
  }

  void begin(Duration now, const Place& here) {
    started_.insert(here);
    if (book_.newest() != nullptr && !book_.newest()->banned.empty()) evaluated();
    if (book_.binds(now, here.second, [&](const RulesAtRest& rules) { return rules.banned.contains(here); })) {
      violated(now, formatted("n{} starts {}, which is banned from there", here.second, here.first));
    }
  }

  /// Nothing is left to do that waits for somebody else.
  [[nodiscard]] bool in_charge() const {
    if (book_.newest() == nullptr || !running_.empty() || !stuck_.empty() || !fencing_.empty()) return false;
    const NodeModel& one = model_.node(1);
    const NodeModel& two = model_.node(2);
    if ((one.on && one.disk.overridden) || (two.on && two.disk.overridden)) return false;  // other rules count (S3b)
    if (works(1) && works(2)) {
      return (joined(one, 2) && joined(two, 2)) || (joined(one, 1) && joined(two, 1));
    }
    const RulesAtRest& rules = *book_.newest();
    if (!rules.fencing) return false;  // nobody is sure who is in charge
    return (works(1) && knows_newest(1) && !two.on && model_.proved(1, 2, two.boot)) ||
           (works(2) && knows_newest(2) && !one.on && model_.proved(2, 1, one.boot));
  }
  [[nodiscard]] bool knows_newest(NodeNumber number) const {
    const DiskModel& disk = model_.node(number).disk;
    if (disk.damaged) return false;  // S3f forbids it every step
    return disk.committed == book_.newest_hash() || book_.find(disk.committed) == nullptr;
  }
  [[nodiscard]] bool works(NodeNumber number) const {
    const NodeModel& node = model_.node(number);
    const auto execd = execd_.find(number);
    const bool stands = node.quorate && !node.view.empty();  // without corosync what runs is kept (S6)
    return node.on && node.daemon && !node.paused && stands && execd != execd_.end() && execd->second;
  }
  [[nodiscard]] bool joined(const NodeModel& node, NodeNumber member) const {
    const auto found = node.joined.find(member);
    return node.view.size() == 2 && found != node.joined.end() && found->second == model_.node(member).boot;
  }

  /// As the cluster can know it.
  [[nodiscard]] bool is_up(const std::string& resource, NodeNumber node) const {
    return up_.contains({resource, node}) || dead_.contains({resource, node});
  }
  /// Or its probe has failed, which means active (resources.md 5.1).
  [[nodiscard]] bool is_active(const std::string& resource, NodeNumber node) const {
    return is_up(resource, node) || suspected_.contains({resource, node});
  }
  /// Left running by a node that is gone: what its leave proves is not about this resource.
  [[nodiscard]] bool may_run_on(const std::string& resource, NodeNumber gone) const {
    const NodeModel& node = model_.node(gone);
    return !node.on && !model_.excluded(3 - gone, gone, node.boot, resource);
  }
  /// on-fail=fence blocks a resource that has already had this node fenced (S23).
  [[nodiscard]] bool has_used_its_fencing(const RulesAtRest& rules, const Place& place) const {
    const auto failure = failure_.find(place);
    return fenced_once_.contains(place) && failure != failure_.end() && rules.fences.contains(failure->second);
  }
  /// Blocked by its last failure: until it is cleaned up it holds what comes before it, even if it has died
  /// (resources.md 5.3, 3).
  [[nodiscard]] bool is_blocked(const RulesAtRest& rules, const std::string& resource) const {
    return std::any_of(failure_.begin(), failure_.end(), [&](const auto& entry) {
      return entry.first.first == resource &&
             (rules.blocks.contains(entry.second) || has_used_its_fencing(rules, entry.first));
    });
  }
  /// Also what cannot stop because somebody out of hands comes after it and is up, also over others that are down.
  [[nodiscard]] std::set<std::string> out_of_hands(const RulesAtRest& rules) const {
    std::set<std::string> held = rules.hands_off;
    for (const std::string& resource : rules.tolerant) {
      if (failed_.contains(resource)) held.insert(resource);
    }
    for (const Place& place : ignored_) held.insert(place.first);
    // A probe that fails where the resource has had the node fenced blocks it, as on-fail=block would (S23).
    for (const Place& place : fenced_once_) {
      const bool is_suspect = suspected_.contains(place) && !started_.contains(place);
      if (is_suspect || has_used_its_fencing(rules, place)) held.insert(place.first);
    }
    std::set<Place> believed = up_;
    believed.insert(dead_.begin(), dead_.end());
    for (const auto& [resource, node] : believed) {
      const bool twice = is_active(resource, 3 - node) && rules.blocks.contains(resource + "/multiple-active");
      if (rules.maintenance.contains(node) || twice) held.insert(resource);
    }
    std::set<std::string> behind;  // those that have such a one after them
    const auto holds = [&](const std::string& then) {
      return held.contains(then) && (is_active(then, 1) || is_active(then, 2) || is_blocked(rules, then));
    };
    for (bool more = true; more;) {
      more = false;
      for (const Pairs* pairs : {&rules.orders, &rules.in_group, &rules.after_promotion, &rules.after_clone}) {
        for (const auto& [first, then] : *pairs) {
          if (!holds(then) && !behind.contains(then)) continue;
          more = behind.insert(first).second || more;
          held.insert(first);
        }
      }
    }
    add_waiting(rules, held);
    return held;
  }
  /// What is down anywhere behind one that is up and cannot be restarted may have to wait for that. Its followers stay.
  void add_waiting(const RulesAtRest& rules, std::set<std::string>& held) const {
    const auto up = [this](const std::string& resource) { return is_up(resource, 1) || is_up(resource, 2); };
    std::set<std::string> behind;
    for (std::size_t round = 0; round < rules.orders.size() + rules.in_group.size(); ++round) {
      for (const Pairs* pairs : {&rules.orders, &rules.in_group}) {
        for (const auto& [first, then] : *pairs) {
          if (behind.contains(first) || (held.contains(first) && up(first))) behind.insert(then);
        }
      }
    }
    std::erase_if(behind, up);
    held.merge(behind);
  }

  void look(Duration now) {
    const RulesAtRest& rules = *book_.newest();
    if (rules.maintenance_mode) return;
    const std::set<std::string> held = out_of_hands(rules);
    const auto checked = [&](const std::pair<std::string, std::string>& pair, NodeNumber node) {
      return !rules.maintenance.contains(node) && !held.contains(pair.first) && !held.contains(pair.second);
    };
    for (const NodeNumber node : {1U, 2U}) {
      for (const auto& pair : rules.together) {
        if (!checked(pair, node) || !is_up(pair.first, node)) continue;
        evaluated();
        // Nobody knows where that one will run: in doubt nothing is stopped.
        if (may_run_on(pair.second, 3 - node)) continue;
        if (!is_up(pair.second, node)) report(now, pair.first, node, "must be with", pair.second, "which is not there");
      }
      for (const auto& pair : rules.apart) {
        if (!checked(pair, node) || !is_up(pair.first, node)) continue;
        evaluated();
        if (is_up(pair.second, node)) report(now, pair.first, node, "must not be with", pair.second, "which is there");
      }
      for (const auto& pair : rules.orders) {
        if (!checked(pair, node) || !rules.maintenance.empty() || !is_up(pair.second, node)) continue;
        evaluated();
        const bool either = is_up(pair.first, 1) || is_up(pair.first, 2) || may_run_on(pair.first, 3 - node);
        if (!either) report(now, pair.second, node, "must come after", pair.first, "which is not up");
      }
    }
    for (const auto& [resource, node] : rules.banned) {
      if (rules.maintenance.contains(node) || held.contains(resource)) continue;
      evaluated();
      if (is_up(resource, node)) violated(now, formatted("{} is at rest on n{}, it is banned there", resource, node));
    }
  }

  void report(Duration now, const std::string& resource, NodeNumber node, std::string_view rule,
              const std::string& other, std::string_view fact) {
    violated(now, formatted("{} is at rest on n{}, it {} {}, {}", resource, node, rule, other, fact));
  }

  const ClusterModel& model_;
  RuleBook<RulesAtRest> book_;
  Duration changed_{0};
  bool looked_ = false;
  std::set<Place> up_;           ///< in the rest that is looked at
  std::set<Place> fenced_once_;  ///< it has had that node fenced, and was not cleaned up since
  std::set<Place> started_;      ///< since that fencing, in the node's present boot
  std::set<Place> dead_;         ///< unnoticed
  std::set<Place> suspected_;    ///< a probe, or a monitor of an unmanaged one, has failed: a copy until it is stopped
  std::set<Place> ignored_;      ///< its last monitor has failed while that asked for nothing
  std::set<Place> running_;      ///< operations
  std::set<Place> stuck_;        ///< a stop has failed
  std::set<std::string> failed_;
  std::map<Place, FailureRun> failure_runs_;
  std::map<Place, std::string> failure_;  ///< "resource/action", until it is acted upon
  std::set<NodeNumber> fencing_;
  std::map<NodeNumber, bool> execd_;
};

}  // namespace

void add_rest_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<AtRest>(model));
}

}  // namespace duet::checker
