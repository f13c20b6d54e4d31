// SPDX-License-Identifier: Apache-2.0
// See panic_check.hpp.
#include "daemon/virtd/panic_check.hpp"

#include "core/base/escape.hpp"
#include "core/xvm/panic_advice.hpp"

namespace duet::virtd {

namespace {

/// Without groups any domain may be a node. This limit keeps a large host's warnings from burying other findings.
constexpr std::size_t ungrouped_warnings_max = 10;

/// The domain's name, or its UUID if the name needs shell quotes or virt-xml could take it for an option or a number.
const std::string& argument_for(const virt::Domain& domain) {
  const std::string letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  const bool is_plain = domain.name.find_first_of(letters) == 0 &&
                        domain.name.find_first_not_of(letters + "0123456789._-") == std::string::npos;
  return is_plain ? domain.name : domain.uuid;
}

}  // namespace

PanicWarning panic_warning(const virt::Domain& domain, const std::string& uri, const virt::PanicSetup& now,
                           const virt::PanicSetup& next) {
  PanicWarning warning{
      concat("domain ", escape_line(domain.name, 64),
             now.lacks_device ? " has no panic device: " : " has on_crash=restart: ", xvm::unreported_crash_text)};
  if (!domain.persistent) {
    warning.steps.emplace_back("the domain is transient: change the definition from which it is created");
    return warning;
  }
  const std::string selected = concat("-c '", escape_line(uri, 400), "' ", argument_for(domain));
  if (next.lacks_device) warning.steps.push_back(xvm::add_panic_device_command(selected, next.architecture));
  if (next.restarts) warning.steps.push_back(concat("virt-xml ", selected, " --edit --events on_crash=destroy"));
  if (domain.state != virt::State::shut_off) {
    warning.steps.push_back(
        concat(next.needs_change() ? "then " : "its definition is correct already: ", xvm::power_cycle_text));
  }
  return warning;
}

std::vector<PanicWarning> check_panic_devices(virt::Libvirt& hypervisor, const fencehost::HostConfig& config,
                                              const std::vector<virt::Domain>& domains) {
  const fencehost::Permissions permissions{config.groups};
  std::vector<PanicWarning> warnings;
  for (const virt::Domain& domain : domains) {
    if (const auto nodes = permissions.sources_of({domain.name, domain.uuid}); nodes && nodes->empty()) continue;
    const std::string xml = hypervisor.definition(domain).value_or("");  // the domain may have vanished
    const virt::PanicSetup now = virt::panic_setup_of(xml);
    if (!now.needs_change()) continue;
    if (permissions.open() && warnings.size() == ungrouped_warnings_max) {
      warnings.push_back({"more domains cannot report a kernel crash",
                          {"name those of the cluster: duet-virtd setup --domains=NODE:DOMAIN,..."}});
      break;
    }
    const virt::PanicSetup next = virt::panic_setup_of(hypervisor.next_definition(domain).value_or(xml));
    warnings.push_back(panic_warning(domain, config.uris.at(domain.host), now, next));
  }
  return warnings;
}

}  // namespace duet::virtd
