// SPDX-License-Identifier: Apache-2.0
// See agent_file.hpp. A script cannot be executed by its descriptor: the interpreter would open /dev/fd/N, which is
// gone (close-on-exec) or leaks to everything that the agent starts, and agents take their name from $0. It is executed
// by its path; that is as safe, because every component of the path was seen to be root's and writable for nobody else.
#include "platform/process/agent_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <deque>
#include <filesystem>
#include <string_view>

#include "core/agentapi/ocf_call.hpp"

namespace duet {

namespace {

constexpr int links_max = 40;           // as the kernel
constexpr std::size_t head_size = 256;  // what the kernel reads of a "#!" line
constexpr mode_t any_execute = S_IXUSR | S_IXGRP | S_IXOTH;

Error opening_error(const std::string& path, int error) {
  const std::string text = path + ": " + std::strerror(error);
  switch (error) {
    case ENOENT:
    case ENOTDIR:
      return Error{Errc::not_found, text};
    case ELOOP:
    case ENAMETOOLONG:
      return Error{Errc::not_permitted, text};
    case EACCES:
      return Error{geteuid() == 0 ? Errc::not_permitted : Errc::backend, text};
    default:
      return Error{Errc::backend, text};
  }
}

Result<void> check_owner(const std::string& path, const struct stat& found) {
  if (found.st_uid != 0) return fail(Errc::not_permitted, path + " does not belong to root");
  if ((found.st_mode & S_IWOTH) != 0) return fail(Errc::not_permitted, path + " can be written by others");
  if ((found.st_mode & S_IWGRP) == 0) return {};
  if (found.st_gid != 0) return fail(Errc::not_permitted, path + " can be written by a group other than root");
  // With an access control list the group's bits are the most that any of its entries grants.
  if (getxattr(path.c_str(), "system.posix_acl_access", nullptr, 0) > 0) {
    return fail(Errc::not_permitted, path + " has an access control list that may let others write it");
  }
  return {};
}

std::deque<std::string> words_between(std::string_view text, std::string_view separators) {
  std::deque<std::string> words;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find_first_of(separators, at), text.size());
    if (end > at) words.emplace_back(text.substr(at, end - at));
    at = end + 1;
  }
  return words;
}

/// Resolves a path as the kernel does and checks all that it passes. The owner of a link does not matter: only those
/// who may write its directory can replace it. `found` describes the end.
Result<void> check_way(const std::string& path, struct stat& found) {
  std::error_code error;
  std::deque<std::string> ahead = words_between(std::filesystem::absolute(path, error).string(), "/");
  ahead.emplace_front(".");
  std::filesystem::path reached{"/"};  // holds no links
  for (int links = 0; !ahead.empty();) {
    const std::string part = std::move(ahead.front());
    ahead.pop_front();
    const auto next = part == "." ? reached : (part == ".." ? reached.parent_path() : reached / part);
    if (lstat(next.c_str(), &found) != 0) return std::unexpected{opening_error(path, errno)};
    if (!S_ISLNK(found.st_mode)) {
      DUET_TRY(check_owner(next, found));
      reached = next;
      continue;
    }
    if (++links > links_max) return std::unexpected{opening_error(path, ELOOP)};
    const auto target = std::filesystem::read_symlink(next, error);
    if (error) return std::unexpected{opening_error(path, error.value())};
    const auto parts = words_between(target.string(), "/");
    ahead.insert(ahead.begin(), parts.begin(), parts.end());
    if (target.is_absolute()) reached = "/";
  }
  return {};
}

bool is_absent(const std::string& program) {
  return access(program.c_str(), F_OK) != 0 && (errno == ENOENT || errno == ENOTDIR);
}

