// SPDX-License-Identifier: Apache-2.0
// See unheld_starts.hpp.
#include "cli/change/checks/unheld_starts.hpp"

#include <algorithm>
#include <set>

#include "cli/change/checks/machine_check.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/known_agents.hpp"

namespace duet::cli {

namespace {

constexpr Duration survey_patience = 8s;

/// What a change adds, as ids of resources.
struct Additions {
  std::set<ObjectId> exclusive;  ///< they must not run on both nodes, and that or their unit or mount is new
  std::set<ObjectId> stateless;  ///< the units that become stateless
  std::set<ObjectId> foreign;    ///< a stateless unit may have started them so far, but must not now
};

std::string stateless_service_of(const ReadinessSubject& subject) {
  const auto found = subject.settings.find(stateless_service_setting);
  return found == subject.settings.end() ? "" : found->second;
}

bool has_same_units(const ReadinessSubject& one, const ReadinessSubject& other) {
  return one.agent == other.agent && one.parameter("device") == other.parameter("device") &&
         one.parameter("directory") == other.parameter("directory") &&
         packaged_units(one.agent, one.parameters) == packaged_units(other.agent, other.parameters);
}

Additions additions_of(const std::vector<ReadinessSubject>& before, const std::vector<ReadinessSubject>& after) {
  Additions added;
  for (const ReadinessSubject& now : after) {
    const auto was = std::ranges::find(before, now.resource, &ReadinessSubject::resource);
    const bool is_new = was == before.end() || !has_same_units(*was, now);
    const std::string service = stateless_service_of(now);
    const std::string old_service = is_new ? "" : stateless_service_of(*was);
    if (!service.empty() && old_service.empty() && now.agent.may_be_unit()) added.stateless.insert(now.resource);
    if (now.may_start_at_boot()) continue;
    const bool is_exclusive_anew = is_new || was->may_start_at_boot();
    if (is_exclusive_anew || service != old_service) added.foreign.insert(now.resource);
    if (is_exclusive_anew && (now.agent.may_be_unit() || agent_kind(now.agent) == AgentKind::file_system))
      added.exclusive.insert(now.resource);
  }
  return added;
}

void add_objection(const Primitive& primitive, const ResourceFault& fault, const std::string& node,
                   const Additions& added, Objections& found) {
  const ObjectId& id = primitive.id;
  const std::string unit = doctor::unit_of(primitive);
  const std::string text = escape_line(fault.text, 300);
  if (fault.kind == ResourceFault::Kind::fstab && added.exclusive.contains(id)) {
    found.flaw(Check::agent,
               {.what = formatted("{}: /etc/fstab of {} mounts {} outside the cluster", id, node, text),
                .why = "a boot would mount it while the other node uses it, which can destroy the file system",
                .fix = "on both nodes, remove that line or give it noauto alone, then: systemctl daemon-reload",
                .subject = id});
  }
  // Duet stops no unit that is merely wanted, because other services may need it.
  if (fault.kind == ResourceFault::Kind::leftover && added.exclusive.contains(id)) {
    found.flaw(
        Check::agent,
        {.what = formatted("a stop of {} would leave {} running on {}", unit, text, node),
         .why =
             "systemd does not stop what a target or wrapper only starts, so after a move it would run on both nodes",
         .fix = formatted("on both nodes, add PartOf={} to each such unit, then: systemctl daemon-reload; or make "
                          "those units resources instead",
                          unit),
         .subject = id});
  }
  if (fault.kind == ResourceFault::Kind::tie && (added.stateless.contains(id) || added.foreign.contains(fault.other))) {
    found.flaw(
        Check::stateless,
        {.what = formatted("{} cannot start without fencing on {}: {}", id, node, text),
         .why = "the lost node may still use that, so a takeover would wait for the fencing all the same",
         .fix = formatted(
             "on both nodes, remove that dependency of {}, then: systemctl daemon-reload; or leave requires unset",
             unit),
         .subject = id});
  }
}

}  // namespace

Objections check_unheld_starts(Shell& shell, const Invocation& call, const ClusterView& view,
                               const ClusterConfig& after) {
  if (shell.is_file() || shell.draft != nullptr) return {};
  ExamineMachine question;
  SurveyResources& survey = question.resources;
  survey.subjects = survey_subjects(after, {});
  Additions added = additions_of(survey_subjects(view.effective, {}), survey.subjects);
  if (is_skipped(call, Check::agent)) added.exclusive.clear();
  for (const ReadinessSubject& subject : survey.subjects) {
    const bool may_be_tied = subject.agent.may_be_unit() && !stateless_service_of(subject).empty() &&
                             (added.stateless.contains(subject.resource) || !added.foreign.empty());
    if (added.exclusive.contains(subject.resource) || (may_be_tied && !is_skipped(call, Check::stateless)))
      survey.wanted.push_back(subject.resource);
  }
  if (survey.wanted.empty()) return {};
  const auto [machines, late] = examine_nodes(shell, view, std::move(question), survey_patience);
  Objections found;
  for (const doctor::Machine& machine : machines) {
    for (const ResourceFault& fault : machine.facts->examined->faults) {
      if (const Primitive* primitive = after.primitive(fault.resource))
        add_objection(*primitive, fault, machine.name, added, found);
    }
  }
  for (const std::string& where : late) {
    found.warn(Check::advice,
               formatted("the units and mounts were not examined on {}: duet-admind did not answer in time", where),
               "duet status");
  }
  return found;
}

}  // namespace duet::cli
