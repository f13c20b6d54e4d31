// SPDX-License-Identifier: Apache-2.0
// global_defs and vrrp_instance.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/keepalived/scripts.hpp"

namespace duet::keepalived {

struct Globals {
  Instance defaults;  ///< with the settings of the announcements
  std::string default_interface;
  const Statement* strict = nullptr;  ///< vrrp_strict
  bool has_mail_server = false;
  bool has_recipient = false;
};

/// With the settings that count wherever they stand in the file. The others count for what follows them.
[[nodiscard]] Globals late_globals(const std::vector<Statement>& top);

void read_globals(const Statement& block, Globals& globals, Scripts& scripts, Findings& findings);

/// Adds the finding of an smtp_alert.
void note_mail(const Statement& alert, const Globals& globals, Findings& findings);

/// An instance, with what only its sync group can decide.
struct ReadInstance {
  Instance instance;
  std::vector<Tracking> trackings = {};
  std::vector<Tracker> links = {};  ///< the interfaces that keepalived tracks unasked
};

[[nodiscard]] ReadInstance read_instance(const Statement& block, const Globals& globals, Scripts& scripts,
                                         Findings& findings);

/// The highest priority; such an instance ignores weights.
inline constexpr int owner_priority = 255;

}  // namespace duet::keepalived
