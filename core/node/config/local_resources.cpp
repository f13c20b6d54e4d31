// SPDX-License-Identifier: Apache-2.0
// See local_resources.hpp.
#include "core/node/config/local_resources.hpp"

#include "core/base/format.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::node {

void LocalResources::find_orphans(const ClusterState& adopted) {
  for (const auto& [id, resource] : state_.resources) {
    const ResourceOnNode* on = state_.find(id, self());
    if (adopted.resources.contains(id) || on == nullptr || !on->may_run) continue;
    // Before its probes a duetd assumes that everything may run.
    const bool ordered = on->pending && on->pending->action != Action::probe;
    if (on->activity == Activity::unknown && !ordered) continue;
    orphans_.insert(id);
    step_.log(Level::error, id + " " + orphan_text());
    events_.record({.kind = EventKind::resource, .node = self(), .subject = id},
                   {EventAction::remove, EventResult::failed, orphan_text()});
  }
}

std::string LocalResources::orphan_text() const {
  return formatted("was deleted while {} was offline and still runs there: stop it manually", step_.identity().name);
}

std::vector<Finding> LocalResources::warnings() const {
  std::vector<Finding> all;
  all.reserve(orphans_.size());
  for (const ObjectId& id : orphans_) {
    all.push_back({Code::resource_orphaned, Severity::warning, id, "",
                   formatted("{} {}, then: duet resource refresh", id, orphan_text())});
  }
  return all;
}

void LocalResources::on_config_changed() {
  std::erase_if(agents_, [this](const auto& item) {
    if (config_.primitive(item.first) != nullptr) return false;
    step_.execute(ForgetResource{item.first, item.second});
    events_.resource_deleted(item.first);
    return true;
  });
  for (const Primitive& primitive : config_.effective().primitives) {
    agents_.insert_or_assign(primitive.id, primitive.agent);
  }
  std::erase_if(orphans_, [this](const ObjectId& id) { return is_configured(id); });  // a probe finds them now
}

}  // namespace duet::node
