// SPDX-License-Identifier: Apache-2.0
// See managed_users.hpp.
#include "daemon/execd/rollout/managed_users.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <fmt/ranges.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <set>
#include <sstream>
#include <thread>

#include "core/agentapi/agent_name.hpp"
#include "daemon/execd/checker.hpp"
#include "daemon/execd/readiness/examination.hpp"
#include "daemon/execd/readiness/software.hpp"
#include "daemon/execd/rollout/file_swap.hpp"
#include "daemon/execd/rollout/haproxy_binds.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr Duration reload_limit = 60s;
/// Most reloads only send a signal, so the first answers may still come from the old configuration.
constexpr Duration trial_time = 2s;
constexpr Duration new_workers_limit = 10s;

Result<std::vector<ReadinessSubject>> users_of(const ManagedServices& services, const std::string& name) {
  std::vector<ReadinessSubject> users = services.subjects;
  std::erase_if(users, [&](const ReadinessSubject& one) { return !names_file(one.settings, name); });
  if (!users.empty()) return users;
  return fail(services.subjects.empty() ? Errc::busy : Errc::not_found,
              "this node manages no resource that has " + name + " in its ready-files",
              "the node is not in the cluster, or the resource is disabled", "duet status");
}

std::optional<units::UnitDescription> unit_of_user(const ReadinessSubject& user) {
  return user.agent.may_be_unit() ? units::UnitInspector{}.describe(full_unit_name(user.agent.type)) : std::nullopt;
}

Result<ServiceTest> reload_command(const ReadinessList& list, const std::string& name, const ReadinessSubject& user) {
  if (list.reloads.contains(name)) return ServiceTest{.command = list.reloads.at(name), .limit = reload_limit};
  // In the default mode, the reload would cancel a stop that the cluster has just ordered.
  if (const auto unit = unit_of_user(user); unit && unit->can_reload) {
    return ServiceTest{
        .command = {"/bin/systemctl", "reload", "--job-mode=fail", "--", full_unit_name(user.agent.type)},
        .limit = reload_limit};
  }
  return fail(Errc::refused, user.resource + " is no unit that systemd can reload", "",
              fmt::format("add to {} on both nodes: reload {} PROGRAM [ARGUMENT...]", readiness_list_path, name));
}

bool can_bind(const net::IpAddress& address, const ManagedServices& services) {
  const auto is_floating = [&](const ReadinessSubject& one) {
    const char* const name = one.agent.address_parameter();
    return name != nullptr && one.parameters.contains(name) &&
           net::IpAddress::parse(one.parameters.at(name)) == address;
  };
  const auto network = net::read_network();
  const char* const family = address.family() == net::Family::ipv4 ? "ipv4" : "ipv6";
  return !network || std::ranges::any_of(network->addresses, [&](const auto& own) { return own.address == address; }) ||
         std::ranges::any_of(services.subjects, is_floating) || address.to_string().starts_with("127.") ||
         read_file(fmt::format("/proc/sys/net/{}/ip_nonlocal_bind", family)) != "0\n";
}

/// The processes of a unit whose reload starts new ones; empty for any other resource. haproxy and nginx keep their old
/// workers if the new file fails only in use, as with a port that is taken. The check would pass, and the next start
/// would fail.
std::set<pid_t> workers_of(const ReadinessSubject& user) {
  const auto unit = unit_of_user(user);
  if (!unit || unit->cgroup.empty()) return {};
  const auto config = config_test_of(*unit);
  if (!config || (config->test.software != Software::haproxy && config->test.software != Software::nginx)) return {};
  for (const char* hierarchy : {"", "/unified", "/systemd"}) {
    const auto text = read_file(fmt::format("/sys/fs/cgroup{}{}/cgroup.procs", hierarchy, unit->cgroup));
    std::istringstream numbers{text.value_or("")};
    if (text) return {std::istream_iterator<pid_t>{numbers}, {}};
  }
  return {};
}

