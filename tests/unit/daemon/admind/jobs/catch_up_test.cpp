// SPDX-License-Identifier: Apache-2.0
// Roll-outs while a node is away, and what that node gets when it is back.
#include "daemon/admind/jobs/catch_up.hpp"

#include "daemon/admind/jobs/roll_out.hpp"
#include "platform/process/listing.hpp"
#include "tests/unit/daemon/admind/jobs/file_hosts.hpp"

namespace duet::test::rolling {

struct Apart : Hosts {
  Apart() {
    for (const char* name : {"a", "b"}) hosts[name].consent();
    messages_left = plenty;
  }
  /// On the node `own`.
  std::optional<Error> alone(const std::vector<ListedContent>& files) {
    return admind::roll_out(*this, lines,
                            {files[0].name, files[0].content, own, "", false, {files.begin() + 1, files.end()}})
        .error;
  }
  /// What the daemons do within a few minutes. Returns the lags that remain.
  std::vector<Lag> meet() {
    messages_left = plenty;
    for (int round = 0; round < 8; ++round) {
      for (auto& [name, host] : hosts) {
        own = name;
        REQUIRE(host.steps.end_untried());
        if (!host.steps.unfinished().empty()) REQUIRE(admind::finish_rollout(*this, host.steps.unfinished()));
        now = now + 1min;
        if (!host.steps.owed().empty()) static_cast<void>(couriers[name].run(*this, host.steps.owed(), now));
      }
    }
    own = "a";
    std::vector<Lag> lags;
    for (const auto& [name, host] : hosts) {
      for (const RolloutEntry& entry : parse_rollout_entries(host.steps.owed())) lags.push_back(entry.lag);
    }
    return lags;
  }
  std::string file(const char* host, const std::string& name = "app.conf") {
    return read_file(hosts[host].directory.file(name)).value_or("missing");
  }

