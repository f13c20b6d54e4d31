// SPDX-License-Identifier: Apache-2.0
// See doctor_health.hpp.
#include "cli/commands/diagnosis/doctor_health.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/health/status_model.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/readiness.hpp"
#include "core/model/state/reference_node.hpp"

namespace duet::cli {

namespace {

using doctor::Area;

/// Whether check_services() has already reported a fault of the resource's unit on `node`, with a better fix.
bool has_unit_finding(const doctor::Facts& facts, const std::string& node, const Primitive& primitive) {
  const auto machine = std::ranges::find(facts.machines, node, &doctor::Machine::name);
  if (machine == facts.machines.end() || !machine->facts || !machine->facts->examined) return false;
  return std::ranges::any_of(machine->facts->examined->units, [&](const UnitFact& unit) {
    return unit.name == doctor::unit_of(primitive) && (unit.masked || unit.enabled || !unit.complaint.empty());
  });
}

void compare_node_files(const ClusterView& view, const Readiness& one, const Readiness& other, doctor::Report& report) {
  for (const FileDigest& file : differing_files(one, other)) {
    const Primitive* primitive = view.effective.primitive(file.resource);
    const auto is_named = [&](const FileDigest& listed) {
      return !listed.name.empty() && listed.resource == file.resource && listed.digest == file.digest;
    };
    if (primitive == nullptr || (file.name.empty() && std::ranges::any_of(one.files, is_named))) continue;
    // Without ready-files, a roll-out is refused for a file that has its own line in readiness.conf.
    const std::string mend = !file.name.empty() || primitive->meta.contains(ready_files_name)
                                 ? "on the node with the right version: duet rollout PATH PATH; that needs root's "
                                   "consent on both nodes: duet consent give; "
                                 : "copy the right version to the other node; ";
    report.warning(
        {Code::file_differs, file.resource}, Area::config, "",
        formatted("{} of {} differs between the nodes: after a failover it may serve something else",
                  file.name.empty() ? "the configuration" : "the file " + file.name, file.resource),
        mend + (file.name.empty()
                    ? formatted("if they must differ: duet resource meta {} {}=false", file.resource, readiness_name)
                    : "this command on each node shows what differs: find -L PATH -type f -exec sha256sum {} +"));
  }
}

void report_tests(const std::string& node, const Readiness& readiness, doctor::Report& report) {
  const auto has_passed = [](const ServiceNote& test) { return test.text.empty(); };
  if (readiness.faults.empty() && std::ranges::all_of(readiness.tests, has_passed))
    report.passed(Area::services, node, "it is ready for all resources");
  for (const ServiceNote& test : readiness.tests) {
    if (has_passed(test)) {
      report.passed(Area::services, node, verdict_text(test));
    } else {
      report.add(Area::services,
                 {Code::configuration_untested, Severity::hint, test.resource, node, verdict_text(test)});
    }
  }
}

}  // namespace

void check_health(const doctor::Facts& facts, doctor::Report& report) {
  const ClusterView& view = *facts.view;
  std::vector<const Readiness*> reports;
  for (const NodeId id : view.state.joined()) {
    const auto& readiness = view.state.node(id).fitness.readiness;
    if (!readiness) continue;
    reports.push_back(&*readiness);
    const std::string node = view.effective.node_name(id);
    report_tests(node, *readiness, report);
    for (const ServiceNote& fault : readiness->faults) {
      const Primitive* primitive = view.effective.primitive(fault.resource);
      // compare_node_files() reports a difference, and blames no node.
      if (primitive != nullptr && differing_file_of(fault).empty() && !has_unit_finding(facts, node, *primitive))
        report.warning({Code::resource_not_ready, fault.resource}, Area::services, node,
                       formatted("not ready for {}: {}", fault.resource, fault.fullest_text()));
    }
  }
  if (reports.size() == 2) compare_node_files(view, *reports[0], *reports[1], report);
  for (const Finding& reason : status_model(view, plan_of(view)).reasons) {
    if (reason.code == Code::resource_not_ready || report.has(reason)) continue;
    return report.warning({reason.code, reason.subject}, Area::services, "",
                          formatted("the health is {}: {}", to_string(health_of(reason.severity)), reason.text),
                          reason.fix.empty() ? "duet status" : reason.fix);
  }
}

}  // namespace duet::cli
