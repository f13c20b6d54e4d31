// SPDX-License-Identifier: Apache-2.0
// The order matters: configuration, helper (before the key is read: it does not get it), key, sockets and files as
// root, then root goes, and only then the first foreign byte is read.
#include "daemon/virtd/serve.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "daemon/virtd/files.hpp"
#include "daemon/virtd/follower.hpp"
#include "daemon/virtd/helper.hpp"
#include "daemon/virtd/host.hpp"
#include "daemon/virtd/key_pair.hpp"
#include "daemon/virtd/order_channel.hpp"
#include "daemon/virtd/privileges.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/log/log.hpp"
#include "platform/service/notifier.hpp"

namespace duet::virtd {

namespace {

constexpr int exit_failed = 1;
constexpr int exit_configuration = 78;  ///< EX_CONFIG; systemd does not try again
constexpr Duration backend_limit = 5s;  ///< without -w

/// Where whoever started the daemon looks: before it serves in the background, stderr is still his terminal.
enum class Tell { stderr_only, log_only, both };

int refuse(const Error& error, Tell where) {
  std::string line = error.what + (error.why.empty() ? "" : ": " + error.why);
  if (!error.fix.empty()) line += " (" + error.fix + ")";
  if (where != Tell::stderr_only) log::write(log::Level::error, line);
  if (where != Tell::log_only) static_cast<void>(std::fprintf(stderr, "duet-virtd: %s\n", line.c_str()));
  const bool passes = error.code == Errc::busy || error.code == Errc::backend || error.code == Errc::disconnected ||
                      error.code == Errc::storage;
  return passes ? exit_failed : exit_configuration;
}

/// The process that was called waits until the other one serves, or has failed: its exit code is the answer. The
/// original says 0 whatever comes.
class Background {
 public:
  /// True in the process that is to serve. The caller of the other one exits with `code`.
  bool enter(int& code) {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) return true;
    UniqueFd reader{ends[0]};
    UniqueFd writer{ends[1]};
    const pid_t child = fork();
    if (child > 0) {
      writer.reset();
      char byte = 0;
      code = read(reader.get(), &byte, 1) == 1 ? byte : exit_failed;
      return false;
    }
    setsid();
    told_ = std::move(writer);
    return true;
  }
  void tell(int code) {
    if (!told_) return;
    const char byte = static_cast<char>(code);
    // If the other one was killed, nobody waits.
    if (write(told_.get(), &byte, 1) != 1) {
      log::write(log::Level::warning, "cannot report the startup result: the parent process has exited");
    }
    told_.reset();
    const UniqueFd null{open("/dev/null", O_RDWR | O_CLOEXEC)};
    for (int fd = 0; fd < 3; ++fd) dup2(null.get(), fd);
  }

