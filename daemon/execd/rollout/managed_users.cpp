// SPDX-License-Identifier: Apache-2.0
// See managed_users.hpp.
#include "daemon/execd/rollout/managed_users.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <set>
#include <thread>

#include "core/agentapi/agent_name.hpp"
#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "daemon/execd/readiness/examination.hpp"
#include "daemon/execd/readiness/haproxy_binds.hpp"
#include "daemon/execd/readiness/haproxy_files.hpp"
#include "daemon/execd/readiness/server_processes.hpp"
#include "daemon/execd/readiness/software.hpp"
#include "daemon/execd/rollout/file_swap.hpp"
#include "daemon/execd/rollout/key_pairs.hpp"
#include "daemon/execd/rollout/load_evidence.hpp"
#include "daemon/execd/watches/check_attempts.hpp"
#include "platform/clock/clock.hpp"
#include "platform/listed/consent.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr Duration reload_limit = 60s;
/// Most reloads only send a signal, so the first answers may still come from the old configuration.
constexpr Duration trial_time = 2s;
constexpr Duration new_workers_limit = 10s;
/// For a worker that exists, but still reads its files. Their test may have taken 10 s.
constexpr Duration start_up_limit = 20s;

std::optional<units::UnitDescription> unit_of_user(const ReadinessSubject& user) {
  return user.agent.may_be_unit() ? units::UnitInspector{}.describe(full_unit_name(user.agent.type)) : std::nullopt;
}

/// A resource, and those files of the roll-out that it reads.
struct FileUser : ReadinessSubject {
  std::vector<std::string> names = {};
  std::string agent_cgroup = {};
  bool has_ended = false;  ///< the cluster takes it for active here, but its unit is not

  [[nodiscard]] RolloutDoubt doubt(std::string text, bool peer_may_remove_it = false) const {
    return {std::move(text), peer_may_remove_it ? resource : "", resource};
  }
};

bool is_unit_down(const units::UnitDescription& unit) {
  return unit.load_state == "loaded" && (unit.active_state == "inactive" || unit.active_state == "failed");
}

/// Adds the name to the ready-files of the resources that read the file under another name, or by their directory.
void mark_readers(std::vector<ReadinessSubject>& subjects, const ReadinessList& list, const std::string& name) {
  for (const ObjectId& id : readers_of(list.places, name, normal_path(list.files.at(name)), subjects,
                                       &ReadinessSubject::resource, &ReadinessSubject::settings))
    std::ranges::find(subjects, id, &ReadinessSubject::resource)->settings[ready_files_name] += ',' + name;
}

/// Also corrects `services` for a unit that has started or ended without the cluster, as in maintenance.
Result<std::vector<FileUser>> users_of(ManagedServices& services, const ReadinessList& list,
                                       const std::vector<std::string>& names) {
  for (const std::string& name : names) mark_readers(services.subjects, list, name);
  std::vector<FileUser> users;
  std::set<std::string> unused{names.begin(), names.end()};
  for (ReadinessSubject& subject : services.subjects) {
    std::vector<std::string> own = names;
    std::erase_if(own, [&](const std::string& name) { return !names_file(subject.settings, name); });
    if (own.empty()) continue;
    for (const std::string& name : own) unused.erase(name);
    const auto unit = unit_of_user(subject);
    const bool has_ended = subject.active && unit && is_unit_down(*unit);
    if (has_ended) subject.active = false;
    if (unit && unit->active_state == "active") subject.active = true;
    users.push_back({subject, own, services.agent_cgroups[subject.resource], has_ended});
  }
  if (unused.empty()) return users;
  return fail(services.subjects.empty() ? Errc::busy : Errc::not_found,
              "this node manages no resource that has " + *unused.begin() + " in its ready-files",
              "the node is not in the cluster, or the resource is disabled", "duet status");
}

Result<ServiceTest> reload_command(const ReadinessList& list, const std::string& name, const ReadinessSubject& user) {
  if (list.reloads.contains(name)) return ServiceTest{.command = list.reloads.at(name), .limit = reload_limit};
  // In the default mode, the reload would cancel a stop that the cluster has just ordered.
  if (const auto unit = unit_of_user(user); unit && unit->can_reload) {
    return ServiceTest{
        .command = {"/bin/systemctl", "reload", "--job-mode=fail", "--", full_unit_name(user.agent.type)},
        .limit = reload_limit};
  }
  const std::string base = name.substr(name.rfind('/') + 1);
  const std::string line =
      list.replaceable.contains(name) ? "" : formatted("'file {} {} replaceable', and ", base, list.files.at(name));
  return fail(Errc::refused, user.resource + " is no unit that systemd can reload", "",
              formatted("add to {} on both nodes: {}reload {} PROGRAM [ARGUMENT...]", readiness_list_path, line, base));
}

