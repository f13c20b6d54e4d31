// SPDX-License-Identifier: Apache-2.0
// See role_results.hpp.
#include "core/policy/role_results.hpp"

#include <algorithm>

#include "core/base/mutant.hpp"
#include "core/model/config/clone.hpp"

namespace duet {

namespace {

constexpr std::int32_t generic_error = 1;
constexpr std::int32_t not_running_code = 7;
constexpr std::int32_t failed_promoted = 9;

bool says_promoted(std::int32_t code) {
  return code == 8 || code == 191;
}

bool says_unpromoted(std::int32_t code) {
  return code == 0 || code == 190;
}

void set_role(FailureEffect& effect, Promotion promotion, std::optional<bool> may_be_promoted) {
  effect.promotion = promotion;
  effect.may_be_promoted = may_be_promoted;
}

/// on-fail=demote: the instance keeps running, unless it is known not to.
void spare_instance(std::int32_t code, FailureEffect& effect) {
  if (effect.on_fail != OnFail::demote || code == not_running_code || effect.hard_ban || effect.fatal) return;
  effect.activity = Activity::running;
  effect.needs_stop = false;
}

void of_role_probe(std::int32_t code, FailureEffect& effect) {
  if (says_promoted(code)) return set_role(effect, Promotion::promoted, true);
  if (code == failed_promoted) return set_role(effect, Promotion::failed, true);
  if (!effect.failure) return set_role(effect, Promotion::none, false);
  effect.may_be_promoted = true;
}

/// A recurring monitor never proves that an instance is not promoted: a notification may bring it back.
void of_role_monitor(bool promoted_expected, std::int32_t code, FailureEffect& effect) {
  const bool seen_promoted = says_promoted(code) || code == failed_promoted;
  if (!effect.failure) {
    if (says_promoted(code)) return set_role(effect, Promotion::promoted, true);
    effect.promotion = Promotion::none;
  } else if (effect.on_fail != OnFail::ignore && (promoted_expected || seen_promoted)) {
    set_role(effect, Promotion::failed, true);
    spare_instance(code, effect);
  }
}

}  // namespace

bool expects_promoted(const Primitive& primitive, Action action, Duration interval) {
  return action == Action::monitor && std::ranges::any_of(primitive.operations, [&](const Operation& operation) {
           return operation.action == "monitor" && operation.interval == interval &&
                  role_of(operation) == ResourceRole::promoted;
         });
}

bool has_failed_in_role(const Primitive& primitive, const ResourceOnNode& place) {
  if (place.quick_failures == 0 || place.promotion == Promotion::promoted || place.failures.empty()) return false;
  // All these times are of one node's clock, and the answer changes no shared state.
  const auto last =
      std::ranges::max_element(place.failures, {}, [](const FailureRecord& one) { return one.last.unix_ms; });
  return last->action == Action::promote || expects_promoted(primitive, last->action, last->interval);
}

std::int32_t code_without_role(Action action, bool promoted_expected, bool unmanaged, std::int32_t code) {
  if (action == Action::probe || (action == Action::monitor && unmanaged)) return code;
  const bool wrong_role = promoted_expected ? says_unpromoted(code) : says_promoted(code);
  return wrong_role ? generic_error : code;
}

void add_role_effect(Action action, bool promoted_expected, std::int32_t code, FailureEffect& effect) {
  effect.promoted_expected = promoted_expected;
  switch (action) {
    case Action::probe:
      return of_role_probe(code, effect);
    case Action::monitor:
      return of_role_monitor(promoted_expected, code, effect);
    case Action::start:
      if (says_promoted(code) || code == failed_promoted) set_role(effect, Promotion::failed, true);
      return;
    case Action::stop:
      if (!effect.failure) set_role(effect, Promotion::none, false);
      return;
    case Action::promote:
      if (!effect.failure || effect.on_fail == OnFail::ignore) return set_role(effect, Promotion::promoted, true);
      set_role(effect, Promotion::failed, true);
      return spare_instance(code, effect);
    case Action::demote:
      // A demote is not retried: after a failure only the stop proves that the role is free.
      return set_role(effect, Promotion::none, effect.failure && !mutant::active("RM2"));
    case Action::notify:
    case Action::migrate_to:
    case Action::migrate_from:
    case Action::reload:
      return;
  }
}

}  // namespace duet
