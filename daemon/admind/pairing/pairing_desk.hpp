// SPDX-License-Identifier: Apache-2.0
// PairingDesk: where strangers are paired: by the code that `duet token` has printed here, or by the password of an
// administrator of this machine (SEC-TLS 2).
#pragma once

#include <mutex>
#include <string>

#include "core/setup/pairing.hpp"
#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/pairing/attempt_limit.hpp"

namespace duet::admind {

/// A fresh code that the offer takes from now on; the one before it is void.
[[nodiscard]] std::string open_with_new_code(setup::PairingOffer& offer);

/// Any thread.
class PairingDesk {
 public:
  PairingDesk(Machine& machine, Memory& memory, const std::string& name)
      : machine_{machine}, memory_{memory}, offer_{name} {}
  PairingDesk(const PairingDesk&) = delete;
  PairingDesk& operator=(const PairingDesk&) = delete;

  /// A new code; the one before it is void.
  [[nodiscard]] std::string make_code();
  /// This key is no longer trusted: the code by which it came is void.
  void withdraw(const std::string& fingerprint);

  /// `self`: how we introduce ourselves; `source`: the address that the request came from. Quick but for the disk.
  /// Error: refused.
  Result<PairByCode> pair(const PairByCode& request, const setup::PairingSession& session, const KnownNode& self,
                          const std::string& source);
  /// As above; blocks until PAM has answered, and a second longer for a wrong password. Errors: busy (too many wrong
  /// ones), not_permitted.
  Result<KnownNode> pair(const PairByPassword& request, const setup::PairingSession& session, const KnownNode& self,
                         const std::string& source);

 private:
  Result<void> remember(KnownNode node, const setup::PairingSession& session, const KnownNode& self,
                        const std::string& source);

  Machine& machine_;
  Memory& memory_;
  std::mutex mutex_;
  setup::PairingOffer offer_;
  std::string code_sha256_;  ///< of the latest code
  AttemptLimit attempts_;
};

}  // namespace duet::admind