/// Runs each different reload of the user's files once.
Result<void> run_reloads(const ReadinessList& list, const FileUser& user) {
  std::set<std::vector<std::string>> done;
  for (const std::string& name : user.names) {
    const auto reload = DUET_TRY(reload_command(list, name, user));
    if (!done.insert(reload.command).second) continue;
    DUET_TRY(run_service_test(reload, [](std::string_view) { return false; }));
  }
  return {};
}

/// The processes of a server whose reload starts new ones; empty for any other resource. haproxy and nginx keep their
/// old workers if the new file fails only in use, as with a port that is taken. The check would pass, and the next
/// start would fail.
std::set<pid_t> workers_of(const FileUser& user) {
  const auto unit = unit_of_user(user);
  const bool is_server = software_of(user, unit ? &*unit : nullptr) != Software::other;
  if (!unit || unit->cgroup.empty()) return server_processes(user.agent_cgroup, is_server);
  for (const char* hierarchy : {"", "/unified", "/systemd"}) {
    auto workers = server_processes(formatted("/sys/fs/cgroup{}{}", hierarchy, unit->cgroup), is_server);
    if (!workers.empty()) return workers;
  }
  return {};
}

/// Why the unit does not run; empty if it does, or if the resource is no unit.
std::string unit_failure(const ReadinessSubject& user) {
  const auto unit = unit_of_user(user);
  const bool runs = !unit || unit->active_state == "active" || unit->active_state == "reloading";
  return runs ? "" : "its unit is " + unit->active_state;
}

std::string trial_by_workers(const FileUser& user, const std::set<pid_t>& before) {
  const Instant began = boot_now();
  while (!before.empty()) {
    if (std::string failure = unit_failure(user); !failure.empty()) return failure;
    // A reload line may restart an agent's service in another cgroup; then its check decides.
    std::set<pid_t> workers = workers_of(user);
    if (workers.empty()) break;
    std::erase_if(workers, [&](pid_t pid) { return before.contains(pid); });
    if (std::ranges::any_of(workers, has_started_up)) break;
    if (boot_now() - began > (workers.empty() ? new_workers_limit : start_up_limit))
      return "it has kept its old workers, as it does if it cannot open a new port or file";
    std::this_thread::sleep_for(50ms);
  }
  return {};
}

/// Why the check fails; empty once an attempt has passed that began after `length`.
std::string trial_by_check(const Attributes& settings, Duration length) {
  const auto tried = attempt_check(settings, length, reload_limit);
  if (tried) return {};
  return (tried.error().code == Errc::not_found ? "its check cannot run: " : "") + tried.error().what;
}

/// The check with these statuses in place of its default, which accepts any; nothing if it has no such default.
std::optional<Attributes> check_for_statuses(const ReadinessSubject& user, const char* statuses) {
  Attributes settings = check_settings(user.settings);
  if (settings.empty()) return std::nullopt;
  const auto check = parse_check(settings);
  if (!check || check->is_tcp() || check->is_script() || !settings.try_emplace("check-status", statuses).second)
    return std::nullopt;
  return settings;
}

/// The check for the trial. By default a check accepts server errors, because a restart revives no back end. The new
/// file must not cause any, so they fail the trial unless the service already answers with them.
std::optional<Attributes> check_for_trial(const ReadinessSubject& user) {
  Attributes own = check_settings(user.settings);
  if (own.empty()) return std::nullopt;
  if (auto strict = check_for_statuses(user, "200-499"); strict && trial_by_check(*strict, 0s).empty()) return strict;
  return own;
}

std::string trial_by_unit(const ReadinessSubject& user) {
  for (const Instant end = boot_now() + trial_time; boot_now() < end; std::this_thread::sleep_for(50ms)) {
    if (std::string failure = unit_failure(user); !failure.empty()) return failure;
  }
  return {};
}

Result<void> refuse_mount_of(const std::string& path, bool only_replaced) {
  const std::string process = process_with_mount_of(path, only_replaced);
  if (process.empty()) return {};
  return fail(Errc::refused, formatted("{} has a mount of the single file {}", process, path),
              "such a mount keeps showing the old file",
              "mount the file's directory instead, and restart that service");
}

