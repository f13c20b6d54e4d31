// SPDX-License-Identifier: Apache-2.0
// duet-execd: carries out typed orders as root: those of duetd (agents, systemd units, fence agents, self-fence) and
// those of duet-admind about the machine itself. It decides nothing and opens no network socket.
#include <getopt.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string>
#include <vector>

#include "daemon/execd/common/settings.hpp"
#include "daemon/execd/late_exit.hpp"
#include "daemon/execd/machine_service.hpp"
#include "daemon/execd/service.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/loop.hpp"
#include "platform/process/child.hpp"
#include "platform/process/trace_privacy.hpp"
#include "platform/service/notifier.hpp"

namespace {

using duet::execd::Settings;

constexpr const char* usage =
    "Usage: duet-execd [options]\n"
    "Runs resource agents, units and fence agents for duetd. Started by systemd; the options are for tests.\n"
    "  --foreground             log to stderr\n"
    "  --socket PATH            listen on PATH instead of the socket passed by systemd\n"
    "  --admin-socket PATH      the same for duet-admind\n"
    "  --run-directory PATH     instead of /run/duet\n"
    "  --supervisor PATH        instead of /usr/libexec/duet/duet-run\n"
    "  --password-checker PATH  instead of /usr/libexec/duet/duet-checkpw\n"
    "  --ocf-directory PATH     instead of /usr/lib/ocf/resource.d\n"
    "  --own-fence-directory PATH  instead of /usr/libexec/duet; searched before --fence-directory\n"
    "  --fence-directory PATH   instead of /usr/sbin\n"
    "  --init-directory PATH    instead of /etc/init.d\n"
    "  --etc-directory PATH     instead of /etc\n"
    "  --lib-directory PATH     instead of /var/lib\n"
    "  --cgroup NAME            name of the cgroup directory, instead of duet-ops\n"
    "  --client-user NAME       user that may connect besides root, instead of duet\n"
    "  --trace FILE             append agent runs to FILE as JSON lines\n";

struct TextOption {
  const char* name;
  std::string Settings::*member;
};
constexpr std::array text_options{TextOption{"socket", &Settings::socket},
                                  TextOption{"admin-socket", &Settings::admin_socket},
                                  TextOption{"run-directory", &Settings::run_directory},
                                  TextOption{"supervisor", &Settings::supervisor},
                                  TextOption{"password-checker", &Settings::password_checker},
                                  TextOption{"ocf-directory", &Settings::ocf_directory},
                                  TextOption{"own-fence-directory", &Settings::own_fence_directory},
                                  TextOption{"fence-directory", &Settings::fence_directory},
                                  TextOption{"init-directory", &Settings::init_directory},
                                  TextOption{"etc-directory", &Settings::etc_directory},
                                  TextOption{"lib-directory", &Settings::lib_directory},
                                  TextOption{"cgroup", &Settings::cgroup},
                                  TextOption{"client-user", &Settings::client_user},
                                  TextOption{"trace", &Settings::trace}};

std::optional<Settings> parse(int argc, char** argv) {
  constexpr int foreground = 1000;
  std::vector<option> options{{"foreground", no_argument, nullptr, foreground}};
  for (std::size_t i = 0; i < text_options.size(); ++i) {
    options.push_back({text_options[i].name, required_argument, nullptr, static_cast<int>(i)});
  }
  options.push_back({});
  Settings settings;
  for (int found = 0; (found = getopt_long(argc, argv, "", options.data(), nullptr)) != -1;) {
    if (found == '?') return std::nullopt;
    if (found == foreground) {
      settings.foreground = true;
    } else {
      settings.*text_options[static_cast<std::size_t>(found)].member = optarg;
    }
  }
  settings.is_service = settings.socket.empty() && settings.admin_socket.empty() && !settings.foreground;
  if (settings.is_service) settings.sysrq_trigger = "/proc/sysrq-trigger";
  return optind == argc ? std::optional{settings} : std::nullopt;
}

int serve(const Settings& settings) {
  auto loop = duet::Loop::create();
  if (!loop) {
    duet::log::write(duet::log::Level::error, loop.error().what);
    return 1;
  }
  std::optional<duet::execd::LateExit> late_exit;
  const auto stop = [&] { late_exit ? late_exit->begin() : (*loop)->stop(); };
  const auto on_term = (*loop)->watch_signal(SIGTERM, stop);
  const auto on_int = (*loop)->watch_signal(SIGINT, stop);
  auto service = duet::execd::Service::create(**loop, settings);
  if (!on_term || !on_int || !service) {
    const duet::Error& error = !on_term ? on_term.error() : (!on_int ? on_int.error() : service.error());
    duet::log::write(duet::log::Level::error, error.what + (error.why.empty() ? "" : ": " + error.why));
    return 1;
  }
  const auto machine = duet::execd::MachineService::create(**loop, settings, **service);
  if (!machine) {
    // duetd is served all the same.
    duet::log::write(duet::log::Level::warning, "cannot accept administration requests: " + machine.error().what);
  }
  if (settings.is_service) chmod(duet::default_trace_directory, 0700);  // 0.6.0 has left it open
  duet::Notifier notifier{**loop};
  if (settings.is_service) late_exit.emplace(**loop, (*service)->units(), notifier);
  notifier.ready();
  (*loop)->run();
  notifier.stopping();
  // Agents and their supervisors go on; the next process takes them up, and a change of files that was begun. To wait
  // for the disk here would leave duetd without an executor; so nothing is taken away from under the threads.
  duet::log::close();
  std::_Exit(0);
}

}  // namespace

int main(int argc, char** argv) {
  umask(0077);
  // Passwords and keys pass through: no core dump, even where somebody lifts the unit's limit. Agents are not bound.
  prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
  std::signal(SIGPIPE, SIG_IGN);
  duet::raise_file_limit();  // up to two for each resource that is watched
  const auto settings = parse(argc, argv);
  if (!settings) {
    std::fputs(usage, stderr);
    return 64;
  }
  duet::log::Options log_options;
  log_options.program = "duet-execd";
  log_options.foreground = settings->foreground;
  duet::log::open(log_options);
  const int code = serve(*settings);
  duet::log::close();
  return code;
}
