// SPDX-License-Identifier: Apache-2.0
// The bounds of what the other node may send for client lists and roll-outs.
#include "core/codec/machine_codec.hpp"
#include "core/codec/node_codec.hpp"
#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("planned work wire: client lists have whole records, and a bound in all", "[codec]") {
  const auto is_taken = [](std::vector<ClientList> lists) {
    return decode_node_request(encode(NodeRequest{1, "", ShareClients{std::move(lists)}})).has_value();
  };
  const ClientList largest{std::string(16, 'a'), std::string(20 * ClientList::connections_max, 'c')};
  CHECK(is_taken({largest}));
  CHECK(decode_machine_order(encode(MachineOrder{1, largest})));
  CHECK_FALSE(is_taken({largest, {"1234", "12345678"}}));
  CHECK_FALSE(is_taken({{"1234", "1234567"}}));
  CHECK_FALSE(is_taken({{"12345", ""}}));
}

TEST_CASE("planned work wire: a file has a name and no path, and at most 512 KiB", "[codec][V15]") {
  const auto is_taken = [](const char* name, std::size_t size) {
    const ChangeFile order{FileStep::test, std::string(32, 'a'), name, std::string(size, 'x')};
    return decode_machine_order(encode(MachineOrder{1, order})).has_value();
  };
  CHECK(is_taken("site.pem", transfer_size_max));
  CHECK_FALSE(is_taken("site.pem", transfer_size_max + 1));
  CHECK(is_taken("nginx/conf.d/.htpasswd", 1));
  for (const char* name : {"/etc/passwd", "nginx/../passwd", "nginx//a", "nginx/", "nginx/a b", "nginx/.duet-rollout"})
    CHECK_FALSE(is_taken(name, 1));
}

}  // namespace duet::test
