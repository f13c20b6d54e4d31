// SPDX-License-Identifier: Apache-2.0
// See kept_drills.hpp. The folder above belongs to user duet: what lies in there is not followed if it is a link.
#include "cli/shell/kept_drills.hpp"

#include <algorithm>
#include <filesystem>

#include "platform/process/durable_directory.hpp"
#include "platform/process/listing.hpp"

namespace duet::cli {

namespace {

constexpr const char* drills_folder = "drills";
constexpr std::size_t most = 100;
constexpr std::size_t longest = 1024UL * 1024;  // a drill has some dozen events

}  // namespace

Outcome<std::string> keep_drill(const std::string& state_directory, const std::string& name,
                                const std::string& report) {
  const auto directory = DurableDirectory::make(state_directory, drills_folder, 0700);
  if (!directory) return failure(to_failure(directory.error()));
  if (auto written = directory->write(name, report, 0600); !written) return failure(to_failure(written.error()));
  const std::vector<std::string> names = names_in(directory->path());
  for (std::size_t i = 0; i + most < names.size(); ++i) static_cast<void>(directory->remove(names[i]));
  return directory->path() + "/" + name;
}

Outcome<std::vector<std::string>> kept_drills(const std::string& state_directory) {
  std::vector<std::string> reports;
  const auto directory = DurableDirectory::open(state_directory, drills_folder);
  if (!directory && directory.error().code == Errc::not_found) return reports;
  if (!directory) return failure(to_failure(directory.error()));
  for (const std::string& name : names_in(directory->path())) {
    if (auto text = directory->read(name, longest)) reports.push_back(std::move(*text));
  }
  return reports;
}

}  // namespace duet::cli
