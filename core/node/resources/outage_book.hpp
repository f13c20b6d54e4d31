// SPDX-License-Identifier: Apache-2.0
// OutageBook: keeps the records of outages among the events, and the same ones on both nodes.
//
// Heartbeats carry each new record to the peer, and all kept records again after each join.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/node/base/heartbeat.hpp"

namespace duet::node {

class OutageBook : public Component {
 public:
  OutageBook(Services& services, Heartbeat& heartbeat);

  /// Returns true when it has begun to tell a peer that may know nothing.
  [[nodiscard]] bool poll();
  /// Returns the record as it is kept.
  OutageRecord write(OutageRecord outage);
  /// Takes back the interim record of what has turned out to be no outage.
  void withdraw(OutageRecord outage);
  /// For an outage whose end the peer has told of. It is kept only if the peer could not know of the loss that began
  /// it.
  void yield(OutageRecord outage);
  /// Writes the record unless the peer soon sends its own. `withdraws`: that one also voids this node's interim record.
  void await(OutageRecord outage, bool withdraws = false);
  void receive(const std::vector<OutageRecord>& records);

  /// The interim record of an outage that has no final one, and that this process has not seen begin; or null.
  [[nodiscard]] const OutageRecord* unfinished(const ObjectId& service) const;
  void forget_unfinished(const ObjectId& service) { unfinished_.erase(service); }
  /// Whether the peer has sent a new final record of the service since then.
  [[nodiscard]] bool was_told(const ObjectId& service, Instant since) const;
  void add_awaited(std::vector<OutageRecord>& outages) const;

  void on_new_epoch() override { peer_is_told_ = false; }
  void on_config_changed() override;
  void check() const override;

 private:
  struct Awaited {
    OutageRecord record;
    Instant until;
    bool withdraws = false;
  };

  [[nodiscard]] bool has_peer() const { return state_.joined().size() > 1; }
  void keep(const OutageRecord& outage);
  /// Returns whether the peer's record was awaited.
  bool end_wait(const OutageRecord& outage);
  void find_unfinished();

  Heartbeat& heartbeat_;
  std::vector<Awaited> awaited_;
  std::map<ObjectId, OutageRecord> unfinished_;
  std::map<ObjectId, Instant> told_;
  std::uint64_t sequence_ = 0;
  bool peer_is_told_ = false;  ///< the heartbeats have had all records since the epoch began
};

}  // namespace duet::node
