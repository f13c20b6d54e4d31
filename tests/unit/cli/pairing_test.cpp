// SPDX-License-Identifier: Apache-2.0
// Pairing from the administrator's side: who is asked what, and where a password goes.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

const std::string pairing_key(64, 'a');

/// server1 is this machine, server4 a stranger until it was paired.
SetupResult answer(const SetupRequestBody& request, const std::function<void(SetupProgress)>& say) {
  const auto& pairing = std::get<PairHosts>(request);
  SetupResult result;
  for (const auto& host : pairing.hosts) {
    NodeOutcome node{host.name, {}, {}, {}};
    if (!pairing.code.empty() || !pairing.password.empty()) {
      say({host.name, "Authorized", false});
    } else if (host.name == "known") {
      say({host.name, "Already authorized", false});
    } else if (host.name == "server1") {
      node.error = Error{Errc::not_permitted, "server1 needs a password", {}, {}};
    } else if (host.name == "silent") {
      node.error = Error{Errc::timeout, "silent does not answer on 10.0.0.9:2224", "packets are dropped", {}};
    } else {
      node.error = Error{Errc::dangerous, host.name + " is not known", {}, {}};
      node.fingerprint = pairing_key;
    }
    result.nodes.push_back(std::move(node));
  }
  return result;
}

struct Pairing {
  FakeDaemon daemon;
  Pairing() { daemon.admind.answer = answer; }
  Printed run(const std::string& line, const Call& call = {}) { return duet(daemon, line, call); }
  const PairHosts& last() { return std::get<PairHosts>(daemon.admind.requests.back()); }
};

}  // namespace

TEST_CASE("cluster auth: the tutorial's words, with one question about the stranger's key", "[cli][auth]") {
  Pairing pairing;
  const auto done =
      pairing.run("cluster auth server1 server4", {.input_terminal = true, .input = {"yes", "hacluster", "secret"}});
  CHECK(done.code == 0);
  CHECK(done.out == "server1: Authorized\nserver4: Authorized\n");
  CHECK_THAT(done.err, Catch::StartsWith("server4 presents the key SHA256:aaaaaaaa:"));
  CHECK_THAT(done.err, Catch::EndsWith("Username: Password: \n"));
  CHECK(done.err.find("secret") == std::string::npos);
  CHECK(pairing.last().user == "hacluster");
  CHECK(pairing.last().password == "secret");
  CHECK(pairing.last().fingerprints == std::vector<std::string>{pairing_key});
}

TEST_CASE("cluster auth: a dry run asks for what the command needs, and sends none of it", "[cli][auth]") {
  Pairing pairing;
  const std::string line = "cluster auth server1 -u hacluster -p -";
  const int code = pairing.run(line).code;
  pairing.daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    CHECK(std::holds_alternative<DescribeNodes>(request));
    SetupResult result;
    result.error = Error{Errc::not_permitted, "server1 is not authorized", {}, {}};
    return result;
  };
  CHECK(code != 0);
  CHECK(pairing.run(line + " --dry-run").code == code);
  CHECK(pairing.run(line + " --dry-run", {.input = {"secret"}}).code == 0);
}

TEST_CASE("cluster auth: no password travels to a key that nobody has confirmed", "[cli][auth]") {
  Pairing pairing;
  const auto silent = pairing.run("cluster auth server4 -u hacluster -p -", {.input = {"secret"}});
  CHECK(silent.code == 107);
  CHECK_THAT(silent.err, Catch::StartsWith("Error: the key of server4 is not confirmed, nothing was sent\n"));
  CHECK(pairing.run("cluster auth server4", {.input_terminal = true, .input = {"no"}}).code == 107);
  CHECK(pairing.run("cluster auth server4 -u a -p - --fingerprint=" + std::string(64, 'b'), {.input = {"s"}}).code ==
        107);
  for (const auto& request : pairing.daemon.admind.requests) CHECK(std::get<PairHosts>(request).password.empty());
  std::string typed = "SHA256:";
  for (int i = 0; i < 32; ++i) typed += i == 0 ? "AA" : ":AA";
  CHECK(pairing.run("cluster auth server4 -u hacluster -p - --fingerprint=" + typed, {.input = {"secret"}}).code == 0);
  CHECK(pairing.last().password == "secret");
  const auto trusting = pairing.run("cluster auth server4 -u hacluster -p - --accept-new", {.input = {"secret"}});
  CHECK(trusting.code == 0);
  CHECK_THAT(trusting.err, Catch::Contains("server4: trusting SHA256:"));
  CHECK(pairing.last().first_use);
}

TEST_CASE("cluster auth: a password in the arguments goes only to a trusted key, with a warning", "[cli][auth]") {
  Pairing pairing;
  const std::string line = "host auth server4 -u hacluster -p hunter2";
  CHECK(pairing.run(line, {.trusted_keys = std::string(64, 'b') + "\n# " + pairing_key + "\n"}).code == 107);
  for (const auto& request : pairing.daemon.admind.requests) CHECK(std::get<PairHosts>(request).password.empty());
  const auto done = pairing.run(line, {.trusted_keys = "\xEF\xBB\xBFSHA256:" + pairing_key + "\t# server4\r\n"});
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Catch::Contains("-p @/root/ha.pw  or  -p -\n") && !Catch::Contains("hunter2"));
  CHECK(pairing.last().password == "hunter2");
  CHECK(pairing.last().fingerprints == std::vector<std::string>{pairing_key});
  CHECK_FALSE(pairing.last().first_use);
}

