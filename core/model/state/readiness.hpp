// SPDX-License-Identifier: Apache-2.0
// Readiness: whether a node could run a resource if it had to. What the configuration asks to be examined, and what the
// reports of the nodes say. Only a lag affects placement (failback).
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/options/option_tables.hpp"
#include "core/model/state/state.hpp"

namespace duet {

inline constexpr const char* readiness_name = "readiness";
inline constexpr const char* ready_test_name = "ready-test";
inline constexpr const char* ready_files_name = "ready-files";
/// This file on each node defines the names used in ready-test and ready-files. Only root writes it.
inline constexpr const char* readiness_list_path = "/etc/duet/readiness.conf";

/// Settings of a subject that are no meta attributes. The first has the first member of its stateless service; the
/// second lists the file systems and volume groups that are stopped before it, and so absent when it starts.
inline constexpr const char* stateless_service_setting = "stateless-service";
inline constexpr const char* later_storage_setting = "later-storage";
/// Begins the name of a setting without a value, one for each line of readiness.conf that a tracker or a notify script
/// needs: "needs-script:track:uplink".
inline constexpr std::string_view needed_script_prefix = "needs-script:";

/// The names in a value of ready-test or ready-files.
[[nodiscard]] std::vector<std::string> listed_names(std::string_view value);
/// Whether these meta attributes have the name in their ready-files.
[[nodiscard]] bool names_file(const Attributes& meta, std::string_view name);
/// Whether the text can name an entry of readiness.conf. A path cannot.
[[nodiscard]] bool is_list_name(std::string_view name);

/// The data that duet-execd needs to examine a resource on one node.
struct ReadinessSubject {
  ObjectId resource;
  AgentRef agent;
  Attributes parameters = {};               ///< only those that name files, devices and addresses
  Attributes settings = {};                 ///< those of readiness, check-carrier and tickle-clients
  bool active = false;                      ///< the resource may be running on this node
  bool on_both = false;                     ///< the resource may run on both nodes, so a start at boot is harmless
  bool follows = false;                     ///< an earlier resource may provide this one's device or interface
  std::vector<std::string> listeners = {};  ///< where the resource listens on the other node
  bool runs_on_peer = false;

  /// Returns the parameter's value, or an empty string if it is not set.
  [[nodiscard]] std::string parameter(const char* name) const;
  [[nodiscard]] bool uses_dlm() const;
  /// A clone that uses DLM must not, because the cluster does not know yet whether the other node holds locks.
  [[nodiscard]] bool may_start_at_boot() const { return on_both && !uses_dlm(); }
  friend bool operator==(const ReadinessSubject&, const ReadinessSubject&) = default;
};

/// The part of a subject that follows from the configuration of the resource alone.
[[nodiscard]] ReadinessSubject configured_subject(const ClusterConfig& config, const Primitive& primitive);
/// The resources that systemd could start, as a unit or as a mount, and `wanted`. Disabled ones are included.
[[nodiscard]] std::vector<ReadinessSubject> survey_subjects(const ClusterConfig& config,
                                                            std::span<const ObjectId> wanted);
/// The enabled resources, in the order of the configuration.
[[nodiscard]] std::vector<ReadinessSubject> readiness_subjects(const ClusterConfig& config, const ClusterState& state,
                                                               NodeId node);

/// Whether one of the two endpoints, written as in Readiness::listeners, keeps a socket from being bound to the other.
[[nodiscard]] bool endpoints_collide(std::string_view one, std::string_view other);

/// The listed and the rolled-out files that both reports have, with different content.
[[nodiscard]] std::vector<FileDigest> differing_files(const Readiness& one, const Readiness& other);

/// The files that `node` has rolled out alone, and that the other node still lacks.
[[nodiscard]] std::vector<RolledOutFile> owed_files(const NodeState& node);

/// Of an entry of Readiness::tests: "the configuration of web is not tested, because ..."
[[nodiscard]] std::string verdict_text(const ServiceNote& test);
/// Of a stateless unit: "its takeover waits for the fencing: systemd would also start ..."
[[nodiscard]] std::string tie_text(std::string_view tie);
/// "server4 is not ready for haproxy: haproxy.service is masked"
[[nodiscard]] std::string unready_text(std::string_view node, const ServiceNote& fault);

}  // namespace duet
