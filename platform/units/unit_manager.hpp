// SPDX-License-Identifier: Apache-2.0
// UnitManager: systemd's units over D-Bus (agents.md 2): state, jobs, and what changes by itself.
#pragma once

#include <csignal>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "platform/loop/loop.hpp"
#include "platform/units/bus.hpp"
#include "platform/units/unit_state.hpp"

namespace duet::units {

/// Of a service's last run.
struct ServiceEnd {
  std::string result;          ///< success, exit-code, signal, timeout, watchdog, ...
  std::int32_t status = 0;     ///< exit code, or number of the signal
  std::string text;            ///< what it told systemd last; may be empty
  std::uint32_t restarts = 0;  ///< by Restart=, since somebody last started the service
};

/// `stop_now`: as stop, but neither waits for what the unit is ordered behind nor stops what needs it.
/// `start_for_good`: as start, but no later job can cancel it; only for begin_job().
enum class JobKind : std::uint8_t { start, stop, stop_now, start_for_good };

/// Errors of the callbacks as in `Answer` of bus.hpp. Belongs to the loop's thread.
class UnitManager {
 public:
  struct Observers {
    std::function<void(const std::string& job, const std::string& result)> job_removed;
    std::function<void(const UnitChange&)> unit_changed;
    std::function<void()> connected;
    std::function<void()> lost;  ///< jobs that go on may end unseen
  };
  explicit UnitManager(Loop& loop);
  UnitManager(const UnitManager&) = delete;
  UnitManager& operator=(const UnitManager&) = delete;

  /// Loads the unit if need be and reads its state. Error not_found: there is no such unit, and none of that name runs.
  void query(const std::string& unit, std::function<void(const Result<UnitState>&)> done);
  /// How the last run of a service ended, by its object path.
  void service_end(const std::string& path, std::function<void(const Result<ServiceEnd>&)> done);
  /// Main process of a service by its object path; 0 if it has none. Units of other types: an error.
  void main_process(const std::string& path, std::function<void(const Result<std::uint32_t>&)> done);
  /// TimeoutStopSec= of a unit by its object path; 0 if it is infinite, or the unit's type has none.
  void stop_timeout(const std::string& path, std::function<void(const Result<Duration>&)> done);
  /// Whether processes of a unit that is down go on although they were to end with it: systemd gives up those that it
  /// cannot kill, and calls the unit down all the same. `path` is its object path.
  void has_remains(const std::string& unit, const std::string& path, std::function<void(const Result<bool>&)> done);
  /// Begins a job, or joins the one that waits; `done` gets the job's path. Its end is told to the observers.
  void begin_job(JobKind kind, const std::string& unit, std::function<void(const Result<std::string>&)> done);
  /// What a job does, by its object path: start, stop, restart, reload, ... An error if the job has ended.
  void job_type(const std::string& job, std::function<void(const Result<std::string>&)> done);
  /// Errors are not told: the job may have ended.
  void cancel_job(const std::string& job);
  /// Forgets that the unit failed and how often it was started: a start is then no longer refused because of that.
  void reset_failed(const std::string& unit, std::function<void(const Result<void>&)> done);
  /// A signal to every process of the unit.
  void kill(const std::string& unit, std::function<void(const Result<void>&)> done, int signal = SIGKILL);
  /// At boot, or not. With the links made or removed systemd's files are read again.
  void enable(const std::vector<std::string>& units, std::function<void(const Result<void>&)> done);
  void disable(const std::vector<std::string>& units, std::function<void(const Result<void>&)> done);
  /// Has systemd read its files again. Requests that come while one runs are served together by the next.
  /// Error storage: /run is too full; the reload is then repeated until it succeeds.
  void reload(std::function<void(const Result<void>&)> done);
  /// Whether systemd itself answers.
  void ping(std::function<void(const Result<void>&)> done);
  [[nodiscard]] bool connected() const { return bus_.connected(); }

  /// The observer is called until the returned handle goes.
  [[nodiscard]] std::shared_ptr<const Observers> observe(Observers observers);

 private:
  void take_signal(sd_bus_message* message);
  void take_job_removed(sd_bus_message* message);
  void take_change(sd_bus_message* message);
  void take_owner(sd_bus_message* message);
  void get_state(const std::string& path, std::function<void(const Result<UnitState>&)> done);
  void add_connections(const UnitState& socket, const std::function<void(const Result<UnitState>&)>& done);
  void run_reload();
  void change_files(Call call, std::function<void(const Result<void>&)> done);
  void subscribe();
  void each_observer(const std::function<void(const Observers&)>& visit);

  std::vector<std::weak_ptr<const Observers>> observers_;
  std::vector<std::function<void(const Result<void>&)>> reload_waiting_;
  bool reload_runs_ = false;
  bool missed_signals_ = false;  ///< there was a time in which systemd sent none
  Timer subscribe_again_;
  Timer reload_again_;
  Bus bus_;
};

}  // namespace duet::units
