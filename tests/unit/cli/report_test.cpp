// SPDX-License-Identifier: Apache-2.0
// duet report: what is in it, that no secret is, who may read it.
#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>

#include "cli/render/scrub.hpp"
#include "cli/shell/archive.hpp"
#include "cli/shell/subprocess.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;
namespace fs = std::filesystem;

struct ReportFolder {
  ReportFolder() {
    std::string name = fs::temp_directory_path() / "duet-report-XXXXXX";
    path = ::mkdtemp(name.data());
  }
  ReportFolder(const ReportFolder&) = delete;
  ReportFolder& operator=(const ReportFolder&) = delete;
  ~ReportFolder() { fs::remove_all(path); }
  fs::path path;
};

/// As an administrator unpacks it: tar itself has to understand it.
std::string unpacked(const fs::path& archive, const std::string& option) {
  const auto output = run_program({.command = {"/usr/bin/tar", "-z", option, "-f", archive},
                                   .environment = {"PATH=/usr/bin:/bin"},
                                   .output_limit = 16UL * 1024 * 1024,
                                   .with_errors = true});
  REQUIRE(output);
  CHECK(output->exit_code == 0);
  return output->text;
}

ValueMask mask_of(const Attributes& parameters) {
  ClusterConfig config = tutorial_view().effective;
  config.primitives.front().parameters = parameters;
  PrivateValues values;
  values.add(config);
  return ValueMask{std::move(values)};
}

std::string scrubbed(std::string_view text, const Attributes& parameters = {}) {
  return scrub(text, mask_of(parameters));
}

}  // namespace

TEST_CASE("report: one file for its owner, with everything and no secret", "[cli][report][SEC-SECRET]") {
  const ReportFolder folder;
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.effective.devices[0].parameters["passwd"] = "canary-now";
  HistoryItem old;
  old.config = daemon.view.effective;
  old.config.devices[0].parameters["passwd"] = "canary-then";
  daemon.history.items = {old};
  const Call call{.corosync_conf = "totem {\n  cluster_name: X\n  key: canary-key\n}\n",
                  .agent_secrets = "secret:" + std::string(32, '1') + " canary-kept\n",
                  .journal =
                      "12:00 duetd: VIP started\n12:01 agent: canary-then, canary-now, canary-kept\n"
                      "12:02 x passwd=canary-lost y\n"};
  const fs::path file = folder.path / "crash.tar.gz";
  const auto done = duet(daemon, {"cluster", "report", file}, call);
  CHECK(done.code == 0);
  CHECK(done.out == file.string() + "\n");
  CHECK_THAT(done.err, Contains("run 'duet report' on server4, too"));
  CHECK((fs::status(file).permissions() & fs::perms::all) == (fs::perms::owner_read | fs::perms::owner_write));
  const std::string names = unpacked(file, "-t");
  for (const char* name : {"README.txt", "status.txt", "status.json", "events.txt", "config.json", "history.txt",
                           "doctor.txt", "corosync.conf", "journal.txt", "services.txt", "system.txt", "version.txt"}) {
    CHECK_THAT(names, Contains(std::string{"duet-report/server1/"} + name + "\n"));
  }
  const std::string all = unpacked(file, "-xO");
  CHECK_THAT(all, Contains("Health: ") && Contains("VIP started") && Contains("cluster_name: X"));
  CHECK_THAT(all, !Contains("canary"));
  CHECK(duet(daemon, {"report", file}, call).code == 108);
  CHECK(duet(daemon, {"report", file, "--overwrite"}, call).code == 0);
}

TEST_CASE("report: the other node's files stay in its folder, and are scrubbed again", "[cli][report][SEC-SECRET]") {
  const ReportFolder folder;
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const std::string theirs =
      tar_archive({{"../../etc/journal.txt", "passwd=canary of the peer"}, {".bashrc", "x"}, {"last.txt", ""}}, 0);
  daemon.admind.answer = [&](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.answer = run_program({.command = {"/usr/bin/gzip"}, .environment = {}, .input = theirs}).value().text;
    return result;
  };
  const fs::path file = folder.path / "both.tar.gz";
  REQUIRE(duet(daemon, {"report", file}, {.journal = "line\n"}).code == 0);
  CHECK_THAT(unpacked(file, "-t"),
             Catch::EndsWith("\nduet-report/server4/journal.txt\nduet-report/server4/last.txt\n"));
  CHECK_THAT(unpacked(file, "-xO"),
             Contains("passwd=<hidden> of the peer") && Contains("--unit=haproxy.service\nline"));
}

TEST_CASE("report: a daemon that is down is what it tells", "[cli][report]") {
  const ReportFolder folder;
  FakeDaemon daemon;
  daemon.down = true;
  const fs::path file = folder.path / "down.tar.gz";
  REQUIRE(duet(daemon, {"report", file}, {.journal = "duetd: no\n"}).code == 0);
  CHECK_THAT(unpacked(file, "-xO"), Contains("duetd is not running on this node") && Contains("duetd: no"));
}

