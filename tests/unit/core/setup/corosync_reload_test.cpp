// SPDX-License-Identifier: Apache-2.0
// The reload steps that move a corosync link, and the files that corosync refuses.
#include "core/setup/corosync_reload.hpp"

#include <algorithm>

#include "core/setup/corosync_links.hpp"
#include "tests/catch.hpp"

using namespace duet;
using namespace duet::setup;

namespace {

ConfEntry pair_with_totem(const std::string& options) {
  return read_conf("totem {\nversion: 2\n" + options +
                   "}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n"
                   "node {\nname: b\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n}\n")
      .value();
}

/// Returns the reload steps, and checks that each only adds or only deletes links, and changes none.
std::vector<ConfEntry> checked_steps(ConfEntry now, const ConfEntry& after) {
  auto steps = reload_steps(now, after).value();
  for (const ConfEntry& next : steps) {
    CHECK(moved_links(now, next).empty());
    CHECK(
        (std::ranges::includes(links_of(now), links_of(next)) || std::ranges::includes(links_of(next), links_of(now))));
    now = next;
  }
  CHECK(now == after);
  return steps;
}

}  // namespace

TEST_CASE("corosync reload: a move goes over a spare link, and can be repeated from each step", "[setup]") {
  const ConfEntry before = pair_with_totem("");
  ConfEntry after = before;
  REQUIRE(update_link(after, 0, {{"b", "10.0.0.22"}}, {{"pong_count", "1"}}));
  const auto steps = checked_steps(before, after);
  REQUIRE(steps.size() == 4);
  CHECK(find_link_option(steps[0], 1, "knet_pong_count") != nullptr);
  for (const ConfEntry& interrupted : steps) {
    ConfEntry again = interrupted;
    drop_spare_link(again);
    static_cast<void>(update_link(again, 0, {{"b", "10.0.0.22"}}, {{"pong_count", "1"}}));
    CHECK(again == after);
    checked_steps(interrupted, again);
  }
}

TEST_CASE("corosync reload: a port moves a link, a priority does not, and udpu has no spare link", "[setup]") {
  const ConfEntry before = pair_with_totem("transport: udpu\n");
  ConfEntry after = before;
  REQUIRE(update_link(after, 0, {}, {{"link_priority", "2"}, {"mcastport", "5405"}}));
  CHECK(checked_steps(before, after).size() == 1);
  REQUIRE(update_link(after, 0, {}, {{"mcastport", "5500"}}));
  CHECK_FALSE(reload_steps(before, after));
}

TEST_CASE("corosync reload: options that do not fit together are refused", "[setup]") {
  CHECK(check_startable(pair_with_totem("token: 130\nsecauth: on\n")));
  for (const char* options : {"consensus: 40\n", "token_retransmits_before_loss_const: 100\n",
                              "crypto_cipher: aes256\n", "transport: udpu\nsecauth: on\n"}) {
    CAPTURE(options);
    CHECK_FALSE(check_startable(pair_with_totem(options)));
  }
}
