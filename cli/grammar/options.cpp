// SPDX-License-Identifier: Apache-2.0
// Every option of the program. One list for all commands, because options may stand before the words that name the
// command: whether one takes a value must not depend on the command.
#include <algorithm>
#include <array>

#include "cli/grammar/command.hpp"
#include "cli/words/words.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

constexpr std::uint8_t if_listed = 0;
constexpr std::uint8_t everywhere = 1;
constexpr std::uint8_t for_changes = 2;

constexpr std::array known_options{
    OptionInfo{"help", "", 'h', Arity::none, everywhere, "", "show help for the command or group"},
    OptionInfo{"version", "", 0, Arity::none, everywhere, "", "show the program version"},
    OptionInfo{"output-format", "", 0, Arity::required, everywhere, "text|json|cmd", "output format"},
    OptionInfo{"color", "", 0, Arity::required, everywhere, "auto|always|never",
               "use colour; auto: only on a terminal"},
    OptionInfo{"quiet", "", 'q', Arity::none, everywhere, "", "print no progress, notes or warnings"},
    OptionInfo{"verbose", "", 'v', Arity::none, everywhere, "", "print more detail, including message ids"},
    OptionInfo{"debug", "", 0, Arity::none, everywhere, "", "show the requests sent to duetd and how long they take"},
    OptionInfo{"file", "", 'f', Arity::required, everywhere, "FILE",
               "use this configuration file instead of the cluster's configuration"},
    OptionInfo{"corosync_conf", "", 0, Arity::required, everywhere, "FILE",
               "use this file instead of the cluster's corosync.conf, as in pcs"},
    OptionInfo{"request-timeout", "", 0, Arity::required, everywhere, "N",
               "seconds to wait for a response (default 60)"},
    OptionInfo{"yes", "", 'y', Arity::none, everywhere, "", "answer a command's question without a prompt"},
    OptionInfo{"force", "", 0, Arity::none, everywhere, "", "go on although a check refuses; implies --yes"},
    OptionInfo{"skip-check", "", 0, Arity::required, everywhere, "ID", "skip one check; duet(8) lists them"},
    OptionInfo{"wait", "", 0, Arity::optional, for_changes, "N",
               "wait for the change to take effect, at most N (30, 30s, 2min)"},
    OptionInfo{"dry-run", "simulate", 0, Arity::none, for_changes, "",
               "show what would happen without changing anything"},
    OptionInfo{"confirm-within", "", 0, Arity::required, for_changes, "T",
               "roll the change back after T unless you run 'duet confirm'"},
    OptionInfo{"brief", "", 0, Arity::none, for_changes, "", "with --dry-run: list only the affected ids"},
    OptionInfo{"safe", "", 0, Arity::none, for_changes, "",
               "also refuse a risk that is only a warning otherwise, and a stop or move of other resources"},
    OptionInfo{"back", "", 0, Arity::none, if_listed, "", "return to what the last roll-out has replaced"},
    OptionInfo{"strict", "", 0, Arity::none, if_listed, "", "only this resource, not its whole group"},
    OptionInfo{"no-strict", "", 0, Arity::none, for_changes, "", "with --safe: allow other resources to move"},
    OptionInfo{"if-exists", "", 0, Arity::none, if_listed, "", "do not fail if the object does not exist"},
    OptionInfo{"full", "", 0, Arity::none, if_listed, "", "show all details"},
    OptionInfo{"live-check", "list-registered", 'L', Arity::none, if_listed, "",
               "use the running cluster (the default)"},
    OptionInfo{"show-errors", "", 'V', Arity::none, if_listed, "",
               "for crm_verify compatibility; errors are always shown"},
    OptionInfo{"hide-inactive", "", 0, Arity::none, if_listed, "", "hide resources that are not running"},
    OptionInfo{"include", "", 0, Arity::required, if_listed, "LIST", "also show these sections"},
    OptionInfo{"exclude", "", 0, Arity::required, if_listed, "LIST", "leave out these sections"},
    OptionInfo{"group-by-node", "", 0, Arity::none, if_listed, "", "list the active resources under their nodes"},
    OptionInfo{"all", "", 0, Arity::none, if_listed, "", "include all nodes or entries"},
    OptionInfo{"defaults", "", 0, Arity::none, if_listed, "", "show only the default values"},
    OptionInfo{"nodesc", "", 0, Arity::none, if_listed, "", "show names without descriptions"},
    OptionInfo{"check", "", 0, Arity::none, if_listed, "",
               "print one line and exit with 0, 1, 2 or 3, for monitoring systems"},
    OptionInfo{"group", "", 0, Arity::required, if_listed, "G", "add the resource to this group"},
    OptionInfo{"before", "", 0, Arity::required, if_listed, "ID", "insert it before this group member"},
    OptionInfo{"after", "", 0, Arity::required, if_listed, "ID", "insert it after this group member"},
    OptionInfo{"disabled", "", 0, Arity::none, if_listed, "", "create it disabled, so that it does not start"},
    OptionInfo{"agent-validation", "", 0, Arity::none, if_listed, "", "also have the agent validate the parameters"},
    OptionInfo{"promoted", "master", 0, Arity::none, if_listed, "", "only the promoted role of a clone"},
    OptionInfo{"clone", "", 0, Arity::none, if_listed, "", "same as the word 'clone'"},
    OptionInfo{"future", "", 0, Arity::none, if_listed, "",
               "as in pcs: 'meta' after 'clone' or 'promotable' is for the clone"},
    OptionInfo{"no-default-ops", "", 0, Arity::none, if_listed, "",
               "add only the monitor operations from the agent's metadata"},
    OptionInfo{"no-proof", "", 0, Arity::none, if_listed, "", "do not test the fence device first"},
    OptionInfo{"no-watchdog-validation", "", 0, Arity::none, if_listed, "", "accept a watchdog that is not there yet"},
    OptionInfo{"no-stop", "", 0, Arity::none, if_listed, "", "delete the resource without stopping it first"},
    OptionInfo{"monitor", "", 0, Arity::none, if_listed, "",
               "also enable (manage) or disable (unmanage) the monitor operations"},
    OptionInfo{"off", "", 0, Arity::none, if_listed, "", "leave the node powered off"},
    OptionInfo{"node", "", 0, Arity::required, if_listed, "NODE", "only this node"},
    OptionInfo{"name", "", 0, Arity::required, if_listed, "N", "only this attribute"},
    OptionInfo{"resource", "", 0, Arity::required, if_listed, "ID", "only this resource"},
    OptionInfo{"lifetime", "", 0, Arity::required, if_listed, "T", "how long the constraint lasts"},
    OptionInfo{"expired", "", 0, Arity::none, if_listed, "", "only expired constraints"},
    OptionInfo{"compact", "", 0, Arity::none, if_listed, "", "one row for each node and each service"},
    OptionInfo{"status", "", 0, Arity::none, if_listed, "", "follow the reboots in progress, or show the last ones"},
    OptionInfo{"cancel", "", 0, Arity::none, if_listed, "", "take no further step of the reboots in progress"},
    OptionInfo{"expires-after", "", 0, Arity::required, if_listed, "TIME", "take no step after this time (30min)"},
    OptionInfo{"this-node", "", 0, Arity::none, if_listed, "", "leave the other node out"},
    OptionInfo{"on-both", "", 0, Arity::none, if_listed, "",
               "run the service on both nodes, and move only the address"},
    OptionInfo{"stateless", "", 0, Arity::none, if_listed, "",
               "need no fencing: the service starts once nobody answers for its address"},
    OptionInfo{"last-move", "", 0, Arity::none, if_listed, "", "explain the resource's last move"},
    OptionInfo{"incident", "", 0, Arity::required, if_listed, "N|TIME", "show one incident whole; 1 is the newest"},
    OptionInfo{"incidents", "", 0, Arity::none, if_listed, "", "list the incidents with their outages, newest first"},
    OptionInfo{"count", "", 'n', Arity::required, if_listed, "N", "number of entries to show"},
    OptionInfo{"token", "", 0, Arity::required, if_listed, "CODE",
               "the code that 'duet token' has printed on the other node; also - or @FILE"},
    OptionInfo{"username", "", 'u', Arity::required, if_listed, "USER",
               "administrator account on the other node, such as hacluster"},
    OptionInfo{"password", "", 'p', Arity::required, if_listed, "-|@FILE",
               "read the password from standard input or a file; or the password itself"},
    OptionInfo{"fingerprint", "", 0, Arity::required, if_listed, "SHA256",
               "expected fingerprint of the other node's key"},
    OptionInfo{"accept-new", "", 0, Arity::none, if_listed, "",
               "accept an unknown key without verification and print its fingerprint"},
    OptionInfo{"local", "", 0, Arity::none, if_listed, "", "for pcs 0.9 compatibility; no effect"},
    OptionInfo{"enable", "", 0, Arity::none, if_listed, "", "also start the cluster at boot"},
    OptionInfo{"start", "", 0, Arity::none, if_listed, "", "also start the cluster now"},
    OptionInfo{"no-start", "", 0, Arity::none, if_listed, "", "set the cluster up without starting it"},
    OptionInfo{"overwrite", "", 0, Arity::none, if_listed, "", "replace an existing file"},
    OptionInfo{"transport", "", 0, Arity::required, if_listed, "TYPE", "knet, udpu or udp (pcs 0.9 syntax)"},
    OptionInfo{"wait_for_all", "", 0, Arity::required, if_listed, "0|1",
               "set the quorum option wait_for_all (pcs 0.9 syntax)"},
    OptionInfo{"encryption", "", 0, Arity::required, if_listed, "0|1",
               "for pcs 0.9 compatibility; encryption is always on"},
    OptionInfo{"no-keys-sync", "", 0, Arity::none, if_listed, "", "for pcs compatibility; no effect"},
    OptionInfo{"no-cluster-uuid", "", 0, Arity::none, if_listed, "", "for pcs compatibility; no effect"},
    OptionInfo{"config", "", 0, Arity::none, if_listed, "", "the configuration without the status, as always"},
    OptionInfo{"cib", "", 0, Arity::required, if_listed, "FILE", "use the configuration and status of Pacemaker's CIB"},
    OptionInfo{"fence-map", "", 0, Arity::required, if_listed, "MAP", "virtual machine of each node: NODE:VM;NODE:VM"},
    OptionInfo{"fence-host", "", 0, Arity::required, if_listed, "ADDRESS",
               "fence through the TCP listener of this host instead of by multicast"},
    OptionInfo{"vip", "", 0, Arity::required, if_listed, "ADDRESS/LENGTH",
               "virtual IP address that moves with the service"},
    OptionInfo{"nic", "", 0, Arity::required, if_listed, "INTERFACE", "network interface for the virtual IP address"},
    OptionInfo{"service", "", 0, Arity::required, if_listed, "UNIT", "systemd unit that the cluster runs"},
    OptionInfo{"check-url", "", 0, Arity::required, if_listed, "URL",
               "restart the service when this URL stops answering"},
    OptionInfo{"fix", "", 0, Arity::none, if_listed, "", "apply the fixes that can be made automatically"},
    OptionInfo{"fail-on", "", 0, Arity::required, if_listed, "warning|error",
               "lowest severity that causes a non-zero exit code"},
    OptionInfo{"prune", "", 0, Arity::none, if_listed, "", "delete objects that are not in the file"},
    OptionInfo{"down", "", 0, Arity::required, if_listed, "NODE", "simulate the loss of this node"},
    OptionInfo{"host-down", "", 0, Arity::required, if_listed, "NODE", "simulate that this node's host loses power"},
    OptionInfo{"down-link", "", 0, Arity::required, if_listed, "N|all",
               "simulate the failure of this corosync link, or of all links"},
    OptionInfo{"fence-host-down", "", 0, Arity::optional, if_listed, "DEVICE",
               "simulate that all fence devices, or this one, do not respond"},
    OptionInfo{"fail", "", 0, Arity::required, if_listed, "ID@NODE",
               "simulate a failure of this resource on this node"},
    OptionInfo{"standby", "", 0, Arity::required, if_listed, "NODE", "simulate this node in standby"},
    OptionInfo{"at", "", 0, Arity::required, if_listed, "N", "use the configuration of this commit"},
    OptionInfo{"json", "", 0, Arity::none, if_listed, "", "list all commands and their output formats as JSON"},
    OptionInfo{"follow", "", 0, Arity::none, if_listed, "", "keep printing new events; same as 'events -f'"},
    OptionInfo{"since", "", 0, Arity::required, if_listed, "T",
               "events from T on: 15:04, a date and time, or 10min (ago)"},
    OptionInfo{"until", "", 0, Arity::required, if_listed, "T", "events up to T"},
    OptionInfo{"from", "", 0, Arity::required, if_listed, "T",
               "include the journal from T on: 15:04, a date and time, or 10min (ago)"},
    OptionInfo{"to", "", 0, Arity::required, if_listed, "T", "include the journal up to T"},
    OptionInfo{"kind", "", 0, Arity::required, if_listed, "K", "node, quorum, fencing, resource or configuration"},
    OptionInfo{"method", "", 0, Arity::required, if_listed, "METHOD", "the fault to inject; --list shows all methods"},
    OptionInfo{"probe", "", 0, Arity::required, if_listed, "URL",
               "poll this URL during the test to measure the outage that clients see"},
    OptionInfo{"repeat", "", 0, Arity::required, if_listed, "N", "run the test N times"},
    OptionInfo{"sync", "", 0, Arity::none, if_listed, "", "flush the node's disks first"},
    OptionInfo{"list", "", 0, Arity::none, if_listed, "", "list the methods and earlier crash tests"},
    OptionInfo{"watch", "", 'w', Arity::none, if_listed, "", "redisplay the status on every change"},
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
  if (std::ranges::contains(split(command.lacks, ' '), option.name)) return false;
  if (option.where == everywhere) return true;
  if (option.where == for_changes && command.kind == Kind::change) return true;
  for (const auto name : split(command.options, ' ')) {
    if (name == option.name) return true;
  }
  return false;
}

bool matters(const Command& command, const OptionInfo& option) {
  if (!accepts(command, option)) return false;
  if (std::ranges::contains(split(command.idle, ' '), option.name))
    return std::ranges::contains(split(command.synopsis, " []|="), "--" + std::string{option.name});
  if (option.name == "force") return !command.force.empty();
  if (option.name == "yes") return !command.asks.empty();
  if (option.name == "file") return command.works_on == WorksOn::given_file;
  if (option.name == "output-format") return command.json || command.cmd || command.kind == Kind::change;
  return option.where != everywhere;
}

}  // namespace duet::cli
