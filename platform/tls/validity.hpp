// SPDX-License-Identifier: Apache-2.0
// The validity period of a service's certificate.
#pragma once

#include <string>
#include <string_view>

namespace duet::tls {

/// Why clients would reject the first certificate in the PEM text today. Empty if its dates are in order, or if the
/// text has none. Later certificates are ignored, because a working chain may end in an expired cross-signature.
[[nodiscard]] std::string validity_fault(std::string_view text);

}  // namespace duet::tls
