// SPDX-License-Identifier: Apache-2.0
// See hang_watch.hpp. The routine look is one question to the kernel. Only if clients wait at the same socket twice in
// a row, a thread looks at connections and processes.
#include "daemon/execd/watches/hang_watch.hpp"

#include <algorithm>
#include <csignal>
#include <ranges>
#include <utility>

#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/model/config/known_agents.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/net/listeners.hpp"
#include "platform/units/inspection.hpp"

namespace duet::execd {

namespace {

constexpr Duration hang_look_interval = 2s;
/// With the two looks before the first comparison, a hang is reported after 8 to 10 s.
constexpr unsigned idle_looks_of_hang = 3;
constexpr unsigned still_looks_of_restart = 10s / hang_look_interval;
/// A deadlocked server would hold up its stop until systemd's timeout, which is 90 s by default.
constexpr Duration hung_stop_grace = 5s;
constexpr const char* hang_words = "clients wait, and it accepts none";

bool may_be_server(const ReadinessSubject& subject) {
  if (subject.agent.may_be_unit()) return full_unit_name(subject.agent.type).ends_with(".service");
  return subject.agent.standard == "lsb" || is_server(agent_kind(subject.agent));
}

std::vector<net::Listener> listeners_with_queue() {
  std::vector<net::Listener> listeners = net::read_listeners().value_or(std::vector<net::Listener>{});
  std::erase_if(listeners, [](const net::Listener& one) { return one.waiting == 0; });
  return listeners;
}

std::size_t queue_length(const std::vector<net::Listener>& listeners, const std::set<std::uint64_t>& cgroups) {
  std::size_t length = 0;
  for (const net::Listener& one : listeners) length += cgroups.contains(one.cgroup) ? one.waiting : 0;
  return length;
}

}  // namespace

void HangTally::take(AcceptQueue queue, const std::function<Stall(bool)>& look_at_workers) {
  // Only accept() shortens a queue, so without it the queue has grown by at least the new clients. The length alone
  // would not do: that of a busy server can stay the same.
  const auto is_new = [this](std::uint64_t cookie) { return !last_.waiting.contains(cookie); };
  const auto arrived = static_cast<std::size_t>(std::ranges::count_if(queue.waiting, is_new));
  const bool is_idle = last_.length_before > 0 && queue.length_after >= last_.length_before + arrived;
  const Stall stall = look_at_workers(!is_idle);
  idle_looks_ = stall != Stall::none ? idle_looks_ + 1 : 0;
  still_looks_ = stall == Stall::still && hangs() ? still_looks_ + 1 : 0;
  last_ = std::move(queue);
}

bool HangTally::hangs() const {
  return idle_looks_ >= idle_looks_of_hang;
}

bool HangTally::is_overdue() const {
  return still_looks_ > still_looks_of_restart;
}

struct HangWatch::Servers {
  struct Record {
    HangTally tally;
    WorkerWatch workers;
  };
  std::map<std::string, std::string> unit_cgroups;  ///< so that systemd is asked once while clients wait
  std::map<ObjectId, Record> records;

  std::string cgroup_of(const ReadinessSubject& subject, units::UnitInspector& systemd) {
    if (!subject.agent.may_be_unit()) return {};
    std::string& cgroup = unit_cgroups[subject.agent.type];
    if (!cgroup.empty()) return cgroup;
    const auto unit = systemd.describe(full_unit_name(subject.agent.type));
    if (unit && !unit->cgroup.empty()) cgroup = "/sys/fs/cgroup" + unit->cgroup;
    return cgroup;
  }

