// SPDX-License-Identifier: Apache-2.0
// S11: what is in maintenance or not managed is left alone. S18: without fencing nobody is fenced, and nothing is said
// to be so; with fencing nothing starts before a fence device of each node has answered. What forbids something must
// forbid it by each configuration that may be in force on that node.

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"
#include "tests/checker/rule_book.hpp"

namespace duet::checker {

namespace {

struct Rules {
  std::set<std::string> unmanaged;  ///< resources
  std::set<NodeNumber> maintenance;
  bool maintenance_mode = false;
  bool stonith = true;
};

Rules parse_rules(const TraceEvent& event) {
  Rules rules;
  for (const std::string& resource : split(event.get("unmanaged"), ',')) rules.unmanaged.insert(resource);
  for (const std::string& node : split(event.get("maintenance"), ',')) {
    rules.maintenance.insert(static_cast<NodeNumber>(std::stoul(node)));
  }
  rules.maintenance_mode = event.get("maintenance_mode") == "yes";
  rules.stonith = event.get("stonith") != "no";
  return rules;
}

class HandsOff final : public Checker {
 public:
  explicit HandsOff(const ClusterModel& model) : Checker{"S11"}, book_{model, parse_rules} {}

  void on(Duration now, const TraceEvent& event) override {
    book_.on(now, event);
    if (event.kind == TraceKind::op_begin) operation(now, event);
    if (event.kind == TraceKind::fence_dispatch) fencing(now, event);
  }

 private:
  static const char* objection(const Rules& rules, NodeNumber node, const std::string& resource) {
    if (rules.maintenance_mode) return "the cluster is in maintenance";
    if (rules.maintenance.contains(node)) return "the node is in maintenance";
    return rules.unmanaged.contains(resource) ? "it is not managed" : nullptr;
  }
  void operation(Duration now, const TraceEvent& event) {
    const std::string_view action = event.get("action");
    const auto rules = book_.in_force(now, event.node);
    if (!changes_resource(event) || rules.empty()) return;
    evaluated();
    const std::string resource{event.get("resource")};
    const char* why = nullptr;
    for (const Rules* one : rules) {
      why = objection(*one, event.node, resource);
      if (why == nullptr) return;
    }
    violated(now, formatted("n{} begins {} of {}: {}", event.node, action, resource, why));
  }
  void fencing(Duration now, const TraceEvent& event) {
    const auto rules = book_.in_force(now, event.node);
    if (rules.empty() || event.get("cause_kind") == "administrator") return;
    evaluated();
    const bool maintenance =
        std::all_of(rules.begin(), rules.end(), [](const Rules* one) { return one->maintenance_mode; });
    if (maintenance && event.get("cause_kind") != "lost") {
      violated(now, formatted("n{} fences ({}) although the cluster is in maintenance", event.node,
                              event.get("cause_kind")));
    }
  }

  RuleBook<Rules> book_;
};

/// Under maintenance people start and stop by hand, also where nothing is watched. When it ends a node looks at
/// everything before it does anything.
class LooksAgain final : public Checker {
 public:
  LooksAgain() : Checker{"S11"} {}

  [[nodiscard]] bool needs_whole_runs() const override { return true; }  // and a maintenance that ends in them

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::config) {
      const auto nodes = split(event.get("maintenance"), ',');
      known_[std::string{event.get("hash")}] = {event.get("maintenance_mode") == "yes", {nodes.begin(), nodes.end()}};
    }
    Node& node = nodes_[event.node];
    if (event.kind == TraceKind::commit_durable) durable(now, event, node);
    const std::string resource{event.get("resource")};
    if (event.kind == TraceKind::op_end && event.get("action") == "probe") node.probed[resource] = now;
    if (event.kind != TraceKind::op_begin || !changes_resource(event)) return;
    follow(event.node, node);
    if (!node.ended) return;
    evaluated();
    const auto probed = node.probed.find(resource);
    if (probed != node.probed.end() && probed->second >= *node.ended) return;
    violated(now, formatted("n{} begins {} of {} after maintenance, and has not looked at it", event.node,
                            event.get("action"), resource));
  }

