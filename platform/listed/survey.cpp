// SPDX-License-Identifier: Apache-2.0
// See survey.hpp.
#include "platform/listed/survey.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/secret_text.hpp"
#include "core/base/text.hpp"
#include "platform/listed/list.hpp"
#include "platform/process/listing.hpp"

namespace duet {

namespace {

/// The survey is answered while a command waits.
constexpr std::size_t surveyed_bytes_max = 64UL * 1024 * 1024;

/// What editors leave, and the files that duet-execd keeps beside the fence key.
bool is_left_out(const std::string& entry) {
  return entry.ends_with('~') || entry.ends_with(".swp") || entry.starts_with("duet-secrets") ||
         entry.contains(".duet-");
}

class Surveyor {
 public:
  FileSurvey survey(const FilePlaces& places) {
    for (const FilePlace& place : places) {
      const bool fits = found_.places.size() < FileSurvey::places_max && place.path.size() <= FilePlace::path_length;
      found_.is_cut = found_.is_cut || !fits;
      if (!fits) continue;
      found_.places.push_back(place);
      add(place.name, place.path, place.kind == PlaceKind::line ? Level::line : Level::place);
    }
    return std::move(found_);
  }

 private:
  enum class Level : std::uint8_t { line, place, top, below };

  std::string digest_of(Result<std::string> content) {
    if (!content) return {};
    bytes_ += content->size();
    return to_hex(sha256(as_bytes(SecretText{std::move(*content)}.view())));
  }

  void add(const std::string& name, const std::string& path, Level level) {
    struct stat file {};
    if (lstat(path.c_str(), &file) != 0) return;
    if (found_.files.size() >= FileSurvey::files_max || bytes_ > surveyed_bytes_max || !is_file_name(name)) {
      found_.is_cut = true;
      return;
    }
    if (!S_ISDIR(file.st_mode)) {
      auto plain = read_plain_file(path);
      const bool has_own_name = level == Level::line || path.ends_with(name.substr(name.find('/') + 1));
      const EntryKind kind = plain && has_own_name ? EntryKind::plain : EntryKind::other;
      // A link to a directory may lead to the server's logs, as on RHEL.
      std::error_code error;
      if (!plain && (level == Level::line || std::filesystem::is_regular_file(path, error))) plain = read_listed(path);
      const bool is_shared = file.st_uid != 0 || (file.st_mode & (S_IRGRP | S_IROTH)) != 0;
      return found_.files.push_back({name, digest_of(std::move(plain)), kind, is_shared});
    }
    const bool is_compared = level == Level::line || level == Level::top;
    if (level != Level::place)
      found_.files.push_back({name, is_compared ? digest_of(read_listed(path)) : "", EntryKind::directory});
    if (level != Level::line) add_entries(name, path, level == Level::place ? Level::top : Level::below);
  }

  void add_entries(const std::string& name, const std::filesystem::path& directory, Level level) {
    std::set<std::string> entries;
    for (const auto& entry : Listing{directory}) {
      if (entries.size() > FileSurvey::files_max) break;
      const std::string base = entry.path().filename();
      std::error_code ignored;
      if (!is_left_out(base) && !(base.starts_with('.') && entry.is_directory(ignored))) entries.insert(base);
    }
    for (const std::string& entry : entries) {
      std::string sendable = entry;
      std::ranges::replace_if(
          sendable, [](char c) { return c <= ' ' || c > '~' || c == '%'; }, '?');
      add(formatted("{}/{}", name, sendable), directory / entry, level);
    }
  }

  FileSurvey found_;
  std::size_t bytes_ = 0;
};

}  // namespace

Result<FileSurvey> survey_files(const std::string& list_path) {
  const auto list = DUET_TRY(read_list_and_places(list_path));
  FileSurvey survey = Surveyor{}.survey(list.places);
  if (const auto text = read_without_links(list_path)) survey.list_digest = to_hex(sha256(as_bytes(*text)));
  return survey;
}

bool is_program(std::string_view content) {
  return content.starts_with("#!/") || content.starts_with("#! /") || content.starts_with("\177ELF");
}

Result<std::string> read_plain_file(const std::string& path) {
  auto content = read_without_links(path);
  struct stat file {};
  if (!content || lstat(path.c_str(), &file) != 0) return content;
  if (file.st_nlink > 1) return fail(Errc::not_permitted, path + " has another hard link");
  if ((file.st_mode & (S_IXUSR | S_IXGRP | S_IXOTH)) != 0) return fail(Errc::not_permitted, path + " is executable");
  if (is_program(*content)) return fail(Errc::not_permitted, path + " is a program");
  return content;
}

}  // namespace duet
