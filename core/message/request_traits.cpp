// SPDX-License-Identifier: Apache-2.0
// See request_traits.hpp.
#include "core/message/request_traits.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include "core/base/format.hpp"

namespace duet {

namespace {

constexpr Duration command_limit = 1min;
constexpr Duration keepalived_step_limit = 5min;  // the start of a unit, and an election

const char* word_for(ClusterVerb verb) {
  switch (verb) {
    case ClusterVerb::start:
      return "start the cluster";
    case ClusterVerb::stop:
      return "stop the cluster";
    case ClusterVerb::kill:
      return "kill the cluster";
    case ClusterVerb::enable:
      return "enable the cluster";
    case ClusterVerb::disable:
      return "disable the cluster";
    case ClusterVerb::destroy:
      return "destroy the cluster";
    case ClusterVerb::stop_pacemaker:
      return "stop Pacemaker";
    case ClusterVerb::start_pacemaker:
      return "start Pacemaker";
    case ClusterVerb::enable_pacemaker:
      return "enable Pacemaker";
    case ClusterVerb::disable_pacemaker:
      return "disable Pacemaker";
    case ClusterVerb::stop_duetd:
      return "stop duetd";
  }
  return "";
}

const char* word_for(SbdVerb verb) {
  if (verb == SbdVerb::read) return "read the settings of sbd";
  if (verb == SbdVerb::report) return "report on the running sbd";
  if (verb == SbdVerb::check) return "check the disks and the watchdog for sbd";
  return verb == SbdVerb::enable ? "enable sbd" : "disable sbd";
}

template <class List, class Name = std::identity>
std::string spaced(const List& list, Name name = {}) {
  std::string text;
  for (const auto& item : list) text += (text.empty() ? "" : " ") + std::invoke(name, item);
  return text;
}

Logged logged_if(bool changes) {
  return changes ? Logged::everywhere : Logged::as_command;
}

std::optional<PlannedJob::Kind> step_if(bool is_step, PlannedJob::Kind kind) {
  return is_step ? std::optional{kind} : std::nullopt;
}

// ---- between nodes; duet-admind passes some of them on to duet-execd

RequestTraits traits(const PairByCode& pair) {
  return {"pair with " + pair.self.name + " using a code", Logged::everywhere, question_limit};
}
RequestTraits traits(const PairByPassword& pair) {
  return {"pair with " + pair.self.name + " using the password of " + pair.user, Logged::everywhere, question_limit};
}
RequestTraits traits(const FetchFenceKey& fetch) {
  return {"give " + fetch.host + " the fence key", Logged::everywhere, question_limit};
}
RequestTraits traits(const DescribeNode& describe) {
  return {"describe this machine", Logged::as_command, describe.examine ? examination_limit : question_limit};
}
RequestTraits traits(const StageChange& change) {
  const bool has_conf = std::ranges::contains(change.files, FileKind::corosync_conf, &NodeFile::kind);
  return {"prepare change " + change.change, Logged::everywhere, file_limit + question_limit,
          step_if(has_conf && !change.overwrite, PlannedJob::Kind::corosync_change)};
}
/// It may destroy another cluster first.
RequestTraits traits(const SwitchChange& change) {
  return {"apply change " + change.change, Logged::everywhere, stop_limit + file_limit};
}
RequestTraits traits(const DropChange& change) {
  return {"abort change " + change.change, Logged::everywhere, question_limit};
}
RequestTraits traits(const AskChange& change) {
  return {"query change " + change.change, Logged::as_command, question_limit};
}
RequestTraits traits(const ForgetNode& forget) {
  return {"forget the key " + forget.fingerprint, Logged::everywhere, question_limit};
}
RequestTraits traits(const ReadFile& /*request*/) {
  return {"read a file", Logged::as_command, file_limit};
}
RequestTraits traits(const ControlCluster& control) {
  std::string text = formatted("{} on this node", word_for(control.verb));
  for (const std::string& unit : control.units) text += ", disable and stop " + unit;
  return {text, Logged::everywhere, limit_of(control.verb)};
}
RequestTraits traits(const AddSecrets& /*request*/) {
  return {"store agent secrets", Logged::everywhere, file_limit};
}
RequestTraits traits(const CauseFault& cause) {
  return {cause.only_check ? "check crash test preconditions" : "crash test: inject a fault",
          logged_if(!cause.only_check), question_limit, PlannedJob::Kind::crash_test};
}
RequestTraits traits(const AskDuetd& /*request*/) {
  return {"query duetd", Logged::never, duetd_limit};
}
RequestTraits traits(const ControlSbd& control) {
  return {word_for(control.verb), logged_if(changes_sbd(control.verb)), file_limit + question_limit};
}
RequestTraits traits(const ControlKeepalived& control) {
  constexpr std::array words{
      "examine keepalived", "permit the scripts of keepalived.conf", "keep keepalived from starting",
      "end keepalived",     "start keepalived for an election",      "put keepalived back in charge"};
  const bool changes = control.verb != KeepalivedVerb::survey;
  return {words.at(std::to_underlying(control.verb)), logged_if(changes), changes ? keepalived_step_limit : file_limit};
}
RequestTraits traits(const ShareClients& /*request*/) {
  return {"keep the lists of clients", Logged::never, client_list_limit};
}
RequestTraits traits(const RebootMachine& order) {
  if (order.step == RebootStep::check) return {"check a reboot", Logged::never, question_limit};
  const bool leaves = order.step == RebootStep::leave;
  return {leaves ? "stop the cluster for a reboot" : "reboot this machine", Logged::everywhere,
          leaves ? stop_limit : question_limit, PlannedJob::Kind::reboot};
}
RequestTraits traits(const ControlReboot& control) {
  if (control.verb == RebootVerb::query) return {"query the reboots", Logged::never, question_limit};
  if (control.verb == RebootVerb::check) return {"check a reboot", Logged::never, 5 * question_limit};
  if (control.verb == RebootVerb::cancel) return {"cancel the reboots", Logged::everywhere, question_limit};
  return {control.job.both ? "reboot both nodes in turn" : "reboot the other node", Logged::everywhere, file_limit};
}
RequestTraits traits(const ChangeFile& order) {
  if (order.step == FileStep::supply) return {"accept the file " + order.name, Logged::everywhere, file_limit};
  if (order.step == FileStep::owe) return {"keep a roll-out for the other node", Logged::everywhere, file_step_limit};
  if (order.step > FileStep::owe) return {"use the record of " + order.name, Logged::never, file_step_limit};
  const bool installs = order.step == FileStep::install_first || order.step == FileStep::install_last;
  const char* verb = installs ? "install a new " : "examine ";
  if (order.step == FileStep::keep) verb = "keep the new ";
  if (order.step == FileStep::restore) verb = "restore the old ";
  return {verb + file_names_text(order),
          logged_if(installs || order.step == FileStep::keep || order.step == FileStep::restore), file_step_limit,
          step_if(installs, PlannedJob::Kind::rollout)};
}
RequestTraits traits(const ReadReport& read) {
  return {"make a report", logged_if(read.offset == 0), report_limit};
}
RequestTraits traits(const JobList& /*request*/) {
  return {"exchange the planned jobs", Logged::never, question_limit / 2};
}
RequestTraits traits(const ControlJob& control) {
  if (control.verb == ControlJob::Verb::check) return {"look for a planned job", Logged::never, file_limit};
  return {(control.verb == ControlJob::Verb::begin ? "begin the " : "end the ") + control.job.title, Logged::everywhere,
          file_limit};
}

// ---- only for duet-execd

RequestTraits traits(const StageFiles& stage) {
  return {formatted("stage {} files of change {}", stage.files.size(), stage.change), Logged::everywhere, file_limit};
}
RequestTraits traits(const SwitchFiles& files) {
  return {"switch to change " + files.change, Logged::everywhere, file_limit};
}
RequestTraits traits(const DropFiles& files) {
  return {"drop change " + files.change, Logged::everywhere, file_limit};
}
RequestTraits traits(const ReadKey& /*request*/) {
  return {"hand over a key for the other node", Logged::everywhere, file_limit};
}
/// PasswordCheck logs a line of its own.
RequestTraits traits(const CheckPassword& /*request*/) {
  return {"check a password", Logged::never, question_limit};
}
RequestTraits traits(const TestHaproxy& /*request*/) {
  return {"test the configuration of haproxy", Logged::never, question_limit};
}
RequestTraits traits(const TryCheck& /*request*/) {
  return {"try a service check", Logged::never, TryCheck::patience + 2s};
}
RequestTraits traits(const SurveyFiles& /*request*/) {
  return {"survey the covered files", Logged::never, question_limit};
}
RequestTraits traits(const SurveyResources& /*request*/) {
  return {"survey resources", Logged::never, question_limit / 2};
}
/// duet-execd logs a line of its own, if there is a consent.
RequestTraits traits(const AcceptConsent& /*request*/) {
  return {"accept a consent to roll-outs", Logged::never, question_limit / 2};
}
RequestTraits traits(const ClientList& /*request*/) {
  return {"tickle the clients", Logged::never, client_list_limit};
}

// ---- commands

RequestTraits traits(const MakePairingCode& /*request*/) {
  return {"make a pairing code", Logged::everywhere, command_limit};
}
RequestTraits traits(const PairHosts& pair) {
  return {"pair with " + spaced(pair.hosts, &HostAddress::name), Logged::everywhere, command_limit};
}
RequestTraits traits(const ForgetHosts& forget) {
  return {"forget " + spaced(forget.names), Logged::everywhere, command_limit};
}
RequestTraits traits(const ListHosts& /*request*/) {
  return {"list hosts", Logged::never, command_limit};
}
RequestTraits traits(const SetUpCluster& set_up) {
  return {formatted("set up cluster {} of {}{}", set_up.name, spaced(set_up.nodes, &SetUpNode::name),
                    set_up.dry_run ? " (dry run)" : ""),
          Logged::everywhere, set_up.overwrite ? stop_limit : command_limit};
}
RequestTraits traits(const ControlNodes& control) {
  const std::string named = control.names.empty() ? "this node" : spaced(control.names);
  return {formatted("{} on {}", word_for(control.verb), control.all ? "all nodes" : named), Logged::everywhere,
          stop_limit};
}
RequestTraits traits(const ChangeCorosync& change) {
  return {change.new_key ? "give corosync a new key" : "change corosync.conf", Logged::everywhere, command_limit};
}
RequestTraits traits(const DistributeFenceKey& key) {
  const std::string offer = formatted("offer {} fence key to {}", key.renew ? "a new" : "the", key.host);
  return {key.host.empty() ? "distribute the fence key" : offer, Logged::everywhere, command_limit};
}
RequestTraits traits(const KeepSecret& /*request*/) {
  return {"store an agent secret", Logged::everywhere, command_limit};
}
RequestTraits traits(const DescribeNodes& /*request*/) {
  return {"describe the nodes", Logged::as_command, command_limit};
}
RequestTraits traits(const ReloadCorosync& /*request*/) {
  return {"reload the corosync configuration", Logged::everywhere, command_limit};
}
RequestTraits traits(const UnblockQuorum& /*request*/) {
  return {"stop waiting for all nodes", Logged::everywhere, command_limit};
}
RequestTraits traits(const RollOutFile& file) {
  return {"roll out " + file_names_text(file) + (file.dry_run ? " (dry run)" : ""), Logged::everywhere, stop_limit};
}
RequestTraits traits(const SupplyFile& file) {
  return {formatted("send the file {} to {}", file.name, file.node), Logged::everywhere, command_limit};
}
RequestTraits traits(const ControlKeepalivedOn& passed) {
  RequestTraits all = traits(passed.request);
  all.text += " on " + spaced(passed.names);
  return all;
}
template <class Request>
RequestTraits traits(const OnNode<Request>& passed) {
  RequestTraits all = traits(passed.request);
  if (!passed.node.empty()) all.text += " on " + passed.node;
  return all;
}

}  // namespace

RequestTraits node_traits(const NodeRequestBody& request) {
  return std::visit([](const auto& body) { return traits(body); }, request);
}

RequestTraits command_traits(const SetupRequestBody& request) {
  return std::visit([](const auto& body) { return traits(body); }, request);
}

RequestTraits order_traits(const MachineOrderBody& order) {
  return std::visit([](const auto& body) { return traits(body); }, order);
}

Duration limit_of(ClusterVerb verb) {
  switch (verb) {
    case ClusterVerb::start:
    case ClusterVerb::start_pacemaker:
      return 3min;  // TimeoutStartSec of corosync.service and duetd.service
    case ClusterVerb::stop:
    case ClusterVerb::destroy:
    case ClusterVerb::stop_pacemaker:
    case ClusterVerb::stop_duetd:
      return stop_limit;
    case ClusterVerb::kill:
    case ClusterVerb::enable:
    case ClusterVerb::disable:
    case ClusterVerb::enable_pacemaker:
    case ClusterVerb::disable_pacemaker:
      return 1min;
  }
  return 1min;
}

}  // namespace duet
