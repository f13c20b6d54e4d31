// SPDX-License-Identifier: Apache-2.0
// SnapshotTransfer: the donor sends its configuration and the shared state, and the joiner installs them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/node/config/commits.hpp"
#include "core/node/config/local_resources.hpp"

namespace duet::node {

class SnapshotTransfer : public Component {
 public:
  SnapshotTransfer(Services& services, FailedStopLedger& stops, ConfigReplicator& commits, LocalResources& resources)
      : Component{services}, failed_stops_{stops}, commits_{commits}, resources_{resources} {}

  /// Sends the snapshot, or refuses the joiner if its configuration has forked from this node's.
  void send(StateWriter& writer, NodeId joiner, const Hello& hello);
  /// `is_trusted` is false if the donor's store is corrupt.
  void expect(NodeId donor, bool is_trusted = true);
  [[nodiscard]] bool is_from_donor(const StreamMessage& message) const;
  /// Buffers a message that follows the snapshot's position in the stream. No such message may be dropped.
  void hold_back(const StreamMessage& message);
  /// After the last chunk it returns the messages that were held back, for delivery.
  [[nodiscard]] std::vector<StreamMessage> apply(StateWriter& writer, const SnapshotChunk& chunk);
  /// The donor has found a fork.
  void refused(StateWriter& writer, const std::string& reason);
  void abort();

  void add_use(ResourceUse& use) const override { use.messages += held_back_.size(); }

 private:
  /// Returns false if the process has ended.
  [[nodiscard]] bool install(StateWriter& writer, const Bytes& bytes);
  void note_fork(StateWriter& writer, const std::string& text);

  FailedStopLedger& failed_stops_;
  ConfigReplicator& commits_;
  LocalResources& resources_;
  std::uint64_t sent_ = 0;  ///< the number of this process's last snapshot
  // The state of the expected snapshot.
  NodeId donor_;
  bool is_trusted_ = true;
  Bytes received_;  ///< the chunks so far, without a gap
  std::vector<StreamMessage> held_back_;
};

}  // namespace duet::node
