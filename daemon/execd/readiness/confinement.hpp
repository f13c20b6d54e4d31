// SPDX-License-Identifier: Apache-2.0
// Runs a server's test of its configuration so that it changes nothing. `nginx -t`, for one, creates logs, gives the
// running server's directories to another user, and listens on its ports.
#pragma once

#include "daemon/execd/readiness/service_test.hpp"

namespace duet::execd {

/// Runs a test as run_test_program() does, but with all file systems read-only and without listen(2). If the test fails
/// for a write, it is repeated with a copy of that directory in memory. Further error: refused, if the machine cannot
/// confine the test, which then does not run.
[[nodiscard]] Result<ProgramEnd> run_confined(const ServiceTest& test);

/// Covers a directory with a writable one in memory, whose entries are the originals. The calling thread must have
/// mounts of its own. False: errno has the reason.
[[nodiscard]] bool cover_with_copy(const std::string& directory);

/// Whether a line of a test's output may be due to the read-only file systems.
[[nodiscard]] bool tells_of_refused_write(std::string_view line);

}  // namespace duet::execd
