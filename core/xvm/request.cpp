// SPDX-License-Identifier: Apache-2.0
// Request datagram to bytes and back, field by field at fixed places.
#include "core/xvm/request.hpp"

#include <algorithm>
#include <utility>

#include "core/base/concat.hpp"
#include "core/base/invariant.hpp"
#include "core/xvm/tcp_request.hpp"

namespace duet::xvm {

namespace {

// Places of the fields, in bytes. An address has room for 28 (the size of Linux' sockaddr_in6), 4 or 16 are used.
constexpr std::size_t at_operation = 0;
constexpr std::size_t at_hash_type = 1;
constexpr std::size_t at_address_length = 2;
constexpr std::size_t at_flags = 3;
constexpr std::size_t at_domain = 4;
constexpr std::size_t at_address = 68;
constexpr std::size_t at_turn_seconds = 95;  // the last byte of the address, which no address uses
constexpr std::size_t at_port = 96;
constexpr std::size_t at_random = 98;
constexpr std::size_t at_seqno = 104;
constexpr std::size_t at_family = 108;
constexpr std::size_t at_mac = 112;
constexpr std::size_t domain_bytes = domain_length_max + 1;
constexpr unsigned turn_kind_shift = 3;  // two bits of the flags
constexpr std::uint8_t flag_report_hold = 0x04;
constexpr std::uint8_t flag_names_run = 0x02;
constexpr std::uint8_t flag_uuid = 1;
static_assert(at_mac + sizeof(Block) == request_bytes);
static_assert(at_domain + domain_bytes == at_address);

template <class Unsigned>
void put_le(Datagram& out, std::size_t at, Unsigned value) {
  for (std::size_t i = 0; i < sizeof(Unsigned); ++i) out[at + i] = static_cast<std::uint8_t>(value >> (8 * i));
}

Block mac_over(ByteView datagram, HashType type, const Secret& secret) {
  Datagram copy{};
  std::copy_n(datagram.begin(), at_mac, copy.begin());  // the field of the MAC itself counts as zero
  return secret.digest(type, copy);
}

enum class Reply : std::uint8_t { by_callback, on_same_connection };

Datagram write_request(const Request& request, const Secret* secret, Reply reply) {
  DUET_INVARIANT(request.domain.size() <= domain_length_max);
  DUET_INVARIANT(request.domain.find('\0') == std::string::npos);
  DUET_INVARIANT(secret != nullptr || request.hash == HashType::none);
  Datagram out{};
  out[at_operation] = request.operation;
  out[at_hash_type] = static_cast<std::uint8_t>(request.hash);
  out[at_flags] = request.uuid_flag ? flag_uuid : 0;
  if (request.names_run) out[at_flags] |= flag_names_run;
  if (request.report_hold) out[at_flags] |= flag_report_hold;
  if (request.turn) {
    out[at_flags] |= static_cast<std::uint8_t>(std::to_underlying(request.turn->kind) << turn_kind_shift);
    out[at_turn_seconds] = request.turn->seconds;
  }
  std::copy(request.domain.begin(), request.domain.end(), out.begin() + at_domain);
  put_le(out, at_seqno, request.seqno);
  if (reply == Reply::by_callback) {
    const ByteView address = request.callback.bytes();
    out[at_address_length] = static_cast<std::uint8_t>(address.size());
    std::ranges::copy(address, out.begin() + at_address);
    put_le(out, at_port, request.port);
    put_le(out, at_family, static_cast<std::uint32_t>(request.callback.family()));
  }
  if (request.hash != HashType::none) {
    std::copy(request.random.begin(), request.random.end(), out.begin() + at_random);
    const Block mac = mac_over(out, request.hash, *secret);
    std::copy(mac.begin(), mac.end(), out.begin() + at_mac);
  }
  return out;
}

Result<Request> read_request(ByteView datagram, Reply reply) {
  if (datagram.size() != request_bytes) {
    return fail(Errc::malformed, concat("request of ", datagram.size(), " bytes, not ", request_bytes));
  }
  Request request;
  request.operation = datagram[at_operation];
  if (datagram[at_hash_type] > static_cast<std::uint8_t>(HashType::sha512)) {
    return fail(Errc::malformed, concat("unknown hash type ", datagram[at_hash_type]));
  }
  request.hash = HashType{datagram[at_hash_type]};
  request.uuid_flag = (datagram[at_flags] & flag_uuid) != 0;
  request.names_run = (datagram[at_flags] & flag_names_run) != 0;
  request.report_hold = (datagram[at_flags] & flag_report_hold) != 0;
  if (const int kind = datagram[at_flags] >> turn_kind_shift & 3; kind != 0 && datagram[at_turn_seconds] != 0) {
    request.turn = TurnQuestion{static_cast<TurnQuestion::Kind>(kind), datagram[at_turn_seconds]};
  }

  const ByteView domain = datagram.subspan(at_domain, domain_bytes);
  const auto end = std::find(domain.begin(), domain.end(), 0);
  if (end == domain.end()) return fail(Errc::malformed, "domain name of more than 63 bytes");
  request.domain.assign(domain.begin(), end);

  ByteReader tail{datagram.subspan(at_port)};
  request.port = tail.get_le<std::uint16_t>();
  const ByteView random = tail.get(request.random.size());
  std::copy(random.begin(), random.end(), request.random.begin());
  request.seqno = tail.get_le<std::uint32_t>();
  const auto family = tail.get_le<std::uint32_t>();
  DUET_INVARIANT(tail.ok());
  if (reply == Reply::on_same_connection) {
    if (family != 0 || request.port != 0) return fail(Errc::malformed, "it names a callback, as for multicast");
    return request;
  }
  if (family != static_cast<std::uint32_t>(net::Family::ipv4) &&
      family != static_cast<std::uint32_t>(net::Family::ipv6)) {
    return fail(Errc::malformed, concat("unknown address family ", family));
  }
  if (request.port == 0) return fail(Errc::malformed, "callback port 0");
  request.callback = net::IpAddress{net::Family{family}, datagram.subspan(at_address)};
  return request;
}

}  // namespace

std::string_view to_string(Operation operation) {
  switch (operation) {
    case Operation::null:
      return "null";
    case Operation::off:
      return "off";
    case Operation::reboot:
      return "reboot";
    case Operation::on:
      return "on";
    case Operation::status:
      return "status";
    case Operation::monitor:
      return "monitor";
    case Operation::list:
      return "list";
  }
  return "unknown";
}

std::string_view to_string(MacVerdict verdict) {
  switch (verdict) {
    case MacVerdict::good:
      return "good";
    case MacVerdict::wrong_size:
      return "wrong size";
    case MacVerdict::unknown_hash:
      return "unknown hash type";
    case MacVerdict::too_weak:
      return "hash too weak";
    case MacVerdict::no_key:
      return "no key is configured";
    case MacVerdict::mismatch:
      return "wrong key or modified in transit";
  }
  return "unknown";
}

std::optional<Operation> operation_of(const Request& request) {
  if (request.operation > static_cast<std::uint8_t>(Operation::list)) return std::nullopt;
  return static_cast<Operation>(request.operation);
}

Datagram encode_request(const Request& request, const Secret* secret) {
  return write_request(request, secret, Reply::by_callback);
}

Datagram encode_tcp_request(const Request& request, const Secret* secret) {
  return write_request(request, secret, Reply::on_same_connection);
}

MacVerdict verify_request(ByteView datagram, HashType minimum, const Secret* secret) {
  if (datagram.size() != request_bytes) return MacVerdict::wrong_size;
  if (datagram[at_hash_type] > static_cast<std::uint8_t>(HashType::sha512)) return MacVerdict::unknown_hash;
  const HashType type{datagram[at_hash_type]};
  if (type < minimum) return MacVerdict::too_weak;
  if (type == HashType::none) return MacVerdict::good;
  if (secret == nullptr) return MacVerdict::no_key;
  return equal_constant_time(mac_over(datagram, type, *secret), mac_of(datagram)) ? MacVerdict::good
                                                                                  : MacVerdict::mismatch;
}

Result<Request> decode_request(ByteView datagram) {
  return read_request(datagram, Reply::by_callback);
}

Result<Request> decode_tcp_request(ByteView bytes) {
  return read_request(bytes, Reply::on_same_connection);
}

Block mac_of(ByteView datagram) {
  DUET_INVARIANT(datagram.size() == request_bytes);
  Block mac{};
  std::copy_n(datagram.begin() + at_mac, mac.size(), mac.begin());
  return mac;
}

}  // namespace duet::xvm
