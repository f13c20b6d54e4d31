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

TEST_CASE("scrub: known secrets and what stands behind the name of one", "[cli][report][SEC-SECRET]") {
  CHECK(scrub("a swordfish b", {"swordfish"}) == "a <hidden> b");
  CHECK(scrub("token: 3000\ntoken=a1b2", {}) == "token: 3000\ntoken=<hidden>");
  CHECK_THAT(scrub("DB_PASSWORD=canary postgres://u:canary@db/x Authorization: Basic canary\nend", {}),
             !Contains("canary") && Contains("@db") && Contains("end"));
  CHECK(scrub("swordfish2 swordfish", {"swordfish", "swordfish2"}) == "<hidden> <hidden>");
  CHECK(scrub("passwd=x1 b=2\npassword: 'a b' c\nkey:\nmonkey=3", {}) ==
        "passwd=<hidden> b=2\npassword: '<hidden>' c\nkey:\nmonkey=3");
  CHECK(scrub(R"({"passwd": "a b", "n": 1} my_secret=)", {}) == R"({"passwd": "<hidden>", "n": 1} my_secret=)");
}

}  // namespace duet::cli::test
