// SPDX-License-Identifier: Apache-2.0
// The model of the nodes that the checkers share.
#include "tests/checker/model.hpp"

#include <algorithm>
#include <charconv>

namespace duet::checker {

namespace {

constexpr Duration order_life = 2s;  // an order that was given before a change may still begin

std::uint64_t to_number(std::string_view text) {
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

std::string boot_key(NodeNumber node, std::string_view boot) {
  return std::to_string(node) + "/" + std::string{boot};
}

/// Only its history and what is on its disk outlive a boot.
NodeModel booted(NodeModel before, const std::string& boot, Duration now) {
  NodeModel node;
  node.on = true;
  node.boot = boot;
  node.boots = std::move(before.boots);
  node.boots.push_back(boot);
  node.evidence = std::move(before.evidence);
  node.assumed = std::move(before.assumed);
  node.noted = std::move(before.noted);
  node.disk = std::move(before.disk);
  node.daemon_changed = node.quorate_changed = now;
  return node;
}

void on_durable(Duration now, DiskModel& disk, const TraceEvent& event) {
  const std::string_view step = event.get("step");
  if (step == "entry") disk.prepared = event.get("hash");
  if (step == "committed" && event.get("hash") != disk.committed) {
    std::erase_if(disk.former, [now](const auto& one) { return now - one.first >= order_life; });
    disk.former.emplace_back(now, std::exchange(disk.committed, event.get("hash")));
  }
  if (disk.prepared == disk.committed || step == "abandon") disk.prepared.clear();
  if (step == "override") disk.overridden = true;
  if (step == "clear_overrides") disk.overridden = false;
}

void on_evidence(NodeModel& node, const TraceEvent& event) {
  const auto target = static_cast<NodeNumber>(number(event, "target"));
  const std::string key = boot_key(target, event.get("target_boot"));
  const bool known = node.evidence.contains(key);
  const auto left = split(event.get("left"), ',');
  node.evidence[key] = {left.begin(), left.end()};
  if (event.get("evidence_kind") != "off") {
    node.assumed.erase(key);
  } else if (!known) {
    node.assumed.insert(key);
  }
  // Fenced amid this node's join: that ends without it.
  const auto hello = node.greeted.find(target);
  const bool has_greeted = hello != node.greeted.end() && hello->second == event.get("target_boot");
  if (has_greeted && event.get("evidence_kind") == "E3") node.greeted.erase(hello);
}

}  // namespace

std::vector<std::string> split(std::string_view text, char separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const auto end = text.find(separator);
    if (end != 0) parts.emplace_back(text.substr(0, end));
    text = end == std::string_view::npos ? std::string_view{} : text.substr(end + 1);
  }
  return parts;
}

OpNumber OpNumber::parse(std::string_view text) {
  const auto parts = split(text, '.');
  if (parts.size() != 3) return {};
  return {to_number(parts[0]), to_number(parts[1]), to_number(parts[2])};
}

std::uint64_t number(const TraceEvent& event, std::string_view key) {
  return to_number(event.get(key));
}

Duration fault_end(Duration now, const TraceEvent& fault) {
  return now + std::chrono::milliseconds{number(fault, "length_ms")};
}

bool is_delayed_fault(std::string_view kind) {
  return kind.ends_with("-mid-write") || kind.ends_with("-mid-step");
}

std::string cause_key(const TraceEvent& event) {
  return event.boot + '/' + std::to_string(event.start) + '/' + std::string{event.get("cause")};
}

bool is_failed_operation(std::string_view cause_kind) {
  return cause_kind == "stop_failed" || cause_kind == "resource_rule";
}

std::string run_key(const TraceEvent& event) {
  return event.boot + '/' + std::string{event.get("run")};
}

/// Codes of a probe that mean "not running": resources.md 5.1 (2 and 5 are masked).
bool says_stopped(const TraceEvent& event) {
  if (event.get("status") == "not_installed") return event.get("action") == "probe";
  if (event.get("status") != "done") return false;
  const std::string_view code = event.get("rc");
  if (event.get("action") == "stop") return code == "0";
  return event.get("action") == "probe" && (code == "7" || code == "2" || code == "5");
}

bool says_unpromoted(const TraceEvent& event) {
  const bool tells = event.get("action") == "demote" || event.get("action") == "probe";
  return says_stopped(event) || (tells && event.get("status") == "done" && event.get("rc") == "0");
}

bool acquires(const TraceEvent& event) {
  return event.get("action") == "start" || event.get("action") == "promote" || event.get("action") == "migrate_from";
}

bool changes_resource(const TraceEvent& event) {
  const std::string_view action = event.get("action");
  return acquires(event) || action == "stop" || action == "demote" || action == "migrate_to" || action == "reload";
}

bool is_device_check(const TraceEvent& event) {
  const bool of_device = event.kind == TraceKind::dev_result || event.kind == TraceKind::decision;
  return of_device && (event.get("action") == "monitor" || event.get("rule") == "plug_check");
}

void ClusterModel::follow_clones(const TraceEvent& durable) {
  const std::vector<std::string> ids = split(durable.get("clones"), ',');
  if (durable.get("step") == "entry") clones_by_hash_[std::string{durable.get("hash")}] = {ids.begin(), ids.end()};
  const auto lacks = [this](const std::string& hash, const std::string& id) {
    const auto entry = clones_by_hash_.find(hash);
    return entry != clones_by_hash_.end() && !entry->second.contains(id);
  };
  std::erase_if(cloned_, [&](const std::string& id) {
    return std::ranges::all_of(std::array{1U, 2U}, [&](NodeNumber each) {
      const DiskModel& disk = node(each).disk;
      return lacks(disk.committed, id) && (disk.prepared.empty() || lacks(disk.prepared, id));
    });
  });
  cloned_.insert(ids.begin(), ids.end());
}

void ClusterModel::follow_takeovers(const TraceEvent& event) {
  for (const std::string& service : split(event.get("stateless"), ';')) {
    const std::size_t arrow = service.find('>');
    for (std::string& member : split(service.substr(0, arrow), ','))
      stateless_[{std::string{event.get("hash")}, std::move(member)}] = split(service.substr(arrow + 1), ',');
  }
  for (std::string& id : split(event.get("stateless_clones"), ','))
    stateless_clones_.emplace(event.get("hash"), std::move(id));
  for (std::string& id : split(event.get("unfenced"), ',')) unfenced_.emplace(event.get("hash"), std::move(id));
  if (event.kind != TraceKind::op_begin || event.get("action") != "start") return;
  const std::string resource{event.get("resource")};
  // With fencing disabled the peer only counts as down, and its return is handled as after any takeover.
  const bool has_no_proof = is_lone_start(event) || event.get("evidence").starts_with("off-");
  if (event.get("evidence").starts_with("off-") && is_unfenced_address(event.node, resource)) {
    taken_over_.insert(resource);
  } else if (may_take_over(event.node, resource) || (has_no_proof && is_stateless(event.node, resource))) {
    taken_over_.insert(resource);
    if (!node(event.node).has_met_peer) lone_copies_.emplace(resource, event.node);
  } else if (!is_beside_unfenced(event.node) && !is_taken_over_unseen(event.node, resource)) {
    taken_over_.erase(resource);
  }
}

const std::vector<std::string>* ClusterModel::stateless_addresses(NodeNumber id, const std::string& resource) const {
  if (stateless_.empty()) return nullptr;
  const auto found = stateless_.find({node(id).disk.committed, resource});
  return found == stateless_.end() ? nullptr : &found->second;
}

bool ClusterModel::is_beside_unfenced(NodeNumber id) const {
  const NodeNumber other = 3 - id;
  const auto may_run = [&](const std::string& boot) { return !excluded(id, other, boot, nullptr, false); };
  const bool has_followed = !node(id).followed.empty() && may_run(node(id).followed);
  return !node(id).view.contains(other) && (has_followed || std::ranges::any_of(recorded(id, other), may_run));
}

bool ClusterModel::is_taken_over_unseen(NodeNumber id, const std::string& resource) const {
  const NodeNumber other = 3 - id;
  return lone_copies_.contains({resource, other}) && !node(id).view.contains(other) && !node(other).has_met_peer &&
         !lied_about(node(other).boot);
}

bool ClusterModel::is_lone_start(const TraceEvent& start) const {
  const NodeModel& one = node(start.node);
  return one.view == std::set{start.node} && !one.has_met_peer && start.get("mode") == "inplace" &&
         start.get("evidence").empty();
}

bool ClusterModel::has_witnessed_loss(NodeNumber id) const {
  return node(id).lost_peer && node(id).quorate;
}

bool ClusterModel::is_on_its_own(NodeNumber id) const {
  constexpr Duration daemon_patience = 30s;
  const NodeModel& one = node(id);
  if (one.view != std::set{id}) return false;
  constexpr Duration order_takes = 100ms;  // a machine that appears cannot call back a start that is already ordered
  const bool has_just_appeared = one.alone_until && now_ - *one.alone_until <= order_takes;
  if (one.sees_machine && !has_just_appeared)
    return now_ - std::max(one.with_peer_until, one.daemon_changed) >= daemon_patience;
  return one.waits_for_all || (!one.lost_peer && !one.daemon_met_peer) || !one.has_met_peer;
}

bool ClusterModel::is_stateless(NodeNumber id, const std::string& resource) const {
  return std::ranges::any_of(in_force(now_, id), [&](const std::string& hash) {
    return stateless_.contains({hash, resource}) || stateless_clones_.contains({hash, resource});
  });
}

bool ClusterModel::is_unfenced_address(NodeNumber id, const std::string& resource) const {
  return unfenced_.contains({node(id).disk.committed, resource});
}

bool ClusterModel::may_take_over(NodeNumber id, const std::string& resource) const {
  const bool is_listed =
      stateless_addresses(id, resource) != nullptr || stateless_clones_.contains({node(id).disk.committed, resource});
  return is_listed && (has_witnessed_loss(id) || is_on_its_own(id)) && is_beside_unfenced(id);
}

void ClusterModel::on(Duration now, const TraceEvent& event) {
  now_ = now;
  if (event.kind == TraceKind::fault && event.get("fault") == "lie")
    lied_about_.insert(std::string{event.get("about")});
  if (event.kind == TraceKind::op_begin || event.kind == TraceKind::commit_durable || event.kind == TraceKind::config)
    follow_takeovers(event);
  if (event.node == 0) return;
  NodeModel& node = nodes_[event.node];
  switch (event.kind) {
    case TraceKind::boot:
      node = booted(std::move(node), event.boot, now);
      return;
    case TraceKind::power_off:
      std::erase_if(lone_copies_, [&](const Place& copy) { return copy.second == event.node; });
      node.on = node.daemon = node.paused = false;
      node.joined.clear();
      node.greeted.clear();
      node.end_view(now);
      node.daemon_changed = now;
      return;
    case TraceKind::store_load:  // what it still holds is traced anew; a damaged disk may have lost the rest
      node.evidence.clear();
      node.assumed.clear();
      node.disk.committed = event.get("hash");
      node.disk.damaged = event.text.contains("damaged");
      return;
    case TraceKind::truth_up:
      up_.emplace(event.get("resource"), event.node);
      return;
    case TraceKind::truth_down:
      up_.erase({std::string{event.get("resource")}, event.node});
      lone_copies_.erase({std::string{event.get("resource")}, event.node});
      return;
    case TraceKind::commit_durable:
      on_durable(now, node.disk, event);
      follow_clones(event);
      for (std::string& id : split(event.get("promoted_once"), ',')) promoted_once_.insert(std::move(id));
      if (event.get("step") == "join")
        node.noted[static_cast<NodeNumber>(number(event, "target"))] = event.get("target_boot");
      return;
    case TraceKind::proc_start:
    case TraceKind::proc_exit:
      if (event.get("process") != "duetd") return;
      node.daemon = event.kind == TraceKind::proc_start;
      node.daemon_changed = now;
      node.daemon_met_peer = false;
      // A node on which the cluster was stopped starts anew, as after a boot.
      if (event.get("clean") == "yes" && event.get("why").starts_with("stop"))
        node.has_met_peer = node.lost_peer = false;
      node.joined.clear();
      node.greeted.clear();
      node.end_view(now);
      return;
    case TraceKind::pause:
    case TraceKind::resume:
      node.paused = event.kind == TraceKind::pause;
      node.pause_changed = now;
      return;
    case TraceKind::view:
      return on_view(now, node, event);
    case TraceKind::join:
      if (event.get("step") == "snapshot") node.disk.damaged = false;
      return on_join(node, event);
    case TraceKind::evidence:
      return on_evidence(node, event);
    default:
      return;
  }
}

void ClusterModel::on_view(Duration now, NodeModel& node, const TraceEvent& event) {
  if (event.text.contains("quorate")) {
    const bool quorate = event.get("quorate") == "yes";
    if (quorate != node.quorate) node.quorate_changed = now;
    node.quorate = quorate;
    node.waits_for_all = event.get("waits_for_all") == "yes";
  }
  const bool lacks_machine = event.text.contains("corosync") && split(event.get("corosync"), ',').size() < 2;
  if (event.text.contains("corosync") && !std::exchange(node.sees_machine, !lacks_machine)) node.alone_until = now;
  if (lacks_machine || event.get("reason") == "node_down") node.lost_peer = node.has_met_peer;
  if (!event.text.contains("members")) return;
  node.end_view(now);
  for (const std::string& member : split(event.get("members"), ',')) {
    node.view.insert(static_cast<NodeNumber>(to_number(member)));
  }
  node.view_at = now;
  ++node.views;
  const auto forget = [&](NodeNumber member) {
    node.joined.erase(member);
    node.greeted.erase(member);
  };
  for (const NodeNumber member : {1U, 2U}) {
    if (!node.view.contains(member)) forget(member);
  }
  if (event.text.contains("left")) forget(static_cast<NodeNumber>(number(event, "left")));
  for (const std::string& member : split(event.get("joined"), ',')) {
    forget(static_cast<NodeNumber>(to_number(member)));
  }
}

void ClusterModel::on_join(NodeModel& node, const TraceEvent& event) {
  const auto member = static_cast<NodeNumber>(number(event, "member"));
  const std::string boot{event.get("member_boot")};
  const std::string_view step = event.get("step");
  if (step == "hello") node.greeted[member] = boot;
  if (step == "snapshot" && node.greeted.contains(3 - event.node)) node.followed = node.greeted.at(3 - event.node);
  if (step == "parted") {  // corosync still has it in the view
    node.joined.erase(member);
    node.greeted.erase(member);
  }
  if (step == "recorded" || step == "joined") recorded_[{event.node, member}].insert(boot);
  if (step != "joined") return;
  node.joined[member] = boot;
  node.assumed.erase(boot_key(member, boot));
  node.evidence.erase(boot_key(member, boot));  // it is back: what was true of it (E5) is over
  if (node.view.size() > 1) {
    node.has_met_peer = node.daemon_met_peer = true;
    node.lost_peer = false;
  }
  if (member != event.node) return;
  // The joiner itself: whoever it met there and had joined before is joined to it, too.
  for (const auto& [other, other_boot] : node.greeted) {
    const auto& there = nodes_[other].joined;
    const auto self = there.find(other);
    if (!node.view.contains(other) || self == there.end() || self->second != other_boot) continue;
    node.joined[other] = other_boot;
    recorded_[{event.node, other}].insert(other_boot);
    node.evidence.erase(boot_key(other, other_boot));
    node.assumed.erase(boot_key(other, other_boot));
  }
}

const NodeModel& ClusterModel::node(NodeNumber id) const {
  static const NodeModel unknown;
  const auto found = nodes_.find(id);
  return found == nodes_.end() ? unknown : found->second;
}

std::vector<std::string> ClusterModel::in_force(Duration now, NodeNumber id) const {
  const DiskModel& disk = node(id).disk;
  std::vector<std::string> hashes{disk.committed};
  if (!disk.prepared.empty()) hashes.push_back(disk.prepared);
  for (const auto& [until, hash] : disk.former) {
    if (now - until < order_life) hashes.push_back(hash);
  }
  return hashes;
}

bool ClusterModel::is_over(NodeNumber id, const std::string& boot) const {
  const NodeModel& one = node(id);
  return !one.on || one.boot != boot;
}

std::size_t ClusterModel::age(NodeNumber id, const std::string& boot) const {
  const auto& boots = node(id).boots;
  const auto found = std::find(boots.begin(), boots.end(), boot);
  return found == boots.end() ? 0 : static_cast<std::size_t>(found - boots.begin()) + 1;
}

bool ClusterModel::excluded(NodeNumber holder, NodeNumber id, const std::string& boot,
                            const std::string& resource) const {
  return excluded(holder, id, boot, &resource, false);
}

bool ClusterModel::proved(NodeNumber holder, NodeNumber id, const std::string& boot) const {
  return excluded(holder, id, boot, nullptr, true);
}

bool ClusterModel::excluded(NodeNumber holder, NodeNumber id, const std::string& boot, const std::string* resource,
                            bool proof) const {
  const NodeModel& one = node(holder);
  const std::size_t from = age(id, boot);
  const auto has_later = [&](const std::map<NodeNumber, std::string>& hellos) {
    return from != 0 && hellos.contains(id) && age(id, hellos.at(id)) > from;
  };
  if (has_later(one.greeted) || has_later(one.noted)) return true;  // E4: its hello is here, or on the disk
  const auto& boots = node(id).boots;
  for (std::size_t i = from == 0 ? boots.size() : from - 1; i < boots.size(); ++i) {
    const std::string key = boot_key(id, boots[i]);
    const auto held = one.evidence.find(key);
    const bool about_it = held != one.evidence.end() && !(resource != nullptr && held->second.contains(*resource));
    if (about_it && !(proof && one.assumed.contains(key))) return true;
    if (i + 1 > from && from != 0 && recorded(holder, id).contains(boots[i])) return true;  // E4: a later boot joined
  }
  return false;
}

const std::set<std::string>& ClusterModel::recorded(NodeNumber holder, NodeNumber id) const {
  static const std::set<std::string> none;
  const auto found = recorded_.find({holder, id});
  return found == recorded_.end() ? none : found->second;
}

}  // namespace duet::checker
