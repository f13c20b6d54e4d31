// SPDX-License-Identifier: Apache-2.0
// A pair with a promotable clone `db`, and an address `ip` that follows its promoted instance.
#pragma once

#include <algorithm>

#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

/// A pair with the tutorial's fence device and no resources.
struct Fenced : Pair {
  Fenced() {
    meet();
    change({CreateDevice{{"vmfence", "fence_xvm", {{"pcmk_host_map", "server1:vm1;server4:vm4"}}, {}, {}}}});
  }

  void change(std::vector<ConfigEdit> edits) {
    const AdminReply reply = edit(n1, std::move(edits));
    INFO((reply.error ? reply.error->what : std::string{}));
    REQUIRE_FALSE(reply.error);
    advance(1s);
  }

  /// Writes a transient attribute of node `id`, as an agent on that node would.
  void write(NodeId id, const std::string& name, std::optional<std::string> value, Duration delay = {}) {
    const AdminReply reply = act(id, WriteAttribute{{AttributeKind::transient, id, name}, std::move(value), delay});
    REQUIRE_FALSE(reply.error);
  }

  void forget_operations() {
    for (const NodeId id : {n1, n4}) {
      node(id).operations.clear();
      node(id).notifications.clear();
    }
  }

  /// The node's operations, except probes and notifications.
  std::vector<std::string> changes_on(NodeId id) {
    std::vector<std::string> all = node(id).operations;
    std::erase_if(all, [](const std::string& one) { return one.starts_with("probe") || one.starts_with("notify"); });
    return all;
  }
};

using Words = std::vector<std::string>;

struct Database : Fenced {
  explicit Database(Attributes meta = {}, std::optional<OnFail> on_fail = {}) {
    Primitive db = primitive("db");
    db.operations.push_back(
        {.action = "monitor", .interval = 11s, .timeout = {}, .on_fail = on_fail, .extra = {{"role", "Master"}}});
    meta["promotable"] = "true";
    change({CreateResource{db, std::nullopt}, CreateResource{primitive("ip"), std::nullopt},
            CreateClone{{"db-clone", "db", meta}},
            AddColocation{{"with", "ip", "db-clone", Score::infinity(), ResourceRole::started, ResourceRole::promoted}},
            AddOrder{{.id = "after", .first = "db-clone", .then = "ip", .first_action = OrderAction::promote}}});
  }

  void score(NodeId id, std::optional<std::string> value) { write(id, "master-db", std::move(value)); }

  /// Promotes `db` on n1, with a standby on n4 that may take over.
  void serve() {
    score(n1, "1001");
    score(n4, "1000");
    advance(1s);
    REQUIRE(promoted_on() == n1);
    forget_operations();
  }

  /// The node on which `db` is promoted. Fails the test if it is promoted on both.
  std::optional<NodeId> promoted_on() {
    const bool first = node(n1).promoted.contains("db");
    const bool second = node(n4).promoted.contains("db");
    REQUIRE_FALSE((first && second));
    return first ? std::optional{n1} : second ? std::optional{n4} : std::nullopt;
  }
};

}  // namespace duet::test
