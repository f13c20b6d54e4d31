// SPDX-License-Identifier: Apache-2.0
// Names of units become parts of paths on the machine that is asked.
#include "core/codec/examination_wire.hpp"

#include "core/codec/node_codec.hpp"
#include "core/codec/node_wire.hpp"
#include "tests/unit/core/codec/exchange.hpp"

using namespace duet;

TEST_CASE("examination wire: a unit is named, no path", "[codec]") {
  const auto why = [](const std::string& unit) {
    const NodeRequest request{1, "", DescribeNode{{}, ExamineMachine{{unit}, {}}}};
    const auto decoded = decode_node_request(encode(request));
    return decoded ? std::string{} : decoded.error().why;
  };
  CHECK(why("haproxy.service").empty());
  CHECK(why("getty@tty1.service").empty());
  CHECK(why("dev-disk-by\\x2did.device").empty());
  for (const std::string unit : {"", "../../etc/passwd", "a/b.service", "..", "a b", "a\nb"}) {
    CAPTURE(unit);
    CHECK_THAT(why(unit), Catch::Contains("describe_node.examine.units[0]"));
  }
}

TEST_CASE("examination wire: a check brings no other variable into the environment of root", "[codec]") {
  const auto is_taken = [](const std::string& name) {
    const ExamineMachine wanted{{}, {}, {}, {TryCheck{{{"check-script", "alive"}, {name, "1"}}}}};
    return decode_node_request(encode(NodeRequest{1, "", DescribeNode{{}, wanted}})).has_value();
  };
  CHECK(is_taken("check-failures"));
  CHECK_FALSE(is_taken("PATH"));
}

TEST_CASE("examination wire: 1,000 resources are examined, also beside 0.6.0", "[codec]") {
  ExamineMachine wanted;
  NodeFacts facts{.name = "a", .version = "1"};
  Examination& found = facts.examined.emplace();
  for (std::size_t i = 0; i < limits::resources; ++i) {
    const std::string name = "n" + std::to_string(i);
    for (auto* list : {&wanted.units, &wanted.vacant, &wanted.agents}) list->push_back(name + ".service");
    facts.addresses.push_back({"eth0", name, 1500});
    found.units.emplace_back().name = name + ".service";
    found.occupied.push_back({name, name});
    found.agents.emplace_back().agent = name;
  }
  test::round_trip(NodeRequest{1, "", DescribeNode{{}, wanted}}, decode_node_request);
  NodeReply reply;
  reply.number = 1;
  reply.body = facts;
  test::round_trip(reply, decode_node_reply);

  // 0.6.0 refuses long lists in the fields in which it sends their beginnings.
  v1::ExamineMachine question;
  put(question, wanted);
  CHECK(question.first_units_size() + question.first_vacant_size() + question.first_agents_size() == 0);
  v1::NodeFacts answer;
  put(answer, facts);
  v1::Examination& part = *answer.mutable_examined();
  CHECK(answer.first_addresses_size() + part.first_units_size() + part.first_occupied_size() == 0);
  const auto split = [](auto* first, auto* rest, int count) {
    first->Assign(rest->begin(), rest->begin() + count);
    rest->DeleteSubrange(0, count);
  };
  const std::string whole = question.SerializeAsString() + answer.SerializeAsString();
  split(question.mutable_first_units(), question.mutable_units(), 256);
  split(question.mutable_first_vacant(), question.mutable_vacant(), 64);
  split(question.mutable_first_agents(), question.mutable_agents(), 512);
  split(answer.mutable_first_addresses(), answer.mutable_addresses(), 64);
  split(part.mutable_first_units(), part.mutable_units(), 256);
  split(part.mutable_first_occupied(), part.mutable_occupied(), 64);
  split(part.mutable_first_agents(), part.mutable_agents(), 512);
  const auto taken_and_put = []<class Wire>(const Wire& wire, auto value) {
    v1::Check check;
    take(check, wire, value);
    CHECK(check.ok());
    Wire again;
    put(again, value);
    return again.SerializeAsString();
  };
  CHECK((taken_and_put(question, ExamineMachine{}) + taken_and_put(answer, NodeFacts{}) == whole));
}
