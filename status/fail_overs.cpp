// SPDX-License-Identifier: Apache-2.0
// See fail_overs.hpp.
#include "status/fail_overs.hpp"

#include <map>
#include <utility>

namespace duet::cli {

std::vector<FailOver> all_fail_overs(const std::vector<ClusterEvent>& events) {
  std::map<std::uint64_t, std::uint64_t> roots;
  std::map<std::uint64_t, std::vector<ClusterEvent>> chains;  // by root; only those with a fencing
  for (const ClusterEvent& event : events) {
    const auto cause = roots.find(event.cause);
    const std::uint64_t root = cause == roots.end() ? event.number : cause->second;
    roots[event.number] = root;
    if (event.kind == EventKind::fencing) chains.try_emplace(root);
  }
  for (const ClusterEvent& event : events) {
    if (const auto chain = chains.find(roots[event.number]); chain != chains.end()) chain->second.push_back(event);
  }
  std::vector<FailOver> found;
  for (const auto& [root, chain] : chains) {
    if (auto one = last_fail_over(chain)) found.push_back(std::move(*one));
  }
  return found;
}

}  // namespace duet::cli
