// SPDX-License-Identifier: Apache-2.0
// Machine: what duet-execd does for us as root: files, units, passwords.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/message/machine.hpp"

namespace duet::admind {

/// Any thread, several at once.
class Machine {
 public:
  virtual ~Machine() = default;
  /// Blocks until the order has been carried out. The state of a file is set for ReadFile only. Errors: those of the
  /// order; not_running (duet-execd is not there); unknown_result (the connection ended, or `limit` passed, before the
  /// answer).
  virtual Result<FileState> order(const MachineOrderBody& order, Duration limit) = 0;
};

/// Over duet-execd's socket, one connection for each order.
class ExecdMachine final : public Machine {
 public:
  /// `owners`: whose socket it must be.
  explicit ExecdMachine(std::string socket, std::vector<uid_t> owners = {0})
      : socket_{std::move(socket)}, owners_{std::move(owners)} {}
  Result<FileState> order(const MachineOrderBody& order, Duration limit) override;

 private:
  std::string socket_;
  std::vector<uid_t> owners_;
};

}  // namespace duet::admind
