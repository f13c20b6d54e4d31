// SPDX-License-Identifier: Apache-2.0
// Applies alert edits. An alert is always replaced as a whole; the command line computes the new definition.
#include "core/model/config/alerts.hpp"

#include <algorithm>

#include "core/admin/common.hpp"
#include "core/base/format.hpp"

namespace duet::admin {

Outcome apply(ClusterConfig& config, const SetAlert& request) {
  const auto place = std::ranges::lower_bound(config.alerts, request.alert.id, {}, &Alert::id);
  if (place == config.alerts.end() || place->id != request.alert.id) {
    config.alerts.insert(place, request.alert);
    return std::nullopt;
  }
  if (*place == request.alert) return unchanged();
  *place = request.alert;
  return std::nullopt;
}

Outcome apply(ClusterConfig& config, const DeleteAlerts& request) {
  for (const ObjectId& id : request.ids) {
    if (config.alert(id) == nullptr)
      return Error{Errc::not_found, formatted("no such alert: '{}'", id), {}, "duet alert"};
  }
  const auto named = [&](const Alert& alert) { return std::ranges::contains(request.ids, alert.id); };
  return std::erase_if(config.alerts, named) > 0 ? Outcome{} : unchanged();
}

}  // namespace duet::admin
