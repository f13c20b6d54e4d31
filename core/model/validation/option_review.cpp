// SPDX-License-Identifier: Apache-2.0
// See option_review.hpp. What validate() warns of already is not repeated, except for unreadable values.
#include "core/model/validation/option_review.hpp"

#include <algorithm>
#include <array>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/options/meta_options.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/retry_options.hpp"
#include "core/model/options/service_check.hpp"
#include "core/model/options/without_effect.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/similar.hpp"
#include "core/model/text.hpp"

namespace duet {

namespace {

template <class List>
bool is_listed(const List& names, std::string_view name) {
  return std::ranges::contains(names, name);
}

const AttributeInfo* option_named(std::span<const AttributeInfo> options, std::string_view name) {
  const auto found = std::ranges::find(options, name, &AttributeInfo::name);
  return found == options.end() ? nullptr : &*found;
}

bool is_zero_time(std::string_view value) {
  const auto time = parse_duration(value);
  return time && *time == Duration{0};
}

class OptionReview {
 public:
  explicit OptionReview(const ClusterConfig& config) : config_{config} {}

  std::vector<Finding> run() {
    properties();
    constraints();
    operation_defaults();
    resource_meta("resource defaults", config_.resource_defaults);
    for (const Group& group : config_.groups) group_meta(group);
    for (const Clone& clone : config_.clones) resource_meta(clone.id, clone.meta);
    for (const Primitive& primitive : config_.primitives) {
      resource_meta(primitive.id, primitive.meta);
      for (const Operation& operation : primitive.operations) resource_operation(primitive, operation);
    }
    for (const FenceDevice& device : config_.devices) {
      device_meta(device);
      device_operations(device);
    }
    return std::move(found_);
  }

 private:
  /// `owner` is empty for cluster-wide options.
  void unreadable(std::string_view owner, std::string_view name, std::string_view value, std::string_view allowed) {
    found_.push_back(
        {Code::value_invalid, Severity::error, std::string{owner.empty() ? name : owner}, "",
         formatted("{}{}'{}' is not a value of {}", owner, owner.empty() ? "" : ": ", escape_line(value, 80), name),
         std::string{allowed}, std::string{name}});
  }

  void no_effect(std::string_view owner, std::string_view what, std::string_view why, std::string fix = {}) {
    found_.push_back({Code::config_doubtful, Severity::warning, std::string{owner}, "",
                      formatted("{}: {} has no effect: {}", owner, escape_line(what, 120), why), std::move(fix)});
  }

  void check_value(std::string_view owner, const AttributeInfo& option, std::string_view value) {
    if (!is_valid_value(option.kind, value)) unreadable(owner, option.name, value, allowed_form(option.kind));
  }

  void constraints() {
    const auto of_device = [&](const auto& item) {
      if (config_.device(item.resource) == nullptr) return;
      no_effect(item.id, "the location of a fence device", "each node uses a device to fence the other, never itself");
    };
    const auto in_group = [&](const ObjectId& id, bool repeats) {
      if (repeats) no_effect(id, "the constraint", "it repeats what the group says");
    };
    std::ranges::for_each(config_.locations, of_device);
    std::ranges::for_each(config_.rules, of_device);
    for (const ColocationConstraint& item : config_.colocations) in_group(item.id, repeats_group(config_, item));
    for (const OrderConstraint& item : config_.orders) in_group(item.id, is_implied_by_group(config_, item));
  }

  void properties() {
    for (const auto& [name, value] : config_.properties) {
      const TuningProperty* tuning = tuning_property(name);
      if (tuning != nullptr && tuning->accepts(value)) no_effect("properties", name, tuning->why);
    }
    for (const PropertyInfo& property : known_properties()) {
      const auto set = config_.properties.find(std::string{property.name});
      if (set == config_.properties.end()) continue;
      if (property.type == "boolean") check_value({}, {property.name, ValueKind::boolean, {}, {}}, set->second);
      if (property.type == "duration") check_value({}, {property.name, ValueKind::duration, {}, {}}, set->second);
      if (property.type == "score") check_value({}, {property.name, ValueKind::number, {}, {}}, set->second);
      if (property.name == "stonith-timeout" && is_zero_time(set->second)) {
        no_effect("properties", "stonith-timeout=0", "the default applies");
      }
    }
  }

  void operation_defaults() {
    constexpr std::string_view owner = "op defaults";
    for (const auto& [name, value] : config_.operation_defaults) {
      if (!may_be_operation_default(name)) continue;
      check_value({}, *option_named(known_operation_options(), name), value);
      if (name == "timeout" && is_zero_time(value)) no_effect(owner, "timeout=0", "the built-in default applies");
      if (name == "record-pending") record_pending(owner, value);
      if (name == "on-fail") on_fail_fence(owner, "on-fail=fence", enum_from_text<OnFail>(value));
    }
  }

  void record_pending(std::string_view owner, std::string_view value) {
    if (parse_bool(value).value_or(true)) return;
    no_effect(owner, "record-pending=false", "pending operations are always shown");
  }

