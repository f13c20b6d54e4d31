// SPDX-License-Identifier: Apache-2.0
// See reason.hpp.
#include "core/model/reason.hpp"

namespace duet {

std::string_view to_string(Reason reason) {
  // clang-format off
  switch (reason) {
    case Reason::node_down: return "node_down";
    case Reason::node_unclean: return "node_unclean";
    case Reason::node_absent: return "node_absent";
    case Reason::node_joining: return "node_joining";
    case Reason::node_leaving: return "node_leaving";
    case Reason::standby: return "standby";
    case Reason::standby_on_fail: return "standby_on_fail";
    case Reason::to_be_fenced: return "to_be_fenced";
    case Reason::unfit: return "unfit";
    case Reason::unhealthy: return "unhealthy";
    case Reason::maintenance: return "maintenance";
    case Reason::location: return "location";
    case Reason::opt_in: return "opt_in";
    case Reason::hard_failure: return "hard_failure";
    case Reason::start_failed: return "start_failed";
    case Reason::migration_threshold: return "migration_threshold";
    case Reason::on_fail_ban: return "on_fail_ban";
    case Reason::unavailable: return "unavailable";
    case Reason::caused_fencing: return "caused_fencing";
    case Reason::crash_loop: return "crash_loop";
    case Reason::tracker: return "tracker";
    case Reason::disabled: return "disabled";
    case Reason::stop_all: return "stop_all";
    case Reason::fatal: return "fatal";
    case Reason::on_fail_stop: return "on_fail_stop";
    case Reason::no_quorum: return "no_quorum";
    case Reason::no_node: return "no_node";
    case Reason::unmanaged: return "unmanaged";
    case Reason::stop_failed: return "stop_failed";
    case Reason::not_executed: return "not_executed";
    case Reason::on_fail_block: return "on_fail_block";
    case Reason::multiple_active: return "multiple_active";
    case Reason::second_copy: return "second_copy";
    case Reason::moved: return "moved";
    case Reason::only_node: return "only_node";
    case Reason::score: return "score";
    case Reason::active: return "active";
    case Reason::company: return "company";
    case Reason::balance: return "balance";
    case Reason::lowest_id: return "lowest_id";
    case Reason::stays_for_now: return "stays_for_now";
    case Reason::awaits_instance: return "awaits_instance";
    case Reason::failback_delay: return "failback_delay";
    case Reason::mute_instance: return "mute_instance";
    case Reason::held: return "held";
    case Reason::priority: return "priority";
    case Reason::probe: return "probe";
    case Reason::recover: return "recover";
    case Reason::changed: return "changed";
    case Reason::stop: return "stop";
    case Reason::may_run: return "may_run";
    case Reason::no_fencing: return "no_fencing";
    case Reason::unsafe: return "unsafe";
    case Reason::fork: return "fork";
    case Reason::deletion: return "deletion";
    case Reason::group: return "group";
    case Reason::order: return "order";
    case Reason::colocation: return "colocation";
    case Reason::serialize: return "serialize";
    case Reason::instance: return "instance";
    case Reason::clone_max: return "clone_max";
    case Reason::promotion_score: return "promotion_score";
    case Reason::promotion_lock: return "promotion_lock";
    case Reason::phase: return "phase";
    case Reason::notification: return "notification";
    case Reason::migration: return "migration";
    case Reason::frozen_locks: return "frozen_locks";
    case Reason::address_in_use: return "address_in_use";
    case Reason::taken_over: return "taken_over";
  }
  // clang-format on
  return {};
}

}  // namespace duet
