// SPDX-License-Identifier: Apache-2.0
// What the command line, duet-admind and duet-execd need to know of an administration request: its words for the log,
// its time limit and its first version. Each request has one function in request_traits.cpp, or that does not compile.
#pragma once

#include "core/message/setup.hpp"

namespace duet {

inline constexpr Duration file_limit{30s};  ///< 70 KiB, written and synced on a slow disk
inline constexpr Duration question_limit{10s};
/// An examination waits for systemd, for haproxy's test of its configuration and for the fence key, one after another.
inline constexpr Duration examination_limit{30s};
/// duetd waits for news as long as it is asked to, at most 30 s (core/message/ipc.hpp).
inline constexpr Duration duetd_limit = 30s + question_limit;
/// Resources leave first: TimeoutStopSec of duetd.service, and corosync's own.
inline constexpr Duration stop_limit = 21min + 2min;
inline constexpr Duration client_list_limit{3s};  ///< a later list replaces it
inline constexpr Duration file_step_limit{4min};  ///< two reloads and a check, of up to a minute each
inline constexpr Duration report_limit = 2min + question_limit;

enum class Logged : std::uint8_t {
  never,       ///< it is repeated often
  as_command,  ///< it changes nothing, so only the administrator's own node logs it
  everywhere,
};

struct RequestTraits {
  std::string text;  ///< an imperative, without secrets and contents
  Logged logged;
  Duration limit;  ///< until the reply; of a command, until its next line
  /// The job that it is a step of. A job that has expired may still take steps, so the receiver checks them.
  std::optional<PlannedJob::Kind> step_of = {};
};

[[nodiscard]] RequestTraits node_traits(const NodeRequestBody& request);
[[nodiscard]] RequestTraits command_traits(const SetupRequestBody& request);
[[nodiscard]] RequestTraits order_traits(const MachineOrderBody& order);
[[nodiscard]] Duration limit_of(ClusterVerb verb);

}  // namespace duet
