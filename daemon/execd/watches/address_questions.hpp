// SPDX-License-Identifier: Apache-2.0
// Asks for the addresses of stateless services, and announces them, whatever their agent is (S26). duet-address-check
// does both, because no root daemon reads from the network.
#pragma once

#include <functional>
#include <string_view>

#include "core/message/exec.hpp"
#include "platform/loop/loop.hpp"

namespace duet::execd {

inline constexpr const char* address_check_program = "/usr/libexec/duet/duet-address-check";

/// Calls `done` from the loop. An address for which anything goes wrong counts as unsent, and a unit as tied.
void ask_for_addresses(Loop& loop, const AskForAddresses& order,
                       const std::function<void(const AddressesHeard&)>& done);
void announce_addresses(const AnnounceAddresses& order);

/// What the output of `duet-address-check --ask` says of each address.
[[nodiscard]] AddressesHeard read_answers(const AskForAddresses& order, std::string_view output);

}  // namespace duet::execd
