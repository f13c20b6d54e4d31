// SPDX-License-Identifier: Apache-2.0
// Opening of the programs that may run as root: only those that nobody but root can have changed.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet {

struct AgentFile {
  UniqueFd fd;
  std::string path;
  bool script = false;      ///< begins with "#!": its interpreter needs the path, see docs in agent_file.cpp
  std::string interpreter;  ///< of a script, without its directory; for "#!/usr/bin/env NAME" it is NAME
};

/// Opens `name` (relative, without "..") in `directory`. Links are followed. The file and every directory that is
/// passed must belong to root and be writable only by root and the group root (SEC-AGENT 1). Errors: not_found,
/// not_permitted (owner, mode, or it cannot be executed), backend (also: a caller other than root may not look).
[[nodiscard]] Result<AgentFile> open_agent(const std::string& directory, const std::string& name);

/// Returns the file below `directory` that runs for ocf:PROVIDER:TYPE. Duet's IPaddr2 is used if resource-agents is not
/// installed. Duet's controld is always used, because Pacemaker's agent calls Pacemaker's fencer.
[[nodiscard]] std::string ocf_agent_file(const std::string& directory, const std::string& provider,
                                         const std::string& type);

/// Opens a program that runs without privileges, as an alert agent does. Anyone may own it, but not everyone may write
/// it. Errors: as open_agent().
[[nodiscard]] Result<AgentFile> open_unprivileged_agent(const std::string& path);

}  // namespace duet
