// SPDX-License-Identifier: Apache-2.0
// See admind_process.hpp.
#include "tests/integration/admind/admind_process.hpp"

#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "core/codec/machine_codec.hpp"
#include "core/codec/setup_codec.hpp"
#include "platform/ipc/listen.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::test {

ExecdServer::ExecdServer(const std::string& socket, FakeMachine& machine)
    : machine_{machine}, loop_{Loop::create().value()} {
  ipc::ServerOptions options;
  options.idle = Duration{0};
  server_ = ipc::Server::create(*loop_, ipc::listen_on_path(socket, 0600).value(), options,
                                {[](ipc::ConnectionId, const ipc::PeerCredentials&) { return machine_body_max; },
                                 [this](ipc::ConnectionId client, const Bytes& bytes) {
                                   const MachineOrder order = decode_machine_order(bytes).value();
                                   MachineReply reply{order.number, {}, {}};
                                   auto answer = machine_.order(order.body, 1s);
                                   if (answer) {
                                     reply.file = std::move(*answer);
                                   } else {
                                     reply.error = answer.error();
                                   }
                                   server_->send(client, encode(reply));
                                 },
                                 [](ipc::ConnectionId, const std::string&) {}})
                .value();
  thread_ = std::thread{[this] { loop_->run(); }};
}

ExecdServer::~ExecdServer() {
  loop_->post([this] { loop_->stop(); });
  thread_.join();
}

AdmindProcess::AdmindProcess(const std::string& name) : name_{name} {
  std::string pattern = "/tmp/duet-admind-XXXXXX";
  REQUIRE(mkdtemp(pattern.data()) != nullptr);
  directory_ = pattern;
  std::filesystem::create_directory(path("state"));
  std::filesystem::permissions(path("state"), std::filesystem::perms::owner_all);
  execd_ = std::make_unique<ExecdServer>(path("execd.sock"), machine);
  start();
}

AdmindProcess::~AdmindProcess() {
  kill();
  execd_.reset();
  std::filesystem::remove_all(directory_);
}

void AdmindProcess::start() {
  const std::string state = path("state");
  const std::string socket = path("admind.sock");
  const std::string exec_socket = path("execd.sock");
  process_ = fork();
  REQUIRE(process_ >= 0);
  if (process_ == 0) {
    if (unshare(CLONE_NEWUTS) != 0 || sethostname(name_.data(), name_.size()) != 0) _exit(126);
    execl(DUET_ADMIND, "duet-admind", "--foreground", "--state-dir", state.c_str(), "--socket", socket.c_str(),
          "--exec-socket", exec_socket.c_str(), nullptr);
    _exit(127);
  }
  REQUIRE(eventually([&] { return ipc::Client::connect(socket, {0}).has_value(); }));
  static_cast<void>(run(ListHosts{}));  // an answer comes when all its sockets are open
}

void AdmindProcess::kill() {
  if (process_ < 0) return;
  ::kill(process_, SIGKILL);
  waitpid(process_, nullptr, 0);
  process_ = -1;
}

SetupResult AdmindProcess::run(SetupRequestBody request) {
  lines.clear();
  const Instant limit = boot_now() + patience;
  auto client = ipc::Client::connect(path("admind.sock"), {0});
  REQUIRE(client);
  REQUIRE(client->send(encode(SetupRequest{7, std::move(request)}), limit));
  for (;;) {
    const auto bytes = client->receive(limit);
    if (!bytes) FAIL(name_ << ": " << bytes.error().what);
    const SetupReply reply = decode_setup_reply(*bytes).value();
    CHECK(reply.number == 7);
    if (const auto* result = std::get_if<SetupResult>(&reply.body)) return *result;
    const auto& line = std::get<SetupProgress>(reply.body);
    lines += (line.node.empty() ? "" : line.node + ": ") + line.text + '\n';
  }
}

}  // namespace duet::test
