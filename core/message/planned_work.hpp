// SPDX-License-Identifier: Apache-2.0
// The requests for client lists, reboots, roll-outs and reports. They pass from the command line through duet-admind to
// duet-execd of either node (docs/internals/protocol/administration.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/secret_text.hpp"
#include "core/base/time.hpp"
#include "core/message/planned_job.hpp"
#include "core/model/ids.hpp"
#include "core/model/state/fitness.hpp"

namespace duet {

/// Files in /run/duet that duet-execd writes for duet-admind, which would start duet-execd by asking.
inline constexpr const char* tickled_addresses_file = "tickled-addresses";    ///< one address per line
inline constexpr const char* unfinished_rollout_file = "unfinished-rollout";  ///< "CHANGE SHA256 NAME..."
inline constexpr const char* owed_files_file = "owed-files";                  ///< see platform/listed/rolled_out.hpp

/// The size of all files of a roll-out, and the largest part of a report. A frame between the nodes has 1 MiB.
inline constexpr std::size_t transfer_size_max = 512UL * 1024;

// ---- the clients of floating addresses

/// The established TCP connections of one address. As an order to duet-execd: make these clients notice the takeover.
struct ClientList {
  static constexpr std::size_t connections_max = 20'000;  ///< also of all lists in one ShareClients
  static constexpr std::size_t ports_size = 4;

  std::string address;      ///< 4 or 16 bytes
  std::string connections;  ///< for each: the client's address, this node's port, the client's port; in network order
  [[nodiscard]] std::size_t count() const { return connections.size() / (address.size() + ports_size); }
  friend bool operator==(const ClientList&, const ClientList&) = default;
};
/// Each list replaces the receiver's list for that address.
struct ShareClients {
  static constexpr std::size_t lists_max = 1000;
  std::vector<ClientList> lists;
};

// ---- reboots

/// The numbers of these enumerations are on the wire.
enum class RebootStep : std::uint8_t {
  check,   ///< changes nothing
  leave,   ///< stops the cluster on this node
  reboot,  ///< refused while duetd runs
};
/// Each step is refused by any other boot, and if nothing would start the cluster after the reboot.
struct RebootMachine {
  RebootStep step{};
  BootId boot;
};

enum class RebootState : std::uint8_t { none, running, handed_over, ended };
/// One `duet node reboot`. The node that stays up runs the job, and hands it to the rebooted node if it is next itself.
struct RebootJob {
  static constexpr std::size_t lines_max = 64;

  RebootState state = RebootState::none;
  std::string id = {};
  BootId runner_boot = {};
  BootId target_boot = {};
  bool both = false;  ///< the node that runs the job is rebooted afterwards
  Duration time_left{0};
  std::vector<std::string> lines = {};  ///< the progress so far, for people
  std::optional<Error> error = {};      ///< why the job has ended early
  Duration age{0};                      ///< in a reply: the time since the job last changed on that node
  bool force = false;                   ///< a service that may run only on the rebooted node is stopped meanwhile
};
enum class RebootVerb : std::uint8_t { query, check, begin, cancel };
/// The reply has the node's current or last job.
struct ControlReboot {
  RebootVerb verb{};
  RebootJob job = {};  ///< for `check` and `begin`
};

// ---- roll-outs

enum class FileStep : std::uint8_t {
  test,           ///< tests the content without touching the file, and keeps it in memory
  install_first,  ///< replaces the file, reloads and checks the service; the old file is kept until `keep` or `restore`
  install_last,   ///< likewise, but its success decides the roll-out
  drop,           ///< forgets the content, so that the digest in the reply is final
  keep,
  restore,
  supply,  ///< writes one file at once, without test and reload; only on a node that manages no resource yet
  // For a roll-out while the other node is away (docs/internals/adr/0061-catching-up.md).
  owe,        ///< keeps the files that have passed `install_first`, and records their content for the other node
  read_owed,  ///< the reply has the recorded content of one file
  note_lag,   ///< why the other node still lacks the content of this change; Lag::none drops the record
};
/// In `test`: no installation follows, so another roll-out is not disturbed. In `owe`: whichever is unfinished.
inline constexpr const char* no_change = "00000000000000000000000000000000";
/// One of the files that are rolled out together, such as a certificate and its key.
struct ListedContent {
  static constexpr std::size_t files_max = 4;
  std::string name;
  SecretText content = {};
};
/// Why a node lacks evidence that a service works with the new files.
struct RolloutDoubt {
  static constexpr std::size_t doubts_max = 32;
  std::string text;
  ObjectId untested = {};    ///< if set, the other node's test or trial of this resource removes the doubt
  ObjectId resource = {};    ///< the service; empty: it may be any that reads the files
  bool awaits_peer = false;  ///< the other node has a test for it, which that node also runs when it catches up
};
[[nodiscard]] inline auto stopped_at(const std::string& doubt) {
  return fail(Errc::dangerous, "the new content may not work, so it was not rolled out", doubt, "repair that first");
}
/// The reply has the digest of the files in force, empty for one that is missing, and a line for people as its content.
/// After `drop` its survey has a place for each file, with the path on that node.
struct ChangeFile {
  FileStep step{};
  std::string change;       ///< id: 32 hexadecimal digits
  std::string name;         ///< see path_of_name()
  SecretText content = {};  ///< only for `test` and `supply`
  std::vector<ListedContent> more = {};
  /// For `install_last`: a doubt about one of these resources restores the old files, and is Errc::dangerous.
  std::vector<ObjectId> guarded = {};
  Lag lag = Lag::none;  ///< for `note_lag`
};
/// `duet rollout`. One that stops at a doubt ends with the old files, and with Errc::dangerous.
struct RollOutFile {
  std::string name;
  SecretText content;
  std::string first;  ///< the node on which the service tries the file first
  std::string last;   ///< empty: the other node is away, and catches up later
  bool dry_run = false;
  std::vector<ListedContent> more = {};
  bool needs_evidence = false;         ///< stop at a doubt about content that neither node has yet
  bool is_strict = false;              ///< stop at any doubt, also if the nodes' files differ
  std::vector<ObjectId> serving = {};  ///< a doubt about any other resource is only a warning
};

/// `cluster node replace`: a file for the new node.
struct SupplyFile {
  std::string node;
  std::string name;
  SecretText content = {};
};
/// The reply has the survey.
struct SurveyFiles {};
/// A machine has paired by this code. If root has made the code, that is root's consent to roll-outs.
struct AcceptConsent {
  std::string code_sha256;
};

/// All files of a ChangeFile or RollOutFile.
template <class Request>
[[nodiscard]] std::vector<ListedContent> listed_contents(const Request& request) {
  std::vector<ListedContent> files{{request.name, request.content}};
  files.append_range(request.more);
  return files;
}
/// "site.crt and site.key"
template <class Request>
[[nodiscard]] std::string file_names_text(const Request& request) {
  std::string text = request.name;
  for (const ListedContent& file : request.more) text += " and " + file.name;
  return text;
}

// ---- reports

/// A part of the node's `duet report --this-node`. Offset 0 makes the report, and a short part is the last.
struct ReadReport {
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0;  ///< 0: now
  std::uint32_t offset = 0;
};

}  // namespace duet
