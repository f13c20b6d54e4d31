// SPDX-License-Identifier: Apache-2.0
// See gate_marks.hpp.
#include "platform/process/gate_marks.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <set>
#include <system_error>

#include "platform/process/listing.hpp"
#include "platform/process/unit_links.hpp"

namespace duet {

// No resource id begins with a dot, so the directories' names cannot collide with a record.
GateMarks::GateMarks(const std::string& records, GateReason reason)
    : directory_{records + (reason == GateReason::runs ? "/.gate-runs/" : "/.gate-free/")} {}

Result<void> GateMarks::open(const std::vector<std::string>& units) const {
  for (const std::string& unit : units) {
    mkdir(directory_.c_str(), 0700);
    if (mknod((directory_ + name_of(unit)).c_str(), S_IFREG | 0600, 0) != 0 && errno != EEXIST)
      return fail(Errc::storage, "cannot open the gate of " + unit + ": " + std::generic_category().message(errno));
  }
  return {};
}

void GateMarks::shut(const std::vector<std::string>& units) const {
  for (const std::string& unit : units) unlink((directory_ + name_of(unit)).c_str());
}

void GateMarks::shut_all_but(const std::vector<std::string>& units) const {
  std::set<std::string> kept;
  for (const std::string& unit : units) kept.insert(name_of(unit));
  for (const std::filesystem::path& mark : paths_in(directory_)) {
    if (!kept.contains(mark.filename())) unlink(mark.c_str());
  }
}

std::string GateMarks::name_of(std::string unit) {
  std::ranges::replace(unit, '\\', '+');  // no unit's name has a plus sign
  return unit;
}

}  // namespace duet
