// SPDX-License-Identifier: Apache-2.0
// Commands in the words of the log.
#include <fmt/format.h>

#include "daemon/admind/command_service.hpp"
#include "daemon/admind/overloaded.hpp"

namespace duet::admind {
namespace {

template <class List, class Name>
std::string join(const List& list, Name name) {
  std::string text;
  for (const auto& item : list) text += (text.empty() ? "" : " ") + name(item);
  return text;
}

std::string join(const std::vector<std::string>& names) {
  return join(names, [](const std::string& name) { return name; });
}

}  // namespace

std::string name_of(const SetupRequestBody& request) {
  return std::visit(
      Overloaded{
          [](const MakePairingCode&) { return std::string{"make a pairing code"}; },
          [](const PairHosts& pair) {
            return "pair with " + join(pair.hosts, [](const HostAddress& host) { return host.name; });
          },
          [](const ForgetHosts& forget) { return "forget " + join(forget.names); },
          [](const ListHosts&) { return std::string{"list hosts"}; },
          [](const SetUpCluster& set_up) {
            return fmt::format("set up cluster {} of {}{}", set_up.name,
                               join(set_up.nodes, [](const SetUpNode& node) { return node.name; }),
                               set_up.dry_run ? " (dry run)" : "");
          },
          [](const ControlNodes& control) {
            return fmt::format("{} on {}", word_for(control.verb),
                               control.all             ? "all nodes"
                               : control.names.empty() ? "this node"
                                                       : join(control.names));
          },
          [](const ChangeCorosync& change) {
            return std::string{change.new_key ? "give corosync a new key" : "change corosync.conf"};
          },
          [](const DistributeFenceKey& key) {
            return key.host.empty() ? std::string{"distribute the fence key"}
                                    : fmt::format("offer {} fence key to {}", key.renew ? "a new" : "the", key.host);
          },
          [](const KeepSecret&) { return std::string{"store an agent secret"}; },
          [](const DescribeNodes&) { return std::string{"describe the nodes"}; },
          [](const CauseFaultOn& cause) {
            return fmt::format(
                "{} {}", cause.fault.only_check ? "check crash test preconditions on" : "crash test: inject a fault on",
                cause.node);
          },
          [](const ControlSbdOn& sbd) { return fmt::format("{} on {}", word_for(sbd.control.verb), sbd.node); },
          [](const ControlRebootOn& reboot) { return "have " + reboot.node + " " + change_text(reboot.control); },
          [](const RollOutFile& file) { return "roll out " + file.name + (file.dry_run ? " (dry run)" : ""); },
          [](const ReadReportOn& read) { return "fetch the report of " + read.node; },
          [](const AskDuetdOn& ask) { return "query duetd on " + ask.node; },
          [](const ReloadCorosync&) { return std::string{"reload the corosync configuration"}; },
          [](const UnblockQuorum&) { return std::string{"stop waiting for all nodes"}; }},
      request);
}

}  // namespace duet::admind
