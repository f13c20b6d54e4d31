// SPDX-License-Identifier: Apache-2.0
// LastStarts: with what each resource was started here last. Until the next start that is what it is stopped and looked
// at with, whatever the configuration says by then: a changed address must be taken down under its old name, and a
// probe for the new one would find nothing while the old one is up. The gate of a resource's units is open while it has
// such a record, until its stop begins.
#pragma once

#include <map>
#include <string>

#include "core/base/result.hpp"
#include "core/message/exec.hpp"
#include "platform/process/gate_marks.hpp"

namespace duet::execd {

class LastStarts {
 public:
  struct Start {
    RunAgent order;
    std::string cgroup;   ///< of the start; empty if there are none
    bool undead = false;  ///< the start was killed, and not all of it died
  };
  /// Reads what an earlier process of duet-execd left in `directory`; a file that cannot be read is as none.
  explicit LastStarts(std::string directory);

  /// In a file before the start begins, so that no process of duet-execd forgets it in this boot. Error: storage.
  Result<void> remember(const RunAgent& start, const std::string& cgroup);
  /// This probe or monitor has found it running. If somebody else has started it, find() knows of it from here on;
  /// with what, nobody knows: it is stopped and looked at as the orders say.
  void adopt(const RunAgent& look);
  /// It runs with the parameters of this reload from here on.
  void note_reload(const RunAgent& reload);
  /// If the operation with this cgroup has replaced the processes of the start, they are watched there from now on.
  void follow(const ObjectId& resource, const std::string& cgroup);
  /// Not all that the last start or promote began, in that cgroup, could be killed.
  void note_undead(const ObjectId& resource, const std::string& cgroup);
  /// Some of that is still there: it may finish what it was to do.
  [[nodiscard]] bool has_undead(const ObjectId& resource) const;
  /// Its stop begins: whatever asks systemd to start it again must find the gate shut.
  void shut_gate(const ObjectId& resource) const;
  /// It is stopped, or not ours any more.
  void forget(const ObjectId& resource);
  void forget_all();
  /// Null: none since it was stopped.
  [[nodiscard]] const Start* find(const ObjectId& resource) const;
  /// Everything is stopped.
  [[nodiscard]] bool empty() const { return starts_.empty(); }
  /// The order as it is to be carried out: a start or reload as it is, everything else with agent and parameters of the
  /// start.
  [[nodiscard]] RunAgent in_force(RunAgent order) const;
  [[nodiscard]] bool differs(const RunAgent& order) const;

 private:
  [[nodiscard]] const RunAgent* started_with(const ObjectId& resource) const;
  [[nodiscard]] Result<void> write(const Start& start) const;
  [[nodiscard]] std::string file(const ObjectId& resource) const { return directory_ + '/' + resource; }

  std::string directory_;
  GateMarks gate_{directory_, GateReason::runs};
  std::map<ObjectId, Start> starts_;
};

}  // namespace duet::execd
