// SPDX-License-Identifier: Apache-2.0
// See software.hpp.
#include "daemon/execd/readiness/software.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/known_agents.hpp"
#include "daemon/execd/readiness/unit_process.hpp"

namespace duet::execd {

namespace {

using Words = std::vector<std::string>;

/// Only the listed options reach the test. Others could act on the running server, as haproxy's -sf and nginx's -s do.
struct KnownProgram {
  std::string_view names;
  Software software;
  std::string_view test_options;
  std::string_view file_option;
  std::string_view kept_options;  ///< with a value
  std::string_view kept_flags = {};
};

constexpr std::array known_programs{
    KnownProgram{"haproxy", Software::haproxy, "-c", "-f", "-C -L -m -n -N", "-W -Ws -dr -dG -dV -dW -4"},
    KnownProgram{"nginx nginx-debug", Software::nginx, "-t -q", "-c", "-p -g -e"},
    KnownProgram{"apachectl apache2ctl apache2 httpd", Software::apache, "-t", "-f", "-d -D -C -c", "-T"},
    KnownProgram{"smbd nmbd winbindd samba", Software::samba, "--suppress-prompt", "-s", ""},
    KnownProgram{"corosync", Software::corosync, "-t", "-c", ""},
};

bool has_word(std::string_view list, std::string_view word) {
  return std::ranges::contains(split_at_blanks(list), word);
}

const KnownProgram* known_program(const std::filesystem::path& program) {
  const auto* const found = std::ranges::find_if(
      known_programs, [&](const KnownProgram& one) { return has_word(one.names, program.filename().string()); });
  return found == known_programs.end() ? nullptr : found;
}

/// A script or another program under a server's name might ignore the option for a test, and start the service.
/// Apache's packaged control script is the only way to its variables.
bool only_has_servers_name(const std::filesystem::path& program) {
  std::error_code error;
  const std::filesystem::path real = std::filesystem::canonical(program, error);
  if (error || real == "/usr/sbin/apache2ctl" || real == "/usr/sbin/apachectl") return false;
  std::string magic(4, '\0');
  std::ifstream{real}.read(magic.data(), std::ssize(magic));
  return magic != "\177ELF" || !real.filename().string().starts_with(program.filename().string());
}

std::unexpected<Error> no_test(std::string why) {
  return fail(Errc::not_found, std::move(why));
}

Result<ConfigTest> test_of_command(const KnownProgram& known, const std::string& program, const Words& arguments,
                                   std::filesystem::path directory) {
  if (only_has_servers_name(program)) return no_test(program + " is a wrapper");
  const bool is_samba = known.software == Software::samba;
  const bool is_haproxy = known.software == Software::haproxy;
  ConfigTest found{{known.software, {is_samba ? "/usr/bin/testparm" : program}}, {}};
  found.test.surroundings.working_directory = directory;
  Words& command = found.test.command;
  std::ranges::move(split_at_blanks(known.test_options), std::back_inserter(command));
  for (auto word = arguments.begin(); word != arguments.end(); ++word) {
    if (is_haproxy && *word == "--") {
      found.files.insert(found.files.end(), word + 1, arguments.end());
      break;
    }
    if (is_samba && word->starts_with("--configfile=")) found.files.push_back(word->substr(word->find('=') + 1));
    if (has_word(known.kept_flags, *word)) command.push_back(*word);
    const std::string option = word->substr(0, 2);
    if (option != known.file_option && !has_word(known.kept_options, option)) continue;
    if (*word == option && word + 1 == arguments.end()) break;
    const std::string value = *word == option ? *++word : word->substr(2);
    if (option == known.file_option) {
      found.files.push_back(value);
    } else {
      command.insert(command.end(), {option, value});
    }
    if (is_haproxy && option == "-C") directory /= value;
  }
  for (std::string& file : found.files) {
    if (!is_samba) command.emplace_back(known.file_option);
    command.push_back(file);
    file = directory / file;
  }
  if (is_haproxy && found.files.empty()) return no_test("its command names no configuration");
  return found;
}

std::string working_directory_of(const units::UnitDescription& unit) {
  const std::string& given = unit.working_directory;
  std::error_code error;
  if (given.starts_with('!')) return std::filesystem::exists(given.substr(1), error) ? given.substr(1) : "/";
  return given.empty() ? "/" : given;
}

}  // namespace

Result<ConfigTest> config_test_of(const units::UnitDescription& unit) {
  if (unit.programs.empty()) return no_test("its unit starts no program");
  const std::string program = std::filesystem::path{"/usr/sbin"} / unit.programs.front();
  const KnownProgram* known = known_program(program);
  if (known == nullptr) return no_test("Duet knows no test for " + unit.programs.front());
  if (!unit.root_directory.empty() || !unit.root_image.empty() || !unit.network_namespace.empty())
    return no_test("its unit has a root directory or network of its own");
  const Attributes variables = variables_of(unit);
  auto found = test_of_command(*known, program, expanded_arguments(unit, variables), working_directory_of(unit));
  if (!found) return found;
  ServiceTest& test = found->test;
  if (!unit.user.empty() || !unit.group.empty() || unit.has_dynamic_user) {
    test.account = account_of(unit);
    if (!test.account || unit.has_dynamic_user) return no_test("its unit has no permanent account on this node");
  }
  test.variables = variables;
  test.surroundings.own_directories = unit.own_directories;
  test.surroundings.binds = unit.binds;
  std::erase_if(test.surroundings.binds, [](const auto& bind) { return bind.first.starts_with("/dev/"); });
  // The test would log that corosync is exiting.
  if (std::error_code error; known->software == Software::corosync && std::filesystem::exists("/dev/log", error))
    test.surroundings.binds.emplace_back("/dev/null", "/dev/log");
  found->is_prepared = unit.has_credentials || std::ranges::any_of(unit.preparations, [](const std::string& one) {
                         return known_program(one) == nullptr && !one.ends_with("/rm");
                       });
  return found;
}

Result<ConfigTest> config_test_of(const ReadinessSubject& subject, const std::string& program_directory) {
  const AgentTraits& agent = traits_of(subject.agent);
  if (subject.agent.standard != "ocf" || agent.programs.empty())
    return no_test("Duet knows no test for " + subject.agent.text());
  if (subject.parameters.contains("envfiles")) return no_test("its envfiles are shell scripts");
  for (const char* parameter : {"httpd", "binary", "binpath"}) {
    const std::filesystem::path chosen = subject.parameter(parameter);
    if (!chosen.empty() &&
        (chosen.parent_path() != program_directory || !has_word(agent.programs, chosen.filename().string())))
      return no_test(formatted("its parameter {} names another program than the packaged one", parameter));
  }
  for (const std::string& name : split_at_blanks(agent.programs)) {
    const std::string program = formatted("{}/{}", program_directory, name);
    const KnownProgram* known = known_program(name);
    if (std::error_code error; known == nullptr || !std::filesystem::exists(program, error)) continue;
    std::string file = subject.parameter(agent.parameter);
    if (file.empty() && known->software == Software::haproxy) file = agent.packaged;
    Words arguments = split_at_blanks(subject.parameter("options") + ' ' + subject.parameter("extraconf"));
    if (!file.empty()) arguments.insert(arguments.begin(), {std::string{known->file_option}, file});
    if (known->software == Software::apache) arguments.emplace_back("-DSTATUS");  // as the agent does
    return test_of_command(*known, program, arguments, "/");
  }
  return no_test("its program is not installed in " + program_directory);
}

Software software_of(const ReadinessSubject& subject, const units::UnitDescription* unit) {
  const KnownProgram* known =
      unit == nullptr || unit->programs.empty() ? nullptr : known_program(unit->programs.front());
  const std::string_view programs = traits_of(subject.agent).programs;
  if (known == nullptr) known = known_program(programs.substr(0, programs.find(' ')));
  return known == nullptr ? Software::other : known->software;
}

}  // namespace duet::execd
