// SPDX-License-Identifier: Apache-2.0
// The fingerprint changes with any command or with their order, and is equal for identical runs.
#include "tests/sim/fingerprint.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "tests/catch.hpp"
#include "tests/sim/run.hpp"

namespace duet::sim {

TEST_CASE("fingerprint: the content and the order of commands count", "[sim]") {
  const Command one = LogLine{LogLevel::info, "one"};
  const std::vector<std::vector<Command>> runs{{},
                                               {one},
                                               {LogLine{LogLevel::error, "one"}},
                                               {LogLine{LogLevel::info, "two"}},
                                               {one, DiscardUnsent{}},
                                               {DiscardUnsent{}, one},
                                               {Execute{CancelRun{1}}},
                                               {Execute{CancelRun{2}}},
                                               {Persist{1, {StoreDevice{"a", true}}}},
                                               {Persist{1, {StoreDevice{"a", false}}}},
                                               {Answer{1, {}}},
                                               {Answer{2, {}}},
                                               {Stopped{"one"}}};
  std::set<std::uint64_t> values;
  for (const auto& commands : runs) {
    Fingerprint fingerprint;
    for (const Command& command : commands) fingerprint.add(command);
    values.insert(fingerprint.value());
  }
  CHECK(values.size() == runs.size());
}

TEST_CASE("fingerprint: each run writes a line, and equal runs write equal lines", "[sim]") {
  const auto path = std::filesystem::temp_directory_path() / ("duet-fingerprints-" + std::to_string(getpid()));
  write_fingerprints_to(path);
  for (const std::uint64_t seed : {1U, 1U, 2U}) CHECK_FALSE(judge_plan(draw_storm(seed)).violation);
  write_fingerprints_to({});
  std::vector<std::string> values;
  std::ifstream file{path};
  for (std::string line; std::getline(file, line);) values.push_back(line.substr(line.rfind(' ')));
  std::filesystem::remove(path);
  REQUIRE(values.size() == 3);
  CHECK(values[0] == values[1]);
  CHECK(values[0] != values[2]);
}

}  // namespace duet::sim
