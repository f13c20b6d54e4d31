// SPDX-License-Identifier: Apache-2.0
// See temporary_stop.hpp.
#include "core/model/config/temporary_stop.hpp"

#include <array>

#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

std::optional<StopOwner> parse_stop_owner(std::string_view text) {
  std::array<std::string_view, 3> fields;
  for (std::string_view& field : fields) {
    const std::size_t colon = text.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    field = text.substr(0, colon);
    text.remove_prefix(colon + 1);
  }
  const auto number = [](std::string_view digits) { return parse_number<std::uint32_t>(digits).value_or(0); };
  if (number(fields[0]) == 0 || number(fields[2]) == 0) return std::nullopt;
  return StopOwner{NodeId{number(fields[0])}, std::string{fields[1]}, number(fields[2]), std::string{text}};
}

}  // namespace

std::string StopOwner::text() const {
  return formatted("{}:{}:{}:{}", node.get(), boot, pid, role_before);
}

const Attributes* own_meta(const ClusterConfig& config, const ObjectId& id) {
  if (const Primitive* primitive = config.primitive(id)) return &primitive->meta;
  if (const Group* group = config.group(id)) return &group->meta;
  const Clone* clone = config.clone(id);
  return clone == nullptr ? nullptr : &clone->meta;
}

std::vector<std::pair<ObjectId, StopOwner>> temporary_stops(const ClusterConfig& config) {
  std::vector<std::pair<ObjectId, StopOwner>> stops;
  const std::string name = temporary_stop_name;
  const auto collect = [&](const auto& objects) {
    for (const auto& object : objects) {
      const auto record = object.meta.find(name);
      if (record == object.meta.end()) continue;
      if (auto owner = parse_stop_owner(record->second)) stops.emplace_back(object.id, std::move(*owner));
    }
  };
  collect(config.primitives);
  collect(config.groups);
  collect(config.clones);
  return stops;
}

}  // namespace duet
