// SPDX-License-Identifier: Apache-2.0
// Connects a tool to this node's duetd, and prints its answer.
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "agents/tools/tool.hpp"
#include "core/agentapi/dlm_settings.hpp"
#include "core/base/format.hpp"
#include "core/codec/ipc_codec.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"
#include "platform/process/run.hpp"

namespace {

using namespace duet;

/// Agents keep running while duetd restarts, and an error would fail their operation.
constexpr Duration restart_patience = 30s;
constexpr Duration leaver_poll = 250ms;
constexpr useconds_t retry_pause_us = 50'000;
constexpr useconds_t attempt_pause_us = 250'000;
/// Longer than the usual time limit of an operation, which ends the tool too.
constexpr Duration program_patience = 1h;
constexpr std::size_t program_output_max = 16UL * 1024 * 1024;

std::string read_to_end(int descriptor) {
  std::string text;
  std::array<char, 4096> part{};
  for (ssize_t size = 0; (size = read(descriptor, part.data(), part.size())) > 0;)
    text.append(part.data(), static_cast<std::size_t>(size));
  return text;
}

/// The duetd that finishes an interrupted leave has a socket of its own. The usual one is then closed, or accepts
/// connections that nobody answers.
Result<ipc::Client> connect_to_leaver() {
  constexpr const char* path = "/run/duetd/leave.sock";
  struct stat file {};
  if (stat(path, &file) != 0) return fail(Errc::not_running, "no leave has been interrupted");
  return ipc::Client::connect(path, {file.st_uid});  // only root and duetd can write in that directory
}

class LocalCluster : public tools::Cluster {
 public:
  Result<ClusterView> view(std::uint64_t newer_than) override {
    auto reply = DUET_TRY(ask(GetCluster{newer_than, newer_than == 0 ? 0U : 1000U}));
    if (auto* view = std::get_if<ClusterView>(&reply)) return std::move(*view);
    return fail(Errc::malformed, "duetd has sent the wrong kind of answer");
  }

  Result<bool> write(const WriteAttribute& write) override {
    return act(write).transform([](const AdminReply& reply) { return !reply.emergency; });
  }

  Result<void> fence_for_dlm(NodeId target) override {
    const auto reply = act(FenceForDlm{target});
    if (reply) return {};
    client_.reset();  // a late answer must not be taken for that of the next request
    return std::unexpected{reply.error()};
  }

  tools::Reply execute(const char* path, std::vector<std::string> words) override {
    std::vector<std::string> environment;
    for (char** entry = environ; *entry != nullptr; ++entry) environment.emplace_back(*entry);
    auto ran = run_to_end({.program = path,
                           .command = std::move(words),
                           .environment = std::move(environment),
                           .limit = program_patience,
                           .errors = StandardError::inherited,
                           .output_max = program_output_max,
                           .children_survive = true});
    if (!ran) return {tools::exit_error, {}, "cannot " + ran.error().what};
    if (ran->end.how == Ending::exited) return {ran->end.number, std::move(ran->output)};
    return {tools::exit_error, {}, formatted("{} {}", path, ending_text(ran->end))};
  }

  Instant now() override { return boot_now(); }
  void pause() override { usleep(attempt_pause_us); }

 private:
  Result<AdminReply> act(ClusterAction action) {
    AdminRequest request;
    request.body = std::move(action);
    const auto reply = DUET_TRY(ask(std::move(request)));
    if (const auto* answer = std::get_if<AdminReply>(&reply)) return *answer;
    return fail(Errc::malformed, "duetd has sent the wrong kind of answer");
  }

  /// Retries while duetd is unavailable or busy. Every request is safe to repeat.
  Result<IpcReplyBody> ask(IpcRequestBody body) {
    const Bytes request = encode(IpcRequest{1, std::move(body)});
    const Instant deadline = boot_now() + restart_patience;
    for (;; usleep(retry_pause_us)) {
      auto reply = ask_once(request, deadline);
      const Errc code = reply ? Errc::refused : reply.error().code;
      const bool passes = code == Errc::not_running || code == Errc::disconnected || code == Errc::busy;
      if (!passes || boot_now() >= deadline) return reply;
      client_.reset();
    }
  }

  Result<IpcReplyBody> ask_once(const Bytes& request, Instant deadline) {
    if (!client_) {
      auto connected = connect_to_leaver();
      asks_leaver_ = connected.has_value();
      if (!connected) connected = ipc::Client::connect("/run/duet/duetd.sock", {0});
      if (!connected) return std::unexpected{connected.error()};
      client_.emplace(std::move(*connected));
    }
    DUET_TRY(client_->send(request, deadline));
    const auto frame = DUET_TRY(receive(deadline));
    auto reply = DUET_TRY(decode_ipc_reply(frame));
    const auto* answer = std::get_if<AdminReply>(&reply.body);
    if (answer != nullptr && answer->error) return std::unexpected{*answer->error};
    const auto* view = std::get_if<ClusterView>(&reply.body);
    if (view != nullptr && view->effective.nodes.empty()) return fail(Errc::not_running, "duetd is still starting");
    return std::move(reply.body);
  }

  Result<Bytes> receive(Instant deadline) {
    while (true) {
      auto frame = client_->receive(std::min(deadline, boot_now() + leaver_poll), ipc_reply_max);
      if (frame || frame.error().code != Errc::timeout || boot_now() >= deadline) return frame;
      if (!asks_leaver_ && connect_to_leaver()) return fail(Errc::disconnected, "another duetd finishes the leave");
    }
  }

  std::optional<ipc::Client> client_;
  bool asks_leaver_ = false;
};

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 1) return tools::exit_usage;
  const std::string_view path = argv[0];
  tools::Call call{std::string{path.substr(path.rfind('/') + 1)},
                   {argv + 1, argv + argc},
                   variable("OCF_RESOURCE_INSTANCE"),
                   variable("DRBD_RESOURCE"),
                   OcfEnvironment{environ}};
  if (call.program == dlm_fence_program && call.arguments.empty() && isatty(STDIN_FILENO) == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);  // the request must end with the dlm_controld that has made it
    call.input = read_to_end(STDIN_FILENO);
  }
  LocalCluster cluster;
  const tools::Reply reply = tools::run_tool(call, cluster);
  std::string error = reply.error.empty() ? "" : formatted("{}: {}\n", call.program, reply.error);
  if (!reply.exit_reason.empty()) error = exit_reason_line(call.environment, reply.exit_reason);
  static_cast<void>(std::fputs(error.c_str(), stderr));
  if (std::fputs(reply.out.c_str(), stdout) == EOF || std::fflush(stdout) != 0) return tools::exit_error;
  return reply.exit_code;
}
