// SPDX-License-Identifier: Apache-2.0
// See machine_service.hpp.
#include "daemon/execd/machine_service.hpp"

#include <utility>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/wipe.hpp"
#include "core/codec/exec_codec.hpp"
#include "core/codec/machine_codec.hpp"
#include "core/message/request_traits.hpp"
#include "core/model/state/sbd_report.hpp"
#include "core/setup/corosync_format.hpp"
#include "daemon/execd/common/boot.hpp"
#include "daemon/execd/machine/keepalived_control.hpp"
#include "daemon/execd/machine/machine_reboot.hpp"
#include "daemon/execd/machine/own_report.hpp"
#include "daemon/execd/machine/secrets_in_use.hpp"
#include "daemon/execd/readiness/examination.hpp"
#include "daemon/execd/readiness/resource_survey.hpp"
#include "daemon/execd/readiness/service_test.hpp"
#include "daemon/execd/sbd/sbd_setup.hpp"
#include "daemon/execd/watches/check_attempts.hpp"
#include "platform/ipc/client.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/listed/consent.hpp"
#include "platform/listed/survey.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/units/journal.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t disk_queue = 64;  ///< four clients with 16 orders each; duet-admind has a handful at most

/// One thread: files are changed one order after the other. It is never taken down, since a disk that hangs holds it.
WorkerPool& disk_worker() {
  static WorkerPool* const worker = new WorkerPool{1, disk_queue};
  return *worker;
}

Result<void> test_on_request(const std::string& unit, const std::vector<ReadinessSubject>& subjects) {
  units::UnitInspector systemd;
  const TestVerdict tested =
      test_unit(subjects, unit, {[&](const std::string& name) { return systemd.describe(name); }});
  if (tested.verdict == TestOutcome::passed) return {};
  return fail(tested.verdict == TestOutcome::failed ? Errc::invalid_config : Errc::not_found, tested.text);
}

/// Apart from the disk: a configuration with many certificates is read for seconds.
WorkerPool& test_worker() {
  static WorkerPool* const worker = new WorkerPool{1, 4};
  return *worker;
}

/// A check that hangs must not hold up the tests of configurations.
WorkerPool& check_worker() {
  static WorkerPool* const worker = new WorkerPool{2, 4};
  return *worker;
}

/// A survey takes milliseconds, and must not wait for a test that takes seconds.
WorkerPool& survey_worker() {
  static WorkerPool* const worker = new WorkerPool{2, 4};
  return *worker;
}

/// Reports do not share the thread of service tests, because a report runs `duet doctor`, which waits for such a test.
WorkerPool& report_worker() {
  static WorkerPool* const worker = new WorkerPool{1, 2};
  return *worker;
}

/// One thread keeps the steps in order. The end of keepalived must not wait for other work, or its peer takes over.
WorkerPool& keepalived_worker() {
  static WorkerPool* const worker = new WorkerPool{1, 4};
  return *worker;
}

std::string in_words(const Error& error) {
  return error.what + (error.why.empty() ? "" : ": " + error.why);
}

/// A file that cannot be read or parsed is left to corosync, which names the cause.
Result<void> check_own_conf(const NodeFiles& files) {
  const auto file = files.read(FileKind::corosync_conf, false);
  if (!file) return {};
  return setup::check_in_cluster("the machine", file->exists ? std::optional{file->content.view()} : std::nullopt);
}

Result<FileState> read_secrets(const NodeFiles& files, const Settings& settings) {
  auto file = files.read(FileKind::agent_secrets, true);
  auto use = file && file->exists ? secrets_in_use(settings, false) : std::nullopt;
  if (!use) return file;
  const SecretReferences kept = references_in(file->content.view());
  std::erase_if(use->present, [&](const std::string& reference) { return !kept.contains(reference); });
  file->in_use = references_text(use->present);
  return file;
}

/// For the log; nothing for what only looks.
std::string describe(const MachineOrderBody& body) {
  if (const auto* cause = std::get_if<CauseFault>(&body); cause != nullptr && !cause->only_check) {
    return formatted("crash test: {} {}", fault_name(cause->fault), cause->resource);
  }
  const RequestTraits traits = order_traits(body);
  return traits.logged == Logged::everywhere ? traits.text : "";
}

}  // namespace

