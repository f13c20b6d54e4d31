// SPDX-License-Identifier: Apache-2.0
// See handover.hpp. The record is a line of words: its version, then "epoch,NUMBER", "boot,NODE" and
// "KIND,NODE,NAME,VALUE" with each text in hexadecimal, for an agent's value may have any byte.
#include "cli/commands/pacemaker/handover.hpp"

#include <algorithm>
#include <array>

#include "cli/words/words.hpp"
#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/node_health.hpp"
#include "core/model/state/agent_calls.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::cli {

namespace {

constexpr std::array<std::pair<std::string_view, AttributeKind>, 3> handover_kinds{
    {{"reboot", AttributeKind::transient}, {"forever", AttributeKind::permanent}, {"cluster", AttributeKind::cluster}}};

std::string handover_field(std::string_view text) {
  return ",x" + to_hex(as_bytes(text));
}

std::string handover_text(std::string_view field) {
  std::string text;
  for (std::size_t at = 1; at + 2 <= field.size(); at += 2) {
    text.push_back(static_cast<char>(parse_number<unsigned char>(field.substr(at, 2), 16).value_or(0)));
  }
  return text;
}

}  // namespace

AgentValue handover_record(const Handover& handover) {
  std::string line = "1";
  if (handover.admin_epoch) line += formatted(" epoch,{}", *handover.admin_epoch);
  for (const std::string& node : handover.nodes_at_boot) line += " boot" + handover_field(node);
  for (const AgentValue& value : handover.values) {
    for (const auto& [word, kind] : handover_kinds) {
      if (kind != value.kind) continue;
      line += formatted(" {}{}{}{}", word, handover_field(value.node), handover_field(value.name),
                        handover_field(value.value));
    }
  }
  return {AttributeKind::cluster, "", handover_property, line};
}

std::optional<Handover> recorded_handover(const XmlElement& cib) {
  const auto line = cib_property(cib, handover_property);
  if (!line) return std::nullopt;
  Handover handover;
  for (const std::string_view entry : split(*line, ' ')) {
    const auto fields = split(entry, ',');
    if (fields.size() == 2 && fields[0] == "epoch") handover.admin_epoch = parse_number<std::uint64_t>(fields[1]);
    if (fields.size() == 2 && fields[0] == "boot") handover.nodes_at_boot.push_back(handover_text(fields[1]));
    for (const auto& [word, kind] : handover_kinds) {
      if (fields.size() != 4 || fields[0] != word) continue;
      handover.values.push_back({kind, handover_text(fields[1]), handover_text(fields[2]), handover_text(fields[3])});
    }
  }
  return handover;
}

/// Raises admin_epoch, because the epochs of the two CIBs only count local edits and do not show which edit was last.
Outcome<void> store_handover(Pacemaker& pacemaker, const XmlElement& cib, Handover handover, std::uint64_t commit) {
  const std::uint64_t present = parse_number<std::uint64_t>(cib["admin_epoch"]).value_or(0);
  const std::uint64_t at_takeover = recorded_handover(cib).value_or(Handover{}).admin_epoch.value_or(present);
  handover.admin_epoch = at_takeover;
  DUET_TRY(pacemaker.store(handover_record(handover)));
  return pacemaker.store_admin_epoch(std::max(present, at_takeover + commit));
}

std::vector<AgentValue> agent_values(const ClusterView& view) {
  const auto is_pacemakers = [](const std::string& name) {
    return name.starts_with("fail-count-") || name.starts_with("last-failure-") ||
           (name.starts_with('#') && !name.starts_with(health_prefix)) || name.starts_with(utilization_prefix) ||
           name == "shutdown" || name == "terminate" || name == "probe_complete";
  };
  std::vector<AgentValue> values;
  for (const auto& [key, attribute] : view.state.attributes) {
    if (!attribute.in_force || key.kind == AttributeKind::hidden || is_pacemakers(key.name)) continue;
    const std::string node = key.kind == AttributeKind::cluster ? "" : view.effective.node_name(key.node);
    values.push_back({key.kind, node, key.name, *attribute.in_force});
  }
  return values;
}

bool is_agents_node_attribute(std::string_view name) {
  return name.starts_with(promotion_score_name("")) || name.ends_with("-data-status") ||
         std::ranges::any_of(std::array{"rmq-node-attr-", "db2hadr_", "hana_", "lpa_"},
                             [&](const char* prefix) { return name.starts_with(prefix); });
}

}  // namespace duet::cli
