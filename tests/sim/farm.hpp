// SPDX-License-Identifier: Apache-2.0
// Many seeds on several processes. Processes and not threads: a core that aborts takes only its own seed along, and the
// parent knows which one that was.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "tests/sim/plan.hpp"

namespace duet::sim {

struct FarmOptions {
  std::uint64_t first_seed = 1;
  std::optional<std::uint64_t> last_seed;  ///< absent: until the time is over
  Duration time{0};                        ///< real time; 0 = no limit
  std::uint64_t min_seeds = 0;             ///< go on past `time` until so many are done
  std::uint64_t step = 1;                  ///< only every so manieth
  unsigned jobs = 1;
  bool self_check = false;  ///< every 20th seed twice, traces compared
  bool keep_going = false;
  std::size_t shrink_runs = 0;
  bool canary = false;  ///< every 100th seed once more with a mistake in it that the checkers must find
  /// nullopt: there is nothing at this number.
  std::function<std::optional<Plan>(std::uint64_t)> plan_of = draw_plan;
  bool ends_early = false;  ///< when all is well after the faults: no bound of the liveness phase is put to the test
  bool has_clones = false;
  bool has_stateless = false;
  std::string out_of_reach;  ///< the checker, if any, to which the faults of these runs can give no work
  std::string mutant;        ///< a seed counts as failed only if it passes without this mistake
  std::string commit;
  std::string family;          ///< "--enumerate 2 " or "--storm " in front of a number, for who replays it
  std::string plan_directory;  ///< where shrunk plans go; empty = nowhere
};

struct FarmResult {
  int exit_status = 0;  ///< of the worst seed
  std::uint64_t seeds = 0;
  std::uint64_t failed = 0;
  std::uint64_t first_failed = 0;
  std::uint64_t events = 0;
  Duration virtual_time{0};
  Duration real_time{0};
  std::uint64_t canaries = 0;  ///< that were found
  std::map<std::string, std::uint64_t> evaluations;
  std::map<std::string, std::uint64_t> coverage;  ///< "fault/state" -> how often
};

[[nodiscard]] FarmResult run_farm(const FarmOptions& options);

}  // namespace duet::sim
