// SPDX-License-Identifier: Apache-2.0
// LearntDelay: lengthens the fencing delay for slow fence devices, on both nodes alike (S5, ADR 0053).
//
// A split can fall between any two messages, so the nodes cannot change their slots at the same moment. They pass a
// step in which a node uses only times that are its own with either delay:
//
//   default -> unsure   both nodes have stored the times; this node then stores the delay and offers it
//   unsure -> agreed    the peer's present duetd offers the same delay
//   agreed -> unsure    either node withdraws its offer, the peer has a new duetd, or this node boots
//   unsure -> default   the peer has seen that the offer is withdrawn
//
// So while one node uses a delay as agreed, the other has it on its disk, and is at least unsure of it.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>

#include "core/fencing/off_time.hpp"
#include "core/node/services/component.hpp"

namespace duet::node {

class LearntDelay : public Component {
 public:
  /// The times and the delay are stored as a StoreDevice with a special id.
  [[nodiscard]] static bool is_record(std::string_view id);

  explicit LearntDelay(Services& services) : Component{services} {}

  void load(const StoreImage& stored);
  /// `run`: the agent's whole time, which has just ended.
  void measured(std::uint64_t outlet, Duration took, Duration run);
  void received(const DelayReport& report);
  void poll();

  /// The fencing delay that this node uses.
  [[nodiscard]] Duration value() const;
  /// See FenceRace::delay_is_unsure.
  [[nodiscard]] bool is_unsure() const;
  [[nodiscard]] DelayReport report() const;
  [[nodiscard]] std::optional<DelayStatus> status() const;
  /// 0 unless the peer has offered the delay that this node offers.
  [[nodiscard]] Duration agreed() const { return agreed_with_ ? delay_ : Duration{0}; }
  /// Takes agreed() of the last duetd.
  void inherit(Duration agreed);

  void on_pause() override { paused_at_ = now(); }
  void on_new_epoch() override { theirs_.reset(); }
  void on_config_changed() override;
  void check() const override;

 private:
  [[nodiscard]] OutletTimes of_present_outlets(OutletTimes times) const;
  /// The slowest level, if the default delay is too short for it.
  [[nodiscard]] std::optional<LevelOffTime> slow_level() const;
  void note_time(std::uint64_t outlet, Duration took);
  void note_times(OutletTimes times);
  void follow_times();
  void use(Duration delay);
  void settle_agreement(const NodeState& peer);
  void store();

  OutletTimes times_;
  OutletTimes stored_times_;   ///< empty while the default delay is enough
  Duration wanted_{0};         ///< delay_to_learn() of `stored_times_`
  Duration peer_wants_{0};     ///< the same of the times in `theirs_`
  Duration delay_{0};          ///< the learnt delay that this node's slots allow for; 0: none
  bool is_offered_ = false;    ///< `delay_` is on the disk, and has not been withdrawn
  bool is_withdrawn_ = false;  ///< the peer may still use `delay_` as agreed
  std::uint32_t withdrawals_ = 0;
  std::optional<Incarnation> agreed_with_;
  std::optional<DelayReport> theirs_;  ///< the peer's newest report of this epoch
  std::set<ObjectId> records_;         ///< all that the disk may have
  bool needs_write_ = false;
  bool is_writing_ = false;
  Instant write_at_;  ///< after a failed write
  std::optional<Instant> paused_at_;
};

}  // namespace duet::node
