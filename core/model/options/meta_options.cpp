// SPDX-License-Identifier: Apache-2.0
// See meta_options.hpp. The defaults are those of ResourceOptions and CloneOptions; tests compare.
#include "core/model/options/meta_options.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "core/model/config/group_order.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/options/tickle.hpp"
#include "core/model/state/readiness.hpp"

namespace duet {

namespace {

constexpr std::string_view list_names_form =
    "names from /etc/duet/readiness.conf on each node, separated by commas; not a path";

bool are_list_names(std::string_view /*name*/, std::string_view value) {
  const std::vector<std::string> names = listed_names(value);
  return !names.empty() && std::ranges::all_of(names, is_list_name);
}

bool is_check_value(std::string_view name, std::string_view value) {
  return check_option(name)->allows(value);
}

constexpr auto meta_rows = std::to_array<MetaOption>({
    {MetaScope::inherited,
     {"allow-migrate", ValueKind::boolean, "false",
      "true: the resource moves by its agent's migrate_to and migrate_from, without a stop, if it is "
      "healthy and all that it needs runs on both nodes"}},
    {MetaScope::inherited,
     {"allow-unhealthy-nodes", ValueKind::boolean, "false",
      "true: node-health-strategy keeps the resource off no node. A health agent needs it to report a recovery"}},
    {MetaScope::inherited,
     {"critical", ValueKind::boolean, "true",
      "If this resource cannot run on a node, the resources it is colocated with move too; false: they "
      "stay and only this resource is stopped"}},
    {MetaScope::inherited,
     {failback_delay_name, ValueKind::duration, "0s",
      "The resource returns to the node that a location constraint prefers only after that has been possible for this "
      "long"}},
    {MetaScope::inherited,
     {"failure-timeout", ValueKind::duration, "0s",
      "Failures expire after this time without a new failure; 0s: never"}},
    {MetaScope::inherited,
     {"is-managed", ValueKind::boolean, "true",
      "false: the cluster neither starts nor stops the resource, and only reports its failures"}},
    {MetaScope::inherited,
     {"maintenance", ValueKind::boolean, "false", "true: the cluster does not start, stop or monitor the resource"}},
    {MetaScope::inherited,
     {"migration-threshold", ValueKind::number, "INFINITY",
      "Number of failures on a node after which the resource is banned from that node; 0: never"}},
    {MetaScope::inherited,
     {"multiple-active", ValueKind::multiple, "stop_start",
      "What to do when the resource is found running on both nodes"}},
    {MetaScope::inherited,
     {"priority", ValueKind::number, "0",
      "Decides which resource is placed first, and which node is the preferred survivor when the nodes "
      "fence each other"}},
    {MetaScope::inherited,
     {"requires", ValueKind::needs, "fencing",
      "fencing: an unreachable node must be known to be off before the resource starts. nothing or quorum, only for "
      "a stateless service with a floating address: it starts once nobody answers for that address"}},
    {MetaScope::inherited,
     {stateless_mark_name, ValueKind::boolean, "false",
      "Set together with requires=nothing or quorum when that is typed. In a stored configuration, a backup or a CIB, "
      "those values do not count without it"}},
    {MetaScope::inherited,
     {"resource-stickiness", ValueKind::number, "0", "How strongly the resource prefers to stay on its current node"}},
    {MetaScope::inherited,
     {restart_if_hung_name, ValueKind::boolean, "true",
      "false: a haproxy, nginx or Apache that accepts none of its waiting clients is only reported"}},
    {MetaScope::inherited,
     {retry_name, ValueKind::boolean, "",
      "true: a failed start is tried again while the service runs nowhere. That is the default for addresses, routes, "
      "haproxy, nginx and Apache"}},
    {MetaScope::inherited,
     {target_role_name, ValueKind::role, "Started",
      "Stopped: the resource does not run on any node. Unpromoted: no instance of the clone is promoted"}},
    {MetaScope::group,
     {members_ordered_name, ValueKind::boolean, "true",
      "false: the members start and stop at the same time, and each restarts alone. Setting ordered on a group sets "
      "this too"}},
    {MetaScope::clone,
     {"promotable", ValueKind::boolean, "false", "true: instances are promoted according to their scores"}},
    {MetaScope::clone, {"clone-max", ValueKind::count, "2", "Number of instances in the cluster"}},
    {MetaScope::clone, {"promoted-max", ValueKind::count, "1", "Number of promoted instances in the cluster"}},
    {MetaScope::clone,
     {"notify", ValueKind::boolean, "false",
      "true: the agent is notified before and after any instance is demoted, stopped, started or promoted"}},
    {MetaScope::clone,
     {"interleave", ValueKind::boolean, "false",
      "true: an instance that is ordered after another clone waits only for the instance on its own node"}},
    {MetaScope::clone, {"ordered", ValueKind::boolean, "false", "true: instances start one after the other"}},
    {MetaScope::clone, {"master-max", ValueKind::count, "1", "Old name of promoted-max"}},
    {MetaScope::clone, {"clone-node-max", ValueKind::count, "1", "Only 1 is supported"}},
    {MetaScope::clone, {"promoted-node-max", ValueKind::count, "1", "A node has one instance, so more than 1 means 1"}},
    {MetaScope::clone, {"master-node-max", ValueKind::count, "1", "Old name of promoted-node-max"}},
    {MetaScope::clone, {"clone-min", ValueKind::count, "0", "Only 0 and 1 are supported, and mean the same"}},
    {MetaScope::clone, {"globally-unique", ValueKind::boolean, "false", "Only false is supported"}},
    {MetaScope::readiness,
     {readiness_name, ValueKind::boolean, "true",
      "false: the built-in examinations leave this resource out; its own tests and files still count"}},
    {MetaScope::readiness,
     {ready_test_name, ValueKind::text, "",
      "Names of tests in /etc/duet/readiness.conf, separated by commas. Each must exit with 0 on a node "
      "that does not run the resource"},
     list_names_form,
     are_list_names},
    {MetaScope::readiness,
     {ready_files_name, ValueKind::text, "",
      "Files that must be equal on both nodes, separated by commas: base names in the server's directory, "
      "or names in /etc/duet/readiness.conf"},
     list_names_form,
     are_list_names},
    {MetaScope::address,
     {tickle_name, ValueKind::boolean, "false",
      "true: the node that takes this floating address over resets the TCP connections that clients had with the other "
      "node, so that they do not hang"}},
});

std::vector<AttributeInfo> attributes_of_scope(MetaScope scope) {
  std::vector<AttributeInfo> found;
  for (const MetaOption& option : meta_options()) {
    if (option.scope == scope) found.push_back(option.info);
  }
  return found;
}

}  // namespace

std::span<const MetaOption> meta_options() {
  static const std::vector<MetaOption> all = [] {
    std::vector<MetaOption> rows{meta_rows.begin(), meta_rows.end()};
    for (const CheckOption& one : check_options())
      rows.push_back(
          {MetaScope::check, {one.name, ValueKind::text, one.default_value, one.help}, one.allowed, is_check_value});
    return rows;
  }();
  return all;
}

const MetaOption* meta_option(std::string_view name) {
  for (const MetaOption& option : meta_options()) {
    if (option.info.name == name) return &option;
  }
  return nullptr;
}

std::span<const AttributeInfo> known_meta_attributes() {
  static const std::vector<AttributeInfo> rows = attributes_of_scope(MetaScope::inherited);
  return rows;
}

std::span<const AttributeInfo> known_clone_attributes() {
  static const std::vector<AttributeInfo> rows = attributes_of_scope(MetaScope::clone);
  return rows;
}

}  // namespace duet
