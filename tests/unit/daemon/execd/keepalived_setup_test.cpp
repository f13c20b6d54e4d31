// SPDX-License-Identifier: Apache-2.0
// The files of a take-over from keepalived.
#include "daemon/execd/machine/keepalived_setup.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "core/base/text.hpp"
#include "daemon/execd/machine/keepalived_control.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

namespace {

struct KeepalivedMachine {
  KeepalivedMachine() { settings.etc_directory = settings.lib_directory = folder; }
  std::string write(const std::string& name, const std::string& text, unsigned mode) const {
    std::filesystem::create_directories((folder / name).parent_path());
    std::ofstream{folder / name} << text;
    std::filesystem::permissions(folder / name, std::filesystem::perms{mode});
    return folder / name;
  }

  test::TemporaryDirectory temporary;
  std::filesystem::path folder = std::filesystem::canonical(temporary.path());
  Settings settings;
};

}  // namespace

TEST_CASE("keepalived: its command line names its file and its id", "[execd]") {
  const auto [line, wanted] = GENERATE(table<const char*, const char*>({
      {"keepalived --dont-fork -D", "/usual host"},
      {"keepalived -n -f /a -i lb1", "/a lb1"},
      {"keepalived -nDf/a", "/a host"},
      {"keepalived -p/run/f.pid -Df etc/a", "/etc/a host"},
      {"keepalived --use-file=/a --config-id lb1", "/a lb1"},
      {"keepalived --use-file /a --log-file=/f", "/a host"},
      {"keepalived -s blue", "refused"},
      {"keepalived -DC", "refused"},
  }));
  CAPTURE(line);
  KeepalivedRecord record{.path = "/usual", .config_id = "host"};
  const auto taken = take_keepalived_arguments(split_at_blanks(line), record);
  CHECK((taken ? record.path + " " + record.config_id : "refused") == wanted);
}

TEST_CASE("keepalived: auth_pass is hidden, and the lines keep their numbers", "[execd]") {
  const auto [text, shown] = GENERATE(table<const char*, const char*>({
      {"a { auth_pass\t one }\r\n# auth_pass two\nauth_pass\nb",
       "a { auth_pass *** }\r\n# auth_pass ***\nauth_pass\nb"},
      {"$A=hush\n$B=$A\nauth_pass $B\nhushed", "$A=***\n$B=$A\nauth_pass ***\nhushed"},
      {"~LST(P, one, two) auth_pass ${P}", "~LST(P, ***, ***) auth_pass ***"},
      {"$ID=51\nauth_pass $ID\nvirtual_router_id $ID", "$ID=51\nauth_pass ***\nvirtual_router_id $ID"},
  }));
  CHECK(without_passwords({"lb1", {{"/main.conf", text}}, {}, {}}).at(0).text == shown);
}

TEST_CASE_METHOD(KeepalivedMachine, "keepalived: the record is read as it was written", "[execd]") {
  CHECK(read_keepalived_record(settings).value().stage == KeepalivedStage::untouched);
  REQUIRE(write_keepalived_record(settings, {KeepalivedStage::halted, "/my file", "lb1", true}));
  const KeepalivedRecord read = read_keepalived_record(settings).value();
  CHECK((read.stage == KeepalivedStage::halted && read.path == "/my file" && read.config_id == "lb1"));
  CHECK(read.was_enabled);
  write("duet-execd/keepalived-take-over", "halted\n", 0600);
  CHECK_FALSE(read_keepalived_record(settings));
}

TEST_CASE_METHOD(KeepalivedMachine, "keepalived: only root's files count, also included ones", "[execd]") {
  const std::string main = write("k/keepalived.conf", "include more.conf\n", 0644);
  write("k/more.conf", "global_defs {\n}\n", 0644);
  CHECK(read_own_keepalived_conf({.path = main}).has_value() == (geteuid() == 0));
  write("k/more.conf", "global_defs {\n}\n", 0666);
  const auto refused = read_own_keepalived_conf({.path = main});
  CHECK((!refused && refused.error().code == Errc::not_permitted));
}

TEST_CASE_METHOD(KeepalivedMachine, "keepalived: its scripts come and go, and root's own lines stay", "[execd]") {
  const std::string own = "test up /bin/true\n";
  const std::string list = write("duet/readiness.conf", own, 0644);
  const std::string source = write("keepalived.conf", "", 0600);
  REQUIRE(permit_keepalived_scripts(settings, {"track old /bin/a"}, source).has_value() == (geteuid() == 0));
  if (geteuid() != 0) return;
  REQUIRE(permit_keepalived_scripts(settings, {"notify new /bin/b"}, source));
  CHECK_THAT(read_file(list).value(), Catch::StartsWith(own + "notify new /bin/b  #") && !Catch::Contains("old"));
  CHECK(std::filesystem::status(list).permissions() == std::filesystem::perms{0600});
  CHECK_FALSE(permit_keepalived_scripts(settings, {"test up /bin/false"}, source));
  REQUIRE(permit_keepalived_scripts(settings, {}, source));
  CHECK(read_file(list) == own);
}

TEST_CASE_METHOD(KeepalivedMachine, "keepalived: only the service of systemd acts on it", "[execd]") {
  const auto refused = control_keepalived(settings, {KeepalivedVerb::survey});
  CHECK((!refused && refused.error().code == Errc::refused));
}

}  // namespace duet::execd
