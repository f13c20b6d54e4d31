// SPDX-License-Identifier: Apache-2.0
// RequestTable: the requests of this node's administrators that go through the stream, until they are answered.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

/// How long an administrator waits for an answer (L8).
inline constexpr Duration answer_within = 30s;

/// Requests are named by their numbers. A number that is not in the table is ignored.
class RequestTable : public Component {
 public:
  /// A change that one disk has refused.
  struct Withdrawn {
    std::string hash;
    Error error;
    std::set<NodeId> holders;  ///< the nodes whose disks may still have the entry
  };

  explicit RequestTable(Services& services) : Component{services} {}

  /// Also numbers the proposals and device tests that are not in the table.
  [[nodiscard]] std::uint64_t take_number() { return ++last_number_; }
  void add(ClientId client, const AdminRequest& request);
  [[nodiscard]] bool may_commit() const { return !state_.prepared && !config_.commit_obstacle(); }
  /// Whether this node is the coordinator and a commit is possible now.
  [[nodiscard]] bool may_propose_unattended() const;
  /// Proposes a commit that no client waits for. If the proposal is lost, the caller finds the change still due.
  void propose_unattended(std::string command, std::vector<ConfigEdit> edits, Verdict verdict);
  /// Proposes what may be proposed now, and answers what has timed out.
  void poll();

  [[nodiscard]] bool contains(std::uint64_t number) const { return waiting_.contains(number); }
  /// Another change was prepared first; this one is proposed again after it.
  void defer(std::uint64_t number);
  void accept(std::uint64_t number);
  void await_fencing(std::uint64_t number, NodeId target, Instant until);
  void finish(std::uint64_t number, AdminReply reply);
  /// "Nothing was changed" is true only when no disk has the entry, which a restart would find and commit (S21).
  void await_removal(std::uint64_t number, Withdrawn withdrawn);
  void entry_removed(NodeId node, const std::string& hash);
  void fencing_ended(const FenceEvent& event);
  void refuse_unsent_edits(const Error& error);
  /// Answers requests in flight with "result unknown": the node that has left may or may not have received them. An
  /// order to fence the peer stays for the next epoch, because only this node carries it out.
  void give_up_sent();

  void on_boot_known() override;
  void on_new_epoch() override;
  void add_use(ResourceUse& use) const override { use.requests += waiting_.size(); }
  void check() const override;

 private:
  struct Waiting {
    ClientId client = 0;
    AdminRequest request;
    Instant deadline;
    bool sent = false;             ///< sent in the current epoch
    bool accepted = false;         ///< prepared, or waiting for a fencing
    std::optional<NodeId> fences;  ///< the target of that fencing; only if accepted
    std::optional<Withdrawn> withdrawn;
    bool repeated = false;  ///< accepted, and sent once more as a provisional standby
    [[nodiscard]] bool is_edit() const { return std::holds_alternative<std::vector<ConfigEdit>>(request.body); }
  };
  [[nodiscard]] Waiting* find(std::uint64_t number);
  /// Returns false if the request cannot be sent now.
  bool propose(std::uint64_t number, const AdminRequest& request);
  /// Returns true if the request has been answered.
  bool advance(std::uint64_t number, Waiting& waiting);

  std::map<std::uint64_t, Waiting> waiting_;
  std::uint64_t last_number_ = 0;  ///< its upper half differs between incarnations
};

}  // namespace duet::node
