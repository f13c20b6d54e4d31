// SPDX-License-Identifier: Apache-2.0
// vrrp_script and vrrp_track_process, the lists that track them, and the notify scripts.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/keepalived/programs.hpp"

namespace duet::keepalived {

/// A line of track_script, track_process or track_interface.
struct Tracking {
  const Statement* list;
  const Statement* line;
  int weight = 0;
  bool is_reversed = false;
};

/// The statements must outlive it.
class Scripts {
 public:
  Scripts(Sources& sources, Findings& findings) : sources_{sources}, findings_{findings} {}

  /// Each returns false if the statement is none of its own.
  bool take_global(const Statement& statement);
  bool take_definition(const Statement& statement);
  bool take_tracking(const Statement& statement, std::vector<Tracking>& trackings);
  /// `owner` begins the names of the scripts.
  bool take_notify(const Statement& statement, const std::string& owner, std::vector<Notify>& notifies);

  /// Nothing if its definition is lost. The first use of a definition adds its findings.
  [[nodiscard]] std::optional<Tracker> use(const Tracking& tracking);
  /// Adds a finding for each definition that was never used.
  void note_unused();

 private:
  struct Definition {
    const Statement* statement;
    Tracker tracker;
    std::optional<ScriptLine> script = {};
    Findings findings = {};
    bool is_used = false;
  };
  void take_setting(const Statement& setting, Definition& definition);
  bool accept(Program& program, const ScriptLine& line);
  void complete(Definition& definition);

  Sources& sources_;
  Findings& findings_;
  ScriptRules rules_;
  bool has_named_security_ = false;
  std::map<std::pair<bool, std::string>, Definition> definitions_;  ///< by whether it is a script, and its name
};

}  // namespace duet::keepalived