TEST_CASE("report: no configured value is in it, of now or before", "[cli][report][SEC-SECRET]") {
  const ReportFolder folder;
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  ClusterConfig& config = daemon.view.effective;
  config.primitives[0].parameters["options"] = "user=svc,pass=canary1";
  config.primitives[0].parameters["level"] = "1";
  config.primitives[1].meta["description"] = "it's \"canary2\"";
  config.nodes[0].attributes["note"] = "canary3";
  config.alerts = {{"mail", "/bin/true", "", {{"smtp_pass", "canary4"}}, {}, {{"ops", "smtp://u:canary5@mail"}}}};
  HistoryItem old;
  old.config = config;
  old.config.devices[0].parameters["extra"] = "-pcanary6";
  daemon.history.items = {old};
  const Call call{.journal =
                      "mount error(13): canary1 canary2 canary3 canary4 canary5 canary6 canary7\n"
                      "root@server1 (uid 0): resource update VIP 'refused=-e X=canary7'\n"};
  const fs::path file = folder.path / "values.tar.gz";
  REQUIRE(duet(daemon, {"report", file, "--this-node"}, call).code == 0);
  const std::string all = unpacked(file, "-xO");
  CHECK_THAT(all, !Contains("canary") && !Contains("svc"));
  CHECK_THAT(all, Contains("mount error(13): <hidden>") && Contains("level=<hidden>") &&
                      Contains(R"("level": "<hidden>")") && Contains("ip=192.168.122.") && Contains("hagroup"));
}

TEST_CASE("report: without the configuration, the private logs are left out", "[cli][report][SEC-SECRET]") {
  const ReportFolder folder;
  FakeDaemon daemon;
  daemon.down = true;
  const fs::path file = folder.path / "blind.tar.gz";
  REQUIRE(duet(daemon, {"report", file}, {.journal = "a line\n"}).code == 0);
  const std::string all = unpacked(file, "-xO");
  CHECK_THAT(all, Contains("Left out: "));
  CHECK(all.find("a line") == all.rfind("a line"));  // the fixture gives it to the journal too
}

TEST_CASE("scrub: known secrets and what stands behind the name of one", "[cli][report][SEC-SECRET]") {
  CHECK(scrubbed("a swordfish b", {{"passwd", "swordfish"}}) == "a <hidden> b");
  CHECK(scrubbed("token: 3000\ntoken=a1b2") == "token: 3000\ntoken=<hidden>");
  CHECK_THAT(scrubbed("DB_PASSWORD=canary postgres://u:canary@db/x Authorization: Basic canary\nend"),
             !Contains("canary") && Contains("@db") && Contains("end"));
  CHECK(scrubbed("swordfish2 swordfish", {{"passwd", "swordfish"}, {"key", "swordfish2"}}) == "<hidden> <hidden>");
  CHECK(scrubbed("passwd=x1 b=2\npassword: 'a b' c\nkey:\nmonkey=3") ==
        "passwd=<hidden> b=2\npassword: '<hidden>' c\nkey:\nmonkey=3");
  CHECK(scrubbed(R"({"passwd": "a b", "n": 1} my_secret=)") == R"({"passwd": "<hidden>", "n": 1} my_secret=)");
  CHECK(scrubbed("MYSQL_PWD=a smtp_pass=b --password c PWD=/ bypass=1") ==
        "MYSQL_PWD=<hidden> smtp_pass=<hidden> --password <hidden> PWD=/ bypass=1");
}

TEST_CASE("scrub: a part of a value is hidden in any spelling", "[cli][report][SEC-SECRET]") {
  struct Row {
    const char* value;
    const char* printed;
  };
  for (const Row& row : std::vector<Row>{{"user=svc,pass=swordfish", "SWORDFISH"},
                                         {"-u svc -pfish", "fish"},
                                         {"fish", "-pfish"},
                                         {"--password Tr0ub4dor&3", "Tr0ub4dor&3"},
                                         {"--password Tr0ub4dor&3", "Tr0ub4dor%263"},
                                         {R"(-e PW=a"b\c'd1)", R"(a\"b\\c'\''d1)"},
                                         {"pass=x7-k2-p9,ro", "x7-k2-p9"},
                                         {"pass=!!fish##", "!!fish##"},
                                         {"pass=!@#$%^", "!@#$%^"},
                                         {"pass=12-34-56", "12-34-56"},
                                         {"pin=493817", "493817"},
                                         {"pass=пароль1234", "пароль1234"},
                                         {"pass=pässwörd", R"(p\u00e4ssw\u00f6rd)"},
                                         {"line one\nline 2nd", R"(line one\nline 2nd)"},
                                         {"svc%deadbeef", "deadbeef"},
                                         {"0123456789abcdefghij", "0123456789ab"}}) {
    INFO(row.value);
    CHECK(scrubbed(std::string{"got "} + row.printed + " here", {{"options", row.value}}).substr(3) ==
          (row.printed[0] == '-' ? " -<hidden> here" : " <hidden> here"));
  }
}

TEST_CASE("scrub: what is short or common is hidden only beside its name", "[cli][report][SEC-SECRET]") {
  const Attributes parameters{{"debug", "1"},          {"owner", "root"},          {"peers", "server1 server4"},
                              {"gateway", "10.0.0.1"}, {"datadir", "/var/lib/db"}, {"flags", "--force -n 30"}};
  const std::string log = "10:01:30 root@server1: exit 1 at 10.0.0.1, see /var/lib/duet or add --force on server4";
  CHECK(scrubbed(log, parameters) == log);
  CHECK(scrubbed("debug=1 OCF_RESKEY_owner=root, debug: 1 debug: 12 'flags=--force -n 30' debug=2", parameters) ==
        "debug=<hidden> OCF_RESKEY_owner=<hidden>, debug: <hidden> debug: 12 'flags=<hidden>' debug=<hidden>");
}

TEST_CASE("scrub: JSON keeps its keys and numbers", "[cli][report][SEC-SECRET]") {
  CHECK(scrub_json(R"({"fish":20000,"a":["a\nfish"]})", mask_of({{"x", "fish 20000"}})) ==
        "{\n  \"fish\": 20000,\n  \"a\": [\n    \"a\\n<hidden>\"\n  ]\n}\n");
}

}  // namespace duet::cli::test