/// Reloads a running service, and looks for evidence that it works with the new files.
Result<void> try_user(const ReadinessList& list, const FileUser& user, StepReport& report) {
  std::vector<std::string> paths;
  paths.reserve(user.names.size());
  for (const std::string& name : user.names) paths.push_back(list.files.at(name));
  const auto check = check_for_trial(user);
  const auto success = check_for_statuses(user, "200-399");
  const bool had_success = success && trial_by_check(*success, 0s).empty();
  const std::set<pid_t> workers = workers_of(user);
  OpenWatch readers{paths};
  const auto reloaded = run_reloads(list, user);
  std::string failure = reloaded ? trial_by_workers(user, workers) : "the reload has failed: " + reloaded.error().what;
  if (failure.empty()) failure = check ? trial_by_check(*check, trial_time) : trial_by_unit(user);
  if (failure.empty()) failure = trial_by_workers(user, workers);  // a process that came and went was no worker
  if (!failure.empty()) {
    return fail(Errc::refused, user.resource + " does not work with the file", failure,
                "on that node, see the service's own error log, or: journalctl -e");
  }
  for (const std::string& path : paths) {
    DUET_TRY(refuse_mount_of(path, true));
  }
  // A new 4xx is only a doubt, because a page may be closed or removed on purpose.
  if (const std::string answer = had_success ? trial_by_check(*success, 0s) : ""; !answer.empty()) {
    report.doubts.push_back(
        user.doubt(formatted("the check URL of {} answered with 2xx or 3xx before the reload, and no longer does: {}",
                             user.resource, answer)));
  }
  for (const std::string& path : readers.unopened())
    report.doubts.push_back(user.doubt(
        formatted("{} was not seen to open {} at its reload, so the reload has not tested it", user.resource, path)));
  report.words += formatted("; reloaded {}{}", user.resource, check ? ", whose check passes" : "");
  return {};
}

/// Fails if a service has not recovered from its trial with the old file, and the cluster will not restart it.
Result<void> check_recovery(const FileUser& user) {
  if (!user.settings.contains("is-managed")) return {};  // it is only ever set to false
  const auto stays = [&](const char* state, const std::string& start) {
    return fail(Errc::backend, formatted("{} {}, because nothing manages it now", user.resource, state), "",
                "see the cause in the service's log on that node, and start it there: " + start);
  };
  std::this_thread::sleep_for(trial_time);  // for the reload, or for the unit's own Restart=
  if (const auto unit = unit_of_user(user); unit && unit->load_state == "loaded") {
    if (!is_unit_down(*unit) && unit->active_state != "deactivating") return {};
    return stays("has stayed down", "systemctl start " + shell_word(full_unit_name(user.agent.type)));
  }
  if (!has_check(user.settings) || trial_by_check(check_settings(user.settings), 0s).empty()) return {};
  return stays("has kept failing its check", "duet resource debug-start " + user.resource);
}

std::unexpected<Error> moved_meanwhile(const FileUser& user) {
  return fail(Errc::busy, formatted("the cluster has moved or stopped {} while it tried the file", user.resource),
              "so it is not known whether the file works", "roll it out again once the service runs: duet status");
}

/// Refuses a service whose trial could not succeed.
Result<void> check_triable(const ReadinessList& list, const FileUser& user) {
  for (const std::string& name : user.names) {
    DUET_TRY(reload_command(list, name, user));
    // A reload line may restart the container, which renews its mounts. The trial shows that.
    if (!user.active || list.reloads.contains(name)) continue;
    DUET_TRY(refuse_mount_of(list.files.at(name), false));
  }
  if (!user.active || user.agent.may_be_unit() || has_check(user.settings)) return {};
  return fail(Errc::refused, user.resource + " has no check that could show whether it works with the file", "",
              formatted("duet resource meta {} check-url=URL", user.resource));
}

/// The files and directories that a haproxy is started with; empty for another server, or if they are not known.
std::vector<std::string> haproxy_arguments(const FileUser& user, const Settings& settings) {
  const auto unit = unit_of_user(user);
  const auto config = unit ? config_test_of(*unit) : config_test_of(user, settings.fence_directory);
  return config && config->test.software == Software::haproxy ? config->files : std::vector<std::string>{};
}

