// SPDX-License-Identifier: Apache-2.0
// property: options of the cluster.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/checks/change_review.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/old_properties.hpp"
#include "cli/words/words.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/lone_start.hpp"
#include "core/model/options/meta_options.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/without_effect.hpp"

namespace duet::cli {

namespace {

const PropertyInfo* find_property(std::string_view name) {
  const auto& known = known_properties();
  const auto found = std::find_if(known.begin(), known.end(), [&](const PropertyInfo& property) {
    return property.name == name || (!property.alias.empty() && property.alias == name);
  });
  return found == known.end() ? nullptr : &*found;
}

bool is_of_pacemaker(std::string_view name) {
  return tuning_property(name) != nullptr || default_instead_of(name);
}

/// E04
std::unexpected<Failure> no_property(std::string_view name, std::string_view value = {}) {
  std::vector<std::string> names;
  for (const auto& property : known_properties()) names.emplace_back(property.name);
  std::string guess = did_you_mean(name, names);
  // For "maintenance", the property maintenance-mode is the better guess.
  const MetaOption* meta = guess.empty() ? meta_option(name) : nullptr;
  const bool of_resources = meta != nullptr && !meta->is_of_primitive();
  if (of_resources || may_be_operation_default(name)) {
    guess = formatted("it is a default: duet resource {}defaults", of_resources ? "" : "op ");
    if (!value.empty()) guess += " update " + on_one_line(shell_word(formatted("{}={}", name, value)));
  }
  return failure({.code = Exit::failed,
                  .id = "E04",
                  .what = formatted("no property {}", cited(name)),
                  .fix = guess.empty() ? "all: duet property describe" : guess,
                  .subject = std::string{name.substr(0, 64)}});
}

/// The allowed form, if the value has another.
std::string wrong_property_value(const PropertyInfo& property, const std::string& value) {
  if (value.empty()) return {};
  if (property.default_value == "auto") return parse_bool(value) ? "" : "true, false or auto";
  if (property.type == "boolean") return parse_bool(value) ? "" : "true or false";
  if (property.type == "score") return Score::parse(value) ? "" : "a whole number or INFINITY";
  if (property.type == "duration") return parse_duration(value) ? "" : "a time: 30s, 2min, 500ms, 1h";
  for (const auto choice : split(property.type, '|')) {
    if (choice == ascii_lower(value)) return {};
  }
  std::vector<std::string> choices;
  for (const auto choice : split(property.type, '|')) choices.emplace_back(choice);
  return "one of: " + join(choices, ", ");
}

std::string value_of(const ClusterConfig& config, const PropertyInfo& property) {
  for (const auto name : {property.name, property.alias}) {
    const auto found = config.properties.find(std::string{name});
    if (found != config.properties.end()) return found->second;
  }
  return {};
}

/// `values` may have properties that have become defaults.
Outcome<Exit> change_properties(Shell& shell, const Invocation& call, Attributes values) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::vector<ConfigEdit> edits;
  std::erase_if(values, [&](const auto& entry) {
    const auto successor = default_instead_of(entry.first);
    if (!successor) return false;
    shell.note(formatted("Note: {} is stored as the default {}\n", entry.first, successor->name));
    edits.emplace_back(SetAttributes{successor->scope, {{successor->name, entry.second}}});
    return true;
  });
  const bool same =
      edits.empty() && std::all_of(values.begin(), values.end(), [&](const auto& entry) {
        const PropertyInfo* known = find_property(entry.first);
        return value_of(config, known != nullptr ? *known : PropertyInfo{entry.first, {}, {}, {}, {}}) == entry.second;
      });
  const auto fencing = values.find("stonith-enabled");
  if (fencing != values.end() && !parse_bool(fencing->second).value_or(true)) warn_of_disabled_fencing(shell, config);
  if (const auto lone = values.find(lone_start_property); lone != values.end() && parse_bool(lone->second) == true) {
    shell.warn(
        "a node that starts alone will power its peer off, even one that is serving behind a network fault, and may "
        "then run with outdated data and configuration",
        "to wait for an administrator instead: duet property unset lone-start");
  }
  if (same && !may_be_behind(*view) && !call.has("dry-run") && !call.has("wait")) return unchanged(shell);
  if (!values.empty()) edits.emplace_back(SetAttributes{AttributeScope::properties, std::move(values)});
  return submit(shell, call, {.body = std::move(edits)});
}

}  // namespace

