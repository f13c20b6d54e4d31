// SPDX-License-Identifier: Apache-2.0
// StatelessTakeover: the rule for an address that starts without evidence, because its service is stateless or because
// fencing is disabled (S26, ADR 0055). The service waits while anybody answers for its addresses. A stateless one may
// then start beside a peer that has not been fenced. No evidence is recorded, and the fencing knows nothing of it.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/model/config/stateless.hpp"
#include "core/node/base/trust.hpp"
#include "core/node/resources/peer_life.hpp"
#include "core/node/resources/split_witness.hpp"
#include "core/node/resources/takeover_rehearsal.hpp"
#include "core/state/writer.hpp"

namespace duet::node {

class StatelessTakeover : public Component {
 public:
  StatelessTakeover(Services& services, StateWriter& writer, const MessageFilter& filter)
      : Component{services},
        writer_{writer},
        filter_{filter},
        executor_{services.executor},
        fencer_{services.fencer},
        questions_{services},
        life_{services},
        witness_{services},
        rehearsal_{services} {}

  /// Call before the plan is made: it changes what the policy reads.
  void poll();
  void heard(const AddressesHeard& reply);
  void answered(const FarewellAnswered& answer) { life_.answered(answer); }
  /// Whether the absent peer could start this address by itself, so that a lost carrier must end it here.
  [[nodiscard]] bool could_peer_take(const ObjectId& address) const;
  [[nodiscard]] std::vector<ServiceNote> faults() const { return rehearsal_.faults(); }

  void on_config_changed() override { known_.reset(); }

 private:
  enum class Peer : std::uint8_t {
    present,
    late,      ///< a member whose heartbeat is overdue
    doubtful,  ///< absent, and this node must not go on without it
    lost,      ///< as corosync has reported
    unseen,    ///< this node has started alone, or has waited in vain for the peer's duetd
    assumed,   ///< counts as down, because fencing is disabled
    down,      ///< by evidence that is new
    long_down  ///< it may have booted since, and have started alone
  };
  /// What follows from the configuration.
  struct Known {
    std::vector<UnfencedService> services;
    std::vector<ObjectId> clones;
    std::set<ObjectId> addresses;         ///< also those that are not asked for
    std::vector<FloatingAddress> places;  ///< an address on each interface that has a harmless service
    SurveyResources units;
  };

  void learn_configuration(NodeId peer);
  [[nodiscard]] Peer where_is(NodeId peer);
  [[nodiscard]] bool has_waited(Duration time);
  [[nodiscard]] bool can_fencing_come(NodeId peer) const;
  [[nodiscard]] bool runs_here(const ObjectId& id) const;
  [[nodiscard]] bool is_in_standby() const;
  [[nodiscard]] bool has_begun(const std::vector<ObjectId>& members) const;
  [[nodiscard]] bool may_waive(const std::vector<ObjectId>& members, NodeId peer) const;
  /// Whether one of these units could start here although the peer may run it.
  [[nodiscard]] bool has_claimed_unit(const std::vector<ObjectId>& members, NodeId peer) const;
  [[nodiscard]] bool yields_to(NodeId peer, const ObjectId& address);
  /// Of the service as a whole. `held_back` gets the addresses that must wait without holding up the rest.
  [[nodiscard]] Hearing hearing_of(const UnfencedService& service, NodeId peer, std::set<ObjectId>& held_back);
  /// Returns whether the addresses of the service must be asked for.
  bool follow_absence(const UnfencedService& service, NodeId peer);
  void follow_clones(NodeId peer);
  void set_waiver(const ObjectId& id, NodeId peer, Hearing hearing, bool waived);
  void ask(NodeId peer);
  void follow_split();
  void announce(NodeId peer);

  StateWriter& writer_;
  const MessageFilter& filter_;
  const Executor& executor_;
  const Fencer& fencer_;
  AddressQuestions questions_;
  PeerLife life_;
  SplitWitness witness_;
  TakeoverRehearsal rehearsal_;
  std::optional<Known> known_;  ///< computed on first use
  Peer peer_is_ = Peer::present;
  std::optional<Instant> absent_since_;  ///< or since the power-off or other proof
  bool was_proven_ = false;
  std::set<ObjectId> unannounced_;  ///< addresses of which the neighbours may have learnt the peer's copy
};

}  // namespace duet::node
