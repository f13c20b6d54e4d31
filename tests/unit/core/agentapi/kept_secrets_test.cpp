// SPDX-License-Identifier: Apache-2.0
// Secrets that a node keeps: references, the file, what is put back.
#include "core/agentapi/kept_secrets.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {

const std::string one = secret_reference(std::string(32, '1'));
const std::string two = secret_reference(std::string(32, '2'));

std::string line(const std::string& reference, const std::string& value) {
  return std::string{secret_line(reference, value).value().view()};
}

}  // namespace

TEST_CASE("kept secrets: a reference has one form, and what is no secret's reference stays as it is", "[agentapi]") {
  CHECK(is_secret_reference(one));
  CHECK_FALSE(is_secret_reference("secret:"));
  CHECK_FALSE(is_secret_reference("secret:" + std::string(31, '1')));
  CHECK_FALSE(is_secret_reference("secret:" + std::string(32, 'A')));
  CHECK_FALSE(is_secret_reference(one + "\n"));
  std::map<std::string, std::string> parameters{{"passwd", "plain"}, {"port", "Node1"}};
  CHECK_FALSE(refers_to_secret(parameters));
  CHECK(reveal_secrets(parameters, ""));
  CHECK(parameters.at("passwd") == "plain");
}

TEST_CASE("kept secrets: what was kept comes back for its reference, one that is not here is an error", "[agentapi]") {
  const std::string kept = line(one, "with blanks = and #") + line(two, "other");
  std::map<std::string, std::string> parameters{{"passwd", one}, {"port", "Node1"}};
  CHECK(refers_to_secret(parameters));
  REQUIRE(reveal_secrets(parameters, kept));
  CHECK(parameters == std::map<std::string, std::string>{{"passwd", "with blanks = and #"}, {"port", "Node1"}});
  parameters["passwd"] = secret_reference(std::string(32, '3'));
  const auto missing = reveal_secrets(parameters, kept);
  REQUIRE_FALSE(missing);
  CHECK(missing.error().code == Errc::not_found);
  CHECK(missing.error().what == "the secret of passwd");
  CHECK(reference_to(kept, "other") == two);
  CHECK(reference_to(kept, "oth").empty());
  CHECK(kept_values(kept) == std::vector<std::string>{"with blanks = and #", "other"});
}

TEST_CASE("kept secrets: a value that would break the file is refused", "[agentapi]") {
  CHECK(secret_line(one, std::string(512, 'x')));
  for (const std::string& bad : {std::string{}, std::string{"a\nb"}, std::string("a\0b", 3), std::string(513, 'x')}) {
    CHECK_FALSE(secret_line(one, bad));
  }
}

TEST_CASE("kept secrets: more are added, none is replaced, the oldest go when there is no room", "[agentapi]") {
  const std::string kept = line(one, "first");
  const auto both = add_secrets(kept, line(two, "second") + line(one, "forged"), 1000);
  REQUIRE(both);
  CHECK(both->view() == line(two, "second") + kept);
  CHECK(add_secrets(both->view(), both->view(), 1000).value() == *both);
  CHECK(add_secrets(kept, line(two, "second"), kept.size() + 5).value().view() == line(two, "second"));
  CHECK_FALSE(add_secrets(kept, "no secret\n", 1000));
  CHECK_FALSE(add_secrets(kept, one + "\n", 1000));
}
