// SPDX-License-Identifier: Apache-2.0
// S26: which addresses are asked for, and how often.
#include "core/node/resources/address_questions.hpp"

#include "core/agentapi/address_probes.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/base/format.hpp"
#include "tests/unit/core/node/stateless_pair.hpp"

namespace duet::test {

TEST_CASE_METHOD(StatelessPair, "address questions: no second has more packets than a switch accepts", "[node][S26]") {
  const int addresses = GENERATE(1, 2, 3, 5, 8);
  for (int number = 2; number <= addresses; ++number) {
    Primitive address = primitive(formatted("ip{}", number));
    address.agent.type = "IPaddr2";
    address.parameters["ip"] = formatted("192.0.2.{}", number);
    change({CreateResource{address, GroupPlace{"web", {}, {}}}});
  }
  node(other).hears = GENERATE(Hearing::silent, Hearing::answered);
  node(other).questions.clear();
  wire_cut = true;
  std::vector<std::size_t> sent_until;  // by steps of 50 ms
  for (int step = 0; step < 120; ++step) {
    advance(50ms, 10ms);
    std::size_t packets = 0;
    for (const AskForAddresses& one : node(other).questions)
      if (one.question < duet::node::question_base(duet::node::Asker::rehearsal))
        packets += one.addresses.size() * probe_rounds(one.addresses.size());
    sent_until.push_back(packets);
  }
  CHECK(node(other).questions.size() >= 4);
  for (std::size_t step = 19; step < sent_until.size(); ++step)
    CHECK(sent_until[step] - sent_until[step - 19] <= probes_per_second);
}

TEST_CASE_METHOD(StatelessPair, "address questions: a label is no part of the interface's name", "[node][S26]") {
  change({UpdateResource{"ip", {{"nic", "eth0:1"}}, {}, {}}});
  lose(active);
  pass(1s);
  CHECK(node(other).questions.back().addresses.at(0).nic == "eth0");
}

TEST_CASE_METHOD(StatelessPair, "address questions: an address that will not start holds nothing back", "[node][S26]") {
  Primitive former = primitive("former");
  former.agent.type = "IPaddr2";
  former.parameters["ip"] = "192.0.2.2";
  Primitive last = former;
  last.id = "last";
  last.parameters["ip"] = "192.0.2.3";
  former.meta["target-role"] = "Stopped";
  change({CreateResource{former, GroupPlace{"web", {}, {}}}, CreateResource{last, GroupPlace{"web", {}, {}}}});
  node(other).questions.clear();
  lose(active);
  pass(1s);
  REQUIRE(node(other).questions.front().addresses.size() == 1);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "address questions: duplicate_check=false and check-carrier=false count",
                 "[node][S26]") {
  SECTION("no question") {
    change({UpdateResource{"ip", {{"duplicate_check", "false"}}, {}, {}}});
    node(other).hears = Hearing::answered;
  }
  SECTION("no carrier") {
    change({UpdateResource{"ip", {}, {{"check-carrier", "false"}}, {}}});
    node(other).hears = Hearing::unsent;
    node(other).link = InterfaceFault::no_carrier;
  }
  lose(active);
  pass(1s);
  CHECK(changes(other) == Calls{"start ip", "start proxy"});
}

TEST_CASE_METHOD(StatelessPair, "address questions: Duet's agent does not ask again", "[node][S26]") {
  Primitive own = primitive("own");
  own.agent = {"ocf", "duet", "IPaddr2"};
  own.parameters["ip"] = "192.0.2.2";
  change({CreateResource{own, GroupPlace{"web", {}, {}}}});
  CHECK_FALSE(node(active).start_meta.at("own").contains(was_asked_name));
  lose(active);
  pass(1s);
  CHECK(node(other).start_meta.at("own").contains(was_asked_name));
}

}  // namespace duet::test
