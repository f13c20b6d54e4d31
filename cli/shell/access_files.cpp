// SPDX-License-Identifier: Apache-2.0
// See access_files.hpp.
#include "cli/shell/access_files.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/setup/corosync_tree.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

namespace {

std::string text_of(const setup::ConfEntry& conf, std::string_view option) {
  const std::string* value = setup::find_option(conf, option);
  return value == nullptr ? "" : *value;
}

/// corosync takes numbers as they are, and names only of accounts that exist.
bool is_known(const std::string& name, bool group) {
  const bool number = std::all_of(name.begin(), name.end(), [](char c) { return c >= '0' && c <= '9'; });
  if (number) return true;
  return group ? ::getgrnam(name.c_str()) != nullptr : ::getpwnam(name.c_str()) != nullptr;  // NOLINT: one thread
}

}  // namespace

std::vector<AccessFile> access_files(const std::string& directory) {
  std::vector<AccessFile> files;
  for (const auto& entry : Listing{directory}) {
    const auto text = read_file(entry.path().string(), setup::conf_bytes_max);
    const auto conf = setup::read_conf(text ? *text : "");
    if (!conf) continue;
    CorosyncAccess access{text_of(*conf, "uidgid.uid"), text_of(*conf, "uidgid.gid")};
    if (!access.uid.empty() || !access.gid.empty()) files.push_back({entry.path().string(), std::move(access)});
  }
  std::sort(files.begin(), files.end(), [](const auto& a, const auto& b) { return a.path < b.path; });
  return files;
}

Outcome<std::string> access_text(const CorosyncAccess& access) {
  setup::ConfEntry conf;
  for (const bool group : {false, true}) {
    const std::string& name = group ? access.gid : access.uid;
    if (name.empty()) continue;
    if (!is_known(name, group)) {
      return failure({.code = Exit::not_found,
                      .what = formatted("no {} '{}' on this node", group ? "group" : "user", escape_line(name, 80)),
                      .why = "corosync does not start if its configuration names an unknown account"});
    }
    setup::set_option(conf, group ? "uidgid.gid" : "uidgid.uid", name);
  }
  const auto text = setup::write_conf(conf);
  if (!text) return failure(to_failure(text.error()));
  return *text;
}

Outcome<std::string> add_access(const std::string& directory, const CorosyncAccess& access) {
  auto text = access_text(access);
  if (!text) return text;
  const std::string path = formatted("{}/duet-uidgid-{}-{}", directory, access.uid, access.gid);
  if (auto written = replace_file(AT_FDCWD, path, *text); !written) return failure(to_failure(written.error()));
  ::chmod(path.c_str(), 0644);
  return path;
}

}  // namespace duet::cli
