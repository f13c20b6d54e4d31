// SPDX-License-Identifier: Apache-2.0
// The plan of one run: what kind of cluster, and which faults happen when. Drawn from the seed before anything runs; as
// text it can be edited, replayed and committed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace duet::sim {

/// One fault, or one step of the administrator. `salt` names its own random stream, so that taking another fault out
/// does not change what this one does.
struct Fault {
  std::string kind;    ///< see fault_kinds()
  std::string target;  ///< n1, n2, both, link, d1, d2 (fence devices)
  Duration at{0};
  Duration length{0};
  std::uint64_t salt = 0;
  std::string words;  ///< of kind "command": what the administrator types, see command_request()
  friend bool operator==(const Fault&, const Fault&) = default;
};

struct Plan {
  std::uint64_t seed = 0;
  std::map<std::string, std::int64_t> options;  ///< see draw_plan() for the names and ranges
  std::vector<Fault> faults;                    ///< ascending by time

  /// An option that does not exist is a mistake of the caller: aborts.
  [[nodiscard]] std::int64_t option(std::string_view name) const;
  [[nodiscard]] Duration ms(std::string_view name) const { return std::chrono::milliseconds{option(name)}; }
};

struct FaultKind {
  std::string_view name;
  std::string_view table;   ///< its number in the fault table of invariants.md
  std::string_view target;  ///< node, both, link, device
  Duration shortest;
  Duration longest;
  std::uint32_t weight;
  std::uint32_t further = 0;  ///< weight among the faults that draw_further() adds
  std::uint32_t one_in = 0;   ///< so many seeds have one that knows it, from a stream of its own
};
[[nodiscard]] const std::vector<FaultKind>& fault_kinds();

/// Something goes wrong by itself; not a step of the administrator, and not the canary.
[[nodiscard]] bool is_accident(const FaultKind& kind);
/// A plan of a seed may hold it.
[[nodiscard]] bool is_drawn(const FaultKind& kind);

/// The plan that belongs to a seed.
[[nodiscard]] Plan draw_plan(std::uint64_t seed);
/// The same faults in a sixth of the time, and the run ends when all is well after them. Mistakes that are left need
/// several faults to meet, and most of the cost of a run is its quiet time.
[[nodiscard]] Plan draw_storm(std::uint64_t seed);
/// The same faults for a cluster that also has a clone, and a promotable clone with an address on its promoted node.
/// In every second plan, the resources that are not cloned migrate live, and all reload.
[[nodiscard]] Plan with_clones(Plan plan);
/// Returns the plan with a stateless service `s` beside the other resources, and with losses that no device answers.
[[nodiscard]] Plan with_stateless(Plan plan);
/// Returns the plan with hosts that give turns, and with losses at which turns are lost, late or forgotten.
[[nodiscard]] Plan with_turns(Plan plan);
/// Returns the plan with a DLM clone (dlm.hpp) and further network splits.
[[nodiscard]] Plan with_dlm(Plan plan);

[[nodiscard]] std::string to_text(const Plan& plan);
/// Lines: "seed N", "small" (a small cluster without surprises), "option NAME VALUE", "fault ...", "# comment".
/// Options that are not in the text keep the value that the seed gives; those of draw_further() are off. Error: the
/// line that is not understood.
[[nodiscard]] Result<Plan> parse_plan(std::string_view text);

}  // namespace duet::sim
