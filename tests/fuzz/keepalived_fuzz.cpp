// SPDX-License-Identifier: Apache-2.0
// keepalived.conf, up to the commands. A form feed divides the input: the two nodes' files, then what every `include`
// and script finds. What was read reads the same from its kept files, and no text of the input becomes a command.
#include "cli/formats/command_lines.hpp"
#include "cli/formats/keepalived/conversion.hpp"
#include "core/base/text.hpp"
#include "tests/fuzz/fuzz.hpp"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace duet;
  using namespace duet::keepalived;
  const std::string text{data, data + size};
  std::vector<std::string_view> parts = split_keeping_empty(text, '\f');
  parts.resize(3, parts.empty() ? "" : parts.front());
  const FindFiles find = [&](const std::string& pattern) -> Result<std::vector<File>> {
    if (pattern.ends_with('?')) return fail(Errc::backend, "it cannot be read");
    return std::vector<File>{{pattern, std::string{parts[2]}}};
  };
  const auto first = read_conf({"/k/keepalived.conf", std::string{parts[0]}}, "a", find);
  const auto second = read_conf({"/k/keepalived.conf", std::string{parts[1]}}, "b", find);
  if (!first || !second) {
    const Error& error = (first ? second : first).error();
    DUET_INVARIANT(error.what.starts_with("/") && !error.fix.empty());
    return 0;
  }
  const auto again = read_conf(first->files, "a");
  DUET_INVARIANT(again && again->findings == first->findings && again->files == first->files);
  const auto second_file = parts[0] == parts[1] ? cli::SecondFile::assumed : cli::SecondFile::given;
  const cli::KeepalivedImport imported = cli::convert_keepalived(*first, *second, second_file);
  const auto lines = cli::read_command_lines(imported.commands);
  DUET_INVARIANT(lines ? !lines->empty() || imported.loses_something() : !imported.commands.contains("\nduet "));
  for (const cli::CommandLine& line : lines.value_or({})) {
    DUET_INVARIANT(line.words.at(0) == "resource" || line.words.at(0) == "constraint");
  }
  return 0;
}
