// SPDX-License-Identifier: Apache-2.0
// See other_names.hpp.
#include "cli/commands/pacemaker/other_names.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

/// In `command` and `adds`, "%" stands for the option's value. The option takes a value only if either contains "%".
struct ForeignOption {
  char letter = 0;
  std::string_view name;
  std::string_view command = {};  ///< replaces the program's default
  std::string_view adds = {};
  bool may_have_level = false;  ///< an attached level is ignored: it could only ask for less than is shown
};

// The status is printed once, always has inactive resources and pending operations, and never has tickets. Of past
// operations it knows the failed ones.
constexpr auto crm_mon_options = std::to_array<ForeignOption>({
    {'1', "one-shot"},
    {'r', "inactive"},
    {'j', "pending"},
    {'c', "tickets"},
    {'b', "brief"},
    {'Q', "quiet"},
    {'V', "verbose"},
    {'t', "timing-details", {}, "--include=failcounts"},
    {'A', "show-node-attributes", {}, "--include=attributes"},
    {'f', "failcounts", {}, "--include=failcounts"},
    {'o', "operations", {}, "--include=failcounts"},
    {'L', "neg-locations", {}, "--include=bans", true},
    {'m', "fence-history", {}, "--include=fencing", true},
    {'D', "hide-headers", {}, "--exclude=summary"},
    {'I', "include", {}, "--include=%"},
    {'U', "exclude", {}, "--exclude=%"},
    {'n', "group-by-node", {}, "--group-by-node"},
    {0, "node", {}, "--node=%"},
    {'R', "show-detail", {}, "--full"},
    {'X', "as-xml", {}, "--output-format=xml"},
    {0, "output-as", {}, "--output-format=%"},
    {'s', "simple-status", {}, "--check"},
});

constexpr auto cibadmin_options = std::to_array<ForeignOption>({
    {'Q', "query", "cluster cib-query"},
    {'l', "local"},
    {'s', "sync-call"},
    {'o', "scope", {}, "%"},
    {'A', "xpath", {}, "%"},
    {'t', "timeout", {}, "--request-timeout=%"},
});

constexpr auto crm_verify_options = std::to_array<ForeignOption>({
    {'L', "live-check"},
    {'V', "verbose"},
    {'x', "xml-file", "verify %"},
    {'p', "xml-pipe", "verify -"},
});

// stonith_admin asks no questions, so its options are the confirmation.
constexpr auto stonith_admin_options = std::to_array<ForeignOption>({
    {'B', "reboot", "stonith fence % --yes"},
    {'F', "fence", "stonith fence % --off --yes"},
    {'C', "confirm", "stonith confirm % --yes"},
    {'H', "history", "stonith history show %"},
    {'L', "list-registered", "stonith status"},
    {'I', "list-installed", "stonith list"},
    {'V', "verbose"},
});

struct ForeignProgram {
  std::string_view name;
  std::string_view command;
  std::span<const ForeignOption> options;
};

constexpr auto foreign_programs = std::to_array<ForeignProgram>({{"crm_mon", "status", crm_mon_options},
                                                                 {"cibadmin", "", cibadmin_options},
                                                                 {"crm_verify", "verify", crm_verify_options},
                                                                 {"stonith_admin", "", stonith_admin_options}});

bool takes_value(const ForeignOption& option) {
  return option.command.contains('%') || option.adds.contains('%');
}

void append_words(std::vector<std::string>& words, std::string_view pattern, const std::string& value) {
  for (const std::string_view word : split(pattern, ' ')) {
    if (word == "%" && value == "*") continue;  // all nodes
    words.push_back(word.ends_with('%') ? std::string{word.substr(0, word.size() - 1)} + value : std::string{word});
  }
}

class Translation {
 public:
  Translation(const ForeignProgram& program, const std::vector<std::string>& arguments)
      : program_{program}, arguments_{arguments} {}

  Outcome<std::vector<std::string>> run() {
    while (next_ < arguments_.size()) {
      const std::string& word = arguments_[next_++];
      DUET_TRY(word.starts_with("--") ? long_option(word) : letters(word));
    }
    if (command_.empty()) append_words(command_, program_.command, "");
    if (command_.empty()) return unsupported("");
    command_.append_range(added_);
    return std::move(command_);
  }

 private:
  [[nodiscard]] std::unexpected<Failure> unsupported(std::string_view word) const {
    std::vector<std::string> names;
    for (const ForeignOption& option : program_.options) names.push_back(formatted("--{}", option.name));
    return usage_failure(word.empty() ? formatted("{} needs an option", program_.name)
                                      : formatted("duet's {} does not support {}", program_.name, cited(word)),
                         "it has " + join(names, ", "));
  }

  Outcome<void> take(const ForeignOption& option, std::string value) {
    if (option.may_have_level) value.clear();
    if (takes_value(option) && value.empty() && next_ < arguments_.size()) value = arguments_[next_++];
    const bool is_all = value == "*" && option.name != "history";
    if (takes_value(option) == value.empty() || value.starts_with('-') || is_all) {
      return usage_failure(formatted("--{} needs {} value", option.name, takes_value(option) ? "one" : "no"));
    }
    if (!option.command.empty() && !command_.empty()) return usage_failure("give only one action");
    append_words(command_, option.command, value);
    append_words(added_, option.adds, value);
    return {};
  }

  Outcome<void> long_option(const std::string& word) {
    const std::size_t equals = std::min(word.find('='), word.size());
    const auto option = std::ranges::find(program_.options, word.substr(2, equals - 2), &ForeignOption::name);
    if (option == program_.options.end()) return unsupported(word);
    return take(*option, word.substr(std::min(equals + 1, word.size())));
  }

  Outcome<void> letters(const std::string& word) {
    if (word.size() < 2 || word.front() != '-') return unsupported(word);
    for (std::size_t at = 1; at < word.size(); ++at) {
      const auto option = std::ranges::find(program_.options, word[at], &ForeignOption::letter);
      if (option == program_.options.end()) return unsupported(std::string{'-', word[at]});
      const bool has_level = option->may_have_level && word.find_first_of("0123", at) == at + 1;
      if (takes_value(*option) || has_level) return take(*option, word.substr(at + 1));
      DUET_TRY(take(*option, ""));
    }
    return {};
  }

  const ForeignProgram& program_;
  const std::vector<std::string>& arguments_;
  std::size_t next_ = 0;
  std::vector<std::string> command_;
  std::vector<std::string> added_;
};

}  // namespace

Outcome<std::vector<std::string>> own_arguments(std::string_view program, const std::vector<std::string>& arguments) {
  const auto* const known = std::ranges::find(foreign_programs, program, &ForeignProgram::name);
  const bool asks_for_version = arguments == std::vector<std::string>{"--version"};
  if (known == foreign_programs.end() || asks_for_version) return arguments;
  return Translation{*known, arguments}.run();
}

}  // namespace duet::cli
