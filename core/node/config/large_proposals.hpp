// SPDX-License-Identifier: Apache-2.0
// Proposals that do not fit into one message travel in chunks.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

/// Returns the proposal itself or its chunks. Fails if the proposal is too large.
[[nodiscard]] Result<std::vector<StreamBody>> messages_for(const Propose& proposal);

/// Both nodes get the same chunks of an epoch, so both complete a proposal at the same place in the stream.
class ProposalAssembler : public Component {
 public:
  explicit ProposalAssembler(Services& services) : Component{services} {}

  /// The proposal that this chunk completes.
  [[nodiscard]] std::optional<Propose> add(NodeId sender, const ProposalChunk& chunk);
  void on_new_epoch() override { received_.clear(); }

 private:
  std::map<NodeId, ProposalChunk> received_;  ///< each sender's data so far, from offset 0
};

}  // namespace duet::node
