// SPDX-License-Identifier: Apache-2.0
// See panic_device.hpp.
#include "cli/commands/diagnosis/panic_device.hpp"

#include <sys/utsname.h>

#include <algorithm>
#include <filesystem>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/xvm/panic_advice.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

namespace {

/// The sysfs directory that exists while the panic device's driver is loaded. Empty if the guest has no such device.
std::filesystem::path panic_driver_directory(const std::string& sysfs) {
  std::error_code error;
  if (std::filesystem::exists(sysfs + "/bus/acpi/devices/QEMU0001:00", error)) {
    return sysfs + "/bus/platform/drivers/pvpanic-mmio";
  }
  for (const auto& device : Listing{sysfs + "/bus/pci/devices"}) {
    const std::string alias = read_file((device.path() / "modalias").string()).value_or("");
    if (alias.starts_with("pci:v00001B36d00000011")) return sysfs + "/bus/pci/drivers/pvpanic-pci";
  }
  return {};
}

}  // namespace

void check_panic_device(const QemuGuest& guest, doctor::Report& report) {
  // On these architectures, the firmware or the processor reports a panic.
  if (guest.architecture.starts_with("ppc") || guest.architecture.starts_with("s390")) return;
  const auto hint = [&](const std::string& finding, const std::string& fix) {
    report.hint({Code::panic_unreported, guest.node}, doctor::Area::fence,
                formatted("{}: {}", finding, xvm::unreported_crash_text), fix + "; run doctor on the other node too");
  };
  const std::filesystem::path driver = panic_driver_directory(guest.sysfs);
  if (std::error_code error; driver.empty()) {
    hint(formatted("domain {} of {} has no panic device", guest.domain, guest.node),
         formatted("on its host: {}; then {}",
                   xvm::add_panic_device_command(shell_word(guest.domain), guest.architecture), xvm::power_cycle_text));
  } else if (!std::filesystem::exists(driver, error)) {
    hint(formatted("the panic device of {} has no driver", guest.node),
         formatted("modprobe {}, also at boot", driver.filename().string()));
  } else {
    report.passed(doctor::Area::fence, guest.node, "has a panic device");
  }
  if (read_file(guest.sysfs + "/kernel/kexec_crash_loaded").value_or("").starts_with('1')) {
    hint(formatted("kdump keeps {} running after a panic", guest.node),
         "disable kdump, or see /usr/share/doc/duet/reference/fence-host.md");
  }
}

void check_own_panic_device(Shell& shell, const ClusterView& view, doctor::Report& report) {
  const Node* node = view.effective.node(view.self);
  if (node == nullptr) return;
  const auto device = std::ranges::find_if(
      view.effective.devices, [&](const FenceDevice& one) { return sends_notices(one) && device_covers(one, *node); });
  if (device == view.effective.devices.end()) return;
  // A container in a virtual machine sees that machine's sysfs; systemd-detect-virt reports the innermost layer.
  const std::string kind = shell.machine().ask("/usr/bin/systemd-detect-virt", {}).value_or("");
  utsname kernel{};
  if ((!kind.starts_with("kvm") && !kind.starts_with("qemu")) || uname(&kernel) != 0) return;
  check_panic_device({node->name, device_plugs(*device, *node).front(), kernel.machine}, report);
}

}  // namespace duet::cli
