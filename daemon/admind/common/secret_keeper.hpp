// SPDX-License-Identifier: Apache-2.0
// SecretKeeper: adds to this machine's file of secrets. A secret is stored before the change that refers to it is
// committed, so it is held in the file until its client has gone.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "core/agentapi/kept_secrets.hpp"
#include "core/message/setup.hpp"
#include "daemon/admind/common/machine.hpp"

namespace duet::admind {

/// Any thread. All members but release() block.
class SecretKeeper {
 public:
  explicit SecretKeeper(Machine& machine) : machine_{machine} {}

  /// Returns the reference. Errors: see KeepSecret and add_secrets().
  [[nodiscard]] Result<std::string> keep(std::uint64_t client, const KeepSecret& wanted);
  void release(std::uint64_t client);
  /// Stores what the other node has offered.
  [[nodiscard]] Result<void> receive(AddSecrets offered);
  /// All that this machine keeps, for the other node.
  [[nodiscard]] Result<AddSecrets> offer();

 private:
  [[nodiscard]] SecretReferences held();
  [[nodiscard]] Result<void> add(AddSecrets order);

  Machine& machine_;
  std::mutex file_mutex_;  ///< nothing is dropped between finding a secret and holding it
  std::mutex held_mutex_;
  std::map<std::uint64_t, SecretReferences> held_;  ///< by client
};

}  // namespace duet::admind
