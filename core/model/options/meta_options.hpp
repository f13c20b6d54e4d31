// SPDX-License-Identifier: Apache-2.0
// The table of meta options. A row gives an option its validation, completion and manual entry.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/model/options/option_tables.hpp"

namespace duet {

/// Where an option has an effect. Each scope is a section of duet-options(7).
enum class MetaScope : std::uint8_t {
  inherited,  ///< on a resource, group or clone, or in the defaults
  group,
  clone,
  // The others have an effect only on the primitive that has them.
  check,
  readiness,
  address,
};

struct MetaOption {
  MetaScope scope{};
  AttributeInfo info;
  /// For a value that is narrower than its ValueKind: the allowed form in words, and its test.
  std::string_view form = {};
  bool (*test)(std::string_view name, std::string_view value) = nullptr;

  [[nodiscard]] std::string_view allowed() const { return form.empty() ? allowed_form(info.kind) : form; }
  [[nodiscard]] bool allows(std::string_view value) const {
    return test != nullptr ? test(info.name, value) : is_valid_value(info.kind, value);
  }
  [[nodiscard]] bool is_of_primitive() const { return scope > MetaScope::clone; }
};

/// Includes the options of service checks, whose rows stand beside their parsers in service_check.cpp.
[[nodiscard]] std::span<const MetaOption> meta_options();
/// Null if no option has that name.
[[nodiscard]] const MetaOption* meta_option(std::string_view name);

}  // namespace duet
