// SPDX-License-Identifier: Apache-2.0
// The consensus timeout and the pings follow the token unless an administrator has chosen them.
#include "core/setup/detection.hpp"

#include "core/setup/corosync_links.hpp"
#include "tests/catch.hpp"

using namespace duet;
using namespace duet::setup;

namespace {

std::uint32_t consensus_after(const std::string& totem, const OptionPairs& update) {
  auto conf = read_conf("totem {\n" + totem + "}\n");
  REQUIRE(conf);
  REQUIRE(update_totem(*conf, update));
  return effective_consensus(*conf);
}

ConfEntry pair_with_two_links(const std::string& totem, const std::string& mode = "link_mode: active\n") {
  auto conf = read_conf("totem {\n" + mode + totem +
                        "}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\nring1_addr: 10.1.0.1\n}\n"
                        "node {\nname: b\nnodeid: 2\nring0_addr: 10.0.0.2\nring1_addr: 10.1.0.2\n}\n}\n");
  REQUIRE(conf);
  return *conf;
}

std::string pings_text(const ConfEntry& conf, unsigned link) {
  std::string text;
  for (const char* key : {"knet_ping_interval", "knet_ping_timeout", "knet_pong_count"}) {
    const std::string* value = find_link_option(conf, link, key);
    text += (text.empty() ? "" : " ") + (value == nullptr ? "-" : *value);
  }
  return text;
}

}  // namespace

TEST_CASE("detection: a consensus of Duet's choice follows the token", "[setup]") {
  CHECK(consensus_after("consensus: 300\n", {{"token", "9000"}}) == 900);
  CHECK(consensus_after("token: 9000\nconsensus: 900\n", {{"token", "default"}}) == 300);
  CHECK(consensus_after("consensus: 300\n", {{"join", "200"}}) == 800);
}

TEST_CASE("detection: any other consensus stays, except for the profile fast", "[setup]") {
  CHECK(consensus_after("", {{"token", "5000"}}) == 6000);
  CHECK(consensus_after("consensus: 2000\n", {{"token", "5000"}}) == 2000);
  CHECK(consensus_after("", {{"token", "fast"}}) == 300);
  CHECK(consensus_after("token: 1000\n", {{"token", "fast"}}) == 300);
  CHECK(consensus_after("consensus: 300\n", {{"token", "fast"}, {"consensus", "1500"}}) == 1500);
}

TEST_CASE("detection: the pings come and go with a short consensus, and follow the token", "[setup]") {
  ConfEntry conf = pair_with_two_links("");
  REQUIRE(update_totem(conf, {{"token", "4000"}}));
  CHECK(pings_text(conf, 0) == "- - -");
  REQUIRE(update_totem(conf, {{"consensus", "400"}}));
  CHECK(pings_text(conf, 0) == "200 2000 1");
  CHECK(pings_text(conf, 1) == "200 2000 1");
  CHECK(update_totem(conf, {{"consensus", "400"}}).error().code == Errc::unchanged);
  REQUIRE(update_totem(conf, {{"token", "fast"}}));
  CHECK(pings_text(conf, 1) == "200 500 1");
  REQUIRE(update_totem(conf, {{"consensus", ""}}));
  CHECK(pings_text(conf, 1) == "- - -");
}

TEST_CASE("detection: the hold is short while the consensus is, unless it was chosen", "[setup]") {
  const auto hold_after = [](const std::string& totem, const OptionPairs& update) {
    ConfEntry conf = pair_with_two_links(totem);
    REQUIRE(update_totem(conf, update));
    const std::string* hold = find_option(conf, "totem.hold");
    return hold == nullptr ? "-" : *hold;
  };
  CHECK(hold_after("", {{"consensus", "300"}}) == "100");
  CHECK(hold_after("hold: 400\n", {{"consensus", "300"}}) == "400");
  CHECK(hold_after("token_retransmit: 50\n", {{"consensus", "300"}}) == "-");
  CHECK(hold_after("consensus: 300\nhold: 100\n", {{"token", "9000"}}) == "100");
  CHECK(hold_after("consensus: 300\nhold: 100\n", {{"token", "500"}}) == "-");
  CHECK(hold_after("consensus: 300\nhold: 100\n", {{"consensus", "3600"}}) == "-");
}

