// SPDX-License-Identifier: Apache-2.0
// Typed events of what a node did and of what really happened, in one form for simulator and lab (invariants.md section
// 2). Times are added by whoever records them. The checkers read nothing else.
#pragma once

#include <cstdint>
#include <cstring>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace duet {

enum class TraceKind : std::uint8_t {
  boot,
  power_off,
  proc_start,
  proc_exit,
  pause,
  resume,
  view,
  op_begin,
  op_end,
  truth_up,
  truth_down,
  fence_cause,
  fence_delay,
  fence_dispatch,
  dev_result,
  fence_done,
  fence_cancel,
  clean_leave,
  join,
  commit_propose,
  commit_durable,
  commit_ack,
  store_load,
  admin_req,
  admin_resp,
  msg_send,
  msg_recv,
  msg_reject,
  evidence,
  self_fence,
  assert_fail,
  decision,
  exec_begin,
  exec_end,
  exec_drop,
  resource_use,
  fault,
  expect,
  digest,
  account,
  config,
};

/// Name -> text, in the order in which they were given. They are few, so they lie side by side: a run of the simulator
/// makes, copies and searches ten thousand of these.
class TraceText {
 public:
  using Item = std::pair<std::string, std::string>;
  TraceText() = default;
  TraceText(std::initializer_list<Item> items);

  std::string& operator[](std::string_view name);
  /// Empty if it is not there. Inline: the name is a literal, and comparing with it takes two instructions then.
  [[nodiscard]] std::string_view get(std::string_view name) const {
    for (const auto& [key, value] : items_) {
      if (key.size() == name.size() && std::memcmp(key.data(), name.data(), name.size()) == 0) return value;
    }
    return {};
  }
  [[nodiscard]] bool contains(std::string_view name) const;
  /// What is there already stays.
  void merge(TraceText more);
  [[nodiscard]] bool empty() const { return items_.empty(); }
  [[nodiscard]] auto begin() const { return items_.begin(); }
  [[nodiscard]] auto end() const { return items_.end(); }
  /// For people and files.
  [[nodiscard]] std::vector<Item> by_name() const;
  friend bool operator==(const TraceText& a, const TraceText& b) { return a.by_name() == b.by_name(); }

 private:
  std::vector<Item> items_;
};

/// Keys of `text` and `number`, as far as they apply to the kind. Absent = not known.
///   op_begin, op_end:  resource, action, op ("epoch.seq.giver", empty for recurring), interval_ms, status, rc, mode
///                      (normal | solo | inplace), evidence (ids, comma separated: every other boot that was excluded)
///   fence_*:           target, target_boot, cause, cause_kind (lost, stop_failed, ...), device, step, request
///   fence_cause:       also delay_ms: dispatched so long after it at the latest; asked: so many devices are asked for
///                      the power state before, 0 = none; if all say off it is dispatched at once
///   fence_done:        result (ok | failed), verified (yes | no)
///   evidence:          id, evidence_kind (E3 .. E7), target, target_boot
///   commit_*:          epoch, index, hash, request; commit_ack: required (nodes), mode (joined | solo)
///   view:              members (comma separated), ring, quorate
///   join:              member, member_boot, step (hello | forked | snapshot | recorded | joined)
///   decision:          rule, what, why; rule=device_answered: device, run (its first good check, or after a bad one)
///   exec_begin/end:    the executor's truth: an agent really began, ended: resource, action, op, run, status, rc
///   exec_drop:         duet-execd keeps the result of this stop no longer: as exec_end
///   resource_use:      lengths of what duetd keeps (core/node/services/observer.hpp); rest: nothing is under way
///   msg_send/recv:     body (order | op_result | snapshot | evidence), sender, sender_boot, ring, resource, action,
///                      target, op, highest, status, rc
///   commit_durable:    also step (entry | committed | solo): the transaction is on this node's disk; of an entry
///                      previous_hash, and devices: the fence devices with the nodes that they cover ("a:1,2;");
///                      step=stop_failed: resource, failed (yes | no), target_boot
///   store_load:        epoch, index, hash of the newest committed entry, damaged
///   admin_req/resp:    client, what, target, result (ok | failed | unknown), code, epoch, index
///   dev_result:        device, action, target, target_boot (what the device really did it to), run, rc, took_ms (since
///                      the agent was called)
///   fault:             fault (name of the fault table), target, step (begin | end), length_ms
///   expect:            rule (L1 ..), what (running | stopped | joined | quiet | fenced), resource, nodes, since_ns
///   digest:            place (ring and number in it), digest: of the shared state there, while joined
///   account:           only of the simulator; tests/checker/account.cpp has the keys
///   proc_start, _exit: process (duetd, corosync, duet-execd)
///   config:            what S4, S11 and S14 are checked against, as compact text: groups ("a,b;c"), orders ("a>b;"),
///                      together ("dependent>base;", score INFINITY), apart (the same, -INFINITY), banned
///                      ("resource@node;", score -INFINITY), unmanaged, maintenance, maintenance_mode, stonith, fences
struct TraceEvent {
  TraceKind kind{};
  std::uint32_t node = 0;
  std::string boot;
  std::uint32_t start = 0;
  TraceText text;

  [[nodiscard]] std::string_view get(std::string_view key) const { return text.get(key); }
};

std::string_view to_string(TraceKind kind);

/// One JSON object without line feed: {"t":1.234567890,"kind":"op_begin","node":1,...}. `time_ns` on the recorder's
/// clock.
[[nodiscard]] std::string to_json_line(const TraceEvent& event, std::int64_t time_ns);

}  // namespace duet
