// SPDX-License-Identifier: Apache-2.0
// FollowedInstances: keeps a chain that is colocated with a clone beside an instance that answers. It only chooses
// between two nodes that both allow the chain.
#pragma once

#include <optional>
#include <vector>

#include "core/policy/board.hpp"

namespace duet::policy {

class FollowedInstances {
 public:
  FollowedInstances(const Board& board, const Chain& chain);

  /// Why the chain should leave `from` for `to`, whatever their scores are.
  [[nodiscard]] std::optional<Why> reason_to_leave(std::size_t from, std::size_t to) const;
  /// Why the chain should not move from `from` to `to` yet.
  [[nodiscard]] std::optional<Why> reason_to_wait(std::size_t from, std::size_t to) const;

 private:
  struct Followed {
    std::size_t resource;  ///< the instance for the first node
    bool is_mandatory;
  };
  [[nodiscard]] const Copy& copy(const Followed& one, std::size_t node) const;
  [[nodiscard]] bool is_placed(const Followed& one, std::size_t node) const;
  /// What the instance lacks, as the predicate of a sentence; null if nothing.
  [[nodiscard]] const char* shortcoming(const Followed& one, std::size_t node) const;
  [[nodiscard]] bool is_failover(std::size_t from, std::size_t to) const;
  [[nodiscard]] bool is_running_on(std::size_t node) const;

  const Board& board_;
  const Chain& chain_;
  std::vector<Followed> followed_;
};

}  // namespace duet::policy
