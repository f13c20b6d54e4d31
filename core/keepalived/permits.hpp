// SPDX-License-Identifier: Apache-2.0
// The scripts of one node's keepalived.conf, as the lines with which root permits them on that node.
#pragma once

#include <string>
#include <vector>

#include "core/keepalived/conf.hpp"

namespace duet::keepalived {

/// In the format of duet-scripts(7), without line ends. The names in them depend only on this file, and are those that
/// the imported commands use. A script that nothing tracks or calls is left out.
/// Both nodes must permit each name. So those of `needed` that this file lacks get a line with /bin/true: pass
/// script_names() of the other node's file. An entry of another form is ignored, so they may come from the other node.
[[nodiscard]] std::vector<std::string> permit_lines(const Conf& conf, const std::vector<std::string>& needed = {});

/// Each is "track NAME" or "notify NAME".
[[nodiscard]] std::vector<std::string> script_names(const Conf& conf);

}  // namespace duet::keepalived
