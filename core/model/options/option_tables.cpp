// SPDX-License-Identifier: Apache-2.0
// See option_tables.hpp. The defaults are those of Operation and core/fencing/device.cpp; tests compare.
#include "core/model/options/option_tables.hpp"

#include <algorithm>
#include <array>

#include "core/base/duration_text.hpp"
#include "core/base/invariant.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/text.hpp"

namespace duet {

namespace {

constexpr std::array operation_options{
    AttributeInfo{
        "interval", ValueKind::duration, "1min",
        "How often a monitor runs; other operations have no interval. 0s means the probe before the first start"},
    AttributeInfo{"timeout", ValueKind::duration, "20s",
                  "After this time the agent is killed and the operation counts as failed"},
    AttributeInfo{
        "on-fail", ValueKind::on_fail, "restart",
        "What to do when the operation fails. For stop the default is fence, or block if fencing is disabled"},
    AttributeInfo{"enabled", ValueKind::boolean, "true", "false: this monitor does not run"},
    AttributeInfo{"start-delay", ValueKind::duration, "0s", "Time between the start and the first run of this monitor"},
    AttributeInfo{"OCF_CHECK_LEVEL", ValueKind::number, "0",
                  "How thorough the monitor's check is; the agent defines the levels"},
    AttributeInfo{"record-pending", ValueKind::boolean, "true", "No effect: pending operations are always shown"},
};

constexpr std::array operation_defaults{std::string_view{"timeout"}, std::string_view{"on-fail"},
                                        std::string_view{"record-pending"}};

constexpr std::array device_parameters{
    AttributeInfo{"pcmk_host_map", ValueKind::text, "",
                  "Maps node names to plugs or virtual machines: NODE:PLUG;NODE:PLUG"},
    AttributeInfo{"pcmk_host_list", ValueKind::text, "", "Nodes that the device can fence under their own names"},
    AttributeInfo{"pcmk_host_check", ValueKind::text, "",
                  "How to find the nodes that the device can fence. static-list: use only the host map and host list; "
                  "dynamic-list: query the device; none: assume that it can fence every node"},
    AttributeInfo{"pcmk_host_argument", ValueKind::text, "plug", "Agent parameter that receives the fencing target"},
    AttributeInfo{"pcmk_delay_base", ValueKind::duration, "0s", "Delay before fencing; per node: NODE:TIME;NODE:TIME"},
    AttributeInfo{"pcmk_delay_max", ValueKind::duration, "0s",
                  "Delay fencing by a random time between pcmk_delay_base and this value"},
    AttributeInfo{"pcmk_action_limit", ValueKind::number, "1", "No effect: a device runs one action at a time"},
    AttributeInfo{"pcmk_ACTION_action", ValueKind::text, "ACTION", "Agent action to run instead of ACTION"},
    AttributeInfo{"pcmk_ACTION_timeout", ValueKind::duration, "stonith-timeout", "Timeout for ACTION"},
    AttributeInfo{"pcmk_ACTION_retries", ValueKind::number, "", "No effect: fencing is retried until it succeeds"},
    AttributeInfo{"notice", ValueKind::boolean, "false",
                  "true: duet-virtd on the host notifies the cluster immediately when a node's virtual machine stops "
                  "(fence_xvm and fence_virt only)"},
};

constexpr std::array<std::string_view, 6> agent_actions{"reboot", "off", "on", "status", "monitor", "list"};

}  // namespace

std::string_view allowed_form(ValueKind kind) {
  switch (kind) {
    case ValueKind::boolean:
      return "true or false";
    case ValueKind::duration:
      return "a time: 30s, 2min, 500ms, 1h";
    case ValueKind::number:
      return "a whole number or INFINITY";
    case ValueKind::role:
      return "Started or Stopped; of a promotable clone also Promoted or Unpromoted";
    case ValueKind::on_fail:
      return "ignore, demote, restart, ban, block, stop, standby or fence";
    case ValueKind::multiple:
      return "stop_start, stop_only, stop_unexpected or block";
    case ValueKind::needs:
      return "fencing; for a stateless service also nothing or quorum";
    case ValueKind::text:
      return "text";
    case ValueKind::count:
      return "0, 1 or 2";
  }
  invariant_failed("ValueKind out of range", __FILE__, __LINE__);
}

bool is_valid_value(ValueKind kind, std::string_view value) {
  switch (kind) {
    case ValueKind::boolean:
      return parse_bool(value).has_value();
    case ValueKind::duration:
      return parse_duration(value).has_value();
    case ValueKind::number:
      return Score::parse(value).has_value();
    case ValueKind::role:
      return parse_role(value) || ascii_lower(value) == "stopped";
    case ValueKind::on_fail:
      return enum_from_text<OnFail>(value).has_value();
    case ValueKind::multiple:
      return enum_from_text<MultipleActive>(value).has_value();
    case ValueKind::needs:
      return enum_from_text<Requires>(value).has_value() || ascii_lower(value) == "unfencing";  // check_requires()
    case ValueKind::count:  // guides for larger clusters give larger numbers, which mean "on each node"
      return !value.empty() && value.size() < 4 && value.find_first_not_of("0123456789") == std::string_view::npos;
    case ValueKind::text:
      return true;
  }
  return true;
}

std::span<const AttributeInfo> known_operation_options() {
  return operation_options;
}
std::span<const AttributeInfo> known_device_parameters() {
  return device_parameters;
}
std::span<const std::string_view> fence_agent_actions() {
  return agent_actions;
}

bool may_be_operation_default(std::string_view name) {
  return std::ranges::contains(operation_defaults, name);
}

}  // namespace duet
