// SPDX-License-Identifier: Apache-2.0
// TlsIntroducer: meets machines whose key is not known yet.
#pragma once

#include <cstdint>
#include <string>

#include "daemon/admind/pairing/introduction.hpp"
#include "platform/tls/identity.hpp"

namespace duet::admind {

class TlsIntroducer final : public Introducer {
 public:
  /// `port`: where this machine listens.
  TlsIntroducer(const tls::Identity& identity, std::uint16_t port) : identity_{identity}, port_{port} {}

  Result<std::unique_ptr<Introduction>> meet(const HostAddress& host) override;
  [[nodiscard]] KnownNode self() const override;
  [[nodiscard]] bool is_self(const HostAddress& host) const override;

 private:
  const tls::Identity& identity_;
  std::uint16_t port_;
};

}  // namespace duet::admind