  /// The hung ones among the candidates.
  Hangs examine(const std::vector<ReadinessSubject>& candidates, std::map<ObjectId, std::string> agent_cgroups,
                const std::set<ObjectId>& stopped) {
    struct Suspect {
      std::string cgroup;
      std::set<std::uint64_t> ids;
    };
    std::map<ObjectId, Suspect> suspects;
    units::UnitInspector systemd;
    const std::vector<net::Listener> before = listeners_with_queue();
    for (const ReadinessSubject& subject : candidates) {
      std::string cgroup = cgroup_of(subject, systemd);
      if (cgroup.empty()) cgroup = agent_cgroups[subject.resource];
      std::set<std::uint64_t> ids = cgroup_ids(cgroup);
      if (queue_length(before, ids) > 0 && !server_processes(cgroup, true).empty())
        suspects.emplace(subject.resource, Suspect{cgroup, std::move(ids)});
    }
    std::erase_if(records,
                  [&](const auto& one) { return !suspects.contains(one.first) || stopped.contains(one.first); });
    if (suspects.empty()) return {};
    const auto connections = net::read_open_connections();
    if (!connections) return {};
    const std::vector<net::Listener> after = listeners_with_queue();
    Hangs hung;
    for (const auto& [resource, suspect] : suspects) {
      AcceptQueue queue{queue_length(before, suspect.ids), queue_length(after, suspect.ids)};
      ServerSockets sockets;
      for (const net::OpenConnection& one : *connections) {
        if (!suspect.ids.contains(one.cgroup)) continue;
        if (one.is_waiting) queue.waiting.insert(one.cookie);
        sockets.open += one.is_waiting ? 0 : 1;
      }
      for (const net::Listener& one : after) {
        if (suspect.ids.contains(one.cgroup)) sockets.queued.insert(one.inode);
      }
      Record& record = records[resource];
      record.tally.take(std::move(queue), [&](bool has_accepted) {
        sockets.has_accepted = has_accepted;
        return record.workers.look(suspect.cgroup, sockets);
      });
      if (record.tally.hangs() && hung.size() < Fitness::hung_max)
        hung.emplace(resource, Hang{suspect.cgroup, record.tally.is_overdue()});
    }
    return hung;
  }
};

HangWatch::HangWatch(Loop& loop, const ReadinessWatch& readiness, Hooks hooks)
    : loop_{loop}, readiness_{readiness}, hooks_{std::move(hooks)}, next_{loop, [this] { look(); }} {}

void HangWatch::renew() {
  candidates_ = readiness_.subjects();
  std::erase_if(candidates_, [](const ReadinessSubject& one) { return !one.active || !may_be_server(one); });
  if (!next_.armed()) look();
}

bool HangWatch::hangs(const ObjectId& resource) const {
  return hung_.contains(resource);
}

void HangWatch::look() {
  static auto* const worker = new WorkerPool{1, 1};  // never taken down, because /proc can block its thread
  const std::set<std::uint32_t> earlier = std::exchange(queued_, {});
  if (!candidates_.empty()) {
    next_.arm_in(hang_look_interval);
    for (const net::Listener& listener : listeners_with_queue()) queued_.insert(listener.inode);
  }
  if (std::ranges::none_of(queued_, [&](std::uint32_t socket) { return earlier.contains(socket); })) {
    servers_.reset();
    stopped_.clear();
    return publish({});
  }
  if (is_looking_) return;
  if (!servers_) servers_ = std::make_shared<Servers>();
  is_looking_ = worker->run([this, &loop = loop_, servers = servers_, candidates = candidates_,
                             cgroups = readiness_.agent_cgroups(), stopped = stopped_, alive = std::weak_ptr{alive_}] {
    loop.post([this, servers, alive, hung = servers->examine(candidates, cgroups, stopped)] {
      if (alive.expired()) return;
      is_looking_ = false;
      if (servers == servers_) publish(hung);
    });
  });
  if (is_looking_) stopped_.clear();
}

void HangWatch::publish(Hangs hung) {
  std::erase_if(hung, [this](const auto& one) { return stopped_.contains(one.first); });
  const Hangs before = std::exchange(hung_, std::move(hung));
  if (!std::ranges::equal(before | std::views::keys, hung_ | std::views::keys))
    hooks_.report(hung_ | std::views::keys | std::ranges::to<std::vector>());
  for (const auto& [resource, hang] : hung_) {
    if (!before.contains(resource)) log::write(log::Level::warning, resource + ": " + hang_words);
    if (hang.is_overdue && restartable_.contains(resource)) hooks_.hint({resource, vouched(hang_words)});
  }
}

void HangWatch::watch(const WatchResource& request) {
  unwatch(request.resource);
  if (request.check.contains(restart_if_hung_name)) restartable_.insert(request.resource);
}

void HangWatch::clear() {
  restartable_.clear();
  renew();
}

bool HangWatch::overrule(const RunAgent& order, OpOutcome& outcome) {
  const auto hang = hung_.find(order.resource);
  if (hang == hung_.end() || !hang->second.is_overdue || !restartable_.contains(order.resource)) return false;
  // An agent that asks the server fails by itself, but in a monitor that the hint has caused.
  const bool has_noticed = outcome.status == OpStatus::timed_out ||
                           (outcome.status == OpStatus::done && outcome.exit_code == code(OcfExit::generic));
  if (order.action != Action::monitor || (!has_noticed && !says_running(order.action, outcome))) return false;
  outcome.exit_code = code(OcfExit::generic);
  outcome.reason = vouched(hang_words);
  outcome.of_hang = true;
  failed_.insert_or_assign(order.resource, hang->second.cgroup);
  return true;
}

void HangWatch::operation_began(const RunAgent& order) {
  const auto failed = failed_.find(order.resource);
  if (order.action != Action::stop || failed == failed_.end()) return;
  const auto kill = [this, resource = order.resource, cgroup = failed->second] { kill_server(resource, cgroup); };
  kills_.try_emplace(order.resource, loop_, kill).first->second.arm_in(std::min(hung_stop_grace, order.timeout / 2));
}

void HangWatch::operation_ended(const RunAgent& order, const OpOutcome& outcome) {
  if (says_running(order.action, outcome)) failed_.erase(order.resource);
  if (order.action != Action::stop) return;
  kills_.erase(order.resource);
  failed_.erase(order.resource);
  stopped_.insert(order.resource);
  if (Hangs others = hung_; others.erase(order.resource) > 0) publish(std::move(others));
}

/// Spares the other processes of the cgroup: an ExecStop= may have more to stop, such as a container.
void HangWatch::kill_server(const ObjectId& resource, const std::string& cgroup) {
  static auto* const worker = new WorkerPool{1, Fitness::hung_max};  // as in look()
  log::write(log::Level::warning, resource + ": the hung server does not stop, killing it");
  static_cast<void>(worker->run([this, &loop = loop_, resource, cgroup, alive = std::weak_ptr{alive_}] {
    loop.post([this, resource, alive, processes = server_processes(cgroup, true)] {
      if (alive.expired() || !kills_.contains(resource)) return;
      for (const pid_t process : processes) ::kill(process, SIGKILL);
    });
  }));
}

}  // namespace duet::execd
