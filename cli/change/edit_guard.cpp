// SPDX-License-Identifier: Apache-2.0
// See edit_guard.hpp.
#include "cli/change/edit_guard.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/check_trial.hpp"
#include "cli/change/checks/start_obstacles.hpp"
#include "cli/change/checks/unworkable.hpp"
#include "cli/change/planned_step.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/model/clone.hpp"
#include "core/model/ties.hpp"

namespace duet::cli {

namespace {

class EditExamination {
 public:
  EditExamination(Shell& shell, const Invocation& call, const ClusterView& view, const Prospect& prospect)
      : shell_{shell}, call_{call}, view_{view}, prospect_{prospect}, after_{prospect.end.effective} {}

  std::vector<std::string> objections() && {
    examine_placement();
    examine_machines();
    for (const Primitive& primitive : after_.primitives) {
      if (const auto timeout = shortened_timeout(view_.effective, after_, primitive, 1s)) {
        found_.push_back(
            fmt::format("{} may exceed {} and fail; a failed stop has its node fenced", primitive.id, *timeout));
      }
      const Primitive* was = view_.effective.primitive(primitive.id);
      if (was != nullptr && !explained_.contains(was->id) && !serving_nodes(view_, was->id).empty())
        examine_settings(*was, primitive);
    }
    return std::move(found_);
  }

 private:
  void examine_placement() {
    found_ = lost_services(view_, prospect_);
    // Whoever disables a resource also means those that need it. For --safe, check_safe() decides.
    if (found_.empty() ||
        std::ranges::none_of(prospect_.stops, [&](const ObjectId& id) { return is_meant_to_stop(after_, id); }))
      return;
    for (const std::string& loss : std::exchange(found_, {})) shell_.warn(loss);
  }

  /// A failed start also moves or stops the running resources that are tied to this one.
  [[nodiscard]] bool is_risky_start(const ObjectId& id) const {
    const auto serves = [&](const ObjectId& other) { return !serving_nodes(view_, other).empty(); };
    return !prospect_.stops.empty() || std::ranges::any_of(related_primitives(after_, {id}), serves);
  }

  void examine_machines() {
    std::set<ObjectId> ids;
    for (const ResourceAt& start : prospect_.stops.empty() ? std::set<ResourceAt>{} : prospect_.starts)
      ids.insert(start.first);
    // An address that does not start now, as in maintenance, is examined too. check_on_machines() leaves nic= out.
    for (const Primitive& primitive : after_.primitives) {
      const auto address = address_settings(primitive);
      if (!address) continue;
      const Primitive* was = view_.effective.primitive(primitive.id);
      if (was == nullptr ? !address->nic.empty() : was->parameters != primitive.parameters) ids.insert(primitive.id);
    }
    const StartObstacles obstacles = start_obstacles(shell_, call_, view_, after_, ids);
    for (const auto& [place, why] : obstacles.found) {
      const auto& [id, node] = place;
      const std::string text = fmt::format("{} could not start on {}: {}", id, after_.node_name(node), why);
      const bool runs_there = std::ranges::count(serving_nodes(view_, id), node) > 0;
      if (prospect_.starts.contains(place) ? is_risky_start(id) : runs_there && !prospect_.stops.contains(id)) {
        found_.push_back(text);
        explained_.insert(id);
      } else {
        shell_.warn(text);
      }
    }
    if (obstacles.unexamined.empty() || prospect_.stops.empty()) return;
    const std::string text = fmt::format("the change was not examined on {}, because duet-admind did not answer",
                                         join(obstacles.unexamined, " and "));
    call_.has("safe") ? found_.push_back(text) : shell_.warn(text);
  }

