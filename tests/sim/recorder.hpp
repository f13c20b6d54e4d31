// SPDX-License-Identifier: Apache-2.0
// Takes every trace event of a run: hashes it (determinism), gives it to the checkers, keeps the last ones for the
// report, writes the file and the story when asked.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/time.hpp"
#include "core/trace/trace.hpp"
#include "tests/checker/suite.hpp"
#include "tests/sim/fingerprint.hpp"

namespace duet::sim {

class Recorder {
 public:
  using LineSink = std::function<void(const std::string&)>;

  /// `trace` gets JSON lines, `story` sentences; either may be empty.
  Recorder(checker::Suite& suite, LineSink trace, LineSink story);

  void record(Duration now, TraceEvent event);
  /// A log line of a daemon: only for the story.
  void log(Duration now, std::uint32_t node, const std::string& line);
  /// Called once, when the first checker has found a violation.
  void on_violation(std::function<void()> call) { on_violation_ = std::move(call); }
  /// Called with each event, before the checkers see it.
  void on_event(std::function<void(Duration, const TraceEvent&)> call) { on_event_ = std::move(call); }
  [[nodiscard]] bool tells_story() const { return story_ != nullptr; }

  [[nodiscard]] std::uint64_t hash() const { return digest_.value(); }
  /// Of the same trace without what a wall clock has its part in: hashes of commits and of states (S13).
  [[nodiscard]] std::uint64_t behaviour() const { return behaviour_.value(); }
  /// Of a run that is compared with no other.
  void leave_hashes_out() { hashes_ = false; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  /// The newest decisions and faults as sentences, oldest first.
  [[nodiscard]] std::vector<std::string> last() const;
  /// Absent unless duet-sim was asked for fingerprints.
  [[nodiscard]] std::optional<Fingerprint>& fingerprint() { return fingerprint_; }

 private:
  void add_to_hashes(Duration now, const TraceEvent& event);
  [[nodiscard]] std::string sentence(Duration now, const TraceEvent& event) const;
  [[nodiscard]] std::string shorten(const std::string& value) const;

  checker::Suite& suite_;
  LineSink trace_;
  LineSink story_;
  std::function<void()> on_violation_;
  std::function<void(Duration, const TraceEvent&)> on_event_;
  QuickDigest digest_;
  QuickDigest behaviour_;
  std::optional<Fingerprint> fingerprint_;
  bool hashes_ = true;
  std::uint64_t events_ = 0;
  std::map<std::string, std::string> boot_names_;  ///< boot id -> "n1.b3"
  std::map<std::uint32_t, int> boots_;
  std::deque<std::pair<Duration, TraceEvent>> recent_;
};

}  // namespace duet::sim