 private:
  struct Maintenance {
    bool everywhere = false;
    std::set<std::string> nodes;
  };
  struct Node {
    std::map<std::string, Duration> prepared;                 ///< entries by hash: on the disk since
    std::vector<std::pair<std::string, Duration>> committed;  ///< not looked at yet
    bool resting = false;                                     ///< by the last one that was looked at
    std::optional<Duration> ended;                            ///< the last maintenance
    std::map<std::string, Duration> probed;
  };

  void durable(Duration now, const TraceEvent& event, Node& node) {
    const std::string hash{event.get("hash")};
    if (event.get("step") == "entry") node.prepared.try_emplace(hash, now);  // a joining node writes it again
    if (event.get("step") != "committed") return;
    // From the entry on it may have been in force: the marker of that comes later. A node that is still joining may
    // write the entry when the other one has long committed it.
    const Duration first_marker = marked_.try_emplace(hash, now).first->second;
    const auto since = node.prepared.find(hash);
    node.committed.emplace_back(hash, std::min(first_marker, since == node.prepared.end() ? now : since->second));
    node.prepared.erase(hash);
    for (auto& [other, at] : node.prepared) at = now;  // what a join leaves prepared was not in force up to here
  }
  /// What a configuration says is told after it has become durable somewhere.
  void follow(NodeNumber number, Node& node) {
    for (const auto& [hash, since] : std::exchange(node.committed, {})) {
      const auto rules = known_.find(hash);
      if (rules == known_.end()) continue;
      const bool rests = rules->second.everywhere || rules->second.nodes.contains(std::to_string(number));
      if (node.resting && !rests) node.ended = since;
      node.resting = rests;
    }
  }

  std::map<std::string, Maintenance> known_;
  std::map<std::string, Duration> marked_;  ///< as committed, on any node
  std::map<NodeNumber, Node> nodes_;
};

class FencingOff final : public Checker {
 public:
  explicit FencingOff(const ClusterModel& model) : Checker{"S18"}, book_{model, parse_rules} {}

  void on(Duration now, const TraceEvent& event) override {
    book_.on(now, event);
    const bool asked = event.get("cause_kind") == "administrator";
    const bool fences = event.kind == TraceKind::fence_dispatch && !asked;
    const bool assumed = event.kind == TraceKind::evidence && event.get("evidence_kind") == "off";
    if (!fences && !assumed) return;
    const auto rules = book_.in_force(now, event.node);
    if (rules.empty()) return;
    evaluated();
    const auto on = [](const Rules* one) { return one->stonith; };
    if (fences && std::none_of(rules.begin(), rules.end(), on)) {
      violated(now, formatted("n{} fences n{} with stonith-enabled=false", event.node, event.get("target")));
    }
    if (assumed && std::all_of(rules.begin(), rules.end(), on)) {
      violated(now,
               formatted("n{} takes n{} for down as if fencing were switched off", event.node, event.get("target")));
    }
  }

 private:
  RuleBook<Rules> book_;
};

