// SPDX-License-Identifier: Apache-2.0
// Clones, the roles in constraints and operations, and location rules.

#include <algorithm>
#include <map>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/text.hpp"
#include "core/model/validation/validate_parts.hpp"

namespace duet::validation {

namespace {

void check_clone_meta(const Clone& clone, Findings& out) {
  for (const AttributeInfo& option : known_clone_attributes()) {
    const auto set = clone.meta.find(std::string{option.name});
    if (set == clone.meta.end()) continue;
    const auto& [name, value] = *set;
    if (!is_valid_value(option.kind, value)) {
      error(out, clone.id, formatted("{}: '{}' is not a value of {}", clone.id, escape_line(value, 80), name),
            std::string{allowed_form(option.kind)});
    } else if ((name == "globally-unique" && parse_bool(value) == true) || (name == "clone-node-max" && value != "1")) {
      error(out, clone.id, formatted("{}: {}={}: unique clones are not supported", clone.id, name, value),
            "a clone has one instance on each node; create a resource for each instance that differs");
    } else if (name.ends_with("node-max") && value == "0") {
      error(out, clone.id, formatted("{}: {}=0 is not supported", clone.id, name), "promoted-max=0");
    } else if (name == "clone-min" && value != "0" && value != "1") {
      error(out, clone.id, formatted("{}: clone-min={} would keep services down when a node fails", clone.id, value),
            "omit clone-min: one instance is enough for what is ordered after the clone");
    }
  }
}

void check_instances(const ClusterConfig& config, const Clone& clone, Findings& out) {
  const CloneOptions options = clone_options(config, clone);
  for (const ObjectId& id : primitives_of(config, clone.child)) {
    const Primitive* primitive = config.primitive(id);
    if (primitive == nullptr) continue;
    if (primitive->agent.standard != "ocf") {
      if (options.promotable) {
        error(out, clone.id, formatted("{} cannot be promotable: only OCF agents have roles", id),
              formatted("duet resource clone {}", clone.child));
      } else if (options.notify && id == clone.child) {
        warning(out, clone.id, formatted("{}: notify=true has no effect: only OCF agents are notified", clone.id));
      }
      continue;
    }
    const auto watches_promoted = [](const Operation& operation) {
      return operation.is_recurring_monitor() && operation.enabled && role_of(operation) == ResourceRole::promoted;
    };
    if (options.promotable && std::ranges::none_of(primitive->operations, watches_promoted)) {
      warning(out, id, formatted("{}: the promoted instance is not monitored", id),
              formatted("duet resource op add {} monitor interval=11s role=Promoted", id));
    }
  }
}

void check_children(const ClusterConfig& config, Findings& out) {
  std::map<std::string_view, std::string_view> owners;
  for (const Clone& clone : config.clones) {
    if (config.primitive(clone.child) == nullptr && config.group(clone.child) == nullptr) {
      error(out, clone.id,
            formatted("clone {}: '{}' is neither a resource nor a group", clone.id, escape_line(clone.child, 80)));
    } else if (const Group* group = config.group_of(clone.child)) {
      const bool has_address = std::ranges::any_of(group->members, [&](const ObjectId& id) {
        return config.primitive(id) != nullptr && config.primitive(id)->agent.address_parameter() != nullptr;
      });
      error(out, clone.id, formatted("{} cannot be both cloned and a member of group {}", clone.child, group->id),
            has_address ? "a floating address runs on one node; --on-both clones only the service: duet init --help"
                        : formatted("clone the whole group: duet resource clone {}", group->id));
    } else if (const auto [owner, is_first] = owners.emplace(clone.child, clone.id); !is_first) {
      error(out, clone.id, formatted("{} is already cloned as {}", clone.child, owner->second));
    }
    check_clone_meta(clone, out);
    check_instances(config, clone, out);
  }
}

void require_roles(const ClusterConfig& config, const ObjectId& constraint, const ObjectId& resource,
                   std::string_view word, Findings& out) {
  if (is_promotable(config, resource)) return;
  error(out, constraint, formatted("constraint {} says '{}', but {} is not promotable", constraint, word, resource),
        formatted("duet resource promotable {}", resource));
}

void check_roles(const ClusterConfig& config, Findings& out) {
  const auto role = [&](const ObjectId& constraint, const ObjectId& resource, ResourceRole named) {
    if (named != ResourceRole::started) require_roles(config, constraint, resource, to_string(named), out);
  };
  const auto action = [&](const ObjectId& constraint, const ObjectId& resource, OrderAction named) {
    if (named >= OrderAction::promote) require_roles(config, constraint, resource, to_string(named), out);
  };
  for (const LocationConstraint& item : config.locations) role(item.id, item.resource, item.role);
  for (const LocationRule& item : config.rules) role(item.id, item.resource, item.role);
  for (const OrderConstraint& item : config.orders) {
    action(item.id, item.first, item.first_action);
    action(item.id, item.then, item.then_action);
  }
  for (const ColocationConstraint& item : config.colocations) {
    role(item.id, item.resource, item.role);
    role(item.id, item.with, item.with_role);
    if (item.role == ResourceRole::unpromoted ||
        (item.with_role == ResourceRole::unpromoted && item.score.is_minus_infinity())) {
      error(out, item.id, formatted("constraint {}: this use of the unpromoted role is not supported", item.id),
            "say where the promoted role belongs instead");
    }
  }
}

void check_demote_on_fail(const ClusterConfig& config, Findings& out) {
  for (const Primitive& primitive : config.primitives) {
    for (const Operation& operation : primitive.operations) {
      const bool of_promoted = operation.action == "monitor" && role_of(operation) == ResourceRole::promoted;
      if (operation.on_fail != OnFail::demote || operation.action == "promote" || of_promoted) continue;
      error(out, primitive.id, formatted("{}: on-fail=demote is not valid for {}", primitive.id, operation.action),
            "use it for promote, or for a monitor with role=Promoted");
    }
  }
  const auto by_default = config.operation_defaults.find("on-fail");
  if (by_default != config.operation_defaults.end() && enum_from_text<OnFail>(by_default->second) == OnFail::demote) {
    error(out, "op defaults", "on-fail=demote cannot be a default", "set it for promote or the promoted monitor");
  }
}

void check_rules(const ClusterConfig& config, Findings& out) {
  for (const LocationRule& item : config.rules) {
    const auto rule = parse_rule(item.expression);
    if (rule) continue;
    const Error& bad = rule.error();
    error(out, item.id, formatted("constraint {}: {}: {}", item.id, bad.what, bad.why), bad.fix);
  }
}

}  // namespace

void check_clones(const ClusterConfig& config, Findings& out) {
  check_children(config, out);
  check_roles(config, out);
  check_demote_on_fail(config, out);
  check_rules(config, out);
}

}  // namespace duet::validation
