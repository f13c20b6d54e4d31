// SPDX-License-Identifier: Apache-2.0
// duetd as a process, with a real corosync and a real store; only the executor is played by the test.
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <string>

#include "core/codec/exec_codec.hpp"
#include "core/codec/ipc_codec.hpp"
#include "daemon/duetd/daemon.hpp"
#include "platform/ipc/client.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/ipc/server.hpp"
#include "platform/log/log.hpp"
#include "tests/catch.hpp"
#include "tests/integration/corosync/private_corosync.hpp"
#include "tests/integration/daemon/hardship.hpp"
#include "tests/waiting.hpp"

namespace duet::test {
namespace {

namespace fs = std::filesystem;

const std::string state_directory = "/run/duet-test/state";
const std::string log_file = "/run/duet-test/duetd.log";
const std::string request_socket = "/run/duet-test/duetd.sock";
const std::string read_socket = "/run/duet-test/duetd-read.sock";
const std::string exec_socket = "/run/duet-test/execd.sock";

/// A child process, killed at the end.
class Process {
 public:
  explicit Process(const std::function<int()>& body) : pid_{fork()} {
    REQUIRE(pid_ >= 0);
    if (pid_ > 0) return;
    for (const int signal : {SIGTERM, SIGABRT, SIGSEGV}) std::signal(signal, SIG_DFL);  // Catch's are for the test
    _exit(body());
  }
  ~Process() { stop(SIGKILL); }
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  void signal(int number) const { kill(pid_, number); }
  /// Exit status; 128 + signal.
  int stop(int number) {
    if (pid_ <= 0) return -1;
    signal(number);
    return wait();
  }
  [[nodiscard]] bool has_ended() const {
    siginfo_t info{};
    return waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_pid != 0;
  }
  int wait() {
    int status = 0;
    waitpid(pid_, &status, 0);
    pid_ = -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  }

