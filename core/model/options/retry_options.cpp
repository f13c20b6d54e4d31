// SPDX-License-Identifier: Apache-2.0
// See retry_options.hpp.
#include "core/model/options/retry_options.hpp"

#include <algorithm>

#include "core/model/config/clone.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/options/options.hpp"

namespace duet {

std::string_view why_never_retried(const ClusterConfig& config, const Primitive& primitive) {
  const auto decides_failed_start = [](const Operation& one) { return one.action == "start" && one.on_fail; };
  if (handles_storage(primitive.agent)) return "storage is never retried";
  if (is_promotable(config, primitive.id)) return "a promotable clone is never retried";
  if (resource_options(config, primitive).has_migration_threshold) return "its migration-threshold decides instead";
  if (config.operation_defaults.contains("on-fail") || std::ranges::any_of(primitive.operations, decides_failed_start))
    return "the on-fail of its start decides instead";
  if (config.properties.contains("start-failure-is-fatal"))
    return "the property start-failure-is-fatal decides instead";
  return cluster_options(config).retries_starts ? "" : "the property retry-failed-starts is false";
}

bool wants_retries(const ClusterConfig& config, const Primitive& primitive) {
  const AgentKind kind = agent_kind(primitive.agent);
  const bool by_default = is_address_or_route(kind) || kind == AgentKind::web_server;
  return resource_options(config, primitive).retries_starts.value_or(by_default) &&
         why_never_retried(config, primitive).empty();
}

}  // namespace duet
