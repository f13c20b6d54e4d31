// SPDX-License-Identifier: Apache-2.0
// See list.hpp.
#include "daemon/execd/readiness/list.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include "core/model/readiness.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// Splits a line into words at blanks outside quotes, up to a comment. Absent if a quote is not closed.
std::optional<std::vector<std::string>> words_of_entry(std::string_view line) {
  std::vector<std::string> words;
  char quote = '\0';
  bool in_word = false;
  for (const char c : line) {
    if (quote == '\0' && (c == ' ' || c == '\t')) {
      in_word = false;
      continue;
    }
    if (!in_word && c == '#') break;
    if (!std::exchange(in_word, true)) words.emplace_back();
    if (quote == '\0' && (c == '"' || c == '\'')) {
      quote = c;
    } else if (c == quote) {
      quote = '\0';
    } else {
      words.back() += c;
    }
  }
  return quote == '\0' ? std::optional{words} : std::nullopt;
}

/// What is wrong with the entry; empty if it was added.
std::string_view add_entry(const std::vector<std::string>& words, ReadinessList& list) {
  if (words.size() < 3 || (words[0] != "test" && words[0] != "file" && words[0] != "reload"))
    return "it is neither 'test|reload NAME PROGRAM [ARGUMENT...]' nor 'file NAME PATH [replaceable]'";
  if (!is_list_name(words[1])) return "a name has up to 64 letters, digits, dots, dashes and underscores";
  if (!words[2].starts_with('/')) return "the path must be absolute";
  if (words[0] == "file" && words.size() > 3) {
    if (words.size() > 4 || words[3] != "replaceable")
      return "a file has one path, and perhaps the word replaceable; quote a path with blanks";
    list.replaceable.insert(words[1]);
  }
  if (words[0] == "reload" && !list.replaceable.contains(words[1]))
    return "a reload needs an earlier line 'file NAME PATH replaceable' with its name";
  const auto needs_shell = [](const std::string& word) {
    return word == "|" || word == "||" || word == "&&" || word == ">";
  };
  if (std::ranges::any_of(words, needs_shell)) return "a test runs without a shell; put these commands into a script";
  auto& programs = words[0] == "test" ? list.tests : list.reloads;
  const bool is_new = words[0] == "file" ? list.files.emplace(words[1], words[2]).second
                                         : programs.try_emplace(words[1], words.begin() + 2, words.end()).second;
  return is_new ? "" : "an earlier line has that name";
}

bool is_roots_alone(const std::filesystem::path& path) {
  struct stat found {};
  return lstat(path.c_str(), &found) == 0 && found.st_uid == 0 && (found.st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

}  // namespace

Result<ReadinessList> parse_readiness_list(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  ReadinessList list;
  for (unsigned number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(text.size(), 1));
    const auto words = words_of_entry(line);
    std::string_view fault = !words ? "a quote is not closed" : "";
    if (line.find('\0') != std::string_view::npos) fault = "it has a zero byte; save the file as UTF-8";
    if (fault.empty() && !words->empty()) fault = add_entry(*words, list);
    if (!fault.empty()) return fail(Errc::invalid_config, fmt::format("line {}: {}", number, fault));
  }
  return list;
}

Result<ReadinessList> read_readiness_list(const std::string& path) {
  const auto text = read_without_links(path);
  if (!text) return tl::unexpected{text.error()};
  if (!is_roots_alone(path) || !is_roots_alone(std::filesystem::path{path}.parent_path())) {
    return fail(Errc::not_permitted, path + " and its directory must belong to root, and be writable by nobody else");
  }
  auto list = parse_readiness_list(*text);
  if (!list) list.error().what = fmt::format("{}, {}", path, list.error().what);
  return list;
}

Result<UniqueFd> open_without_links(const std::filesystem::path& path) {
  UniqueFd at{open("/", O_PATH | O_CLOEXEC)};
  std::filesystem::path walked = "/";
  for (const std::filesystem::path& part : path.relative_path()) {
    walked /= part;
    UniqueFd next{openat(at.get(), part.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC)};
    struct stat found {};
    if (!next || fstat(next.get(), &found) != 0) {
      const int number = errno;
      return fail(number == ENOENT ? Errc::not_found : Errc::backend,
                  fmt::format("{}: {}", path.string(), std::generic_category().message(number)));
    }
    if (S_ISLNK(found.st_mode)) {
      return fail(Errc::not_permitted, walked.string() + " is a symbolic link, and links are not followed", "",
                  "list the path that this prints: realpath " + path.string());
    }
    at = std::move(next);
  }
  return at;
}

Result<std::string> read_without_links(const std::string& path) {
  const auto file = open_without_links(path);
  if (!file) return tl::unexpected{file.error()};
  struct stat found {};
  if (fstat(file->get(), &found) != 0 || !S_ISREG(found.st_mode)) {
    return fail(Errc::not_permitted, path + " is not a regular file");
  }
  if (std::cmp_greater(found.st_size, listed_file_max)) return fail(Errc::limit, path + " is larger than 16 MiB");
  auto content = read_file(fmt::format("/proc/self/fd/{}", file->get()), listed_file_max);
  if (!content) content.error().what = path + " cannot be read";
  return content;
}

}  // namespace duet::execd
