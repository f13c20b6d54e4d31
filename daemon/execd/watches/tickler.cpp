// SPDX-License-Identifier: Apache-2.0
// See tickler.hpp.
#include "daemon/execd/watches/tickler.hpp"

#include <algorithm>
#include <array>
#include <thread>

#include "core/base/format.hpp"
#include "core/model/options/tickle.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/net/connections.hpp"

namespace duet::execd {

namespace {

/// How long after its start an address counts as just taken over.
constexpr Duration takeover_counts = 30s;
/// The pause before each round. The first lets the agent announce the address, and the service start. Linux answers
/// such a packet only once in 0.5 s, and the later rounds reach clients whose router learns the address late.
constexpr std::array<Duration, 4> round_pauses{150ms, 550ms, 1300ms, 5s};
/// The kernel queues only about 250 packets for a neighbour whose hardware address it is still asking for.
constexpr std::size_t clients_per_burst = 50;  // each gets two packets

WorkerPool& tickle_worker() {
  static auto* const worker = new WorkerPool{1, ShareClients::lists_max};
  return *worker;
}

std::optional<net::IpAddress> tickled_address(const AgentRef& agent, const Attributes& parameters,
                                              const Attributes& meta) {
  const char* const parameter = agent.address_parameter();
  if (parameter == nullptr || !parameters.contains(parameter) || !meta.contains(tickle_name)) return std::nullopt;
  const auto address = net::IpAddress::parse(parameters.at(parameter));
  return address && parse_bool(meta.at(tickle_name)).value_or(false) ? std::optional{*address} : std::nullopt;
}

}  // namespace

void tickle_in_background(Loop& loop, const ClientList& clients) {
  static_cast<void>(tickle_worker().run([&loop, clients] {  // a later round makes up for one that finds no thread
    const net::IpAddress address = *net::IpAddress::from_bytes(as_bytes(clients.address));
    const auto socket = net::TickleSocket::open(address);
    if (!socket) {
      const std::string line =
          formatted("cannot tickle the clients of {}: {}", address.to_string(), socket.error().what);
      return loop.post([line] { log::write(log::Level::warning, line); });
    }
    std::size_t sent = 0;
    for (const net::Client& client : net::parse_clients(clients.connections, address.family())) {
      if (socket->send(client) && ++sent % clients_per_burst == 0) std::this_thread::sleep_for(2ms);
    }
  }));
}

Tickler::Tickler(Loop& loop, const Settings& settings, Send send)
    : loop_{loop}, file_{settings, tickled_addresses_file}, send_{std::move(send)}, next_{loop, [this] {
                                                                                            send_due();
                                                                                          }} {}

void Tickler::configure(const std::vector<ReadinessSubject>& subjects) {
  std::string lines;
  for (const ReadinessSubject& subject : subjects) {
    if (const auto address = tickled_address(subject.agent, subject.parameters, subject.settings))
      lines += address->to_string() + '\n';
  }
  if (file_.has(lines)) return;
  if (const auto written = file_.write(lines); !written)
    log::write(log::Level::warning, "clients will not be tickled: " + written.error().what);
}

void Tickler::operation_began(const RunAgent& order) {
  if (order.action != Action::start && order.action != Action::stop) return;
  takeovers_.erase(order.resource);
  const auto address = tickled_address(order.agent, order.parameters, order.meta);
  if (address && order.action == Action::start) takeovers_.emplace(order.resource, Takeover{*address});
}

void Tickler::operation_ended(const RunAgent& order, const OpOutcome& outcome) {
  const auto found = takeovers_.find(order.resource);
  if (order.action != Action::start || found == takeovers_.end()) return;
  if (!says_running(order.action, outcome)) return static_cast<void>(takeovers_.erase(found));
  found->second.started = boot_now();
  found->second.due = boot_now() + round_pauses.front();
  send_due();
}

Result<void> Tickler::take(ClientList clients) {
  for (auto& [resource, takeover] : takeovers_) {
    if (takeover.address != net::IpAddress::from_bytes(as_bytes(clients.address))) continue;
    if (takeover.started && boot_now() - *takeover.started > takeover_counts) continue;
    log::write(log::Level::info,
               formatted("{}: resetting {} connections of the address's last holder", resource, clients.count()));
    takeover.clients = std::move(clients);
    if (std::exchange(takeover.round, 0) > 0) takeover.due = boot_now() + round_pauses.front();
    send_due();
    return {};
  }
  return fail(Errc::refused, "this node has not just taken that address over");
}

void Tickler::send_due() {
  const Instant now = boot_now();
  std::optional<Instant> next;
  for (auto& [resource, takeover] : takeovers_) {
    if (!takeover.started || takeover.clients.connections.empty()) continue;
    if (takeover.due <= now) {
      send_(loop_, takeover.clients);
      if (++takeover.round == round_pauses.size()) {
        takeover.clients = {};
        continue;
      }
      takeover.due = now + round_pauses.at(takeover.round);
    }
    next = std::min(next.value_or(takeover.due), takeover.due);
  }
  if (next) next_.arm_in(*next - now);
}

}  // namespace duet::execd
