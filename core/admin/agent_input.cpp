// SPDX-License-Identifier: Apache-2.0
// See agent_input.hpp.
#include "core/admin/agent_input.hpp"

#include "core/base/attribute_name.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/virt_agent.hpp"

namespace duet {

namespace {

/// Linux gives a program 2 MiB for its environment and arguments. The other half is for short values, secrets, and the
/// arguments of the programs that the agent runs.
constexpr std::size_t resource_input_max = 1024UL * 1024;
/// Values up to this length do not count for a resource, so that one at the limit can still be disabled or unmanaged.
constexpr std::size_t short_value_max = 256;
/// fence_xvm and fence_virt read 64 KiB. The rest is for the action and the node's name.
constexpr std::size_t virt_input_max = 60UL * 1024;

std::size_t size_of_pairs(const Attributes& pairs) {
  std::size_t size = 0;
  for (const auto& [name, value] : pairs) size += name.size() + value.size() + 2;
  return size;
}

std::size_t input_size(const ClusterConfig& config, const Primitive& primitive) {
  std::size_t size = 0;
  for (Attributes pairs : {primitive.parameters, agent_meta(config, primitive, NodeId{}, nullptr)}) {
    std::erase_if(pairs, [](const auto& pair) { return pair.second.size() <= short_value_max; });
    size += size_of_pairs(pairs);
  }
  return size;
}

Error input_too_large(const ObjectId& id, std::size_t size, std::size_t limit) {
  return {Errc::limit, formatted("{}: its agent could not be run", id),
          formatted("its settings would have {} bytes, and the limit is {}", size, limit),
          "keep long values in files on the nodes"};
}

/// The values of these parameters become the name of a parameter, or the action.
bool names_something(std::string_view parameter) {
  return parameter == "pcmk_host_argument" || (parameter.starts_with("pcmk_") && parameter.ends_with("_action"));
}

std::optional<Error> device_input_refusal(const FenceDevice* old, const FenceDevice& device) {
  for (const auto& [name, value] : device.parameters) {
    if (!names_something(name) || value.empty() || is_attribute_name(value)) continue;
    if (old != nullptr && device_parameter(*old, name) == value) continue;
    return Error{Errc::invalid_argument, formatted("{}: its agent could not be run", device.id),
                 formatted("the value '{}' of {} is not a name", escape_line(value, 80), name),
                 "duet stonith describe " + device.agent};
  }
  const std::size_t size = is_virt_agent(device.agent) ? size_of_pairs(device.parameters) : 0;
  if (size <= virt_input_max || (old != nullptr && size <= size_of_pairs(old->parameters))) return std::nullopt;
  return input_too_large(device.id, size, virt_input_max);
}

}  // namespace

std::optional<Error> agent_input_refusal(const ClusterConfig& before, const ClusterConfig& after) {
  for (const Primitive& primitive : after.primitives) {
    const std::size_t size = input_size(after, primitive);
    if (size <= resource_input_max) continue;
    const Primitive* old = before.primitive(primitive.id);
    if (old == nullptr || size > input_size(before, *old)) {
      return input_too_large(primitive.id, size, resource_input_max);
    }
  }
  for (const FenceDevice& device : after.devices) {
    if (auto refusal = device_input_refusal(before.device(device.id), device)) return refusal;
  }
  return std::nullopt;
}

}  // namespace duet
