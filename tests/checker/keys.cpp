// SPDX-License-Identifier: Apache-2.0
// L13: a fence key that is being replaced is in the end that of both nodes, or of neither; and at each moment the host
// accepts the one that a node has. What is in force comes from the disks: commit_durable with step=key names the key of
// a node, or all that the host accepts (node 0). When the bound is over an `expect` event says so.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

class OneKey final : public Checker {
 public:
  OneKey() : Checker{"L13"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::commit_durable && event.get("step") == "key") {
      changed_ = changed_ || event.get("keys").find(',') != std::string_view::npos;
      (event.node == 0 ? accepted_ : keys_[event.node]) = split(event.get("keys"), ',');
      look(now);
    }
    if (event.kind != TraceKind::expect || event.get("rule") != id() || !changed_) return;
    evaluated();
    if (event.get("what") == "one_key" && keys_[1] != keys_[2]) violated(now, "the nodes have not the same fence key");
    if (event.get("what") == "false") violated(now, formatted("not so: {}", event.get("why")));
  }

 private:
  void look(Duration now) {
    if (accepted_.empty()) return;  // not known
    for (const auto& [node, key] : keys_) {
      const bool known = key.empty() || std::find(accepted_.begin(), accepted_.end(), key.front()) != accepted_.end();
      if (!known) violated(now, formatted("the host does not accept the fence key of n{}", node));
    }
  }

  bool changed_ = false;  ///< before the host has accepted a second key nothing is proven
  std::vector<std::string> accepted_;
  std::map<NodeNumber, std::vector<std::string>> keys_;
};

}  // namespace

void add_key_checker(Checkers& all) {
  all.push_back(std::make_unique<OneKey>());
}

}  // namespace duet::checker
