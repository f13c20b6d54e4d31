// SPDX-License-Identifier: Apache-2.0
// See shared_disk.hpp.
#include "daemon/execd/readiness/shared_disk.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <sstream>

#include "core/agentapi/dlm_settings.hpp"
#include "core/setup/corosync_conf.hpp"
#include "platform/process/dlm_daemon.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// Returns the rest of the first line that starts with `key`, without surrounding blanks and quotes, if there is one.
std::optional<std::string> lvm_value(const std::string& output, std::string_view key) {
  std::istringstream lines{output};
  for (std::string line; std::getline(lines, line);) {
    line.erase(0, line.find_first_not_of(" \t"));
    if (!line.starts_with(key)) continue;
    line.erase(0, line.find_first_not_of(" '\"", key.size()));
    return line.substr(0, line.find_last_not_of(" '\"") + 1);
  }
  return std::nullopt;
}

class VolumeGroup {
 public:
  VolumeGroup(const ReadinessSubject& subject, const ReadinessMachine& machine)
      : subject_{subject}, machine_{machine}, name_{subject.parameter("vgname")} {}

  std::string fault() {
    // --readonly takes no lock, so it delays no command of the other node. lvmlockd hangs while DLM waits.
    const auto report = lvm({"vgs", "--foreign", "--shared", "--readonly", "--noheadings", "--nameprefixes", "--rows",
                             "--config=global/use_lvmlockd=0", "--binary", "--options=vg_all", "--", name_});
    if (!report) return report.error().code == Errc::timeout ? report.error().what : "";
    report_ = *report;
    const bool is_visible = field("NAME") == name_;
    if (!is_visible && !subject_.follows) {
      return fmt::format("this node does not see the volume group {}; check its disk, and LVM's filter or devices file",
                         name_);
    }
    if (field("PARTIAL") == "1" && !subject_.follows)
      return fmt::format("this node does not see all disks of the volume group {}; see pvs --foreign --shared", name_);
    if (subject_.parameter("vg_access_mode") != "system_id") return {};
    if (std::string wrong = system_id_fault(); !wrong.empty()) return wrong;
    return is_visible ? activation_fault() : "";
  }

 private:
  [[nodiscard]] std::string system_id_fault() const {
    const auto own = lvm_value(lvm({"systemid"}).value_or(""), "system ID:");
    if (own == "") return "LVM has no system ID here; set system_id_source = \"uname\" in /etc/lvm/lvm.conf";
    if (!own) return {};
    if (field("SYSTEMID") == "")
      return fmt::format("the volume group {0} has no system ID; vgchange --systemid {1} {0}", name_, *own);
    if (!subject_.runs_on_peer || subject_.active || field("SYSTEMID") != own) return {};
    return fmt::format(
        "the volume group {} is active on the other node, but has this node's system ID {}; give each "
        "node its own with system_id_source = \"uname\"",
        name_, *own);
  }

  /// Returns a fault if LVM forbids activating the volume group, or activates it at boot. A crashed node could then
  /// activate the volume group during its reboot, while the other node takes it over.
  [[nodiscard]] std::string activation_fault() const {
    const auto settings = lvm({"config"});
    if (!settings) return {};
    const auto lists_group = [&](std::string_view setting) {
      const auto list = lvm_value(*settings, setting);
      const auto has = [&](const std::string& text) { return list->find('"' + text) != std::string::npos; };
      if (!list || *list == name_ || has(name_ + '"') || has(name_ + '/')) return true;
      std::istringstream tags{field("TAGS").value_or("")};
      for (std::string tag; std::getline(tags, tag, ',');) {
        if (*list == "@" + tag || has("@" + tag + '"') || has("@*")) return true;
      }
      return false;
    };
    if (!lists_group("volume_list="))
      return fmt::format("volume_list in /etc/lvm/lvm.conf does not let this node activate {}", name_);
    if (field("AUTOACTIVATION") == "0" || !lists_group("auto_activation_volume_list=")) return {};
    return fmt::format(
        "the volume group {0} activates itself at boot; leave it out of auto_activation_volume_list, or "
        "run on its owner: vgchange --setautoactivation n {0}",
        name_);
  }

  [[nodiscard]] std::optional<std::string> field(std::string_view name) const {
    return lvm_value(report_, fmt::format("LVM2_VG_{}=", name));
  }

  [[nodiscard]] Result<std::string> lvm(std::vector<std::string> words) const {
    words.insert(words.begin(), machine_.program_directory + "/lvm");
    return machine_.run({Software::other, std::move(words)}).map([](const ProgramEnd& end) { return end.output; });
  }

  const ReadinessSubject& subject_;
  const ReadinessMachine& machine_;
  std::string name_;
  std::string report_;
};

/// Returns whether DLM has no TCP connection on its port, or one whose data the other node does not acknowledge. This
/// function opens no test connection, because the other node would mistake it for a connection from this node's DLM.
Result<bool> is_dlm_stalled(unsigned port, const ReadinessMachine& machine) {
  constexpr unsigned retransmissions_of_a_stall = 4;  // TCP needs at least 3 s for four retransmissions
  std::optional<unsigned> most_retransmissions;
  const auto listed = machine.connections([&](const net::IpAddress&, const net::Client& other) {
    if (other.established && (other.local_port == port || other.port == port))
      most_retransmissions = std::max<unsigned>(most_retransmissions.value_or(0), other.retransmissions);
  });
  if (!listed) return tl::unexpected{listed.error()};
  return !most_retransmissions || *most_retransmissions >= retransmissions_of_a_stall;
}

std::string lockspace_fault(const ReadinessMachine& machine) {
  const auto listed = machine.run({Software::other, {machine.program_directory + "/dlm_tool", "ls"}});
  const auto says = [&](const char* words) { return listed && listed->output.find(words) != std::string::npos; };
  if (says("wait fencing")) return "a lockspace of DLM waits until the other node is fenced; see dlm_tool ls";
  const bool has_two_members = says(" member 2 joined ");
  const auto port = has_two_members ? dlm_tcp_port(machine.root_directory) : std::nullopt;
  if (!port) return {};
  const auto is_stalled = is_dlm_stalled(*port, machine);
  if (!is_stalled)
    return fmt::format("DLM's connection cannot be checked: {}; try modprobe tcp_diag", is_stalled.error().what);
  if (!*is_stalled) return {};
  return fmt::format(
      "DLM's locks hang: the other node does not answer on TCP port {}; check the firewalls and corosync's first link",
      *port);
}

}  // namespace

std::string volume_group_fault(const ReadinessSubject& subject, const ReadinessMachine& machine) {
  return subject.parameter("vgname").empty() ? "" : VolumeGroup{subject, machine}.fault();
}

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