Result<std::unique_ptr<MachineService>> MachineService::create(Loop& loop, const Settings& settings,
                                                               Service& executor) {
  std::unique_ptr<MachineService> service{new MachineService{loop, settings, executor}};
  service->drills_.undo_left_over();
  // Here, not in the worker: corosync is started after us and must find the files complete.
  if (auto finished = service->files_.finish(); !finished) {
    log::write(log::Level::error, "cannot complete an interrupted file change: " + in_words(finished.error()));
  }
  DUET_TRY(service->listen());
  // Last, because from here on the disk's thread uses the object.
  if (const auto boot = read_boot_id(); boot && settings.is_service) {
    service->rejoin_.emplace(service->units_, service->control_,
                             std::bind_front(&MachineService::on_disk<BootId>, service.get()), *boot);
  }
  return service;
}

MachineService::MachineService(Loop& loop, const Settings& settings, Service& executor)
    : loop_{loop},
      settings_{settings},
      units_{executor.units()},
      sbd_{executor.sbd()},
      tickler_{executor.tickler()},
      readiness_{executor.readiness()},
      rollouts_{loop, settings, executor.readiness()},
      files_{settings.etc_directory, settings.lib_directory},
      disk_{disk_worker()},
      control_{loop,
               units_,
               {.remove_files =
                    [this](ClusterControl::Done done) {
                      on_disk<void>([](const NodeFiles& files) { return files.destroy(); }, std::move(done));
                    },
                .complaints =
                    [this](const std::string& service, WallTime since, std::function<void(const std::string&)> done) {
                      on_disk<std::string>(
                          [=](const NodeFiles&) -> Result<std::string> { return units::complaints_of(service, since); },
                          [done = std::move(done)](const Result<std::string>& words) { done(words.value_or("")); });
                    },
                .retire_state =
                    [this](ClusterControl::Done done) {
                      on_disk<void>([](const NodeFiles& files) { return files.retire_state(); }, std::move(done));
                    },
                .check_conf = [this](ClusterControl::Done done) { on_disk<void>(check_own_conf, std::move(done)); },
                .lift_gate =
                    [&settings, &executor](const ClusterControl::Done& done) {
                      settings.is_service ? executor.give_up_resources(done) : done({});
                    },
                .remove_drop_ins =
                    [&settings] {
                      if (settings.is_service) remove_drop_ins(settings);
                    }}},
      drills_{loop, settings, units_, executor.watches(), control_},
      passwords_{loop, settings.password_checker} {
  if (settings.is_service) corosync_.emplace(loop, units_, [this] { return drills_.under_way(); });
  if (auto user = ipc::user_id(settings_.client_user)) client_user_ = *user;
}

Result<void> MachineService::listen() {
  auto listener = DUET_TRY(settings_.admin_socket.empty() ? ipc::listen_from_systemd("execd-admin")
                                                          : ipc::listen_on_path(settings_.admin_socket, 0660));
  ipc::ServerOptions options;
  options.idle = Duration{0};
  auto server = DUET_TRY(ipc::Server::create(
      loop_, std::move(listener), options,
      {.connected = [this](ipc::ConnectionId, const ipc::PeerCredentials& peer) { return admit(peer); },
       .frame = [this](ipc::ConnectionId client, Bytes frame) { take_frame(client, std::move(frame)); },
       .closed = [](ipc::ConnectionId, const std::string&) {}}));
  server_ = std::move(server);
  return {};
}

std::size_t MachineService::admit(const ipc::PeerCredentials& peer) const {
  if (peer.uid == 0 || (client_user_ && peer.uid == *client_user_)) return machine_body_max;
  log::write(log::Level::warning, formatted("connection of uid {} (pid {}) refused: only root and the user of "
                                            "duet-admind may send administration requests",
                                            peer.uid, peer.pid));
  return 0;
}

