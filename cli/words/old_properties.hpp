// SPDX-License-Identifier: Apache-2.0
// The cluster properties of Pacemaker 1.1 that have become defaults of resources or operations.
#pragma once

#include <optional>
#include <string_view>

#include "core/message/admin.hpp"

namespace duet::cli {

struct DefaultName {
  AttributeScope scope{};
  const char* name = "";
};

[[nodiscard]] inline std::optional<DefaultName> default_instead_of(std::string_view property) {
  if (property == "default-resource-stickiness") {
    return DefaultName{AttributeScope::resource_defaults, "resource-stickiness"};
  }
  if (property == "is-managed-default") return DefaultName{AttributeScope::resource_defaults, "is-managed"};
  if (property == "default-action-timeout") return DefaultName{AttributeScope::operation_defaults, "timeout"};
  return std::nullopt;
}

}  // namespace duet::cli
