// SPDX-License-Identifier: Apache-2.0
// One way for every change of corosync.conf.
#pragma once

#include <functional>
#include <string>

#include "cli/grammar/parse.hpp"
#include "cli/shell/shell.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

struct LoadedConf {
  std::string text;
  std::string digest;  ///< SHA-256 in hexadecimal: duet-admind refuses a change of a file that has changed since
  setup::ConfEntry tree;
};
/// corosync.conf of this machine, or the file of --corosync_conf. Errors: 105 (none there), 65 (not to be read).
[[nodiscard]] Outcome<LoadedConf> load_conf(Shell& shell, const Invocation& call);

/// Loads, edits, and has duet-admind put the result into force on both nodes; with --corosync_conf only that file is
/// written, with --dry-run nothing. An edit that changes nothing, or says Errc::unchanged, is reported so.
[[nodiscard]] Outcome<Exit> change_conf(Shell& shell, const Invocation& call,
                                        const std::function<Result<void>(setup::ConfEntry&)>& edit);

}  // namespace duet::cli
