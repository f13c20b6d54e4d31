// SPDX-License-Identifier: Apache-2.0
// What the command line asks of the duet-admind of its own machine: each is one request that is carried out to its end,
// whatever becomes of the terminal. Answered by any number of progress lines and one result. The lines are written
// where it is known what happens, in duet-admind, in the words that pcs has for it; the command line prints them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/message/node_request.hpp"

namespace duet {

/// `duet token`: a one-time code for pairing, valid for ten minutes.
struct MakePairingCode {};

struct HostAddress {
  std::string name;
  std::string address;     ///< name or number; empty: look `name` up
  std::uint16_t port = 0;  ///< 0: 2224
};
/// `cluster auth`, `host auth`. Exactly one of `code` and `password` is set, or neither to ask what is needed: who is
/// known already says so ("server1: Already authorized"), this machine itself has an outcome with Errc::not_permitted,
/// any other one with Errc::dangerous and the fingerprint that it showed; who cannot be reached has that error.
/// Lines: "server4: Authorized".
struct PairHosts {
  std::vector<HostAddress> hosts;  ///< empty: those of the cluster
  SecretText code;
  std::string user;
  SecretText password;
  /// What the administrator has confirmed, or `first_use` if he trusts whoever answers. The password goes to no other.
  std::vector<std::string> fingerprints;
  bool first_use = false;
};
struct ForgetHosts {
  std::vector<std::string> names;  ///< empty: all
};
struct ListHosts {};

struct SetUpNode {
  std::string name;
  std::vector<std::string> addresses;  ///< one for each link, at most 8; empty: what `name` resolves to
};
/// `cluster setup`. Errc::dangerous: a node is in a cluster already; the facts in its outcome tell which. Then
/// `overwrite` is needed. Errc::unchanged: it is in exactly this one.
struct SetUpCluster {
  std::string name;
  std::vector<SetUpNode> nodes;
  std::string transport;  ///< empty: knet
  std::vector<std::pair<std::string, std::string>> transport_options;
  std::vector<std::pair<std::string, std::string>> compression;
  std::vector<std::pair<std::string, std::string>> crypto;  ///< what is not given is aes256 and sha256
  /// Of each `link` as typed, with its linknumber if that was given.
  std::vector<std::vector<std::pair<std::string, std::string>>> links;
  std::vector<std::pair<std::string, std::string>> totem;   ///< token=1000, token=fast, ...
  std::vector<std::pair<std::string, std::string>> quorum;  ///< wait_for_all=1, ...
  bool overwrite = false;
  bool dry_run = false;
  bool keep_names = false;  ///< as ring addresses, like pcs, where they are unambiguous
};
/// `cluster start|stop|kill|enable|disable|destroy`. Without names: this node; `all`: those of its corosync.conf.
/// Lines: "server1: Starting Cluster...", "server1: Stopping Cluster (duetd)...", "server1: Stopping Cluster
/// (corosync)...", "server1: Cluster Enabled", "server1: Cluster Disabled", "server1: Successfully destroyed cluster".
struct ControlNodes {
  ClusterVerb verb{};
  std::vector<std::string> names;
  bool all = false;
  std::vector<std::string> units = {};  ///< see ControlCluster
};
/// A new corosync.conf on both nodes (`cluster link`, `config update`, `rename`, `sync`): the edits are made there.
struct ChangeCorosync {
  std::string conf;      ///< whole file, already checked by the sender; empty: that of this node (`sync`)
  std::string based_on;  ///< SHA-256 of the file that it was made from; refused if that has changed
  bool new_key = false;  ///< `authkey corosync`
  std::string job = {};  ///< id of the planned job that this is a step of; empty: it is a job of its own
};
/// `cluster reload corosync`: the running corosync of each node reads its file again.
struct ReloadCorosync {};
/// `quorum unblock`: corosync here no longer waits for the other node, until it starts again. This is no evidence about
/// that node: duetd has it fenced or confirmed as down before anything starts.
struct UnblockQuorum {};
/// `stonith key distribute`: the key of this node to the other one. `stonith key distribute HOST`, `rotate HOST`:
/// prints a one-time code for `duet-virtd setup` and waits until the host has the key.
struct DistributeFenceKey {
  std::string host;    ///< empty: only between the nodes
  bool renew = false;  ///< a new key: the host accepts both until the nodes use it
  /// The machines to which the host limits the key: "ADDRESS:DOMAIN,...". Empty without a host map.
  std::string domains = {};
};
/// A secret among the parameters of an agent: every node keeps it, and `text` of the result is what the configuration
/// says in its place. A node that cannot be reached gets it by the next one, or by ChangeCorosync. It is not dropped
/// while the client stays connected. Error not_found: this node lacks `reference`, and there is no `value`.
struct KeepSecret {
  SecretText value;            ///< one line; ignored if this node has `reference`
  std::string reference = {};  ///< from a backup or the history; empty: the result names one
};
/// Facts of the named nodes, or of all of the cluster: `pcsd status`, `doctor`.
struct DescribeNodes {
  std::vector<std::string> names;
  std::optional<ExamineMachine> examine = {};
};

/// A request that duet-admind passes on to the named node. ControlJobOn may leave out the name of this one.
template <class Request>
struct OnNode {
  std::string node;
  Request request;
};
using CauseFaultOn = OnNode<CauseFault>;
using AskDuetdOn = OnNode<AskDuetd>;            ///< duetd's reply is `answer` of the result
using ControlSbdOn = OnNode<ControlSbd>;        ///< the reply is `text`, or `answer` if it is a report
using ControlRebootOn = OnNode<ControlReboot>;  ///< the node's job is `reboot`
using ReadReportOn = OnNode<ReadReport>;        ///< the part is `answer`
using ControlJobOn = OnNode<ControlJob>;        ///< the id of a job that has begun is `text`

/// To all named nodes at once, because a keepalived takes over when its peer falls silent. The facts of a survey of one
/// node are `answer` of the result.
struct ControlKeepalivedOn {
  std::vector<std::string> names;
  ControlKeepalived request;
};

using SetupRequestBody = std::variant<MakePairingCode, PairHosts, ForgetHosts, ListHosts, SetUpCluster, ControlNodes,
                                      ChangeCorosync, DistributeFenceKey, DescribeNodes, ReloadCorosync, UnblockQuorum,
                                      KeepSecret, CauseFaultOn, AskDuetdOn, ControlSbdOn, ControlRebootOn, RollOutFile,
                                      ReadReportOn, ControlJobOn, SupplyFile, ControlKeepalivedOn>;
struct SetupRequest {
  std::uint64_t number = 0;
  SetupRequestBody body;
};

/// A line for people while it works. Those of `warning` go to the error output.
struct SetupProgress {
  std::string node;  ///< printed before the text: "server1: Succeeded"; empty: of no node
  std::string text;
  bool warning = false;
};
/// One for each node that was asked. An error of a single node is told here, and `error` of the result is then that of
/// the whole: "2 of 2 nodes could not be started".
struct NodeOutcome {
  std::string node;
  std::optional<Error> error;
  std::optional<NodeFacts> facts;
  std::string fingerprint;
};
struct SetupResult {
  std::optional<Error> error;  ///< of the whole; absent: done
  std::vector<Error> more;     ///< found by the same checks beside `error`: all are told at once
  std::string text;            ///< the pairing code, a preview
  std::vector<NodeOutcome> nodes;
  std::vector<KnownNode> hosts;
  std::string answer = {};  ///< bytes, of AskDuetdOn, ControlSbdOn and ReadReportOn
  std::optional<RebootJob> reboot = {};
  std::string doubt = {};  ///< of a roll-out: the first doubt of the kind that `needs_evidence` stops at
};

struct SetupReply {
  std::uint64_t number = 0;
  std::variant<SetupProgress, SetupResult> body;
};

}  // namespace duet
