// SPDX-License-Identifier: Apache-2.0
// The users and groups that corosync lets in, one file each in /etc/corosync/uidgid.d (corosync.conf(5), uidgid).
#pragma once

#include <string>
#include <vector>

#include "cli/words/failure.hpp"

namespace duet::cli {

inline constexpr const char* access_directory = "/etc/corosync/uidgid.d";

/// A user, a group, or a user in that group; one of them may be empty.
struct CorosyncAccess {
  std::string uid;
  std::string gid;
  friend auto operator<=>(const CorosyncAccess&, const CorosyncAccess&) = default;
};
struct AccessFile {
  std::string path;
  CorosyncAccess access;
};

/// Sorted by path. What corosync could not read either is left out. Empty if there is no such directory.
[[nodiscard]] std::vector<AccessFile> access_files(const std::string& directory);

/// Writes the file of this access; its path. Errors: not_found, if there is no such user or group (corosync would not
/// start with one that it does not know); what the system says.
[[nodiscard]] Outcome<std::string> add_access(const std::string& directory, const CorosyncAccess& access);

/// What add_access() would write, or its error for an unknown account.
[[nodiscard]] Outcome<std::string> access_text(const CorosyncAccess& access);

}  // namespace duet::cli
