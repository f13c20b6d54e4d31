// SPDX-License-Identifier: Apache-2.0
// getaddrinfo(3) in threads that may hang without taking anybody with them, and of which there are few: other nodes may
// ask for many names at a time.
#include "daemon/admind/transport/lookup.hpp"

#include <netdb.h>

#include <algorithm>
#include <future>
#include <memory>
#include <sstream>

#include "core/base/text.hpp"
#include "platform/clock/clock.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/net/ip_address.hpp"
#include "platform/process/read_file.hpp"

namespace duet::admind {
namespace {

using Addresses = std::vector<std::string>;

struct FreeList {
  void operator()(addrinfo* list) const noexcept { freeaddrinfo(list); }
};

Addresses ask_name_service(const std::string& name) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (getaddrinfo(name.c_str(), nullptr, &hints, &found) != 0) return {};
  const std::unique_ptr<addrinfo, FreeList> list{found};
  Addresses addresses;
  for (const addrinfo* entry = found; entry != nullptr && addresses.size() < KnownNode::addresses_max;
       entry = entry->ai_next) {
    if (entry->ai_family != AF_INET && entry->ai_family != AF_INET6) continue;
    std::string text = net::address_of(entry->ai_addr).to_string();
    if (!std::ranges::contains(addresses, text)) addresses.push_back(std::move(text));
  }
  return addresses;
}

/// Never destroyed: their threads may hang in a call when the process ends.
WorkerPool& resolvers() {
  static WorkerPool& pool = *new WorkerPool{16, 512};  // 8 requests of other nodes with 64 names each
  return pool;
}

std::future<Addresses> ask(const std::string& name, Instant deadline) {
  const auto promise = std::make_shared<std::promise<Addresses>>();
  const bool taken = resolvers().run([promise, name, deadline] {
    // Nobody waits any more for what hanging calls have held up.
    promise->set_value(boot_now() < deadline ? ask_name_service(name) : Addresses{});
  });
  if (!taken) promise->set_value({});
  return promise->get_future();
}

NameFact describe(const std::string& name, const Addresses& addresses) {
  NameFact fact{name, addresses, {}};
  if (addresses.empty()) return fact;
  const auto hosts = read_file("/etc/hosts");
  if (hosts) fact.source = place_in_hosts(*hosts, name);
  if (fact.source.empty()) fact.source = fact.addresses.front() == name ? "a number" : "name service";
  return fact;
}

}  // namespace

std::string place_in_hosts(std::string_view hosts, std::string_view name) {
  std::istringstream lines{std::string{hosts}};
  std::string line;
  for (std::size_t number = 1; std::getline(lines, line); ++number) {
    std::istringstream words{line.substr(0, line.find('#'))};
    std::string word;
    words >> word;  // the address
    while (words >> word) {
      if (same_word(word, name)) return "/etc/hosts line " + std::to_string(number);
    }
  }
  return {};
}

std::vector<NameFact> look_up(const std::vector<std::string>& names, Duration limit) {
  const Instant deadline = boot_now() + limit;
  std::vector<std::future<Addresses>> asked;
  for (const std::string& name : names) asked.push_back(ask(name, deadline));
  std::vector<NameFact> facts;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const Duration left = std::max(deadline - boot_now(), Duration{0});
    const bool answered = asked[i].wait_for(left) == std::future_status::ready;
    facts.push_back(describe(names[i], answered ? asked[i].get() : Addresses{}));
  }
  return facts;
}

std::vector<std::string> link_addresses(const setup::CorosyncNode& node) {
  std::vector<std::string> numeric;
  std::vector<std::string> names;
  for (const auto& link : node.addresses) (net::parse_address(link.second) ? numeric : names).push_back(link.second);
  for (const NameFact& fact : look_up(names, 1s)) {
    numeric.append_range(fact.addresses);
  }
  return numeric;
}

NameFact look_up(const std::string& name, Duration limit) {
  return look_up(std::vector{name}, limit).front();
}

}  // namespace duet::admind
