// SPDX-License-Identifier: Apache-2.0
// What duetd of this machine tells a machine that is paired, and so an administrator there.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/message/ipc.hpp"
#include "core/message/node_request.hpp"

namespace duet::admind {

/// Passes the question on if it changes nothing. Errors: refused (it would), malformed, not_running, limit, timeout.
[[nodiscard]] Result<DuetdAnswer> ask_duetd(const std::string& socket, const AskDuetd& ask);
/// For the two things that duetd lets this daemon do: report planned jobs, and have the readiness renewed.
[[nodiscard]] Result<void> tell_duetd(const std::string& socket, const IpcRequestBody& request, Duration limit);

/// Whether it asks for the farewell of a duetd that has left, which needs no running one.
[[nodiscard]] bool asks_for_farewell(const AskDuetd& ask);
/// The farewell in duetd's `file`. Error: not_found if the last duetd has left none, or another one has started since.
[[nodiscard]] Result<DuetdAnswer> read_farewell(const std::string& file);

}  // namespace duet::admind
