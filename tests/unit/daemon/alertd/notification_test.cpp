// SPDX-License-Identifier: Apache-2.0
// Events as Pacemaker's variables and as JSON.
#include "daemon/alertd/notification.hpp"

#include <nlohmann/json.hpp>

#include "tests/catch.hpp"
#include "tests/unit/daemon/alertd/told.hpp"

namespace duet::alertd {

namespace {

Notification notified(EventKind kind, const EventFacts& facts) {
  Told told;
  return notification_of(told.add(kind, server4, "VIP", facts), tutorial_view()).value_or(Notification{});
}

}  // namespace

TEST_CASE("notification: an operation has Pacemaker's variables", "[alertd]") {
  const auto of = [](const EventFacts& facts) { return notified(EventKind::resource, facts).variables; };
  CHECK(of({EventAction::monitor, EventResult::failed, "gone", OpStatus::done, 7, 30s}) ==
        Attributes{{"kind", "resource"},
                   {"node", "server4"},
                   {"rsc", "VIP"},
                   {"task", "monitor"},
                   {"interval", "30000"},
                   {"rc", "7"},
                   {"target_rc", "0"},
                   {"status", "0"},
                   {"exec_time", "20"},
                   {"desc", "not running"}});
  auto late = of({EventAction::stop, EventResult::failed, "", OpStatus::timed_out});
  CHECK(late["desc"] + "/" + late["status"] + "/" + late["rc"] == "Timed Out/2/1");
  auto probe = of({EventAction::probe, EventResult::ok});
  CHECK(probe["task"] + "/" + probe["interval"] + "/" + probe["target_rc"] == "monitor/0/7");
  auto demoted = of({.action = EventAction::monitor, .result = EventResult::failed, .promoted_role = true});
  CHECK(demoted["rc"] + "/" + demoted["target_rc"] == "0/8");
}

TEST_CASE("notification: a failed fencing and its call for a person name a silent host once", "[alertd]") {
  const auto text = [](const char* failure) {
    Told told;
    const Finding call{.text = "the host h does not answer; web waits"};
    const EventFacts facts{EventAction::fence, EventResult::failed, failure};
    return notification_of(told.add(EventKind::fencing, server4, "", facts), tutorial_view(), call).value().text;
  };
  CHECK(text("the host h does not answer") ==
        "server4: fencing failed: the host h does not answer; retrying; web waits");
  CHECK(text("no key") == "server4: fencing failed: no key; retrying; the host h does not answer; web waits");
}

TEST_CASE("notification: nodes and fencings have Pacemaker's variables, and the steps between have none", "[alertd]") {
  CHECK(notified(EventKind::node, {EventAction::join, EventResult::ok}).variables ==
        Attributes{{"kind", "node"}, {"node", "server4"}, {"nodeid", "2"}, {"desc", "member"}});
  CHECK(notified(EventKind::node, {EventAction::leave, EventResult::ok}).variables.at("desc") == "lost");
  CHECK(notified(EventKind::fencing, {EventAction::fence, EventResult::ok}).variables ==
        Attributes{{"kind", "fencing"},
                   {"node", "server4"},
                   {"task", "st_notify_fence"},
                   {"rc", "0"},
                   {"desc", "Operation reboot of server4 by server1 for duetd@server1: OK (ref=1)"}});
  CHECK(notified(EventKind::fencing, {EventAction::fence, EventResult::failed}).variables.at("rc") == "-201");
  CHECK(notified(EventKind::fencing, {EventAction::power_off, EventResult::ok}).id.empty());
  CHECK(notified(EventKind::node, {EventAction::daemon, EventResult::lost}).id.empty());
}

TEST_CASE("notification: an agent's message stays text in the JSON and in the line", "[alertd][V14]") {
  const std::string hostile = "\"},\nSubject: x";
  const Notification made =
      notified(EventKind::resource, {EventAction::start, EventResult::failed, hostile, OpStatus::done, 1});
  const auto body = nlohmann::json::parse(made.body);
  CHECK(body.at("event").at("detail").get<std::string>() == hostile);
  CHECK(body.at("schema").get<std::string>() == "duet.alert/1");
  CHECK(body.at("id").get<std::string>() == made.id);
  CHECK(!made.text.contains('\n'));
}

TEST_CASE("notification: a summary counts what it cannot name, and respects the chosen kinds", "[alertd]") {
  Told told;
  Burst burst;
  const auto add = [&](const ClusterEvent& event) {
    burst.items.push_back(notification_of(event, tutorial_view()).value_or(Notification{}));
  };
  add(told.add(EventKind::resource, server1, "db",
               {EventAction::monitor, EventResult::failed, "", OpStatus::done, 7, 10s}));
  CHECK(summarize(burst, {AlertKind::resource}).value_or(Notification{}).kind == AlertKind::resource);
  for (int i = 0; i < 100; ++i) add(told.start(server4, "r" + std::to_string(i)));
  CHECK_FALSE(summarize(burst, {AlertKind::fencing}).has_value());
  const Notification summary = summarize(burst, {AlertKind::resource}).value_or(Notification{});
  CHECK(summary.text ==
        "db on server1: monitor failed: not running; db failed on server1; 100 resources started on server4");
  CHECK(summary.variables.at("rsc") == "db");
  CHECK(nlohmann::json::parse(summary.body).at("summary").at("count").get<int>() == 101);
}

}  // namespace duet::alertd
