// SPDX-License-Identifier: Apache-2.0
// KeySource: the node that has offered its fence key to this host (docs/internals/adr/0033).
#pragma once

#include <string>

#include "core/base/secret_text.hpp"
#include "core/message/node_request.hpp"
#include "core/setup/pairing.hpp"
#include "platform/tls/client.hpp"

namespace duet::virtd {

/// One connection. Blocks; for a process that has no rights (key_helper.hpp).
class KeySource {
 public:
  /// `from`: names or addresses of one node, with commas between. Errors: invalid_argument (no code), not_found (no
  /// such name); those of tls::Client::connect().
  static Result<KeySource> connect(const std::string& from, const std::string& code);

  /// The key, and the pair's domains. Errors: refused, with the reason; not_permitted: who answers does not know the
  /// code either.
  Result<FenceKey> fetch(bool needs_domains);
  /// This host accepts the key now: returns when the nodes use it. Errors: of the nodes, and of the way there.
  Result<void> accepted();

 private:
  KeySource(tls::Client client, setup::PairingKey key, setup::PairingSession session)
      : client_{std::move(client)}, key_{key}, session_{std::move(session)} {}
  Result<FenceKey> ask(FetchFenceKey request, Duration limit);

  tls::Client client_;
  setup::PairingKey key_;
  setup::PairingSession session_;
};

}  // namespace duet::virtd
