// SPDX-License-Identifier: Apache-2.0
// See file_reports.hpp.
#include "core/health/file_reports.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet {

namespace {

/// The text and the advice.
std::pair<std::string, std::string> lag_words(const RolledOutFile& file, const std::string& ahead,
                                              const std::string& behind) {
  const std::string lacks = formatted("{} is behind with the roll-out of {}", behind, file.name);
  const std::string again = formatted("duet rollout {} FILE", shell_word(file.name));
  switch (file.lag) {
    case Lag::refused:
      return {lacks + ": it does not allow that file to be written",
              formatted("as root on {}: duet consent give; if that does not help, on {}: {} --dry-run", behind, ahead,
                        again)};
    case Lag::rejected:
      return {
          lacks + ": the file fails the test there",
          formatted("repair {}, which then catches up; for the complaint, on {}: {} --dry-run", behind, ahead, again)};
    case Lag::failed:
      return {lacks + ": the file could not be installed there, or the service failed with it",
              formatted("duet events; repair {}, then on {}: {}", behind, ahead, again)};
    case Lag::conflict:
      return {formatted("{} has changed on both {} and {} while they were apart, so neither was overwritten", file.name,
                        std::min(ahead, behind), std::max(ahead, behind)),
              "on the node with the right version: " + again};
    case Lag::none:
    case Lag::pending:
      break;
  }
  return {lacks,
          formatted("it catches up by itself once it is in the cluster and {} reaches it: duet pcsd status", ahead)};
}

std::string utc_day(std::int64_t unix_ms) {
  using namespace std::chrono;
  const year_month_day day{floor<days>(sys_time<milliseconds>{milliseconds{unix_ms}})};
  return formatted("{}-{:02}-{:02}", int{day.year()}, unsigned{day.month()}, unsigned{day.day()});
}

Readiness report_of_member(const ClusterView& view, NodeId node) {
  const NodeState& state = view.state.node(node);
  return state.membership == Membership::joined ? state.fitness.readiness.value_or(Readiness{}) : Readiness{};
}

}  // namespace

std::vector<Finding> lagging_files(const ClusterView& view) {
  const std::vector<Node>& nodes = view.effective.nodes;
  std::vector<Finding> reasons;
  for (std::size_t index = 0; nodes.size() == 2 && index < 2; ++index) {
    const std::string& behind = nodes[1 - index].name;
    for (const RolledOutFile& file : report_of_member(view, nodes[index].id).rolled_out) {
      if (file.lag == Lag::none || view.effective.primitive(file.resource) == nullptr) continue;
      const auto [text, fix] = lag_words(file, nodes[index].name, behind);
      reasons.push_back({Code::node_behind, Severity::warning, file.resource, behind, text, fix, file.name});
    }
  }
  return reasons;
}

bool is_catching_up(const ClusterView& view) {
  const std::vector<NodeId> members = view.state.joined();
  return members.size() == 2 && std::ranges::any_of(members, [&](NodeId node) {
           return std::ranges::contains(report_of_member(view, node).rolled_out, Lag::pending, &RolledOutFile::lag);
         });
}

std::vector<Finding> expiring_certificates(const ClusterView& view) {
  const std::vector<NodeId> members = view.state.joined();
  std::vector<Finding> reasons;
  for (const NodeId node : members) {
    for (const ExpiringCertificate& one : report_of_member(view, node).expiring) {
      if (view.effective.primitive(one.resource) == nullptr) continue;
      const bool is_common = std::ranges::all_of(
          members, [&](NodeId other) { return std::ranges::contains(report_of_member(view, other).expiring, one); });
      if (is_common && node != members.front()) continue;
      const std::string name = is_common ? "" : view.effective.node_name(node);
      reasons.push_back({Code::certificate_expiring, Severity::warning, one.resource, name,
                         formatted("the certificate {} of {}{} {} on {} (UTC)", one.path, one.resource,
                                   is_common ? "" : " on " + name,
                                   one.expires_ms <= view.now_unix_ms ? "expired" : "expires", utc_day(one.expires_ms)),
                         formatted("renew it, then: duet rollout {} FILE", shell_word(one.path)), one.path});
    }
  }
  return reasons;
}

}  // namespace duet
