// SPDX-License-Identifier: Apache-2.0
// NoticeSender: the parser's part of notices. The follower says which domain has ended, Notifier whom to tell.
#pragma once

#include <functional>
#include <vector>

#include "core/fencehost/notifier.hpp"
#include "platform/loop/loop.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::virtd {

class NoticeSender {
 public:
  /// `keys`: xvm::notice_key of each fence key that is valid. `permissions` must outlive it.
  NoticeSender(Loop& loop, UniqueFd follower, std::vector<Sha256> keys, const fencehost::Permissions& permissions,
               std::function<void(const fencehost::NoticeToSend&)> transmit);
  /// Error: backend.
  [[nodiscard]] Result<void> start();
  void tell_running(const net::IpAddress& to, const fencehost::DomainId& domain, fencehost::LaneId lane, bool cut_off);
  [[nodiscard]] std::uint64_t count() const { return notifier_.count(); }

 private:
  void read();
  void send();

  Loop& loop_;
  UniqueFd follower_;
  fencehost::Notifier notifier_;
  std::function<void(const fencehost::NoticeToSend&)> transmit_;
  FdWatch events_;
  Timer wakeup_;
};

}  // namespace duet::virtd
