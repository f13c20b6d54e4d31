// SPDX-License-Identifier: Apache-2.0
// crm_attribute, crm_master and attrd_updater.

#include <algorithm>

#include "agents/tools/tool.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/state/agent_calls.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::tools {

namespace {

std::string given_or(const GivenOptions& given, char letter, const std::string& otherwise = {}) {
  const auto found = given.find(letter);
  return found == given.end() ? otherwise : found->second;
}

/// A transient attribute ends when its node is known to be down.
const AttributeState* known_attribute(const ClusterView& view, const AttributeKey& key) {
  const auto found = view.state.attributes.find(key);
  if (found == view.state.attributes.end()) return nullptr;
  const auto node = view.state.nodes.find(key.node);
  const bool is_down = key.node != view.self && node != view.state.nodes.end() && node->second.evidence;
  return ends_with_boot(key.kind) && is_down ? nullptr : &found->second;
}

/// Refuses names that are configuration settings or requests. Written as an agent's attribute, they have no effect.
Result<void> check_writable(const AttributeKey& key) {
  const auto refuse = [&](std::string fix) {
    return fail(Errc::refused, formatted("{} cannot be set with this program", key.name), {}, std::move(fix));
  };
  if (key.kind == AttributeKind::cluster) {
    const auto is_it = [&](const PropertyInfo& property) {
      return property.name == key.name || property.alias == key.name;
    };
    return std::ranges::any_of(known_properties(), is_it) ? refuse("use: duet property set NAME=VALUE")
                                                          : Result<void>{};
  }
  if (key.name == standby_name || key.name == "maintenance") return refuse("use: duet node " + key.name);
  if (key.name == "terminate") return refuse("use: duet stonith fence NODE");
  const bool is_built_in = key.name.starts_with('#') && !key.name.starts_with(health_prefix);
  return is_built_in ? refuse("names with '#' are built in, except #health...") : Result<void>{};
}

Reply write_attribute(Cluster& cluster, const WriteAttribute& request) {
  if (auto writable = check_writable(request.key); !writable) return failed(writable.error());
  const auto written = cluster.write(request);
  return written ? Reply{} : failed(written.error());
}

Result<AttributeKind> kind_of(const GivenOptions& given, bool is_score, bool is_crm_master) {
  const std::string place = given_or(given, 'l', given_or(given, 't'));
  if (place == "reboot" || place == "status") return AttributeKind::transient;
  if (place == "forever" || place == "nodes") return AttributeKind::permanent;
  if (place == "crm_config" && !is_score) return AttributeKind::cluster;
  if (!place.empty()) return fail(Errc::invalid_argument, formatted("'{}' is not a supported lifetime or type", place));
  if (is_score && !is_crm_master) return AttributeKind::transient;
  return is_score || given.contains('N') || given.contains('z') ? AttributeKind::permanent : AttributeKind::cluster;
}

Reply query_attribute(const ClusterView& view, const AttributeKey& key, const GivenOptions& given) {
  const AttributeState* written = known_attribute(view, key);
  std::optional<std::string> value = written != nullptr ? written->in_force : std::nullopt;
  if (!value && key.kind != AttributeKind::transient) {
    const bool of_cluster = key.kind == AttributeKind::cluster;
    const Attributes& configured = of_cluster ? view.effective.properties : view.effective.node(key.node)->attributes;
    if (const auto found = configured.find(key.name); found != configured.end()) value = found->second;
  }
  if (!value && key.kind == AttributeKind::cluster && key.name == "cluster-name") value = view.effective.name;
  if (!value && given.contains('d')) value = given.at('d');
  const bool quiet = given.contains('q') || given.contains('Q');
  if (!value) return {exit_not_found, {}, quiet ? "" : formatted("{} is not set", key.name)};
  const char* scope = key.kind == AttributeKind::transient   ? "status"
                      : key.kind == AttributeKind::permanent ? "nodes"
                                                             : "crm_config";
  return {0, quiet ? *value + '\n' : formatted("scope={}  name={} value={}\n", scope, key.name, *value)};
}

Reply query_updater(const ClusterView& view, const std::string& name, const Node* only) {
  Reply reply;
  bool is_used = false;
  for (const Node& node : view.effective.nodes) {
    std::string value;
    for (const AttributeKind kind : {AttributeKind::transient, AttributeKind::hidden}) {
      const AttributeState* written = known_attribute(view, {kind, node.id, name});
      is_used = is_used || written != nullptr;
      if (written != nullptr && written->newest.value) value = *written->newest.value;
    }
    if (only == nullptr || only == &node)
      reply.out += formatted("name=\"{}\" host=\"{}\" value=\"{}\"\n", name, node.name, value);
  }
  return is_used ? reply : Reply{exit_not_configured, {}, formatted("{} has never been set", name)};
}

}  // namespace

