// SPDX-License-Identifier: Apache-2.0
// Headers of 512 bytes with numbers in octal, each content filled up to 512 bytes, two empty blocks at the end (POSIX,
// pax, "ustar Interchange Format").
#include "cli/shell/archive.hpp"

#include <charconv>
#include <numeric>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t tar_block = 512;
constexpr std::size_t name_size = 100;
constexpr std::size_t checksum_at = 148;

std::string header(const ArchiveFile& file, std::int64_t seconds) {
  DUET_INVARIANT(file.name.size() < name_size);
  std::string text = file.name;
  text.resize(name_size);
  const auto field = [&text](const std::string& value) { text.append(value).push_back('\0'); };
  field("0000600");  // mode
  field("0000000");  // user and group: root
  field("0000000");
  field(formatted("{:011o}", file.content.size()));
  field(formatted("{:011o}", seconds));
  text += "        0";  // checksum as if it were blanks; a regular file
  text.resize(257);
  text.append("ustar").push_back('\0');
  text += "00";
  text.resize(tar_block);
  const unsigned sum = std::accumulate(text.begin(), text.end(), 0U,
                                       [](unsigned all, char c) { return all + static_cast<unsigned char>(c); });
  text.replace(checksum_at, 7, formatted("{:06o}", sum) + '\0');
  return text;
}

}  // namespace

std::string tar_archive(const std::vector<ArchiveFile>& files, std::int64_t unix_ms) {
  std::string archive;
  for (const ArchiveFile& file : files) {
    archive += header(file, unix_ms / 1000) + file.content;
    archive.resize((archive.size() + tar_block - 1) / tar_block * tar_block);
  }
  archive.resize(archive.size() + 2 * tar_block);
  return archive;
}

std::vector<ArchiveFile> plain_files_in(const std::string& archive) {
  constexpr std::size_t size_at = 124;
  constexpr std::size_t longest_name = 22;  // what a report's two folders leave of name_size
  std::vector<ArchiveFile> files;
  std::size_t size = 0;
  for (std::size_t at = 0; at + tar_block <= archive.size(); at += (size + 2 * tar_block - 1) / tar_block * tar_block) {
    if (std::from_chars(&archive[at + size_at], &archive[at + size_at + 11], size, 8).ec != std::errc{}) break;
    std::string name = archive.substr(at, std::min(archive.find('\0', at) - at, name_size));
    name.erase(0, name.rfind('/') + 1);
    if (is_list_name(name) && name.size() <= longest_name && !name.starts_with('.'))
      files.push_back({name, archive.substr(at + tar_block, size)});
  }
  return files;
}

}  // namespace duet::cli
