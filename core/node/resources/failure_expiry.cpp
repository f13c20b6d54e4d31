// SPDX-License-Identifier: Apache-2.0
// See failure_expiry.hpp.
#include "core/node/resources/failure_expiry.hpp"

#include <algorithm>
#include <set>

#include "core/model/config/network_need.hpp"
#include "core/model/config/ties.hpp"
#include "core/policy/missing_software.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

constexpr Duration expiry_resend = 5s;  ///< in case the message is lost

}  // namespace

void FailureExpiry::poll() {
  if (!plan_status_.is_new() && timers_.empty()) return;  // a new failure or timeout changes the plan
  std::set<std::pair<ObjectId, NodeId>> expiring;
  for (const auto& [id, resource] : state_.resources) {
    const bool fine = std::ranges::all_of(resource.on, [](const auto& item) { return item.second.failures.empty(); });
    const Primitive* primitive = fine ? nullptr : config_.primitive(id);
    if (primitive == nullptr) continue;
    for (const auto& [node, on] : resource.on) {
      const auto timeout = failure_expiry(config_.effective(), *primitive, on);
      if (!timeout) continue;
      expiring.insert({id, node});
      advance(id, node, on, *timeout);
    }
  }
  std::erase_if(timers_, [&](const auto& item) { return !expiring.contains(item.first); });
}

void FailureExpiry::advance(const ObjectId& resource, NodeId node, const ResourceOnNode& on, Duration timeout) {
  std::int64_t last = 0;
  std::int64_t count = 0;
  for (const FailureRecord& failure : on.failures) {
    last = std::max(last, failure.last.unix_ms);
    count += failure.count;
  }
  const Timer fresh{last + count, now()};
  Timer& timer = timers_.try_emplace({resource, node}, fresh).first->second;
  if (timer.failures != fresh.failures) timer = fresh;
  const bool over = now() >= timer.since + timeout && acting_coordinator(state_) == self();
  if (over && channel_.send(FailureExpired{resource, node})) timer.since = now() + expiry_resend - timeout;
  step_.wake_at(timer.since + timeout);
}

void FailureExpiry::apply(StateWriter& writer, const FailureExpired& expired) {
  const ResourceOnNode* on = state_.find(expired.resource, expired.node);
  const Primitive* primitive = config_.committed().primitive(expired.resource);
  const bool was_missing =
      on != nullptr && primitive != nullptr && awaits_software(config_.committed(), *primitive, *on);
  if (!writer.expire_failures(config_.committed(), expired)) return;
  if (expired.node == self()) executor_.tell_again(expired.resource);  // the resource may still be failing
  const bool network = expired.cause == FailureExpired::Cause::network_back;
  const char* detail = expired.cause == FailureExpired::Cause::retry ? "its failed start is tried again" : "";
  if (network && was_missing && !network_need(primitive->agent, primitive->parameters))
    detail = "its ban is lifted: a probe has found what was missing";
  events_.record_trigger({.kind = EventKind::resource, .node = expired.node, .subject = expired.resource},
                         {network ? EventAction::clear : EventAction::expire, EventResult::ok, detail},
                         related_primitives(config_.committed(), {expired.resource}));
}

}  // namespace duet::node
