// SPDX-License-Identifier: Apache-2.0
// See trace_privacy.hpp. Below its directory, the library writes TYPE/ID.ACTION.DATE.TIME.
#include "platform/process/trace_privacy.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <cstdio>
#include <cstring>
#include <string_view>

namespace duet {

namespace {

using TracePath = std::array<char, PATH_MAX>;

constexpr const char* trace_name = "*.*.[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9].[0-9][0-9]:[0-9][0-9]:[0-9][0-9]";
constexpr std::string_view trace_dir_variable = "OCF_RESKEY_trace_dir=";
constexpr int untrusting = O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY;

/// Empty if it is not set. A NUL follows the result.
std::string_view trace_setting(char** environment, std::string_view lead) {
  for (; *environment != nullptr; ++environment) {
    if (std::string_view{*environment}.starts_with(lead)) return *environment + lead.size();
  }
  return "";
}

void forget_trace_place(char** environment) {
  char** end = environment;
  while (*end != nullptr) ++end;
  *std::remove_if(environment, end, [](std::string_view entry) {
    return entry.starts_with(trace_dir_variable) || entry.starts_with("OCF_TRACE_FILE=");
  }) = nullptr;
}

/// As the library would make them.
void make_trace_parents(TracePath path) {
  for (char* slash = std::strchr(path.data() + 1, '/'); slash != nullptr; slash = std::strchr(slash + 1, '/')) {
    *slash = '\0';
    mkdir(path.data(), 0755);
    *slash = '/';
  }
}

/// With `if_trace`, a file stays as it is unless it begins as the output of `set -x` does.
bool close_trace_file(int directory, const char* name, bool if_trace) {
  struct stat found {};
  const auto is_ours = [&found] { return S_ISREG(found.st_mode) && found.st_uid == geteuid(); };
  // Opening a device has effects.
  if (fstatat(directory, name, &found, AT_SYMLINK_NOFOLLOW) != 0 || !is_ours()) return false;
  if ((found.st_mode & (S_IRWXG | S_IRWXO)) == 0) return true;
  const int file = openat(directory, name, untrusting);
  if (file < 0) return false;
  char first = 0;
  const bool fits = !if_trace || (read(file, &first, 1) == 1 && first == '+');
  const bool closed = fits && fstat(file, &found) == 0 && is_ours() && fchmod(file, 0600) == 0;
  close(file);
  return closed;
}

/// Calls `visit` with the descriptor of the directory and the name of each entry.
template <class Visit>
void for_each_entry(int parent, const char* name, Visit visit) {
  const int directory = openat(parent, name, untrusting | O_DIRECTORY);
  if (directory < 0) return;
  DIR* const listing = fdopendir(directory);
  if (listing == nullptr) return static_cast<void>(close(directory));
  while (const dirent* entry = readdir(listing)) {
    const std::string_view found = entry->d_name;
    if (found != "." && found != "..") visit(directory, entry->d_name);
  }
  closedir(listing);
}

/// Returns whether the directory has nothing but traces.
bool close_traces_in(int parent, const char* name) {
  bool has_others = false;
  for_each_entry(parent, name, [&has_others](int directory, const char* entry) {
    if (fnmatch(trace_name, entry, 0) != 0 || !close_trace_file(directory, entry, false)) has_others = true;
  });
  return !has_others;
}

/// With trace_dir=/var/log, the directory of the type nginx is that server's own, and must stay open.
bool close_type_directory(const TracePath& path, bool is_traced) {
  if (is_traced) make_trace_parents(path);
  const bool is_new = is_traced && mkdir(path.data(), 0700) == 0;
  const int directory = open(path.data(), untrusting | O_DIRECTORY);
  if (directory < 0) return false;
  struct stat found {};
  const bool is_ours = fstat(directory, &found) == 0 && found.st_uid == geteuid();
  const bool was_closed = is_ours && (found.st_mode & (S_IRWXG | S_IRWXO)) == 0;
  const bool is_closed = was_closed || (close_traces_in(directory, ".") && is_ours && fchmod(directory, 0700) == 0);
  // Once: the other types may be those of resources that no longer exist.
  if (is_closed && (is_new || !was_closed)) for_each_entry(directory, "..", close_traces_in);
  close(directory);
  return is_closed;
}

bool close_single_trace(const TracePath& path, bool is_traced) {
  if (is_traced) {
    make_trace_parents(path);
    const int made = open(path.data(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (made >= 0) close(made);
  }
  return close_trace_file(AT_FDCWD, path.data(), !is_traced);
}

/// False if the library would split or expand the path, or resolve it from elsewhere.
bool make_trace_path(TracePath& path, const char* first, const char* joint = "", const char* second = "") {
  const int length = std::snprintf(path.data(), path.size(), "%s%s%s", first, joint, second);
  return length < PATH_MAX && path.front() == '/' && std::strpbrk(path.data(), " \t\n*?[") == nullptr;
}

}  // namespace

bool keep_traces_private(char** environment, const char* fallback) {
  const std::string_view wish = trace_setting(environment, "OCF_RESKEY_trace_ra=");
  const std::string_view directory = trace_setting(environment, trace_dir_variable);
  const std::string_view file = trace_setting(environment, "OCF_RESKEY_trace_file=");
  const std::string_view type = trace_setting(environment, "OCF_RESOURCE_TYPE=");
  const bool is_traced = !wish.empty() && !std::string_view{"0fFnN"}.contains(wish.front()) && wish != "off";
  const bool has_file = file.starts_with('/') && file.rfind('/') > 0;  // the library ignores any other
  const bool uses_directory = !has_file && !directory.empty();
  TracePath path{};
  // NOLINTBEGIN(bugprone-suspicious-stringview-data-usage): see trace_setting()
  const bool directory_is_closed = !directory.empty() && make_trace_path(path, directory.data(), "/", type.data()) &&
                                   close_type_directory(path, is_traced && uses_directory);
  const bool file_is_closed = file == "/dev/null" || file == "/dev/stderr" ||
                              (has_file && make_trace_path(path, file.data()) && close_single_trace(path, is_traced));
  // NOLINTEND(bugprone-suspicious-stringview-data-usage)
  if (!is_traced) return true;
  const bool has_own_place = uses_directory ? directory_is_closed : file_is_closed;
  if (!has_own_place && make_trace_path(path, fallback)) {
    make_trace_parents(path);
    mkdir(fallback, 0700);
  }
  chmod(fallback, 0700);
  if (has_own_place || (!has_file && directory.empty())) return true;
  forget_trace_place(environment);
  return false;
}

}  // namespace duet
