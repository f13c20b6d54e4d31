// SPDX-License-Identifier: Apache-2.0
// See init_on_both.hpp.
#include "cli/commands/cluster/init_on_both.hpp"

#include <algorithm>

#include "cli/change/waiting/wait.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/health/status_model.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

/// The constraints that name the service, or that make it depend on another resource through its group.
std::vector<ObjectId> ties_of_member(const ClusterConfig& config, const Group& group, const ObjectId& service) {
  std::vector<ObjectId> ids;
  for (const ColocationConstraint& tie : config.colocations) {
    const bool binds_group = outermost(config, tie.resource) == group.id && tie.score.is_infinity();
    if (binds_group || tie.resource == service || tie.with == service) ids.push_back(tie.id);
  }
  for (const OrderConstraint& tie : config.orders) {
    if (outermost(config, tie.then) == group.id || tie.first == service) ids.push_back(tie.id);
  }
  return ids;
}

/// Only the start of the second instance shows that the service can start without its address. If that start were put
/// off, the next failover would be the first test.
Outcome<void> check_second_start(const ClusterView& view, const Group& group, const ObjectId& service) {
  const ClusterConfig& config = view.effective;
  const auto later = [&](const std::string& why, const std::string& first) {
    return failure({.what = formatted("{} cannot be started on both nodes now", service),
                    .why = why,
                    .fix = first + "; then repeat this command",
                    .subject = service});
  };
  if (cluster_options(config).maintenance_mode) {
    return later("the cluster is in maintenance mode", "duet property set maintenance-mode=false");
  }
  for (const Node& node : config.nodes) {
    if (view.state.node(node.id).membership != Membership::joined) {
      return later(node.name + " is not online", "duet cluster start " + node.name + " --wait");
    }
    const NodeOptions options = node_options(node);
    if (options.maintenance) return later(node.name + " is in maintenance", "duet node unmaintenance " + node.name);
    if (options.standby) return later(node.name + " is in standby", "duet node unstandby " + node.name);
  }
  for (const ObjectId& id : group.members) {
    const ResourceOptions options = resource_options(config, *config.primitive(id));
    const auto owner_of = [&](const char* setting) { return group.meta.contains(setting) ? group.id : id; };
    if (options.stopped) return later(id + " is disabled", "duet resource enable " + owner_of(target_role_name));
    if (options.maintenance) {
      return later(id + " is in maintenance", "duet resource meta " + owner_of("maintenance") + " maintenance=false");
    }
    if (!options.managed) return later(id + " is unmanaged", "duet resource manage " + owner_of("is-managed"));
  }
  if (standing(view, plan_of(view), {.ids = group.members}).progress == Progress::working) {
    return later(group.id + " is starting, stopping or moving", "duet status wait");
  }
  return {};
}

std::int64_t failures_of_instances(const ClusterView& view, const ObjectId& service) {
  std::int64_t sum = 0;
  if (const auto found = view.state.resources.find(service); found != view.state.resources.end()) {
    for (const auto& instance : found->second.on) sum += instance.second.fail_count();
  }
  return sum;
}

/// A rollback is refused while two instances run, and one that keeps failing runs now and then.
std::string undoing_commands(const ClusterView& before, const ObjectId& service) {
  std::string bans;
  const auto serving = active_nodes(before, {service});
  for (const Node& node : before.effective.nodes) {
    if (!std::ranges::contains(serving, node.id)) {
      bans += formatted("duet resource ban {}-clone {} --wait; ", service, node.name);
    }
  }
  return formatted("{}duet rollback {}; duet resource cleanup {}", bans, before.committed.position.index, service);
}

}  // namespace

Outcome<void> check_only_addresses(const ClusterConfig& config, const Group& group, const ObjectId& service) {
  std::vector<ObjectId> others = group.members;
  std::erase_if(others, [&](const ObjectId& id) {
    return id == service || config.primitive(id)->agent.address_parameter() != nullptr;
  });
  if (others.empty()) return {};
  return failure(
      {.what = formatted("{} cannot run on both nodes: group {} also holds {}", service, group.id, join(others, ", ")),
       .why = "the service would start before these resources, and run without them on one node",
       .fix = "leave out --on-both; it is for a service that needs nothing but its addresses",
       .subject = group.id});
}

Outcome<void> check_conversion(const ClusterView& view, const Group& group, const ObjectId& service) {
  DUET_TRY(check_only_addresses(view.effective, group, service));
  if (const auto ties = ties_of_member(view.effective, group, service); !ties.empty()) {
    return failure({.what = formatted("{} cannot run on both nodes: constraints tie it to other resources", service),
                    .why = formatted("outside group {}, they would not hold for it as they do now", group.id),
                    .fix = "leave out --on-both; or, if they are not needed: duet constraint delete " + join(ties, " "),
                    .subject = group.id});
  }
  return check_second_start(view, group, service);
}

Outcome<void> await_second_instance(Shell& shell, const ObjectId& service, const ClusterView& before, Duration limit) {
  const auto not_on_both = [&](Exit code, std::string_view fact) {
    return failure(
        {.code = code,
         .what = formatted("{} is a clone now, but {}, so it may not fail over", service, fact),
         .why = formatted("it must be able to start without the floating address; see: duet why {}", service),
         .fix = "correct the cause, or undo the change: " + undoing_commands(before, service),
         .subject = service});
  };
  shell.note(
      formatted("Waiting until {} has run on both nodes for {}.\n", service, format_duration(limits::stable_after)));
  const Instant began = shell.machine().now();
  Instant last_busy = began;
  while (true) {
    const auto view = DUET_TRY(shell.refresh(250ms));
    // systemd calls a simple unit started before its program has tried to bind.
    if (failures_of_instances(*view, service) > failures_of_instances(before, service)) {
      return not_on_both(Exit::failed, "an instance has failed");
    }
    const Instant now = shell.machine().now();
    if (standing(*view, plan_of(*view), {.ids = {service}}).progress == Progress::working) last_busy = now;
    if (last_busy - began > limit) return not_on_both(Exit::timeout, "is still starting");
    if (now - last_busy < limits::stable_after) continue;
    if (active_nodes(*view, {service}).size() == 2) return {};
    return not_on_both(Exit::failed, "has not started on the other node");
  }
}

}  // namespace duet::cli
