// SPDX-License-Identifier: Apache-2.0
// HealthWatch: what costs nothing yet and is seen by nobody, until it is a little worse and a node is fenced: one of
// two links is down (F07), a link is unstable, or corosync did not get the processor for nearly the time of its
// token (A12).
//
// The questions wait for corosync's answer without a limit, and a stopped corosync never answers: each is put in a
// thread of its own, one at a time. It also follows corosync's time-outs, which a reload changes.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/model/ids.hpp"
#include "platform/corosync/link_history.hpp"
#include "platform/loop/loop.hpp"

namespace duet::corosync {

struct LinkDown {
  NodeId node;        ///< at the other end; corosync reaches it by another link
  unsigned link = 0;  ///< 0 .. 7, as in ring0_addr
  std::string from;   ///< addresses
  std::string to;
  friend bool operator==(const LinkDown&, const LinkDown&) = default;
};

struct UnstableLink {
  NodeId node;
  unsigned link = 0;
  LinkQuality quality{};
  friend bool operator==(const UnstableLink&, const UnstableLink&) = default;
};

/// Long enough for a monitoring system that asks every five minutes.
constexpr Duration stall_told_for = 10min;

struct Health {
  std::vector<LinkDown> links_down;  ///< ascending
  /// How long corosync was not scheduled, the last time within `stall_told_for`; 0: it was. corosync notes what is
  /// longer than 80 % of its token.
  Duration stalled{0};
  Duration gives_up_after{0};         ///< token and consensus as they are now; 0: not known
  bool quorum_device_silent = false;  ///< one is configured and does not vote for this node
  Duration token{0};                  ///< as it is now; 0: not known
  std::vector<UnstableLink> unstable_links;
  std::map<NodeId, std::string> node_names = {};  ///< empty until a reload has renamed a node
  bool lists_other_nodes = false;               ///< a reload has changed the node ids, which even a refused one can do
  std::vector<std::string> own_addresses = {};  ///< numeric: this node's end of each link
  friend bool operator==(const Health&, const Health&) = default;
};

class HealthWatch {
 public:
  /// `changed` is called from the loop whenever the health is another than before. It is asked for at start() and every
  /// `interval` after an answer; knet itself needs seconds to call a link down.
  HealthWatch(Loop& loop, std::function<void(const Health&)> changed, Duration interval = 5s);
  HealthWatch(const HealthWatch&) = delete;
  HealthWatch& operator=(const HealthWatch&) = delete;
  /// Waits for nothing: a question that corosync does not answer ends with the process.
  ~HealthWatch();

  void start(std::vector<NodeId> peers);
  /// corosync is lost: nothing is known any more.
  void stop();
  /// The links to a node that leaves or returns have not failed by themselves, so their history is forgotten.
  void members_changed() { ++membership_; }

 private:
  struct Inquiry;
  void ask();
  void answered(const Health& health, std::uint64_t round);

  Loop& loop_;
  std::function<void(const Health&)> changed_;
  Duration interval_;
  Timer again_;
  std::vector<NodeId> peers_;
  Health health_;
  std::uint64_t round_ = 0;       ///< counts start() and stop(): an answer of an earlier one is not used
  std::uint64_t membership_ = 0;  ///< counts start() and members_changed()
  bool asking_ = false;
  std::shared_ptr<Inquiry> inquiry_;
};

}  // namespace duet::corosync
