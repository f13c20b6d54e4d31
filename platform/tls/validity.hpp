// SPDX-License-Identifier: Apache-2.0
// The validity period of a service's certificate.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.hpp"

namespace duet::tls {

struct Validity {
  WallTime from;
  WallTime until;

  /// Why clients would reject the certificate; empty if its dates are in order.
  [[nodiscard]] std::string fault(WallTime now) const;
  /// From 14 days or a fifth of the lifetime before the end, whichever is shorter. ACME clients renew earlier.
  [[nodiscard]] bool ends_soon(WallTime now) const;
};

/// Of the first certificate in the PEM text, because a working chain may end in an expired cross-signature. A bundle of
/// authorities works as long as one of them does, so it has the validity of the best. Absent if the text has none.
[[nodiscard]] std::optional<Validity> validity_of(std::string_view text, WallTime now);

}  // namespace duet::tls
