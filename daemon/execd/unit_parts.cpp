// SPDX-License-Identifier: Apache-2.0
// See unit_parts.hpp.
#include "daemon/execd/unit_parts.hpp"

#include <algorithm>
#include <memory>
#include <set>

#include "core/agentapi/agent_name.hpp"

namespace duet::execd {

namespace {

struct PartSearch {
  std::vector<std::string> ahead;
  std::function<void(const Result<UnitParts>&)> done;
  std::set<std::string> seen = {};
  UnitParts live = {};
};

void continue_search(units::UnitManager& units, const std::shared_ptr<PartSearch>& search) {
  while (!search->ahead.empty()) {
    const std::string name = std::move(search->ahead.back());
    search->ahead.pop_back();
    // Units of other kinds, such as devices, cannot be stopped.
    if (full_unit_name(name) != name || !search->seen.insert(name).second) continue;
    return units.query(name, [&units, search, name](const Result<units::UnitState>& state) {
      if (!state && state.error().code != Errc::not_found) return search->done(tl::unexpected{state.error()});
      if (state) {
        search->ahead.insert(search->ahead.end(), state->parts.begin(), state->parts.end());
        if (state->active_state != "inactive" && state->active_state != "failed")
          search->live.push_back({name, *state});
      }
      continue_search(units, search);
    });
  }
  search->done(search->live);
}

}  // namespace

void find_live_parts(units::UnitManager& units, std::vector<std::string> parts,
                     std::function<void(const Result<UnitParts>&)> done) {
  continue_search(units, std::make_shared<PartSearch>(PartSearch{std::move(parts), std::move(done)}));
}

std::vector<std::string> parts_to_stop(const UnitParts& live) {
  std::vector<std::string> names;
  for (const UnitPart& part : live) {
    const bool needed = std::any_of(live.begin(), live.end(), [&](const UnitPart& other) {
      return std::find(other.state.after.begin(), other.state.after.end(), part.name) != other.state.after.end();
    });
    if (!needed && part.state.active_state != "deactivating") names.push_back(part.name);
  }
  return names;
}

}  // namespace duet::execd
