// SPDX-License-Identifier: Apache-2.0
// What duet-admind answered as JSON.
#include "cli/render/setup_json.hpp"

#include <nlohmann/json.hpp>

#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

}  // namespace

std::string setup_json(const SetupResult& result, bool changed, bool dry_run) {
  Json json{{"schema", "duet.nodes/1"}, {"changed", changed}, {"dry_run", dry_run}, {"preview", Json::array()}};
  if (dry_run) {
    for (const auto line : split(result.text, '\n')) json["preview"].push_back(line);
  }
  json["nodes"] = Json::array();
  for (const auto& node : result.nodes) json["nodes"].push_back({{"name", node.node}});
  return json_text(json);
}

std::string hosts_json(const SetupResult& result) {
  Json json{{"schema", "duet.hosts/1"}, {"hosts", Json::array()}};
  for (const auto& node : result.nodes) {
    const NodeFacts facts = node.facts.value_or(NodeFacts{});
    json["hosts"].push_back({{"name", node.node},
                             {"online", !node.error},
                             {"error", node.error ? node.error->what : ""},
                             {"version", facts.version},
                             {"cluster", facts.cluster},
                             {"fingerprint", node.fingerprint}});
  }
  return json_text(json);
}

}  // namespace duet::cli
