// SPDX-License-Identifier: Apache-2.0
// The trackers that only look at the machine: for a process, and for the carrier of interfaces.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/model/options/service_check.hpp"
#include "platform/net/network.hpp"

namespace duet::service_check {

/// Which of the interfaces is not usable; empty if all are. In the list, commas separate names, and an address stands
/// for the interface that has it or its network.
[[nodiscard]] std::string link_fault(const net::Network& network, std::string_view list);

/// These report after each interval, and at once when the process has ended or a link has changed. They return when
/// `print` fails.
void keep_seeking_process(const std::string& name, Duration interval,
                          const std::function<bool(const CheckReport&)>& print);
void keep_watching_links(const std::string& list, Duration interval,
                         const std::function<bool(const CheckReport&)>& print);

}  // namespace duet::service_check
