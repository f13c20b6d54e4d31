// SPDX-License-Identifier: Apache-2.0
// See hang_watch.hpp. The routine look is one question to the kernel. Only if clients wait at the same socket twice in
// a row, a thread looks at connections and processes.
#include "daemon/execd/watches/hang_watch.hpp"

#include <algorithm>
#include <utility>

#include "core/agentapi/agent_name.hpp"
#include "core/model/known_agents.hpp"
#include "daemon/execd/readiness/server_processes.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/net/listeners.hpp"
#include "platform/units/inspection.hpp"

namespace duet::execd {

namespace {

constexpr Duration hang_look_interval = 2s;
/// With the two looks before the first comparison, a hang is reported after 8 to 10 s.
constexpr unsigned idle_looks_of_hang = 3;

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

void HangTally::take(AcceptQueue queue, const std::function<bool()>& is_at_limit) {
  // Only accept() shortens a queue, so without it the queue has grown by at least the new clients. The length alone
  // would not do: that of a busy server can stay the same.
  const auto is_new = [this](std::uint64_t cookie) { return !last_.waiting.contains(cookie); };
  const auto arrived = static_cast<std::size_t>(std::ranges::count_if(queue.waiting, is_new));
  const bool is_idle = last_.length_before > 0 && queue.length_after >= last_.length_before + arrived;
  idle_looks_ = is_idle && !is_at_limit() ? idle_looks_ + 1 : 0;
  last_ = std::move(queue);
}

bool HangTally::hangs() const {
  return idle_looks_ >= idle_looks_of_hang;
}

struct HangWatch::Servers {
  std::map<std::string, std::string> unit_cgroups;  ///< so that systemd is asked once while clients wait
  std::map<ObjectId, HangTally> tallies;

  std::string cgroup_of(const ReadinessSubject& subject, units::UnitInspector& systemd) {
    if (!subject.agent.may_be_unit()) return {};
    std::string& cgroup = unit_cgroups[subject.agent.type];
    if (!cgroup.empty()) return cgroup;
    const auto unit = systemd.describe(full_unit_name(subject.agent.type));
    if (unit && !unit->cgroup.empty()) cgroup = "/sys/fs/cgroup" + unit->cgroup;
    return cgroup;
  }

  /// The hung ones among the candidates.
  std::vector<ObjectId> examine(const std::vector<ReadinessSubject>& candidates,
                                std::map<ObjectId, std::string> agent_cgroups) {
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
    std::erase_if(tallies, [&](const auto& tally) { return !suspects.contains(tally.first); });
    if (suspects.empty()) return {};
    const auto connections = net::read_open_connections();
    if (!connections) return {};
    const std::vector<net::Listener> after = listeners_with_queue();
    std::vector<ObjectId> hung;
    for (const auto& [resource, suspect] : suspects) {
      AcceptQueue queue{queue_length(before, suspect.ids), queue_length(after, suspect.ids)};
      std::size_t open = 0;
      for (const net::OpenConnection& one : *connections) {
        if (!suspect.ids.contains(one.cgroup)) continue;
        if (one.is_waiting) queue.waiting.insert(one.cookie);
        open += one.is_waiting ? 0 : 1;
      }
      std::set<std::uint32_t> sockets;
      for (const net::Listener& one : after) {
        if (suspect.ids.contains(one.cgroup)) sockets.insert(one.inode);
      }
      HangTally& tally = tallies[resource];
      tally.take(std::move(queue), [&, &cgroup = suspect.cgroup] { return is_at_limit(cgroup, sockets, open); });
      if (tally.hangs() && hung.size() < Fitness::hung_max) hung.push_back(resource);
    }
    return hung;
  }
};

HangWatch::HangWatch(Loop& loop, const ReadinessWatch& readiness, Report report)
    : loop_{loop}, readiness_{readiness}, report_{std::move(report)}, next_{loop, [this] { look(); }} {}

void HangWatch::renew() {
  candidates_ = readiness_.subjects();
  std::erase_if(candidates_, [](const ReadinessSubject& one) { return !one.active || !may_be_server(one); });
  if (!next_.armed()) look();
}

bool HangWatch::hangs(const ObjectId& resource) const {
  return std::ranges::count(hung_, resource) > 0;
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
    return publish({});
  }
  if (is_looking_) return;
  if (!servers_) servers_ = std::make_shared<Servers>();
  is_looking_ = worker->run([this, &loop = loop_, servers = servers_, candidates = candidates_,
                             cgroups = readiness_.agent_cgroups(), alive = std::weak_ptr{alive_}] {
    loop.post([this, servers, alive, hung = servers->examine(candidates, cgroups)] {
      if (alive.expired()) return;
      is_looking_ = false;
      if (servers == servers_) publish(hung);
    });
  });
}

void HangWatch::publish(std::vector<ObjectId> hung) {
  if (hung == hung_) return;
  for (const ObjectId& resource : hung) {
    if (!hangs(resource)) log::write(log::Level::warning, resource + ": clients wait, and it accepts none");
  }
  hung_ = std::move(hung);
  report_(hung_);
}

}  // namespace duet::execd
