// SPDX-License-Identifier: Apache-2.0
// A hash of everything that the cores of a run did. A refactoring must leave it unchanged (simulator.md).
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "core/base/digest.hpp"
#include "core/node/node_core.hpp"

namespace duet::sim {

class Fingerprint {
 public:
  /// How much of one core's output has been hashed already.
  struct Cursor {
    std::uint64_t generation = 0;
    std::uint64_t event = 0;
  };

  /// Adds the commands in order and the next wake-up, and after a change also the core's view and its new
  /// events. The generation number is left out, because only its growth has a meaning.
  void add_step(const NodeCore& core, std::span<const Command> commands, Instant now, WallTime wall, Cursor& cursor);
  void add(const Command& command);
  [[nodiscard]] std::uint64_t value() const { return digest_.value(); }

 private:
  QuickDigest digest_;
};

/// Makes each later run of this process and of its children append a line to `path`. An empty path turns this off.
void write_fingerprints_to(std::string path);
[[nodiscard]] bool fingerprints_are_wanted();
/// The line has the seed, a hash of the plan, and the fingerprint.
void write_fingerprint(std::uint64_t seed, const std::string& plan, const Fingerprint& fingerprint);

}  // namespace duet::sim