 private:
  UniqueFd told_;
};

struct Prepared {
  fencehost::HostConfig config;
  std::optional<xvm::Secret> secret;
  std::optional<xvm::Secret> former;  ///< while the key is being replaced
  std::string description;
  UniqueFd pid_file;
};

/// Tells keys apart, and is no key: the memory of one key is of no use under another.
xvm::Block mark_of(const std::optional<xvm::Secret>& secret) {
  return secret ? secret->digest(xvm::HashType::sha256, as_bytes("replay memory")) : xvm::Block{};
}

/// The key before this one, if it is still accepted.
Result<void> open_former(const Options& options, Prepared& prepared, ReplayStore& replay) {
  auto former = read_key_file(former_key_of(prepared.config.key_file), prepared.config.warnings);
  if (!former && former.error().code == Errc::not_found) return {};
  if (!former) return std::unexpected{former.error()};
  prepared.former = std::move(*former);
  if (prepared.former->fingerprint() == prepared.secret->fingerprint()) return {};  // a second name of the same file
  auto store = DUET_TRY(ReplayStore::open(options.state_directory, options.run_directory, mark_of(prepared.former)));
  replay.add(std::move(store));
  prepared.config.warnings.push_back("the former key (fingerprint " + prepared.former->fingerprint() +
                                     ") is also accepted until the nodes have the new one: duet-virtd setup --from");
  return {};
}

Result<Listening> open_listener(const fencehost::HostConfig& config, std::string& description) {
  if (config.listener == fencehost::Listener::tcp) {
    description = config.address.to_string() + " TCP port " + std::to_string(config.port);
    auto tcp = DUET_TRY(TcpListener::open(config.address, config.port));
    return Listening{.tcp = std::move(tcp)};
  }
  const net::IpAddress group = config.group;
  description = group.to_string() + " port " + std::to_string(config.port) +
                (config.interface.empty() ? "" : " on " + config.interface);
  // Agents that get no answer also ask all hosts; not if they have a group of their own, which chooses some.
  const bool usual_group = group.to_string() == xvm::default_group(config.family);
  auto multicast = DUET_TRY(net::MulticastListener::open(
      {.group = group, .port = config.port, .interface = config.interface, .all_hosts = usual_group}));
  return Listening{.multicast = std::move(multicast)};
}

/// Everything that needs root, except the helper.
Result<HostParts> open_parts(const Options& options, Prepared& prepared, UniqueFd helper, UniqueFd follower) {
  fencehost::HostConfig& config = prepared.config;
  auto secret = read_key_file(config.key_file, config.warnings);
  if (secret) prepared.secret = std::move(*secret);
  if (!secret) {
    // "none" twice is an explicit choice; everything else needs a key, and never falls back to having none (X1).
    if (config.least_hash != xvm::HashType::none || config.auth != xvm::HashType::none) {
      return std::unexpected{secret.error()};
    }
    config.warnings.push_back(secret.error().what + ": " + secret.error().why + "; only unsigned requests are served");
  }
  auto listener = DUET_TRY(open_listener(config, prepared.description));
  DUET_TRY(make_directory(options.state_directory, 0700));
  DUET_TRY(make_directory(options.run_directory, 0755));
  auto replay = DUET_TRY(ReplayStore::open(options.state_directory, options.run_directory, mark_of(prepared.secret)));
  if (prepared.secret) {
    DUET_TRY(open_former(options, prepared, replay));
  }
  if (!replay.in_memory()) {
    config.warnings.push_back(options.run_directory +
                              " is on a disk, not on a tmpfs as /run is: a hanging disk would delay fencing");
  }
  auto status = DUET_TRY(ipc::listen_on_path(options.run_directory + "/status", 0600));
  std::vector<Sha256> notice_keys;
  for (const auto* key : {&prepared.secret, &prepared.former}) {
    if (*key) notice_keys.push_back(xvm::notice_key(**key));
  }
  return HostParts{std::move(listener), std::move(replay),    std::move(helper),     std::move(follower),
                   std::move(status),   prepared.description, std::move(notice_keys)};
}

int run_host(const Options& options, Prepared& prepared, HostParts parts, Background& background) {
  const Tell tell = options.foreground ? Tell::log_only : Tell::both;
  const fencehost::Permissions permissions{prepared.config.groups};
  const auto& uris = prepared.config.uris;
  const bool sole_local_hypervisor = uris.size() == 1 && uris.front().find(":///") != std::string::npos;
  const fencehost::HostRules rules{prepared.config.least_hash, prepared.config.auth,
                                   prepared.secret ? &*prepared.secret : nullptr,
                                   prepared.former ? &*prepared.former : nullptr, sole_local_hypervisor};
  auto loop = Loop::create();
  if (!loop) return refuse(loop.error(), tell);
  auto host = Host::create(**loop, std::move(parts), rules, permissions);
  if (!host) return refuse(host.error(), tell);
  const auto stop = [&host] { (*host)->stop(); };
  std::vector<SignalWatch> signals;
  for (const int number : {SIGTERM, SIGINT, SIGQUIT}) {
    auto watch = (*loop)->watch_signal(number, stop);
    if (!watch) return refuse(watch.error(), tell);
    signals.push_back(std::move(*watch));
  }
  if (!options.wait_for_init && !prepared.config.wait_for_init) {
    // In steps: the loop gives no sign of the helper's first word.
    for (Duration waited{0}; waited < backend_limit && (*host)->backend().connected == 0; waited += 50ms) {
      (*loop)->run_for(50ms);
      if ((*host)->exit_code() != 0) return exit_failed;
      if ((*host)->stopping()) break;
    }
    if ((*host)->backend().connected == 0 && !(*host)->stopping()) {
      return refuse({Errc::disconnected, "no hypervisor is connected", "see the lines above",
                     "with -w the daemon starts and waits for it"},
                    tell);
    }
  }
  for (const std::string& warning : prepared.config.warnings) log::write(log::Level::warning, warning);
  background.tell(0);
  Notifier notifier{**loop};
  notifier.ready();
  if (!(*host)->ended()) (*loop)->run();
  notifier.stopping();
  (*host)->flush();
  return (*host)->exit_code();
}

int serve_here(const Options& options, Prepared& prepared, Background& background) {
  auto channel = make_channel();
  if (!channel) return refuse(channel.error(), Tell::stderr_only);
  auto reports = make_channel();  // the follower takes the parser's end
  if (!reports) return refuse(reports.error(), Tell::stderr_only);
  HelperSettings helper{prepared.config.uris,
                        fencehost::Permissions{prepared.config.groups},
                        !options.foreground,
                        options.helper_user,
                        {}};
  helper.pause_hold = prepared.config.pause_hold;
  helper.remove_at_end.push_back(options.run_directory + "/status");
  const std::string pid_file =
      options.pid_file.empty() && !options.foreground ? "/run/duet-virtd.pid" : options.pid_file;
  if (!pid_file.empty()) {
    auto taken = write_pid_file(pid_file);
    if (!taken) return refuse(taken.error(), Tell::stderr_only);
    prepared.pid_file = std::move(*taken);
    helper.remove_at_end.push_back(pid_file);
  }
  const pid_t child = fork();
  if (child < 0) return refuse({Errc::backend, "the helper cannot be started", "fork failed"}, Tell::stderr_only);
  if (child == 0) {
    channel->parser.reset();
    reports->parser.reset();
    prepared.pid_file.reset();  // the lock goes with the daemon
    return run_helper(std::move(channel->helper), std::move(reports->helper), helper);
  }
  channel->helper.reset();
  reports->helper.reset();
  auto events = make_channel();
  if (!events) return refuse(events.error(), Tell::stderr_only);
  const pid_t follower = fork();
  if (follower < 0) {
    return refuse({Errc::backend, "the libvirt event listener cannot be started", "fork failed"}, Tell::stderr_only);
  }
  if (follower == 0) run_follower(std::move(events->helper), std::move(reports->parser), helper);
  reports->parser.reset();
  events->helper.reset();
  log::Options log_options;
  log_options.program = "duet-virtd";
  // Started by systemd (-F, Type=notify) it has the journal, with a level for each line.
  log_options.foreground = options.foreground && std::getenv("NOTIFY_SOCKET") == nullptr;
  const int debug = options.debug.value_or(prepared.config.debug);
  log_options.least = debug > 0 ? log::Level::debug : log::Level::info;
  log::open(log_options);
  const Tell tell = options.foreground ? Tell::log_only : Tell::both;
  const bool root = geteuid() == 0;
  auto parts = open_parts(options, prepared, std::move(channel->parser), std::move(events->parser));
  if (!parts) return refuse(parts.error(), tell);
  if (root) {
    if (auto dropped = become(options.user); !dropped) return refuse(dropped.error(), tell);
  } else {
    log::write(log::Level::warning,
               "not started as root: both processes run as the calling user, without privilege separation");
  }
  return run_host(options, prepared, std::move(*parts), background);
}

}  // namespace

int serve(const Options& options) {
  const auto root = read_conf_file(options.conf_file);
  if (!root) return refuse(root.error(), Tell::stderr_only);
  auto config = read_host_config(*root);
  if (!config) return refuse(config.error(), Tell::stderr_only);
  Options effective = options;
  effective.foreground = options.foreground || config->foreground;
  Prepared prepared{std::move(*config), std::nullopt, std::nullopt, {}, {}};
  Background background;
  int code = 0;
  if (!effective.foreground && !background.enter(code)) return code;
  code = serve_here(effective, prepared, background);
  background.tell(code);
  log::close();
  return code;
}

}  // namespace duet::virtd
