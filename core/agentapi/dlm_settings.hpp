// SPDX-License-Identifier: Apache-2.0
// The settings of dlm_controld that concern fencing, read from dlm.conf and its command line as the daemon reads them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace duet {

inline constexpr const char* dlm_conf_path = "/etc/dlm/dlm.conf";
/// dlm_controld looks for this program in its PATH, unless dlm.conf names another.
inline constexpr const char* dlm_fence_program = "dlm_stonith";

/// Without corosync's `two_node`, each dlm_controld may kill the other node's corosync after a network split.
inline constexpr const char* dlm_quorum_device_fault =
    "with a quorum device, DLM can end corosync on both nodes after a network split; use two_node instead";

struct DlmSettings {
  std::string fault;                   ///< why DLM would be unsafe with these settings; empty if it is not
  bool names_protocol = false;         ///< dlm.conf chooses TCP or SCTP explicitly
  std::vector<std::string> arguments;  ///< for dlm_controld: Duet's defaults, then the given arguments
};

/// Checks the settings of dlm_controld. `conf` is the content of dlm.conf; `args` is a parameter of the DLM resource.
[[nodiscard]] DlmSettings read_dlm_settings(std::string_view conf, std::string_view args);

}  // namespace duet
