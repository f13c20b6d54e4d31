// SPDX-License-Identifier: Apache-2.0
// Notices of a fence host: as they come, and signed with the decoder's key, so that the fuzzer need not find a MAC.
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>

#include "core/xvm/notice.hpp"
#include "tests/fuzz/fuzz.hpp"

namespace {

using namespace duet;
using namespace duet::xvm;

constexpr std::size_t signed_bytes = notice_bytes - sizeof(Sha256);

/// The corpus is signed with this key.
const Sha256& key() {
  static const Sha256 derived = sha256(as_bytes("the key of the fuzzer"));
  return derived;
}

Result<Notice> settle(ByteView datagram) {
  auto notice = decode_notice(datagram, key());
  if (!notice) {
    DUET_INVARIANT(!notice.error().what.empty());
    DUET_INVARIANT(!notice.error().why.empty());
    return notice;
  }
  DUET_INVARIANT(!decode_notice(datagram, Sha256{}));
  DUET_INVARIANT(!decode_request(datagram));  // both arrive on one port
  const auto again = decode_notice(encode_notice(*notice, key()), key());
  DUET_INVARIANT(again.has_value() && *again == *notice);
  NoticeMemory memory;
  DUET_INVARIANT(memory.is_new(*notice));
  DUET_INVARIANT(!memory.is_new(*notice));
  return notice;
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const ByteView input{data, size};
  const bool accepted = settle(input).has_value();
  DUET_INVARIANT(!accepted || size == notice_bytes);

  Datagram datagram{};
  std::copy_n(input.begin(), std::min(size, signed_bytes), datagram.begin());
  DUET_INVARIANT(HMAC(EVP_sha256(), key().data(), static_cast<int>(key().size()), datagram.data(), signed_bytes,
                      datagram.data() + signed_bytes, nullptr) != nullptr);
  const auto notice = settle(datagram);
  DUET_INVARIANT(notice.has_value() || notice.error().code != Errc::not_permitted);
  return 0;
}
