// SPDX-License-Identifier: Apache-2.0
// Each kind of drift that a readiness check finds, and similar cases that are harmless.
#include <fstream>

#include "daemon/execd/readiness/examination.hpp"
#include "daemon/execd/readiness/haproxy_files.hpp"
#include "daemon/execd/readiness/software.hpp"
#include "daemon/execd/rollout/key_pairs.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

namespace {

struct IdleNode {
  IdleNode() {
    units::UnitDescription& unit = units["haproxy.service"];
    unit.load_state = "loaded";
    unit.programs = {"/usr/sbin/haproxy"};
    unit.arguments = {"-Ws", "-f", "${CONFIG}", "$EXTRA"};
    unit.environment = {"CONFIG=/etc/a.cfg", "EXTRA=-S /run/master -f /etc/b.cfg"};
    machine.etc_directory = std::filesystem::canonical(folder.path());
    machine.root_directory = machine.etc_directory;
    write("usr/sbin/haproxy", "");
    machine.unit = [this](const std::string& name) {
      return units.contains(name) ? std::optional{units.at(name)} : std::nullopt;
    };
    machine.test = [this](const ServiceTest& test, const Excuse& excuse) -> Result<void> {
      tested.push_back(test.command);
      if (complaint.empty() || excuse(complaint)) return {};
      return fail(Errc::invalid_config, complaint);
    };
  }
  std::string fault_of(const std::vector<ReadinessSubject>& subjects) const {
    const Readiness found = examine_readiness(subjects, machine);
    return found.faults.empty() ? "" : found.faults.front().fullest_text();
  }
  void write(const std::string& name, const std::string& content) const {
    const std::filesystem::path path = machine.etc_directory + "/" + name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << content;
    for (const auto& made : {path, path.parent_path()})
      std::filesystem::permissions(made, std::filesystem::perms{0755});
  }

  test::TemporaryDirectory folder;
  std::map<std::string, units::UnitDescription> units;
  std::string complaint;
  std::vector<std::vector<std::string>> tested;
  ReadinessMachine machine;
  ReadinessSubject proxy{"proxy", {"systemd", "", "haproxy"}};
  ReadinessSubject data{"data", {"ocf", "heartbeat", "Filesystem"}, {{"device", "tmpfs"}, {"directory", "/srv/d/"}}};
};

}  // namespace

