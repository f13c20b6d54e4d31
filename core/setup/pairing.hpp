// SPDX-License-Identifier: Apache-2.0
// Pairing of two machines by a one-time code (SEC-TLS 2a). The administrator carries the code from the
// joining machine to the other one; both then prove over TLS that they know it, each with the public keys that it sees,
// so that a machine in the middle has nothing to pass on. Pure: randomness, time and the session come in as values.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/digest.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace duet::setup {

inline constexpr Duration pairing_lifetime = 10min;
inline constexpr unsigned pairing_tries = 5;  ///< wrong proofs after which a code is void

using PairingRandom = std::array<std::uint8_t, 16>;  ///< from the kernel: 128 bits
/// Made from the code, which is kept nowhere. Whoever has it can prove the code, so it is a secret too.
using PairingKey = Sha256;

/// Seven groups of four: "8FQZ-...". Digits and capital letters without I, L, O and U.
[[nodiscard]] std::string pairing_code(const PairingRandom& random);

/// From what somebody typed: any case, dashes and blanks anywhere or nowhere, O for 0, I and L for 1.
/// Error: invalid_argument for what is no code. A mistyped one is found out in 4095 of 4096 cases, before it costs a
/// try.
[[nodiscard]] Result<PairingKey> pairing_key(std::string_view code);

/// What both ends of one TLS connection know of it and nobody else's connection has.
struct PairingSession {
  std::string exporter;  ///< keying material of this session (RFC 5705), 32 bytes
  std::string caller;    ///< SHA-256 of the public key, 64 hexadecimal digits: who opened the connection
  std::string answerer;  ///< and the one with the code
};
enum class PairingSide : std::uint8_t { caller, answerer };

/// 32 bytes; different for each side, so that none can be sent back.
[[nodiscard]] std::string pairing_proof(const PairingKey& key, PairingSide side, const PairingSession& session);
/// Compares in a time that does not depend on the content.
[[nodiscard]] bool same_proof(std::string_view proof, std::string_view expected);

/// The joining machine's side: which code counts, for how long, how many tries. It pairs with one machine; that one may
/// ask again, since the answer may have been lost.
class PairingOffer {
 public:
  /// `machine` is the name that errors call this machine by, `command` what makes a new code there.
  explicit PairingOffer(std::string machine, std::string command = "duet token")
      : machine_{std::move(machine)}, command_{std::move(command)} {}

  /// A new code; the one before it is void.
  void open(const PairingKey& key, Instant now);

  /// The caller's proof is right: our own, to be sent back. Error: refused. The reason is told to those who have the
  /// code; all others learn no more than that theirs is wrong.
  [[nodiscard]] Result<std::string> accept(Instant now, const PairingSession& session, std::string_view proof);

  /// This machine is forgotten here. If it has used the code, that is void: else it could pair itself again.
  void withdraw(std::string_view fingerprint);

 private:
  struct Offer {
    PairingKey key{};
    Instant since;
    unsigned wrong = 0;
    std::string used_by = {};  ///< fingerprint; empty: not used yet
    bool withdrawn = false;
  };
  std::string machine_;
  std::string command_;
  std::optional<Offer> offer_;
};

}  // namespace duet::setup
