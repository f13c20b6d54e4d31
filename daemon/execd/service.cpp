// SPDX-License-Identifier: Apache-2.0
// See service.hpp.
#include "daemon/execd/service.hpp"

#include <sys/reboot.h>

#include <cerrno>
#include <csignal>
#include <cstring>

#include "core/agentapi/agent_name.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/codec/exec_codec.hpp"
#include "daemon/execd/common/own_space.hpp"
#include "daemon/execd/runs/notice_key.hpp"
#include "daemon/execd/runs/paused_triggers.hpp"
#include "daemon/execd/watches/address_questions.hpp"
#include "platform/ipc/client.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t reply_queue = 16 * 1024 * 1024;  ///< a stalled duetd; outputs of ten meta-data calls at most

/// A disk that hangs while a key is read keeps this node neither from fencing nor from ending (S6). Never taken down.
WorkerPool& key_reader() {
  static WorkerPool* const worker = new WorkerPool{1, 16};
  return *worker;
}

}  // namespace

Result<std::unique_ptr<Service>> Service::create(Loop& loop, const Settings& settings) {
  auto boot = DUET_TRY(read_boot_id());
  auto places = DUET_TRY(Places::open(loop, settings));
  if (const auto hierarchy = places->cgroups()) {
    log::write(log::Level::info, "agents run in cgroups of the hierarchy " + *hierarchy);
  } else {
    log::write(log::Level::warning,
               "cannot create child cgroups: agents run in separate sessions, and their leftover processes can be "
               "tracked only while their supervisor is running");
  }
  std::unique_ptr<Service> service{new Service{loop, settings, std::move(places), std::move(boot)}};
  service->adopt();
  DUET_TRY(service->open_trace());
  DUET_TRY(service->listen());
  return service;
}

Service::Service(Loop& loop, const Settings& settings, std::unique_ptr<Places> places, BootId boot)
    : loop_{loop},
      settings_{settings},
      boot_{std::move(boot)},
      starts_{settings.run_directory + "/duetd-starts", boot_},
      places_{std::move(places)},
      last_starts_{settings.services()} {
  if (const auto given = settings.is_service ? give_agents_own_space() : Result<void>{}; !given) {
    log::write(log::Level::warning, given.error().what);
  }
  const auto send = [this](const ExecReply& message) { reply(message); };
  units_ = std::make_unique<units::UnitManager>(loop_);
  fitness_ = std::make_unique<FitnessWatch>(loop_, settings_, *places_, *units_, send);
  watches_ = std::make_unique<Watches>(
      loop_, units_.get(), settings_, last_starts_, send,
      [this](const Fitness& checks) { fitness_->set_checks(checks); },
      [this](const std::string& stray) { fitness_->set(Ability::keep_stopped, stray); });
  readiness_ = std::make_unique<ReadinessWatch>(
      loop_, settings_, last_starts_, [this](const auto& found) { fitness_->set_readiness(found); },
      [this](bool is_rejected) { fitness_->set_corosync_rejected(is_rejected); });
  watches_->on_lost_link([this] { readiness_->link_lost(); });
  hangs_ = std::make_unique<HangWatch>(loop_, *readiness_,
                                       HangWatch::Hooks{[this](const auto& hung) { fitness_->set_hung(hung); }, send});
  gate_ = std::make_unique<UnitGate>(loop_, *units_, settings_, UnitGate::Hooks{send, [this] { readiness_->renew(); }});
  operations_ = std::make_unique<Operations>(
      loop_, settings_, *places_, last_starts_, units_.get(), *fitness_,
      OperationHooks{.reply = send,
                     .began =
                         [this](const RunAgent& order) {
                           watches_->operation_began(order);
                           // A stopped worker would hold up the stop until its timeout.
                           if (order.action == Action::stop && hangs_->hangs(order.resource))
                             watches_->signal_service(order, SIGCONT);
                           hangs_->operation_began(order);
                           readiness_->operation_began(order);
                           tickler_.operation_began(order);
                         },
                     .ended =
                         [this](const RunAgent& order, const OpOutcome& outcome) {
                           watches_->operation_ended(order, outcome);
                           hangs_->operation_ended(order, outcome);
                           readiness_->operation_ended(order, outcome);
                           tickler_.operation_ended(order, outcome);
                         },
                     .overrule =
                         [this](const RunAgent& order, OpOutcome& outcome) {
                           return watches_->overrule(order, outcome) || hangs_->overrule(order, outcome);
                         }});
  sbd_ = std::make_unique<SbdWatch>(loop_, settings_, [this](const auto& report) { fitness_->set_sbd(report); });
  if (settings.is_service) {
    survey_ = std::make_unique<AddressSurvey>(loop_, [this](const auto& report) { fitness_->set_addresses(report); });
    sbd_->look();
    const auto reset = [this] {
      take(RebootNow{"sbd has ended while resources run, and the other node relies on it"});
    };
    sbd_reliance_ = std::make_unique<SbdReliance>(
        loop_, settings_,
        SbdReliance::Hooks{[this] { return greeted_; }, [this] { return !last_starts_.empty(); }, reset});
  }
  sbd_calls_ = std::make_unique<SbdCalls>(
      loop_, *sbd_, [this](const RunFenceAgent& order) { transient_->run(order); }, send);
  transient_ = std::make_unique<TransientRuns>(
      loop_, settings_, *places_, units_.get(), [this](const ExecReply& message) { sbd_calls_->pass(message); },
      [this] { fitness_->test_execution(); });
  reloads_ = std::make_unique<Reloads>(loop_, settings_, *places_, last_starts_, *operations_, send);
  if (auto user = ipc::user_id(settings_.client_user)) client_user_ = *user;
}

