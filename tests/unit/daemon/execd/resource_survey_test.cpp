// SPDX-License-Identifier: Apache-2.0
// What a node holds against a new resource, and similar cases that are harmless.
#include "daemon/execd/readiness/resource_survey.hpp"

#include <fstream>

#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

namespace {

struct SurveyedNode {
  using Kind = ResourceFault::Kind;

  SurveyedNode() {
    machine.etc_directory = machine.root_directory = std::filesystem::canonical(folder.path());
    machine.unit = [this](const std::string& name) { return std::optional{known[name]}; };
    load("app.service");
  }
  units::UnitDescription& load(const std::string& name) {
    known[name].load_state = "loaded";
    return known[name];
  }
  void write(const std::string& name, const std::string& content = "") const {
    const std::filesystem::path path = machine.root_directory + name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << content;
    std::filesystem::permissions(path, std::filesystem::perms{0755});
  }
  /// Of the first subject.
  std::string fault(Kind kind, const std::vector<ReadinessSubject>& subjects) const {
    const auto faults = survey_resources({subjects, {subjects.front().resource}}, machine);
    const auto found = std::ranges::find(faults, kind, &ResourceFault::kind);
    return found == faults.end() ? "" : found->text;
  }

  test::TemporaryDirectory folder;
  std::map<std::string, units::UnitDescription> known;
  ReadinessMachine machine;
  ReadinessSubject app{"app", {"systemd", "", "app"}};
  ReadinessSubject ledger{"ledger", {"systemd", "", "ledger"}};
  ReadinessSubject data{"data", {"ocf", "heartbeat", "Filesystem"}, {{"device", "tmpfs"}, {"directory", "/srv/d/"}}};
};

}  // namespace

TEST_CASE_METHOD(SurveyedNode, "survey: the lines of fstab that mount a resource's file system", "[execd]") {
  const auto [device, line, counts] = GENERATE(table<std::string, std::string, bool>({
      {"tmpfs", "none /srv/d tmpfs", true},
      {"tmpfs", "  none\t/srv//d/ tmpfs nofail,_netdev 0 0", true},
      {"tmpfs", R"(none /srv/\144 tmpfs defaults)", true},
      {"tmpfs", "/opt/d /srv/d none bind", true},
      {"tmpfs", "none /srv/d ext4 noauto_da_alloc", true},
      {"tmpfs", "none /srv/d tmpfs noauto,auto", true},
      {"tmpfs", "none /srv/d tmpfs noauto,x-systemd.automount", true},
      {"tmpfs", "none /srv/d tmpfs x-systemd.wanted-by=multi-user.target,noauto", true},
      {"tmpfs", "none /srv/d tmpfs defaults,noauto,nofail", false},
      {"tmpfs", " # none /srv/d tmpfs defaults", false},
      {"tmpfs", "tmpfs /tmp tmpfs defaults", false},
      {"-U 12ab", "UUID=\"12ab\" /mnt ext4 defaults", true},
      {"--label=my data", R"(LABEL=my\040data /mnt ext4 defaults)", true},
      {"LABEL=data", "/dev/disk/by-label/data /mnt ext4 defaults", true},
      {"LABEL=data", "LABEL=root / ext4 defaults", false},
      {"/var/disk.img", "/var/disk.img /mnt ext4 loop", true},
      {"/opt/d", "/opt/d /mnt none bind", false},
      {"nas:/share", "nas:/share /mnt nfs defaults", false},
      {"//nas/share", "//nas/share /mnt cifs defaults", false},
  }));
  CAPTURE(device, line);
  data.parameters["device"] = device;
  write("/fstab", line + "\n");
  CHECK(fault(Kind::fstab, {data}).empty() != counts);
}

TEST_CASE_METHOD(SurveyedNode, "survey: fstab counts for a mount unit, and for a clone only with DLM", "[execd]") {
  write("/fstab", "nas:/d /srv/d nfs defaults\n");
  load("srv-d.mount").mount_point = "/srv/d";
  CHECK(fault(Kind::fstab, {{"mount", {"systemd", "", "srv-d.mount"}}}) == "/srv/d");
  data.on_both = true;
  CHECK(fault(Kind::fstab, {data}).empty());
  data.parameters["fstype"] = "gfs2";
  CHECK(fault(Kind::fstab, {data}) == "/srv/d");
}

TEST_CASE_METHOD(SurveyedNode, "survey: a wrapper must take along what it starts", "[execd]") {
  units::UnitDescription& wrapper = load("app.service");
  wrapper.remains_after_exit = true;
  wrapper.programs = {"/bin/true"};
  wrapper.wants = {"ledger.service"};
  load("ledger.service").active_state = "active";
  CHECK(fault(Kind::leftover, {app}) == "ledger.service");
  CHECK_THAT(examine_readiness({app}, machine).faults.at(0).text, Catch::Contains("leaves ledger.service running"));
  CHECK(fault(Kind::leftover, {app, ledger}).empty());
  SECTION("through systemctl, and through a wrapper that stops with it") {
    wrapper.wants.clear();
    wrapper.programs = {"systemctl"};
    wrapper.arguments = {"start", "--no-block", "inner"};
    wrapper.parts = {"inner.service"};
    load("inner.service").remains_after_exit = true;
    load("inner.service").wants = {"ledger.service"};
    CHECK(fault(Kind::leftover, {app}) == "ledger.service");
    return;
  }
  SECTION("a part") {
    wrapper.parts = wrapper.wants;
  }
  SECTION("a command that stops it") {
    wrapper.stop_programs = {"/bin/systemctl"};
  }
  SECTION("work of its own, as that of nfs-server") {
    wrapper.programs = {"/usr/sbin/rpc.nfsd"};
  }
  SECTION("a clone") {
    app.on_both = true;
  }
  CHECK(fault(Kind::leftover, {app}).empty());
}

