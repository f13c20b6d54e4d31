// SPDX-License-Identifier: Apache-2.0
// StatelessTakeover: lets a stateless service start beside a lost node that has not been fenced, while nobody answers
// for its addresses (S26, ADR 0055). It records no evidence, and the fencing knows nothing of it. It also has
// duet-execd look at the service's units, because systemd must start no other resource and no mount with them.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/model/config/stateless.hpp"
#include "core/node/services/component.hpp"
#include "core/state/writer.hpp"

namespace duet::node {

class StatelessTakeover : public Component {
 public:
  StatelessTakeover(Services& services, StateWriter& writer)
      : Component{services}, writer_{writer}, executor_{services.executor} {}

  /// Call before the plan is made: it changes what the policy reads.
  void poll();
  void heard(const AddressesHeard& reply);

  void on_pause() override { forget_silences(); }
  void on_executor_connected(const ExecWelcome& /*welcome*/) override { forget_silences(); }
  void on_config_changed() override { services_.reset(); }

 private:
  struct Heard {
    Hearing hearing = Hearing::asking;
    Instant at;
    Instant since;                    ///< when `hearing` last changed
    std::optional<Instant> answered;  ///< the last time that somebody did
  };

  [[nodiscard]] bool runs_here(const ObjectId& id) const;
  [[nodiscard]] bool is_in_standby() const;
  [[nodiscard]] bool is_overdue(NodeId peer);
  [[nodiscard]] bool may_waive(const StatelessService& service, NodeId peer) const;
  /// Whether a unit of the service could start here although the peer may run it.
  [[nodiscard]] bool has_claimed_unit(const StatelessService& service, NodeId peer) const;
  [[nodiscard]] bool is_tied(const StatelessService& service) const;
  [[nodiscard]] bool has_begun(const StatelessService& service) const;
  [[nodiscard]] bool wants_start(const StatelessService& service, NodeId peer, bool waivable) const;
  [[nodiscard]] bool yields_to(NodeId peer, const ObjectId& address);
  [[nodiscard]] Hearing hearing_of(const ObjectId& address, NodeId peer);
  [[nodiscard]] FloatingAddress address_of(const ObjectId& id) const;
  /// Returns whether the addresses of the service must be asked for.
  bool follow_absence(const StatelessService& service, NodeId peer);
  void ask(std::vector<FloatingAddress> addresses);
  void note_ties(const std::vector<ResourceFault>& ties);
  void announce(NodeId peer);
  void forget_silences();

  StateWriter& writer_;
  const Executor& executor_;
  std::optional<std::vector<StatelessService>> services_;  ///< computed on first use
  SurveyResources units_;                                  ///< of those services; computed with them
  std::optional<std::vector<ResourceFault>> ties_;         ///< absent: not looked for since the peer was last heard
  std::map<ObjectId, Heard> heard_;                        ///< of addresses that do not run here
  std::set<ObjectId> unannounced_;  ///< addresses of which the neighbours may have learnt the peer's copy
  std::uint64_t question_ = 0;
  std::optional<Instant> asked_at_;  ///< set while `question_` is open
  Instant next_question_;
};

}  // namespace duet::node