void Service::adopt() {
  const std::vector<Place> places = places_->found();
  for (const Place& place : places) {
    if (place.name.starts_with(Batch::place_kind)) operations_->adopt_batch(place);
  }
  for (const Place& place : places) {
    if (place.name.starts_with('r')) {
      operations_->adopt(place);
    } else if (!place.name.starts_with(Batch::place_kind)) {
      transient_->end_left_over(place);
    }
  }
}

Result<void> Service::open_trace() {
  if (settings_.trace.empty()) return {};
  auto file = DUET_TRY(TraceFile::open(settings_.trace));
  trace_.emplace(std::move(file), boot_).adopt(operations_->kept());
  return {};
}

Result<void> Service::listen() {
  auto listener = DUET_TRY(settings_.socket.empty() ? ipc::listen_from_systemd("execd")
                                                    : ipc::listen_on_path(settings_.socket, 0660));
  ipc::ServerOptions options;
  options.queue = reply_queue;
  options.idle = Duration{0};
  options.unanswered = 0;
  auto server = DUET_TRY(ipc::Server::create(
      loop_, std::move(listener), options,
      {.connected = [this](ipc::ConnectionId id, const ipc::PeerCredentials& peer) { return admit(id, peer); },
       .frame = [this](ipc::ConnectionId, const Bytes& frame) { take_frame(frame); },
       .closed = [this](ipc::ConnectionId, const std::string& why) { disconnected(why); }}));
  server_ = std::move(server);
  return {};
}

std::size_t Service::admit(ipc::ConnectionId id, const ipc::PeerCredentials& peer) {
  const bool known = peer.uid == 0 || (client_user_ && peer.uid == *client_user_);
  // A duetd that was restarted may come before the end of the old one was looked at.
  if (known && client_) server_->finish_if_closed(*client_);
  if (!known || client_) {
    log::write(log::Level::warning,
               formatted("connection of uid {} (pid {}) refused: {}", peer.uid, peer.pid,
                         known ? "duetd is connected already" : "only root and the user of duetd may connect"));
    return 0;
  }
  client_ = id;
  greeted_ = false;
  return exec_body_max;
}

void Service::take_frame(const Bytes& frame) {
  auto request = decode_exec_request(frame);
  if (!request) {
    // Only this order is not carried out: ending the connection would end the others' fencing and watching with it.
    const std::string why = "request refused: " + request.error().what + ": " + request.error().why;
    log::write(log::Level::error, why);
    if (const auto run = run_of_refused(frame)) reply(RunEnded{*run, refusal({Errc::malformed, why}), {}});
    return;
  }
  if (!greeted_ && !std::holds_alternative<ExecHello>(*request)) {
    const ipc::ConnectionId client = *client_;
    disconnected("it sent a request before the handshake");
    return server_->close(client);
  }
  if (trace_) trace_->ordered(*request);
  std::visit([this](const auto& order) { take(order); }, *request);
}

void Service::disconnected(const std::string& why) {
  log::write(log::Level::notice, "duetd disconnected" + (why.empty() ? "" : ": " + escape_line(why, 500)));
  client_.reset();
  greeted_ = false;
  waiting_.clear();
  watches_->clear();
  if (survey_) survey_->clear();
  readiness_->clear();
  hangs_->clear();
  gate_->clear();
  scripts_.trackers.set({});
  sbd_calls_->end_all();
  transient_->end_all();
  reloads_->end_all();
}

void Service::reply(const ExecReply& message) {
  if (trace_) trace_->answered(message);
  if (const auto* hint = std::get_if<ResourceHint>(&message)) operations_->suspect(hint->resource);
  if (const auto* ended = std::get_if<RunEnded>(&message)) keys_.agent_ended(*ended);
  // What ends while nobody is connected is kept where it must be, and told in the next welcome.
  if (client_ && greeted_) server_->send(*client_, encode(message));
}

void Service::report_scripts() {
  ScriptReport report{scripts_.trackers.verdicts()};
  report.attributes.insert_range(scripts_.notifier.failures());
  if (!report.attributes.empty()) reply(report);
}

