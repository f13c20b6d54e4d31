// SPDX-License-Identifier: Apache-2.0
// See dlm.hpp.
#include "daemon/execd/readiness/dlm.hpp"

#include <algorithm>

#include "core/agentapi/dlm_settings.hpp"
#include "core/base/format.hpp"
#include "core/setup/corosync_conf.hpp"
#include "platform/process/dlm_daemon.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// Returns whether DLM has no TCP connection on its port, or one whose data the other node does not acknowledge. This
/// function opens no test connection, because the other node would mistake it for a connection from this node's DLM.
Result<bool> is_dlm_stalled(unsigned port, const ReadinessMachine& machine) {
  constexpr unsigned retransmissions_of_a_stall = 4;  // TCP needs at least 3 s for four retransmissions
  std::optional<unsigned> most_retransmissions;
  DUET_TRY(machine.connections([&](const net::IpAddress&, const net::Client& other) {
    if (other.established && (other.local_port == port || other.port == port))
      most_retransmissions = std::max<unsigned>(most_retransmissions.value_or(0), other.retransmissions);
  }));
  return !most_retransmissions || *most_retransmissions >= retransmissions_of_a_stall;
}

std::string lockspace_fault(const ReadinessMachine& machine) {
  const auto listed = machine.run({Software::other, {machine.program_directory + "/dlm_tool", "ls"}});
  const auto says = [&](const char* words) { return listed && listed->output.contains(words); };
  if (says("wait fencing")) return "a lockspace of DLM waits until the other node is fenced; see dlm_tool ls";
  const bool has_two_members = says(" member 2 joined ");
  const auto port = has_two_members ? dlm_tcp_port(machine.root_directory) : std::nullopt;
  if (!port) return {};
  const auto is_stalled = is_dlm_stalled(*port, machine);
  if (!is_stalled)
    return formatted("DLM's connection cannot be checked: {}; try modprobe tcp_diag", is_stalled.error().what);
  if (!*is_stalled) return {};
  return formatted(
      "DLM's locks hang: the other node does not answer on TCP port {}; check the firewalls and corosync's first link",
      *port);
}

}  // namespace

std::string dlm_fault(const ReadinessSubject& subject, const ReadinessMachine& machine) {
  const auto content_of = [&](const char* path) { return read_file(machine.root_directory + path).value_or(""); };
  const DlmSettings settings = read_dlm_settings(content_of(dlm_conf_path), "");
  if (!settings.fault.empty()) return settings.fault;
  if (find_dlm_daemon(machine.root_directory).runs_outside_duet()) {
    return "dlm_controld was not started by duet, and would wait for Pacemaker to fence a lost node; put this node in "
           "standby and back";
  }
  if (std::string hung = subject.active ? lockspace_fault(machine) : ""; !hung.empty()) return hung;
  const auto corosync = setup::read_conf(content_of("/etc/corosync/corosync.conf"));
  if (!corosync) return {};
  if (setup::find_option(*corosync, "quorum.device.model") != nullptr) return dlm_quorum_device_fault;
  const auto nodes = setup::nodes_of(*corosync);
  if (settings.names_protocol || nodes.empty() || nodes.front().addresses.size() < 2) return {};
  return "DLM uses only corosync's first link, and its locks hang if that link fails; bond that link, then set "
         "protocol=tcp in /etc/dlm/dlm.conf";
}

std::string outside_dlm_fault(const ReadinessMachine& machine) {
  if (!find_dlm_daemon(machine.root_directory).runs_outside_duet()) return {};
  return "dlm_controld runs outside the cluster, so its locks would hang after a fencing; replace dlm.service with a "
         "clone of ocf:pacemaker:controld";
}

}  // namespace duet::execd
