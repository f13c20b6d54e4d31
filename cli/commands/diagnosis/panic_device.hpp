// SPDX-License-Identifier: Apache-2.0
// For `doctor`: whether this node's kernel would report its crash to the host. The node is asked and not the host,
// because only the node knows of its driver and of kdump.
#pragma once

#include <string>

#include "cli/shell/shell.hpp"
#include "core/doctor/report.hpp"

namespace duet::cli {

/// Reports nothing unless this node is a QEMU guest whose fence device has host notices.
void check_own_panic_device(Shell& shell, const ClusterView& view, doctor::Report& report);

struct QemuGuest {
  std::string node;
  std::string domain;
  std::string architecture;  ///< as uname(2) names it
  std::string sysfs = "/sys";
};
/// The findings are only hints: the cluster is equally safe without a panic device, so monitoring must not alert.
void check_panic_device(const QemuGuest& guest, doctor::Report& report);

}  // namespace duet::cli