/// What an agent has said is taken from duet-execd; duetd only tells of which device that run was a check. A device
/// lives from the entry that makes it to the one that deletes it: for the next one of that name its answers do not
/// count. A restart ends nothing, so that what duetd has in its ledger must be true.
class ProvenFencing final : public Checker {
 public:
  explicit ProvenFencing(const ClusterModel& model) : Checker{"S18"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::commit_durable && event.get("step") == "entry") learn(event);
    if (event.kind == TraceKind::dev_result && event.get("rc") == "0") good_runs_.insert(run_key(event));
    if (event.kind == TraceKind::decision && event.get("rule") == "device_answered") answered(event);
    if (event.kind == TraceKind::op_begin && acquires(event)) check(now, event);
  }

 private:
  struct Device {
    std::string born;             ///< hash of the entry that made it; empty: before the trace began
    std::set<std::string> nodes;  ///< that it covers
  };
  struct Entry {
    bool stonith = true;
    std::vector<std::string> nodes;
    std::map<std::string, Device> devices;
  };

  void learn(const TraceEvent& event) {
    constexpr std::uint64_t first_commit = 2;  // the first entry is made by each node itself, and has no devices
    const std::string hash{event.get("hash")};
    const auto [known, added] = entries_.try_emplace(hash);
    if (!added) return;
    Entry& entry = known->second;
    entry.stonith = event.get("stonith") != "no";
    entry.nodes = split(event.get("nodes"), ',');
    const auto before = entries_.find(std::string{event.get("previous_hash")});
    const bool from_the_start = before != entries_.end() || number(event, "index") <= first_commit;
    for (const std::string& text : split(event.get("devices"), ';')) {
      const std::string id = text.substr(0, text.find(':'));
      const auto covered = split(std::string_view{text}.substr(id.size() + 1), ',');
      const Device* old = before == entries_.end() ? nullptr : find(before->second, id);
      const std::string born = old != nullptr ? old->born : from_the_start ? hash : "";
      entry.devices.emplace(id, Device{born, {covered.begin(), covered.end()}});
    }
  }
  static const Device* find(const Entry& entry, const std::string& id) {
    const auto device = entry.devices.find(id);
    return device == entry.devices.end() ? nullptr : &device->second;
  }

  void answered(const TraceEvent& event) {
    if (!good_runs_.contains(run_key(event))) return;
    const std::string id{event.get("device")};
    const DiskModel& disk = model_.node(event.node).disk;
    for (const std::string& hash : {disk.prepared, disk.committed}) {
      const auto entry = entries_.find(hash);
      const Device* device = entry == entries_.end() ? nullptr : find(entry->second, id);
      if (device == nullptr) continue;
      proven_.emplace(id, device->born);
      return;
    }
    proven_.emplace(id, "");  // made by an emergency command: the commit that takes it over follows
  }

  /// A node without a device that has answered; empty if there is none, or fencing is off.
  [[nodiscard]] std::string unproven(const Entry& entry) const {
    if (!entry.stonith) return {};
    const auto has_proof = [this](const std::string& id, const Device& device) {
      return device.born.empty() || proven_.contains({id, device.born}) || proven_.contains({id, ""});
    };
    for (const std::string& node : entry.nodes) {
      const bool proven = std::any_of(entry.devices.begin(), entry.devices.end(), [&](const auto& item) {
        return item.second.nodes.contains(node) && has_proof(item.first, item.second);
      });
      if (!proven) return node;
    }
    return {};
  }

  void check(Duration now, const TraceEvent& event) {
    const DiskModel& disk = model_.node(event.node).disk;
    if (disk.overridden || !entries_.contains(disk.committed)) return;  // an override may have brought another device
    std::string without;
    for (const std::string& hash : model_.in_force(now, event.node)) {
      const auto entry = entries_.find(hash);
      if (entry == entries_.end()) continue;  // the first one, which has no resources
      without = unproven(entry->second);
      if (without.empty()) break;
    }
    evaluated();
    if (without.empty() || model_.is_stateless(event.node, std::string{event.get("resource")})) return;
    violated(now, formatted("n{} starts {}, and no fence device that covers n{} has ever answered", event.node,
                            event.get("resource"), without));
  }

  const ClusterModel& model_;
  std::map<std::string, Entry> entries_;                  ///< by hash
  std::set<std::string> good_runs_;                       ///< of fence agents
  std::set<std::pair<std::string, std::string>> proven_;  ///< device, by which entry it was made
};

}  // namespace

void add_policy_checkers(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<HandsOff>(model));
  all.push_back(std::make_unique<LooksAgain>());
  all.push_back(std::make_unique<FencingOff>(model));
  all.push_back(std::make_unique<ProvenFencing>(model));
}

}  // namespace duet::checker
