// SPDX-License-Identifier: Apache-2.0
// See programs.hpp.
#include "core/keepalived/programs.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <span>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::keepalived {

namespace {

constexpr std::string_view default_user = "keepalived_script";
/// The first line of what is kept of a program.
constexpr std::string_view is_binary = "\177ELF";
constexpr std::string_view has_interpreter = "#!";
constexpr std::string_view lacks_interpreter = "#";

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::contains(words, word);
}

std::string_view base_name(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

/// What follows a backslash at the beginning of `text`, which loses it.
char take_escaped(std::string_view& text) {
  const bool is_hex = text.starts_with('x');
  const std::string_view start = text.substr(is_hex ? 1 : 0, is_hex ? 2 : 3);
  const std::string_view digits =
      start.substr(0, start.find_first_not_of(is_hex ? "0123456789abcdefABCDEF" : "01234567"));
  const char first = text.front();
  text.remove_prefix(digits.empty() ? 1 : digits.size() + (is_hex ? 1 : 0));
  if (!digits.empty()) return static_cast<char>(parse_number<int>(digits, is_hex ? 16 : 8).value_or(0));
  // Which control character it is does not matter: root's list takes none.
  return std::string_view{"abcEfnrtv"}.contains(first) ? '\n' : first;
}

/// Both kinds of quotes join. keepalived splits the line in this way, and then the script's word again with `escapes`.
std::optional<std::vector<std::string>> quoted_words(std::string_view text, bool escapes) {
  std::vector<std::string> words;
  char quote = 0;
  for (bool is_in_word = false; !text.empty();) {
    const char c = text.front();
    text.remove_prefix(1);
    if (quote == 0 && white_space.contains(c)) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    if (c == '\\' && text.empty()) return std::nullopt;
    if (c == '\\' && escapes) {
      words.back() += take_escaped(text);
    } else if (c == '\\') {
      words.back() += {c, text.front()};
      text.remove_prefix(1);
    } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else {
      words.back() += c;
    }
  }
  return quote == 0 ? std::optional{words} : std::nullopt;
}

/// How many of the words are a command that starts, restarts or stops something; 0 if the first begins none.
std::size_t control_length(std::span<const std::string_view> words) {
  const auto is_verb = [](std::string_view word) {
    return is_among(word,
                    {"start", "stop", "restart", "try-restart", "reload-or-restart", "kill", "reboot", "poweroff"});
  };
  const std::string_view name = base_name(words.front());
  const std::span head = words.first(std::min<std::size_t>(words.size(), 5));
  const auto verb = static_cast<std::size_t>(std::ranges::find_if(head, is_verb) - head.begin());
  if (is_among(name, {"systemctl", "docker", "podman", "supervisorctl", "monit"})) {
    return verb < head.size() ? std::min(words.size(), verb + 2) : 0;
  }
  if (is_among(name, {"service", "rc-service", "invoke-rc.d", "nginx", "apachectl", "apache2ctl"}) ||
      words.front().contains("/init.d/")) {
    return verb < 3 && verb < head.size() ? verb + 1 : 0;
  }
  if (is_among(name, {"kill", "killall", "pkill"}) && !std::ranges::contains(head, "-0") &&
      !std::ranges::contains(head, "0")) {
    const auto victim = std::ranges::find_if(head.subspan(1), [](auto word) { return !word.starts_with('-'); });
    return victim == head.end() ? 1 : static_cast<std::size_t>(victim - head.begin()) + 1;
  }
  return is_among(name, {"reboot", "poweroff"}) ? 1 : 0;
}

/// Those commands of a shell script, the ones for keepalived first. Words are no proof, so this can miss some.
std::vector<std::string> controls_in(std::string_view text) {
  constexpr std::size_t most_controls = 5;
  std::vector<std::string> found;
  for (const std::string_view line : split(text, '\n')) {
    if (trimmed_front(line).starts_with('#')) continue;
    for (const std::string_view command : split(line.substr(0, line.find(" #")), ";&|`()>")) {
      const std::vector<std::string_view> words = split(command, " \t\r\"'");
      for (std::size_t i = 0; i < words.size() && !is_among(words[i], {"echo", "logger", "printf"}); ++i) {
        const std::span control = std::span{words}.subspan(i, control_length(std::span{words}.subspan(i)));
        if (control.empty()) continue;
        const std::string phrase = join(control, " ");
        if (!std::ranges::contains(found, phrase)) found.push_back(phrase);
        std::ranges::stable_partition(found, [](const std::string& one) { return one.contains("keepalived"); });
        found.resize(std::min(found.size(), most_controls));
        break;
      }
    }
  }
  return found;
}

/// The result is its own summary.
std::string summary_of_program(std::string_view text) {
  if (text.empty() || text.starts_with(is_binary)) return std::string{is_binary};
  return formatted("{}\n{}", text.starts_with(has_interpreter) ? has_interpreter : lacks_interpreter,
                   join(controls_in(text), "\n"));
}

std::string summary_of_users(std::string_view text) {
  const std::string entry = formatted("\n{}:", default_user);
  return text.contains(entry) ? entry : "\n";
}

/// Makes the path absolute, as systemd's PATH would. The summary of the program; empty if it is not found.
std::string locate(std::string& path, Sources& sources) {
  if (path.starts_with('/')) return sources.script(path, summary_of_program);
  for (const std::string_view directory : {"/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin"}) {
    const std::string candidate = formatted("{}/{}", directory, path);
    std::string summary = sources.script(candidate, summary_of_program);
    if (summary.empty() && directory != "/usr/bin") continue;
    path = candidate;
    return summary;
  }
  return {};
}

void note_controls(const std::string& text, const std::string& path, const Statement& statement, Findings& findings) {
  const std::vector<std::string> controls = controls_in(text);
  if (controls.empty()) return;
  const auto names_keepalived = [](std::string_view word) {
    return is_among(base_name(word), {"keepalived", "keepalived.service", "keepalived.pid"});
  };
  const bool is_lost = std::ranges::any_of(
      controls, [&](const std::string& control) { return std::ranges::any_of(split(control, ' '), names_keepalived); });
  note(findings, is_lost ? Fate::lost : Fate::differs, statement,
       formatted("{} runs '{}'{}", path, join(controls, "', '"),
                 is_lost ? ". That no longer moves the address: let a tracking script without a weight exit with 1"
                         : ", as it did under keepalived. Do not make that service a resource too"));
}

}  // namespace

