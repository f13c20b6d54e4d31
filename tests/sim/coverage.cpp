// SPDX-License-Identifier: Apache-2.0
// The state is read from the cores: this page judges nothing, it only counts.
#include "tests/sim/coverage.hpp"

#include <algorithm>
#include <array>
#include <sstream>
#include <vector>

#include "core/base/format.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

constexpr std::uint64_t enough = 100;  // meetings of each pair that a release wants (invariants.md section 7)
constexpr std::array<const char*, 11> states{"joined", "operating", "committing", "joining", "fencing-waits", "fencing",
                                             "solo",   "in-doubt",  "inquorate",  "forked",  "down"};

bool operates(const ClusterState& state) {
  return std::any_of(state.resources.begin(), state.resources.end(), [](const auto& resource) {
    return std::any_of(resource.second.on.begin(), resource.second.on.end(),
                       [](const auto& on) { return on.second.pending && on.second.pending->action != Action::probe; });
  });
}

bool is_joining(const ClusterState& state) {
  return std::any_of(state.nodes.begin(), state.nodes.end(),
                     [](const auto& node) { return node.second.membership == Membership::present; });
}

/// As one node sees it.
std::string seen_by(const ClusterView& view) {
  const ClusterState& state = view.state;
  if (state.fork) return "forked";
  if (!view.fencing.empty()) return view.fencing.front().next_try_ms != 0 ? "fencing-waits" : "fencing";
  if (state.prepared) return "committing";
  if (is_joining(state) && state.nodes.size() == 2 && !state.solo) return "joining";
  if (operates(state)) return "operating";
  if (state.joined().size() == 2) return "joined";
  if (state.solo) return "solo";
  return view.quorate ? "in-doubt" : "inquorate";
}

std::size_t rank(const std::string& state) {
  static constexpr std::array<const char*, 11> telling{"down",          "inquorate", "joined",     "solo",
                                                       "in-doubt",      "operating", "committing", "joining",
                                                       "fencing-waits", "fencing",   "forked"};
  return static_cast<std::size_t>(std::find(telling.begin(), telling.end(), state) - telling.begin());
}

}  // namespace

std::string state_of(World& world) {
  std::string most = "down";
  for (int i = 0; i < 2; ++i) {
    SimNode& node = world.node(i);
    if (node.duetd() == nullptr) continue;
    const std::string one = seen_by(node.duetd()->core().view(node.clock(), WallTime{}));
    if (rank(one) > rank(most)) most = one;
  }
  return most;
}

std::string coverage_report(const Coverage& reached) {
  std::string text = formatted("{:<22}", "fault");
  for (const char* state : states) text += formatted("{:>14}", state);
  std::string missing;
  std::size_t pairs = 0;
  std::size_t met = 0;
  std::size_t often = 0;
  for (const FaultKind& kind : fault_kinds()) {
    if (!is_drawn(kind)) continue;
    text += formatted("\n{:<22}", kind.name);
    for (const char* state : states) {
      const std::string pair = formatted("{}/{}", kind.name, state);
      const auto found = reached.find(pair);
      const std::uint64_t count = found == reached.end() ? 0 : found->second;
      text += formatted("{:>14}", count);
      ++pairs;
      if (count != 0) ++met;
      if (count >= enough) ++often;
      if (count == 0) missing += ' ' + pair;
    }
  }
  return text + formatted("\n{} of {} pairs reached, {} of them {} times; never:{}\n", met, pairs, often, enough,
                          missing.empty() ? " none" : missing);
}

Coverage read_coverage(const std::string& report) {
  Coverage reached;
  std::istringstream lines{report};
  std::string line;
  std::getline(lines, line);
  std::istringstream head{line};
  std::string word;
  head >> word;
  std::vector<std::string> columns;
  while (head >> word) columns.push_back(word);
  while (std::getline(lines, line)) {
    std::istringstream row{line};
    std::string kind;
    row >> kind;
    std::uint64_t count = 0;
    for (const std::string& state : columns) {
      if (row >> count && count != 0) reached[formatted("{}/{}", kind, state)] = count;
    }
  }
  return reached;
}

}  // namespace duet::sim
