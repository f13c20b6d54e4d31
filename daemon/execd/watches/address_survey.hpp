// SPDX-License-Identifier: Apache-2.0
// AddressSurvey: reports this node's hardware addresses, and other machines that answer for its floating addresses.
// No recovery follows, because the other node would meet the same machine. Once that machine is gone, the address
// is announced again, because the neighbours may still send to it (RFC 5227 2.4). So is every address after
// its arp_refresh.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "core/message/exec.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

class AddressSurvey {
 public:
  using Report = std::function<void(const AddressReport&)>;
  AddressSurvey(Loop& loop, Report report);

  /// Ignores resources that are not IP addresses.
  void watch(const WatchResource& request);
  void unwatch(const ObjectId& resource);
  void clear();

 private:
  struct Refresh {
    Duration interval;
    Instant due;
  };

  void ask();
  [[nodiscard]] Duration pause(Duration longest) const;
  [[nodiscard]] std::set<std::string> take_due_refreshes();
  void note_conflicts();
  void publish();

  Loop& loop_;
  Report report_;
  std::map<ObjectId, std::string> running_;  ///< the address of each
  std::string rivals_;                       ///< the last output of duet-address-check
  std::map<std::string, int> contested_;     ///< addresses that had a rival, with the announcements that are due
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::map<std::string, Refresh> refreshes_;  ///< by address
  Timer next_question_;
  Timer next_report_;
};

}  // namespace duet::execd
