// SPDX-License-Identifier: Apache-2.0
// cluster uidgid: who else may talk to corosync on this node. As with pcs each node has its own list.
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/access_files.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

Outcome<CorosyncAccess> parse_access(const std::vector<std::string>& words) {
  auto typed = DUET_TRY(parse_attributes(words));
  CorosyncAccess access;
  for (const auto& [name, value] : typed) {
    // It becomes part of a file's name.
    const bool plain = !value.empty() && value.size() <= 64 && value.front() != '-' &&
                       std::all_of(value.begin(), value.end(), [](char c) {
                         return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                                c == '_' || c == '-' || c == '.';
                       });
    if ((name != "uid" && name != "gid") || !plain) {
      return usage_failure(formatted("{}={} is not a valid user or group name", name, cited(value)),
                           "uid=USER gid=GROUP");
    }
    (name == "uid" ? access.uid : access.gid) = value;
  }
  return access;
}

Outcome<void> need_root_for_access(Shell& shell, const Invocation& call) {
  if (shell.machine().root) return {};
  return failure({.code = Exit::not_permitted,
                  .what = formatted("only root can write to {}", access_directory),
                  .fix = "sudo duet " + call.typed});
}

void tell_rest(Shell& shell) {
  shell.note(
      "Done on this node only; run the same command on the other node.\n"
      "corosync applies it at its next start, or with: duet cluster reload corosync\n");
}

}  // namespace

Outcome<Exit> uidgid_list(Shell& shell, const Invocation& /*call*/) {
  const auto files = access_files(access_directory);
  if (shell.format == Format::json) {
    std::vector<std::pair<std::string, std::string>> entries;
    for (const auto& file : files) entries.emplace_back(file.access.uid, file.access.gid);
    shell.out(access_json(entries));
    return Exit::ok;
  }
  for (const auto& file : files) {
    shell.out(
        formatted("UID/GID: uid={} gid={}\n", escape_line(file.access.uid, 80), escape_line(file.access.gid, 80)));
  }
  if (files.empty()) shell.out("No uidgids configured\n");
  return Exit::ok;
}

Outcome<Exit> uidgid_add(Shell& shell, const Invocation& call) {
  auto access = DUET_TRY(parse_access(call.args));
  const auto files = access_files(access_directory);
  if (std::any_of(files.begin(), files.end(), [&](const AccessFile& file) { return file.access == access; })) {
    return unchanged(shell);
  }
  DUET_TRY(need_root_for_access(shell, call));
  if (call.has("dry-run")) {
    DUET_TRY(access_text(access));
    return would(shell, formatted("A file in {} would be written.", access_directory));
  }
  DUET_TRY(add_access(access_directory, access));
  tell_rest(shell);
  return Exit::ok;
}

Outcome<Exit> uidgid_delete(Shell& shell, const Invocation& call) {
  auto access = DUET_TRY(parse_access(call.args));
  const auto files = access_files(access_directory);
  const auto found =
      std::find_if(files.begin(), files.end(), [&](const AccessFile& file) { return file.access == access; });
  if (found == files.end()) {
    return failure({.code = Exit::not_found,
                    .what = formatted("no entry with uid={} gid={}", access.uid, access.gid),
                    .fix = "duet cluster uidgid"});
  }
  if (access.uid == "duet") {
    return failure({.code = Exit::dangerous, .what = "duetd needs this entry to connect to corosync"});
  }
  DUET_TRY(need_root_for_access(shell, call));
  if (call.has("dry-run")) {
    return would(shell, formatted("{} would be deleted.", found->path));
  }
  if (::unlink(found->path.c_str()) != 0) {
    return failure({.what = formatted("cannot delete {}", found->path), .why = std::strerror(errno)});
  }
  tell_rest(shell);
  return Exit::ok;
}

}  // namespace duet::cli
