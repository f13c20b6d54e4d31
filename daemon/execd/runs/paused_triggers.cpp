// SPDX-License-Identifier: Apache-2.0
// See paused_triggers.hpp. Each file has the name of a trigger, and holds the name of the resource's unit.
#include "daemon/execd/runs/paused_triggers.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "core/base/format.hpp"
#include "platform/log/log.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

void PausedTriggers::add(const std::string& trigger, const std::string& unit) const {
  log::write(log::Level::notice, formatted("{} is stopped until {} starts here again", trigger, unit));
  mkdir(directory_.c_str(), 0700);
  if (const auto written = replace_file(AT_FDCWD, directory_ + trigger, unit); !written) {
    log::write(log::Level::warning,
               formatted("{} will have to be started manually: {}", trigger, written.error().what));
  }
}

void PausedTriggers::remove(const std::string& trigger) const {
  unlink((directory_ + trigger).c_str());
}

bool PausedTriggers::contains(const std::string& trigger) const {
  return access((directory_ + trigger).c_str(), F_OK) == 0;
}

void PausedTriggers::resume(units::UnitManager& units, const std::string& unit,
                            const std::function<void(const Result<void>&)>& done) const {
  for (const auto& file : Listing{directory_}) {
    if (read_file(file.path().string()) != unit) continue;
    const std::string trigger = file.path().filename().string();
    const auto take_job = [self = *this, &units, unit, trigger, done](const Result<std::string>& job) {
      if (!job && job.error().code == Errc::try_again) return done(std::unexpected{job.error()});
      if (!job) log::write(log::Level::warning, formatted("cannot start {} again: {}", trigger, job.error().what));
      self.remove(trigger);
      // A record that cannot be removed would be found again without end.
      if (self.contains(trigger)) return done({});
      self.resume(units, unit, done);
    };
    return units.begin_job(units::JobKind::start, trigger, take_job);
  }
  done({});
}

}  // namespace duet::execd
