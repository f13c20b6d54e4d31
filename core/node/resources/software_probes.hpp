// SPDX-License-Identifier: Apache-2.0
// SoftwareProbes: repeats the probe of a resource whose software this node lacks, and has the ban lifted when it is
// there. The results stay on this node: on the stream, the error of a half-installed agent would lead to a stop, and
// perhaps to a fencing.
#pragma once

#include <set>
#include <vector>

#include "core/node/services/component.hpp"

namespace duet::node {

class SoftwareProbes : public Component {
 public:
  explicit SoftwareProbes(Services& services) : Component{services}, executor_{services.executor} {}

  /// Adds the probes. Each replaces the monitors of its resource.
  void add_to(std::vector<WantedMonitor>& monitors);
  /// Returns false if the result is not that of such a probe.
  [[nodiscard]] bool take(const OpResult& result);

 private:
  [[nodiscard]] bool is_awaited(const Primitive& primitive) const;

  Executor& executor_;
  std::set<ObjectId> missed_;  ///< a probe has confirmed that the software is missing
};

}  // namespace duet::node
