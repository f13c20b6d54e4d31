// SPDX-License-Identifier: Apache-2.0
// A finding: one thing that the health, doctor or a validation reports. Code tests its values, never its sentences.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/sentence.hpp"

namespace duet {

/// The values are in finding_codes.hpp, so that a new one recompiles only the files that name a code.
enum class Code : std::uint16_t;

/// In ascending order.
enum class Severity : std::uint8_t {
  ok,
  hint,  ///< nothing is wrong, but the fix would be an improvement
  warning,
  unknown,  ///< this node cannot tell whether a service runs
  error,    ///< the health is DOWN, or the configuration is invalid
};

struct Finding {
  Code code{};
  Severity severity = Severity::warning;
  std::string subject = {};  ///< a resource, device, unit or other object; empty for a whole node or cluster
  std::string node = {};     ///< empty for the cluster as a whole
  Sentence text = {};        ///< what was found, and why it matters
  std::string fix = {};      ///< what to do; its commands work as printed
  std::string part = {};     ///< an option or file of the subject, if the code can apply to several of them

  [[nodiscard]] bool is_error() const { return severity == Severity::error; }
  /// Whether both report the same thing, in whatever words.
  [[nodiscard]] bool repeats(const Finding& other) const;
  /// For an output that has no place of its own for the fix.
  [[nodiscard]] std::string text_with_fix() const { return text + (fix.empty() ? "" : "; " + fix); }
};

/// The stable name, as in JSON: "node_offline".
[[nodiscard]] std::string_view to_string(Code code);
/// A name that only a newer version knows gives Code::other.
[[nodiscard]] Code code_named(std::string_view name);

}  // namespace duet
