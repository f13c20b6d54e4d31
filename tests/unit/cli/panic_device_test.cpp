// SPDX-License-Identifier: Apache-2.0
// What doctor reads from a guest's sysfs about its panic device. Real kernels: tests/e2e/failover/test_kernels.py.
#include "cli/commands/diagnosis/panic_device.hpp"

#include <fstream>

#include "cli/render/doctor_text.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::cli::test {

TEST_CASE("doctor: names what keeps a kernel crash from being reported", "[cli][doctor]") {
  const duet::test::TemporaryDirectory sysfs;
  const auto add = [&](const char* name, const char* content = "") {
    const std::filesystem::path path = sysfs.file(name);
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << content;
  };
  const auto said = [&](const char* architecture = "x86_64") {
    doctor::Report report;
    check_panic_device({"server1", "Node1", architecture, sysfs.path()}, report);
    return doctor_text(report.checks({"server1", "server4"}), false, false);
  };
  add("kernel/kexec_crash_loaded", "0\n");
  add("bus/pci/devices/0000:00:01.0/modalias", "pci:v00001B36d0000000Csv00001B36");
  CHECK_THAT(said(), Catch::Contains("hint") && Catch::Contains("virt-xml Node1 --add-device --panic model=isa;"));
  CHECK_THAT(said("aarch64"), Catch::Contains("model=pvpanic;"));
  CHECK_THAT(said("s390x"), !Catch::Contains("hint"));
  SECTION("ISA") {
    add("bus/acpi/devices/QEMU0001:00/hid");
    CHECK_THAT(said(), Catch::Contains("modprobe pvpanic-mmio"));
    add("bus/platform/drivers/pvpanic-mmio/bind");
  }
  SECTION("PCI") {
    add("bus/pci/devices/0000:00:02.0/modalias", "pci:v00001B36d00000011sv00001AF4");
    CHECK_THAT(said(), Catch::Contains("modprobe pvpanic-pci"));
    add("bus/pci/drivers/pvpanic-pci/bind");
  }
  CHECK_THAT(said(), !Catch::Contains("hint"));
  add("kernel/kexec_crash_loaded", "1\n");
  CHECK_THAT(said(), Catch::Contains("kdump keeps server1 running"));
}

}  // namespace duet::cli::test
