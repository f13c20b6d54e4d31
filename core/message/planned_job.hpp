// SPDX-License-Identifier: Apache-2.0
// The record that reboots, roll-outs, changes of corosync.conf and crash tests share, so that only one runs at a time.
// duet-admind keeps it. duetd only shows it: no decision about resources or fencing reads it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/error.hpp"
#include "core/base/time.hpp"

namespace duet {

/// The numbers of the enumerations are on disk and on the wire.
struct PlannedJob {
  enum class Kind : std::uint8_t {
    reboot,
    rollout,
    corosync_change,
    crash_test,
    replacement,  ///< of keepalived by Duet, or back. No duetd lasts for all of it, so it only keeps other jobs out
  };
  enum class State : std::uint8_t {
    running,
    succeeded,
    failed,
    interrupted,  ///< its command or daemon has ended, or its time is up
    unheard,      ///< only of a copy: the node that runs the job has stopped reporting on it
  };
  /// The other node and duetd believe a report that a job runs for so long. Reports come every second.
  static constexpr Duration lease = 20s;

  Kind kind{};
  std::string title = {};   ///< "reboot of server4"
  std::string id = {};      ///< 32 hexadecimal digits; both halves of `node reboot --all` have the same
  std::string author = {};  ///< user@node
  State state = State::running;
  std::int64_t began_ms = 0;  ///< civil time, for display
  std::int64_t ended_ms = 0;
  std::string summary = {};         ///< what a job that has succeeded has done
  std::optional<Error> error = {};  ///< why any other has ended

  [[nodiscard]] bool is_running() const { return state == State::running; }
};

/// Between nodes, as request and as reply: the latest jobs that the sender itself has run, oldest first.
/// To duetd: the running job of either node, and the outcomes that are not events yet.
struct JobList {
  static constexpr std::size_t jobs_max = 32;
  std::vector<PlannedJob> jobs = {};
};

/// For a job whose steps the command line takes. The reply to `begin` has the job with its id.
struct ControlJob {
  enum class Verb : std::uint8_t { check, begin, end };
  Verb verb{};
  PlannedJob job = {};
  Duration limit{0};  ///< for `begin`: the job expires after this time
};

/// A job in the file of duet-admind.
struct KeptJob {
  PlannedJob job;
  bool is_own = false;    ///< false: a copy of the other node's record
  bool is_event = false;  ///< this node's duetd has taken the outcome
};

}  // namespace duet