  void examine_settings(const Primitive& was, const Primitive& wanted) {
    const auto instances = [&](const ClusterConfig& config) {
      return clone_options(config, was.id).value_or(CloneOptions{.max = 0}).max;
    };
    std::vector<std::string> changes;
    for (const auto& [name, value] : wanted.parameters) {
      const auto old = was.parameters.find(name);
      if (old == was.parameters.end() || old->second != value)
        changes.push_back(is_secret(name) ? name : fmt::format("{}={}", name, value));
    }
    if (instances(after_) > instances(view_.effective)) changes.emplace_back("the clone");
    if ((changes.empty() && was.parameters == wanted.parameters) || skips_check(shell_, call_, "parameters")) return;
    const auto nic_of = [](const Primitive& one) { return address_settings(one).value_or(AddressSettings{}).nic; };
    if (nic_of(wanted) == "lo" && nic_of(was) != "lo")
      found_.push_back(fmt::format("with nic=lo, {} would not be announced to its clients after a move", was.id));
    // An agent that also rejects the present settings, with which the resource runs, cannot judge on this node.
    const std::string complaint = agent_complaint(shell_, after_, wanted);
    if (complaint.empty() || !agent_complaint(shell_, view_.effective, was).empty()) return;
    found_.push_back(fmt::format("{} would fail: its agent rejects {} on {}: {}", was.id,
                                 changes.empty() ? "the change" : escape_line(join(changes, " "), 200), view_.node_name,
                                 complaint));
  }

  Shell& shell_;
  const Invocation& call_;
  const ClusterView& view_;
  const Prospect& prospect_;
  const ClusterConfig& after_;
  std::vector<std::string> found_;
  std::set<ObjectId> explained_;  ///< a node has an objection to these, which their agent would only repeat
};

/// Readiness says nothing about new parameters, so a resource that moves with them does not count.
bool moves_as_it_is(const ClusterView& view, const Prospect& prospect) {
  return std::ranges::any_of(prospect.starts, [&](const ResourceAt& start) {
    const auto& [id, node] = start;
    const Primitive* wanted = prospect.end.effective.primitive(id);
    return prospect.stops.contains(id) && std::ranges::count(serving_nodes(view, id), node) == 0 && wanted != nullptr &&
           wanted->parameters == view.effective.primitive(id)->parameters;
  });
}

}  // namespace

Outcome<void> guard_edits(Shell& shell, const Invocation& call, const Change& change) {
  if (shell.is_file() || !std::holds_alternative<std::vector<ConfigEdit>>(change.body)) return {};
  const auto view = shell.view();
  if (!view) return tl::unexpected(view.error());
  const auto prospect = prospect_of(**view, change);
  if (!prospect) return {};
  if (auto good = judge(shell, call, try_changed_checks(shell, call, **view, prospect->end.effective)); !good)
    return good;
  std::vector<std::string> objections = EditExamination{shell, call, **view, *prospect}.objections();
  if (objections.empty() && moves_as_it_is(**view, *prospect)) {
    return guard_planned_step(
        shell, call, [&](ClusterConfig& config, ClusterState& /*state*/) { config = prospect->end.effective; });
  }
  return raise_objections(shell, call, objections);
}

std::optional<std::string> examined_preview(Shell& shell, const Invocation& call, const ClusterView& view,
                                            const Change& change) {
  const auto* edits = std::get_if<std::vector<ConfigEdit>>(&change.body);
  if (edits == nullptr || shell.is_file() || change.planned != Change::Planned::no) return std::nullopt;
  const auto prospect = prospect_of(view, change);
  if (!prospect) return std::nullopt;
  std::set<ObjectId> ids;
  for (const ResourceAt& start : prospect->starts) ids.insert(start.first);
  ClusterConfig after = prospect->end.effective;
  const StartObstacles obstacles = start_obstacles(shell, call, view, after, ids);
  if (obstacles.found.empty()) return std::nullopt;
  for (const auto& [place, why] : obstacles.found)
    after.locations.push_back({why, place.first, place.second, Score::minus_infinity()});
  if (!change.then) return preview(view.effective, after, view.state, view.quorate);
  const ClusterConfig stopping = apply_edits(view.effective, *edits, true).value_or(view.effective);
  return preview_in_steps(view.effective, stopping, after, view.state, view.quorate);
}

}  // namespace duet::cli