Reply crm_attribute(const Call& call, Cluster& cluster) {
  const auto given = read_options(call, {{'n', "name", true, "attr-name"},
                                         {'v', "update", true, "attr-value"},
                                         {'G', "query", false, "get-value"},
                                         {'D', "delete", false, "delete-attr"},
                                         {'N', "node", true, "node-uname"},
                                         {'l', "lifetime", true},
                                         {'t', "type", true},
                                         {'s', "set-name", true},
                                         {'d', "default", true},
                                         {'p', "promotion", false, nullptr, true},
                                         {'z', "utilization"},
                                         {'r', "resource", true},
                                         {'q', "quiet"},
                                         {'Q'},
                                         {'V', "verbose"}});
  if (!given) return failed(given.error());
  const bool is_crm_master = call.program == "crm_master";
  const bool is_score = is_crm_master || given->contains('p');
  std::string resource = given_or(*given, 'p');
  if (resource.empty()) resource = given_or(*given, 'r', given_or(*given, '\0', call.resource));
  if (is_score && resource.empty()) return {exit_usage, {}, "name the resource, or call this from its agent"};
  if (!is_score && given->contains('\0')) return {exit_usage, {}, "values are given with -v, and names with -n"};
  const std::string name =
      is_score ? promotion_score_name(resource.substr(0, resource.find(':'))) : given_or(*given, 'n');
  if (name.empty()) return {exit_usage, {}, "give the name of the attribute with -n"};
  const auto kind = kind_of(*given, is_score, is_crm_master);
  if (!kind) return failed(kind.error());
  const auto view = cluster.view();
  if (!view) return failed(view.error());
  const auto node = find_node(*view, given_or(*given, 'N'));
  if (!node) return failed(node.error());
  const AttributeKey key{*kind, *kind == AttributeKind::cluster ? NodeId{} : (*node)->id,
                         given->contains('z') ? std::string{utilization_prefix} + name : name};
  if (given->contains('D')) return write_attribute(cluster, {key, std::nullopt});
  if (given->contains('v')) return write_attribute(cluster, {key, given->at('v')});
  return query_attribute(*view, key, *given);
}

Reply attrd_updater(const Call& call, Cluster& cluster) {
  const auto given = read_options(call, {{'n', "name", true},
                                         {'U', "update", true},
                                         {'v', nullptr, true},
                                         {'B', "update-both", true},
                                         {'D', "delete"},
                                         {'Q', "query"},
                                         {'d', "delay", true},
                                         {'p', "private"},
                                         {'N', "node", true},
                                         {'A', "all"},
                                         {'S', "section", true},
                                         {'s', "set", true},
                                         {'R', "refresh"},
                                         {'Y', "update-delay"},
                                         {'l', "lifetime", true},
                                         {'q', "quiet"},
                                         {'V', "verbose"}});
  if (!given) return failed(given.error());
  if (given->contains('R')) return {};  // --refresh is a no-op: no second copy exists that could be stale
  const std::string name = given_or(*given, 'n');
  if (name.empty() || given->contains('\0')) return {exit_usage, {}, "usage: -n NAME, and -U VALUE, -D or -Q"};
  const auto delay = parse_duration(given_or(*given, 'd', "0"));
  if (!delay) return failed(delay.error());
  if (given->contains('Y')) {
    return *delay == Duration{0} ? Reply{}
                                 : Reply{exit_usage, {}, "a delay holds for one write: give it with each value"};
  }
  const auto view = cluster.view();
  if (!view) return failed(view.error());
  const auto node = find_node(*view, given_or(*given, 'N'));
  if (!node) return failed(node.error());
  AttributeKey key{AttributeKind::hidden, (*node)->id, name};
  // A private attribute stays private, even if a later call omits -p.
  if (!given->contains('p') && known_attribute(*view, key) == nullptr) key.kind = AttributeKind::transient;
  const Duration dampening = key.kind == AttributeKind::hidden ? Duration{0} : *delay;
  if (given->contains('D')) return write_attribute(cluster, {key, std::nullopt, dampening});
  if (given->contains('B')) return write_attribute(cluster, {key, given->at('B')});
  if (given->contains('U') || given->contains('v')) {
    return write_attribute(cluster, {key, given_or(*given, 'U', given_or(*given, 'v')), dampening});
  }
  return query_updater(*view, name, given->contains('A') ? nullptr : *node);
}

}  // namespace duet::tools
