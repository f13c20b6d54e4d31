// SPDX-License-Identifier: Apache-2.0
// The notice of a host that one of its virtual machines has ended, or runs there: 176 bytes by UDP, signed with a key
// of their own (fence-xvm.md). The original daemon, which may listen on the same port, drops it for its
// hash type.
//
// It proves nothing but that somebody with the key has sent it at some time: a reason to ask the fence device.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/digest.hpp"
#include "core/base/result.hpp"
#include "core/xvm/request.hpp"
#include "core/xvm/secret.hpp"

namespace duet::xvm {

inline constexpr std::size_t notice_bytes = request_bytes;  ///< a shorter one the original fills up with an older one

/// How a machine ended; the numbers are those of the wire.
enum class MachineEnd : std::uint8_t { panicked = 1, crashed = 2, switched_off = 3, shut_down = 4 };
/// What people say of it: "crashed (kernel panic)", "crashed", "was powered off", "went down".
[[nodiscard]] std::string_view to_string(MachineEnd how);

struct Notice {
  MachineEnd how = MachineEnd::crashed;
  std::string domain = {};     ///< as the host names it; empty if that is longer than domain_length_max
  std::string uuid = {};       ///< 36 characters in lower case
  std::uint64_t sender = 0;    ///< drawn at each start of the host's daemon
  std::uint64_t sequence = 0;  ///< of this sender, from 1; the same for all datagrams of one notice
  /// Set: the machine has not ended, but runs on this host, and power actions on it take the lock with this number.
  std::optional<std::uint32_t> running_in_lane = {};
  bool cut_off = false;  ///< with that: it is paused, but not for a job, or all its network ports are down
  friend bool operator==(const Notice&, const Notice&) = default;
};

/// HKDF-SHA-256 (RFC 5869) without salt, 32 bytes.
[[nodiscard]] Sha256 derive_key(ByteView key, std::string_view purpose);
/// What notices are signed with: who has it can sign nothing else.
[[nodiscard]] Sha256 notice_key(const Secret& secret);

/// The domain must have at most domain_length_max bytes, the UUID its 36 (invariant).
[[nodiscard]] Datagram encode_notice(const Notice& notice, const Sha256& key);

/// It is none, whoever has signed it: a request of an agent to the same group, for example.
[[nodiscard]] bool looks_like_notice(ByteView datagram);
/// Checks the signature before anything else is read. Errors: not_permitted (another key, or changed on its way),
/// malformed.
[[nodiscard]] Result<Notice> decode_notice(ByteView datagram, const Sha256& key);

/// Which notices were here before. A notice comes several times, and somebody may send old ones again.
class NoticeMemory {
 public:
  /// True once for each notice. Two that overtook each other are both new; one that is 64 behind the newest is old.
  [[nodiscard]] bool is_new(const Notice& notice);

 private:
  static constexpr std::size_t senders_max = 16;  ///< starts of daemons; the oldest is forgotten first
  struct Sender {
    std::uint64_t id = 0;
    std::uint64_t newest = 0;
    std::uint64_t seen = 0;  ///< bit i: newest - i was here
  };
  std::vector<Sender> senders_;
};

}  // namespace duet::xvm
