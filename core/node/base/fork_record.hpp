// SPDX-License-Identifier: Apache-2.0
// ForkRecord: keeps a fork of the configuration on the disk. A duetd that starts alone cannot detect the fork again; it
// would fence the peer and thereby choose a branch (S3d).
#pragma once

#include <optional>
#include <string>

#include "core/node/services/component.hpp"

namespace duet::node {

class ForkRecord : public Component {
 public:
  explicit ForkRecord(Services& services) : Component{services} {}

  void load(StateWriter& writer, const StoreImage& stored) {
    stored_ = stored.fork;
    writer.set_fork(stored.fork);
  }
  void poll() {
    if (stored_ == state_.fork) return;
    stored_ = state_.fork;
    store();
  }
  [[nodiscard]] bool is_set() const { return stored_.has_value(); }
  void store() { writes_.enqueue({StoreFork{stored_}}); }

 private:
  std::optional<std::string> stored_;  ///< what the disk has, or will have once the write queue is empty
};

}  // namespace duet::node
