// SPDX-License-Identifier: Apache-2.0
// The traits of requests: the same at each station, and without secrets.
#include "core/message/request_traits.hpp"

#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("request traits: a request that is passed on keeps its traits", "[message]") {
  const RequestTraits passed = command_traits(ReadReportOn{"server4", {}});
  CHECK(passed.text == "make a report on server4");
  CHECK(passed.limit == order_traits(ReadReport{}).limit);
}

TEST_CASE("request traits: changes are logged without their secrets, and polls are not", "[message]") {
  CHECK(node_traits(AddSecrets{"hunter2"}).text == "store agent secrets");
  CHECK(node_traits(AddSecrets{"hunter2"}).logged == Logged::everywhere);
  CHECK(node_traits(ControlReboot{RebootVerb::cancel}).logged == Logged::everywhere);
  CHECK(node_traits(ControlReboot{RebootVerb::query}).logged == Logged::never);
  CHECK(node_traits(ControlSbd{SbdVerb::read}).logged == Logged::as_command);
}
