// SPDX-License-Identifier: Apache-2.0
// Gives the other node of the cluster the secrets and the fence key that it lacks, without a command.
#pragma once

#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/nodes.hpp"
#include "daemon/admind/common/secret_keeper.hpp"
#include "daemon/admind/setup/changes.hpp"

namespace duet::admind {

/// An AskChange with this id says "I am back: send what I lack". Every version answers it.
inline constexpr const char* return_notice = "00000000000000000000000000000000";

/// Blocks. With `announce`, the other node is asked to supply this node in return. A machine that is not paired, or not
/// in this cluster, gets nothing. The caller should retry after an error.
[[nodiscard]] Result<void> supply_peer(Nodes& nodes, Machine& machine, Changes& changes, SecretKeeper& secrets,
                                       bool announce);

/// Blocks. Gives `peer` the secrets that it lacks. The caller must know that it belongs to this cluster.
[[nodiscard]] Result<void> supply_secrets(Nodes& nodes, SecretKeeper& secrets, const std::string& peer);

/// The SHA-256 of a node's file; empty if it has none.
[[nodiscard]] Result<std::string> digest_on(Nodes& nodes, const std::string& node, FileKind kind);

}  // namespace duet::admind
