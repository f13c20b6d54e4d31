// SPDX-License-Identifier: Apache-2.0
// See transport_guard.hpp. What is acceptable also depends on the configuration and on who has joined.
#include "core/node/base/transport_guard.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::node {

void TransportGuard::poll() {
  std::vector<Finding> found;
  if (!view_.transport().encrypted && config_.options().require_encryption) {
    found.push_back({Code::corosync_unencrypted, Severity::error, "corosync", "",
                     "Resource start-up disabled since corosync's messages are neither encrypted nor authenticated",
                     "set crypto_cipher: aes256 and crypto_hash: sha256 in corosync.conf of both nodes, or accept it: "
                     "duet property set require-encryption=false"});
  }
  // Without wait_for_all a node that boots with its links cut is quorate at once, and would fence the active node.
  const auto other = config_.peer();
  const bool alone = other && !peer_.had_common_join() && !state_.node(*other).evidence;
  if (!view_.transport().waits_for_all && alone) {
    const std::string name = name_of(*other);
    found.push_back(
        {Code::corosync_no_wait_for_all, Severity::error, "corosync", "",
         formatted("Resource start-up disabled until {} has joined, since corosync has wait_for_all: 0", name),
         formatted("remove wait_for_all: 0 from corosync.conf of both nodes; if {0} is really off: duet stonith "
                   "confirm {0}",
                   name)});
  }
  if (std::ranges::equal(found, findings_, {}, &Finding::text, &Finding::text)) return;
  for (const Finding& finding : found) step_.log(Level::error, finding.text + ": " + finding.fix);
  findings_ = std::move(found);
  plan_status_.invalidate();
  step_.status_changed();
}

}  // namespace duet::node
