// SPDX-License-Identifier: Apache-2.0
// Constraints as JSON.
#include "cli/render/constraint_json.hpp"

#include "cli/render/constraint_text.hpp"
#include "core/base/duration_text.hpp"
#include "core/model/text.hpp"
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
  Json json{{"location", Json::array()}, {"order", Json::array()}, {"colocation", Json::array()}};
  for (const auto& item : config.locations) {
    json["location"].push_back({{"id", item.id},
                                {"resource", item.resource},
                                {"node", config.node_name(item.node)},
                                {"score", item.score.text()},
                                {"lifetime", format_duration(item.lifetime)}});
  }
  for (const auto& item : config.orders) {
    json["order"].push_back({{"id", item.id},
                             {"first", item.first},
                             {"first_action", to_string(item.first_action)},
                             {"then", item.then},
                             {"then_action", to_string(item.then_action)},
                             {"kind", to_string(item.kind)},
                             {"symmetrical", item.symmetrical}});
  }
  for (const auto& item : config.colocations) {
    json["colocation"].push_back(
        {{"id", item.id}, {"resource", item.resource}, {"with", item.with}, {"score", item.score.text()}});
  }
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
