// SPDX-License-Identifier: Apache-2.0
// What a machine tells doctor, and who answers for an address.
#include "daemon/admind/facts/examination.hpp"

#include "daemon/admind/facts/neighbours.hpp"
#include "tests/catch.hpp"

namespace duet::admind {

namespace {

class FakeExecd final : public Machine {
 public:
  Result<FileState> order(const MachineOrderBody& order, Duration) override {
    if (std::holds_alternative<TestHaproxy>(order)) return fail(Errc::invalid_config, "haproxy.cfg:31: no");
    if (const auto* check = std::get_if<TryCheck>(&order)) {
      const std::string& script = check->settings.at("check-script");
      if (script == "good") return FileState{};
      return fail(script == "bad" ? Errc::invalid_config : Errc::not_found, script);
    }
    const auto* read = std::get_if<ReadFile>(&order);
    REQUIRE(read != nullptr);
    CHECK(read->kind == FileKind::fence_key);
    return FileState{true, "", std::string(64, 'f')};
  }
};

}  // namespace

TEST_CASE("neighbours: only who answered is in the kernel's table with an address", "[admind]") {
  const char* table =
      "IP address       HW type     Flags       HW address            Mask     Device\n"
      "192.168.122.100  0x1         0x2         52:54:00:ab:cd:ef     *        eth0\n"
      "192.168.122.101  0x1         0x0         00:00:00:00:00:00     *        eth0\n";
  CHECK(parse_neighbours(table) == Neighbours{{"192.168.122.100", "52:54:00:ab:cd:ef"}});
}

TEST_CASE("neighbours: an old entry alone does not say that somebody has the address now", "[admind]") {
  const Neighbours none =
      parse_neighbours("192.168.122.100  0x1         0x0         00:00:00:00:00:00     *        eth0\n");
  const Neighbours entry =
      parse_neighbours("192.168.122.100  0x1         0x2         52:54:00:ab:cd:ef     *        eth0\n");
  CHECK(answers_now(none, entry, "192.168.122.100", false) == "52:54:00:ab:cd:ef");
  CHECK(answers_now(entry, entry, "192.168.122.100", false).empty());
  CHECK(answers_now(entry, entry, "192.168.122.100", true) == "52:54:00:ab:cd:ef");
  CHECK(answers_now(none, none, "192.168.122.100", false).empty());
}

TEST_CASE("examination: units that are not there, and the digest of the key", "[admind]") {
  FakeExecd machine;
  // Named twice, as another node could do it, to have the same work done again and again.
  const Examination found = examine({{"no-such-unit-at-all.service", "no-such-unit-at-all.service"}, {}}, machine,
                                    [](const std::string&) { return std::optional<units::UnitDescription>{}; });
  REQUIRE(found.units.size() == 1);
  CHECK(found.units[0].name == "no-such-unit-at-all.service");
  CHECK_FALSE((found.units[0].installed || found.units[0].active || found.units[0].enabled));
  CHECK(found.fence_key_sha256 == std::string(64, 'f'));
  CHECK(found.occupied.empty());
}

TEST_CASE("examination: a check passes, fails, or could not be tried", "[admind]") {
  FakeExecd machine;
  ExamineMachine wanted;
  for (const char* script : {"good", "bad", "unlisted"}) wanted.checks.push_back({{{"check-script", script}}});
  const Examination found = examine(wanted, machine, {});
  REQUIRE(found.checks.size() == 3);
  CHECK((found.checks[0].tried && found.checks[0].complaint.empty()));
  CHECK((found.checks[1].tried && found.checks[1].complaint == "bad"));
  CHECK((!found.checks[2].tried && found.checks[2].complaint == "unlisted"));
}

}  // namespace duet::admind