void MachineService::take_frame(ipc::ConnectionId client, Bytes frame) {
  auto decoded = decode_machine_order(frame);
  const Order order{client, decoded ? decoded->number : machine_order_number(frame),
                    decoded ? describe(decoded->body) : "invalid request"};
  wipe(frame);  // a key or a password may be in it
  if (!decoded) return answer(order, std::unexpected{decoded.error()});
  std::visit([&](auto& body) { take(order, body); }, decoded->body);
}

template <class T>
void MachineService::on_disk(std::function<Result<T>(const NodeFiles&)> work,
                             std::function<void(const Result<T>&)> done) {
  const bool taken = disk_.run([this, work = std::move(work), done] {
    Result<T> result = work(files_);
    loop_.post([done, result = std::move(result)] { done(result); });
  });
  if (!taken) done(fail(Errc::busy, "earlier requests are still waiting for the disk", "", "try again"));
}

void MachineService::change_files(const Order& order, std::function<Result<void>(const NodeFiles&)> work) {
  on_disk<void>(std::move(work), [this, order](const Result<void>& result) { answer(order, result); });
}

void MachineService::take(const Order& order, StageFiles& body) {
  // Shared: a std::function is copied, and there should be one copy of a key only.
  const auto files = std::make_shared<StageFiles>(std::move(body));
  change_files(order, [files](const NodeFiles& on_disk) { return on_disk.stage(*files); });
}

void MachineService::take(const Order& order, SwitchFiles& body) {
  change_files(order, [change = body.change](const NodeFiles& files) { return files.switch_over(change); });
}

void MachineService::take(const Order& order, DropFiles& body) {
  change_files(order, [change = body.change](const NodeFiles& files) { return files.drop(change); });
}

void MachineService::take(const Order& order, ReadFile& body) {
  read(order, body.kind, false);
}

void MachineService::take(const Order& order, AddSecrets& body) {
  const auto secrets = std::make_shared<AddSecrets>(std::move(body));
  change_files(order, [this, secrets](const NodeFiles& files) {
    return files.add_secrets(*secrets, [this] { return secrets_in_use(settings_, true); });
  });
}

void MachineService::take(const Order& order, ReadKey& body) {
  if (body.kind != FileKind::agent_secrets) return read(order, body.kind, true);
  on_disk<FileState>([this](const NodeFiles& files) { return read_secrets(files, settings_); },
                     [this, order](const Result<FileState>& file) { answer_with(order, file); });
}

void MachineService::read(const Order& order, FileKind kind, bool with_key) {
  on_disk<FileState>([=](const NodeFiles& files) { return files.read(kind, with_key); },
                     [this, order](const Result<FileState>& file) { answer_with(order, file); });
}

void MachineService::take(const Order& order, ControlCluster& body) {
  control_.carry_out(
      body.verb, [this, order](const Result<void>& result) { answer(order, result); }, body.units);
}

void MachineService::take(const Order& order, CheckPassword& body) {
  passwords_.ask(body, [this, order](const Result<void>& result) { answer(order, result); });
}

void MachineService::take(const Order& order, TestHaproxy& body) {
  const bool taken = test_worker().run([this, order, body, subjects = readiness_.subjects()] {
    Result<void> result = test_on_request(body.unit, subjects);
    if (!result) result.error().what = escape_line(result.error().what, 300);
    loop_.post([this, order, result = std::move(result)] { answer(order, result); });
  });
  if (!taken) answer(order, fail(Errc::busy, "other tests are still running", "", "try again"));
}

void MachineService::take(const Order& order, TryCheck& body) {
  const bool taken = check_worker().run([this, order, body] {
    loop_.post([this, order, result = attempt_check(body.settings, 0s, TryCheck::patience)] { answer(order, result); });
  });
  if (!taken) answer(order, fail(Errc::busy, "other checks are still being tried", "", "try again"));
}

void MachineService::take(const Order& order, CauseFault& body) {
  drills_.carry_out(body, [this, order](const Result<void>& result) { answer(order, result); });
}

