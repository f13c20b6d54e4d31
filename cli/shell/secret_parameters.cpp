// SPDX-License-Identifier: Apache-2.0
// See secret_parameters.hpp.
#include "cli/shell/secret_parameters.hpp"

#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/message/secret_use.hpp"

namespace duet::cli {

Outcome<void> replace_secrets(AdminRequest& request, const SecretReferences& in_use,
                              const std::function<Outcome<std::string>(KeepSecret)>& keep) {
  for (Attributes* const parameters : parameters_in(request)) {
    for (auto& [name, value] : *parameters) {
      const bool refers = is_secret_reference(value);
      if (refers ? in_use.contains(value) : value.empty() || !is_secret(name)) continue;
      DUET_TRY(check_storable(name, value));
      value = DUET_TRY(keep(refers ? KeepSecret{{}, value} : KeepSecret{value}));
    }
  }
  return {};
}

Outcome<void> check_storable(std::string_view what, std::string_view secret) {
  const auto refuse = [&](const std::string& why, const char* fix) {
    return failure({.code = Exit::data,
                    .what = formatted("the secret for {} cannot be used", escape_line(what, 200)),
                    .why = why,
                    .fix = fix});
  };
  if (secret.contains('\0') || secret.starts_with("\xFF\xFE") || secret.starts_with("\xFE\xFF"))
    return refuse("it is binary data or UTF-16", "save it as one line of UTF-8 text");
  if (secret.contains('\n')) return refuse("it has several lines", "give it as one line");
  if (secret.size() <= secret_size_max) return {};
  return refuse(formatted("it is longer than {} bytes", secret_size_max),
                "use a shorter one; a key or certificate belongs in a file on both nodes, which the agent reads");
}

}  // namespace duet::cli