TEST_CASE_METHOD(IdleNode, "readiness: the service tests the files that its unit names", "[execd]") {
  complaint = "no file '/srv/d/site.pem'";
  CHECK(fault_of({proxy}) == complaint);
  CHECK(tested.back() ==
        std::vector<std::string>{"/usr/sbin/haproxy", "-c", "-Ws", "-f", "/etc/a.cfg", "-f", "/etc/b.cfg"});
  CHECK(fault_of({data, proxy}).empty());
  proxy.settings = {{readiness_name, "false"}};
  CHECK(fault_of({proxy}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: a masked unit, and one that starts at boot unless it is cloned", "[execd]") {
  units["haproxy.service"].file_state = "enabled";
  CHECK_THAT(fault_of({proxy}), Catch::Contains("starts at boot"));
  CHECK(examine_readiness({proxy}, machine).faults.front().is_doubt);
  proxy.on_both = true;
  CHECK(fault_of({proxy}).empty());
  units["haproxy.service"].load_state = "masked";
  CHECK_THAT(fault_of({proxy}), Catch::Contains("is masked"));
  CHECK_FALSE(examine_readiness({proxy}, machine).faults.front().is_doubt);
}

TEST_CASE_METHOD(IdleNode, "readiness: only floating addresses and systemd's own directories may be missing",
                 "[execd]") {
  const ReadinessSubject address{"ip", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "192.0.2.7"}}, {{readiness_name, "0"}}};
  complaint = "bind() to 192.0.2.7:80 failed (99: Cannot assign requested address)";
  CHECK(fault_of({address, proxy}).empty());
  complaint = "bind() to 192.0.2.71:80 failed (99: Cannot assign requested address)";
  CHECK(fault_of({address, proxy}) == complaint);
  complaint = "mkdir() \"/var/cache/proxy/c\" failed";
  CHECK(fault_of({proxy}) == complaint);
  units["haproxy.service"].own_directories = {"/var/cache/proxy"};
  CHECK(fault_of({proxy}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: files and units without which systemd refuses the start", "[execd]") {
  units["haproxy.service"].environment_files = {"-/etc/optional", "/etc/needed"};
  units["haproxy.service"].required = {"log.service"};
  CHECK(fault_of({proxy}) == "its EnvironmentFile /etc/needed does not exist");
  write("etc/needed", "");
  units["log.service"].load_state = "masked";
  CHECK(fault_of({proxy}) == "it requires log.service, which is masked");
}

TEST_CASE_METHOD(IdleNode, "readiness: a unit that starts with the service may provide its files", "[execd]") {
  units::UnitDescription& unit = units["haproxy.service"];
  units["init.service"].load_state = units["keys.target"].load_state = "loaded";
  units["keys.target"].wants = {"init.service", "keys.target"};
  const bool is_environment = GENERATE(false, true);
  if (is_environment) unit.environment_files = {"/etc/made"};
  if (!is_environment) complaint = "failed to open pattern file </etc/made.lst>";
  REQUIRE_FALSE(fault_of({proxy}).empty());
  const std::string provider = GENERATE("init.service", "keys.target");
  (GENERATE(false, true) ? unit.wants : unit.required) = {provider};
  CHECK(fault_of({proxy}).empty());
  SECTION("but not once it has run for good") {
    units["init.service"].active_state = "active";
    CHECK_FALSE(fault_of({proxy}).empty());
  }
  SECTION("and it mends no syntax") {
    complaint = "unknown keyword 'blance'";
    CHECK(fault_of({proxy}) == complaint);
  }
}

TEST_CASE_METHOD(IdleNode, "readiness: the test gets the variables that systemd sets", "[execd]") {
  units::UnitDescription& unit = units["haproxy.service"];
  unit.own_directories = {"/var/lib/proxy", "/etc/proxy", "/var/cache/a", "/var/cache/b"};
  for (const std::string& directory : unit.own_directories) write(directory + "/file", "");
  unit.arguments = {"-f", "${STATE_DIRECTORY}/a", "-f", "${CONFIGURATION_DIRECTORY}/b", "-L", "${CACHE_DIRECTORY}"};
  CHECK(fault_of({proxy}).empty());
  CHECK(tested.back() == std::vector<std::string>{"/usr/sbin/haproxy", "-c", "-L", "/var/cache/a:/var/cache/b", "-f",
                                                  "/var/lib/proxy/a", "-f", "/etc/proxy/b"});
}

TEST_CASE_METHOD(IdleNode, "readiness: software that has been removed since the probe", "[execd]") {
  std::filesystem::remove(folder.file("usr/sbin/haproxy"));
  CHECK(fault_of({proxy}) == "/usr/sbin/haproxy is not installed");
  units["haproxy.service"] = {};
  units["haproxy.service"].load_state = "not-found";
  CHECK(fault_of({proxy}) == "haproxy.service is not installed");
  CHECK(fault_of({data, proxy}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: a packaged unit counts only for the instance that it starts", "[execd]") {
  units["postgresql@15-main.service"].load_state = "loaded";
  units["postgresql@15-main.service"].wanted_by = {"multi-user.target"};
  ReadinessSubject database{"db", {"ocf", "heartbeat", "pgsql"}, {{"pgdata", "/var/lib/postgresql/15/main/"}}};
  CHECK_THAT(fault_of({database}), Catch::StartsWith("postgresql@15-main.service"));
  database.parameters["pgdata"] = "/etc/postgresql/15/main";
  CHECK_FALSE(fault_of({database}).empty());
  database.parameters["pgdata"] = "/srv/d/pg";
  CHECK(fault_of({database}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: fstab counts unless nothing mounts its line", "[execd]") {
  const auto is_found = [this](const std::string& line) {
    write("fstab", line + " 0 0\n");
    return !fault_of({data}).empty();
  };
  CHECK(is_found("tmpfs /srv/d tmpfs defaults"));
  CHECK(is_found("tmpfs /srv/d tmpfs noauto,x-systemd.automount"));
  CHECK_FALSE(is_found("tmpfs /srv/d tmpfs noauto"));
  CHECK_FALSE(is_found("#tmpfs /srv/d tmpfs defaults"));
  CHECK_FALSE(is_found("tmpfs /srv/d2 tmpfs defaults"));
  data.parameters["device"] = "/dev/null";
  CHECK(is_found("/dev/null /mnt ext4 defaults"));
  CHECK(is_found("/dev/../dev/null /mnt ext4 defaults"));
  data.follows = true;
  data.parameters["device"] = "/dev/my-web/data";
  CHECK(is_found("/dev/mapper/my--web-data /mnt ext4 defaults"));
  CHECK_FALSE(is_found("/dev/mapper/my-web--data /mnt ext4 defaults"));
}

TEST_CASE_METHOD(IdleNode, "readiness: the device of a mounted file system has been renamed", "[execd]") {
  data.active = data.follows = true;
  data.parameters["device"] = "/dev/web/old";
  CHECK(fault_of({data}).empty());
  write("proc/mounts", "/dev/mapper/web-old /srv/d ext4 rw 0 0\n");
  CHECK_THAT(fault_of({data}), Catch::Contains("/dev/web/old no longer exists"));
  data.parameters["device"] = "/dev/null";
  CHECK(fault_of({data}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: a missing device counts unless an earlier resource may provide it", "[execd]") {
  data.parameters["device"] = "/dev/no-such-disk";
  CHECK(fault_of({data}) == "the device /dev/no-such-disk does not exist");
  data.follows = true;
  CHECK(fault_of({data}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: an address needs its interface, with a carrier", "[execd]") {
  ReadinessSubject address{"ip", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "192.0.2.7"}}};
  CHECK(fault_of({address}) == "no interface that is up has the network of 192.0.2.7");
  address.parameters["nic"] = "svc0:1";
  CHECK(fault_of({address}) == "the interface svc0 does not exist");
  address.follows = true;
  CHECK(fault_of({address}).empty());
  machine.network->links = {{.index = 2, .name = "svc0", .up = true}};
  CHECK(fault_of({address}) == "the interface svc0 has no carrier");
  machine.network->links.front().carrier = true;
  CHECK(fault_of({address}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: doubts do not crowd a fault out of the report", "[execd]") {
  write("fstab", "tmpfs /srv/d tmpfs defaults 0 0\n");
  std::vector<ReadinessSubject> subjects(Readiness::faults_max, data);
  REQUIRE(std::ranges::count(examine_readiness(subjects, machine).faults, true, &ServiceNote::is_doubt) == 16);
  subjects.push_back({"ip", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "192.0.2.7"}}});
  const Readiness found = examine_readiness(subjects, machine);
  CHECK(found.faults.size() == Readiness::faults_max);
  CHECK(found.faults.back().resource == "ip");
}

TEST_CASE_METHOD(IdleNode, "readiness: a port is taken only where the resource does not run", "[execd]") {
  proxy.listeners = {"0.0.0.0:80"};
  machine.listeners = {{"127.0.0.1:8080", 8080}};
  CHECK(fault_of({proxy}).empty());
  machine.listeners.push_back({"127.0.0.1:80", 80});
  CHECK_THAT(fault_of({proxy}), Catch::StartsWith("its TCP port 80 is taken"));
  proxy.active = true;
  CHECK(fault_of({proxy}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: names stand for what the node's list says, and for nothing else", "[execd]") {
  duet::test::skip_unless_root();  // only root's list counts
  data.settings = {{ready_test_name, "licence"}, {ready_files_name, "key,stored"}};
  CHECK(fault_of({data}) == "/etc/duet/readiness.conf has no line 'test licence PROGRAM'");
  write("duet/readiness.conf",
        "test licence /opt/check -q\nfile stored /srv/d/a\nfile key " + machine.etc_directory + "/key\n");
  CHECK_THAT(fault_of({data}), Catch::EndsWith("/key: No such file or directory"));
  CHECK(tested.back() == std::vector<std::string>{"/opt/check", "-q"});
  write("key", "1");
  CHECK(fault_of({data}).empty());
  CHECK(examine_readiness({data}, machine).files.size() == 1);
  complaint = "expired";
  CHECK(fault_of({data}) == "the test licence fails: expired");
}

TEST_CASE_METHOD(IdleNode, "readiness: the active node names the resource that holds back its test", "[execd]") {
  proxy.active = proxy.follows = true;
  proxy.settings = {{"starts-after", "app"}};
  CHECK_THAT(examine_readiness({proxy}, machine).tests.at(0).text,
             Catch::StartsWith("it runs here after app, ") && Catch::EndsWith("a roll-out tests it here too"));
  CHECK(test_unit({proxy}, "haproxy.service", machine).verdict == TestOutcome::passed);
}

TEST_CASE_METHOD(IdleNode, "readiness: no earlier resource unmasks a unit", "[execd]") {
  units::UnitDescription& unit = units["haproxy.service"];
  (GENERATE(true, false) ? unit.required : unit.triggers) = {"log.service"};
  proxy.follows = true;
  units["log.service"].load_state = "not-found";
  CHECK(fault_of({proxy}).empty());
  units["log.service"].load_state = "masked";
  CHECK_THAT(fault_of({proxy}), Catch::Contains("log.service, which is masked"));
}

TEST_CASE_METHOD(IdleNode, "readiness: a unit needs its account, unless systemd makes it", "[execd]") {
  units::UnitDescription& unit = units["haproxy.service"];
  std::string& account = GENERATE(true, false) ? unit.user : unit.group;
  for (const char* usable : {"root", "61234"}) {
    account = usable;
    CHECK(fault_of({proxy}).empty());
  }
  account = "no-such-account";
  CHECK_THAT(fault_of({proxy}), Catch::Contains("no-such-account does not exist"));
  unit.has_dynamic_user = true;
  CHECK(fault_of({proxy}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: a unit needs its program and its directory", "[execd]") {
  units::UnitDescription& unit = units["haproxy.service"];
  unit.programs = {"/opt/run"};
  CHECK(fault_of({proxy}) == "/opt/run is not installed");
  write("opt/run", "");
  unit.working_directory = "/srv/d/site";
  CHECK_THAT(fault_of({proxy}), Catch::Contains("WorkingDirectory"));
  CHECK(fault_of({data, proxy}).empty());
  std::filesystem::permissions(machine.root_directory + "/opt/run", std::filesystem::perms{0644});
  CHECK(fault_of({proxy}) == "/opt/run is not executable");
  unit.wants = {"prepare.service"};
  units["prepare.service"].load_state = "loaded";
  CHECK(fault_of({proxy}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: a volume group with a system ID", "[execd]") {
  ReadinessSubject group{
      "lvm", {"ocf", "heartbeat", "LVM-activate"}, {{"vgname", "web"}, {"vg_access_mode", "system_id"}}};
  Attributes said{{"vgs", "  LVM2_VG_NAME='web'\n  LVM2_VG_SYSTEMID='a'\n  LVM2_VG_AUTOACTIVATION='1'\n"},
                  {"systemid", "  system ID: b\n"},
                  {"config", "activation {\n\tauto_activation_volume_list=[\"web2\"]\n}\n"}};
  const auto fault_if = [&](const std::string& command, const std::string& output) {
    machine.run = [&](const ServiceTest& test) {
      return ProgramEnd{0, test.command[1] == command ? output : said[test.command[1]]};
    };
    return fault_of({group});
  };
  CHECK(fault_if("systemid", "  system ID: a\n").empty());
  group.runs_on_peer = true;
  CHECK(fault_if("", "").empty());
  CHECK_THAT(fault_if("systemid", "  system ID: a\n"), Catch::Contains("has this node's system ID a"));
  CHECK_THAT(fault_if("systemid", "  system ID: \n"), Catch::Contains("system_id_source"));
  for (const char* settings : {"", "auto_activation_volume_list=\"web\"", "auto_activation_volume_list=[\"web/a\"]"})
    CHECK_THAT(fault_if("config", settings), Catch::Contains("activates itself at boot"));
  for (const std::string second : {"0", "1"}) {
    const std::string group_only = said["vgs"];
    said["vgs"] += "  LVM2_LV_AUTOACTIVATION='0'\n  LVM2_LV_AUTOACTIVATION='" + second + "'\n";
    CHECK(fault_if("config", "").empty() == (second == "0"));
    said["vgs"] = group_only;
  }
  said["vgs"] += "  LVM2_VG_TAGS='x,y'\n";
  CHECK_THAT(fault_if("config", R"(auto_activation_volume_list=["@y"])"), Catch::Contains("activates itself at boot"));
  CHECK_THAT(fault_if("config", R"(volume_list=["@z"])"), Catch::Contains("does not let this node activate"));
  CHECK_THAT(fault_if("config", R"(read_only_volume_list=["web"])"), Catch::Contains("read_only_volume_list"));
  CHECK_THAT(fault_if("vgs", said["vgs"] + "LVM2_VG_PARTIAL='1'"), Catch::Contains("all disks"));
  CHECK_THAT(fault_if("vgs", "  Volume group \"web\" not found\n"), Catch::Contains("does not see the volume group"));
  group.follows = true;
  CHECK(fault_if("vgs", "").empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: the volumes and disks of a volume group", "[execd]") {
  ReadinessSubject group{
      "lvm", {"ocf", "heartbeat", "LVM-activate"}, {{"vgname", "web"}, {"vg_access_mode", "system_id"}}};
  const std::string report =
      "LVM2_VG_NAME='web'\nLVM2_VG_AUTOACTIVATION='0'\nLVM2_PV_NAME='/dev/a' LVM2_PV_NAME='/dev/b'\n";
  machine.run = [&](const ServiceTest&) { return ProgramEnd{0, report}; };
  SECTION("a volume is active on the idle node") {
    group.runs_on_peer = true;
    write("dev/mapper/web--2-data", "");
    CHECK(fault_of({group}).empty());
    write("dev/mapper/web-data", "");
    CHECK_THAT(fault_of({group}), Catch::Contains("/dev/mapper/web-data is active on both nodes"));
  }
  SECTION("a snapshot is mounted outside the cluster") {
    group.active = data.active = true;
    const std::string managed =
        "/dev/mapper/web-data /var/lib/nfs ext4 rw 0 0\n/dev/mapper/web-data /srv/d ext4 rw 0 0\n";
    write("proc/mounts", managed + "/dev/mapper/system-root / ext4 rw 0 0\n");
    CHECK(fault_of({group, data}).empty());
    write("proc/mounts", managed + "/dev/mapper/web-snap /mnt ext4 ro 0 0\n");
    CHECK_THAT(fault_of({group, data}), Catch::Contains("/dev/mapper/web-snap is mounted on /mnt outside the cluster"));
    units["mnt.mount"].load_state = "loaded";
    units["mnt.mount"].mount_point = "/mnt";
    CHECK(fault_of({group, data, {"unit", {"systemd", "", "mnt.mount"}}}).empty());
    group.parameters["lvname"] = "data";
    CHECK(fault_of({group, data}).empty());
  }
  SECTION("a disk is read-only") {
    write("sys/class/block/a/ro", "0\n");
    CHECK(fault_of({group}).empty());
    write("sys/class/block/b/ro", "1\n");
    CHECK_THAT(fault_of({group}), Catch::Contains("/dev/b of the volume group web is read-only"));
  }
  SECTION("the other node has added a disk that LVM's hints lack") {
    machine.run = [&](const ServiceTest& test) {
      const auto ignores_hints = [](const std::string& word) { return word.ends_with("hints=none"); };
      return ProgramEnd{0, report + (std::ranges::any_of(test.command, ignores_hints) ? "" : "LVM2_VG_PARTIAL='1'")};
    };
    CHECK(fault_of({group}).empty());
  }
  SECTION("lvm.conf has a syntax error") {
    machine.run = [](const ServiceTest&) { return ProgramEnd{4, "Failed to load config file /etc/lvm/lvm.conf"}; };
    CHECK_THAT(fault_of({group}), Catch::Contains("LVM cannot load /etc/lvm/lvm.conf"));
  }
}

TEST_CASE_METHOD(IdleNode, "readiness: DLM must start in the cluster, and call its fence program", "[execd]") {
  ReadinessSubject dlm{"dlm", {"ocf", "pacemaker", "controld"}};
  dlm.on_both = dlm.active = true;
  machine.run = [](const ServiceTest&) { return ProgramEnd{0, "new status    wait fencing\n"}; };
  CHECK_THAT(fault_of({dlm}), Catch::Contains("waits until the other node is fenced"));
  machine.run = [](const ServiceTest&) { return ProgramEnd{0, ""}; };
  CHECK(fault_of({dlm}).empty());
  write("etc/corosync/corosync.conf", "nodelist {\nnode {\nring0_addr: a\nring1_addr: b\n}\n}\n");
  CHECK_THAT(fault_of({dlm}), Catch::Contains("only corosync's first link"));
  write("etc/dlm/dlm.conf", "protocol=tcp\n");
  CHECK(fault_of({dlm}).empty());
  write("etc/corosync/corosync.conf", "quorum {\ndevice {\nmodel: net\n}\n}\n");
  CHECK_THAT(fault_of({dlm}), Catch::Contains("with a quorum device"));
  write("run/dlm_controld/dlm_controld.pid", "7\n");
  write("proc/7/cmdline", "dlm_controld");
  CHECK_THAT(fault_of({dlm}), Catch::Contains("was not started by duet"));
  write("etc/dlm/dlm.conf", "fence_all /bin/true\n");
  CHECK_THAT(fault_of({dlm}), Catch::Contains("would bypass"));
  units["dlm.service"].load_state = "loaded";
  units["dlm.service"].file_state = "enabled";
  CHECK_THAT(fault_of({dlm}), Catch::Contains("dlm.service starts at boot"));
}

TEST_CASE_METHOD(IdleNode, "readiness: DLM must reach the other member of a lockspace", "[execd]") {
  ReadinessSubject dlm{"dlm", {"ocf", "pacemaker", "controld"}};
  dlm.on_both = dlm.active = true;
  write("sys/kernel/config/dlm/cluster/protocol", "0\n");
  write("sys/kernel/config/dlm/cluster/tcp_port", "21064\n");
  net::Client other{*net::IpAddress::parse("10.77.0.11"), 40433, 22};
  machine.connections = [&](const auto& visit) {
    visit(other.address, other);
    return Result<void>{};
  };
  machine.run = [](const ServiceTest&) { return ProgramEnd{0, "change        member 1 joined 1 remove 0\n"}; };
  CHECK(fault_of({dlm}).empty());
  machine.run = [](const ServiceTest&) { return ProgramEnd{0, "change        member 2 joined 1 remove 0\n"}; };
  CHECK_THAT(fault_of({dlm}), Catch::Contains("TCP port 21064"));
  other.port = 21064;
  other.established = false;
  CHECK_THAT(fault_of({dlm}), Catch::Contains("TCP port 21064"));
  other.established = true;
  other.retransmissions = 1;
  CHECK(fault_of({dlm}).empty());
  other.retransmissions = 10;
  CHECK_THAT(fault_of({dlm}), Catch::Contains("TCP port 21064"));
  machine.connections = [](const auto&) -> Result<void> { return fail(Errc::backend, "no netlink"); };
  CHECK_THAT(fault_of({dlm}), Catch::Contains("cannot be checked") && Catch::Contains("no netlink"));
  write("sys/kernel/config/dlm/cluster/protocol", "1\n");
  CHECK(fault_of({dlm}).empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: the units of lvmlockd must be masked", "[execd]") {
  ReadinessSubject locks{"locks", {"ocf", "heartbeat", "lvmlockd"}};
  locks.on_both = locks.active = true;
  auto& unit = units[GENERATE(as<std::string>{}, "lvmlockd.service", "lvmlocks.service")];
  unit.load_state = "masked";
  CHECK(fault_of({locks}).empty());
  unit.load_state = "loaded";
  CHECK_THAT(fault_of({locks}), Catch::Contains("systemctl mask lvmlockd lvmlocks"));
}

TEST_CASE_METHOD(IdleNode, "readiness: GFS2 must not rely on a DLM outside the cluster", "[execd]") {
  ReadinessSubject files{"files", {"ocf", "heartbeat", "Filesystem"}};
  files.parameters["fstype"] = "gfs2";
  files.on_both = files.active = true;
  CHECK(fault_of({files}).empty());  // as with lock_nolock
  write("run/dlm_controld/dlm_controld.pid", "7\n");
  write("proc/7/cmdline", "dlm_controld");
  CHECK_THAT(fault_of({files}), Catch::Contains("dlm_controld runs outside the cluster"));
}

TEST_CASE_METHOD(IdleNode, "readiness: a running clone is tested, and only the quote repeats its file", "[execd]") {
  proxy.active = proxy.on_both = true;
  CHECK(examine_readiness({proxy}, machine).tests == std::vector<ServiceNote>{{"proxy"}});
  complaint = "a.cfg:3: unknown keyword '/run/token'";
  CHECK(examine_readiness({proxy}, machine).faults ==
        std::vector<ServiceNote>{{"proxy", "its configuration fails the test at a.cfg:3", complaint}});
}

TEST_CASE_METHOD(IdleNode, "readiness: a missing configuration is named without the server's words", "[execd]") {
  complaint = "cannot open a file";
  write("etc/a.cfg", "");
  CHECK(examine_readiness({proxy}, machine).faults.at(0).text == "its configuration /etc/b.cfg does not exist");
  write("etc/b.cfg", "");
  CHECK(examine_readiness({proxy}, machine).faults.at(0).text == "its configuration fails the test");
}

TEST_CASE_METHOD(IdleNode, "readiness: a promotable clone has no idle node, so both run its listed test", "[execd]") {
  duet::test::skip_unless_root();
  write("duet/readiness.conf", "test own /bin/own\n");
  complaint = "no licence";
  ReadinessSubject base{"base", {"ocf", "heartbeat", "Stateful"}, {}, {{ready_test_name, "own"}}, true};
  CHECK(fault_of({base}).empty());
  base.runs_on_peer = true;
  CHECK(fault_of({base}) == "the test own fails: no licence");
}

TEST_CASE_METHOD(IdleNode, "readiness: a test that cannot be made has neither passed nor failed", "[execd]") {
  units::UnitDescription& unit = units["haproxy.service"];
  const auto why_untested = [&](const std::vector<ReadinessSubject>& subjects) {
    const Readiness found = examine_readiness(subjects, machine);
    CHECK(found.faults.empty());
    return found.tests.at(0).text;
  };
  complaint = "cannot open '/srv/d/site.pem'";
  data.active = GENERATE(false, true);
  CHECK_THAT(why_untested({data, proxy}), Catch::Contains("storage"));
  CHECK(test_unit({data, proxy}, "haproxy.service", machine).verdict ==
        (data.active ? TestOutcome::failed : TestOutcome::untested));
  unit.preparations = {"/usr/bin/cp"};
  CHECK_THAT(why_untested({proxy}), Catch::Contains("may provide"));
  tested.clear();
  write("haproxy", "#!/bin/sh\n");
  unit.programs = {machine.etc_directory + "/haproxy"};
  CHECK_THAT(why_untested({proxy}), Catch::EndsWith("is a wrapper"));
  for (const char* parameter : {"envfiles", "httpd"})
    CHECK_THAT(why_untested({{"web", {"ocf", "heartbeat", "apache"}, {{parameter, "/opt/httpd"}}}}),
               Catch::Contains(parameter));
  CHECK(tested.empty());
}

TEST_CASE_METHOD(IdleNode, "readiness: variables are read as by systemd, and only harmless options kept", "[execd]") {
  write("a.env", "# CONFIG=no\nCONFIG = /etc/c\\\n.cfg \nEXTRA=\"-dr -sf 7 \\\n -x /run/s\n -f '/etc/my d'\"\n");
  units["haproxy.service"].environment_files = {"-" + machine.etc_directory + "/*.env"};
  CHECK(fault_of({proxy}).empty());
  CHECK(tested.at(0) ==
        std::vector<std::string>{"/usr/sbin/haproxy", "-c", "-Ws", "-dr", "-f", "/etc/c.cfg", "-f", "/etc/my d"});
}

TEST_CASE_METHOD(IdleNode, "readiness: a missing file of a server is named without the list", "[execd]") {
  write("haproxy/haproxy.cfg", "");
  proxy.settings = {{ready_files_name, "site.pem"}};
  CHECK_THAT(fault_of({proxy}), Catch::EndsWith("/haproxy/site.pem: No such file or directory"));
}

TEST_CASE_METHOD(IdleNode, "haproxy reads only its arguments as configuration, and the files that they name",
                 "[execd]") {
  for (const char* name : {"h/haproxy.cfg", "h/conf.d/a.cfg", "h/certs/a.pem"}) write(name, "");
  const std::string home = machine.etc_directory + "/h/";
  const std::vector<std::string> arguments{home + "haproxy.cfg", home + "conf.d/"};
  for (const char* name : {"haproxy.cfg", "conf.d/new.cfg"}) CHECK(is_haproxy_configuration(arguments, home + name));
  for (const char* name : {"haproxy.conf", "errors/haproxy.cfg", "conf.d/new.conf"})
    CHECK_FALSE(is_haproxy_configuration(arguments, home + name));
  const std::string text = "user haproxy # haproxy.conf\nbind :443 ssl crt '" + home + "certs/' crt " + home +
                           "site.pem\nuse_backend %[path,map(" + home + "paths.map)]\n";
  for (const char* name : {"site.pem", "site.pem.key", "certs/new.pem", "paths.map"})
    CHECK(may_name_file(text, home + name));
  for (const char* name : {"haproxy.conf", "errors/haproxy.cfg", "other.pem"})
    CHECK_FALSE(may_name_file(text, home + name));
}

TEST_CASE_METHOD(IdleNode, "roll-out: a PEM file that is cut off is refused as such", "[execd]") {
  ReadinessList list;
  list.files["pem"] = machine.etc_directory + "/site.pem";
  const auto refusal = [&](const std::string& content) {
    const auto checked = check_key_pairs(list, {{"pem", std::string{content}}}, machine.etc_directory);
    return checked ? "" : checked.error().what;
  };
  const std::string whole = "-----BEGIN CERTIFICATE-----\r\nAAAA\r\n-----END CERTIFICATE-----\r\n";
  CHECK(refusal(whole + whole).empty());
  CHECK(refusal("# begins with -----BEGIN CERTIFICATE-----\n").empty());
  for (const std::string& content : {whole.substr(0, 32), whole + whole.substr(0, 45), whole.substr(0, 35) + whole})
    CHECK(refusal(content) == "the new pem is cut off");
}

}  // namespace duet::execd
