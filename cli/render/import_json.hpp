// SPDX-License-Identifier: Apache-2.0
// What `duet import` found, as JSON (schema duet.import/1). Pure.
#pragma once

#include <string>

#include "cli/formats/cib/cib.hpp"
#include "cli/formats/keepalived/conversion.hpp"

namespace duet::cli {

[[nodiscard]] std::string import_json(const Cib& cib);
[[nodiscard]] std::string import_json(const KeepalivedImport& imported);

}  // namespace duet::cli
