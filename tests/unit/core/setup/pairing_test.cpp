// SPDX-License-Identifier: Apache-2.0
// One-time codes: what people type, what a machine in the middle can do with what it sees, how long a code counts.
#include "core/setup/pairing.hpp"

#include <cctype>

#include "tests/catch.hpp"

namespace duet::setup {

namespace {

constexpr PairingRandom random_bytes{0x00, 0x11, 0x22, 0x33, 0x44, 0x55, 0x66, 0x77,
                                     0x88, 0x99, 0xAA, 0xBB, 0xCC, 0xDD, 0xEE, 0xFF};
const PairingSession session{std::string(32, 'e'), std::string(64, 'a'), std::string(64, 'b')};
constexpr Instant start{100s};

PairingKey key_of(const PairingRandom& random) {
  return pairing_key(pairing_code(random)).value();
}
std::string caller_proof(const PairingKey& key, const PairingSession& seen = session) {
  return pairing_proof(key, PairingSide::caller, seen);
}

}  // namespace

TEST_CASE("pairing: a code is read however it was typed", "[setup][SEC-TLS]") {
  const std::string code = pairing_code(random_bytes);
  CHECK(code == "008J-4CT4-ANK7-F24S-NAXW-SQFE-ZXXD");  // by another implementation
  std::string typed;
  for (const char c : code) {
    if (c != '-') typed += c == '0' ? 'o' : c == '1' ? 'l' : static_cast<char>(std::tolower(c));
  }
  CHECK(pairing_key(typed).value() == pairing_key(code).value());
  CHECK(pairing_key(" " + code + " ").value() == pairing_key(code).value());
  PairingRandom other = random_bytes;
  other[15] ^= 1U;
  CHECK(key_of(other) != key_of(random_bytes));
}

TEST_CASE("pairing: typing errors are found before they cost a try", "[setup][SEC-TLS]") {
  const std::string code = pairing_code(random_bytes);
  unsigned missed = 0;
  for (std::size_t i = 0; i < code.size(); ++i) {
    for (const char wrong : std::string_view{"0123456789ABCDEFGHJKMNPQRSTVWXYZ"}) {
      std::string typed = code;
      if (typed[i] == '-' || typed[i] == wrong) continue;
      typed[i] = wrong;
      missed += pairing_key(typed).has_value() ? 1U : 0U;
    }
  }
  CHECK(missed <= 3);  // of 868, one in 4096 is expected
  for (const std::string text : {"", "0008", "UUUU-0000", "008J-4CT4-...."}) CHECK_FALSE(pairing_key(text));
  CHECK_FALSE(pairing_key(code + "0"));
}

TEST_CASE("pairing: both sides prove the code, each in its own words", "[setup][SEC-TLS]") {
  PairingOffer offer{"server4"};
  const PairingKey key = key_of(random_bytes);
  offer.open(key, start);
  const auto answer = offer.accept(start, session, caller_proof(key));
  REQUIRE(answer);
  CHECK(same_proof(*answer, pairing_proof(key, PairingSide::answerer, session)));
  CHECK_FALSE(same_proof(*answer, caller_proof(key)));
}

TEST_CASE("pairing: a machine in the middle has nothing to pass on", "[setup][SEC-TLS][V19]") {
  PairingOffer offer{"server4"};
  const PairingKey key = key_of(random_bytes);
  offer.open(key, start);
  PairingSession seen = session;  // by the caller: its own session with the one in the middle
  SECTION("another session") {
    seen.exporter[0] = 'x';
  }
  SECTION("another key of the caller") {
    seen.caller[0] = 'x';
  }
  SECTION("another key of the answerer") {
    seen.answerer[0] = 'x';
  }
  SECTION("parts that run into each other") {
    seen.caller += seen.answerer.front();
    seen.answerer.erase(0, 1);
  }
  CHECK_FALSE(offer.accept(start, session, caller_proof(key, seen)));
}

TEST_CASE("pairing: a code counts once, for ten minutes, and for five tries", "[setup][SEC-TLS]") {
  PairingOffer offer{"server4"};
  const PairingKey key = key_of(random_bytes);
  const auto why = [&](Instant now, const PairingSession& from) {
    const auto answer = offer.accept(now, from, caller_proof(key, from));
    return answer ? std::string{} : answer.error().what + ": " + answer.error().why + ": " + answer.error().fix;
  };
  CHECK_THAT(why(start, session),
             Catch::Contains("no code has been generated") && Catch::Contains("on server4: duet token"));
  offer.open(key, start);
  CHECK(why(start + 10min, session).empty());
  CHECK_THAT(why(start + 10min + 1ns, session),
             Catch::Contains("server4 refused the code: it was generated 10 minutes ago"));
  CHECK(why(start + 9min, session).empty());  // the same machine again: its answer may have been lost
  PairingSession other = session;
  other.caller = std::string(64, 'c');
  CHECK_THAT(why(start + 9min, other), Catch::Contains("another machine has used it"));

  offer.open(key, start);
  for (unsigned i = 0; i + 1 < pairing_tries; ++i) CHECK_FALSE(offer.accept(start, other, "wrong"));
  CHECK(why(start, session).empty());
  CHECK_FALSE(offer.accept(start, other, std::string(32, '\0')));
  CHECK_THAT(why(start, session), Catch::Contains("5 wrong attempts"));
}

TEST_CASE("pairing: a machine that was forgotten does not come back by the code that it has", "[setup][SEC-TLS]") {
  PairingOffer offer{"server4"};
  const PairingKey key = key_of(random_bytes);
  offer.open(key, start);
  offer.withdraw(session.caller);  // it has not used this one
  REQUIRE(offer.accept(start, session, caller_proof(key)));
  offer.withdraw(std::string(64, 'c'));
  REQUIRE(offer.accept(start, session, caller_proof(key)));
  offer.withdraw(session.caller);
  CHECK_FALSE(offer.accept(start, session, caller_proof(key)));
  offer.open(key, start);
  CHECK(offer.accept(start, session, caller_proof(key)));
}

}  // namespace duet::setup
