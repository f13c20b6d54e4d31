// SPDX-License-Identifier: Apache-2.0
// What one node's keepalived.conf means: its instances and sync groups, after keepalived's defaults and corrections.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/ip_address.hpp"
#include "core/keepalived/source.hpp"

namespace duet::keepalived {

struct Address {
  Place place;
  net::IpAddress ip;
  unsigned prefix = 0;
  std::string interface;  ///< its `dev`, or else the instance's; empty if the file names none
};

struct Conf {
  std::string node;
  /// The main file first, then all that FindFiles gave. Of a script only the words that restart or stop something are
  /// kept, because the rest may have passwords.
  std::vector<File> files;
  std::vector<Finding> findings;  ///< what can be said without the other node's file

  /// Of all instances, also the excluded ones.
  [[nodiscard]] std::vector<Address> addresses() const;
};

/// `node` is the node's name. Up to its first dot, that is the id for lines with `@`.
/// What keepalived would skip with a message is a finding. Errors, with file and line: Errc::limit beyond a limit of
/// source.hpp; Errc::invalid_argument for a file that is no text, or whose braces do not match.
[[nodiscard]] Result<Conf> read_conf(const File& main, std::string_view node, const FindFiles& find);

/// Reads the `files` of a Conf again, with the same result and on any machine.
[[nodiscard]] Result<Conf> read_conf(const std::vector<File>& files, std::string_view node);

}  // namespace duet::keepalived
