// SPDX-License-Identifier: Apache-2.0
// Names as this machine sees them.
#include "daemon/admind/transport/lookup.hpp"

#include <atomic>
#include <filesystem>
#include <thread>

#include "daemon/admind/common/patience.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

using namespace duet;
using admind::place_in_hosts;

TEST_CASE("lookup: the line of /etc/hosts that names a machine", "[admind]") {
  const char* const hosts = "127.0.0.1 localhost\n# 192.0.2.9 server1\n127.0.1.1\tserver1.example Server1 # me\n";
  CHECK(place_in_hosts(hosts, "server1") == "/etc/hosts line 3");
  CHECK(place_in_hosts(hosts, "localhost") == "/etc/hosts line 1");
  CHECK(place_in_hosts(hosts, "server") == "");
  CHECK(place_in_hosts(hosts, "me") == "");
}

TEST_CASE("lookup: a number is its own address", "[admind]") {
  const NameFact fact = admind::look_up("192.0.2.7", test::patience);
  CHECK(fact.addresses == std::vector<std::string>{"192.0.2.7"});
  CHECK(fact.source == "a number");
}

TEST_CASE("lookup: as many names as another node may ask for are found by few threads", "[admind]") {
  std::vector<std::string> names;
  for (int i = 0; i < 64; ++i) names.push_back("192.0.2." + std::to_string(i));
  const auto threads = [] {
    const std::filesystem::directory_iterator tasks{"/proc/self/task"};
    return std::distance(begin(tasks), end(tasks));
  };
  const auto before = threads();
  std::atomic<std::size_t> found{0};
  std::vector<std::thread> requests;
  for (int i = 0; i < 8; ++i) {
    requests.emplace_back([&] {
      const auto facts = admind::look_up(names, test::patience);
      for (std::size_t n = 0; n < names.size(); ++n) {
        if (facts.at(n).addresses == std::vector{names[n]}) ++found;
      }
    });
  }
  for (std::thread& request : requests) request.join();
  CHECK(found == 8 * names.size());
  CHECK(threads() <= before + 16);
  CHECK(admind::look_up(names, Duration{0}).back().addresses.empty());
}

TEST_CASE("patience: a call that does not return is left alone", "[admind]") {
  auto gate = std::make_shared<std::promise<void>>();
  const auto wait = [future = std::make_shared<std::future<void>>(gate->get_future())] {
    future->wait();
    return 1;
  };
  CHECK_FALSE(admind::call_within(1ms, wait));
  gate->set_value();
  CHECK(admind::call_within(test::patience, [] { return 2; }) == 2);
}
