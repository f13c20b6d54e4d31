// SPDX-License-Identifier: Apache-2.0
// The sorted entries of a directory.
#include "platform/process/listing.hpp"

#include <algorithm>

namespace duet {

std::vector<std::string> names_in(const std::filesystem::path& directory) {
  std::vector<std::string> names;
  for (const auto& entry : Listing{directory}) names.push_back(entry.path().filename());
  std::ranges::sort(names);
  return names;
}

std::vector<std::filesystem::path> paths_in(const std::filesystem::path& directory) {
  std::vector<std::filesystem::path> paths;
  for (const std::string& name : names_in(directory)) paths.push_back(directory / name);
  return paths;
}

}  // namespace duet
