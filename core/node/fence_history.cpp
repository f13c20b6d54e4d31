// SPDX-License-Identifier: Apache-2.0
// See fence_history.hpp.
#include "core/node/fence_history.hpp"

namespace duet::node {

void FenceHistory::publish(const FenceEvent& event) {
  writes_.write_once({StoreFenceEvent{event}}, [](bool /*ok*/, const std::string& /*error*/) {});
  if (!channel_.send(FenceReport{event})) apply(event);
}

void FenceHistory::apply(const FenceEvent& event) {
  writer_.record_fencing(event);
  // An administrator's request ends with its first outcome. A lost node is still fenced, because it is lost.
  if (event.outcome == FenceOutcome::failed || event.outcome == FenceOutcome::succeeded) manual_.ended(event.target);
  requests_.fencing_ended(event);
}

}  // namespace duet::node
