// SPDX-License-Identifier: Apache-2.0
// See alert_problems.hpp.
#include "core/node/base/alert_problems.hpp"

#include <algorithm>
#include <utility>

#include "core/base/limits.hpp"

namespace duet {

bool AlertProblems::set_own(std::vector<Sentence> problems) {
  if (problems.size() > limits::alert_problems) {
    const std::size_t more = problems.size() - limits::alert_problems + 1;
    problems.resize(limits::alert_problems);
    problems.back() = worded("{} more alerts fail; to list them: duet alert test", more);
  }
  return std::exchange(own_, problems) != problems;
}

bool AlertProblems::set_peer(NodeId peer, const std::vector<Sentence>& problems) {
  peer_ = peer;
  return std::exchange(of_peer_, problems) != problems;
}

std::vector<Sentence> AlertProblems::current(const ClusterState& state) const {
  std::vector<Sentence> all = own_;
  if (!of_peer_.empty() && std::ranges::contains(state.joined(), peer_)) all.append_range(of_peer_);
  return all;
}

}  // namespace duet
