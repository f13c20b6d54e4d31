// SPDX-License-Identifier: Apache-2.0
// Constraints as JSON.
#include "cli/formats/constraint_json.hpp"

#include "cli/formats/constraint_text.hpp"
#include "cli/formats/field_json.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

/// One list, each with id and type.
Json flat(const ClusterConfig& config) {
  Json list = Json::array();
  const Json by_type = constraints_by_type(config);
  for (const auto& [type, items] : by_type.items()) {
    for (const auto& item : items) {
      Json one{{"id", item["id"]}, {"type", type}};
      one.update(item);
      list.push_back(std::move(one));
    }
  }
  return list;
}

}  // namespace

Json constraints_by_type(const ClusterConfig& config) {
  const FieldWriter writer{config, Secrets::hidden};
  Json json{{"location", writer.list(config.locations)},
            {"order", writer.list(config.orders)},
            {"colocation", writer.list(config.colocations)}};
  if (!config.rules.empty()) json["rule"] = writer.list(config.rules);
  return json;
}

std::string constraints_json(const ClusterConfig& config) {
  return json_text({{"schema", "duet.constraints/1"}, {"constraints", flat(config)}});
}

std::string relations_json(const ClusterConfig& config, const ObjectId& id) {
  const Group* own = config.group(id);
  const Group* around = config.group_of(id);
  return json_text({{"schema", "duet.relations/1"},
                    {"resource", id},
                    {"group", around == nullptr ? "" : around->id},
                    {"members", own == nullptr ? std::vector<ObjectId>{} : own->members},
                    {"constraints", flat(constraints_of(config, id))}});
}

}  // namespace duet::cli
