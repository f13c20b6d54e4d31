// SPDX-License-Identifier: Apache-2.0
// When a resource that has failed is tried again: later if it is in a crash loop, at once if its network is back.
#include <algorithm>

#include "core/base/limits.hpp"
#include "core/node/impl.hpp"
#include "core/policy/crash_loop.hpp"

namespace duet {

namespace {

/// For the failed result, which duet-execd sent before its hint, to come back through the stream.
constexpr Duration network_hint_lasts = 10s;
constexpr Duration resend_after = 5s;

bool is_banned_by_failure(const ResourceOnNode& place) {
  return place.hard_ban || place.unavailable ||
         std::ranges::count(place.failures, Action::start, &FailureRecord::action) > 0;
}

}  // namespace

void NodeCore::Impl::count_quick_failure(NodeId node, const OpResult& result, const FailureEffect& effect) {
  ResourceOnNode& on = state_.resources[result.resource].on[node];
  if (result.action == Action::start && node == identity_.id) retries_.started.insert_or_assign(result.resource, now_);
  const bool restarts = effect.counts > 0 && effect.counts < Score::infinite;
  if (!restarts || state_.first_release_rules) return;
  const bool quick = result.action == Action::start || result.soon_after_start;
  on.quick_failures = quick ? std::min<std::uint32_t>(on.quick_failures + 1, Score::infinite) : 0;
  retries_.failed.insert_or_assign({result.resource, node}, now_);
}

bool NodeCore::Impl::is_soon_after_start(const ObjectId& resource) const {
  const auto started = retries_.started.find(resource);
  return started != retries_.started.end() && now_ - started->second < limits::stable_after;
}

/// Only the coordinator's clock decides: the delay is not part of the shared state.
bool NodeCore::Impl::start_is_delayed(const PlannedOp& op) {
  const ResourceOnNode* on = state_.find(op.resource, op.node);
  const auto failed = retries_.failed.find({op.resource, op.node});
  if (on == nullptr || failed == retries_.failed.end()) return false;
  const Instant due = failed->second + restart_delay(*on);
  wake_at(due);
  return now_ < due;
}

void NodeCore::Impl::note_network_back(const ObjectId& resource) {
  retries_.network_back.insert_or_assign(resource, now_ + network_hint_lasts);
}

void NodeCore::Impl::maintain_retries() {
  if (plan_is_new_) {
    std::erase_if(retries_.started, [this](const auto& item) { return !state_.resources.contains(item.first); });
    std::erase_if(retries_.failed, [this](const auto& item) { return !state_.resources.contains(item.first.first); });
    std::map<ObjectId, Instant> stable_at;
    for (const auto& [id, resource] : state_.resources) {
      const auto on = resource.on.find(identity_.id);
      if (on == resource.on.end() || on->second.quick_failures == 0) continue;
      if (on->second.activity != Activity::running || on->second.pending) continue;
      const auto known = retries_.stable_at.find(id);
      stable_at[id] = known == retries_.stable_at.end() ? now_ + limits::stable_after : known->second;
    }
    retries_.stable_at = std::move(stable_at);
  }
  for (auto& [id, due] : retries_.stable_at) {
    if (now_ >= due && send(FailureExpired{id, identity_.id, FailureExpired::Cause::stable})) due = now_ + resend_after;
    wake_at(due);
  }
  std::erase_if(retries_.network_back, [this](const auto& hint) {
    const ResourceOnNode* on = state_.find(hint.first, identity_.id);
    const Primitive* primitive = effective_.primitive(hint.first);
    if (on == nullptr || primitive == nullptr || now_ > hint.second) return true;
    // Any other on-fail asks for an administrator.
    const bool retried = worst_on_fail(effective_, *primitive, *on).value_or(OnFail::restart) == OnFail::restart;
    return retried && is_banned_by_failure(*on) &&
           send(FailureExpired{hint.first, identity_.id, FailureExpired::Cause::network_back});
  });
}

}  // namespace duet
