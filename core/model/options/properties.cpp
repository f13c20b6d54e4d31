// SPDX-License-Identifier: Apache-2.0
// The cluster properties that have an effect. Others of the field are refused rather than kept without effect.
#include "core/model/config/scripts.hpp"
#include "core/model/options/options.hpp"

namespace duet {

const std::vector<PropertyInfo>& known_properties() {
  static const std::vector<PropertyInfo> properties{
      {"lone-start", "", "boolean", "false",
       "A node that starts alone powers its peer off after startup-fence-wait and runs the resources, even if that "
       "peer is serving behind a network fault"},
      {"maintenance-mode", "", "boolean", "false", "Start and stop nothing; monitors pause"},
      {"no-quorum-policy", "", "stop|freeze|ignore", "freeze",
       "What to do without quorum: stop all resources, keep running ones, or continue as usual"},
      {"node-health-base", "", "score", "0",
       "With the strategy progressive: the score to which a node's health is added"},
      {"node-health-green", "", "score", "0", "With the strategy progressive or custom: the score of green"},
      {"node-health-red", "", "score", "-INFINITY", "With the strategy progressive or custom: the score of red"},
      {"node-health-strategy", "", "none|migrate-on-red|only-green|progressive|custom", "none",
       "How the attributes that health agents write affect placement"},
      {"node-health-yellow", "", "score", "0", "With the strategy progressive or custom: the score of yellow"},
      {"power-state-check", "", "boolean", "auto",
       "Ask the fence device whether the other node is off as soon as its heartbeat is overdue; auto: only devices "
       "whose answer is known to be exact"},
      {"priority-fencing-delay", "", "duration", "5s",
       "How long the node that is not the preferred survivor waits before it fences its peer; if unset, it grows to up "
       "to 30s with a slow fence device"},
      {"require-encryption", "", "boolean", "true",
       "Start nothing while corosync's messages are not encrypted and authenticated"},
      {retry_name, "", "boolean", "true",
       "false: no failed start is retried, whatever the resource's own retry-failed-starts says"},
      {run_notify_scripts_name, "", "boolean", "true", "false: each node notes its state, but starts no notify script"},
      {"start-failure-is-fatal", "", "boolean", "true", "A failed start immediately bans the resource from that node"},
      {"startup-fence-wait", "", "duration", "2min",
       "How long a quorate node waits after startup for its peer to appear before fencing it"},
      {"stonith-action", "fencing-action", "reboot|off", "reboot", "The action used to fence a node"},
      {"stonith-enabled", "fencing-enabled", "boolean", "true", "Fence a lost node before taking over its resources"},
      {"stonith-timeout", "fencing-timeout", "duration", "1min", "Timeout for one call of a fence agent"},
      {"stop-all-resources", "", "boolean", "false", "Stop every managed resource, keep the configuration"},
      {"symmetric-cluster", "", "boolean", "true", "Resources may run on any node unless a constraint says otherwise"},
  };
  return properties;
}

}  // namespace duet