/// Why the unit does not run; empty if it does, or if the resource is no unit.
std::string unit_failure(const ReadinessSubject& user) {
  const auto unit = unit_of_user(user);
  const bool runs = !unit || unit->active_state == "active" || unit->active_state == "reloading";
  return runs ? "" : "its unit is " + unit->active_state;
}

std::string trial_by_workers(const ReadinessSubject& user, const std::set<pid_t>& before) {
  const Instant deadline = boot_now() + new_workers_limit;
  while (!before.empty() && std::ranges::includes(before, workers_of(user))) {
    if (std::string failure = unit_failure(user); !failure.empty()) return failure;
    if (boot_now() > deadline) return "it has kept its old workers, as it does if it cannot open a new port or file";
    std::this_thread::sleep_for(50ms);
  }
  return {};
}

/// Why the check fails; empty once an attempt has passed that began after `length`.
std::string read_trial(const UniqueFd& output, const ServiceCheck& check, Duration length) {
  const Instant began = boot_now();
  CheckTally tally{check, began};
  std::string unread;
  pollfd readable{output.get(), POLLIN, 0};
  while (boot_now() - began < reload_limit && poll(&readable, 1, static_cast<int>(reload_limit / 1ms)) > 0) {
    std::array<char, 4096> buffer{};
    const ssize_t size = read(output.get(), buffer.data(), buffer.size());
    if (size <= 0) break;
    unread.append(buffer.data(), static_cast<std::size_t>(size));
    while (const auto report = take_check_report(unread)) {
      tally.take(*report);
      if (!tally.obstacle().empty()) return "its check cannot run: " + tally.obstacle();
      if (!tally.failure().empty()) return tally.failure();
      if (report->verdict == CheckVerdict::passed && report->began - began >= length) return {};
    }
  }
  return "its check has not passed";
}

/// Asks more often than the resource's own check, so that the old file is back before that counts a failure.
std::string trial_by_check(Attributes settings, Duration length) {
  settings["check-interval"] = "100ms";
  settings["check-start-period"] = "0s";
  const auto check = parse_check(settings);
  std::array<int, 2> ends{};
  if (!check || pipe2(ends.data(), O_CLOEXEC) != 0) return "its check cannot run";
  const UniqueFd output{ends[0]};
  UniqueFd input{ends[1]};
  std::vector<std::string> command{check_program};
  for (const auto& [option, value] : settings) command.push_back(fmt::format("{}={}", option, value));
  const auto child = spawn({check_program, command, {}, {{1, input.get()}}});
  if (!child) return child.error().what;
  input.reset();
  std::string failure = read_trial(output, *check, length);
  static_cast<void>(send_signal(child->pidfd, SIGKILL));
  pollfd ended{child->pidfd.get(), POLLIN, 0};
  poll(&ended, 1, static_cast<int>(trial_time / 1ms));
  reap(child->pidfd);
  return failure;
}

/// The check for the trial. By default a check accepts server errors, because a restart revives no back end. The new
/// file must not cause any, so they fail the trial unless the service already answers with them.
std::optional<Attributes> check_for_trial(const ManagedServices& services, const ReadinessSubject& user) {
  const auto own = services.checks.find(user.resource);
  if (own == services.checks.end()) return std::nullopt;
  const auto check = parse_check(own->second);
  Attributes strict = own->second;
  if (!check || check->is_tcp() || !strict.try_emplace("check-status", "200-499").second) return own->second;
  return trial_by_check(strict, 0s).empty() ? strict : own->second;
}

std::string trial_by_unit(const ReadinessSubject& user) {
  for (const Instant end = boot_now() + trial_time; boot_now() < end; std::this_thread::sleep_for(50ms)) {
    if (std::string failure = unit_failure(user); !failure.empty()) return failure;
  }
  return {};
}

}  // namespace

