// SPDX-License-Identifier: Apache-2.0
// Requests: who may ask them, which of them wait, and what the answer is made from.
#include "daemon/duetd/ipc_service.hpp"

#include <unistd.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/codec/ipc_codec.hpp"
#include "daemon/duetd/reader_view.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"
#include "platform/service/user_names.hpp"

namespace duet {
namespace {

constexpr const char* admin_group = "haclient";
constexpr const char* reader_group = "duet-read";
/// Readers have connections of their own, so they cannot use up those of the administrators.
constexpr ipc::ServerOptions reader_bounds{.connections = 16, .connections_per_uid = 4, .unanswered = 2};
/// Longest wait for a change (core/message/ipc.hpp).
constexpr std::uint32_t longest_wait_ms = 30'000;

/// A command may send a trial and a dry run before its change, all with the same command line.
std::string audit_result(const AdminReply& reply, bool dry_run) {
  if (reply.error) return formatted("{}: ", to_string(reply.error->code));
  if (!reply.trial.empty()) return "device tested, nothing changed";
  if (dry_run) return "dry run, nothing changed";
  return formatted("done, commit {}.{}", reply.position.epoch, reply.position.index);
}

/// What duet-admind, which runs as the user of duetd, may send to the readers' socket. Neither moves a resource.
bool is_for_planned_work(const IpcRequestBody& body) {
  const auto* const request = std::get_if<AdminRequest>(&body);
  if (request == nullptr) return std::holds_alternative<JobList>(body);
  return std::get_if<RenewReadiness>(std::get_if<ClusterAction>(&request->body)) != nullptr;
}

}  // namespace

Role IpcService::role_of(const ipc::PeerCredentials& peer, uid_t own_user, gid_t admin_group_id,
                         gid_t reader_group_id) {
  if (peer.uid == 0 || peer.uid == own_user) return Role::admin;
  if (admin_group_id != static_cast<gid_t>(-1) && peer.in_group(admin_group_id)) return Role::admin;
  if (reader_group_id != static_cast<gid_t>(-1) && peer.in_group(reader_group_id)) return Role::reader;
  return Role::none;
}

IpcService::IpcService(Loop& loop, Driver& driver, Role role)
    : loop_{loop},
      driver_{driver},
      role_{role},
      admin_group_{group_id(admin_group)},
      reader_group_{group_id(reader_group)} {}

/// duet-admind runs as the user of duetd, and asks on the readers' socket for an administrator of either node.
bool IpcService::is_for_administrator(Caller caller) const {
  const ipc::PeerCredentials* const peer = server_->peer(caller.connection);
  return role_ == Role::admin || (peer != nullptr && peer->uid != 0 && peer->uid == geteuid());
}

ClusterView IpcService::view(Caller caller) const {
  if (role_ == Role::admin) return driver_.view();
  return is_for_administrator(caller) ? without_parameters(driver_.view()) : reader_view(driver_.view());
}

Result<std::unique_ptr<IpcService>> IpcService::create(Loop& loop, UniqueFd listener, Driver& driver, Role role) {
  std::unique_ptr<IpcService> service{new IpcService{loop, driver, role}};
  IpcService* const self = service.get();
  auto server = DUET_TRY(ipc::Server::create(
      loop, std::move(listener), role == Role::admin ? ipc::ServerOptions{} : reader_bounds,
      {[self](ipc::ConnectionId connection, const ipc::PeerCredentials& peer) { return self->admit(connection, peer); },
       [self](ipc::ConnectionId connection, const Bytes& bytes) { self->frame(connection, bytes); },
       [self](ipc::ConnectionId connection, const std::string&) { self->forget(connection); }}));
  service->server_ = std::move(server);
  return service;
}

std::size_t IpcService::admit(ipc::ConnectionId, const ipc::PeerCredentials& peer) {
  const bool admin = role_ == Role::admin;
  if (role_of(peer, geteuid(), admin_group_, reader_group_) >= role_) {
    return admin || peer.uid == geteuid() ? limits::change_size : limits::ipc_frame_reader;
  }
  log::write(log::Level::notice, formatted("local client refused: user {} is neither root nor in group {}", peer.uid,
                                           admin ? admin_group : reader_group));
  return 0;
}

void IpcService::frame(ipc::ConnectionId connection, const Bytes& bytes) {
  auto request = decode_ipc_request(bytes);
  if (!request) return refuse({connection, ipc_request_number(bytes)}, request.error());
  const Caller caller{connection, request->number};
  const bool reads =
      std::holds_alternative<GetCluster>(request->body) || std::holds_alternative<GetEvents>(request->body);
  const ipc::PeerCredentials* const peer = server_->peer(connection);
  const bool is_admind = peer != nullptr && peer->uid == geteuid() && is_for_planned_work(request->body);
  if (role_ != Role::admin && !reads && !is_admind) {
    return refuse(caller, {Errc::not_permitted, "the request is not one for the status or the events", "",
                           "use /run/duet/duetd.sock as root or as a member of haclient"});
  }
  std::visit([&](auto& body) { serve(caller, std::move(body)); }, request->body);
}

void IpcService::serve(Caller caller, const GetCluster& request) {
  const std::uint32_t wait_ms = std::min(request.wait_ms, longest_wait_ms);
  const bool awaits_change = request.newer_than != 0 && driver_.generation() <= request.newer_than && wait_ms > 0;
  // The stored state alone would show a lasting outage as over.
  const Duration wait = awaits_change ? wait_ms * 1ms : driver_.time_to_begin();
  if (wait == Duration{0}) return reply(caller, view(caller));
  const std::uint64_t id = next_++;
  auto limit = std::make_unique<Timer>(loop_, [this, id, caller] {
    waiting_.erase(id);
    reply(caller, view(caller));
  });
  limit->arm_in(wait);
  waiting_.emplace(id, Waiting{caller, awaits_change ? request.newer_than : driver_.generation(), std::move(limit)});
}

void IpcService::serve(Caller caller, const GetEvents& request) {
  std::vector<ClusterEvent> events = driver_.events(request.newer_than);
  if (!is_for_administrator(caller)) events = reader_events(std::move(events), driver_.public_text());
  reply(caller, EventsReply{std::move(events)});
}

void IpcService::serve(Caller caller, JobList request) {
  if (driver_.report(std::move(request))) return reply(caller, AdminReply{});
  refuse(caller, {Errc::not_running, "this node records no events yet"});
}

void IpcService::serve(Caller caller, const GetHistory& request) {
  reply(caller, driver_.history(request));
}

void IpcService::serve(Caller caller, AdminRequest request) {
  const ipc::PeerCredentials* const peer = server_->peer(caller.connection);
  if (peer == nullptr) return;
  request.author = user_name(peer->uid) + "@" + driver_.node_name();
  request.unix_ms = wall_now().unix_ms;
  const std::uint64_t client = next_++;
  // Agents repeat their attributes in every monitor, and DLM's fence program its request. The core logs the changes.
  const auto* action = std::get_if<ClusterAction>(&request.body);
  const bool repeats = std::get_if<WriteAttribute>(action) != nullptr || std::get_if<FenceForDlm>(action) != nullptr;
  const bool audited = !repeats || peer->uid != 0;
  if (audited) {
    const std::string who = formatted("{} (uid {}): ", request.author, peer->uid);
    log::audit_quoting({who + driver_.public_text().command(request.command), who + request.command});
  }
  // What precedes a confirmation or a stop has the words of that command, and must not be logged as its success.
  const bool dry_run =
      request.dry_run || std::get_if<AskPowerState>(action) != nullptr || std::get_if<ClaimLeave>(action) != nullptr;
  asked_.emplace(client, Asked{caller, request.author, request.command, audited, dry_run});
  if (driver_.ask(client, std::move(request))) return;
  asked_.erase(client);
  if (!driver_.view().executor_connected) {
    return refuse(caller, {Errc::not_running, "this node cannot accept the request",
                           "duet-execd has not answered duetd", "systemctl status duet-execd"});
  }
  refuse(caller, {Errc::not_running, "this node cannot accept the request",
                  "corosync is not running, or refuses connections from duetd",
                  "systemctl start corosync; journalctl -u corosync -u duetd"});
}

void IpcService::answer(std::uint64_t client, const AdminReply& admin_reply) {
  const auto found = asked_.find(client);
  if (found == asked_.end()) return;
  const Asked asked = std::move(found->second);
  asked_.erase(found);
  if (asked.audited) {
    const PublicText filter = driver_.public_text();
    const std::string result = audit_result(admin_reply, asked.dry_run);
    // An error can repeat any word of the command.
    const Sentence error = quotation(admin_reply.error ? admin_reply.error->what + " " + admin_reply.error->why : "");
    log::audit_quoting(
        {formatted("{}: {}: {}{}", asked.author, filter.command(asked.command), result, error.for_readers(hidden_text)),
         formatted("{}: {}: {}{}", asked.author, asked.command, result, error)});
  }
  if (asked.caller.connection != 0) reply(asked.caller, admin_reply);
}

void IpcService::refuse(Caller caller, Error error) {
  AdminReply answer;
  answer.error = std::move(error);
  reply(caller, std::move(answer));
}

void IpcService::reply(Caller caller, IpcReplyBody body) {
  server_->send(caller.connection, encode(IpcReply{caller.number, std::move(body)}));
}

void IpcService::forget(ipc::ConnectionId connection) {
  std::erase_if(waiting_, [connection](const auto& waiting) { return waiting.second.caller.connection == connection; });
  // The request goes on, and its result is still worth a line in the log.
  for (auto& [client, asked] : asked_) {
    if (asked.caller.connection == connection) asked.caller.connection = 0;
  }
}

void IpcService::changed() {
  if (posted_ || waiting_.empty()) return;
  posted_ = true;
  loop_.post([this, life = std::weak_ptr<int>{life_}] {
    if (!life.expired()) answer_waiting();
  });
}

void IpcService::answer_waiting() {
  posted_ = false;
  const std::uint64_t generation = driver_.generation();
  std::vector<Caller> ready;
  std::erase_if(waiting_, [&](const auto& waiting) {
    if (waiting.second.newer_than >= generation) return false;
    ready.push_back(waiting.second.caller);
    return true;
  });
  for (const Caller& caller : ready) reply(caller, view(caller));
}

}  // namespace duet
