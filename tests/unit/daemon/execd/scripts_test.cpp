// SPDX-License-Identifier: Apache-2.0
// Trackers and notify scripts, with the real duet-service-check and duet-notify.
#include <csignal>
#include <fstream>

#include "agents/service_check/presence.hpp"
#include "daemon/execd/scripts/notifier.hpp"
#include "daemon/execd/scripts/trackers.hpp"
#include "platform/listed/script.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/temporary_directory.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

TEST_CASE("trackers: the first attempt decides, and then fall and rise do", "[execd]") {
  const auto verdicts = [](std::string_view earlier, std::string_view attempts) {
    TrackerTally tally{{{"fall", "2"}, {"rise", "3"}}, TrackerVerdict::read(earlier)};
    std::string all;
    for (const char attempt : attempts) {
      using enum CheckVerdict;
      tally.take({attempt == 'p' ? passed : attempt == 'f' ? failed : impossible, {}, {}, "why"});
      all += tally.verdict().text().front();
    }
    return all;
  };
  CHECK(verdicts("", "pfpffppfppp") == "ppppffffffp");
  CHECK(verdicts("", "?f?") == "uff");
  CHECK(verdicts("passes", "f?f") == "ppf");
  CHECK(verdicts("fails: it begins as failed", "ppp") == "ffp");
}

TEST_CASE("trackers: the end of a process is noticed at once, for all that share the test", "[execd]") {
  const test::TemporaryDirectory folder;
  const std::string name = "nap" + std::to_string(getpid());
  std::filesystem::create_symlink("/bin/sleep", folder.path() + '/' + name);
  const auto nap = spawn({folder.path() + '/' + name, {"sleep", "100"}, {}, {}});
  REQUIRE(nap);
  const auto loop = std::move(*Loop::create());
  Trackers trackers{*loop, DUET_SERVICE_CHECK, [] {}};
  const Attributes test{{"process", name}, {"check-interval", "1h"}};
  trackers.set({{{"a", test, ""}, {"b", test, ""}}});
  const auto become = [&](const char* verdict) {
    return test::run_until(*loop, [&] { return trackers.verdicts() == Attributes{{"a", verdict}, {"b", verdict}}; });
  };
  CHECK(become("passes"));
  REQUIRE(send_signal(nap->pidfd, SIGKILL));
  CHECK(become("fails: no process has that name"));
  CHECK(reap(nap->pidfd));
}

TEST_CASE("trackers: an interface is named, or found by an address", "[execd]") {
  net::Network network{{{1, "a", true, true}, {2, "b", true, false}, {3, "c"}},
                       {{2, net::parse_address("192.0.2.1"), 24}}};
  CHECK(service_check::link_fault(network, "a").empty());
  CHECK(service_check::link_fault(network, "a,192.0.2.9") == "the interface b has no carrier");
  CHECK(service_check::link_fault(network, "c") == "the interface c is down");
  CHECK(service_check::link_fault(network, "d") == "the interface d does not exist");
}

TEST_CASE("scripts: root's lines have a kind and perhaps a user", "[execd]") {
  const auto list = parse_readiness_list("track a /a 'b c'\nnotify a user=no-such-user:g /bin/true\ntest b /b\n");
  CHECK(listed_script(list, "track:a") == ListedScript{{"/a", "b c"}});
  CHECK(listed_script(list, "notify:a").and_then(prepare_script).error().what ==
        "the user no-such-user does not exist");
  CHECK(listed_script(list, "track:b").error().what.ends_with("has no line 'track b PROGRAM'"));
  for (const char* line :
       {"track a", "track a user=b", "track a user= /a", "notify a a", "notify a /a | b", "track / /a"})
    CHECK_FALSE(parse_readiness_list(line));
}

TEST_CASE("notify scripts: a new duet-execd repeats no call, and learns of a failure", "[execd]") {
  test::skip_unless_root();
  const test::TemporaryDirectory folder;
  Settings settings;
  settings.run_directory = settings.etc_directory = std::filesystem::canonical(folder.path());
  const std::string log = settings.run_directory + "/log";
  std::filesystem::create_directory(settings.etc_directory + "/duet");
  std::ofstream{settings.etc_directory + "/duet/readiness.conf"}
      << "notify tell /bin/sh -c 'echo $* >>$0' " << log
      << "\nnotify slow /bin/sh -c 'timeout 60 sh -c \"until grep -q BACKUP $0; do sleep 0.01; done\"; exit 3' " << log;
  const auto loop = std::move(*Loop::create());
  const auto order = [](const char* state, const char* script) {
    return NotifyStates{{{"VIP", state, script, "tell", {"INSTANCE", "a b", state, "1"}}}};
  };
  std::optional<Notifier> notifier;
  notifier.emplace(*loop, settings, DUET_NOTIFY, [] {}).take(order("MASTER", "slow"));
  REQUIRE(test::run_until(*loop, [&] { return read_file(log) == "INSTANCE a b MASTER 1\n"; }));
  notifier.emplace(*loop, settings, DUET_NOTIFY, [] {}).take(order("MASTER", "slow"));
  notifier->take(order("BACKUP", ""));
  const auto failure_is = [&](const char* text) {
    return test::run_until(*loop, [&] { return notifier->failures().at("notify:VIP") == text; });
  };
  CHECK(failure_is("the notify script slow for MASTER failed: the script exited with code 3"));
  CHECK(read_file(log) == "INSTANCE a b MASTER 1\nINSTANCE a b BACKUP 1\n");
  notifier->take({{{.resource = "VIP", .forgets_failure = true}}});
  CHECK(failure_is(""));
  notifier->take({{{"VIP", "STOP", "other"}}});
  CHECK(failure_is(
      "the notify script other for STOP failed: /etc/duet/readiness.conf has no line 'notify other PROGRAM'"));
}

}  // namespace duet::execd
