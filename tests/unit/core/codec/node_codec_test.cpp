// SPDX-License-Identifier: Apache-2.0
// What one duet-admind asks of another, and its replies.
#include "core/codec/node_codec.hpp"

#include "tests/unit/core/codec/exchange.hpp"
#include "tests/unit/core/codec/samples.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("node codec: every request and reply comes back as it was", "[codec]") {
  Variation variation;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    for (std::size_t alternative = 0; alternative < std::variant_size_v<NodeRequestBody>; ++alternative) {
      CAPTURE(alternative, seed);
      const NodeRequest request = Generator{seed}.node_request(alternative);
      REQUIRE(request.body.index() == alternative);
      round_trip(request, decode_node_request);
      variation.see(request);
    }
    for (std::size_t alternative = 0; alternative < std::variant_size_v<NodeReplyBody>; ++alternative) {
      CAPTURE(alternative, seed);
      const NodeReply reply = Generator{seed}.node_reply(alternative);
      REQUIRE(reply.body.index() == alternative);
      round_trip(reply, decode_node_reply);
      variation.see(reply);
    }
  }
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    const AdmindState state = Generator{seed}.admind_state();
    round_trip(state, decode_admind_state);
    variation.see(state);
  }
  CHECK(variation.never_varied() == std::vector<std::string>{});
}

TEST_CASE("node codec: lengths and bytes of every request and reply", "[codec]") {
  for (const auto& [name, request] : sample_node_requests()) {
    CAPTURE(name);
    const Bytes bytes = round_trip(request, decode_node_request);
    refuses_other_lengths(bytes, decode_node_request);
    check_vector("node.hex", "request-" + name, bytes);
  }
  for (const auto& [name, reply] : sample_node_replies()) {
    CAPTURE(name);
    const Bytes bytes = round_trip(reply, decode_node_reply);
    refuses_other_lengths(bytes, decode_node_reply);
    check_vector("node.hex", "reply-" + name, bytes);
  }
  const Bytes state = round_trip(sample_admind_state(), decode_admind_state);
  refuses_other_lengths(state, decode_admind_state);
  check_vector("node.hex", "state", state);
  AdmindState with_jobs = sample_admind_state();
  const PlannedJob job{PlannedJob::Kind::rollout,          "roll-out of a.cfg", std::string(32, 'd'), "root@server1",
                       PlannedJob::State::failed,          1'700'000'000'123,   1'700'000'002'456,    "summary",
                       Error{Errc::refused, "a", "b", "c"}};
  with_jobs.jobs = {{job, true, true}};
  check_vector("node.hex", "state-with-jobs", round_trip(with_jobs, decode_admind_state));
  check_vector("node.hex", "request-job-list", round_trip(NodeRequest{16, "", JobList{{job}}}, decode_node_request));
}
