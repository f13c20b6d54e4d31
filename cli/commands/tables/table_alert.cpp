// SPDX-License-Identifier: Apache-2.0
// The command table of `duet alert`.
#include <array>

#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"

namespace duet::cli {

namespace {

constexpr std::array alert_table{
    Command{.words = "alert",
            .also = "alert config;alert show;alert list",
            .summary = "Show the alerts and their recipients.",
            .examples = "alert config",
            .see = "duet help alerts",
            .works_on = WorksOn::configuration,
            .json = true,
            .cmd = true,
            .max_args = 0,
            .run = alert_config},
    Command{.words = "alert create",
            .also = "alert add",
            .synopsis = "path=AGENT | type=webhook url=URL [id=ID] [description=TEXT] [options N=V...] [meta N=V...]",
            .summary = "Report events to an alert agent or to a webhook.",
            .force = "store the alert although its agent or its settings fail a check",
            .examples = "alert create id=mail path=/usr/local/bin/alert_smtp.sh\n"
                        "alert create id=ops type=webhook url=https://ops.example/duet secret=@FILE meta summary=true",
            .see = "duet help alerts",
            .kind = Kind::change,
            .works_on = WorksOn::configuration,
            .min_args = 1,
            .run = alert_create},
    Command{.words = "alert update",
            .synopsis = "ID [path=AGENT] [url=URL] [description=TEXT] [options N=V...] [meta N=V...]",
            .summary = "Change an alert. An empty value removes an option.",
            .force = "store the alert although its agent or its settings fail a check",
            .examples = "alert update mail meta timeout=10s",
            .kind = Kind::change,
            .works_on = WorksOn::configuration,
            .min_args = 1,
            .run = alert_update},
    Command{.words = "alert delete",
            .also = "alert remove",
            .synopsis = "ID...",
            .summary = "Delete alerts, with their recipients and queued notifications.",
            .options = "if-exists",
            .examples = "alert delete mail",
            .kind = Kind::change,
            .works_on = WorksOn::configuration,
            .min_args = 1,
            .run = alert_delete},
    Command{.words = "alert recipient add",
            .synopsis = "ALERT value=VALUE [id=ID] [description=TEXT] [options N=V...] [meta N=V...]",
            .summary = "Add a recipient: an address or file for an agent, another URL for a webhook.",
            .force = "accept a value that another recipient has",
            .examples = "alert recipient add mail value=ops@example.org",
            .kind = Kind::change,
            .works_on = WorksOn::configuration,
            .min_args = 2,
            .run = recipient_add},
    Command{.words = "alert recipient update",
            .synopsis = "ID [value=VALUE] [description=TEXT] [options N=V...] [meta N=V...]",
            .summary = "Change a recipient. An empty value removes an option.",
            .force = "accept a value that another recipient has",
            .examples = "alert recipient update mail-recipient meta summary=true",
            .kind = Kind::change,
            .works_on = WorksOn::configuration,
            .min_args = 1,
            .run = recipient_update},
    Command{.words = "alert recipient delete",
            .also = "alert recipient remove",
            .synopsis = "ID...",
            .summary = "Delete recipients.",
            .options = "if-exists",
            .examples = "alert recipient delete mail-recipient",
            .kind = Kind::change,
            .works_on = WorksOn::configuration,
            .min_args = 1,
            .run = recipient_delete},
    Command{.words = "alert test",
            .synopsis = "[ALERT|RECIPIENT]",
            .summary = "Send a test notification from this node, and show the result for each recipient.",
            .examples = "alert test | all alerts\nalert test mail",
            .exits = "0 all were sent   1 a delivery failed   105 no such alert or recipient",
            .json = true,
            .max_args = 1,
            .run = alert_test},
};

}  // namespace

std::span<const Command> alert_commands() {
  return alert_table;
}

}  // namespace duet::cli
