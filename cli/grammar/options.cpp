// SPDX-License-Identifier: Apache-2.0
// Every option of the program. One list for all commands, because options may stand before the words that name the
// command: whether one takes a value must not depend on the command.
#include <algorithm>
#include <array>

#include "cli/grammar/command.hpp"
#include "cli/grammar/words.hpp"

namespace duet::cli {

namespace {

constexpr std::uint8_t if_listed = 0;
constexpr std::uint8_t everywhere = 1;
constexpr std::uint8_t for_changes = 2;

constexpr std::array known_options{
    OptionInfo{"help", "", 'h', Arity::none, everywhere, "", "help of this level"},
    OptionInfo{"version", "", 0, Arity::none, everywhere, "", "version of this program"},
    OptionInfo{"output-format", "", 0, Arity::required, everywhere, "text|json|cmd", "form of the output"},
    OptionInfo{"color", "", 0, Arity::required, everywhere, "auto|always|never", "colours; auto: on a terminal"},
    OptionInfo{"quiet", "", 'q', Arity::none, everywhere, "", "only errors and the exit code"},
    OptionInfo{"verbose", "", 'v', Arity::none, everywhere, "", "more, with the ids of messages"},
    OptionInfo{"debug", "", 0, Arity::none, everywhere, "", "show what is asked of duetd and how long it takes"},
    OptionInfo{"file", "", 'f', Arity::required, everywhere, "FILE", "work on a configuration file"},
    OptionInfo{"corosync_conf", "", 0, Arity::required, everywhere, "FILE", "as pcs"},
    OptionInfo{"request-timeout", "", 0, Arity::required, everywhere, "N", "seconds to wait for an answer, default 60"},
    OptionInfo{"yes", "", 'y', Arity::none, everywhere, "", "confirm what is dangerous"},
    OptionInfo{"force", "", 0, Arity::none, everywhere, "", "override a check, as pcs"},
    OptionInfo{"skip-check", "", 0, Arity::required, everywhere, "ID", "leave out one check"},
    OptionInfo{"wait", "", 0, Arity::optional, for_changes, "N", "wait until it is done, at most N (30, 30s, 2min)"},
    OptionInfo{"dry-run", "simulate", 0, Arity::none, for_changes, "", "show what would happen, change nothing"},
    OptionInfo{"confirm-within", "", 0, Arity::required, for_changes, "T",
               "take it back after T, unless 'duet confirm'"},
    OptionInfo{"brief", "", 0, Arity::none, for_changes, "", "with --dry-run: only the affected ids"},
    OptionInfo{"safe", "", 0, Arity::none, for_changes, "", "refuse if other resources would be stopped or moved"},
    OptionInfo{"strict", "", 0, Arity::none, if_listed, "", "only this resource, not its whole group"},
    OptionInfo{"no-strict", "", 0, Arity::none, for_changes, "", "with --safe: moving others is fine"},
    OptionInfo{"if-exists", "", 0, Arity::none, if_listed, "", "no error if it is not there"},
    OptionInfo{"full", "", 0, Arity::none, if_listed, "", "everything"},
    OptionInfo{"live-check", "list-registered", 'L', Arity::none, if_listed, "", "of the running cluster; the default"},
    OptionInfo{"show-errors", "", 'V', Arity::none, if_listed, "", "as crm_verify; they are always shown"},
    OptionInfo{"hide-inactive", "", 0, Arity::none, if_listed, "", "leave out what does not run"},
    OptionInfo{"all", "", 0, Arity::none, if_listed, "", "all of them"},
    OptionInfo{"defaults", "", 0, Arity::none, if_listed, "", "defaults only"},
    OptionInfo{"nodesc", "", 0, Arity::none, if_listed, "", "names only"},
    OptionInfo{"check", "", 0, Arity::none, if_listed, "", "one line and exit code 0, 1, 2, 3 for a monitoring system"},
    OptionInfo{"group", "", 0, Arity::required, if_listed, "G", "add it to this group"},
    OptionInfo{"before", "", 0, Arity::required, if_listed, "ID", "in the group before this member"},
    OptionInfo{"after", "", 0, Arity::required, if_listed, "ID", "in the group after this member"},
    OptionInfo{"disabled", "", 0, Arity::none, if_listed, "", "do not start it yet"},
    OptionInfo{"agent-validation", "", 0, Arity::none, if_listed, "", "let the agent check the values, too"},
    OptionInfo{"no-default-ops", "", 0, Arity::none, if_listed, "", "take only monitors from the agent's metadata"},
    OptionInfo{"no-proof", "", 0, Arity::none, if_listed, "", "do not try the device first"},
    OptionInfo{"no-stop", "", 0, Arity::none, if_listed, "", "do not stop it first"},
    OptionInfo{"monitor", "", 0, Arity::none, if_listed, "", "switch the monitor operations, too"},
    OptionInfo{"off", "", 0, Arity::none, if_listed, "", "leave it off"},
    OptionInfo{"node", "", 0, Arity::required, if_listed, "NODE", "only this node"},
    OptionInfo{"name", "", 0, Arity::required, if_listed, "N", "only this attribute"},
    OptionInfo{"resource", "", 0, Arity::required, if_listed, "ID", "only this resource"},
    OptionInfo{"lifetime", "", 0, Arity::required, if_listed, "T", "for how long"},
    OptionInfo{"expired", "", 0, Arity::none, if_listed, "", "only what has expired"},
    OptionInfo{"last-move", "", 0, Arity::none, if_listed, "", "why it moved last"},
    OptionInfo{"count", "", 'n', Arity::required, if_listed, "N", "how many"},
    OptionInfo{"token", "", 0, Arity::required, if_listed, "CODE",
               "what 'duet token' printed there, or -, or @FILE; of a set-up: corosync's"},
    OptionInfo{"username", "", 'u', Arity::required, if_listed, "USER", "who may administrate there, as hacluster"},
    OptionInfo{"password", "", 'p', Arity::required, if_listed, "-|@FILE", "read the password from input or a file"},
    OptionInfo{"fingerprint", "", 0, Arity::required, if_listed, "SHA256", "the key that the other node must show"},
    OptionInfo{"accept-new", "", 0, Arity::none, if_listed, "", "trust whoever answers, and print the fingerprint"},
    OptionInfo{"local", "", 0, Arity::none, if_listed, "", "as pcs 0.9; no effect"},
    OptionInfo{"enable", "", 0, Arity::none, if_listed, "", "start it at boot, too"},
    OptionInfo{"start", "", 0, Arity::none, if_listed, "", "start it at once"},
    OptionInfo{"no-start", "", 0, Arity::none, if_listed, "", "only set it up"},
    OptionInfo{"overwrite", "", 0, Arity::none, if_listed, "", "destroy the cluster that a node is in"},
    OptionInfo{"transport", "", 0, Arity::required, if_listed, "TYPE", "knet, udpu or udp, as pcs 0.9"},
    OptionInfo{"wait_for_all", "", 0, Arity::required, if_listed, "0|1", "quorum option, as pcs 0.9"},
    OptionInfo{"encryption", "", 0, Arity::required, if_listed, "0|1", "as pcs 0.9; it is always on"},
    OptionInfo{"no-keys-sync", "", 0, Arity::none, if_listed, "", "as pcs; no effect"},
    OptionInfo{"fence-map", "", 0, Arity::required, if_listed, "MAP", "virtual machine of each node: NODE:VM;NODE:VM"},
    OptionInfo{"vip", "", 0, Arity::required, if_listed, "ADDRESS/LENGTH", "address that moves with the service"},
    OptionInfo{"nic", "", 0, Arity::required, if_listed, "INTERFACE", "where the address belongs"},
    OptionInfo{"service", "", 0, Arity::required, if_listed, "UNIT", "systemd unit that the cluster runs"},
    OptionInfo{"fix", "", 0, Arity::none, if_listed, "", "carry out what can be mended at once"},
    OptionInfo{"fail-on", "", 0, Arity::required, if_listed, "warning|error", "what makes the exit code other than 0"},
    OptionInfo{"prune", "", 0, Arity::none, if_listed, "", "delete what the file does not have"},
    OptionInfo{"down", "", 0, Arity::required, if_listed, "NODE", "suppose that this node is lost"},
    OptionInfo{"down-link", "", 0, Arity::required, if_listed, "N|all", "suppose that this link of corosync fails"},
    OptionInfo{"fence-host-down", "", 0, Arity::optional, if_listed, "DEVICE",
               "suppose that no fence device answers, or this"},
    OptionInfo{"fail", "", 0, Arity::required, if_listed, "ID@NODE", "suppose that this resource is found dead there"},
    OptionInfo{"standby", "", 0, Arity::required, if_listed, "NODE", "suppose that this node is in standby"},
    OptionInfo{"at", "", 0, Arity::required, if_listed, "N", "with the configuration of this commit"},
    OptionInfo{"json", "", 0, Arity::none, if_listed, "", "all commands with their forms, for programs"},
    OptionInfo{"follow", "", 0, Arity::none, if_listed, "", "go on with what happens; 'events -f' is the same"},
    OptionInfo{"since", "", 0, Arity::required, if_listed, "T", "not before T: 15:04, a date and time, 10min (ago)"},
    OptionInfo{"until", "", 0, Arity::required, if_listed, "T", "not after T"},
    OptionInfo{"from", "", 0, Arity::required, if_listed, "T", "journal from T on; forms as of --since"},
    OptionInfo{"to", "", 0, Arity::required, if_listed, "T", "journal until T"},
    OptionInfo{"kind", "", 0, Arity::required, if_listed, "K", "node, quorum, fencing, resource or configuration"},
    OptionInfo{"method", "", 0, Arity::required, if_listed, "METHOD", "what happens to the node; --list shows all"},
    OptionInfo{"probe", "", 0, Arity::required, if_listed, "URL", "ask this address all the time, as clients do"},
    OptionInfo{"repeat", "", 0, Arity::required, if_listed, "N", "so many times"},
    OptionInfo{"sync", "", 0, Arity::none, if_listed, "", "write the disks first"},
    OptionInfo{"list", "", 0, Arity::none, if_listed, "", "show what there is"},
    OptionInfo{"watch", "", 'w', Arity::none, if_listed, "", "show it again at each change"},
};

}  // namespace

std::span<const OptionInfo> all_options() {
  return known_options;
}

const OptionInfo* find_option(std::string_view long_name) {
  const auto* found = std::find_if(known_options.begin(), known_options.end(), [&](const OptionInfo& option) {
    return option.name == long_name || (!option.alias.empty() && option.alias == long_name);
  });
  return found == known_options.end() ? nullptr : found;
}

const OptionInfo* find_option(char letter) {
  const auto* found = std::find_if(known_options.begin(), known_options.end(),
                                   [&](const OptionInfo& option) { return option.letter == letter; });
  return found == known_options.end() ? nullptr : found;
}

bool accepts(const Command& command, const OptionInfo& option) {
  if (option.where == everywhere) return true;
  if (option.where == for_changes && command.kind == Kind::change) return true;
  for (const auto name : split(command.options, ' ')) {
    if (name == option.name) return true;
  }
  return false;
}

}  // namespace duet::cli
