// SPDX-License-Identifier: Apache-2.0
// See unit_links.hpp. The rules are those of systemd.unit(5).
#include "platform/process/unit_links.hpp"

#include <algorithm>
#include <optional>

#include "platform/process/listing.hpp"

namespace duet {

namespace {

constexpr int alias_chain_max = 8;

/// The file name of the unit for which the file `name` is an alias; empty if it is none; absent if there is no file.
std::optional<std::string> alias_target(const std::vector<std::string>& directories, const std::string& name) {
  for (const std::filesystem::path directory : directories) {
    std::error_code error;
    const std::filesystem::path link = std::filesystem::read_symlink(directory / name, error);
    if (error && error != std::errc::invalid_argument) continue;
    const std::filesystem::path target = (directory / link).lexically_normal();
    // A link that leaves the directories is a mask or the unit's own file.
    const bool is_alias = !error && std::ranges::contains(directories, target.parent_path().string());
    return is_alias ? target.filename().string() : "";
  }
  return std::nullopt;
}

}  // namespace

std::string own_unit_name(const std::vector<std::string>& directories, std::string unit) {
  for (int step = 0; step < alias_chain_max; ++step) {
    const std::size_t at = unit.find('@');
    const std::size_t dot = unit.rfind('.');
    const bool has_instance = at != std::string::npos && dot != std::string::npos && dot > at;
    auto target = alias_target(directories, unit);
    if (!target && has_instance) target = alias_target(directories, unit.substr(0, at + 1) + unit.substr(dot));
    if (!target || target->empty()) break;
    if (const std::size_t gap = target->find("@."); has_instance && gap != std::string::npos)
      target->insert(gap + 1, unit, at + 1, dot - at - 1);
    unit = *target;
  }
  return unit;
}

std::vector<std::filesystem::path> starting_links(const std::string& directory) {
  std::vector<std::filesystem::path> links;
  for (const std::filesystem::path& list : paths_in(directory)) {
    if (list.extension() != ".wants" && list.extension() != ".requires" && list.extension() != ".upholds") continue;
    for (const std::filesystem::path& link : paths_in(list)) {
      std::error_code error;
      // A link to /dev/null cancels the link of a package.
      if (std::filesystem::read_symlink(link, error) != "/dev/null" && !error) links.push_back(link);
    }
  }
  return links;
}

std::vector<std::filesystem::path> starting_script_links(const std::string& etc_directory) {
  std::vector<std::filesystem::path> links;
  for (const char level : {'2', '3', '4', '5', 'S'}) {
    for (const std::filesystem::path& link : paths_in(etc_directory + "/rc" + level + ".d")) {
      if (const std::string name = link.filename(); name.size() > 3 && name.front() == 'S') links.push_back(link);
    }
  }
  return links;
}

}  // namespace duet
