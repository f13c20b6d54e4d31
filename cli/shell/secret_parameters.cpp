// SPDX-License-Identifier: Apache-2.0
// See secret_parameters.hpp.
#include "cli/shell/secret_parameters.hpp"

#include <vector>

#include "core/agentapi/kept_secrets.hpp"
#include "core/agentapi/secrets.hpp"

namespace duet::cli {

namespace {

/// Every place of a request where parameters of an agent stand.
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

}  // namespace

Outcome<void> replace_secrets(AdminRequest& request,
                              const std::function<Outcome<std::string>(const std::string&)>& keep) {
  for (Attributes* const parameters : parameters_in(request)) {
    for (auto& [name, value] : *parameters) {
      if (value.empty() || !is_secret(name) || is_secret_reference(value)) continue;
      auto reference = keep(value);
      if (!reference) return tl::unexpected(reference.error());
      value = std::move(*reference);
    }
  }
  return {};
}

}  // namespace duet::cli
