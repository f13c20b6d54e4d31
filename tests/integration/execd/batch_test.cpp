// SPDX-License-Identifier: Apache-2.0
// Addresses in batches: the real duet-execd and the real agent, in a network namespace of their own.

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>

#include "core/base/format.hpp"
#include "platform/net/network.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/integration/execd/executor.hpp"
#include "tests/integration/net/two_hosts.hpp"

namespace duet::test {

namespace {

#ifdef __SANITIZE_ADDRESS__  // the sanitizer's shadow memory counts against a monitor's limit
constexpr const char* before_agent = "ulimit -S -d $(ulimit -H -d); ";
#else
constexpr const char* before_agent = "";
#endif

/// Run number N is an operation of the resource "aN", whose address ends in 100 + N % 100.
struct BatchLab {
  BatchLab() {
    for (const char* provider : {"duet", "heartbeat"})
      std::filesystem::create_directories(executor.directory() + "/ocf/" + provider);
    install_agent("");
    executor.start();
    client.emplace(executor);
  }
  void install_agent(const std::string& first) const {
    executor.install("ocf/duet", "IPaddr2",
                     formatted("echo $PPID > {}; echo $1 >> {}\n{}\n{}exec {} \"$@\"", executor.scratch("supervisor"),
                               executor.scratch("calls"), first, before_agent, DUET_IPADDR2));
  }
  [[nodiscard]] std::string address(std::uint64_t run) const { return prefix + std::to_string(100 + run % 100); }
  [[nodiscard]] RunAgent job(std::uint64_t run, Action action) const {
    RunAgent made = order(run, "IPaddr2", action);
    made.agent.provider = "duet";
    made.resource = formatted("a{}", run % 100);
    made.parameters = {{"ip", address(run)}};
    if (is_ordered) made.meta["follows_address"] = formatted("a{}", (action == Action::stop ? run + 1 : run - 1) % 100);
    return made;
  }
  /// duet-execd is held meanwhile, so that the load of this machine does not split the batch.
  void send(const std::vector<RunAgent>& jobs) {
    kill(executor.pid(), SIGSTOP);
    for (const RunAgent& one : jobs) client->send(one);
    kill(executor.pid(), SIGCONT);
  }
  [[nodiscard]] std::vector<RunAgent> jobs(std::uint64_t first, std::uint64_t last, Action action) const {
    std::vector<RunAgent> all;
    for (std::uint64_t run = first; run <= last; ++run) all.push_back(job(run, action));
    return all;
  }
  /// The exit code or status of each run.
  std::string results(std::uint64_t first, std::uint64_t last) {
    std::string text;
    for (std::uint64_t run = first; run <= last; ++run) {
      const OpOutcome outcome = client->wait_for_end(run).outcome;
      text +=
          outcome.status == OpStatus::done ? std::to_string(outcome.exit_code) : std::string{to_string(outcome.status)};
      text += run == last ? "" : " ";
    }
    return text;
  }
  /// The last digits of the floating addresses, the oldest first.
  [[nodiscard]] std::string held() const {
    std::string digits;
    const net::Network network = net::read_network().value();
    for (const net::Address& one : network.addresses) {
      const std::string text = one.address->to_string();
      if (text.starts_with(prefix + "10")) digits += text.back();
    }
    if (prefix.ends_with(':')) std::ranges::reverse(digits);
    return digits;
  }
  void give_to_peer(std::uint64_t run, const char* verb = "add") const {
    const TwoHosts::AtPeer at_peer{hosts};
    ip({"addr", verb, address(run) + (prefix.ends_with(':') ? "/64" : "/24"), "dev", "veth1"});
  }
  [[nodiscard]] std::string calls() const { return read_file(executor.scratch("calls")).value_or(""); }
  void restart(int signal) {
    executor.stop(signal);
    executor.start();
    client.emplace(executor);
  }

