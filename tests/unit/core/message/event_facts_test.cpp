// SPDX-License-Identifier: Apache-2.0
// The texts of events are those of the first release, now rendered from their fields.
#include "core/message/event_facts.hpp"

#include <utility>
#include <vector>

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("event facts: the text is rendered from the fields", "[message]") {
  using A = EventAction;
  using R = EventResult;
  const std::vector<std::pair<EventFacts, std::string>> rows{
      {{A::start, R::ok}, "started"},
      {{A::stop, R::ok}, "stopped"},
      {{A::probe, R::ok}, "found running"},
      {{A::start, R::failed, "no nic", OpStatus::done, 6}, "start failed: not configured (no nic)"},
      {{A::stop, R::failed, "", OpStatus::timed_out, 1}, "stop failed: timed out"},
      {{A::start, R::failed, "", OpStatus::not_installed, 5}, "start failed: not installed"},
      {{A::monitor, R::failed, "", OpStatus::done, 42}, "monitor failed: exit code 42"},
      {{A::probe, R::unavailable, "", OpStatus::done, 5}, "cannot run there: not installed"},
      {{A::check, R::requested, "unit failed"}, "unit failed: checking"},
      {{A::expire, R::ok}, "failures expired (failure-timeout)"},
      {{A::join, R::ok}, "joined"},
      {{A::leave, R::ok}, "left cleanly"},
      {{A::membership, R::lost}, "lost: it no longer responds to corosync"},
      {{A::unfence, R::failed, "no key"}, "unfencing failed: no key"},
      {{A::quorum, R::ok}, "quorum acquired"},
      {{A::fence, R::requested, "it is silent"}, "is to be fenced: it is silent"},
      {{A::fence, R::ok, "verified off"}, "fenced: verified off"},
      {{A::fence, R::unverified, "the agent says so"}, "fenced: the agent says so"},
      {{A::fence, R::failed, "no answer"}, "fencing failed: no answer; retrying"},
      {{A::power_off, R::failed, "no answer"}, "not powered off: no answer"},
      {{A::down, R::unverified}, "assumed down because fencing is disabled: its resources may start here"},
      {{A::confirm, R::ok, "confirmed by root"}, "down, confirmed by root: its resources may start here"},
      {{.action = A::commit, .result = R::ok, .detail = "duet apply", .commit = 9}, "commit 9: duet apply"},
      {{.action = A::request, .result = R::requested, .detail = "duet x", .author = "root@a"},
       "root@a requested: duet x"},
  };
  for (const auto& [facts, text] : rows) CHECK(event_text(facts) == text);
}

TEST_CASE("event facts: actions and results have their words", "[message]") {
  CHECK(to_string(EventAction::start) == "start");
  CHECK(to_string(EventAction::fence) == "fence");
  CHECK(to_string(EventAction::power_off) == "power-off");
  CHECK(to_string(EventAction::request) == "request");
  CHECK(to_string(EventResult::unavailable) == "unavailable");
}