  void on_fail_fence(std::string_view owner, std::string_view what, std::optional<OnFail> rule) {
    if (rule != OnFail::fence || cluster_options(config_).stonith_enabled) return;
    no_effect(owner, what, "stonith-enabled is false, so the resource is stopped or blocked instead");
  }

  /// Descriptions and tags are only informational, and `resource utilization` has its own warning.
  static bool is_note(std::string_view name) {
    return name == "description" || name.starts_with("utilization.") || name.starts_with("tag.");
  }

  void unknown_meta(std::string_view owner, const std::string& name) {
    std::vector<std::string_view> known;
    for (const AttributeInfo& option : known_meta_attributes()) known.push_back(option.name);
    if (is_note(name) || !nearest(name, known).empty()) return;  // validate() reports a misspelling
    const bool of_operation = option_named(known_operation_options(), name) != nullptr;
    no_effect(owner, formatted("meta attribute '{}'", name), "duet does not know it and only passes it to OCF agents",
              of_operation ? formatted("it is an option of operations: op ACTION {}=...", name)
                           : "the known ones: man duet-options");
  }

  void clone_option(std::string_view owner, const std::string& name) {
    if (config_.clone(owner) != nullptr || owner == "resource defaults") return;
    if (const Group* group = config_.group_of(owner); group != nullptr && name == "ordered")
      return no_effect(owner, name, "it is an option of groups and clones",
                       formatted("duet resource meta {} ordered=...", group->id));
    const Clone* clone = config_.clone_around(owner);
    no_effect(owner, formatted("meta attribute '{}'", name), "it is an option of clones",
              clone != nullptr ? formatted("duet resource meta {} {}=...", clone->id, name)
                               : formatted("duet resource clone {} {}=...", owner, name));
  }

  [[nodiscard]] bool cannot_migrate(std::string_view owner) const {
    const Primitive* primitive = config_.primitive(owner);
    return config_.clone(owner) != nullptr || config_.clone_around(owner) != nullptr ||
           (primitive != nullptr && primitive->agent.standard != "ocf");
  }

  void primitive_option(std::string_view owner, const MetaOption& option, std::string_view value) {
    const std::string_view name = option.info.name;
    if (!option.allows(value)) return unreadable(owner, name, value, option.allowed());
    const Primitive* primitive = config_.primitive(owner);
    std::string_view why = primitive == nullptr ? "it is not inherited; set it on the resource itself" : "";
    if (option.scope == MetaScope::check) why = why_check_is_idle(config_, owner, name);
    if (option.scope == MetaScope::address && (primitive == nullptr || primitive->agent.address_parameter() == nullptr))
      why = "set it on the floating address itself: IPaddr2, IPaddr or IPv6addr";
    if (!why.empty()) no_effect(owner, name, why);
  }

  void script_line(std::string_view owner, const std::string& name, std::string_view value) {
    if (const auto fault = script_meta_fault(name, value)) {
      unreadable(owner, name, value, fault->fix.empty() ? fault->what : formatted("{}; {}", fault->what, fault->fix));
    } else if (config_.primitive(owner) == nullptr && config_.group(owner) == nullptr) {
      no_effect(owner, name, "it is not inherited; set it on the resource itself");
    }
  }

  void resource_meta(std::string_view owner, const Attributes& meta) {
    for (const auto& [name, value] : meta) {
      const MetaOption* option = meta_option(name);
      if (is_script_meta(name)) {
        script_line(owner, name, value);
      } else if (option == nullptr) {
        if (name != temporary_stop_name) unknown_meta(owner, name);
      } else if (option->scope == MetaScope::clone) {
        clone_option(owner, name);
      } else if (option->scope == MetaScope::group && option->allows(value) && config_.group(owner) == nullptr) {
        no_effect(owner, name, "it is not inherited; set it on the group itself");
      } else if (option->is_of_primitive()) {
        primitive_option(owner, *option, value);
      } else if (name == target_role_name && parse_role(value) > ResourceRole::started &&
                 !is_promotable(config_, owner)) {
        unreadable(owner, name, value, "Started or Stopped");
      } else if (name == "allow-migrate" && parse_bool(value) == true && cannot_migrate(owner)) {
        no_effect(owner, name, "only resources with an OCF agent migrate, and none of a clone");
      } else if (name == "migration-threshold" && value.starts_with('-')) {
        unreadable(owner, name, value, "0, a positive whole number or INFINITY");
      } else if (!option->allows(value)) {
        unreadable(owner, name, value, option->allowed());
      } else if (name == stateless_mark_name && !requires_no_fencing(meta)) {
        no_effect(owner, name, "it only confirms requires=nothing or quorum of the same object");
      } else if (name == retry_name && parse_bool(value) == true && config_.primitive(owner) != nullptr) {
        if (const auto why = why_never_retried(config_, *config_.primitive(owner)); !why.empty())
          no_effect(owner, name, why);
      } else if (name == failback_delay_name && clone_options(config_, owner)) {
        no_effect(owner, name, "clones and their roles do not wait; set it on the address or its group");
      }
    }
  }

