// SPDX-License-Identifier: Apache-2.0
// See secret_use.hpp.
#include "core/message/secret_use.hpp"

#include <algorithm>

#include "core/model/reports/finding_codes.hpp"

namespace duet {

namespace {

/// Calls `visit` with the place and the value of each parameter.
template <class Config, class Visit>
void visit_parameters(Config& config, Visit visit) {
  const auto each = [&](const std::string& owner, auto& parameters) {
    for (auto& [name, value] : parameters) visit(owner + name, value);
  };
  for (auto& primitive : config.primitives) each("resources/" + primitive.id + '/', primitive.parameters);
  for (auto& device : config.devices) each("devices/" + device.id + '/', device.parameters);
  for (auto& alert : config.alerts) {
    each("alerts/" + alert.id + '/', alert.options);
    for (auto& recipient : alert.recipients) each("recipients/" + recipient.id + '/', recipient.options);
  }
}

void add_references(const ConfigEntry& entry, SecretReferences& references) {
  references.merge(references_of(entry.config));
  if (entry.unconfirmed) references.merge(references_of(entry.unconfirmed->before));
}

bool knows_its_configuration(const ClusterView& view) {
  if (std::ranges::contains(view.warnings, Code::store_corrupt, &Finding::code)) return false;
  const auto self = view.state.nodes.find(view.self);
  // Each new store begins with an empty commit 1.
  return view.committed.position.index > 1 ||
         (self != view.state.nodes.end() && self->second.membership == Membership::joined);
}

}  // namespace

std::vector<Attributes*> parameters_in(AdminRequest& request) {
  if (auto* action = std::get_if<ClusterAction>(&request.body)) {
    auto* const trial = std::get_if<TryDevice>(action);
    return trial != nullptr ? std::vector{&trial->device.parameters} : std::vector<Attributes*>{};
  }
  std::vector<Attributes*> found;
  for (ConfigEdit& edit : std::get<std::vector<ConfigEdit>>(request.body)) {
    if (auto* resource = std::get_if<CreateResource>(&edit)) found.push_back(&resource->primitive.parameters);
    if (auto* update = std::get_if<UpdateResource>(&edit)) found.push_back(&update->parameters);
    if (auto* device = std::get_if<CreateDevice>(&edit)) found.push_back(&device->device.parameters);
    if (auto* set = std::get_if<SetAlert>(&edit)) {
      found.push_back(&set->alert.options);
      for (AlertRecipient& recipient : set->alert.recipients) found.push_back(&recipient.options);
    }
  }
  return found;
}

std::map<std::string, std::string*> parameters_by_place(ClusterConfig& config) {
  std::map<std::string, std::string*> values;
  visit_parameters(config, [&](const std::string& place, std::string& value) { values[place] = &value; });
  return values;
}

Attributes references_by_place(const ClusterConfig& config) {
  Attributes references;
  visit_parameters(config, [&](const std::string& place, const std::string& value) {
    if (is_secret_reference(value)) references[place] = value;
  });
  return references;
}

SecretReferences references_of(const ClusterConfig& config) {
  SecretReferences references;
  for (const auto& [place, reference] : references_by_place(config)) references.insert(reference);
  return references;
}

std::optional<SecretReferences> present_secrets(const ClusterView& view) {
  if (!knows_its_configuration(view)) return std::nullopt;
  SecretReferences references = references_of(view.effective);
  add_references(view.committed, references);
  if (view.state.prepared) add_references(view.state.prepared->entry, references);
  // An emergency change that has no effect now may have one on the configuration that the peer brings.
  std::vector<AdminRequest> overrides = view.overrides;
  for (AdminRequest& request : overrides) {
    for (const Attributes* parameters : parameters_in(request)) {
      for (const auto& [name, value] : *parameters) {
        if (is_secret_reference(value)) references.insert(value);
      }
    }
  }
  return references;
}

}  // namespace duet
