// SPDX-License-Identifier: Apache-2.0
// Converts the keepalived.conf of two nodes to a file of commands, with a finding for every directive. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/keepalived/conf.hpp"

namespace duet::cli {

struct KeepalivedImport {
  std::string commands;  ///< a commented file for `duet apply`
  /// In the order of the files. What both files say alike stands once, with the first one's place. If the nodes' files
  /// have the same path, "NODE:" is in front of it.
  std::vector<keepalived::Finding> findings;
  /// By node: the lines that root must add to readiness.conf there.
  std::map<std::string, std::vector<std::string>> permits;

  /// Whether a finding is Fate::lost, as for a `virtual_server`.
  [[nodiscard]] bool loses_something() const;
  /// Each is "FILE:LINE: TEXT".
  [[nodiscard]] std::vector<std::string> texts(keepalived::Fate fate) const;
};

/// `assumed`: it is the first node's file, read with the second one's name. Where that gives equal priorities, they
/// are guessed.
enum class SecondFile : std::uint8_t { given, assumed };

/// Each Conf is from keepalived::read_conf(), with the name that its node has in the cluster.
[[nodiscard]] KeepalivedImport convert_keepalived(const keepalived::Conf& first, const keepalived::Conf& second,
                                                  SecondFile second_file = SecondFile::given);

/// The four lists, as `duet import` prints them.
[[nodiscard]] std::string findings_text(const KeepalivedImport& imported);

}  // namespace duet::cli