  TwoHosts hosts;
  Executor executor;
  std::optional<Client> client;
  std::string prefix = "10.9.0.";
  bool is_ordered = false;
};

}  // namespace

TEST_CASE_METHOD(BatchLab, "batch: one process starts, monitors or stops all, in their order", "[execd][batch]") {
  prefix = GENERATE("10.9.0.", "2001:db8:9::");
  is_ordered = true;
  std::vector<RunAgent> starts = jobs(1, 4, Action::start);
  std::ranges::reverse(starts);
  send(starts);
  CHECK(results(1, 4) == "0 0 0 0");
  CHECK(held() == "1234");
  is_ordered = false;
  send(jobs(103, 105, Action::probe));
  CHECK(results(103, 105) == "0 0 7");
  is_ordered = true;
  std::vector<RunAgent> stops = jobs(201, 204, Action::stop);
  for (RunAgent& stop : stops) stop.parameters["drain_ms"] = "100";
  send(stops);
  CHECK(results(201, 204) == "0 0 0 0");
  CHECK(held().empty());
  CHECK(calls() == "batch\nbatch\nbatch\n");
  send({job(301, Action::probe)});
  CHECK(results(301, 301) == "7");
  CHECK(calls().ends_with("\nmonitor\n"));
}

TEST_CASE_METHOD(BatchLab, "batch: a failure neither spoils nor delays the others", "[execd][batch]") {
  prefix = GENERATE("10.9.0.", "2001:db8:9::");
  give_to_peer(2);
  std::vector<RunAgent> starts = jobs(1, 5, Action::start);
  starts[3].parameters["cidr_netmask"] = "many";
  send(starts);
  CHECK(results(3, 5) == "0 6 0");
  CHECK(results(1, 1) == "0");
  give_to_peer(2, "delete");  // in time only if the others have not waited for it
  CHECK(results(2, 2) == "0");
  CHECK(held() == "1352");
}

TEST_CASE_METHOD(BatchLab, "batch: nothing is added behind a failure in an ordered group", "[execd][batch][S14]") {
  is_ordered = true;
  give_to_peer(2);
  std::vector<RunAgent> starts = jobs(1, 5, Action::start);
  starts[3].timeout += 1s;  // so that the last two wait outside the batch
  send(starts);
  CHECK(client->wait_for_end(2).outcome.reason.starts_with("10.9.0.102 is in use by "));
  CHECK(results(3, 5) == "voided voided voided");
  CHECK(held() == "1");
}

TEST_CASE_METHOD(BatchLab, "batch: an address may lie in the network that its neighbour brings", "[execd][batch]") {
  prefix = "10.8.0.";
  is_ordered = true;
  std::vector<RunAgent> starts = jobs(1, 3, Action::start);
  starts[0].parameters.insert({{"nic", "veth0"}, {"cidr_netmask", "24"}});
  starts[2].timeout += 1s;
  send(starts);
  CHECK(results(1, 3) == "0 0 0");
  CHECK(held() == "123");
}

TEST_CASE_METHOD(BatchLab, "batch: a timeout hits only what has no result", "[execd][batch]") {
  give_to_peer(2);
  std::vector<RunAgent> starts = jobs(1, 3, Action::start);
  for (RunAgent& start : starts) start.timeout = 2s;
  send(starts);
  CHECK(results(1, 3) == "0 timed_out 0");
}

TEST_CASE_METHOD(BatchLab, "batch: a cancelled operation takes no other with it", "[execd][batch]") {
  const Action action = GENERATE(Action::start, Action::probe);
  install_agent("while [ $1 = batch -a ! -e " + executor.scratch("go") + " ]; do sleep 0.02; done");
  send(jobs(1, 3, action));
  REQUIRE(eventually([&] { return !calls().empty(); }));
  client->send(CancelRun{2});
  CHECK(results(2, 2) == "cancelled");
  std::ofstream{executor.scratch("go")} << "";
  CHECK(results(1, 1) + results(3, 3) == (action == Action::start ? "00" : "77"));
  CHECK(held().find('2') == std::string::npos);
}

TEST_CASE_METHOD(BatchLab, "batch: if its process is lost, the operations run alone", "[execd][batch]") {
  install_agent(formatted("[ $1 != batch ] || {}", GENERATE("exit 3", "kill -9 $$", "{ kill -9 $PPID; sleep 60; }")));
  send(jobs(1, 3, Action::start));
  CHECK(results(1, 3) == "0 0 0");
  send(jobs(101, 103, Action::stop));
  CHECK(results(101, 103) == "0 0 0");
  CHECK(held().empty());
}

TEST_CASE_METHOD(BatchLab, "batch: the next duet-execd takes it over", "[execd][batch]") {
  install_agent("while [ ! -e " + executor.scratch("go") + " ]; do sleep 0.02; done");
  std::vector<RunAgent> starts = jobs(1, 3, Action::start);
  starts[1].parameters["cidr_netmask"] = "many";
  send(starts);
  REQUIRE(eventually([&] { return !calls().empty(); }));
  restart(GENERATE(SIGTERM, SIGKILL));
  CHECK(client->welcome.runs.size() == 3);
  std::ofstream{executor.scratch("go")} << "";
  CHECK(results(1, 3) == "0 6 0");
  restart(SIGKILL);
  CHECK(std::ranges::count_if(client->welcome.runs, [](const KeptRun& run) { return run.outcome.has_value(); }) == 3);
  CHECK(calls() == "batch\n");
  for (std::uint64_t run = 1; run <= 3; ++run) client->send(AckResult{run});
  CHECK(eventually([&] { return std::filesystem::is_empty(executor.directory() + "/ops"); }));
}

TEST_CASE_METHOD(BatchLab, "batch: a start that has grown old behind its neighbour is not begun",
                 "[execd][batch][S12]") {
  is_ordered = true;
  install_agent("sleep 1.2");
  std::vector<RunAgent> starts = jobs(1, 2, Action::start);
  starts[1].timeout += 1s;
  starts[1].not_after = boot_now() + 1s;
  send(starts);
  CHECK(results(1, 2) == "0 voided");
  CHECK(held() == "1");
}

TEST_CASE_METHOD(BatchLab, "secondaries: they outlast the stops of the others, with either agent", "[execd][batch]") {
  prefix = "10.8.0.";
  const std::string provider = GENERATE("duet", "heartbeat");
  executor.install("ocf/heartbeat", "IPaddr2", "ip address delete $OCF_RESKEY_ip/24 dev veth0");
  sysctl("ipv4/conf/all/promote_secondaries", "0");
  sysctl("ipv4/conf/veth0/promote_secondaries", "0");
  for (std::uint64_t run = 1; run <= 3; ++run) ip({"addr", "add", address(run) + "/24", "dev", "veth0"});
  std::vector<RunAgent> stops = jobs(1, 2, Action::stop);
  for (RunAgent& stop : stops) stop.agent.provider = provider;
  send(stops);
  CHECK(results(1, 2) == "0 0");
  CHECK(held() == "3");
}

}  // namespace duet::test
