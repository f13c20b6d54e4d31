// SPDX-License-Identifier: Apache-2.0
// The only place that says how JSON is written.
#include "status/json_text.hpp"

#include <nlohmann/json.hpp>

namespace duet::cli {

std::string json_text(const nlohmann::ordered_json& json, int indent) {
  return json.dump(indent, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace duet::cli
