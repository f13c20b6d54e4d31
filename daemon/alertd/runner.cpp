// SPDX-License-Identifier: Apache-2.0
// See runner.hpp.
#include "daemon/alertd/runner.hpp"

#include <unistd.h>

#include <algorithm>

#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/codec/alert_codec.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/service/user_names.hpp"

namespace duet::alertd {

namespace {

/// Why the agent cannot be run; empty if it can.
std::string agent_refusal(const std::string& path) {
  if (!path.starts_with('/')) return "the agent's path is not absolute";
  const auto file = open_unprivileged_agent(path);
  if (file) return {};
  const bool denied = file.error().code == Errc::backend;
  return file.error().what + (denied ? " for user " + user_name(geteuid()) : "");
}

}  // namespace

Result<std::unique_ptr<Runner>> Runner::create(Loop& loop, UniqueFd listener, std::vector<uid_t> clients,
                                               Attributes environment) {
  std::unique_ptr<Runner> runner{new Runner{loop, std::move(environment)}};
  Runner* const self = runner.get();
  auto server = DUET_TRY(
      ipc::Server::create(loop, std::move(listener), {.connections = 128, .connections_per_uid = 96},
                          {[clients = std::move(clients)](ipc::ConnectionId, const ipc::PeerCredentials& peer) {
                             return std::ranges::contains(clients, peer.uid) ? alert_frame_max : 0;
                           },
                           [self](ipc::ConnectionId client, const Bytes& frame) { self->serve(client, frame); },
                           [self](ipc::ConnectionId client, const std::string&) { self->runs_.erase(client); }}));
  runner->server_ = std::move(server);
  return runner;
}

void Runner::serve(ipc::ConnectionId client, const Bytes& frame) {
  ++requests_;
  auto request = decode_alert_request(frame);
  if (!request) return answer(client, worded("{}: {}", vouched(request.error().what), quotation(request.error().why)));
  if (const auto* check = std::get_if<CheckAlertAgent>(&*request))
    return answer(client, vouched(agent_refusal(check->path)));
  auto* run = std::get_if<RunAlertAgent>(&*request);
  if (run == nullptr || runs_.contains(client)) return answer(client, worded("the runner does not take this request"));
  if (const std::string refusal = agent_refusal(run->path); !refusal.empty()) return answer(client, vouched(refusal));
  run->environment.insert(environment_.begin(), environment_.end());
  runs_[client] = std::make_unique<ChildRun>(
      loop_, ChildRun::Call{run->path, run->environment, "", run->timeout},
      [this, client, secrets = secrets_in(run->environment)](const ChildEnd& end) {
        const std::string said = escape_line(hide_secrets(end.output, secrets), 200);
        runs_.erase(client);
        if (end.exit_code == 0) return answer(client, {});
        answer(client, said.empty() ? vouched(end.what) : worded("{}: {}", vouched(end.what), quotation(said)));
      });
}

void Runner::answer(ipc::ConnectionId client, const Sentence& error) {
  server_->send(client, encode(AlertReply{{{"", error}}}));
}

}  // namespace duet::alertd
