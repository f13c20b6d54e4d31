// SPDX-License-Identifier: Apache-2.0
// See presence.hpp.
#include "agents/service_check/presence.hpp"

#include <poll.h>

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "platform/clock/clock.hpp"
#include "platform/net/address_watch.hpp"
#include "platform/process/child.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::service_check {

namespace {

constexpr std::size_t kernel_name_length = 15;

struct Sight {
  CheckVerdict verdict = CheckVerdict::passed;
  std::string why = {};
  int news = -1;  ///< becomes readable when another look is worthwhile
};

void keep_looking(Duration interval, const std::function<Sight()>& look,
                  const std::function<bool(const CheckReport&)>& print) {
  for (Sight sight = look(); print({sight.verdict, boot_now(), boot_now(), sight.why});) {
    const Instant next = boot_now() + interval;
    const CheckVerdict told = sight.verdict;
    do {
      pollfd news{sight.news, POLLIN, 0};
      const auto wait = std::chrono::ceil<std::chrono::milliseconds>(std::max(next - boot_now(), Duration{0}));
      poll(&news, 1, static_cast<int>(wait.count()));
      sight = look();
    } while (sight.verdict == told && boot_now() < next);
  }
}

/// A process that only waits to be reaped does not count.
bool is_named(pid_t pid, std::string_view name) {
  return read_file(formatted("/proc/{}/comm", pid)) == formatted("{}\n", name.substr(0, kernel_name_length)) &&
         !has_ended(pid);
}

pid_t process_named(std::string_view name) {
  for (const auto& entry : Listing{"/proc"}) {
    if (const auto pid = parse_number<pid_t>(entry.path().filename().native()); pid && is_named(*pid, name))
      return *pid;
  }
  return 0;
}

const net::Link* link_for(const net::Network& network, const net::IpAddress& address) {
  const auto held = std::ranges::find(network.addresses, address, &net::Address::address);
  if (held != network.addresses.end()) return network.find_link(held->link_index);
  const auto connection = net::find_connection(network, address);
  return connection ? connection->link : nullptr;
}

}  // namespace

std::string link_fault(const net::Network& network, std::string_view list) {
  for (const std::string_view word : split(list, ',')) {
    const auto address = net::parse_address(word);
    const net::Link* link = address ? link_for(network, *address) : network.find_link(word);
    if (link == nullptr && address) return formatted("no interface is in the network of {}", word);
    if (link == nullptr) return formatted("the interface {} does not exist", word);
    if (!link->usable()) return formatted("the interface {} {}", link->name, link->up ? "has no carrier" : "is down");
  }
  return {};
}

void keep_seeking_process(const std::string& name, Duration interval,
                          const std::function<bool(const CheckReport&)>& print) {
  pid_t pid = 0;
  UniqueFd process;
  const auto look = [&]() -> Sight {
    if (pid == 0 || !is_named(pid, name)) {
      pid = process_named(name);
      if (pid == 0) return {CheckVerdict::failed, "no process has that name"};
      process = open_process(pid, start_time_of(pid).value_or(0)).value_or(UniqueFd{});
    }
    return {.news = process.get()};
  };
  keep_looking(interval, look, print);
}

void keep_watching_links(const std::string& list, Duration interval,
                         const std::function<bool(const CheckReport&)>& print) {
  std::unique_ptr<net::AddressWatch> watch;
  const auto look = [&]() -> Sight {
    if (!watch || !watch->read_events()) watch = net::AddressWatch::open().value_or(nullptr);
    const auto network = net::read_network();
    if (!network) return {CheckVerdict::impossible, network.error().what};
    const std::string why = link_fault(*network, list);
    return {why.empty() ? CheckVerdict::passed : CheckVerdict::failed, why, watch ? watch->fd() : -1};
  };
  keep_looking(interval, look, print);
}

}  // namespace duet::service_check
