// SPDX-License-Identifier: Apache-2.0
// Which calls each kind of fence agent gets, and what the history may claim afterwards.
#include "core/model/config/fence_cover.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/fencing/agent_kinds.hpp"
#include "tests/unit/core/fencing/fencer_support.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// Fences server4 through devices that all succeed.
struct KindBench : FencerBench {
  explicit KindBench(const ClusterConfig& config) {
    for (const auto& [name, agent] : agent_kinds()) fencer.know_agent(name, agent);
    levels = levels_against(config, "server4");
  }
  /// Returns the actions that were called, followed by the text for the fencing history.
  std::string finish() {
    std::string told;
    for (auto calls = advance(); !calls.empty(); calls = advance()) {
      const auto& run = std::get<RunFenceAgent>(calls.at(0));
      told += run.action + " ";
      end(run, run.action == "status" ? 2 : 0);
    }
    for (const FencerNote& note : fencer.take_notes()) {
      if (note.kind != FencerNote::Kind::done) continue;
      CHECK(note.verified == (note.text.contains("verified")));
      told += note.verified ? "verified" : "believed";
    }
    return told;
  }
};

}  // namespace

TEST_CASE("fencer: each kind of agent gets the calls that it is made for", "[fencing][S7]") {
  struct Row {
    const char* agent;
    Attributes parameters;
    const char* calls;
  };
  const auto row = GENERATE(values<Row>({
      {"fence_apc", {}, "off status on verified"},
      {"fence_apc", {{"pcmk_reboot_action", "OFF"}}, "off status verified"},
      {"fence_sbd", {}, "reboot believed"},
      {"fence_sbd", {{"method", "onoff"}}, "off status on verified"},
      {"fence_sbd", {{"pcmk_reboot_action", "off"}}, "off status verified"},
      {"fence_sbd", {{"pcmk_host_map", "server4:a,b"}}, "off status off status status on on verified"},
      {"fence_kdump", {}, "off believed"},
      {"fence_brocade", {}, "off status verified"},
      {"fence_apc", {{"provides", "unfencing"}}, "off status verified"},
      {"fence_scsi", {}, "off status verified"},
      {"fence_without_metadata", {}, "off status verified"},
  }));
  CAPTURE(row.agent);
  KindBench bench{pair_with_device(row.agent, row.parameters)};
  bench.want();
  CHECK(bench.finish() == row.calls);
}

TEST_CASE("fencer: fence_sbd resets also before it has returned its metadata", "[fencing]") {
  const bool cycles = GENERATE(true, false);
  const ClusterConfig config = pair_with_device("fence_sbd", cycles ? Attributes{} : Attributes{{"method", "onoff"}});
  FencerBench bench;
  bench.levels = device_levels(config, *config.node("server4"), "", {}, {});
  bench.want();
  CHECK(bench.call().action == (cycles ? "reboot" : "off"));
}

TEST_CASE("fencer: a reset does not answer a request for off that came while it ran", "[fencing][S21]") {
  KindBench bench{pair_with_device("fence_sbd", {})};
  bench.want();
  const RunFenceAgent reset = bench.call();
  bench.request.cause = CauseKind::administrator;
  bench.request.action = FenceAction::off;
  bench.want();
  bench.end(reset, 0);
  CHECK(bench.finish() == "off status verified");
}

TEST_CASE("fencer: a heuristic decides about its level, and alone it is no fencing", "[fencing][S7]") {
  ClusterConfig config = pair_with_device("fence_heuristics_ping", {});
  CHECK(uncovered_nodes(config).size() == 2);
  CHECK(levels_against(config, "server4").empty());
  config.levels = {{NodeId{4}, 1, {"device"}}};
  CHECK(levels_against(config, "server4").empty());
  config.devices.push_back({"switch", "fence_apc", {}, {}, {}});
  config.levels[0].devices.emplace_back("switch");
  KindBench bench{config};
  bench.want();
  CHECK(bench.finish() == "off off status on verified");
}

TEST_CASE("fencer: a fencing that is cancelled opens no fabric port", "[fencing][S1]") {
  KindBench bench{pair_with_device("fence_brocade", {{"pcmk_host_map", "server4:1,2"}})};
  bench.want();
  bench.switch_off();
  bench.want_nothing();
  CHECK(bench.advance().empty());
}
