// SPDX-License-Identifier: Apache-2.0
// The files that a keepalived.conf names, from this machine's disk.
#pragma once

#include <string>
#include <vector>

#include "core/keepalived/source.hpp"

namespace duet {

/// A keepalived::FindFiles. Errors: Errc::limit beyond the limits of core/keepalived; those of read_file().
[[nodiscard]] Result<std::vector<keepalived::File>> find_keepalived_files(const std::string& pattern);

}  // namespace duet