 private:
  pid_t pid_;
};

/// noexcept: as in the program, where nobody is there to catch anything.
int run_duetd() noexcept {
  DuetdOptions options;
  options.state_directory = state_directory;
  options.socket = request_socket;
  options.read_socket = read_socket;
  options.exec_socket = exec_socket;
  const int output = open(log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  dup2(output, 2);
  std::signal(SIGPIPE, SIG_IGN);
  log::open({.program = "duetd", .foreground = true, .least = log::Level::debug, .blackbox_directory = {}});
  auto daemon = Daemon::create(options);
  if (!daemon) {
    log::write(log::Level::error, daemon.error().what + ": " + daemon.error().why);
    return 1;
  }
  return (*daemon)->run();
}

/// Welcomes duetd and does nothing else.
int run_executor() {
  auto loop = Loop::create();
  auto listener = ipc::listen_on_path(exec_socket, 0660);
  if (!loop || !listener) return 1;
  std::unique_ptr<ipc::Server> server;
  std::uint32_t starts = 0;
  auto created = ipc::Server::create(**loop, std::move(*listener), ipc::ServerOptions{.idle = 0s, .unanswered = 0},
                                     {[](ipc::ConnectionId, const ipc::PeerCredentials&) { return exec_body_max; },
                                      [&](ipc::ConnectionId client, const Bytes& frame) {
                                        const auto request = decode_exec_request(frame);
                                        if (!request || !std::holds_alternative<ExecHello>(*request)) return;
                                        const ExecWelcome welcome{1, BootId{std::string(64, 'a')}, ++starts, {}};
                                        server->send(client, encode(ExecReply{welcome}));
                                      },
                                      [](ipc::ConnectionId, const std::string&) {}});
  if (!created) return 1;
  server = std::move(*created);
  (*loop)->run();
  return 0;
}

/// Made before the processes that use it.
struct StateDirectoryOfTest {
  StateDirectoryOfTest() {
    fs::remove(log_file);  // all cases of this program share one sandbox
    fs::remove_all(state_directory);
    fs::create_directories(state_directory);
    fs::permissions(state_directory, fs::perms::owner_all);
  }
};

/// The whole node.
struct Node {
  StateDirectoryOfTest state;
  PrivateCorosync corosync;
  Process executor{run_executor};
  std::unique_ptr<Process> duetd = std::make_unique<Process>(run_duetd);

  /// `before` is called in the new process.
  void restart_duetd(const std::function<void()>& before = [] {}) {
    duetd.reset();
    duetd = std::make_unique<Process>([&] {
      before();
      return run_duetd();
    });
  }
};

ipc::Client connect(const std::string& path = request_socket) {
  const Instant end = boot_now() + patience;
  for (;;) {
    auto client = ipc::Client::connect(path, {0});
    if (client) return std::move(*client);
    if (boot_now() > end) FAIL(client.error().what + ": " + client.error().why);
    usleep(20'000);
  }
}

IpcReply ask(ipc::Client& client, const Bytes& request) {
  REQUIRE(client.send(request, boot_now() + patience));
  auto frame = client.receive(boot_now() + patience);
  if (!frame) FAIL(frame.error().what + ": " + frame.error().why);
  auto reply = decode_ipc_reply(*frame);
  REQUIRE(reply);
  return std::move(*reply);
}

ClusterView view(ipc::Client& client, GetCluster request = {}) {
  const IpcReply reply = ask(client, encode(IpcRequest{7, request}));
  CHECK(reply.number == 7);
  REQUIRE(std::holds_alternative<ClusterView>(reply.body));
  return std::get<ClusterView>(reply.body);
}

/// Asks, waiting for changes, until the view is as wanted.
ClusterView view_when(ipc::Client& client, const std::function<bool(const ClusterView&)>& wanted,
                      std::uint32_t wait_ms = 200) {
  const Instant end = boot_now() + patience;
  ClusterView last = view(client);
  while (!wanted(last) && boot_now() < end) last = view(client, {last.generation, wait_ms});
  return last;
}

bool is_up(const ClusterView& view) {
  return view.corosync_connected && view.executor_connected && view.quorate;
}

bool is_joined(const ClusterView& view) {
  return is_up(view) && view.state.joined().size() == 1;
}

std::function<bool(const ClusterView&)> waits_for(const std::string& what) {
  return [text = "waiting for " + what](const ClusterView& view) {
    return !view.warnings.empty() && view.warnings.front().text.starts_with(text);
  };
}

std::string logged() {
  std::ifstream log{log_file};
  return {std::istreambuf_iterator<char>{log}, {}};
}

TEST_CASE("duetd: answers before corosync is there, and says what it waits for", "[duetd]") {
  enter_sandbox();
  Node node;
  node.corosync.kill();
  node.restart_duetd();
  ipc::Client client = connect();
  const ClusterView waiting = view_when(client, waits_for("corosync"));
  CHECK_FALSE(waiting.corosync_connected);
  CHECK(waits_for("corosync")(waiting));
  AdminRequest request;
  request.command = "node standby";
  request.body = CleanupResource{};
  const IpcReply refused = ask(client, encode(IpcRequest{3, request}));
  CHECK(refused.number == 3);
  REQUIRE(std::holds_alternative<AdminReply>(refused.body));
  CHECK(std::get<AdminReply>(refused.body).error->code == Errc::not_running);
  CHECK(node.duetd->stop(SIGTERM) == 0);
}

TEST_CASE("duetd: the read-only socket follows changes and refuses all else, even to root", "[duetd][V4]") {
  enter_sandbox();
  Node node;
  ipc::Client reader = connect(read_socket);
  const ClusterView joined = view_when(reader, is_joined, 30'000);
  REQUIRE(is_joined(joined));
  CHECK(joined.committed.hash.empty());
  CHECK(std::holds_alternative<EventsReply>(ask(reader, encode(IpcRequest{1, GetEvents{}})).body));
  AdminRequest change;
  change.command = "resource cleanup";
  change.body = CleanupResource{};
  for (const IpcRequestBody& body : {IpcRequestBody{change}, IpcRequestBody{GetHistory{}}}) {
    const IpcReply refused = ask(reader, encode(IpcRequest{2, body}));
    REQUIRE(std::holds_alternative<AdminReply>(refused.body));
    CHECK(std::get<AdminReply>(refused.body).error->code == Errc::not_permitted);
  }
}

TEST_CASE("duetd: the read-only socket answers its own user's request to renew the readiness", "[duetd]") {
  enter_sandbox();
  Node node;
  ipc::Client admind = connect(read_socket);
  REQUIRE(is_joined(view_when(admind, is_joined, 30'000)));
  AdminRequest request;
  request.command = "node reboot";
  request.body = ClusterAction{RenewReadiness{}};
  const IpcReply reply = ask(admind, encode(IpcRequest{2, request}));
  REQUIRE(std::holds_alternative<AdminReply>(reply.body));
  CHECK_FALSE(std::get<AdminReply>(reply.body).error);
}

TEST_CASE("duetd: before corosync is there it answers with the stored configuration", "[duetd]") {
  enter_sandbox();
  Node node;
  {
    ipc::Client client = connect();
    REQUIRE(is_joined(view_when(client, is_joined)));
    AdminRequest request;
    request.command = "stonith confirm eight";
    request.body = ClusterAction{ConfirmFenced{NodeId{8}}};
    REQUIRE_FALSE(std::get<AdminReply>(ask(client, encode(IpcRequest{2, request})).body).error);
    REQUIRE(view_when(client, [](const ClusterView& now) { return now.state.solo; }).state.solo);
    request.command = "resource defaults priority=7";
    request.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::resource_defaults, {{"priority", "7"}}}};
    REQUIRE_FALSE(std::get<AdminReply>(ask(client, encode(IpcRequest{3, request})).body).error);
  }
  REQUIRE(node.duetd->stop(SIGTERM) == 0);
  node.corosync.kill();
  node.restart_duetd();
  ipc::Client client = connect();
  const ClusterView waiting = view_when(client, waits_for("corosync"));
  CHECK_FALSE(waiting.corosync_connected);
  CHECK(waiting.effective.resource_defaults == Attributes{{"priority", "7"}});
  const auto history = std::get<HistoryReply>(ask(client, encode(IpcRequest{4, GetHistory{}})).body);
  REQUIRE_FALSE(history.items.empty());
  CHECK(history.items.back().command == "resource defaults priority=7");
}

TEST_CASE("duetd: stays out of the group until duet-execd has answered", "[duetd][L14]") {
  enter_sandbox();
  Node node;
  node.executor.stop(SIGKILL);
  node.restart_duetd();
  ipc::Client client = connect();
  const ClusterView waiting = view(client, {1, 1000});
  CHECK_FALSE(waiting.corosync_connected);
  CHECK(waits_for("duet-execd")(waiting));
  const Process executor{run_executor};
  CHECK(is_joined(view_when(client, is_joined)));
}

TEST_CASE("duetd: connects corosync and executor, and shows what is weak", "[duetd][A9]") {
  enter_sandbox();
  Node node;
  ipc::Client client = connect();
  const ClusterView up = view_when(client, is_up);
  REQUIRE(is_up(up));
  CHECK(up.self == NodeId{7});
  CHECK(up.node_name == "seven");
  CHECK(up.state.nodes.at(NodeId{7}).incarnation == Incarnation{BootId{std::string(64, 'a')}, 1});
  // This corosync is not encrypted: nothing would be started (A9). It is alone without wait_for_all, too.
  const auto encryption = std::find_if(up.unsafe.begin(), up.unsafe.end(), [](const auto& reason) {
    return reason.text.find("neither encrypted") != std::string::npos;
  });
  CHECK(encryption != up.unsafe.end());
}

TEST_CASE("duetd: a client that waits for a change is answered when there is one", "[duetd]") {
  enter_sandbox();
  Node node;
  ipc::Client client = connect();
  const ClusterView up = view_when(client, is_up);
  REQUIRE(is_up(up));
  SECTION("nothing changes: it is answered after its time") {
    const ClusterView settled = view(client, {up.generation, 1000});
    const Instant before = boot_now();
    const ClusterView later = view(client, {settled.generation + 1000, 300});
    CHECK(boot_now() - before >= 300ms);
    CHECK(later.generation >= settled.generation);
  }
  SECTION("the executor goes: it is answered at once") {
    const Instant before = boot_now();
    node.executor.stop(SIGKILL);
    const auto gone = [](const ClusterView& now) { return !now.executor_connected; };
    CHECK(gone(view_when(client, gone, 30'000)));
    CHECK(boot_now() - before < 30s);  // the change has ended the wait
  }
}

TEST_CASE("duetd: corosync killed and back: seen, and joined again", "[duetd][S6][L7]") {
  enter_sandbox();
  Node node;
  ipc::Client client = connect();
  REQUIRE(is_up(view_when(client, is_up)));
  node.corosync.kill();
  CHECK_FALSE(view_when(client, [](const ClusterView& now) { return !now.corosync_connected; }).corosync_connected);
  node.corosync.start();
  CHECK(is_up(view_when(client, is_up)));
}

TEST_CASE("duetd: what is no request is refused with its number, and the connection goes on", "[duetd][S15]") {
  enter_sandbox();
  Node node;
  ipc::Client client = connect();
  Bytes request = encode(IpcRequest{11, GetCluster{}});
  request.push_back(0xFF);
  const IpcReply reply = ask(client, request);
  REQUIRE(std::holds_alternative<AdminReply>(reply.body));
  CHECK(std::get<AdminReply>(reply.body).error);
  CHECK(ask(client, encode(IpcRequest{12, GetHistory{}})).number == 12);
}

TEST_CASE("duetd: a second one on the same state is refused, the first goes on", "[duetd][R49]") {
  enter_sandbox();
  Node node;
  ipc::Client client = connect();
  REQUIRE(is_up(view_when(client, is_up)));
  Process second{[] {
    DuetdOptions options;
    options.state_directory = state_directory;
    options.socket = "/run/duet-test/second.sock";
    const auto daemon = Daemon::create(options);
    return daemon ? 0 : static_cast<int>(daemon.error().code == Errc::busy ? 42 : 1);
  }};
  CHECK(second.wait() == 42);
  CHECK(is_up(view(client)));
}

TEST_CASE("duetd: ends cleanly when asked, and after a kill it comes back", "[duetd][L6]") {
  enter_sandbox();
  Node node;
  {
    ipc::Client client = connect();
    REQUIRE(is_up(view_when(client, is_up)));
  }
  CHECK(node.duetd->stop(SIGKILL) == 128 + SIGKILL);
  node.restart_duetd();
  ipc::Client client = connect();
  const ClusterView again = view_when(client, is_up);
  REQUIRE(is_up(again));
  CHECK(again.state.nodes.at(NodeId{7}).incarnation.start == 2);
  CHECK(node.duetd->stop(SIGTERM) == 0);
}

TEST_CASE("duetd: makes way for the next one without leaving the cluster", "[duetd][L6]") {
  enter_sandbox();
  Node node;
  {
    ipc::Client client = connect();
    REQUIRE(is_up(view_when(client, is_up)));
  }
  CHECK(node.duetd->stop(SIGHUP) == 0);
  const std::string text = logged();
  CHECK(text.find("asked to make way") != std::string::npos);
  CHECK(text.find("leaving the cluster") == std::string::npos);
  node.restart_duetd();
  ipc::Client client = connect();
  CHECK(view_when(client, is_up).state.nodes.at(NodeId{7}).incarnation.start == 2);
}

TEST_CASE("duetd: memory that is refused for a moment costs only that moment", "[duetd][F64]") {
  enter_sandbox();
  Node node;
  for (std::int64_t number = 1; number < 2'000; number *= 2) {
    node.restart_duetd([number] { fail_allocation(number, false); });
    ipc::Client client = connect();
    CHECK(is_joined(view_when(client, is_joined)));
    REQUIRE(node.duetd->stop(SIGHUP) == 0);
  }
  CHECK(logged().find("out of memory") != std::string::npos);
}

TEST_CASE("duetd: wherever a lack of memory ends it, the next one finds a sound store", "[duetd][F64]") {
  enter_sandbox();
  Node node;
  for (std::int64_t number = 1; number < 10'000; number += number / 8 + 1) {
    node.restart_duetd([number] {
      const rlimit no_core{0, 0};
      setrlimit(RLIMIT_CORE, &no_core);
      fail_allocation(number, true);
    });
    // When it has started and joined, questions make it go on allocating.
    for (const Instant end = boot_now() + patience; !node.duetd->has_ended() && boot_now() < end; usleep(20'000)) {
      auto client = ipc::Client::connect(request_socket, {0});
      if (client && client->send(encode(IpcRequest{7, GetCluster{}}), end)) static_cast<void>(client->receive(end));
    }
    INFO("allocation " << number << "; the log:\n" << logged());
    REQUIRE(node.duetd->stop(SIGKILL) == 128 + SIGABRT);
  }
  node.restart_duetd();
  ipc::Client client = connect();
  CHECK(is_joined(view_when(client, is_joined)));
  CHECK(logged().find("out of memory") != std::string::npos);
  CHECK(logged().find("corrupt") == std::string::npos);
  CHECK(logged().find("damaged") == std::string::npos);
}

TEST_CASE("duetd: a storm of signals, interrupted calls and short reads and writes have no effect", "[duetd][F65]") {
  enter_sandbox();
  Node node;
  node.duetd.reset();
  fs::remove("/run/duet-test/duetd.log");
  node.restart_duetd(interrupt_everything);
  ipc::Client client = connect();
  const ClusterView joined = view_when(client, is_joined);
  REQUIRE(is_joined(joined));
  for (const Instant end = boot_now() + 3s; boot_now() < end;) {  // some ticks go through corosync meanwhile
    const ClusterView now = view(client, {joined.generation + 1000, 20});
    REQUIRE(is_joined(now));
    REQUIRE(now.state.stream_epoch == joined.state.stream_epoch);
  }
  CHECK(node.duetd->stop(SIGTERM) == 0);
  CHECK_THAT(logged(), Catch::Contains("left the cluster cleanly") && !Catch::Contains("is lost") &&
                           !Catch::Contains("is gone") && !Catch::Contains("lost the connection") &&
                           !Catch::Contains("cannot write"));
}

TEST_CASE("duetd: root, its own user and the group are administrators, nobody else", "[duetd][V4]") {
  ipc::PeerCredentials peer;
  peer.uid = 1000;
  peer.gid = 1000;
  CHECK(IpcService::role_of(peer, 990, 991) == Role::none);
  peer.groups = {5, 991};
  CHECK(IpcService::role_of(peer, 990, 991) == Role::admin);
  CHECK(IpcService::role_of(peer, 990, static_cast<gid_t>(-1)) == Role::none);
  peer = {};
  peer.uid = 990;
  CHECK(IpcService::role_of(peer, 990, 991) == Role::admin);
  peer.uid = 0;
  CHECK(IpcService::role_of(peer, 990, static_cast<gid_t>(-1)) == Role::admin);
}

}  // namespace
}  // namespace duet::test
