// SPDX-License-Identifier: Apache-2.0
// Changes that do not fit into one message.
#include "core/codec/stream_codec.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

std::vector<ConfigEdit> stopped_resources(int count, std::size_t text) {
  std::vector<ConfigEdit> edits;
  for (int i = 0; i < count; ++i) {
    Primitive one = primitive("r" + std::to_string(i));
    one.meta = {{"target-role", "Stopped"}, {"description", std::string(text, 'x')}};
    edits.emplace_back(CreateResource{one, {}});
  }
  return edits;
}

}  // namespace

TEST_CASE("large proposals: one commit from messages of the usual size", "[node]") {
  Serving pair;
  pair.spy = [](const StreamMessage& message) { REQUIRE(encode(message).size() <= stream_message_max); };
  const auto before = pair.node(n4).core->committed().position.index;
  const auto edits = GENERATE(stopped_resources(20, 8000), std::vector(1001, timeout_edit("70s").front()));
  CHECK_FALSE(pair.edit(n1, edits).error);
  CHECK(pair.node(n4).core->committed().position.index == before + 1);
  CHECK(pair.node(n4).core->committed() == pair.node(n1).core->committed());
}

TEST_CASE("large proposals: one that a new ring cuts short changes nothing, and can be repeated", "[node]") {
  Serving pair;
  pair.spy = [&](const StreamMessage& message) {
    const auto* chunk = std::get_if<ProposalChunk>(&message.body);
    pair.wire_cut = pair.wire_cut || (chunk != nullptr && chunk->offset > 0);
  };
  AdminRequest request = another_change();
  request.body = stopped_resources(20, 8000);
  const auto client = pair.ask(n1, request);
  pair.run();
  REQUIRE(pair.node(n4).core->committed().config.primitives.size() == 2);
  pair.spy = [](const StreamMessage&) {};
  pair.wire_cut = false;
  pair.meet();
  pair.advance(2s);
  CHECK(pair.node(n1).answers.at(client).error.value_or(Error{}).code == Errc::busy);
  REQUIRE(pair.node(n4).core->committed().config.primitives.size() == 2);
  CHECK_FALSE(pair.edit(n1, stopped_resources(20, 8000)).error);
  CHECK(pair.node(n4).core->committed().config.primitives.size() == 22);
}

TEST_CASE("large proposals: the check before a stop meets every refusal but that the resource runs", "[node]") {
  Serving pair;
  const auto refusal = [&](std::vector<ConfigEdit> edits, bool dry_run) {
    AdminRequest request = another_change();
    edits.emplace_back(DeleteObjects{{"haproxy"}, false});
    request.body = edits;
    request.dry_run = dry_run;
    request.stops_first = true;
    const auto client = pair.ask(n1, request);
    pair.run();
    return pair.node(n1).answers.at(client).error.value_or(Error{}).what;
  };
  CHECK(refusal({}, true).empty());
  CHECK_THAT(refusal({}, false), Catch::Contains("may be running"));
  CHECK(refusal(stopped_resources(600, 8000), true) == "the configuration would be too large");
}

}  // namespace duet::test
