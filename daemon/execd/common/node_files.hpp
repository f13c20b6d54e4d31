// SPDX-License-Identifier: Apache-2.0
// NodeFiles: the files of the machine that duet-admind has installed, several at a time, all or none (SEC-TLS 6, V15,
// V20). Every call blocks as long as the disk does.
//
// A change goes through three states, each the name of one small file in our own directory that holds its id:
//   staged     the new files are complete beside those in force, as NAME.duet-staged
//   switching  they are being renamed one by one; whoever finds this state goes on with it, never back
//   switched   all are in force; what they replaced is NAME.duet-previous
// corosync.conf is the last one: corosync reads the keys that belong to it or does not start. `destroying` is to the
// removal of a cluster what `switching` is to a change.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/agentapi/kept_secrets.hpp"
#include "core/message/machine.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet::execd {

/// Errors of all members besides those named: storage, not_permitted (a directory is a link, or others may write in
/// it).
class NodeFiles {
 public:
  /// `etc` is where the directories of the files are, `lib` those of state: /etc and /var/lib. Logs are beside `lib`.
  NodeFiles(std::string etc, std::string lib) : etc_{std::move(etc)}, lib_{std::move(lib)} {}

  /// Ends what an earlier process had begun to switch or to destroy.
  [[nodiscard]] Result<void> finish() const;
  /// Errors: those of check_content(); then nothing has changed.
  [[nodiscard]] Result<void> stage(const StageFiles& order) const;
  /// Error: not_found (this change is not staged).
  [[nodiscard]] Result<void> switch_over(const std::string& change) const;
  /// Error: refused (it is in force).
  [[nodiscard]] Result<void> drop(const std::string& change) const;
  /// Of a key its content is told only `with_key`.
  [[nodiscard]] Result<FileState> read(FileKind kind, bool with_key = false) const;
  /// Keeps those of the lines that it has not yet, see duet::add_secrets(). Errors: malformed; limit or busy if a
  /// needed line found no room, and then the others are kept nevertheless.
  [[nodiscard]] Result<void> add_secrets(const AddSecrets& order, const AskSecretUse& ask_use) const;
  /// Moves corosync.conf, corosync's key, the secrets of agents and the state of duetd aside, in the place of what was
  /// there from an earlier time. Neither corosync nor duetd may run.
  [[nodiscard]] Result<void> destroy() const;
  /// Only the part of destroy() that concerns the state of duetd.
  [[nodiscard]] Result<void> retire_state() const;

  /// The boot that has asked its successor to rejoin the cluster; empty if none has. See Rejoin.
  [[nodiscard]] Result<BootId> rejoin_note() const;
  /// An empty `boot` removes the note.
  [[nodiscard]] Result<void> set_rejoin_note(const BootId& boot) const;

 private:
  [[nodiscard]] Result<DurableDirectory> own() const;
  [[nodiscard]] Result<void> finish_switch(const DurableDirectory& own) const;
  [[nodiscard]] Result<void> finish_destroy(const DurableDirectory& own) const;
  /// Makes room for keep_state(), unless that has nothing to keep.
  [[nodiscard]] Result<void> drop_kept_state(const DurableDirectory& own_files) const;
  [[nodiscard]] Result<void> keep_state(const DurableDirectory& own_files) const;
  [[nodiscard]] Result<void> remove_staged() const;
  [[nodiscard]] Result<void> keep_previous() const;

  std::string etc_;
  std::string lib_;
};

}  // namespace duet::execd
