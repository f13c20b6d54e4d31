// SPDX-License-Identifier: Apache-2.0
// Code: 128 random bits and 12 for checking, in Crockford's base 32. Proof: HMAC-SHA-256.
#include "core/setup/pairing.hpp"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include <vector>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"

namespace duet::setup {

namespace {

constexpr std::string_view alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t code_digits = 28;  // of 5 bits: 128 + 12
constexpr std::size_t group_digits = 4;

Sha256 labelled(std::string_view label, ByteView random) {
  Bytes data{label.begin(), label.end()};
  data.append_range(random);
  const Sha256 digest = sha256(data);
  OPENSSL_cleanse(data.data(), data.size());
  return digest;
}

/// The random bytes and, behind them, 12 bits by which a typing error shows.
std::array<std::uint8_t, 18> with_check(const PairingRandom& random) {
  const Sha256 check = labelled("duet pairing check", random);
  std::array<std::uint8_t, 18> bytes{};
  std::copy(random.begin(), random.end(), bytes.begin());
  bytes[16] = check[0];
  bytes[17] = check[1] & 0xF0U;
  return bytes;
}

/// 0 .. 31, or nullopt for what is in no code.
std::optional<std::uint8_t> digit_of(char typed) {
  char letter = typed >= 'a' && typed <= 'z' ? static_cast<char>(typed - 'a' + 'A') : typed;
  if (letter == 'O') letter = '0';
  if (letter == 'I' || letter == 'L') letter = '1';
  const std::size_t place = alphabet.find(letter);
  if (place == std::string_view::npos) return std::nullopt;
  return static_cast<std::uint8_t>(place);
}

Result<std::vector<std::uint8_t>> digits_of(std::string_view code) {
  std::vector<std::uint8_t> digits;
  for (const char typed : code) {
    if (typed == '-' || typed == ' ') continue;
    const auto digit = digit_of(typed);
    if (!digit || digits.size() == code_digits) {
      return fail(Errc::invalid_argument, "this is not a pairing code",
                  "a code has seven groups of four letters and digits", "copy the line that 'duet token' printed");
    }
    digits.push_back(*digit);
  }
  if (digits.size() == code_digits) return digits;
  return fail(Errc::invalid_argument, "the pairing code is not complete",
              formatted("{} of {} letters and digits", digits.size(), code_digits),
              "copy the line that 'duet token' printed");
}

}  // namespace

std::string pairing_code(const PairingRandom& random) {
  const auto bytes = with_check(random);
  std::string code;
  for (std::size_t digit = 0; digit < code_digits; ++digit) {
    if (digit != 0 && digit % group_digits == 0) code += '-';
    const std::size_t bit = 5 * digit;
    const unsigned next = bit / 8 + 1 < bytes.size() ? bytes[bit / 8 + 1] : 0U;
    const unsigned pair = unsigned{bytes[bit / 8]} << 8U | next;
    code += alphabet[pair >> (11 - bit % 8) & 31U];
  }
  return code;
}

Result<PairingKey> pairing_key(std::string_view code) {
  const auto digits = DUET_TRY(digits_of(code));
  std::array<std::uint8_t, 18> bytes{};
  for (std::size_t bit = 0; bit < 5 * code_digits; ++bit) {
    const unsigned set = digits[bit / 5] >> (4 - bit % 5) & 1U;
    bytes[bit / 8] = static_cast<std::uint8_t>(bytes[bit / 8] | set << (7 - bit % 8));
  }
  PairingRandom random{};
  std::copy_n(bytes.begin(), random.size(), random.begin());
  if (with_check(random) != bytes) {
    return fail(Errc::invalid_argument, "the pairing code has a typing error", "its check digits do not match",
                "compare it with what 'duet token' printed");
  }
  return labelled("duet pairing key", random);
}

std::string pairing_proof(const PairingKey& key, PairingSide side, const PairingSession& session) {
  std::string data = side == PairingSide::caller ? "duet pairing: caller" : "duet pairing: answerer";
  for (const std::string* part : {&session.exporter, &session.caller, &session.answerer}) {
    data += '\0' + std::to_string(part->size()) + ':' + *part;  // so that no two sessions give the same bytes
  }
  std::string proof(32, '\0');
  unsigned length = 0;
  const auto* done = HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), as_bytes(data).data(), data.size(),
                          reinterpret_cast<unsigned char*>(proof.data()), &length);
  DUET_INVARIANT(done != nullptr && length == proof.size());
  return proof;
}

bool same_proof(std::string_view proof, std::string_view expected) {
  return proof.size() == expected.size() && CRYPTO_memcmp(proof.data(), expected.data(), expected.size()) == 0;
}

void PairingOffer::open(const PairingKey& key, Instant now) {
  offer_ = Offer{.key = key, .since = now};
}

Result<std::string> PairingOffer::accept(Instant now, const PairingSession& session, std::string_view proof) {
  const auto refuse = [&](std::string why) {
    return std::unexpected{Error{Errc::refused, formatted("{} refused the code", machine_), std::move(why),
                                 formatted("on {}: {}", machine_, command_), MessageId::code_refused}};
  };
  if (!offer_) return refuse("no code has been generated there since duet-admind started");
  if (!same_proof(proof, pairing_proof(offer_->key, PairingSide::caller, session))) {
    ++offer_->wrong;
    return refuse("it is not the most recent code generated there");
  }
  if (offer_->wrong >= pairing_tries) {
    return refuse(formatted("it was invalidated by {} wrong attempts", offer_->wrong));
  }
  if (now - offer_->since > pairing_lifetime) {
    const auto minutes = std::chrono::floor<std::chrono::minutes>(now - offer_->since).count();
    return refuse(formatted("it was generated {} minutes ago and expired after 10", minutes));
  }
  if (offer_->withdrawn) return refuse("the machine that used it has since been deauthorized there");
  if (!offer_->used_by.empty() && offer_->used_by != session.caller) return refuse("another machine has used it");
  offer_->used_by = session.caller;
  return pairing_proof(offer_->key, PairingSide::answerer, session);
}

void PairingOffer::withdraw(std::string_view fingerprint) {
  if (offer_ && offer_->used_by == fingerprint) offer_->withdrawn = true;
}

}  // namespace duet::setup
