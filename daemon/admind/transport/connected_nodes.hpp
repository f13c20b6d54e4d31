// SPDX-License-Identifier: Apache-2.0
// ConnectedNodes: the nodes of the network, asked over TLS, and this machine, asked directly.
#pragma once

#include <string>

#include "daemon/admind/common/memory.hpp"
#include "daemon/admind/common/nodes.hpp"
#include "daemon/admind/transport/local_node.hpp"
#include "platform/tls/identity.hpp"

namespace duet::admind {

class ConnectedNodes final : public Nodes {
 public:
  /// `author`: user@node whose command this is; other nodes write it to their log.
  ConnectedNodes(const tls::Identity& identity, Memory& memory, LocalNode& local, std::string author)
      : identity_{identity}, memory_{memory}, local_{local}, author_{std::move(author)} {}

  NodeAnswer ask(const std::string& node, const NodeRequestBody& request, Duration limit) override;
  [[nodiscard]] std::string self() const override;
  [[nodiscard]] bool is_self(const std::string& node) const override;
  [[nodiscard]] std::string name_at(const std::string& address) const override;
  [[nodiscard]] std::string peer() const override;
  [[nodiscard]] std::string author() const override { return author_; }

  /// Gives the paired machines the names and addresses that corosync.conf has now, whoever has changed that file.
  void follow_cluster();

 private:
  NodeAnswer ask_other(const KnownNode& node, const NodeRequestBody& request, Duration limit) const;

  const tls::Identity& identity_;
  Memory& memory_;
  LocalNode& local_;
  std::string author_;
};

}  // namespace duet::admind