  static constexpr int plenty = 100'000;
  std::map<std::string, admind::CatchUp> couriers;
  Instant now;
};

TEST_CASE("catch-up: the node gets the last recorded content, with one trial", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  REQUIRE_FALSE(pair.alone({{"app", "1"}, {"key", "key 1"}}));
  REQUIRE_FALSE(pair.alone({{"app", "2"}}));
  std::ofstream{pair.hosts["a"].path} << "edited";
  const std::string owed = pair.hosts["a"].directory.file("duet-execd/owed");
  CHECK(names_in(owed).size() == 2);
  for (const auto& path : paths_in(owed))
    CHECK(std::filesystem::status(path).permissions() == std::filesystem::perms{0600});
  CHECK(pair.file("b") == "old");
  CHECK(pair.meet().empty());
  CHECK((pair.file("b") == "2" && pair.file("b", "app.key") == "key 1" && pair.hosts["b"].trials == 1));
  CHECK(names_in(owed).empty());
}

TEST_CASE("catch-up: a roll-out that fails on the remaining node is owed to nobody", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  pair.hosts["a"].fault = GENERATE("test", "check");
  CHECK(pair.alone({{"app", "1"}}));
  CHECK((pair.file("a") == "old" && pair.hosts["a"].steps.owed().empty()));
}

TEST_CASE("catch-up: wherever a roll-out or a delivery breaks off, the next renewal arrives", "[admind][rollout]") {
  skip_unless_root();
  const std::string broken = GENERATE("a first", "b first", "alone", "delivery");
  const int messages = GENERATE(range(0, 24));
  CAPTURE(broken, messages);
  Apart pair;
  if (broken == "delivery") REQUIRE_FALSE(pair.alone({{"app", "1"}}));
  pair.messages_left = messages;
  if (broken == "delivery") {
    static_cast<void>(pair.couriers["a"].run(pair, pair.hosts["a"].steps.owed(), pair.now));
  } else if (broken == "alone") {
    static_cast<void>(pair.alone({{"app", "1"}}));
  } else {
    const bool is_a = broken == "a first";
    static_cast<void>(admind::roll_out(pair, pair.lines, {"app", "1", is_a ? "a" : "b", is_a ? "b" : "a"}));
  }
  pair.messages_left = Apart::plenty;
  REQUIRE_FALSE(pair.alone({{"app", "2"}}));
  CHECK(pair.meet().empty());
  CHECK((pair.file("a") == "2" && pair.file("b") == "2" && pair.hosts["b"].loaded == "2"));
}

TEST_CASE("catch-up: a file that has changed on both nodes stays, until a person decides", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  REQUIRE_FALSE(pair.alone({{"app", "of a"}, {"key", "key of a"}}));
  if (GENERATE(true, false)) {
    std::ofstream{pair.hosts["b"].path} << "of b";
  } else {
    pair.own = "b";
    REQUIRE_FALSE(pair.alone({{"app", "of b"}}));
  }
  CHECK(pair.meet().at(0) == Lag::conflict);
  CHECK((pair.file("a") == "of a" && pair.file("b") == "of b" && pair.file("b", "app.key") == "old key"));
  if (GENERATE(true, false)) {
    std::ofstream{pair.hosts["a"].path} << "of b";
  } else {
    REQUIRE_FALSE(admind::roll_out(pair, pair.lines, {"app", "of b", "a", "b"}).error);
  }
  CHECK(pair.meet().empty());
  CHECK((pair.file("a") == "of b" && pair.file("b") == "of b" && pair.file("b", "app.key") == "key of a"));
}

TEST_CASE("catch-up: each node gets what the other has rolled out in turn", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  REQUIRE_FALSE(pair.alone({{"app", "of a"}}));
  pair.own = "b";
  REQUIRE_FALSE(pair.alone({{"key", "of b"}}));
  CHECK(pair.meet().empty());
  CHECK((pair.file("b") == "of a" && pair.file("a", "app.key") == "of b"));
}

TEST_CASE("catch-up: a consent or a repair lets it go on, but a failed trial is not repeated", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  Host& behind = pair.hosts["b"];
  REQUIRE_FALSE(pair.alone({{"nginx/certs/a.pem", "1"}}));
  REQUIRE(write_consent(behind.directory.path(), {}));
  CHECK(pair.meet() == std::vector{Lag::refused});
  behind.consent_again();
  behind.fault = "test";
  CHECK(pair.meet() == std::vector{Lag::rejected});
  CHECK(behind.trials == 0);
  behind.fault = GENERATE("", "check", "move");
  const bool fails = !behind.fault.empty();
  CHECK(pair.meet() == (fails ? std::vector{Lag::failed} : std::vector<Lag>{}));
  CHECK(behind.trials == (behind.fault == "move" ? 5 : 1));
  CHECK(pair.file("b", "nginx/certs/a.pem") == (fails ? "missing" : "1"));
  behind.fault.clear();
  REQUIRE_FALSE(pair.alone({{"nginx/certs/a.pem", "2"}}));
  CHECK(pair.meet().empty());
}

TEST_CASE("catch-up: files that need each other arrive, also more than one roll-out takes", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  SECTION("the configuration names a file that was renewed after it") {
    for (const std::string site : {"1", "2", "3", "4", "5", "6"})
      REQUIRE_FALSE(pair.alone({{"app", site}, {"nginx/" + site, "first"}}));
    REQUIRE_FALSE(pair.alone({{"nginx/1", "renewed"}}));
    pair.hosts["b"].accepts = [&](const auto& files) {
      return !std::ranges::contains(files, "app", &ListedContent::name) || pair.file("b", "nginx/1") == "renewed";
    };
  }
  SECTION("two pass only together") {
    REQUIRE_FALSE(pair.alone({{"key", "new key"}}));
    REQUIRE_FALSE(pair.alone({{"app", "6"}}));
    pair.hosts["b"].accepts = [](const auto& files) { return files.size() == 2; };
  }
  CHECK(pair.meet().empty());
  CHECK(pair.file("b") == "6");
}

TEST_CASE("catch-up: nothing is written under a name that leads to another path", "[admind][rollout][V15]") {
  skip_unless_root();
  Apart pair;  // the hosts' directories differ, and only lines may do that
  pair.tells_paths = true;
  REQUIRE_FALSE(pair.alone({{"nginx/a.pem", "1"}}));
  REQUIRE_FALSE(pair.alone({{"app", "1"}}));
  CHECK(pair.meet() == std::vector{Lag::refused});
  CHECK((pair.file("b", "nginx/a.pem") == "missing" && pair.file("b") == "1"));
}

TEST_CASE("catch-up: past the limit a roll-out is refused, and nothing is lost", "[admind][rollout]") {
  skip_unless_root();
  Apart pair;
  for (std::size_t count = 0; count < RolloutRecord::owed_size_max / transfer_size_max; ++count)
    REQUIRE_FALSE(pair.alone({{"nginx/" + std::to_string(count), std::string(transfer_size_max, 'x')}}));
  const std::string owed = pair.hosts["a"].steps.owed();
  CHECK(pair.alone({{"app", "1"}}).value().code == Errc::limit);
  CHECK((pair.file("a") == "old" && pair.hosts["a"].steps.owed() == owed));
  REQUIRE(RolloutRecord{pair.hosts["a"].directory.path()}.clear());
  CHECK(names_in(pair.hosts["a"].directory.file("duet-execd/owed")).empty());
}

}  // namespace duet::test::rolling
