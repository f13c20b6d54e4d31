// SPDX-License-Identifier: Apache-2.0
// A backup brings secrets back without holding any, and the last good one is not lost.
#include <filesystem>
#include <fstream>

#include "core/agentapi/kept_secrets.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// The tutorial's cluster with a webhook that has a token, and a backup of it.
struct BackedUp {
  BackedUp() {
    REQUIRE(mkdtemp(folder.data()) != nullptr);
    file = folder + "/cluster.json";
    daemon.view = tutorial_view();
    REQUIRE(
        duet(daemon, "alert create id=hook type=webhook url=https://ops.example/ token=-", {.input = {"first"}}).code ==
        0);
    reference = token();
    REQUIRE(duet(daemon, "config backup " + file).code == 0);
  }
  BackedUp(const BackedUp&) = delete;
  BackedUp& operator=(const BackedUp&) = delete;
  ~BackedUp() { std::filesystem::remove_all(folder); }

  [[nodiscard]] std::string token() const { return daemon.view.effective.alerts.at(0).options.at("token"); }
  void renew() { REQUIRE(duet(daemon, "alert update hook options token=-", {.input = {"second"}}).code == 0); }
  void lose_alert_and_secret() {
    REQUIRE(duet(daemon, "alert delete hook").code == 0);
    daemon.admind.secrets.at(0).clear();
  }
  Printed restore(const std::string& options = "") { return duet(daemon, "config restore --yes " + file + options); }

  FakeDaemon daemon;
  std::string folder = "/tmp/duet-backup-XXXXXX";
  std::string file;
  std::string reference;
};

}  // namespace

TEST_CASE("backup: it brings back the secret of a deleted or changed object, and holds none", "[cli][backup]") {
  BackedUp pair;
  CHECK_THAT(read_file(pair.file).value(), Catch::Contains("<hidden>") && !Catch::Contains("first"));
  CHECK(pair.restore().err == "unchanged\n");
  pair.renew();
  CHECK(pair.restore().code == 0);
  CHECK(pair.token() == pair.reference);
  REQUIRE(duet(pair.daemon, "alert delete hook").code == 0);
  CHECK(pair.restore().code == 0);
  CHECK(pair.token() == pair.reference);
}

TEST_CASE("backup: a secret that the nodes lack comes from the copy beside the file", "[cli][backup]") {
  BackedUp pair;
  pair.lose_alert_and_secret();
  const Printed refused = pair.restore();
  CHECK(refused.code == 65);
  CHECK_THAT(refused.err, Catch::Contains("alerts/hook/token"));
  CHECK(pair.daemon.view.effective.alerts.empty());

  std::filesystem::create_directory(pair.folder + "/cluster");
  std::ofstream{pair.folder + "/cluster/duet-secrets"} << "";
  std::ofstream{pair.folder + "/cluster/duet-secrets" + GENERATE("", ".~1~")} << pair.reference << " first\n";
  const Printed preview = pair.restore(" --dry-run");
  CHECK(preview.code == 0);
  CHECK_THAT(preview.out + preview.err, !Catch::Contains("first"));
  CHECK(pair.daemon.admind.secrets.at(0).empty());
  CHECK(pair.restore().code == 0);
  CHECK(pair.token() == pair.reference);
  CHECK(pair.daemon.admind.secrets.at(0) == "first");
}

TEST_CASE("backup: without the former secret the present one stays, and a written one counts", "[cli][backup]") {
  BackedUp pair;
  pair.renew();
  const std::string present = pair.token();
  pair.daemon.admind.secrets.at(0).clear();
  CHECK_THAT(pair.restore().err, Catch::Contains("the present one stays"));
  CHECK(pair.token() == present);

  std::string text = read_file(pair.file).value();
  std::ofstream{pair.file} << text.replace(text.find("<hidden>"), 8, "third");
  CHECK(pair.restore().code == 0);
  CHECK(pair.daemon.admind.secrets.back() == "third");
  CHECK(pair.token() != present);
}

TEST_CASE("backup: a good one is never replaced by an empty one, and otherwise kept once", "[cli][backup]") {
  BackedUp pair;
  const std::string first = read_file(pair.file).value();
  pair.renew();
  for (int repeat = 0; repeat < 2; ++repeat) REQUIRE(duet(pair.daemon, "config backup " + pair.file).code == 0);
  const std::string second = read_file(pair.file).value();
  CHECK(second != first);
  CHECK(read_file(pair.file + ".duet-previous") == first);

  pair.daemon.view = empty_view();
  CHECK(duet(pair.daemon, "config backup --force " + pair.file).code == 1);
  CHECK(read_file(pair.file) == second);
  CHECK(read_file(pair.file + ".duet-previous") == first);
  pair.daemon.view.warnings = {{.code = Code::store_corrupt, .text = "its store is corrupt"}};
  CHECK(duet(pair.daemon, "config backup").code == 69);
  CHECK(duet(pair.daemon, "config backup " + pair.folder + "/other.json").code == 69);
}

TEST_CASE("secrets: a value with which the agent could not be run is refused", "[cli][backup]") {
  BackedUp pair;
  const std::string unknown = secret_reference(std::string(32, '9'));
  CHECK(duet(pair.daemon, "resource update VIP --force note=" + unknown).code == 105);
  CHECK(duet(pair.daemon, "alert update hook options token=-", {.input = {"caf\xe9"}}).code == 64);
  CHECK(pair.token() == pair.reference);
}

}  // namespace duet::cli::test
