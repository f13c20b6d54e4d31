// SPDX-License-Identifier: Apache-2.0
// Netlink: messages with every length checked, and a socket for questions to the kernel. By hand instead of with
// libnl-route-3: the four message types that we need fit here, it must be certain what happens on an overflow, a
// truncated or a foreign datagram, and measured on Debian 12 the library adds 0.25 ms to each start of an agent that
// takes 0.8 ms, and 0.7 MiB to each daemon.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::net {

/// Builds one message: header, one fixed body, attributes. Host byte order, as netlink wants.
class NetlinkMessage {
 public:
  NetlinkMessage(std::uint16_t type, std::uint16_t flags, ByteView body);
  void attribute(std::uint16_t type, ByteView value);
  void attribute(std::uint16_t type, std::uint32_t value);
  /// Zero-terminated text.
  void attribute(std::uint16_t type, std::string_view text);
  /// The finished message under this sequence number.
  [[nodiscard]] ByteView finish(std::uint32_t sequence);

 private:
  void pad();
  Bytes bytes_;
};

/// One message inside a datagram; views into the datagram.
struct NetlinkView {
  std::uint16_t type = 0;
  std::uint16_t flags = 0;
  std::uint32_t sequence = 0;
  ByteView payload;  ///< behind the header
};

/// Cuts a datagram into its messages. Nothing if a length does not fit: the rest could not be trusted either.
[[nodiscard]] std::optional<std::vector<NetlinkView>> split_messages(ByteView datagram);

struct NetlinkAttribute {
  std::uint16_t type = 0;  ///< without the flag bits (nested, byte order)
  ByteView value;
};

/// Nothing if a length does not fit.
[[nodiscard]] std::optional<std::vector<NetlinkAttribute>> split_attributes(ByteView data);

/// What recv_datagram() found. `overflow`: the kernel or the buffer dropped something.
enum class Received { datagram, nothing, overflow, foreign };

/// Reads one datagram of a netlink socket into `buffer` (cut to its size). A datagram that another process sent, not
/// the kernel, is `foreign` and must be ignored. Error: Errc::backend.
[[nodiscard]] Result<Received> recv_datagram(int fd, Bytes& buffer);

/// NETLINK_ROUTE socket for requests with answers. The kernel answers at once; a reply that takes more than 2 s is an
/// error. One thread at a time.
class NetlinkSocket {
 public:
  static Result<NetlinkSocket> open();
  /// For another family than NETLINK_ROUTE.
  static Result<NetlinkSocket> open(int family);

  /// Sends with NLM_F_ACK and waits for the kernel's verdict; `each` gets what it says before that. `what` begins the
  /// text of an error. Errors: exists (EEXIST), not_found (EADDRNOTAVAIL, ENODEV), not_permitted (EPERM),
  /// invalid_argument (EINVAL), else backend.
  Result<void> execute(NetlinkMessage& message, std::string_view what,
                       const std::function<void(const NetlinkView&)>& each = {});

  /// Sends a dump request and hands over each message of the answer. A dump during which the tables changed is
  /// repeated, `begin` is then called again: it must forget what it got. Error: as above, or malformed.
  Result<void> dump(NetlinkMessage& message, std::string_view what, const std::function<void()>& begin,
                    const std::function<void(const NetlinkView&)>& each);

 private:
  enum class DumpEnd { complete, interrupted };
  explicit NetlinkSocket(UniqueFd fd);
  Result<void> send(NetlinkMessage& message, std::string_view what);
  Result<std::vector<NetlinkView>> receive(std::string_view what);
  Result<DumpEnd> read_dump(std::string_view what, const std::function<void(const NetlinkView&)>& each);

  UniqueFd fd_;
  std::uint32_t sequence_ = 0;
  Bytes buffer_;
};

}  // namespace duet::net
