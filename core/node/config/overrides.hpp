// SPDX-License-Identifier: Apache-2.0
// OverrideCommitter: accepts emergency changes while the peer's state is unknown, and commits them as soon as possible
// (S3b). LocalConfig holds them meanwhile.
#pragma once

#include <cstdint>
#include <optional>

#include "core/node/config/request_table.hpp"

namespace duet::node {

/// The functions that take a request number ignore any but that of the current proposal.
class OverrideCommitter : public Component {
 public:
  OverrideCommitter(Services& services, StateWriter& writer, RequestTable& requests)
      : Component{services}, writer_{writer}, requests_{requests} {}

  /// Whether this change, which leads to `edited`, is allowed on this node alone.
  [[nodiscard]] bool allows(const AdminRequest& request, const ClusterConfig& edited) const;
  /// Stores the override, applies it and answers the client.
  void add(ClientId client, const AdminRequest& request, const ClusterConfig& edited);

  /// Proposes all overrides as one commit.
  void poll();
  void expire_proposal();
  [[nodiscard]] bool is_proposal(std::uint64_t number) const { return proposal_ && proposal_->number == number; }
  /// Another change was prepared first. After that change, the overrides are checked again to see which still apply.
  void defer(std::uint64_t number);
  void accept(std::uint64_t number);
  void finish(std::uint64_t number, const std::optional<Error>& error);

  void on_new_epoch() override;
  void add_use(ResourceUse& use) const override { use.requests += proposal_ ? 1U : 0U; }

 private:
  struct Proposal {
    std::uint64_t number = 0;
    std::size_t count = 0;  ///< how many of the oldest overrides the proposal contains
    Instant deadline;       ///< when the overrides are proposed again
    bool sent = false;      ///< sent in the current epoch; no other proposal is made meanwhile
    bool accepted = false;  ///< prepared, so it may still be committed in a later epoch
  };
  void apply_stored(const AdminRequest& request);
  void drop_committed();
  void drop_oldest(std::size_t count);

  StateWriter& writer_;
  RequestTable& requests_;
  std::optional<Proposal> proposal_;
};

}  // namespace duet::node