void Service::take(const ExecHello& hello) {
  const ExecHello ours;
  if (greeted_ || hello.major != ours.major) {
    const ipc::ConnectionId client = *client_;
    disconnected(formatted("it uses protocol version {}, duet-execd uses {}", hello.major, ours.major));
    return server_->close(client);
  }
  auto start = starts_.next();
  if (!start) {
    const ipc::ConnectionId client = *client_;
    disconnected("cannot update its start counter: " + start.error().what);
    return server_->close(client);
  }
  log::write(log::Level::info, formatted("duetd is connected (pid {}, start {} of this boot)", hello.pid, *start));
  ExecWelcome welcome;
  welcome.boot = boot_;
  welcome.duetd_start = *start;
  welcome.machine_uuid = machine_uuid_;
  welcome.examines_readiness = true;
  welcome.runs = operations_->kept();
  if (settings_.is_service) {
    sbd_reliance_->look();
    sbd_->look_afresh();
  }
  fitness_->set_sbd(sbd_->report());
  greeted_ = true;
  reply(welcome);
  if (fitness_->fitness().without_services() != Fitness{}) reply(fitness_->fitness());
  report_scripts();
}

void Service::take(const RunAgent& order) {
  waiting_.add(order);
}

void Service::run(const RunAgent& order) {
  if (order.action == Action::reload) return reloads_->run(order);
  operations_->run(order);
}

void Service::take(const CancelRun& order) {
  if (waiting_.drop(order.run)) return reply(RunEnded{order.run, cancelled_outcome(), {}});
  if (!operations_->cancel(order.run) && !sbd_calls_->cancel(order.run)) transient_->cancel(order.run);
}

void Service::take(const AckResult& order) {
  operations_->acknowledge(order.run);
}

void Service::take(const RunFenceAgent& order) {
  keys_.agent_begins(order);
  sbd_calls_->run(order);
}

void Service::take(const WatchResource& order) {
  watches_->watch(order);
  hangs_->watch(order);
  if (survey_) survey_->watch(order);
}

void Service::take(const UnwatchResource& order) {
  watches_->unwatch(order.resource);
  hangs_->unwatch(order.resource);
  if (survey_) survey_->unwatch(order.resource);
}

void Service::take(const ForgetResource& order) {
  watches_->unwatch(order.resource);
  hangs_->unwatch(order.resource);
  if (survey_) survey_->unwatch(order.resource);
  last_starts_.forget(order.resource);
  const auto carrier = carrier_of(order.agent, settings_);
  const auto unit = unit_name(order.agent.type);
  if (!carrier || *carrier != Carrier::unit || !unit) return;
  PausedTriggers{settings_}.resume(*units_, *unit);
  if (remove_drop_in(settings_, *unit)) units_->reload([](const Result<void>&) {});
}

void Service::take(const RebootNow& order) {
  log::write(log::Level::error, "reboot: " + escape_line(order.reason, 500));
  // No sync first: a disk that hangs must not keep this node from ending (S6).
  if (reboot(RB_AUTOBOOT) != 0) {
    log::write(log::Level::error, std::string{"reboot is not possible: "} + std::strerror(errno));
  }
}

void Service::take(const RelyOnSbd& order) {
  if (sbd_reliance_) sbd_reliance_->set(order.relied_on);
}

void Service::take(const ExamineReadiness& order) {
  readiness_->set(order);
  hangs_->renew();
  tickler_.configure(order.subjects);
}

void Service::take(const GateUnits& order) {
  // Only the machine's own executor changes how the machine boots.
  if (settings_.is_service) gate_->set(order);
}

void Service::take(const AskForAddresses& order) {
  // The next duetd numbers its questions anew.
  ask_for_addresses(loop_, order, [this, client = client_](const AddressesHeard& heard) {
    if (client == client_) reply(heard);
  });
}

void Service::take(const AnnounceAddresses& order) {
  for (const FloatingAddress& one : order.addresses)
    log::write(log::Level::info, formatted("{}: announcing the address, which the peer may have had", one.resource));
  announce_addresses(order);
}

void Service::take(const QueryMetadata& order) {
  transient_->query(order);
}

void Service::take(const DeriveNoticeKey& order) {
  const bool taken = key_reader().run([this, order, client = client_] {
    loop_.post([this, client, told = derive_notice_key(order)] {
      if (client == client_) reply(told);
    });
  });
  if (!taken) reply(RunEnded{order.run, refusal({Errc::busy, "earlier requests are still waiting for the disk"}), {}});
}

void Service::give_up_resources(const std::function<void(const Result<void>&)>& done) {
  gate_->lift([this, done](const Result<void>& lifted) {
    if (lifted) last_starts_.forget_all();
    done(lifted);
  });
}

}  // namespace duet::execd
