// SPDX-License-Identifier: Apache-2.0
// The lines of trackers and notify scripts.
#include "core/model/config/scripts.hpp"

#include "core/model/features.hpp"
#include "core/model/validation/option_review.hpp"
#include "core/model/validation/validate_parts.hpp"
#include "tests/catch.hpp"

namespace duet {

namespace {

ClusterConfig address_with_scripts(Attributes meta) {
  ClusterConfig config;
  config.primitives = {{"VIP", {"ocf", "duet", "IPaddr2"}, {{"ip", "192.0.2.9"}}, {}, std::move(meta)}};
  return config;
}

}  // namespace

TEST_CASE("scripts: settings keep their blanks and quotes", "[model]") {
  const Attributes settings{{"a", "it's 'x' y=z"}, {"b", "'"}, {"c", "\"$"}, {"d", "''"}};
  CHECK(read_settings(settings_text(settings)) == settings);
  for (const char* text : {"a", "a='b", "a=1 a=2", "a b=1"}) CHECK_FALSE(read_settings(text));
}

TEST_CASE("scripts: a tracker has keepalived's defaults", "[model]") {
  const auto tracker = parse_tracker("VIP", "up", {{"interval", "3s"}});
  REQUIRE(tracker);
  CHECK(tracker->weight == 0);
  CHECK(tracker->test ==
        Attributes{
            {"check-script", "up"}, {"check-interval", "3s"}, {"check-timeout", "3s"}, {"fall", "1"}, {"rise", "1"}});
  CHECK(parse_tracker("other", "up", {{"interval", "3s"}, {"weight", "-5"}, {"reverse", "yes"}})->test ==
        tracker->test);
}

TEST_CASE("scripts: a setting that is wrong or would be ignored is refused", "[model]") {
  for (const char* text : {"weight=255", "weight=1.5", "fall=0", "rise=", "interval=0", "reverse=maybe", "wieght=2",
                           "url=ftp://a", "process=/usr/sbin/haproxy", "interface=a,b", "process=a interface=b",
                           "status=200", "url=tcp://a:1 status=200", "process=a timeout=1s", "interface=a text=b"}) {
    CAPTURE(text);
    CHECK(script_meta_fault("tracker-up", text));
  }
  CHECK(script_meta_fault("tracker-/bin/true", "weight=1"));
  for (const char* text : {"instance=a", "master=/bin/true", "any=a instance=b group=c", "mster=a"}) {
    CAPTURE(text);
    CHECK(script_meta_fault(notify_scripts_name, text));
  }
  CHECK(review_options(address_with_scripts({{"tracker-up", "weight=x"}})).at(0).is_error());
  CHECK(review_options(address_with_scripts({{"tracker-up", "weight=1"}})).empty());
}

TEST_CASE("scripts: notify scripts imply one tracker of the group's carriers", "[model]") {
  ClusterConfig config = address_with_scripts({{notify_scripts_name, "any=a"}});
  config.primitives.push_back({"two", {"ocf", "duet", "IPaddr2"}, {{"ip", "192.0.2.8"}, {"nic", "eth1:a"}}, {}, {}});
  config.groups = {{"both", {"VIP", "two"}, {{notify_scripts_name, "stop=b"}}}};
  const auto trackers = trackers_of(config);
  REQUIRE(trackers.size() == 1);
  CHECK(trackers[0].is_implied());
  CHECK(trackers[0].test.at("interface") == "192.0.2.9,eth1");
  CHECK(notify_lines(config).back().is_group);
  SECTION("not of a disabled address") {
    config.primitives[1].meta["target-role"] = "Stopped";
  }
  SECTION("not of an interface that a member may make") {
    config.primitives.push_back({"vlan", {"ocf", "heartbeat", "iface-vlan"}, {}, {}, {}});
    config.groups[0].members = {"VIP", "vlan", "two"};
  }
  CHECK(trackers_of(config).at(0).test.at("interface") == "192.0.2.9");
}

TEST_CASE("scripts: only programs need a line of root's", "[model]") {
  CHECK(
      needed_scripts({{"tracker-a", "weight=0"}, {"tracker-b", "process=b"}, {notify_scripts_name, "any=c stop=c"}}) ==
      std::vector<std::string>{"notify:c", "track:a"});
}

TEST_CASE("scripts: they are refused beside 0.6.0, on a clone and past the limit", "[model]") {
  ClusterConfig config = address_with_scripts({{"tracker-port", "6969"}});  // somebody's own attribute
  CHECK(unknown_feature(feature_table(), config, 6) == nullptr);
  config = address_with_scripts({{"tracker-up", "weight=1"}});
  CHECK(unknown_feature(feature_table(), config, 6) != nullptr);
  validation::Findings found;
  validation::check_scripts(config, found);
  CHECK(found.empty());
  SECTION("a clone") {
    config.clones = {{"VIP-clone", "VIP", {}}};
  }
  SECTION("too many") {
    for (std::size_t i = 0; i < script_lines_max; ++i)
      config.primitives[0].meta["tracker-" + std::to_string(i)] = "fall=1";
  }
  validation::check_scripts(config, found);
  CHECK(found.size() == 1);
}

}  // namespace duet
