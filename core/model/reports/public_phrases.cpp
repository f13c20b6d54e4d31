// SPDX-License-Identifier: Apache-2.0
// The lists of PublicText. Readers get no clause and no word that is missing here, so a forgotten one leaks nothing.
#include <array>

#include "core/model/reports/public_text.hpp"

namespace duet {

namespace {

// The phrases are those of 0.6.0, for its stored texts and for a peer that runs it. Add none: a Sentence needs no list.
//
// {a|b} is a choice of words, and {|b} an optional one. The other braces are holes:
//   {name}     an id, node, agent or unit of the configuration
//   {n}        a number or a time
//   {trivial}  a name, a truth value or a small number
//   {address}  an IP address
//   {url}      a URL, which is shown without its path
//   {path}     /FILE
//   {place}    /FILE:LINE
//   {command}  a typed command, which is shown as PublicText::command() has it
//   {author}   USER@NODE
//   {word}     any single word: only where no program would write the same phrase around a secret
constexpr auto phrases = std::to_array<std::string_view>({
    "{name}",
    // Operations.
    "{start|stop|monitor|probe|promote|demote|notify|migrate_to|migrate_from|reload} {failed|timed out|was aborted}",
    "{start|stop|probe|promote|demote|notify|migrate_to|migrate_from|reload} failed with {n}",
    "{n}-interval monitor {failed|timed out|was aborted}",
    "{n}-interval monitor failed with {n}",
    "{ok|error|invalid parameter|unimplemented feature|insufficient privileges|not installed|not configured}",
    "{not running|promoted|failed|timed out|not supported|cannot run there|its stop failed|its last error}",
    "{started|stopped|demoted|joined|found running|found promoted|left cleanly}",
    "exit {code|status} {n}",
    "killed by signal {n}",
    "Resource agent did not complete within {n}",
    "{name} did not complete within {n}",
    "{start|stop|monitor|promote|demote|notify|migrate_to|migrate_from|reload} was interrupted by signal {n}",
    "some of its processes cannot be killed",
    "result lost: the agent's supervisor or the executor was killed",
    "the agent has failed, but a query of the kernel finds nothing left (E2)",
    "it was started here, but its agent cannot check its state",
    "the agent {timed out|is not installed here|cannot be executed}",
    "the agent exited with code {n}",
    // Units.
    "{active|inactive|activating|deactivating}",
    "{name} {failed to start|is masked|does not exist|is in a restart loop}",
    "{name} is {failed|inactive} right after starting",
    "systemd unit {name} did not complete within {n}",
    "systemd{: job timed out|: failed|: dependency| does not answer}",
    "Failed with result '{exit-code|signal|core-dump|timeout|watchdog|oom-kill|resources|protocol|start-limit-hit}'.",
    "{see journalctl -u|systemctl unmask|systemctl disable} {name}",
    // What duet-execd notices between monitors.
    "{main|last} process exited",
    "unit {name} {is failed|is inactive|is activating|is deactivating|was restarted outside the cluster}",
    "its unit is still being restarted",
    "address {address} is missing",
    "address {address} was removed from {word}",
    "{link|the interface} {word} {is down|has no carrier|does not exist}",
    "{name} is now {trivial}",
    "is now {trivial}",
    "is deleted",
    "checking",
    // Service checks.
    "{url}",
    "check of {url} failed",
    "check of {url} failed {n} times",
    "check of {name} failed",
    "check of {name} failed {n} times",
    "the check of {name} {cannot run|has not passed yet}",
    "its check {has not passed yet|no longer fails}",
    "{name} does not answer on {name}",
    "HTTP status {n}",
    "{no answer|the host name was not resolved|the script did not end} within {n}",
    "{connection refused|the expected text is missing|the script's output lacks the check-text}",
    "the script {exited with code|was killed by signal} {n}",
    "duet-service-check {has exited|reports nothing}",
    // libcurl, for checks and webhooks.
    "Failed to connect to {word} port {n} after {n} ms",
    "{Couldn't|Could not} {connect to server|resolve host|resolve proxy}",
    "{Connection refused|Empty reply from server|Timeout was reached|SSL certificate problem}",
    "{certificate has expired|self-signed certificate|unable to get local issuer certificate}",
    // Readiness.
    "its configuration fails the test",
    "its configuration fails the test at {place}",
    "its configuration {path} does not exist",
    "the file {name} differs from that on {name}",
    "it cannot bind an address of its configuration",
    "it has readiness=false",
    "its TCP port {n} is taken; ss -ltnp sport = :{n} shows by whom",
    "{name} starts at boot, outside the cluster",
    "no interface that is up has the network of {address}",
    "the test {name} {fails|runs only on the idle node}",
    "the roll-out of {name} is unfinished; it ends by itself once both nodes answer",
    // Fencing.
    "{unreachable|peer is no longer part of the cluster|peer has not been seen by the cluster}",
    "its duetd {has been silent for|is a cluster member but has sent nothing for|did not come back within} {n}",
    "its duetd {left without a clean shutdown|is gone; the machine is still there}",
    "its duetd runs, but the two nodes cannot work together",
    "its machine is back, but its duetd is not running",
    "{not heard since duetd restarted here|it is back with a new boot id|stonith-enabled=false}",
    "{crashed|crashed (kernel panic)|was powered off|went down}, reported by its host",
    "{an administrator asked for it|confirmed by an administrator|confirmed}",
    "DLM on {name} has lost {name}, and cannot recover its locks while that node runs",
    "{done|off|powered on|verified off|fenced|is to be fenced|fencing failed|retrying|unfenced|unfencing failed}",
    "off, but this device is not known to be exact",
    "verified off at the fabric; the machine may still run",
    "{reset|off} according to the agent, which {cannot be confirmed|has no status action}",
    "no usable fence device covers it",
    "the device still says 'on' after off succeeded",
    "off succeeded, but the state could not be verified",
    "the node was still sending after the power-off request; repeating it",
    "the plug '{word}' of {name} was reported as off while {name} was running, so it is not used to fence that node",
    "{the cause is gone|the target has rebooted|the target has rebooted and must be fenced again}",
    "the power-off of {name} {failed|was not confirmed}",
    "no power state of {name}",
    "{it did not answer a test|unfencing failed, so no resource starts on this node}",
    "duet-execd was lost while the agent ran",
    "the device answers neither the power-off nor a status query",
    "the device was silent until now, so the node may yet rejoin",
    "its agent {timed out|has no result}",
    "its agent exited with code {n} and no message",
    // Duet's own fence agents.
    "{Timed out waiting for response|Operation failed|Invalid response to challenge|Permission denied}",
    "No host called back within {n} s",
    "Sent {n} times to {address} UDP port {n} from {address}",
    "Unable to connect to the host {address} on TCP port {n}",
    "The host {address} {rejected the request|reported a failure; see its log for the reason.}",
    "The host {address} received the request and called back to TCP port {n}",
    "The host has a different key: compare the fingerprints and copy the key file again.",
    // Incidents and moves.
    "{name} {on|stopped on} {name}",
    "the check of {name} failed on {name}",
    "its start failed on {name}",
    "fencing of {name} was requested",
    "{name} was lost, and returned without a reboot",
    "then {name} {was fenced|was lost while fencing was disabled|rebooted without leaving the cluster first}",
    "{name} {was lost|was fenced|was lost while fencing was disabled|rebooted without leaving the cluster first}",
    "{name} was lost, and stateless services did not wait for its fencing",
    "{name} has taken it over without fencing, and keeps it",
    "{name} was lost, and an administrator confirmed that it is off",
    "{name} is {in standby|in maintenance|leaving the cluster|not in the cluster|not managed}",
    "{name} is joining: its resources are not all probed yet",
    "{name} is in standby (on-fail) because of {name}",
    "{name} {failed|has the higher score|has fewer resources|was fenced because of this resource}",
    "{name} was chosen so that {more resources can run|no colocated resource has to move}",
    "{name} is the only node for it",
    "it was moved to {name}",
    "its group is on {name}",
    "it failed once on {name}, migration-threshold is {n}",
    "it failed {n} times on {name}, migration-threshold is {n}",
    "it failed {n} times in a row on {name} right after its start",
    "it has failed on {name}, and the other one is promoted",
    "its check never passed after its last start on {name}",
    "start-failure-is-fatal: no retry until a cleanup or expiry",
    "constraint {word} keeps {|the promoted }{name} away from {name}",
    "it is colocated with {name}, which {is on|does not run on} {name}",
    "the replica on {name} succeeds the lost promoted instance",
    "its promotion score on {name} is {n}",
    "its agent has set no promotion score on {name}",
    "after '{command}' by {author}",
    "just before",
    // Commits, and the commands that Duet gives itself.
    "commit {n}: {command}",
    "the emergency change '{command}' is dropped",
    "first configuration, from corosync's node list",
    "{rolled back|the command that had stopped it has ended|given while it could not be stored}",
    "commit {n} was not confirmed within {n}",
    "its lifetime of {n} has expired",
    "given on {name} while the other node was lost",
    // Alerts.
    "alert {name} failed on {name}",
    "alerts on {name}",
    "{name} sends no alerts: duet-alertd does not answer; see: systemctl status duet-alertd.socket duet-alertd",
    "{n} more alerts fail; to list them: duet alert test",
    "to try again there: duet alert test {name}",
    "timed out after {n}",
    "the receiver answered with HTTP status {n}",
    "its queue is full, so older notifications are dropped",
    "its secret is not on this node; run 'duet cluster sync' on the node where it was set",
    "duet-alert-runner {is not reachable|does not answer}",
    "health is {OK|WARNING|DOWN|UNKNOWN}",
    "{member|lost|it no longer responds to corosync}",
    "Operation {reboot|off} of {name} by {name} for duetd@{name}: {OK|Error}",
    "ref={n}",
});

constexpr std::string_view command_words =
    "add adopt alert all and apply attribute authkey avoids backup ban cancel checkpoint cib-push cleanup clear clone "
    "cluster colocation config confirm constraint corosync crash-test create defaults defined delete demote destroy "
    "disable dry-run enable eq failcount fence group gt gte hand-back history init key level link location lt lte "
    "maintenance manage master meta monitor move move-with-constraint ne node not_defined op options or order others "
    "prefers promotable promote promoted property quorum reboot recipient refresh reload relocate remove rename "
    "rename-cib replace reprobe reset resource restart restore rm rollback rollout rule run safe-disable sbd set "
    "setoptions setup standby start started stonith stop tag take-over test then track unblock unclone ungroup "
    "unmaintenance "
    "unmanage unmove unpromoted unset unstandby untrack update utilization with duet";

}  // namespace

std::span<const std::string_view> public_phrases() {
  return phrases;
}

std::string_view public_command_words() {
  return command_words;
}

}  // namespace duet
