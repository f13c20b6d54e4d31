// SPDX-License-Identifier: Apache-2.0
// AddressQuestions: has duet-execd ask the network for addresses that this node lacks, and keeps the results (S26).
// With each question duet-execd also looks whether systemd would start more than the units of their services.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

/// The first number of each asker's questions. A reply goes to all askers, and each knows its own.
enum class Asker : std::uint8_t { takeover, witness, rehearsal, life };
[[nodiscard]] constexpr std::uint64_t question_base(Asker asker) {
  return static_cast<std::uint64_t>(asker) << 32U;
}

/// A later reply may be about the past.
inline constexpr Duration question_expires = 2s;

[[nodiscard]] FloatingAddress floating_address(const Primitive& primitive);

class AddressQuestions : public Component {
 public:
  explicit AddressQuestions(Services& services) : Component{services}, hardware_{services.peer_hardware} {}

  struct Terms {
    bool ignores_peer = false;
    bool needs_long_silence = false;  ///< for the detection time, even if nobody has ever answered
  };
  struct Verdict {
    Hearing hearing = Hearing::asking;
    InterfaceFault link = InterfaceFault::none;
    bool is_peer = false;  ///< only the peer answers
  };

  /// Call in each poll while the results are wanted. It decides when a question is sent.
  void ask(const std::vector<ObjectId>& addresses, const SurveyResources& units);
  void heard(const AddressesHeard& reply);
  [[nodiscard]] Verdict verdict_on(const ObjectId& address, Terms terms);
  [[nodiscard]] bool does_peer_answer() const;
  [[nodiscard]] bool has_looked_for_ties() const { return ties_.has_value(); }
  [[nodiscard]] bool is_tied(const ObjectId& unit) const;
  void forget(const ObjectId& address) { heard_.erase(address); }
  void forget_all();
  /// The machine that has answered may be off now, so the next question is due, and its silence counts at once.
  void forget_answers();

  void on_pause() override { forget_silences(); }
  void on_executor_connected(const ExecWelcome& /*welcome*/) override { forget_silences(); }

 private:
  struct Heard {
    Verdict last;
    Instant at;
    Instant since;                    ///< when the hearing last changed
    std::optional<Instant> answered;  ///< the last time that somebody did
    std::optional<Instant> stranger;  ///< the last time that a machine other than the peer did
  };

  void note(const AddressHeard& one);
  void note_ties(const std::vector<ResourceFault>& ties);
  void forget_silences();

  const PeerHardware& hardware_;
  std::optional<std::vector<ResourceFault>> ties_;  ///< absent: not looked for since the peer was last heard
  std::map<ObjectId, Heard> heard_;
  std::uint64_t question_ = question_base(Asker::takeover);
  std::optional<Instant> asked_at_;  ///< set while `question_` is open
  Instant next_question_;
};

}  // namespace duet::node
