// SPDX-License-Identifier: Apache-2.0
// The calls and results of a batch, also when they are cut off.
#include "core/agentapi/ocf_batch.hpp"

#include "core/agentapi/ocf_agent.hpp"
#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("ocf batch: each complete call is an environment", "[agentapi]") {
  std::string calls;
  append_batch_call(calls, {"OCF_RESKEY_ip=10.0.0.1", "OCF_RESKEY_iflabel=a b\nc"});
  append_batch_call(calls, {"OCF_RESKEY_ip=10.0.0.2"});
  const auto all = split_batch_calls(calls);
  REQUIRE(all.size() == 2);
  CHECK(OcfEnvironment{all[0].data()}.parameter("iflabel") == "a b\nc");
  CHECK(OcfEnvironment{all[1].data()}.parameter("ip") == "10.0.0.2");
  CHECK_FALSE(OcfEnvironment{all[1].data()}.parameter("iflabel"));
  calls.pop_back();
  CHECK(split_batch_calls(calls).size() == 1);
}

TEST_CASE("ocf batch: only complete and well-formed results count", "[agentapi]") {
  const std::vector<BatchResult> results{{3, 0, ""}, {0, 7, "two\nlines 1 0\n"}, {1, std::nullopt, ""}};
  std::string text;
  for (const BatchResult& result : results) text += encode_batch_result(result);
  CHECK(parse_batch_results(text) == results);
  CHECK(parse_batch_results(text + "2 0 half") == results);
  for (const char* bad : {"", "2", "2 0", "x 0 ", "2 256 ", "2  "})
    CHECK(parse_batch_results((std::string{bad} + '\0').append(text)) == results);
}
