// SPDX-License-Identifier: Apache-2.0
// Pairing from both sides: pair_hosts.cpp asks, pairing_desk.cpp answers. What TLS proves is given as a value.
#include "daemon/admind/commands.hpp"
#include "daemon/admind/pairing/pairing_desk.hpp"
#include "tests/catch.hpp"
#include "tests/unit/daemon/admind/pair_of_nodes.hpp"

using namespace duet;
using test::TestNode;

namespace {

KnownNode introduce(const TestNode& node) {
  return {node.name, {"192.0.2." + std::string{node.name.back()}}, 2224, node.fingerprint};
}

/// server4, which nobody knows yet, and what it takes to meet it.
class Stranger final : public admind::Introducer {
 public:
  Stranger(TestNode& asking, TestNode& answering)
      : asking_{asking}, answering_{answering}, desk{answering.machine, *answering.memory, answering.name} {}

  class Meeting final : public admind::Introduction {
   public:
    explicit Meeting(Stranger& stranger) : s_{stranger} {}
    [[nodiscard]] setup::PairingSession session() const override {
      return {std::string(32, 'x'), s_.asking_.fingerprint, s_.answering_.fingerprint};
    }
    [[nodiscard]] bool trusts_us() const override {
      return s_.answering_.memory->owner_of(s_.asking_.fingerprint).has_value();
    }
    [[nodiscard]] std::string address() const override { return "192.0.2.44"; }
    [[nodiscard]] std::uint16_t port() const override { return 2225; }
    Result<NodeReplyBody> ask(const NodeRequestBody& request, Duration) override {
      ++s_.asked;
      setup::PairingSession seen = session();
      if (s_.relayed) seen.exporter = std::string(32, 'y');  // two sessions, somebody between them
      const KnownNode self = introduce(s_.answering_);
      if (const auto* code = std::get_if<PairByCode>(&request)) {
        auto paired = s_.desk.pair(*code, seen, self, "192.0.2.1");
        if (!paired) return std::unexpected{paired.error()};
        return std::move(*paired);
      }
      auto paired = s_.desk.pair(std::get<PairByPassword>(request), seen, self, "192.0.2.1");
      if (!paired) return std::unexpected{paired.error()};
      return std::move(*paired);
    }

   private:
    Stranger& s_;
  };

  Result<std::unique_ptr<admind::Introduction>> meet(const HostAddress&) override {
    return std::make_unique<Meeting>(*this);
  }
  [[nodiscard]] KnownNode self() const override { return introduce(asking_); }
  [[nodiscard]] bool is_self(const HostAddress& host) const override { return host.name == asking_.name; }

 private:
  TestNode& asking_;
  TestNode& answering_;

 public:
  admind::PairingDesk desk;
  bool relayed = false;
  int asked = 0;
};

struct PairingScene {
  test::PairOfNodes pair;
  test::Lines lines;
  PairingScene() {
    static_cast<void>(pair.server1.memory->forget(pair.server4.fingerprint));
    static_cast<void>(pair.server4.memory->forget(pair.server1.fingerprint));
  }
  Stranger stranger{pair.server1, pair.server4};

  SetupResult ask(PairHosts wanted) {
    lines.text.clear();
    const auto nodes = pair.nodes_of(pair.server1);
    return admind::pair_hosts({*nodes, lines, stranger, pair.server1.machine, *pair.server1.memory,
                               *pair.server1.changes, pair.keys, pair.server1.local->secrets()},
                              wanted);
  }
  [[nodiscard]] bool paired() const {
    return pair.server1.memory->owner_of(pair.server4.fingerprint) &&
           pair.server4.memory->owner_of(pair.server1.fingerprint);
  }
};

PairHosts by_code(const std::string& code) {
  PairHosts wanted;
  wanted.hosts = {{"server4", "", 0}};
  wanted.code = code;
  return wanted;
}

PairHosts by_password(const std::string& password) {
  PairHosts wanted;
  wanted.hosts = {{"server4", "", 0}};
  wanted.user = "hacluster";
  wanted.password = password;
  return wanted;
}

}  // namespace

TEST_CASE("pairing: by a code both sides know each other afterwards", "[admind]") {
  PairingScene scene;
  REQUIRE_FALSE(scene.ask(by_code(scene.stranger.desk.make_code())).error);
  CHECK(scene.lines.text == "server4: Authorized\n");
  CHECK(scene.paired());
  const KnownNode known = *scene.pair.server1.memory->find("server4");
  CHECK(known.port == 2225);
  CHECK(known.addresses == std::vector<std::string>{"192.0.2.44", "192.0.2.4"});

  REQUIRE_FALSE(scene.ask(by_code(scene.stranger.desk.make_code())).error);
  CHECK(scene.lines.text == "server4: Already authorized\n");
}

