// SPDX-License-Identifier: Apache-2.0
// Rendering of the command table for people.
#include "cli/grammar/help.hpp"

#include <algorithm>
#include <array>

#include "cli/grammar/parse.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

std::string usage_line(const Command& command) {
  std::string line = formatted("duet {}", command.words);
  if (!command.synopsis.empty()) line += formatted(" {}", command.synopsis);
  if (accepts(command, *find_option("wait"))) line += " [--wait[=N]]";
  if (command.kind == Kind::change) line += " [--dry-run]";
  return line;
}

/// "arguments | explanation" lines, the explanations in one column.
std::string examples(const Command& command) {
  std::string text;
  std::size_t width = 0;
  std::vector<std::pair<std::string, std::string_view>> rows;
  for (const auto line : split(command.examples, '\n')) {
    const auto bar = line.find(" | ");
    const auto arguments = line.substr(0, bar);
    std::string typed = formatted("duet {}", arguments);
    rows.emplace_back(std::move(typed), bar == std::string_view::npos ? "" : line.substr(bar + 3));
    if (rows.back().first.size() <= 56) width = std::max(width, rows.back().first.size());
  }
  for (const auto& [typed, explanation] : rows) {
    if (explanation.empty()) {
      text += formatted("  {}\n", typed);
    } else {
      text += formatted("  {:<{}}   {}\n", typed, width, explanation);
    }
  }
  return text;
}

std::string option_left(const OptionInfo& option) {
  std::string left =
      option.letter != 0 ? formatted("-{}, --{}", option.letter, option.name) : formatted("    --{}", option.name);
  if (option.arity == Arity::required) left += formatted("={}", option.value);
  if (option.arity == Arity::optional) left += formatted("[={}]", option.value);
  return left;
}

/// Forms of --output-format; the result of a change has no other than text and JSON.
std::vector<std::string_view> forms_of_output(const Command& command) {
  if (command.kind == Kind::later) return {};
  std::vector<std::string_view> names{"text"};
  if (command.json || command.kind == Kind::change) names.emplace_back("json");
  if (command.cmd) names.emplace_back("cmd");
  return names;
}

std::string options_text(const Command& command) {
  std::string text;
  for (const auto& option : all_options()) {
    const bool common = option.where == 1 && option.name != "yes" && option.name != "output-format";
    if (common || !accepts(command, option)) continue;
    OptionInfo shown = option;
    const std::string forms = formatted("{}", join(forms_of_output(command), "|"));
    if (option.name == "output-format") shown.value = forms;
    text += formatted("  {:<38} {}\n", option_left(shown), option.help);
  }
  return text;
}

std::string first_word(std::string_view words) {
  return std::string{words.substr(0, words.find(' '))};
}

/// A row of `duet help`, and the manual page that describes its commands.
struct HelpSubject {
  std::string_view title;
  std::string_view page;
  std::string_view words;  ///< the first words of its commands
};

/// The last subject takes every command that no other lists.
constexpr std::array help_subjects{
    HelpSubject{"Diagnosis", "duet-status", "status watch events why why-not doctor report"},
    HelpSubject{"Tests", "duet-status", "verify simulate crash-test"},
    HelpSubject{"Resources", "duet-resource", "resource constraint tag rollout consent"},
    HelpSubject{"Fencing", "duet-stonith", "stonith"},
    HelpSubject{"Cluster", "duet-cluster", "init cluster node quorum token host pcsd"},
    HelpSubject{"Configuration", "duet-config", "config property alert export apply import"},
    HelpSubject{"History", "duet-config", "history show diff rollback confirm"},
    HelpSubject{"Other", "duet", ""},
};

const HelpSubject& help_subject_of(std::string_view word) {
  for (const HelpSubject& subject : help_subjects) {
    if (std::ranges::contains(split(subject.words, ' '), word)) return subject;
  }
  return help_subjects.back();
}

/// A row of `duet help`, wrapped at 80 columns.
std::string help_row(std::string_view title, const std::vector<std::string>& words) {
  std::string text;
  std::string line = formatted("  {:<14}", title);
  for (const std::string& word : words) {
    if (line.size() + word.size() >= 80) {
      text += line + "\n";
      line.assign(16, ' ');
    }
    line += " " + word;
  }
  return text + line + "\n";
}

