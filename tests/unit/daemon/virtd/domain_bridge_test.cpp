// SPDX-License-Identifier: Apache-2.0
// The bridge of the domains among those of a machine, in a tree as the kernel shows it.
#include "daemon/virtd/domain_bridge.hpp"

#include <stdlib.h>

#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"

using namespace duet;
using virtd::bridge_of_domains;

namespace {

struct Links {
  Links() {
    std::string path = std::filesystem::temp_directory_path().string() + "/duet-links-XXXXXX";
    folder = mkdtemp(path.data());
    std::filesystem::create_directories(folder + "/lo");
  }
  ~Links() { std::filesystem::remove_all(folder); }
  Links(const Links&) = delete;
  Links& operator=(const Links&) = delete;
  void bridge(const std::string& name, const std::vector<std::string>& ports) const {
    std::filesystem::create_directories(folder + "/" + name + "/bridge");
    std::filesystem::create_directories(folder + "/" + name + "/brif");
    for (const std::string& port : ports) std::ofstream{folder + "/" + name + "/brif/" + port};
  }
  std::string folder;
};

}  // namespace

TEST_CASE("domain bridge: the one with domains, else libvirt's own", "[virtd]") {
  const Links links;
  CHECK(bridge_of_domains(links.folder).error().code == Errc::not_found);
  links.bridge("docker0", {"veth12"});
  CHECK(bridge_of_domains(links.folder).error().code == Errc::not_found);
  links.bridge("virbr0", {});
  CHECK(bridge_of_domains(links.folder) == "virbr0");
  links.bridge("br0", {"enp1s0", "vnet0", "vnet1"});
  CHECK(bridge_of_domains(links.folder) == "br0");
}

TEST_CASE("domain bridge: with several the administrator says which", "[virtd]") {
  const Links links;
  links.bridge("br0", {"vnet0"});
  links.bridge("virbr0", {"vnet1"});
  const auto bridge = bridge_of_domains(links.folder);
  REQUIRE_FALSE(bridge);
  CHECK(bridge.error().why == "br0, virbr0");
  CHECK_THAT(bridge.error().fix, Catch::Contains("--interface=IF"));
}
