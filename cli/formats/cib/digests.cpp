// SPDX-License-Identifier: Apache-2.0
// See digests.hpp. A digest is the MD5 of the parameters as the sorted attributes of one XML element.
#include "cli/formats/cib/digests.hpp"

#include <algorithm>

#include "cli/words/words.hpp"
#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"

namespace duet::cli {

namespace {

std::string as_attribute_value(std::string_view value) {
  static const std::map<char, std::string_view> entities{{'<', "&lt;"},   {'>', "&gt;"},    {'&', "&amp;"},
                                                         {'"', "&quot;"}, {'\t', "&#x09;"}, {'\n', "&#x0A;"},
                                                         {'\r', "&#x0D;"}};
  std::string text;
  for (const char letter : value) {
    const auto entity = entities.find(letter);
    text += entity == entities.end() ? std::string_view{&letter, 1} : entity->second;
  }
  return text;
}

std::string digest_of(const Attributes& parameters) {
  std::string text = " <parameters";
  for (const auto& [name, value] : parameters) {
    if (name != "id") text += formatted(" {}=\"{}\"", name, as_attribute_value(value));
  }
  return md5_hex(as_bytes(text + "/>\n"));
}

/// Keeps the parameters that the space-separated `list` names or, if `listed` is false, all the others.
Attributes filtered(Attributes parameters, const std::string& list, bool listed) {
  const auto names = split(list, ' ');
  std::erase_if(parameters, [&](const auto& one) { return (std::ranges::contains(names, one.first)) != listed; });
  return parameters;
}

}  // namespace

ParameterChange change_since(const XmlElement& record, const Primitive& primitive) {
  const Attributes& parameters = primitive.parameters;
  if (record["op-digest"].empty() || record["op-digest"] == digest_of(parameters)) return ParameterChange::none;
  // A report masks the secrets, so only the other parameters can be compared.
  const bool is_masked = std::ranges::any_of(parameters, [](const auto& one) { return one.second == "****"; });
  if (is_masked && (record["op-secure-digest"].empty() ||
                    record["op-secure-digest"] == digest_of(filtered(parameters, record["op-secure-params"], false)))) {
    return ParameterChange::none;
  }
  const bool reloadable =
      record["op-restart-digest"] == digest_of(filtered(parameters, record["op-force-restart"], true));
  return reloadable ? ParameterChange::reloadable : ParameterChange::needs_restart;
}

void add_recorded_reloads(const XmlElement& status, ClusterConfig& config) {
  const auto tells_reload = [](const XmlElement& record) { return !record["op-restart-digest"].empty(); };
  for (const XmlElement& node : status.children) {
    for (const XmlElement& recorded : node.child("lrm").child("lrm_resources").children) {
      const std::string id = recorded["id"].substr(0, recorded["id"].find(':'));
      const auto primitive = std::ranges::find(config.primitives, id, &Primitive::id);
      if (primitive == config.primitives.end() || primitive->agent.standard != "ocf") continue;
      if (std::ranges::none_of(recorded.children, tells_reload) || resource_options(config, *primitive).reloads)
        continue;
      primitive->operations.emplace_back().action = "reload";
    }
  }
}

}  // namespace duet::cli