TEST_CASE("detection: pings that an administrator has chosen stay", "[setup]") {
  ConfEntry conf = pair_with_two_links("interface {\nlinknumber: 1\nknet_pong_count: 3\n}\n");
  tune_new_pair(conf);
  REQUIRE(update_totem(conf, {{"token", "5000"}}));
  CHECK(pings_text(conf, 0) == "200 2500 1");
  CHECK(pings_text(conf, 1) == "- - 3");
}

TEST_CASE("detection: only knet with a short consensus needs pings", "[setup]") {
  CHECK(links_without_pings(pair_with_two_links("consensus: 300\n")) == std::vector<unsigned>{0, 1});
  CHECK(links_without_pings(pair_with_two_links("consensus: 300\ntransport: udpu\n")).empty());
  ConfEntry patient = pair_with_two_links("consensus: 3600\n");
  tune_new_pair(patient);
  CHECK(effective_consensus(patient) == 3600);
  CHECK(pings_text(patient, 0) == "- - -");
}

TEST_CASE("detection: a new pair uses all links at once, or else waits for one that flaps", "[setup]") {
  const auto [totem, consensus] = GENERATE(table<std::string, std::uint32_t>({
      {"", 300},
      {"token: 1000\n", 300},
      {"link_mode: passive\n", 3600},
      {"link_mode: passive\ntoken: 1000\n", 2900},
      {"link_mode: passive\ntoken: 10000\n", 1000},
      {"interface {\nlinknumber: 1\nknet_link_priority: 3\n}\n", 3600},
  }));
  ConfEntry conf = pair_with_two_links(totem, "");
  tune_new_pair(conf);
  CHECK(effective_consensus(conf) == consensus);
  CHECK(timeout_misfits(conf).empty());
}

TEST_CASE("detection: in passive mode the consensus follows the number of links", "[setup]") {
  const ConfEntry two = pair_with_two_links("consensus: 3600\n", "");
  ConfEntry one = two;
  REQUIRE(remove_links(one, {1}));
  REQUIRE(follow_links(two, one));
  CHECK(pings_text(one, 0) == "200 1500 1");
  ConfEntry again = one;
  REQUIRE(add_link(again, {{"a", "10.1.0.1"}, {"b", "10.1.0.2"}}, {}));
  REQUIRE(follow_links(one, again));
  CHECK(effective_consensus(again) == 3600);
  ConfEntry not_restarted = pair_with_two_links("consensus: 3600\n");
  REQUIRE(follow_links(two, not_restarted));
  CHECK(effective_consensus(not_restarted) == 3600);
}

TEST_CASE("detection: timeouts that do not fit together", "[setup]") {
  const auto [option, value, fix] = GENERATE(table<std::string, std::string, std::string>({
      {"link_mode", "passive", "totem consensus=3600"},
      {"token", "1000", "link update 0 options ping_interval=200 ping_timeout=500 pong_count=1"},
      {"join", "500", "totem consensus=2000"},
      {"hold", "2500", "totem hold=100"},
  }));
  ConfEntry conf = pair_with_two_links("", "");
  CHECK(timeout_misfits(conf).empty());
  tune_new_pair(conf);
  set_option(conf, "totem." + option, value);
  CHECK_THAT(timeout_misfits(conf).at(0).fix, Catch::EndsWith(fix));
}

TEST_CASE("detection: link_mode=active protects nothing before corosync is restarted", "[setup][HM19]") {
  ConfEntry old = pair_with_two_links("consensus: 300\n", "");
  REQUIRE(remove_links(old, {1}));
  ConfEntry changed = old;
  set_option(changed, "totem.link_mode", "active");
  REQUIRE(follow_links(old, changed));
  CHECK(effective_consensus(changed) == 300);
  CHECK(is_known_option("duet", "link_mode_pending"));
  ConfEntry conf = changed;
  REQUIRE(add_link(conf, {{"a", "10.1.0.1"}, {"b", "10.1.0.2"}}, {}));
  add_missing_pings(conf);
  CHECK_THAT(timeout_misfits(conf).at(0).fix, Catch::EndsWith("consensus=3600"));
  REQUIRE(follow_links(changed, conf));
  CHECK(effective_consensus(conf) == 3600);
  REQUIRE(update_totem(conf, {{"token", "fast"}}));
  CHECK(effective_consensus(conf) == 2900);
  REQUIRE(update_totem(conf, {{"consensus", "300"}}));
  CHECK_FALSE(link_mode_is_pending(conf));
  CHECK(timeout_misfits(conf).empty());
}
