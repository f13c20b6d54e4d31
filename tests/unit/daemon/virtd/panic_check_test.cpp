// SPDX-License-Identifier: Apache-2.0
// Which domains cannot report a kernel crash, and the advice for them. Real libvirt: tests/integration/virtd/qemu.py.
#include "daemon/virtd/panic_check.hpp"

#include "tests/catch.hpp"

namespace duet::virtd {

TEST_CASE("panic check: a QEMU domain needs a device that Linux uses", "[virtd]") {
  const auto lacks = [](const char* xml) { return virt::panic_setup_of(xml).lacks_device; };
  CHECK(lacks("<domain type='kvm'>"));
  CHECK(lacks("<domain type='kvm'><panic model='hyperv'/>"));
  CHECK_FALSE(lacks("<domain type='kvm'><panic model='hyperv'/><panic model='isa'>"));
  CHECK_FALSE(lacks("<domain type='kvm'><panic model='s390'/>"));
  CHECK_FALSE(lacks("<domain type='lxc'>"));
  CHECK_FALSE(lacks(""));
}

TEST_CASE("panic check: the advice has only the steps that are left", "[virtd]") {
  virt::Domain domain{.name = "Node 1", .uuid = "UUID", .state = virt::State::running};
  const virt::PanicSetup bare = virt::panic_setup_of("<domain type='kvm'><type arch='aarch64'>");
  const auto steps = [&](const virt::PanicSetup& next) {
    return panic_warning(domain, "qemu:///system", bare, next).steps;
  };
  CHECK(steps(bare).at(0) == "virt-xml -c 'qemu:///system' UUID --add-device --panic model=pvpanic");
  CHECK_THAT(steps(bare).at(1), Catch::StartsWith("then shut"));
  CHECK_THAT(steps({}).at(0), Catch::Contains("correct already"));
  domain.persistent = false;
  CHECK_THAT(steps(bare).at(0), Catch::Contains("transient"));
}

}  // namespace duet::virtd