TEST_CASE("cluster auth: a code needs no question", "[cli][auth]") {
  Pairing pairing;
  const auto done = pairing.run("cluster auth server4 --token C0DE");
  CHECK(done.code == 0);
  CHECK(done.out == "server4: Authorized\n");
  CHECK(done.err.empty());
  CHECK(pairing.last().code == "C0DE");
  CHECK(pairing.run("cluster auth server4 --token=").code == 64);
  CHECK(pairing.run("cluster auth server4 --token=-", {.input = {"FR0M-1N"}}).code == 0);
  CHECK(pairing.last().code == "FR0M-1N");
  CHECK(pairing.run("cluster auth server4 --token=-", {.input = {""}}).code == 65);
}

TEST_CASE("cluster auth: who is known needs nothing, who is silent is told first", "[cli][auth]") {
  Pairing pairing;
  const auto known = pairing.run("cluster auth known");
  CHECK(known.code == 0);
  CHECK(known.out == "known: Already authorized\n");
  CHECK(pairing.daemon.admind.requests.size() == 1);
  const auto silent = pairing.run("cluster auth silent server4");
  CHECK(silent.code == 124);
  CHECK(silent.err == "Error: silent does not answer on 10.0.0.9:2224\n  Why:  packets are dropped\n");
}

TEST_CASE("host auth: addresses and ports of both spellings", "[cli][auth]") {
  struct Row {
    const char* words;
    const char* name;
    const char* address;
    int port;
  };
  const auto row = GENERATE(values<Row>({
      {"known", "known", "", 0},
      {"known:2225", "known", "", 2225},
      {"known addr=10.0.0.4", "known", "10.0.0.4", 0},
      {"known addr=10.0.0.4:2225", "known", "10.0.0.4", 2225},
      {"known addr=fd00::4", "known", "fd00::4", 0},
      {"known addr=[fd00::4]:2225", "known", "fd00::4", 2225},
  }));
  CAPTURE(row.words);
  Pairing pairing;
  CHECK(pairing.run(std::string{"host auth "} + row.words).code == 0);
  const HostAddress& host = pairing.last().hosts.at(0);
  CHECK(host.name == row.name);
  CHECK(host.address == row.address);
  CHECK(host.port == row.port);
  CHECK(pairing.run("host auth addr=10.0.0.4").code == 64);
  CHECK(pairing.run("host auth known:99999").code == 64);
  CHECK(pairing.run("host auth known addr=[fd00::4").code == 64);
}

TEST_CASE("token: the code alone on standard output, what to do with it beside it", "[cli][token]") {
  FakeDaemon daemon;
  daemon.admind.answer = [](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.text = "ABCD-EFGH";
    result.hosts = {{"server1", {}, 0, pairing_key}};
    return result;
  };
  const auto done = duet(daemon, "token");
  CHECK(done.out == "ABCD-EFGH\n");
  CHECK_THAT(done.err,
             Catch::Contains("duet cluster auth server1 --token=ABCD-EFGH\nThis node's key: SHA256:aaaaaaaa:"));
  CHECK_THAT(duet(daemon, "token --output-format=json").out, Catch::Contains("\"code\": \"ABCD-EFGH\""));
}

TEST_CASE("pcsd status: online and offline, exit code for scripts", "[cli][pcsd]") {
  FakeDaemon daemon;
  daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    SetupResult result;
    if (std::holds_alternative<ListHosts>(request)) {
      result.hosts = {{"server1", {}, 0, pairing_key}};
      return result;
    }
    NodeFacts facts;
    facts.version = "0.1.0";
    result.nodes = {{"server1", {}, facts, {}},
                    {"server4", Error{Errc::not_running, "server4 does not answer"}, {}, {}}};
    return result;
  };
  const auto done = duet(daemon, "status pcsd");
  CHECK(done.code == 1);
  CHECK(done.out == "  server1: Online\n  server4: Offline\n");
  CHECK(done.err == "Error: server4 does not answer\n");
  CHECK_THAT(duet(daemon, "pcsd status --full").out, Catch::Contains("    key: SHA256:aaaaaaaa:"));
  CHECK_THAT(duet(daemon, "pcsd status --output-format=json").out,
             Catch::Contains("\"online\": false,\n      \"error\": \"server4 does not answer\""));
}

TEST_CASE("host deauth, and what pcs needs and we do not", "[cli][pcsd]") {
  FakeDaemon daemon;
  CHECK(duet(daemon, "host deauth server4").code == 0);
  CHECK(setup_of<ForgetHosts>(daemon).names == std::vector<std::string>{"server4"});
  CHECK(duet(daemon, "pcsd deauth").code == 0);
  CHECK(setup_of<ForgetHosts>(daemon, 1).names.empty());
  CHECK(duet(daemon, "client local-auth -u root").code == 0);
  CHECK(duet(daemon, "pcsd sync-certificates").err ==
        "'pcsd sync-certificates' is not needed: keys are pinned when nodes are authorized\n");
  CHECK(daemon.admind.requests.size() == 2);
}

TEST_CASE("without duet-admind its commands end with 69 and the way out", "[cli][auth]") {
  FakeDaemon daemon;
  daemon.admind.down = true;
  const std::string line = GENERATE("token", "cluster auth server4", "cluster start", "cluster setup X a b");
  const auto done = duet(daemon, line);
  CHECK(done.code == 69);
  CHECK_THAT(done.err, Catch::Contains("Fix:  systemctl enable --now duet-admind\n"));
}

}  // namespace duet::cli::test
