// SPDX-License-Identifier: Apache-2.0
// The file is completed with what is there, not the other way round: so whatever the file says holds as it stands.
#include "cli/change/declared/declared.hpp"

#include <algorithm>

#include "cli/change/declared/others_work.hpp"
#include "cli/change/declared/rivals.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/formats/constraint_text.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/words/arguments.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/fencing/device_parameters.hpp"
#include "core/message/secret_use.hpp"
#include "core/model/config/alerts.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

/// Puts hidden secrets back. The first one that is not there is kept for the message.
class Secretary {
 public:
  void fill(const std::string& owner, Attributes& asked, const Attributes* now) {
    for (auto& [name, value] : asked) {
      if (value != hidden_secret || !is_secret(name)) continue;
      const auto known = now == nullptr ? Attributes::const_iterator{} : now->find(name);
      if (now != nullptr && known != now->end()) {
        value = known->second;
      } else if (missing.empty()) {
        const std::string what = formatted("{} of {}", escape_line(name, 80), escape_line(owner, 80));
        value = ask ? ask(what) : "";
        if (value.empty()) missing = what;
      }
    }
  }
  SecretSource ask;
  std::string missing = {};
};

template <class Object>
void fill_objects(Secretary& secretary, std::vector<Object>& asked, const std::vector<Object>& now) {
  for (Object& object : asked) {
    const auto old = std::find_if(now.begin(), now.end(), [&](const Object& item) { return item.id == object.id; });
    const bool there = old != now.end();
    if constexpr (requires { object.parameters; }) {
      secretary.fill(object.id, object.parameters, there ? &old->parameters : nullptr);
    }
    secretary.fill("the meta attributes of " + object.id, object.meta, there ? &old->meta : nullptr);
  }
}

/// A masked URL without a stored one that fits stays masked, which the validation refuses.
void unmask_url(std::string& asked, const std::string& now) {
  if (asked == exported_alert_value(now)) asked = now;
}

template <class Object>
void unmask_urls(Object& asked, const Object& now) {
  for (auto& [name, value] : asked.options) {
    if (now.options.contains(name)) unmask_url(value, now.options.at(name));
  }
  if constexpr (requires { asked.value; }) unmask_url(asked.value, now.value);
}

void fill_alerts(Secretary& secretary, std::vector<Alert>& asked, const ClusterConfig& now) {
  for (Alert& alert : asked) {
    const Alert* old = now.alert(alert.id);
    secretary.fill(alert.id, alert.options, old != nullptr ? &old->options : nullptr);
    if (old != nullptr) unmask_urls(alert, *old);
    for (AlertRecipient& recipient : alert.recipients) {
      const Alert* owner = alert_of_recipient(now, recipient.id);
      if (owner != nullptr)
        unmask_urls(recipient, *std::ranges::find(owner->recipients, recipient.id, &AlertRecipient::id));
      secretary.fill(recipient.id, recipient.options,
                     owner != nullptr
                         ? &std::ranges::find(owner->recipients, recipient.id, &AlertRecipient::id)->options
                         : nullptr);
    }
  }
}

/// fencing-enabled and the like are stored under their first name.
void rename_aliases(Attributes& properties) {
  for (const PropertyInfo& info : known_properties()) {
    if (info.alias.empty()) continue;
    auto second = properties.extract(std::string{info.alias});
    if (second.empty()) continue;
    second.key() = std::string{info.name};
    properties.insert(std::move(second));
  }
}

template <class Item>
void keep_missing(std::vector<Item>& file, const std::vector<Item>& now) {
  std::set<std::string_view> ids;
  for (const Item& item : file) ids.insert(item.id);
  std::vector<Item> kept;
  for (const Item& item : now) {
    bool is_replaced = ids.contains(item.id);
    if constexpr (requires { rivals(item, item); })
      is_replaced = is_replaced || std::ranges::any_of(file, [&](const Item& other) { return rivals(other, item); });
    if (!is_replaced) kept.push_back(item);
  }
  file.append_range(kept);
}

/// A member that the file puts into one of its groups leaves its old one.
void keep_groups(std::vector<Group>& file, const std::vector<Group>& now) {
  std::vector<Group> kept;
  for (Group group : now) {
    const bool there = std::any_of(file.begin(), file.end(), [&](const Group& other) { return other.id == group.id; });
    std::erase_if(group.members, [&](const ObjectId& member) {
      return std::any_of(file.begin(), file.end(),
                         [&](const Group& other) { return std::ranges::contains(other.members, member); });
    });
    if (!there && !group.members.empty()) kept.push_back(std::move(group));
  }
  file.append_range(kept);
}

void keep_rest(ClusterConfig& file, const ClusterConfig& now) {
  // insert() leaves alone what is there.
  file.properties.insert(now.properties.begin(), now.properties.end());
  file.resource_defaults.insert(now.resource_defaults.begin(), now.resource_defaults.end());
  file.operation_defaults.insert(now.operation_defaults.begin(), now.operation_defaults.end());
  for (Node& node : file.nodes) {
    const Attributes& old = now.node(node.id)->attributes;
    node.attributes.insert(old.begin(), old.end());
  }
  keep_missing(file.primitives, now.primitives);
  keep_groups(file.groups, now.groups);
  keep_missing(file.devices, now.devices);
  keep_missing(file.locations, now.locations);
  keep_missing(file.colocations, now.colocations);
  keep_missing(file.orders, now.orders);
  keep_missing(file.alerts, now.alerts);
  keep_missing(file.clones, now.clones);
  keep_missing(file.rules, now.rules);
  for (const FenceLevel& level : now.levels) {
    const bool there = std::any_of(file.levels.begin(), file.levels.end(), [&](const FenceLevel& other) {
      return other.target == level.target && other.level == level.level;
    });
    if (!there) file.levels.push_back(level);
  }
}

