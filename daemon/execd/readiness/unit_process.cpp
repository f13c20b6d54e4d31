// SPDX-License-Identifier: Apache-2.0
// See unit_process.hpp.
#include "daemon/execd/readiness/unit_process.hpp"

#include <glob.h>
#include <grp.h>
#include <pwd.h>

#include <algorithm>
#include <array>

#include "core/base/text.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

char take_character(std::string_view& text) {
  if (text.empty()) return '\n';
  const char first = text.front();
  text.remove_prefix(1);
  return first;
}

void skip_characters(std::string_view& text, std::string_view skipped) {
  text = trimmed_front(text, skipped);
}

bool begins_with_quote(std::string_view text) {
  return text.starts_with('"') || text.starts_with('\'');
}

std::string take_quoted(std::string_view& text) {
  const char quote = take_character(text);
  std::string value;
  while (!text.empty() && text.front() != quote) {
    const char next = take_character(text);
    if (next != '\\' || quote != '"' || text.find_first_of("\n\"\\`$") != 0) {
      value += next;
    } else if (const char escaped = take_character(text); escaped != '\n') {
      value += escaped;
    }
  }
  take_character(text);
  return value;
}

/// As in systemd.exec(5): quotes count only at the beginning, and a backslash continues the line.
std::string take_variable_value(std::string_view& text) {
  std::string value;
  for (skip_characters(text, " \t"); begins_with_quote(text); skip_characters(text, " \t")) value += take_quoted(text);
  std::string rest;
  for (char next = take_character(text); next != '\n'; next = take_character(text)) {
    if (next == '\\') next = take_character(text);
    if (next != '\n') rest += next;
  }
  return value.append(trimmed_back(rest, " \t\r"));
}

void read_variables(std::string_view text, Attributes& variables) {
  for (skip_characters(text, " \t\r\n"); !text.empty(); skip_characters(text, " \t\r\n")) {
    const bool is_comment = text.starts_with('#') || text.starts_with(';');
    std::string name{text.substr(0, text.find_first_of(is_comment ? "\n" : "=\n"))};
    text.remove_prefix(name.size());
    if (take_character(text) != '=') continue;
    name.erase(name.find_last_not_of(" \t") + 1);
    std::string value = take_variable_value(text);
    if (!name.empty() && name.find_first_of(" \t") == std::string::npos) variables[name] = std::move(value);
  }
}

void add_words_of_value(std::string_view text, std::vector<std::string>& words) {
  constexpr std::string_view blanks = " \t\r\n";
  for (skip_characters(text, blanks); !text.empty(); skip_characters(text, blanks)) {
    std::string& word = words.emplace_back();
    while (!text.empty() && !blanks.contains(text.front())) {
      if (begins_with_quote(text)) {
        word += take_quoted(text);
      } else {
        const char next = take_character(text);
        word += next == '\\' ? take_character(text) : next;
      }
    }
  }
}

constexpr std::size_t account_entry_max = 64UL * 1024;

std::optional<gid_t> group_named(const std::string& name) {
  group entry{};
  group* found = nullptr;
  std::vector<char> texts(account_entry_max);
  getgrnam_r(name.c_str(), &entry, texts.data(), texts.size(), &found);
  return found != nullptr ? std::optional{entry.gr_gid} : parse_number<unsigned>(name);
}

/// The variables that systemd sets by itself, as in systemd.exec(5).
Attributes variables_from_systemd(const units::UnitDescription& unit) {
  constexpr std::array<std::pair<std::string_view, const char*>, 5> kinds{{{"/run/", "RUNTIME_DIRECTORY"},
                                                                           {"/var/lib/", "STATE_DIRECTORY"},
                                                                           {"/var/cache/", "CACHE_DIRECTORY"},
                                                                           {"/var/log/", "LOGS_DIRECTORY"},
                                                                           {"/etc/", "CONFIGURATION_DIRECTORY"}}};
  Attributes variables;
  for (const std::string& directory : unit.own_directories) {
    for (const auto& [parent, name] : kinds) {
      if (!directory.starts_with(parent)) continue;
      std::string& list = variables[name];
      list += (list.empty() ? "" : ":") + directory;
    }
  }
  if (unit.has_credentials && !unit.names.empty())
    variables["CREDENTIALS_DIRECTORY"] = "/run/credentials/" + unit.names.front();
  passwd entry{};
  passwd* found = nullptr;
  std::vector<char> texts(account_entry_max);
  if (!unit.user.empty()) getpwnam_r(unit.user.c_str(), &entry, texts.data(), texts.size(), &found);
  if (found != nullptr) variables.insert({{"USER", unit.user}, {"LOGNAME", unit.user}, {"HOME", entry.pw_dir}});
  return variables;
}

}  // namespace

Attributes variables_of(const units::UnitDescription& unit) {
  Attributes variables = variables_from_systemd(unit);
  for (const std::string& one : unit.environment)
    variables[one.substr(0, one.find('='))] = one.substr(one.find('=') + 1);
  for (const std::string& pattern : unit.environment_files) {
    glob_t files{};
    if (glob(pattern.substr(pattern.starts_with('-') ? 1 : 0).c_str(), 0, nullptr, &files) != 0) continue;
    for (std::size_t i = 0; i < files.gl_pathc; ++i)
      read_variables(read_file(files.gl_pathv[i]).value_or(""), variables);
    globfree(&files);
  }
  return variables;
}

std::vector<std::string> expanded_arguments(const units::UnitDescription& unit, Attributes variables) {
  std::vector<std::string> words;
  for (std::string word : unit.arguments) {
    if (word.starts_with('$') && !word.starts_with("${") && !word.starts_with("$$")) {
      add_words_of_value(variables[word.substr(1)], words);
      continue;
    }
    for (std::size_t at = word.find('$'); at != std::string::npos; at = word.find('$', at)) {
      const std::size_t end = word.find('}', at);
      const bool is_variable = word[at + 1] == '{' && end != std::string::npos;
      const std::string value = is_variable ? variables[word.substr(at + 2, end - at - 2)] : "$";
      word.replace(at, is_variable ? end + 1 - at : word[at + 1] == '$' ? 2 : 1, value);
      at += value.size();
    }
    words.push_back(std::move(word));
  }
  return words;
}

std::optional<Account> account_of(const units::UnitDescription& unit) {
  passwd entry{};
  passwd* found = nullptr;
  std::vector<char> texts(account_entry_max);
  if (const auto id = parse_number<unsigned>(unit.user.empty() ? "0" : unit.user)) {
    getpwuid_r(*id, &entry, texts.data(), texts.size(), &found);
  } else {
    getpwnam_r(unit.user.c_str(), &entry, texts.data(), texts.size(), &found);
  }
  const auto main_group = unit.group.empty() ? std::optional{entry.pw_gid} : group_named(unit.group);
  if (found == nullptr || !main_group) return std::nullopt;
  int count = 1024;
  Account account{entry.pw_uid, *main_group, std::vector<gid_t>(static_cast<std::size_t>(count))};
  if (getgrouplist(entry.pw_name, account.group, account.further_groups.data(), &count) < 0) return std::nullopt;
  account.further_groups.resize(static_cast<std::size_t>(count));
  for (const std::string& name : unit.further_groups) {
    const auto further = group_named(name);
    if (!further) return std::nullopt;
    account.further_groups.push_back(*further);
  }
  return account;
}

}  // namespace duet::execd
