// SPDX-License-Identifier: Apache-2.0
// TakeoverRehearsal: while all is well, the idle node asks now and then for the addresses that it would take over
// without evidence. What would hold up that takeover becomes a readiness fault (S26).
#pragma once

#include <deque>
#include <map>
#include <vector>

#include "core/model/config/stateless.hpp"
#include "core/node/resources/address_questions.hpp"

namespace duet::node {

class TakeoverRehearsal : public Component {
 public:
  explicit TakeoverRehearsal(Services& services) : Component{services}, hardware_{services.peer_hardware} {}

  /// Call in each poll while both nodes are members.
  void poll(const std::vector<UnfencedService>& services, NodeId peer);
  void heard(const AddressesHeard& reply);
  [[nodiscard]] std::vector<ServiceNote> faults() const;
  void forget();

  void on_config_changed() override;

 private:
  struct Trouble {
    std::string text;
    bool is_repeated = false;  ///< one result may come from a move that was under way
  };

  [[nodiscard]] bool is_only_on(NodeId peer, const ObjectId& address) const;
  void begin_round(const std::vector<UnfencedService>& services);

  const PeerHardware& hardware_;
  std::uint64_t question_ = question_base(Asker::rehearsal);
  std::deque<ObjectId> queue_;
  std::map<ObjectId, Trouble> troubles_;
  Instant next_round_;
  Instant next_question_;
};

}  // namespace duet::node
