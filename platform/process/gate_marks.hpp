// SPDX-License-Identifier: Apache-2.0
// GateMarks: the empty files that let a unit pass the gate. systemd tests for them at each start, by the condition that
// systemd/duet-gate writes. They are in /run, so they outlast Duet's processes but not the boot.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace duet {

/// An administrator makes this file in /run/duet to open every gate on a node whose Duet is broken.
inline constexpr const char* open_gate_file = "gate-open";

/// The gate is open while it has a mark for either reason.
enum class GateReason : std::uint8_t {
  runs,  ///< Duet runs the resource on this node
  free,  ///< Duet leaves the unit to the administrator
};

class GateMarks {
 public:
  /// `records`: duet-execd's records of started resources, which have a file system of their own.
  GateMarks(const std::string& records, GateReason reason);

  /// Error: storage.
  [[nodiscard]] Result<void> open(const std::vector<std::string>& units) const;
  void shut(const std::vector<std::string>& units) const;
  void shut_all_but(const std::vector<std::string>& units) const;

  /// The name of a unit's mark. It has no backslash, which the condition's pattern would take for an escape.
  [[nodiscard]] static std::string name_of(std::string unit);

 private:
  std::string directory_;
};

}  // namespace duet