/// Where env(1) finds no interpreter it exits with 127, which would pass for a failure of an agent that ran.
Result<void> take_interpreter(std::string_view line, AgentFile& file) {
  const auto words = words_between(line, " \t");
  if (words.empty()) return fail(Errc::not_permitted, file.path + " names no interpreter after #!");
  if (line.ends_with('\r')) return fail(Errc::not_permitted, file.path + " has DOS line endings");
  const auto missing = [&](const std::string& program) {
    return fail(Errc::not_permitted, file.path + " needs the interpreter " + program + ", which is not installed");
  };
  if (is_absent(words[0])) return missing(words[0]);
  file.interpreter = std::filesystem::path{words[0]}.filename();
  if (file.interpreter != "env" || words.size() != 2 || words[1].find_first_of("/=") != std::string::npos ||
      words[1].starts_with('-')) {
    return {};
  }
  file.interpreter = words[1];
  const auto directories = words_between(agent_search_path, ":");
  const bool nowhere = std::all_of(directories.begin(), directories.end(), [&](const std::string& directory) {
    return is_absent(directory + '/' + file.interpreter);
  });
  if (nowhere) return missing(file.interpreter);
  return {};
}

Result<void> take_format(AgentFile& file) {
  std::array<char, head_size> bytes{};
  const ssize_t got = pread(file.fd.get(), bytes.data(), bytes.size(), 0);
  if (got < 0) return std::unexpected{opening_error(file.path, errno)};
  if (got == 0) return fail(Errc::not_permitted, file.path + " is empty");
  const std::string_view head{bytes.data(), static_cast<std::size_t>(got)};
  file.script = head.starts_with("#!");
  if (file.script) return take_interpreter(head.substr(0, head.find('\n')).substr(2), file);
  // execvp(3) would hand such a text to a shell; Duet starts none by itself.
  if (!head.starts_with("\177ELF") && head.find('\0') == std::string_view::npos) {
    return fail(Errc::not_permitted, file.path + " is a script whose first line does not name its interpreter (#!)");
  }
  return {};
}

Result<AgentFile> open_program(AgentFile file, const struct stat& found) {
  if (!S_ISREG(found.st_mode) || (found.st_mode & any_execute) == 0) {
    return fail(Errc::not_permitted, file.path + " is not an executable file");
  }
  struct statvfs mounted {};
  if (statvfs(file.path.c_str(), &mounted) == 0 && (mounted.f_flag & ST_NOEXEC) != 0) {
    return fail(Errc::not_permitted, file.path + " is on a file system that is mounted with noexec");
  }
  file.fd = UniqueFd{open(file.path.c_str(), O_RDONLY | O_CLOEXEC)};
  if (!file.fd) return std::unexpected{opening_error(file.path, errno)};
  DUET_TRY(take_format(file));
  return file;
}

}  // namespace

Result<AgentFile> open_agent(const std::string& directory, const std::string& name) {
  AgentFile file;
  file.path = directory + '/' + name;
  if (('/' + name + '/').find("/../") != std::string::npos) {
    return fail(Errc::not_permitted, file.path + " leads out of its directory");
  }
  struct stat found {};
  // First, so that what is missing is reported as missing, whoever may write the directory.
  if (stat(file.path.c_str(), &found) != 0) return std::unexpected{opening_error(file.path, errno)};
  DUET_TRY(check_way(file.path, found));
  return open_program(std::move(file), found);
}

Result<AgentFile> open_unprivileged_agent(const std::string& path) {
  AgentFile file;
  file.path = path;
  struct stat found {};
  if (stat(path.c_str(), &found) != 0) return std::unexpected{opening_error(path, errno)};
  auto opened = open_program(std::move(file), found);
  if (!opened) return opened;
  if ((found.st_mode & S_IWOTH) != 0) return fail(Errc::not_permitted, path + " can be written by everyone");
  if (access(path.c_str(), X_OK) != 0) return std::unexpected{opening_error(path, errno)};
  return opened;
}

std::string ocf_agent_file(const std::string& directory, const std::string& provider, const std::string& type) {
  const std::string name = provider + '/' + type;
  const auto is_absent = [&] { return access((directory + '/' + name).c_str(), F_OK) != 0 && errno == ENOENT; };
  return name == "pacemaker/controld" || (name == "heartbeat/IPaddr2" && is_absent()) ? "duet/" + type : name;
}

}  // namespace duet
