// SPDX-License-Identifier: Apache-2.0
// See volume_group.hpp.
#include "daemon/execd/readiness/volume_group.hpp"

#include <filesystem>
#include <optional>
#include <sstream>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// Returns the rest of the first line that starts with `key`, without surrounding blanks and quotes, if there is one.
std::optional<std::string> lvm_value(const std::string& output, std::string_view key) {
  for (const std::string_view written : split(output, '\n')) {
    const std::string_view line = trimmed_front(written, " \t");
    if (line.starts_with(key)) return std::string{trimmed(line.substr(key.size()), " '\"")};
  }
  return std::nullopt;
}

class VolumeGroup {
 public:
  VolumeGroup(const ReadinessSubject& subject, const ReadinessMachine& machine)
      : subject_{subject}, machine_{machine}, name_{subject.parameter("vgname")} {}

  ServiceNote fault(const std::vector<Mount>& managed) {
    const auto doubt = [&](const std::string& text) { return ServiceNote{subject_.resource, vouched(text), {}, true}; };
    if (std::string wrong = subject_.active ? mount_fault(managed) : double_activation_fault(); !wrong.empty())
      return doubt(wrong);
    report_ = vgs("vg_all");
    if (report_ && !visibility_fault().empty()) {
      // LVM's hints file may lack a disk that the other node has added. LVM-activate scans all disks at its start, so
      // this check must scan them too.
      overrides_ += " devices/hints=none";
      report_ = vgs("vg_all");
    }
    if (!report_) return doubt(report_.error().code == Errc::timeout ? report_.error().what : "");
    if (const std::string wrong = start_fault(); !wrong.empty()) return {subject_.resource, vouched(wrong)};
    return doubt(has_system_id() && field("NAME") == name_ ? activation_fault() : "");
  }

 private:
  std::string start_fault() {
    if (const auto file = lvm_value(*report_, "Failed to load config file"))
      return formatted("LVM cannot load {}; lvmconfig shows the error", *file);
    if (std::string wrong = visibility_fault(); !wrong.empty()) return wrong;
    if (std::string wrong = read_only_disk_fault(); !wrong.empty()) return wrong;
    return has_system_id() ? system_id_fault() : "";
  }

  [[nodiscard]] bool has_system_id() const { return subject_.parameter("vg_access_mode") == "system_id"; }

  /// Returns whether the LVM-activate resource activates the logical volume at `device`, a path in /dev/mapper.
  [[nodiscard]] bool activates(const std::string& device) const {
    const std::string volume = subject_.parameter("lvname");
    const std::string path = mapper_path(name_, volume);
    // LVM doubles each dash in a name, so "web--2-data" belongs to the volume group "web-2", not to "web".
    return volume.empty() ? device.starts_with(path) && !device.starts_with(path + '-') : device == path;
  }

  [[nodiscard]] std::string mount_fault(const std::vector<Mount>& managed) const {
    for (const Mount& mount : unmanaged_mounts(managed, machine_.root_directory)) {
      if (!activates(mount.device)) continue;
      return formatted(
          "{} is mounted on {} outside the cluster; unmount it, or the stop fails and the node can be fenced",
          mount.device, mount.directory);
    }
    return {};
  }

  [[nodiscard]] std::string double_activation_fault() const {
    if (!subject_.runs_on_peer || !has_system_id()) return {};
    for (const auto& entry : Listing{machine_.root_directory + "/dev/mapper"}) {
      if (const std::string device = "/dev/mapper/" + entry.path().filename().string(); activates(device))
        return formatted("{0} is active on both nodes; unmount it here, and run dmsetup remove {0}", device);
    }
    return {};
  }

  [[nodiscard]] std::string visibility_fault() const {
    if (subject_.follows) return {};
    if (field("NAME") != name_) {
      return formatted(
          "this node does not see the volume group {}; check its name, its disk, and LVM's filter or devices file",
          name_);
    }
    if (field("PARTIAL") != "1") return {};
    return formatted("this node does not see all disks of the volume group {}; see pvs --foreign --shared", name_);
  }

