// SPDX-License-Identifier: Apache-2.0
// What the command line may not ask of duet-admind.
#include "core/codec/setup_wire.hpp"

#include "core/codec/setup_codec.hpp"
#include "tests/unit/core/codec/exchange.hpp"

using namespace duet;
using test::refusal;

namespace {

std::string why_invalid(SetupRequestBody body) {
  return refusal(decode_setup_request(encode(SetupRequest{1, std::move(body)})));
}

}  // namespace

TEST_CASE("setup wire: a request is refused by the field that is wrong", "[codec]") {
  CHECK(why_invalid(PairHosts{{{"server4", "", 0}}, "", "", "", {"short"}, false})
            .starts_with("pair_hosts.fingerprints[0]: "));
  CHECK(why_invalid(ChangeCorosync{std::string(64 * 1024 + 1, 'x'), "", false}) ==
        "change_corosync.conf: 65537 is above the limit of 65536");
  CHECK(why_invalid(ControlNodes{ClusterVerb::stop, {}, false, {"a.service"}}).starts_with("control_nodes.units: "));
  CHECK(why_invalid(ControlNodes{ClusterVerb::destroy, {}, false, {"/a.service"}})
            .starts_with("control_nodes.units[0]: "));
  CHECK(why_invalid(ChangeCorosync{"", "short", false}).starts_with("change_corosync.based_on: "));
  SetUpCluster set_up;
  set_up.name = "TestCluster";
  set_up.totem = {{"token", "1000\n}"}};
  CHECK(why_invalid(set_up).starts_with("set_up_cluster.totem[0].value: "));
}

TEST_CASE("setup wire: refused secrets are not repeated", "[codec]") {
  const std::string secret("geheim\0x", 8);
  CHECK(why_invalid(PairHosts{{}, "", "hacluster", secret, {}, false}) ==
        "pair_hosts.password: '<hidden>' is not without NUL");
  CHECK(why_invalid(PairHosts{{}, secret, "", "", {}, false}) == "pair_hosts.code: '<hidden>' is not without NUL");
}
