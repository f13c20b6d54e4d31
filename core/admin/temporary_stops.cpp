// SPDX-License-Identifier: Apache-2.0
// Builds the edits that undo a temporary stop. The command uses them, and so does the cluster if the command dies.
#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/model/config/temporary_stop.hpp"
#include "core/model/options/option_names.hpp"

namespace duet {

std::vector<ConfigEdit> end_of_temporary_stops(const ClusterConfig& config, const std::vector<ObjectId>& ids) {
  std::vector<ConfigEdit> edits;
  for (const auto& [id, owner] : temporary_stops(config)) {
    if (!std::ranges::contains(ids, id)) continue;
    Attributes meta{{temporary_stop_name, ""}};
    const Attributes& present = *own_meta(config, id);
    if (const auto role = present.find(target_role_name); role != present.end() && role->second == temporarily_stopped)
      meta.emplace(target_role_name, owner.role_before);
    edits.emplace_back(UpdateResource{id, {}, std::move(meta), {}});
    for (const LocationConstraint& ban : config.locations) {
      if (ban.resource == id && ban.id.starts_with("cli-ban-") && ban.id.ends_with(temporary_ban_suffix) &&
          ban.lifetime != Duration{0})
        edits.emplace_back(DeleteConstraints{{ban.id}});
    }
  }
  return edits;
}

}  // namespace duet
