// SPDX-License-Identifier: Apache-2.0
// See attributes.hpp.
#include "core/node/config/attributes.hpp"

#include <algorithm>

#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/model/config/ties.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/reports/public_text.hpp"
#include "core/model/state/node_attributes.hpp"
#include "core/model/state/script_state.hpp"

namespace duet::node {

namespace {

constexpr std::size_t deletions_released_at_once = 32;

bool needs_receipt(const AttributeWrite& write) {
  return !ends_with_boot(write.key.kind) || !write.value;
}

Sentence attribute_value(const ClusterConfig& config, const std::string& name, const std::string& value) {
  const bool is_public =
      is_script_attribute(name) || (!is_secret(name) && PublicText{config}.attribute(name, value) == value);
  return is_public ? vouched(value) : quotation(value);
}

}  // namespace

void AttributeStore::load(const StoreImage& stored) {
  for (const AttributeWrite& write : stored.attributes) {
    registers_.insert_or_assign(write.key, Register{write, write.stamp});
    clock_ = std::max(clock_, write.stamp.clock);
  }
}

BootId AttributeStore::boot_of(NodeId node) const {
  return node == self() ? step_.incarnation().boot : state_.node(node).incarnation.boot;
}

std::optional<Error> AttributeStore::refusal(const WriteAttribute& request) const {
  const AttributeKey& key = request.key;
  const std::string name = escape_line(key.name, 80);
  if (key.kind != AttributeKind::cluster && config_.effective().node(key.node) == nullptr) {
    return Error{Errc::not_found, formatted("no such node: {}", key.node.get()), {}, "duet status nodes"};
  }
  const auto known = registers_.find(key);
  const bool is_lock = key.kind == AttributeKind::cluster && key.name.starts_with(promotion_lock_name(""));
  if (is_lock && request.value && known != registers_.end() &&
      known->second.write.value.value_or(*request.value) != *request.value) {
    return Error{Errc::refused, formatted("{} already names another node", name), "the data on this one is outdated",
                 "wait for the resynchronisation, or delete the attribute"};
  }
  if (request.value && !registers_.contains(key) && registers_.size() >= limits::attributes) {
    return Error{Errc::limit, formatted("the attribute {} cannot be added", name),
                 formatted("agents have already written {} different ones", limits::attributes),
                 "find the agent that keeps using new names: duet status --full"};
  }
  return std::nullopt;
}

void AttributeStore::ask(ClientId client, const WriteAttribute& request) {
  if (auto error = refusal(request)) return answer_error(client, std::move(*error));
  const AttributeKey& key = request.key;
  const BootId boot = ends_with_boot(key.kind) ? boot_of(key.node) : BootId{};
  const auto known = registers_.find(key);
  const bool is_known = known != registers_.end() && known->second.write.boot == boot;
  const bool changes = is_known ? known->second.write.value != request.value : request.value.has_value();
  if (changes) write_anew(request, boot);
  if (ends_with_boot(key.kind) || (!changes && !is_known)) return answer(client, new_reply());
  const Instant peer_deadline = changes ? now() + limits::attribute_copy_wait : now();
  callers_.push_back({client, key, registers_.at(key).write.stamp, peer_deadline});
}

void AttributeStore::set_own(const std::string& name, const std::string& value) {
  if (own_value(name) == value) return;
  const WriteAttribute request{{AttributeKind::transient, self(), name},
                               value.empty() ? std::nullopt : std::optional{value}};
  if (!refusal(request)) write_anew(request, boot_of(self()));
}

std::string AttributeStore::own_value(const std::string& name) const {
  const auto known = registers_.find({AttributeKind::transient, self(), name});
  const bool is_known = known != registers_.end() && known->second.write.boot == boot_of(self());
  return is_known ? known->second.write.value.value_or("") : "";
}

std::vector<std::string> AttributeStore::own_names() const {
  std::vector<std::string> names;
  for (const auto& [key, known] : registers_) {
    if (key.kind == AttributeKind::transient && key.node == self()) names.push_back(key.name);
  }
  return names;
}

void AttributeStore::write_anew(const WriteAttribute& request, const BootId& boot) {
  const AttributeKey& key = request.key;
  const auto known = registers_.find(key);
  const bool is_known = known != registers_.end() && known->second.write.boot == boot;
  const std::uint32_t epoch =
      std::max(config_.chain().solo_base().epoch, is_known ? known->second.write.stamp.epoch : 0);
  adopt({key, request.value, {epoch, clock_ + 1, self()}, boot, request.delay});
  step_.log(Level::info,
            formatted("attribute {}{} ", escape_line(key.name, 80),
                      key.kind == AttributeKind::cluster ? "" : " of " + name_of(key.node)),
            request.value
                ? worded("is now {}", attribute_value(config_.effective(), key.name, *request.value).escaped(200))
                : worded("is deleted"));
  step_.status_changed();
}

bool AttributeStore::clear_transient() {
  const auto is_own = [this](const AttributeKey& key) { return key.node == self() && ends_with_boot(key.kind); };
  if (!clearing_until_) {  // once, so that a program that keeps writing does not hold up the leave
    clearing_until_ = now() + limits::attribute_copy_wait;
    for (const auto& [key, known] : registers_) {
      if (is_own(key) && known.write.value) write_anew({key, std::nullopt}, boot_of(self()));
    }
    poll();
  }
  const bool is_stored = std::ranges::all_of(registers_, [&](const auto& item) {
    return !is_own(item.first) || item.second.stored == item.second.write.stamp;
  });
  if (is_stored || now() >= *clearing_until_) return true;
  step_.wake_at(*clearing_until_);
  return false;
}

void AttributeStore::adopt(const AttributeWrite& write) {
  clock_ = std::max(clock_, write.stamp.clock);
  const auto [item, is_new] = registers_.try_emplace(write.key, Register{write});
  if (!is_new && item->second.write.boot != write.boot) {
    item->second = Register{write};
  } else if (!is_new && write.stamp <= item->second.write.stamp) {
    return;
  }
  item->second.write = write;
  item->second.owes_receipt = write.stamp.writer != self() && needs_receipt(write);
  unstored_ = true;
  in_step_ = false;
}

void AttributeStore::apply(StateWriter& writer, const AttributeWrite& write) {
  const std::string* before = attribute_in_force(state_, write.key);
  const bool differs = before != nullptr ? *before != write.value : write.value.has_value();
  if (!writer.merge_attribute(write)) return;
  adopt(write);
  if (differs && state_.attributes.at(write.key).in_force == write.value) record_as_cause(write);
}

void AttributeStore::apply(StateWriter& writer, const AttributeSettled& settled) {
  for (const auto& [key, attribute] : state_.attributes) {
    if (key.name == settled.name && attribute.in_force != attribute.newest.value) record_as_cause(attribute.newest);
  }
  writer.settle_attribute(settled.name);
}

/// Logs the write as the cause of the operations that follow from it. A promotion score that is written during a
/// failover or an operation is not logged, because it belongs to the cause of that failover or operation.
void AttributeStore::record_as_cause(const AttributeWrite& write) {
  const ClusterConfig& config = config_.committed();
  const AttributeKey& key = write.key;
  if (key.kind == AttributeKind::hidden || key.kind == AttributeKind::cluster) return;
  std::vector<ObjectId> readers;
  for (const LocationRule& rule : config.rules) {
    if (rule.score_attribute == key.name || rule.expression.contains(key.name)) readers.push_back(rule.resource);
  }
  for (const auto& [id, resource] : state_.resources) {
    if (!resource.cloned || key.name != promotion_score_name(id) || state_.joined().size() < 2) continue;
    if (std::ranges::none_of(resource.on, [](const auto& place) { return place.second.pending.has_value(); }))
      readers.push_back(id);
  }
  Sentence text;

  for (const Tracker& tracker : is_script_attribute(key.name) ? trackers_of(config) : std::vector<Tracker>{}) {
    if (tracker.is_implied() || tracker.attribute() != key.name || !write.value) continue;
    readers.push_back(tracker.owner);
    text = vouched(verdict_sentence(tracker, TrackerVerdict::read(*write.value), name_of(key.node)));
  }
  const bool concerns_all = key.name.starts_with(health_prefix) && has_health_strategy(config);
  if (readers.empty() && !concerns_all) return;
  if (text.empty()) {
    text = worded("{} is now {}", vouched(key.name).escaped(80),
                  attribute_value(config, key.name, write.value.value_or("unset")).escaped(80));
  }
  events_.record_trigger({.kind = EventKind::node, .node = key.node},
                         {EventAction::check, EventResult::requested, text},
                         concerns_all ? std::nullopt : std::optional{related_primitives(config, readers)});
}

void AttributeStore::apply(StateWriter& writer, NodeId sender, const AttributeStored& stored) {
  const bool forgotten = sender == stored.stamp.writer && writer.forget_deletion(stored.key, stored.stamp);
  const auto found = registers_.find(stored.key);
  if (found == registers_.end()) return;
  if (sender != self()) found->second.peer_stored = stored.stamp;
  if (is_crowded()) unstored_ = true;
  if (!forgotten || found->second.write.stamp != stored.stamp) return;
  std::erase_if(callers_, [&](const Caller& caller) {
    if (caller.key == stored.key) answer(caller.client, new_reply());
    return caller.key == stored.key;
  });
  ended_.push_back(found->second.write);
  registers_.erase(found);
  unstored_ = true;
}

bool AttributeStore::is_crowded() const {
  return registers_.size() > limits::attributes / 2;
}

/// Once both disks have a deletion, no older value can return. The deletion itself can return from a disk that still
/// has it, so later writes must supersede it. The newest deletion of each kind and node is kept to preserve the clock.
void AttributeStore::release_deletions() {
  std::map<std::pair<AttributeKind, NodeId>, Register*> newest;
  std::size_t under_way = 0;
  for (auto& [key, known] : registers_) {
    const AttributeStamp stamp = known.write.stamp;
    const bool on_both_disks = stamp.writer == self() && known.stored == stamp && known.peer_stored == stamp;
    if (known.write.value || !on_both_disks || attribute_in_force(state_, key) != nullptr ||
        stamp.epoch > config_.chain().solo_base().epoch)
      continue;
    Register* older = &known;
    Register*& kept = newest[{key.kind, key.node}];
    if (kept == nullptr || kept->write.stamp.clock < stamp.clock) std::swap(kept, older);
    if (older == nullptr) continue;
    const AttributeWrite& write = older->write;
    if (older->released != write.stamp && channel_.send(AttributeStored{write.key, write.stamp}))
      older->released = write.stamp;
    if (++under_way == deletions_released_at_once) return;
  }
}

bool AttributeStore::is_member() const {
  const NodeState& own = state_.node(self());
  if (mutant::active("RM3") && own.membership != Membership::joined) return false;
  return own.membership != Membership::absent && own.incarnation == step_.incarnation();
}

void AttributeStore::compare_with_state() {
  if (channel_.is_merging()) return;
  std::erase_if(registers_, [this](const auto& item) {
    const AttributeWrite& write = item.second.write;
    if (!ends_with_boot(write.key.kind) || write.boot == boot_of(write.key.node)) return false;
    ended_.push_back(write);
    return unstored_ = true;
  });
  for (const auto& [key, attribute] : state_.attributes) adopt(attribute.newest);
  if (registers_.empty()) in_step_ = true;
  if (in_step_ || !channel_.can_send() || !is_member()) return;
  for (auto& [key, known] : registers_) {
    const auto shared = state_.attributes.find(key);
    const bool is_shared = shared != state_.attributes.end() && shared->second.newest.stamp == known.write.stamp;
    if (!is_shared && known.sent != known.write.stamp && channel_.send(known.write)) known.sent = known.write.stamp;
  }
  in_step_ = true;
  unstored_ = true;  // receipts can be sent now
}

void AttributeStore::store() {
  if (retry_at_ && now() < *retry_at_) return step_.wake_at(*retry_at_);
  unstored_ = false;
  std::vector<StoreRecord> records;
  for (const AttributeWrite& write : ended_) {
    if (!registers_.contains(write.key)) records.emplace_back(StoreAttribute{write, false});
  }
  ended_.clear();  // if their removal fails, the next duetd removes them
  for (auto& [key, known] : registers_) {
    if (known.stored != known.write.stamp) {
      records.emplace_back(StoreAttribute{known.write});
    } else if (in_step_ && (!ends_with_boot(key.kind) || is_crowded()) && std::exchange(known.owes_receipt, false)) {
      channel_.send(AttributeStored{key, known.stored});
    }
  }
  if (in_step_ && is_crowded()) release_deletions();
  if (records.empty()) return;
  writing_ = true;
  writes_.write_once(records, [this, records](bool ok, const std::string& error) { stored(records, ok, error); });
}

void AttributeStore::stored(const std::vector<StoreRecord>& records, bool ok, const std::string& error) {
  writing_ = false;
  unstored_ = true;
  if (ok) {
    retry_at_.reset();
    for (const StoreRecord& record : records) {
      const auto& [write, keep] = std::get<StoreAttribute>(record);
      const auto found = registers_.find(write.key);
      if (keep && found != registers_.end()) found->second.stored = write.stamp;
    }
    return;
  }
  if (!retry_at_) step_.log(Level::error, "cannot write attributes to disk, retrying: " + error);
  retry_at_ = now() + write_retry;
  for (const Caller& caller : std::exchange(callers_, {})) {
    answer_error(caller.client, {Errc::storage, "the attribute is set, but would not survive a reboot", error,
                                 "free disk space on this node; the write is retried every second"});
  }
}

void AttributeStore::answer_callers() {
  const auto peer = config_.peer();
  const bool has_peer = peer && state_.node(*peer).membership == Membership::joined;
  std::erase_if(callers_, [&](const Caller& caller) {
    const Register& known = registers_.at(caller.key);
    if (known.stored < caller.stamp && !mutant::active("RM5")) return false;
    if (has_peer && known.peer_stored < caller.stamp && now() < caller.peer_deadline) {
      step_.wake_at(caller.peer_deadline);
      return false;
    }
    AdminReply reply = new_reply();
    reply.emergency = known.peer_stored < caller.stamp;
    answer(caller.client, std::move(reply));
    return true;
  });
}

void AttributeStore::poll() {
  if (!in_step_) compare_with_state();
  if (unstored_ && !writing_) store();
  if (!callers_.empty()) answer_callers();
}

void AttributeStore::add_unpublished(ClusterState& copy) const {
  for (const auto& [key, known] : registers_) {
    if (ends_with_boot(key.kind) && known.write.boot != boot_of(key.node)) continue;
    AttributeState& attribute = copy.attributes[key];
    if (known.write.stamp <= attribute.newest.stamp) continue;
    if (attribute.newest.stamp.clock == 0 || known.write.delay == Duration{0}) attribute.in_force = known.write.value;
    attribute.newest = known.write;
  }
}

void AttributeStore::on_new_epoch() {
  for (auto& [key, known] : registers_) {
    known.sent = known.released = {};
    known.owes_receipt = known.write.stamp.writer != self() && needs_receipt(known.write);  // peer's duetd may be new
  }
  in_step_ = false;
}

void AttributeStore::check() const {
  for (const auto& [key, known] : registers_)
    DUET_INVARIANT(key == known.write.key && known.write.stamp.clock <= clock_);
  for (const Caller& caller : callers_) DUET_INVARIANT(registers_.contains(caller.key));
}

}  // namespace duet::node
