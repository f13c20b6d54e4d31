// SPDX-License-Identifier: Apache-2.0
// What one duet-admind asks of another over TLS. Two tables: what a stranger may send to be paired, and the short list
// of what a paired node may ask for (SEC-TLS 5). duet-admind answers the same questions about its own machine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/message/examination.hpp"
#include "core/message/machine.hpp"

namespace duet {

/// A machine whose key we trust: by the SHA-256 of its public key and by nothing else.
struct KnownNode {
  static constexpr std::size_t addresses_max = 64;  ///< a node introduces itself in a frame of 4 KiB

  std::string name;
  std::vector<std::string> addresses;  ///< numeric; tried in order
  std::uint16_t port = 2224;
  std::string fingerprint;  ///< 64 hexadecimal digits: SHA-256 of the SubjectPublicKeyInfo
};

// ---- before the other side is known: at most 4 KiB
// -------------------------------------------------------------------

/// Both directions: HMAC with the one-time code over the exporter value of this TLS session and both fingerprints, so
/// that a machine in the middle has nothing to relay (SEC-TLS 2a).
struct PairByCode {
  KnownNode self;
  std::string proof;  ///< 32 bytes
};
/// Sent only after the administrator has confirmed the fingerprint of the receiver (SEC-TLS 2b).
struct PairByPassword {
  KnownNode self;
  std::string user;
  SecretText password;
};
/// From the machine that powers the nodes: its duet-virtd needs the fence key. The code is good for nothing else, and
/// the host is not paired by it. Asked twice: for the key, and once the host accepts it; that is answered when the
/// nodes use it and the host may forget the one before.
struct FetchFenceKey {
  std::string host;   ///< its name, for people
  std::string proof;  ///< 32 bytes, as in PairByCode
  bool accepted = false;
  bool needs_domains = false;  ///< an offer without them is refused, and its code stays unused
};

// ---- between nodes that know each other
// ------------------------------------------------------------------------------

/// Facts about the machine for the checks before a set-up and for `doctor`. Names are looked up as that machine sees
/// them.
struct DescribeNode {
  std::vector<std::string> names;
  std::optional<ExamineMachine> examine = {};
};
/// Half of a change on both nodes: staged on both, then switched on both, or dropped on both.
struct StageChange {
  std::string change;                ///< id, 32 hexadecimal digits
  std::vector<std::string> members;  ///< names of all that take part; the first one decides: who is in doubt asks it
  std::vector<NodeFile> files;
  std::vector<KnownNode> nodes;  ///< keys that are trusted once it has been switched; empty: as before
  bool overwrite = false;        ///< another cluster on this machine is destroyed first
  /// SHA-256 of the corosync.conf that the new one was made from; empty: any.
  std::string based_on = {};
};
struct SwitchChange {
  std::string change;
};
struct DropChange {
  std::string change;
};
/// What becomes of a change: asked of the node that decides, by one that has staged it and heard nothing more.
struct AskChange {
  std::string change;
};
/// Forget the key of a node; its sessions end at once.
struct ForgetNode {
  std::string fingerprint;
};

/// A question to the duetd of that machine, as its own command line puts it, and passed on as it is
/// (core/codec/ipc_codec.hpp). Only questions that change nothing: for drills that are watched from elsewhere.
inline constexpr std::size_t duetd_question_max = 4 * 1024;
inline constexpr std::size_t duetd_answer_max = 960 * 1024;  ///< a frame has 1 MiB; the view of 100 resources 100 KiB
struct AskDuetd {
  std::string question;  ///< an encoded IpcRequest
};
struct DuetdAnswer {
  std::string answer;  ///< the encoded IpcReply
};

using NodeRequestBody =
    std::variant<PairByCode, PairByPassword, DescribeNode, StageChange, SwitchChange, DropChange, AskChange, ForgetNode,
                 ReadFile, ControlCluster, FetchFenceKey, AddSecrets, CauseFault, AskDuetd, ControlSbd, ShareClients,
                 RebootMachine, ControlReboot, ChangeFile, ReadReport, JobList, ControlJob, ControlKeepalived>;

struct NodeRequest {
  std::uint64_t number = 0;
  std::string author;  ///< user@node whose command this is, for the log; of a paired node it is believed
  NodeRequestBody body;
};

struct AddressFact {
  std::string interface;
  std::string address;  ///< numeric, with prefix length: 192.168.122.11/24
  std::uint32_t mtu = 0;
};
struct NameFact {
  std::string name;
  std::vector<std::string> addresses;  ///< empty: not known there
  std::string source;                  ///< "/etc/hosts line 2", "DNS"; empty if unknown
};
struct NodeFacts {
  std::string name = {};  ///< as hostname says
  std::string version = {};
  std::int64_t unix_ms = 0;
  std::vector<AddressFact> addresses = {};
  std::vector<NameFact> names = {};
  std::string cluster = {};  ///< name in its corosync.conf; empty: in no cluster
  std::string corosync_conf_sha256 = {};
  bool cluster_runs = false;     ///< corosync or duetd
  std::uint64_t free_bytes = 0;  ///< where configuration and state are stored, the smaller of the two
  std::optional<Examination> examined = {};
};

enum class ChangeFate : std::uint8_t {
  unknown,   ///< it will never take effect
  staged,    ///< not decided yet: ask again
  switched,  ///< it takes effect everywhere
};

/// Answer to FetchFenceKey.
struct FenceKey {
  std::string proof;         ///< 32 bytes: it comes from a machine that knows the code
  SecretText key;            ///< empty in the second answer
  std::string domains = {};  ///< see DistributeFenceKey
};

/// What a machine that takes part in changes must know after a restart (core/setup/host_change.hpp).
struct ChangeRecord {
  std::optional<StageChange> staged = {};  ///< without the contents of its files
  bool destroyed = false;     ///< the cluster that `staged` overwrites is gone already: it must not be done again
  std::string switched = {};  ///< the last change that took effect here
};
/// And the machine that decides.
struct ChangeDecision {
  std::string change = {};                ///< it takes effect; empty: nothing is left to do
  std::vector<std::string> waiting = {};  ///< nodes that have not confirmed that it has
};

/// Nothing where "done" says it all.
using NodeReplyBody = std::variant<std::monostate, KnownNode, PairByCode, NodeFacts, ChangeFate, FileState, FenceKey,
                                   DuetdAnswer, RebootJob, JobList>;

struct NodeReply {
  std::uint64_t number = 0;
  std::optional<Error> error;  ///< absent: done
  NodeReplyBody body;
};

}  // namespace duet