/// A secret that the file spells out is no change if the nodes keep that very one. Only root can tell in advance.
void refer_to_kept_secrets(Shell& shell, const ClusterConfig& now, ClusterConfig& file) {
  const Attributes references = references_by_place(now);
  if (references.empty()) return;
  const std::string kept = shell.machine().agent_secrets();
  for (const auto& [place, value] : parameters_by_place(file)) {
    const auto reference = references.find(place);
    if (reference != references.end() && !value->empty() && secret_value(kept, reference->second) == *value)
      *value = reference->second;
  }
}

/// Only the order within an action means something, and an export leaves operations out.
void keep_order_of_operations(const ClusterConfig& now, ClusterConfig& file) {
  const auto by_action = [](std::vector<Operation> operations) {
    std::ranges::stable_sort(operations, {}, &Operation::action);
    return operations;
  };
  for (Primitive& item : file.primitives) {
    const Primitive* old = now.primitive(item.id);
    if (old != nullptr && old->operations != item.operations &&
        by_action(old->operations) == by_action(item.operations))
      item.operations = old->operations;
  }
}

}  // namespace

std::set<ObjectId> resource_ids(const ClusterConfig& config) {
  std::set<ObjectId> ids;
  for (const Primitive& item : config.primitives) ids.insert(item.id);
  for (const Group& item : config.groups) ids.insert(item.id);
  for (const Clone& item : config.clones) ids.insert(item.id);
  return ids;
}

bool lacks_something(const ClusterConfig& asked, const ClusterConfig& now) {
  ClusterConfig whole = asked;
  keep_rest(whole, now);
  const auto is_gone = [&](const AlertRecipient& one) { return alert_of_recipient(asked, one.id) == nullptr; };
  const auto loses_recipient = [&](const Alert& alert) { return std::ranges::any_of(alert.recipients, is_gone); };
  return whole != asked || std::ranges::any_of(now.alerts, loses_recipient);
}

ConfigContext config_context(Shell& shell, std::vector<Node> nodes) {
  return {std::move(nodes), [&shell](const std::string& warning) { shell.warn(warning); }, shell.machine().unix_ms(),
          shell.machine().as_pcs};
}

Outcome<Declared> declared_config(Shell& shell, const ClusterConfig& now, ClusterConfig read, bool prune,
                                  const SecretSource& ask) {
  // Whatever is filled in from the cluster comes without its state, so that all of that is kept by one rule.
  const ClusterConfig plain = without_operating_state(now);
  auto file = DUET_TRY(completed_config(plain, std::move(read), ask));
  refer_to_kept_secrets(shell, now, file);
  keep_order_of_operations(now, file);
  std::set<ObjectId> defined = resource_ids(file);
  std::set<ObjectId> left;
  if (!prune) {
    const std::vector<ObjectId> own = constraint_ids(file);
    keep_rest(file, plain);
    left.insert_range(constraint_ids(file));
    for (const ObjectId& id : own) left.erase(id);
  }
  add_stateless_marks(now, file);
  std::vector<KeptState> kept = keep_others_work(now, file);
  return Declared{std::move(file), std::move(kept), {}, std::move(defined), std::move(left)};
}

Outcome<ClusterConfig> restored_config(Shell& shell, const ClusterConfig& now, const std::string& path) {
  auto read = DUET_TRY(read_config_file(path, config_context(shell, now.nodes), now));
  return completed_config(now, std::move(read.config));
}

Outcome<ClusterConfig> completed_config(const ClusterConfig& now, ClusterConfig file, const SecretSource& ask) {
  for (const Node& node : file.nodes) {
    const Node* known = now.node(node.name);
    if (known != nullptr && known->id == node.id) continue;
    return failure(
        {.code = Exit::data,
         .what = formatted("the file belongs to a different cluster: this cluster has no node '{}' with id {}",
                           escape_line(node.name, 80), node.id.get())});
  }
  file.name = now.name;
  std::sort(file.nodes.begin(), file.nodes.end(), [](const Node& a, const Node& b) { return a.id < b.id; });

  for (FenceDevice& device : file.devices) {
    const FenceDevice* stored = now.device(device.id);
    // An export of an older spelling must stay "unchanged".
    if (stored == nullptr || stored->parameters != device.parameters) normalize_device_parameters(device.parameters);
  }

  Secretary secretary{ask};
  rename_aliases(file.properties);
  secretary.fill("the properties", file.properties, &now.properties);
  secretary.fill("the resource defaults", file.resource_defaults, &now.resource_defaults);
  secretary.fill("the operation defaults", file.operation_defaults, &now.operation_defaults);
  for (Node& node : file.nodes) secretary.fill(node.name, node.attributes, &now.node(node.id)->attributes);
  fill_objects(secretary, file.primitives, now.primitives);
  fill_objects(secretary, file.groups, now.groups);
  fill_objects(secretary, file.clones, now.clones);
  fill_objects(secretary, file.devices, now.devices);
  fill_alerts(secretary, file.alerts, now);
  if (!secretary.missing.empty()) {
    return failure(
        {.code = Exit::data,
         .what = formatted("{} is masked in the file, and the cluster has no stored value for it", secretary.missing),
         .fix = "write the secret into the file (mode 0600)"});
  }
  return file;
}

}  // namespace duet::cli
