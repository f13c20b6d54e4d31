// SPDX-License-Identifier: Apache-2.0
// Who may ask; what is answered at once; and the threads of all that takes time.
#include "daemon/admind/transport/command_service.hpp"

#include "core/base/format.hpp"
#include "core/base/wipe.hpp"
#include "core/codec/setup_codec.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/facts/facts.hpp"
#include "daemon/admind/transport/connected_nodes.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/service/user_names.hpp"

namespace duet::admind {
namespace {

constexpr const char* admin_group = "haclient";
constexpr std::size_t commands_at_once = 4;

/// Never destroyed: a command may hang when the process ends.
WorkerPool& workers() {
  static WorkerPool& pool = *new WorkerPool{commands_at_once, commands_at_once};
  return pool;
}

}  // namespace

/// Lines of one command, on their way from its thread to its client.
class CommandService::Lines final : public Progress {
 public:
  Lines(CommandService& service, Caller caller) : service_{service}, caller_{caller}, life_{service.life_} {}
  void say(const SetupProgress& line) override {
    service_.loop_.post([&service = service_, caller = caller_, life = life_, line] {
      if (!life.expired()) service.say(caller, line);
    });
  }

 private:
  CommandService& service_;
  Caller caller_;
  std::weak_ptr<int> life_;
};

CommandService::CommandService(Loop& loop, Parts parts)
    : loop_{loop}, parts_{parts}, admin_group_{group_id(admin_group)} {}

Result<std::unique_ptr<CommandService>> CommandService::create(Loop& loop, UniqueFd listener, Parts parts) {
  std::unique_ptr<CommandService> service{new CommandService{loop, parts}};
  CommandService* const self = service.get();
  // An idle connection may hold a planned job.
  auto server = DUET_TRY(ipc::Server::create(
      loop, std::move(listener), ipc::ServerOptions{.idle = Duration{0}},
      {[self](ipc::ConnectionId, const ipc::PeerCredentials& peer) { return self->admit(peer); },
       [self](ipc::ConnectionId connection, Bytes bytes) { self->frame(connection, std::move(bytes)); },
       [self](ipc::ConnectionId connection, const std::string&) { self->closed(connection); }}));
  service->server_ = std::move(server);
  return service;
}

bool CommandService::finish(Duration limit) {
  return workers().wait_idle(limit);
}

bool CommandService::may_ask(const ipc::PeerCredentials& peer, gid_t admin_group_id) {
  return peer.uid == 0 || (admin_group_id != static_cast<gid_t>(-1) && peer.in_group(admin_group_id));
}

std::size_t CommandService::admit(const ipc::PeerCredentials& peer) const {
  if (may_ask(peer, admin_group_)) return limits::ipc_frame_admin;
  log::write(log::Level::notice,
             formatted("local client refused: user {} is neither root nor in group {}", peer.uid, admin_group));
  return 0;
}

void CommandService::frame(ipc::ConnectionId connection, Bytes bytes) {
  auto request = decode_setup_request(bytes);
  const Caller caller{connection, request ? request->number : setup_request_number(bytes)};
  wipe(bytes);
  if (!request) return reply(caller, failed(request.error()));
  const ipc::PeerCredentials* const peer = server_->peer(connection);
  if (peer == nullptr) return;
  const std::string author = user_name(peer->uid) + "@" + local_node_name();
  if (std::holds_alternative<ListHosts>(request->body)) {
    return reply(caller, {.error = {}, .more = {}, .text = {}, .nodes = {}, .hosts = parts_.memory.nodes()});
  }
  if (std::holds_alternative<MakePairingCode>(request->body)) {
    log::audit(formatted("{}: made a pairing code", author));
    return reply(
        caller,
        {.error = {}, .more = {}, .text = parts_.desk.make_code(), .nodes = {}, .hosts = {parts_.introducer.self()}});
  }
  carry_out(caller, author, std::move(request->body));
}

void CommandService::carry_out(Caller caller, const std::string& author, SetupRequestBody request) {
  const RequestTraits traits = command_traits(request);
  const std::string what = formatted("{}: {}", author, traits.text);
  const bool told = traits.logged != Logged::never;
  if (told) log::audit(what);
  const auto work = [this, caller, author, what, told, life = std::weak_ptr{life_},
                     request = std::move(request)]() mutable {
    ConnectedNodes nodes{parts_.identity, parts_.memory, parts_.local, author};
    if (told) nodes.follow_cluster();
    Lines lines{*this, caller};
    SetupResult result = admind::carry_out({nodes, lines, parts_.introducer, parts_.machine, parts_.memory,
                                            parts_.changes, parts_.keys, parts_.local.secrets(), caller.connection},
                                           request);
    if (std::holds_alternative<ChangeCorosync>(request)) nodes.follow_cluster();
    if (std::holds_alternative<KeepSecret>(request) || std::holds_alternative<PairHosts>(request)) {
      parts_.local.exchange_secrets();
    }
    const auto* const control = std::get_if<ControlJobOn>(&request);
    const auto job = control == nullptr ? std::nullopt : std::optional{*control};
    loop_.post([this, life, caller, what, told, job, result = std::move(result)] {
      if (life.expired()) return;
      const auto& error = result.error;
      if (told) log::audit_quoting(log::outcome_line(what, error ? &*error : nullptr));
      reply(caller, result);
      if (server_->peer(caller.connection) == nullptr) parts_.local.secrets().release(caller.connection);
      if (job && !error) follow_job(caller, *job, result);
    });
  };
  if (workers().run(work)) return;
  reply(caller, failed({Errc::busy, "duet-admind is already running the maximum number of commands", "",
                        "try again in a minute"}));
}

void CommandService::follow_job(Caller caller, const ControlJobOn& control, const SetupResult& result) {
  if (control.request.verb == ControlJob::Verb::end) held_jobs_.erase(caller.connection);
  if (control.request.verb != ControlJob::Verb::begin) return;
  PlannedJob job = control.request.job;
  job.id = result.text;
  job.state = PlannedJob::State::interrupted;
  job.error = Error{Errc::unknown_result, "its command has ended early"};
  held_jobs_[caller.connection] = {control.node, {ControlJob::Verb::end, job}};
  if (server_->peer(caller.connection) == nullptr) closed(caller.connection);
}

/// The job of a command that was killed ends at once, so that the command can be repeated.
void CommandService::closed(ipc::ConnectionId connection) {
  parts_.local.secrets().release(connection);
  if (auto held = held_jobs_.extract(connection))
    carry_out({connection}, "duet-admind@" + local_node_name(), held.mapped());
}

void CommandService::say(Caller caller, const SetupProgress& line) {
  server_->send_part(caller.connection, encode(SetupReply{caller.number, line}));
}

void CommandService::reply(Caller caller, SetupResult result) {
  server_->send(caller.connection, encode(SetupReply{caller.number, std::move(result)}));
}

}  // namespace duet::admind
