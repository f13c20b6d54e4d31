// SPDX-License-Identifier: Apache-2.0
// Every `duet` command that a string in the product's sources names is given to the real parser.
#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/commands/tables/table.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// The strings of a source file, with adjacent ones joined and each field of a format as "%".
std::vector<std::string> strings_in(std::string_view source) {
  std::vector<std::string> strings;
  bool continues = false;
  for (std::size_t at = 0; at < source.size(); ++at) {
    const std::string_view rest = source.substr(at);
    if (rest.starts_with("//")) {
      at += rest.find('\n');
    } else if (rest.starts_with("'\"'")) {
      at += 2;
    } else if (rest.starts_with("R\"")) {
      const std::size_t open = rest.find('(');
      const std::size_t close = rest.find(")" + std::string{rest.substr(2, open - 2)} + '"');
      strings.emplace_back(rest.substr(open + 1, close - open - 1));
      at += close + open - 1;
    } else if (rest.front() == '"') {
      if (!continues) strings.emplace_back();
      while (source.at(++at) != '"') {
        const bool is_escape = source[at] == '\\';
        if (is_escape) ++at;
        strings.back() += is_escape && source[at] == 'n' ? '\n' : source[at];
      }
      continues = true;
    } else if (rest.front() != ' ' && rest.front() != '\n') {
      continues = false;
    }
  }
  for (std::string& text : strings) {
    for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at))
      text.replace(at, text.find_first_of("} ", at) - at + 1, "%");
  }
  return strings;
}

/// The words of the command with which `text` begins. It ends at punctuation or at a word of the sentence around it.
std::vector<std::string> advised_words(std::string text) {
  static const std::vector<std::string_view> prose = split(
      "and or on for that is has does would cannot never still shows lists prints checks colocates compares knows "
      "manages refused resolves runs stores supports takes uses waits command",
      ' ');
  if (text.ends_with(' ')) text += '%';  // the code appends the rest
  for (const char* end : {", ", "; ", ": ", ". ", ".\n", "  ", " \\", " \"$@\""})
    text.resize(std::min(text.find(end), text.size()));
  text.resize(std::min(text.find_first_of("'`()[<>|&\n"), text.size()));
  std::vector<std::string> words;
  for (std::string_view word : split(text, ' ')) {
    const bool has_field = word.size() > 1 && word.ends_with('%') && !word.contains('=');
    while (word.size() > 1 && std::string_view{"%.,;:"}.contains(word.back())) word.remove_suffix(1);
    if (std::ranges::count(prose, word) > 0) break;
    words.emplace_back(word);
    if (has_field) words.emplace_back("%");
  }
  return words;
}

/// Why the parser refuses the words; empty if it takes them. A mere mention of a command needs no arguments.
std::string refusal_of_advice(std::vector<std::string> words, bool is_mention) {
  const auto call = parse(command_table(), words);
  if (call) return call->command != nullptr && call->command->kind == Kind::later ? "it is not available" : "";
  std::vector<std::string> names = words;
  std::erase_if(names, [](const std::string& word) {
    return word.starts_with("--") && find_option(std::string_view{word}.substr(2)) != nullptr;
  });
  if (is_mention && find_command(command_table(), names) != nullptr) return "";
  const auto field = std::ranges::find_if(words, [](const std::string& word) { return word.starts_with('%'); });
  const bool is_group = !next_words(command_table(), join({words.begin(), field}, " ")).empty();
  if (is_group && (is_mention || field != words.end())) return "";  // the code chooses the verb
  if (field == words.end()) return call.error().what;
  // A field can stand for no word or for several.
  words.erase(field);
  for (int fields = 0; fields < 4; ++fields, words.emplace_back("%")) {
    if (parse(command_table(), words)) return "";
  }
  return call.error().what;
}

struct AdviceAudit {
  /// `is_help`: the file refers to commands by their names.
  void read(std::string_view source, bool is_help = false) {
    // These name digests and directories.
    static const std::set<std::string_view> labels{"commit", "key", "keys", "pairing"};
    for (const std::string& text : strings_in(source)) {
      for (std::size_t at = text.find("duet "); at != std::string::npos; at = text.find("duet ", at + 1)) {
        const char before = at == 0 ? ' ' : text[at - 1];
        const auto words = advised_words(text.substr(at + 5));
        if (before == '/' || before == '_' || words.empty() || labels.contains(words.front())) continue;
        ++commands;
        const std::string why = refusal_of_advice(words, is_help || before == '\'' || before == '>');
        if (!why.empty()) faults += "duet " + join(words, " ") + ": " + why + "\n";
      }
    }
  }
  std::size_t commands = 0;
  std::string faults;
};

}  // namespace

TEST_CASE("advised commands: the audit finds a wrong word, option or number of arguments", "[cli][advised]") {
  const char* source = GENERATE(R"("then: duet resorce cleanup {}")", R"("duet resource " "claenup " + id)",
                                R"("duet status --fll; or wait")", R"("duet stonith confirm")",
                                R"("duet stonith confirm {} --off")", R"("see 'duet cluster snyc'")");
  CAPTURE(source);
  AdviceAudit audit;
  audit.read(source);
  CHECK_FALSE(audit.faults.empty());
}

TEST_CASE("advised commands: each one in the sources parses", "[cli][advised]") {
  std::size_t commands = 0;
  for (const char* folder : {"agents", "cli", "core", "daemon", "platform", "status"}) {
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator{std::filesystem::path{DUET_SOURCES} / folder}) {
      const std::filesystem::path& path = entry.path();
      if (path.extension() != ".cpp" && path.extension() != ".hpp") continue;
      CAPTURE(path);
      AdviceAudit audit;
      audit.read(read_file(path.string()).value(),
                 path.parent_path().filename() == "tables" || path.stem() == "topics");
      CHECK(audit.faults == std::string{});
      commands += audit.commands;
    }
  }
  CHECK(commands > 500);
}

}  // namespace duet::cli::test
