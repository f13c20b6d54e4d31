// SPDX-License-Identifier: Apache-2.0
// See local_config.hpp.
#include "core/node/services/local_config.hpp"

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/base/mutant.hpp"
#include "core/fencing/decision.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/option_names.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

ClusterConfig genesis(const NodeIdentity& identity) {
  ClusterConfig config;
  config.name = identity.cluster_name;
  config.nodes = identity.nodes;
  return config;
}

template <class Wanted>
const Wanted* action_of(const AdminRequest& request) {
  const auto* action = std::get_if<ClusterAction>(&request.body);
  return action == nullptr ? nullptr : std::get_if<Wanted>(action);
}

}  // namespace

LocalConfig::LocalConfig(Observers& observers, StepContext& step, PlanStatus& plan, const ClusterState& state,
                         WriteQueue& writes, const StoreImage& stored)
    : Observer{observers},
      step_{step},
      plan_{plan},
      state_{state},
      writes_{writes},
      chain_{stored, genesis(step.identity())},
      damage_{stored.damaged.empty() ? "" : "its store is corrupt: " + stored.damaged},
      overrides_{stored.overrides} {
  if (is_usable() && gave_up_branch()) damage_ = "it was discarded in favour of the other node's";
  refresh();
}

std::optional<NodeId> LocalConfig::peer() const {
  for (const Node& node : effective_.nodes) {
    if (node.id != step_.identity().id) return node.id;
  }
  return std::nullopt;
}

void LocalConfig::refresh() {
  effective_ = committed();
  // The cluster may have been renamed in corosync.conf.
  if (const std::string& name = step_.identity().cluster_name; !name.empty()) effective_.name = name;
  if (const Node* own = effective_.node(step_.identity().id)) step_.set_node_name(own->name);
  for (Node& node : effective_.nodes) {
    const auto& standby = state_.node(node.id).provisional_standby;
    if (standby) node.attributes.erase(standby_name);
    if (standby.value_or(false)) node.attributes[standby_name] = "on";
  }
  for (const AdminRequest& request : overrides_) {
    const auto* edits = std::get_if<std::vector<ConfigEdit>>(&request.body);
    if (edits == nullptr) continue;
    if (auto edited = apply_edits(effective_, *edits, true); edited) effective_ = std::move(*edited);
  }
  options_ = cluster_options(effective_);
  primitives_.clear();
  for (const Primitive& one : effective_.primitives) primitives_.emplace(one.id, &one);
  has_dlm_ = dlm_resource(effective_) != nullptr;
  is_stateless_pair_ = duet::is_stateless_pair(effective_);
  plan_.invalidate();
  step_.status_changed();
}

bool LocalConfig::may_fence(bool quorate) const {
  return !is_stateless_pair_ && may_fence_automatically(effective_, options_, quorate);
}

const Primitive* LocalConfig::primitive(std::string_view id) const {
  const auto found = primitives_.find(id);
  return found == primitives_.end() ? nullptr : found->second;
}

std::optional<Error> LocalConfig::commit_obstacle() const {
  if (state_.fork) return Error{Errc::refused, "the configuration has forked", *state_.fork, "duet why health"};
  if (!is_usable()) {
    return Error{Errc::storage, "the configuration of this node is not usable", damage_, "start the other node"};
  }
  for (const auto& [id, node] : state_.nodes) {
    const Impairment* stuck = node.fitness.lack_of(Ability::join);
    if (stuck == nullptr || node.membership != Membership::present || (state_.solo && !node.in_ledger)) continue;
    const std::string name = effective_.node_name(id);
    return Error{Errc::storage, impairment_text(name, *stuck), "a change must be stored on both nodes",
                 formatted("repair its disk, or take it out of the cluster: duet cluster stop {}", name)};
  }
  if ((state_.solo && !state_.joined().empty()) || mutant::active("M10")) return std::nullopt;
  for (const auto& [id, node] : state_.nodes) {
    if (node.membership == Membership::joined) continue;
    const std::string name = effective_.node_name(id);
    if (node.membership == Membership::present) {
      return Error{Errc::busy, formatted("{} is still joining", name), node.why, "try again in a moment"};
    }
    if (node.evidence && node.evidence->kind == EvidenceKind::fenced) {
      return Error{Errc::no_quorum, formatted("{} is fenced, but this node accepts no changes on its own", name),
                   "it may lack the latest configuration, or has not stored the fencing",
                   formatted("start {0}, or continue with this node's configuration: duet stonith confirm {0}", name)};
    }
    const std::string why = "a change saved on one node only could be lost or conflict with a change on the other";
    const std::string what = formatted("{} is unreachable and not confirmed to be off", name);
    const bool is_assumed = node.evidence && node.evidence->kind == EvidenceKind::fencing_disabled;
    // Its machine is up, or has never been a member: to confirm it as off is no remedy.
    if (!node.unclean && !(is_assumed && has_had_a_boot(node))) {
      return Error{Errc::no_quorum, has_had_a_boot(node) ? what : name + " has not joined the cluster yet", why,
                   formatted("start it: duet cluster start {}; if it does not join: duet status", name)};
    }
    const std::string first =
        is_assumed || is_stateless_pair_ ? formatted("start {},", name)
        : options_.maintenance_mode
            ? formatted("bring {0} back, or fence it, which maintenance mode does not do: duet stonith fence {0};",
                        name)
            : formatted("start {}, restore fencing,", name);
    return Error{Errc::no_quorum, what, why,
                 formatted("{0} or if {1} is really off: duet stonith confirm {1}", first, name)};
  }
  return std::nullopt;
}

void LocalConfig::adopted(std::vector<StoreRecord>& records) {
  if (gave_up_branch()) {
    overrides_.clear();
    records.emplace_back(StoreClearOverrides{});
  }
  damage_.clear();
}

bool LocalConfig::gave_up_branch() const {
  return std::ranges::any_of(overrides_, action_of<GiveUpBranch>);
}

void LocalConfig::keep_branch() {
  if (!gave_up_branch()) return;
  step_.log(Level::notice, "keeping the configuration of this node: there is no other configuration to adopt");
  remove_oldest_overrides(overrides_.size());
  damage_.clear();
}

void LocalConfig::add_override(const AdminRequest& request) {
  overrides_.push_back(request);
  // A queued write may replace the stored overrides with a list that lacks this one.
  if (!writes_.is_empty()) store_overrides();
}

void LocalConfig::remove_oldest_overrides(std::size_t count) {
  const auto removed = static_cast<std::ptrdiff_t>(std::min(count, overrides_.size()));
  overrides_.erase(overrides_.begin(), overrides_.begin() + removed);
  store_overrides();
}

bool LocalConfig::fencing_is_cancelled(NodeId target) const {
  const auto node = state_.nodes.find(target);
  return std::ranges::any_of(overrides_, [&](const AdminRequest& request) {
    const auto* stop = action_of<StopFencing>(request);
    return stop != nullptr && stop->target == target && node != state_.nodes.end() &&
           stop->boot == node->second.incarnation.boot;
  });
}

void LocalConfig::resume_fencing() {
  if (std::erase_if(overrides_, action_of<StopFencing>) == 0) return;
  store_overrides();
  step_.status_changed();
}

void LocalConfig::store_overrides() {
  std::vector<StoreRecord> records{StoreClearOverrides{}};
  for (const AdminRequest& request : overrides_) records.emplace_back(StoreOverride{request});
  writes_.enqueue(std::move(records));
}

void LocalConfig::add_use(ResourceUse& use) const {
  use.resources += effective_.primitives.size();
  use.commits += chain_.entries().size();
}

}  // namespace duet::node
