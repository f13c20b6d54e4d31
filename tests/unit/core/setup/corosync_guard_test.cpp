// SPDX-License-Identifier: Apache-2.0
// A corosync.conf of another machine gives that machine no way into this one (security.md P0, V15).
#include "core/setup/corosync_guard.hpp"

#include "core/setup/corosync_conf.hpp"
#include "tests/unit/core/setup/sample.hpp"

namespace duet::setup {

TEST_CASE("corosync_guard: paths and commands of a peer are refused", "[setup][V15]") {
  struct Row {
    const char* path;
    const char* value;
    bool good;
  };
  const auto row = GENERATE(values<Row>({
      {"logging.logfile", "/var/log/corosync/corosync.log", true},
      {"logging.logfile", "/etc/cron.d/x", false},
      {"logging.logfile", "/var/log/../../etc/cron.d/x", false},
      {"logging.logfile", "corosync.log", false},
      {"logging.logger_subsys.logfile", "/etc/cron.d/x", false},
      {"logging.logging_daemon.logfile", "/etc/cron.d/x", false},
      {"totem.keyfile", "/etc/corosync/authkey", true},
      {"totem.keyfile", "/etc/hostname", false},
      {"system.state_dir", "/etc", false},
      {"resources.watchdog_device", "off", true},
      {"resources.watchdog_device", "/dev/sda", false},
      {"quorum.device.heuristics.exec_x", "/bin/rm -rf /", false},
      {"quorum.device.heuristics.mode", "on", true},
  }));
  CAPTURE(row.path, row.value);
  auto conf = sample();
  set_option(conf, row.path, row.value);
  const auto checked = check_installable(read_conf(write_conf(conf).value()).value());
  CHECK(checked.has_value() == row.good);
  if (!checked) CHECK_THAT(checked.error().what, Catch::Contains(row.value) && Catch::Contains("line"));
}

TEST_CASE("corosync_guard: it must describe one or two nodes that can tell each other apart", "[setup]") {
  CHECK(check_installable(sample()));
  CHECK_FALSE(check_installable(ConfEntry{}));
  const auto changed = [](auto edit) {
    ConfEntry conf = sample();
    edit(conf, *find_sections(conf, "nodelist").front());
    return check_installable(conf).has_value();
  };
  CHECK(changed([](ConfEntry&, ConfEntry& list) { list.entries.pop_back(); }));
  CHECK_FALSE(changed([](ConfEntry&, ConfEntry& list) { list.entries.push_back(list.entries.back()); }));
  CHECK_FALSE(changed([](ConfEntry&, ConfEntry& list) { set_option(list.entries[1], "nodeid", "1"); }));
  CHECK_FALSE(changed([](ConfEntry&, ConfEntry& list) { set_option(list.entries[1], "name", "server1"); }));
  CHECK_FALSE(changed([](ConfEntry&, ConfEntry& list) { remove_option(list.entries[1], "nodeid"); }));
  CHECK_FALSE(changed([](ConfEntry& conf, ConfEntry& list) { conf.entries.push_back(ConfEntry{list}); }));
}

}  // namespace duet::setup
