// SPDX-License-Identifier: Apache-2.0
// A greeting is judged by its first nine bytes, at the first one that is wrong.
#include "platform/tls/client_hello.hpp"

#include "platform/tls/session.hpp"
#include "tests/catch.hpp"
#include "tests/unit/platform/tls/key_files.hpp"

using namespace duet;
using namespace duet::tls;

namespace {

Bytes greeting() {
  auto context = make_context(test::new_identity(), Role::client);
  REQUIRE(context);
  auto session = Session::create(*context, Role::client);
  REQUIRE(session);
  return (*session)->take_output();
}

}  // namespace

TEST_CASE("client hello: ours is whole at its last byte, not before and not only then", "[tls]") {
  Bytes bytes = greeting();
  CHECK(bytes.size() < 400);
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    CAPTURE(size);
    const auto part = has_client_hello(ByteView{bytes}.first(size));
    REQUIRE(part);
    CHECK_FALSE(*part);
  }
  CHECK(has_client_hello(bytes) == true);
  bytes.push_back(0);
  CHECK(has_client_hello(bytes) == true);
}

TEST_CASE("client hello: what cannot become one is refused at its first wrong byte", "[tls]") {
  struct Row {
    const char* name;
    Bytes begin;
  };
  const Row row = GENERATE(values<Row>({
      {"HTTP", {'G'}},
      {"SSL 2", {0x80}},
      {"another message", {22, 3, 1, 0, 100, 2}},
      {"a record without a message", {22, 3, 1, 0, 4}},
      {"longer than any greeting", {22, 3, 1, 0x20, 0}},
      {"a message of 128 KiB", {22, 3, 1, 0, 100, 1, 2, 0, 0}},
      {"in two records", {22, 3, 1, 0, 100, 1, 0, 0, 200}},
  }));
  DYNAMIC_SECTION(row.name) {
    CHECK_FALSE(has_client_hello(row.begin));
    const auto before = has_client_hello(ByteView{row.begin}.first(row.begin.size() - 1));
    REQUIRE(before);
    CHECK_FALSE(*before);
  }
}
