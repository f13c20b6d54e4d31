// SPDX-License-Identifier: Apache-2.0
// Outcomes of operations in the words that administrators know: one list for status, reasons and logs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/state/state.hpp"

namespace duet {

/// Text of an OCF exit code ("not running"); nullopt for a code that has none. Source: agents.md 1.3.
[[nodiscard]] std::optional<std::string_view> exit_code_text(std::int32_t code);

/// The word of agents and of `op` for an action: they know no probe, it is a monitor to them.
[[nodiscard]] std::string_view agent_action(Action action);

/// The reason of a failure as every text quotes it: escaped, and cut after 300 bytes.
[[nodiscard]] Sentence shown_reason(const OpOutcome& outcome);

/// For people: "timed out". to_string() gives the word for programs.
[[nodiscard]] std::string_view op_status_words(OpStatus status);

/// For people, why a node counts as down: "left cleanly".
[[nodiscard]] std::string_view evidence_words(EvidenceKind kind);

}  // namespace duet
