// SPDX-License-Identifier: Apache-2.0
// The manual pages against the tables of the program: an administrator finds every command and every option there.
#include <fstream>
#include <sstream>

#include "cli/commands/tables/table.hpp"
#include "core/model/option_tables.hpp"
#include "core/model/options.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

/// The source of a page without its marks, so that "*duet resource ban* _ID_" reads "duet resource ban ID".
std::string manual_text(const char* page = DUET_MANUAL) {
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

}  // namespace

TEST_CASE("manual: duet(8) names every command that this version has", "[cli][docs]") {
  const std::string manual = manual_text();
  for (const auto& part : command_table()) {
    for (const auto& command : part) {
      if (command.kind == Kind::later || command.words.starts_with("__")) continue;
      CAPTURE(command.words);
      // At the beginning of a line: being mentioned in the text of another command is not enough.
      CHECK(manual.find("\nduet " + std::string{command.words}) != std::string::npos);
    }
  }
}

TEST_CASE("manual: duet(8) names every option", "[cli][docs]") {
  const std::string manual = manual_text();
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
