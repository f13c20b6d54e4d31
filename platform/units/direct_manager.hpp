// SPDX-License-Identifier: Apache-2.0
// DirectManager: blocking calls to systemd over its private socket, for short programs of root. They work while the
// system bus hangs or is stopped.
#pragma once

#include <string>

struct sd_bus;

namespace duet::units {

class DirectManager {
 public:
  DirectManager();
  DirectManager(const DirectManager&) = delete;
  DirectManager& operator=(const DirectManager&) = delete;
  ~DirectManager();

  /// active_state() and sub_state() are empty if systemd does not answer within two seconds.
  [[nodiscard]] std::string active_state(const char* unit) const { return property(unit, "ActiveState"); }
  [[nodiscard]] std::string sub_state(const char* unit) const { return property(unit, "SubState"); }
  /// Empty if the unit has no job.
  [[nodiscard]] std::string job_type(const char* unit) const;
  /// Queues a job and does not wait for it. `method` and `mode` are those of org.freedesktop.systemd1(5).
  void queue(const char* method, const char* unit, const char* mode) const;

 private:
  [[nodiscard]] std::string property(const char* unit, const char* name) const;

  sd_bus* bus_ = nullptr;  ///< null without a connection
};

}  // namespace duet::units