TEST_CASE_METHOD(SurveyedNode, "survey: a stateless unit is tied to a resource that it would start", "[execd][S26]") {
  using Names = std::vector<std::string> units::UnitDescription::*;
  const Names how = GENERATE(&units::UnitDescription::wants, &units::UnitDescription::holds,
                             &units::UnitDescription::triggers, &units::UnitDescription::successors);
  load("app.service").wants = {"helper.service"};
  load("helper.service").*how = {"app.service", "books.service"};
  load("books.service").names = {"books.service", "ledger.service"};
  load("books.service").active_state = GENERATE("active", "inactive");
  CHECK(fault(Kind::tie, {app, ledger}).empty());
  app.settings[stateless_service_setting] = "ip";
  CHECK(fault(Kind::tie, {app, ledger}) == "systemd would also start books.service, which is the resource ledger");
  CHECK(survey_ties({{app, ledger}, {"app"}}, machine.unit).at(0).other == "ledger");
  CHECK_THAT(examine_readiness({app, ledger}, machine).faults.at(0).text, Catch::Contains("waits for the fencing"));
  CHECK(fault(Kind::tie, {app}).empty());
  SECTION("a member of its service") {
    ledger.settings = app.settings;
  }
  SECTION("a clone on both nodes") {
    ledger.on_both = true;
  }
  SECTION("behind a unit that runs") {
    load("helper.service").active_state = "active";
  }
  CHECK(fault(Kind::tie, {app, ledger}).empty());
}

TEST_CASE_METHOD(SurveyedNode, "survey: a stateless unit may need only what is mounted anyway", "[execd][S26]") {
  app.settings[stateless_service_setting] = "ip";
  load("app.service").wants = {"tmp.mount", "none.mount", "srv-d.mount"};
  load("tmp.mount").mounted_device = "tmpfs";
  load("srv-d.mount").mount_point = "/srv/d";
  CHECK(fault(Kind::tie, {app}) == "systemd would also start srv-d.mount");
  load("srv-d.mount").active_state = "active";
  CHECK(fault(Kind::tie, {app}).empty());
  CHECK_THAT(fault(Kind::tie, {app, data}), Catch::EndsWith("the resource data"));
  machine.unit = [](const std::string&) { return std::optional<units::UnitDescription>{}; };
  CHECK(fault(Kind::tie, {app}).empty());
  CHECK(survey_ties({{app}, {"app"}}, machine.unit).size() == 1);
}

TEST_CASE_METHOD(SurveyedNode, "survey: a start needs its programs, unless it may make them itself", "[execd]") {
  units::UnitDescription& unit = load("app.service");
  unit.programs = {"/srv/app/run"};
  CHECK(fault(Kind::missing, {app}) == "/srv/app/run is not installed");
  unit.preparations = {"unpack"};
  CHECK(fault(Kind::missing, {app}) == "unpack is not installed");
  SECTION("installed") {
    write("/usr/local/bin/unpack");
  }
  SECTION("optional") {
    unit.optional_programs = {"unpack"};
  }
  SECTION("not to be examined") {
    app.settings[readiness_name] = "false";
  }
  CHECK(fault(Kind::missing, {app}).empty());
}

TEST_CASE_METHOD(SurveyedNode, "survey: an agent needs its binary, and a file system its device", "[execd]") {
  CHECK(fault(Kind::missing, {{"job", {"ocf", "heartbeat", "anything"}, {{"binfile", "/opt/job"}}}}) ==
        "/opt/job is not installed");
  CHECK(fault(Kind::missing, {data}).empty());
  data.parameters["device"] = "/dev/no-such-disk";
  CHECK(fault(Kind::missing, {data}) == "the device /dev/no-such-disk does not exist");
}

TEST_CASE_METHOD(SurveyedNode, "survey: storage that starts later provides nothing", "[execd]") {
  write("/srv/d/run");
  load("app.service").programs = {"/srv/d/run"};
  CHECK(fault(Kind::missing, {app, data}).empty());
  app.settings[later_storage_setting] = "data,";
  CHECK(fault(Kind::missing, {app, data}) == "/srv/d/run is provided by data, which starts after it");
  data.settings[later_storage_setting] = "group,";
  data.parameters["device"] = GENERATE("/dev/web/data", "/dev/mapper/web-data");
  CHECK_THAT(fault(Kind::missing, {data, {"group", {"ocf", "heartbeat", "LVM-activate"}, {{"vgname", "web"}}}}),
             Catch::Contains("is provided by group"));
}

}  // namespace duet::execd
