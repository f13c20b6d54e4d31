// SPDX-License-Identifier: Apache-2.0
// Applies requests to a copy and looks at the whole before it is given back.

#include <algorithm>
#include <span>
#include <variant>

#include "core/admin/admin.hpp"
#include "core/admin/node_names.hpp"
#include "core/admin/steps.hpp"
#include "core/base/format.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/stateless.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/starting.hpp"

namespace duet {

namespace {

bool has_usable_device(const ClusterConfig& config) {
  return std::any_of(config.devices.begin(), config.devices.end(), device_enabled);
}

/// The last way to fence goes while fencing is on: nothing could be started any more (S18).
admin::Outcome check_danger(const ClusterConfig& before, const ClusterConfig& after, bool confirmed) {
  if (confirmed || !has_usable_device(before) || has_usable_device(after)) return std::nullopt;
  if (!cluster_options(after).stonith_enabled || after.primitives.empty() || is_stateless_pair(after))
    return std::nullopt;
  return Error{Errc::dangerous, "this removes the last fence device",
               "stonith-enabled is true: no resource could be started, and a lost node's resources would not fail over",
               "add --yes to proceed"};
}

admin::Outcome check_validity(const ClusterConfig& before, const ClusterConfig& after) {
  std::vector<Finding> fresh = validate(after);
  std::erase_if(fresh, [](const Finding& finding) { return !finding.is_error(); });
  if (fresh.empty()) return std::nullopt;
  const std::vector<Finding> old = validate(before);
  std::erase_if(fresh, [&](const Finding& finding) {
    return std::any_of(old.begin(), old.end(), [&](const Finding& known) {
      return known.is_error() && known.subject == finding.subject && known.text == finding.text;
    });
  });
  if (fresh.empty()) return std::nullopt;
  std::string why;
  if (fresh.size() > 1) why = formatted("and {} more: {}", fresh.size() - 1, fresh[1].text);
  return Error{Errc::invalid_argument, fresh.front().text, std::move(why), fresh.front().fix};
}

}  // namespace

Result<ClusterConfig> apply_edits(const ClusterConfig& config, const std::vector<ConfigEdit>& edits, bool confirmed) {
  ClusterConfig after = config;
  bool changed = false;
  for (const ConfigEdit& edit : edits) {
    const admin::Outcome error = std::visit([&](const auto& request) { return admin::apply(after, request); }, edit);
    if (!error) {
      changed = true;
    } else if (error->code != Errc::unchanged) {
      return std::unexpected{*error};
    }
  }
  if (!changed || after == config) return fail(Errc::unchanged, "unchanged");
  if (const auto error = check_validity(config, after)) return std::unexpected{*error};
  if (const auto error = check_danger(config, after, confirmed)) return std::unexpected{*error};
  return after;
}

Result<ClusterConfig> apply_edit(const ClusterConfig& config, const ConfigEdit& edit, bool confirmed) {
  return apply_edits(config, {edit}, confirmed);
}

Result<ClusterConfig> changed_by(const AdminRequest& request, const ClusterConfig& config,
                                 const std::optional<Unconfirmed>& unconfirmed) {
  const auto& edits = std::get<std::vector<ConfigEdit>>(request.body);
  const auto names_nodes = [](const ConfigEdit& edit) { return std::holds_alternative<InitCluster>(edit); };
  if ((unconfirmed || request.confirm_within) && std::ranges::any_of(edits, names_nodes)) {
    return std::unexpected{rename_on_trial()};
  }
  if (request.verdict == Verdict::none) return apply_edits(config, edits, request.confirmed);
  if (!unconfirmed) {
    return fail(Errc::not_found, "no change is waiting for confirmation",
                "only a change made with --confirm-within can be confirmed, and only before its deadline",
                "duet history");
  }
  if (request.verdict == Verdict::take_back) return unconfirmed->before;
  auto edited = apply_edits(config, edits, request.confirmed);
  if (!edited && edited.error().code == Errc::unchanged) return config;
  return edited;
}

namespace {

/// Edits may be valid only together, so they are parted only as far as needed.
void apply_fitting_edits(ClusterConfig& config, const std::vector<ConfigEdit>& edits) {
  std::vector<std::span<const ConfigEdit>> parts{edits};
  while (!parts.empty()) {
    const std::span<const ConfigEdit> part = parts.back();
    parts.pop_back();
    if (auto edited = apply_edits(config, {part.begin(), part.end()}, true)) {
      config = std::move(*edited);
    } else if (edited.error().code != Errc::unchanged && part.size() > 1) {
      parts.insert(parts.end(), {part.subspan(part.size() / 2), part.first(part.size() / 2)});
    }
  }
}

}  // namespace

ClusterConfig fallback_after(ClusterConfig fallback, const ClusterConfig& config, std::vector<ConfigEdit> edits) {
  // With another agent, an id names another resource.
  std::erase_if(edits, [&](const ConfigEdit& edit) {
    const auto* update = std::get_if<UpdateResource>(&edit);
    const Primitive* updated = update == nullptr ? nullptr : config.primitive(update->id);
    return updated != nullptr && policy::is_deleted_by(fallback, *updated);
  });
  apply_fitting_edits(fallback, edits);
  return fallback;
}

ClusterState state_after_commit(const ClusterConfig& before, const ClusterConfig& after, ClusterState state) {
  for (const Primitive& now : after.primitives) {
    const Primitive* was = before.primitive(now.id);
    const auto resource = state.resources.find(now.id);
    if (was == nullptr || resource == state.resources.end()) continue;
    if (was->agent != now.agent || was->parameters != now.parameters) note_changed_parameters(state, *was, now);
  }
  return state;
}

}  // namespace duet
