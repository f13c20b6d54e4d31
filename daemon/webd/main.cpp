// SPDX-License-Identifier: Apache-2.0
// duet-webd: follows duetd on its read-only socket and serves what it learns over HTTP. See docs/guides/monitoring.md.
#include <malloc.h>
#include <sys/prctl.h>

#include <csignal>
#include <cstdio>
#include <ctime>

#include "core/base/format.hpp"
#include "daemon/webd/access.hpp"
#include "daemon/webd/built_in.hpp"
#include "daemon/webd/options.hpp"
#include "daemon/webd/site.hpp"
#include "platform/clock/clock.hpp"
#include "platform/follow/cluster_follower.hpp"
#include "platform/ipc/client.hpp"
#include "platform/log/log.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/unit_files.hpp"
#include "platform/service/notifier.hpp"

namespace duet::web {
namespace {

/// systemd does not restart the daemon after these exit codes: only an administrator can correct their causes.
constexpr int bad_options = 64;
constexpr int bad_files = 78;

int complain(const Error& error, int status) {
  static_cast<void>(std::fputs(formatted("duet-webd: {}{}{}\n", error.what, error.why.empty() ? "" : ": " + error.why,
                                         error.fix.empty() ? "" : " (" + error.fix + ")")
                                   .c_str(),
                               stderr));
  return status;
}

Surroundings this_machine() {
  return {[] { return read_file("/etc/corosync/corosync.conf").value_or(""); },
          [](std::string_view unit) { return unit_enabled(unit_directories(), std::string{unit}); },
          [](std::string_view unit) { return unit_has_cgroup("/sys/fs/cgroup", std::string{unit}); }};
}

FollowOptions follow_options(const Options& options) {
  FollowOptions follow;
  follow.answer_timeout = 2s;
  if (!options.socket.empty()) follow.path = options.socket;
  if (const auto duetd = ipc::user_id("duet")) follow.owners.push_back(*duetd);
  return follow;
}

int serve(Loop& loop, const Options& options, Credentials credentials) {
  const std::string url = formatted("http{}://{}/", credentials.key.empty() ? "" : "s", options.listen.to_string());
  Notifier notifier{loop};
  Site site{this_machine(), wall_now().unix_ms};
  const Access access{credentials.token, options.allowed_hosts};
  std::optional<ClusterFollower> follower;
  const auto updated = [&](std::span<const ClusterEvent> news, bool first) {
    if (first) log::write(log::Level::info, "connected to duetd");
    if (first) notifier.status("serving " + url);
    site.update(*follower->view(), follower->events(), !news.empty());
    malloc_trim(0);  // returns the memory that many clients or a large answer needed to the system
  };
  const auto lost = [&](const std::string& why) {
    log::write(log::Level::notice, "waiting for duetd: " + why);
    notifier.status(formatted("serving {} without duetd: {}", url, why));
    site.lose(why);
  };
  follower.emplace(loop, follow_options(options), FollowHandlers{updated, lost});
  auto listener = http::listen_on(options.listen);
  if (!listener) return complain(listener.error(), 1);
  const auto server = http::Server::create(
      loop, std::move(*listener), {std::move(credentials.certificate), std::move(credentials.key), common_headers()},
      [&](const http::Request& request) {
        auto refusal = access.refusal(request);
        return refusal ? std::move(*refusal) : site.answer(request);
      });
  if (!server) return complain(server.error(), bad_files);
  const auto terminated = loop.watch_signal(SIGTERM, [&loop] { loop.stop(); });
  const auto interrupted = loop.watch_signal(SIGINT, [&loop] { loop.stop(); });
  if (!terminated || !interrupted) return complain(terminated ? interrupted.error() : terminated.error(), 1);
  log::write(log::Level::notice, "serving " + url);
  notifier.ready();
  loop.run();
  return 0;
}

int run(int argc, char** argv) {
  const auto options = parse_options(argc, argv);
  if (!options) return complain(options.error(), bad_options);
  if (options->show == Options::Show::help) return std::fputs(help_text(), stdout) < 0 ? 1 : 0;
  if (options->show == Options::Show::version) return std::printf("duet-webd %s\n", program_version) < 0 ? 1 : 0;
  prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);  // the key and the token are in memory
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  tzset();
  auto credentials = read_credentials(*options);
  if (!credentials) return complain(credentials.error(), bad_files);
  const auto loop = Loop::create();
  if (!loop) return complain(loop.error(), 1);
  log::open({.program = "duet-webd",
             .foreground = options->foreground,
             .least = options->debug ? log::Level::debug : log::Level::info,
             .blackbox_directory = {}});
  const int status = serve(**loop, *options, std::move(*credentials));
  log::close();
  return status;
}

}  // namespace
}  // namespace duet::web

int main(int argc, char** argv) {
  mallopt(M_ARENA_MAX, 1);
  return duet::web::run(argc, argv);
}