TEST_CASE("pairing: another machine's code pairs nobody, a typing error costs no try", "[admind]") {
  PairingScene scene;
  const std::string code = scene.stranger.desk.make_code();
  static_cast<void>(scene.stranger.desk.make_code());
  CHECK(scene.ask(by_code(code)).error->code == Errc::refused);
  CHECK(scene.stranger.asked == 1);
  CHECK(scene.ask(by_code(code.substr(1) + code.front())).error->code == Errc::invalid_argument);
  CHECK(scene.stranger.asked == 1);
  CHECK_FALSE(scene.paired());
}

TEST_CASE("pairing: a machine in the middle has nothing to relay (V19)", "[admind]") {
  PairingScene scene;
  scene.stranger.relayed = true;
  CHECK(scene.ask(by_code(scene.stranger.desk.make_code())).error);
  CHECK_FALSE(scene.pair.server1.memory->find("server4"));
  CHECK_FALSE(scene.pair.server4.memory->find("server1"));
}

TEST_CASE("pairing: a machine that is called like this one is refused", "[admind][A11]") {
  PairingScene scene;
  scene.pair.server1.name = "server4";
  PairHosts wanted = by_code(scene.stranger.desk.make_code());
  wanted.hosts = {{"the-other-one", "", 0}};
  const auto result = scene.ask(wanted);
  REQUIRE(result.nodes.size() == 1);
  REQUIRE(result.nodes[0].error);
  CHECK(result.nodes[0].error->why == "both machines are called 'server4'");
  CHECK_FALSE(scene.pair.server4.memory->find("server4"));
}

TEST_CASE("pairing: the password goes only to a key that was confirmed", "[admind]") {
  PairingScene scene;
  const auto asked = scene.ask(by_password("right"));
  REQUIRE(asked.nodes.size() == 1);
  CHECK(asked.nodes[0].error->code == Errc::dangerous);
  CHECK(asked.nodes[0].fingerprint == scene.pair.server4.fingerprint);
  CHECK(scene.stranger.asked == 0);

  PairHosts other_key = by_password("right");
  other_key.fingerprints = {std::string(64, 'e')};
  CHECK(scene.ask(other_key).error);
  CHECK(scene.stranger.asked == 0);

  PairHosts confirmed = by_password("right");
  confirmed.fingerprints = {asked.nodes[0].fingerprint};
  REQUIRE_FALSE(scene.ask(confirmed).error);
  CHECK(scene.paired());
}

TEST_CASE("pairing: trust at first use prints the key, a wrong password pairs nobody", "[admind]") {
  PairingScene scene;
  PairHosts wanted = by_password("wrong");
  wanted.first_use = true;
  CHECK(scene.ask(wanted).error->code == Errc::not_permitted);
  CHECK_FALSE(scene.paired());
  wanted.password = "right";
  REQUIRE_FALSE(scene.ask(wanted).error);
  CHECK(scene.lines.text.find(scene.pair.server4.fingerprint) != std::string::npos);
  CHECK(scene.paired());
}

TEST_CASE("pairing: a stranger does not learn why a password was refused", "[admind]") {
  PairingScene scene;
  PairHosts wanted = by_password("guessed");
  wanted.first_use = true;
  for (const char* const reason : {"the user is not in the group haclient", "the account has expired"}) {
    scene.pair.server4.machine.refuse = [&](const MachineOrderBody&) {
      return Error{Errc::not_permitted, "the password was rejected", reason};
    };
    const auto result = scene.ask(wanted);
    REQUIRE(result.nodes.size() == 1);
    REQUIRE(result.nodes[0].error);
    CHECK(result.nodes[0].error->what == "the password was rejected");
    CHECK(result.nodes[0].error->why == "the log of that machine has the reason");
  }
}

TEST_CASE("pairing: this machine needs its password, or nothing where a code was given", "[admind]") {
  PairingScene scene;
  PairHosts wanted;
  wanted.hosts = {{"server1", "", 0}};
  CHECK(scene.ask(wanted).error->code == Errc::not_permitted);
  wanted.user = "hacluster";
  wanted.password = "wrong";
  CHECK(scene.ask(wanted).error->code == Errc::not_permitted);
  wanted.password = "right";
  REQUIRE_FALSE(scene.ask(wanted).error);
  CHECK(scene.lines.text == "server1: Authorized\n");
  REQUIRE_FALSE(scene.ask(wanted).error);
  CHECK(scene.lines.text == "server1: Already authorized\n");
}
