// SPDX-License-Identifier: Apache-2.0
// What fence agents print for `list`, in each form of the field, and UUIDs of machines.
#include "core/fencing/target_list.hpp"

#include "core/base/uuid.hpp"
#include "tests/catch.hpp"

using namespace duet;

TEST_CASE("target list: names, aliases, UUIDs, also names with blanks", "[fencing]") {
  const auto targets = parse_target_list(
      "Node 1                           8C1F0000-1111-2222-3333-444455556666 on\n"
      "\n"
      "vm4,alias4\n"
      "vm5,alias5,on\r\n"
      "plain some remark\n"
      "web,8c1f0000-1111-2222-3333-444455557777");
  REQUIRE(targets.size() == 5);
  CHECK(targets[0].name == "Node 1");
  CHECK(targets[0].uuid == "8c1f0000-1111-2222-3333-444455556666");
  CHECK(targets[1].alias == "alias4");
  CHECK(targets[2].alias == "alias5");
  CHECK(targets[3].name == "plain");
  CHECK(targets[4].uuid == "8c1f0000-1111-2222-3333-444455557777");
  for (const char* word : {"Node 1", "node 1", "8c1f0000-1111-2222-3333-444455556666", "alias5", "vm4", "web"}) {
    CAPTURE(word);
    CHECK(lists(targets, word));
  }
  for (const char* word : {"Node", "", "vm", "on", "remark"}) CHECK_FALSE(lists(targets, word));
}

TEST_CASE("target list: foreign text of any size has an end", "[fencing]") {
  std::string flood;
  for (int i = 0; i < 5000; ++i) flood += "vm" + std::to_string(i) + "\n";
  CHECK(parse_target_list(flood).size() == 1000);
  CHECK(parse_target_list("").empty());
  CHECK(parse_target_list(",,,\n , \n").empty());
}

TEST_CASE("uuid: the form, and the byte order of old firmware", "[fencing]") {
  CHECK(is_uuid("8c1f0000-1111-2222-3333-444455556666"));
  CHECK_FALSE(is_uuid("8c1f0000-1111-2222-3333-44445555666"));
  CHECK_FALSE(is_uuid("8c1f0000x1111-2222-3333-444455556666"));
  CHECK_FALSE(is_uuid("8c1g0000-1111-2222-3333-444455556666"));
  CHECK(same_machine("00112233-4455-6677-8899-aabbccddeeff", "00112233-4455-6677-8899-aabbccddeeff"));
  CHECK(same_machine("00112233-4455-6677-8899-aabbccddeeff", "33221100-5544-7766-8899-aabbccddeeff"));
  CHECK_FALSE(same_machine("00112233-4455-6677-8899-aabbccddeeff", "33221100-5544-7766-8899-aabbccddeefe"));
  CHECK_FALSE(same_machine("", ""));
}
