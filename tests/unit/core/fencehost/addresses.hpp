// SPDX-License-Identifier: Apache-2.0
// Addresses from their text, for the tests of who may ask and who is told.
#pragma once

#include <string_view>

#include "core/base/ip_address.hpp"

namespace duet::fencehost::bench {

inline net::IpAddress at(std::string_view text) {
  return *net::parse_address(text);
}

}  // namespace duet::fencehost::bench
