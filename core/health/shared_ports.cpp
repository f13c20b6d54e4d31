// SPDX-License-Identifier: Apache-2.0
// See shared_ports.hpp.
#include "core/health/shared_ports.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/state/readiness.hpp"

namespace duet {

namespace {

struct ReportedListener {
  const ServiceNote* note;
  const Primitive* primitive;
  NodeId node;
};

/// With SO_REUSEPORT, a socket for one address works beside a socket for all. The kernel does not show that option,
/// but haproxy always sets it, and so have two services that listen on one node now.
bool may_overlap(const ReportedListener& one, const ReportedListener& other) {
  const auto is_haproxy = [](const ReportedListener& it) { return it.primitive->agent.type.starts_with("haproxy"); };
  return one.note->text != other.note->text && (one.node == other.node || (is_haproxy(one) && is_haproxy(other)));
}

}  // namespace

SharedPorts::SharedPorts(const ClusterView& view, const std::function<bool(const ObjectId&)>& is_known) {
  std::vector<ReportedListener> all;
  for (const NodeId node : view.state.joined()) {
    const auto& readiness = view.state.node(node).fitness.readiness;
    if (!readiness) continue;
    for (const ServiceNote& note : readiness->listeners) {
      const Primitive* primitive = view.effective.primitive(note.resource);
      if (primitive == nullptr || !is_known(note.resource)) continue;
      const auto setting = primitive->meta.find(readiness_name);
      if (setting == primitive->meta.end() || parse_bool(setting->second).value_or(true))
        all.push_back({&note, primitive, node});
    }
  }
  for (const ReportedListener& one : all) {
    for (const ReportedListener& other : all) {
      if (one.primitive != other.primitive && endpoints_collide(one.note->text, other.note->text) &&
          !may_overlap(one, other))
        rivals_.push_back({*one.note, *other.note, one.node == other.node});
    }
  }
}

std::string SharedPorts::obstacle(const Plan& plan, const ObjectId& id, NodeId node) const {
  for (const auto& [one, other, on_one_node] : rivals_) {
    const auto placed = plan.placement.find(other.resource);
    if (one.resource != id || placed == plan.placement.end() || !placed->second.includes(node)) continue;
    return formatted("{} and {} cannot share a node: {}", id, other.resource,
                     one.text == other.text ? "both listen on " + one.text
                                            : formatted("they listen on {} and {}", one.text, other.text));
  }
  return {};
}

bool SharedPorts::is_shared_now(const ObjectId& id) const {
  return std::ranges::any_of(rivals_, [&](const Rivals& pair) { return pair.on_one_node && pair.one.resource == id; });
}

}  // namespace duet
