// SPDX-License-Identifier: Apache-2.0
// SilenceWatch: ends an order that its device does not answer. The agent would wait for its whole timeout, which holds
// up the next level. Many agents also repeat their request, which then strikes whenever the network returns (S5).
//
//   watched -> neither the order nor a query beside it is answered -> silent: queries, but no orders
//      ^                                                                 | a query is answered
//      `------------- the order fails <- responsive: the order has its whole timeout
//
// A device that serves one request at a time looks silent while it is busy. It fences in the last state.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/fencing/context.hpp"
#include "core/fencing/schedule.hpp"

namespace duet {

class SilenceWatch {
 public:
  static constexpr const char* text = "the device answers neither the power-off nor a status query";
  /// The reasons not to wait for a silent device.
  struct Haste {
    std::optional<OrderDeadline> deadline = {};
    bool has_next_level = false;

    [[nodiscard]] bool exists() const { return deadline || has_next_level; }
  };

  struct Recovery {
    ObjectId device;
    std::optional<Instant> usable_from = {};  ///< empty: the device is still silent
  };

  explicit SilenceWatch(FenceContext& context) : context_{context} {}

  /// Takes the result of a query that was made while this node waited for its window.
  void count(const ObjectId& device, PowerStates::Reading reading);

  /// Watches a power-off anew, from the time at which its agent has `sent` the request. Returns a limit for the agent's
  /// timeout if the device was silent during the wait. An order that `is_timed` is watched even without haste.
  [[nodiscard]] std::optional<Duration> watch(const DeviceStep& step, const Haste& haste, Instant sent, bool is_timed);
  void ask_beside_order(const DeviceStep& step, const std::string& target, Instant now, std::uint64_t& next_run);
  [[nodiscard]] bool ends_order(PowerStates::Reading reading, Instant now);
  /// Whether the order was watched and each query beside it was answered in time. Otherwise its time may include an
  /// outage.
  [[nodiscard]] bool has_answered(Instant now) const { return answers_ && (!answer_due_ || now <= *answer_due_); }
  /// Must precede the first watch() of each order.
  void begin_order() {
    answers_ = true;
    answer_due_.reset();
  }
  void end_watch();
  /// Records a failed power-off; must precede end_watch(). `was_silent`: ends_order() has ended it.
  void order_failed(const DeviceStep& step, const OpOutcome& outcome, bool was_silent);

  void ask_silent_devices(const std::vector<DeviceLevel>& levels, const std::string& target, Instant now,
                          std::uint64_t& next_run);
  /// Takes the result of a silent device's status query. If the target is on, the next order waits for `pause`.
  [[nodiscard]] Recovery recover(std::uint64_t run, PowerStates::Reading reading, const OpOutcome& outcome, Instant now,
                                 Duration pause);
  /// Each supply of the level has just ended its silence with a trusted "off".
  [[nodiscard]] bool reports_off(const DeviceLevel& level, Instant now) const;
  /// Why the level gets no order now; empty if it does.
  [[nodiscard]] Sentence obstacle(const DeviceLevel& level, Instant now) const;
  /// Ends the queries of the silent devices, so that the next ones have the current parameters.
  void ask_anew();
  void forget_devices();

  [[nodiscard]] std::optional<Instant> next_wakeup() const { return earlier_wakeup(beside_at_, silent_at_); }
  void check() const;

 private:
  enum class State : std::uint8_t { watched, silent, responsive };
  struct Device {
    State state = State::watched;
    Duration unanswered{0};  ///< how long queries went unanswered in the current wait
    std::uint64_t run = 0;   ///< the open query of a silent device
    Instant asked = {};
    Instant usable_from = {};
    bool said_off = false;
    Attributes parameters = {};  ///< the agent's parameters at the failure; a change ends the silence
    Sentence error = vouched(text);
  };

  FenceContext& context_;
  std::map<ObjectId, Device> devices_;
  Haste haste_;                        ///< applies to the power-off in progress
  std::optional<Instant> beside_at_;   ///< the next query beside that order
  std::optional<Instant> answer_due_;  ///< of the open query beside that order
  bool answers_ = false;
  bool is_repeat_ = false;            ///< the device has answered a query beside that order
  std::optional<Instant> silent_at_;  ///< the next query of a silent device
};

}  // namespace duet
