// SPDX-License-Identifier: Apache-2.0
// A check that runs a program, as keepalived's vrrp_script does.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/model/options/service_check.hpp"
#include "platform/listed/list.hpp"

namespace duet::service_check {

/// Runs `command` again and again, with the caller's privileges, and ends the process when `print` fails. Returns if no
/// attempt can be made.
void keep_running_script(const ServiceCheck& check, const ListedScript& script,
                         const std::function<bool(const CheckReport&)>& print);

}  // namespace duet::service_check
