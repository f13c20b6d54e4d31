// SPDX-License-Identifier: Apache-2.0
// The answering side of pairing; the asking one is pair_hosts.cpp.
#include "daemon/admind/pairing/pairing_desk.hpp"

#include <algorithm>
#include <thread>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/message/request_traits.hpp"
#include "platform/clock/clock.hpp"
#include "platform/clock/random.hpp"

namespace duet::admind {

std::string open_with_new_code(setup::PairingOffer& offer) {
  setup::PairingRandom random{};
  fill_random(random);
  std::string code = setup::pairing_code(random);
  offer.open(setup::pairing_key(code).value(), boot_now());
  return code;
}

std::string PairingDesk::make_code() {
  const std::lock_guard lock{mutex_};
  std::string code = open_with_new_code(offer_);
  code_sha256_ = to_hex(sha256(as_bytes(code)));
  return code;
}

void PairingDesk::withdraw(const std::string& fingerprint) {
  const std::lock_guard lock{mutex_};
  offer_.withdraw(fingerprint);
}

Result<PairByCode> PairingDesk::pair(const PairByCode& request, const setup::PairingSession& session,
                                     const KnownNode& self, const std::string& source) {
  AcceptConsent consent;
  std::string proof = DUET_TRY([&] {
    const std::lock_guard lock{mutex_};
    consent.code_sha256 = code_sha256_;
    return offer_.accept(boot_now(), session, request.proof);
  }());
  DUET_TRY(remember(request.self, session, self, source));
  static_cast<void>(machine_.order(consent, order_traits(consent).limit));  // `init` tells of a consent that is missing
  return PairByCode{self, std::move(proof)};
}

Result<KnownNode> PairingDesk::pair(const PairByPassword& request, const setup::PairingSession& session,
                                    const KnownNode& self, const std::string& source) {
  {
    const std::lock_guard lock{mutex_};
    DUET_TRY(attempts_.begin(source, boot_now()));
  }
  constexpr Duration pam_limit{12s};  // duet-execd gives PAM 10 s
  const auto right = machine_.order(CheckPassword{request.user, request.password}, pam_limit);
  if (!right) {
    std::this_thread::sleep_for(1s);  // SEC-TLS 2b
    if (right.error().code != Errc::not_permitted) return std::unexpected{right.error()};
    // One answer for all reasons: a stranger must not learn what is wrong with which account.
    return fail(Errc::not_permitted, "the password was rejected", "the log of that machine has the reason",
                "there: journalctl -u duet-execd");
  }
  {
    const std::lock_guard lock{mutex_};
    attempts_.succeeded(source);
  }
  DUET_TRY(remember(request.self, session, self, source));
  return self;
}

Result<void> PairingDesk::remember(KnownNode node, const setup::PairingSession& session, const KnownNode& self,
                                   const std::string& source) {
  // Which key it has was proved by the connection; what it says of itself may only agree.
  if (node.fingerprint != session.caller) {
    return fail(Errc::refused, "pairing", "the key in the request differs from the key of the connection");
  }
  // Names are how people say which machine they mean: what is said of this one must not reach the other.
  if (node.name == self.name) {
    return fail(Errc::refused, "pairing", "both machines are called '" + self.name + "'",
                "on one of them: hostnamectl hostname NAME");
  }
  if (!std::ranges::contains(node.addresses, source)) {
    node.addresses.insert(node.addresses.begin(), source);
  }
  return memory_.trust(node);
}

}  // namespace duet::admind
