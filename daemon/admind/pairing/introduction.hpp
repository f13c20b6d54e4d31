// SPDX-License-Identifier: Apache-2.0
// A machine that we do not trust yet: one connection on which both sides are paired, or part as strangers.
#pragma once

#include <memory>
#include <string>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/message/setup.hpp"
#include "core/setup/pairing.hpp"

namespace duet::admind {

class Introduction {
 public:
  virtual ~Introduction() = default;
  /// What the connection proves; we are its caller, the machine is the answerer.
  [[nodiscard]] virtual setup::PairingSession session() const = 0;
  /// It trusts our key already.
  [[nodiscard]] virtual bool trusts_us() const = 0;
  /// Where it answered.
  [[nodiscard]] virtual std::string address() const = 0;
  [[nodiscard]] virtual std::uint16_t port() const = 0;
  virtual Result<NodeReplyBody> ask(const NodeRequestBody& request, Duration limit) = 0;
};

class Introducer {
 public:
  virtual ~Introducer() = default;
  /// Connects to whoever answers there. Errors: not_found (the name is not known here), not_running, timeout.
  virtual Result<std::unique_ptr<Introduction>> meet(const HostAddress& host) = 0;
  /// How we introduce ourselves.
  [[nodiscard]] virtual KnownNode self() const = 0;
  /// It is this machine, by its name or by its address.
  [[nodiscard]] virtual bool is_self(const HostAddress& host) const = 0;
};

}  // namespace duet::admind