/// A new file that nothing names is probably a mistyped path.
void doubt_unnamed_files(const ReadinessList& list, const FileUser& user,
                         const std::map<std::string, std::string_view>& drafts, const Settings& settings,
                         StepReport& report) {
  const std::vector<std::string> arguments = haproxy_arguments(user, settings);
  for (const std::string& name : user.names) {
    const std::string& path = list.files.at(name);
    std::error_code error;
    if (arguments.empty() || std::filesystem::exists(path, error) || is_haproxy_configuration(arguments, path))
      continue;
    const auto names_it = [&](const auto& draft) {
      return draft.first != path && may_name_file(std::string{draft.second}, path);
    };
    if (may_name_file(content_of_configuration(arguments), path) || std::ranges::any_of(drafts, names_it)) continue;
    report.doubts.push_back(user.doubt(
        formatted("{} does not exist, and nothing would read it: the configuration of {} ({}) does not name it", path,
                  user.resource, join(arguments, ", "))));
  }
}

/// The examiner's verdicts with all new files in place.
Result<std::vector<TestVerdict>> verdicts_on(const std::map<std::string, std::string_view>& drafts,
                                             const std::vector<FileUser>& users, const ManagedServices& services,
                                             const Settings& settings) {
  std::set<std::string> names;  // one name reaches all tests of a user
  for (const FileUser& user : users) names.insert(user.names.front());
  std::vector<TestVerdict> verdicts;
  DUET_TRY(with_files_swapped(drafts, settings.run_directory, [&] {
    umask(S_IWGRP | S_IWOTH);  // for the logs that a listed test creates; the thread has a mask of its own
    units::UnitInspector systemd;
    const ReadinessMachine machine{.unit = [&](const std::string& unit) { return systemd.describe(unit); },
                                   .etc_directory = settings.etc_directory,
                                   .program_directory = settings.fence_directory};
    for (const std::string& name : names)
      std::ranges::move(test_users_of_file(services.subjects, name, machine), std::back_inserter(verdicts));
  }));
  const auto haproxy = std::ranges::find(verdicts, Software::haproxy, &TestVerdict::software);
  if (haproxy == verdicts.end()) return verdicts;
  const auto network = net::read_network();
  std::vector<std::string> arguments;
  for (const FileUser& user : users)
    std::ranges::move(haproxy_arguments(user, settings), std::back_inserter(arguments));
  for (const auto& [path, content] : drafts) {
    // Without known arguments, a file that exists shows by its own binds which ports haproxy holds.
    if (std::error_code error;
        arguments.empty() ? !std::filesystem::exists(path, error) : !is_haproxy_configuration(arguments, path))
      continue;
    const std::string fault = new_bind_fault(
        read_without_links(path).value_or(""), std::string{content},
        net::read_listeners().value_or(std::vector<net::Listener>{}),
        [&](const net::IpAddress& address) {
          return !network || can_bind_address(address, *network, services.subjects);
        },
        read_file(settings.etc_directory + "/hosts").value_or(""));
    if (fault.empty()) continue;
    verdicts.push_back({haproxy->resource, TestOutcome::failed, fault, Software::haproxy});
    break;
  }
  return verdicts;
}

/// Whether a test of the resource fails with the files that the node has now.
bool fails_without(const std::map<std::string, std::string_view>& drafts, const ObjectId& resource,
                   const std::vector<FileUser>& users, const ManagedServices& services, const Settings& settings) {
  std::map<std::string, SecretText> contents;
  std::map<std::string, std::string_view> present;
  for (const auto& [path, draft] : drafts) {
    auto read = read_without_links(path);
    if (!read) continue;  // the roll-out adds it
    present[path] = contents.emplace(path, SecretText{std::move(*read)}).first->second.view();
  }
  const auto verdicts = verdicts_on(present, users, services, settings);
  return verdicts && std::ranges::any_of(*verdicts, [&](const TestVerdict& one) {
           return one.resource == resource && one.verdict == TestOutcome::failed;
         });
}

/// Adds what the tests have shown of one service, and what its trial will not show.
void report_tests(const FileUser& user, const std::vector<TestVerdict>& verdicts, StepReport& report) {
  std::set<std::string> passed;
  std::string reason = "no test is known for it";
  bool lacks_file = false;
  for (const TestVerdict& one : verdicts) {
    if (one.resource != user.resource) continue;
    lacks_file = lacks_file || one.lacks_file;
    if (one.verdict == TestOutcome::passed) passed.insert(one.text);
    if (one.verdict == TestOutcome::untested) reason = one.text;
  }
  const std::string words = passed.empty()
                                ? formatted("the file is not tested for {}, because {}", user.resource, reason)
                                : formatted("the file passes the test by {}", join(passed, ", "));
  report.words += (report.words.empty() ? "" : "; ") + words;
  if (passed.empty() && lacks_file && !user.active) {
    // The other node's trial does not show that this node will have the file.
    report.doubts.push_back(user.doubt(formatted("{} is not tested here, because {}", user.resource, reason)));
  } else if (passed.empty() && workers_of(user).empty()) {
    report.doubts.push_back(user.doubt(
        formatted("nothing tests whether {} can start with the file; give it a ready-test", user.resource), true));
    report.doubts.back().awaits_peer = user.active && user.settings.contains(ready_test_name) &&
                                       !listed_names(user.settings.at(ready_test_name)).empty();
  } else if (!user.active && !user.runs_on_peer && has_check(user.settings)) {
    // The other node has no doubt of its own while it believes that the service runs here.
    report.doubts.push_back(
        user.doubt(user.resource + " runs on neither node, so its check cannot test the file", !user.has_ended));
  }
}

}  // namespace

