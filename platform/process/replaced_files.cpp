// SPDX-License-Identifier: Apache-2.0
// See replaced_files.hpp.
#include "platform/process/replaced_files.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "core/base/text.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/listing.hpp"

namespace duet {

namespace {

constexpr const char* replaced_folder = "replaced";
constexpr std::size_t successor_digits = 12;

std::optional<ReplacedFile> parse_replaced_name(const std::filesystem::path& path) {
  const std::string successor = path.extension();
  const std::string number = path.stem().extension();
  if (successor.size() != successor_digits + 1 || number.empty()) return std::nullopt;
  const auto serial = leading_number<decltype(ReplacedFile::number)>(number.substr(1));
  if (!serial) return std::nullopt;
  ReplacedFile file{path.stem().stem(), *serial, successor.substr(1), path};
  std::ranges::replace(file.name, '%', '/');
  return file;
}

}  // namespace

Result<std::vector<ReplacedFile>> list_replaced_files(const std::string& base) {
  const std::string folder = base + '/' + replaced_folder;
  std::vector<ReplacedFile> files;
  Listing listing{folder};
  for (const auto& entry : listing) {
    if (auto file = parse_replaced_name(entry.path())) files.push_back(std::move(*file));
  }
  const std::error_code error = listing.error();
  if (error == std::errc::permission_denied)
    return fail(Errc::not_permitted, "only root can read the replaced files", "", "run the command as root");
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Errc::storage, "cannot read " + folder, error.message());
  std::ranges::sort(files, std::greater{}, &ReplacedFile::number);
  return files;
}

Result<void> keep_replaced_files(const std::string& base, const std::vector<ReplacedContent>& files) {
  if (files.empty()) return {};
  const auto directory = DUET_TRY(DurableDirectory::make(base, replaced_folder, 0700));
  const auto earlier = DUET_TRY(list_replaced_files(base));
  const std::string number = std::to_string(earlier.empty() ? 1 : earlier.front().number + 1);
  const auto name_of = [&](const ReplacedContent& file) {
    std::string name = file.name;
    std::ranges::replace(name, '/', '%');
    return name + '.' + number + '.' + file.successor.substr(0, successor_digits);
  };
  for (const ReplacedContent& file : files) {
    if (auto written = directory.write(name_of(file), file.content, 0600); !written) {
      for (const ReplacedContent& part : files) static_cast<void>(directory.remove(name_of(part)));
      return written;
    }
  }
  for (const ReplacedContent& file : files) {
    std::size_t versions = 1;
    for (const ReplacedFile& old : earlier) {
      if (old.name == file.name && ++versions > replaced_versions_max)
        static_cast<void>(directory.remove(std::filesystem::path{old.path}.filename()));
    }
  }
  return {};
}

}  // namespace duet
