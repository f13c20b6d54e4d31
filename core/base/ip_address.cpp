// SPDX-License-Identifier: Apache-2.0
// Text forms and bit arithmetic of addresses.
#include "core/base/ip_address.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <bit>

#include "core/base/text.hpp"

namespace duet::net {

namespace {

Error bad_netmask(std::string_view text, Family family) {
  const bool v4 = family == Family::ipv4;
  return Error{Errc::invalid_argument, "netmask '" + std::string{text} + "' is not valid",
               v4 ? "allowed: 1 to 32, or a mask such as 255.255.255.0" : "allowed: 1 to 128"};
}

std::optional<unsigned> prefix_of_mask(ByteView mask) {
  std::uint32_t bits = 0;
  for (const std::uint8_t byte : mask) bits = (bits << 8) | byte;
  const auto length = static_cast<unsigned>(std::countl_one(bits));
  const std::uint32_t rest = length == 32 ? 0 : bits << length;
  if (rest != 0) return std::nullopt;  // holes such as 255.0.255.0
  return length;
}

}  // namespace

static_assert(static_cast<int>(Family::ipv4) == AF_INET && static_cast<int>(Family::ipv6) == AF_INET6);

IpAddress::IpAddress(Family family, ByteView bytes) : family_{family} {
  std::ranges::copy(bytes.first(max_prefix() / 8), bytes_.begin());
}

std::optional<IpAddress> parse_address(std::string_view text) {
  const Family family = text.contains(':') ? Family::ipv6 : Family::ipv4;
  std::array<std::uint8_t, 16> bytes{};
  if (text.contains('\0') || inet_pton(static_cast<int>(family), std::string{text}.c_str(), bytes.data()) != 1) {
    return std::nullopt;
  }
  return IpAddress{family, bytes};
}

Result<IpAddress> IpAddress::parse(std::string_view text) {
  if (const auto address = parse_address(text)) return *address;
  return fail(Errc::invalid_argument, "'" + std::string{text} + "' is not an IP address",
              "allowed: IPv4 such as 192.0.2.1, IPv6 such as 2001:db8::1");
}

std::optional<IpAddress> IpAddress::from_bytes(ByteView bytes) {
  if (bytes.size() != 4 && bytes.size() != 16) return std::nullopt;
  return IpAddress{bytes.size() == 4 ? Family::ipv4 : Family::ipv6, bytes};
}

std::string IpAddress::to_string() const {
  std::array<char, INET6_ADDRSTRLEN> text{};
  inet_ntop(static_cast<int>(family_), bytes_.data(), text.data(), text.size());
  return text.data();
}

bool IpAddress::is_unspecified() const {
  return std::all_of(bytes_.begin(), bytes_.end(), [](std::uint8_t byte) { return byte == 0; });
}

bool IpAddress::is_multicast() const {
  return family_ == Family::ipv4 ? (bytes_[0] & 0xF0) == 0xE0 : bytes_[0] == 0xFF;
}

bool IpAddress::is_link_local() const {
  if (family_ == Family::ipv4) return bytes_[0] == 169 && bytes_[1] == 254;
  return bytes_[0] == 0xFE && (bytes_[1] & 0xC0) == 0x80;
}

bool IpAddress::is_loopback() const {
  if (family_ == Family::ipv4) return bytes_[0] == 127;
  return bytes_.back() == 1 && same_network(IpAddress{Family::ipv6}, 120);
}

bool IpAddress::is_mapped() const {
  return bytes_[10] == 0xFF && bytes_[11] == 0xFF && same_network(IpAddress{Family::ipv6}, 80);
}

bool IpAddress::same_network(const IpAddress& other, unsigned prefix) const {
  return family_ == other.family_ && with_host_bits(prefix, false) == other.with_host_bits(prefix, false);
}

IpAddress IpAddress::with_host_bits(unsigned prefix, bool ones) const {
  IpAddress result = *this;
  for (unsigned bit = prefix; bit < max_prefix(); ++bit) {
    const auto mask = static_cast<std::uint8_t>(0x80U >> (bit % 8));
    std::uint8_t& byte = result.bytes_.at(bit / 8);
    byte = static_cast<std::uint8_t>(ones ? byte | mask : byte & ~mask);
  }
  return result;
}

Result<unsigned> parse_netmask(std::string_view text, Family family) {
  if (family == Family::ipv4 && text.contains('.')) {
    const auto mask = IpAddress::parse(text);
    if (!mask || mask->family() != Family::ipv4) return std::unexpected{bad_netmask(text, family)};
    const auto length = prefix_of_mask(mask->bytes());
    if (!length || *length == 0) return std::unexpected{bad_netmask(text, family)};
    return *length;
  }
  if (const auto length = parse_between(text, 1U, family == Family::ipv4 ? 32U : 128U)) return *length;
  return std::unexpected{bad_netmask(text, family)};
}

}  // namespace duet::net
