// SPDX-License-Identifier: Apache-2.0
// Rendering of the command table for people.
#include "cli/grammar/help.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "cli/grammar/parse.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t help_columns = 80;
constexpr std::size_t option_column = 28;
constexpr std::size_t example_column_max = 48;
constexpr std::size_t summary_column = 32;

/// The pieces of `text` between which a line may end, each with the blank before it. A short part in brackets stays
/// whole, and a long word can end after a '|'.
std::vector<std::string_view> help_pieces(std::string_view text) {
  constexpr std::size_t piece_max = 48;
  std::vector<std::string_view> pieces;
  while (!text.empty()) {
    std::size_t end = 1;
    for (int depth = text.front() == '[' ? 1 : 0; end < text.size() && (text[end] != ' ' || depth > 0); ++end)
      depth += text[end] == '[' ? 1 : text[end] == ']' ? -1 : 0;
    if (end > piece_max) end = std::min(text.find(' ', 1), text.size());
    if (const std::size_t bar = text.find('|'); end > piece_max && bar < end) end = bar + 1;
    pieces.push_back(text.substr(0, end));
    text.remove_prefix(end);
  }
  return pieces;
}

/// `lead` and then `text`, in lines that go on at column `indent`. `mark` ends each line that is continued.
std::string help_lines(std::string lead, std::string_view text, std::size_t indent, std::string_view mark = {}) {
  std::string lines;
  for (std::string_view piece : help_pieces(text)) {
    const std::size_t room = help_columns - (piece.end() == text.end() ? 0 : mark.size());
    if (lead.size() + piece.size() > room && lead.size() > indent) {
      lines += formatted("{}{}\n", lead, mark);
      lead.assign(indent, ' ');
      piece = trimmed_front(piece);
    }
    lead += piece;
  }
  return lines + lead + '\n';
}

/// A line that begins with a label such as "See:".
std::string labelled(std::string_view label, std::string_view text) {
  const std::string lead = formatted("{:<6} ", label);
  return help_lines(lead, text, lead.size());
}

/// `left`, and `text` from `column` on: beside it if there is room, and otherwise below.
std::string two_columns(std::string_view left, std::string_view text, std::size_t column) {
  if (!text.empty() && left.size() + 4 <= column)
    return help_lines(formatted("  {:<{}}", left, column - 2), text, column);
  return help_lines("  ", left, 6, " \\") + (text.empty() ? "" : help_lines(std::string(column, ' '), text, column));
}

/// The two halves of each line "left | text".
std::vector<std::pair<std::string_view, std::string_view>> rows_at_bar(std::string_view lines) {
  std::vector<std::pair<std::string_view, std::string_view>> rows;
  for (const auto line : split(lines, '\n')) {
    const auto bar = line.find(" | ");
    rows.emplace_back(line.substr(0, bar), bar == std::string_view::npos ? "" : line.substr(bar + 3));
  }
  return rows;
}

std::string usage_line(const Command& command) {
  std::string line = formatted("duet {}", command.words);
  if (!command.synopsis.empty()) line += formatted(" {}", command.synopsis);
  if (matters(command, *find_option("wait")) && !line.contains("--wait")) line += " [--wait[=N]]";
  if (command.kind == Kind::change) line += " [--dry-run]";
  return help_lines("Usage: ", line, 11);
}

std::string examples(const Command& command) {
  const auto rows = rows_at_bar(command.examples);
  constexpr std::size_t margins = std::string_view{"  duet   "}.size();
  std::size_t column = 0;
  for (const auto& [arguments, explanation] : rows) {
    if (!explanation.empty() && arguments.size() + margins <= example_column_max)
      column = std::max(column, arguments.size() + margins);
  }
  std::string text;
  for (const auto& [arguments, explanation] : rows)
    text += two_columns(formatted("duet {}", arguments), explanation, column == 0 ? option_column : column);
  return text;
}

/// `spelling`: the name with its value.
std::string option_row(const OptionInfo& option, std::string_view spelling, std::string_view text) {
  return two_columns(option.letter != 0 ? formatted("-{}, --{}", option.letter, spelling) : formatted("--{}", spelling),
                     text, option_column);
}

