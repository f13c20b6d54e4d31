// SPDX-License-Identifier: Apache-2.0
// Fitness: the abilities that a running node lacks, and why. Each node assesses itself and reports to its peer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/sentence.hpp"
#include "core/model/ids.hpp"
#include "core/model/state/sbd_report.hpp"

namespace duet {

/// The numbers are on the wire.
enum class Ability : std::uint8_t {
  execute,  ///< without this ability, not even a monitor runs
  start,    ///< agents and services need space in /run
  reach_systemd,
  store,
  join,
  fence,
  unfence,
  check,  ///< run the TCP or HTTP check of a resource
  serve,  ///< lacking while a service check has not passed yet
  use_sbd,
  keep_stopped,  ///< lacking if another program has added the address of a resource
};

enum class Shortage : std::uint8_t { none, space, inodes };

struct Impairment {
  Ability ability{};
  Sentence why;
  bool imminent = false;               ///< only a warning: the node still has the ability
  Shortage shortage = Shortage::none;  ///< set by the codec: on the wire it is part of `why`
  friend bool operator==(const Impairment&, const Impairment&) = default;
};

/// The reason of an imminent lack of Ability::join: the running corosync does not notice, but no other could start.
inline constexpr const char* rejected_corosync_conf = "corosync would not start with its present files";

struct ServiceNote {
  static constexpr std::size_t text_length = 240;

  ObjectId resource;
  Sentence text = {};
  /// A server's own words in place of `text`. They can repeat a secret of its configuration, so readers, alerts and the
  /// log do not get them.
  std::string quote = {};
  /// Of a readiness fault: the resource may start and serve in spite of it.
  bool is_doubt = false;
  /// Of a readiness fault: the resource would not start here without evidence (S26).
  bool bars_takeover = false;

  [[nodiscard]] const std::string& fullest_text() const {
    return quote.empty() ? static_cast<const std::string&>(text) : quote;
  }
  friend bool operator==(const ServiceNote&, const ServiceNote&) = default;
};

struct FileDigest {
  ObjectId resource;
  std::string name;  ///< as in readiness.conf; empty: the service's own configuration, which only doctor compares
  std::string digest;
  friend bool operator==(const FileDigest&, const FileDigest&) = default;
};

/// Why the other node lacks the content of a roll-out that this node has made alone. The numbers are on the wire and on
/// disk.
enum class Lag : std::uint8_t {
  none,
  pending,   ///< it is away, or has not been asked yet
  refused,   ///< it does not allow the file to be written
  rejected,  ///< by its test
  failed,    ///< its installation or trial; only this is not tried again
  conflict,  ///< its file has changed too
};

/// A file that a roll-out has written, or a directory with many of them.
struct RolledOutFile {
  ObjectId resource;
  std::string name;         ///< see path_of_name()
  std::string digest = {};  ///< empty: it is missing, or it is not compared
  Lag lag = Lag::none;
  friend bool operator==(const RolledOutFile&, const RolledOutFile&) = default;
};

struct ExpiringCertificate {
  ObjectId resource;
  std::string path;
  std::int64_t expires_ms = 0;  ///< civil time
  friend bool operator==(const ExpiringCertificate&, const ExpiringCertificate&) = default;
};

/// What a node has found when it examined whether it could run the resources (readiness.hpp).
struct Readiness {
  static constexpr std::size_t faults_max = 16;
  static constexpr std::size_t listeners_max = 64;
  static constexpr std::size_t files_max = 64;
  static constexpr std::size_t tests_max = 32;
  static constexpr std::size_t name_length = 64;
  static constexpr std::size_t rolled_out_max = 64;
  static constexpr std::size_t expiring_max = 8;

  std::uint32_t round = 0;  ///< changes when a command requests a new report; 0: nothing has been examined yet
  std::vector<ServiceNote> faults = {};
  /// Where the node's running resources listen: "0.0.0.0:80", "[::1]:80", or "*:80" for both address families.
  std::vector<ServiceNote> listeners = {};
  std::vector<FileDigest> files = {};
  /// The services whose configuration has no fault. An empty text means that it has passed its test; any other says why
  /// it was not tested.
  std::vector<ServiceNote> tests = {};
  std::vector<RolledOutFile> rolled_out = {};      ///< those with a lag, and those that no ready-files cover
  std::vector<ExpiringCertificate> expiring = {};  ///< the earliest first
  friend bool operator==(const Readiness&, const Readiness&) = default;
};

/// This node's DLM grants no lock until a boot of the peer is fenced (dlm.hpp).
struct DlmRequest {
  BootId boot;
  bool preferred = false;  ///< this node was the preferred survivor when the nodes lost contact
  friend bool operator==(const DlmRequest&, const DlmRequest&) = default;
};

/// What a node knows about the machines that answer for floating addresses.
struct AddressReport {
  static constexpr std::size_t hardware_max = 16;
  static constexpr std::size_t remembered_max = 2 * hardware_max;  ///< of the peer's, from all its reports
  static constexpr std::size_t conflicts_max = 4;

