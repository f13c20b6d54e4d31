// SPDX-License-Identifier: Apache-2.0
// Commands that say where resources run, and what they need there.
#include <array>

#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"

namespace duet::cli {

namespace {

constexpr std::array placement_table{
    Command{.words = "resource move",
            .synopsis = "ID [NODE] [--strict] [--promoted]",
            .summary = "Move a resource or group to the other node without creating a constraint.",
            .options = "lifetime strict promoted",
            .examples = "resource move hagroup | move to the other node without waiting\n"
                        "resource move hagroup server4 --wait | wait until it runs there\n"
                        "resource move db-clone --promoted | switch over to the other instance\n"
                        "resource move hagroup --dry-run | show what would happen",
            .exits = "0 moved or already there   1 cannot run there (reason printed)   124 timeout",
            .see = "duet resource ban, duet node standby, duet why-not",
            .kind = Kind::change,
            .min_args = 1,
            .max_args = 3,
            .run = resource_move},
    Command{.words = "resource move-with-constraint",
            .synopsis = "ID [NODE] [lifetime=T] [--promoted]",
            .summary = "Move a resource with a constraint that lasts until it is cleared or expires.",
            .options = "lifetime promoted",
            .examples = "resource move-with-constraint hagroup server4\n"
                        "resource move-with-constraint hagroup server4 lifetime=2h",
            .see = "duet resource clear",
            .kind = Kind::change,
            .min_args = 1,
            .max_args = 3,
            .run = resource_move_with_constraint},
    Command{.words = "resource ban",
            .synopsis = "ID [NODE] [lifetime=T] [--promoted]",
            .summary = "Keep a resource off a node until the ban is cleared or expires.",
            .options = "lifetime promoted",
            .examples = "resource ban VIP server1\nresource ban hagroup | ban it from its current node\n"
                        "resource ban hagroup server1 lifetime=30min | the ban expires after 30 minutes",
            .see = "duet resource clear",
            .kind = Kind::change,
            .min_args = 1,
            .max_args = 3,
            .run = resource_ban},
    Command{.words = "resource clear",
            .also = "resource unmove",
            .synopsis = "ID [NODE] [--expired] [--promoted]",
            .summary = "Remove the constraints created by ban and move-with-constraint.",
            .options = "expired promoted",
            .examples = "resource clear VIP\nresource clear VIP server1",
            .kind = Kind::change,
            .min_args = 1,
            .max_args = 2,
            .run = resource_clear},
    Command{.words = "resource relocate dry-run",
            .also = "resource relocate show",
            .synopsis = "[ID...]",
            .summary = "Show where resources would run if stickiness were ignored.",
            .examples = "resource relocate dry-run\nresource relocate dry-run hagroup",
            .see = "duet why, duet simulate",
            .json = true,
            .run = relocate_show},
    Command{.words = "resource relocate run",
            .synopsis = "[ID...]",
            .summary = "Move resources to their preferred nodes, ignoring stickiness. Adds no constraint.",
            .examples = "resource relocate run --dry-run\nresource relocate run --wait\nresource relocate run hagroup",
            .exits = "0 moved, or already on the preferred node   107 --safe refused   124 timeout",
            .see = "duet resource move",
            .kind = Kind::change,
            .run = relocate_run},
    Command{.words = "resource relocate clear",
            .summary = "Cancel pending moves. The resources stay where they are.",
            .examples = "resource relocate clear",
            .see = "duet resource clear",
            .kind = Kind::change,
            .max_args = 0,
            .run = relocate_clear},
    Command{.words = "resource utilization",
            .synopsis = "[ID [name=value]...]",
            .summary = "Show or set the capacity that resources need. Does not affect placement.",
            .examples = "resource utilization\nresource utilization haproxy cpu=2 memory=512\n"
                        "resource utilization haproxy cpu= | remove it",
            .see = "duet node utilization, duet constraint location",
            .kind = Kind::change,
            .json = true,
            .cmd = true,
            .run = resource_utilization},
    Command{.words = "node utilization",
            .synopsis = "[NODE] [--name N] | NODE name=value...",
            .summary = "Show or set the capacity of nodes. Does not affect placement.",
            .options = "name",
            .examples = "node utilization\nnode utilization server1 cpu=4 memory=2048",
            .see = "duet resource utilization, duet node attribute",
            .kind = Kind::change,
            .json = true,
            .cmd = true,
            .run = node_utilization},
};

}  // namespace

std::span<const Command> placement_commands() {
  return placement_table;
}

}  // namespace duet::cli
