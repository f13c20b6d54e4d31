// SPDX-License-Identifier: Apache-2.0
// Keeps the traces of agents (trace_ra) for root alone: they have every parameter. ocf-shellfuncs creates them with the
// agent's umask, which cannot be tightened because the agent's service inherits it. So their place is closed first.
// Uses only the C library, because duet-run has no other.
#pragma once

namespace duet {

inline constexpr const char* default_trace_directory = "/var/lib/heartbeat/trace_ra";

/// Call before an OCF agent runs with this environment, which ends with a null pointer. Closes the traces that are at
/// its trace_dir or trace_file already, also if it is no longer traced. If that place is another user's, a link, or has
/// other content, the entries that name it are removed, so that the agent writes to `fallback`; the result is then
/// false. Blocks as long as the disk does.
bool keep_traces_private(char** environment, const char* fallback = default_trace_directory);

}  // namespace duet
