// SPDX-License-Identifier: Apache-2.0
// See unit_manager.hpp.
#include "platform/units/unit_manager.hpp"

#include <systemd/sd-bus.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/base/digest.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "platform/units/bus_values.hpp"

namespace duet::units {

namespace {

constexpr const char* manager_path = "/org/freedesktop/systemd1";
constexpr const char* manager_interface = "org.freedesktop.systemd1.Manager";
constexpr const char* unit_interface = "org.freedesktop.systemd1.Unit";
constexpr const char* service_interface = "org.freedesktop.systemd1.Service";
constexpr const char* properties_interface = "org.freedesktop.DBus.Properties";
constexpr const char* bus_interface = "org.freedesktop.DBus";
constexpr const char* end_of_job =
    "type='signal',sender='org.freedesktop.systemd1',interface='org.freedesktop.systemd1.Manager',member='JobRemoved'";
constexpr const char* change_of_unit =
    "type='signal',sender='org.freedesktop.systemd1',interface='org.freedesktop.DBus.Properties',"
    "member='PropertiesChanged'";
constexpr const char* change_of_owner =
    "type='signal',sender='org.freedesktop.DBus',interface='org.freedesktop.DBus',member='NameOwnerChanged',"
    "arg0='org.freedesktop.systemd1'";
constexpr Duration subscribe_pause{200ms};
constexpr Duration refused_reload_pause{10s};

/// Properties of a unit that are of interest, as a{sv} brings them.
struct Properties {
  UnitState state;
  bool saw_invocation = false;
};

int read_invocation(sd_bus_message* message, std::string& out) {
  int rc = sd_bus_message_enter_container(message, 'v', "ay");
  if (rc < 0) return rc;
  const void* data = nullptr;
  std::size_t size = 0;
  rc = sd_bus_message_read_array(message, 'y', &data, &size);
  if (rc < 0) return rc;
  out = size == 0 ? std::string{} : to_hex(ByteView{static_cast<const std::uint8_t*>(data), size});
  return sd_bus_message_exit_container(message);
}

int read_property(sd_bus_message* message, std::string_view name, Properties& into) {
  if (name == "LoadState") return read_text(message, into.state.load_state);
  if (name == "ActiveState") return read_text(message, into.state.active_state);
  if (name == "SubState") return read_text(message, into.state.sub_state);
  if (name == "Description") return read_text(message, into.state.description);
  if (name == "Id") return read_text(message, into.state.name);
  if (names_parts(name) || name == "RequiredBy" || name == "RequisiteOf") {
    return read_names(message, into.state.dependents);
  }
  if (name == "Triggers") return read_names(message, into.state.triggers);
  if (name == "TriggeredBy" || name == "UpheldBy") return read_names(message, into.state.triggered_by);
  if (name == "Requires" || name == "BindsTo") return read_names(message, into.state.required);
  if (name == "Conditions") return read_conditions(message, into.state.conditions);
  if (name == "After") return read_names(message, into.state.after);
  if (name == "InactiveExitTimestamp") return sd_bus_message_read(message, "v", "t", &into.state.started_us);
  if (name == "StateChangeTimestamp") return sd_bus_message_read(message, "v", "t", &into.state.changed_us);
  if (name == "InvocationID") {
    into.saw_invocation = true;
    return read_invocation(message, into.state.invocation);
  }
  if (name == "Job") {
    std::uint32_t id = 0;
    const char* path = nullptr;
    const int rc = sd_bus_message_read(message, "v", "(uo)", &id, &path);
    into.state.has_job = id != 0;
    if (rc >= 0 && id != 0) into.state.job = path;
    return rc;
  }
  if (name == "NeedDaemonReload") {
    int value = 0;
    const int rc = sd_bus_message_read(message, "v", "b", &value);
    into.state.needs_reload = value != 0;
    return rc;
  }
  return sd_bus_message_skip(message, "v");
}

bool read_properties(sd_bus_message* message, Properties& into) {
  return read_dictionary(
      message, [&into](sd_bus_message* value, std::string_view name) { return read_property(value, name, into); });
}

/// Appends the names in an answer to ListUnitsByPatterns.
int read_unit_list(sd_bus_message* message, std::vector<std::string>& out) {
  int rc = sd_bus_message_enter_container(message, 'a', "(ssssssouso)");
  while (rc >= 0 && (rc = sd_bus_message_enter_container(message, 'r', "ssssssouso")) > 0) {
    const char* name = nullptr;
    rc = sd_bus_message_read(message, "s", &name);
    if (rc > 0) out.emplace_back(name);
    if (rc >= 0) rc = sd_bus_message_skip(message, "sssssouso");
    if (rc >= 0) rc = sd_bus_message_exit_container(message);
  }
  return rc;
}

Call manager_call(const char* member) {
  return {manager_path, manager_interface, member};
}

Result<void> without_value(const Result<sd_bus_message*>& answer) {
  return answer ? Result<void>{} : Result<void>{std::unexpected{answer.error()}};
}

/// as, then the flags.
template <class... Flags>
int append_files(sd_bus_message* message, const std::vector<std::string>& units, const char* types, Flags... flags) {
  std::vector<char*> names;
  for (const std::string& unit : units) names.push_back(const_cast<char*>(unit.c_str()));
  names.push_back(nullptr);
  const int rc = sd_bus_message_append_strv(message, names.data());
  return rc < 0 ? rc : sd_bus_message_append(message, types, flags...);
}

}  // namespace

UnitManager::UnitManager(Loop& loop)
    : subscribe_again_{loop, [this] { subscribe(); }},
      reload_again_{loop, [this] { reload([](const Result<void>&) {}); }},
      bus_{loop,
           {.connected =
                [this] {
                  // Before any job is begun, or a quick one would be missed.
                  for (const char* const rule : {end_of_job, change_of_unit, change_of_owner}) bus_.subscribe(rule);
                  missed_signals_ = false;
                  subscribe();
                  each_observer([](const Observers& observer) { observer.connected(); });
                },
            .lost = [this] { each_observer([](const Observers& observer) { observer.lost(); }); },
            .signal = [this](sd_bus_message* message) { take_signal(message); }}} {}

/// Without it systemd sends no signal: every job would seem to take until its time-out.
void UnitManager::subscribe() {
  bus_.call(manager_call("Subscribe"), [this](const Result<sd_bus_message*>& answer) {
    if (!answer && answer.error().code != Errc::busy) {
      missed_signals_ = true;
      return subscribe_again_.arm_in(subscribe_pause);
    }
    if (!std::exchange(missed_signals_, false)) return;
    each_observer([](const Observers& observer) { observer.lost(); });
    each_observer([](const Observers& observer) { observer.connected(); });
  });
}

std::shared_ptr<const UnitManager::Observers> UnitManager::observe(Observers observers) {
  auto made = std::make_shared<const Observers>(std::move(observers));
  observers_.push_back(made);
  return made;
}

void UnitManager::each_observer(const std::function<void(const Observers&)>& visit) {
  std::erase_if(observers_, [](const auto& observer) { return observer.expired(); });
  const auto now = observers_;  // a callback may add one
  for (const auto& weak : now) {
    if (const auto observer = weak.lock()) visit(*observer);
  }
}

void UnitManager::query(const std::string& unit, std::function<void(const Result<UnitState>&)> done) {
  Call call = manager_call("LoadUnit");
  call.append = [&unit](sd_bus_message* message) { return sd_bus_message_append(message, "s", unit.c_str()); };
  bus_.call(call, [this, done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    const char* path = nullptr;
    if (sd_bus_message_read(*answer, "o", &path) < 0) {
      return done(fail(Errc::backend, "cannot parse systemd's answer to LoadUnit"));
    }
    get_state(path, done);
  });
}

void UnitManager::get_state(const std::string& path, std::function<void(const Result<UnitState>&)> done) {
  Call call{path, properties_interface, "GetAll"};
  call.append = [](sd_bus_message* message) { return sd_bus_message_append(message, "s", unit_interface); };
  bus_.call(call, [this, path, done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    Properties properties;
    if (!read_properties(*answer, properties)) {
      return done(fail(Errc::backend, "cannot parse the properties of the unit"));
    }
    properties.state.path = path;
    const UnitState& state = properties.state;
    // What runs while its file was removed or broken is there all the same: it can be stopped, and must be.
    const bool down = state.active_state == "inactive" || state.active_state == "failed";
    if (!state.has_file() && down) return done(fail(Errc::not_found, "the unit is " + state.load_state));
    // The instances of a socket template share the names of their services, which thus cannot be told apart.
    if (state.name.ends_with(".socket") && state.name.find('@') == std::string::npos)
      return add_connections(state, done);
    done(state);
  });
}

/// A socket with Accept=yes starts a service for each connection. A reload of systemd drops these from the socket's
/// Triggers, so they are found by their names.
void UnitManager::add_connections(const UnitState& socket, const std::function<void(const Result<UnitState>&)>& done) {
  const auto take_list = [socket, done](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    UnitState state = socket;
    if (read_unit_list(*answer, state.triggers) < 0) return done(fail(Errc::backend, "cannot parse the list of units"));
    done(state);
  };
  Call call{socket.path, properties_interface, "Get"};
  call.append = [](sd_bus_message* message) {
    return sd_bus_message_append(message, "ss", "org.freedesktop.systemd1.Socket", "Accept");
  };
  bus_.call(call, [this, socket, done, take_list](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    int accepts = 0;
    if (sd_bus_message_read(*answer, "v", "b", &accepts) < 0) return done(fail(Errc::backend, "cannot parse Accept"));
    if (accepts == 0) return done(socket);
    const std::string pattern = socket.name.substr(0, socket.name.rfind('.')) + "@*.service";
    Call list = manager_call("ListUnitsByPatterns");
    list.append = [&pattern](sd_bus_message* message) {
      return sd_bus_message_append(message, "asas", 4, "activating", "active", "reloading", "deactivating", 1,
                                   pattern.c_str());
    };
    bus_.call(list, take_list);
  });
}

void UnitManager::main_process(const std::string& path, std::function<void(const Result<std::uint32_t>&)> done) {
  Call call{path, properties_interface, "Get"};
  call.append = [](sd_bus_message* message) {
    return sd_bus_message_append(message, "ss", service_interface, "MainPID");
  };
  bus_.call(call, [done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    std::uint32_t pid = 0;
    if (sd_bus_message_read(*answer, "v", "u", &pid) < 0) return done(fail(Errc::backend, "MainPID"));
    done(pid);
  });
}

void UnitManager::service_end(const std::string& path, std::function<void(const Result<ServiceEnd>&)> done) {
  Call call{path, properties_interface, "GetAll"};
  call.append = [](sd_bus_message* message) { return sd_bus_message_append(message, "s", service_interface); };
  bus_.call(call, [done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    ServiceEnd end;
    const auto take = [&end](sd_bus_message* message, std::string_view name) {
      if (name == "Result") return read_text(message, end.result);
      if (name == "StatusText") return read_text(message, end.text);
      if (name == "NRestarts") return sd_bus_message_read(message, "v", "u", &end.restarts);
      if (name == "ExecMainStatus") return sd_bus_message_read(message, "v", "i", &end.status);
      return sd_bus_message_skip(message, "v");
    };
    if (!read_dictionary(*answer, take)) return done(fail(Errc::backend, "cannot parse the properties of the service"));
    done(end);
  });
}

void UnitManager::stop_timeout(const std::string& path, std::function<void(const Result<Duration>&)> done) {
  Call call{path, properties_interface, "GetAll"};
  call.append = [](sd_bus_message* message) { return sd_bus_message_append(message, "s", ""); };  // of any unit type
  bus_.call(call, [done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    std::uint64_t microseconds = 0;
    const auto take = [&microseconds](sd_bus_message* message, std::string_view name) {
      return names_stop_timeout(name) ? sd_bus_message_read(message, "v", "t", &microseconds)
                                      : sd_bus_message_skip(message, "v");
    };
    if (!read_dictionary(*answer, take)) return done(fail(Errc::backend, "cannot parse the properties of the unit"));
    const bool is_finite = microseconds <= static_cast<std::uint64_t>(limits::duration_max / 1us);
    done(Duration{is_finite ? static_cast<std::int64_t>(microseconds) * 1us : 0us});
  });
}

void UnitManager::has_remains(const std::string& unit, const std::string& path,
                              std::function<void(const Result<bool>&)> done) {
  Call call = manager_call("GetUnitProcesses");
  call.append = [&unit](sd_bus_message* message) { return sd_bus_message_append(message, "s", unit.c_str()); };
  bus_.call(call, [this, path, done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    const bool some =
        sd_bus_message_enter_container(*answer, 'a', "(sus)") >= 0 && sd_bus_message_at_end(*answer, 0) == 0;
    if (!some) return done(false);
    Call ask{path, properties_interface, "Get"};
    ask.append = [](sd_bus_message* message) {
      return sd_bus_message_append(message, "ss", service_interface, "KillMode");
    };
    bus_.call(ask, [done](Result<sd_bus_message*> mode) {
      if (!mode) return done(std::unexpected{mode.error()});
      std::string word;
      if (read_text(*mode, word) < 0) return done(fail(Errc::backend, "KillMode"));
      done(word == "control-group" || word == "mixed");
    });
  });
}

void UnitManager::begin_job(JobKind kind, const std::string& unit,
                            std::function<void(const Result<std::string>&)> done) {
  const bool for_good = kind == JobKind::start_for_good;
  Call call = manager_call(kind == JobKind::start || for_good ? "StartUnit" : "StopUnit");
  const char* const mode = kind == JobKind::stop_now ? "ignore-dependencies"
                           : for_good                ? "replace-irreversibly"
                                                     : "replace";
  call.append = [&unit, mode](sd_bus_message* message) {
    return sd_bus_message_append(message, "ss", unit.c_str(), mode);
  };
  bus_.call(call, [done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    const char* job = nullptr;
    if (sd_bus_message_read(*answer, "o", &job) < 0) {
      return done(fail(Errc::backend, "cannot parse systemd's answer to StartUnit"));
    }
    done(std::string{job});
  });
}

void UnitManager::job_type(const std::string& job, std::function<void(const Result<std::string>&)> done) {
  Call call{job, properties_interface, "Get"};
  call.append = [](sd_bus_message* message) {
    return sd_bus_message_append(message, "ss", "org.freedesktop.systemd1.Job", "JobType");
  };
  bus_.call(call, [done = std::move(done)](Result<sd_bus_message*> answer) {
    if (!answer) return done(std::unexpected{answer.error()});
    std::string type;
    if (read_text(*answer, type) < 0) return done(fail(Errc::backend, "cannot parse the type of the job"));
    done(type);
  });
}

void UnitManager::cancel_job(const std::string& job) {
  Call call{job, "org.freedesktop.systemd1.Job", "Cancel"};
  bus_.call(call, [](const Result<sd_bus_message*>&) {});
}

void UnitManager::reset_failed(const std::string& unit, std::function<void(const Result<void>&)> done) {
  Call call = manager_call("ResetFailedUnit");
  call.append = [&unit](sd_bus_message* message) { return sd_bus_message_append(message, "s", unit.c_str()); };
  bus_.call(call, [done = std::move(done)](const Result<sd_bus_message*>& answer) { done(without_value(answer)); });
}

void UnitManager::kill(const std::string& unit, std::function<void(const Result<void>&)> done, int signal) {
  Call call = manager_call("KillUnit");
  call.append = [&unit, signal](sd_bus_message* message) {
    return sd_bus_message_append(message, "ssi", unit.c_str(), "all", signal);
  };
  bus_.call(call, [done = std::move(done)](const Result<sd_bus_message*>& answer) { done(without_value(answer)); });
}

void UnitManager::enable(const std::vector<std::string>& units, std::function<void(const Result<void>&)> done) {
  Call call = manager_call("EnableUnitFiles");
  // Not only until the next boot; links of another unit in the way are an error, not replaced.
  call.append = [&units](sd_bus_message* message) { return append_files(message, units, "bb", 0, 0); };
  change_files(call, std::move(done));
}

void UnitManager::disable(const std::vector<std::string>& units, std::function<void(const Result<void>&)> done) {
  Call call = manager_call("DisableUnitFiles");
  call.append = [&units](sd_bus_message* message) { return append_files(message, units, "b", 0); };
  change_files(call, std::move(done));
}

void UnitManager::change_files(Call call, std::function<void(const Result<void>&)> done) {
  bus_.call(call, [this, done = std::move(done)](const Result<sd_bus_message*>& answer) {
    if (!answer) return done(without_value(answer));
    reload(done);
  });
}

void UnitManager::reload(std::function<void(const Result<void>&)> done) {
  reload_waiting_.push_back(std::move(done));
  if (!reload_runs_) run_reload();
}

void UnitManager::ping(std::function<void(const Result<void>&)> done) {
  bus_.call({manager_path, "org.freedesktop.DBus.Peer", "Ping"},
            [done = std::move(done)](const Result<sd_bus_message*>& answer) { done(without_value(answer)); });
}

void UnitManager::run_reload() {
  reload_runs_ = true;
  auto waiting = std::make_shared<std::vector<std::function<void(const Result<void>&)>>>();
  waiting->swap(reload_waiting_);
  Call call = manager_call("Reload");
  call.timeout = 60s;  // many generators on a busy machine
  bus_.call(call, [this, waiting](const Result<sd_bus_message*>& answer) {
    reload_runs_ = false;
    // Those that came after this one began may have written their files too late for it.
    if (!reload_waiting_.empty()) run_reload();
    const Result<void> result = without_value(answer);
    if (!result && result.error().code == Errc::storage) reload_again_.arm_in(refused_reload_pause);
    for (const auto& done : *waiting) done(result);
  });
}

void UnitManager::take_signal(sd_bus_message* message) {
  if (sd_bus_message_is_signal(message, manager_interface, "JobRemoved") > 0) return take_job_removed(message);
  if (sd_bus_message_is_signal(message, properties_interface, "PropertiesChanged") > 0) return take_change(message);
  if (sd_bus_message_is_signal(message, bus_interface, "NameOwnerChanged") > 0) take_owner(message);
}

/// systemd has come to the bus anew, after it executed itself or lost its connection. It may have forgotten who wants
/// its signals (systemd 252 does), and nobody tells us: our own connection has stood all the time.
void UnitManager::take_owner(sd_bus_message* message) {
  const char* name = nullptr;
  const char* before = nullptr;
  const char* now = nullptr;
  if (sd_bus_message_read(message, "sss", &name, &before, &now) < 0 || *now == '\0') return;
  missed_signals_ = true;
  subscribe();
}

void UnitManager::take_job_removed(sd_bus_message* message) {
  std::uint32_t id = 0;
  const char* job = nullptr;
  const char* unit = nullptr;
  const char* result = nullptr;
  if (sd_bus_message_read(message, "uoss", &id, &job, &unit, &result) < 0) return;
  const std::string path = job;
  const std::string word = result;
  each_observer([&](const Observers& observer) { observer.job_removed(path, word); });
}

void UnitManager::take_change(sd_bus_message* message) {
  const char* interface = nullptr;
  if (sd_bus_message_read(message, "s", &interface) < 0 || std::string_view{interface} != unit_interface) return;
  Properties properties;
  const char* const path = sd_bus_message_get_path(message);
  if (path == nullptr || !read_properties(message, properties)) return;
  if (properties.state.active_state.empty()) return;
  properties.state.path = path;
  each_observer([&](const Observers& observer) { observer.unit_changed(properties.state); });
}

}  // namespace duet::units
