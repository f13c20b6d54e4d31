// SPDX-License-Identifier: Apache-2.0
// The lines `track` and `notify` of readiness.conf: finding one, and whether its program may run as its user.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/listed/list.hpp"
#include "platform/process/child.hpp"

namespace duet {

/// `key` is as in ReadinessList::scripts. Errors: those of `list`; not_found if it or the line is missing.
[[nodiscard]] Result<ListedScript> listed_script(const Result<ReadinessList>& list, const std::string& key);

struct RunnableScript {
  std::string program;
  std::optional<Account> account;  ///< absent: the caller's
  std::vector<std::string> environment;
};

/// Asks the name service, so it may block. Errors: not_found, if the user or group does not exist; as open_agent().
[[nodiscard]] Result<RunnableScript> prepare_script(const ListedScript& script);
/// Gives this process the umask, directory and chance to be killed of an ordinary service, for scripts to inherit.
void drop_daemon_habits();

}  // namespace duet
