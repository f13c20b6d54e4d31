// SPDX-License-Identifier: Apache-2.0
// See consent.hpp.
#include "platform/listed/consent.hpp"

#include <fcntl.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <sstream>

#include "core/base/digest.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/state/readiness.hpp"
#include "platform/listed/list.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/write_file.hpp"

namespace duet {

namespace {

constexpr const char* keys_place_name = "fence-keys";
constexpr const char* offer_file = "/consent-offer";
constexpr std::size_t consent_paths_max = 64;
constexpr std::size_t consent_path_length = 1024;
constexpr std::chrono::minutes offer_lifetime{11};  // a pairing code is valid for ten

std::string base_name_of(const std::string& path) {
  return std::filesystem::path{path}.filename();
}

}  // namespace

std::string normal_path(const std::string& path) {
  std::string normal = std::filesystem::path{path}.lexically_normal();
  if (normal.size() > 1 && normal.ends_with('/')) normal.pop_back();
  return normal;
}

std::vector<std::string> packaged_directories(const std::string& etc) {
  return {etc + "/haproxy", etc + "/nginx", etc + "/apache2", etc + "/httpd"};
}

FilePlaces places_of_consent(const std::string& etc, const std::vector<std::string>& paths) {
  const std::vector<std::string> packaged = packaged_directories(etc);
  FilePlaces places;
  for (const std::string& path : packaged) {
    if (std::error_code error; std::filesystem::is_directory(std::filesystem::symlink_status(path, error)))
      places.push_back({base_name_of(path), path, PlaceKind::packaged, std::ranges::contains(paths, path)});
  }
  for (const std::string& path : paths) {
    if (!std::ranges::contains(packaged, path)) places.push_back({base_name_of(path), path, PlaceKind::typed, true});
  }
  places.push_back({keys_place_name, etc + "/cluster", PlaceKind::keys, !paths.empty()});
  return places;
}

Result<void> check_consent(const std::string& etc, const std::vector<std::string>& paths) {
  if (paths.size() > consent_paths_max)
    return fail(Errc::invalid_config, "a consent has at most 64 paths", "", "name their directory instead");
  std::map<std::string, std::string> taken{{keys_place_name, etc + "/cluster"}};
  for (const std::string& path : packaged_directories(etc)) taken.emplace(base_name_of(path), path);
  for (const std::string& path : paths) {
    const auto refuse = [&](const std::string& why, const char* fix) {
      return fail(Errc::invalid_config, formatted("a consent cannot cover '{}'", escape_line(path, 200)), why, fix);
    };
    if (!path.starts_with('/') || path != normal_path(path) || path.size() > consent_path_length ||
        std::ranges::any_of(path, [](unsigned char c) { return c < ' '; }))
      return refuse("it is not a plain absolute path", "write it as realpath prints it");
    if (path == "/" || lies_in(etc + "/duet", path) || lies_in(path, etc + "/duet"))
      return refuse("the other node could then change the consent itself", "name the service's own directory");
    if (!is_list_name(base_name_of(path))) {
      return refuse("its base name is its name, which has up to 64 letters, digits, dots, dashes and underscores",
                    "name the directory above it");
    }
    if (const auto known = taken.emplace(base_name_of(path), path).first; known->second != path)
      return refuse(known->second + " is known by the same name", "name a directory above it, or a file within it");
  }
  return {};
}

Result<Consent> read_consent(const std::string& etc) {
  const std::string file = etc + "/duet/consent";
  const auto text = read_roots_file(file);
  if (!text && text.error().code == Errc::not_found) return Consent{};
  if (!text) return std::unexpected{text.error()};
  Consent consent{true};
  std::istringstream lines{*text};
  for (std::string line; std::getline(lines, line);) {
    if (line.ends_with('\r')) line.pop_back();
    if (line.empty() || line.starts_with('#')) continue;
    if (std::string path = normal_path(line); !std::ranges::contains(consent.paths, path))
      consent.paths.push_back(std::move(path));
  }
  if (const auto good = check_consent(etc, consent.paths); !good) {
    return fail(Errc::invalid_config, formatted("{}: {}", file, good.error().what), good.error().why,
                "correct that line, or as root: duet consent withdraw");
  }
  return consent;
}

Result<void> write_consent(const std::string& etc, const std::vector<std::string>& paths) {
  DUET_TRY(check_consent(etc, paths));
  std::string text = "# Roll-outs may write here, which lets the other node run code as root. See: duet consent\n";
  for (const std::string& path : paths) text += path + '\n';
  const auto directory = DUET_TRY(DurableDirectory::make(etc, "duet", 0755));
  return directory.write("consent", text, 0644);
}

Result<bool> give_first_consent(const std::string& etc) {
  const auto consent = DUET_TRY(read_consent(etc));
  if (consent.is_decided) return false;
  return write_consent(etc, packaged_directories(etc)).transform([] { return true; });
}

Result<void> offer_consent(const std::string& run, std::string_view code) {
  const auto error = write_whole_file(AT_FDCWD, run + offer_file, to_hex(sha256(as_bytes(code))), {.durable = false});
  if (error) return fail(Errc::storage, formatted("cannot write {}{}: {}", run, offer_file, error.message()));
  return {};
}

Result<bool> accept_consent(const std::string& etc, const std::string& run, std::string_view code_sha256) {
  const std::string offer = run + offer_file;
  if (read_roots_file(offer) != code_sha256) return false;
  std::error_code error;
  const auto made = std::filesystem::last_write_time(offer, error);
  const bool is_fresh = !error && std::filesystem::file_time_type::clock::now() - made < offer_lifetime;
  std::filesystem::remove(offer, error);
  return is_fresh ? give_first_consent(etc) : false;
}

}  // namespace duet
