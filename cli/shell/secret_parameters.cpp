// SPDX-License-Identifier: Apache-2.0
// See secret_parameters.hpp.
#include "cli/shell/secret_parameters.hpp"

#include "core/agentapi/secrets.hpp"
#include "core/message/secret_use.hpp"

namespace duet::cli {

Outcome<void> replace_secrets(AdminRequest& request, const SecretReferences& in_use,
                              const std::function<Outcome<std::string>(KeepSecret)>& keep) {
  for (Attributes* const parameters : parameters_in(request)) {
    for (auto& [name, value] : *parameters) {
      const bool refers = is_secret_reference(value);
      if (refers ? in_use.contains(value) : value.empty() || !is_secret(name)) continue;
      auto reference = keep(refers ? KeepSecret{{}, value} : KeepSecret{value});
      if (!reference) return std::unexpected(reference.error());
      value = std::move(*reference);
    }
  }
  return {};
}

}  // namespace duet::cli