Result<std::string> ManagedUsers::test(const ReadinessList& list, const std::string& name, std::string_view content) {
  const ManagedServices services = current_();
  const auto users = users_of(services, name);
  if (!users) return tl::unexpected{users.error()};
  for (const ReadinessSubject& user : *users) {
    if (const auto command = reload_command(list, name, user); !command) return tl::unexpected{command.error()};
    if (user.active && !user.agent.may_be_unit() && !services.checks.contains(user.resource)) {
      return fail(Errc::refused, user.resource + " has no check that could show whether it works with the file", "",
                  fmt::format("duet resource meta {} check-url=URL", user.resource));
    }
  }
  std::vector<std::string> passed;
  std::vector<ServiceNote> faults;
  bool is_haproxy = false;
  const auto swapped = with_file_swapped(list.files.at(name), content, settings_.run_directory, [&] {
    umask(S_IWGRP | S_IWOTH);  // for the logs that a test creates; the thread has a mask of its own
    units::UnitInspector systemd;
    const auto run = [&](const ServiceTest& one, const Excuse& excuse) {
      auto tested = run_service_test(one, excuse);
      if (tested) passed.push_back(one.command.front());
      is_haproxy = is_haproxy || one.software == Software::haproxy;
      return tested;
    };
    const auto verdicts = test_users_of_file(services.subjects, name,
                                             {.unit = [&](const std::string& unit) { return systemd.describe(unit); },
                                              .test = run,
                                              .etc_directory = settings_.etc_directory,
                                              .program_directory = settings_.fence_directory});
    for (const TestVerdict& one : verdicts) {
      if (one.verdict == Verdict::failed) faults.push_back({one.resource, one.text});
    }
  });
  if (!swapped) return tl::unexpected{swapped.error()};
  if (is_haproxy) {
    const std::string fault =
        new_bind_fault(read_without_links(list.files.at(name)).value_or(""), std::string{content},
                       net::read_listeners().value_or(std::vector<net::Listener>{}),
                       [&](const net::IpAddress& address) { return can_bind(address, services); });
    if (!fault.empty()) faults.push_back({users->front().resource, fault});
  }
  if (!faults.empty()) {
    return fail(Errc::invalid_config, fmt::format("{} cannot use the file: {}", faults[0].resource, faults[0].text), "",
                "correct the file, and roll it out again");
  }
  if (passed.empty()) return "has no test for the file";
  return fmt::format("the file passes the test by {}", fmt::join(passed, ", "));
}

Result<std::string> ManagedUsers::reload(const ReadinessList& list, const std::string& name, bool checked) {
  const ManagedServices services = current_();
  const auto users = users_of(services, name);
  if (!users) return tl::unexpected{users.error()};
  std::string words;
  for (const ReadinessSubject& user : *users) {
    if (!user.active) continue;
    const std::set<pid_t> workers = list.reloads.contains(name) ? std::set<pid_t>{} : workers_of(user);
    const auto check = checked ? check_for_trial(services, user) : std::nullopt;
    const auto command = reload_command(list, name, user);
    const auto reloaded =
        command ? run_service_test(*command, [](std::string_view) { return false; }) : tl::unexpected{command.error()};
    // If the bad file has ended the service, the cluster starts it with the old one.
    if (!checked && !reloaded && unit_failure(user).empty())
      return fail(Errc::backend, fmt::format("the reload of {} with the old file has failed: {}", user.resource,
                                             reloaded.error().what));
    if (!checked) continue;
    std::string failure = reloaded ? "" : "the reload has failed: " + reloaded.error().what;
    if (failure.empty()) failure = trial_by_workers(user, workers);
    if (failure.empty()) failure = check ? trial_by_check(*check, trial_time) : trial_by_unit(user);
    if (!failure.empty()) {
      return fail(Errc::refused, fmt::format("{} does not work with the file: {}", user.resource, failure), "",
                  "on that node, see the service's own error log, or: journalctl -e");
    }
    words += fmt::format("; reloaded {}, {}", user.resource, check ? "whose check passes" : "which has no check");
  }
  return words;
}

}  // namespace duet::execd