Outcome<Exit> property_set(Shell& shell, const Invocation& call) {
  auto typed = DUET_TRY(parse_attributes(call.args));
  Attributes values;
  for (const auto& [name, value] : typed) {
    if (is_of_pacemaker(name)) {
      values[name] = value;
      continue;
    }
    const PropertyInfo* property = find_property(name);
    if (property == nullptr) return no_property(name, value);
    if (property->default_value == "auto" && ascii_lower(value) == "auto") {
      values[std::string{property->name}] = "";  // the default is stored as no value
      continue;
    }
    const std::string allowed = wrong_property_value(*property, value);
    if (!allowed.empty()) {
      return failure({.code = Exit::usage,
                      .what = formatted("{} is not a value of {}", cited(value), property->name),
                      .fix = allowed,
                      .subject = std::string{property->name}});
    }
    values[std::string{property->name}] = value;
  }
  return change_properties(shell, call, std::move(values));
}

Outcome<Exit> property_unset(Shell& shell, const Invocation& call) {
  Attributes values;
  for (const auto& name : call.args) {
    const PropertyInfo* property = find_property(name);
    if (property == nullptr && !is_of_pacemaker(name)) return no_property(name);
    values[property != nullptr ? std::string{property->name} : name] = "";
  }
  return change_properties(shell, call, std::move(values));
}

namespace {

/// The named properties in the order of the table; all of them without a name. E04
Outcome<std::vector<const PropertyInfo*>> named_properties(const std::vector<std::string>& names) {
  std::vector<const PropertyInfo*> wanted;
  for (const auto& name : names) {
    if (find_property(name) == nullptr) return no_property(name);
  }
  for (const auto& property : known_properties()) {
    const bool named = std::any_of(names.begin(), names.end(),
                                   [&](const std::string& name) { return find_property(name) == &property; });
    if (names.empty() || named) wanted.push_back(&property);
  }
  return wanted;
}

}  // namespace

Outcome<Exit> property_show(Shell& shell, const Invocation& call) {
  if (call.has("defaults")) return property_defaults(shell, call);
  std::vector<std::string> own = call.args;
  std::erase_if(own, [](const std::string& name) { return tuning_property(name) != nullptr; });
  auto wanted = DUET_TRY(named_properties(own));
  if (own.empty() && !call.args.empty()) wanted.clear();
  auto view = DUET_TRY(shell.view());
  const bool defaults = call.has("all") || !call.args.empty();
  ClusterConfig shown = without_content(view->effective);
  Attributes values;  // of those that are not set, too
  std::string text = "Cluster Properties:\n";
  for (const auto* property : wanted) {
    const std::string name{property->name};
    const std::string value = value_of(view->effective, *property);
    if (!value.empty()) {
      text += formatted(" {}: {}\n", name, escape_line(value));
      shown.properties[name] = value;
    } else if (defaults) {
      text += formatted(" {}: {} (default)\n", name, property->default_value);
    }
    if (!value.empty() || defaults) values[name] = value.empty() ? std::string{property->default_value} : value;
  }
  for (const auto& [name, value] : view->effective.properties) {
    if (tuning_property(name) == nullptr || (!call.args.empty() && !std::ranges::contains(call.args, name))) continue;
    text += formatted(" {}: {}\n", name, escape_line(value));
    values[name] = shown.properties[name] = value;
  }
  if (shell.format == Format::cmd) {
    print_commands(shell, shown);
  } else {
    shell.out(shell.format == Format::json ? names_json("duet.properties/1", "properties", values) : text);
  }
  return Exit::ok;
}

Outcome<Exit> property_defaults(Shell& shell, const Invocation& call) {
  auto wanted = DUET_TRY(named_properties(call.args));
  if (shell.format == Format::cmd) return usage_failure("defaults cannot be shown as commands", "text or json");
  Attributes values;
  std::string text;
  for (const auto* property : wanted) {
    values.emplace(property->name, property->default_value);
    text += formatted("{}={}\n", property->name, property->default_value);
  }
  shell.out(shell.format == Format::json ? names_json("duet.properties/1", "properties", values) : text);
  return Exit::ok;
}

Outcome<Exit> property_describe(Shell& shell, const Invocation& call) {
  auto wanted = DUET_TRY(named_properties(call.args));
  if (shell.format == Format::json) {
    shell.out(property_descriptions_json(wanted));
    return Exit::ok;
  }
  for (const auto* property : wanted) {
    shell.out(formatted("{}\n  {}\n  Allowed: {}\n  Default: {}\n", property->name, property->help, property->type,
                        property->default_value));
    if (!property->alias.empty()) shell.out(formatted("  Also: {}\n", property->alias));
  }
  return Exit::ok;
}

}  // namespace duet::cli
