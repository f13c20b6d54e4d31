// SPDX-License-Identifier: Apache-2.0
// What an administrator's command works with: nodes that can be asked, this machine among them, and a place for lines
// that tell how far it is. Commands are plain blocking code over these two (ADR 0027), and so are their tests.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/message/request_traits.hpp"

namespace duet::admind {

/// Any thread, several at once.
class Nodes {
 public:
  virtual ~Nodes() = default;
  /// Blocks until the node has answered, or `limit` has passed. Errors: what the node says; not_found (nobody of this
  /// name is paired with us); not_running, timeout, not_permitted, disconnected: of the way there.
  virtual Result<NodeReplyBody> ask(const std::string& node, const NodeRequestBody& request, Duration limit) = 0;
  /// The name of this machine, as its entry in corosync.conf says; outside a cluster, its host name.
  [[nodiscard]] virtual std::string self() const = 0;
  [[nodiscard]] virtual bool is_self(const std::string& node) const = 0;
  /// What to call a node that corosync.conf gives only this address.
  [[nodiscard]] virtual std::string name_at(const std::string& address) const { return address; }
  /// The other node of this machine's cluster; empty if there is none. Unlike peer_of(), it does not start duet-execd.
  [[nodiscard]] virtual std::string peer() const { return {}; }
  /// user@node whose command this is.
  [[nodiscard]] virtual std::string author() const { return "duet-admind@" + self(); }
};

class Progress {
 public:
  virtual ~Progress() = default;
  virtual void say(const SetupProgress& line) = 0;
};

using NodeAnswer = Result<NodeReplyBody>;

/// Whether a request has not reached its node.
[[nodiscard]] inline bool is_away(const Error& error) {
  return error.code == Errc::timeout || error.code == Errc::not_running || error.code == Errc::disconnected;
}

/// Asks with the request's own time limit.
[[nodiscard]] inline NodeAnswer ask_node(Nodes& nodes, const std::string& node, const NodeRequestBody& request) {
  return nodes.ask(node, request, node_traits(request).limit);
}

/// The same request to all at once; answers in the order of `names`. `answered` is called from this thread, in that
/// order too.
std::vector<NodeAnswer> ask_all(Nodes& nodes, const std::vector<std::string>& names, const NodeRequestBody& request,
                                Duration limit,
                                const std::function<void(const std::string& name, const NodeAnswer&)>& answered = {});

/// The error with the name of the node that has reported it.
[[nodiscard]] inline Error on_node(const std::string& node, Error error) {
  if (!error.what.starts_with(node)) error.what = node + ": " + error.what;
  return error;
}

/// The part of an answer that was asked for. Error: malformed if the node answered something else.
template <class Part>
[[nodiscard]] Result<Part> part_of(NodeAnswer answer, const std::string& node) {
  if (!answer) return std::unexpected{std::move(answer.error())};
  if (auto* part = std::get_if<Part>(&*answer)) return std::move(*part);
  return fail(Errc::malformed, "unexpected reply from " + node, "the reply does not match the request",
              "compare the versions: duet --version on both nodes");
}

}  // namespace duet::admind