  void group_meta(const Group& group) {
    Attributes meta = group.meta;
    const auto ordered = meta.extract("ordered");
    resource_meta(group.id, meta);
    if (ordered && parse_bool(ordered.mapped()).value_or(true) != is_ordered(group)) {
      no_effect(group.id, "ordered=" + ordered.mapped(),
                formatted("in a stored configuration or a file, only {} counts", members_ordered_name),
                formatted("duet resource meta {} ordered={}", group.id, !is_ordered(group)));
    }
    if (is_ordered(group) || group.members.size() < 2) return;
    for (const ObjectId& id : group.members) {
      const Primitive* member = config_.primitive(id);
      if (member == nullptr || member->agent.address_parameter() != nullptr) continue;
      found_.push_back({Code::config_doubtful, Severity::warning, group.id, "",
                        formatted("{}: {} starts and stops together with the other members; if one needs another, a "
                                  "start can fail, and a failed stop has the node fenced",
                                  group.id, id),
                        formatted("duet resource meta {} ordered=true", group.id)});
    }
  }

  void device_meta(const FenceDevice& device) {
    constexpr std::array<std::string_view, 3> effective{target_role_name, "priority", "provides"};
    for (const auto& [name, value] : device.meta) {
      if (is_note(name)) continue;
      if (!is_listed(effective, name)) {
        no_effect(device.id, formatted("meta attribute '{}'", name),
                  "a fence device is not started, stopped or placed like a resource");
      } else if (const AttributeInfo* option = option_named(known_meta_attributes(), name)) {
        check_value(device.id, *option, value);
      }
    }
  }

  void resource_operation(const Primitive& primitive, const Operation& operation) {
    constexpr std::array<std::string_view, 3> called{"start", "stop", "monitor"};
    constexpr std::array<std::string_view, 3> of_clones{"promote", "demote", "notify"};
    constexpr std::array<std::string_view, 4> of_ocf{"migrate_to", "migrate_from", "reload", "reload-agent"};
    const std::string& owner = primitive.id;
    if (is_listed(of_ocf, operation.action)) {
      if (primitive.agent.standard != "ocf") {
        return no_effect(owner, "operation " + operation.action, "duet runs it only for OCF agents");
      }
    } else if (is_listed(of_clones, operation.action)) {
      if (config_.clone_around(owner) == nullptr) {
        return no_effect(owner, "operation " + operation.action, "it is run only once the resource is cloned");
      }
    } else if (!is_listed(called, operation.action)) {
      return no_effect(owner, "operation " + operation.action, "duet never runs it");
    }
    const auto of = [&](std::string_view option) { return formatted("{} of {}", option, operation.action); };
    constexpr std::string_view only_recurring = "it applies only to a recurring monitor";
    const bool recurs = operation.is_recurring_monitor();
    if (!operation.enabled && !recurs) no_effect(owner, of("enabled=false"), only_recurring);
    on_fail_fence(owner, of("on-fail=fence"), operation.on_fail);
    for (const auto& [name, value] : operation.extra) {
      if (name == "role" && !recurs) no_effect(owner, of(name), only_recurring);
      if (name == "interval-origin") no_effect(owner, of(name), "an interval counts from the end of the previous run");
      if (name == "record-pending") {
        check_value(owner, *option_named(known_operation_options(), name), value);
        record_pending(owner, value);
      }
      if (name != "OCF_CHECK_LEVEL") continue;
      if (value.empty() || value.size() > 9 || value.find_first_not_of("0123456789") != std::string::npos) {
        unreadable(owner, name, value, "a whole number that the agent defines, such as 0, 10 or 20");
      } else if (!recurs || primitive.agent.standard != "ocf") {
        no_effect(owner, of(name), "it applies only to a recurring monitor of an OCF agent");
      }
    }
  }

  void device_operations(const FenceDevice& device) {
    constexpr std::string_view why = "a fence device has one recurring monitor, with an interval and a timeout";
    const auto used =
        std::ranges::find_if(device.operations.rbegin(), device.operations.rend(), &Operation::is_recurring_monitor);
    for (const Operation& operation : device.operations) {
      if (used == device.operations.rend() || &operation != &*used) {
        const std::string interval = " with interval " + format_duration(operation.interval);
        no_effect(device.id, "operation " + operation.action + (operation.action == "monitor" ? interval : ""), why);
        continue;
      }
      if (!operation.enabled) no_effect(device.id, "enabled=false of monitor", why);
      if (operation.on_fail) no_effect(device.id, "on-fail of monitor", why);
      for (const auto& [name, value] : operation.extra) {
        if (!is_note(name)) no_effect(device.id, name + " of monitor", why);
      }
    }
  }

  const ClusterConfig& config_;
  std::vector<Finding> found_;
};

}  // namespace

std::vector<Finding> review_options(const ClusterConfig& config) {
  return OptionReview{config}.run();
}

}  // namespace duet
