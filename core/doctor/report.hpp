// SPDX-License-Identifier: Apache-2.0
// What `duet doctor` found out: one entry for each thing that was looked at, good or bad.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace duet::doctor {

enum class Area : std::uint8_t {
  names,     ///< of the nodes, as each of them looks them up
  network,   ///< interfaces, their MTU, addresses that are resources
  firewall,  ///< what one node reaches of the other
  corosync,
  clock,
  fence,
  services,  ///< units that the cluster starts
  agents,
  config,   ///< the cluster's own, and that of managed services
  system,   ///< space, versions, watchdog
  foreign,  ///< other cluster managers
};
inline constexpr std::array areas{Area::names,  Area::network, Area::firewall, Area::corosync,
                                  Area::clock,  Area::fence,   Area::services, Area::agents,
                                  Area::config, Area::system,  Area::foreign};
[[nodiscard]] std::string_view to_string(Area area);
/// "services" and "service" are the same.
[[nodiscard]] std::optional<Area> parse_area(std::string_view text);

enum class Grade : std::uint8_t { passed, warning, error };
[[nodiscard]] std::string_view to_string(Grade grade);

struct Check {
  Area area{};
  std::string node;  ///< "both" if it is the same on all nodes; empty: about the cluster as a whole
  Grade grade{};
  std::string text;   ///< what it is and, if it is bad, why that matters
  std::string fix;    ///< the command that mends it; may be empty
  bool safe = false;  ///< it can be carried out at once, by systemctl: nothing that serves is stopped
  bool hint = false;  ///< it has passed, and is shown all the same because `fix` would improve it
};

class Report {
 public:
  void passed(Area area, std::string node, std::string text);
  void hint(Area area, std::string text, std::string fix);
  void warning(Area area, std::string node, std::string text, std::string fix = {});
  void error(Area area, std::string node, std::string text, std::string fix = {});
  /// `command` is one for systemctl, on `node`.
  void mendable(Grade grade, Area area, std::string node, std::string text, std::string command);

  /// By area; what is the same on all `nodes` is one entry.
  [[nodiscard]] std::vector<Check> checks(const std::vector<std::string>& nodes) const;

 private:
  std::vector<Check> checks_;
};

}  // namespace duet::doctor
