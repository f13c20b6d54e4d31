// SPDX-License-Identifier: Apache-2.0
// Record header (RFC 8446 5.1) and header of the handshake message in it (4), 9 bytes together.
#include "platform/tls/client_hello.hpp"

#include <array>

namespace duet::tls {

Result<bool> has_client_hello(ByteView received) {
  constexpr std::size_t record_header = 5;
  constexpr std::size_t message_header = 4;
  constexpr std::uint8_t handshake = 22;
  constexpr std::uint8_t client_hello = 1;
  const auto at = [&](std::size_t i) { return i < received.size() ? std::size_t{received[i]} : 0U; };
  const auto wrong = [&](std::size_t i, std::uint8_t value) { return i < received.size() && received[i] != value; };
  if (wrong(0, handshake) || wrong(1, 3) || wrong(5, client_hello)) {
    return fail(Errc::malformed, "not a TLS ClientHello");
  }
  if (received.size() < record_header) return false;
  const std::size_t record = at(3) << 8U | at(4);
  if (record <= message_header || record > client_hello_max - record_header) {
    return fail(Errc::malformed, "a TLS ClientHello of " + std::to_string(record) + " bytes");
  }
  if (received.size() < record_header + message_header) return false;
  const std::size_t message = at(6) << 16U | at(7) << 8U | at(8);
  if (message != record - message_header) return fail(Errc::malformed, "a fragmented TLS ClientHello");
  return received.size() >= record_header + record;
}

}  // namespace duet::tls