std::string user_of(std::string_view user, std::string_view group) {
  group = trimmed_front(group, ":");
  if (user == "root" && (group.empty() || group == "root")) return {};
  return group.empty() ? std::string{user} : formatted("{}:{}", user, group);
}

std::optional<Program> read_program(const ScriptLine& line, Findings& findings) {
  const auto lost = [&](std::string_view why) {
    note(findings, Fate::lost, line.statement, why);
    return std::nullopt;
  };
  auto outer = quoted_words(line.statement.text, false);
  const auto words = outer && outer->size() > 1 ? quoted_words((*outer)[1], true) : std::nullopt;
  if (!words || words->empty() || words->front().empty()) return lost("it names no program, or a quote is not closed");
  Program program{*words, line.rules.user.value_or("")};
  // After the script of a vrrp_script, keepalived ignores the rest of the line.
  if (outer->size() > 2 && line.statement.keyword() != "script") {
    outer->resize(4);
    program.user = user_of((*outer)[2], (*outer)[3]);
    if (program.user.empty()) program.user = "root";
  }
  const auto is_plain = [](const std::string& word) { return escape_line(word) == word; };
  if (!std::ranges::all_of(program.words, is_plain)) return lost("it has a control character, or is not UTF-8");
  if (!std::ranges::all_of(split(program.user, ':'), [](auto name) { return plain_name(name) == name; })) {
    return lost("what follows the script is no user and group. Put the script and its arguments in one pair of quotes");
  }
  return program;
}

std::string own_test_for(const Program& program) {
  constexpr std::size_t longest_process_name = 15;
  const std::vector<std::string>& words = program.words;
  const std::string line = join(words, "");
  if (constexpr std::string_view socket = "</dev/tcp/"; line.starts_with(socket)) {
    const std::vector<std::string_view> parts = split(std::string_view{line}.substr(socket.size()), '/');
    if (parts.size() != 2 || !parse_port(parts[1])) return {};
    return parts[0].contains(':') ? formatted("url=tcp://[{}]:{}", parts[0], parts[1])
                                  : formatted("url=tcp://{}:{}", parts[0], parts[1]);
  }
  const std::string command = formatted("{} {}", base_name(words.front()), words.size() == 3 ? words[1] : "");
  const std::string& name = words.back();
  const bool looks_for_process = words.size() > 1 && words.size() < 4 &&
                                 is_among(command, {"killall -0", "pidof ", "pidof -s", "pidof -q", "pgrep -x"});
  return looks_for_process && name.size() <= longest_process_name && plain_name(name) == name ? "process=" + name : "";
}

bool is_installed(std::string path, Sources& sources) {
  return !locate(path, sources).empty();
}

bool examine(Program& program, const ScriptLine& line, Sources& sources, Findings& findings) {
  const auto say = [&](Fate fate, std::string_view text) {
    note(findings, fate, line.statement, text);
    return fate != Fate::lost;
  };
  std::string& path = program.words.front();
  if (path.starts_with('<') || is_among(path, {"if", "[[", "exit", "!", "(", "{", "cd", "exec", "."})) {
    return say(Fate::lost, "it needs a shell. Put these commands into a script");
  }
  if (!path.starts_with('/') && path.contains('/')) return say(Fate::lost, "give the program's absolute path");
  const std::string summary = locate(path, sources);
  if (summary.starts_with(formatted("{}\n", lacks_interpreter))) {
    return say(Fate::lost, formatted("{} needs a first line such as #!/bin/sh", path));
  }
  if (program.user.empty() && !line.rules.user) {
    const bool exists = sources.script("/etc/passwd", summary_of_users).contains(default_user);
    if (exists || line.rules.is_secure) program.user = default_user;
    if (!exists && line.rules.is_secure) {
      say(Fate::differs,
          formatted("it needs the user {}, which was not found. Without that user, keepalived skips it", default_user));
    }
  }
  if (program.user == "root") program.user.clear();
  say(Fate::carried_over, formatted("{}, as {}", path, program.user.empty() ? "root" : program.user));
  if (summary.empty()) say(Fate::differs, formatted("{} was not found here. Does it restart or stop something?", path));
  if (std::ranges::any_of(program.words, [](const auto& word) {
        return is_among(word, {"|", "||", "&&", ";", ">"});
      })) {
    say(Fate::differs, "no shell reads it, as under keepalived 2, so operators such as | are mere arguments");
  }
  if (line.statement.text.contains('\\'))
    say(Fate::differs, "keepalived 2.2 reads a backslash twice, and 2.4 once, as Duet does");
  std::string text = formatted("{}\n{}", join(program.words, " "), summary);
  // The program may be an interpreter, or sudo.
  for (const std::string& word : program.words | std::views::drop(1)) {
    if (word.starts_with('/') && word.ends_with(".sh")) text += "\n" + sources.script(word, summary_of_program);
  }
  note_controls(text, path, line.statement, findings);
  return true;
}

}  // namespace duet::keepalived
