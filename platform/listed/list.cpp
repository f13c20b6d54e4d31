// SPDX-License-Identifier: Apache-2.0
// See list.hpp.
#include "platform/listed/list.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/model/state/readiness.hpp"
#include "platform/listed/consent.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet {

namespace {

struct EntryWords {
  std::vector<std::string> words;
  bool needs_shell = false;
};

/// Whether a shell would act on the beginning of `rest`, which lies within `quote`.
bool is_shell_syntax(std::string_view rest, char quote, const std::vector<std::string>& words) {
  const char next = rest.size() > 1 ? rest[1] : ' ';
  const bool substitutes =
      rest[0] == '`' ||
      (rest[0] == '$' && (next == '(' || next == '{' || std::isalpha(static_cast<unsigned char>(next)) != 0));
  const auto takes_script = [](const std::string& word) {
    return word.starts_with('-') && (word.ends_with('c') || word.ends_with('e'));
  };
  if (quote != '\0') return quote == '"' && substitutes && words.size() > 1 && !takes_script(words[words.size() - 2]);
  // A single & within a word is common in a URL.
  return substitutes || rest.find_first_of(";|<>") == 0 ||
         (rest[0] == '&' && (next == '&' || next == ' ' || words.back().empty()));
}

/// Splits a line into words at blanks outside quotes, up to a comment. Absent if a quote is not closed.
std::optional<EntryWords> words_of_entry(std::string_view line) {
  std::vector<std::string> words;
  char quote = '\0';
  bool in_word = false;
  bool needs_shell = false;
  for (; !line.empty(); line.remove_prefix(1)) {
    const char c = line.front();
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
      needs_shell = needs_shell || is_shell_syntax(line, quote, words);
      words.back() += c;
    }
  }
  return quote == '\0' ? std::optional{EntryWords{words, needs_shell}} : std::nullopt;
}

constexpr std::string_view list_name_form = "a name has up to 64 letters, digits, dots, dashes and underscores";

/// For a line that begins with `track` or `notify`.
std::string_view add_script(const EntryWords& entry, ReadinessList& list) {
  const std::vector<std::string>& words = entry.words;
  const bool has_user = words.size() > 2 && words[2].starts_with("user=");
  const std::ptrdiff_t program = has_user ? 3 : 2;
  if (std::ssize(words) <= program) return "it is not 'track|notify NAME [user=USER[:GROUP]] PROGRAM [ARGUMENT...]'";
  if (!is_list_name(words[1])) return list_name_form;
  const ListedScript script{{words.begin() + program, words.end()}, has_user ? words[2].substr(5) : ""};
  if (has_user && (script.user.empty() || script.user.starts_with(':') || script.user.ends_with(':')))
    return "the user must be given as user=USER or user=USER:GROUP";
  if (!script.command.front().starts_with('/')) return "the path must be absolute";
  if (entry.needs_shell)
    return "a script runs without a shell; put these commands into a file, or an argument into single quotes";
  return list.scripts.try_emplace(words[0] + ':' + words[1], script).second ? "" : "an earlier line has that name";
}