std::string json_string(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    if (c == '\n') {
      out += "\\n";
    } else {
      out += c;
    }
  }
  return out + "\"";
}

std::string json_list(const std::vector<std::string_view>& texts) {
  std::string out;
  for (const auto text : texts) out += (out.empty() ? "" : ",") + json_string(text);
  return "[" + out + "]";
}

}  // namespace

std::string_view manual_page(const Command& command) {
  return help_subject_of(first_word(command.words)).page;
}

std::string command_help(CommandTable table, const Command& command) {
  std::string text = formatted("{}\n\nUsage: {}\n", command.summary, usage_line(command));
  if (!command.also.empty()) {
    bool first = true;
    for (const auto other : split(command.also, ';')) {
      text += formatted("{}  duet {}\n", first ? "Also:" : "     ", other);
      first = false;
    }
  }
  if (command.kind == Kind::later) {
    return text + "\nNot available in this version.\n" +
           (command.see.empty() ? "" : formatted("Instead: {}\n", command.see));
  }
  text += formatted("\nExamples:\n{}", examples(command));
  text += formatted("\nOptions:\n{}  {:<38} {}\n", options_text(command), "-h, --help", "show this help");
  if (!command.exits.empty()) text += formatted("Exit:  {}\n", command.exits);
  const std::string page = formatted("{}(8)", manual_page(command));
  text += command.see.empty() ? formatted("See:   {}\n", page) : formatted("See:   {}, {}\n", command.see, page);
  if (!next_words(table, command.words).empty()) text += "\n" + group_help(table, command.words);
  return text;
}

std::string group_help(CommandTable table, std::string_view prefix) {
  std::string text = formatted("Commands below 'duet {}':\n", prefix);
  const std::string lead = std::string{prefix} + " ";
  for (const auto& part : table) {
    for (const auto& command : part) {
      if (!command.words.starts_with(lead) || command.kind == Kind::later) continue;
      text += formatted("  {:<34} {}\n", command.words, command.summary);
    }
  }
  return text + formatted("Help for a command: duet {} VERB --help\n", prefix);
}

std::string top_help(CommandTable table, const std::vector<std::string>& topics) {
  std::string text = R"(Duet keeps a group of services running on one of two nodes.
Usage: duet [options] COMMAND [VERB] [arguments] [options]

Start here:
  init           Create a cluster from this node and a peer.
  status         Show the health, the nodes and the resources.
  doctor         Check both nodes for common problems, and show their fixes.
  events         Show the last failover step by step.

Commands by subject:
)";
  for (const HelpSubject& subject : help_subjects) {
    const auto listed = split(subject.words, ' ');
    std::vector<std::string> words(listed.begin(), listed.end());
    for (const auto& part : table) {
      for (const auto& command : part) {
        const std::string word = first_word(command.words);
        if (command.kind == Kind::later || word.starts_with("__") || std::ranges::contains(words, word)) continue;
        if (&help_subject_of(word) == &subject) words.push_back(word);
      }
    }
    text += help_row(subject.title, words);
  }
  return text + "\nMore: duet help COMMAND [VERB], duet help TOPIC, man duet\n" + help_row("Topics", topics);
}

std::string help_json(CommandTable table) {
  std::string text = R"({"schema":"duet.help/1","commands":[)";
  bool first = true;
  for (const auto& part : table) {
    for (const auto& command : part) {
      if (command.words.starts_with("__")) continue;
      text += formatted(R"({}{{"words":{},"also":{},"synopsis":{},"summary":{},"available":{},"changes":{},)"
                        R"("formats":{}}})",
                        first ? "" : ",", json_string(command.words), json_list(split(command.also, ';')),
                        json_string(command.synopsis), json_string(command.summary), command.kind != Kind::later,
                        command.kind == Kind::change, json_list(forms_of_output(command)));
      first = false;
    }
  }
  return text + "]}\n";
}

}  // namespace duet::cli
