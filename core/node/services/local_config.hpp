// SPDX-License-Identifier: Apache-2.0
// LocalConfig: the configuration as this node has it: the committed chain, and its own emergency overrides (S3b).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/node/services/writes.hpp"
#include "core/replica/chain.hpp"

namespace duet::node {

class LocalConfig : public Observer {
 public:
  LocalConfig(Observers& observers, StepContext& step, PlanStatus& plan, const ClusterState& state, WriteQueue& writes,
              const StoreImage& stored);

  /// A caller that commits to the chain or replaces it must call refresh() afterwards.
  [[nodiscard]] ConfigChain& chain() { return chain_; }
  [[nodiscard]] const ConfigEntry& entry() const { return chain_.committed(); }
  /// The configuration that is equal on both nodes. All code that changes the shared state must use it.
  [[nodiscard]] const ClusterConfig& committed() const { return entry().config; }
  /// The committed configuration with the overrides of this node.
  [[nodiscard]] const ClusterConfig& effective() const { return effective_; }
  [[nodiscard]] const ClusterOptions& options() const { return options_; }
  /// Looks in the effective configuration, without a walk through all of its resources.
  [[nodiscard]] const Primitive* primitive(std::string_view id) const;
  [[nodiscard]] bool has_dlm() const { return has_dlm_; }
  [[nodiscard]] bool is_stateless_pair() const { return is_stateless_pair_; }
  /// Whether this node would fence a lost peer by itself.
  [[nodiscard]] bool may_fence(bool quorate) const;
  [[nodiscard]] std::optional<NodeId> peer() const;
  void refresh();
  /// Why no commit is possible now. It depends on the shared state, so both nodes agree.
  [[nodiscard]] std::optional<Error> commit_obstacle() const;

  [[nodiscard]] bool is_usable() const { return damage_.empty(); }
  [[nodiscard]] const std::string& damage() const { return damage_; }
  /// The chain was replaced by the peer's. Adds what must be stored with it.
  void adopted(std::vector<StoreRecord>& records);
  /// After a fork this node waits for the peer's configuration; its own counts only if there is no other.
  [[nodiscard]] bool gave_up_branch() const;
  /// Undoes giving up the branch.
  void keep_branch();

  [[nodiscard]] const std::vector<AdminRequest>& overrides() const { return overrides_; }
  /// The caller must already have stored the override.
  void add_override(const AdminRequest& request);
  void remove_oldest_overrides(std::size_t count);
  /// Whether an administrator has cancelled the fencing of the target's current boot.
  [[nodiscard]] bool fencing_is_cancelled(NodeId target) const;
  void resume_fencing();

  void add_use(ResourceUse& use) const override;

 private:
  void store_overrides();

  StepContext& step_;
  PlanStatus& plan_;
  const ClusterState& state_;
  WriteQueue& writes_;
  ConfigChain chain_;
  std::string damage_;                   ///< why the chain is unusable: a corrupt store, or a discarded branch
  std::vector<AdminRequest> overrides_;  ///< oldest first; each is durable. Also marks such as StopFencing
  ClusterConfig effective_;              ///< as of the last refresh()
  // Derived from `effective_`.
  ClusterOptions options_;
  std::map<std::string_view, const Primitive*> primitives_;
  bool has_dlm_ = false;
  bool is_stateless_pair_ = false;
};

}  // namespace duet::node
