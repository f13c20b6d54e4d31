// SPDX-License-Identifier: Apache-2.0
// Converts the keepalived.conf of two nodes to a file of commands, with a finding for every directive. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/keepalived/conf.hpp"

namespace duet::cli {

struct KeepalivedImport {
  std::string commands;  ///< a commented file for `duet apply`
  /// In the order of the files. What both files say alike stands once, with the first one's place.
  std::vector<keepalived::Finding> findings;

  /// Whether a finding is Fate::lost, as for a `virtual_server`.
  [[nodiscard]] bool loses_something() const;
  /// Each is "FILE:LINE: TEXT". If the nodes' files have the same path, "NODE:" is in front.
  [[nodiscard]] std::vector<std::string> texts(keepalived::Fate fate) const;
};

/// Each Conf is from keepalived::read_conf(), with the name that its node has in the cluster.
[[nodiscard]] KeepalivedImport convert_keepalived(const keepalived::Conf& first, const keepalived::Conf& second);

/// The four lists, as `duet import` prints them.
[[nodiscard]] std::string findings_text(const KeepalivedImport& imported);

}  // namespace duet::cli