Result<StepReport> ManagedUsers::test(const ReadinessList& list, const std::vector<ListedContent>& files) {
  std::vector<std::string> names;
  std::map<std::string, std::string_view> drafts;
  for (const ListedContent& file : files) {
    names.push_back(file.name);
    drafts.emplace(list.files.at(file.name), file.content.view());
  }
  ManagedServices services = current_();
  const auto users = DUET_TRY(users_of(services, list, names));
  ran_at_test_.clear();
  for (const FileUser& user : users) {
    DUET_TRY(check_triable(list, user));
    if (user.active) ran_at_test_.insert(user.resource);
  }
  DUET_TRY(check_key_pairs(list, files, settings_.etc_directory));
  const auto verdicts = DUET_TRY(verdicts_on(drafts, users, services, settings_));
  if (const auto bad = std::ranges::find(verdicts, TestOutcome::failed, &TestVerdict::verdict); bad != verdicts.end()) {
    if (fails_without(drafts, bad->resource, users, services, settings_)) {
      return fail(Errc::invalid_config, bad->resource + " fails its test with the new file, and also without it",
                  bad->text, "correct what the complaint names, on that node or in the draft, and roll it out again");
    }
    return fail(Errc::invalid_config, bad->resource + " cannot use the file", bad->text,
                "correct the file, and roll it out again");
  }
  StepReport report;
  for (const FileUser& user : users) {
    doubt_unnamed_files(list, user, drafts, settings_, report);
    report_tests(user, verdicts, report);
  }
  return report;
}

Result<StepReport> ManagedUsers::reload(const ReadinessList& list, const std::vector<std::string>& names,
                                        bool checked) {
  const ObjectId failed = checked ? "" : failed_trial_;
  failed_trial_.clear();
  const Instant began = boot_now();
  ManagedServices services = current_();
  const auto users = DUET_TRY(users_of(services, list, names));
  StepReport report;
  for (const FileUser& user : users) {
    // A reload line may restart a unit that the trial has ended.
    if (!user.active && !(user.has_ended && user.resource == failed)) {
      // A start that is under way may have read the old file, and could not be reloaded yet.
      if (checked && !ran_at_test_.contains(user.resource) && services.moves.has_met(user.resource, began))
        return moved_meanwhile(user);
      if (user.has_ended) report.words += formatted("; {} is down here, and was not reloaded", user.resource);
      if (ran_at_test_.contains(user.resource))
        report.doubts.push_back(
            user.doubt(user.resource + " has stopped here meanwhile, so it has not tried the file here"));
    } else if (checked) {
      if (const auto tried = try_user(list, user, report); !tried) {
        if (current_().moves.has_met(user.resource, began)) return moved_meanwhile(user);
        failed_trial_ = user.resource;
        return std::unexpected{tried.error()};
      }
    } else if (const auto reloaded = run_reloads(list, user); !reloaded && unit_failure(user).empty()) {
      // If the bad file has ended the service instead, the cluster starts it with the old one.
      DUET_TRY(user.resource == failed ? check_recovery(user) : Result<void>{});
      return fail(Errc::backend, formatted("the reload of {} with the old file has failed", user.resource),
                  reloaded.error().what);
    }
  }
  for (const FileUser& user : users) {
    if (user.resource != failed) continue;
    DUET_TRY(check_recovery(user));
  }
  return report;
}

std::string ManagedUsers::digest_on_peer(const std::string& path, const FilePlaces& places) {
  const ManagedServices services = current_();
  for (const FileDigest& file : services.peer_files) {
    const auto reader = std::ranges::find(services.subjects, file.resource, &ReadinessSubject::resource);
    if (reader != services.subjects.end() && path_of_ready_file(places, reader->agent, file.name) == normal_path(path))
      return file.digest;
  }
  return {};
}

}  // namespace duet::execd
