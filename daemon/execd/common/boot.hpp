// SPDX-License-Identifier: Apache-2.0
// Which boot this is, and how often duetd has come in it (replication.md 1).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/model/ids.hpp"

namespace duet::execd {

/// SHA-256 over the kernel's boot id, the machine id and the start time of PID 1: the first is shared by all containers
/// of a machine and by all their restarts. Error: backend if one of them cannot be read.
[[nodiscard]] Result<BootId> read_boot_id();

/// The UUID by which the hypervisor knows this machine, 36 characters in lower case: of a container the one that its
/// manager gave to PID 1 (container_uuid, LIBVIRT_LXC_UUID), of a virtual machine the firmware's. Empty if there is
/// none.
[[nodiscard]] std::string read_machine_uuid();
/// From the environment of PID 1 and the firmware's UUID, each empty if there is none. A container sees the firmware of
/// its host, so that one does not count in it.
[[nodiscard]] std::string machine_uuid(std::string_view init_environment, std::string_view firmware_uuid);

/// Counts the connections of duetd in this boot. The number is in a file below /run, which begins empty in each boot,
/// and that names its boot in case it did not.
class StartCounter {
 public:
  /// Creates the file, so that counting needs no free space later.
  StartCounter(std::string file, BootId boot);
  /// The next number, from 1; durable against a restart of this process before it is returned. Error: storage.
  Result<std::uint32_t> next();

 private:
  [[nodiscard]] std::uint32_t read() const;
  [[nodiscard]] Result<void> write(std::uint32_t count) const;

  std::string file_;
  BootId boot_;
};

}  // namespace duet::execd
