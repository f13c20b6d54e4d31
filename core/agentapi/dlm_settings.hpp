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

struct DlmSettings {
  std::string fault;                   ///< why DLM would be unsafe with these settings; empty if it is not
  bool names_duets_program = false;    ///< `fence_all` has the full path of Duet's fence program
  std::vector<std::string> arguments;  ///< for dlm_controld: Duet's defaults, then the given arguments
};

/// `conf` is the content of dlm.conf, and `args` the agent's parameter.
[[nodiscard]] DlmSettings read_dlm_settings(std::string_view conf, std::string_view args);

}  // namespace duet