/// What is wrong with the entry; empty if it was added.
std::string_view add_entry(const EntryWords& entry, ReadinessList& list) {
  const std::vector<std::string>& words = entry.words;
  if (words[0] == "track" || words[0] == "notify") return add_script(entry, list);
  if (words.size() < 3 || (words[0] != "test" && words[0] != "file" && words[0] != "reload"))
    return "it is neither 'test|reload|track|notify NAME PROGRAM [ARGUMENT...]' nor 'file NAME PATH [replaceable]'";
  if (!is_list_name(words[1])) return list_name_form;
  if (!words[2].starts_with('/')) return "the path must be absolute";
  if (words[0] == "file" && words.size() > 3) {
    if (words.size() > 4 || words[3] != "replaceable")
      return "a file has one path, and perhaps the word replaceable; quote a path with blanks";
    list.replaceable.insert(words[1]);
  }
  if (words[0] == "reload" && !list.replaceable.contains(words[1]))
    return "a reload needs an earlier line 'file NAME PATH replaceable' with its name";
  if (entry.needs_shell && words[0] != "file")
    return "a test runs without a shell; put these commands into a script, or a mere argument into single quotes";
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

Result<std::filesystem::path> follow_roots_links(const std::filesystem::path& path) {
  constexpr int links_max = 40;  // the kernel's limit
  std::vector<std::filesystem::path> rest{path.begin(), path.end()};
  std::filesystem::path walked = "/";
  std::string shared;
  int links = 0;
  while (!rest.empty()) {
    const std::filesystem::path part = std::move(rest.front());
    rest.erase(rest.begin());
    if (part.empty() || part == ".") continue;
    if (shared.empty() && !is_roots_alone(walked)) shared = walked;
    const std::filesystem::path next = part == ".." ? walked.parent_path() : walked / part;
    std::error_code error;
    const std::filesystem::path target = std::filesystem::read_symlink(next, error);
    if (!error && ++links > links_max) return fail(Errc::limit, path.string() + " has a loop of symbolic links");
    if (links > 0 && !shared.empty()) {
      return fail(Errc::not_permitted,
                  formatted("{} has a symbolic link, so {} must belong to root, and be writable by nobody else",
                            path.string(), shared));
    }
    if (error && error != std::errc::invalid_argument)
      return fail(Errc::not_found, path.string() + ": " + error.message());
    if (error) walked = next;
    rest.insert(rest.begin(), target.begin(), target.end());
  }
  return walked;
}

namespace {

/// Reads a listed file or tree within the limits of one entry.
class ListedTree {
 public:
  explicit ListedTree(const FileVisitor& visit) : visit_{visit} {}

  Result<std::string> read(const std::filesystem::path& path, int depth) {
    const auto real = DUET_TRY(follow_roots_links(path));
    const auto opened = DUET_TRY(open_without_links(real));
    std::error_code error;
    const std::string descriptor = formatted("/proc/self/fd/{}", opened.get());
    if (depth > 0 && std::filesystem::is_other(descriptor, error)) return "";  // a socket has only its name
    if (!std::filesystem::is_directory(descriptor, error)) {
      auto content = read_without_links(real);
      if (content && visit_) visit_(path, *content);
      bytes_ += content ? content->size() : 0;
      return bytes_ > listed_file_max ? too_large(path) : content;
    }
    std::set<std::string> names;
    Listing entries{descriptor};
    for (const auto& entry : entries) {
      if (++entries_ > entries_max || depth >= depth_max) return too_large(path);
      names.insert(entry.path().filename());
    }
    error = entries.error();
    if (error) return fail(Errc::backend, path.string() + ": " + error.message());
    std::string listing;
    for (const std::string& name : names) {
      if (name.starts_with('.') || name.ends_with('~')) continue;  // left by editors and by roll-outs under way
      auto content = read(path / name, depth + 1);
      if (!content) return content;
      listing += name + '/' + to_hex(sha256(as_bytes(*content)));
    }
    return listing;
  }

 private:
  static constexpr std::size_t entries_max = 1000;
  static constexpr int depth_max = 8;

  static std::unexpected<Error> too_large(const std::filesystem::path& path) {
    return fail(Errc::limit, "a listed directory exceeds 1,000 entries, 8 levels or 16 MiB at " + path.string());
  }

  const FileVisitor& visit_;
  std::size_t entries_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace

Result<std::string> read_listed(const std::string& path, const FileVisitor& visit) {
  return ListedTree{visit}.read(path, 0);
}

Result<ReadinessList> parse_readiness_list(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  ReadinessList list;
  for (unsigned number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    text.remove_prefix(line.size());
    text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(text.size(), 1));
    const auto entry = words_of_entry(line);
    std::string_view fault = !entry ? "a quote is not closed" : "";
    if (line.contains('\0')) fault = "it has a zero byte; save the file as UTF-8";
    if (fault.empty() && !entry->words.empty()) fault = add_entry(*entry, list);
    if (!fault.empty()) return fail(Errc::invalid_config, formatted("line {}: {}", number, fault));
  }
  return list;
}

Result<std::string> read_roots_file(const std::string& path) {
  auto text = read_without_links(path);
  if (text && (!is_roots_alone(path) || !is_roots_alone(std::filesystem::path{path}.parent_path())))
    return fail(Errc::not_permitted, path + " and its directory must belong to root, and be writable by nobody else");
  return text;
}

Result<ReadinessList> read_readiness_list(const std::string& path) {
  const auto text = DUET_TRY(read_roots_file(path));
  auto list = parse_readiness_list(text);
  if (!list) list.error().what = formatted("{}, {}", path, list.error().what);
  return list;
}

Result<ReadinessList> read_list_and_places(const std::string& path) {
  auto list = read_readiness_list(path);
  if (!list && list.error().code == Errc::not_found) list = ReadinessList{};
  if (!list) return list;
  const std::string etc = std::filesystem::path{path}.parent_path().parent_path();
  const auto consent = DUET_TRY(read_consent(etc));
  for (const auto& [name, file] : list->files)
    list->places.push_back({name, normal_path(file), PlaceKind::line, list->replaceable.contains(name)});
  std::ranges::move(places_of_consent(etc, consent.paths), std::back_inserter(list->places));
  return list;
}

Result<UniqueFd> open_without_links(const std::filesystem::path& path) {
  const auto failure = [&](int number) {
    return fail(number == ENOENT ? Errc::not_found : Errc::backend,
                formatted("{}: {}", path.string(), std::generic_category().message(number)));
  };
  UniqueFd at{open("/", O_PATH | O_CLOEXEC)};
  if (!at) return failure(errno);
  std::filesystem::path walked = "/";
  for (const std::filesystem::path& part : path.relative_path()) {
    walked /= part;
    UniqueFd next{openat(at.get(), part.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC)};
    struct stat found {};
    if (!next || fstat(next.get(), &found) != 0) return failure(errno);
    if (S_ISLNK(found.st_mode)) {
      return fail(Errc::not_permitted, walked.string() + " is a symbolic link, and links are not followed", "",
                  "list the path that this prints: realpath " + shell_word(path.string()));
    }
    at = std::move(next);
  }
  return at;
}

Result<std::string> read_without_links(const std::string& path) {
  const auto file = DUET_TRY(open_without_links(path));
  struct stat found {};
  if (fstat(file.get(), &found) != 0 || !S_ISREG(found.st_mode)) {
    return fail(Errc::not_permitted, path + " is not a regular file");
  }
  if (std::cmp_greater(found.st_size, listed_file_max)) return fail(Errc::limit, path + " is larger than 16 MiB");
  auto content = read_file(formatted("/proc/self/fd/{}", file.get()), listed_file_max);
  if (!content) content.error().what = path + " cannot be read";
  return content;
}

}  // namespace duet
