// SPDX-License-Identifier: Apache-2.0
// One run from a plan to an outcome.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/checker/suite.hpp"
#include "tests/sim/plan.hpp"
#include "tests/sim/recorder.hpp"

namespace duet::sim {

/// Exit status of duet-sim, beside those of a violation.
inline constexpr int status_not_deterministic = 13;

struct Outcome {
  std::optional<checker::Violation> violation;
  std::uint64_t trace_hash = 0;
  std::uint64_t behaviour_hash = 0;  ///< without what a wall clock has its part in
  std::uint64_t events = 0;          ///< tasks of the world
  Duration virtual_time{0};
  std::map<std::string, std::uint64_t> evaluations;
  std::map<std::string, std::uint64_t> coverage;  ///< "fault/state" -> how often
  std::vector<std::string> last;                  ///< newest decisions and faults

  /// 0, or that of the violation.
  [[nodiscard]] int exit_status() const;
};

/// Runs until the end of the plan or the first violation. `trace` and `story` may be empty.
[[nodiscard]] Outcome run_plan(const Plan& plan, const Recorder::LineSink& trace = nullptr,
                               const Recorder::LineSink& story = nullptr,
                               std::function<void(Duration, const TraceEvent&)> on_event = nullptr);

/// The same, quicker: the hashes of its outcome mean nothing.
[[nodiscard]] Outcome judge_plan(const Plan& plan);

enum class SelfCheck : std::uint8_t {
  twice,       ///< the same trace
  with_noise,  ///< S13: every reading of a wall clock is replaced by noise, and nothing else happens
};
/// Runs the plan once more and compares with `usual`, of run_plan(). Returns the exit status: 0, or with a report on
/// standard output 13 (not deterministic) or 11 (S13). `again`: what duet-sim is called with.
[[nodiscard]] int check_itself(const Plan& plan, const Outcome& usual, SelfCheck check, const std::string& commit,
                               const std::string& again);

struct Shrunk {
  Plan plan;
  std::size_t runs = 0;
};
/// Delta debugging: takes faults out, then shortens them, then reduces options, as long as `fails` says true of what is
/// left. Asks at most `limit` times.
[[nodiscard]] Shrunk shrink(const Plan& plan, const std::function<bool(const Plan&)>& fails, std::size_t limit);
/// As long as a run violates this invariant first.
[[nodiscard]] Shrunk shrink(const Plan& plan, const std::string& invariant, std::size_t limit);

/// The block for people: seed, invariant, how to replay, plan, last decisions. `again`: what duet-sim is called with.
[[nodiscard]] std::string report(const Plan& plan, const Outcome& outcome, const std::string& commit,
                                 const std::optional<Shrunk>& shrunk, const std::string& again);

}  // namespace duet::sim
