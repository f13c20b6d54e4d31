// SPDX-License-Identifier: Apache-2.0
// The manual pages against the tables of the program: an administrator finds every command and every option there.
#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>

#include "cli/commands/tables/table.hpp"
#include "cli/commands/topics.hpp"
#include "cli/grammar/help.hpp"
#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/options.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// The source of a page without its marks, so that "*duet resource ban* _ID_" reads "duet resource ban ID".
std::string manual_text(const std::string& page) {
  std::ifstream file{page};
  REQUIRE(file);
  std::ostringstream all;
  all << file.rdbuf();
  std::string text;
  for (const char c : all.str()) {
    if (c != '*' && c != '_' && c != '\\') text += c;
  }
  return text;
}

/// The texts of the pages that describe commands, by name.
std::map<std::string_view, std::string> command_pages() {
  std::map<std::string_view, std::string> pages;
  for (const auto& part : command_table()) {
    for (const auto& command : part) pages.try_emplace(manual_page(command));
  }
  for (auto& [name, text] : pages) text = manual_text(DUET_MANUAL "/" + std::string{name} + ".8.scd");
  return pages;
}

}  // namespace

TEST_CASE("help: one screen leads with four commands, and has all others and the topics", "[cli][help]") {
  FakeDaemon daemon;
  std::string text = duet(daemon, "help").out;
  CHECK(std::ranges::count(text, '\n') < 24);
  std::vector<std::string> rows;
  for (const auto line : split(text, '\n')) {
    CHECK(line.size() <= 80);
    if (line.starts_with("  ") && rows.size() < 5) rows.emplace_back(split(line, ' ').front());
  }
  CHECK(join(rows, " ") == "init status doctor events Diagnosis");
  CHECK_THAT(text, Catch::Contains("  Other          help version completion\n"));
  std::ranges::replace(text, '\n', ' ');
  for (const std::string& topic : topic_names()) CHECK_THAT(text, Catch::Contains(" " + topic + " "));
  CHECK_THAT(duet(daemon, "help stonith fence").out, Catch::Contains("duet-stonith(8)"));
}

TEST_CASE("manual: every command is in the page that its help names", "[cli][docs]") {
  const auto pages = command_pages();
  for (const auto& page : pages) CHECK_THAT(pages.at("duet"), Catch::Contains(std::string{page.first} + "(8)"));
  for (const auto& part : command_table()) {
    for (const auto& command : part) {
      if (command.kind == Kind::later || command.words.starts_with("__")) continue;
      CAPTURE(command.words);
      // At the beginning of a line: being mentioned in the text of another command is not enough.
      CHECK(pages.at(manual_page(command)).find("\nduet " + std::string{command.words}) != std::string::npos);
    }
  }
}

TEST_CASE("manual: the pages of the commands name every option", "[cli][docs]") {
  std::string manual;
  for (const auto& page : command_pages()) manual += page.second;
  for (const auto& option : all_options()) {
    CAPTURE(option.name);
    std::string name{option.name};
    std::erase(name, '_');  // as in manual_text()
    CHECK(manual.find("--" + name) != std::string::npos);
  }
}

TEST_CASE("manual: duet-options(7) and 'duet property describe' tell the same of every property", "[cli][docs]") {
  const std::string manual = manual_text(DUET_OPTIONS_PAGE);
  FakeDaemon daemon;
  daemon.down = true;
  const std::string described = duet(daemon, "property describe").out;
  for (const auto& property : known_properties()) {
    CAPTURE(property.name);
    for (const auto text : {property.name, property.alias, property.type, property.default_value, property.help}) {
      CAPTURE(text);
      CHECK(manual.find(text) != std::string::npos);
      CHECK(described.find(text) != std::string::npos);
    }
  }
}

TEST_CASE("manual: duet-options(7) has every meta attribute and option", "[cli][docs]") {
  const std::string manual = manual_text(DUET_OPTIONS_PAGE);
  for (const auto table : {known_meta_attributes(), known_operation_options(), known_device_parameters()}) {
    for (const auto& info : table) {
      std::string name{info.name};
      std::erase(name, '_');  // as in manual_text()
      CAPTURE(name);
      CHECK(manual.find("\n" + name) != std::string::npos);
    }
  }
}

}  // namespace duet::cli::test
