// SPDX-License-Identifier: Apache-2.0
// See software.hpp.
#include "daemon/execd/readiness/software.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>

#include "core/base/split.hpp"
#include "core/model/known_agents.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

using Words = std::vector<std::string>;

void assign_variable(std::string_view assignment, Attributes& variables) {
  const std::size_t equals = assignment.find('=');
  if (equals == std::string_view::npos || equals == 0 || assignment.find_first_of("#; \t") < equals) return;
  std::string_view value = assignment.substr(equals + 1);
  value = value.substr(0, value.find_last_not_of(" \t\r") + 1);
  if (value.size() > 1 && (value.front() == '"' || value.front() == '\'') && value.back() == value.front())
    value = value.substr(1, value.size() - 2);
  variables.insert_or_assign(std::string{assignment.substr(0, equals)}, std::string{value});
}

Attributes variables_of(const units::UnitDescription& unit) {
  Attributes variables;
  for (const std::string& assignment : unit.environment) assign_variable(assignment, variables);
  for (const std::string& file : unit.environment_files) {
    std::istringstream lines{read_file(file.substr(file.starts_with('-') ? 1 : 0)).value_or("")};
    for (std::string line; std::getline(lines >> std::ws, line);) assign_variable(line, variables);
  }
  return variables;
}

/// Expands variables in a unit's arguments as systemd does: $NAME is split into words, and ${NAME} is not.
Words expanded(const Words& words, Attributes variables) {
  Words result;
  for (std::string word : words) {
    if (word.starts_with('$') && !word.starts_with("${")) {
      std::ranges::move(split_at_blanks(variables[word.substr(1)]), std::back_inserter(result));
      continue;
    }
    for (std::size_t at = word.find("${"); at != std::string::npos && word.find('}', at) != std::string::npos;) {
      const std::size_t end = word.find('}', at);
      const std::string& value = variables[word.substr(at + 2, end - at - 2)];
      word.replace(at, end + 1 - at, value);
      at = word.find("${", at + value.size());
    }
    result.push_back(std::move(word));
  }
  return result;
}

struct KnownProgram {
  std::string_view names;
  Software software;
  std::string_view test_options;
  std::string_view file_option;
  std::string_view kept_options;  ///< passed to the test with their values, because they change what is read
};

constexpr std::array known_programs{
    KnownProgram{"haproxy", Software::haproxy, "-c", "-f", "-C -L"},
    KnownProgram{"nginx", Software::nginx, "-t -q", "-c", "-p -g"},
    KnownProgram{"apachectl apache2ctl apache2 httpd", Software::apache, "-t", "-f", "-d -D"},
    KnownProgram{"smbd nmbd winbindd samba", Software::samba, "--suppress-prompt", "-s", ""},
};

bool has_word(std::string_view list, std::string_view word) {
  return std::ranges::count(split_at_blanks(list), word) > 0;
}

std::optional<ConfigTest> test_of_command(const std::string& program, const Words& arguments) {
  const auto* const known = std::ranges::find_if(known_programs, [&](const KnownProgram& one) {
    return has_word(one.names, std::filesystem::path{program}.filename().string());
  });
  if (known == known_programs.end()) return std::nullopt;
  const bool is_samba = known->software == Software::samba;
  ConfigTest found{{known->software, {is_samba ? "/usr/bin/testparm" : program}}, {}};
  Words& command = found.test.command;
  std::ranges::move(split_at_blanks(known->test_options), std::back_inserter(command));
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    const bool has_value = i + 1 < arguments.size();
    if (is_samba && word.starts_with("--configfile=")) {
      found.files.push_back(word.substr(word.find('=') + 1));
    } else if (has_value && word == known->file_option) {
      found.files.push_back(arguments[++i]);
    } else if (has_value && has_word(known->kept_options, word)) {
      command.insert(command.end(), {word, arguments[++i]});
    } else if (word.size() > 2 && has_word(known->kept_options, word.substr(0, 2))) {
      command.push_back(word);
    }
  }
  for (const std::string& file : found.files) {
    if (!file.starts_with('/')) return std::nullopt;  // relative to a directory that the test would not have
    if (!is_samba) command.emplace_back(known->file_option);
    command.push_back(file);
  }
  if (known->software == Software::haproxy && found.files.empty()) return std::nullopt;
  return found;
}

}  // namespace

std::optional<ConfigTest> config_test_of(const units::UnitDescription& unit) {
  if (unit.programs.empty() || unit.arguments.empty() || (!unit.user.empty() && unit.user != "root"))
    return std::nullopt;
  if (!test_of_command(unit.programs.front(), {"-f", "/"})) return std::nullopt;  // read no files for unknown programs
  const Attributes variables = variables_of(unit);
  auto found = test_of_command(unit.programs.front(), expanded(unit.arguments, variables));
  if (found) found->test.variables = variables;
  return found;
}

std::optional<ConfigTest> config_test_of(const ReadinessSubject& subject, const std::string& program_directory) {
  const AgentTraits* agent = &traits_of(subject.agent);
  const auto is_given = [&](const char* name) { return subject.parameters.contains(name); };
  if (subject.agent.standard != "ocf" || is_given("options") || is_given("envfiles")) return std::nullopt;
  const auto file = subject.parameters.find(std::string{agent->parameter});
  for (const std::string& name : split_at_blanks(agent->programs)) {
    std::error_code error;
    const std::string program = fmt::format("{}/{}", program_directory, name);
    const auto is_other = [&](const char* parameter) {
      if (!is_given(parameter)) return false;
      const std::filesystem::path chosen = subject.parameters.at(parameter);
      return chosen.parent_path() != program_directory || !has_word(agent->programs, chosen.filename().string());
    };
    if (!std::filesystem::exists(program, error) || is_other("httpd") || is_other("binary")) continue;
    if (file == subject.parameters.end() && name != "haproxy") return test_of_command(program, {});
    const std::string path = file == subject.parameters.end() ? std::string{agent->packaged} : file->second;
    return test_of_command(program, {name == "nginx" ? "-c" : "-f", path});
  }
  return std::nullopt;
}

Words twin_units(const ReadinessSubject& subject) {
  return packaged_units(subject.agent, subject.parameters);
}

}  // namespace duet::execd
