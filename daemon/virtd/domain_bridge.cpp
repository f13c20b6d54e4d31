// SPDX-License-Identifier: Apache-2.0
// See domain_bridge.hpp. The kernel shows a bridge as a folder `bridge` and its ports as entries of `brif`.
#include "daemon/virtd/domain_bridge.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "platform/process/listing.hpp"

namespace duet::virtd {

namespace {

namespace fs = std::filesystem;

constexpr const char* port_of_domain = "vnet";    // libvirt numbers them: vnet0, vnet1, ...
constexpr const char* default_bridge = "virbr0";  // of libvirt's network `default`

bool has_domains(const fs::path& bridge) {
  const auto ports = names_in(bridge / "brif");
  return std::any_of(ports.begin(), ports.end(),
                     [](const std::string& port) { return port.starts_with(port_of_domain); });
}

}  // namespace

Result<std::string> bridge_of_domains(const std::string& links) {
  std::vector<std::string> found;
  std::string all;
  for (const std::string& name : names_in(links)) {
    if (!has_domains(fs::path{links} / name)) continue;
    found.push_back(name);
    all += (all.empty() ? "" : ", ") + name;
  }
  if (found.size() == 1) return found.front();
  if (found.size() > 1) {
    return fail(Errc::exists, "there are domains on several bridges", all, "name the cluster's bridge: --interface=IF");
  }
  std::error_code error;
  if (fs::exists(fs::path{links} / default_bridge / "bridge", error)) return std::string{default_bridge};
  return fail(Errc::not_found, "no domain is on any bridge",
              "no domain is running, and there is no " + std::string{default_bridge},
              "start one, or name the interface: --interface=IF");
}

}  // namespace duet::virtd
