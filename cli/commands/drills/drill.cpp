// SPDX-License-Identifier: Apache-2.0
// See drill.hpp.
#include "cli/commands/drills/drill.hpp"

#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "status/event_json.hpp"
#include "status/json_text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::ordered_json;

std::string seconds(std::int64_t ms) {
  return formatted("{:.3f} s", static_cast<double>(ms) / 1000);
}

Json report_json(const DrillReport& report, const ClusterConfig& config) {
  Json events = Json::array();
  for (const ClusterEvent& event : report.events) events.push_back(event_json(event, config));
  return {{"verdict", report.complaints.empty() ? "pass" : "fail"},
          {"complaints", report.complaints},
          {"began", iso_time_ms(report.began_ms)},
          {"target", report.target},
          {"method", report.method},
          {"resource", report.resource},
          {"observer", report.observer},
          {"stopped", report.stopped},
          {"served", report.served_ms.has_value()},
          {"served_after_ms", report.served_ms.value_or(0)},
          {"whole", report.whole_ms.has_value()},
          {"whole_after_ms", report.whole_ms.value_or(0)},
          {"fenced", report.fenced},
          {"power_off_ms", report.power_off_ms},
          {"shortest_safe_delay_ms", report.safe_delay_ms},
          {"looks", report.looks},
          {"active_twice", report.twice},
          {"probe",
           {{"url", report.probed}, {"answers", report.probe.answers}, {"longest_gap_ms", report.probe.longest_ms}}},
          {"events", std::move(events)}};
}

Json methods_json() {
  Json methods = Json::array();
  for (const DrillMethod& method : drill_methods()) {
    methods.push_back({{"name", method.name}, {"effect", method.effect}, {"fenced", method.fenced}});
  }
  return methods;
}

Json document(Json drills) {
  return {{"schema", "duet.drills/1"}, {"methods", methods_json()}, {"drills", std::move(drills)}};
}

/// Null if there is none: in a kept file anything may stand.
const Json& part(const Json& object, const char* key) {
  static const Json none;
  const auto found = object.find(key);
  return found == object.end() ? none : *found;
}

/// What is no report of ours, as one that was cut off, counts as none.
Json drills_in(const std::vector<std::string>& texts) {
  Json all = Json::array();
  for (const std::string& text : texts) {
    const Json kept = Json::parse(text, nullptr, false);
    if (part(kept, "schema") != "duet.drills/1") continue;
    for (const Json& drill : part(kept, "drills")) {
      if (drill.is_object()) all.push_back(drill);
    }
  }
  return all;
}

}  // namespace

std::string drill_line(const ClusterEvent& event, const ClusterConfig& config, std::int64_t began_ms) {
  const std::string node = event.node ? config.node_name(*event.node) + ": " : "";
  const std::string subject = event.subject.empty() ? "" : event.subject + " ";
  return formatted("{:>11}  {}{}{}\n", seconds(event.unix_ms - began_ms), node, subject, escape_line(event.text));
}

std::string verdict_text(const DrillReport& report) {
  std::string text;
  for (const std::string& complaint : report.complaints) {
    text += formatted("{}  {}\n", text.empty() ? "FAIL" : "    ", escape_line(complaint, 400));
  }
  std::vector<std::string> facts;
  if (report.stopped.empty()) facts.emplace_back("nothing had to be started");
  if (report.served_ms) facts.push_back(formatted("service back after {}", seconds(*report.served_ms)));
  if (!report.probed.empty()) {
    facts.push_back(formatted("longest outage seen by clients {}", seconds(report.probe.longest_ms)));
  }
  if (!report.fenced.empty()) facts.push_back("fenced: " + join(report.fenced, ", "));
  if (report.twice.empty()) facts.push_back(formatted("never active on both nodes ({} samples)", report.looks));
  if (report.whole_ms) facts.push_back(formatted("both nodes online after {}", seconds(*report.whole_ms)));
  text += formatted("{}  {}\n", text.empty() ? "PASS" : "    ", join(facts, "; "));
  if (report.power_off.empty()) return text;
  return text + formatted("      {}; shortest safe priority-fencing-delay: {}s{}\n", report.power_off,
                          report.safe_delay_ms / 1000,
                          report.delay_is_too_short ? ", which is more than the present one (see duet doctor)" : "");
}

std::string drills_json(const std::vector<std::string>& drills) {
  return json_text(document(drills_in(drills)));
}

std::string drills_json(const std::vector<DrillReport>& reports, const ClusterConfig& config) {
  Json drills = Json::array();
  for (const DrillReport& report : reports) drills.push_back(report_json(report, config));
  return json_text(document(std::move(drills)));
}

std::string drills_text(const std::vector<std::string>& drills) {
  std::string text = "Methods:\n";
  for (const DrillMethod& method : drill_methods()) text += formatted("  {:<9} {}\n", method.name, method.effect);
  const Json all = drills_in(drills);
  if (!all.empty()) text += "Crash tests run from this machine:\n";
  for (const Json& drill : all) {
    const auto word = [&](const char* key) {
      const Json& found = part(drill, key);
      return found.is_string() ? escape_line(found.get<std::string>(), 80) : std::string{"?"};
    };
    const Json& served = part(drill, "served_after_ms");
    text +=
        formatted("  {}  {} {}  {}{}\n", word("began"), word("target"), word("method"),
                  word("verdict") == "pass" ? "PASS" : "FAIL",
                  part(drill, "served") == true && served.is_number() ? "  service back after " + seconds(served) : "");
  }
  return text;
}

}  // namespace duet::cli
