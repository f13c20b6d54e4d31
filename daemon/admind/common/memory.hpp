// SPDX-License-Identifier: Apache-2.0
// Memory: what duet-admind must still know after a restart (core/message/admind_state.hpp), and its file.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "core/message/admind_state.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet::admind {

/// Any thread. What was changed is on the disk when the call returns; where that fails nothing has changed.
class Memory {
 public:
  /// `directory` exists and is the caller's alone. A damaged file is replaced by the one before it; if that is damaged
  /// too, or from a newer version: malformed, and nothing is overwritten.
  static Result<std::unique_ptr<Memory>> open(const std::string& directory);
  Memory(const Memory&) = delete;
  Memory& operator=(const Memory&) = delete;

  [[nodiscard]] AdmindState state() const;
  /// Error: storage.
  Result<void> update(const std::function<void(AdmindState&)>& edit);

  [[nodiscard]] std::vector<KnownNode> nodes() const { return state().nodes; }
  [[nodiscard]] std::optional<KnownNode> find(const std::string& name) const;
  [[nodiscard]] std::optional<KnownNode> owner_of(const std::string& fingerprint) const;
  /// It takes the place of the one that had its name.
  Result<void> trust(const KnownNode& node);
  /// Applies setup::follow_entries(). find() still knows a former name until the daemon ends, for the commands that
  /// use it. If the disk refuses, the result holds all the same, because the next daemon can derive it again.
  void follow(const std::vector<KnownNode>& entries);
  /// All names of this key go.
  Result<void> forget(const std::string& fingerprint);

  /// Called from any thread with the keys that are no longer trusted. To be set before threads.
  void on_distrust(std::function<void(const std::string& fingerprint)> distrusted) {
    distrusted_ = std::move(distrusted);
  }

 private:
  Memory(DurableDirectory directory, AdmindState state) : directory_{std::move(directory)}, state_{std::move(state)} {}

  std::mutex writing_;        ///< held as long as the disk takes
  mutable std::mutex mutex_;  ///< of state_; never held for long, since the main loop asks who is known
  DurableDirectory directory_;
  AdmindState state_;
  std::map<std::string, std::string> former_names_;  ///< to fingerprints; under mutex_
  std::function<void(const std::string&)> distrusted_;
};

/// The error for a name that Memory::find() does not know.
[[nodiscard]] inline std::unexpected<Error> not_paired(const std::string& name) {
  return fail(Errc::not_found, name + " is not paired with this node", "",
              "on " + name + ": duet token; here: duet cluster auth " + name + " --token CODE");
}

}  // namespace duet::admind
