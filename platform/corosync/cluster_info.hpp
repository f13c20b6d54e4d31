// SPDX-License-Identifier: Apache-2.0
// What corosync's configuration says about the cluster: nodes, names, crypto (A9, A10), time-outs (A4).
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/model/config/corosync_crypto.hpp"
#include "core/model/ids.hpp"

namespace duet::corosync {

class Cmap;

struct ClusterInfo {
  struct Node {
    NodeId id;
    std::string name;  ///< see node_name()
    std::string address;
    friend bool operator==(const Node&, const Node&) = default;
  };
  std::string name;
  std::string former_names;  ///< what `duet cluster rename` has noted, with blanks between them
  NodeId self;
  std::vector<Node> nodes;  ///< ascending by id
  std::string cipher;       ///< "none" when the transport is not encrypted
  std::string hash;
  Duration token{0};  ///< live values
  Duration consensus{0};
  bool quorum_device = false;  ///< configured; corosync then refuses two_node
  Duration vote_wait{0};       ///< the longest that a new membership waits for its vote

  [[nodiscard]] bool encrypted() const { return cipher != "none" && hash != "none"; }
  [[nodiscard]] const Node* node(NodeId id) const;
};

/// Error: Errc::invalid_config if a node has no id, two have the same, or this node is not in the list (A10).
[[nodiscard]] Result<ClusterInfo> read_cluster_info(const Cmap& map, NodeId self);

[[nodiscard]] CorosyncCrypto crypto_in_use(const Cmap& map);
[[nodiscard]] bool has_quorum_device(const Cmap& map);

/// Name of a node of the nodelist: its own, else its first address if that is a host name, else empty.
[[nodiscard]] std::string node_name(const std::optional<std::string>& name, const std::string& address);

/// The first name that a text in the form of /etc/hosts gives this numeric address; empty if there is none.
[[nodiscard]] std::string name_in_hosts(std::istream& hosts, const std::string& address);

/// The host name of the machine with this numeric address: our own, or that in /etc/hosts, without the domain if our
/// own has none; else empty. DNS is not asked, because duetd must never wait for it (R24).
[[nodiscard]] std::string host_name_at(const std::string& address);

}  // namespace duet::corosync
