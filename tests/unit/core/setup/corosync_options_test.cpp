// SPDX-License-Identifier: Apache-2.0
// Options of corosync by the names that administrators type.
#include "core/setup/corosync_options.hpp"

#include "tests/catch.hpp"

namespace duet::setup {

TEST_CASE("corosync_options: what corosync accepts, and what is said of the rest", "[setup]") {
  struct Row {
    OptionGroup group;
    const char* name;
    const char* value;
    const char* says;  ///< nullptr: accepted
  };
  const auto row = GENERATE(values<Row>({
      {OptionGroup::totem, "token", "1000", nullptr},
      {OptionGroup::totem, "token", "", nullptr},
      {OptionGroup::totem, "token", "100", "a whole number from 130"},
      {OptionGroup::totem, "token", "1s", "a whole number"},
      {OptionGroup::totem, "token", "-1", "a whole number"},
      {OptionGroup::totem, "token", "4294967296", "a whole number"},
      {OptionGroup::totem, "tokn", "1000", "did you mean 'token'?"},
      {OptionGroup::totem, "xyzzyx", "1", "there are: token, "},
      {OptionGroup::totem, "token_warning", "101", "0 to 100"},
      {OptionGroup::transport, "link_mode", "active", nullptr},
      {OptionGroup::transport, "link_mode", "activ", "passive, active, rr"},
      {OptionGroup::link, "link_priority", "3", nullptr},
      {OptionGroup::link, "knet_link_priority", "3", nullptr},
      {OptionGroup::crypto, "cipher", "aes256", nullptr},
      {OptionGroup::crypto, "cipher", "none", "aes256, aes192, aes128"},
      {OptionGroup::quorum, "wait_for_all", "1", nullptr},
      {OptionGroup::quorum, "auto_tie_breaker", "1", "more than two nodes"},
      {OptionGroup::quorum, "auto_tie_breaker", "", nullptr},
  }));
  CAPTURE(row.name, row.value);
  const auto option = check_option(row.group, row.name, row.value);
  CHECK(option.has_value() == (row.says == nullptr));
  if (!option) CHECK_THAT(option.error().what + option.error().why + option.error().fix, Catch::Contains(row.says));
}

TEST_CASE("corosync_options: names that corosync passes over", "[setup]") {
  CHECK(is_known_option("totem", "cluster_name"));
  CHECK(is_known_option("totem", "knet_compression_model"));
  CHECK(is_known_option("totem.interface", "knet_link_priority"));
  CHECK(is_known_option("nodelist.node", "ring7_addr"));
  CHECK(is_known_option("nozzle", "whatever"));
  CHECK_FALSE(is_known_option("totem", "tokn"));
  CHECK_FALSE(is_known_option("quorum", "token"));
  CHECK(similar_option("totem", "tokn") == "did you mean 'token'?");
}

TEST_CASE("corosync_options: where an option stands in the file", "[setup]") {
  CHECK(path_of(**check_option(OptionGroup::crypto, "hash", "sha256")) == "totem.crypto_hash");
  CHECK(path_of(**check_option(OptionGroup::quorum, "wait_for_all", "0")) == "quorum.wait_for_all");
  CHECK(to_string(OptionGroup::compression) == "compression");
}

}  // namespace duet::setup
