// SPDX-License-Identifier: Apache-2.0
// Which links of a managed unit are removed, and when.
#include "daemon/execd/watches/boot_links.hpp"

#include <filesystem>

#include "tests/catch.hpp"
#include "tests/unit/daemon/execd/fake_systemd.hpp"
#include "tests/waiting.hpp"

namespace duet::execd {

TEST_CASE("boot links: only the links that start a managed unit go, also when they come back", "[execd]") {
  const auto loop = std::move(*Loop::create());
  test::FakeSystemd systemd{*loop};
  units::UnitManager units{*loop};
  Settings settings;
  settings.etc_directory = systemd.directory();
  const std::filesystem::path system = systemd.directory() + "/systemd/system";
  const auto link = [&](const std::string& name, const std::string& target) {
    std::filesystem::create_directories((system / name).parent_path());
    std::filesystem::permissions((system / name).parent_path(), std::filesystem::perms{0755});
    std::filesystem::create_symlink(target, system / name);
    return (system / name).string();
  };
  const std::vector<std::string> starting{link("a.target.requires/queue.service", "/opt/queue.service"),
                                          link("multi-user.target.wants/queue.service", "/opt/queue.service"),
                                          link("multi-user.target.wants/worker@a.service", "../worker@.service")};
  const std::vector<std::string> others{link("queue.service", "/opt/queue.service"),
                                        link("mq.service", "queue.service"),
                                        link("sockets.target.wants/queue.socket", "/opt/queue.socket"),
                                        link("basic.target.wants/queue.service", "/dev/null"),
                                        link("queue.service.wants/helper.service", "/opt/helper.service"),
                                        link("multi-user.target.wants/worker@b.service", "../worker@.service")};
  std::vector<std::string> removed;
  BootLinks links{*loop, units, settings, [&](const BootLinkRemoved& one) { removed.push_back(one.link); }};
  REQUIRE(test::run_until(*loop, [&] { return units.connected(); }));
  links.set({{"mq", {"service", "", "mq"}}, {"worker", {"systemd", "", "worker@a"}}});
  REQUIRE(test::run_until(*loop, [&] { return systemd.calls_of("Reload") == 1; }));
  CHECK(removed == starting);
  for (const std::string& path : starting) CHECK_FALSE(std::filesystem::is_symlink(path));
  for (const std::string& path : others) CHECK(std::filesystem::is_symlink(path));

  link("multi-user.target.wants/queue.service", "/opt/queue.service");
  if (GENERATE(false, true)) links.clear();
  CHECK(test::run_until(*loop, [&] { return removed.size() == 4; }));
  CHECK(systemd.jobs.empty());
}

}  // namespace duet::execd
