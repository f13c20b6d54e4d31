// SPDX-License-Identifier: Apache-2.0
// The cases of tests/golden/keepalived. Each has files after lines "--- PATH", and what the import says after "===".
// The nodes a and b have the files a.conf and b.conf; without b.conf, b's is assumed. DUET_REWRITE=1 rewrites
// them.
#include <fnmatch.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "cli/formats/keepalived/conversion.hpp"
#include "core/base/text.hpp"
#include "tests/catch.hpp"

namespace duet::keepalived {

namespace {

std::string import_of_case(std::string_view input) {
  std::map<std::string, std::string> files;
  std::string path;
  for (const std::string_view line : split_keeping_empty(input, '\n')) {
    if (line.starts_with("--- ")) path = line.substr(4);
    files[path] += line.starts_with("--- ") ? "" : std::string{line} + "\n";
  }
  const FindFiles find = [&](const std::string& pattern) {
    std::vector<File> found;
    for (const auto& [name, text] : files) {
      if (fnmatch(pattern.c_str(), name.c_str(), FNM_PATHNAME) == 0) found.push_back({name, text});
    }
    return found;
  };
  const auto read = [&](const std::string& name, const char* node) {
    const auto conf = read_conf({name, files.at(name)}, node, find);
    REQUIRE(conf);
    // What another machine makes of the kept files must be the same.
    const auto again = read_conf(conf->files, node);
    REQUIRE(again);
    CHECK(again->findings == conf->findings);
    return *again;
  };
  const bool has_both = files.contains("b.conf");
  const auto imported = cli::convert_keepalived(read("a.conf", "a"), read(has_both ? "b.conf" : "a.conf", "b"),
                                                has_both ? cli::SecondFile::given : cli::SecondFile::assumed);
  return findings_text(imported) + "\n" + imported.commands;
}

}  // namespace

TEST_CASE("keepalived.conf: the golden cases", "[keepalived]") {
  int cases = 0;
  for (const auto& entry : std::filesystem::directory_iterator{DUET_GOLDEN_KEEPALIVED}) {
    INFO(entry.path());
    const std::string text = (std::stringstream{} << std::ifstream{entry.path()}.rdbuf()).str();
    const std::string input = text.substr(0, text.find("\n===\n") + 5);
    const std::string output = import_of_case(std::string_view{input}.substr(0, input.size() - 4));
    if (std::getenv("DUET_REWRITE") != nullptr) std::ofstream{entry.path()} << input << output;
    CHECK(output == text.substr(input.size()));
    ++cases;
  }
  CHECK(cases > 0);
}

}  // namespace duet::keepalived
