// SPDX-License-Identifier: Apache-2.0
// help, version, report, completion, and what administrators know and comes in a later version.
#include <array>

#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"

namespace duet::cli {

namespace {

constexpr std::array general_table{
    Command{.words = "help",
            .synopsis = "[TOPIC | COMMAND...]",
            .summary = "Show the help for a command or topic. 'duet help' lists them.",
            .options = "json",
            .examples = "help resource move\nhelp tutorial\nhelp --json | all commands, machine-readable",
            .json = true,
            .run = help},
    Command{.words = "version",
            .summary = "Show the version.",
            .options = "full",
            .examples = "version",
            .json = true,
            .max_args = 0,
            .run = version},
    Command{.words = "report",
            .also = "cluster report",
            .synopsis = "[FILE] [--from=T] [--to=T] [--this-node] [--overwrite]",
            .summary = "Collect both nodes' state, history, checks and logs in a file, with known secrets hidden.",
            .options = "from to this-node overwrite",
            .examples = "report | the last day, into a new file in the current directory\n"
                        "report crash.tar.gz --from 02:00 --to 02:30 | today from 02:00 to 02:30",
            .see = "duet events, duet doctor",
            .json = true,
            .max_args = 1,
            .run = report},
    Command{.words = "completion",
            .synopsis = "bash|zsh",
            .summary = "Print the shell completion script. The package already installs it.",
            .examples = "completion bash | without the package, use: source <(duet completion bash)",
            .min_args = 1,
            .max_args = 1,
            .run = completion},
    Command{.words = "__complete",
            .synopsis = "WORDS...",
            .summary = "Candidates for the last word.",
            .examples = "__complete resource mo",
            .run = complete},
};

/// `instead`: what serves until then.
constexpr Command later(std::string_view words, std::string_view summary, std::string_view instead = {}) {
  return Command{
      .words = words, .summary = summary, .examples = "", .see = instead, .kind = Kind::later, .run = not_yet_command};
}

constexpr std::array later_ones{
    later("cluster edit", "Edit the CIB.", "duet resource update, duet resource meta, duet property set"),
    later("acl", "Roles.", "root and members of the group haclient can administer the cluster"),
    later("resource bundle", "Bundles."),
    later("cluster node add-remote", "Remote nodes."),
    later("cluster node add-guest", "Guest nodes."),
    later("booth", "Tickets between sites."),
    later("dr", "Disaster recovery sites."),
};

}  // namespace

std::span<const Command> general_commands() {
  return general_table;
}
std::span<const Command> later_commands() {
  return later_ones;
}

}  // namespace duet::cli
