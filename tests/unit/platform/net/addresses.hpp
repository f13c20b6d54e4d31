// SPDX-License-Identifier: Apache-2.0
// Addresses from their text.
#pragma once

#include "core/base/ip_address.hpp"

namespace duet::test {

inline net::IpAddress address_of(const char* text) {
  return net::IpAddress::parse(text).value();
}

}  // namespace duet::test
