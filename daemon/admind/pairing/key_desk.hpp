// SPDX-License-Identifier: Apache-2.0
// KeyDesk: gives the fence key to the machines that power the nodes, each for a one-time code (ADR 0033).
#pragma once

#include <mutex>
#include <string>
#include <vector>

#include "core/base/secret_text.hpp"
#include "core/message/node_request.hpp"
#include "core/setup/pairing.hpp"

namespace duet::admind {

/// Any thread.
class KeyDesk {
 public:
  /// `machine`: the name that errors call this one by.
  explicit KeyDesk(std::string machine) : machine_{std::move(machine)} {}
  KeyDesk(const KeyDesk&) = delete;
  KeyDesk& operator=(const KeyDesk&) = delete;

  /// A new code for each of the `hosts`, in their order, for this key and nothing else; the earlier ones are void. A
  /// host may be named twice. `replaces_key`: the nodes must keep their key until every host accepts this one.
  /// `domains` go along with the key.
  [[nodiscard]] std::vector<std::string> make_codes(SecretText key, const std::vector<std::string>& hosts,
                                                    bool replaces_key, std::string domains = {});

  /// The key, for the caller's proof that it knows a code. Errors: refused; try_again, if the caller reports that it
  /// accepts the key and the nodes still wait for another host.
  [[nodiscard]] Result<FenceKey> give(const FetchFenceKey& request, const setup::PairingSession& session);

 private:
  struct Code {
    std::string host;
    setup::PairingKey key;
    setup::PairingOffer offer;
  };
  [[nodiscard]] setup::PairingOffer new_offer() const;

  std::string machine_;
  std::mutex mutex_;
  std::vector<Code> codes_;
  std::vector<std::string> awaited_;  ///< hosts that do not accept the key yet
  SecretText key_;
  std::string domains_;
};

}  // namespace duet::admind
