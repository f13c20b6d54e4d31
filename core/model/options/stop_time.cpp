// SPDX-License-Identifier: Apache-2.0
// See stop_time.hpp.
#include "core/model/options/stop_time.hpp"

#include <algorithm>

#include "core/base/limits.hpp"

namespace duet {

bool stop_follows_unit(const Primitive& primitive) {
  const bool is_script = primitive.agent.standard == "lsb";
  if (!is_script && !primitive.agent.may_be_unit()) return false;
  return std::ranges::none_of(primitive.operations, [&](const Operation& operation) {
    return operation.action == "stop" && operation.timeout &&
           *operation.timeout != (is_script ? proposed_script_timeout : proposed_unit_timeout);
  });
}

Duration unit_stop_limit(Duration configured, Duration own) {
  constexpr int timed_steps = 3;  // systemd gives the whole time to each of ExecStop=, the signal and ExecStopPost=
  const Duration all_steps = timed_steps * std::min(own, limits::duration_max / (timed_steps + 1)) + unit_stop_grace;
  return std::max({configured, unit_stop_cap, all_steps});
}

}  // namespace duet
