// SPDX-License-Identifier: Apache-2.0
// The display options of crm_mon: which sections of the status are shown, and of which node.
#pragma once

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "status/status_text.hpp"

namespace duet::cli {

[[nodiscard]] bool selects_sections(const Invocation& call);
/// As text or XML. Errors: an unknown section or node, another format.
[[nodiscard]] Outcome<std::string> selected_status(Shell& shell, const Invocation& call, StatusModel model,
                                                   StatusOptions options);

}  // namespace duet::cli
