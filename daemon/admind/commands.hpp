// SPDX-License-Identifier: Apache-2.0
// The administrator's commands. Each is one function that runs from the top to the bottom in a thread of its own and
// ends with the result for the command line; whoever asked may have gone by then.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/message/setup.hpp"
#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/common/nodes.hpp"
#include "daemon/admind/common/secret_keeper.hpp"
#include "daemon/admind/pairing/introduction.hpp"
#include "daemon/admind/pairing/key_desk.hpp"
#include "daemon/admind/setup/changes.hpp"

namespace duet::admind {

/// What commands are made with. All of it must outlive the command.
struct Tools {
  Nodes& nodes;
  Progress& progress;
  Introducer& introducer;
  Machine& machine;
  Memory& memory;
  Changes& changes;
  KeyDesk& keys;
  SecretKeeper& secrets;
  std::uint64_t client = 0;  ///< the connection that asked
};

/// `request` is none of those that are answered at once (MakePairingCode, ListHosts).
[[nodiscard]] SetupResult carry_out(const Tools& tools, const SetupRequestBody& request);

/// One after the other. What has been paired stays so, whatever becomes of the others.
[[nodiscard]] SetupResult pair_hosts(const Tools& tools, const PairHosts& wanted);
/// Both sides forget each other. One that cannot be reached still trusts us, which a line tells.
[[nodiscard]] SetupResult forget_hosts(const Tools& tools, const ForgetHosts& wanted);
[[nodiscard]] SetupResult set_up_cluster(const Tools& tools, const SetUpCluster& wanted);
[[nodiscard]] SetupResult control_nodes(const Tools& tools, const ControlNodes& wanted);
[[nodiscard]] SetupResult change_corosync(const Tools& tools, const ChangeCorosync& wanted);
[[nodiscard]] SetupResult distribute_fence_key(const Tools& tools, const DistributeFenceKey& wanted);
/// All nodes of the cluster get this one.
[[nodiscard]] SetupResult use_fence_key(const Tools& tools, SecretText key);
[[nodiscard]] SetupResult keep_secret(const Tools& tools, const KeepSecret& wanted);
[[nodiscard]] SetupResult describe_nodes(const Tools& tools, const DescribeNodes& wanted);

// ---- what they share ----

[[nodiscard]] inline SetupResult failed(Error error) {
  return {.error = std::move(error), .more = {}, .text = {}, .nodes = {}, .hosts = {}};
}

/// corosync.conf of this machine. Error: not_found if it is in no cluster.
[[nodiscard]] Result<FileState> own_corosync_conf(Nodes& nodes);
/// Names in a corosync.conf.
[[nodiscard]] Result<std::vector<std::string>> names_in(const Nodes& nodes, std::string_view conf);
/// `names`; with `all` those of this machine's corosync.conf; else this machine.
[[nodiscard]] Result<std::vector<std::string>> names_or_cluster(Nodes& nodes, const std::vector<std::string>& names,
                                                                bool all);
/// Error: not_found for the first of `names` that this node could not ask.
[[nodiscard]] Result<void> check_paired(const Tools& tools, const std::vector<std::string>& names);
/// The other node of this machine's corosync.conf.
[[nodiscard]] Result<std::string> peer_of(Nodes& nodes);

/// Nothing if every node has done it. Else the code of the first error, and in words which nodes and why: "1 of 2 nodes
/// could not be started". `failure` goes on after "nodes ".
[[nodiscard]] std::optional<Error> sum_up(const std::vector<NodeOutcome>& outcomes, const std::string& failure);

/// Puts files in force on all `names` or on none, and tells so of each, after `lines`. Error: refused if this machine
/// is none of them.
[[nodiscard]] SetupResult change_files(const Tools& tools, std::vector<std::string> names, StageChange change,
                                       const std::vector<SetupProgress>& lines = {});
/// The other nodes get what this one keeps of agents' secrets; who cannot be reached is named in a warning.
void share_secrets(const Tools& tools, const std::vector<std::string>& names);
/// A fresh one.
[[nodiscard]] NodeFile new_key(FileKind kind);

}  // namespace duet::admind
