// SPDX-License-Identifier: Apache-2.0
// See person_needed.hpp.
#include "core/health/person_needed.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/health/status_parts.hpp"
#include "core/message/cut_off.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/members.hpp"

namespace duet {

namespace {

constexpr std::size_t waiting_services_named = 3;

/// A stateless service waits for its address instead, and whoever answers for that is serving.
bool is_held_by_fencing(const ClusterView& view, const Plan& plan, const Finding& reason) {
  if (reason.severity < Severity::unknown) return false;  // another instance serves
  if (reason.code == Code::not_promoted) return reason.severity == Severity::unknown;
  if (reason.code != Code::resource_unknown && reason.code != Code::resource_stopped) return false;
  const std::vector<ObjectId> members = primitives_of(view.effective, reason.subject);
  const auto waits_for = [&](Reason cause) {
    return std::ranges::any_of(plan.operations, [&](const PlannedOp& op) {
      return std::ranges::contains(members, op.resource) && std::ranges::contains(op.waits_for, cause, &Why::reason);
    });
  };
  const bool lacks_address = std::ranges::any_of(members, [&](const ObjectId& id) {
    const auto placed = plan.placement.find(id);
    return placed != plan.placement.end() && placed->second.why.reason == Reason::address_in_use;
  });
  if (lacks_address || waits_for(Reason::address_in_use)) return false;
  return reason.code == Code::resource_unknown || waits_for(Reason::node_unclean);
}

std::vector<std::string> waiting_services(const ClusterView& view, const Plan& plan, const StatusModel& model) {
  std::vector<std::string> services;
  for (const Finding& reason : model.reasons) {
    if (!is_held_by_fencing(view, plan, reason)) continue;
    const ObjectId service = outermost(view.effective, reason.subject);
    if (!std::ranges::contains(services, service)) services.push_back(service);
  }
  return services;
}

std::string waiting_text(std::vector<std::string> services) {
  if (services.size() == 1) return services.front() + " waits";
  std::string last = services.back();
  if (services.size() > waiting_services_named + 1)
    last = formatted("{} more", services.size() - waiting_services_named);
  services.resize(std::min(services.size() - 1, waiting_services_named));
  return formatted("{} and {} wait", join(services, ", "), last);
}

/// A node that has started alone does not repeat an administrator's fencing, so only the history tells of that.
bool has_failed_to_fence(const ClusterView& view, NodeId node) {
  const auto progress = std::ranges::find(view.fencing, node, &FencingProgress::target);
  if (progress != view.fencing.end() && progress->has_failed) return true;
  const bool is_alone = progress == view.fencing.end() ? view.waiting_for_all : progress->cause == CauseKind::startup;
  const auto last = std::ranges::find_last(view.state.fencing, node, &FenceEvent::target);
  return is_alone && silent_host_of(view, node) != nullptr && !last.empty() &&
         last.front().outcome == FenceOutcome::failed;
}

}  // namespace

std::optional<Finding> call_for_person(const ClusterView& view, const Plan& plan, const StatusModel& model) {
  const auto lost = std::ranges::find_if(
      model.nodes, [&](const NodeStatus& node) { return node.unclean && has_failed_to_fence(view, node.id); });
  // The peer of a node without a network is probably serving, and must not be confirmed as off.
  if (lost == model.nodes.end() || cut_off(view) != nullptr) return std::nullopt;
  const std::vector<std::string> services = waiting_services(view, plan, model);
  if (services.empty()) return std::nullopt;
  const NodeHost* host = silent_host_of(view, lost->id);
  // The error comes last, because a long reason is cut.
  std::string text = formatted("{} for an administrator, because {} ", waiting_text(services), lost->name);
  if (host == nullptr) {
    text += fencing_clause(view, lost->id);
  } else {
    text = formatted("{}; {}could not be fenced", silent_host_text(host->address, lost->name), text);
  }
  return Finding{Code::fencing_needs_person,
                 Severity::error,
                 "",
                 lost->name,
                 std::move(text),
                 formatted("make sure that {0} is off, and not just cut off{1}; then: duet stonith confirm {0}",
                           lost->name, host == nullptr ? "" : " with its host")};
}

std::string headline_of(const Finding& reason) {
  return reason.code == Code::fencing_needs_person ? reason.text_with_fix() : std::string{reason.text};
}

std::optional<Finding> call_among(const std::vector<Finding>& reasons) {
  const auto call = std::ranges::find(reasons, Code::fencing_needs_person, &Finding::code);
  return call == reasons.end() ? std::nullopt : std::optional{*call};
}

}  // namespace duet
