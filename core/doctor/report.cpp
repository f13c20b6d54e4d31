// SPDX-License-Identifier: Apache-2.0
// Collecting and joining what was found.
#include "core/doctor/report.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet::doctor {

namespace {

bool same_but_node(const Check& a, const Check& b) {
  return a.area == b.area && a.severity == b.severity && a.text == b.text && a.fix == b.fix;
}

}  // namespace

std::string_view to_string(Area area) {
  switch (area) {
    case Area::names:
      return "names";
    case Area::network:
      return "network";
    case Area::firewall:
      return "firewall";
    case Area::corosync:
      return "corosync";
    case Area::clock:
      return "clock";
    case Area::fence:
      return "fence";
    case Area::services:
      return "service";
    case Area::agents:
      return "agents";
    case Area::config:
      return "config";
    case Area::system:
      return "system";
    case Area::foreign:
      return "foreign";
  }
  invariant_failed("Area out of range", __FILE__, __LINE__);
}

std::optional<Area> parse_area(std::string_view text) {
  if (text == "services") return Area::services;
  const auto* const found =
      std::find_if(areas.begin(), areas.end(), [&](Area area) { return to_string(area) == text; });
  if (found == areas.end()) return std::nullopt;
  return *found;
}

std::string_view grade_of(const Check& check) {
  if (check.has_passed()) return check.severity == Severity::hint ? "hint" : "ok";
  return check.is_error() ? "ERROR" : "WARNING";
}

void Report::add(Area area, Finding finding) {
  checks_.push_back({std::move(finding), area});
}

void Report::passed(Area area, std::string node, std::string text) {
  add(area, {Code::passed, Severity::ok, "", std::move(node), std::move(text)});
}

void Report::hint(Topic topic, Area area, std::string text, std::string fix) {
  add(area, {topic.code, Severity::hint, std::move(topic.subject), "", std::move(text), std::move(fix)});
}

void Report::warning(Topic topic, Area area, std::string node, std::string text, std::string fix) {
  add(area,
      {topic.code, Severity::warning, std::move(topic.subject), std::move(node), std::move(text), std::move(fix)});
}

void Report::error(Topic topic, Area area, std::string node, std::string text, std::string fix) {
  add(area, {topic.code, Severity::error, std::move(topic.subject), std::move(node), std::move(text), std::move(fix)});
}

void Report::mendable(Area area, Finding finding) {
  checks_.push_back({std::move(finding), area, true});
}

bool Report::has(const Finding& finding) const {
  return std::ranges::any_of(checks_, [&](Finding check) {
    if (check.node.empty() || finding.node.empty()) check.node = finding.node;
    return check.repeats(finding);
  });
}

std::vector<Check> Report::checks(const std::vector<std::string>& nodes) const {
  std::vector<Check> joined;
  for (const Check& check : checks_) {
    const auto same = [&](const Check& other) { return same_but_node(check, other); };
    if (std::any_of(joined.begin(), joined.end(),
                    [&](const Check& other) { return same(other) && other.node == "both"; })) {
      continue;
    }
    const bool everywhere = nodes.size() > 1 && std::all_of(nodes.begin(), nodes.end(), [&](const std::string& node) {
                              return std::any_of(checks_.begin(), checks_.end(),
                                                 [&](const Check& other) { return same(other) && other.node == node; });
                            });
    joined.push_back(check);
    if (everywhere) joined.back().node = "both";
  }
  std::stable_sort(joined.begin(), joined.end(), [](const Check& a, const Check& b) { return a.area < b.area; });
  // Much of the rest follows from it.
  std::ranges::stable_partition(joined, [](const Check& check) { return check.code == Code::fence_host_silent; });
  return joined;
}

}  // namespace duet::doctor
