// SPDX-License-Identifier: Apache-2.0
// A message bus with nothing but systemd's manager on it, in the test's own loop: units whose state, jobs and errors
// the test chooses.
#pragma once

#include <systemd/sd-bus.h>

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "platform/loop/loop.hpp"

namespace duet::test {

class FakeSystemd {
 public:
  struct Unit {
    std::string load_state = "loaded";
    std::string active_state = "inactive";
    std::string after_start = "active";  ///< what a start makes of it
    std::string job_result = "done";     ///< empty: its end is not told
    bool has_job = false;
    std::string end = "success";  ///< Result of the service's last run
    std::string status_text = {};
    std::string invocation = "00112233445566778899aabbccddeeff";
    std::vector<std::uint32_t> processes = {};  ///< in its cgroup, whatever its state
    std::string kill_mode = "control-group";
    std::vector<std::string> parts = {};
    std::vector<std::string> after = {};
    std::map<std::string, std::vector<std::string>> lists = {};  ///< further properties, such as Triggers
    std::string sub_state = {};
    std::uint64_t stop_timeout_us = 90'000'000;
  };
  /// Makes itself the system bus of this process.
  explicit FakeSystemd(Loop& loop);
  FakeSystemd(const FakeSystemd&) = delete;
  FakeSystemd& operator=(const FakeSystemd&) = delete;
  ~FakeSystemd();

  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] std::size_t calls_of(const std::string& member) const;
  /// As systemd tells that a unit changed by itself.
  void change(const std::string& unit, const std::string& active_state);
  /// systemd alone loses its connection and is there again: it has forgotten who wants its signals.
  void reconnect();

  std::map<std::string, Unit> units;
  std::map<std::string, std::deque<std::string>> errors;  ///< by method: names of the errors of its next calls
  std::vector<std::string> calls;
  std::vector<std::string> jobs;  ///< "StartUnit web.service", "KillUnit ...", in order

 private:
  void accept();
  void process();
  void answer(sd_bus_message* call);
  void answer_properties(sd_bus_message* call);
  void answer_property(sd_bus_message* call);
  void answer_processes(sd_bus_message* call);
  void answer_job(sd_bus_message* call, bool start);
  void tell_end_of_job(const std::string& job, const std::string& unit);
  [[nodiscard]] Unit& unit_of(sd_bus_message* call);

  Loop& loop_;
  std::string directory_;
  UniqueFd listener_;
  FdWatch accepting_;
  sd_bus* bus_ = nullptr;
  FdWatch serving_;
  std::vector<std::string> paths_;  ///< names of units; a unit's path ends in its place here
  bool subscribed_ = false;
};

}  // namespace duet::test
