// SPDX-License-Identifier: Apache-2.0
// What can be set besides cluster properties (known_properties() in options.hpp): meta attributes of resources, options
// of operations, parameters of fence devices that are not the agent's. validate(), the command line and the manual page
// read the same tables.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace duet {

enum class ValueKind : std::uint8_t { boolean, duration, number, role, on_fail, multiple, needs, text, count };

/// The allowed form in words: "true or false".
[[nodiscard]] std::string_view allowed_form(ValueKind kind);
/// Words are compared without regard to case.
[[nodiscard]] bool is_valid_value(ValueKind kind, std::string_view value);

struct AttributeInfo {
  std::string_view name;
  ValueKind kind{};
  std::string_view default_value;  ///< what applies without it; empty: nothing does
  std::string_view help;           ///< one line
};

/// Of a resource, a group, or in the resource defaults. These and the next are rows of meta_options().
[[nodiscard]] std::span<const AttributeInfo> known_meta_attributes();
/// Of a clone, besides those.
[[nodiscard]] std::span<const AttributeInfo> known_clone_attributes();
/// Of `op ACTION name=value`.
[[nodiscard]] std::span<const AttributeInfo> known_operation_options();
/// Those of them that can be defaults of all operations.
[[nodiscard]] bool may_be_operation_default(std::string_view name);
/// Parameters of a fence device that are for the manager. ACTION stands for each of fence_agent_actions().
[[nodiscard]] std::span<const AttributeInfo> known_device_parameters();
[[nodiscard]] std::span<const std::string_view> fence_agent_actions();

}  // namespace duet
