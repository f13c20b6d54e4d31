// SPDX-License-Identifier: Apache-2.0
// TransportGuard: whether corosync is configured as Duet's safety assumes (A9, R5). If not, nothing is started or
// fenced.
#pragma once

#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class TransportGuard : public Component {
 public:
  explicit TransportGuard(Services& services) : Component{services} {}

  void poll();
  [[nodiscard]] const std::vector<Finding>& findings() const { return findings_; }

 private:
  std::vector<Finding> findings_;  ///< as of the last poll(); each was logged when it appeared
};

}  // namespace duet::node
