// SPDX-License-Identifier: Apache-2.0
// Hears what the hosts of the virtual machines say of them (core/xvm/notice.hpp), and checks that it is signed and new.
// What it means is for the core. Has a socket only while a fence device has notice=yes.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ip_address.hpp"
#include "core/message/exec.hpp"
#include "core/model/config/config.hpp"
#include "core/xvm/notice.hpp"
#include "platform/loop/loop.hpp"
#include "platform/net/multicast_listener.hpp"

namespace duet {

/// Where the notices of one host arrive, and what they are signed with.
struct NoticeSource {
  net::IpAddress group;
  std::uint16_t port = 0;
  std::string key_file;
  friend bool operator==(const NoticeSource&, const NoticeSource&) = default;
};
/// From the parameters of its fence device, as fence_xvm reads them.
[[nodiscard]] NoticeSource notice_source(const Attributes& parameters);

class NoticeListener {
 public:
  struct Handlers {
    std::function<void(const DeriveNoticeKey&)> ask;  ///< duet-execd; the answer goes to take()
    std::function<void(const xvm::Notice&)> noticed;
    std::function<void(const std::string&)> trouble;  ///< why nothing can be heard; empty: no more
    std::function<void(const std::string&)> refused;  ///< what came and does not count; seldom, whatever comes
  };
  NoticeListener(Loop& loop, Handlers handlers);

  /// From now on those of these devices, and no others.
  void follow(const std::vector<Attributes>& devices);
  /// duet-execd is there, perhaps another one than before.
  void ask_for_keys();
  /// True if this is an answer to ask().
  bool take(const RunEnded& answer);

 private:
  struct Place {
    net::MulticastSettings settings;
    std::optional<net::MulticastListener> listener;
    FdWatch datagrams;
  };
  struct Key {
    std::string file;
    std::uint64_t run = 0;  ///< the question that is open
    std::optional<Sha256> value;
    std::string trouble;
  };
  void look_again();
  void listen();
  [[nodiscard]] std::string open(Place& place);
  void read(Place& place);
  [[nodiscard]] std::optional<xvm::Notice> check(const net::MulticastDatagram& datagram);
  void refuse(const net::IpAddress& from, const std::string& why);
  void tell_trouble();

  Loop& loop_;
  Handlers handlers_;
  std::vector<std::unique_ptr<Place>> places_;
  std::vector<Key> keys_;
  xvm::NoticeMemory memory_;
  std::string deaf_;  ///< why a socket is missing
  std::uint64_t next_run_;
  Instant asked_{};
  std::uint64_t refused_ = 0;
  Instant silent_until_{};  ///< about what was refused
  Timer again_;
};

}  // namespace duet