  std::vector<std::uint64_t> hardware = {};  ///< the Ethernet addresses of the node, as numbers of 48 bits
  std::vector<ServiceNote> conflicts = {};   ///< running addresses for which another machine answers too
  friend bool operator==(const AddressReport&, const AddressReport&) = default;
};

/// A stop that systemd is still carrying out, and whose timeout duet-execd has therefore raised (stop_time.hpp).
struct LongStop {
  ObjectId resource;
  std::int64_t timeout_ms = 0;
  friend bool operator==(const LongStop&, const LongStop&) = default;
};

struct Fitness {
  /// The fitness is sent with each heartbeat, which must stay small.
  static constexpr std::size_t why_length = 160;
  static constexpr std::size_t abilities = static_cast<std::size_t>(Ability::keep_stopped) + 1;
  static constexpr std::size_t checks_max = 100;  ///< in a list with ids; see abridge_checks()
  static constexpr std::size_t long_stops_max = 32;
  static constexpr std::size_t hung_max = 32;

  std::vector<Impairment> impairments = {};  ///< at most one for each ability, in their order
  std::optional<SbdReport> sbd = {};         ///< absent: not known, or the node has no use for sbd
  /// Each service check that has a verdict, with the reason for its failure. An empty text means that the check has
  /// passed since the resource's start.
  std::vector<ServiceNote> checks = {};
  std::optional<Readiness> readiness = {};  ///< absent: the node has not reported yet
  std::optional<DlmRequest> dlm = {};
  AddressReport addresses = {};
  /// Resources whose check has failed check-failures times in a row, even within its start period.
  std::vector<ObjectId> mute = {};
  std::vector<ObjectId> uncheckable = {};  ///< resources whose check cannot run
  std::vector<LongStop> long_stops = {};
  std::vector<ObjectId> hung = {};  ///< servers that accept none of their waiting clients; placement never reads this
  /// After abridge_checks(): a sorted number for each check, with a digest of the resource's id and the verdict.
  std::vector<std::uint64_t> brief_checks = {};

  /// The first reason for an ability is kept, unless it is only a warning and this one is not.
  void add(Impairment impairment);
  void add_all(const Fitness& other);
  /// Null if the node has the ability.
  [[nodiscard]] const Impairment* lack_of(Ability ability) const;
  [[nodiscard]] bool lacks(Ability ability) const { return lack_of(ability) != nullptr; }
  /// Takes all that `other` reports about service checks, except its impairments.
  void copy_checks(const Fitness& other);
  /// If a list has more than `checks_max` checks, all verdicts move to `brief_checks`, so that those of 1,000 resources
  /// fit into a heartbeat. Only the first failures keep their reasons.
  void abridge_checks();
  /// Why the check fails; empty if it has passed, and nothing if it has no verdict.
  [[nodiscard]] std::optional<std::string_view> check_of(std::string_view resource) const;
  [[nodiscard]] bool is_mute(std::string_view resource) const;
  [[nodiscard]] bool is_uncheckable(std::string_view resource) const;
  /// A copy with only what concerns the machine itself.
  [[nodiscard]] Fitness without_services() const { return {impairments, sbd}; }
  friend bool operator==(const Fitness&, const Fitness&) = default;
};

/// The enumerator's name, for programs.
[[nodiscard]] std::string_view to_string(Ability ability);
/// "server1 cannot store changes: /var/lib/duet is full"
[[nodiscard]] std::string impairment_text(std::string_view node, const Impairment& impairment);
/// Its `why`. For most abilities that quotes nothing in any release, and needs no attribution of its own.
[[nodiscard]] Sentence reason_of(const Impairment& impairment);
/// The command that shows the cause, to be run on the impaired node.
[[nodiscard]] std::string diagnosis_of(const Impairment& impairment);

}  // namespace duet
