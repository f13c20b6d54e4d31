// SPDX-License-Identifier: Apache-2.0
// What `duet doctor` found out: one entry for each thing that was looked at, good or bad.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reports/finding.hpp"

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

/// Its node is "both" if it is the same on all nodes.
struct Check : Finding {
  Area area{};
  bool safe = false;  ///< the fix can be carried out at once, by systemctl: nothing that serves is stopped
  [[nodiscard]] bool has_passed() const { return severity <= Severity::hint; }
};
/// ok, hint, WARNING or ERROR.
[[nodiscard]] std::string_view grade_of(const Check& check);

struct Topic {
  Code code;
  std::string subject = {};
};

class Report {
 public:
  void add(Area area, Finding finding);
  void passed(Area area, std::string node, std::string text);
  void hint(Topic topic, Area area, std::string text, std::string fix);
  void warning(Topic topic, Area area, std::string node, std::string text, std::string fix = {});
  void error(Topic topic, Area area, std::string node, std::string text, std::string fix = {});
  /// The fix is one command for systemctl, on the finding's node.
  void mendable(Area area, Finding finding);

  /// Whether a check has the code and subject of `finding`, and does not name another node.
  [[nodiscard]] bool has(const Finding& finding) const;
  /// By area; what is the same on all `nodes` is one entry.
  [[nodiscard]] std::vector<Check> checks(const std::vector<std::string>& nodes) const;

 private:
  std::vector<Check> checks_;
};

}  // namespace duet::doctor
