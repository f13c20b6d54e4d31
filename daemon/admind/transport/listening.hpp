// SPDX-License-Identifier: Apache-2.0
// On which addresses other nodes reach this machine. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/net/network.hpp"
#include "platform/tls/endpoint.hpp"

namespace duet::admind {

struct ListenOptions {
  std::uint16_t port = 2224;           ///< pcsd's
  std::vector<std::string> addresses;  ///< numeric; empty: chosen by where_to_listen()
};

/// In a cluster the addresses that its corosync.conf gives this machine, so that nothing listens where services are
/// offered to the world. Else each address by which others can reach it: it waits to be paired. Ascending, for
/// comparing.
[[nodiscard]] std::vector<tls::Endpoint> where_to_listen(const net::Network& network, std::string_view corosync_conf,
                                                         const ListenOptions& options);

}  // namespace duet::admind
