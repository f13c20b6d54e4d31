// SPDX-License-Identifier: Apache-2.0
// What makes a device's "off" exact, and what counts as an opt-in.
#include "core/model/config/power_state.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("power state: a parameter can make an exact agent inexact", "[model]") {
  FenceDevice device{"cloud", "fence_gce", {{"missing_as_off", "0"}}, {}, {}};
  CHECK(known_off_trust(device) == OffTrust::full);
  device.parameters["missing_as_off"] = GENERATE("1", "yes", "perhaps");
  CHECK(known_off_trust(device) == OffTrust::none);
  CHECK(source_of_false_off(device) == "missing_as_off");
}

TEST_CASE("power state: fence_aws is not exact, because an instance that is stopping still runs", "[model]") {
  const FenceDevice device{"cloud", "fence_aws", {}, {}, {}};
  CHECK(known_off_trust(device) == OffTrust::none);
  CHECK(source_of_false_off(device) == "fence_aws");
}

TEST_CASE("power state: fence_virt is exact only when duet-virtd has seen the machine end", "[model]") {
  FenceDevice device{"host", "fence_virt", {}, {}, {}};
  CHECK(known_off_trust(device) == OffTrust::none);
  device.parameters["ipaddr"] = "192.0.2.1";
  CHECK(known_off_trust(device) == OffTrust::after_notice);
  device.parameters["vsock"] = "2";
  CHECK(known_off_trust(device) == OffTrust::none);
}

TEST_CASE("power state: only an explicit true vouches for every device", "[model]") {
  ClusterConfig config;
  CHECK_FALSE(trusts_every_off(config));
  config.properties["power-state-check"] = "false";
  CHECK_FALSE(trusts_every_off(config));
  config.properties["power-state-check"] = "yes";
  CHECK(trusts_every_off(config));
}

}  // namespace duet
