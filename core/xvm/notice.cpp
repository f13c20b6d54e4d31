// SPDX-License-Identifier: Apache-2.0
// HMAC and HKDF on the plain digest, as the rest of the wire; the datagram field by field.
#include "core/xvm/notice.hpp"

#include <openssl/crypto.h>

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/base/text.hpp"
#include "core/base/uuid.hpp"
#include "core/base/wipe.hpp"

namespace duet::xvm {

namespace {

// Places of the fields. The first two bytes are an operation and a hash type that no request has.
constexpr std::array<std::uint8_t, 4> magic{'D', 'U', 'E', 'T'};
// A mark of its own, because a duetd of the first release would complain of an unknown event.
constexpr std::array<std::uint8_t, 4> running_magic{'D', 'U', 'E', 'R'};
constexpr std::uint8_t version = 1;
namespace place {
constexpr std::size_t version = 4;
constexpr std::size_t how = 5;
constexpr std::size_t sender = 8;
constexpr std::size_t sequence = 16;
constexpr std::size_t domain = 24;
constexpr std::size_t uuid = 88;
constexpr std::size_t lane = 136;
constexpr std::size_t mac = 144;
}  // namespace place
constexpr std::size_t uuid_length = 36;
static_assert(place::domain + domain_length_max + 1 == place::uuid);
static_assert(place::mac + sizeof(Sha256) == notice_bytes);

constexpr std::size_t block = 64;  ///< of SHA-256

/// RFC 2104.
Sha256 hmac(ByteView key, ByteView data) {
  std::array<std::uint8_t, block> padded{};
  if (key.size() > block) {
    const Sha256 shorter = sha256(key);
    std::copy(shorter.begin(), shorter.end(), padded.begin());
  } else {
    std::copy(key.begin(), key.end(), padded.begin());
  }
  const auto round = [&padded](std::uint8_t with, ByteView over) {
    Bytes text;
    text.reserve(block + over.size());
    for (const std::uint8_t byte : padded) text.push_back(byte ^ with);
    text.append_range(over);
    const Sha256 result = sha256(text);
    wipe(text);
    return result;
  };
  const Sha256 result = round(0x5C, round(0x36, data));
  OPENSSL_cleanse(padded.data(), padded.size());
  return result;
}

template <class Unsigned>
Unsigned number_at(ByteView datagram, std::size_t place) {
  return ByteReader{datagram.subspan(place)}.get_le<Unsigned>();
}

void put_number(Datagram& out, std::size_t place, std::uint64_t value) {
  for (std::size_t i = 0; i < sizeof value; ++i) out[place + i] = static_cast<std::uint8_t>(value >> (8 * i));
}

}  // namespace

std::string_view to_string(MachineEnd how) {
  switch (how) {
    case MachineEnd::panicked:
      return "crashed (kernel panic)";
    case MachineEnd::crashed:
      return "crashed";
    case MachineEnd::switched_off:
      return "was powered off";
    case MachineEnd::shut_down:
      return "went down";
  }
  invariant_failed("MachineEnd out of range", __FILE__, __LINE__);
}

Sha256 derive_key(ByteView key, std::string_view purpose) {
  Sha256 extracted = hmac(Sha256{}, key);
  Bytes info{purpose.begin(), purpose.end()};
  info.push_back(1);
  const Sha256 derived = hmac(extracted, info);
  OPENSSL_cleanse(extracted.data(), extracted.size());
  return derived;
}

Sha256 notice_key(const Secret& secret) {
  return derive_key(secret.key(), "duet-notice");
}

Datagram encode_notice(const Notice& notice, const Sha256& key) {
  DUET_INVARIANT(notice.domain.size() <= domain_length_max);
  DUET_INVARIANT(notice.uuid.size() == uuid_length);
  Datagram out{};
  std::ranges::copy(notice.running_in_lane ? running_magic : magic, out.begin());
  out[place::version] = version;
  out[place::how] =
      notice.running_in_lane ? static_cast<std::uint8_t>(notice.cut_off) : static_cast<std::uint8_t>(notice.how);
  put_number(out, place::lane, notice.running_in_lane.value_or(0));
  put_number(out, place::sender, notice.sender);
  put_number(out, place::sequence, notice.sequence);
  std::copy(notice.domain.begin(), notice.domain.end(), out.begin() + place::domain);
  std::copy(notice.uuid.begin(), notice.uuid.end(), out.begin() + place::uuid);
  const Sha256 mac = hmac(key, ByteView{out}.first(place::mac));
  std::copy(mac.begin(), mac.end(), out.begin() + place::mac);
  return out;
}

bool looks_like_notice(ByteView datagram) {
  if (datagram.size() != notice_bytes) return false;
  const ByteView mark = datagram.first(magic.size());
  return std::ranges::equal(mark, magic) || std::ranges::equal(mark, running_magic);
}

Result<Notice> decode_notice(ByteView datagram, const Sha256& key) {
  constexpr const char* what = "host notice";
  if (!looks_like_notice(datagram)) return fail(Errc::malformed, what, "the datagram is not a notice");
  const Sha256 mac = hmac(key, datagram.first(place::mac));
  if (CRYPTO_memcmp(mac.data(), datagram.data() + place::mac, mac.size()) != 0) {
    return fail(Errc::not_permitted, what, "it was signed with a different key or modified in transit");
  }
  if (datagram[place::version] != version) return fail(Errc::malformed, what, "it has an unsupported version");
  const std::uint8_t how = datagram[place::how];
  Notice notice;
  if (std::ranges::equal(datagram.first(magic.size()), running_magic)) {
    notice.running_in_lane = number_at<std::uint32_t>(datagram, place::lane);
    notice.cut_off = how == 1;
  } else if (how >= static_cast<std::uint8_t>(MachineEnd::panicked) &&
             how <= static_cast<std::uint8_t>(MachineEnd::shut_down)) {
    notice.how = static_cast<MachineEnd>(how);
  } else {
    return fail(Errc::malformed, what, "it reports an unknown event");
  }
  notice.sender = number_at<std::uint64_t>(datagram, place::sender);
  notice.sequence = number_at<std::uint64_t>(datagram, place::sequence);
  const ByteView name = datagram.subspan(place::domain, domain_length_max + 1);
  const auto end = std::find(name.begin(), name.end(), std::uint8_t{0});
  notice.domain.assign(name.begin(), end);
  const ByteView uuid = datagram.subspan(place::uuid, uuid_length);
  notice.uuid = ascii_lower(std::string{uuid.begin(), uuid.end()});
  const bool good = end != name.end() && is_uuid(notice.uuid) && notice.sequence != 0;
  if (!good) return fail(Errc::malformed, what, "it has an invalid field");
  return notice;
}

bool NoticeMemory::is_new(const Notice& notice) {
  auto sender = std::find_if(senders_.begin(), senders_.end(), [&](const Sender& s) { return s.id == notice.sender; });
  if (sender == senders_.end()) {
    if (senders_.size() == senders_max) senders_.erase(senders_.begin());
    senders_.push_back({notice.sender, notice.sequence, 1});
    return true;
  }
  constexpr std::uint64_t window = 64;
  if (notice.sequence > sender->newest) {
    const std::uint64_t ahead = notice.sequence - sender->newest;
    sender->seen = (ahead < window ? sender->seen << ahead : 0) | 1;
    sender->newest = notice.sequence;
    return true;
  }
  const std::uint64_t behind = sender->newest - notice.sequence;
  if (behind >= window || ((sender->seen >> behind) & 1) != 0) return false;
  sender->seen |= std::uint64_t{1} << behind;
  return true;
}

}  // namespace duet::xvm
