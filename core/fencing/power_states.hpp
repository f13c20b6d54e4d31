// SPDX-License-Identifier: Apache-2.0
// PowerStates: the one source of a machine's power state before its power-off. It sets how often and for how long a
// fence device is asked, and whether its "off" is trusted. A management controller has few sessions, and one that is
// flooded may fail when it is needed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/fencing/device.hpp"

namespace duet {

/// The power supplies that have reported "off", and the boot that should therefore have ended.
struct OffAnswer {
  BootId boot;
  std::vector<DeviceStep> steps;
};

/// The outlets that were reported as off, with all others of their level, while the machine ran. Maps outlet_digest()
/// to the boot_digest() of that machine.
using StaleOutlets = std::map<std::uint64_t, std::uint64_t>;
[[nodiscard]] std::uint64_t boot_digest(const BootId& boot);
[[nodiscard]] std::string stale_plug_text(const DeviceStep& step, const std::string& machine);

class PowerStates {
 public:
  /// Each reason for a query has its own rate limit, so that forged host notices cannot starve the fencer's queries.
  enum class Reason : std::uint8_t {
    notice,    ///< a host reports that the peer's machine has stopped
    overdue,   ///< the peer's heartbeat is late
    wait,      ///< this node is waiting for its fencing window
    own_host,  ///< the host's notice about this node's machine may shorten that wait
    order,     ///< a power-off is taking long
    silence,   ///< a power-off was aborted because the device did not answer
  };
  enum class Reading : std::uint8_t { on, off, untrusted_off, failed, unanswered };

  [[nodiscard]] Instant next_allowed(Reason reason) const;
  void spend(Reason reason, Instant now);

  /// Builds the status query for one power supply. `timeout` overrides the default for `reason`.
  [[nodiscard]] RunFenceAgent ask(Reason reason, const DeviceStep& step, const std::string& machine, std::uint64_t run,
                                  std::optional<Duration> timeout = {});
  [[nodiscard]] bool is_asking(Reason reason) const;
  /// Interprets a fence agent's result. Returns nothing unless `run` is an open query for this reason.
  [[nodiscard]] std::optional<Reading> read(Reason reason, std::uint64_t run, const OpOutcome& outcome,
                                            bool from_duet_virtd);
  /// Forgets the open queries and returns their run numbers. The caller cancels them unless the executor was lost.
  std::vector<std::uint64_t> drop(Reason reason);

  /// Records a health check's duration. The minimum is kept, because an outage may have delayed the agent.
  void know_answer_time(const ObjectId& device, Duration took);
  /// The time after which an unanswered status query shows that the device is dead. It is 0 until a health check has
  /// passed: such a device is more likely down than slow, and its order must not last into the peer's window (S5).
  [[nodiscard]] Duration answer_limit(const ObjectId& device) const;

  /// Sets the devices that have reported a running machine as off.
  void distrust(std::set<ObjectId> devices) { refuted_ = std::move(devices); }
  [[nodiscard]] bool is_refuted(const DeviceLevel& level) const;
  void set_stale(StaleOutlets outlets) { stale_ = std::move(outlets); }
  [[nodiscard]] bool is_stale(const DeviceStep& step) const;
  /// Whether the level is no evidence against that boot, because all of its supplies are stale.
  [[nodiscard]] bool is_stale(const DeviceLevel& level, const BootId& boot) const;
  /// Whether "off" from this device shows, without a power-off, that the machine has no power.
  [[nodiscard]] bool trusts_off(const DeviceStep& step, bool from_duet_virtd) const;
  /// The same for all devices of the level, if duet-virtd is the host daemon that answers.
  [[nodiscard]] bool trusts_off(const DeviceLevel& level) const;
  void said_off(OffAnswer answer) { off_answer_ = std::move(answer); }
  [[nodiscard]] std::optional<OffAnswer> take_off_answer() { return std::exchange(off_answer_, std::nullopt); }

  void check() const;

 private:
  struct Query {
    Reason reason{};
    DeviceStep step;
  };
  struct Account {
    Instant refilled;  ///< when the whole burst is available again
    Instant next_allowed;
  };
  std::map<std::uint64_t, Query> open_;  ///< the pending queries, by run number
  std::map<Reason, Account> accounts_;
  std::map<ObjectId, Duration> answer_times_;
  std::set<ObjectId> refuted_;
  StaleOutlets stale_;
  std::optional<OffAnswer> off_answer_;
};

}  // namespace duet
