// SPDX-License-Identifier: Apache-2.0
// ClientLists: tells the other node which clients are connected to this node's floating addresses, and keeps the other
// node's lists for a takeover. The lists exist only in memory.
#pragma once

#include <atomic>
#include <map>
#include <mutex>
#include <set>

#include "daemon/admind/common/machine.hpp"
#include "daemon/admind/common/nodes.hpp"
#include "platform/net/connections.hpp"

namespace duet::admind {

/// The addresses of this machine. Those on the loopback interface, as for LVS, belong to no resource.
[[nodiscard]] std::set<net::IpAddress> held_addresses();

/// Every call blocks. share() is for one thread, and the others for any.
class ClientLists {
 public:
  /// How the machine is read; tests give their own.
  struct Kernel {
    std::function<std::set<net::IpAddress>()> addresses;
    std::function<decltype(net::read_connections)> connections;
  };
  explicit ClientLists(Machine& machine, Kernel kernel = {held_addresses, net::read_connections})
      : machine_{machine}, kernel_{std::move(kernel)} {}

  /// Sends the lists if they have changed. `tickled` is the content of tickled_addresses_file. An address that this
  /// node has just given up is included once more, with the clients that came since the last call.
  [[nodiscard]] Result<void> share(Nodes& nodes, const std::string& tickled);
  /// The other node's duet-admind has restarted, and has lost the lists.
  void peer_returned() { is_due_ = true; }

  void receive(const ShareClients& message);
  /// Passes the lists of the addresses that this node has now to duet-execd.
  void use_for_held_addresses();

 private:
  [[nodiscard]] Result<std::vector<ClientList>> read_lists(const std::string& tickled);

  Machine& machine_;
  Kernel kernel_;
  std::set<net::IpAddress> held_before_;
  std::vector<ClientList> sent_;
  std::atomic<bool> is_due_ = false;
  std::mutex mutex_;
  std::map<net::IpAddress, ClientList> received_;  ///< under mutex_
};

}  // namespace duet::admind
