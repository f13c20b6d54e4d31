// SPDX-License-Identifier: Apache-2.0
// The parts of validate(), by topic. Each appends what it finds.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/options/options.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::validation {

using Findings = std::vector<Finding>;

inline void error(Findings& out, std::string_view subject, std::string text, std::string fix = {}) {
  out.push_back({Code::config_invalid, Severity::error, std::string{subject}, "", std::move(text), std::move(fix)});
}
inline void warning(Findings& out, std::string_view subject, std::string text, std::string fix = {}) {
  out.push_back({Code::config_doubtful, Severity::warning, std::string{subject}, "", std::move(text), std::move(fix)});
}

// validate_objects.cpp: nodes, ids, references, groups, constraints, levels, counts.
void check_objects(const ClusterConfig& config, Findings& out);
[[nodiscard]] bool is_valid_id(std::string_view id);
// validate_values.cpp: properties, meta attributes, parameters, operations, devices.
void check_values(const ClusterConfig& config, Findings& out);
// validate_clones.cpp: clones, roles, location rules.
void check_clones(const ClusterConfig& config, Findings& out);
// dlm.cpp: the DLM resource, its users, and the fencing that it needs.
void check_dlm(const ClusterConfig& config, Findings& out);
// stateless.cpp: services that start without fencing.
void check_stateless(const ClusterConfig& config, Findings& out);
// scripts.cpp: trackers and notify scripts.
void check_scripts(const ClusterConfig& config, Findings& out);
// alerts.cpp: alerts and their recipients.
void check_alerts(const ClusterConfig& config, Findings& out);
// validate_graph.cpp: cycles of orders and colocations, constraints that contradict each other.
void check_graphs(const ClusterConfig& config, Findings& out);

}  // namespace duet::validation
