// SPDX-License-Identifier: Apache-2.0
// See power_state.hpp. The lists are those of fence-agents 4.12, and of its main branch of December 2026.
#include "core/model/config/power_state.hpp"

#include <algorithm>
#include <array>

#include "core/base/mutant.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"

namespace duet {

namespace {

/// These agents never report an error or unknown state as "off". The names after fence_ipmilan are its aliases.
constexpr auto exact_off_agents = std::to_array<std::string_view>(
    {"fence_gce", "fence_openstack", "fence_pve", "fence_redfish", "fence_ipmilan", "fence_ipmilanplus", "fence_idrac",
     "fence_ilo3", "fence_ilo4", "fence_ilo5", "fence_imm"});

/// After 4.17, fence_aws says "off" for an instance that is still stopping, and for one that it does not find.
constexpr auto false_off_agents = std::to_array<std::string_view>(
    {"fence_amt",         "fence_apc_snmp",      "fence_aws",     "fence_cisco_ucs",    "fence_crosslink",
     "fence_emerson",     "fence_ibmblade",      "fence_ibmz",    "fence_ilo3_ssh",     "fence_ilo4_ssh",
     "fence_ilo5_ssh",    "fence_ilo_mp",        "fence_ilo_ssh", "fence_intelmodular", "fence_ipdu",
     "fence_lpar",        "fence_rhevm",         "fence_skalar",  "fence_virsh",        "fence_vmware_rest",
     "fence_vmware_soap", "fence_vmware_vcloud", "fence_zvmip"});

}  // namespace

std::string source_of_false_off(const FenceDevice& device) {
  for (const char* name : {"missing_as_off", "missing-as-off"}) {
    if (parse_bool(device_parameter(device, name, "false")).value_or(true)) return name;
  }
  return std::ranges::contains(false_off_agents, device.agent) ? device.agent : "";
}

OffTrust known_off_trust(const FenceDevice& device) {
  if (mutant::active("PM19")) return OffTrust::full;
  const bool asks_status = device_parameter(device, "pcmk_status_action", "status") == "status";
  if (!asks_status || !source_of_false_off(device).empty()) return OffTrust::none;
  if (may_reach_duet_virtd(device))
    return device.agent == "fence_xvm" ? OffTrust::from_duet_virtd : OffTrust::after_notice;
  return std::ranges::contains(exact_off_agents, device.agent) ? OffTrust::full : OffTrust::none;
}

bool trusts_every_off(const ClusterConfig& config) {
  const auto set = config.properties.find("power-state-check");
  return set != config.properties.end() && parse_bool(set->second).value_or(false);
}

}  // namespace duet
