// SPDX-License-Identifier: Apache-2.0
// See slips.hpp.
#include "cli/grammar/slips.hpp"

#include <algorithm>
#include <array>

#include "cli/grammar/parse.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

struct Slip {
  std::string_view typed;  ///< separated by ';'
  std::string_view meant;

  [[nodiscard]] bool has(std::string_view words) const { return std::ranges::contains(split(typed, ';'), words); }
};

constexpr auto command_slips = std::to_array<Slip>({
    {"failover;failback;switchover;switch;takeover;migrate;resource migrate;resource failover;cluster failover",
     "resource move"},
    {"log;logs;journal;cluster log;cluster logs;resource log;resource logs", "events"},
    {"online;node online;node resume;node enable;node uncordon", "node unstandby"},
    {"offline;drain;node offline;node drain;node disable;node cordon", "node standby"},
    {"nodes;node list;node ls;node show;node status;cluster nodes", "status nodes"},
    {"health;info;state;list;ls;mon;cluster health;cluster info;cluster show", "status"},
    {"resource ls;resource info;services", "resource status"},
    {"unban;resource unban;resource unmigrate", "resource clear"},
    {"resource reset;resource clean", "resource cleanup"},
    {"resource reload", "resource restart"},
    {"resource maintenance", "resource unmanage"},
    {"cluster maintenance", "node maintenance"},
    {"undo;revert;config undo;config rollback", "rollback"},
    {"node fence;stonith off;stonith reboot", "stonith fence"},
    {"node start", "cluster start"},
    {"node stop", "cluster stop"},
    {"node restart;cluster reboot", "node reboot"},
    {"check;diagnose", "doctor"},
    {"config edit;config load;config apply", "apply"},
    {"save;config save", "config backup"},
    {"cluster create;cluster init", "init"},
});

/// These apply after any noun that has the verb.
constexpr auto verb_slips = std::to_array<Slip>({
    {"start;up", "enable"},
    {"stop;down", "disable"},
    {"add;new", "create"},
    {"create;new", "add"},
    {"rm;del;destroy", "delete"},
    {"edit;set;modify;change", "update"},
    {"get;ls", "config"},
    {"rm;delete;remove", "unset"},
});

/// These are meant if a name follows, as in systemctl.
constexpr auto named_slips = std::to_array<Slip>({
    {"start;up;enable", "resource enable"},
    {"stop;down;disable", "resource disable"},
});

constexpr auto option_slips = std::to_array<Slip>({
    {"--json;-j;-o;--format;--output", "--output-format=json"},
    {"--xml", "--output-format=xml"},
    {"--noop;--preview;--pretend", "--dry-run"},
    {"--assume-yes;--no-confirm", "--yes"},
    {"--timeout", "--wait=SECONDS"},
});

}  // namespace

std::string usual_meaning(CommandTable table, std::string_view typed, std::string_view next) {
  for (const Slip& slip : named_slips) {
    if (slip.has(typed) && !next.empty() && next_words(table, next).empty()) return std::string{slip.meant};
  }
  for (const Slip& slip : command_slips) {
    if (slip.has(typed)) return std::string{slip.meant};
  }
  const std::size_t blank = typed.rfind(' ');
  for (const Slip& slip : verb_slips) {
    if (blank == std::string_view::npos || !slip.has(typed.substr(blank + 1))) continue;
    std::string meant = formatted("{} {}", typed.substr(0, blank), slip.meant);
    if (find_command(table, {meant}) != nullptr) return meant;
  }
  return {};
}

std::vector<std::string> commands_with_words(CommandTable table, std::string_view typed) {
  const auto words = split(typed, ' ');
  std::vector<std::string> found;
  for (const auto& part : table) {
    for (const Command& command : part) {
      const auto own = split(command.words, ' ');
      const auto is_own = [&](std::string_view word) { return std::ranges::contains(own, word); };
      if (command.kind != Kind::later && std::ranges::contains(words, own.back()) && std::ranges::all_of(words, is_own))
        found.emplace_back(command.words);
    }
  }
  std::ranges::stable_sort(found, {}, [](const std::string& one) { return std::ranges::count(one, ' '); });
  found.resize(std::min<std::size_t>(found.size(), 3));
  return found;
}

std::string option_hint(std::string_view typed) {
  for (const Slip& slip : option_slips) {
    if (slip.has(typed)) return formatted("did you mean '{}'?", slip.meant);
  }
  return {};
}

}  // namespace duet::cli
