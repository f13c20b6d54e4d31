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

ConfEntry pair_with_two_links(const std::string& totem) {
  auto conf = read_conf("totem {\n" + totem +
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
