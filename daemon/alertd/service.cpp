// SPDX-License-Identifier: Apache-2.0
// See service.hpp.
#include "daemon/alertd/service.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "core/agentapi/kept_secrets.hpp"
#include "core/base/format.hpp"
#include "platform/clock/clock.hpp"
#include "platform/follow/alert_call.hpp"
#include "platform/log/log.hpp"

namespace duet::alertd {

namespace {

constexpr const char* state_file = "state.json";
constexpr std::size_t state_file_max = std::size_t{96} * 1024 * 1024;  // full queues of the longest summaries
constexpr Duration fetch_retry = 5s;
constexpr Duration recheck = 30s;  // interval for rechecking an unusable agent or a missing secret
constexpr Duration check_timeout = 5s;

std::string sentence(const Error& error) {
  return error.why.empty() ? error.what : error.what + ": " + error.why;
}

bool lacks_secret(const Alert& alert) {
  return std::ranges::any_of(destinations_of(alert),
                             [](const AlertDestination& to) { return refers_to_secret(to.options); });
}

}  // namespace

Service::Service(Loop& loop, Settings settings, DurableDirectory directory)
    : loop_{loop},
      settings_{std::move(settings)},
      directory_{std::move(directory)},
      needed_at_{boot_now()},
      tick_{loop, [this] { tick(); }},
      save_{loop, [this] { save(); }},
      follower_{loop,
                settings_.follow,
                {[this](std::span<const ClusterEvent>, bool first) { updated(first); },
                 [](const std::string& why) { log::write(log::Level::info, "duetd is not reachable: " + why); }}} {}

Result<std::unique_ptr<Service>> Service::create(Loop& loop, UniqueFd listener, Settings settings) {
  auto directory = DUET_TRY(DurableDirectory::open(settings.state_directory, "."));
  std::unique_ptr<Service> service{new Service{loop, std::move(settings), std::move(directory)}};
  Service* const self = service.get();
  auto server = DUET_TRY(
      ipc::Server::create(loop, std::move(listener), {.idle = 0s, .unanswered = 0},
                          {[self](ipc::ConnectionId, const ipc::PeerCredentials& peer) {
                             const bool admin = std::ranges::contains(self->settings_.trusted, peer.uid) ||
                                                peer.in_group(self->settings_.admin_group);
                             return admin ? limits::ipc_frame_reader : 0;
                           },
                           [self](ipc::ConnectionId client, const Bytes& frame) { self->serve(client, frame); },
                           [self](ipc::ConnectionId client, const std::string&) {
                             self->watchers_.erase(client);
                             self->tests_.erase(client);
                           }}));
  service->server_ = std::move(server);
  service->load();
  service->tick_.arm_in(self->settings_.tick);
  return service;
}

Service::~Service() {
  if (save_.armed()) save();
}

void Service::load() {
  const auto text = directory_.read(state_file, state_file_max);
  auto state = text ? parse_state(*text) : Result<SavedState>{std::unexpected{text.error()}};
  if (!state) {
    if (state.error().code == Errc::not_found) return;
    return log::write(log::Level::error, formatted("queued alerts are lost: {}/{} cannot be read: {}",
                                                   directory_.path(), state_file, sentence(state.error())));
  }
  make_public(*state);
  setup_ = std::move(state->setup);
  tracker_ = Tracker{std::move(state->progress), std::move(state->pending), boot_now()};
  outbox_.configure(setup_.alerts);
  outbox_.restore(std::move(state->queues));
  sequence_ = state->sequence;
  published_ = outbox_.problems();
}

void Service::save() {
  const auto done =
      setup_.alerts.empty()
          ? directory_.remove(state_file)
          : directory_.write(
                state_file,
                to_text(SavedState{setup_, tracker_.progress(), tracker_.pending(), outbox_.queues(), sequence_, true}),
                0600);
  storage_error_ = done ? "" : "the queue would not survive a restart: " + sentence(done.error());
  if (!done) changed();
}

void Service::changed() {
  if (!save_.armed()) save_.arm_in(settings_.save_delay);
}

void Service::tick() {
  tick_.arm_in(settings_.tick);
  const Instant now = boot_now();
  if (!follower_.live() && !setup_.alerts.empty()) {
    if (access(settings_.corosync_conf.c_str(), F_OK) != 0 && errno == ENOENT) {
      adopt({});
    } else {
      track([&] { return tracker_.miss(now, wall_now(), setup_.origin); });
    }
  }
  if (now >= next_check_ && !unusable_agents_.empty()) check_agents();
  dispatch();
  if (!setup_.alerts.empty() || server_->connections() > 0) needed_at_ = now;
  if (now - needed_at_ >= settings_.idle_exit) loop_.stop();
}

void Service::updated(bool first) {
  const ClusterView& view = *follower_.view();
  const Instant now = boot_now();
  reconnected_ = reconnected_ || first;
  // A duetd that has lost its store knows no alerts until it has joined, but they still exist.
  const bool knows_config = view.committed.position.index > 0 || !view.state.joined().empty();
  if (knows_config && view.effective.alerts.empty()) {
    setup_error_.clear();
    if (!setup_.alerts.empty()) adopt({});
  } else if (knows_config && now >= next_fetch_) {
    const bool secret_due = now - fetched_at_ >= recheck && std::ranges::any_of(setup_.alerts, lacks_secret);
    if (setup_of_ != view.committed.position || secret_due) fetch_setup();
  }
  if (!setup_.alerts.empty()) {
    track([&] { return tracker_.see(now, view, follower_.events(), std::exchange(reconnected_, false)); });
  }
  dispatch();
}

void Service::fetch_setup() {
  auto setup = settings_.fetch_setup();
  setup_error_ = setup ? "" : "their configuration cannot be read from duet-alert-config: " + sentence(setup.error());
  if (!setup) {
    next_fetch_ = boot_now() + fetch_retry;
    return;
  }
  // The fetched setup is at least as new as the view.
  if (follower_.live()) setup_of_ = follower_.view()->committed.position;
  const bool first = std::exchange(fetched_at_, boot_now()) == Instant{};
  if (*setup == setup_ && !first) return;
  adopt(std::move(*setup));
  check_agents();
}

void Service::adopt(AlertSetup setup) {
  setup_ = std::move(setup);
  outbox_.configure(setup_.alerts);
  std::erase_if(attempts_, [this](const auto& item) { return !outbox_.queues().contains(item.first); });
  unusable_agents_.clear();
  if (setup_.alerts.empty()) tracker_ = {};
  changed();
}

/// Checks the agents in advance, so that one that is missing on this node is reported before an alert needs it.
void Service::check_agents() {
  next_check_ = boot_now() + recheck;
  unusable_agents_.clear();
  for (const Alert& alert : setup_.alerts) {
    if (alert.path.empty() || std::ranges::none_of(destinations_of(alert), &AlertDestination::enabled)) continue;
    const auto reply =
        ask_alert_service(settings_.runner_socket, settings_.trusted, CheckAlertAgent{alert.path}, check_timeout);
    if (!reply) {
      unusable_agents_[alert.id] = vouched("duet-alert-runner is not reachable: " + reply.error().what);
      return;
    }
    for (const AlertResult& result : reply->results) {
      if (!result.error.empty()) unusable_agents_[alert.id] = result.error;
    }
  }
}

void Service::track(const std::function<News()>& step) {
  const Progress before = tracker_.progress();
  const std::size_t pending = tracker_.pending().size();  // a burst also ends if the other node sends it
  const News news = step();
  outbox_.add(news);
  if (news.burst || tracker_.progress() != before || tracker_.pending().size() != pending) changed();
}

void Service::dispatch() {
  for (const Outbox::Delivery& delivery : outbox_.take_due(boot_now())) {
    const auto done = [this, id = delivery.to.id, text = delivery.notification.text](const DeliveryResult& result) {
      if (result.error.empty()) {
        log::write(log::Level::info, formatted("alert {}: sent: {}", id, text));
      } else {
        const Sentence line = worded("alert {}: {}; {}: {}", vouched(id), result.error,
                                     vouched(result.retry ? "to be retried" : "not sent"), vouched(text));
        log::write_quoting(log::Level::warning, {line.for_readers(hidden_text), line});
      }
      attempts_.erase(id);
      outbox_.finished(id, result, boot_now());
      if (!result.retry) changed();
      dispatch();
    };
    attempts_[delivery.to.id] = deliver(loop_, settings_, delivery, setup_.origin, ++sequence_, done);
  }
  publish();
}

void Service::serve(ipc::ConnectionId client, const Bytes& frame) {
  const auto request = decode_alert_request(frame);
  if (request && std::holds_alternative<WatchAlerts>(*request)) {
    watchers_.insert(client);
    return server_->send(client, encode(AlertReply{published_}));
  }
  const auto* test = request ? std::get_if<TestAlert>(&*request) : nullptr;
  if (test != nullptr && !tests_.contains(client)) return begin_test(client, test->id);
  server_->send(client, encode(AlertReply{{{"", "duet-alertd does not take this request"}}}));
}

/// A test bypasses the queue, and a failed one is not retried.
void Service::begin_test(ipc::ConnectionId client, const ObjectId& id) {
  fetch_setup();  // the alert may be newer than the view
  if (!setup_error_.empty())
    return server_->send(client, encode(AlertReply{{{"", "alerts cannot be sent: " + setup_error_}}}));
  check_agents();
  const Notification notification = test_notification(setup_.origin, wall_now().unix_ms);
  Test test;
  for (const Alert& alert : setup_.alerts) {
    for (const AlertDestination& to : destinations_of(alert)) {
      if (id.empty() ? !to.enabled : id != to.id && (id != to.alert || !to.enabled)) continue;
      const std::size_t index = test.results.size();
      test.results.push_back({to.id, ""});
      const auto done = [this, client, index](const DeliveryResult& result) {
        Test& running = tests_.at(client);
        running.results[index].error = result.error;
        running.attempts.erase(index);
        outbox_.tested(running.results[index].destination, result.error);
        changed();
        if (running.attempts.empty())
          server_->send(client, encode(AlertReply{tests_.extract(client).mapped().results}));
        dispatch();
      };
      test.attempts[index] = deliver(loop_, settings_, {to, notification}, setup_.origin, ++sequence_, done);
    }
  }
  if (test.results.empty()) return server_->send(client, encode(AlertReply{}));
  tests_[client] = std::move(test);
}

void Service::publish() {
  std::vector<AlertResult> problems = outbox_.problems();
  for (const auto& [alert, error] : unusable_agents_) {
    if (!std::ranges::contains(problems, error, &AlertResult::error)) problems.push_back({alert, error});
  }
  for (const std::string& error : {setup_error_, storage_error_}) {
    if (!error.empty()) problems.push_back({"", vouched(error)});
  }
  if (problems == published_) return;
  published_ = std::move(problems);
  // Iterate over a copy, because sending to a disconnected client removes it from `watchers_`.
  for (const ipc::ConnectionId client : std::set{watchers_}) server_->send(client, encode(AlertReply{published_}));
}

}  // namespace duet::alertd
