// SPDX-License-Identifier: Apache-2.0
// What `duet simulate` found, as text and as JSON (schema duet.simulation/1). Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace duet::cli {

struct Simulation {
  struct Step {
    std::string action;    ///< start, stop, fence
    std::string resource;  ///< empty: of a fencing
    std::string node;
    std::string why;
  };
  struct Place {
    std::string resource;
    std::string before;  ///< name of the node; empty: runs nowhere
    std::string after;
    std::string why;
  };
  std::vector<Step> steps;         ///< in order
  std::vector<Place> places;       ///< of every resource, at the end
  std::vector<std::string> waits;  ///< what would be wanted and cannot be done
  std::vector<std::string> notes;  ///< what else is to be known of that situation
  bool settled = true;             ///< false: it would not come to rest
  bool split = false;              ///< both nodes would run the same
  bool unready = false;            ///< a service would move to a node that is not ready for it
  bool no_node_left = false;       ///< both have died with their host, so there is nothing to predict
  /// Resource, node, and Started, Promoted or Unpromoted.
  std::map<std::string, std::map<std::string, std::string>> final_roles;
  std::vector<std::string> unsupported;  ///< of a CIB: what the prediction lacks

  /// Nothing that runs now is without a node in the end, on two, or on one that is not ready for it.
  [[nodiscard]] bool all_served() const;
};

[[nodiscard]] std::string simulation_text(const Simulation& simulation);
[[nodiscard]] std::string simulation_json(const Simulation& simulation);

}  // namespace duet::cli