  [[nodiscard]] std::string read_only_disk_fault() const {
    if (subject_.active || subject_.follows) return {};
    std::istringstream words{vgs("pv_name").value_or("")};
    for (std::string word; words >> word;) {
      const auto disk = lvm_value(word, "LVM2_PV_NAME=");
      if (!disk) continue;
      std::error_code error;
      const std::string kernel_name = std::filesystem::weakly_canonical(*disk, error).filename();
      if (read_file(formatted("{}/sys/class/block/{}/ro", machine_.root_directory, kernel_name)).value_or("") == "1\n")
        return formatted("the disk {} of the volume group {} is read-only; attach it with write access", *disk, name_);
    }
    return {};
  }

  [[nodiscard]] std::string system_id_fault() const {
    const auto own = lvm_value(lvm({"systemid"}).value_or(""), "system ID:");
    if (own == "") {
      return "LVM has no system ID here; it needs system_id_source = \"uname\" in /etc/lvm/lvm.conf, and a host name "
             "other than localhost";
    }
    if (!own) return {};
    if (field("SYSTEMID") == "")
      return formatted("the volume group {0} has no system ID; vgchange --systemid {1} {0}", name_, *own);
    if (!subject_.runs_on_peer || subject_.active || field("SYSTEMID") != own) return {};
    return formatted(
        "the volume group {} is active on the other node, but has this node's system ID {}; give each "
        "node its own with system_id_source = \"uname\"",
        name_, *own);
  }

  /// Returns a fault if LVM restricts activating the volume group, or activates it at boot. A crashed node could then
  /// activate the volume group during its reboot, while the other node takes it over.
  [[nodiscard]] std::string activation_fault() const {
    const auto settings = lvm({"config"});
    if (!settings) return {};
    const auto lists_group = [&](std::string_view setting) {
      const auto list = lvm_value(*settings, setting);
      const auto has = [&](const std::string& text) { return list->contains('"' + text); };
      if (!list || *list == name_ || has(name_ + '"') || has(name_ + '/')) return true;
      std::istringstream tags{field("TAGS").value_or("")};
      for (std::string tag; std::getline(tags, tag, ',');) {
        if (*list == "@" + tag || has("@" + tag + '"') || has("@*")) return true;
      }
      return false;
    };
    if (!lists_group("volume_list="))
      return formatted("volume_list in /etc/lvm/lvm.conf does not let this node activate {}", name_);
    if (lvm_value(*settings, "read_only_volume_list=") && lists_group("read_only_volume_list="))
      return formatted("read_only_volume_list in /etc/lvm/lvm.conf does not let this node write to {}", name_);
    if (field("AUTOACTIVATION") == "0" || !lists_group("auto_activation_volume_list=")) return {};
    const std::string volumes = vgs("lv_autoactivation").value_or("");
    const auto has_volume_with = [&](char flag) { return volumes.contains(formatted("LV_AUTOACTIVATION='{}'", flag)); };
    if (has_volume_with('0') && !has_volume_with('1')) return {};
    return formatted(
        "the volume group {0} activates itself at boot; leave it out of auto_activation_volume_list, or "
        "run on its owner: vgchange --setautoactivation n {0}",
        name_);
  }

  [[nodiscard]] std::optional<std::string> field(std::string_view name) const {
    return lvm_value(*report_, formatted("LVM2_VG_{}=", name));
  }

  /// Runs vgs for this volume group. With --readonly, vgs takes no lock and delays no LVM command of the other node.
  [[nodiscard]] Result<std::string> vgs(const std::string& fields) const {
    return lvm({"vgs", "--foreign", "--shared", "--readonly", "--noheadings", "--nameprefixes", "--rows",
                "--config=" + overrides_, "--binary", "--options=" + fields, "--", name_});
  }

  [[nodiscard]] Result<std::string> lvm(std::vector<std::string> words) const {
    words.insert(words.begin(), machine_.program_directory + "/lvm");
    return machine_.run({Software::other, std::move(words)}).transform([](const ProgramEnd& end) {
      return end.output;
    });
  }

  const ReadinessSubject& subject_;
  const ReadinessMachine& machine_;
  std::string name_;
  std::string overrides_ = "global/use_lvmlockd=0";  ///< lvmlockd hangs while DLM waits
  Result<std::string> report_;
};

}  // namespace

ServiceNote volume_group_fault(const ReadinessSubject& subject, const std::vector<Mount>& managed,
                               const ReadinessMachine& machine) {
  return subject.parameter("vgname").empty() ? ServiceNote{} : VolumeGroup{subject, machine}.fault(managed);
}

}  // namespace duet::execd
