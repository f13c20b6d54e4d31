// SPDX-License-Identifier: Apache-2.0
// What no other node may send.
#include "core/codec/node_wire.hpp"

#include "core/codec/node_codec.hpp"
#include "tests/unit/core/codec/exchange.hpp"

using namespace duet;
using test::refusal;

TEST_CASE("node wire: what no node may send is refused by the field that is wrong", "[codec]") {
  const auto why = [](NodeRequestBody body) {
    return refusal(decode_node_request(encode(NodeRequest{1, "", std::move(body)})));
  };
  const KnownNode self{"server1", {"192.0.2.1"}, 2224, std::string(64, 'a')};
  KnownNode bad = self;
  bad.name = "../etc";
  CHECK(why(PairByCode{bad, std::string(32, 'p')}).starts_with("pair_by_code.self.name: '../etc' is not"));
  bad = self;
  bad.fingerprint = "short";
  CHECK(why(PairByCode{bad, std::string(32, 'p')}).starts_with("pair_by_code.self.fingerprint: "));
  bad = self;
  bad.port = 0;
  CHECK(why(PairByCode{bad, std::string(32, 'p')}) == "pair_by_code.self.port: 0 is not within 1 .. 65535");
  CHECK(why(PairByCode{self, "short"}) == "pair_by_code.proof: '' is not 32 bytes");
  CHECK(why(FetchFenceKey{"hv1", "short"}) == "fetch_fence_key.proof: '' is not 32 bytes");
  CHECK(why(SwitchChange{"../../etc"}).starts_with("switch_change.change: "));
  CHECK(why(ForgetNode{""}).starts_with("forget_node.fingerprint: "));
  CHECK(why(DescribeNode{std::vector<std::string>(65, "n")}) == "describe_node.names: 65 is above the limit of 64");
}

TEST_CASE("node wire: a refused password is not repeated", "[codec]") {
  const KnownNode self{"server1", {}, 2224, std::string(64, 'a')};
  const auto why = [&](const std::string& password) {
    return refusal(decode_node_request(encode(NodeRequest{1, "", PairByPassword{self, "hacluster", password}})));
  };
  CHECK(why(std::string("geheim\0x", 8)) == "pair_by_password.password: '<hidden>' is not without NUL");
  CHECK(why(std::string(513, 'x')) == "pair_by_password.password: 513 is above the limit of 512");
}

TEST_CASE("node wire: a fence key is at most as long as its file", "[codec]") {
  const NodeReply reply{1, {}, FenceKey{std::string(32, 'p'), std::string(4097, 'k')}};
  CHECK(refusal(decode_node_reply(encode(reply))) == "fence_key.key: 4097 is above the limit of 4096");
}

TEST_CASE("node wire: wiping reaches each secret, and nothing else", "[codec]") {
  const NodeFile key{FileKind::fence_key, "hidden"};
  v1::NodeRequest request;
  StageChange change;
  change.files = {key, key};
  v1::put(request, NodeRequest{1, "kept", change});
  v1::NodeReply reply;
  FileState file;
  file.content = "hidden";
  file.sha256 = "kept";
  v1::put(reply, NodeReply{1, {}, file});
  const auto check_wiping = [](auto& wire) {
    CHECK_THAT(wire.SerializeAsString(), Catch::Contains("hidden"));
    v1::wipe(wire);
    CHECK_THAT(wire.SerializeAsString(), Catch::Contains("kept") && !Catch::Contains("hidden"));
  };
  check_wiping(request);
  check_wiping(reply);
}
