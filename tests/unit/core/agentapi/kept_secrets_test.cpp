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

std::string named(char letter) {
  return secret_reference(std::string(32, letter));
}

/// One line for each hexadecimal digit.
std::string lines(std::string_view letters) {
  std::string text;
  for (const char letter : letters) text += line(named(letter), "value");
  return text;
}

/// The file is full with `kept`.
AddedSecrets added_to_full(std::string_view kept, const OfferedSecrets& offer, const std::optional<SecretUse>& use) {
  return add_secrets(lines(kept), offer, lines(kept).size(), [&] { return use; }).value();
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

TEST_CASE("kept secrets: more are added, none is replaced, and duetd is not asked while there is room", "[agentapi]") {
  const AskSecretUse never = [] {
    FAIL("the use was asked for");
    return std::optional<SecretUse>{};
  };
  const std::string kept = line(one, "first");
  const auto both = add_secrets(kept, {line(two, "second") + line(one, "forged")}, 1000, never);
  REQUIRE(both);
  CHECK(both->file.view() == line(two, "second") + kept);
  CHECK(add_secrets(both->file.view(), {both->file.view()}, 1000, never)->file == both->file);
  CHECK(add_secrets(kept, {"", line(two, "second")}, 1000, never)->file == both->file);
  CHECK_FALSE(add_secrets(kept, {"no secret\n"}, 1000, never));
  CHECK_FALSE(add_secrets(kept, {"", one + "\n"}, 1000, never));
}

TEST_CASE("kept secrets: what nothing names goes first, then the oldest of the history, never a present one",
          "[agentapi]") {
  // 4 was set before 3, but a later commit names it.
  const SecretUse use{{named('5')}, {{named('5'), named('4')}, {named('3')}}};
  CHECK(added_to_full("12345", {lines("a")}, use).file.view() == lines("a1345"));
  CHECK(added_to_full("12345", {lines("ab")}, use).file.view() == lines("ab345"));
  CHECK(added_to_full("12345", {lines("abc")}, use).file.view() == lines("abc45"));
  const AddedSecrets last = added_to_full("12345", {lines("abcd")}, use);
  CHECK(last.file.view() == lines("abcd5"));
  CHECK_FALSE(last.lack);
  const AddedSecrets too_many = added_to_full("12345", {lines("abcde")}, use);
  CHECK(too_many.file.view() == lines("abcd5"));
  CHECK(too_many.lack.value().code == Errc::limit);
}

TEST_CASE("kept secrets: a secret whose commit is still to come stays", "[agentapi]") {
  const SecretUse use{{named('3')}, {{named('2')}}};
  CHECK(added_to_full("123", {lines("a"), "", {named('1')}}, use).file.view() == lines("a13"));
  const AddedSecrets refused = added_to_full("13", {lines("a"), "", {named('1')}}, use);
  CHECK(refused.file.view() == lines("13"));
  CHECK(refused.lack.value().code == Errc::limit);
}

TEST_CASE("kept secrets: while their use is unknown none is dropped", "[agentapi]") {
  const AddedSecrets refused = added_to_full("123", {lines("a")}, std::nullopt);
  CHECK(refused.file.view() == lines("123"));
  CHECK(refused.lack.value().code == Errc::busy);
  CHECK_FALSE(added_to_full("123", {lines("1"), lines("a")}, std::nullopt).lack);
}

TEST_CASE("kept secrets: the spare lines of the other node displace only what counts less here", "[agentapi]") {
  const SecretUse use{{named('3'), named('b')}, {{named('2')}}};
  CHECK(added_to_full("123", {"", lines("a")}, use).file.view() == lines("123"));
  CHECK(added_to_full("123", {"", lines("ab")}, use).file.view() == lines("b23"));
}
