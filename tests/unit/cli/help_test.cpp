// SPDX-License-Identifier: Apache-2.0
// The help and the completion of every command of the table. option_effects_test.cpp compares the options that a help
// lists with those that make a difference.
#include <algorithm>
#include <filesystem>

#include "cli/commands/tables/table.hpp"
#include "cli/commands/topics.hpp"
#include "cli/grammar/parse.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/furnished.hpp"

namespace duet::cli::test {

namespace {

std::vector<Command> commands_with_help() {
  std::vector<Command> all;
  for (const auto& part : command_table()) all.append_range(part);
  std::erase_if(all, [](const Command& command) { return command.words.starts_with("__"); });
  return all;
}

std::string help_of(std::string_view words) {
  FakeDaemon daemon;
  daemon.down = true;
  const Printed done = duet(daemon, formatted("help {}", words));
  CHECK((done.code == 0 && done.err.empty()));
  return done.out;
}

/// With single blanks, and without the backslashes that continue a line.
std::string unwrapped(std::string_view text) {
  auto words = split(text, " \n");
  std::erase(words, "\\");
  return join(words, " ");
}

/// The commands of the `console` blocks of a page, or the lines that they print.
std::vector<std::string> console_lines(const std::filesystem::path& page, bool commands) {
  const std::string text = read_file(page.string()).value();
  std::vector<std::string> lines;
  bool is_inside = false;
  bool is_continued = false;
  for (const std::string_view line : split(text, '\n')) {
    if (line.starts_with("```")) is_inside = line == "```console";
    if (line.starts_with("```") || !is_inside) continue;
    const bool is_command = is_continued || line.substr(0, line.find(' ')).ends_with('#');
    if (is_command == commands) (is_continued ? lines.back() : lines.emplace_back()) += line;
    is_continued = is_command && line.ends_with('\\');
  }
  return lines;
}

/// Words of Duet's own that are not among the twelve terms of the manual's first page.
std::string other_terms_in(std::string_view text) {
  std::string found;
  const std::string words = formatted(" {} ", join(split(ascii_lower(text), " \n,.;:()'"), " "));
  for (const char* term : {"trial", "doubt", "obstacle", "reader", "mute", "covered", "the leave", "evidence", "epoch",
                           "coordinator", "stream minor", "solo", "ledger", "forecast", "guard"}) {
    if (words.contains(formatted(" {} ", term))) found += formatted("{}; ", term);
  }
  return found;
}

}  // namespace

TEST_CASE("help: every command, group and topic has one, within 80 columns", "[cli][help]") {
  std::vector<std::string> subjects = topic_names();
  for (const Command& command : commands_with_help()) {
    for (std::string_view words = command.words;; words = words.substr(0, words.rfind(' '))) {
      if (!std::ranges::contains(subjects, words)) subjects.emplace_back(words);
      if (!words.contains(' ')) break;
    }
  }
  for (const std::string& subject : subjects) {
    const std::string text = help_of(subject);
    INFO(text);
    CHECK(std::ranges::max(split(text, '\n'), {}, &std::string_view::size).size() <= 80);
    CHECK(other_terms_in(text).empty());
  }
  for (const char* topic : {"troubleshooting", "maintenance", "rollouts", "stateless", "keepalived", "monitoring"})
    CHECK_THAT(help_of(topic), Catch::Contains("\n  duet ") && Catch::Contains("Manual: /usr/share/doc/duet/"));
}

TEST_CASE("help: it has all that the row says, and the global options stand only in their topic", "[cli][help]") {
  for (const Command& command : commands_with_help()) {
    const std::string text = help_of(command.words);
    INFO(text);
    FakeDaemon daemon;
    CHECK(duet(daemon, formatted("{} --help", command.words)).out == text);
    CHECK(text.contains(formatted("Usage: duet {}", command.words)));
    if (command.kind == Kind::later) continue;
    CHECK(text.contains("Examples:\n  duet "));
    for (const std::string_view part : {command.summary, command.danger, command.force, command.asks, command.exits})
      CHECK(unwrapped(text).contains(unwrapped(part)));
    for (const std::string_view line : split(command.meanings, '\n')) {
      const OptionInfo* option = find_option(line.substr(0, line.find_first_of(" [=")));
      CHECK((option != nullptr && matters(command, *option)));
    }
    CHECK(text.contains("\n  --force ") == !command.force.empty());
    CHECK(text.contains("\n  -y, --yes ") == !command.asks.empty());
    // A command asks because something can be lost. The fixes of doctor are each shown in their question.
    if (!command.asks.empty() && command.words != "doctor") CHECK(text.contains("\nDanger: "));
    CHECK((!text.contains("--request-timeout") && text.contains("duet help options")));
  }
  for (const OptionInfo& option : all_options())
    CHECK(std::ranges::contains(split(help_of("options"), " \n="), formatted("--{}", option.name)) ==
          (option.where == 1));
}

TEST_CASE("help: an option with two meanings has the one of its command", "[cli][help]") {
  CHECK_THAT(help_of("init"),
             Catch::Contains("--token=CODE") && !Catch::Contains("corosync") && !Catch::Contains("json"));
  CHECK_THAT(help_of("cluster setup"), Catch::Contains("--token=MS") && !Catch::Contains("--token=CODE"));
  CHECK_THAT(unwrapped(help_of("stonith confirm")), Catch::Contains("can destroy shared data"));
  for (const OptionInfo& option : all_options()) CHECK_FALSE(option.help.contains("; for "));
}

TEST_CASE("help: the tutorial has the commands of the manual's first cluster", "[cli][help][docs]") {
  const std::string tutorial = unwrapped(help_of("tutorial"));
  std::size_t at = 0;
  for (const std::string& line : console_lines(DUET_SOURCES "/docs/start/virtual-machines.md", true)) {
    if (!line.contains(" duet") || line.contains("apt install")) continue;
    CAPTURE(line);
    at = tutorial.find(unwrapped(line), at);
    REQUIRE(at != std::string::npos);
  }
  CHECK(at > 0);
}

TEST_CASE("help: the output on the task pages has no further term of Duet's own", "[cli][help][docs]") {
  std::size_t lines = 0;
  for (const char* folder : {"start", "guides", "incidents"}) {
    for (const auto& page : std::filesystem::directory_iterator{formatted("{}/docs/{}", DUET_SOURCES, folder)}) {
      for (const std::string& line : console_lines(page.path(), false)) {
        CAPTURE(line);
        CHECK(other_terms_in(line).empty());
        ++lines;
      }
    }
  }
  CHECK(lines > 100);
  CHECK(other_terms_in("The trial, at a doubt.") == "trial; doubt; ");
}

TEST_CASE("completion: each command that begins with the name of an object gets candidates", "[cli][complete]") {
  FakeDaemon daemon = furnished();
  REQUIRE(duet(daemon, "tag create front VIP").code == 0);
  const auto offered = [&](std::string_view words) {
    std::vector<std::string> line = words_of(formatted("__complete {}", words));
    line.emplace_back();
    return duet(daemon, line).out;
  };
  const std::map<std::string_view, std::string_view> samples{
      {"NODE", "server4"}, {"N", "14"}, {"ALERT", "hook"}, {"TAG", "front"}, {"RESOURCE", "VIP"}, {"ID", ""}};
  for (const Command& command : commands_with_help()) {
    const auto names = split(command.synopsis, " []|.");
    if (names.empty() || !samples.contains(names.front()) || command.words.ends_with("create")) continue;
    CAPTURE(command.words);
    const std::string candidates = offered(command.words);
    CHECK((!candidates.empty() && candidates.contains(samples.at(names.front()))));
  }
  CHECK(offered("rollback") == "13\n14\n");
  CHECK(offered("alert test") == "hook\nops\n");
  CHECK(offered("alert update") == "hook\n");
  CHECK(offered("alert recipient delete") == "ops\n");
  CHECK_THAT(offered("constraint delete"), Catch::Contains("location-hagroup-server1-50\n"));
}

TEST_CASE("help: the table as JSON, and nothing for an unknown word", "[cli][help]") {
  FakeDaemon daemon;
  CHECK(duet(daemon, "help --output-format=json").out.starts_with(R"({"schema":"duet.help/1")"));
  CHECK(duet(daemon, "help nonsense").code == 64);
  CHECK(duet(daemon, "").code == 0);
  CHECK(duet(daemon, "-q").code == 64);
  CHECK(duet(daemon, "--version").out.starts_with("duet "));
}

}  // namespace duet::cli::test