void MachineService::take(const Order& order, ControlSbd& body) {
  if (body.verb == SbdVerb::report) {
    const Bytes report = encode(ExecReply{Fitness{.sbd = sbd_.report()}});
    return answer(order, {}, FileState{true, std::string(report.begin(), report.end()), {}});
  }
  const bool taken = test_worker().run([this, order, body] {
    loop_.post([this, order, verb = body.verb, result = set_up_sbd(settings_, body)] {
      if (!result) return answer(order, std::unexpected{result.error()});
      if (changes_sbd(verb)) return switch_sbd(order, verb);
      answer(order, {}, *result);
    });
  });
  if (!taken) answer(order, fail(Errc::busy, "earlier requests are still waiting for a disk", "", "try again"));
}

void MachineService::take(const Order& order, ControlKeepalived& body) {
  const bool taken = keepalived_worker().run([this, order, body] {
    loop_.post([this, order, state = control_keepalived(settings_, body)] { answer_with(order, state); });
  });
  if (!taken) answer(order, fail(Errc::busy, "earlier requests about keepalived are still running", "", "try again"));
}

void MachineService::take(const Order& order, ClientList& body) {
  answer(order, tickler_.take(std::move(body)));
}

void MachineService::take(const Order& order, RebootMachine& body) {
  take_reboot_step(loop_, body, settings_, units_, control_, rejoin_,
                   [this, order](const Result<void>& result) { answer(order, result); });
}

void MachineService::take(const Order& order, ChangeFile& body) {
  rollouts_.take(std::move(body), [this, order](const Result<FileState>& file) { answer_with(order, file); });
}

void MachineService::take(const Order& order, SurveyFiles& /*body*/) {
  const bool taken = test_worker().run([this, order] {
    auto state = survey_files(settings_.etc_directory + "/duet/readiness.conf").transform([](FileSurvey survey) {
      return FileState{.content = {}, .sha256 = {}, .survey = std::move(survey)};
    });
    loop_.post([this, order, state = std::move(state)] { answer_with(order, state); });
  });
  if (!taken) answer(order, fail(Errc::busy, "other tests are still running", "", "try again"));
}

void MachineService::take(const Order& order, SurveyResources& body) {
  const bool taken = survey_worker().run([this, order, body] {
    units::UnitInspector systemd;
    const ReadinessMachine machine{.unit = [&](const std::string& name) { return systemd.describe(name); },
                                   .etc_directory = settings_.etc_directory};
    loop_.post(
        [this, order, faults = survey_resources(body, machine)] { answer(order, {}, FileState{.faults = faults}); });
  });
  if (!taken) answer(order, fail(Errc::busy, "other surveys are still running", "", "try again"));
}

void MachineService::take(const Order& order, AcceptConsent& body) {
  on_disk<bool>(
      [this, code = body.code_sha256](const NodeFiles&) {
        return accept_consent(settings_.etc_directory, settings_.run_directory, code);
      },
      [this, order](const Result<bool>& given) {
        if (!given) log::write(log::Level::error, "cannot record root's consent: " + in_words(given.error()));
        if (given == true) log::audit("root's pairing code was used, so roll-outs may write the servers' directories");
        answer(order, given.transform([](bool /*is_given*/) {}));
      });
}

void MachineService::take(const Order& order, ReadReport& body) {
  const bool taken = report_worker().run([this, order, body] {
    loop_.post([this, order, part = read_own_report(body, settings_)] { answer_with(order, part); });
  });
  if (!taken) answer(order, fail(Errc::busy, "other reports are still being made", "", "try again"));
}

void MachineService::answer_with(const Order& order, const Result<FileState>& file) {
  file ? answer(order, {}, *file) : answer(order, std::unexpected{file.error()});
}

void MachineService::switch_sbd(const Order& order, SbdVerb verb) {
  const auto done = [this, order](const Result<void>& result) { answer(order, result); };
  if (verb == SbdVerb::enable) return units_.enable({sbd_unit}, done);
  units_.disable({sbd_unit}, done);
}

void MachineService::answer(const Order& order, const Result<void>& result, std::optional<FileState> file) {
  if (!order.what.empty()) {
    log::audit_quoting(log::outcome_line("duet-admind: " + order.what, result ? nullptr : &result.error()));
  }
  MachineReply reply{order.number, {}, std::move(file)};
  if (!result) reply.error = result.error();
  Bytes bytes = encode(reply);
  server_->send(order.client, bytes);
  wipe(bytes);
}

}  // namespace duet::execd
