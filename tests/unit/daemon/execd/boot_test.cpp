// SPDX-License-Identifier: Apache-2.0
// By which UUID the hypervisor knows this machine.
#include "daemon/execd/common/boot.hpp"

#include "tests/catch.hpp"

using namespace duet::execd;

TEST_CASE("machine uuid: of a container its manager's word, of a virtual machine the firmware's", "[execd][E16]") {
  using namespace std::string_literals;
  const std::string firmware = "00112233-4455-6677-8899-AABBCCDDEEFF\n";
  const std::string own = "8c1f0000-1111-2222-3333-444455550001";
  CHECK(machine_uuid("HOME=/\0TERM=linux"s, firmware) == "00112233-4455-6677-8899-aabbccddeeff");
  CHECK(machine_uuid("container=lxc-libvirt\0LIBVIRT_LXC_UUID="s + own + "\0X=1"s, firmware) == own);
  CHECK(machine_uuid("container=oci\0container_uuid="s + own, firmware) == own);
  // A container sees the firmware of its host, which says nothing about it.
  CHECK(machine_uuid("container=docker\0HOME=/"s, firmware).empty());
  CHECK(machine_uuid("", "").empty());
}