std::string option_spelling(const OptionInfo& option, std::string_view value) {
  if (option.arity == Arity::none) return std::string{option.name};
  return option.arity == Arity::required ? formatted("{}={}", option.name, value)
                                         : formatted("{}[={}]", option.name, value);
}

/// Forms of --output-format; the result of a change has no other than text and JSON.
std::vector<std::string_view> forms_of_output(const Command& command) {
  if (command.kind == Kind::later) return {};
  std::vector<std::string_view> names{"text"};
  if (command.json || command.kind == Kind::change) names.emplace_back("json");
  if (command.cmd) names.emplace_back("cmd");
  return names;
}

std::string option_row_of(const Command& command, const OptionInfo& option) {
  for (const auto& [spelling, text] : rows_at_bar(command.meanings)) {
    if (spelling.substr(0, spelling.find_first_of("[=")) == option.name) return option_row(option, spelling, text);
  }
  if (option.name == "force") return option_row(option, option.name, command.force);
  if (option.name == "yes") return option_row(option, option.name, formatted("confirm {}", command.asks));
  if (option.name == "output-format")
    return option_row(option, "output-format=FORMAT", join(forms_of_output(command), ", "));
  return option_row(option, option_spelling(option, option.value), option.help);
}

/// The command's own options come first, then those of all changes, and then the global ones.
std::string options_text(const Command& command) {
  std::string text;
  for (const int where : {0, 2, 1}) {
    for (const auto& option : all_options()) {
      if (option.where == where && matters(command, option)) text += option_row_of(command, option);
    }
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

/// A row of `duet help`.
std::string help_row(std::string_view title, const std::vector<std::string>& words) {
  return two_columns(title, join(words, " "), 17);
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
  std::string text = help_lines("", command.summary, 0) + '\n';
  if (!command.danger.empty()) text += labelled("Danger:", command.danger) + '\n';
  text += usage_line(command);
  for (std::string_view label = "Also:"; const auto other : split(command.also, ';'))
    text += labelled(std::exchange(label, ""), formatted("duet {}", other));
  if (command.kind == Kind::later)
    return text + "\nNot available in this version.\n" + (command.see.empty() ? "" : labelled("Instead:", command.see));
  text += formatted("\nExamples:\n{}", examples(command));
  if (const std::string options = options_text(command); !options.empty()) text += "\nOptions:\n" + options;
  text += '\n';
  std::string_view label = "Exit:";
  for (std::string_view rest = command.exits; !rest.empty();) {
    const std::string_view code = rest.substr(0, rest.find("   "));
    text += labelled(std::exchange(label, ""), code);
    rest = trimmed_front(rest.substr(code.size()));
  }
  if (!command.see.empty()) text += labelled("See:", command.see);
  text += labelled(command.see.empty() ? "See:" : "",
                   formatted("{}(8); for the global options: duet help options", manual_page(command)));
  if (!next_words(table, command.words).empty()) text += "\n" + group_help(table, command.words);
  return text;
}

std::string group_help(CommandTable table, std::string_view prefix) {
  std::string text = formatted("Commands below 'duet {}':\n", prefix);
  const std::string lead = std::string{prefix} + " ";
  for (const auto& part : table) {
    for (const auto& command : part) {
      if (!command.words.starts_with(lead) || command.kind == Kind::later) continue;
      text += two_columns(command.words, command.summary, summary_column);
    }
  }
  return text + formatted("Help for a command: duet {} VERB --help\n", prefix);
}

std::string global_options_help() {
  std::string text = "Global options\n\n";
  for (const auto& option : all_options()) {
    if (option.where == 1) text += option_row(option, option_spelling(option, option.value), option.help);
  }
  return text + "\nThe help of a command lists --force and --yes if they matter to it.\n";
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
  return text + "More: duet help COMMAND [VERB], duet help TOPIC, man duet\n" + help_row("Topics", topics);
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
